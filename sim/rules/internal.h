/* This header has the groups, and the arguments of a rule's checks. */
#ifndef SIM_RULES_INTERNAL_H
#define SIM_RULES_INTERNAL_H

#include "sim/record/phrases.h"
#include "sim/rules/rules.h"

/* A follower received this append_request of its own term. */
struct rule_request {
    struct sim_position prev; /* The request follows this entry. */
    uint64_t end;             /* It covers the indexes up to this one. */
    /* The sender has this log up to `end`. SIM_NO_TIP means no such request. */
    sim_tip expected;
};

/* A rule looks at this step, or start, of a node. */
struct rule_step {
    const struct sim_recorder *rec;
    uint32_t record;
    const struct rec_record *r; /* It is the record with that number. */
    const struct sim_view *before, *after;
    sim_tip tip_before;
    const struct rec_message *input; /* It is NULL unless a message came. */
    struct rule_request request;
    const struct rec_machine *machine;
    bool is_indirect; /* It may react to other messages than `input` shows. */
    struct sim_text *how;          /* See sim_rules_check_record(). */
    struct sim_evidence *evidence; /* A breach fills it, unless it is NULL. */
};

/* A rule looks at this message, which has left. */
struct rule_message {
    const struct sim_recorder *rec;
    const struct rec_message *sent;
    const struct rec_record *made; /* This step made it. */
    const struct rec_record *disk; /* Its sender had this disk when it left. */
    struct sim_text *how;
    struct sim_evidence *evidence;
};

extern const struct sim_rule_group rules__votes, rules__log, rules__commit,
    rules__reads, rules__followers, rules__leaders, rules__messages,
    rules__storage;

/* Adds words for a breach, and returns true. */
bool rules__report(struct sim_text *how, const char *format, ...)
    __attribute__((format(printf, 2, 3)));

static inline bool rules__receives(const struct rule_step *s,
                                   enum sim_message_kind kind)
{
    return s->input != NULL && s->input->message.kind == kind;
}

/* Returns whether the step makes an answer of this kind that says yes. */
bool rules__grants(const struct rule_step *s, enum sim_message_kind kind);

/* Returns whether a leader has committed no entry of its term, and says so. */
bool rules__lacks_own_commit(const struct rule_step *s);

struct rule_request rules__find_request(const struct rule_step *s);

/* Returns whether the message carries a vote that the disk does not have: a
 * granted one, or a candidate's own. */
bool rules__lacks_vote(const struct rule_message *m);

/* Adds ", though its disk has term 3 and no vote". Returns true. */
bool rules__report_disk(const struct rule_message *m);

/* --- states.c ------------------------------------------------------------ */

/* Returns whether the record's node may have had a majority of the votes of
 * `term` by then, seen or not, without the vote of the node `without`. */
bool rules__may_have_won(const struct sim_recorder *rec, uint32_t record,
                         uint64_t term, uint32_t without);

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
