#include "tools/command/triage/shrink/script.h"

#include <cjson/cJSON.h>
#include <stdlib.h>
#include <string.h>

#include "sim/node.h"
#include "tools/command/triage/shrink/times.h"
#include "tools/command/triage/shrink/tree.h"

#define SECOND_US UINT64_C(1000000)

/* A correct Raft gets this many of its longest election timeouts to recover. */
#define TIMEOUTS_FOR_PROGRESS 15u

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

/* Returns a rule for each message that no partition stopped. */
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

struct cJSON *script_log(const struct sim_recording *recording)
{
    cJSON *log = cJSON_CreateObject();
    char *acts =
        sim_format("[%.*s]", (int)recording->acts.size,
                   recording->acts.size > 0 ? recording->acts.text : "");
    put(log, "acts", cJSON_Parse(acts));
    put(log, "rules", rules_of(recording));
    free(acts);
    return log;
}

/* --- the script ----------------------------------------------------------- */

/* Sets up a script in which no node campaigns by itself: nothing has to go on
 * after it, and nothing heals by itself. What went wrong only after the
 * duration did so after everything had healed. */
static void expire_timers(cJSON *script, uint64_t end_us)
{
    uint64_t duration_us = duration_of(script);
    put(section_of(script, "raft"), "election_timeout",
        cJSON_Parse("[\"1h\", \"1h\"]"));
    put(section_of(script, "expect"), "progress_within",
        cJSON_CreateString("never"));
    drop_setting(script, "expect", "despite_faults");
    drop_setting(script, "expect", "settles");
    if (end_us > duration_us) {
        cJSON_AddItemToArray(get(script, "faults"), new_healing(duration_us));
        put_time(script, "duration", (end_us / 100000 + 1) * 100000);
    }
}

/* Makes all disks alike and quick, or one of them slow. */
static void set_disks(cJSON *script, const struct script_manner *manner)
{
    if (!manner->even_disks) {
        return;
    }
    cJSON *disk = section_of(script, "disk");
    drop(disk, "write");
    drop(disk, "by_node");
    put(disk, "fsync", cJSON_CreateString("1ms"));
    if (manner->slow_disk > 0) {
        struct sim_phrase step = sim_phrase(
            "{\"at\": \"0us\", \"disk\": {\"nodes\": %u, \"fsync\": \"20ms\"}}",
            manner->slow_disk);
        cJSON_InsertItemInArray(get(script, "faults"), 0,
                                cJSON_Parse(step.text));
    }
}

/* Adds rules after the existing ones, which may reach beyond the log. */
static void set_messages(cJSON *network, const cJSON *rules)
{
    drop(network, "drop");
    drop(network, "duplicate");
    put(network, "delay", cJSON_CreateString("1ms"));
    JSON_FOR_EACH (rule, rules) {
        if (get(network, "messages") == NULL) {
            cJSON_AddArrayToObject(network, "messages");
        }
        cJSON_AddItemToArray(get(network, "messages"),
                             cJSON_Duplicate(rule, 1));
    }
}

struct cJSON *script_of(const struct cJSON *from, const struct cJSON *log,
                        uint64_t seed, uint64_t end_us,
                        const struct script_manner *manner)
{
    cJSON *script = cJSON_Duplicate(from, 1);
    drop(script, "nemeses");
    put(script, "faults", script_steps_of(from, get(log, "acts"), manner));
    if (!manner->keeps_clients) {
        put(section_of(script, "workload"), "clients", cJSON_CreateNumber(0));
    }
    if (manner->elections == SCRIPT_EXPIRES) {
        expire_timers(script, end_us);
    } else if (manner->elections == SCRIPT_SEEDED &&
               get(get(script, "raft"), "random_seed") == NULL) {
        put(section_of(script, "raft"), "random_seed",
            cJSON_CreateNumber((double)seed));
    }
    if (manner->slow_heartbeat) {
        put(section_of(script, "raft"), "heartbeat_interval",
            cJSON_CreateString("10s"));
    }
    set_disks(script, manner);
    if (manner->rules) {
        set_messages(section_of(script, "network"), get(log, "rules"));
    }
    script_sort(script);
    shrink_end_at(script, duration_of(script));
    return script;
}

/* Puts the election timeouts beyond `end_us`. They stay finite, because a fixed
 * Raft may need another election to make progress. */
static void postpone_timeouts(cJSON *script, uint64_t end_us)
{
    uint64_t min_us = (end_us / SECOND_US + 1) * SECOND_US;
    uint64_t wait_us = 2 * min_us * TIMEOUTS_FOR_PROGRESS;
    put_election_timeout(script, min_us, 2 * min_us);

    cJSON *expect = section_of(script, "expect");
    const char *wait = cJSON_GetStringValue(get(expect, "progress_within"));
    if ((wait == NULL || strcmp(wait, "never") != 0) &&
        time_of(expect, "progress_within") < wait_us) {
        put_time(expect, "progress_within", wait_us);
    }
}

struct cJSON *script_with_elections(const struct cJSON *from,
                                    const struct cJSON *log, uint64_t end_us)
{
    cJSON *script = cJSON_Duplicate(from, 1);
    put(script, "faults", script_steps_with_campaigns(from, get(log, "acts")));
    postpone_timeouts(script, end_us);

    bool may_be_skipped = false;
    for (cJSON *step = get(script, "faults")->child; step != NULL;
         step = step->next) {
        if (may_be_skipped) {
            put(step, "optional", cJSON_CreateTrue());
        }
        may_be_skipped |=
            get(step, "when") != NULL && cJSON_IsTrue(get(step, "optional"));
        if (time_of(step, "at") >= duration_of(script)) {
            put_time(script, "duration", time_of(step, "at") + 1);
        }
    }
    return script;
}

unsigned script_size(const struct cJSON *scenario)
{
    return (unsigned)(cJSON_GetArraySize(get(scenario, "faults")) +
                      cJSON_GetArraySize(
                          get(get(scenario, "network"), "messages")));
}
