/* The trials of the audit, one row each. */
#ifndef SIM_AUDIT_CHECKS_H
#define SIM_AUDIT_CHECKS_H

#include "sim/check/checks.h"
#include "sim/liveness/audit.h"

enum liveness_state {
    CHECK_WAITS,
    CHECK_AGAIN, /* this attempt came to nothing */
    CHECK_PASSED,
};

struct liveness_check {
    const char *what; /* continues "node 3 did not" */
    /* Whether the trial is for this node; it is made for each of them. NULL:
     * for the leader. */
    bool (*is_for)(const struct sim_audit *audit, uint32_t node);
    bool (*applies)(struct sim_audit *audit); /* NULL: always */
    void (*attempt)(
        struct sim_audit *audit); /* there is a leader; may be NULL */
    enum liveness_state (*state)(struct sim_audit *audit);
    /* The last attempt came to nothing; NULL: that fails the trial. */
    void (*give_up)(struct sim_audit *audit);
    enum sim_check violation;
    enum sim_topic topic;
    uint32_t max_attempts; /* a heartbeat apart; 0: until the deadline */
    uint32_t
        timeouts; /* the deadline is at least so many election timeouts away */
    bool outlasts_leader; /* else an election ends an attempt */
    bool needs_all;       /* it is left out unless all nodes are reliable */
    bool in_every_run;    /* and it has deadlines of its own */
};

/* In their order; a row without `state` ends them. */
extern const struct liveness_check audit__checks[];

/* Has sim_audit_look() called at that time. */
void audit__wake(struct sim_audit *audit, uint64_t time_us);

#endif
