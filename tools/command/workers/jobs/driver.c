#include "tools/command/workers/jobs/driver.h"

#include <assert.h>
#include <inttypes.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "sim/base/out_of_memory.h"
#include "sim/base/text.h"
#include "sim/checks/safety/checks.h"
#include "sim/checks/safety/survivable.h"
#include "tools/command/cli/progress_bar.h"
#include "tools/command/cli/strvec.h"
#include "tools/command/cli/terminal.h"
#include "tools/command/host/load/node.h"
#include "tools/command/host/program/program.h"
#include "tools/command/triage/failure/failure.h"
#include "tools/command/triage/failure/post_mortem.h"
#include "tools/command/triage/failure/replay_state.h"
#include "tools/command/workers/process/crash_record.h"
#include "tools/command/workers/runner/guide.h"
#include "tools/command/workers/runner/request.h"
#include "tools/command/workers/runner/runner.h"

#define OUT_OF_MEMORY SIM_OUT_OF_MEMORY "\n"

/* A worker is a process. Callbacks may submit more and so move the array, so
 * refer to a worker by its number across them. */
struct driver_worker {
    struct job *job; /* It is NULL once the worker has no job. */
    /* If it is set, the worker finds the last steps of this death. */
    struct failed_run *death;
    /* It makes the run of the job's `death` again, up to that death. */
    bool precedes_death;
    bool was_good;     /* That run was as expected when it ran alone. */
    bool has_reported; /* It has ended a run. */
    /* Only a shared worker, which reads its jobs from its input, keeps its
     * command line here. */
    struct strvec argv;
    struct pool_limits limits;
};

enum exit_code driver_exit_code(enum driver_end end)
{
    if (end == DRIVER_INTERRUPTED) {
        return EXIT_INTERRUPTED;
    }
    return end == DRIVER_GIVEN_UP ? EXIT_BAD_INPUT : EXIT_AS_EXPECTED;
}

bool driver_can_afford(uint32_t n_workers)
{
    uint32_t most = pool_afford(n_workers);
    if (most < n_workers) {
        complain("--jobs %u: the limit on open files (ulimit -n) allows %u",
                 n_workers, most);
    }
    return most >= n_workers;
}

static bool is_only_late(const struct driver *driver)
{
    return driver->end == DRIVER_GIVEN_UP && !driver->has_printed_problem;
}

bool driver_takes(const struct driver *driver, const struct job *job)
{
    return driver->end == DRIVER_DONE ||
           (job != NULL && job->examines && is_only_late(driver));
}

/* If only the time is up, a run with a slow step goes on: it may be endless. */
static void end_all(struct driver *driver, enum driver_end end)
{
    driver->end = end;
    for (uint32_t i = 0; i < driver->n_submitted; i++) {
        bool waits =
            is_only_late(driver) && pool_had_slow_step(driver->pool, i);
        if (!waits && !driver_takes(driver, driver->workers[i].job)) {
            pool_stop(driver->pool, i);
        }
    }
}

void driver_stop(struct driver *driver)
{
    if (driver->end == DRIVER_DONE) {
        end_all(driver, DRIVER_STOPPED);
    }
}

void driver_give_up(struct driver *driver, const char *program,
                    const char *problem)
{
    progress_bar_clear(&driver->bar);
    if (!driver->has_printed_problem && problem != NULL) {
        driver->has_printed_problem = true;
        complain("%s: %s", program, problem);
    }
    end_all(driver, DRIVER_GIVEN_UP);
}

void driver_renew_workers(struct driver *driver)
{
    driver->first_reusable = driver->n_submitted;
}

/* --- workers for jobs ----------------------------------------------------- */

/* Returns the seeds whose runs have not ended. */
static struct seeds seeds_left(const struct job *job)
{
    const struct run_request *request = &job->request;
    struct seeds seeds =
        request->seeds.given
            ? request->seeds.range
            : (struct seeds){request->seed.value, request->seed.value};
    seeds.first += job->n_done / job->n_files;
    return seeds;
}

static struct strvec argv_of(const struct job *job,
                             const struct run_request *request)
{
    return run_request_argv(request, job->executable,
                            job->replays ? "replay" : "run", job->files,
                            request->seeds.from_input ? 0 : job->n_files);
}

static uint32_t submit(struct driver *driver, struct driver_worker worker,
                       const struct run_request *request)
{
    struct strvec argv = argv_of(worker.job, request);
    uint32_t number;
    if (request->seeds.from_input) {
        number = pool_submit_reader(driver->pool, argv.items, &worker.limits);
        worker.argv = argv;
    } else {
        number = pool_submit(driver->pool, argv.items, &worker.limits);
        strvec_free(&argv);
    }
    assert(number == driver->n_submitted);
    SIM_PUSH(driver->workers, driver->n_submitted, driver->capacity, worker);
    driver->n_open++;
    worker.job->n_workers++;
    if (!driver_takes(driver, worker.job)) {
        pool_stop(driver->pool, number);
    }
    return number;
}

/* Adds a process for the rest of a job. */
static void resume(struct driver *driver, struct job *job)
{
    struct run_request request = job->request;
    request.seeds.range = seeds_left(job);
    outcome_clear(&job->earlier);
    submit(driver, (struct driver_worker){.job = job, .limits = job->limits},
           &request);
}

/* Starts a worker that prints its steps on standard error, of which the pool
 * keeps the end. */
static void ask_for_last_steps(struct driver *driver, struct job *job,
                               struct failed_run *death, uint64_t seed)
{
    struct run_request request = run_request_single(
        &job->request, seed, run_request_is_twice(&job->request, seed));
    struct driver_worker worker = {job, death, .limits = job->limits};
    assert(death != NULL);
    memcpy(request.draws, death->draws, DRAWS_SIZE);
    request.continuation = death->continuation;
    request.keep_going = false;
    request.failures = NULL;
    request.verbose = true;
    worker.limits.cpu_us = worker.limits.silence_us;
    submit(driver, worker, &request);
}

static struct run_request shared_request(const struct job *job)
{
    struct run_request request = job->request;
    request.seeds.from_input = true;
    request.double_check = 0; /* Each job brings its own. */
    return request;
}

static void send_job(struct driver *driver, uint32_t number)
{
    const struct job *job = driver->workers[number].job;
    struct seeds seeds = seeds_left(job);
    char *text =
        sim_format("%" PRIu64 "..%" PRIu64 "/%" PRIu64 " %s", seeds.first,
                   seeds.last, job->request.double_check, job->files[0]);
    pool_say(driver->pool, number, text, strlen(text) + 1);
    free(text);
}

void driver_add(struct driver *driver, struct job *job)
{
    assert(job->n_files == 1 || job->request.until_failure);
    if (!job->shares_worker) {
        resume(driver, job);
        return;
    }
    struct run_request request = shared_request(job);
    struct driver_worker worker = {.job = job, .limits = job->limits};
    /* A worker takes jobs while it has enough time left for one. */
    worker.limits.cpu_us *= 2;
    send_job(driver, submit(driver, worker, &request));
}

/* Returns whether a shared worker does a job as a new one would. */
static bool can_do(const struct driver *driver, uint32_t number,
                   const struct job *job)
{
    const struct driver_worker *worker = &driver->workers[number];
    if (!job->shares_worker || number < driver->first_reusable ||
        job->limits.silence_us != worker->limits.silence_us ||
        job->limits.memory_bytes != worker->limits.memory_bytes ||
        pool_cpu_us(driver->pool, number) + job->limits.cpu_us >
            worker->limits.cpu_us) {
        return false;
    }
    struct run_request request = shared_request(job);
    struct strvec argv = argv_of(job, &request);
    bool same = strvec_equal(&argv, &worker->argv);
    strvec_free(&argv);
    return same;
}

/* Returns a job, but only one for each worker, so that what a death or a
 * callback asks for need not wait long. `n_idle` workers have none. */
static struct job *next_job(struct driver *driver, uint32_t n_idle)
{
    return driver->end == DRIVER_DONE && !runner_is_interrupted() &&
                   driver->n_open - n_idle < driver->n_workers
               ? driver->next(driver)
               : NULL;
}

static void fill_idle_workers(struct driver *driver)
{
    for (struct job *job; (job = next_job(driver, 0)) != NULL;) {
        driver_add(driver, job);
    }
}

static void release(struct driver *driver, uint32_t number)
{
    struct job *job = driver->workers[number].job;
    driver->workers[number].job = NULL;
    if (job != NULL && --job->n_workers == 0) {
        outcome_clear(&job->earlier);
        outcome_clear(&job->death);
        job->end(job);
    }
}

/* Gives the next job to a shared worker that has done its last. */
static void give_next_job(struct driver *driver, uint32_t number)
{
    release(driver, number);
    struct job *job = next_job(driver, 1);
    if (job != NULL && can_do(driver, number, job)) {
        driver->workers[number].job = job;
        job->n_workers++;
        send_job(driver, number);
        return;
    }
    pool_hush(driver->pool, number);
    if (job != NULL) {
        driver_add(driver, job);
    }
}

/* --- outcomes ------------------------------------------------------------- */

static uint32_t mask_of(const struct failed_run *failure)
{
    return sim_survivable_mask(sim_check_named(failure->id.check));
}

/* Returns all that the job's present run has gone on after. */
static struct sim_continuation continuation_so_far(const struct job *job)
{
    struct sim_continuation all = job->request.continuation;
    for (size_t i = 0; i < job->earlier.n_survived; i++) {
        all.checks |= mask_of(&job->earlier.survived[i]);
        all.messages |= job->earlier.survived[i].survived_at;
    }
    return all;
}

/* Returns what the job's present run has to go on after to reach a failure.
 * The kinds of message matter only if it has failed the same check before. */
static struct sim_continuation continuation_to(const struct job *job,
                                               const struct failed_run *failure)
{
    struct sim_continuation all = continuation_so_far(job);
    if ((all.checks & mask_of(failure)) == 0) {
        all.messages = 0;
    }
    return all;
}

/* Keeps the failure until the worker has made its run again, past it. */
static void keep_survived(struct job *job, struct outcome *outcome)
{
    struct outcome *earlier = &job->earlier;
    struct failed_run failure = failed_run_copy(outcome->failure);
    failure.continuation = continuation_to(job, &failure);
    SIM_PUSH(earlier->survived, earlier->n_survived, earlier->survived_capacity,
             failure);
    outcome_clear(outcome);
}

/* Gives a failure of the job's present run all that repeats it. */
static void locate(const struct job *job, struct failed_run *failure)
{
    failure->seed = seeds_left(job).first;
    memcpy(failure->draws, job->draws, DRAWS_SIZE);
    failure->continuation = continuation_to(job, failure);
}

/* Hands on the outcome of the job's present run. Returns false if that ends the
 * job early. */
static bool yield(struct driver *driver, uint32_t number,
                  struct outcome *outcome)
{
    struct job *job = driver->workers[number].job;
    struct seeds seeds = seeds_left(job);
    bool failed = outcome->failure != NULL;
    outcome->seed = seeds.first;
    outcome->file = (uint32_t)(job->n_done % job->n_files);
    outcome->cpu_us = pool_cpu_us(driver->pool, number);
    if (failed) {
        locate(job, outcome->failure);
    }
    for (size_t i = 0; i < outcome->n_others; i++) {
        locate(job, &outcome->others[i]);
    }
    outcome->survived = job->earlier.survived;
    outcome->n_survived = job->earlier.n_survived;
    job->earlier = (struct outcome){.survived = NULL};
    bool is_last =
        seeds.first == seeds.last && outcome->file + 1 == job->n_files;
    job->n_done++;
    job->was_terminated = false;
    if (!job->examines) {
        driver->n_runs++;
        driver->n_failed += failed ? 1 : 0;
    }
    bool goes_on =
        job->take(job, outcome) && !(failed && job->request.until_failure);
    job->is_over = is_last || !goes_on;
    return goes_on;
}

/* Applies --allow to a death, which the worker cannot do itself. Returns
 * whether the death is waived. */
static bool waive(struct job *job, struct outcome *death, uint64_t seed)
{
    struct sim_remarks remarks = {0};
    if (job->remarks == NULL || job->replays ||
        !failure_is_allowed(&death->failure->id, &job->request.allow)) {
        return false;
    }
    failure_remark_allowed(&death->failure->id, &remarks);
    remark_counts_add_run(job->remarks, &remarks, seed);
    sim_remarks_clear(&remarks);
    outcome_waive(death, &job->request.allow);
    return true;
}

/* Hands on the job's `death`, and goes on with its next run. */
static void yield_death(struct driver *driver, uint32_t number)
{
    struct job *job = driver->workers[number].job;
    struct outcome outcome = job->death;
    struct failed_run *death = outcome.failure;
    uint64_t seed = seeds_left(job).first;
    job->death = (struct outcome){.failure = NULL};
    bool is_stop = death->id.death == DEATH_STOPPED;
    bool is_allowed = waive(job, &outcome, seed);
    yield(driver, number, &outcome);
    if (job->wants_last_steps && !is_allowed && !is_stop) {
        ask_for_last_steps(driver, job, death, seed);
    }
    job->draws[0] = '\0';
    guide_leave(&job->request);
    if (!job->is_over) {
        resume(driver, job);
    }
}

/* A death in the middle of a run is enough to fail it, unless it is excused. */
static bool may_hide_failures(const struct job *job)
{
    bool may_be_excused =
        job->request.excuses_deaths || job->request.allow.count > 0;
    return !job->replays && (job->death.hides_failure ||
                             (may_be_excused && job->death.death_step > 1));
}

static void run_before_death(struct driver *driver, struct job *job)
{
    uint64_t seed = seeds_left(job).first;
    struct run_request request = run_request_single(
        &job->request, seed, run_request_is_twice(&job->request, seed));
    memcpy(request.draws, job->draws, DRAWS_SIZE);
    request.continuation = continuation_so_far(job);
    request.keep_going = false;
    request.spares_nodes = true;
    request.allow = (struct strvec){0};
    if (!job->death.hides_failure) {
        request.max_steps = (struct option_number){
            .given = true, .value = job->death.death_step - 1};
        request.failures = NULL;
    }
    submit(driver,
           (struct driver_worker){job, .precedes_death = true,
                                  .limits = job->limits},
           &request);
}

/* `end` is as for failure_of_death(). */
static void take_death(struct driver *driver, uint32_t number,
                       const struct child_end *end)
{
    struct job *job = driver->workers[number].job;
    job->death = outcome_of_death(end, job->limits.silence_us);
    if (may_hide_failures(job)) {
        run_before_death(driver, job);
    } else {
        yield_death(driver, number);
    }
}

static void take_stop(struct driver *driver, uint32_t number,
                      const struct child_end *end, const char *option)
{
    driver->workers[number].job->death = outcome_of_stop(end->record, option);
    yield_death(driver, number);
}

/* Returns whether a result is that of the job's present run. */
static bool is_due(const struct job *job, const struct outcome *outcome)
{
    enum replay_end end = outcome->replay.end;
    return outcome->seed == seeds_left(job).first &&
           (!job->replays ||
            (end != REPLAY_INTERRUPTED &&
             replay_has_failure(end) == (outcome->failure != NULL)));
}

static void take_result(struct driver *driver, uint32_t number,
                        struct outcome *outcome,
                        const struct sim_remarks *remarks)
{
    struct job *job = driver->workers[number].job;
    driver->workers[number].has_reported = true;
    if (job->remarks != NULL) {
        remark_counts_add_run(job->remarks, remarks, outcome->seed);
    }
    if (!yield(driver, number, outcome) || driver->end != DRIVER_DONE) {
        pool_stop(driver->pool, number);
    } else if (job->is_over && driver->workers[number].argv.count > 0) {
        give_next_job(driver, number);
    }
}

/* --- the client of the pool ----------------------------------------------- */

static void take_line(struct pool_client *self, uint32_t number,
                      const char *text, size_t size)
{
    struct driver *driver = (struct driver *)self;
    struct driver_worker *worker = &driver->workers[number];
    struct job *job = worker->job;
    struct sim_remarks remarks = {0};
    struct outcome outcome;
    char unused[DRAWS_SIZE];
    if (job == NULL || (job->is_over && worker->death == NULL)) {
        return;
    }
    enum outcome_line line =
        outcome_read(text, size, &outcome, &remarks,
                     worker->death == NULL ? job->draws : unused);
    if (worker->death != NULL) {
        worker->was_good = line == OUTCOME_RESULT && outcome.failure == NULL;
        outcome_clear(&outcome);
    } else if (worker->precedes_death) {
        if (line == OUTCOME_RESULT) {
            outcome_add_hidden(&job->death, &outcome);
        }
        outcome_clear(&outcome);
    } else if (line == OUTCOME_RESULT && is_due(job, &outcome) &&
               outcome.failure != NULL && outcome.failure->is_survived) {
        keep_survived(job, &outcome);
    } else if (line == OUTCOME_RESULT && is_due(job, &outcome)) {
        take_result(driver, number, &outcome, &remarks);
    } else if (line == OUTCOME_RESULT || line == OUTCOME_GARBAGE) {
        outcome_clear(&outcome);
        pool_stop(driver->pool, number);
        take_death(driver, number, NULL);
    }
    sim_remarks_clear(&remarks);
}

/* Returns whether the worker has no code of the node in it. */
static bool runs_program(const struct job *job)
{
    return job->request.type != NULL && program_is_type(job->request.type);
}

static bool stderr_ends_with(const struct child_end *end, const char *text)
{
    size_t size = strlen(end->complaint);
    return size >= strlen(text) &&
           strcmp(end->complaint + size - strlen(text), text) == 0;
}

/* Returns whether the worker had a usage error, or a shell did not find it. */
static bool has_refused(const struct job *job, const struct child_end *end)
{
    return end->kind == CHILD_EXITED && job->refusal != REFUSAL_NEVER &&
           (end->code == EXIT_BAD_INPUT || end->code == 126 ||
            end->code == 127) &&
           (job->refusal == REFUSAL_ALWAYS || end->complaint[0] != '\0');
}

/* Adds a line with the command for the job's present run, if it has one. */
static void add_repeat(struct sim_text *problem, const struct job *job,
                       bool limits_memory)
{
    if (job->is_scratch) {
        return;
    }
    struct run_request run =
        run_request_single(&job->request, seeds_left(job).first, false);
    memcpy(run.draws, job->draws, DRAWS_SIZE);
    run.continuation = continuation_so_far(job);
    run.memory_bytes = limits_memory ? job->limits.memory_bytes : 0;
    char *command = run_request_command(&run, job->executable,
                                        job->replays ? "replay" : "run",
                                        job->files[job->n_done % job->n_files]);
    sim_text_add(problem, "\nRepeat: %s", command);
    free(command);
}

/* An adapter's earlier runs may have leaked the memory. No outcome may depend
 * on which they were, so the run then gets a new worker. */
static void take_memory_limit(struct driver *driver, uint32_t number,
                              const struct death *death)
{
    struct job *job = driver->workers[number].job;
    if (driver->workers[number].has_reported) {
        resume(driver, job);
        return;
    }
    struct sim_text problem = {0};
    char *text = death_describe_memory_limit(death);
    sim_text_put(&problem, text);
    add_repeat(&problem, job, true);
    driver_give_up(driver, "a worker", problem.bytes);
    free(problem.bytes);
    free(text);
}

static void take_refusal(struct driver *driver, const struct job *job,
                         const struct child_end *end)
{
    struct sim_text problem = {0};
    size_t size = strlen(end->complaint);
    if (end->kind == CHILD_NOT_STARTED) {
        sim_text_add(&problem, "could not be started: %s", strerror(end->code));
    } else if (stderr_ends_with(end, OUT_OF_MEMORY)) {
        sim_text_add(&problem,
                     "reached the limit on its own memory, which holds the %s; "
                     "raise --max-memory",
                     runs_program(job) ? "nodes' files and messages"
                                       : "nodes too");
    } else {
        sim_text_add(&problem, "refused its work (exit code %d)", end->code);
    }
    if (size > 0) {
        sim_text_add(&problem, ":\n%.*s",
                     (int)size - (end->complaint[size - 1] == '\n'),
                     end->complaint);
    }
    if (end->kind != CHILD_NOT_STARTED && runs_program(job)) {
        add_repeat(&problem, job, stderr_ends_with(end, OUT_OF_MEMORY));
    }
    driver_give_up(driver, job->executable, problem.bytes);
    free(problem.bytes);
}

/* Returns whether the worker got a signal such as a shutdown or a scheduler
 * sends. (A node that sends one to itself does so again in the retry.) */
static bool was_terminated(const struct child_end *end)
{
    return (end->kind == CHILD_EXITED && end->code == EXIT_INTERRUPTED) ||
           (end->kind == CHILD_KILLED &&
            (end->code == SIGTERM || end->code == SIGINT ||
             end->code == SIGHUP));
}

/* Returns whether the run was over in time, and only its diagnosis was not. */
static bool has_slow_diagnosis(const struct job *job,
                               const struct child_end *end)
{
    return (end->kind == CHILD_SILENT || end->kind == CHILD_CPU_LIMIT) &&
           end->record != NULL && end->record->is_diagnosing != 0 &&
           end->record->cause != CRASH_HANG && job->request.identify;
}

/* Returns whether the worker's memory has ended in its first run, which was so
 * long that raftsim's record of it may have filled that. */
static bool is_too_long_for_memory(const struct driver_worker *worker,
                                   const struct child_end *end,
                                   const struct death *death)
{
    return (death->is_memory_limit || stderr_ends_with(end, OUT_OF_MEMORY)) &&
           worker->job->refusal != REFUSAL_NEVER && !worker->has_reported &&
           end->record != NULL &&
           end->record->run_steps > RUNNER_MAX_RECORDED_STEPS;
}

/* Handles a worker that is gone and has not reported its run. */
static void take_lost_worker(struct driver *driver, uint32_t number,
                             const struct child_end *end)
{
    struct job *job = driver->workers[number].job;
    struct death death = death_read(end);
    bool is_refusal = end->kind == CHILD_NOT_STARTED ||
                      (!death.is_of_adapter && has_refused(job, end));
    /* Each incarnation of a program begins afresh, and a retry would wait as
     * long. */
    bool is_final =
        end->kind == CHILD_NOT_STARTED || (is_refusal && runs_program(job));
    /* Only the built-in node, or its mutant, is blamed for that limit. */
    bool is_memory_limit = stderr_ends_with(end, OUT_OF_MEMORY) &&
                           job->refusal != REFUSAL_NEVER &&
                           !node_is_builtin(run_request_node(&job->request));
    if (!is_final && driver->workers[number].argv.count > 0) {
        /* It may have died of what earlier jobs left in it. No outcome may
         * depend on which they were. */
        resume(driver, job);
    } else if (has_slow_diagnosis(job, end)) {
        job->request.identify = false;
        resume(driver, job);
    } else if (end->record != NULL && end->record->was_stepping != 0) {
        take_stop(driver, number, end, "--max-wall-time");
    } else if (is_too_long_for_memory(&driver->workers[number], end, &death)) {
        take_stop(driver, number, end, "--max-memory");
    } else if (death.is_memory_limit && job->refusal != REFUSAL_NEVER) {
        take_memory_limit(driver, number, &death);
    } else if (is_refusal || is_memory_limit) {
        take_refusal(driver, job, end);
    } else if (was_terminated(end) && !job->was_terminated &&
               !job->request.until_failure) {
        job->was_terminated = true;
        resume(driver, job);
    } else {
        take_death(driver, number, end);
    }
    death_clear(&death);
}

static void take_end(struct pool_client *self, uint32_t number,
                     const struct child_end *end)
{
    struct driver *driver = (struct driver *)self;
    struct driver_worker worker = driver->workers[number];
    driver->n_open--;
    if (worker.job != NULL && end->wall_us > 0) {
        worker.job->has_begun = true;
    }
    if (worker.job == NULL || end->kind == CHILD_STOPPED ||
        end->kind == CHILD_INTERRUPTED) {
        /* That says nothing of a run. */
    } else if (worker.death != NULL) {
        outcome_add_last_steps(worker.death, end, worker.was_good);
    } else if (worker.precedes_death) {
        yield_death(driver, number);
    } else if (!worker.job->is_over) {
        take_lost_worker(driver, number, end);
    }
    strvec_free(&driver->workers[number].argv);
    release(driver, number);
    fill_idle_workers(driver);
}

static void take_turn(struct pool_client *self)
{
    struct driver *driver = (struct driver *)self;
    driver->on_tick(driver);
}

enum driver_end driver_run(struct driver *driver)
{
    const struct pool_options options = {
        .workers = driver->n_workers, .is_interrupted = runner_is_interrupted};
    driver->client = (struct pool_client){take_line, take_end, take_turn};
    driver->pool = pool_new(&options, &driver->client);
    runner_catch_interrupt();
    progress_bar_start(&driver->bar);
    fill_idle_workers(driver);
    pool_run(driver->pool);
    progress_bar_clear(&driver->bar);
    bool interrupted = runner_is_interrupted() && driver->end != DRIVER_STOPPED;
    for (uint32_t i = 0; i < driver->n_submitted; i++) {
        release(driver, i); /* The worker was still waiting. */
        strvec_free(&driver->workers[i].argv);
    }
    pool_free(driver->pool);
    free(driver->workers);
    return interrupted ? DRIVER_INTERRUPTED : driver->end;
}
