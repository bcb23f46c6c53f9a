/* Mutation testing with generated ("mechanical") mutants. Each is raft/, or a
 * Raft in Python or Go, with one operator, condition or statement changed.
 *
 * The unchanged Raft (the control) makes all runs first. Each mutant then makes
 * them until one fails. If none does, the hashes of their traces say whether
 * the change had any effect. */
#ifndef TOOLS_MECHANICAL_H
#define TOOLS_MECHANICAL_H

#include "tools/command/subcommands/hunt/hunt.h"

#define MECHANICAL_MAX_RUNS 10000000u /* Upper bound on `runs` below. */

struct mechanical_options {
    const struct hunt_options *common; /* Scenarios, workers and so on. */
    const char *build;                 /* Directory for the shared objects. */
    /* The Raft to mutate: a Python file or a Go folder, or NULL for raft/. */
    const char *node;
    struct strvec sources;     /* That Raft's files to mutate. */
    uint64_t count;            /* Mutants to draw; 0: just those in `only`. */
    struct option_number seed; /* Seed that draws them. */
    const char *only; /* Mutants to keep, "NAME,NAME"; NULL keeps all. */
    uint64_t runs;    /* Limit on the runs of each mutant. */
};

enum mechanical_result {
    MECHANICAL_UNDECIDED, /* The hunt ended first. */
    MECHANICAL_FOUND,     /* A check of the simulator failed. */
    MECHANICAL_DIED,      /* It crashed or hung before a check failed. */
    MECHANICAL_UNNOTICED, /* Some traces changed, but all runs passed. */
    MECHANICAL_NO_EFFECT, /* All runs were the same as without it. */
    MECHANICAL_NOT_BUILT, /* It does not compile. */
    MECHANICAL_RESULTS,   /* The number of results above. */
};

struct mechanical_mutant {
    struct job job;          /* Its runs, in a worker process. */
    struct mechanical *hunt; /* The session that it belongs to. */
    const cJSON *change; /* Its entry in `manifest`; NULL for the control. */
    char *path;          /* The built mutant's library or program. */
    enum mechanical_result result;
    char found_by[FAILURE_CHECK_SIZE]; /* Failed check, "crash", ..., or "". */
    uint64_t n_changed;                /* Runs that passed with another hash. */
    /* The run that failed, or else the first with another hash. */
    const char *scenario; /* NULL if there is no such run. */
    uint64_t seed;        /* Seed of that run. */
};

struct mechanical {
    struct driver driver; /* Runs the jobs in worker processes. */
    struct mechanical_options options;
    cJSON *manifest;     /* JSON list of the mutants that were built. */
    uint64_t n_possible; /* Count of all mutants that could be drawn. */
    struct mechanical_mutant control, *mutants;
    /* Counts of all mutants, those begun, and those ended plus the control. */
    size_t n_mutants, n_begun, n_ended;
    char (*hashes)[RUN_HASH_SIZE]; /* The control's trace hashes, by run. */
    /* Wall clock: when the control's latest run ended, and the duration of its
     * longest run. A mutant whose run takes far longer counts as hung. */
    uint64_t last_run_us, longest_us;
    enum driver_end end; /* Why the hunt ended. */
};

/* Samples and builds the mutants. Returns false after printing why not. The
 * caller frees the hunt, whatever is returned. */
bool mechanical_init(struct mechanical *hunt,
                     const struct mechanical_options *options);

/* Runs the control and then, if that passes, the mutants. */
void mechanical_run(struct mechanical *hunt);

void mechanical_print(const struct mechanical *hunt, bool markdown, FILE *out);

/* Returns the results as one line of JSON, to be freed. */
char *mechanical_json(const struct mechanical *hunt);

void mechanical_free(struct mechanical *hunt);

#endif
