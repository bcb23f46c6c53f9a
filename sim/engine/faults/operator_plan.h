/* Pure functions that plan a requested change of the cluster's members: its
 * goal, the next change on the way there, and the nodes that prevent it. */
#ifndef SIM_OPERATOR_PLAN_H
#define SIM_OPERATOR_PLAN_H

#include "sim/engine/faults/targets.h"

/* The nodes that a request names. */
struct sim_plan_targets {
    struct sim_set nodes; /* the nodes to add, remove, replace and so on */
    struct sim_set by;    /* their replacements; empty except for "replace" */
    uint32_t first;       /* the first-named of `nodes`, or SIM_NONE */
};

struct sim_plan_targets sim_plan_targets(const struct sim_node_list *nodes,
                                         const struct sim_node_list *by);

/* Room for a request as text, its NUL included. */
#define SIM_PLAN_TEXT_SIZE 96u

/* Appends the request: "add 3 as voter". A long list is cut with "...". */
void sim_plan_describe(struct sim_text *text, const struct sim_action *action,
                       const struct sim_plan_targets *targets);

/* Returns the configuration that `action` (SIM_ACTION_ADD to _MEMBERS) makes of
 * `members`; it is never joint. A node that cannot get its new role keeps the
 * old one. A new member has its election priority from `initial`, the run's
 * first members. A node in `witnesses` stays a witness, even if "replace" or
 * "members" make it a voter, because its log may lack payloads. */
struct sim_configuration sim_plan_goal(const struct sim_action *action,
                                       const struct sim_plan_targets *targets,
                                       const struct sim_configuration *members,
                                       const struct sim_configuration *initial,
                                       const struct sim_set *witnesses);

/* Returns the next change from `members` (not joint) towards a different
 * `goal`. With `catch_up`, new voters are learners first. Sets `*joint` to
 * whether the change uses joint consensus. */
struct sim_configuration sim_plan_next(const struct sim_action *action,
                                       const struct sim_configuration *goal,
                                       const struct sim_configuration *members,
                                       bool catch_up, bool *joint);

/* A node that does not get the requested role, and the reason. */
struct sim_plan_obstacle {
    uint32_t node; /* SIM_NONE: there is no obstacle */
    const char *why;
};

/* Returns the first target that lacks its requested role in `goal`. That is
 * final, because only requests change members, and there is one at a time. */
struct sim_plan_obstacle sim_plan_obstacle(
    const struct sim_action *action, const struct sim_plan_targets *targets,
    const struct sim_configuration *goal, const struct sim_set *witnesses);

/* Returns whether there is a voter that stores commands. */
bool sim_members_can_lead(const struct sim_configuration *members);

/* Returns `members` with only one server moved toward its role in `next`; new
 * voters come first. See SIM_ASSUMES_LEARNER_STAGE for the last argument. */
struct sim_configuration
sim_plan_one_server(const struct sim_configuration *next,
                    const struct sim_configuration *members,
                    bool has_learner_stage);

#endif
