/* Internal interface of the report of a stall or a missed expectation. Each
 * why__say_...() appends sentences in the past tense, one on each line. */
#ifndef SIM_EXPLAIN_STALL_INTERNAL_H
#define SIM_EXPLAIN_STALL_INTERNAL_H

#include "sim/explain/stall_report.h"
#include "sim/record/phrases.h"
#include "sim/stall/activity.h"
#include "sim/stall/exchange.h"

struct why_stall {
    const struct sim_stall_observer *observer;
    const struct sim_recorder *rec;
    const struct sim_traits *traits;
    const struct sim_symptom *symptom;
    struct sim_interval time;      /* The time that the sentences are about. */
    struct sim_activity *activity; /* The counts of that time, owned. */
    struct sim_exchange exchange;
    bool knows_roles; /* The nodes show them, or their messages do. */
    /* The leader of the highest term at the end, or SIM_NONE. */
    uint32_t leader;
    /* The part of `time` since its election, and the counts of that part. They
     * are empty and NULL without a leader. */
    struct sim_interval reign_time;
    struct sim_activity *reign;
};

/* A count, and the nodes that have added to it. */
struct why_tally {
    struct sim_set nodes;
    uint64_t count;
};

/* --- stall_report.c ------------------------------------------------------- */

/* Appends a line with a capital letter and a full stop. `text` must grow. */
void why__say(struct sim_text *text, const char *format, ...)
    __attribute__((format(printf, 2, 3)));

/* Returns "no entry", "1 entry" or "5 entries". */
struct sim_phrase why__amount(uint64_t count, const char *one,
                              const char *many);

/* Returns "once" or "5 times". */
struct sim_phrase why__times(uint64_t count);

/* Adds the node and its count, unless that is 0. */
void why__tally(struct why_tally *tally, uint32_t node, uint64_t count);

/* Returns the node's record at the end of the time, or NULL if it is down. */
const struct rec_record *why__last_of(const struct why_stall *stall,
                                      uint32_t node);

/* Returns the node's settings at the end of the time. Nodes can differ in them.
 */
const struct sim_node_options *why__options_of(const struct why_stall *stall,
                                               uint32_t node);

/* Returns the shortest and the longest election timeout of the nodes that were
 * up in the time. If none was, `from_us` is SIM_NEVER. */
struct sim_interval why__election_timeouts(const struct why_stall *stall);

/* --- the sentences, each in the file of its name -------------------------- */

void why__say_conditions(struct sim_text *text, const struct why_stall *stall);
void why__say_limits(struct sim_text *text, const struct why_stall *stall);
void why__say_elections(struct sim_text *text, const struct why_stall *stall);
void why__say_replication(struct sim_text *text, const struct why_stall *stall);
void why__say_exchange(struct sim_text *text, const struct why_stall *stall);
void why__say_steps(struct sim_text *text, const struct why_stall *stall);

/* Notes the last answer of the more frequent kind, if that answer is wrong. */
void why__note_answer(const struct sim_recorder *rec,
                      const struct sim_exchange *exchange,
                      struct sim_stall_summary *summary);

/* Returns the node that has campaigned most often, or SIM_NONE. */
uint32_t why__busiest_candidate(const struct why_stall *stall, uint32_t except);

/* Returns the running members that have not kept up with the leader. */
struct sim_set why__find_laggards(const struct why_stall *stall);

/* Returns the two nodes whose exchange is shown, the one that asks first. They
 * are SIM_NONE if no messages were sent. */
struct sim_pair why__pair_in_focus(const struct why_stall *stall);

#endif
