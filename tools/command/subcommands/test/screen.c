/* A verdict for people. The topics come last, so that they stay on screen. */
#include "tools/command/subcommands/test/screen.h"

#include <libgen.h>
#include <stdlib.h>

#include "sim/base/memory.h"
#include "tools/command/report/implementation.h"
#include "tools/command/report/report.h"
#include "tools/command/runner/request.h"

void test_add_count(struct sim_text *text, uint64_t count, const char *noun)
{
    sim_text_add(text, "%s %s%s", report_grouped(count).text, noun,
                 count == 1 ? "" : "s");
}

void test_print_paragraph(struct sim_text *text, unsigned indent, FILE *out)
{
    if (text->size > 0) {
        terminal_wrap(out, text->bytes, indent, terminal_width(out));
    }
    free(text->bytes);
    *text = (struct sim_text){0};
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
    uint64_t cut_runs = 0; /* A waived check ended so many runs. */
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
        test_add_count(&text, failures, "cause");
        sim_text_put(&text, " in ");
    } else if (test_verdict_is_undecided(verdict)) {
        terminal_print(out, TERMINAL_CAUTION, "UNDECIDED");
    } else {
        terminal_print(out, TERMINAL_GOOD,
                       verdict->shards.count > 1 ? "SHARD PASSED" : "PASSED");
    }
    test_add_count(&text, test_verdict_runs(verdict), "run");
    add_remark(&text, deviations, "deviation", "from the paper");
    if (deviations > 0 && failures == 0) {
        sim_text_put(&text,
                     ": a safety rule was broken, which fails with --rules");
    }
    add_remark(&text, allowed, "check", "waived by --allow");
    if (cut_runs > 0) {
        sim_text_put(&text, ", which ended ");
        test_add_count(&text, cut_runs, "run");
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
    test_print_topics(verdict, out);
    fputc('\n', out);
    test_print_scope(verdict, out);
    test_print_shards(verdict, out);
    test_add_doubt(&doubt, verdict);
    test_print_paragraph(&doubt, 0, out);
    print_end(verdict, out);
}
