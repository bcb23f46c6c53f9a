#include "tools/command/search/compose/compose.h"

#include <cjson/cJSON.h>
#include <stdlib.h>

#include "sim/base/text.h"
#include "sim/engine/node/traits.h"
#include "sim/engine/random/prng.h"
#include "tools/command/cli/json_tree.h"
#include "tools/command/host/program/program.h"
#include "tools/command/search/compose/composer.h"
#include "tools/command/search/compose/covering.h"
#include "tools/command/search/compose/data.h"
#include "tools/command/search/compose/tables.h"

/* The time that compose_rotation needs, besides its wait for progress. */
#define ROTATION_MS 900u

/* An idle cluster is left alone for so long, and has to keep its leader. */
#define REST_MS 3000u

/* Its last commands come this long before the end of the prelude. */
#define LAST_COMMAND_MS 100u

/* A quiet run with a burst of writes has at most so many commands. */
#define BURST_RUN_COMMANDS 100u

uint64_t compose_support(const struct sim_node_type *type)
{
    const struct program_limits limits = program_limits(type);
    uint64_t max_nodes = limits.max_nodes;
    uint64_t max_commands =
        limits.max_commands > 0 ? limits.max_commands : limits.usual_commands;
    bool takes_bursts = max_commands == 0 || max_commands >= BURST_RUN_COMMANDS;
    struct sim_traits traits = sim_traits_of(type);
    bool is_steady = (type->assumes & SIM_ASSUMES_STEADY_CLOCKS) != 0;
    bool has_reads =
        traits.serves_reads || (type->features & SIM_FEATURE_READS) != 0;

    return type->features | (traits.makes_calls ? COMPOSE_TIME_OF_DAY : 0) |
           (traits.hides_commits
                ? 0
                : COMPOSE_STATE | COMPOSE_LARGE | COMPOSE_HUGE) |
           (is_steady ? 0 : COMPOSE_DRIFT) |
           (max_nodes == 0 || max_nodes >= 5 ? COMPOSE_FIVE_NODES : 0) |
           (takes_bursts ? COMPOSE_BURSTS : 0) |
           (has_reads ? COMPOSE_READS : 0);
}

/* Nodes that hide their state all begin as voters, so none is a stranger. An
 * idle cluster has one too, which must not disturb it. */
static void add_cluster(struct composer *composer, cJSON *scenario)
{
    const uint64_t needs =
        COMPOSE_STATE | SIM_FEATURE_MEMBERS | COMPOSE_FIVE_NODES;
    bool has_non_member =
        (composer->changes_members || composer->workload->is_idle) &&
        (composer->support & needs) == needs;
    const struct compose_size *size =
        composer_draw_row(composer, &compose_sizes);
    uint32_t nodes = has_non_member && size->nodes == 3 ? 4 : size->nodes;
    data_add(scenario, DATA(NUMBER("nodes", nodes)));
    if (has_non_member) {
        data_add(scenario, DATA(LIST("members", NUMBER(NULL, 1),
                                     NUMBER(NULL, 2), NUMBER(NULL, 3))));
    }
}

static uint64_t duration_ms(const struct composer *composer)
{
    if (composer->ending == NULL) {
        return composer->focus_ms + FOCUS_MS;
    }
    return composer->ending_ms + (composer->rotates             ? ROTATION_MS
                                  : composer->workload->is_idle ? REST_MS
                                                                : AFTERMATH_MS);
}

static void add_settings(const struct composer *composer, cJSON *scenario)
{
    /* A snapshot of huge values would take thousands of tiny messages. */
    bool is_huge = (composer->workload->row.needs & COMPOSE_HUGE) != 0;
    cJSON *raft = cJSON_AddObjectToObject(scenario, "raft");
    data_add(raft, DATA(ONE_OF("max_bytes_per_message",
                               NUMBER(NULL, is_huge ? 16384 : 96),
                               NUMBER(NULL, 65536), NUMBER(NULL, 65536))));
    data_add(raft, compose_raft_settings);

    data_add(scenario, compose_settings);
    if (composer->ending != NULL && composer->ending->loses_unsynced) {
        data_add(json_member(scenario, "disk"),
                 DATA(FLAG("loses_unsynced", true),
                      FLAG("fsync_keeps_names", true)));
    }

    cJSON *snapshots = cJSON_AddObjectToObject(scenario, "snapshots");
    data_fill(snapshots, DATA(ONE_OF("every", SLOT(NULL, 0))),
              &composer->workload->snapshots_every);
    data_add(snapshots, DATA(ONE_OF("keep", NUMBER(NULL, 0), NUMBER(NULL, 0),
                                    NUMBER(NULL, 2))));
}

static void add_workload(const struct composer *composer, cJSON *scenario)
{
    cJSON *workload = cJSON_AddObjectToObject(scenario, "workload");
    data_add(workload, composer->workload->row.data);
    data_add(workload, DATA(FLAG("full_size", true), MS("timeout", 100)));
    if (composer->workload->is_idle) {
        data_add(workload,
                 DATA(MS("stop", composer->prelude_end_ms - LAST_COMMAND_MS)));
    } else if (composer->ending != NULL) {
        data_add(workload, DATA(MS("stop", composer->ending_ms)));
    }
}

static void add_description(const struct composer *composer, cJSON *scenario)
{
    const struct sim_struck all = {UINT64_MAX, UINT64_MAX};
    char *faults = compose_name_faults(&composer->result, all);
    char *text = sim_format("%s: %s.", composer->workload->row.name, faults);
    data_add(scenario, DATA(TEXT("description", text)));
    free(text);
    free(faults);
}

static void add_expectations(const struct composer *composer, cJSON *scenario)
{
    bool leaves_fault = composer->ending == NULL || composer->rotates;
    data_add(scenario,
             DATA(OBJECT("expect", FLAG("despite_faults", leaves_fault),
                         TEXT("progress_within", "60s"),
                         FLAG("keeps_promises", true), FLAG("settles", true))));
}

static void take_choice(struct composer *composer, uint64_t seed)
{
    composer->result.choice = covering_choice(composer->support, seed);
    const uint8_t *values = composer->result.choice.values;
    const struct compose_workload *workload =
        compose_row_at(&compose_workloads, values[COMPOSE_LOAD]);
    composer->workload = workload;
    composer->prelude =
        compose_row_at(&compose_preludes, values[COMPOSE_STATE_OF_LOGS]);
    composer->event = compose_row_at(&compose_events, values[COMPOSE_EVENT]);
    composer->support |= workload->aim | composer->prelude->aim;
    if (values[COMPOSE_STAY] == 0) {
        composer->ending = composer_draw_row(composer, &compose_endings);
        composer->rotates =
            workload->aim != COMPOSE_FOR_READS && !workload->is_idle;
    }
}

/* Draws all faults. The caller owns the result's two lists. */
static struct composer draw_faults(uint64_t support, uint64_t seed)
{
    struct composer composer = {
        .support = support & ~COMPOSE_AIMS,
        .prng = sim_prng_stream(seed, SIM_STREAM_SCENARIO, STREAM_ROWS, 0),
        .script = cJSON_CreateArray(),
        .nemeses = cJSON_CreateArray()};
    composer_order_kinds(support, seed, composer.result.kinds);
    take_choice(&composer, seed);
    composer_add_script(&composer);
    composer_add_nemeses(&composer);
    return composer;
}

char *compose_scenario(uint64_t support, uint64_t seed)
{
    struct composer composer = draw_faults(support, seed);
    cJSON *scenario = cJSON_CreateObject();
    add_description(&composer, scenario);
    data_add(scenario, DATA(QUANTITY("seed", seed, "")));
    add_cluster(&composer, scenario);
    data_add(scenario, DATA(MS("duration", duration_ms(&composer))));
    add_settings(&composer, scenario);
    add_workload(&composer, scenario);
    cJSON_AddItemToObject(scenario, "faults", composer.script);
    cJSON_AddItemToObject(scenario, "nemeses", composer.nemeses);
    add_expectations(&composer, scenario);

    char *text = cJSON_PrintUnformatted(scenario);
    cJSON_Delete(scenario);
    return text;
}

struct composition composition_new(uint64_t support, uint64_t seed)
{
    struct composer composer = draw_faults(support, seed);
    cJSON_Delete(composer.script);
    cJSON_Delete(composer.nemeses);
    return composer.result;
}
