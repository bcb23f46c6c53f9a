#include "tools/command/workers/runner/adapt.h"

#include <inttypes.h>
#include <stdio.h>

#include "sim/engine/node/traits.h"
#include "sim/scenario/parsed.h"
#include "sim/scenario/units.h"
#include "tools/command/cli/json_tree.h"
#include "tools/command/workers/runner/values.h"

/* A scenario accepts no larger bandwidth or frequency than these. */
#define MAX_BYTES_A_SECOND UINT64_C(1000000000000)
#define MAX_TIMES_IN_1000_S UINT64_C(1000000000)

static cJSON *object_at(cJSON *object, const char *name)
{
    cJSON *there = json_member(object, name);
    return there != NULL ? there : cJSON_AddObjectToObject(object, name);
}

static void set_true(cJSON *object, const char *name)
{
    cJSON_DeleteItemFromObjectCaseSensitive(object, name);
    cJSON_AddTrueToObject(object, name);
}

static struct sim_quantity frequency_text(uint64_t in_1000_s)
{
    struct sim_quantity quantity;
    snprintf(quantity.text, sizeof quantity.text, "%" PRIu64 ".%03u/s",
             in_1000_s / 1000, (unsigned)(in_1000_s % 1000));
    return quantity;
}

/* --- defaults ------------------------------------------------------------- */

/* Returns the key's default if that has to do with time, or else NULL. */
static cJSON *new_default(const struct sim_key *key)
{
    enum sim_form form = key->type->form;
    if (key->default_value == 0 || key->default_text != NULL ||
        key->default_value == UINT64_MAX) {
        return NULL;
    }
    if (form == SIM_FORM_DISTRIBUTION && key->default_high > 0) {
        cJSON *shape = cJSON_CreateObject();
        cJSON_AddItemToObject(
            shape, "uniform",
            values_range(key->default_value, key->default_high));
        return shape;
    }
    if (form == SIM_FORM_RANGE && key->type->item->form == SIM_FORM_DURATION) {
        return values_range(key->default_value, key->default_high);
    }
    if (form == SIM_FORM_FREQUENCY) {
        return cJSON_CreateString(frequency_text(key->default_value).text);
    }
    return form == SIM_FORM_DURATION || form == SIM_FORM_DISTRIBUTION
               ? cJSON_CreateString(sim_duration(key->default_value).text)
               : NULL;
}

static void add_defaults(cJSON *object, const struct sim_key *key)
{
    struct sim_keys keys;
    sim_keys_below(key, &keys);
    for (size_t i = 0; i < keys.count; i++) {
        if (json_member(object, keys.names[i]) == NULL) {
            /* cJSON adds nothing for NULL. */
            cJSON_AddItemToObject(object, keys.names[i],
                                  new_default(keys.rows[i]));
        }
    }
}

/* Adds the defaults that are times. Deeper keys have none of their own. */
static void add_all_defaults(cJSON *scenario)
{
    struct sim_keys keys;
    sim_keys_below(&sim_key_top, &keys);
    add_defaults(scenario, &sim_key_top);
    for (size_t i = 0; i < keys.count; i++) {
        if (keys.rows[i]->type->form != SIM_FORM_OBJECT) {
            continue;
        }
        cJSON *object = object_at(scenario, keys.names[i]);
        add_defaults(object, keys.rows[i]);
        if (object->child == NULL) {
            cJSON_DeleteItemFromObjectCaseSensitive(scenario, keys.names[i]);
        }
    }
}

/* --- scaling -------------------------------------------------------------- */

uint64_t adapt_usual_timeout_us(void)
{
    return sim_key_find("raft.election_timeout")->default_value;
}

struct ratio {
    uint64_t times, over;
};

/* Returns the scaled value, at most `max`. A value above 0 stays above 0. */
static uint64_t multiply(uint64_t value, struct ratio ratio, uint64_t max)
{
    uint64_t whole = value / ratio.over;
    if (whole >= max / ratio.times) {
        return max;
    }
    uint64_t product =
        whole * ratio.times + value % ratio.over * ratio.times / ratio.over;
    return product == 0 && value > 0 ? 1 : product;
}

/* Scales an amount. Words such as "never" stay. */
static void scale_amount(cJSON *item, const struct sim_key *key,
                         struct ratio ratio)
{
    enum sim_form form = key->type->form;
    const struct ratio inverse = {ratio.over, ratio.times};
    const char *text = item->valuestring;
    struct sim_quantity quantity;
    uint64_t value;
    if (form == SIM_FORM_FREQUENCY &&
        sim_read_frequency(text, UINT64_MAX, &value)) {
        quantity =
            frequency_text(multiply(value, inverse, MAX_TIMES_IN_1000_S));
    } else if (form == SIM_FORM_BANDWIDTH &&
               sim_read_bandwidth(text, UINT64_MAX, &value)) {
        snprintf(quantity.text, sizeof quantity.text, "%" PRIu64 "B/s",
                 multiply(value, inverse, MAX_BYTES_A_SECOND));
    } else if ((form == SIM_FORM_DURATION || form == SIM_FORM_DISTRIBUTION ||
                form == SIM_FORM_PERCENTILES) &&
               sim_read_duration(text, UINT64_MAX, &value)) {
        uint64_t max_us = form == SIM_FORM_DURATION && key->max > 0
                              ? key->max
                              : SIM_MAX_SCENARIO_US;
        quantity = sim_duration(multiply(value, ratio, max_us));
    } else if (form == SIM_FORM_SHIFT &&
               sim_read_duration(text + (*text == '-'), UINT64_MAX, &value)) {
        quantity = sim_duration(multiply(value, ratio, SIM_MAX_SCENARIO_US));
        cJSON_SetValuestring(
            item,
            sim_phrase("%s%s", *text == '-' ? "-" : "", quantity.text).text);
        return;
    } else {
        return;
    }
    cJSON_SetValuestring(item, quantity.text);
}

static bool is_timeout(const struct sim_key *key)
{
    return key == sim_key_find("raft.election_timeout") ||
           key == sim_key_find("raft.heartbeat_interval");
}

/* NOLINTBEGIN(misc-no-recursion): JSON is nested. */
static void scale(cJSON *item, const struct sim_key *key, struct ratio ratio);

static void scale_members(cJSON *object, const struct sim_key *key,
                          struct ratio ratio)
{
    struct sim_keys keys;
    sim_keys_below(key, &keys);
    for (size_t i = 0; i < keys.count; i++) {
        const char *name = keys.names[i];
        if (json_member(object, name) == NULL) {
            continue;
        }
        if (is_timeout(keys.rows[i])) {
            cJSON_ReplaceItemInObjectCaseSensitive(object, name,
                                                   new_default(keys.rows[i]));
        }
        scale(json_member(object, name), keys.rows[i], ratio);
    }
}

static void scale(cJSON *item, const struct sim_key *key, struct ratio ratio)
{
    const struct sim_key_type *type = key->type;
    cJSON *drawn = cJSON_IsObject(item) ? json_member(item, "one_of") : NULL;
    if (drawn != NULL || type->form == SIM_FORM_PERCENTILES) {
        cJSON *each = drawn != NULL ? drawn->child : item->child;
        for (; each != NULL; each = each->next) {
            scale(each, key, ratio);
        }
    } else if (type->item != NULL && type->form != SIM_FORM_OBJECT) {
        const struct sim_key inner = sim_key_item(key);
        bool is_list = cJSON_IsArray(item);
        cJSON *each = is_list ? item->child : item;
        for (; each != NULL; each = is_list ? each->next : NULL) {
            scale(each, &inner, ratio);
        }
        return;
    } else if (cJSON_IsObject(item)) {
        scale_members(item, key, ratio);
    }
    if (cJSON_IsString(item)) {
        scale_amount(item, key, ratio);
    }
}
/* NOLINTEND(misc-no-recursion) */

void adapt_scale(cJSON *scenario, uint64_t timeout_us)
{
    add_all_defaults(scenario);
    scale(scenario, &sim_key_top,
          (struct ratio){timeout_us, adapt_usual_timeout_us()});
}

void adapt_retime_faults(cJSON *scenario, uint32_t percent)
{
    static const char *const names[] = {"faults", "nemeses", "duration"};
    for (size_t i = 0; i < sizeof names / sizeof *names; i++) {
        cJSON *item = json_member(scenario, names[i]);
        /* Other times of the scenario may need its whole duration. */
        bool may_change = percent > 100 || !cJSON_IsString(item);
        if (item != NULL && may_change) {
            scale(item, sim_key_find(names[i]), (struct ratio){percent, 100});
        }
    }
}

/* --- for any implementation ----------------------------------------------- */

/* Lifts the limits on bandwidth. Without flow control, a narrow link fills with
 * repeated entries for good. */
static void widen_links(cJSON *network)
{
    cJSON_DeleteItemFromObjectCaseSensitive(network, "bandwidth");
    JSON_FOR_EACH (link, json_member(network, "links")) {
        if (json_member(link, "bandwidth") !=
            NULL) { /* It may have no other key. */
            cJSON_ReplaceItemInObjectCaseSensitive(
                link, "bandwidth", cJSON_CreateString("1000GB/s"));
        }
    }
}

/* Takes the drift and the jumps out of each "clock", but not those of the time
 * of day. The steps stay, because later ones count their time from them. */
static void steady_clocks(cJSON *steps)
{
    JSON_FOR_EACH (step, steps) {
        cJSON *clock = json_member(step, "clock");
        if (!cJSON_IsObject(clock)) {
            continue;
        }
        cJSON_DeleteItemFromObjectCaseSensitive(clock, "rate");
        cJSON_AddStringToObject(clock, "rate", "0%");
        if (json_member(clock, "jump") != NULL) {
            set_true(clock, "only_time_of_day");
        }
    }
}

void adapt_make_portable(cJSON *scenario, const struct sim_node_type *type)
{
    cJSON *expect = object_at(scenario, "expect");
    cJSON *network = json_member(scenario, "network");
    struct sim_keys of_windows; /* These are all counts and deadlines. */
    sim_keys_below(sim_key_find("expect.during"), &of_windows);
    for (size_t i = 0; i < of_windows.count; i++) {
        cJSON_DeleteItemFromObjectCaseSensitive(expect, of_windows.names[i]);
    }
    cJSON_DeleteItemFromObjectCaseSensitive(expect, "during");
    set_true(expect, "keeps_promises");
    JSON_FOR_EACH (step, json_member(scenario, "faults")) {
        set_true(step, "optional");
        /* What becomes of a request depends on the timing of the Raft. */
        cJSON_DeleteItemFromObjectCaseSensitive(json_member(step, "propose"),
                                                "expect_committed");
        cJSON_DeleteItemFromObjectCaseSensitive(json_member(step, "read"),
                                                "expect_value");
    }
    if ((type->assumes & SIM_ASSUMES_FIFO) != 0) {
        cJSON_DeleteItemFromObjectCaseSensitive(network, "fifo");
    }
    /* Progress is expected in spite of these clocks. They suit the scenario's
     * timeouts and heartbeats, and need not suit a program's own. */
    if (sim_traits_of(type).timeouts_us > 0 &&
        (type->features & SIM_FEATURE_LEASES) == 0) {
        cJSON_DeleteItemFromObjectCaseSensitive(scenario, "clocks");
    }
    if ((type->assumes & SIM_ASSUMES_STEADY_CLOCKS) != 0) {
        cJSON_DeleteItemFromObjectCaseSensitive(scenario, "clocks");
        steady_clocks(json_member(scenario, "faults"));
        steady_clocks(json_member(scenario, "nemeses"));
    }
    if ((type->features & SIM_FEATURE_BACK_PRESSURE) == 0) {
        widen_links(network);
    }
}

/* --- limits --------------------------------------------------------------- */

/* This begins a loop over a value, or over the alternatives of its "one_of". */
#define FOR_EACH_DRAW(each, item)                                              \
    for (cJSON * (each) = first_draw(item); (each) != NULL;                    \
         (each) = (each) == (item) ? NULL : (each)->next)

static cJSON *first_draw(cJSON *item)
{
    cJSON *drawn = cJSON_IsObject(item) ? json_member(item, "one_of") : NULL;
    return drawn != NULL ? drawn->child : item;
}

static void limit_rate(cJSON *scenario, cJSON *workload, uint64_t commands)
{
    cJSON *duration = json_member(scenario, "duration");
    cJSON *rate = json_member(workload, "rate");
    uint64_t longest_us = 1;
    uint64_t value;
    FOR_EACH_DRAW (each, duration) {
        if (cJSON_IsString(each) &&
            sim_read_duration(each->valuestring, UINT64_MAX, &value) &&
            value > longest_us) {
            longest_us = value;
        }
    }
    if (duration == NULL) {
        longest_us = sim_key_find("duration")->default_value;
    }
    uint64_t most = multiply(commands, (struct ratio){1000000000, longest_us},
                             MAX_TIMES_IN_1000_S);
    if (rate == NULL && sim_key_find("workload.rate")->default_value > most) {
        cJSON_AddStringToObject(workload, "rate", frequency_text(most).text);
    }
    FOR_EACH_DRAW (each, rate) {
        if (cJSON_IsString(each) && /* "max" is not a frequency. */
            (!sim_read_frequency(each->valuestring, UINT64_MAX, &value) ||
             value > most)) {
            cJSON_SetValuestring(each, frequency_text(most).text);
        }
    }
}

static void limit_values(cJSON *workload, uint64_t most)
{
    cJSON *size = json_member(workload, "value_bytes");
    uint64_t bytes;
    if (size == NULL &&
        sim_key_find("workload.value_bytes")->default_value > most) {
        cJSON_AddNumberToObject(workload, "value_bytes", (double)most);
    }
    FOR_EACH_DRAW (each, size) {
        if (cJSON_IsNumber(each) && each->valuedouble > (double)most) {
            cJSON_SetNumberValue(each, (double)most);
        } else if (cJSON_IsString(each) &&
                   sim_read_size(each->valuestring, UINT64_MAX, &bytes) &&
                   bytes > most) {
            cJSON_SetValuestring(each, sim_phrase("%" PRIu64 "B", most).text);
        }
    }
}

/* Limits the cluster size that a seed draws. Other keys may name the nodes of
 * the largest alternative, so that stays in the list, where no seed draws
 * it. */
static void limit_draws(cJSON *nodes, double most)
{
    cJSON *list = json_member(nodes, "one_of");
    const cJSON *drawn = json_member(nodes, "drawn");
    int count = cJSON_GetArraySize(list);
    double largest = 0;
    FOR_EACH_DRAW (each, nodes) {
        largest = each->valuedouble > largest ? each->valuedouble : largest;
    }
    if (drawn != NULL || largest <= most) {
        return; /* There is no choice, or no need to limit it. */
    }
    cJSON *indexes = cJSON_AddArrayToObject(nodes, "drawn");
    for (int i = 0; i < count; i++) {
        cJSON *each = cJSON_GetArrayItem(list, i);
        if (each->valuedouble > most) {
            cJSON_SetNumberValue(each, most);
        }
        cJSON_AddItemToArray(indexes, cJSON_CreateNumber(i));
    }
    cJSON_AddItemToArray(list, cJSON_CreateNumber(largest));
}

static void limit_nodes(cJSON *scenario, struct program_limits limits)
{
    cJSON *nodes = json_member(scenario, "nodes");
    double least = (double)limits.min_nodes;
    if (nodes == NULL &&
        limits.min_nodes > sim_key_find("nodes")->default_value) {
        cJSON_AddNumberToObject(scenario, "nodes", least);
    }
    FOR_EACH_DRAW (each, nodes) {
        if (cJSON_IsNumber(each) && each->valuedouble < least) {
            cJSON_SetNumberValue(each, least);
        }
    }
    if (cJSON_IsObject(nodes) && limits.max_nodes > 0) {
        limit_draws(nodes, (double)limits.max_nodes);
    }
}

/* Returns the limit that holds for a workload, or 0. */
static uint64_t limit_of(cJSON *workload, uint64_t most, uint64_t usual)
{
    bool is_full_size = cJSON_IsTrue(json_member(workload, "full_size"));
    return most > 0 || is_full_size ? most : usual;
}

static void limit_load(cJSON *scenario, struct program_limits limits)
{
    if (limits.max_commands == 0 && limits.max_value_bytes == 0 &&
        limits.usual_commands == 0 && limits.usual_value_bytes == 0) {
        return;
    }
    cJSON *workloads = object_at(scenario, "workload");
    FOR_EACH_DRAW (workload, workloads) {
        uint64_t commands =
            limit_of(workload, limits.max_commands, limits.usual_commands);
        uint64_t bytes = limit_of(workload, limits.max_value_bytes,
                                  limits.usual_value_bytes);
        if (commands > 0) {
            limit_rate(scenario, workload, commands);
        }
        if (bytes > 0) {
            limit_values(workload, bytes);
        }
    }
}

void adapt_to_limits(cJSON *scenario, struct program_limits limits)
{
    limit_nodes(scenario, limits);
    limit_load(scenario, limits);
}

/* --- for the key "other_rafts" -------------------------------------------- */

/* A leader's empty entry and the simulator's probe are only two commits. */
#define COUNT_AT_ANY_PACE 3

static void lower_counts(cJSON *window)
{
    static const char *const names[] = {"commits_at_least", "answers_at_least",
                                        "reads_at_least", "snapshots_at_least"};
    for (size_t i = 0; i < sizeof names / sizeof *names; i++) {
        cJSON *count = json_member(window, names[i]);
        if (cJSON_IsNumber(count) && count->valuedouble > COUNT_AT_ANY_PACE) {
            cJSON_SetNumberValue(count, COUNT_AT_ANY_PACE);
        }
    }
}

void adapt_to_any_pace(cJSON *scenario, const struct sim_node_type *type)
{
    cJSON *expect = json_member(scenario, "expect");
    lower_counts(expect);
    JSON_FOR_EACH (window, json_member(expect, "during")) {
        lower_counts(window);
    }
    limit_load(scenario, program_limits(type));
}

void adapt_to_safety(cJSON *scenario, const struct sim_node_type *type)
{
    adapt_make_portable(scenario, type);
    cJSON_DeleteItemFromObjectCaseSensitive(json_member(scenario, "workload"),
                                            "full_size");
    adapt_to_limits(scenario, program_limits(type));
    cJSON *expect = cJSON_CreateObject();
    cJSON_AddStringToObject(expect, "progress_within", "never");
    cJSON_ReplaceItemInObjectCaseSensitive(scenario, "expect", expect);
}
