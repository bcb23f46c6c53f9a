/* A verdict for people. The topics come last, so that they stay on screen. */
#include <errno.h>
#include <inttypes.h>
#include <libgen.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "sim/faults/asks.h"
#include "sim/rules/rules.h"
#include "tools/command/cli/github.h"
#include "tools/command/cli/quoting.h"
#include "tools/command/cli/terminal.h"
#include "tools/command/report/features.h"
#include "tools/command/report/implementation.h"
#include "tools/command/report/report.h"
#include "tools/command/runner/request.h"
#include "tools/command/subcommands/test/verdict.h"

#define INDENT 4u
#define NAME_WIDTH 18
#define RESULT_WIDTH 12

static const struct {
    const char *word;
    enum terminal_style style;
} looks[TEST_RESULTS] = {
    [TEST_NOT_TESTED] = {"not tested", TERMINAL_PLAIN},
    [TEST_PASSED] = {"passed", TERMINAL_GOOD},
    [TEST_ALLOWED] = {"allowed", TERMINAL_CAUTION},
    [TEST_DEVIATES] = {"deviates", TERMINAL_CAUTION},
    [TEST_BROKEN] = {"BROKEN", TERMINAL_BAD},
    [TEST_DISOBEYS] = {"DISOBEYS", TERMINAL_BAD},
    [TEST_STALLS] = {"STALLS", TERMINAL_BAD},
    [TEST_UNSAFE] = {"UNSAFE", TERMINAL_BAD},
};

static void add_count(struct sim_text *text, uint64_t count, const char *noun)
{
    char number[REPORT_NUMBER_SIZE];
    sim_text_add(text, "%s %s%s", report_grouped(number, count), noun,
                 count == 1 ? "" : "s");
}

/* Prints the text, unless it is empty, and empties it. */
static void print_paragraph(struct sim_text *text, unsigned indent, FILE *out)
{
    if (text->size > 0) {
        terminal_wrap(out, text->bytes, indent, terminal_width(out));
    }
    free(text->bytes);
    *text = (struct sim_text){0};
}

/* --- causes --------------------------------------------------------------- */

static size_t number_of(const struct test_verdict *verdict,
                        const struct test_finding *cause)
{
    size_t number = 0;
    for (const struct test_finding *at = verdict->findings; at <= cause; at++) {
        number += test_cause_of(verdict, at) == at ? 1 : 0;
    }
    return number;
}

static const char *text_of_rule(const char *name)
{
    const struct sim_rule_topic *topic;
    for (size_t i = 0; (topic = sim_rule_topic(i)) != NULL; i++) {
        for (size_t k = 0; k < topic->count; k++) {
            if (strcmp(topic->rules[k].name, name) == 0) {
                return topic->rules[k].text;
            }
        }
    }
    return "";
}

/* Returns the command, for the shrunk file if there is one, to be freed. */
static char *command_for(const struct test_verdict *verdict,
                         const struct test_example *example,
                         const char *program, const char *command)
{
    const struct run_request request = {.node = verdict->node};
    return run_request_command(&request, program, command,
                               example->shrunk != NULL ? example->shrunk
                                                       : example->run.saved);
}

static void print_fact(const char *label, const char *value, FILE *out)
{
    if (value != NULL) {
        fprintf(out, "%*s%-9s%s\n", INDENT, "", label, value);
    }
}

static void print_command(const struct test_verdict *verdict,
                          const struct test_example *example,
                          const char *program, const char *command, FILE *out)
{
    char *line = command_for(verdict, example, program, command);
    print_fact(command, line, out);
    free(line);
}

/* Prints the size of the failure if shrinking has fallen short. */
static void print_size(const struct test_example *example, FILE *out)
{
    const struct test_shrinking *shrinking = &example->shrinking;
    if (shrinking->steps_before > 0 &&
        (shrinking->is_out_of_time || example->shrunk == NULL)) {
        char *size = sim_format(
            "%s%" PRIu64 " to %s%s",
            example->shrunk == NULL ? "not shrunk: " : "",
            shrinking->steps_before, sim_count(shrinking->steps, "step").text,
            shrinking->is_out_of_time ? ", out of time" : "");
        print_fact("size", size, out);
        free(size);
    }
}

static void print_files(const struct test_verdict *verdict,
                        const struct test_finding *cause, const char *program,
                        FILE *out)
{
    const struct test_example *example = &cause->example;
    if (example->run.saved == NULL) {
        return;
    }
    print_fact("saved", example->run.saved, out);
    print_fact("shrunk", example->shrunk, out);
    print_size(example, out);
    print_fact("page", example->page, out);
    if (cause->id.type == FAILURE_NOT_REPEATABLE ||
        failure_is_hang(&cause->id)) {
        print_command(verdict, example, program, "replay", out);
        return;
    }
    bool has_finished = example->shrinking.steps_before > 0
                            ? !example->shrinking.is_out_of_time
                            : example->shrunk != NULL;
    if (!has_finished && failure_unshrinkable(&cause->id, false) == NULL) {
        print_command(verdict, example, program, "shrink", out);
    }
    print_command(verdict, example, program, "explain", out);
    print_command(verdict, example, program, "view", out);
}

static void add_follow_up(struct sim_text *text,
                          const struct test_finding *finding)
{
    const struct test_follow_up *follow_up = &finding->follow_up;
    if (finding->result != TEST_DEVIATES || finding->is_allowed) {
        return;
    }
    if (follow_up->harm != NULL) {
        sim_text_add(
            text, "An attack on the runs that broke %s did harm: it led to %s.",
            finding->id.rule, follow_up->harm);
    } else if (follow_up->is_over) {
        sim_text_put(text, "This was followed up with ");
        add_count(text, follow_up->runs, "attack");
        sim_text_put(text, ", and none of them violated safety.");
    } else {
        sim_text_put(text, "The test ended before this was followed up, so it "
                           "may do harm.");
    }
}

bool test_is_warning(const struct test_verdict *verdict,
                     const struct test_finding *finding)
{
    return !finding->is_allowed && !test_finding_fails(verdict, finding) &&
           test_cause_of(verdict, finding) == finding;
}

char *test_warning(const struct test_finding *finding)
{
    return sim_format(
        "The safety rule %s was broken, which fails with --rules. %s",
        finding->id.rule, finding->example.text);
}

void test_print_cause(const struct test_verdict *verdict,
                      const struct test_finding *cause, const char *program,
                      FILE *out)
{
    const char *rule = cause->example.rule;
    const struct diagnosis *diagnosis = &cause->example.diagnosis;
    struct sim_text text = {0};
    enum test_result result = cause->is_allowed ? TEST_ALLOWED : cause->result;
    add_count(&text, test_sum(cause->runs), "run");
    fprintf(out, "[%zu] ", number_of(verdict, cause));
    terminal_print(out, looks[result].style, looks[result].word);
    fprintf(out, "%s: %s, in %s\n",
            result == TEST_DEVIATES ? " from the paper" : "",
            failure_check_name(&cause->id), text.bytes);
    text.size = 0;
    if (cause->example.run.headline[0] != '\0') {
        fputs("    ", out);
        terminal_print(out, TERMINAL_TITLE, cause->example.run.headline);
        fputc('\n', out);
    }
    sim_text_put(&text, cause->example.text);
    print_paragraph(&text, INDENT, out);
    diagnosis_print_cause(diagnosis, INDENT, out);
    if (rule != NULL && !cause->is_allowed) {
        sim_text_add(&text, "The rule %s: %s", rule, text_of_rule(rule));
        print_paragraph(&text, INDENT, out);
    }
    if (diagnosis->led_there) {
        diagnosis_print_statement(diagnosis, out);
    }
    diagnosis_print_threads(diagnosis, false, out);
    for (size_t i = 0; i < verdict->n_findings; i++) {
        const struct test_finding *other = &verdict->findings[i];
        if (other != cause && test_cause_of(verdict, other) == cause) {
            sim_text_add(&text, "%s%s (",
                         text.size == 0 ? "With the same cause: " : ", ",
                         failure_check_name(&other->id));
            add_count(&text, test_sum(other->runs), "run");
            sim_text_put(&text, ")");
        }
    }
    print_paragraph(&text, INDENT, out);
    for (size_t i = 0; i < verdict->n_findings; i++) {
        const struct test_finding *other = &verdict->findings[i];
        if (other == cause || (other->follow_up.harm != NULL &&
                               test_cause_of(verdict, other) == cause)) {
            add_follow_up(&text, other);
            print_paragraph(&text, INDENT, out);
        }
    }
    print_files(verdict, cause, program, out);
}

/* Prints the command that replays the folder of the saved failures. */
static void print_replay(const struct test_verdict *verdict,
                         const char *program, FILE *out)
{
    const struct run_request request = {.node = verdict->node};
    for (size_t i = 0; i < verdict->n_findings; i++) {
        const char *saved = verdict->findings[i].example.run.saved;
        if (saved != NULL) {
            char *copy = sim_strdup(saved);
            char *line =
                run_request_command(&request, program, "replay", dirname(copy));
            fprintf(out, "To check a fix: %s\n\n", line);
            free(line);
            free(copy);
            return;
        }
    }
}

/* --- topics --------------------------------------------------------------- */

/* Returns the runs of a topic's floor for a node that supports every size, and
 * has no service of its own. */
static uint64_t whole_floor(const struct test_verdict *verdict, uint32_t topic)
{
    uint64_t runs = 0;
    for (uint32_t i = 0; topic < TEST_FOLLOW_UP && i < TEST_MAX_SCENARIOS;
         i++) {
        struct test_scenario scenario =
            test_scenario_at(test_first_place(topic) + i);
        if (scenario.name != NULL &&
            test_scenario_suits(&scenario,
                                scope_is_black_box(&verdict->scope)) &&
            (scenario.needs & (verdict->lacks | SIM_FEATURE_SERVICE)) == 0 &&
            !arguments_have(&verdict->left_out, scenario.name)) {
            runs += test_floor_seeds(&scenario);
        }
    }
    return runs;
}

/* Returns whether a scenario of the topic was left out because of --set. */
static bool has_misfit(const struct test_verdict *verdict, uint32_t topic)
{
    for (uint32_t i = 0; topic < TEST_FOLLOW_UP && i < TEST_MAX_SCENARIOS;
         i++) {
        const char *name = test_scenario_at(test_first_place(topic) + i).name;
        if (name != NULL && arguments_have(&verdict->left_out, name)) {
            return true;
        }
    }
    return false;
}

void test_add_reason(struct sim_text *text, const struct test_verdict *verdict,
                     uint32_t topic)
{
    uint32_t lacks = test_topics[topic].needs & verdict->lacks;
    bool is_black_box = scope_is_black_box(&verdict->scope);
    if (verdict->floor[topic] == 0 && has_misfit(verdict, topic)) {
        sim_text_put(text, "--set does not fit its scenarios");
    } else if (is_black_box && topic < TEST_FOLLOW_UP &&
               (lacks & SIM_FEATURE_FILES) == 0 &&
               whole_floor(verdict, topic) == 0) {
        sim_text_put(text, "it needs state that a black box hides");
    } else if (lacks != scope_missing(&verdict->scope, lacks)) {
        sim_text_put(text, "a scenario cannot control the node's own leases");
    } else if (lacks != 0) {
        sim_text_put(text, "the node does not declare ");
        features_add(text, lacks);
    } else if (verdict->runs[topic] > 0) {
        sim_text_put(text, is_black_box
                               ? "no fault could stay, or no write was "
                                 "served in time, in any of its "
                               : "no fault could stay in any of its ");
        add_count(text, verdict->runs[topic], "run");
    } else if (topic == TEST_FOLLOW_UP) {
        sim_text_put(text, "no attack was made");
    } else if (test_sum(verdict->floor) == 0) {
        sim_text_put(text, "the report has no run of it");
    } else if (topic != TEST_SWARMS && verdict->floor[topic] == 0) {
        sim_text_put(text, "the node does not run in a cluster of that size");
    } else if (verdict->shards.count > 1) {
        sim_text_put(text, "this shard made no run of it");
    } else if (topic == TEST_SWARMS) {
        sim_text_put(text, "no budget was left for them");
    } else {
        sim_text_put(text, "the test ended before any of its runs did");
    }
}

/* Appends "50 runs: 12 with [1], 1 with [3]". */
static void add_runs(struct sim_text *text, const struct test_verdict *verdict,
                     uint32_t topic)
{
    const char *before = ": ";
    add_count(text, verdict->runs[topic], "run");
    if (verdict->floor[topic] < whole_floor(verdict, topic) &&
        verdict->floor[topic] > 0) {
        sim_text_put(text, " (without a scenario for another size of cluster)");
    }
    if (has_misfit(verdict, topic)) {
        sim_text_put(text, " (without a scenario that --set does not fit)");
    }
    if (verdict->excused[topic] > 0) {
        sim_text_add(text, " (%" PRIu64 " without a lasting fault%s)",
                     verdict->excused[topic],
                     scope_is_black_box(&verdict->scope) ? " or an early write"
                                                         : "");
    }
    for (size_t i = 0; i < verdict->n_findings; i++) {
        const struct test_finding *cause = &verdict->findings[i];
        uint64_t runs = test_cause_runs(verdict, cause, topic);
        if (runs > 0) {
            bool is_everywhere =
                test_finding_runs(cause, topic) > cause->runs[topic];
            sim_text_add(text, "%s%" PRIu64 "%s with [%zu]", before, runs,
                         is_everywhere ? " of all topics" : "",
                         number_of(verdict, cause));
            before = ", ";
        }
    }
}

/* Returns whether the topic has a line. Those of missing features share one. */
static bool is_listed(const struct test_verdict *verdict, uint32_t topic)
{
    return test_topic_result(verdict, topic) != TEST_NOT_TESTED ||
           (topic != TEST_FOLLOW_UP &&
            (test_topics[topic].needs & verdict->lacks) == 0);
}

static void print_topic(const struct test_verdict *verdict, uint32_t topic,
                        FILE *out)
{
    enum test_result result = test_topic_result(verdict, topic);
    struct sim_text text = {0};
    if (result == TEST_NOT_TESTED) {
        test_add_reason(&text, verdict, topic);
    } else {
        add_runs(&text, verdict, topic);
    }
    fprintf(out, "%-*s", NAME_WIDTH, test_topics[topic].name);
    terminal_print(out, looks[result].style, looks[result].word);
    fprintf(out, "%*s", RESULT_WIDTH - (int)strlen(looks[result].word), "");
    terminal_hang(out, TERMINAL_PLAIN, text.bytes, NAME_WIDTH + RESULT_WIDTH,
                  terminal_width(out));
    free(text.bytes);
}

/* --- the verdict ---------------------------------------------------------- */

static void add_unchecked(struct sim_text *text,
                          const struct test_verdict *verdict)
{
    const char *before =
        "Not checked with this node ('raftsim run' says why): ";
    for (uint32_t i = 0; i < sim_property_count(); i++) {
        if ((verdict->unchecked >> i & 1) != 0) {
            sim_text_add(text, "%s%s", before,
                         sim_property_name((enum sim_property)i));
            before = ", ";
        }
    }
}

static void add_changes(struct sim_text *text,
                        const struct test_verdict *verdict)
{
    for (size_t i = 0; i < verdict->set.count; i++) {
        sim_text_put(text,
                     i == 0 ? "All scenarios were changed by --set" : " --set");
        quoting_add(text, verdict->set.argv[i]);
    }
    for (size_t i = 0; i < verdict->left_out.count; i++) {
        sim_text_add(
            text, "%s%s",
            i == 0
                ? ", except those that it does not fit, which were left out: "
                : ", ",
            verdict->left_out.argv[i]);
    }
}

/* Prints what the runs leave open, however many they are. */
static void print_scope(const struct test_verdict *verdict, FILE *out)
{
    struct sim_text text = {0};
    if (!scope_is_black_box(&verdict->scope)) {
        scope_add_missing(&text, &verdict->scope,
                          verdict->lacks & ~(uint32_t)SIM_FEATURE_FILES);
    }
    print_paragraph(&text, 0, out);
    scope_add_untested(&text, &verdict->scope);
    print_paragraph(&text, 0, out);
    add_unchecked(&text, verdict);
    print_paragraph(&text, 0, out);
    scope_add_rules_off(&text, &verdict->scope);
    print_paragraph(&text, 0, out);
    add_changes(&text, verdict);
    print_paragraph(&text, 0, out);
    if (verdict->election_timeout_us > 0) {
        fprintf(out,
                "The node keeps its own election timeout, about %s; all times "
                "were scaled to it.\n",
                sim_duration(verdict->election_timeout_us).text);
    }
}

static void print_shards(const struct test_verdict *verdict, FILE *out)
{
    const char *before = "This covers shard ";
    if (verdict->shards.count == 1) {
        return;
    }
    for (uint32_t i = 0; i < verdict->shards.count; i++) {
        if (verdict->shards.has[i + 1]) {
            fprintf(out, "%s%" PRIu32, before, i + 1);
            before = ", ";
        }
    }
    fprintf(out, " of %" PRIu32 " only.%s\n", verdict->shards.count,
            verdict->is_missing_shards
                ? ""
                : " 'raftsim merge' gives the verdict of all.");
}

void test_add_doubt(struct sim_text *text, const struct test_verdict *verdict)
{
    uint64_t floor = test_sum(verdict->floor);
    switch (test_verdict_doubt(verdict)) {
    case TEST_NO_DOUBT:
        break;
    case TEST_CUT_SHORT:
        sim_text_put(text, "The test was cut short. Run it again.");
        break;
    case TEST_SHARDS_MISSING:
        sim_text_put(text, "A pass needs all shards. Give 'raftsim merge' the "
                           "report of each.");
        break;
    case TEST_WITHOUT_FLOOR:
        sim_text_put(text,
                     "This test was made by an earlier raftsim, which did "
                     "not have the floor that a pass needs. Run it again.");
        break;
    case TEST_FLOOR_UNFINISHED:
        sim_text_add(text, "A pass needs a floor of %" PRIu64 " runs", floor);
        if (verdict->shards.count > 1) {
            sim_text_add(text, ", %" PRIu64 " of them here",
                         test_floor_due(verdict));
        }
        sim_text_add(text,
                     ", but the budget ended after %" PRIu64
                     ". Leave out --time, and give --runs %" PRIu64
                     " or more, or neither option.",
                     verdict->floor_made, floor);
        break;
    case TEST_FOLLOW_UP_UNFINISHED:
        sim_text_put(text, "A rule about safety was broken, and the time ended "
                           "before that was followed up. Leave out --time.");
        break;
    case TEST_SERVED_TOO_LATE:
        sim_text_put(
            text, "In most runs, no write was answered with OK before the "
                  "faults ended, so they tested little. Let the server start "
                  "sooner, or give it more time with --set duration=TIME.");
        break;
    case TEST_EMPTY_SHARD:
        sim_text_put(text, "This shard made no run. Use fewer shards, or a "
                           "larger budget.");
        break;
    }
}

static void add_remark(struct sim_text *text, size_t count, const char *noun,
                       const char *rest)
{
    if (count > 0) {
        sim_text_add(text, "; %s %s", sim_count(count, noun).text, rest);
    }
}

static void print_end(const struct test_verdict *verdict, FILE *out)
{
    size_t failures = test_verdict_failures(verdict);
    size_t deviations = 0;
    size_t allowed = 0;
    size_t unreached = 0;
    uint64_t cut_runs = 0; /* runs that a waived check ended */
    struct sim_text text = {0};
    for (size_t i = 0; i < verdict->n_findings; i++) {
        const struct test_finding *finding = &verdict->findings[i];
        allowed += finding->is_allowed ? 1 : 0;
        cut_runs += finding->is_allowed && finding->result != TEST_DEVIATES
                        ? test_sum(finding->runs)
                        : 0;
        deviations += test_is_warning(verdict, finding);
    }
    for (uint32_t topic = 0; topic < test_n_topics; topic++) {
        unreached += verdict->runs[topic] == 0 && verdict->shards.count == 1 &&
                     verdict->floor[topic] > 0;
    }
    sim_text_put(&text, ": ");
    if (failures > 0) {
        terminal_print(out, TERMINAL_BAD, "FAILED");
        add_count(&text, failures, "cause");
        sim_text_put(&text, " in ");
    } else if (test_verdict_is_undecided(verdict)) {
        terminal_print(out, TERMINAL_CAUTION, "UNDECIDED");
    } else {
        terminal_print(out, TERMINAL_GOOD,
                       verdict->shards.count > 1 ? "SHARD PASSED" : "PASSED");
    }
    add_count(&text, test_verdict_runs(verdict), "run");
    add_remark(&text, deviations, "deviation", "from the paper");
    if (deviations > 0 && failures == 0) {
        sim_text_put(&text,
                     ": a safety rule was broken, which fails with --rules");
    }
    add_remark(&text, allowed, "check", "waived by --allow");
    if (cut_runs > 0) {
        sim_text_put(&text, ", which ended ");
        add_count(&text, cut_runs, "run");
        sim_text_put(&text, " early");
    }
    add_remark(&text, unreached, "topic", "not reached");
    add_remark(&text, verdict->left_out.count, "scenario", "left out by --set");
    if ((verdict->runs[TEST_MINORITY_DOWN] > 0 ||
         (verdict->floor[TEST_MINORITY_DOWN] == 0 &&
          verdict->left_out.count > 0)) &&
        verdict->shards.count == 1 &&
        test_topic_result(verdict, TEST_MINORITY_DOWN) == TEST_NOT_TESTED) {
        sim_text_put(&text, "; fault tolerance was not tested");
    }
    fprintf(out, "%s%s", text.bytes,
            verdict->is_cut_short ? "; the test was cut short" : "");
    implementation_end_line(verdict->node, &verdict->substituted, out);
    free(text.bytes);
}

void test_print(const struct test_verdict *verdict, const char *program,
                FILE *out)
{
    struct sim_text doubt = {0};
    fputs("raftsim test", out);
    implementation_end_line(verdict->node, &verdict->substituted, out);
    fputc('\n', out);
    for (size_t i = 0; i < verdict->n_findings; i++) {
        const struct test_finding *finding = &verdict->findings[i];
        if (test_cause_of(verdict, finding) == finding) {
            test_print_cause(verdict, finding, program, out);
            fputc('\n', out);
        }
    }
    print_replay(verdict, program, out);
    for (uint32_t topic = 0; topic < test_n_topics; topic++) {
        if (is_listed(verdict, topic)) {
            print_topic(verdict, topic, out);
        }
    }
    fputc('\n', out);
    print_scope(verdict, out);
    print_shards(verdict, out);
    test_add_doubt(&doubt, verdict);
    print_paragraph(&doubt, 0, out);
    print_end(verdict, out);
}

/* --- for GitHub, and files ------------------------------------------------ */

static void annotate(const struct test_verdict *verdict, const char *program,
                     FILE *out)
{
    uint32_t count = 0;
    for (size_t i = 0; i < verdict->n_findings; i++) {
        const struct test_finding *finding = &verdict->findings[i];
        if (finding->is_allowed || test_cause_of(verdict, finding) != finding ||
            count++ >= GITHUB_MAX_ANNOTATIONS) {
            continue;
        }
        char *command =
            command_for(verdict, &finding->example, program, "explain");
        const char *title = failure_check_name(&finding->id);
        const struct diagnosis_place *place =
            diagnosis_first_place(&finding->example.diagnosis);
        const char *file = place != NULL ? place->frames->file : NULL;
        uint64_t line = place != NULL ? place->frames->line : 0;
        if (test_is_warning(verdict, finding)) {
            char *warning = test_warning(finding);
            github_warn(file, line, title, warning, command, out);
            free(warning);
        } else {
            github_annotate(file, line, title, finding->example.text, command,
                            out);
        }
        free(command);
    }
}

/* Appends the step's summary. An error here does not fail the test. */
static void add_summary(const struct test_verdict *verdict, const char *program,
                        const char *path)
{
    FILE *file = fopen(path, "a");
    if (file != NULL) {
        fputs("### raftsim test\n\n```\n", file);
        test_print(verdict, program, file);
        fputs("```\n", file);
    }
    if (file == NULL || fclose(file) != 0) {
        fprintf(stderr, "raftsim: cannot add to the summary %s: %s\n", path,
                strerror(errno));
    }
}

bool test_publish(const struct test_verdict *verdict,
                  const struct report_files *files, const char *program)
{
    bool good = files->json == NULL ||
                output_put(files->json, test_verdict_json(verdict));
    if (files->junit != NULL) {
        good = output_put(files->junit, test_verdict_junit(verdict, program)) &&
               good;
    }
    if (github_is_reading()) {
        annotate(verdict, program, report_files_out(files));
    }
    if (github_summary_path() != NULL) {
        add_summary(verdict, program, github_summary_path());
    }
    return good;
}
