/* The shrinker's oracle decides whether a candidate scenario still fails in the
 * same way: the same property, by the same check (failure/failure.h).
 *
 * It runs the scenario with one seed after the other, in worker processes. A
 * node that crashes ends only its worker, which may be the wanted failure. The
 * processes of a program that stays alive serve one candidate after the other.
 * Results and costs do not depend on the number of workers. */
#ifndef TOOLS_SHRINK_ORACLE_H
#define TOOLS_SHRINK_ORACLE_H

#include "sim/checks/safety/stall_kind.h"
#include "tools/command/triage/failure/failure.h"

struct artifact;
struct cJSON;
struct task_pool;

enum seed_goal {
    GOAL_FIRST,    /* Find the first seed that fails. */
    GOAL_LIGHTEST, /* Find the failing seed with the least run_weight(). */
    GOAL_EVERY,    /* Every seed has to fail; the result is the first run. */
};

/* A scenario to try, with its seeds and limits. A step is one input to a node.
 * A cost estimates processor time, in units of about one step. */
struct candidate {
    const struct cJSON *scenario; /* If it is invalid, it does not fail. */
    enum seed_goal goal;
    uint64_t seed;      /* First seed. */
    uint64_t next_seed; /* Second seed; the others count up from it. */
    uint32_t n_seeds;
    uint64_t budget;   /* Cost after which no seed begins, or SIM_UNLIMITED. */
    uint64_t run_cost; /* Expected cost of one seed's run; 0: unknown. */
    uint64_t max_failing_step; /* Last step at which a failure counts. */
    uint64_t max_steps;        /* Step at which a run is stopped. */
    uint64_t wait_us;          /* Cap on the wait for progress; 0: none. */
};

/* The seed, size and outcome of a run that failed. Times are virtual. */
struct failing_run {
    uint64_t seed;
    bool stalls;             /* Whether it is a stall: a lack of progress. */
    uint64_t steps, time_us; /* Step and time of failure or stall onset. */
    uint64_t total_steps, end_us; /* Step and time at which the run ended. */
    uint64_t actions; /* Faults, and requests of clients and the operator. */
    uint64_t cost;    /* Estimated processor time, in steps. */
    /* Number of events (inputs, faults, disk writes) that were handled. If a
     * node died in the next event, a rerun stops after this many. */
    uint64_t events;
    char message[SIM_VIOLATION_TEXT_SIZE]; /* Says what failed. */
    enum sim_stall_kind stall; /* What did not happen, if `stalls`. */
};

/* Returns a run's size for a reader: its steps, plus ten for each action. */
uint64_t run_weight(uint64_t steps, uint64_t actions);

struct oracle {
    /* The caller sets the fields from `node_type` to `max_runs`. */
    const struct sim_node_type *node_type; /* The Raft under test. */
    uint32_t workers;     /* Parallel processes; 0 runs in this process. */
    uint64_t deadline_us; /* Wall-clock time at which work stops. */
    uint64_t max_runs; /* Runs after which no candidate begins; 0: no limit. */

    struct failure wanted; /* The failure that a candidate has to reproduce. */
    bool knows_site;       /* Whether its site is that of the present build. */
    bool match_stall;      /* Whether a stall counts only if of kind `stall`. */
    enum sim_stall_kind stall; /* The kind of stall to reproduce. */
    /* Processor time after which a run counts as hung; 0 if unknown. */
    uint64_t hang_us;
    uint64_t n_runs, spent; /* Runs so far, and the sum of their costs. */
    int error;              /* errno if no process could be started, or 0. */
    struct task_pool *pool; /* The workers; NULL before the first candidate. */
};

/* Runs the original scenario, which was parsed with this seed, and stores how
 * it fails, if it does, in `failure`. Returns false if time is up, an interrupt
 * came, or no process could be started. */
bool oracle_find_failure(struct oracle *oracle,
                         const struct sim_scenario *scenario, uint64_t seed,
                         struct failure *failure);

/* Returns a saved failure as the present build has it. If its check may have
 * changed, as saved_message.h describes, that takes a run. */
struct failure oracle_update_failure(struct oracle *oracle,
                                     const struct artifact *saved);

/* Runs one candidate, or `n` with GOAL_FIRST side by side. Returns the first
 * that reaches its goal, and stores its run in `result`. Returns NULL if none
 * does, time is up, or an interrupt came. */
const struct candidate *oracle_test(struct oracle *oracle,
                                    const struct candidate *candidates,
                                    uint32_t n, struct failing_run *result);

/* Repeats `run`, the run of the candidate's first seed, and returns a log of
 * its faults, requests and messages, to be freed, or NULL. A `recording` that
 * is not NULL is replayed in place of the seed. Sets `run->end_us`. */
struct cJSON *oracle_record(struct oracle *oracle,
                            const struct candidate *candidate,
                            struct sim_recording *recording,
                            struct failing_run *run);

/* Repeats `run`, and returns the scenario's "needs_timing", to be freed. That
 * may take a second beyond the deadline; after that, the object is empty. */
struct cJSON *oracle_timing(struct oracle *oracle, const struct cJSON *scenario,
                            const struct failing_run *run);

/* Runs any child process until it ends, or stops it at `deadline_us`. */
void oracle_run_child(const struct oracle *oracle, struct child *child,
                      const struct child_options *options);

/* Returns whether `max_runs` is reached. */
bool oracle_is_out_of_runs(const struct oracle *oracle);

/* Returns whether the time or the runs are used up, or an interrupt came. */
bool oracle_is_done(const struct oracle *oracle);

#endif
