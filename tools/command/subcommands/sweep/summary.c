/* Prints the totals, failures and missing seeds of `raftsim sweep`. */
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

#include "sim/base/text.h"
#include "tools/command/cli/input.h"
#include "tools/command/report/features.h"
#include "tools/command/report/implementation.h"
#include "tools/command/report/origin.h"
#include "tools/command/report/wording.h"
#include "tools/command/subcommands/sweep/report.h"
#include "tools/command/triage/failure/duplicates.h"
#include "tools/command/triage/failure/failure.h"

#define MAX_SEED_RANGES 4u

/* The fewest runs for which a bound on the failure rate is printed. */
#define MIN_RUNS_FOR_BOUND 10u

/* The rule of three: if none of N runs failed, fewer than 3 in N do. The exact
 * bound, 1 - 0.05^(1/N), is a little less for every N. */
#define RULE_OF_THREE 3u

/* Returns a text such as "1 to 50, 76 and 3 ranges more", to be freed. */
static char *ranges_text(const struct ranges *ranges, size_t max_shown)
{
    struct sim_text text = {0};
    sim_text_put(&text, "");
    for (size_t i = 0; i < ranges->count && i < max_shown; i++) {
        const struct seeds *seeds = &ranges->items[i];
        sim_text_add(&text, "%s%" PRIu64, i > 0 ? ", " : "", seeds->first);
        if (seeds->last > seeds->first) {
            sim_text_add(&text, " to %" PRIu64, seeds->last);
        }
    }
    if (ranges->count > max_shown) {
        sim_text_add(&text, " and %s more",
                     sim_count(ranges->count - max_shown, "range").text);
    }
    return text.bytes;
}

void sweep_print_failure(const struct sweep_scenario *scenario,
                         const struct failed_run *failure, FILE *out)
{
    fprintf(out, "%s, seed %" PRIu64 ": %s\n", input_name(scenario->path),
            failure->seed,
            wording_of_failure(&failure->id, &scenario->source).text);
}

static void print_missing_features(uint32_t lacks, FILE *out)
{
    struct sim_text names = {0};
    features_add(&names, lacks);
    if (names.bytes != NULL) {
        fprintf(out, "    not tested, because the node lacks them: %s\n",
                names.bytes);
    }
    free(names.bytes);
}

/* Prints a scenario's lines. Guided runs get no bound, because they are not a
 * random sample of what a seed may draw. */
static void print_scenario(const struct sweep_report *report, uint32_t number,
                           bool strict, FILE *out)
{
    const struct sweep_scenario *scenario = &report->scenarios[number];
    uint64_t failed =
        scenario->n_failures + sweep_unlisted_runs(report, number);
    uint64_t runs = ranges_size(&scenario->seeds_run);
    char *seeds = ranges_text(&scenario->seeds_run, MAX_SEED_RANGES);
    bool is_tested = remark_counts_unmet_need(&scenario->remarks) == NULL;
    fprintf(out, "%s: ", input_name(scenario->path));
    if (runs == 0) {
        fputs("no seed was run\n", out);
    } else {
        fprintf(out, "%" PRIu64 " of %" PRIu64 " seeds %s (%s)\n",
                runs - failed, runs,
                is_tested ? "as expected" : "safe, but NOT TESTED", seeds);
    }
    if (is_tested && !sweep_scenario_is_undecided(report, number) &&
        scenario->n_failures == 0 && runs >= MIN_RUNS_FOR_BOUND &&
        !report->guided && report->findings.count == 0 &&
        remark_counts_allowed(&scenario->remarks) == 0) {
        fprintf(out,
                "    clean: 95%% sure that fewer than %u in %" PRIu64
                " seeds fail\n",
                RULE_OF_THREE, runs);
    }
    print_missing_features(scenario->lacks, out);
    if (strict) {
        remark_counts_print(&scenario->remarks, runs, out);
    } else {
        remark_counts_print_briefly(&scenario->remarks, runs, out);
    }
    free(seeds);
}

/* Prints how many failures of each kind were not listed. */
static void print_unlisted(const struct sweep_report *report,
                           const struct sweep_summary *summary,
                           struct duplicates *duplicates, FILE *out)
{
    for (uint32_t i = 0; i < report->n_scenarios; i++) {
        const struct sweep_scenario *scenario = &report->scenarios[i];
        for (size_t k = 0; k < scenario->n_failures; k++) {
            const struct failed_run *failure = &scenario->failures[k];
            duplicates_add(duplicates, scenario->path, &failure->id,
                           failure->seed);
        }
    }
    duplicates_print_rest(duplicates, summary->max_alike,
                          summary->saved ? "listed or saved" : "listed", out);
}

/* Warns of each scenario that was shrunk with another Raft or raftsim. */
static void print_origins(const struct sweep_report *report,
                          const struct sweep_summary *summary, FILE *out)
{
    const struct run_request request = {.node = report->node,
                                        .type = summary->type};
    for (uint32_t i = 0; i < report->n_scenarios; i++) {
        const struct sweep_scenario *of = &report->scenarios[i];
        const struct sim_scenario keys = {.shrunk_with = of->shrunk_with,
                                          .machine_version =
                                              of->machine_version};
        char *note = origin_of_scenario(&request, summary->program, "run",
                                        of->path, &keys);
        origin_print(note, out);
    }
}

void sweep_print_summary(const struct sweep_report *report,
                         const struct sweep_summary *summary, FILE *out)
{
    struct duplicates duplicates = {0};
    sweep_corpus_print(&report->corpus, out);
    for (uint32_t i = 0; i < report->n_scenarios && !summary->quiet; i++) {
        print_scenario(report, i, summary->strict, out);
    }
    for (uint32_t i = 0; i < report->n_scenarios; i++) {
        remark_counts_print_caveats(
            &report->scenarios[i].remarks,
            ranges_size(&report->scenarios[i].seeds_run),
            input_name(report->scenarios[i].path), out);
    }
    print_unlisted(report, summary, &duplicates, out);
    sweep_print_causes(report, out);
    print_origins(report, summary, out);
    implementation_print_guesses(&report->guesses, out);
    if (report->double_check > 0) {
        fprintf(out,
                "%" PRIu64
                " of the runs made twice and compared step by step\n",
                sweep_report_reruns(report));
    }
    for (uint32_t i = 0; i < report->n_scenarios; i++) {
        duplicates_print_hint(&duplicates, report->scenarios[i].path,
                              ranges_size(&report->scenarios[i].seeds_run),
                              out);
    }
    duplicates_clear(&duplicates);
}

void sweep_print_first(const struct sweep_report *report, FILE *out)
{
    /* This is the failure that one seed at a time would have come to first. */
    const struct failed_run *first = NULL;
    for (uint32_t i = 0; i < report->n_scenarios; i++) {
        const struct sweep_scenario *scenario = &report->scenarios[i];
        if (scenario->n_failures > 0 &&
            (first == NULL || scenario->failures[0].seed < first->seed)) {
            first = &scenario->failures[0];
        }
    }
    if (first != NULL) {
        fprintf(out, "To reproduce the first failure: %s\n",
                first->repro_command);
    }
}

static void print_missing_shards(const struct sweep_report *report, FILE *out)
{
    struct ranges missing = {0};
    for (uint32_t shard = 1; shard <= report->shards.count; shard++) {
        if (!sweep_report_has_shard(report, shard)) {
            ranges_add(&missing, (struct seeds){shard, shard});
        }
    }
    if (report->shards.count > 1 && missing.count > 0) {
        char *text = ranges_text(&missing, missing.count);
        fprintf(out, "Missing: shard%s %s of %" PRIu32 "\n",
                ranges_size(&missing) == 1 ? "" : "s", text,
                report->shards.count);
        free(text);
    }
    ranges_clear(&missing);
}

void sweep_print_missing(const struct sweep_report *report, FILE *out)
{
    print_missing_shards(report, out);
    for (uint32_t i = 0; i < report->n_scenarios; i++) {
        struct ranges missing = {0};
        sweep_report_missing(report, &report->scenarios[i], &missing);
        char *seeds = ranges_text(&missing, MAX_SEED_RANGES);
        if (missing.count > 0) {
            fprintf(out, "%s: not run: seeds %s\n",
                    input_name(report->scenarios[i].path), seeds);
        }
        free(seeds);
        ranges_clear(&missing);
    }
}
