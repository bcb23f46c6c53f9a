/* Answers questions about a recorded run, such as which nodes voted or stored
 * an entry. A record is a node's start, crash, step or durable write, or an
 * event. Records and messages are named by their numbers. A query that a rule
 * makes at every step must not walk far: see index.h. */
#ifndef SIM_RECORD_QUERIES_H
#define SIM_RECORD_QUERIES_H

#include "sim/checks/model/log_tree.h"
#include "sim/explain/record/index.h"
#include "sim/explain/record/recorder.h"

/* The kinds of fact about a record that a line of an explanation can state.
 * `entry` and `number` are fields of the fact (sim/explain/why/internal.h). */
enum rec_fact_kind {
    REC_FACT_START, /* The node starts or restarts. */
    REC_FACT_CRASH,
    REC_FACT_ROLE, /* The node's role or term changes. */
    REC_FACT_VOTE, /* The node votes for another node. */
    REC_FACT_LOG, /* Entries such as `entry` are appended, stored or cut off. */
    REC_FACT_COMMIT,     /* The node's commit index rises. */
    REC_FACT_APPLY,      /* The node applies entries to its state machine. */
    REC_FACT_SNAPSHOT,   /* A snapshot is made, received or restored. */
    REC_FACT_READ,       /* A read is asked for. */
    REC_FACT_READ_READY, /* Reads may be answered. */
    REC_FACT_VIOLATION,  /* The step matters only as a violation of Raft. */
    REC_FACT_MESSAGE,    /* Message `number` leaves. */
    REC_FACT_OPERATION,  /* Operation `number` is answered. */
    REC_FACT_EVENT,  /* Something happens outside the nodes, such as a fault. */
    REC_FACT_STATE,  /* The line shows the final state of node `number`. */
    REC_FACT_RESULT, /* The node's service answers operation `number`. */
    REC_FACT_KIND_COUNT
};

static inline const struct rec_record *
sim_rec_get(const struct sim_recorder *rec, uint32_t record)
{
    return &rec->records[record];
}

/* Loops over `record` and the earlier starts, crashes and steps of its node,
 * the latest first. `record` may be REC_NONE. */
#define SIM_REC_FOR_EACH_BACK(at, rec, record)                                 \
    for (uint32_t at = (record); (at) != REC_NONE;                             \
         (at) = sim_rec_get(rec, at)->before)

/* Does the same, but visits only the last record of each *standing*. That is a
 * span of a node's records with one role, term and vote. Each start and each
 * crash begins another. */
#define SIM_REC_FOR_EACH_STANDING(at, rec, record)                             \
    for (uint32_t at = (record); (at) != REC_NONE;                             \
         (at) = sim_rec_get(rec, sim_rec_standing_since(rec, at))->before)

/* Loops over the numbers of the messages that the record sent. */
#define SIM_REC_FOR_EACH_SENT(i, rec, record)                                  \
    for (uint32_t i = sim_rec_sent_from(rec, record);                          \
         (i) < (rec)->n_messages && (rec)->messages[i].made == (record);       \
         (i)++)

/* Returns whether the message carries entries, a heartbeat or a snapshot. */
static inline bool sim_rec_is_replication(const struct sim_message *message)
{
    return message->kind == SIM_MESSAGE_APPEND_REQUEST ||
           message->kind == SIM_MESSAGE_INSTALL_REQUEST;
}

/* Returns whether the message, which may be NULL, is of this kind or
 * unreadable. Such a message can excuse a node, but must not accuse it. */
static inline bool sim_rec_may_be(const struct rec_message *sent,
                                  enum sim_message_kind kind)
{
    return sent != NULL && (sent->message.kind == kind ||
                            sent->message.kind == SIM_MESSAGE_OTHER);
}

/* Returns whether the message answers an append or a snapshot. */
static inline bool
sim_rec_is_follower_response(const struct sim_message *message)
{
    return message->kind == SIM_MESSAGE_APPEND_RESPONSE ||
           message->kind == SIM_MESSAGE_INSTALL_RESPONSE;
}

/* Returns whether a follower says that it has entries or a snapshot. */
static inline bool sim_rec_is_acknowledgement(const struct sim_message *message)
{
    return message->granted && sim_rec_is_follower_response(message);
}

static inline bool sim_rec_has_role(const struct sim_view *view,
                                    enum sim_role role, uint64_t term)
{
    return view->role == role && view->hard_state.term == term;
}

/* Returns whether the log `tip` has an entry with that index and term. */
bool sim_rec_has_entry(const struct sim_recorder *rec, sim_tip tip,
                       struct sim_position position);

/* Returns the node's last START, CRASH or STEP that is not after `record`,
 * which may be any number; or REC_NONE. */
uint32_t sim_rec_at(const struct sim_recorder *rec, uint32_t node,
                    uint32_t record);

/* Returns the first record of the standing of a START, CRASH or STEP. */
uint32_t sim_rec_standing_since(const struct sim_recorder *rec,
                                uint32_t record);

/* Returns the first record in which the node shows `term` or a later one, or
 * REC_NONE. */
uint32_t sim_rec_first_in_term(const struct sim_recorder *rec, uint32_t node,
                               uint64_t term);

/* Returns the node's visible state before `record`; all zero at first. */
struct sim_view sim_rec_view_before(const struct sim_recorder *rec,
                                    uint32_t record);
/* Returns the node's log before `record`; the empty log at first. */
sim_tip sim_rec_tip_before(const struct sim_recorder *rec, uint32_t record);

/* Returns the node's last START or DURABLE record before `record`, which
 * describes its disk; or NULL. */
const struct rec_record *sim_rec_disk(const struct sim_recorder *rec,
                                      uint32_t node, uint32_t record);

/* Returns the node's term after the step. If the run failed because this step
 * saved an older term, returns that one, although another thread's message may
 * make the node show the newer one. */
uint64_t sim_rec_lowest_term(const struct sim_recorder *rec, uint32_t record);

/* Returns whether the node leads its term after the step or before it. A leader
 * may step down in the step that commits its own removal. */
bool sim_rec_leads(const struct sim_recorder *rec, uint32_t record);

/* Returns whether the leader first committed entries that it had, and then
 * appended others in the same step. */
bool sim_rec_commits_first(const struct sim_recorder *rec, uint32_t record);

/* These return the members that the record's node uses after it (_of) or
 * _before it: the latest in its log, or those that it reports if changes count
 * only once committed. NULL means that raftsim cannot decode them. */
const struct sim_configuration *
sim_rec_members_of(const struct sim_recorder *rec, uint32_t record);
const struct sim_configuration *
sim_rec_members_before(const struct sim_recorder *rec, uint32_t record);

/* Returns the log that has the members by which the step counts a majority. */
sim_tip sim_rec_quorum_tip(const struct sim_recorder *rec, uint32_t record);

/* These return the record, not after `record`, in which the node won (election)
 * or began (campaign) the election of `term`; or REC_NONE. */
uint32_t sim_rec_find_election(const struct sim_recorder *rec, uint32_t node,
                               uint64_t term, uint32_t record);
uint32_t sim_rec_find_campaign(const struct sim_recorder *rec, uint32_t node,
                               uint64_t term, uint32_t record);

/* Returns the last record, not after `record`, in which the node voted in
 * memory for the candidate of `term` (SIM_NONE: for any); or REC_NONE. */
uint32_t sim_rec_find_vote(const struct sim_recorder *rec, uint32_t node,
                           uint64_t term, uint32_t candidate, uint32_t record);

/* Returns whether the node adopts a newer term in the step, but keeps its old
 * vote for another node, which has not asked for it again. */
bool sim_rec_keeps_old_vote(const struct sim_recorder *rec, uint32_t record);

/* These return the last record, not after `record`, in which the node's log got
 * `entry` (append) or lost it (deletion); or REC_NONE. */
uint32_t sim_rec_find_append(const struct sim_recorder *rec, uint32_t node,
                             sim_tip entry, uint32_t record);
uint32_t sim_rec_find_deletion(const struct sim_recorder *rec, uint32_t node,
                               sim_tip entry, uint32_t record);

/* Returns whether the node's write of the entry that step `appended` added may
 * have failed by the record `until`. That is so if a write failed in that step
 * and no sync has worked since, or if one failed later and the entry is lost.
 */
bool sim_rec_has_failed_write(const struct sim_recorder *rec, uint32_t appended,
                              sim_tip entry, uint32_t until);

/* Returns the first record in which any log has the entry, or REC_NONE. */
uint32_t sim_rec_first_with(const struct sim_recorder *rec, sim_tip entry);

/* Returns the record, not after `record` and in the same incarnation, in which
 * the node's commit index reached `index`; or REC_NONE. */
uint32_t sim_rec_find_commit(const struct sim_recorder *rec, uint32_t node,
                             uint64_t index, uint32_t record);

/* Returns the index that the node's state machine has reached by `record`, from
 * the entries and snapshots that it was given in this incarnation. */
uint64_t sim_rec_applied(const struct sim_recorder *rec, uint32_t node,
                         uint32_t record);

/* Returns the node's last crash after `from` and before `to`, or REC_NONE. */
uint32_t sim_rec_crash_between(const struct sim_recorder *rec, uint32_t node,
                               uint32_t from, uint32_t to);

/* Returns the message that is the record's input, or NULL. */
const struct rec_message *sim_rec_input(const struct sim_recorder *rec,
                                        uint32_t record);

/* Returns whether the message's link lets nothing pass at that time. */
static inline bool sim_rec_is_cut(const struct sim_recorder *rec,
                                  const struct rec_message *sent,
                                  uint64_t time_us)
{
    const struct sim_epoch *epoch = sim_timeline_at(&rec->timeline, time_us);
    return sim_set_has(&epoch->of[sent->from].blocked, sent->to);
}

/* Returns the latest time at which the record's input message can have reached
 * the machine. It is before the step if the link was cut while the message
 * waited there for a paused or busy node. */
uint64_t sim_rec_arrival_us(const struct sim_recorder *rec, uint32_t record);

/* Returns whether the node's type assumes any of these (SIM_ASSUMES_...). */
bool sim_rec_assumes(const struct sim_recorder *rec, uint32_t node,
                     uint32_t assumptions);

/* Returns whether the message is a heartbeat without a log position. */
bool sim_rec_is_bare_heartbeat(const struct sim_recorder *rec,
                               const struct rec_message *sent);

/* Returns the number of the first message that this record or a later one sent,
 * or `n_messages` if there is none. */
uint32_t sim_rec_sent_from(const struct sim_recorder *rec, uint32_t record);

/* Returns the first message of this kind that the record made, or NULL. */
const struct rec_message *sim_rec_first_sent(const struct sim_recorder *rec,
                                             uint32_t record,
                                             enum sim_message_kind kind);

/* Returns the latest step of `sender` of which the node of `record` has
 * received a message by then, or 0. Nothing that it sends can answer a later
 * one. */
uint32_t sim_rec_newest_from(const struct sim_recorder *rec, uint32_t record,
                             uint32_t sender);

/* Returns the term of the vote that `sent` grants; 0 if it grants none, or is
 * NULL. An undecoded message grants one if its sender voted for `to`. */
uint64_t sim_rec_term_of_vote(const struct sim_recorder *rec,
                              const struct rec_message *sent);

/* Returns the nodes whose votes the node of `record` has received in its term,
 * itself included. `stale`, unless NULL, gets those with only older votes. */
struct sim_set sim_rec_votes(const struct sim_recorder *rec, uint32_t record,
                             struct sim_set *stale);

/* Returns those of the votes that came in a message which raftsim can read. Any
 * other message of a voter only may have carried its vote. That can excuse a
 * candidate, but must not accuse it. */
struct sim_set sim_rec_sure_votes(const struct sim_recorder *rec,
                                  uint32_t record);

/* Returns a step, in the term of `record` and not after it, in which its node
 * got a readable vote again, or REC_NONE. `*first` gets the earlier step. */
uint32_t sim_rec_find_repeated_vote(const struct sim_recorder *rec,
                                    uint32_t record, uint32_t *first);

/* Returns the nodes that have acknowledged `index` to the leader of `record` in
 * its term so far; itself included if its disk holds that entry. */
struct sim_set sim_rec_acknowledged(const struct sim_recorder *rec,
                                    uint32_t record, uint64_t index);

/* Returns the last step in which the leader of `record`, while it led its term,
 * received an older term's acknowledgement of its commit index from `node`; or
 * REC_NONE. */
uint32_t sim_rec_find_old_acknowledgement(const struct sim_recorder *rec,
                                          uint32_t record, uint32_t node);

/* Returns the highest commit index that any node has shown by `record`. */
uint64_t sim_rec_highest_commit(const struct sim_recorder *rec,
                                uint32_t record);

/* Returns whether any node has shown by `record` that the latest configuration
 * in `log` is committed. */
bool sim_rec_are_members_committed(const struct sim_recorder *rec,
                                   uint32_t record, sim_tip log);

/* Returns whether `set` is enough for the leader of `record` to confirm a read
 * or to go on leading: a majority of its members, or half of them if it
 * declares that and they are committed. It is true if they are unreadable. */
bool sim_rec_is_quorum(const struct sim_recorder *rec, uint32_t record,
                       const struct sim_set *set);

/* Returns the last step since which the leader of `record` has heard from a
 * majority, or else its election. `heard` gets the nodes that it has heard from
 * after that step, itself included. */
uint32_t sim_rec_last_majority(const struct sim_recorder *rec, uint32_t record,
                               struct sim_set *heard);

/* These return the last committed entry in the node's memory after the record:
 * as a tip (commit_tip), or as its index and term (last_committed). */
sim_tip sim_rec_commit_tip(const struct sim_recorder *rec, uint32_t record);
struct sim_position sim_rec_last_committed(const struct sim_recorder *rec,
                                           uint32_t record);

/* Returns the position of the last change of the members in the log `tip`. */
static inline struct sim_position
sim_rec_change_in(const struct sim_recorder *rec, sim_tip tip)
{
    return sim_log_tree_position(rec->tree,
                                 sim_log_tree_configuration(rec->tree, tip));
}

/* Returns the members in the log `tip`, or NULL if they are unreadable. */
const struct sim_configuration *sim_rec_members(const struct sim_recorder *rec,
                                                sim_tip tip);

/* Returns the record that requested the `nth` of the reads that became ready in
 * `record`; or REC_NONE. */
uint32_t sim_rec_find_read(const struct sim_recorder *rec, uint32_t record,
                           size_t nth);

/* Returns the node of record `to`, and the nodes whose responses it got after
 * record `from` to messages that it sent in `from` or later. `unmatched` gets
 * the other nodes that may have responded: they sent it any message after they
 * had received one of those. */
struct sim_set sim_rec_heard_from(const struct sim_recorder *rec, uint32_t from,
                                  uint32_t to, struct sim_set *unmatched);

/* Returns the number of records before that time. */
uint32_t sim_rec_count_before(const struct sim_recorder *rec, uint64_t time_us);

/* Returns the last record before `end` in which a leader appended a change of
 * the members, or REC_NONE. */
uint32_t sim_rec_last_change(const struct sim_recorder *rec, uint32_t end);

#endif
