/* Questions about the records: which nodes voted, which stored an entry.
 * Records and messages are named by their numbers. */
#ifndef SIM_RECORD_QUERIES_H
#define SIM_RECORD_QUERIES_H

#include "sim/record/recorder.h"

/* What a record is in a story: one side of a step, or what it stands for. */
enum rec_aspect {
    REC_OF_START,
    REC_OF_CRASH,
    REC_OF_ROLE, /* a candidate, a leader, none any more; a term */
    REC_OF_VOTE, /* for another */
    REC_OF_LOG,  /* entries appended, stored, cut off; `entry` is the one it is
                    about */
    REC_OF_COMMIT,
    REC_OF_APPLY,
    REC_OF_SNAPSHOT,  /* made, sent by another, or taken over */
    REC_OF_QUESTION,  /* a read is asked for */
    REC_OF_ANSWER,    /* reads may be answered */
    REC_OF_BREACH,    /* nothing but that */
    REC_OF_MESSAGE,   /* `number`: a message leaves */
    REC_OF_OPERATION, /* `number`: of the history, answered */
    REC_OF_EVENT,
    REC_OF_STATE, /* `number`: what a node is at the end */
    REC_ASPECT_COUNT
};

static inline const struct rec_record *
sim_rec_get(const struct sim_recorder *rec, uint32_t record)
{
    return &rec->records[record];
}

/* Whether a follower says that it has entries or a snapshot. */
static inline bool sim_rec_is_acknowledgement(const struct sim_message *message)
{
    return message->granted && (message->kind == SIM_MESSAGE_APPEND_RESPONSE ||
                                message->kind == SIM_MESSAGE_INSTALL_RESPONSE);
}

static inline bool sim_rec_has_role(const struct sim_view *view,
                                    enum sim_role role, uint64_t term)
{
    return view->role == role && view->hard_state.term == term;
}

/* Whether the log `tip` has an entry with that index and term. */
bool sim_rec_has_entry(const struct sim_recorder *rec, sim_tip tip,
                       struct sim_position place);

/* The last START, CRASH or STEP of the node that is not after `record`, which
 * may be any; REC_NONE. */
uint32_t sim_rec_at(const struct sim_recorder *rec, uint32_t node,
                    uint32_t record);

/* The node's view and log before `record`; all zero, and the root, before its
 * first. */
struct sim_view sim_rec_view_before(const struct sim_recorder *rec,
                                    uint32_t record);
sim_tip sim_rec_tip_before(const struct sim_recorder *rec, uint32_t record);

/* What the disk of the node holds when `record` is the next to come. */
const struct rec_record *sim_rec_disk(const struct sim_recorder *rec,
                                      uint32_t node, uint32_t record);

/* Whether the node leads its term in the step: after it, or before it, as one
 * that steps down when it has committed its own removal. */
bool sim_rec_leads(const struct sim_recorder *rec, uint32_t record);

/* Whether the leader committed in the step what it had, and then appended
 * something; not the other way round. */
bool sim_rec_commits_first(const struct sim_recorder *rec, uint32_t record);

/* The members that the node goes by after the record, and before it: by the
 * latest configuration in its log, or by the one that it shows if it changes
 * them at the commit. NULL: nobody can read them. */
const struct sim_configuration *
sim_rec_members_of(const struct sim_recorder *rec, uint32_t record);
const struct sim_configuration *
sim_rec_members_before(const struct sim_recorder *rec, uint32_t record);

/* The log by whose members the leader counts what it commits in the record. */
sim_tip sim_rec_ruling_tip(const struct sim_recorder *rec, uint32_t record);

/* Where the node, not after `record`, became leader of `term`, or a candidate
 * of it; REC_NONE. */
uint32_t sim_rec_led(const struct sim_recorder *rec, uint32_t node,
                     uint64_t term, uint32_t record);
uint32_t sim_rec_campaigned(const struct sim_recorder *rec, uint32_t node,
                            uint64_t term, uint32_t record);

/* Where the node, not after `record`, gave its vote of `term` to the candidate
 * last, in its memory; REC_NONE. With SIM_NONE: to anybody. */
uint32_t sim_rec_voted(const struct sim_recorder *rec, uint32_t node,
                       uint64_t term, uint32_t candidate, uint32_t record);

/* Whether the node adopts a newer term in the step, and keeps the vote for
 * another one of the term before, which did not request it again. */
bool sim_rec_keeps_old_vote(const struct sim_recorder *rec, uint32_t record);

/* Where the log of the node, not after `record`, last came to have `entry`, and
 * where it last lost it; REC_NONE: that never was. */
uint32_t sim_rec_got(const struct sim_recorder *rec, uint32_t node,
                     sim_tip entry, uint32_t record);
uint32_t sim_rec_lost(const struct sim_recorder *rec, uint32_t node,
                      sim_tip entry, uint32_t record);

/* Where the log of any node came to have the entry first; REC_NONE. */
uint32_t sim_rec_first_with(const struct sim_recorder *rec, sim_tip entry);

/* Where the commit index of the node, not after `record` and in the same life,
 * reached `index`; REC_NONE. */
uint32_t sim_rec_committed(const struct sim_recorder *rec, uint32_t node,
                           uint64_t index, uint32_t record);

/* How far the state machine of the node has come by `record`, as it was given
 * entries and snapshots in this life. */
uint64_t sim_rec_applied(const struct sim_recorder *rec, uint32_t node,
                         uint32_t record);

/* The last crash of the node after `from` and before `to`; REC_NONE. */
uint32_t sim_rec_crash_between(const struct sim_recorder *rec, uint32_t node,
                               uint32_t from, uint32_t to);

/* The message that is the input of the record; NULL: none. */
const struct rec_message *sim_rec_input(const struct sim_recorder *rec,
                                        uint32_t record);

/* Whether the node's type assumes any of these (SIM_ASSUMES_...). */
bool sim_rec_assumes(const struct sim_recorder *rec, uint32_t node,
                     uint32_t what);

/* Whether it is a heartbeat that names no place in the log. */
bool sim_rec_is_apart(const struct sim_recorder *rec,
                      const struct rec_message *sent);

/* The first message that was made by the record or after it: the number of them
 * all if none was. Messages are in the order in which they were made. */
uint32_t sim_rec_sent_from(const struct sim_recorder *rec, uint32_t record);

/* The term of the vote that the message grants; 0: none, or `sent` is NULL. One
 * that cannot be read may tell of the vote that its sender had given. */
uint64_t sim_rec_term_of_vote(const struct sim_recorder *rec,
                              const struct rec_message *sent);

/* Who voted for the node that became leader in `record`, by answers that it got
 * as candidate, itself included; `stale` are those whose answers were of an
 * older term. */
struct sim_set sim_rec_votes(const struct sim_recorder *rec, uint32_t record,
                             struct sim_set *stale);

/* Who acknowledged `index` to the node that leads in `record`, in its term and
 * by then; itself included if its disk holds it. */
struct sim_set sim_rec_acknowledged(const struct sim_recorder *rec,
                                    uint32_t record, uint64_t index);

/* The last entry of the log in memory after the record that is committed. */
sim_tip sim_rec_commit_tip(const struct sim_recorder *rec, uint32_t record);
struct sim_position sim_rec_last_committed(const struct sim_recorder *rec,
                                           uint32_t record);

/* The members by the log `tip`; NULL: nobody can read them. */
const struct sim_configuration *sim_rec_members(const struct sim_recorder *rec,
                                                sim_tip tip);

/* Where the read that may be answered as number `nth` of the record was asked
 * for, at the same node; REC_NONE. */
uint32_t sim_rec_asked(const struct sim_recorder *rec, uint32_t record,
                       size_t nth);

/* Whose answers the node got between two records to messages that it made from
 * the first on; itself included. Where an answer was not made by the step that
 * got the message, it is not known to which it is: `doubtful` has these. */
struct sim_set sim_rec_heard_from(const struct sim_recorder *rec, uint32_t from,
                                  uint32_t to, struct sim_set *doubtful);

/* How many records there were before that time. */
uint32_t sim_rec_count_before(const struct sim_recorder *rec, uint64_t time_us);

/* The last START, CRASH or STEP of the node before that time; NULL: none. */
const struct rec_record *sim_rec_last_before(const struct sim_recorder *rec,
                                             uint32_t node, uint64_t time_us);

/* Where a leader last appended a change of the members before the record `end`;
 * REC_NONE. */
uint32_t sim_rec_last_change(const struct sim_recorder *rec, uint32_t end);

#endif
