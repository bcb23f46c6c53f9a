/* Old and new causes in the report of a sweep. */
#include "tools/command/triage/causes/known.h"

#include <stdlib.h>

#include "sim/base/memory.h"
#include "sim/base/numbers.h"
#include "sim/base/text.h"
#include "tools/command/cli/terminal.h"
#include "tools/command/subcommands/sweep/report.h"
#include "tools/command/triage/causes/findings.h"
#include "tools/command/triage/diagnosis/diagnosis.h"
#include "tools/command/triage/failure/artifact.h"
#include "tools/command/triage/failure/failure.h"
#include "tools/command/triage/failure/identity.h"

bool sweep_has_reference(const struct sweep_report *report)
{
    return report->has_baseline || report->findings.other.node != NULL;
}

struct topic_list sweep_topic_list(const struct sweep_report *report)
{
    struct topic_list list = {
        sim_calloc(report->n_scenarios + 1, sizeof *list.items),
        report->n_scenarios};
    for (uint32_t i = 0; i < report->n_scenarios; i++) {
        const struct sweep_scenario *scenario = &report->scenarios[i];
        size_t size;
        const char *name = artifact_name(scenario->path, &size);
        /* The ending keeps it apart from a test's topic of the same name. */
        list.items[i] =
            (struct topic_runs){sim_phrase("%.*s.json", (int)size, name),
                                ranges_size(&scenario->seeds_run), true,
                                .ends_at_rule = scenario->ends_at_rule};
    }
    return list;
}

/* After an update, the failures that a shard took for new ones are known. */
static void drop_failures(struct sweep_report *report)
{
    for (uint32_t i = 0; i < report->n_scenarios; i++) {
        struct sweep_scenario *scenario = &report->scenarios[i];
        while (scenario->n_failures > 0) {
            failed_run_free(&scenario->failures[--scenario->n_failures]);
        }
    }
}

bool sweep_apply_baseline(struct baseline *baseline,
                          struct sweep_report *report, bool is_cut_short)
{
    if (baseline->path == NULL) {
        return true;
    }
    enum known_extent extent = KNOWN_OF_ALL;
    if (report->shards.count > 1) {
        extent = KNOWN_OF_SHARD;
    } else if (is_cut_short || !sweep_report_is_complete(report)) {
        extent = KNOWN_OF_INCOMPLETE;
    }

    struct topic_list topics = sweep_topic_list(report);
    bool good = known_apply(baseline, &report->findings, &topics, NULL, extent);
    free(topics.items);
    if (good && baseline->updates && extent == KNOWN_OF_ALL) {
        drop_failures(report);
    }
    return good;
}

void sweep_list_late_failures(struct sweep_report *report)
{
    for (size_t i = 0; i < report->findings.count && report->shards.count == 1;
         i++) {
        const struct finding *finding = &report->findings.items[i];
        const struct failed_run *run = &finding->example.run;
        struct sweep_scenario *scenario =
            &report->scenarios[finding->example.topic];
        if (!finding->fails ||
            sweep_scenario_failure(scenario, run->seed) != NULL) {
            continue;
        }

        /* A merged report has no more of the run than this. */
        struct failed_run failure = failed_run_copy(&(struct failed_run){
            .seed = run->seed, .repro_command = run->repro_command});
        failure_read(&failure.id, run->id.what, run->id.check, run->id.kind,
                     run->id.rule);
        failure_read_site(&failure.id, run->id.site);
        failure_set_problem(&failure.id, "%s", finding->example.text);
        failure.saved_path =
            run->saved_path != NULL ? sim_strdup(run->saved_path) : NULL;
        sweep_scenario_add(scenario, failure);
    }
}

uint64_t sweep_unlisted_runs(const struct sweep_report *report,
                             uint32_t scenario)
{
    uint64_t runs = 0;
    for (size_t i = 0; i < report->findings.count; i++) {
        const struct finding *finding = &report->findings.items[i];
        const struct failed_run *run = &finding->example.run;
        if (!finding->is_allowed ||
            !(run->is_survived || run->is_secondary || run->is_behind_end)) {
            runs += finding->runs[scenario];
        }
    }
    const struct sweep_scenario *of = &report->scenarios[scenario];
    runs = sim_min(runs, ranges_size(&of->seeds_run));
    return runs - sim_min(runs, of->n_failures);
}

static void print_cause(const struct findings *findings,
                        const struct finding *cause, FILE *out)
{
    uint64_t runs = 0;
    for (size_t i = 0; i < findings->count; i++) {
        const struct finding *finding = &findings->items[i];
        runs += finding->cause == cause->cause ? finding_runs(finding) : 0;
    }

    const struct test_label *label = &test_labels[finding_shown_result(cause)];
    terminal_print(out, label->style, label->word);
    fprintf(out, ": %s (%s)\n", finding_title(cause),
            sim_count(runs, "run").text);
    if (!cause->is_allowed && !cause->is_skipped) {
        known_print_standing(cause, 4, out);
        diagnosis_print_blame(&cause->example.run.diagnosis, out);
        diagnosis_print_shared(&cause->example.run.diagnosis, out);
        char *identity = identity_describe(&cause->identity);
        const struct failed_run *run = &cause->example.run;
        fprintf(out, "    Cause: %s\n", identity);
        fprintf(out, "    Repeat: %s\n", run->repro_command);
        free(identity);
    }
}

void sweep_print_causes(const struct sweep_report *report, FILE *out)
{
    const struct findings *findings = &report->findings;
    for (size_t i = findings->count; i-- > 0;) {
        if (findings_is_cause(findings, &findings->items[i])) {
            print_cause(findings, &findings->items[i], out);
        }
    }
    known_print_notes(findings, out);
}
