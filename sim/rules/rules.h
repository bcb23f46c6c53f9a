/* The rules say what a correct node does in each step, as seen from outside.
 *
 * A rule comes from the paper or the dissertation, and a single step or message
 * can break it. It is checked against the records; where they are ambiguous,
 * there is no violation. So a sound implementation has none, whatever happens.
 *
 * Each rule is one row, in the file of its group. A step breaks at most one
 * rule: the first, because the later ones may only follow from it. So a new row
 * goes after the rules whose violation would break it too. Its function says
 * how the rule was broken, and adds evidence for the viewer. A rule about
 * safety is asked only at steps that the group's may_violate() lets through. If
 * the steps of some nodes do not show whether they keep it, it needs a form
 * `by_states`, or else `off_with` names the reasons. */
#ifndef SIM_RULES_H
#define SIM_RULES_H

#include "sim/base/text.h"
#include "sim/record/queries.h"
#include "sim/rules/off.h"

/* The kind says what is at risk if a rule is broken. */
enum sim_rule_kind {
    SIM_SAFETY,       /* The log, the state or the reads are at risk. */
    SIM_AVAILABILITY, /* Progress is at risk: a node owes something in time. */
};

#define SIM_RULE_MAX_CHECKS 3u

struct rule_step;
struct rule_message;

struct sim_rule {
    const char *name; /* Stored in saved failures, so it is fixed. */
    enum sim_rule_kind kind;
    enum rec_fact_kind fact_kind; /* The part of a step that it is about. */
    /* What a correct node does, with the section of the paper. */
    const char *text;
    /* A few words about a violation, to follow "Node 3". */
    const char *fault;

    /* Each of these checks may be NULL. It returns whether the rule is broken,
     * and if so has reported how (see sim/rules/internal.h). */
    bool (*start)(const struct rule_step *); /* Checks a node's start. */
    bool (*step)(const struct rule_step *);
    /* This runs besides `step` for a node that batches events or has unreadable
     * messages (see states.c). */
    bool (*by_states)(const struct rule_step *);
    /* This checks a step whose writes do not fit the log and so end the run. */
    bool (*refused)(const struct rule_step *);
    /* This checks each read answered; `asked` is the record of its arrival. */
    bool (*read)(const struct rule_step *, uint32_t asked);
    /* This checks a message as it leaves. */
    bool (*message)(const struct rule_message *);

    /* Returns whether an exemption (sim/node/exemptions.def) spares the step
     * both `step` and `by_states`. It may be NULL. */
    bool (*is_exempt)(const struct rule_step *);

    /* A step fails these checks of sim/check/ only by breaking the rule. */
    struct {
        enum sim_check check;
        const char *how; /* NULL ends the list. */
    } checks[SIM_RULE_MAX_CHECKS];

    /* Adds evidence for such a step if the check has none. It may be NULL. */
    void (*show)(const struct rule_step *);

    uint32_t off_with;    /* The SIM_OFF_... bits that turn the rule off. */
    bool counts_majority; /* A wrong response may be to blame. */
    /* Leases rely on the rule: after a violation, a leader is not at fault for
     * a stale lease. */
    bool leases_rely;
};

struct sim_rule_group {
    const char *title;
    const struct sim_rule *rules;
    size_t count;
    /* For speed only, this returns false if the step cannot be its node's first
     * to break a safety rule of the group. NULL lets all steps through. */
    bool (*may_violate)(const struct rule_step *);
};

/* Returns the group at this position, or NULL after the last. */
const struct sim_rule_group *sim_rule_group(size_t number);

/* These return the rule that the record, or the message as it left, breaks, or
 * NULL. Unless `how` is NULL, it gets text that continues a sentence about what
 * the node did: ", though it had voted for 2 in this term". */
const struct sim_rule *sim_rules_check_record(const struct sim_recorder *rec,
                                              uint32_t record,
                                              struct sim_text *how);
const struct sim_rule *sim_rules_check_message(const struct sim_recorder *rec,
                                               uint32_t number,
                                               struct sim_text *how);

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
 * such message. */
struct sim_rule_violation sim_rules_check_run(const struct sim_recorder *rec,
                                              bool safety_only);

/* Finds the first violation of each rule, among records and then messages, up
 * to `capacity` of them. Returns their number. */
size_t sim_rules_find_violations(const struct sim_recorder *rec,
                                 bool safety_only,
                                 struct sim_rule_violation *violations,
                                 size_t capacity);

/* Returns whether a follower stored a request's entries exactly where the
 * request says, while the leader has the same entries elsewhere. */
bool rules__is_misplaced(const struct sim_recorder *rec,
                         const struct rec_message *sent);

#endif
