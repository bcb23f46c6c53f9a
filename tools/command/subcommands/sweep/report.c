#include "tools/command/subcommands/sweep/report.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/bisect.h"
#include "sim/base/memory.h"
#include "tools/command/workers/runner/batches.h"
#include "tools/command/workers/runner/guide.h"

/* --- failures and digests ------------------------------------------------- */

/* The first failure of this seed or a later one. */
static size_t failure_place(const struct sweep_scenario *scenario,
                            uint64_t seed)
{
    size_t at;
    SIM_BISECT(at, 0, scenario->n_failures, scenario->failures[at].seed < seed);
    return at;
}

void sweep_scenario_add(struct sweep_scenario *scenario,
                        struct failed_run failure)
{
    size_t at = failure_place(scenario, failure.seed);
    SIM_INSERT(scenario->failures, scenario->n_failures,
               scenario->failures_capacity, at, failure);
}

const struct failed_run *
sweep_scenario_failure(const struct sweep_scenario *scenario, uint64_t seed)
{
    size_t at = failure_place(scenario, seed);
    return at < scenario->n_failures && scenario->failures[at].seed == seed
               ? &scenario->failures[at]
               : NULL;
}

void sweep_scenario_add_digest(struct sweep_scenario *scenario,
                               struct sweep_digest digest)
{
    size_t at = scenario->n_digests;
    while (at > 0 && scenario->digests[at - 1].batch >= digest.batch) {
        at--;
    }
    if (at < scenario->n_digests &&
        scenario->digests[at].batch == digest.batch) {
        return;
    }
    SIM_INSERT(scenario->digests, scenario->n_digests,
               scenario->digests_capacity, at, digest);
}

/* --- questions ------------------------------------------------------------ */

uint32_t sweep_batch_size(const struct sweep_report *report)
{
    const struct run_request request = {.guided = report->guided};
    return guide_batch_size(&request, report->single);
}

uint64_t sweep_report_runs(const struct sweep_report *report)
{
    uint64_t runs = 0;
    for (uint32_t i = 0; i < report->n_scenarios; i++) {
        runs += ranges_size(&report->scenarios[i].seeds_run);
    }
    return runs;
}

uint64_t sweep_report_reruns(const struct sweep_report *report)
{
    uint64_t runs = 0;
    for (uint32_t i = 0; i < report->n_scenarios && report->double_check > 0;
         i++) {
        runs += ranges_multiples(&report->scenarios[i].seeds_run,
                                 report->double_check);
    }
    return runs;
}

uint64_t sweep_report_failed(const struct sweep_report *report)
{
    uint64_t failed = 0;
    for (uint32_t i = 0; i < report->n_scenarios; i++) {
        failed += report->scenarios[i].n_failures;
    }
    return failed;
}

void sweep_report_missing(const struct sweep_report *report,
                          const struct sweep_scenario *scenario,
                          struct ranges *missing)
{
    if (!report->by_time) {
        ranges_missing(&report->seeds, &scenario->seeds_run, missing);
    }
}

/* Whether a shard has a batch among those of these seeds. */
static bool has_some(const struct sweep_report *report, struct seeds seeds,
                     uint32_t shard)
{
    uint32_t size = sweep_batch_size(report);
    uint64_t first = batch_of(seeds.first, size);
    uint64_t last = batch_of(seeds.last, size);
    return last - first >= batch_ahead(first, shard, report->shards.count);
}

static bool has_seeds(const struct sweep_report *report,
                      const struct sweep_scenario *scenario, uint32_t shard)
{
    struct ranges missing = {0};
    bool has = true;
    sweep_report_missing(report, scenario, &missing);
    for (size_t i = 0; i < missing.count; i++) {
        has = has && !has_some(report, missing.items[i], shard);
    }
    ranges_clear(&missing);
    return has;
}

bool sweep_report_has_shard(const struct sweep_report *report, uint32_t shard)
{
    bool has = true;
    if (report->by_time) {
        return report->shards.count == 1 || report->shards.has[shard];
    }
    for (uint32_t i = 0; i < report->n_scenarios; i++) {
        has = has && has_seeds(report, &report->scenarios[i], shard);
    }
    return has;
}

bool sweep_report_is_complete(const struct sweep_report *report)
{
    for (uint32_t shard = 1; shard <= report->shards.count; shard++) {
        if (!sweep_report_has_shard(report, shard)) {
            return false;
        }
    }
    return true;
}

/* --- the life of a report ------------------------------------------------- */

void sweep_report_finalize(struct sweep_report *report)
{
    if (report->shards.count > 1 && sweep_report_is_complete(report)) {
        report->shards = shards_one(1, 1);
    }
}

static void clear_scenario(struct sweep_scenario *scenario)
{
    for (size_t i = 0; i < scenario->n_failures; i++) {
        failed_run_free(&scenario->failures[i]);
    }
    free(scenario->failures);
    remark_counts_clear(&scenario->remarks);
    free(scenario->digests);
    scenario_source_clear(&scenario->source);
    free(scenario->path);
    free(scenario->shrunk_with);
    ranges_clear(&scenario->seeds_run);
}

void sweep_report_clear(struct sweep_report *report)
{
    for (uint32_t i = 0; i < report->n_scenarios; i++) {
        clear_scenario(&report->scenarios[i]);
    }
    sweep_corpus_clear(&report->corpus);
    findings_clear(&report->findings);
    free(report->scenarios);
    free(report->node);
    strvec_free(&report->substituted);
    strvec_free(&report->guesses);
    free(report->diagram);
    ranges_clear(&report->seeds);
    *report = (struct sweep_report){0};
}
