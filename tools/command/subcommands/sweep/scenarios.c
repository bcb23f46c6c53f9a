/* Sets up and frees a sweep. It reads the scenario files at the start, and
 * checks at the end that they have not changed. */
#include <stdlib.h>
#include <string.h>

#include "sim/base/hash.h"
#include "sim/base/memory.h"
#include "sim/scenario/parsed.h"
#include "tools/command/cli/input.h"
#include "tools/command/cli/scratch.h"
#include "tools/command/cli/strvec.h"
#include "tools/command/cli/terminal.h"
#include "tools/command/host/program/program.h"
#include "tools/command/subcommands/sweep/sweep.h"
#include "tools/command/triage/failure/artifact.h"
#include "tools/command/workers/jobs/driver.h"
#include "tools/command/workers/runner/request.h"

static bool may_have_cluster(const struct sim_scenario *scenario)
{
    for (uint32_t i = 0; i < scenario->n_drawn; i++) {
        if (strcmp(scenario->drawn[i].path, "nodes") == 0) {
            return true;
        }
    }
    return scenario->nodes > 1;
}

static bool read_scenario(struct sweep *sweep, uint32_t i)
{
    const char *path = sweep->options.scenarios[i];
    struct sweep_scenario *scenario = &sweep->report.scenarios[i];
    scenario->path = sim_strdup(path);
    size_t size = 0;
    char *bytes = input_read(path, &size);
    if (bytes == NULL) {
        return false;
    }
    scenario->source =
        scenario_source_of(&sweep->options.request, path, bytes, size);
    scenario->remarks.source = &scenario->source;
    const struct input_text *text = &scenario->source.edited;
    if (text->bytes == NULL) {
        return false;
    }
    struct sim_scenario *parsed =
        input_parse(path, text->bytes, text->size, &sweep->options.seeds.first);
    if (parsed != NULL && parsed->shrunk_with != NULL) {
        scenario->shrunk_with = sim_strdup(parsed->shrunk_with);
    }
    scenario->machine_version = parsed != NULL ? parsed->machine_version : 0;
    scenario->ends_at_rule = parsed != NULL && parsed->only_rule != NULL;
    sweep->has_clusters |= parsed != NULL && may_have_cluster(parsed);
    sim_scenario_free(parsed);
    scenario->hash = sim_hash_of(text->bytes, text->size);
    return parsed != NULL;
}

bool sweep_init(struct sweep *sweep, const struct sweep_options *options)
{
    *sweep = (struct sweep){.options = *options};
    struct sweep_report *report = &sweep->report;
    report->by_time = options->by_time;
    report->shards = shards_one(options->plan.shard, options->plan.shards);
    report->max_steps = run_request_simulation(&options->request).max_steps;
    report->max_time_us = options->request.max_time_us;
    report->double_check = options->request.double_check;
    report->guided = options->request.guided;
    report->has_baseline = options->reference->baseline.path != NULL;
    report->single = program_is_type(options->type);
    report->node = sim_strdup(options->request.node);
    strvec_add_all(&report->substituted, program_substituted(options->type));
    report->n_scenarios = options->n_scenarios;
    report->scenarios =
        sim_calloc(options->n_scenarios, sizeof *report->scenarios);
    ranges_add(&report->seeds, options->seeds);
    for (uint32_t i = 0; i < options->n_scenarios; i++) {
        if (!read_scenario(sweep, i)) {
            return false;
        }
    }
    return artifact_check_folder(options->request.failures) &&
           sweep__read_corpus(sweep) &&
           driver_can_afford(options->plan.n_workers);
}

void sweep__look_for_changes(struct sweep *sweep)
{
    for (uint32_t i = 0; i < sweep->options.n_scenarios; i++) {
        const struct input_text *before =
            &sweep->report.scenarios[i].source.edited;
        size_t size = 0;
        char *now = run_request_read(&sweep->options.request,
                                     sweep->options.scenarios[i], &size);
        if (now == NULL || size != before->size ||
            memcmp(now, before->bytes, size) != 0) {
            sweep->end =
                sweep->end == DRIVER_INTERRUPTED ? sweep->end : DRIVER_GIVEN_UP;
            complain("%s changed during the sweep, so the report mixes two "
                     "versions of it",
                     sweep->options.scenarios[i]);
        }
        free(now);
    }
}

void sweep_free(struct sweep *sweep)
{
    sweep__free_corpus(sweep);
    scratch_clear(&sweep->scratch);
    sweep_report_clear(&sweep->report);
}
