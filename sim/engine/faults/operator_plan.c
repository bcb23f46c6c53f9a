#include "sim/engine/faults/operator_plan.h"

#include <string.h>

/* --- sets ----------------------------------------------------------------- */

static struct sim_set set_of(const struct sim_node_list *list)
{
    struct sim_set set = {{0}};
    for (uint32_t i = 0; i < list->count; i++) {
        sim_set_add(&set, list->nodes[i]);
    }
    return set;
}

static void join(struct sim_set *set, const struct sim_set *more)
{
    *set = sim_set_union(set, more);
}

static void leave(struct sim_set *set, const struct sim_set *less)
{
    *set = sim_set_without(set, less);
}

struct sim_plan_targets sim_plan_targets(const struct sim_node_list *nodes,
                                         const struct sim_node_list *by)
{
    return (struct sim_plan_targets){.nodes = set_of(nodes),
                                     .by = set_of(by),
                                     .first = nodes->count > 0 ? nodes->nodes[0]
                                                               : SIM_NONE};
}

/* --- in words ------------------------------------------------------------- */

/* Where a list of nodes is cut, so that " ... as learner" still fits. */
#define LIST_END (SIM_PLAN_TEXT_SIZE - 20u)

/* Appends " 1 2 3", as long as the text is no longer than `end`. */
static void add_nodes(struct sim_text *text, const struct sim_set *nodes,
                      size_t end)
{
    uint32_t node = sim_set_next(nodes, SIM_NONE);
    for (; node != SIM_NONE && text->size <= end;
         node = sim_set_next(nodes, node)) {
        sim_text_add(text, " %u", (unsigned)node);
    }
    sim_text_put(text, node != SIM_NONE ? " ..." : "");
}

void sim_plan_describe(struct sim_text *text, const struct sim_action *action,
                       const struct sim_plan_targets *targets)
{
    static const char *const as[] = {[SIM_AS_VOTER] = "voter",
                                     [SIM_AS_LEARNER] = "learner",
                                     [SIM_AS_WITNESS] = "witness"};
    size_t begin = text->size;
    bool replaces = action->kind == SIM_ACTION_REPLACE;
    sim_text_put(text, sim_action_name(action->kind));
    add_nodes(text, &targets->nodes,
              begin + (replaces ? LIST_END / 2 - 4 : LIST_END));
    if (replaces) {
        sim_text_put(text, " by");
        add_nodes(text, &targets->by, begin + LIST_END);
    } else if (action->kind == SIM_ACTION_ADD) {
        sim_text_add(text, " as %s", as[action->as]);
    } else if (action->kind == SIM_ACTION_TRANSFER &&
               targets->first == SIM_NONE) {
        sim_text_put(text, " any");
    }
}

/* --- the goal ------------------------------------------------------------- */

static void become_voters(struct sim_configuration *goal,
                          const struct sim_set *nodes)
{
    join(&goal->voters, nodes);
    leave(&goal->learners, nodes);
}

static void remove_nodes(struct sim_configuration *goal,
                         const struct sim_set *nodes)
{
    leave(&goal->voters, nodes);
    leave(&goal->learners, nodes);
    leave(&goal->witnesses, nodes);
}

static void add(struct sim_configuration *goal, const struct sim_set *nodes,
                enum sim_membership as, const struct sim_set *witnesses)
{
    struct sim_set members = sim_configuration_members(goal);
    struct sim_set strangers = sim_set_without(nodes, &members);
    struct sim_set full = sim_set_without(nodes, witnesses);
    switch (as) {
    case SIM_AS_VOTER:
        become_voters(goal, &full);
        break;
    case SIM_AS_LEARNER:
        join(&goal->learners, &strangers);
        break;
    case SIM_AS_WITNESS:
        join(&goal->voters, &strangers);
        join(&goal->witnesses, &strangers);
        break;
    }
}

static void demote(struct sim_configuration *goal, const struct sim_set *nodes)
{
    struct sim_set demoted = sim_set_intersection(&goal->voters, nodes);
    leave(&demoted, &goal->witnesses);
    leave(&goal->voters, &demoted);
    join(&goal->learners, &demoted);
}

/* Sets the priorities of the goal's members; other nodes have none. */
static void set_priorities(struct sim_configuration *goal,
                           const struct sim_configuration *members,
                           const struct sim_configuration *initial)
{
    struct sim_set before = sim_configuration_members(members);
    struct sim_set after = sim_configuration_members(goal);
    memset(goal->priorities, 0, sizeof goal->priorities);
    SIM_SET_FOR_EACH (node, &after) {
        goal->priorities[node - 1] = sim_set_has(&before, node)
                                         ? members->priorities[node - 1]
                                         : initial->priorities[node - 1];
    }
}

struct sim_configuration sim_plan_goal(const struct sim_action *action,
                                       const struct sim_plan_targets *targets,
                                       const struct sim_configuration *members,
                                       const struct sim_configuration *initial,
                                       const struct sim_set *witnesses)
{
    struct sim_configuration goal = *members;
    const struct sim_set *nodes = &targets->nodes;
    struct sim_set promoted = sim_set_intersection(&goal.learners, nodes);
    goal.old_voters = (struct sim_set){{0}};
    if (action->kind == SIM_ACTION_ADD) {
        add(&goal, nodes, action->as, witnesses);
    } else if (action->kind == SIM_ACTION_REMOVE) {
        remove_nodes(&goal, nodes);
    } else if (action->kind == SIM_ACTION_PROMOTE) {
        become_voters(&goal, &promoted);
    } else if (action->kind == SIM_ACTION_DEMOTE) {
        demote(&goal, nodes);
    } else if (action->kind == SIM_ACTION_REPLACE) {
        remove_nodes(&goal, nodes);
        become_voters(&goal, &targets->by);
    } else if (action->kind == SIM_ACTION_MEMBERS) {
        goal.voters = *nodes;
        goal.learners = (struct sim_set){{0}};
    }
    struct sim_set again = sim_set_intersection(&goal.voters, witnesses);
    goal.witnesses = sim_set_intersection(&goal.witnesses, &goal.voters);
    join(&goal.witnesses, &again);
    leave(&goal.learners, witnesses);
    set_priorities(&goal, members, initial);
    return goal;
}

/* --- obstacles ------------------------------------------------------------ */

static const char was_a_witness[] =
    "was a witness, so it can have no other role";

/* Returns why `node` cannot become a learner. */
static const char *why_no_learner(const struct sim_set *witnesses,
                                  uint32_t node, const char *otherwise)
{
    return sim_set_has(witnesses, node) ? was_a_witness : otherwise;
}

/* Returns why `node` does not have the requested role, or NULL if it has. */
static const char *why_not(const struct sim_action *action, uint32_t node,
                           const struct sim_configuration *goal,
                           const struct sim_set *witnesses)
{
    bool voter = sim_set_has(&goal->voters, node);
    bool learner = sim_set_has(&goal->learners, node);
    bool witness = sim_set_has(&goal->witnesses, node);
    if (action->kind == SIM_ACTION_PROMOTE) {
        return voter ? NULL : "is not a member, so it cannot be promoted";
    }
    if (action->kind == SIM_ACTION_DEMOTE) {
        return learner
                   ? NULL
                   : why_no_learner(witnesses, node,
                                    "is not a member, so it cannot be demoted");
    }
    if (action->kind != SIM_ACTION_ADD) {
        return NULL; /* a witness is a voter as well */
    }
    switch (action->as) {
    case SIM_AS_VOTER:
        return voter && !witness ? NULL : was_a_witness;
    case SIM_AS_LEARNER:
        return learner ? NULL
                       : why_no_learner(
                             witnesses, node,
                             "is a voter; \"demote\" makes it a learner");
    case SIM_AS_WITNESS:
        return witness ? NULL
                       : "is a full member; remove it before adding it as a "
                         "witness";
    }
    return NULL;
}

struct sim_plan_obstacle sim_plan_obstacle(
    const struct sim_action *action, const struct sim_plan_targets *targets,
    const struct sim_configuration *goal, const struct sim_set *witnesses)
{
    SIM_SET_FOR_EACH (node, &targets->nodes) {
        const char *why = why_not(action, node, goal, witnesses);
        if (why != NULL) {
            return (struct sim_plan_obstacle){node, why};
        }
    }
    return (struct sim_plan_obstacle){.node = SIM_NONE};
}

bool sim_members_can_lead(const struct sim_configuration *members)
{
    struct sim_set full =
        sim_set_without(&members->voters, &members->witnesses);
    return !sim_set_is_empty(&full);
}

/* --- the next change ------------------------------------------------------ */

/* Adds one voter if one is to come, or else removes one. Its other roles in
 * `goal` change with it. */
static void change_one_voter(struct sim_configuration *next,
                             const struct sim_configuration *goal,
                             const struct sim_set *coming,
                             const struct sim_set *going)
{
    if (!sim_set_is_empty(coming)) {
        uint32_t node = sim_set_next(coming, SIM_NONE);
        sim_set_add(&next->voters, node);
        sim_set_remove(&next->learners, node);
        if (sim_set_has(&goal->witnesses, node)) {
            sim_set_add(&next->witnesses, node);
        }
        return;
    }
    uint32_t node = sim_set_next(going, SIM_NONE);
    sim_set_remove(&next->voters, node);
    sim_set_remove(&next->witnesses, node);
    if (sim_set_has(&goal->learners, node)) {
        sim_set_add(&next->learners, node);
    }
}

struct sim_configuration sim_plan_next(const struct sim_action *action,
                                       const struct sim_configuration *goal,
                                       const struct sim_configuration *members,
                                       bool catch_up, bool *joint)
{
    struct sim_configuration next = *members;
    struct sim_set coming = sim_set_without(&goal->voters, &members->voters);
    struct sim_set going = sim_set_without(&members->voters, &goal->voters);
    uint32_t n_voters = sim_set_count(&coming) + sim_set_count(&going);
    struct sim_set unprepared = sim_set_without(&coming, &members->learners);
    leave(&unprepared, &goal->witnesses);
    *joint = false;
    if (catch_up && !sim_set_is_empty(&unprepared)) {
        join(&next.learners, &unprepared);
        set_priorities(&next, members, goal);
        return next;
    }
    if (action->joint == SIM_JOINT_NEVER && n_voters > 1) {
        change_one_voter(&next, goal, &coming, &going);
        set_priorities(&next, members, goal);
        return next;
    }
    *joint =
        n_voters > 1 || (action->joint == SIM_JOINT_ALWAYS && n_voters > 0);
    return *goal;
}

struct sim_configuration
sim_plan_one_server(const struct sim_configuration *next,
                    const struct sim_configuration *members,
                    bool has_learner_stage)
{
    const struct sim_set differences[] = {
        sim_set_without(&next->voters, &members->voters),
        sim_set_without(&members->voters, &next->voters),
        sim_set_without(&next->learners, &members->learners),
        sim_set_without(&members->learners, &next->learners),
    };
    uint32_t node = SIM_NONE;
    for (size_t i = 0;
         node == SIM_NONE && i < sizeof differences / sizeof *differences;
         i++) {
        node = sim_set_next(&differences[i], SIM_NONE);
    }
    if (node == SIM_NONE) {
        return *next;
    }

    struct sim_configuration result = *members;
    sim_set_remove(&result.voters, node);
    sim_set_remove(&result.learners, node);
    if (sim_set_has(&next->learners, node) ||
        (has_learner_stage && !sim_set_has(&members->learners, node))) {
        sim_set_add(&result.learners, node);
    } else if (sim_set_has(&next->voters, node)) {
        sim_set_add(&result.voters, node);
    }
    return result;
}
