/* The rules say what a correct Raft node does in each step, as seen from
 * outside. They are checked against a run's records, one for each step or
 * start; where these are ambiguous, no rule is broken.
 *
 * Each rule is one row, in the file of its group. Only the first rule that a
 * step breaks is reported, so a new row goes after the rules whose violation
 * would break it too. Evidence is the facts that a report shows. A rule that
 * some nodes' steps do not show needs `by_states`, and `off_with` unless that
 * finds the usual violations. */
#ifndef SIM_RULES_H
#define SIM_RULES_H

#include "sim/checks/rules/off.h"

/* The kind says what is at risk if a rule is broken. */
enum sim_rule_kind {
    SIM_SAFETY,       /* The log, the state or the reads are at risk. */
    SIM_AVAILABILITY, /* Progress is at risk: a node owes something in time. */
};

#define SIM_RULE_MAX_CHECKS 3u /* The size of `checks` in a rule. */

struct rule_step;
struct rule_message;

struct sim_rule {
    const char *name; /* Stored in saved failures, so it is fixed. */
    enum sim_rule_kind kind;
    enum rec_fact_kind fact_kind; /* The part of a step that it is about. */
    /* What a correct node does, with the section of the paper. */
    const char *text;
    /* The violation, to follow "Node 3": "commits without a majority". */
    const char *fault;

    /* Each of these checks may be NULL. It returns whether the rule is broken,
     * and then has described the violation in its argument's `how`. */
    bool (*start)(const struct rule_step *); /* Checks a node's start. */
    bool (*step)(const struct rule_step *);  /* Checks any other step. */
    /* This checks a step by the nodes' states alone, in addition to `step`, if
     * the run has undecoded messages or a step may handle several inputs. */
    bool (*by_states)(const struct rule_step *);
    /* This replaces `step` if the simulator refused the step's outputs. */
    bool (*refused)(const struct rule_step *);
    /* This checks each read answered; `asked` is the record of its arrival. */
    bool (*read)(const struct rule_step *, uint32_t asked);
    /* This checks a message as it leaves. */
    bool (*message)(const struct rule_message *);

    /* Returns whether the node is excused from `step` and `by_states` in this
     * step, because its type declares a known deviation. It may be NULL. */
    bool (*is_exempt)(const struct rule_step *);

    /* The simulator's general checks whose failure proves this rule broken. */
    struct {
        enum sim_check check;
        const char *how; /* Text like ", though ..."; NULL if unused. */
    } checks[SIM_RULE_MAX_CHECKS];

    /* Adds evidence if only `checks` found the violation. It may be NULL. */
    void (*show)(const struct rule_step *);

    uint32_t off_with; /* SIM_OFF_... bits: what makes the rule uncheckable. */
    /* Whether the rule is about counting a majority, so that the blame for a
     * violation may lie with a node that sent the leader a wrong response. */
    bool counts_majority;
    /* Leases rely on the rule: after a violation, a leader is not at fault for
     * a stale lease. For a node without leases, it is about availability. */
    bool leases_rely;
    /* Whether keeping the rule takes a save, so that a step is excused if a
     * save or an allocation fails in it. */
    bool needs_save;
    /* The rule compares the position in a request with the sender's log. */
    bool checks_position;
    /* It judges a receiver by that position, so it needs a true one. */
    bool trusts_position;
};

struct sim_rule_group {
    const char *title; /* The group's heading in lists of the rules. */
    const struct sim_rule *rules;
    size_t count; /* The number of `rules`. */
    /* For speed only, this returns false if the step cannot be its node's first
     * to break a safety rule of the group. NULL lets all steps through. */
    bool (*may_violate)(const struct rule_step *);
};

/* Returns the group at this position, or NULL after the last. */
const struct sim_rule_group *sim_rule_group(size_t number);

/* These return a rule of any group, by its position or its name; or NULL. */
const struct sim_rule *sim_rule_at(size_t number);
const struct sim_rule *sim_rule_named(const char *name);

/* These return the rule that the record, or the sent message `number`, breaks,
 * or NULL. Unless `how` is NULL, it gets text that continues a sentence about
 * what the node did: ", though it had voted for 2 in this term". */
const struct sim_rule *sim_rules_check_record(const struct sim_recorder *rec,
                                              uint32_t record,
                                              struct sim_text *how);
const struct sim_rule *sim_rules_check_message(const struct sim_recorder *rec,
                                               uint32_t number,
                                               struct sim_text *how);

/* Returns the position, among the reads that the step answers, of the first
 * that breaks the step's rule. It is 0 if none does. */
size_t sim_rules_guilty_read(const struct sim_recorder *rec, uint32_t record);

/* Returns the broken rule or NULL, and fills in a headline and evidence. It
 * checks the message `number`, or `record` if `number` is REC_NONE. */
const struct sim_rule *sim_rules_show(const struct sim_recorder *rec,
                                      uint32_t record, uint32_t number,
                                      struct sim_evidence *evidence);

struct sim_rule_violation {
    const struct sim_rule *rule; /* NULL if all rules were kept. */
    uint32_t record;             /* The record that breaks it, or REC_NONE. */
    uint32_t message; /* The message that breaks it, if no record does. */
};

/* Returns the first record of the run that breaks a rule, or else the first
 * such message. `safety_only` leaves out the rules about availability. */
struct sim_rule_violation sim_rules_check_run(const struct sim_recorder *rec,
                                              bool safety_only);

/* Finds the first violation of each rule, among records and then messages, up
 * to `capacity` of them. Returns their number. It skips the steps whose failed
 * check the run went on after. */
size_t sim_rules_find_violations(const struct sim_recorder *rec,
                                 bool safety_only,
                                 struct sim_rule_violation *violations,
                                 size_t capacity);

/* How much of a run that is under way has been checked; at first all zero. */
struct sim_rules_cursor {
    uint32_t n_records, n_departed;
};

/* Checks what the run has added since, and returns whether that breaks the
 * recorder's `only_rule`. */
bool sim_rules_find_more(const struct sim_recorder *rec,
                         struct sim_rules_cursor *cursor);

/* Returns whether `sent`, which may be NULL, is a request that names a position
 * which does not fit the log of its sender. */
bool sim_rules_is_misstated(const struct sim_recorder *rec,
                            const struct rec_message *sent);

/* Returns whether a follower stored the entries of the append_request `sent`
 * where it says, while the leader has the same entries at other indexes. */
bool rules__is_misplaced(const struct sim_recorder *rec,
                         const struct rec_message *sent);

#endif
