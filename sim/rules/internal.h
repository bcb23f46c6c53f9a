/* The groups of rules, and the arguments that a rule's checks get. */
#ifndef SIM_RULES_INTERNAL_H
#define SIM_RULES_INTERNAL_H

#include "sim/record/phrases.h"
#include "sim/rules/rules.h"

/* An append_request of its own term that a follower received. */
struct rule_request {
    struct sim_position prev; /* The entry before the request's. */
    uint64_t end;             /* The last index that it covers. */
    /* The sender's log up to `end`, or SIM_NO_TIP without such a request. */
    sim_tip expected;
};

/* The step, or start, of a node that a rule checks. */
struct rule_step {
    const struct sim_recorder *rec;
    uint32_t record;
    const struct rec_record *r; /* The record with that number. */
    const struct sim_view *before, *after;
    sim_tip tip_before;
    const struct rec_message *input; /* The received message, or NULL. */
    struct rule_request request;
    const struct rec_machine *machine;
    bool is_indirect; /* Whether it may react to other messages than `input`. */
    struct sim_text *how;          /* See sim_rules_check_record(). */
    struct sim_evidence *evidence; /* Filled by a violation. May be NULL. */
};

/* A message that has left its machine, and that a rule checks. */
struct rule_message {
    const struct sim_recorder *rec;
    const struct rec_message *sent;
    const struct rec_record *made; /* The step that sent it. */
    const struct rec_record *disk; /* The sender's disk when it left. */
    struct sim_text *how;
    struct sim_evidence *evidence;
};

extern const struct sim_rule_group rules__votes, rules__log, rules__commit,
    rules__reads, rules__followers, rules__leaders, rules__messages,
    rules__storage;

/* Appends a description of the violation to `how`, and returns true. */
bool rules__report(struct sim_text *how, const char *format, ...)
    __attribute__((format(printf, 2, 3)));

static inline bool rules__receives(const struct rule_step *s,
                                   enum sim_message_kind kind)
{
    return s->input != NULL && s->input->message.kind == kind;
}

/* Returns whether the step sends a positive response of this kind. */
bool rules__grants(const struct rule_step *s, enum sim_message_kind kind);

/* Returns whether a leader has committed no entry of its term, and then reports
 * that. */
bool rules__lacks_own_commit(const struct rule_step *s);

struct rule_request rules__find_request(const struct rule_step *s);

/* Returns whether the message carries a vote that the disk does not have: a
 * granted one, or a candidate's own. */
bool rules__lacks_vote(const struct rule_message *m);

/* Adds ", though its disk has term 3 and no vote". Returns true. */
bool rules__report_disk(const struct rule_message *m);

/* --- states.c ------------------------------------------------------------ */

/* Returns whether the record's node may have had a majority of the votes of
 * `term` by then, seen or not, without the vote of the node `excluded`. */
bool rules__may_have_won(const struct sim_recorder *rec, uint32_t record,
                         uint64_t term, uint32_t excluded);

/* These are checks for `by_states`. */
bool rules__carries_vote(const struct rule_step *s);
bool rules__elects_older_log(const struct rule_step *s);
bool rules__keeps_other_entry(const struct rule_step *s);
bool rules__appends_as_follower(const struct rule_step *s);
bool rules__deletes_leaders_entry(const struct rule_step *s);
bool rules__keeps_log_after_snapshot(const struct rule_step *s);
bool rules__commits_without_leader(const struct rule_step *s);
bool rules__compacts_without_leader(const struct rule_step *s);

#endif
