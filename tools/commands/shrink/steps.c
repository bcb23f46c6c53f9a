/* Part 3: a script, made smaller step by step. */
#include <cjson/cJSON.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/text.h"
#include "tools/cli/json_tree.h"
#include "tools/commands/shrink/nodes.h"
#include "tools/commands/shrink/script.h"
#include "tools/commands/shrink/shrink.h"
#include "tools/commands/shrink/tree.h"

/* A quarter of the seeds that all have to fail in the end. */
#define SEEDS_TO_BE_SURE 50u

/* Nothing is put farther off than this, in a round number. */
#define N_GRIDS 6u

/* --- making it smaller ---------------------------------------------------- */

/* Each step without `key`, which is in its member `within`, or for NULL in the
 * step itself. */
static bool drop_keys(struct shrink *shrink, const char *within,
                      const char *key)
{
    bool any = false;
    int n = cJSON_GetArraySize(get(shrink->best, "faults"));
    for (int i = 0; i < n && !shrink_is_over(shrink); i++) {
        cJSON *changed = shrink_copy(shrink);
        cJSON *step = cJSON_GetArrayItem(get(changed, "faults"), i);
        cJSON *owner = within != NULL ? get(step, within) : step;
        if (get(owner, key) != NULL) {
            drop(owner, key);
            any = shrink_try(shrink, changed) || any;
        } else {
            cJSON_Delete(changed);
        }
    }
    return any;
}

static void set_time(cJSON *object, const char *key, uint64_t us)
{
    cJSON_ReplaceItemInObjectCaseSensitive(
        object, key, cJSON_CreateString(sim_duration(us).text));
}

/* Steps at even distances, in the order in which they are. */
static bool try_grid(struct shrink *shrink, uint64_t distance_us)
{
    cJSON *changed = shrink_copy(shrink);
    cJSON *step;
    uint64_t i = 0;
    cJSON_ArrayForEach(step, get(changed, "faults"))
    {
        set_time(step, "at", ++i * distance_us);
    }
    return shrink_try(shrink, changed);
}

/* To the nearest of a grid, for one step. */
static bool round_one(struct shrink *shrink, const char *section,
                      const char *list, int place, const char *key)
{
    static const uint64_t grids_us[N_GRIDS] = {100000, 50000, 10000,
                                               5000,   1000,  100};
    const cJSON *items =
        get(section == NULL ? shrink->best : get(shrink->best, section), list);
    const cJSON *item = cJSON_GetArrayItem(items, place);
    if (get(item, key) == NULL) {
        return false;
    }
    uint64_t us = time_of(item, key);
    for (size_t i = 0; i < N_GRIDS && us % grids_us[i] != 0; i++) {
        for (uint64_t up = 0; up < 2; up++) {
            cJSON *changed = shrink_copy(shrink);
            cJSON *there =
                get(section == NULL ? changed : get(changed, section), list);
            set_time(cJSON_GetArrayItem(there, place), key,
                     (us / grids_us[i] + up) * grids_us[i]);
            if (shrink_try(shrink, changed)) {
                return true;
            }
        }
    }
    return false;
}

static bool round_times(struct shrink *shrink)
{
    static const uint64_t distances_us[] = {10000, 20000, 5000, 50000, 100000};
    int n = cJSON_GetArraySize(get(shrink->best, "faults"));
    bool even = false;
    for (size_t i = 0; i < sizeof distances_us / sizeof *distances_us && !even;
         i++) {
        even = try_grid(shrink, distances_us[i]);
    }
    for (int i = 0; i < n && !shrink_is_over(shrink); i++) {
        if (!even) {
            round_one(shrink, NULL, "faults", i, "at");
        }
        round_one(shrink, NULL, "faults", i, "for");
    }
    n = cJSON_GetArraySize(get(get(shrink->best, "network"), "messages"));
    for (int i = 0; i < n && !shrink_is_over(shrink); i++) {
        round_one(shrink, "network", "messages", i, "delay");
        round_one(shrink, "network", "messages", i, "again");
    }
    return even;
}

/* --- less to read --------------------------------------------------------- */

static int count_steps(const struct shrink *shrink)
{
    return cJSON_GetArraySize(get(shrink->best, "faults"));
}

/* Who asks before there is a leader asks again and again: each step is tried
 * directly behind each later one. */
static bool move_steps(struct shrink *shrink)
{
    bool any = false;
    for (int i = 0; i < count_steps(shrink); i++) {
        for (int j = i + 1; j < count_steps(shrink) && !shrink_is_over(shrink);
             j++) {
            cJSON *changed = shrink_copy(shrink);
            cJSON *steps = get(changed, "faults");
            uint64_t after_us = time_of(cJSON_GetArrayItem(steps, j), "at");
            set_time(cJSON_GetArrayItem(steps, i), "at", after_us + 10000);
            script_sort(changed);
            any = shrink_try_less(shrink, changed) || any;
        }
    }
    return any;
}

/* Nodes that are not needed for anything are down from the start. */
static bool stop_nodes(struct shrink *shrink)
{
    bool any = false;
    int n = (int)shrink_nodes_of(shrink->best);
    for (int node = 1; node <= n && !shrink_is_over(shrink); node++) {
        cJSON *changed = shrink_copy(shrink);
        cJSON *step = cJSON_Parse(
            sim_words("{\"at\": \"0us\", \"crash\": %d}", node).text);
        if (get(changed, "faults") == NULL) {
            cJSON_AddArrayToObject(changed, "faults");
        }
        cJSON_InsertItemInArray(get(changed, "faults"), 0, step);
        any = shrink_try_less(shrink, changed) || any;
    }
    return any;
}

/* --- no chance is left ---------------------------------------------------- */

/* Whether each of many seeds fails in the same way. */
static bool is_sure(struct shrink *shrink, const cJSON *scenario)
{
    struct trial_result result;
    char *text = json_print(scenario);
    struct trial list[4];
    size_t n = sizeof list / sizeof *list;
    bool sure = true;
    for (size_t i = 0; i < n; i++) {
        list[i] = (struct trial){.text = text,
                                 .first_seed = 1 + i * SEEDS_TO_BE_SURE,
                                 .n_seeds = SEEDS_TO_BE_SURE,
                                 .every_seed = true,
                                 .max_steps = shrink->found.steps * 2 + 64};
    }
    for (size_t i = 0; i < n && sure; i++) {
        sure = trials_run(&shrink->trials, &list[i], 1, true, &result) == 0;
    }
    free(text);
    sure = sure &&
           shrink_control_passes(shrink, scenario, 1, n * SEEDS_TO_BE_SURE);
    if (sure) {
        shrink->found = result;
    }
    return sure;
}

/* What the nodes draw, and what a crash leaves, is said after all. */
static bool say_the_rest(struct shrink *shrink)
{
    static const char *const unfinished[] = {"lost", "kept"};
    for (int seed = 1; seed <= 8; seed++) {
        for (size_t i = 0; i < 2 && !shrink_is_over(shrink); i++) {
            cJSON *changed = shrink_copy(shrink);
            put(section_of(changed, "raft"), "random_seed",
                cJSON_CreateNumber(seed));
            put(section_of(changed, "disk"), "unfinished_writes",
                cJSON_CreateString(unfinished[i]));
            if (is_sure(shrink, changed)) {
                cJSON_Delete(shrink->best);
                shrink->best = changed;
                return true;
            }
            cJSON_Delete(changed);
        }
    }
    return false;
}

/* What nodes are set to, where the default does as well. */
static void tidy(struct shrink *shrink)
{
    static const char *const sections[] = {"raft", "disk", "snapshots",
                                           "workload"};
    for (size_t i = 0; i < sizeof sections / sizeof *sections; i++) {
        for (int j = cJSON_GetArraySize(get(shrink->best, sections[i])) - 1;
             j >= 0 && !shrink_is_over(shrink); j--) {
            cJSON *changed = shrink_copy(shrink);
            cJSON *section = get(changed, sections[i]);
            const char *key = cJSON_GetArrayItem(section, j)->string;
            /* By default, these are left to chance; and a promise that holds
             * for clocks as they are here may not hold for a smaller drift. */
            bool of_elections = strcmp(key, "election_timeout") == 0 ||
                                strcmp(key, "random_seed") == 0;
            if ((of_elections && !shrink_may_elect_by_chance(shrink)) ||
                strcmp(key, "fsync") == 0 || strcmp(key, "clients") == 0 ||
                strcmp(key, "clock_drift") == 0) {
                cJSON_Delete(changed);
                continue;
            }
            cJSON_DeleteItemFromArray(section, j);
            if (section->child == NULL) {
                drop(changed, sections[i]);
            }
            shrink_try(shrink, changed);
        }
    }
}

static void leave_out_steps(struct shrink *shrink)
{
    bool any = true;
    for (int round = 0; any && round < 8 && !shrink_is_over(shrink); round++) {
        any = shrink_list(shrink, NULL, "faults");
        any = shrink_list(shrink, "network", "messages") || any;
        /* What lasts for a time may as well last, and a read that need not be
         * asked for in its way is a read. */
        any = drop_keys(shrink, NULL, "for") || any;
        any = drop_keys(shrink, "read", "by") || any;
        any = drop_keys(shrink, NULL, "raft") || any;
        any = shrink_duration(shrink) || any;
        any = shrink_wishes(shrink) || any;
        any = shrink_node_count(shrink) || any;
    }
}

bool shrink_steps(struct shrink *shrink, struct sim_recording *recording)
{
    shrink->stage = "making it deterministic";
    shrink->certain = true;
    if (!shrink_write_down(shrink, recording)) {
        shrink->certain = false;
        return false;
    }
    shrink->is_script = true;
    shrink->stage = "leaving out steps";
    leave_out_steps(shrink);
    bool any = true;
    for (int round = 0; any && round < 3 && !shrink_is_over(shrink); round++) {
        any = shrink_write_elections(shrink);
        any = move_steps(shrink) || any;
        any = stop_nodes(shrink) || any;
        if (any) {
            leave_out_steps(shrink);
        }
    }
    shrink->stage = "rounding times";
    shrink->slack = 4;
    round_times(shrink);
    shrink->slack = 0;
    leave_out_steps(shrink);
    tidy(shrink);
    shrink->certain = is_sure(shrink, shrink->best) || say_the_rest(shrink);
    return shrink->certain;
}
