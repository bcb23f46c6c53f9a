#include "tools/commands/shrink/nodes.h"

#include <cjson/cJSON.h>
#include <stdbool.h>
#include <stddef.h>
#include <string.h>

#include "sim/scenario/action_table.h"
#include "tools/commands/shrink/tree.h"

/* Beside those of the actions, the keys whose values name nodes. */
static const char *const naming[] = {
    "nodes", "node",           "from",    "to",         "by",       "ask",
    "when",  "leader_elected", "writing", "configured", "restored", "restarted",
};

static bool is_naming(const char *key)
{
    for (size_t i = 0; i < sizeof naming / sizeof *naming; i++) {
        if (strcmp(key, naming[i]) == 0) {
            return true;
        }
    }
    return sim_action_named(key) != SIM_ACTION_KIND_COUNT;
}

/* Takes numbers above `n` out of a value that names nodes; false if nothing is
 * left of it. */
static bool keep_value(cJSON *value, unsigned n)
{
    if (cJSON_IsNumber(value)) {
        return value->valuedouble <= n;
    }
    if (cJSON_IsObject(value)) {
        for (cJSON *each = value->child; each != NULL; each = each->next) {
            if (is_naming(each->string) && !keep_value(each, n)) {
                return false;
            }
        }
        return true;
    }
    if (!cJSON_IsArray(value)) {
        return true;
    }
    for (cJSON *each = value->child; each != NULL;) {
        cJSON *next = each->next;
        if (!keep_value(each, n)) {
            cJSON_Delete(cJSON_DetachItemViaPointer(value, each));
        }
        each = next;
    }
    return value->child != NULL;
}

/* Items of a list at the top that name nobody any more go. */
static void keep_items(cJSON *scenario, const char *list, unsigned n)
{
    cJSON *items = get(scenario, list);
    if (items != NULL && !keep_value(items, n)) {
        drop(scenario, list);
    }
}

/* A nemesis draws by its place in the list: what goes leaves one that never
 * comes. */
static void keep_nemeses(cJSON *scenario, unsigned n)
{
    cJSON *nemeses = get(scenario, "nemeses");
    for (int i = 0; i < cJSON_GetArraySize(nemeses); i++) {
        if (!keep_value(cJSON_GetArrayItem(nemeses, i), n)) {
            cJSON_ReplaceItemInArray(
                nemeses, i,
                cJSON_Parse("{\"heal\": \"network\", \"every\": \"1h\", "
                            "\"chance\": 0}"));
        }
    }
}

unsigned shrink_nodes_of(const cJSON *scenario)
{
    const cJSON *nodes = get(scenario, "nodes");
    return cJSON_IsNumber(nodes) ? (unsigned)nodes->valueint
                                 : (unsigned)sim_key_find("nodes")->usual;
}

void shrink_keep_nodes(cJSON *scenario, unsigned n)
{
    keep_items(scenario, "members", n);
    keep_items(scenario, "clocks", n);
    keep_items(scenario, "initial", n);
    keep_items(scenario, "faults", n);
    keep_nemeses(scenario, n);
    cJSON *network = get(scenario, "network");
    keep_items(network, "links", n);
    keep_items(network, "messages", n);
    keep_items(get(scenario, "raft"), "by_node", n);
    keep_items(get(scenario, "disk"), "by_node", n);
    keep_items(get(scenario, "host"), "by_node", n);
}

void shrink_end_within(cJSON *scenario)
{
    cJSON *nemeses = get(scenario, "nemeses");
    cJSON *workload = get(scenario, "workload");
    cJSON *each;
    cJSON_ArrayForEach(each, nemeses)
    {
        drop(each, "until");
        drop(each, "from");
    }
    drop(workload, "stop");
    drop(workload, "start");
}
