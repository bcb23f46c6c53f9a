/* The table of liveness checks that the audit makes after a run (audit.h). */
#ifndef SIM_AUDIT_CHECKS_H
#define SIM_AUDIT_CHECKS_H

#include "sim/checks/liveness/audit.h"

enum liveness_state {
    CHECK_WAITS, /* This attempt has no result yet. */
    CHECK_AGAIN, /* This attempt failed; another may follow. */
    CHECK_PASSED,
};

struct liveness_check {
    const char *what; /* The text that continues "node 3 did not". */
    /* Returns whether the check is for this node; it is made for each such
     * node. NULL: it is for the leader. */
    bool (*is_for)(const struct sim_audit *audit, uint32_t node);
    /* Returns whether this run needs the check at all. NULL: every run does. */
    bool (*applies)(struct sim_audit *audit);
    void (*attempt)(struct sim_audit *audit); /* Begins an attempt; or NULL. */
    /* Returns the state of the current attempt. */
    enum liveness_state (*state)(struct sim_audit *audit);
    /* Runs instead of a failure after `max_attempts` in vain. May be NULL. */
    void (*give_up)(struct sim_audit *audit);
    /* Returns whether the Raft is excused at the deadline. May be NULL. */
    bool (*excuse)(struct sim_audit *audit);
    /* Returns the member that alone keeps the check from passing, because it
     * lacks committed entries, or SIM_NONE. May be NULL. */
    uint32_t (*find_straggler)(const struct sim_audit *audit);
    enum sim_check violation;      /* What a failure is reported as. */
    enum sim_symptom_kind symptom; /* How the diagnosis classifies it. */
    /* Attempts are a heartbeat apart. With 0, they go on until the deadline. */
    uint32_t max_attempts;
    uint32_t timeouts;    /* Least time for the check, in election timeouts. */
    bool outlasts_leader; /* An election does not end an attempt. */
    bool needs_all; /* The check is left out unless all nodes are reliable. */
    /* It runs without "keeps_promises" too, and sets its own deadlines. */
    bool in_every_run;
};

/* The checks in their order; a row without `state` ends them. */
extern const struct liveness_check audit__checks[];

/* Schedules a call of sim_audit_look() at that time. */
void audit__wake(struct sim_audit *audit, uint64_t time_us);

/* Returns whether a correct Raft has to work now, so that a check is fair. */
bool audit__is_fair(struct sim_audit *audit);

/* Returns a failure's first words: "after the run, with " and the faults. */
struct sim_text audit__begin_report(const struct sim_audit *audit);

/* Begins the check in which a client asks for a session, a write and reads. */
void audit__ask_last_requests(struct sim_audit *audit);
/* Advances that check after an event, and returns its state. */
enum liveness_state audit__last_requests_state(struct sim_audit *audit);

#endif
