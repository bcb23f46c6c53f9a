/* Internal interface of the checks of Raft's rules against a recorded run. A
 * record holds one step (a node's input and its effects) or one start. A check
 * returns true on a violation. */
#ifndef SIM_RULES_INTERNAL_H
#define SIM_RULES_INTERNAL_H

#include "sim/checks/rules/rules.h"
#include "sim/checks/safety/settings.h"
#include "sim/explain/record/phrases.h"

/* An append_request that a follower received in the request's term. */
struct rule_request {
    struct sim_position prev; /* The entry before the request's entries. */
    uint64_t end;             /* The index of its last entry, or `prev`'s. */
    /* The sender's log up to `end`, or SIM_NO_TIP if there is no such request
     * or the step's effects cannot be ascribed to it. */
    sim_tip expected;
};

/* The step, or start, of a node that is being checked. */
struct rule_step {
    const struct sim_recorder *rec; /* The recorded run. */
    uint32_t record;                /* The number of the step's record. */
    const struct rec_record *r;     /* The record with that number. */
    const struct sim_view *before, *after; /* The node's state. */
    sim_tip tip_before;                    /* Its log before the step. */
    const struct rec_message *input;       /* The received message, or NULL. */
    struct rule_request request; /* `input`, if it is an append_request. */
    const struct rec_machine *machine; /* The node's type and settings. */
    bool is_indirect;     /* Inputs besides `input` may have caused the step. */
    struct sim_text *how; /* Gets the words for a violation; may be NULL. */
    struct sim_evidence *evidence; /* Facts about a violation, or NULL. */
    /* Someone reads `how` or `evidence`. Only then may a description walk
     * through the past, because a Raft may break its rule at every step. */
    bool is_shown;
};

/* A message that has left its machine, and that a rule checks. */
struct rule_message {
    const struct sim_recorder *rec;
    const struct rec_message *sent; /* The message itself. */
    const struct rec_record *made;  /* The step that sent it. */
    const struct rec_record *disk;  /* The sender's disk when it left. */
    struct sim_text *how; /* Gets the words for a violation; may be NULL. */
    struct sim_evidence *evidence; /* Facts about a violation, or NULL. */
};

/* The groups of rules, each in the file of its name. */
extern const struct sim_rule_group rules__votes, rules__log, rules__commit,
    rules__reads, rules__followers, rules__leaders, rules__messages,
    rules__storage;

/* Appends a description of the violation to `how`, and returns true. */
bool rules__report(struct sim_text *how, const char *format, ...)
    __attribute__((format(printf, 2, 3)));

/* Appends ", which is not a majority of voters 1, 2, 3" to `how`. `members` is
 * NULL if they are not known. */
void rules__report_minority(struct sim_text *how,
                            const struct sim_configuration *members);

static inline bool rules__receives(const struct rule_step *s,
                                   enum sim_message_kind kind)
{
    return s->input != NULL && s->input->message.kind == kind;
}

/* Returns the longest election timeout of a node whose settings are known. */
static inline uint64_t rules__longest_timeout_us(const struct rule_step *s)
{
    return sim_settings_longest_timeout_us(s->machine->type, s->r->options);
}

/* Returns whether the step sends a positive response of this kind. */
bool rules__grants(const struct rule_step *s, enum sim_message_kind kind);

/* Returns whether the leader has committed no entry of its term, and if so
 * describes that in `s->how` and `s->evidence`. */
bool rules__lacks_own_commit(const struct rule_step *s);

/* A mark: the node accepts a request to transfer its leadership. */
bool rules__accepts_transfer(const struct rec_visit *visit);

/* Returns the append_request that the step handles, for `s->request`. */
struct rule_request rules__find_request(const struct rule_step *s);

/* Returns whether the message carries a vote that the disk does not have: a
 * granted one, or a candidate's own. */
bool rules__lacks_vote(const struct rule_message *m);

/* Appends ", though its disk has term 3 and no vote" to `how`. Returns true. */
bool rules__report_disk(const struct rule_message *m);

/* --- inputs.c ------------------------------------------------------------ */

/* These return whether a step may finish the work of earlier ones. A node has
 * to declare that, unless a failed call has made it put off some work. */
static inline bool rules__step_may_lag(const struct sim_recorder *rec,
                                       const struct rec_record *r)
{
    return rec->machines[r->node].traits.exempt.late_outputs ||
           r->exempt.failed_call;
}

static inline bool rules__may_lag(const struct rule_step *s)
{
    return rules__step_may_lag(s->rec, s->r);
}

/* Returns whether an earlier message accounts for the change of the log. */
bool rules__may_store_earlier(const struct rule_step *s);

/* Returns whether the step tells the sender of its append_request that it has
 * the log of that leader up to `index`. */
bool rules__acknowledges(const struct rule_step *s, uint64_t index);

/* Returns the last step, not after `record`, in which the sender of a vote or
 * pre-vote got a message that may have asked for it; or REC_NONE. */
uint32_t rules__find_question(const struct sim_recorder *rec,
                              const struct rec_message *grant, uint32_t record);

/* Returns whether the step's grant may answer the request of the earlier step
 * `asked`, because the node lags or repeats itself. */
bool rules__may_answer(const struct rule_step *s,
                       const struct rec_message *grant, uint32_t asked);

/* Returns whether an earlier message may bring a newer term in this step. */
bool rules__may_know_newer_term(const struct rule_step *s);

/* Returns whether an earlier message may restart the timer in this step,
 * because the node has got more such messages than it has set its timer since.
 */
bool rules__may_owe_timer(const struct rule_step *s);

/* Returns whether a leader may have told the node to campaign in that step. */
bool rules__may_be_told(const struct sim_recorder *rec, uint32_t campaign);

/* --- positions.c --------------------------------------------------------- */

/* A request for votes names another last entry than its sender's. */
bool rules__misstates_last(const struct rule_message *m);
/* A leader's request names an entry that its own log does not have. */
bool rules__misstates_entry(const struct rule_message *m);

/* --- states.c ------------------------------------------------------------ */

/* Returns whether the record's node may have had a majority of the votes of
 * `term` at that record, not counting the node `excluded` (or SIM_NONE). */
bool rules__may_have_won(const struct sim_recorder *rec, uint32_t record,
                         uint64_t term, uint32_t excluded);

/* These checks compare the nodes' states, for runs with unreadable messages. */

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
/* A follower commits an entry that only a minority has had. */
bool rules__commits_without_leader(const struct rule_step *s);
/* A follower puts such an entry into a snapshot. */
bool rules__compacts_without_leader(const struct rule_step *s);

#endif
