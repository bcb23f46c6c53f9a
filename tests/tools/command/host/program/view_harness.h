/* Test harness for the view: the state that raftsim accepts as a node's own. It
 * derives that from the variables that the Raft shows after each step, which a
 * thread may have updated only in part. The test reports the variables of node
 * 2 of 3 itself, and no process runs. */
#ifndef TESTS_VIEW_HARNESS_H
#define TESTS_VIEW_HARNESS_H

#include "tools/command/host/program/internal.h"

/* The id of the node under test. */
#define VIEW_SELF 2u
#define VIEW_MAX_LOGS 64u  /* The most logs of other nodes. */
#define VIEW_LOG_SIZE 128u /* Bytes for a log's text, with its zero. */

/* The variables that the Raft shows. A log is a text with one letter for the
 * term of each entry, 'a' being term 1. The command of an entry is its
 * index. */
struct variables {
    enum sim_role role;
    uint64_t term;
    uint32_t vote;                /* the node voted for, or SIM_NONE */
    uint64_t commit;              /* the commit index */
    struct sim_position snapshot; /* the last entry that its snapshot covers */
    char log[VIEW_LOG_SIZE];
    /* entries at the start of `log` that it has discarded */
    uint64_t n_dropped;
};

struct view_harness {
    struct program program;          /* What the node's program has declared. */
    struct program_node node;        /* The node under test, with its view. */
    struct sim_apply_counts applies; /* Counts the entries that it applied. */
    struct variables reported;       /* The variables of the last step. */
    /* The logs of the other nodes. */
    char logs[VIEW_MAX_LOGS][VIEW_LOG_SIZE];
    size_t n_logs;
    char committed[VIEW_LOG_SIZE]; /* The log that they have committed. */
    /* The node that campaigns in any new term, or SIM_NONE, and the latest
     * earlier term in which it has done so. */
    uint32_t candidate;
    uint64_t campaigned_term;
    /* The modulus that turns an entry's index into its command; 0: none. */
    size_t n_commands;
};

/* Sets up the node, with an empty log in term 0. */
void view_begin(struct view_harness *view);

/* Gives another node this log. */
void view_add_log(struct view_harness *view, const char *log);

/* Ends a step with the variables `now`. `is_unfinished` means that a thread is
 * in the middle of its work. `sent_to` is the node that was sent a message in
 * the step, or SIM_NONE. */
void view_look(struct view_harness *view, const struct variables *now,
               bool is_unfinished, uint32_t sent_to);

/* Writes the accepted log into `log`. An entry at a wrong index is a '?'. */
void view_log(const struct view_harness *view, char log[VIEW_LOG_SIZE]);

/* Returns whether the view has a vote for node `vote` in `term`: as the node's
 * current vote, or as one that it may have cast without showing it. */
bool view_has_vote(const struct view_harness *view, uint64_t term,
                   uint32_t vote);

/* Frees what the harness owns. */
void view_end(struct view_harness *view);

#endif
