/* The state of the checker, which tests Raft's safety properties after each
 * step of a node, and the calls between its files. checker.c has the interface,
 * and reclaim.c frees the records that no check needs any more.
 *
 * A sim_tip is an entry in the tree of all logs, and so the log that ends
 * there; SIM_ROOT is the empty log. A node "shows" what it reports of its
 * state. An exemption relaxes a check. A function that checks returns false
 * after it has recorded a violation. */
#ifndef SIM_CHECKER_INTERNAL_H
#define SIM_CHECKER_INTERNAL_H

#include "sim/base/text.h"
#include "sim/base/window.h"
#include "sim/checks/model/phrases.h"
#include "sim/checks/safety/checks.h"
#include "sim/checks/safety/survivable.h"
#include "sim/engine/node/traits.h"

/* What the checker knows of one node. */
struct checker_node {
    bool alive; /* It has started, and has not crashed since. */
    struct sim_node_exemptions exempt; /* Checks relaxed for this node. */
    /* Whether it led `term` when last seen, and its election is recorded. */
    bool leads;
    sim_tip tip;    /* Its log in memory as last seen, unless it is down. */
    sim_tip before; /* `tip` before this step. */
    struct sim_position last;       /* The end of `tip`. */
    sim_tip configuration;          /* The last configuration entry in `tip`. */
    struct sim_position configured; /* The position of that entry. */
    bool knows_start;        /* It has shown the cluster's initial members. */
    uint64_t term;           /* Its term in memory. */
    uint64_t term_before;    /* `term` before this step. */
    uint64_t first_term;     /* The term in which this incarnation began. */
    uint64_t commit_index;   /* As last checked. */
    uint64_t shown_commit;   /* The commit index shown in the current step. */
    uint64_t applied;        /* Last index that it applied or restored. */
    uint64_t applied_before; /* `applied` before it last applied entries. */
    uint64_t snapshot;       /* The last index in its latest snapshot. */
    sim_tip durable;         /* The log on its disk. */
    sim_tip lost; /* `durable` before a loss of durable writes, or SIM_ROOT. */
    bool emptied; /* Its disk's last loss of data left no log and no term. */
    bool has_lost_log;     /* Its disk last lost entries by a restart. */
    uint64_t sent_index;   /* The end of its log when it last sent a message. */
    bool knew_start;       /* `knows_start` at its last boot. */
    uint64_t had_snapshot; /* `snapshot` at its last boot. */
    struct sim_hard_state hard_state; /* The term and vote on its disk. */
    uint64_t highest_term; /* The highest term that `hard_state` has had. */
    /* The last vote that was durable or acted upon, and so cannot be taken
     * back. A vote that was only in memory and was lost does not count. */
    struct sim_hard_state vote;
    /* The first vote of the last term with one, even if only in memory. */
    struct sim_hard_state first_vote;
    /* The node that `vote` last named in an older term, or SIM_NONE. */
    uint32_t earlier_vote;
    /* Whether `vote` may never have been cast: it is only inferred, or may be
     * `earlier_vote` carried into a new term. Acting on it clears this. */
    bool is_vote_unproven;
    uint64_t votes_term;      /* The last term in which nodes voted for it. */
    struct sim_set votes;     /* The nodes that did so in `votes_term`. */
    struct sim_set withdrawn; /* These voters restarted without that vote. */
    /* The term and vote that a program with its own storage must recover. */
    struct sim_hard_state promised;
    sim_tip promised_log; /* The log that it must recover. */
    uint64_t asked_term;  /* Term of this incarnation's last vote request. */
    struct sim_position asked_with; /* The last log entry in that request. */
};

/* A term's leader is kept until no server can be in that term any more. */
struct checker_election {
    uint64_t term;
    uint64_t time_us;    /* When it was first seen leading. */
    uint32_t node;       /* The leader. */
    sim_tip elected_tip; /* Its log when it was elected. */
    sim_tip tip;         /* Its log when it was last seen leading `term`. */
};

/* A client's session, in which each command must take effect only once. */
struct checker_session {
    uint64_t id;      /* The index of the entry that opened it. */
    uint64_t evicted; /* The session that was evicted to make room, or 0. */
    uint64_t latest;  /* Highest sequence number applied in it, or 0. */
    bool open;
};

struct checker_commit {
    /* The lowest term in which a node had the entry committed. It never
     * decreases along the log, because a commit covers all earlier entries. */
    uint64_t term;
    sim_tip tip;   /* The committed entry. */
    uint32_t node; /* The first node that had it committed in `term`. */
    /* Whether the command is new in its session; set up to index n_applied. */
    enum sim_verdict_of_session verdict;
    /* The first node whose state after the entry was seen; up to n_states. */
    uint32_t state_node;
    uint64_t state; /* A hash of that state machine's state. */
};

/* A leader accepted a client's request for a position that no log has yet. */
struct checker_acceptance {
    struct sim_position position;
    uint32_t node;
    uint64_t digest; /* Hash of what the client sent. */
};

/* A command that a program accepted without naming an index. It may be logged
 * anywhere, and repeatedly, because of retries. */
struct checker_unindexed {
    uint64_t tag, digest; /* The request's id, and a hash of its bytes. */
};

/* A change of the members that a node was asked for while it led `term`. */
struct checker_change {
    uint64_t term; /* 0 until there is a request. */
    struct sim_configuration members;
};

/* The changes that a node was asked for. A leader may postpone some and make
 * any of them later; `postponed` has those of the latest term, each once. */
struct checker_changes {
    struct checker_change accepted; /* The last one that the node accepted. */
    struct checker_change *postponed;
    size_t n_postponed, capacity;
};

/* The configurations whose quorums may commit an entry: the latest in the
 * node's log (`after`), or the one in force at the entry (`before`, or NULL).
 * Both are safe, because a candidate with a later one has the entry too. */
struct checker_ruling {
    const struct sim_configuration *after;
    const struct sim_configuration *before;
    /* Half of this configuration's voters are enough too. It may be NULL. */
    const struct sim_configuration *half;
    struct sim_set holders; /* The disks that had the entry at its commit. */
};

/* What a disk lost, although it had reported it as durable. */
struct checker_loss {
    uint32_t node;
    uint64_t time_us;             /* When the disk lost it. */
    uint64_t first, last;         /* The lost indexes, unless first > last. */
    struct sim_hard_state before; /* The lost term and vote, or term 0. */
};

struct sim_checker {
    struct sim_log_tree *tree;           /* All logs of the run. */
    struct sim_memberships *memberships; /* Its decoded configurations. */
    uint32_t n_nodes;
    bool sees_all_requests;   /* The checker is shown each client request. */
    bool shows_position;      /* Nodes show their configuration's entry. */
    bool shows_members;       /* Nodes show their configuration's members. */
    struct sim_traits traits; /* What the nodes' type shows and hides. */
    struct sim_type_exemptions exempt; /* Checks relaxed for all nodes. */
    uint64_t n_recoveries;      /* Boots of nodes that had a `promised` term. */
    struct checker_node *nodes; /* Indexed by id; [SIM_NONE] is unused. */
    struct sim_set witnesses;   /* Nodes ever allowed to omit payloads. */

    struct checker_election *elections; /* Terms rise, and do not repeat. */
    size_t n_elections;
    size_t elections_capacity;

    /* A struct checker_commit for each committed index. Records below
     * `committed.first` are freed ("gone"); that first entry is then the base
     * of the log tree, and every log contains it. */
    struct sim_window committed;
    uint64_t n_committed;       /* The highest committed index. */
    struct checker_commit root; /* The record of index 0: the empty log. */
    /* The term of committed[1], also once that is freed. No server can be in a
     * lower term then. */
    uint64_t first_term;
    struct checker_ruling ruling; /* The quorums of the highest commit. */

    uint64_t n_applied; /* The highest index that any node has applied. */
    uint64_t n_states;  /* The highest index whose state is known. */
    /* The opened sessions are sorted by id. Long-closed ones may be gone. */
    struct checker_session *sessions;
    size_t n_sessions;
    size_t sessions_capacity;

    const struct sim_input *request; /* This step's input; NULL if unknown. */
    bool accepts; /* The step accepts a client's request as entry `accepted`. */
    struct sim_position accepted;           /* Valid if `accepts`. */
    struct checker_acceptance *acceptances; /* Sorted by position. */
    size_t n_acceptances;
    size_t acceptances_capacity;
    struct checker_unindexed *unindexed; /* Oldest first. */
    size_t n_unindexed, unindexed_capacity;
    struct checker_changes *changes; /* Indexed by node. */

    uint32_t n_judged; /* The first sim_tip not yet checked for Log Matching. */

    uint64_t step; /* The number of the current step, at `time_us`. */
    uint64_t time_us;
    bool hidden[SIM_PROPERTY_COUNT]; /* Nodes show too little to check it. */
    uint64_t evaluated[SIM_PROPERTY_COUNT]; /* Comparisons, by property. */
    /* These are a part of the comparisons: see sim_checker_compared(). */
    uint64_t n_leaders_compared, n_entries_compared;
    struct sim_set lossy_nodes; /* Nodes whose disks lost durable writes. */
    struct checker_loss loss;   /* The latest such loss. */
    bool violated;      /* A check has failed; `violation` describes it. */
    const char *failed; /* If `violated`, the identifier of the check. */
    struct sim_violation violation;
    struct sim_evidence evidence; /* Filled by a check before it reports. */
    struct sim_continuation continuation;
    enum sim_message_kind message; /* What is being sent or handled. */
    struct sim_survived survived;
};

/* Returns whether the record of `index` was freed. That of index 0 never is. */
static inline bool checker__is_gone(const struct sim_checker *checker,
                                    uint64_t index)
{
    return index < checker->committed.first && index > 0;
}

/* Returns `index`, or `committed.first` if its record was freed. A log that has
 * the committed entry there has all committed entries before it. */
static inline uint64_t checker__kept_index(const struct sim_checker *checker,
                                           uint64_t index)
{
    return checker__is_gone(checker, index) ? checker->committed.first : index;
}

/* Returns the committed entry at `index`, which is above 0 and not gone. It is
 * valid until the next commit. */
static inline struct checker_commit *
checker__record(const struct sim_checker *checker, uint64_t index)
{
    return sim_window_at(&checker->committed, index,
                         sizeof(struct checker_commit));
}

/* Returns what checker__record() does, or the empty log's record for 0. */
static inline const struct checker_commit *
checker__committed(const struct sim_checker *checker, uint64_t index)
{
    return index == 0 ? &checker->root : checker__record(checker, index);
}

static inline bool checker__is_same(struct sim_position a,
                                    struct sim_position b)
{
    return a.index == b.index && a.term == b.term;
}

/* Counts an evaluation of the property, which is a comparison that may fail. */
static inline void checker__count(struct sim_checker *checker,
                                  enum sim_property property)
{
    checker->evaluated[property]++;
}

/* --- leader.c: elections, and the logs of leaders ------------------------- */

/* Checks the election of node `id`, which leads `term`, and that it has only
 * appended to its log, which now ends at `tip`. */
bool checker__leader(struct sim_checker *checker, uint32_t id, uint64_t term,
                     sim_tip tip);

/* Adds the entries of `term` in the log `tip` to the election record of node
 * `id`, which no longer leads. A node that waits for its writes may show its
 * last entries and the end of its leadership in one step. */
void checker__led_until(struct sim_checker *checker, uint32_t id, uint64_t term,
                        sim_tip tip);

/* Returns the nodes that voted for node `id` in `term`, or may have. */
struct sim_set checker__votes(const struct sim_checker *checker, uint32_t id,
                              uint64_t term);

/* Returns whether the node may have won `term` and been deposed within one
 * step, so that it never showed that it led. */
bool checker__may_have_led(const struct sim_checker *checker, uint32_t id,
                           uint64_t term);

/* Returns the election of `term`, valid until the next one, or NULL if none. */
struct checker_election *checker__election(const struct sim_checker *checker,
                                           uint64_t term);

/* Returns whether the log `tip` ends with an entry of a later term than `term`.
 * A bootstrap may leave entries of term 1 before any node is in a term, so
 * those count only if a leader has made them. */
bool checker__is_behind_log(const struct sim_checker *checker, sim_tip tip,
                            uint64_t term);

/* Returns the highest index that was committed in a term below `term`, or 0. If
 * that entry is gone, returns the last index that is gone. */
uint64_t checker__committed_before(const struct sim_checker *checker,
                                   uint64_t term);

/* --- recovery.c: what programs must recover after a crash ----------------- */

/* Returns whether the candidate of `vote` was elected in that term, and had no
 * majority without node `id`. */
bool checker__is_vote_needed(const struct sim_checker *checker, uint32_t id,
                             struct sim_hard_state vote);

/* Note that node `id` must keep this term and vote (or SIM_NONE), or its log up
 * to `entry`, across a crash, because other nodes rely on them. */
void checker__promise(struct sim_checker *checker, uint32_t id, uint64_t term,
                      uint32_t vote);
void checker__promise_log(struct sim_checker *checker, uint32_t id,
                          sim_tip entry);

/* Notes that the node need not keep entries that its new log `tip` lacks. */
void checker__release_log(struct sim_checker *checker, uint32_t id,
                          sim_tip tip);

/* --- log.c: Log Matching -------------------------------------------------- */

/* Checks `tip`, the new log in the memory of node `id`, which shows `view`. */
bool checker__log(struct sim_checker *checker, uint32_t id, sim_tip tip,
                  const struct sim_view *view);

/* Checks that `last`, the log end that node `id` shows, is the last entry it
 * wrote, or a later one of a term that it led, which it has yet to write. */
bool checker__last(struct sim_checker *checker, uint32_t id,
                   struct sim_position last);

/* --- members.c: configurations and their changes -------------------------- */

/* Does the work of checker__configuration() when something has changed.
 * `latest` is the last configuration entry in the node's log. */
SIM_RARE bool checker__members(struct sim_checker *checker, uint32_t id,
                               sim_tip latest, struct sim_position shown,
                               const struct sim_configuration *members);

/* Checks that node `id` uses the right configuration: the entry at `shown`,
 * with `members` unless that is NULL. After true, the configuration in its log
 * can be read. */
static inline bool
checker__configuration(struct sim_checker *checker, uint32_t id,
                       struct sim_position shown,
                       const struct sim_configuration *members)
{
    const struct checker_node *node = &checker->nodes[id];
    sim_tip latest = sim_log_tree_configuration(checker->tree, node->tip);
    return (latest == node->configuration && members == NULL &&
            checker__is_same(shown, node->configured)) ||
           checker__members(checker, id, latest, shown, members);
}

/* An iterator over the configurations that were in force in the log `tip` while
 * it ended between the indexes `from` and `to`. The latest comes first. */
struct checker_span {
    sim_tip entry; /* The next configuration entry, or SIM_NO_TIP. */
    uint64_t from; /* The lowest log index of interest. */
};

struct checker_span checker__span(const struct sim_checker *checker,
                                  sim_tip tip, uint64_t from, uint64_t to);

/* Takes the next configuration of the span, or returns false after the last.
 * `*members` is NULL if it cannot be read. */
bool checker__next(struct sim_checker *checker, struct checker_span *span,
                   const struct sim_configuration **members);

/* Returns the configurations that node `id` may use with the log `tip`: the
 * latest one. If they take effect only once committed, returns the one that it
 * has applied and the later ones up to `commit_index`. */
struct checker_span checker__in_force(const struct sim_checker *checker,
                                      uint32_t id, sim_tip tip,
                                      uint64_t commit_index);

/* Returns whether `members` are those in force in the log `tip`, or are empty
 * because node `id` cannot know them yet. */
bool checker__knows(const struct sim_checker *checker, uint32_t id, sim_tip tip,
                    const struct sim_configuration *members);

/* Checks the configurations that node `id`, leader of `term`, appended in this
 * step. `commit_index` is the one after the step. */
bool checker__changes(struct sim_checker *checker, uint32_t id, uint64_t term,
                      uint64_t commit_index);

/* --- commit.c: commits, and leaders that lack them ------------------------ */

/* Checks the commit index of node `id` in `term`, after the index or the log up
 * to it has changed. */
bool checker__commit(struct sim_checker *checker, uint32_t id, uint64_t term,
                     uint64_t index);

/* Returns whether the committed entry at `index` is known and is `tip`. */
bool checker__is_committed(const struct sim_checker *checker, uint64_t index,
                           sim_tip tip);

/* --- quorum.c: the disks that hold what is committed ---------------------- */

/* Checks the quorum of `entry`, which node `id` is the first to commit. Stores
 * the configurations that decided it in `*ruling`. */
bool checker__quorum(struct sim_checker *checker, uint32_t id, sim_tip entry,
                     struct checker_ruling *ruling);

/* Returns whether `entry` is on the disks of a quorum of the configuration in
 * force at it, and reports nothing. Node `id` counts as having it. */
bool checker__on_disks(struct sim_checker *checker, uint32_t id, sim_tip entry);

/* Checks `durable`, the new log on the disk of node `id`. */
bool checker__store(struct sim_checker *checker, uint32_t id, sim_tip durable);

/* --- apply.c: State Machine Safety ---------------------------------------- */

/* Checks what node `id` gives to its state machine in a step. */
bool checker__outputs(struct sim_checker *checker, uint32_t id,
                      const struct sim_outputs *outputs);

/* --- sessions.c: Exactly Once in clients' sessions ------------------------ */

/* Checks the session of `entry`, the committed one at `index`, which node `id`
 * applies. The index is at most one above all that were applied before. */
bool checker__session(struct sim_checker *checker, uint32_t id, uint64_t index,
                      const struct sim_entry *entry);

/* --- requests.c: what was requested, and what the logs take --------------- */

/* Notes the request of a new step, and whether the node accepted it. */
void checker__take_request(struct sim_checker *checker,
                           const struct sim_observation *seen);

/* Checks that a client requested the new entry `tip` in the log of node `id`,
 * if it is a command or a session. */
bool checker__is_requested(struct sim_checker *checker, uint32_t id,
                           sim_tip tip);

/* Checks that the request that node `id` accepted in this step is in its log as
 * it was sent. If it is not written yet, it is checked when it is. */
bool checker__accepts(struct sim_checker *checker, uint32_t id);

/* Forgets the acceptances below `index`, which no check needs any more. */
void checker__forget_acceptances(struct sim_checker *checker, uint64_t index);

/* Checks that the change of members from `before` to `next` was requested. Node
 * `id`, leader of `term`, makes it with `entry`. */
bool checker__is_asked(struct sim_checker *checker, uint32_t id, uint64_t term,
                       sim_tip entry, const struct sim_configuration *before,
                       const struct sim_configuration *next);

/* --- snapshot.c: what snapshots cover and hold ---------------------------- */

/* Checks the snapshot at `shown`, with which node `id` begins an incarnation.
 * Its log is known already. */
bool checker__first_snapshot(struct sim_checker *checker, uint32_t id,
                             struct sim_position shown);

/* Checks that node `id` may load its state from a snapshot at `position`. */
bool checker__restore(struct sim_checker *checker, uint32_t id,
                      struct sim_position position);

/* --- disk.c: terms and votes, on disks and in messages -------------------- */

/* Keeps `vote` as the node's `first_vote` if it is the first of a new term. */
static inline void checker__note_cast(struct checker_node *node,
                                      struct sim_hard_state vote)
{
    if (vote.term > node->first_vote.term && vote.vote != SIM_NONE) {
        node->first_vote = vote;
    }
}

/* Checks the term that node `id` shows. */
bool checker__term(struct sim_checker *checker, uint32_t id, uint64_t term);

/* Checks the new hard state on the disk of node `id`. */
bool checker__disk(struct sim_checker *checker, uint32_t id,
                   struct sim_hard_state hard_state);

/* Returns whether the node is a voter by the log `tip`, or may be one. Only
 * then does it vote for itself when it campaigns (dissertation, 4.2.2). */
bool checker__is_voter(struct sim_checker *checker, uint32_t id, sim_tip tip);

/* Checks that a vote of node `id` for `candidate` in `term`, which others now
 * see, is durable and its only one. `made_in_term` is the node's term when it
 * cast it. `verb` follows the node's name in the report, such as "leads". */
bool checker__voted(struct sim_checker *checker, uint32_t id, uint64_t term,
                    uint32_t candidate, uint64_t made_in_term,
                    const char *verb);

/* Checks that what a message from `id` to `to` promises is durable.
 * `made_in_term` is the sender's term when it made the message. */
bool checker__message(struct sim_checker *checker, uint32_t id, uint32_t to,
                      const struct sim_message *message, uint64_t made_in_term);

/* --- losses.c: disks that lose durable writes ----------------------------- */

/* Begins a violation's text with the durable writes that disks lost, if any. */
void checker__add_losses(const struct sim_checker *checker,
                         struct sim_text *text);

/* --- properties.c: the table of properties -------------------------------- */

/* Runs the per-step check of each property that the step `seen` concerns. */
void checker__step_properties(struct sim_checker *checker,
                              const struct sim_observation *seen);

/* --- report.c: the texts of violations ------------------------------------ */

/* Records a violation of the check with the identifier `check`, a literal.
 * Returns its text for the caller to complete; it has the property's title and
 * the time. `a` and `b` are the nodes that it is about, or SIM_NONE. */
SIM_RARE struct sim_text checker__fail(struct sim_checker *checker,
                                       enum sim_property property,
                                       const char *check, uint32_t a,
                                       uint32_t b);

/* Records a violation of a row of checks.def, with its text, and returns false.
 * If the run goes on after that check, it only notes it, and returns true. */
SIM_RARE bool checker__violate(struct sim_checker *checker,
                               enum sim_check check, uint32_t a, uint32_t b,
                               const char *format, ...)
    __attribute__((format(printf, 5, 6)));

/* Add to the evidence, as sim_show_tip() and sim_show_entry_at() do. */
#define SHOW_TIP(checker, label, tip)                                          \
    sim_show_tip(&(checker)->evidence, label, (checker)->tree, tip)
#define SHOW_ENTRY_AT(checker, label, tip, index)                              \
    sim_show_entry_at(&(checker)->evidence, label, (checker)->tree, tip, index)

/* Returns "entry 8 of term 3", "no entry" for the root, or "an entry that is no
 * longer known" for SIM_NO_TIP, which stands for a freed entry. */
struct sim_phrase checker__entry(const struct sim_checker *checker,
                                 sim_tip tip);

/* Returns how the log `tip` ends: "ends with entry 8 of term 3", "is empty". */
struct sim_phrase checker__end(const struct sim_checker *checker, sim_tip tip);

/* Returns the first index at which two logs differ. Use it only for reports. */
uint64_t checker__fork(const struct sim_checker *checker, sim_tip a, sim_tip b);

/* Returns "term 4 and a vote for node 2" or "term 4 and no vote". */
struct sim_phrase checker__hard_state(struct sim_hard_state hard_state);

/* Returns whether two configurations differ at most in their priorities. */
bool checker__same_nodes(const struct sim_configuration *a,
                         const struct sim_configuration *b);

#endif
