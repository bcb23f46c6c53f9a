/* The operator plays the cluster's administrator: it carries out a scenario's
 * requests to change the members or to transfer the leadership.
 *
 * A request for members gives roles to nodes, which may take several changes.
 * Every 10 ms the operator reads the members from the log of the leader (or of
 * a named server) and proposes the next change, until they are as requested and
 * not joint:
 *   - with the option catch_up, a new voter first becomes a learner, unless it
 *     is a witness;
 *   - the rest changes by joint consensus if several voters differ or "joint"
 *     is true, or else (also if "joint" is false) one voter at a time, with
 *     additions before removals.
 * With "at_once", the first proposal is the goal itself, if the nodes declare
 * that they check changes. A request is refused for good if a node cannot get
 * its role (after the rest is done), if the leader rejects it as impossible, or
 * if it would leave no voter that stores commands.
 *
 * A transfer is done when the target leads already, or when the leader accepts
 * it. A transfer to a former witness is refused for good.
 *
 * A new request replaces the pending one of its kind (members or transfer). A
 * persistent (scripted) request is retried indefinitely. One from a random
 * fault may be dropped, and has only one attempt if it is a transfer. The trace
 * shows when a request is made, first postponed, and refused for good. */
#ifndef SIM_OPERATOR_H
#define SIM_OPERATOR_H

#include <stdint.h>

#include "sim/engine/faults/reach.h"

/* The time between two attempts of one request. */
#define SIM_OPERATOR_PAUSE_US UINT64_C(10000)

enum sim_operator_state {
    SIM_OPERATOR_PENDING,
    SIM_OPERATOR_DONE,
    SIM_OPERATOR_GIVEN_UP, /* refused for good, dropped, or out of attempts */
    SIM_OPERATOR_REPLACED, /* a newer request took its place */
};

/* Counts of all requests so far. Those that are neither done nor refused are
 * pending, were dropped or replaced, or found no leader. */
struct sim_operator_counts {
    uint64_t made;      /* all requests that were made */
    uint64_t done;      /* those that reached SIM_OPERATOR_DONE */
    uint64_t completed; /* `done`, less transfers accepted but not finished */
    uint64_t refused;   /* those refused and not tried again */
    /* The first node that was named by "ask", and whose kit or sim/library.h
     * has kept the request from its Raft, or SIM_NONE. */
    uint32_t screened_by;
};

struct sim_operator;

/* Returns an operator without requests. The cluster must outlive it. */
struct sim_operator *sim_operator_new(struct sim_cluster *cluster);
void sim_operator_free(struct sim_operator *op);

/* Returns the words for a scenario's action that was never carried out: "was
 * not completed" for a request, and "never happened" for any other. */
const char *sim_action_missed(const struct sim_action *action);

/* Makes a request, whose targets are in `reach`, and tries it at once. Returns
 * its number, never 0. `action` outlives the request. */
uint64_t sim_operator_request(struct sim_operator *op,
                              const struct sim_action *action,
                              const struct sim_reach *reach, bool persistent);

/* Makes the next attempt of request `number`, whose pause is over. */
void sim_operator_due(struct sim_operator *op, uint64_t number);

/* Updates the requests' states and counts. Call it after each event. */
void sim_operator_look(struct sim_operator *op);

/* Ends the requests that are not persistent, or all of them. */
void sim_operator_drop(struct sim_operator *op, bool persistent_too);

/* Returns the state of the request with this number. A request that is not
 * persistent counts as replaced once there is a newer one of its kind. */
enum sim_operator_state sim_operator_state(const struct sim_operator *op,
                                           uint64_t number);

/* Returns whether the request was fulfilled already, and so changed nothing. */
bool sim_operator_was_idle(const struct sim_operator *op, uint64_t number);

/* Returns whether a leader has accepted any change for the request. */
bool sim_operator_was_accepted(const struct sim_operator *op, uint64_t number);

/* Returns whether the node is in neither the first members nor any change that
 * a leader has accepted. */
bool sim_operator_is_newcomer(const struct sim_operator *op, uint32_t node);

/* Returns why the request is not done, such as "there was no leader to ask".
 * The text lives until the next request. */
const char *sim_operator_reason(const struct sim_operator *op, uint64_t number);

struct sim_operator_counts sim_operator_count(const struct sim_operator *op);

#endif
