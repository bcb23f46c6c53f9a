/* Hunts mechanical mutants: raft/ with one operator, condition or statement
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
    const char *build;                 /* The shared objects go here. */
    const char *node;          /* It is in Python or Go; NULL is raft/. */
    struct strvec sources;     /* These files of it are changed. */
    uint64_t count;            /* So many are drawn; with 0, `only` decides. */
    struct option_number seed; /* The draw uses it. */
    const char *only; /* Commas separate these names; NULL takes all. */
    uint64_t runs;    /* Each mutant gets at most so many. */
};

enum mechanical_result {
    MECHANICAL_UNDECIDED, /* The hunt ended first. */
    MECHANICAL_FOUND,
    MECHANICAL_DIED, /* It was found, but not by a check of the simulator. */
    MECHANICAL_UNNOTICED,
    MECHANICAL_NO_EFFECT,
    MECHANICAL_NOT_BUILT,
    MECHANICAL_RESULTS,
};

struct mechanical_mutant {
    struct job job;
    struct mechanical *hunt;
    const cJSON *change; /* build.py describes it; the control has none. */
    char *path;          /* --node takes it. */
    enum mechanical_result result;
    char found_by[FAILURE_CHECK_SIZE];
    uint64_t n_changed; /* So many runs passed with another hash. */
    /* This run failed, or else was the first with another hash. */
    const char *scenario; /* It is NULL if there is no such run. */
    uint64_t seed;
};

struct mechanical {
    struct driver driver;
    struct mechanical_options options;
    cJSON *built;      /* build.py has printed this. */
    uint64_t possible; /* The draw is from so many mutants. */
    struct mechanical_mutant control, *mutants;
    size_t n_mutants, n_begun, n_ended;
    char (*hashes)[RUN_HASH_SIZE];    /* The control's runs have these. */
    uint64_t last_run_us, longest_us; /* The wall clock times those runs. */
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
