/* A hunt of mechanical mutants: raft/ with one operator, condition or statement
 * changed (changes.py), each built as a shared object (build.py); or a Raft in
 * Python or Go with such a change (programs.py).
 *
 * The control, which has no change, makes all runs first. Each mutant then
 * makes the same runs until one fails. If none does, their hashes say whether
 * the change had any effect. */
#ifndef TOOLS_MECHANICAL_H
#define TOOLS_MECHANICAL_H

#include "tools/command/cli/json_tree.h"
#include "tools/command/subcommands/hunt/hunt.h"

#define MECHANICAL_MAX_RUNS 10000000u

struct mechanical_options {
    const struct hunt_options *common; /* Both kinds of hunts have these. */
    const char *build;                 /* the folder for the shared objects */
    const char *node;                  /* a Raft in Python or Go; NULL: raft/ */
    struct arguments sources;          /* its files that are changed */
    uint64_t count;            /* how many are drawn; 0: only those of `only` */
    struct option_number seed; /* for the draw */
    const char *only; /* names, with commas between; NULL: all of the draw */
    uint64_t runs;    /* the most for each mutant */
};

enum mechanical_result {
    MECHANICAL_UNDECIDED, /* the hunt ended before */
    MECHANICAL_FOUND,
    MECHANICAL_DIED, /* found as well, but not by a check of the simulator */
    MECHANICAL_UNNOTICED,
    MECHANICAL_NO_EFFECT,
    MECHANICAL_NOT_BUILT,
    MECHANICAL_RESULTS,
};

struct mechanical_mutant {
    struct job job;
    struct mechanical *hunt;
    const cJSON *change; /* as build.py describes it; NULL: the control */
    char *path;          /* for --node */
    enum mechanical_result result;
    char found_by[FAILURE_CHECK_SIZE];
    uint64_t n_changed; /* runs that passed with another hash */
    /* The run that failed, or else the first with another hash. */
    const char *scenario; /* NULL: none */
    uint64_t seed;
};

struct mechanical {
    struct driver driver;
    struct mechanical_options options;
    cJSON *built;      /* what build.py printed */
    uint64_t possible; /* mutants that there are to draw from */
    struct mechanical_mutant control, *mutants;
    size_t n_mutants, n_begun, n_ended;
    char (*hashes)[RUN_HASH_SIZE]; /* those of the control's runs */
    uint64_t heard_us, longest_us; /* wall-clock times of those runs */
    enum driver_end end;
};

/* Draws and builds the mutants. Returns false after printing why not. The
 * caller frees the hunt in any case. */
bool mechanical_init(struct mechanical *hunt,
                     const struct mechanical_options *options);

/* Runs the control and then, if that passes, the mutants. */
void mechanical_run(struct mechanical *hunt);

void mechanical_print(const struct mechanical *hunt, bool markdown, FILE *out);

/* Returns the results as one line of JSON, to be freed. */
char *mechanical_json(const struct mechanical *hunt);

void mechanical_free(struct mechanical *hunt);

#endif
