/* Suspected mistakes in the user's file, which tells a kit how to drive a Raft.
 *
 * A leader that logs no command may have got them in the wrong form, or may be
 * right to refuse. So a node only records a suspicion, and its run goes on. The
 * runner decides by a smoke run, a short run without faults. */
#ifndef TOOLS_PROGRAM_SUSPICION_H
#define TOOLS_PROGRAM_SUSPICION_H

#include "sim/node.h"

/* The parts of the user's file, each of which may or may not work. */
enum program_part {
    PROGRAM_PROPOSALS, /* Handing a command to the Raft. */
    /* The next three are in the order of enum sim_write_way. */
    PROGRAM_WRITES,  /* Setting a key. */
    PROGRAM_APPENDS, /* Appending to a key's value. */
    PROGRAM_DELETES, /* Deleting a key. */
    PROGRAM_READS,   /* Reading a key's value. */
    PROGRAM_MISSING, /* Reads of a key without a value. */
    PROGRAM_LEADER,  /* The pattern that a leader's status reply fits. */
    /* The next four are admin requests, ordered as enum sim_admin_request. */
    PROGRAM_SNAPSHOTS, /* Asking for a snapshot. */
    PROGRAM_TRANSFER,  /* Transferring leadership. */
    PROGRAM_ADD,       /* Adding a member. */
    PROGRAM_REMOVE,    /* Removing a member. */
    /* The file's patterns for replies, which must also fit late in a run. */
    PROGRAM_LATE_REPLIES,
    PROGRAM_PARTS, /* The number of parts. */
};

struct program_suspicion {
    enum program_part part;
    uint32_t n_nodes;         /* Size of the cluster for the smoke run. */
    bool needs_admin_request; /* Whether that run must make an admin request. */
    /* Message for the user if the part does not work there either. With NULL,
     * only a suspicion that arises in the smoke run counts. */
    char *problem;
};

/* Takes the oldest suspicion that was not taken yet, and returns false if there
 * is none. A repeated suspicion is given only once. The type owns `problem`. */
bool program_take_suspicion(const struct sim_node_type *type,
                            struct program_suspicion *suspicion);

/* Prints on stderr what the program printed while it was loaded, and then why
 * it cannot be run. */
void program_print_problem(const struct sim_node_type *type,
                           const char *problem);

/* Returns the cluster size for a smoke run that is nearest to `wanted`. */
uint32_t program_smoke_nodes(const struct sim_node_type *type, uint32_t wanted);

/* Dedicates this process to a smoke run of `part`, and forgets earlier runs.
 * `command_bytes`, unless it is 0, replaces the limit on a command's size. */
void program_begin_smoke_run(const struct sim_node_type *type,
                             enum program_part part, uint32_t command_bytes);

/* Returns whether the part has worked in the smoke run, before a suspicion. */
bool program_has_passed_smoke_run(const struct sim_node_type *type);

#endif
