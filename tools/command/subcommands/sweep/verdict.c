/* The decision on a sweep, and its last line. */
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

#include "sim/base/numbers.h"
#include "sim/base/text.h"
#include "tools/command/cli/terminal.h"
#include "tools/command/report/implementation.h"
#include "tools/command/subcommands/sweep/report.h"
#include "tools/command/triage/causes/decision.h"
#include "tools/command/triage/causes/findings.h"
#include "tools/command/triage/causes/known.h"
#include "tools/command/triage/failure/failure.h"

/* A run that a limit has stopped has neither failed nor passed. */
static bool is_stopped(const struct failed_run *run)
{
    return run->id.type == FAILURE_STEP_LIMIT ||
           run->id.type == FAILURE_TIME_LIMIT;
}

static bool has_stopped_run(const struct sweep_report *report)
{
    for (uint32_t i = 0; i < report->n_scenarios; i++) {
        const struct sweep_scenario *scenario = &report->scenarios[i];
        for (size_t k = 0; k < scenario->n_failures; k++) {
            if (is_stopped(&scenario->failures[k])) {
                return true;
            }
        }
    }
    return false;
}

/* Returns the highest exit code of the corpus and of the listed failures. */
static enum exit_code code_of_listed(const struct sweep_report *report,
                                     bool strict)
{
    enum exit_code highest = sweep_corpus_code(&report->corpus);
    for (uint32_t i = 0; i < report->n_scenarios; i++) {
        const struct sweep_scenario *scenario = &report->scenarios[i];
        for (size_t k = 0; k < scenario->n_failures; k++) {
            const struct failed_run *run = &scenario->failures[k];
            enum exit_code code = failure_exit_code(run->id.type);
            highest = code > highest && !is_stopped(run) ? code : highest;
        }
        if (highest == EXIT_AS_EXPECTED && strict &&
            sweep_scenario_is_idle(report, scenario)) {
            highest = EXIT_UNEXPECTED;
        }
    }
    return highest;
}

static struct run_account account_of(const struct sweep_report *report)
{
    struct run_account account = {.asked = report->runs_asked};
    for (uint32_t i = 0; i < report->n_scenarios; i++) {
        const struct sweep_scenario *scenario = &report->scenarios[i];
        if (remark_counts_unmet_need(&scenario->remarks) != NULL) {
            account.untested += ranges_size(&scenario->seeds_run);
        } else {
            account.waived += remark_counts_ended_by_waiver(
                &scenario->remarks, scenario->ends_at_rule);
        }
    }
    if (report->has_no_whole_run && account.waived > 0) {
        account.waived = sweep_report_runs(report) - account.untested;
    }
    return account;
}

bool sweep_lacks_whole_run(const struct sweep_report *report)
{
    const struct run_account account = account_of(report);
    return account.waived + account.untested +
               report->findings.single_node_runs >=
           sweep_report_runs(report);
}

bool sweep_scenario_is_undecided(const struct sweep_report *report,
                                 uint32_t number)
{
    const struct sweep_scenario *scenario = &report->scenarios[number];
    struct topic_list topics = sweep_topic_list(report);
    uint64_t runs = ranges_size(&scenario->seeds_run);
    uint64_t ended = findings_known_runs(&report->findings, &topics, number);
    free(topics.items);
    /* A seed of another shard may evaluate an expectation. */
    return remark_counts_are_undecided(
        &scenario->remarks,
        report->shards.count > 1 ? UINT64_MAX : runs - sim_min(ended, runs));
}

static bool has_undecided_scenario(const struct sweep_report *report)
{
    for (uint32_t i = 0; i < report->n_scenarios; i++) {
        if (sweep_scenario_is_undecided(report, i)) {
            return true;
        }
    }
    return false;
}

const char *sweep_doubt(const struct sweep_report *report)
{
    const char *doubt = decision_doubt(&report->decision);
    return doubt == NULL && has_undecided_scenario(report)
               ? "A scenario asks for a feature that this Raft lacks, or has "
                 "an "
                 "expectation that no seed has evaluated."
               : doubt;
}

void sweep_decide(struct sweep_report *report, const struct baseline *baseline,
                  bool strict, bool is_incomplete)
{
    struct criteria criteria = {.baseline = baseline,
                                .runs = account_of(report),
                                .is_sweep = true,
                                .error_code = report->error_code,
                                .is_shard = report->shards.count > 1,
                                .is_incomplete = is_incomplete,
                                .other_code = code_of_listed(report, strict)};
    struct topic_list topics = sweep_topic_list(report);
    report->decision = decision_make(&report->findings, &topics, &criteria);
    /* Only a decision tells which runs have ended at a known cause. */
    if (has_undecided_scenario(report) || has_stopped_run(report)) {
        criteria.is_incomplete = true;
        report->decision = decision_make(&report->findings, &topics, &criteria);
    }
    findings_sort(&report->findings);
    free(topics.items);
}

void sweep_print_verdict(const struct sweep_report *report, FILE *out)
{
    const struct decision *decision = &report->decision;
    const struct test_label label =
        decision_label(decision, report->shards.count > 1);
    uint64_t runs = sweep_report_runs(report);
    uint64_t failed =
        sim_max(sweep_report_failed(report), decision->failed_runs);
    if (decision->result == DECISION_UNDECIDED && sweep_doubt(report) != NULL) {
        terminal_wrap(out, sweep_doubt(report), 0, terminal_width(out));
    }

    terminal_print(out, label.style, label.word);
    if (decision->result != DECISION_FAILED) {
        fprintf(out, ": %s", sim_count(runs, "run").text);
    } else if (failed > 0) {
        fprintf(out, ": %" PRIu64 " of %s", sim_min(failed, runs),
                sim_count(runs, "run").text);
    } else if (sweep_corpus_code(&report->corpus) != EXIT_AS_EXPECTED) {
        fputs(": a failure of the corpus is not fixed", out);
    } else {
        fputs(": a part of a scenario tested nothing, or not what it seems to "
              "(--strict)",
              out);
    }

    const struct sim_phrase share =
        known_share(&report->findings, decision->known_runs, runs);
    fprintf(out, "%s%s", share.text[0] != '\0' ? "; " : "", share.text);
    implementation_end_line(report->node, &report->substituted, out);
}
