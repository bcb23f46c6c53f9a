/* Prepares a scenario for shrinking: replaces random choices with what the seed
 * drew, and removes comments and parts that then have no effect. */
#include <cjson/cJSON.h>

#include "tools/command/triage/shrink/nodes.h"
#include "tools/command/triage/shrink/tree.h"

/* Returns the alternative that was drawn, or NULL if there was no choice. */
static cJSON *drawn_alternative(const cJSON *value)
{
    const cJSON *list = get(value, "one_of");
    const cJSON *index = get(value, "drawn");
    if (!cJSON_IsArray(list) || !cJSON_IsNumber(index)) {
        return NULL;
    }
    return cJSON_Duplicate(cJSON_GetArrayItem(list, index->valueint), 1);
}

/* NOLINTNEXTLINE(misc-no-recursion): JSON is nested. */
static void resolve_choices(cJSON *value)
{
    drop(value, "comment");
    for (cJSON *each = value->child; each != NULL;) {
        cJSON *next = each->next;
        cJSON *one = drawn_alternative(each);
        if (one != NULL) {
            if (each->string != NULL) {
                one->string = each->string;
                each->string = NULL;
            }
            cJSON_ReplaceItemViaPointer(value, each, one);
            each = one;
        }
        resolve_choices(each);
        each = next;
    }
}

/* Applies the "chance", by now 0 or 1, of each nemesis (random fault). */
static void resolve_nemeses(cJSON *scenario)
{
    cJSON *nemeses = get(scenario, "nemeses");
    for (int i = 0; i < cJSON_GetArraySize(nemeses); i++) {
        if (is_placeholder(cJSON_GetArrayItem(nemeses, i))) {
            cJSON_ReplaceItemInArray(nemeses, i, new_placeholder());
        } else {
            drop(cJSON_GetArrayItem(nemeses, i), "chance");
        }
    }
}

void shrink_resolve(cJSON *scenario)
{
    resolve_choices(scenario);
    if (cJSON_IsFalse(get(get(scenario, "raft"), "check_quorum"))) {
        drop(get(scenario, "raft"), "lease_reads"); /* Leases rest on it. */
    }
    drop(scenario, "$schema");
    resolve_nemeses(scenario);
    shrink_remove_nodes(scenario, shrink_nodes_of(scenario) + 1, SIM_MAX_NODES);
}
