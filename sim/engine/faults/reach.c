#include "sim/engine/faults/reach.h"

#include <string.h>

#include "sim/base/json_write.h"
#include "sim/base/memory.h"
#include "sim/engine/random/prng.h"
#include "sim/scenario/action_table.h"

static void add_link(struct sim_reach *reach, uint32_t from, uint32_t to)
{
    if (from == to) {
        return;
    }
    SIM_PUSH(reach->links, reach->n_links, reach->links_capacity,
             (struct sim_pair){from, to});
}

/* Adds all links between nodes of different sides. */
static void add_borders(struct sim_reach *reach, uint32_t n,
                        const uint32_t *side)
{
    for (uint32_t from = 1; from <= n; from++) {
        for (uint32_t to = 1; to <= n; to++) {
            if (side[from] != side[to]) {
                add_link(reach, from, to);
            }
        }
    }
}

/* Adds the links between the clients and the nodes of other sides. */
static void cut_off_clients(struct sim_reach *reach, uint32_t n,
                            const uint32_t *side)
{
    for (uint32_t node = 1; node <= n; node++) {
        if (side[node] != side[SIM_NONE]) {
            add_link(reach, SIM_NONE, node);
            add_link(reach, node, SIM_NONE);
        }
    }
}

static bool resolve_partition(struct sim_reach *reach,
                              const struct sim_action *action,
                              struct sim_naming *naming)
{
    uint32_t side[SIM_MAX_NODES + 1] = {0};
    for (uint32_t g = 0; g < action->n_groups; g++) {
        struct sim_node_list list;
        if (!sim_naming_resolve(naming, &action->groups[g], &list)) {
            return false;
        }
        for (uint32_t i = 0; i < list.count; i++) {
            side[list.nodes[i]] = g + 1;
        }
    }
    reach->has_sides = true;
    for (uint32_t node = 0; node <= naming->cluster->n; node++) {
        reach->side[node] = (uint8_t)side[node];
    }
    add_borders(reach, naming->cluster->n, side);
    if (side[SIM_NONE] != 0) {
        cut_off_clients(reach, naming->cluster->n, side);
    }
    return true;
}

static void isolate(struct sim_reach *reach, uint32_t n)
{
    uint32_t side[SIM_MAX_NODES + 1] = {0};
    for (uint32_t i = 0; i < reach->nodes.count; i++) {
        side[reach->nodes.nodes[i]] = i + 1;
    }
    add_borders(reach, n, side);
}

/* Splits the nodes beside a bridge into two random halves. */
static void split_in_halves(struct sim_reach *reach, struct sim_naming *naming)
{
    uint32_t n = naming->cluster->n;
    uint32_t others[SIM_MAX_NODES];
    uint32_t count = 0;
    for (uint32_t node = 1; node <= n; node++) {
        if (!sim_node_list_has(&reach->nodes, node)) {
            others[count] = node;
            count++;
        }
    }
    for (uint32_t i = count; i > 1; i--) {
        uint32_t j = (uint32_t)sim_prng_below(naming->prng, i);
        uint32_t swapped = others[i - 1];
        others[i - 1] = others[j];
        others[j] = swapped;
    }
    reach->has_sides = true;
    for (uint32_t i = 0; i < count; i++) {
        reach->side[others[i]] = i < count / 2 ? 1 : 2;
    }
    for (uint32_t i = 0; i < count / 2; i++) {
        for (uint32_t j = count / 2; j < count; j++) {
            add_link(reach, others[i], others[j]);
            add_link(reach, others[j], others[i]);
        }
    }
}

static bool resolve_mesh(struct sim_reach *reach,
                         const struct sim_action *action,
                         struct sim_naming *naming)
{
    uint32_t n = naming->cluster->n;
    for (uint32_t from = 1; from <= n; from++) {
        for (uint32_t to = 1; to <= n; to++) {
            bool talks = false;
            for (uint32_t i = 0; i < action->n_pairs; i++) {
                uint32_t a = action->pairs[i].a;
                uint32_t b = action->pairs[i].b;
                talks =
                    talks || (a == from && b == to) || (a == to && b == from);
            }
            if (!talks) {
                add_link(reach, from, to);
            }
        }
    }
    return true;
}

static bool resolve_end(struct sim_naming *naming,
                        const struct sim_targets *targets,
                        struct sim_node_list *list)
{
    struct sim_target all = {.kind = SIM_TARGET_ALL};
    struct sim_targets all_nodes = {.items = &all, .count = 1};
    return sim_naming_resolve(naming, targets->count > 0 ? targets : &all_nodes,
                              list);
}

static bool is_rest(const struct sim_targets *targets)
{
    return targets->count > 0 && targets->items[0].kind == SIM_TARGET_REST;
}

/* Resolves "to", and returns whether its nodes exist. It draws a node that
 * "from" does not name. If that names all, it draws one of them, except in a
 * nemesis: its turns then have no effect, on which released hashes depend. */
static bool resolve_to(struct sim_reach *reach, const struct sim_action *action,
                       struct sim_naming *naming)
{
    bool is_nemesis =
        action->list != NULL && strcmp(action->list, "/nemeses") == 0;
    if (reach->nodes.count >= naming->cluster->n && !is_nemesis &&
        !is_rest(&action->to)) {
        memset(naming->is_named, 0, sizeof naming->is_named);
    }
    return resolve_end(naming, &action->to, &reach->to);
}

static bool resolve_from_to(struct sim_reach *reach,
                            const struct sim_action *action,
                            struct sim_naming *naming)
{
    bool found = is_rest(&action->from)
                     ? resolve_end(naming, &action->to, &reach->to) &&
                           resolve_end(naming, &action->from, &reach->nodes)
                     : resolve_end(naming, &action->from, &reach->nodes) &&
                           resolve_to(reach, action, naming);
    if (!found) {
        return false;
    }
    for (uint32_t i = 0; i < reach->nodes.count; i++) {
        for (uint32_t j = 0; j < reach->to.count; j++) {
            add_link(reach, reach->nodes.nodes[i], reach->to.nodes[j]);
            if (action->both_ways) {
                add_link(reach, reach->to.nodes[j], reach->nodes.nodes[i]);
            }
        }
    }
    return true;
}

/* Resolves the nodes, their replacements, and the one that is asked. Returns
 * whether they exist. */
static bool resolve_nodes(struct sim_reach *reach,
                          const struct sim_action *action,
                          struct sim_naming *naming)
{
    struct sim_node_list asked;
    if (!sim_naming_resolve(naming, &action->nodes, &reach->nodes) ||
        !sim_naming_resolve(naming, &action->by, &reach->by) ||
        !sim_naming_resolve(naming, &action->ask, &asked)) {
        return false;
    }
    reach->ask = asked.count > 0 ? asked.nodes[0] : SIM_NONE;
    if (action->kind == SIM_ACTION_ISOLATE) {
        isolate(reach, naming->cluster->n);
    } else if (action->kind == SIM_ACTION_BRIDGE) {
        split_in_halves(reach, naming);
    }
    return true;
}

/* Finds the action's targets, and returns whether they exist. */
static bool resolve(struct sim_reach *reach, const struct sim_action *action,
                    struct sim_naming *naming)
{
    switch (sim_action_type(action)->operands) {
    case SIM_OPERANDS_GROUPS:
        return resolve_partition(reach, action, naming);
    case SIM_OPERANDS_PAIRS:
        return resolve_mesh(reach, action, naming);
    case SIM_OPERANDS_ENDS:
        return resolve_from_to(reach, action, naming);
    case SIM_OPERANDS_NODES:
    case SIM_OPERANDS_SETTINGS:
    case SIM_OPERANDS_SERVER:
    case SIM_OPERANDS_REPLACEMENT:
        return resolve_nodes(reach, action, naming);
    case SIM_OPERANDS_NONE:
        break;
    }
    return true;
}

bool sim_reach_find(struct sim_reach *reach, const struct sim_action *action,
                    const struct sim_cluster *cluster, struct sim_prng *prng,
                    uint32_t trigger_node)
{
    struct sim_naming naming = {.cluster = cluster,
                                .prng = prng,
                                .action = action->kind,
                                .trigger_node = trigger_node};
    reach->nodes.count = 0;
    reach->to.count = 0;
    reach->by.count = 0;
    reach->has_sides = false;
    memset(reach->side, 0, sizeof reach->side);
    reach->ask = SIM_NONE;
    reach->n_links = 0;
    return resolve(reach, action, &naming);
}

static void put_nodes(struct sim_json_writer *acts, const char *name,
                      const struct sim_node_list *list)
{
    sim_json_open_list(acts, name);
    for (uint32_t i = 0; i < list->count; i++) {
        sim_json_put_number(acts, NULL, list->nodes[i]);
    }
    sim_json_close_list(acts);
}

void sim_reach_record(const struct sim_reach *reach,
                      const struct sim_action *action,
                      const struct sim_cluster *cluster,
                      const uint64_t *duration_us)
{
    if (cluster->recording == NULL) {
        return;
    }
    struct sim_json_writer *acts = &cluster->recording->acts;
    sim_json_open_object(acts, NULL);
    sim_json_put_number(acts, "time_us", cluster->now_us);
    sim_json_put_text(acts, "list", action->list);
    sim_json_put_number(acts, "place", action->place);
    if (duration_us != NULL) {
        sim_json_put_number(acts, "for_us", *duration_us);
    }
    put_nodes(acts, "nodes", &reach->nodes);
    put_nodes(acts, "to", &reach->to);
    put_nodes(acts, "by", &reach->by);
    sim_json_put_number(acts, "ask", reach->ask);
    sim_json_open_list(acts, "sides");
    for (uint32_t node = 1; reach->has_sides && node <= cluster->n; node++) {
        sim_json_put_number(acts, NULL, reach->side[node]);
    }
    sim_json_close_list(acts);
    if (reach->side[SIM_NONE] != 0) {
        sim_json_put_number(acts, "clients", reach->side[SIM_NONE]);
    }
    sim_json_close_object(acts);
}
