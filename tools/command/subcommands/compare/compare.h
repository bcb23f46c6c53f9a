/* Runs the same scenarios and seeds on several Raft implementations ("nodes"),
 * and prints tables that compare the results.
 *
 * Each implementation has its own worker processes, so a crash or a hang costs
 * one run. Metrics cover only the runs that all implementations completed. */
#ifndef TOOLS_COMPARE_H
#define TOOLS_COMPARE_H

#include "tools/command/cli/seeds.h"
#include "tools/command/jobs/driver.h"

#define COMPARE_MAX_NODES 8u
#define COMPARE_MAX_SEEDS 100000u

/* The result of a run, from the best to the worst. */
enum compare_end {
    COMPARE_NOT_RUN, /* The comparison was interrupted or given up. */
    COMPARE_AS_EXPECTED,
    COMPARE_LACKS, /* It missed an expectation, and lacks a required feature. */
    COMPARE_UNMET, /* It missed an expectation, and lacks no such feature. */
    COMPARE_VIOLATED, /* It violated a property. */
    COMPARE_CONTRACT, /* It broke its contract with the simulator. */
    COMPARE_DIED,
    COMPARE_END_COUNT
};

struct compare_run {
    enum compare_end end;
    bool whole; /* Whether the run lasted for its whole duration. */
    struct outcome_metrics figures;
};

/* The runs of one scenario on one implementation. */
struct compare_cell {
    struct compare_run *runs; /* One for each seed, in order. */
    enum compare_end worst;
    uint64_t n_worst, n_run;
    struct outcome first;      /* The first run with the worst result. */
    struct failed_run failure; /* That run's failure; `first` has none. */
};

struct compare_node {
    const char *word; /* Value of --node. */
    const struct sim_node_type *type;
};

struct compare_options {
    struct run_request request;
    const char *executable; /* Path of raftsim, for the workers. */
    const char *const *scenarios;
    uint32_t n_scenarios;
    struct compare_node nodes[COMPARE_MAX_NODES];
    uint32_t n_nodes;
    struct seeds seeds; /* at most COMPARE_MAX_SEEDS */
    uint32_t workers;
};

/* A violated property, and how many runs of each node violated it. */
struct compare_violation {
    char what[FAILURE_WHAT_SIZE];
    uint64_t count[COMPARE_MAX_NODES];
};

struct compare {
    struct compare_options options;
    struct compare_cell *cells; /* [scenario][node] */
    struct compare_violation *violations;
    size_t n_violations, violations_capacity;
    enum driver_end end;
};

/* Runs the comparison, with progress on stderr. The caller frees it. */
void compare_run(struct compare *compare,
                 const struct compare_options *options);
void compare_free(struct compare *compare);

struct compare_cell *compare_cell(const struct compare *compare,
                                  uint32_t scenario, uint32_t node);

/* Prints the tables, as aligned text or as Markdown. */
void compare_print(const struct compare *compare, bool markdown, FILE *out);

#endif
