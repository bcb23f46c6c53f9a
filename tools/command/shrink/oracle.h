/* Scenarios tried out for one failure.
 *
 * A candidate runs a scenario with one seed after the other, in processes of
 * their own, and looks for runs that fail in the same way: the same property,
 * by the same check (failure/failure.h). A node that crashes ends only that
 * process, which may be the failure that is looked for. The processes of a
 * program that stays alive serve one candidate after the other.
 *
 * What a candidate finds and costs does not depend on the number of workers. */
#ifndef TOOLS_SHRINK_ORACLE_H
#define TOOLS_SHRINK_ORACLE_H

#include "sim/check/stall_kind.h"
#include "tools/command/failure/failure.h"

struct cJSON;
struct task_pool;

enum seed_goal {
    GOAL_FIRST,    /* the first seed that fails */
    GOAL_LIGHTEST, /* the one with the least run_weight() */
    GOAL_EVERY,    /* each has to fail; the result is that of the first */
};

struct candidate {
    const struct cJSON *scenario; /* one that is not valid fails in no way */
    enum seed_goal goal;
    uint64_t seed;      /* the first, */
    uint64_t next_seed; /* and the others, from here on */
    uint32_t n_seeds;   /* both together */
    uint64_t budget;   /* no more seeds are begun once runs have cost this much;
                          or SIM_UNLIMITED */
    uint64_t run_cost; /* as expected, to share out the seeds; 0: unknown */
    uint64_t max_failing_step; /* a failure of more `steps` does not count */
    uint64_t max_steps;        /* a run is stopped there */
    uint64_t wait_us; /* in place of a longer "progress_within"; 0: none */
};

/* A run that failed. */
struct failing_run {
    uint64_t seed;
    bool stalls;      /* it failed for what did not happen in time */
    uint64_t steps;   /* until it failed, or until the stall began, */
    uint64_t time_us; /* and that time, virtual */
    uint64_t total_steps, end_us; /* with the stall, or the audit */
    uint64_t actions; /* faults, and requests of clients and the operator */
    uint64_t cost;    /* for making it, in about the time of a step */
    uint64_t events;  /* that its process survived, if it did not; else 0 */
    char message[SIM_VIOLATION_TEXT_SIZE]; /* failure_message() */
    enum sim_stall_kind stall;
};

/* Returns how much of a run there is to read. An action counts as steps. */
uint64_t run_weight(uint64_t steps, uint64_t actions);

struct oracle {
    struct failure wanted;
    /* One check covers stalls of several kinds. Any will do until the first
     * run has shown its kind. */
    bool knows_stall;
    enum sim_stall_kind stall;
    const struct sim_node_type *node_type; /* the implementation */
    uint32_t workers;                      /* at the same time */
    uint64_t deadline_us;   /* wall-clock time after which nothing is found */
    uint64_t max_runs;      /* no candidate begins after so many; 0: no limit */
    uint64_t hang_us;       /* processor time of a run that hangs; 0: unknown */
    uint64_t n_runs, spent; /* so far; the sum of their costs */
    int error;              /* errno: no process could be started; 0 */
    struct task_pool *pool; /* the workers; NULL before the first candidate */
};

/* Runs the scenario, which was parsed with this seed, to see what is to be
 * shrunk: how it fails (nothing if it does not). Returns false if time is up,
 * an interrupt came, or no process could be started. */
bool oracle_find_failure(struct oracle *oracle,
                         const struct sim_scenario *scenario, uint64_t seed,
                         struct failure *failure);

/* Runs a candidate. Returns false if its goal is not reached, time is up, or an
 * interrupt came. */
bool oracle_test(struct oracle *oracle, const struct candidate *candidate,
                 struct failing_run *result);

/* Runs `n` candidates for GOAL_FIRST side by side, and returns the first of
 * them that finds a failure, or NULL. */
const struct candidate *oracle_test_any(struct oracle *oracle,
                                        const struct candidate *each,
                                        uint32_t n, struct failing_run *result);

/* Makes the run of the candidate's first seed again, which ended as `run`, and
 * returns its script_log(), to be freed; NULL if there is none. `recording`, or
 * NULL, is followed in place of the seed; `run` then gets its `end_us`. */
struct cJSON *oracle_record(struct oracle *oracle,
                            const struct candidate *candidate,
                            struct sim_recording *recording,
                            struct failing_run *run);

/* Runs a child to its end, which is CHILD_STOPPED once time is up. */
void oracle_run_child(const struct oracle *oracle, struct child *child,
                      const struct child_options *options);

/* Returns whether `max_runs` are made. */
bool oracle_is_out_of_runs(const struct oracle *oracle);

/* Returns whether the time or the runs are used up, or an interrupt came. */
bool oracle_is_done(const struct oracle *oracle);

#endif
