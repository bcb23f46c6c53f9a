/* Traits say what a node hides from the simulator, and what it is excused from.
 *
 * The world, the checks and the rules ask this record, and never whether a node
 * is a program. All fields are false for the strictest case: a pure state
 * machine that shows everything, such as raft/. Each excuse names the history
 * that needs it.
 */
#ifndef SIM_TRAITS_H
#define SIM_TRAITS_H

#include "sim/node.h"

/* Text and JSON use these words for a node that hides its state. Code asks for
 * the trait that it needs, and not whether a node is such a one. */
#define SIM_OPAQUE_NOUN "black box"
#define SIM_OPAQUE_KEY "black_box"

struct sim_traits {
    /* --- excuses --- */

    /* It takes several inputs before it shows their effects, so a message may
     * leave in a later term than its own. It grants a vote in term 2 while a
     * write is under way, hears of term 3, and only then sends the vote. */
    bool batches_events;
    /* It batches events because its threads run in any order. A step may then
     * finish an earlier request, and a vote may never be shown: it votes in
     * term 2 and goes on to term 3 within one step. */
    bool has_threads;
    /* It may accept a request at index 0, which means that it does not know the
     * position yet, and may reject that request in a later step. */
    bool answers_later;
    /* It may append entries of its own at any time, and need not show that they
     * are committed. Its log then never comes to rest. */
    bool appends_own_entries;
    /* It may keep entries without a command from its state machine. After an
     * election, its last applied index then stays below its commit index. */
    bool skips_empty_entries;
    /* It keeps its own data on the simulated disk, and its writes only show
     * what is in its memory. It is held to what it has promised, when it starts
     * again. It may ask for votes before it has stored its own. */
    bool owns_storage;
    /* The variable that it shows as its vote may be left over from an older
     * term. It votes for node 3 in term 1, still shows node 3 in term 2, and
     * then votes for node 2. A vote for the same node as before counts as given
     * only if a message or an election proves it. */
    bool carries_votes;
    /* It does not show its vote, so a leader may have votes that were not seen.
     * Votes are concluded from messages, where these can be read. */
    bool hides_vote;
    /* It does not show its log. The entries that it applies stand in for it, so
     * a leader may seem to lack what is committed. */
    bool hides_log;
    /* It shows neither what it commits nor what it applies, and so hides its
     * vote, its log and its messages too. It is held to the results of its
     * service: a write that is answered with OK stands in for a commit. */
    bool hides_commits;
    /* It hides its role and its term as well as its commits, so no node ever
     * seems to lead. Faults aim at a leader that is guessed. */
    bool hides_role;
    /* Although it hides its role, it says when it leads, perhaps late. Faults
     * then aim at the node that has said so. */
    bool claims_lead;
    /* It also says in which term, and Election Safety is checked by that. */
    bool claims_term;

    /* --- how the world treats it --- */

    /* The simulator stores what it shows, so it cannot forget to. */
    bool borrows_storage;
    /* Its data is in files, which /disk/loses_unsynced applies to. */
    bool has_files;
    /* It makes system calls, and has a time of day (sim/kernel/kernel.h). */
    bool makes_calls;
    /* Each of its incarnations begins without files. */
    bool has_scratch_files;
    /* The simulator cannot read any of its messages. */
    bool hides_messages;
    /* Its snapshots are in a format that the simulator cannot read. */
    bool hides_images;
    /* It changes members, but has no learners. A new voter joins at once, and a
     * node that would begin as a learner begins as a non-member. */
    bool lacks_learners;
    /* It cannot be started from the logs of /initial. */
    bool refuses_initial_logs;
    /* It may name any log of the run as its own, so none can be freed. */
    bool needs_old_logs;
    /* Its Raft, and not an adapter, decides in which order entries are applied.
     * A wrong order is then a violation, and not a violation of the contract.
     */
    bool chooses_apply_order;
    /* Clients ignore the leader that it names once it has been removed. */
    bool has_stale_hints;
    /* Its own service answers the clients' writes. That has no sessions, so a
     * write that is sent twice may take effect twice. */
    bool serves_writes;
    /* That service also answers their reads, of whichever kind. */
    bool serves_reads;
    /* It can also append to a key, and delete one. */
    bool serves_appends, serves_deletes;
    /* Its reads may return any value that the key has had. */
    bool has_stale_reads;
    /* Its outputs are read from lines of text, which can be compared. */
    bool has_text_outputs;
    /* This is the sum of its own shortest and longest election timeouts. It is
     * 0 if the node has none, and obeys the scenario. */
    uint64_t timeouts_us;
};

/* Returns the traits of a type, whose table may be of an earlier release. NULL
 * stands for a node of which nothing is known. */
struct sim_traits sim_traits_of(const struct sim_node_type *type);

#endif
