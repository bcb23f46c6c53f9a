#include "tools/commands/shrink/script.h"

#include <cjson/cJSON.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/text.h"
#include "sim/node.h"
#include "sim/random/recording.h"
#include "sim/scenario/keys.h"
#include "sim/scenario/units.h"
#include "tools/commands/shrink/tree.h"

/* --- messages ------------------------------------------------------------- */

static void add_rule(cJSON *rules, const struct sim_track *track,
                     uint64_t number, uint64_t first, uint64_t second)
{
    cJSON *rule = cJSON_CreateObject();
    cJSON_AddNumberToObject(rule, "from", (double)track->a);
    cJSON_AddNumberToObject(rule, "to", (double)track->b);
    cJSON_AddStringToObject(
        rule, "kind",
        sim_message_kind_name((enum sim_message_kind)track->kind));
    cJSON_AddNumberToObject(rule, "number", (double)number);
    if (first == 0) {
        cJSON_AddTrueToObject(rule, "lost");
    } else {
        put_time(rule, "delay", first - 1);
    }
    if (second > 0) {
        put_time(rule, "again", second - 1);
    }
    cJSON_AddItemToArray(rules, rule);
}

/* A rule for each message that met no cut. */
static cJSON *rules_of(const struct sim_recording *recording)
{
    cJSON *rules = cJSON_CreateArray();
    for (size_t i = 0; i < recording->n_tracks; i++) {
        const struct sim_track *track = recording->tracks[i];
        uint64_t number = 0;
        for (size_t j = 0;
             track->purpose == SIM_STREAM_LINK && j < track->count; j++) {
            uint64_t first = track->values[j];
            uint64_t second = 0;
            if (first > 0 && j + 1 < track->count) {
                second = track->values[++j];
            }
            number++;
            add_rule(rules, track, number, first, second);
        }
    }
    return rules;
}

/* --- the whole ------------------------------------------------------------ */

static void set_times(cJSON *raft, const struct script_manner *manner)
{
    if (manner->elections == SCRIPT_EXPIRES) {
        put(raft, "election_timeout", cJSON_Parse("[\"1h\", \"1h\"]"));
    }
    if (manner->slow_heartbeat) {
        put(raft, "heartbeat_interval", cJSON_CreateString("10s"));
    }
}

/* Where nobody campaigns but by the script, nothing has to go on after it. */
static void set_progress(cJSON *script, const struct script_manner *manner)
{
    if (manner->elections == SCRIPT_EXPIRES) {
        put(section_of(script, "expect"), "progress_within",
            cJSON_CreateString("never"));
    }
}

/* All alike and quick; or one of them slow. */
static void set_disks(cJSON *script, const struct script_manner *manner)
{
    if (!manner->even_disks) {
        return;
    }
    put(script, "disk", cJSON_Parse("{\"fsync\": \"1ms\"}"));
    if (manner->slow_disk > 0) {
        struct sim_words step = sim_words(
            "{\"at\": \"0us\", \"disk\": {\"nodes\": %u, \"fsync\": \"20ms\"}}",
            manner->slow_disk);
        cJSON_InsertItemInArray(get(script, "faults"), 0,
                                cJSON_Parse(step.text));
    }
}

/* None but those of the script, who ask in the same way. */
static void set_clients(cJSON *script, const cJSON *from)
{
    static const char *const ways[] = {"timeout", "delay", "sessions"};
    cJSON *workload = cJSON_Parse("{\"clients\": 0}");
    put(script, "workload", workload);
    for (size_t i = 0; i < sizeof ways / sizeof *ways; i++) {
        const cJSON *way = get(get(from, "workload"), ways[i]);
        if (way != NULL) {
            cJSON_AddItemToObject(workload, ways[i], cJSON_Duplicate(way, 1));
        }
    }
}

/* What went wrong only when the run was over did so after everything had
 * healed. */
static void heal_at_end(cJSON *script, const cJSON *from, uint64_t until_us)
{
    uint64_t end_us = sim_key_find("duration")->usual;
    sim_read_duration(cJSON_GetStringValue(get(from, "duration")), UINT64_MAX,
                      &end_us);
    if (until_us > end_us) {
        cJSON *step = cJSON_CreateObject();
        put_time(step, "at", end_us);
        cJSON_AddStringToObject(step, "heal", "all");
        cJSON_AddItemToArray(get(script, "faults"), step);
    }
}

struct cJSON *script_of(const struct cJSON *from,
                        const struct sim_recording *recording,
                        unsigned long long seed, uint64_t duration_us,
                        const struct script_manner *manner)
{
    cJSON *script = cJSON_Duplicate(from, 1);
    char *text =
        sim_format("[%.*s]", (int)recording->acts.size,
                   recording->acts.size > 0 ? recording->acts.text : "");
    cJSON *acts = cJSON_Parse(text);
    drop(script, "nemeses");
    set_clients(script, from);
    put(script, "faults", script_steps_of(from, acts, manner));
    cJSON *raft = section_of(script, "raft");
    set_times(raft, manner);
    if (manner->elections == SCRIPT_SEEDED) {
        put(raft, "random_seed", cJSON_CreateNumber((double)seed));
    }
    set_progress(script, manner);
    set_disks(script, manner);
    if (manner->rules) {
        cJSON *network = cJSON_Parse("{\"delay\": \"1ms\"}");
        put(script, "network", network);
        cJSON_AddItemToObject(network, "messages", rules_of(recording));
    }
    heal_at_end(script, from, duration_us);
    script_sort(script);
    put_time(script, "duration", (duration_us / 100000 + 1) * 100000);
    cJSON_Delete(acts);
    free(text);
    return script;
}

unsigned script_size(const struct cJSON *scenario)
{
    return (unsigned)(cJSON_GetArraySize(get(scenario, "faults")) +
                      cJSON_GetArraySize(
                          get(get(scenario, "network"), "messages")));
}
