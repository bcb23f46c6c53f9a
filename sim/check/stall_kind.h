/* The kind says what a cluster lacked when it violated Progress. One check
 * covers stalls of several kinds, and these count as different causes. */
#ifndef SIM_CHECK_STALL_KIND_H
#define SIM_CHECK_STALL_KIND_H

enum sim_stall_kind {
    SIM_STALL_UNNAMED, /* It is not a stall, or its check says all. */
    SIM_STALL_NO_LEADER,
    SIM_STALL_NO_COMMIT,
    SIM_STALL_FOLLOWER_BEHIND,
    SIM_STALL_NEVER_CAUGHT_UP, /* The audit after the run has found that. */
    SIM_STALL_NO_WRITE_SERVED, /* The nodes hide their commits. */
    SIM_STALL_OLD_LEADER,
    SIM_STALL_KEEPS_EXITING,
    SIM_STALL_KINDS,
};

/* Returns the name in reports, such as "no_leader"; NULL if it is unnamed. */
const char *sim_stall_kind_name(enum sim_stall_kind kind);

/* Returns the headline of a kind that has a name. A headline about one node
 * leaves out that node, which is its subject. */
const char *sim_stall_kind_headline(enum sim_stall_kind kind);

/* Returns the kind of a stall in a report. A known headline decides, as in the
 * releases that wrote no name. `name` is NULL for their reports. */
enum sim_stall_kind sim_stall_kind_read(const char *name, const char *headline);

#endif
