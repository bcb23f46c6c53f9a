/* What can be said more simply of the nodes, the network, disks and clients. */
#include <cjson/cJSON.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/scenario/keys.h"
#include "sim/scenario/units.h"
#include "tools/commands/shrink/nodes.h"
#include "tools/commands/shrink/shrink.h"
#include "tools/commands/shrink/tree.h"

/* A key of a section (or of the top, for NULL), and what it may be instead, as
 * JSON; NULL: it is left out. Without a key: each key that the section has in
 * the format, and that is not named below. */
struct wish {
    const char *section;
    const char *key;
    const char *value;
};

/* In this order: the first that can come true wins. */
static const struct wish wishes[] = {
    {NULL, "workload", "{\"clients\":0}"},
    {NULL, "clocks", NULL},
    {NULL, "host", NULL},
    {NULL, "snapshots", NULL},
    {NULL, "members", NULL},
    {NULL, "initial", NULL},
    {NULL, "raft", "{\"pre_vote\":false,\"check_quorum\":false}"},
    {NULL, "network", "{\"delay\":\"1ms\"}"},
    {NULL, "disk", "{\"fsync\":\"1ms\"}"},
    {"raft", "pre_vote", "false"},
    {"raft", "lease_reads", NULL},
    {"raft", "check_quorum", "false"},
    {"raft", NULL, NULL},
    {"raft", "max_sessions", NULL},
    {"raft", "max_sessions", "1"},
    {"raft", "max_sessions", "2"},
    {"snapshots", "every", "2"},
    {"snapshots", "every", "5"},
    {"snapshots", "keep", NULL},
    {"snapshots", "save", NULL},
    {"snapshots", "restore", NULL},
    {"host", NULL, NULL},
    {"raft", "catch_up", "false"},
    {"raft", "election_timeout", NULL},
    {"raft", "heartbeat_interval", NULL},
    {"network", "delay", "\"1ms\""},
    {"network", NULL, NULL},
    {"disk", "fsync", "\"1ms\""},
    {"disk", NULL, NULL},
    {"disk", "unfinished_writes", NULL},
    {"disk", "unfinished_writes", "\"lost\""},
    {"disk", "unfinished_writes", "\"kept\""},
    {"expect", "progress_within", "\"never\""},
    {"expect", "progress_within", "\"20s\""},
    {"expect", "progress_within", "\"5s\""},
    {"workload", "clients", "1"},
    {"workload", "clients", "2"},
    {"workload", "clients", "3"},
    {"workload", "keys", "1"},
    {"workload", "operations", "{\"set\":1}"},
    {"workload", "operations", "{\"set\":1,\"read\":1}"},
    {"workload", "operations", "{\"set\":1,\"read_lease\":1}"},
    {"workload", "sessions", "false"},
    {"workload", "rate", "\"20/s\""},
    {"workload", NULL, NULL},
};

#define N_WISHES (sizeof wishes / sizeof *wishes)

/* Their defaults are not simpler: they leave more to chance, or promise more of
 * the clocks. */
static const char *const kept[] = {"raft.random_seed", "raft.clock_drift",
                                   "network.fifo", "network.messages"};

/* No timeout of the default range is over by then. */
bool shrink_may_elect_by_chance(const struct shrink *shrink)
{
    return shrink->found.time_us < sim_key_find("raft.election_timeout")->usual;
}

/* The time in which there has to be progress, in seconds. */
static uint64_t limit_s(const char *text)
{
    uint64_t us = sim_key_find("expect.progress_within")->usual;
    sim_read_duration(text, UINT64_MAX, &us);
    return us / 1000000;
}

static bool is_fixed(const cJSON *scenario, const char *section,
                     const char *key)
{
    return cJSON_IsString(get(get(scenario, section), key));
}

/* What is late by chance is not stuck: there may be less time only where
 * messages and writes take the same time and none is lost, and much less only
 * in a script. */
static bool may_hurry(const struct shrink *shrink, const struct wish *wish)
{
    const cJSON *network = get(shrink->best, "network");
    const char *now = cJSON_GetStringValue(
        get(get(shrink->best, "expect"), "progress_within"));
    char wanted[8];
    snprintf(wanted, sizeof wanted, "%.*s", (int)strlen(wish->value) - 2,
             wish->value + 1);
    return (now == NULL || strcmp(now, "never") != 0) &&
           limit_s(wanted) < limit_s(now) &&
           (shrink->certain || limit_s(wanted) >= 10) &&
           is_fixed(shrink->best, "network", "delay") &&
           is_fixed(shrink->best, "disk", "fsync") &&
           !cJSON_HasObjectItem(network, "drop") &&
           !cJSON_HasObjectItem(network, "duplicate");
}

/* A script has no clients but its own. Without a policy for snapshots, none is
 * made up. */
static bool is_sensible(const struct shrink *shrink, const struct wish *wish)
{
    const cJSON *section =
        wish->section == NULL ? NULL : get(shrink->best, wish->section);
    if (wish->section == NULL) {
        return !shrink->certain || strcmp(wish->key, "workload") != 0;
    }
    if (strcmp(wish->key, "election_timeout") == 0 && shrink->certain) {
        return shrink_may_elect_by_chance(shrink);
    }
    if (strcmp(wish->key, "max_sessions") == 0) {
        return cJSON_HasObjectItem(section, wish->key);
    }
    if (strcmp(wish->key, "unfinished_writes") == 0) {
        return !shrink->certain || wish->value == NULL;
    }
    if (strcmp(wish->section, "workload") == 0) {
        return !shrink->certain;
    }
    if (strcmp(wish->section, "snapshots") == 0) {
        return section != NULL;
    }
    if (strcmp(wish->key, "progress_within") == 0 && wish->value != NULL &&
        strcmp(wish->value, "\"never\"") != 0) {
        return may_hurry(shrink, wish);
    }
    return true;
}

/* True if there was anything to try, and it was good. */
static bool try_wish(struct shrink *shrink, const struct wish *wish)
{
    if (!is_sensible(shrink, wish)) {
        return false;
    }
    cJSON *changed = shrink_copy(shrink);
    cJSON *section = changed;
    if (wish->section != NULL) {
        section = get(changed, wish->section);
        if (section == NULL && wish->value != NULL) {
            section = cJSON_AddObjectToObject(changed, wish->section);
        }
    }
    cJSON *old = get(section, wish->key);
    cJSON *value = wish->value == NULL ? NULL : cJSON_Parse(wish->value);
    if (section == NULL || (old == NULL && value == NULL) ||
        (old != NULL && value != NULL && cJSON_Compare(old, value, 1))) {
        cJSON_Delete(value);
        cJSON_Delete(changed);
        return false;
    }
    drop(section, wish->key);
    if (value != NULL) {
        cJSON_AddItemToObject(section, wish->key, value);
    } else if (section != changed && section->child == NULL) {
        drop(changed, wish->section);
    }
    return shrink_try(shrink, changed);
}

static bool is_named(const char *section, const struct sim_key *key)
{
    bool named = false;
    for (size_t i = 0; i < sizeof kept / sizeof *kept; i++) {
        named = named || sim_key_find(kept[i]) == key;
    }
    for (const struct wish *wish = wishes; wish < wishes + N_WISHES; wish++) {
        named = named || (wish->section != NULL && wish->key != NULL &&
                          strcmp(wish->section, section) == 0 &&
                          strcmp(wish->key, key->name) == 0);
    }
    return named;
}

static bool try_defaults(struct shrink *shrink, const char *section)
{
    struct sim_keys keys;
    bool any = false;
    sim_keys_below(sim_key_find(section), &keys);
    for (size_t i = keys.count; i-- > 0 && !shrink_is_over(shrink);) {
        const struct wish wish = {section, keys.names[i], NULL};
        any = (!is_named(section, keys.rows[i]) && try_wish(shrink, &wish)) ||
              any;
    }
    return any;
}

/* The operations of clients that are no use. */
static bool shrink_operations(struct shrink *shrink)
{
    struct sim_keys keys;
    bool any = false;
    sim_keys_below(sim_key_find("workload.operations"), &keys);
    for (size_t i = keys.count; i-- > 0;) {
        cJSON *changed = shrink_copy(shrink);
        cJSON *operations = get(get(changed, "workload"), "operations");
        if (cJSON_HasObjectItem(operations, keys.names[i]) &&
            cJSON_GetArraySize(operations) > 1) {
            drop(operations, keys.names[i]);
            any = shrink_try(shrink, changed) || any;
        } else {
            cJSON_Delete(changed);
        }
    }
    return any;
}

bool shrink_wishes(struct shrink *shrink)
{
    bool any = false;
    for (size_t i = 0; i < N_WISHES && !shrink_is_over(shrink); i++) {
        const struct wish *wish = &wishes[i];
        any = (wish->key != NULL ? try_wish(shrink, wish)
                                 : try_defaults(shrink, wish->section)) ||
              any;
    }
    return shrink_operations(shrink) || any;
}

/* The same of a nemesis, or of what stands under its key. */
static const struct wish nemesis_wishes[] = {
    {NULL, "odds", NULL},
    {NULL, "raft", NULL},
    {NULL, "after", NULL},
    {NULL, "after", "\"2ms\""},
    {NULL, "unfinished_writes", "\"lost\""},
    {NULL, "unfinished_writes", "\"kept\""},
    {NULL, "for", "\"100ms\""},
    {NULL, "for", "\"500ms\""},
    {"disk", "fsync_errors", "\"100%\""},
    {"disk", "fsync", "\"20ms\""},
    {"disk", "fsync", "\"100ms\""},
    {"disk", "write", NULL},
    {"link", "drop", "\"100%\""},
    {"link", "duplicate", "\"100%\""},
    {"link", "delay", "\"20ms\""},
    {"link", "delay", "\"100ms\""},
};

/* Has the value that is wished for already, or nothing that it could stand
 * for. */
static bool is_idle(const cJSON *section, const struct wish *wish)
{
    const cJSON *old = get(section, wish->key);
    cJSON *value = wish->value == NULL ? NULL : cJSON_Parse(wish->value);
    /* One simple value is as good as another. */
    bool idle = old == NULL ||
                (value != NULL && cJSON_IsString(old) &&
                 strchr("0123456789", wish->value[1]) != NULL &&
                 wish->value[strlen(wish->value) - 2] == 's') ||
                (value != NULL && cJSON_Compare(old, value, 1));
    cJSON_Delete(value);
    return idle;
}

static bool try_nemesis_wish(struct shrink *shrink, int place,
                             const struct wish *wish)
{
    cJSON *changed = shrink_copy(shrink);
    cJSON *nemesis = cJSON_GetArrayItem(get(changed, "nemeses"), place);
    cJSON *section =
        wish->section == NULL ? nemesis : get(nemesis, wish->section);
    if (section == NULL || is_idle(section, wish)) {
        cJSON_Delete(changed);
        return false;
    }
    drop(section, wish->key);
    if (wish->value != NULL) {
        cJSON_AddItemToObject(section, wish->key, cJSON_Parse(wish->value));
    }
    return shrink_try(shrink, changed);
}

bool shrink_nemesis_wishes(struct shrink *shrink)
{
    bool any = false;
    int n = cJSON_GetArraySize(get(shrink->best, "nemeses"));
    size_t n_wishes = sizeof nemesis_wishes / sizeof *nemesis_wishes;
    for (int i = 0; i < n; i++) {
        for (size_t j = 0; j < n_wishes && !shrink_is_over(shrink); j++) {
            any = try_nemesis_wish(shrink, i, &nemesis_wishes[j]) || any;
        }
    }
    return any;
}

bool shrink_node_count(struct shrink *shrink)
{
    unsigned now = shrink_nodes_of(shrink->best);
    for (unsigned n = 1; n < now && !shrink_is_over(shrink); n++) {
        cJSON *changed = shrink_copy(shrink);
        put(changed, "nodes", cJSON_CreateNumber(n));
        shrink_keep_nodes(changed, n);
        if (shrink_try(shrink, changed)) {
            return true;
        }
    }
    return false;
}

/* What ends with the run rather than with a step is over sooner in a short one.
 */
bool shrink_duration(struct shrink *shrink)
{
    if (shrink->found.time_us == 0) {
        return false;
    }
    static const char *const durations[] = {"50ms", "100ms", "200ms", "500ms",
                                            "1s",   "2s",    "3s",    "5s"};
    for (size_t i = 0; i < sizeof durations / sizeof *durations; i++) {
        cJSON *changed = shrink_copy(shrink);
        cJSON *now = get(changed, "duration");
        if (cJSON_IsString(now) &&
            strcmp(now->valuestring, durations[i]) == 0) {
            cJSON_Delete(changed);
            return false;
        }
        put(changed, "duration", cJSON_CreateString(durations[i]));
        shrink_end_within(changed);
        if (shrink_try(shrink, changed)) {
            return true;
        }
    }
    return false;
}
