/* The shrinker's helpers for reading and editing a scenario as a cJSON tree.
 * Those that only read or remove accept a NULL object. */
#ifndef TOOLS_SHRINK_TREE_H
#define TOOLS_SHRINK_TREE_H

#include <cjson/cJSON.h>

#include "sim/base/text.h"
#include "sim/scenario/keys.h"
#include "sim/scenario/units.h"
#include "tools/command/cli/json_tree.h"

static inline cJSON *get(const cJSON *object, const char *key)
{
    return cJSON_GetObjectItemCaseSensitive(object, key);
}

static inline void drop(cJSON *object, const char *key)
{
    cJSON_DeleteItemFromObjectCaseSensitive(object, key);
}

/* Takes over `value`, and puts it last, in place of a member with that key. */
static inline void put(cJSON *object, const char *key, cJSON *value)
{
    drop(object, key);
    cJSON_AddItemToObject(object, key, value);
}

static inline void put_time(cJSON *object, const char *key, uint64_t us)
{
    put(object, key, cJSON_CreateString(sim_duration(us).text));
}

/* Returns the duration at the key in microseconds, or 0 if there is none. */
static inline uint64_t time_of(const cJSON *object, const char *key)
{
    uint64_t us = 0;
    sim_read_duration(cJSON_GetStringValue(get(object, key)), UINT64_MAX, &us);
    return us;
}

/* Returns the object at the key, which it makes if there is none. */
static inline cJSON *section_of(cJSON *scenario, const char *key)
{
    cJSON *there = get(scenario, key);
    return there != NULL ? there : cJSON_AddObjectToObject(scenario, key);
}

static inline void put_election_timeout(cJSON *scenario, uint64_t min_us,
                                        uint64_t max_us)
{
    cJSON *range = cJSON_CreateArray();
    cJSON_AddItemToArray(range, cJSON_CreateString(sim_duration(min_us).text));
    cJSON_AddItemToArray(range, cJSON_CreateString(sim_duration(max_us).text));
    put(section_of(scenario, "raft"), "election_timeout", range);
}

/* Removes a setting, and its section if that has no other key. */
static inline void drop_setting(cJSON *scenario, const char *section,
                                const char *key)
{
    drop(get(scenario, section), key);
    if (cJSON_GetArraySize(get(scenario, section)) == 0) {
        drop(scenario, section);
    }
}

/* Returns the scenario's duration in microseconds, or the default. */
static inline uint64_t duration_of(const cJSON *scenario)
{
    return get(scenario, "duration") != NULL
               ? time_of(scenario, "duration")
               : sim_key_find("duration")->default_value;
}

/* Returns whether random clients run, as they do unless their number is 0. */
static inline bool has_clients(const cJSON *scenario)
{
    const cJSON *clients = get(get(scenario, "workload"), "clients");
    return clients == NULL || clients->valueint > 0;
}

/* Returns a step that ends all faults, as the end of the duration does. */
static inline cJSON *new_healing(uint64_t at_us)
{
    cJSON *step = cJSON_CreateObject();
    put_time(step, "at", at_us);
    cJSON_AddStringToObject(step, "heal", "all");
    return step;
}

/* Returns a nemesis (a random, recurring fault) that never strikes. It replaces
 * a removed one, so that the others keep their list positions, and with them
 * their random streams. describe.c removes placeholders from the result. */
static inline cJSON *new_placeholder(void)
{
    return cJSON_Parse(
        "{\"heal\": \"network\", \"every\": \"1h\", \"chance\": 0}");
}

static inline bool is_placeholder(const cJSON *nemesis)
{
    const cJSON *chance = get(nemesis, "chance");
    return cJSON_IsNumber(chance) && chance->valueint == 0;
}

#endif
