/* Of a script, the steps: what was done in the run that is written down. */
#include <cjson/cJSON.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "sim/base/text.h"
#include "sim/scenario/action_table.h"
#include "tools/command/cli/json_tree.h"
#include "tools/command/triage/shrink/script.h"
#include "tools/command/triage/shrink/tree.h"

/* Keys of a nemesis or a step that say when, not what. */
static const char *const whens[] = {"every", "when",    "after",    "odds",
                                    "for",   "from",    "until",    "chance",
                                    "at",    "comment", "optional", "draws_as"};

static uint64_t number_of(const cJSON *object, const char *key)
{
    const cJSON *item = get(object, key);
    return cJSON_IsNumber(item) ? (uint64_t)item->valuedouble : 0;
}

/* --- what was done by the scenario ---------------------------------------- */

const struct sim_action_type *script_action(const struct cJSON *step)
{
    const cJSON *key = step->child;
    while (sim_action_named(key->string) == SIM_ACTION_KIND_COUNT) {
        key = key->next;
    }
    return &sim_action_types[sim_action_named(key->string)];
}

/* A list of one node is its number. */
static cJSON *one_or_all(cJSON *list)
{
    if (cJSON_GetArraySize(list) != 1) {
        return list;
    }
    cJSON *one = cJSON_DetachItemFromArray(list, 0);
    cJSON_Delete(list);
    return one;
}

/* The clients are recorded as node 0. */
static cJSON *nodes_of(const cJSON *act, const char *key)
{
    cJSON *list = cJSON_Duplicate(get(act, key), 1);
    for (int i = cJSON_GetArraySize(list) - 1; i >= 0; i--) {
        if (cJSON_GetArrayItem(list, i)->valuedouble == 0) {
            cJSON_ReplaceItemInArray(list, i, cJSON_CreateString("clients"));
        }
    }
    return one_or_all(list);
}

static void replace(cJSON *object, const char *key, cJSON *value)
{
    if (get(object, key) != NULL) {
        cJSON_ReplaceItemInObjectCaseSensitive(object, key, value);
    } else {
        cJSON_Delete(value);
    }
}

/* The nodes of one side. */
static cJSON *side_of(const cJSON *act, int side)
{
    cJSON *nodes = cJSON_CreateArray();
    int node = 0;
    JSON_FOR_EACH (each, get(act, "sides")) {
        node++;
        if (each->valueint == side) {
            cJSON_AddItemToArray(nodes, cJSON_CreateNumber(node));
        }
    }
    if (side != 0 && (int)number_of(act, "clients") == side) {
        cJSON_AddItemToArray(nodes, cJSON_CreateString("clients"));
    }
    return nodes;
}

static cJSON *groups_of(const cJSON *act)
{
    cJSON *groups = cJSON_CreateArray();
    for (int side = 0; side <= 255; side++) {
        cJSON *nodes = side_of(act, side);
        if (nodes->child != NULL) {
            cJSON_AddItemToArray(groups, nodes);
        } else {
            cJSON_Delete(nodes);
        }
    }
    return groups;
}

static void settle_bridge(cJSON *step, const cJSON *act)
{
    drop(step, "bridge");
    cJSON *cut = cJSON_AddObjectToObject(step, "cut");
    cJSON_AddItemToObject(cut, "from", one_or_all(side_of(act, 1)));
    cJSON_AddItemToObject(cut, "to", one_or_all(side_of(act, 2)));
    cJSON_AddTrueToObject(cut, "both_ways");
}

/* Whom the action meant, in place of how it named them. */
static void settle(cJSON *step, const cJSON *act)
{
    const struct sim_action_type *type = script_action(step);
    cJSON *value = get(step, type->key.name);
    switch (type->operands) {
    case SIM_OPERANDS_NODES:
        if (type == &sim_action_types[SIM_ACTION_BRIDGE]) {
            settle_bridge(step, act);
        } else if (cJSON_GetArraySize(get(act, "nodes")) > 0) {
            replace(step, type->key.name, nodes_of(act, "nodes"));
        }
        break;
    case SIM_OPERANDS_SETTINGS:
        replace(value, "nodes", nodes_of(act, "nodes"));
        break;
    case SIM_OPERANDS_SERVER:
        replace(value, "to", nodes_of(act, "nodes"));
        break;
    case SIM_OPERANDS_ENDS:
        replace(value, "from", nodes_of(act, "nodes"));
        replace(value, "to", nodes_of(act, "to"));
        break;
    case SIM_OPERANDS_REPLACEMENT:
        replace(value, "node", nodes_of(act, "nodes"));
        replace(value, "by", nodes_of(act, "by"));
        break;
    case SIM_OPERANDS_GROUPS:
        replace(step, type->key.name, groups_of(act));
        break;
    case SIM_OPERANDS_PAIRS:
    case SIM_OPERANDS_NONE:
        break;
    }
    if (get(step, "ask") != NULL) {
        replace(step, "ask", cJSON_CreateNumber((double)number_of(act, "ask")));
    }
}

/* It comes no earlier than `*last_us`, the time of the one before. */
static cJSON *step_of_act(const cJSON *from, const cJSON *act,
                          const struct script_manner *manner, uint64_t *last_us)
{
    const char *list = cJSON_GetStringValue(get(act, "list"));
    const cJSON *source =
        cJSON_GetArrayItem(get(from, list + 1), (int)number_of(act, "place"));
    uint64_t time_us = number_of(act, "time_us");
    cJSON *step = cJSON_CreateObject();
    cJSON *what = cJSON_Duplicate(source, 1);
    bool follows =
        *last_us > time_us || (!manner->early && get(source, "when") != NULL);
    *last_us = time_us + (follows ? 1 : 0);
    put_time(step, "at", *last_us);
    for (size_t i = 0; i < sizeof whens / sizeof *whens; i++) {
        drop(what, whens[i]);
    }
    settle(what, act);
    json_move_all(step, what);
    if (get(act, "for_us") != NULL) {
        uint64_t for_us = number_of(act, "for_us"); /* it ends as it did */
        put_time(step, "for", for_us - (follows && for_us > 1 ? 1 : 0));
    }
    /* The operator's request may be rejected: no failure by itself. */
    enum sim_effect effect = script_action(step)->effect;
    if (effect == SIM_EFFECT_MEMBERS || effect == SIM_EFFECT_LEADER) {
        cJSON_AddTrueToObject(step, "optional");
    }
    return step;
}

/* --- what clients and nodes did by themselves ----------------------------- */

/* "a", "b", … "z", "v27", … */
static struct sim_phrase value_name(uint64_t value)
{
    return value >= 1 && value <= 26 ? sim_phrase("%c", (char)('a' + value - 1))
                                     : sim_phrase("v%" PRIu64, value);
}

static bool is_session(const cJSON *act)
{
    const char *operation = cJSON_GetStringValue(get(act, "operation"));
    return operation != NULL && strcmp(operation, "session") == 0;
}

/* The session that the same client opened directly before; else the act. A
 * client of a script opens it with its operation. */
static const cJSON *session_before(const cJSON *act)
{
    for (const cJSON *each = act->prev; each != NULL && each->next != NULL;
         each = each->prev) {
        if (get(each, "operation") != NULL &&
            number_of(each, "client") == number_of(act, "client")) {
            return is_session(each) ? each : act;
        }
    }
    return act;
}

/* An operation may begin in the microsecond in which the one before was
 * answered, and after it; a step of the script comes first in its microsecond.
 * So each is put off by one microsecond more than the one before. */
static cJSON *step_of_operation(const cJSON *act, const cJSON *workload,
                                uint64_t delay_us)
{
    bool sessions = !cJSON_IsFalse(get(workload, "sessions"));
    const cJSON *begun = session_before(act);
    const char *operation = cJSON_GetStringValue(get(act, "operation"));
    bool is_read = strncmp(operation, "read", 4) == 0;
    cJSON *step = cJSON_CreateObject();
    put_time(step, "at", number_of(begun, "time_us") + delay_us);
    cJSON *what = cJSON_AddObjectToObject(step, is_read ? "read" : "propose");
    cJSON_AddNumberToObject(what, "to", (double)number_of(begun, "node"));
    cJSON_AddStringToObject(what, "key", cJSON_GetStringValue(get(act, "key")));
    /* Without a value, it gets one of the workload's size. */
    if (strcmp(operation, "append") == 0 || strcmp(operation, "delete") == 0) {
        cJSON_AddStringToObject(what, "as", operation);
    } else if (!is_read && get(workload, "value_bytes") == NULL) {
        cJSON_AddStringToObject(what, "value",
                                value_name(number_of(act, "value")).text);
    }
    if (strcmp(operation, "compare_and_set") == 0) {
        cJSON_AddTrueToObject(what, "compare");
    } else if (strcmp(operation, "read_lease") == 0) {
        cJSON_AddStringToObject(what, "by", "lease");
    } else if (strcmp(operation, "read_log") == 0) {
        cJSON_AddStringToObject(what, "by", "log");
    }
    if (sessions || strcmp(operation, "compare_and_set") == 0) {
        cJSON_AddNumberToObject(what, "client",
                                (double)number_of(act, "client") + 1);
    }
    return step;
}

static cJSON *step_of_campaign(const cJSON *act)
{
    cJSON *step = cJSON_CreateObject();
    put_time(step, "at", number_of(act, "time_us"));
    cJSON_AddNumberToObject(step, "expire_timer",
                            (double)number_of(act, "campaign"));
    return step;
}

/* The timer that made it campaign was expired by the act before. */
static bool was_expired(const cJSON *from, const cJSON *before,
                        const cJSON *campaign)
{
    const char *list = cJSON_GetStringValue(get(before, "list"));
    if (list == NULL ||
        number_of(before, "time_us") != number_of(campaign, "time_us")) {
        return false;
    }
    const cJSON *source = cJSON_GetArrayItem(get(from, list + 1),
                                             (int)number_of(before, "place"));
    return get(source, "expire_timer") != NULL;
}

struct timed_step {
    uint64_t at_us;
    size_t place;
    cJSON *step;
};

static int compare_steps(const void *left, const void *right)
{
    const struct timed_step *a = left;
    const struct timed_step *b = right;
    return a->at_us != b->at_us ? (a->at_us > b->at_us) - (a->at_us < b->at_us)
                                : (a->place > b->place) - (a->place < b->place);
}

/* Not by cJSON_InsertItemInArray(), which in some releases inserts only at the
 * head of a list. */
void script_sort(struct cJSON *scenario)
{
    cJSON *steps = get(scenario, "faults");
    size_t n = (size_t)cJSON_GetArraySize(steps);
    struct timed_step *all = sim_calloc(n + 1, sizeof *all);
    for (size_t i = 0; i < n; i++) {
        cJSON *step = cJSON_DetachItemFromArray(steps, 0);
        all[i] = (struct timed_step){time_of(step, "at"), i, step};
    }
    qsort(all, n, sizeof *all, compare_steps);
    for (size_t i = 0; i < n; i++) {
        cJSON_AddItemToArray(steps, all[i].step);
    }
    free(all);
}

struct cJSON *script_steps_of(const struct cJSON *from,
                              const struct cJSON *acts,
                              const struct script_manner *manner)
{
    cJSON *steps = cJSON_CreateArray();
    uint64_t n_operations = 0;
    uint64_t last_us = 0;
    JSON_FOR_EACH (act, acts) {
        if (get(act, "list") != NULL) {
            cJSON_AddItemToArray(steps,
                                 step_of_act(from, act, manner, &last_us));
        } else if (get(act, "operation") != NULL) {
            /* A session comes with what follows it. */
            if (!is_session(act) && !manner->keeps_clients) {
                cJSON_AddItemToArray(
                    steps, step_of_operation(act, get(from, "workload"),
                                             ++n_operations));
            }
        } else if (manner->elections == SCRIPT_EXPIRES &&
                   !was_expired(from, act->prev, act)) {
            cJSON_AddItemToArray(steps, step_of_campaign(act));
        }
    }
    return steps;
}

/* Returns a copy of the act's step. One that only waits for the step above gets
 * its time, if a campaign now stands between them. */
static cJSON *copy_step(const cJSON *from, const cJSON *act,
                        bool follows_campaign)
{
    cJSON *step = cJSON_Duplicate(
        cJSON_GetArrayItem(get(from, "faults"), (int)number_of(act, "place")),
        1);
    if (follows_campaign && get(step, "after") != NULL &&
        get(step, "when") == NULL) {
        drop(step, "after");
        put_time(step, "at", number_of(act, "time_us"));
    }
    return step;
}

struct cJSON *script_steps_with_campaigns(const struct cJSON *from,
                                          const struct cJSON *acts)
{
    cJSON *steps = cJSON_CreateArray();
    bool follows_campaign = false;
    bool has_faults = false;
    JSON_FOR_EACH (act, acts) {
        if (get(act, "list") != NULL) {
            cJSON_AddItemToArray(steps, copy_step(from, act, follows_campaign));
            follows_campaign = false;
            has_faults = true;
        } else if (get(act, "campaign") != NULL &&
                   !was_expired(from, act->prev, act)) {
            if (has_faults && number_of(act, "time_us") > duration_of(from)) {
                cJSON_AddItemToArray(steps, new_healing(duration_of(from)));
                has_faults = false;
            }
            cJSON_AddItemToArray(steps, step_of_campaign(act));
            follows_campaign = true;
        }
    }
    return steps;
}
