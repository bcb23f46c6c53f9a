#include "tools/command/search/compose/quiet.h"

#include <assert.h>
#include <cjson/cJSON.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/text.h"
#include "tools/command/search/compose/compose.h"
#include "tools/command/search/compose/data.h"
#include "tools/command/search/compose/delays.h"
#include "tools/command/search/compose/episodes.h"
#include "tools/command/search/compose/quiet_tables.h"
#include "tools/command/search/compose/shapes.h"
#include "tools/command/search/compose/tables.h"

#define RETURN_MS 60u /* From the last step of the others to the return. */
#define SLACK_MS 150u /* For steps that have waited for a leader. */

#define BURST_INTERVAL_US 100u

/* What a node needs to hear its leader again. A power failure closes no
 * connection, so the leader first has to give up its call. */
#define AFTER_KILL_MS 80u
#define AFTER_POWER_FAILURE_MS 350u

/* A script cannot rely on quick elections if the nodes hide their state. */
#define SLOWNESS_WITHOUT_STATE 2u

/* --- from a seed to its phases -------------------------------------------- */

struct story {
    const struct quiet_phase *phases[QUIET_DIMENSIONS];
};

static bool supports(uint64_t support, uint64_t needs)
{
    return (needs & ~support) == 0;
}

/* The functions of a family that has no phases. */
struct writer {
    uint32_t n_required;
    uint32_t (*lap)(uint64_t support);
    char *(*describe)(uint64_t support, uint64_t seed);
    void (*add_scenario)(cJSON *scenario, uint64_t support, uint64_t seed);
};

static const struct writer shapes = {SHAPES_REQUIRED, shapes_count,
                                     shapes_describe, shapes_add_scenario};
static const struct writer episodes = {1, episodes_lap, episodes_describe,
                                       episodes_add_scenario};
static const struct writer delays = {1, delays_lap, delays_describe,
                                     delays_add_scenario};

/* Each has either stories or a writer. */
static const struct {
    const char *name;
    const struct quiet_stories *stories;
    const struct writer *writer;
} families[QUIET_FAMILIES] = {
    [QUIET_RETURNS] = {NULL, .stories = &quiet_returns},
    [QUIET_LOGS] = {"logs", .stories = &quiet_logs},
    [QUIET_PARTITIONS] = {"partitions", .writer = &shapes},
    [QUIET_RESTARTS] = {"restarts", .stories = &quiet_restarts},
    [QUIET_REPLIES] = {"replies", .stories = &quiet_replies},
    [QUIET_ROLES] = {"roles", .stories = &quiet_roles},
    [QUIET_REQUESTS] = {"requests", .stories = &quiet_requests},
    [QUIET_EPISODES] = {"single_faults", .writer = &episodes},
    [QUIET_DELAYS] = {"slow_links", .writer = &delays},
};

enum quiet_family quiet_family_named(const char *name)
{
    enum quiet_family family = QUIET_RETURNS + 1;
    while (family < QUIET_FAMILIES &&
           strcmp(families[family].name, name) != 0) {
        family++;
    }
    return family;
}

static struct quiet_table table_of(struct quiet_runs runs,
                                   enum quiet_dimension dimension)
{
    const struct quiet_stories *stories = families[runs.family].stories;
    const struct quiet_table tables[QUIET_DIMENSIONS] = {
        [QUIET_ABSENCE] = stories->absences,
        [QUIET_INTERLUDE] = stories->interludes,
        [QUIET_RECOVERY] = {quiet_recoveries, QUIET_N_RECOVERIES},
        [QUIET_DUTY] = {quiet_duties, QUIET_N_DUTIES}};
    return tables[dimension];
}

/* Only the interlude decides, because the other phases can be shifted. */
static bool supports_row(struct quiet_runs runs, uint32_t row)
{
    const struct quiet_stories *stories = families[runs.family].stories;
    uint32_t interlude = stories->rows[row][QUIET_INTERLUDE];
    return supports(runs.support, stories->interludes.phases[interlude].needs);
}

/* Returns how many of the first `n_rows` rows the node supports. */
static uint32_t count_rows(struct quiet_runs runs, uint32_t n_rows)
{
    uint32_t count = 0;
    for (uint32_t row = 0; row < n_rows; row++) {
        count += supports_row(runs, row);
    }
    return count;
}

/* A node that supports no row of a family gets all of them, as it does with a
 * written scenario. The run then says which features it lacks. */
static struct quiet_runs with_any_row(struct quiet_runs runs)
{
    if (count_rows(runs, families[runs.family].stories->n_rows) == 0) {
        runs.support = UINT64_MAX;
    }
    return runs;
}

uint32_t quiet_lap(struct quiet_runs runs)
{
    const struct writer *writer = families[runs.family].writer;
    uint32_t count = writer != NULL
                         ? writer->lap(runs.support)
                         : count_rows(with_any_row(runs),
                                      families[runs.family].stories->n_rows);
    assert(count > 0);
    return count;
}

uint32_t quiet_n_required(struct quiet_runs runs)
{
    if (families[runs.family].writer != NULL) {
        return families[runs.family].writer->n_required;
    }
    return count_rows(runs, families[runs.family].stories->n_required);
}

static uint32_t count_phases(const struct quiet_table *table, uint64_t support)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < table->count; i++) {
        count += supports(support, table->phases[i].needs);
    }
    assert(count > 0);
    return count;
}

/* Returns the supported phase that is `shift` further on than `first`. */
static const struct quiet_phase *shifted_phase(const struct quiet_table *table,
                                               uint64_t support, uint32_t first,
                                               uint64_t shift)
{
    for (uint32_t i = first;; i = (i + 1) % table->count) {
        if (supports(support, table->phases[i].needs) && shift-- == 0) {
            return &table->phases[i];
        }
    }
}

static struct story story_of(struct quiet_runs runs, uint64_t seed)
{
    runs = with_any_row(runs);
    uint64_t lap = (seed - 1) / quiet_lap(runs);
    uint64_t position = (seed - 1) % quiet_lap(runs);
    uint32_t row = 0;
    while (!supports_row(runs, row) || position-- > 0) {
        row++;
    }
    const uint32_t *firsts = families[runs.family].stories->rows[row];

    /* The lap's number has a digit for each dimension but the interlude. Each
     * shift is the sum of the digits so far. That too reaches every combination
     * once, but changes all three phases from one lap to the next. */
    struct story story;
    uint64_t sum = 0;
    for (uint32_t i = QUIET_DIMENSIONS; i-- > 0;) {
        const struct quiet_table table = table_of(runs, i);
        uint32_t base =
            i == QUIET_INTERLUDE ? 1 : count_phases(&table, runs.support);
        sum += lap % base;
        lap /= base;
        story.phases[i] =
            shifted_phase(&table, runs.support, firsts[i], sum % base);
    }
    return story;
}

enum quiet_point quiet_point_of(struct quiet_runs runs, uint64_t seed)
{
    return families[runs.family].writer != NULL
               ? QUIET_ONLY_SCRIPT
               : story_of(runs, seed).phases[QUIET_INTERLUDE]->point;
}

char *quiet_describe(struct quiet_runs runs, uint64_t seed)
{
    if (families[runs.family].writer != NULL) {
        return families[runs.family].writer->describe(runs.support, seed);
    }
    struct story story = story_of(runs, seed);
    return sim_format(
        "Node %u %s while %s. It %s, and %s.", QUIET_NODE,
        story.phases[QUIET_ABSENCE]->text, story.phases[QUIET_INTERLUDE]->text,
        story.phases[QUIET_RECOVERY]->text, story.phases[QUIET_DUTY]->text);
}

/* --- the script ----------------------------------------------------------- */

struct script {
    uint64_t support;
    uint64_t slowness; /* The factor of all waits. */
    const struct datum *const *slots;
    cJSON *faults, *nemeses;
    uint64_t pending_ms; /* A wait that the next step has to add to its own. */
    /* The last step is expected to happen between these two times. */
    uint64_t earliest_ms, latest_ms;
};

static const struct datum *const sides_of_three[QUIET_SLOTS] = {
    DATA(NUMBER(NULL, 1)), DATA(NUMBER(NULL, 2))};

static const struct datum *const sides_of_five[QUIET_SLOTS] = {
    DATA(LIST(NULL, NUMBER(NULL, 1), NUMBER(NULL, 4))),
    DATA(LIST(NULL, NUMBER(NULL, 2), NUMBER(NULL, 5)))};

static void add_step(struct script *script, uint32_t after_ms,
                     const struct datum *action)
{
    uint64_t wait_ms = script->pending_ms + script->slowness * after_ms;
    cJSON *step = data_append(script->faults, DATA(MS("after", wait_ms)));
    data_fill(step, action, script->slots);
    data_add(step, DATA(FLAG("optional", true)));

    script->pending_ms = 0;
    script->earliest_ms += wait_ms;
    script->latest_ms += wait_ms;
}

/* Its first turn comes within its time, and its second one after that. */
static void add_nemesis(struct script *script, const struct quiet_step *step)
{
    script->pending_ms += script->slowness * step->after_ms;
    uint64_t from_ms = script->earliest_ms + script->pending_ms;
    cJSON *nemesis = data_append(
        script->nemeses, DATA(MS("every", 2), MS("from", from_ms),
                              MS("until", from_ms + 3), FLAG("once", true)));
    data_add(nemesis, step->action);
}

static void add_burst(struct script *script, const struct quiet_step *step)
{
    uint64_t from_ms = script->earliest_ms + script->pending_ms +
                       script->slowness * step->after_ms;
    uint64_t until_us =
        1000 * from_ms + BURST_INTERVAL_US * ((uint64_t)step->burst + 1);
    cJSON *nemesis = data_append(
        script->nemeses,
        DATA(QUANTITY("every", BURST_INTERVAL_US, "us"), MS("from", from_ms),
             QUANTITY("until", until_us, "us")));
    data_add(nemesis, step->action);
}

static void add_steps(struct script *script, const struct quiet_step *step)
{
    for (; step != NULL && step->action != NULL; step++) {
        if (!supports(script->support, step->needs)) {
            continue;
        }
        if (step->burst > 0) {
            add_burst(script, step);
        } else if (step->is_nemesis) {
            add_nemesis(script, step);
        } else {
            add_step(script, step->after_ms, step->action);
            script->latest_ms += script->slowness * step->takes_ms;
        }
    }
}

/* These are nemeses, because a step would hold up the script if a recovery has
 * fewer syncs. A crash at the very time of a step could undo a part of it, and
 * so pass over a write. */
static void add_crashes(struct script *script,
                        const struct quiet_phase *recovery)
{
    uint64_t each_ms =
        recovery->loses_power ? AFTER_POWER_FAILURE_MS : AFTER_KILL_MS;
    for (const uint32_t *sync = recovery->fatal_syncs; *sync != 0; sync++) {
        script->pending_ms += script->slowness * each_ms;
    }
    uint64_t until_ms = script->latest_ms + script->pending_ms;
    for (const uint32_t *sync = recovery->fatal_syncs; *sync != 0; sync++) {
        data_append(script->nemeses,
                    DATA(OBJECT("when", NUMBER("syncing", QUIET_NODE),
                                NUMBER("number", *sync)),
                         TEXT("after", "1us"), MS("from", script->earliest_ms),
                         MS("until", until_ms), FLAG("once", true),
                         NUMBER("crash", QUIET_NODE), MS("for", 1)));
    }
}

static void add_return(struct script *script, const struct datum *comeback,
                       const struct quiet_phase *recovery)
{
    script->pending_ms += script->slowness * RETURN_MS;
    if (comeback == NULL) {
        add_step(script, 0, DATA(TEXT("heal", "network")));
    }
    if (recovery->fatal_syncs != NULL) { /* They are counted from a start. */
        add_step(script, 0, DATA(NUMBER("restart", QUIET_NODE)));
        add_crashes(script, recovery);
    } else if (comeback != NULL) {
        add_step(script, 0, comeback);
    }
    /* The node must not answer from its old state. */
    add_step(
        script, 5,
        DATA(OBJECT("read", NUMBER("to", QUIET_NODE), TEXT("key", "missed"))));
}

/* --- the scenario --------------------------------------------------------- */

#define ONE_OF(name, ...) OBJECT(name, LIST("one_of", __VA_ARGS__))
#define EITHER(name) ONE_OF(name, FLAG(NULL, true), FLAG(NULL, false))

/* Slow links make a flood of messages cheap. Clients are patient, because a
 * retry would be a further command. With `once`, all keys are read at the end.
 */
static const struct datum *const settings = DATA(
    OBJECT(
        "raft", EITHER("pre_vote"), EITHER("check_quorum"),
        ONE_OF("max_entries_per_message", NUMBER(NULL, 64), NUMBER(NULL, 2)),
        ONE_OF("max_bytes_per_message", TEXT(NULL, "64KiB"), NUMBER(NULL, 96))),
    OBJECT("network", TEXT("delay", "5ms..8ms")),
    OBJECT("workload", NUMBER("clients", 0), FLAG("sessions", false),
           TEXT("timeout", "60s"), TEXT("once", "100%")));

static const struct datum *const power_failures = DATA(OBJECT(
    "disk", FLAG("loses_unsynced", true), FLAG("fsync_keeps_names", true),
    ONE_OF("unfinished_writes", TEXT(NULL, "lost"), TEXT(NULL, "random"),
           TEXT(NULL, "torn"), TEXT(NULL, "any order"))));

static void add_cluster(cJSON *scenario, const struct quiet_phase *interlude)
{
    data_add(scenario, DATA(NUMBER("nodes", 3 + interlude->n_more_nodes)));
    data_add(scenario, interlude->members);
    if (interlude->adds_them) {
        data_add(scenario, DATA(LIST("members", NUMBER(NULL, 1),
                                     NUMBER(NULL, 2), NUMBER(NULL, 3))));
    }
}

/* Replaces the drawn settings that the interlude fixes, and adds its others. */
static void fix_settings(cJSON *scenario, const struct datum *fixed)
{
    cJSON *raft = cJSON_GetObjectItem(scenario, "raft");
    for (const struct datum *each = fixed;
         each != NULL && each->type != DATUM_END; each++) {
        cJSON_DeleteItemFromObjectCaseSensitive(raft, each->name);
    }
    data_add(raft, fixed);
}

static void add_story(cJSON *scenario, struct quiet_runs runs, uint64_t seed)
{
    uint64_t support = runs.support;
    struct story story = story_of(runs, seed);
    const struct quiet_phase *absence = story.phases[QUIET_ABSENCE];
    const struct quiet_phase *interlude = story.phases[QUIET_INTERLUDE];
    const struct quiet_phase *recovery = story.phases[QUIET_RECOVERY];
    const struct quiet_phase *duty = story.phases[QUIET_DUTY];

    add_cluster(scenario, interlude);
    data_add(scenario, settings);
    fix_settings(scenario, interlude->raft);
    data_add(scenario, recovery->loses_power ? power_failures : NULL);
    if (interlude->has_large_values && supports(support, COMPOSE_LARGE)) {
        data_add(cJSON_GetObjectItem(scenario, "workload"),
                 DATA(FLAG("full_size", true),
                      NUMBER("value_bytes", COMPOSE_LARGE_BYTES)));
    }

    bool is_one_down = interlude->n_more_nodes > 0 && !interlude->adds_them &&
                       interlude->members == NULL;
    struct script script = {
        .support = (support & ~(QUIET_ALL_UP | QUIET_ONE_DOWN)) |
                   (is_one_down ? QUIET_ONE_DOWN : QUIET_ALL_UP),
        .slowness =
            supports(support, COMPOSE_STATE) ? 1 : SLOWNESS_WITHOUT_STATE,
        .slots = interlude->n_more_nodes == 2 ? sides_of_five : sides_of_three};
    script.latest_ms = script.slowness * SLACK_MS;
    script.faults = cJSON_AddArrayToObject(scenario, "faults");
    script.nemeses = cJSON_AddArrayToObject(scenario, "nemeses");
    add_steps(&script, interlude->before);
    add_steps(&script, absence->steps);
    add_steps(&script, interlude->steps);
    add_steps(&script, duty->before);
    add_return(&script, absence->comeback, recovery);
    add_steps(&script, recovery->steps);
    add_steps(&script, duty->steps);
    data_add(scenario, DATA(MS("duration", script.latest_ms),
                            OBJECT("expect", FLAG("despite_faults", true),
                                   TEXT("progress_within", "60s"),
                                   FLAG("keeps_promises", true),
                                   FLAG("settles", !duty->probes_at_once))));
}

char *quiet_scenario(struct quiet_runs runs, uint64_t seed)
{
    cJSON *scenario = cJSON_CreateObject();
    char *description = quiet_describe(runs, seed);
    data_add(scenario, DATA(TEXT("description", description),
                            QUANTITY("seed", seed, "")));
    free(description);
    if (families[runs.family].writer != NULL) {
        families[runs.family].writer->add_scenario(scenario, runs.support,
                                                   seed);
    } else {
        add_story(scenario, runs, seed);
    }

    char *text = cJSON_PrintUnformatted(scenario);
    cJSON_Delete(scenario);
    return text;
}
