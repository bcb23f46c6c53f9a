/* Prints a cause (one defect that `raftsim test` found), and builds the
 * commands for its example run. An attack adds faults to exploit a broken
 * rule. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "sim/base/text.h"
#include "sim/checks/rules/rules.h"
#include "tools/command/cli/terminal.h"
#include "tools/command/search/plan/topics.h"
#include "tools/command/search/plan/verdict.h"
#include "tools/command/subcommands/test/screen.h"
#include "tools/command/triage/causes/findings.h"
#include "tools/command/triage/causes/known.h"
#include "tools/command/triage/diagnosis/diagnosis.h"
#include "tools/command/triage/failure/failed_run.h"
#include "tools/command/triage/failure/failure.h"
#include "tools/command/workers/runner/request.h"

#define INDENT 4u /* Columns before a cause's details. */

size_t test_cause_number(const struct test_verdict *verdict,
                         const struct finding *cause)
{
    size_t number = 0;
    for (const struct finding *at = verdict->findings.items; at <= cause;
         at++) {
        number += test_is_cause(verdict, at) ? 1 : 0;
    }
    return number;
}

static const char *text_of_rule(const char *name)
{
    const struct sim_rule *rule = sim_rule_named(name);
    if (rule != NULL) {
        return rule->text;
    }
    return strcmp(name, RULE_FOLDER_SYNCED) == 0
               ? "A node syncs the folder of each new file that it relies on."
               : "";
}

const char *test_file_to_examine(const struct finding_example *example)
{
    return example->shrunk != NULL && example->shrinking.has_same_cause
               ? example->shrunk
               : example->run.saved_path;
}

char *test_command_for(const struct test_verdict *verdict,
                       const struct finding_example *example,
                       const char *program, const char *command)
{
    const struct run_request request = {.node = verdict->node};
    return run_request_command(&request, program, command,
                               test_file_to_examine(example));
}

char *test_repeat_command(const struct test_verdict *verdict,
                          const struct finding *finding, const char *program)
{
    const struct finding_example *example = &finding->example;
    struct run_request request = {.node = verdict->node};
    uint32_t topic = example->topic;
    if (test_topics[topic].kind == TOPIC_FOLLOW_UP &&
        !example->is_on_new_cluster) {
        return example->run.saved_path != NULL
                   ? run_request_command(&request, program, "replay",
                                         example->run.saved_path)
                   : NULL;
    }
    request = run_request_single(&request, example->run.seed,
                                 finding->id.type == FAILURE_NOT_REPEATABLE);
    request.set = verdict->set;
    failed_run_aim(&example->run, &request);
    request.rules = finding->result == TEST_DEVIATES;
    request.portable = true;
    request.election_timeout_us = verdict->election_timeout_us;
    char *name =
        sim_format("%s%s", test_topic_folder(topic), example->scenario);
    char *command = run_request_command(&request, program, "run", name);
    free(name);
    return command;
}

static void print_labeled(const char *label, const char *value, FILE *out)
{
    if (value != NULL) {
        fprintf(out, "%*s%-9s%s\n", INDENT, "", label, value);
    }
}

static void print_command(const struct test_verdict *verdict,
                          const struct finding_example *example,
                          const char *program, const char *command, FILE *out)
{
    char *line = test_command_for(verdict, example, program, command);
    print_labeled(command, line, out);
    free(line);
}

/* Prints the failure's steps if shrinking was cut short or gained nothing. */
static void print_size(const struct finding_example *example, FILE *out)
{
    const struct test_shrinking *shrinking = &example->shrinking;
    if (shrinking->steps_before > 0 &&
        (shrinking->is_out_of_time || example->shrunk == NULL)) {
        char *size =
            sim_format("%s; %s", sim_count(shrinking->steps, "step").text,
                       shrinking->is_out_of_time ? "shrinking was cut short"
                                                 : "no smaller run was found");
        print_labeled("size", size, out);
        free(size);
    }
}

/* Returns whether `explain` can say nothing about it. */
static bool is_unexplainable(const struct finding *finding)
{
    return finding->id.type == FAILURE_NOT_REPEATABLE ||
           finding->result == TEST_UNDECIDED || failure_is_hang(&finding->id);
}

char *test_next_command(const struct test_verdict *verdict,
                        const struct finding *cause, const char *program)
{
    return test_command_for(verdict, &cause->example, program,
                            is_unexplainable(cause) ? "replay" : "explain");
}

static void print_files(const struct test_verdict *verdict,
                        const struct finding *cause, const char *program,
                        FILE *out)
{
    const struct finding_example *example = &cause->example;
    print_labeled("faults", example->faults, out);
    if (example->run.saved_path == NULL) {
        return;
    }
    char *repeat = test_repeat_command(verdict, cause, program);
    print_labeled("repeat", repeat, out);
    free(repeat);
    print_labeled("saved", example->run.saved_path, out);
    print_labeled("shrunk", example->shrunk, out);
    if (example->shrunk != NULL && example->shrinking.needs_timing) {
        print_labeled("caution", "it may depend on the nodes' random numbers",
                      out);
    }
    print_size(example, out);
    print_labeled("page", example->page, out);
    if (is_unexplainable(cause)) {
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

static void add_attack_outcome(struct sim_text *text,
                               const struct finding *finding)
{
    const struct test_follow_up *follow_up = &finding->follow_up;
    if (finding->result != TEST_DEVIATES) {
        return;
    }
    if (follow_up->harm != NULL) {
        sim_text_add(
            text, "An attack on the runs that broke %s did harm: it led to %s.",
            finding->id.rule, follow_up->harm);
    } else if (follow_up->is_over && follow_up->runs == 0) {
        return; /* No attack could begin from its runs. */
    } else if (follow_up->is_over) {
        sim_text_put(text, "This was followed up with ");
        test_add_count(text, follow_up->runs, "attack");
        sim_text_put(text, ", and none of them violated safety.");
    } else {
        sim_text_put(text, "The test ended before this was followed up, so it "
                           "may do harm.");
    }
}

void test_print_waiver(const struct finding *cause, FILE *out)
{
    struct sim_text text = {0};
    if (cause->result == TEST_DEVIATES && cause->fails) {
        sim_text_add(&text,
                     "A safety rule was broken. If that is deliberate and "
                     "safe, give --allow %s.",
                     cause->id.rule);
    }
    test_print_paragraph(&text, INDENT, out);
}

void test_print_description(const struct finding *cause, FILE *out)
{
    terminal_wrap(out, cause->example.text, INDENT, terminal_width(out));
}

const char *test_tables_of(const struct finding *cause)
{
    const char *clue = cause->example.run.diagnosis.clue;
    /* In the report of an earlier release, the text ends with the clue. */
    return clue != NULL && strstr(cause->example.text, clue) == NULL ? clue
                                                                     : NULL;
}

void test_print_tables(const struct finding *cause, FILE *out)
{
    if (test_tables_of(cause) == NULL) {
        return;
    }
    char *tables = sim_strdup(test_tables_of(cause));
    terminal_make_plain(tables, TERMINAL_LINES);
    fputc('\n', out);
    for (const char *line = tables; *line != '\0';) {
        size_t size = strcspn(line, "\n");
        fprintf(out, "%*s%.*s\n", size > 0 ? (int)INDENT : 0, "", (int)size,
                line);
        line += size + (line[size] == '\n');
    }
    free(tables);
}

void test_print_cause(const struct test_verdict *verdict,
                      const struct finding *cause, const char *program,
                      FILE *out)
{
    const char *rule = cause->example.rule;
    const struct diagnosis *diagnosis = &cause->example.run.diagnosis;
    struct sim_text text = {0};
    enum test_result result = finding_shown_result(cause);
    uint64_t runs = 0;
    for (uint32_t topic = 0; topic < test_n_topics; topic++) {
        runs += test_cause_runs(verdict, cause, topic);
    }
    test_add_count(&text, runs, "run");
    fprintf(out, "[%zu] ", test_cause_number(verdict, cause));
    terminal_print(out, test_labels[result].style, test_labels[result].word);
    fprintf(out, "%s: %s, in %s\n",
            result == TEST_DEVIATES ? " from the paper" : "",
            failure_check_name(&cause->id), text.bytes);
    text.size = 0;
    if (cause->example.run.id.headline[0] != '\0') {
        fputs("    ", out);
        terminal_print(out, TERMINAL_TITLE, cause->example.run.id.headline);
        fputc('\n', out);
    }
    test_print_description(cause, out);
    known_print_standing(cause, INDENT, out);
    diagnosis_print_cause(diagnosis, INDENT, out);
    if (rule != NULL && !cause->is_allowed) {
        sim_text_add(&text, "The rule %s: %s", rule, text_of_rule(rule));
        test_print_paragraph(&text, INDENT, out);
    }
    diagnosis_print_blame(diagnosis, out);
    diagnosis_print_shared(diagnosis, out);
    diagnosis_print_threads(diagnosis, false, out);
    diagnosis_print_printed(diagnosis, SIZE_MAX, out);
    test_print_tables(cause, out);
    for (size_t i = 0; i < verdict->findings.count; i++) {
        const struct finding *other = &verdict->findings.items[i];
        if (other != cause && test_cause_of(verdict, other) == cause) {
            sim_text_add(&text, "%s%s",
                         text.size == 0 ? "With the same cause: " : ", ",
                         failure_check_name(&other->id));
        }
    }
    test_print_paragraph(&text, INDENT, out);
    for (size_t i = 0; i < verdict->findings.count; i++) {
        const struct finding *other = &verdict->findings.items[i];
        if (other == cause || (other->follow_up.harm != NULL &&
                               test_cause_of(verdict, other) == cause)) {
            add_attack_outcome(&text, other);
            test_print_paragraph(&text, INDENT, out);
        }
    }
    test_print_waiver(cause, out);
    print_files(verdict, cause, program, out);
}
