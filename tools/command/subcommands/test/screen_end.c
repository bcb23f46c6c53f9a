/* Builds and prints the last line of `raftsim test`. Scripts read its first
 * word, so it is never wrapped: a note that does not fit goes above it. */
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/text.h"
#include "tools/command/cli/strvec.h"
#include "tools/command/cli/terminal.h"
#include "tools/command/report/implementation.h"
#include "tools/command/report/scope.h"
#include "tools/command/search/plan/verdict.h"
#include "tools/command/subcommands/test/screen.h"
#include "tools/command/triage/causes/decision.h"
#include "tools/command/triage/causes/findings.h"
#include "tools/command/triage/causes/known.h"
#include "tools/command/triage/failure/failure.h"

static bool has_room(const struct test_last_line *end, size_t size)
{
    return strlen(end->word) + end->line.size + size <= end->width;
}

static void add_note(struct test_last_line *end, const char *note)
{
    if (has_room(end, strlen("; ") + strlen(note))) {
        sim_text_add(&end->line, "; %s", note);
    } else {
        sim_text_add(&end->above, "%s%s",
                     end->above.size > 0 ? "; " : "Note: ", note);
    }
}

static void note_count(struct test_last_line *end, size_t count,
                       const char *noun, const char *suffix)
{
    if (count > 0) {
        add_note(end,
                 sim_phrase("%s %s", sim_count(count, noun).text, suffix).text);
    }
}

static void add_waived_checks(struct test_last_line *end,
                              const struct test_verdict *verdict)
{
    struct strvec checks = {0};
    uint64_t cut_runs = 0; /* Runs that a waived check ended. */
    struct sim_text suffix = {0};
    for (size_t i = 0; i < verdict->findings.count; i++) {
        const struct finding *finding = &verdict->findings.items[i];
        const char *check = failure_check_name(&finding->id);
        if (finding_shown_result(finding) != TEST_ALLOWED) {
            continue;
        }
        if (!strvec_has(&checks, check)) {
            strvec_add(&checks, "%s", check);
        }
        cut_runs += finding_ends_runs(finding) ? test_sum(finding->runs) : 0;
    }
    sim_text_put(&suffix, "waived by --allow");
    if (cut_runs > 0) {
        sim_text_put(&suffix, ", which ended ");
        test_add_count(&suffix, cut_runs, "run");
        sim_text_put(&suffix, " early");
    }
    note_count(end, checks.count, "check", suffix.bytes);
    strvec_free(&checks);
    free(suffix.bytes);
}

static void add_known_causes(struct test_last_line *end,
                             const struct test_verdict *verdict)
{
    const struct sim_phrase share =
        known_share(&verdict->findings, verdict->decision.known_runs,
                    test_verdict_runs(verdict));
    if (share.text[0] != '\0') {
        add_note(end, share.text);
    }
}

static void add_untested_notes(struct test_last_line *end,
                               const struct test_verdict *verdict)
{
    size_t unreached = 0;
    bool lacks_tolerance = false;
    for (uint32_t topic = 0;
         topic < test_n_topics && verdict->shards.count == 1; topic++) {
        bool has_runs = verdict->runs[topic] > 0;
        unreached += !has_runs && verdict->required[topic] > 0;
        lacks_tolerance |=
            test_topics[topic].proves_tolerance &&
            (has_runs || verdict->skipped[topic] != TEST_NOT_OMITTED) &&
            test_topic_result(verdict, topic) == TEST_NOT_TESTED;
    }
    note_count(end, unreached, "topic", "not reached");
    if (lacks_tolerance) {
        add_note(end, "fault tolerance was not tested");
    }
    note_count(end, verdict->left_out.count, "scenario", "left out by --set");
    note_count(end, verdict->unchecked_set.count, "expectation",
               "of --set not always checked");
    if (test_n_failing_causes(verdict) == 0 && !verdict->is_cut_short) {
        note_count(end, verdict->runs_not_made, "run", "of --runs not made");
    }
    if (verdict->is_cut_short) {
        add_note(end, "the test was cut short");
    }
}

static bool are_all_new(const struct test_verdict *verdict)
{
    for (size_t i = 0; i < verdict->findings.count; i++) {
        const struct finding *finding = &verdict->findings.items[i];
        if (test_is_cause(verdict, finding) && finding->fails &&
            !test_is_new(finding)) {
            return false;
        }
    }
    return true;
}

struct test_last_line test_last_line_of(const struct test_verdict *verdict,
                                        size_t width)
{
    size_t failures = test_n_failing_causes(verdict);
    const struct test_label label =
        decision_label(&verdict->decision, verdict->shards.count > 1);
    struct test_last_line end = {
        .word = label.word, .style = label.style, .width = width};
    sim_text_put(&end.line, ": ");
    if (failures > 0) {
        test_add_count(&end.line, failures,
                       are_all_new(verdict) ? "new cause" : "cause");
        sim_text_put(&end.line, " in ");
    }
    test_add_count(&end.line, test_verdict_runs(verdict), "run");
    if (end.style == TERMINAL_GOOD &&
        (verdict->scope.untested & SCOPE_SUCCESS) != 0) {
        sim_text_put(&end.line, "; " SCOPE_NO_SUCCESS ", so add \"success\"");
    }
    add_known_causes(&end, verdict);
    add_waived_checks(&end, verdict);
    add_untested_notes(&end, verdict);
    if (end.above.size > 0) {
        sim_text_put(&end.above, ".");
    }
    char *raft = implementation_describe(verdict->node, &verdict->substituted);
    end.names_raft = has_room(&end, strlen(" ()") + strlen(raft));
    if (end.names_raft) {
        sim_text_add(&end.line, " (%s)", raft);
    }
    free(raft);
    return end;
}

void test_print_last_line(const struct test_last_line *end, FILE *out)
{
    if (end->above.size > 0) {
        terminal_wrap(out, end->above.bytes, 0, terminal_width(out));
    }
    terminal_print(out, end->style, end->word);
    fprintf(out, "%s\n", end->line.bytes);
}

void test_last_line_clear(struct test_last_line *end)
{
    free(end->above.bytes);
    free(end->line.bytes);
}
