#include "sim/explain/trace/plain.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/text.h"
#include "sim/configuration.h"
#include "sim/engine/random/distribution.h"
#include "sim/node.h"
#include "sim/scenario/action_table.h"
#include "sim/scenario/parsed.h"

/* A longer list of nodes is replaced by their number, so that a line fits. */
#define MAX_LIST_SIZE 16u

static void add_nodes(struct sim_text *text, const struct sim_set *nodes)
{
    char list[SIM_CONFIGURATION_TEXT_SIZE];
    uint32_t count = sim_set_count(nodes);
    sim_set_describe(nodes, list);
    if (count == 0 || strlen(list) > MAX_LIST_SIZE) {
        sim_text_put(text, sim_count(count, "node").text);
    } else {
        sim_text_add(text, "node%s %s", count == 1 ? "" : "s", list);
    }
}

void sim_plain_add_pattern(struct sim_text *text, const char *pattern,
                           const struct sim_set *nodes)
{
    bool is_one = sim_set_count(nodes) == 1;
    bool is_shown = true;
    for (const char *at = pattern; *at != '\0'; at++) {
        if (*at == '@') {
            add_nodes(text, nodes);
        } else if (strchr("[|]", *at) != NULL) {
            is_shown = *at == ']' || (*at == '[') == is_one;
        } else if (is_shown) {
            sim_text_add(text, "%c", *at);
        }
    }
}

/* --- links ---------------------------------------------------------------- */

/* The nodes and clients at one end of some links. */
struct side {
    struct sim_set nodes;
    bool has_clients;
};

static void side_include(struct side *side, uint32_t end)
{
    if (end == SIM_NONE) {
        side->has_clients = true;
    } else {
        sim_set_add(&side->nodes, end);
    }
}

static bool side_has(const struct side *side, uint32_t end)
{
    return end == SIM_NONE ? side->has_clients : sim_set_has(&side->nodes, end);
}

static void add_side(struct sim_text *text, const char *before,
                     const struct side *side)
{
    sim_text_put(text, before);
    if (!sim_set_is_empty(&side->nodes)) {
        add_nodes(text, &side->nodes);
        sim_text_put(text, side->has_clients ? ", " : "");
    }
    sim_text_put(text, side->has_clients ? "clients" : "");
}

/* Returns where the event's links from `sender` lead. */
static struct side receivers_of(const struct sim_world_event *event,
                                uint32_t sender)
{
    struct side side = {.has_clients = false};
    for (uint32_t i = 0; i < event->n_links; i++) {
        if (event->links[i].a == sender) {
            side_include(&side, event->links[i].b);
        }
    }
    return side;
}

/* Appends " between node 1 and nodes 2, 3" if each link joins two such sides.
 * Returns whether it did. */
static bool add_two_sides(struct sim_text *text,
                          const struct sim_world_event *event)
{
    struct side near = receivers_of(event, event->links[0].b);
    struct side far = receivers_of(event, event->links[0].a);
    for (uint32_t i = 0; i < event->n_links; i++) {
        struct sim_pair link = event->links[i];
        if (side_has(&near, link.a) == side_has(&near, link.b) ||
            side_has(&far, link.a) == side_has(&far, link.b)) {
            return false;
        }
    }
    add_side(text, " between ", &near);
    add_side(text, " and ", &far);
    return true;
}

/* Appends "messages from node 1 to nodes 2, 3", and then `fate`. */
static void add_messages(struct sim_text *text,
                         const struct sim_world_event *event, const char *fate)
{
    const struct sim_weather *conditions = &event->action->weather;
    struct side from = {.has_clients = false};
    struct side to = {.has_clients = false};
    for (uint32_t i = 0; i < event->n_links; i++) {
        side_include(&from, event->links[i].a);
        side_include(&to, event->links[i].b);
    }

    sim_text_add(text, "%ss",
                 conditions->has_kind ? sim_message_kind_name(conditions->kind)
                                      : "message");
    if (!sim_set_equal(&from.nodes, &to.nodes) ||
        from.has_clients != to.has_clients) {
        add_side(text, " from ", &from);
        add_side(text, " to ", &to);
    } else if (!add_two_sides(text, event)) {
        add_side(text, " among ", &from);
    }
    sim_text_put(text, fate);
}

static void add_conditions(struct sim_text *text, const struct sim_weather *set)
{
    const char *before = ": ";
    if (set->has_drop) {
        sim_text_add(text, "%s%s lost", before,
                     sim_percent(set->drop_ppm).text);
        before = ", ";
    }
    if (set->has_duplicate) {
        sim_text_add(text, "%s%s duplicated", before,
                     sim_percent(set->duplicate_ppm).text);
        before = ", ";
    }
    if (set->has_delay) {
        uint64_t longest_us = sim_distribution_longest_us(&set->delay);
        sim_text_add(text, "%sdelay up to %s", before,
                     sim_span(longest_us).text);
    }
}

/* Appends the groups. It names the clients only if they miss some node. */
static void add_partition(struct sim_text *text,
                          const struct sim_world_event *event, uint32_t n_nodes)
{
    struct side missed = receivers_of(event, SIM_NONE);
    struct sim_set named = {{0}};
    const char *before = "the network splits: ";
    for (uint32_t first = 1; first <= n_nodes; first++) {
        if (sim_set_has(&named, first)) {
            continue;
        }
        struct side cut = receivers_of(event, first);
        struct side group = {.has_clients = !cut.has_clients &&
                                            !sim_set_is_empty(&missed.nodes)};
        for (uint32_t node = 1; node <= n_nodes; node++) {
            if (!side_has(&cut, node)) {
                side_include(&group, node);
            }
        }
        named = sim_set_union(&named, &group.nodes);
        add_side(text, before, &group);
        before = " | ";
    }
    if (sim_set_count(&missed.nodes) == n_nodes) {
        sim_text_put(text, " | clients");
    }
}

/* --- faults --------------------------------------------------------------- */

static const char *pattern_of_disk(const struct sim_action *action)
{
    return action->full    ? "the disk[|s] of @ [is|are] full"
           : action->hangs ? "the disk[|s] of @ hang[s|]"
           : action->has_fsync_errors
               ? "writes to the disk[|s] of @ begin to fail"
               : "the disk[|s] of @ change[s|] speed";
}

static void add_clock(struct sim_text *text, const struct sim_action *action,
                      const struct sim_set *nodes)
{
    sim_plain_add_pattern(text, "the clock[|s] of @ ", nodes);
    if (action->jump_us != 0 || !action->has_rate) {
        sim_plain_add_pattern(text, "jump[s|] ", nodes);
        sim_text_add(text, "%s %s%s",
                     sim_span((uint64_t)llabs(action->jump_us)).text,
                     action->jump_us < 0 ? "back" : "ahead",
                     action->has_rate ? " and " : "");
    }
    if (action->has_rate) {
        sim_plain_add_pattern(text, "run[s|] ", nodes);
        sim_text_add(text, "%s %s",
                     sim_percent((uint32_t)abs(action->rate_ppm)).text,
                     action->rate_ppm < 0 ? "slow" : "fast");
    }
}

static void add_beginning(struct sim_text *text,
                          const struct sim_world_event *event,
                          const struct sim_set *nodes, uint32_t n_nodes)
{
    const struct sim_action *action = event->action;
    const struct sim_action_type *type = sim_action_type(action);
    if (action->kind == SIM_ACTION_PARTITION) {
        add_partition(text, event, n_nodes);
    } else if (action->kind == SIM_ACTION_LINK) {
        add_messages(text, event, "");
        add_conditions(text, &action->weather);
    } else if (type->operands == SIM_OPERANDS_ENDS) {
        add_messages(text, event, type->phrase.after);
    } else if (action->kind == SIM_ACTION_DISK) {
        sim_plain_add_pattern(text, pattern_of_disk(action), nodes);
    } else if (action->kind == SIM_ACTION_CLOCK) {
        add_clock(text, action, nodes);
    } else if (action->kind == SIM_ACTION_CORRUPT) {
        sim_plain_add_pattern(text, "corruption targets the disk[|s] of @",
                              nodes);
    } else if (action->kind == SIM_ACTION_COMPACT) {
        sim_plain_add_pattern(text, "@ [is|are] asked for a snapshot", nodes);
    } else if (action->kind == SIM_ACTION_HEAL) {
        sim_text_put(text,
                     action->heal_all ? "all faults end" : "the network heals");
    } else {
        sim_plain_add_pattern(text, type->phrase.before, nodes);
        sim_plain_add_pattern(text, event->n_nodes > 0 ? "@" : "", nodes);
        sim_plain_add_pattern(text, type->phrase.after, nodes);
    }
}

static void add_end(struct sim_text *text, const struct sim_world_event *event,
                    const struct sim_set *nodes)
{
    const struct sim_action *action = event->action;
    if (sim_action_type(action)->operands == SIM_OPERANDS_ENDS) {
        sim_text_put(text, "the fault of ");
        add_messages(text, event, " ends");
    } else if (action->kind == SIM_ACTION_ISOLATE) {
        sim_plain_add_pattern(text, "the isolation of @ ends", nodes);
    } else if (sim_action_is_on_links(action)) {
        sim_text_put(text, "the partition ends");
    } else {
        sim_text_add(text, "the %s", sim_action_name(action->kind));
        sim_plain_add_pattern(text, " fault of @ ends", nodes);
    }
}

static void add_fault(struct sim_text *text,
                      const struct sim_world_event *event, uint32_t n_nodes)
{
    struct side side = {.has_clients = false};
    for (uint32_t i = 0; i < event->n_nodes; i++) {
        side_include(&side, event->nodes[i]);
    }

    if (sim_action_is_on_links(event->action) && event->n_links == 0) {
        sim_text_add(text, "\"%s\" affects no link",
                     sim_action_name(event->action->kind));
    } else if (event->action->kind == SIM_ACTION_ISOLATE && side.has_clients) {
        add_side(text, "the isolation of ", &side);
        sim_text_put(text,
                     event->kind == SIM_WORLD_FAULT ? " begins" : " ends");
    } else if (event->kind == SIM_WORLD_FAULT) {
        add_beginning(text, event, &side.nodes, n_nodes);
    } else {
        add_end(text, event, &side.nodes);
    }
}

static void add_request(struct sim_text *text,
                        const struct sim_world_event *event)
{
    static const char *const as[] = {[SIM_AS_VOTER] = " as voter",
                                     [SIM_AS_LEARNER] = " as learner",
                                     [SIM_AS_WITNESS] = " as witness"};
    const struct sim_world_request *request = &event->request;
    enum sim_action_kind kind = event->action->kind;
    if (request->news == SIM_REQUEST_POSTPONED) {
        return;
    }

    sim_text_put(text, request->news == SIM_REQUEST_MADE
                           ? "an operator asks to "
                           : "rejected: ");
    sim_text_put(text, kind == SIM_ACTION_MEMBERS    ? "change the members to"
                       : kind == SIM_ACTION_TRANSFER ? "transfer leadership to"
                                                     : sim_action_name(kind));
    if (!sim_set_is_empty(&request->nodes)) {
        sim_plain_add_pattern(text, " @", &request->nodes);
    } else if (kind == SIM_ACTION_TRANSFER) {
        sim_text_put(text, " any node");
    }
    if (!sim_set_is_empty(&request->by)) {
        sim_plain_add_pattern(text, " by @", &request->by);
    } else if (kind == SIM_ACTION_ADD) {
        sim_text_put(text, as[event->action->as]);
    }
}

/* --- any event ------------------------------------------------------------ */

static const char *const patterns[] = {
    [SIM_WORLD_CRASH] = "@ crash[es|]",
    [SIM_WORLD_STOP] = "@ stop[s|] cleanly",
    [SIM_WORLD_EXIT] = "@ exit[s|]",
    [SIM_WORLD_RESTART] = "@ restart[s|]",
    [SIM_WORLD_NEW_VERSION] = "@ [is|are] upgraded",
    [SIM_WORLD_SLOW_APPLY] = "@ begin[s|] a slow apply",
    [SIM_WORLD_SLOW_RESTORE] = "@ begin[s|] a slow load of a snapshot",
    [SIM_WORLD_PAUSE] = "@ pause[s|]",
    [SIM_WORLD_RESUME] = "@ resume[s|]",
    [SIM_WORLD_WRITE_FAILED] = "a write fails on the disk[|s] of @",
    [SIM_WORLD_CALL_FAILED] = "a call of @ fails",
    [SIM_WORLD_DOWN_BY_WRITE] = "@ go[es|] down after a failed write",
    [SIM_WORLD_DOWN_BY_CALL] = "@ stop[s|] after a failed call",
    [SIM_WORLD_WRITES_LOST] = "the disk[|s] of @ lose[s|] durable writes",
    [SIM_WORLD_CORRUPTION_SPARED] =
        "@ [is|are] spared, to keep enough disks intact",
    [SIM_WORLD_NOTHING_TO_CORRUPT] = "@ [has|have] no such record to corrupt",
    [SIM_WORLD_TORN_RECORD] = "@ drop[s|] a half-written entry",
    [SIM_WORLD_START_REFUSED] = "@ refuse[s|] to start from a corrupted disk",
};

const char *sim_plain_pattern(enum sim_world_event_kind kind)
{
    return (size_t)kind < sizeof patterns / sizeof *patterns ? patterns[kind]
                                                             : NULL;
}

void sim_plain_add_event(struct sim_text *text,
                         const struct sim_world_event *event, uint32_t n_nodes)
{
    enum sim_world_event_kind kind = event->kind;
    if (kind == SIM_WORLD_FAULT || kind == SIM_WORLD_FAULT_END) {
        if (sim_action_effect(event->action) != SIM_EFFECT_CLIENT) {
            add_fault(text, event, n_nodes);
        }
    } else if (kind == SIM_WORLD_OPERATOR) {
        add_request(text, event);
    } else if (kind == SIM_WORLD_SCENARIO_END) {
        sim_text_put(text, "the scenario is over, so all faults end");
    } else if (kind == SIM_WORLD_CLAIM) {
        struct sim_world_event claim = *event;
        claim.origin = NULL;
        sim_world_event_describe(text, &claim);
    } else if (sim_plain_pattern(kind) != NULL) {
        struct sim_set node = {{0}};
        sim_set_add(&node, event->node);
        sim_plain_add_pattern(text, sim_plain_pattern(kind), &node);
    }
}
