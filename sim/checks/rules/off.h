/* The reasons why a rule of Raft is not checked ("off"): what raftsim sees of a
 * node does not show whether it keeps the rule. Each reason is one bit.
 *
 * A partial reason hides many ways to break a rule, but perhaps not all. The
 * rule is listed as off, because a pass proves little, but a violation that
 * shows is reported. */
#ifndef SIM_RULES_OFF_H
#define SIM_RULES_OFF_H

#include "sim/explain/record/queries.h"

enum {
    SIM_OFF_HIDES_LOG = 1,     /* the log is not shown; all rules are off */
    SIM_OFF_LATE_MESSAGES = 2, /* one step of a node handles several events */
    SIM_OFF_TICKS = 4,         /* a timer need not be an election timeout */
    SIM_OFF_MEMBERS_AT_COMMIT = 8, /* new members count only once committed */
    SIM_OFF_HIDES_COMMIT = 16,     /* the commit index is not shown */
    SIM_OFF_LATE_COMMITS = 32,     /* HIDES_COMMIT and LATE_MESSAGES */
    SIM_OFF_HIDES_MEMBERS = 64,    /* the members in use are not shown */
    SIM_OFF_HIDES_IMAGES = 128,    /* snapshots cannot be decoded */
    SIM_OFF_NO_MESSAGE_READ = 256, /* raftsim can decode no message */
    SIM_OFF_SOME_MESSAGES_UNREAD = 512, /* it cannot decode some messages */
    SIM_OFF_LATE_AND_OPAQUE = 1024,     /* LATE_MESSAGES and NO_MESSAGE_READ */
    /* The rest are partial. */
    SIM_OFF_HIDES_VOTES = 2048, /* neither its state nor a message shows them */
    SIM_OFF_SERVES_READS = 4096,   /* its own service answers the reads */
    SIM_OFF_LATE_REACTIONS = 8192, /* it follows from LATE_MESSAGES */
    SIM_OFF_ONLY_STATES = 16384,   /* it follows from NO_MESSAGE_READ */
    SIM_OFF_OWNS_STORAGE = 32768,  /* its writes only show its memory */
};

struct sim_off_reason {
    uint32_t bit;     /* one SIM_OFF_... */
    const char *name; /* stored in reports, so it never changes */
    const char *text; /* the reason, to follow "because" */
};

struct sim_rule;

/* Returns the reason at this position of the table, or NULL after the last. */
const struct sim_off_reason *sim_off_reason(size_t number);

/* Returns the SIM_OFF_... bits that hold in every run of this node type. */
uint32_t sim_off_for_type(const struct sim_node_type *type);

/* Returns the bits that hold in a recorded run, whose messages may add to those
 * of the node type. `type` is NULL if nothing is known about it. */
uint32_t sim_off_in_run(const struct sim_recorder *rec,
                        const struct sim_node_type *type);

/* Returns the first of the bits `reasons` that turns the rule off, or NULL. */
const struct sim_off_reason *sim_off_why(const struct sim_rule *rule,
                                         uint32_t reasons);

/* Returns whether the reasons leave any violation of the rule to be seen. */
bool sim_off_can_see(const struct sim_rule *rule, uint32_t reasons);

#endif
