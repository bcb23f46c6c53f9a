/* The kinds of stall. A stall is a violation of Progress, the liveness
 * property, and its kind says what the cluster failed to do. Stalls of
 * different kinds count as different causes, even if the same check failed. */
#ifndef SIM_CHECK_STALL_KIND_H
#define SIM_CHECK_STALL_KIND_H

enum sim_stall_kind {
    SIM_STALL_UNNAMED,         /* Not a stall, or none of the kinds below. */
    SIM_STALL_NO_LEADER,       /* No node leads at the end. */
    SIM_STALL_NO_COMMIT,       /* No new write succeeded in time. */
    SIM_STALL_FOLLOWER_BEHIND, /* A follower did not catch up in time. */
    SIM_STALL_NEVER_CAUGHT_UP, /* A node still lagged after the run. */
    SIM_STALL_NO_WRITE_SERVED, /* No write was answered with OK in time. */
    SIM_STALL_OLD_LEADER,      /* A node still leads an old term. */
    SIM_STALL_KEEPS_EXITING,   /* A node exits after each start. */
    SIM_STALL_KINDS,           /* The number of kinds. */
};

/* Returns the name in reports, such as "no_leader"; NULL if it is unnamed. */
const char *sim_stall_kind_name(enum sim_stall_kind kind);

/* Returns a report's first line for a named kind. One about a single node lacks
 * its subject: "still leads an old term". */
const char *sim_stall_kind_headline(enum sim_stall_kind kind);

/* Returns the kind with that name, or SIM_STALL_UNNAMED. */
enum sim_stall_kind sim_stall_kind_named(const char *name);

#endif
