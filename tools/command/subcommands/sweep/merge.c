/* Reports of sweeps, joined: in whatever order and however often, the same
 * comes of the same reports. */
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

#include "sim/base/memory.h"
#include "tools/command/cli/terminal.h"
#include "tools/command/report/wording.h"
#include "tools/command/subcommands/sweep/report.h"
#include "tools/command/triage/causes/findings.h"
#include "tools/command/triage/causes/other_build.h"
#include "tools/command/triage/failure/failure.h"
#include "tools/command/workers/runner/batches.h"

/* --- whether they belong together ----------------------------------------- */

static bool refuse(const char *path, const char *problem, const char *what)
{
    return complain("%s: %s%s", path, problem, what);
}

static bool same_scenarios(const struct sweep_report *report,
                           const struct sweep_report *other, const char *path)
{
    if (report->n_scenarios != other->n_scenarios) {
        return refuse(path, "it covers other scenarios than the other reports",
                      "");
    }
    for (uint32_t i = 0; i < report->n_scenarios; i++) {
        const struct sweep_scenario *b = &other->scenarios[i];
        const char *problem = field_rows_mismatch(sweep_scenario_fields,
                                                  &report->scenarios[i], b);
        if (problem != NULL) {
            return refuse(path, problem, b->path);
        }
    }
    return true;
}

/* Returns the number of seeds that both have run. */
static uint64_t count_shared(const struct sweep_scenario *scenario,
                             const struct sweep_scenario *other)
{
    struct ranges both = {0};
    ranges_join(&both, &scenario->seeds_run);
    ranges_join(&both, &other->seeds_run);
    uint64_t shared = ranges_size(&scenario->seeds_run) +
                      ranges_size(&other->seeds_run) - ranges_size(&both);
    ranges_clear(&both);
    return shared;
}

/* Returns why the sweeps had different settings, or NULL. */
static const char *mismatch(const struct sweep_report *report,
                            const struct sweep_report *other)
{
    const char *problem =
        field_rows_mismatch(sweep_limit_fields, report, other);
    if (problem == NULL) {
        problem = field_rows_mismatch(sweep_report_fields, report, other);
    }
    if (problem == NULL) {
        problem = other_build_mismatch(&report->findings.other,
                                       &other->findings.other);
    }
    if (problem != NULL) {
        return problem;
    }
    if (report->by_time != other->by_time) {
        return "a sweep by --time cannot be joined with one by --seeds";
    }
    for (uint32_t i = 0; sweep_has_reference(report) &&
                         i < report->n_scenarios && i < other->n_scenarios;
         i++) {
        if (count_shared(&report->scenarios[i], &other->scenarios[i]) > 0) {
            return "another report has some of its seeds, so the "
                   "rates would count them twice; give each seed once";
        }
    }
    if (report->shards.count != other->shards.count &&
        report->shards.count > 1 && other->shards.count > 1) {
        return "it has another number of shards than the other reports";
    }
    return NULL;
}

/* --- whether they contradict each other ----------------------------------- */

/* Prints how the run ended according to a report; NULL means as expected. */
static void describe(const char *where, const struct failed_run *failure)
{
    fprintf(stderr, "    %s: %s", where,
            failure != NULL ? wording_of_failure(&failure->id, NULL).text
                            : "as expected");
    if (failure != NULL && failure->hash[0] != '\0') {
        fprintf(stderr, " (hash %s)", failure->hash);
    }
    fputc('\n', stderr);
}

/* What failed in `a`, held against `b`. */
static bool contradicts(const struct sweep_scenario *a,
                        const struct sweep_scenario *b, const char *a_name,
                        const char *b_name)
{
    for (size_t i = 0; i < a->n_failures; i++) {
        const struct failed_run *one = &a->failures[i];
        const struct failed_run *two = sweep_scenario_failure(b, one->seed);
        if (!ranges_hold(&b->seeds_run, one->seed) ||
            (two != NULL && failed_run_same_end(one, two))) {
            continue;
        }
        complain("%s, seed %" PRIu64
                 ": the same run ended in two ways, so it is not reproducible:",
                 a->path, one->seed);
        describe(a_name, one);
        describe(b_name, two);
        return true;
    }
    return false;
}

/* Digests of batches of `size` seeds, both by batch. */
static bool digests_contradict(const struct sweep_scenario *a,
                               const struct sweep_scenario *b, uint32_t size,
                               const char *b_name)
{
    size_t k = 0;
    for (size_t i = 0; i < a->n_digests; i++) {
        const struct sweep_digest *one = &a->digests[i];
        while (k < b->n_digests && b->digests[k].batch < one->batch) {
            k++;
        }
        if (k < b->n_digests && b->digests[k].batch == one->batch &&
            b->digests[k].value != one->value) {
            struct seeds seeds = batch_seeds(one->batch, size);
            complain("%s, seeds %" PRIu64 " to %" PRIu64
                     ": the runs in %s differ from those in the other reports, "
                     "so one of them is not reproducible",
                     a->path, seeds.first, seeds.last, b_name);
            return true;
        }
    }
    return false;
}

static bool contradict(const struct sweep_report *report,
                       const struct sweep_report *other, const char *path)
{
    static const char others[] = "another report";
    for (uint32_t i = 0; i < report->n_scenarios; i++) {
        const struct sweep_scenario *a = &report->scenarios[i];
        const struct sweep_scenario *b = &other->scenarios[i];
        if (contradicts(a, b, others, path) ||
            contradicts(b, a, path, others) ||
            digests_contradict(a, b, sweep_batch_size(report), path)) {
            return true;
        }
    }
    return false;
}

/* --- joining -------------------------------------------------------------- */

/* Both by seed. */
static void join_failures(struct sweep_scenario *scenario,
                          const struct sweep_scenario *other)
{
    size_t room = scenario->n_failures + other->n_failures;
    size_t n = 0;
    size_t i = 0;
    size_t k = 0;
    struct failed_run *all = sim_calloc(room + 1, sizeof *all);
    while (i < scenario->n_failures || k < other->n_failures) {
        struct failed_run *a =
            i < scenario->n_failures ? &scenario->failures[i] : NULL;
        const struct failed_run *b =
            k < other->n_failures ? &other->failures[k] : NULL;
        if (a != NULL && (b == NULL || a->seed <= b->seed)) {
            if (b != NULL && a->seed == b->seed) {
                failed_run_join(a, b);
                k++;
            }
            all[n++] = *a;
            i++;
        } else if (b != NULL) {
            all[n++] = failed_run_copy(b);
            k++;
        }
    }
    free(scenario->failures);
    scenario->failures = all;
    scenario->n_failures = n;
    scenario->failures_capacity = room + 1;
}

/* Both by batch. */
static void join_digests(struct sweep_scenario *scenario,
                         const struct sweep_scenario *other)
{
    size_t room = scenario->n_digests + other->n_digests;
    size_t n = 0;
    size_t i = 0;
    size_t k = 0;
    struct sweep_digest *all = sim_calloc(room + 1, sizeof *all);
    while (i < scenario->n_digests || k < other->n_digests) {
        const struct sweep_digest *a =
            i < scenario->n_digests ? &scenario->digests[i] : NULL;
        const struct sweep_digest *b =
            k < other->n_digests ? &other->digests[k] : NULL;
        bool from_a = a != NULL && (b == NULL || a->batch <= b->batch);
        bool both = a != NULL && b != NULL && a->batch == b->batch;
        /* NOLINTNEXTLINE(clang-analyzer-core.*): one of them has an item. */
        all[n++] = from_a ? *a : *b;
        i += from_a ? 1 : 0;
        k += !from_a || both ? 1 : 0;
    }
    free(scenario->digests);
    scenario->digests = all;
    scenario->n_digests = n;
    scenario->digests_capacity = room + 1;
}

static void join_shards(struct sweep_report *report,
                        const struct sweep_report *other)
{
    bool one_is_whole = report->shards.count == 1 || other->shards.count == 1;
    shards_join(&report->shards, &other->shards);
    if (report->by_time && one_is_whole) { /* it has all that there is */
        report->shards = shards_one(1, 1);
    }
}

enum exit_code sweep_report_merge(struct sweep_report *report,
                                  struct sweep_report *other, const char *path)
{
    const char *problem = mismatch(report, other);
    if (!same_scenarios(report, other, path)) {
        return EXIT_BAD_INPUT;
    }
    if (problem != NULL) {
        refuse(path, problem, "");
        return EXIT_BAD_INPUT;
    }
    enum exit_code code =
        sweep_corpus_compare(&report->corpus, &other->corpus, path);
    if (code != EXIT_AS_EXPECTED) {
        return code;
    }
    if (contradict(report, other, path)) {
        return EXIT_BROKEN;
    }
    sweep_corpus_join(&report->corpus, &other->corpus);
    field_rows_merge(sweep_report_fields, report, other);
    ranges_join(&report->seeds, &other->seeds);
    for (uint32_t i = 0; i < report->n_scenarios; i++) {
        struct sweep_scenario *scenario = &report->scenarios[i];
        field_rows_merge(sweep_scenario_fields, scenario, &other->scenarios[i]);
        remark_counts_join(&scenario->remarks, &other->scenarios[i].remarks,
                           count_shared(scenario, &other->scenarios[i]));
        ranges_join(&scenario->seeds_run, &other->scenarios[i].seeds_run);
        join_failures(scenario, &other->scenarios[i]);
        join_digests(scenario, &other->scenarios[i]);
    }
    findings_merge(&report->findings, &other->findings);
    join_shards(report, other);
    sweep_report_finalize(report);
    return EXIT_AS_EXPECTED;
}
