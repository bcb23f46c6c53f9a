#include "tools/command/triage/shrink/nodes.h"

#include <cjson/cJSON.h>

#include "tools/command/host/program/program.h"
#include "tools/command/triage/shrink/edits.h"

struct range {
    unsigned first, last;
};

static bool names_node(const cJSON *value, const struct sim_key *key)
{
    const struct sim_key_type *type =
        key->type->item != NULL ? key->type->item : key->type;
    return cJSON_IsNumber(value) && type->form == SIM_FORM_NODE;
}

/* Takes the nodes out of a value, and returns false if nothing is left of it.
 * Only a list or a section can lose a part. */
/* NOLINTNEXTLINE(misc-no-recursion): JSON is nested. */
static bool keep(cJSON *value, const struct sim_key *key, unsigned depth,
                 struct range gone)
{
    if (key->type == NULL ||
        (!names_node(value, key) && value->child == NULL)) {
        return true;
    }
    if (value->child == NULL) {
        unsigned node = (unsigned)value->valueint;
        if (node > gone.last) {
            cJSON_SetNumberValue(value, node - (gone.last - gone.first + 1));
        }
        return node < gone.first || node > gone.last;
    }
    bool is_whole =
        cJSON_IsArray(value) ? key->type->form == SIM_FORM_RANGE : depth > 1;
    bool are_nemeses = key->type == sim_key_find("nemeses")->type;
    for (cJSON *each = value->child, *next; each != NULL; each = next) {
        const struct sim_key below = edits_key_below(key, each);
        next = each->next;
        if (keep(each, &below, depth + 1, gone)) {
            continue;
        }
        if (is_whole) {
            return false;
        }
        if (are_nemeses) {
            cJSON_ReplaceItemViaPointer(value, each, new_placeholder());
        } else {
            cJSON_Delete(cJSON_DetachItemViaPointer(value, each));
        }
    }
    return value->child != NULL;
}

unsigned shrink_nodes_of(const cJSON *scenario)
{
    const cJSON *nodes = get(scenario, "nodes");
    return cJSON_IsNumber(nodes)
               ? (unsigned)nodes->valueint
               : (unsigned)sim_key_find("nodes")->default_value;
}

void shrink_remove_nodes(cJSON *scenario, unsigned first, unsigned last)
{
    keep(scenario, &sim_key_top, 0, (struct range){first, last});
}

static bool are_enough(const struct shrink *shrink, unsigned nodes)
{
    return nodes > 0 &&
           nodes >= program_limits(shrink->oracle.node_type).min_nodes;
}

void nodes_keep(const struct shrink *shrink, cJSON *scenario, unsigned count)
{
    if (are_enough(shrink, count)) {
        put(scenario, "nodes", cJSON_CreateNumber(count));
        shrink_remove_nodes(scenario, count + 1, SIM_MAX_NODES);
    }
}

static bool try_without(struct shrink *shrink, unsigned first, unsigned last)
{
    unsigned count =
        shrink_nodes_of(shrink->best.scenario) - (last - first + 1);
    if (!are_enough(shrink, count) || shrink_is_over(shrink)) {
        return false;
    }
    cJSON *changed = shrink_copy(shrink);
    put(changed, "nodes", cJSON_CreateNumber(count));
    shrink_remove_nodes(changed, first, last);
    return shrink_try(shrink, changed, SHRINK_SIMPLER);
}

bool nodes_cut(struct shrink *shrink)
{
    unsigned n = shrink_nodes_of(shrink->best.scenario);
    bool any = false;
    /* Few nodes cost little, so they come first. Then the strides grow. */
    for (unsigned count = 1; count < n && !any; count += 1 + count / 6) {
        any = try_without(shrink, count + 1, n);
    }
    for (unsigned node = shrink_nodes_of(shrink->best.scenario) - 1; node > 0;
         node--) {
        /* Where no key names the node, that is the same as the last. */
        cJSON *renamed = shrink_copy(shrink);
        shrink_remove_nodes(renamed, node, node);
        bool differs = !cJSON_Compare(renamed, shrink->best.scenario, 1);
        cJSON_Delete(renamed);
        any = (differs && try_without(shrink, node, node)) || any;
    }
    return any;
}

bool nodes_stop(struct shrink *shrink)
{
    unsigned n = shrink_nodes_of(shrink->best.scenario);
    bool any = false;
    for (unsigned node = 1; node <= n && !shrink_is_over(shrink); node++) {
        cJSON *changed = shrink_copy(shrink);
        cJSON *step = cJSON_Parse(
            sim_phrase("{\"at\": \"0us\", \"crash\": %u}", node).text);
        if (get(changed, "faults") == NULL) {
            cJSON_AddArrayToObject(changed, "faults");
        }
        cJSON_InsertItemInArray(get(changed, "faults"), 0, step);
        any = shrink_try(shrink, changed, SHRINK_LIGHTER) || any;
    }
    return any;
}
