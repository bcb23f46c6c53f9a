/* The rules: what a correct node does in each step, as far as it can be seen
 * from outside.
 *
 * A rule is one of the paper or the dissertation that a single step, or a
 * single message, can break. It is checked against what was recorded; where
 * that does not tell, there is no breach. So a sound implementation has none,
 * whatever happens to it.
 *
 * Each rule is one row, in the file of its topic. A step breaks at most one
 * rule: the first, because the later ones may only follow from it. So a new row
 * goes after the rules whose breach would break it too. Its function says how
 * the rule was broken, and adds exhibits for the viewer. A rule about safety is
 * asked only at steps that the topic's is_at_stake() lets through. If the steps
 * of some nodes do not show whether they keep it, it needs a form `by_states`,
 * or else `off_with` names the reasons.
 */
#ifndef SIM_RULES_H
#define SIM_RULES_H

#include "sim/base/text.h"
#include "sim/record/queries.h"
#include "sim/rules/off.h"

/* What is at risk if a rule is broken. */
enum sim_rule_kind {
    SIM_SAFETY,       /* the log, the state or the reads */
    SIM_AVAILABILITY, /* progress: it is about what a node owes in time */
};

#define SIM_RULE_MAX_CHECKS 3u

struct rule_step;
struct rule_message;

struct sim_rule {
    const char *name; /* saved failures hold it: it never changes */
    enum sim_rule_kind kind;
    enum rec_aspect aspect; /* the side of a step that it is about */
    const char *text;       /* what a correct node does, with the section */
    const char *fault;      /* what a node does that breaks it, in a few words
                               that follow "Node 3" */

    /* Its checks; NULL: it has none there. Each returns whether the rule is
     * broken, and then has said how (see sim/rules/internal.h). */
    bool (*start)(const struct rule_step *);
    bool (*step)(const struct rule_step *);
    bool (*by_states)(const struct rule_step *); /* besides `step`, for a node
        that batches events or has unreadable messages (see states.c) */
    bool (*refused)(const struct rule_step *);   /* a step whose writes do not
        fit the node's log, and end the run */
    bool (*read)(const struct rule_step *, uint32_t asked); /* each read that
        the step answers; `asked` is the record in which it arrived */
    bool (*message)(const struct rule_message *);           /* as it leaves */

    /* Returns whether the step's excuses (sim/node/excuses.h) spare it `step`
     * and `by_states`. A rule without excuses has NULL. */
    bool (*is_excused)(const struct rule_step *);

    /* Checks of sim/check/ that a step fails only by breaking the rule. */
    struct {
        enum sim_check check;
        const char *how; /* NULL: there are no more */
    } checks[SIM_RULE_MAX_CHECKS];

    /* Adds the exhibits of such a step, where the check has none; or NULL. */
    void (*show)(const struct rule_step *);

    uint32_t off_with;    /* a sum of SIM_OFF_...: each of these turns it off */
    bool counts_majority; /* its breach may rest on another node's answer */
    bool leases_rely; /* after its breach, a stale lease is not the fault of the
                         leader that holds it */
};

struct sim_rule_topic {
    const char *title;
    const struct sim_rule *rules;
    size_t count;
    /* For speed only: false if the step cannot be the first of its node to
     * break one of them that is about safety. NULL: any step can. */
    bool (*is_at_stake)(const struct rule_step *);
};

/* Returns the topics from 0 on, and NULL after the last. */
const struct sim_rule_topic *sim_rule_topic(size_t number);

/* Return the rule that the record breaks, or the message as it left, or NULL.
 * Unless `how` is NULL, it gets words that continue a sentence about what the
 * node did: ", though it had voted for 2 in this term". */
const struct sim_rule *sim_rules_check_record(const struct sim_recorder *rec,
                                              uint32_t record,
                                              struct sim_text *how);
const struct sim_rule *sim_rules_check_message(const struct sim_recorder *rec,
                                               uint32_t number,
                                               struct sim_text *how);

/* Returns the same, and fills in a headline and exhibits. They are about a
 * message unless `number` is REC_NONE. */
const struct sim_rule *sim_rules_show(const struct sim_recorder *rec,
                                      uint32_t record, uint32_t number,
                                      struct sim_evidence *evidence);

struct sim_breach {
    const struct sim_rule *rule; /* NULL: all were kept */
    uint32_t record;             /* that breaks it, or REC_NONE; else */
    uint32_t message;            /* the message that does */
};

/* Returns the first record of the run that breaks a rule, or else the first
 * such message. */
struct sim_breach sim_rules_check_run(const struct sim_recorder *rec,
                                      bool safety_only);

/* Finds the first breach of each rule in that order, up to `room` of them.
 * Returns their number. */
size_t sim_rules_find_breaches(const struct sim_recorder *rec, bool safety_only,
                               struct sim_breach *breaches, size_t room);

/* Returns whether a follower stored the entries of a request exactly where that
 * says, while the leader has the same entries elsewhere. */
bool rules__is_misplaced(const struct sim_recorder *rec,
                         const struct rec_message *sent);

#endif
