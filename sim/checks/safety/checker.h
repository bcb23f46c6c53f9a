/* The properties that Raft promises, checked after every step.
 *
 * The checker is told what happened and keeps its own history; it never holds
 * a node, never draws a random number and never changes the run. Each call
 * costs what the step changed (times log n for ancestor look-ups), never the
 * length of the logs or the number of steps before.
 *
 * The order of calls for one node:
 *   boot            a life begins: the log and hard state that were durable;
 *   step            after each input handed to it; then, for that step,
 *     snapshot      if it wrote one,
 *     restored      if its state machine took one,
 *     state         for each entry that its state machine applied;
 *   durable         a write (or, in a crash, the part of it that survived)
 *                   reached the disk; writes of one node in order;
 *   send            a message leaves: after the writes it waited for were
 *                   reported, and before any later write is;
 *   crash           the life ended: memory is gone, the disk stays;
 * and for the cluster: `progress` when a wait for it ended, `history` when the
 * clients' was judged.
 *
 * The first violation is kept; calls after it do nothing.
 */
#ifndef SIM_CHECKER_H
#define SIM_CHECKER_H

#include "sim/checks/model/log_tree.h"
#include "sim/checks/model/memberships.h"
#include "sim/node.h"

/* The number of a property; sim_property_text() says what each means. */
enum sim_property {
    SIM_ELECTION_SAFETY,
    SIM_LEADER_APPEND_ONLY,
    SIM_LOG_MATCHING,
    SIM_LEADER_COMPLETENESS,
    SIM_STATE_MACHINE_SAFETY,
    SIM_ONE_VOTE_PER_TERM,
    SIM_MONOTONIC_TERM,
    SIM_MONOTONIC_COMMIT,
    SIM_DURABLE_BEFORE_ACKNOWLEDGED,
    SIM_COMMITTED_ON_QUORUM,
    SIM_ONE_CHANGE_AT_A_TIME,
    SIM_CONFIGURATION_MATCHES_LOG,
    SIM_SNAPSHOT_OF_COMMITTED,
    SIM_SNAPSHOT_EQUALS_REPLAY,
    SIM_EXACTLY_ONCE,
    SIM_LINEARIZABILITY,
    SIM_PROGRESS,
    SIM_SETTINGS_OBEYED,
    SIM_CLIENT_PROGRAMS,
    SIM_PROPERTY_COUNT,
    /* Not a property: the owner of the checks of sim/node.h's contract. */
    SIM_CONTRACT = SIM_PROPERTY_COUNT,
};

/* "election_safety": the name in scenarios and summaries. */
const char *sim_property_name(enum sim_property property);

/* The same for people, with its source: "Election Safety (paper, Figure 3)". */
const char *sim_property_title(enum sim_property property);

/* What it says: "At most one leader can be elected in …". */
const char *sim_property_text(enum sim_property property);

/* Whether it is checked only in scenarios with "keeps_promises". */
bool sim_property_is_promise(enum sim_property property);

/* Why the property cannot be judged for nodes of this type, whatever happens:
 * "it does not show its commit index"; NULL if it can. A literal. */
const char *sim_property_hidden(enum sim_property property,
                                const struct sim_node_type *type);

/* One step as all who observe it see it: the checker, the trace, and others.
 * Input, outputs and message are valid while they are told. */
struct sim_observation {
    uint64_t step;    /* its number in the run, from 1 */
    uint64_t time_us; /* virtual time */
    uint32_t node;
    uint32_t kinds; /* of the outputs: sim_outputs_kinds() */
    const struct sim_input *input;
    const struct sim_message *message; /* of a MESSAGE; else NULL */
    uint64_t posted_us; /* virtual time at which that left its sender */
    const struct sim_outputs *outputs;
    const struct sim_view *before; /* the node's view before the input */
    const struct sim_view *after;
    /* What type->members() gives; NULL if neither view.configuration nor the
     * log's configuration changed in this step, or if the type does not tell.
     */
    const struct sim_configuration *members;
    sim_tip tip_before; /* the log in the node's memory, by its writes: what
                           the call before for this node left */
    sim_tip tip_after;
};

/* An output's part of `kinds`. */
static inline uint32_t sim_output_bit(enum sim_output_kind kind)
{
    return UINT32_C(1) << kind;
}

/* Which kinds of outputs there are: the bits of all of them. */
static inline uint32_t sim_outputs_kinds(const struct sim_outputs *outputs)
{
    uint32_t kinds = 0;
    for (size_t i = 0; i < outputs->count; i++) {
        kinds |= sim_output_bit(outputs->items[i].kind);
    }
    return kinds;
}

/* Whether there is an output of that kind. */
static inline bool sim_observation_has(const struct sim_observation *seen,
                                       enum sim_output_kind kind)
{
    return (seen->kinds & sim_output_bit(kind)) != 0;
}

#define SIM_VIOLATION_TEXT_SIZE 1024u
#define SIM_VIOLATION_MAX_NODES 8u

struct sim_violation {
    enum sim_property property;
    uint64_t step;
    uint64_t time_us;
    uint32_t nodes[SIM_VIOLATION_MAX_NODES]; /* those the paragraph is about */
    uint32_t n_nodes;
    char text[SIM_VIOLATION_TEXT_SIZE]; /* one readable paragraph: what was
        promised, which nodes, terms and entries break it. No newline. */
    size_t
        details_at; /* Where `text` goes on after the property and the time. */
};

struct sim_checker;

/* `tree` holds the logs; it and the memberships outlive the checker. */
struct sim_checker *sim_checker_new(struct sim_log_tree *tree,
                                    struct sim_memberships *memberships,
                                    uint32_t n_nodes);

/* Before the first call: the nodes are of this type, so that they are judged by
 * its rules, and what only repeats their inputs and outputs does not count as
 * evaluated. All that happens is told from then on. Without it, the nodes show
 * all, but votes and requests that nobody told of may exist. */
void sim_checker_set_type(struct sim_checker *checker,
                          const struct sim_node_type *type);
void sim_checker_free(struct sim_checker *checker);

/* Time and step of the calls that come with none, and of violations they find.
 */
void sim_checker_set_time(struct sim_checker *checker, uint64_t step,
                          uint64_t time_us);

/* A life of `node` begins from the log `durable` (sim_disk_log()) with
 * `hard_state`; `view` is the node as created, with nothing applied; `members`
 * what it says of its members (NULL: its type does not tell). */
void sim_checker_boot(struct sim_checker *checker, uint32_t node,
                      sim_tip durable, struct sim_hard_state hard_state,
                      const struct sim_view *view,
                      const struct sim_configuration *members);

void sim_checker_step(struct sim_checker *checker,
                      const struct sim_observation *observation);

/* `node`'s disk now holds the log `durable` (sim_disk_log()) and `hard_state`.
 */
void sim_checker_durable(struct sim_checker *checker, uint32_t node,
                         sim_tip durable, struct sim_hard_state hard_state);

/* `node`'s disk lost what it had reported as durable, which a host promises not
 * to let happen, and holds this now. What nodes do wrong from then on may
 * follow from that: violations say so first. Before its crash is told. */
void sim_checker_lose(struct sim_checker *checker, uint32_t node,
                      sim_tip durable, struct sim_hard_state hard_state);

/* Before the recovery of a program that has read corrupted data: it may have
 * lost anything, and is held only to what it does from now on. */
void sim_checker_forgive(struct sim_checker *checker, uint32_t id, sim_tip tip);

/* Before the boot of a program with data of its own: it has recovered this. */
void sim_checker_recover(struct sim_checker *checker, uint32_t id, sim_tip tip,
                         struct sim_hard_state found);

/* The state machine of `node` has the state `state_hash` now that it has
 * applied the entry at `index`: the same as that of every other that has, by
 * State Machine Safety. Told for each index, after the step that applied it. */
void sim_checker_state(struct sim_checker *checker, uint32_t node,
                       uint64_t index, uint64_t state_hash);

/* `node` writes a snapshot that stands for the log `tip`, with the members
 * `members` (NULL: they cannot be read, which is a violation). Told after the
 * step that wrote it. */
void sim_checker_snapshot(struct sim_checker *checker, uint32_t node,
                          sim_tip tip, const struct sim_configuration *members);

/* The image in that snapshot, which is to be the state after the entry at
 * `index`, has the state `*state_hash`. NULL: it is the one that the node's own
 * state machine gave. */
void sim_checker_image(struct sim_checker *checker, uint32_t node,
                       uint64_t index, const uint64_t *state_hash);

/* The state machine of `node` took a snapshot's image for the log `tip` and has
 * the state `state_hash` now. Told before sim_checker_state() of what the same
 * step applied after it. */
void sim_checker_restored(struct sim_checker *checker, uint32_t node,
                          sim_tip tip, uint64_t state_hash);

/* The clients' history of `n_operations` was judged: `text` is NULL if it is
 * linearizable, else what cannot be ordered, without a full stop. */
void sim_checker_history(struct sim_checker *checker, uint64_t n_operations,
                         const char *text);

/* A message of `node` leaves for `to`. */
void sim_checker_send(struct sim_checker *checker, uint32_t node, uint32_t to,
                      const struct sim_message *message);

/* The same of a message that may have waited for a write: `term` is the one in
 * which its sender was when it gave it out. */
void sim_checker_send_given(struct sim_checker *checker, uint32_t node,
                            uint32_t to, const struct sim_message *message,
                            uint64_t term);

void sim_checker_crash(struct sim_checker *checker, uint32_t node);

/* The node stores its own data, and has been told that a write failed. Until it
 * crashes, it may take back the end of its log, unless it has acknowledged that
 * in a readable message, or no majority is left with what is committed. */
void sim_checker_disk_failed(struct sim_checker *checker, uint32_t node);

/* The node may have given this vote, which it does not show. The vote counts
 * for its candidate. It counts against the node only if the candidate needs it
 * to win. */
void sim_checker_unshown_vote(struct sim_checker *checker, uint32_t node,
                              struct sim_hard_state vote);

/* A node that hides its role has said, at that time, that it leads the term. */
void sim_checker_claim(struct sim_checker *checker, uint32_t id, uint64_t term,
                       uint64_t time_us);

/* A wait for progress ended: `reached`, or with `missing` saying what was not
 * ("no leader", "node 3 applied 17 of 20"). */
void sim_checker_progress(struct sim_checker *checker, bool reached,
                          const char *missing);

/* The first violation, or NULL. Owned by the checker. */
const struct sim_violation *
sim_checker_violation(const struct sim_checker *checker);

/* How many times a property was really evaluated so far: a comparison that
 * could have failed was made. */
uint64_t sim_checker_evaluated(const struct sim_checker *checker,
                               enum sim_property property);

/* How many of the things that sim_property_unit() names were compared. Unlike
 * the evaluations, a leader counts once and not in each of its steps. */
uint64_t sim_checker_compared(const struct sim_checker *checker,
                              enum sim_property property);

/* Entries 1 to this index are known to be committed, by any node at any time.
 */
uint64_t sim_checker_committed(const struct sim_checker *checker);

/* --- the past: see sim/engine/world/reclaim.c ----------------------------- */

/* The highest index, at most `index`, below which no check will look any more
 * at single entries, as long as no server goes back behind what is durable, and
 * those in `gone` never start again; 0 if there is none above what was let go
 * before. What lies up to it is committed, and was applied. */
uint64_t sim_checker_bound(const struct sim_checker *checker, uint64_t index,
                           const struct sim_set *gone);

/* The committed entry at an index that was not let go. */
sim_tip sim_checker_committed_tip(const struct sim_checker *checker,
                                  uint64_t index);

/* Adds the logs that the checker will ask about: those that servers go on from
 * to `live`, others to `asked` (see sim_log_tree_reclaim()). */
void sim_checker_tips(const struct sim_checker *checker,
                      const struct sim_set *gone, struct sim_tips *live,
                      struct sim_tips *asked);

/* Configurations of sim_memberships_of() that it holds on to; NULL: none. */
void sim_checker_rulers(const struct sim_checker *checker,
                        const struct sim_configuration *rulers[2]);

/* Lets go what is known of entries below `index`, which is such a bound. A
 * server that applies one of them again breaks State Machine Safety. */
void sim_checker_reclaim(struct sim_checker *checker, uint64_t index,
                         const struct sim_set *gone);

#endif
