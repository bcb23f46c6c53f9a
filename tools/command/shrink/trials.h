/* Scenarios tried out for one failure.
 *
 * A trial runs a scenario with one seed after the other, in processes of their
 * own, and looks for runs that fail in the same way: the same property, by the
 * same check (failure/failure.h). A node that crashes ends only that
 * process, which may be the failure that is looked for. The processes of a
 * program that stays alive serve one trial after the other.
 *
 * What a trial finds and costs does not depend on the number of workers. */
#ifndef TOOLS_TRIALS_H
#define TOOLS_TRIALS_H

#include "sim/check/stall_kind.h"
#include "tools/command/failure/failure.h"

struct cJSON;
struct task_pool;

enum trial_goal {
    TRIAL_FIRST,    /* the first seed that fails */
    TRIAL_LIGHTEST, /* the one with the least trial_weight() */
    TRIAL_EVERY,    /* each has to fail; the result is that of the first */
};

struct trial {
    const struct cJSON *scenario; /* one that is not valid fails in no way */
    enum trial_goal goal;
    uint64_t seed;      /* the first, */
    uint64_t next_seed; /* and the others, from here on */
    uint32_t n_seeds;   /* both together */
    uint64_t budget;   /* no more seeds are begun once runs have cost this much;
                          or SIM_UNLIMITED */
    uint64_t run_cost; /* as expected, to share out the seeds; 0: unknown */
    uint64_t most_steps; /* a failure of more `steps` does not count */
    uint64_t max_steps;  /* a run is stopped there */
    uint64_t wait_us;    /* in place of a longer "progress_within"; 0: none */
};

/* A run that failed. */
struct trial_result {
    uint64_t seed;
    bool stalls;                /* it failed for what did not happen in time */
    uint64_t steps;             /* until it failed, or until the stall began, */
    uint64_t time_us;           /* and that time, virtual */
    uint64_t all_steps, end_us; /* with the stall, or the audit */
    uint64_t actions; /* faults, and requests of clients and the operator */
    uint64_t cost;    /* for making it, in about the time of a step */
    uint64_t events;  /* that its process survived, if it did not; else 0 */
    char words[SIM_VIOLATION_TEXT_SIZE]; /* failure_words() */
    enum sim_stall_kind stall;
};

/* Returns how much of a run there is to read. An action counts as steps. */
uint64_t trial_weight(uint64_t steps, uint64_t actions);

struct trials {
    struct failure wanted;
    /* One check covers stalls of several kinds. Any will do until the first
     * run has shown its kind. */
    bool knows_stall;
    enum sim_stall_kind stall;
    const struct sim_node_type *node_type; /* the implementation */
    uint32_t workers;                      /* at the same time */
    uint64_t deadline_us;   /* wall-clock time after which nothing is found */
    uint64_t max_runs;      /* no trial begins after so many; 0: no limit */
    uint64_t hang_us;       /* processor time of a run that hangs; 0: unknown */
    uint64_t n_runs, spent; /* so far; the sum of their costs */
    int error;              /* errno: no process could be started; 0 */
    struct task_pool *pool; /* the workers; NULL before the first trial */
};

/* Runs the scenario, which was parsed with this seed, to see what is to be
 * shrunk: how it fails (nothing if it does not). Returns false if time is up,
 * an interrupt came, or no process could be started. */
bool trials_first(struct trials *trials, const struct sim_scenario *scenario,
                  uint64_t seed, struct failure *failure);

/* Runs a trial. Returns false if its goal is not reached, time is up, or an
 * interrupt came. */
bool trials_run(struct trials *trials, const struct trial *trial,
                struct trial_result *result);

/* Runs `n` trials for TRIAL_FIRST side by side, and returns the first of them
 * that finds a failure, or NULL. */
const struct trial *trials_run_any(struct trials *trials,
                                   const struct trial *each, uint32_t n,
                                   struct trial_result *result);

/* Makes the run of the trial's first seed again, which ended as `run`, and
 * returns its script_log(), to be freed; NULL if there is none. `recording`, or
 * NULL, is followed in place of the seed; `run` then gets its `end_us`. */
struct cJSON *trials_record(struct trials *trials, const struct trial *trial,
                            struct sim_recording *recording,
                            struct trial_result *run);

/* Runs a child to its end, which is CHILD_STOPPED once time is up. */
void trials_run_child(const struct trials *trials, struct child *child,
                      const struct child_options *options);

/* Returns whether `max_runs` are made. */
bool trials_have_all_runs(const struct trials *trials);

/* Returns whether the time or the runs are used up, or an interrupt came. */
bool trials_are_over(const struct trials *trials);

/* Ends the workers, and the processes of their nodes. */
void trials_end(struct trials *trials);

#endif
