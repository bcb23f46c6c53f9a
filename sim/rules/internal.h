/* Internal interface of the checks of Raft's rules against a recorded run. A
 * check returns true on a violation. A tip identifies a log by its last
 * entry. */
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

/* The step (one input and its effects), or start, of a node under check. */
struct rule_step {
    const struct sim_recorder *rec;
    uint32_t record;
    const struct rec_record *r;            /* The record with that number. */
    const struct sim_view *before, *after; /* The node's state. */
    sim_tip tip_before;                    /* Its log before the step. */
    const struct rec_message *input;       /* The received message, or NULL. */
    struct rule_request request;
    const struct rec_machine *machine;
    bool is_indirect;     /* Whether the cause may be other than `input`. */
    struct sim_text *how; /* See sim_rules_check_record(). */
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

/* The groups of rules, each in the file of its name. */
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

/* Returns and reports whether the leader has committed no entry of its term. */
bool rules__lacks_own_commit(const struct rule_step *s);

/* Returns the append_request that the step handles, for `s->request`. */
struct rule_request rules__find_request(const struct rule_step *s);

/* Returns whether the message carries a vote that the disk does not have: a
 * granted one, or a candidate's own. */
bool rules__lacks_vote(const struct rule_message *m);

/* Adds ", though its disk has term 3 and no vote". Returns true. */
bool rules__report_disk(const struct rule_message *m);

/* --- states.c ------------------------------------------------------------ */

/* Returns whether the record's node may have had a majority of the votes of
 * `term` by then, seen or not, not counting `excluded` (or SIM_NONE). */
bool rules__may_have_won(const struct sim_recorder *rec, uint32_t record,
                         uint64_t term, uint32_t excluded);

/* These checks, for `by_states`, use the nodes' states in place of messages. */

/* The node keeps an old vote in a new term, and refuses a candidate for it. */
bool rules__carries_vote(const struct rule_step *s);
/* The node votes for a candidate whose log is less up-to-date. */
bool rules__elects_older_log(const struct rule_step *s);
/* A follower stores entries, but keeps one that conflicts with the leader's. */
bool rules__keeps_other_entry(const struct rule_step *s);
/* A node appends a command in a term that it has not won. */
bool rules__appends_as_follower(const struct rule_step *s);
/* A follower deletes an entry that its leader has. */
bool rules__deletes_leaders_entry(const struct rule_step *s);
/* The node keeps entries after a snapshot that conflicts with its log. */
bool rules__keeps_log_after_snapshot(const struct rule_step *s);
/* A follower commits, or snapshots, an entry that only a minority has had. */
bool rules__commits_without_leader(const struct rule_step *s);
bool rules__compacts_without_leader(const struct rule_step *s);

#endif
