#define _XOPEN_SOURCE 700

#include "tools/command/subcommands/shrink/trials.h"

#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>

#include "sim/base/memory.h"
#include "sim/base/numbers.h"
#include "sim/random/recording.h"
#include "sim/run/questions.h"
#include "tools/command/cli/json_tree.h"
#include "tools/command/cli/wall_clock.h"
#include "tools/command/load/program.h"
#include "tools/command/process/pool.h"
#include "tools/command/runner/runner.h"
#include "tools/command/subcommands/shrink/script.h"
#include "tools/command/subcommands/shrink/tree.h"

/* An action takes as long to read as this many steps of the run. */
#define STEPS_OF_AN_ACTION 10u

/* Other work takes about the time of a step: a part of setting up a run,
 * this many bytes of messages, and this many of a scenario that is made and
 * read. */
#define COST_OF_A_RUN 100u
#define BYTES_SENT_IN_A_STEP 512u
#define BYTES_READ_IN_A_STEP 16u

/* Programs cost more: they are started, and spoken to by pipes. */
#define COST_OF_PROGRAMS 20000u
#define COST_OF_A_PROGRAM_STEP 20u

/* Counting what a run did takes long. Where a death is looked for, it is done
 * after each of the first COUNTED_EVENTS events, and then only now and then. */
#define COUNTED_EVENTS 256u

/* Seeds are tried in parts, whatever the number of workers: at most this many,
 * each of a cost that is worth a process. */
#define MOST_PARTS 8u
#define COST_OF_A_PART 10000u

/* The acts of the event that ends a process fit into this size. */
#define LAST_ACTS_SIZE 65536u

uint64_t trial_weight(uint64_t steps, uint64_t actions)
{
    return steps + actions * STEPS_OF_AN_ACTION;
}

static bool is_lighter(const struct trial_result *a,
                       const struct trial_result *b)
{
    return trial_weight(a->steps, a->actions) <
           trial_weight(b->steps, b->actions);
}

/* Only this stops a trial that has begun. The limit on runs does not, because
 * the result would then depend on the workers' timing. */
static bool must_stop(const struct trials *trials)
{
    return runner_is_interrupted() || wall_clock_us() >= trials->deadline_us;
}

bool trials_have_all_runs(const struct trials *trials)
{
    return trials->max_runs > 0 && trials->n_runs >= trials->max_runs;
}

bool trials_are_over(const struct trials *trials)
{
    return must_stop(trials) || trials_have_all_runs(trials);
}

void trials_run_child(const struct trials *trials, struct child *child,
                      const struct child_options *options)
{
    child_start(child, options);
    while (!child_wait(child, CHILD_TURN_US) && !must_stop(trials)) {
    }
    child_finish(child, CHILD_STOPPED);
}

/* Returns the trial's scenario, or NULL if it is not valid. */
static struct sim_scenario *parse(struct trials *trials,
                                  const struct trial *trial)
{
    char *text = json_print(trial->scenario);
    struct sim_scenario *scenario =
        sim_scenario_parse(text, strlen(text), &trial->seed, NULL);
    trials->spent += strlen(text) / BYTES_READ_IN_A_STEP;
    free(text);
    if (scenario != NULL && trial->wait_us > 0 &&
        scenario->expect.progress_within_us > trial->wait_us &&
        scenario->expect.progress_within_us != SIM_UNLIMITED) {
        scenario->expect.progress_within_us = trial->wait_us;
    }
    return scenario;
}

static struct sim_options options_of(const struct trials *trials, uint64_t seed,
                                     uint64_t max_steps)
{
    return (struct sim_options){.seed = seed,
                                .node_type = trials->node_type,
                                .checks = true,
                                .max_steps = max_steps};
}

/* --- the run that is to be shrunk ----------------------------------------- */

/* The first run is kept in memory that is shared with its process. */
struct first {
    struct child_work base;
    const struct sim_scenario *scenario;
    struct runner_options runner;
    struct failure failure;
};

static int run_first(struct child_work *self)
{
    struct first *first = (struct first *)self;
    struct runner_outcome outcome;
    signal(SIGINT, SIG_IGN); /* The parent ends this process. */
    runner_run(first->scenario, &first->runner, NULL, &outcome);
    failure_of(&first->failure, &outcome.result, false);
    return 0;
}

bool trials_first(struct trials *trials, const struct sim_scenario *scenario,
                  uint64_t seed, struct failure *failure)
{
    struct first *first = child_share(sizeof *first);
    struct child child;
    *first = (struct first){.base = {run_first},
                            .scenario = scenario,
                            .runner.simulation =
                                options_of(trials, seed, SIM_UNLIMITED)};
    trials_run_child(trials, &child,
                     &(struct child_options){.work = &first->base});
    *failure = first->failure;
    child_unshare(first, sizeof *first);
    if (!child.end.returned) {
        failure_of_death(failure, &child.end);
    }
    trials->error = child.end.kind == CHILD_NOT_STARTED ? child.end.code : 0;
    return trials->error == 0 && child.end.kind != CHILD_STOPPED;
}

/* --- in the process of a trial -------------------------------------------- */

/* A part has some seeds of a trial, in memory shared with their process. */
struct part {
    struct child_work base;
    const struct trials *trials;
    const struct trial *trial;
    struct sim_scenario *scenario;
    uint32_t from, until; /* They are positions among the trial's seeds. */
    uint64_t budget;      /* This is the part's share. */
    uint64_t runs, spent; /* Runs count when they begin, costs at the end. */
    struct trial_result latest; /* The run may not have ended. */
    bool found;
    struct trial_result result;
};

/* This holds the time of each step of a run. */
struct times {
    uint64_t *us;
    size_t count, capacity;
};

static void limit_processor_time(uint64_t more_us)
{
    struct rusage used;
    getrusage(RUSAGE_SELF, &used);
    rlim_t until = (rlim_t)used.ru_utime.tv_sec + (rlim_t)used.ru_stime.tv_sec +
                   (rlim_t)(more_us / 1000000) + 3; /* Each was rounded down. */
    struct rlimit limit = {.rlim_cur = until, .rlim_max = RLIM_INFINITY};
    if (more_us > 0) {
        setrlimit(RLIMIT_CPU, &limit);
    }
}

static void measure(struct part *part, struct sim_simulation *simulation)
{
    const struct sim_result *end = sim_simulation_result(simulation);
    struct trial_result *run = &part->latest;
    run->steps = end->violated ? end->violation.step : end->steps;
    uint64_t breach = sim_simulation_step_of_breach(simulation);
    run->steps = sim_greater(breach, run->steps); /* The audit may find it. */
    run->time_us = end->violated ? end->violation.time_us : end->time_us;
    run->all_steps = sim_simulation_whereabouts(simulation).step;
    run->end_us = end->time_us;
    run->actions = end->faults + end->wishes + end->proposals;
    run->cost =
        end->bytes_sent / BYTES_SENT_IN_A_STEP +
        (!program_is_type(part->trials->node_type)
             ? COST_OF_A_RUN + run->all_steps
             : COST_OF_PROGRAMS + run->all_steps * COST_OF_A_PROGRAM_STEP);
}

static bool stands_still(const struct sim_result *end)
{
    if (end->verdict != SIM_VERDICT_CONTRACT) {
        return false;
    }
    enum sim_check check = sim_check_named(end->check);
    return check == SIM_CHECK_TIME_STANDS_STILL ||
           check == SIM_CHECK_TIMER_NEVER_ADVANCES;
}

/* Finds where a stall begins: with the wait that was in vain, or with the
 * moment at which time stood still. */
static void find_stall(struct sim_simulation *simulation,
                       const struct times *times, struct trial_result *run)
{
    struct sim_question question;
    struct sim_diagnosis none;
    sim_simulation_diagnose(simulation, SIM_OBSTACLE_TO_PROGRESS, &question,
                            &none);
    run->stalls =
        question.stalls || stands_still(sim_simulation_result(simulation));
    if (question.stalls) {
        run->time_us = question.time.from_us - question.waited_us;
    }
    if (run->stalls) {
        run->steps = times->count;
        while (run->steps > 0 && times->us[run->steps - 1] >= run->time_us) {
            run->steps--;
        }
    }
}

/* Returns whether the run fails as wanted. A node may end the process in any
 * event; if that is looked for, `latest` is up to date before each. */
static bool run_one(struct part *part, uint64_t seed, uint64_t max_steps)
{
    const struct trials *trials = part->trials;
    const struct sim_options options = options_of(trials, seed, max_steps);
    struct trial_result *run = &part->latest;
    struct times times = {0};
    struct failure failure;
    part->runs++;
    *run = (struct trial_result){.seed = seed, .cost = COST_OF_A_RUN};
    limit_processor_time(trials->hang_us);
    struct sim_simulation *simulation =
        sim_simulation_new(part->scenario, &options);
    sim_simulation_skip_statistics(simulation);
    while (sim_simulation_advance(simulation, 1) == SIM_VERDICT_RUNNING) {
        struct sim_whereabouts now = sim_simulation_whereabouts(simulation);
        times.us =
            sim_grow(times.us, &times.capacity, now.step, sizeof *times.us);
        while (times.count < now.step) {
            times.us[times.count++] = now.time_us;
        }
        if (trials->wanted.type == FAILURE_DIED) {
            if (run->events < COUNTED_EVENTS || run->events % 32 == 0) {
                measure(part, simulation);
            }
            run->steps = run->all_steps = now.step; /* The audit counts. */
            run->time_us = run->end_us = now.time_us;
            run->events++;
        }
    }
    const struct sim_result *end = sim_simulation_result(simulation);
    measure(part, simulation);
    find_stall(simulation, &times, run);
    snprintf(run->words, sizeof run->words, "%s", failure_words(end));
    run->stall = end->stall;
    failure_of(&failure, end, false);
    part->spent += run->cost;
    sim_simulation_free(simulation);
    free(times.us);
    /* An audit that was cut short might have found something worse. */
    return failure_equal(&failure, &trials->wanted) &&
           (!trials->knows_stall || trials->stall == run->stall) &&
           (failure.type != FAILURE_EXPECTATION || run->all_steps < max_steps);
}

/* Takes in the latest run. Returns false if the part needs no more. */
static bool take_run(struct part *part, bool fails)
{
    const struct trial *trial = part->trial;
    if (!fails || part->latest.steps > trial->most_steps) {
        part->found = part->found && trial->goal != TRIAL_EVERY;
        return trial->goal != TRIAL_EVERY;
    }
    if (!part->found || (trial->goal == TRIAL_LIGHTEST &&
                         is_lighter(&part->latest, &part->result))) {
        part->result = part->latest;
    }
    part->found = true;
    return trial->goal != TRIAL_FIRST;
}

static int run_part(struct child_work *self)
{
    struct part *part = (struct part *)self;
    const struct trial *trial = part->trial;
    bool more = true;
    signal(SIGTERM, SIG_DFL);
    for (uint32_t i = part->from;
         more && i < part->until && part->spent < part->budget; i++) {
        uint64_t seed = i == 0 ? trial->seed : trial->next_seed + i - 1;
        more = take_run(part, run_one(part, seed, trial->max_steps));
    }
    return 0;
}

/* --- in the process that waits -------------------------------------------- */

/* Workers run the parts. Part i is job i of the pool. */
struct part_workers {
    struct pool_client client;
    struct trials *trials;
    struct pool *pool;
    struct part *parts;
    uint32_t n, n_ended;
    bool is_decided;
    const struct part *found; /* It is NULL until a part finds something. */
};

static void stop_all(const struct part_workers *workers)
{
    for (uint32_t job = 0; job < workers->n; job++) {
        pool_stop(workers->pool, job);
    }
}

/* Takes the end of a part, in their order. Those after the one that decides do
 * not count, because how far they came depends on the number of workers. */
static void take_end(struct pool_client *self, uint32_t job,
                     const struct child_end *end)
{
    struct part_workers *workers = (struct part_workers *)self;
    struct part *part = &workers->parts[job];
    enum trial_goal goal = part->trial->goal;
    struct failure death;
    if (workers->is_decided || end->kind == CHILD_STOPPED ||
        end->kind == CHILD_INTERRUPTED) {
        return;
    }
    if (end->kind == CHILD_NOT_STARTED) {
        workers->trials->error = end->code;
    } else if (!end->returned) {
        failure_of_death(&death, end);
        take_run(part, failure_equal(&death, &workers->trials->wanted));
        part->spent += part->latest.cost;
    }
    workers->trials->n_runs += part->runs;
    workers->trials->spent += part->spent;
    if (part->found && (workers->found == NULL ||
                        (goal == TRIAL_LIGHTEST &&
                         is_lighter(&part->result, &workers->found->result)))) {
        workers->found = part;
    }
    if (goal == TRIAL_EVERY && !part->found) {
        workers->found = NULL;
    }
    workers->is_decided = ++workers->n_ended == workers->n ||
                          goal == (part->found ? TRIAL_FIRST : TRIAL_EVERY);
    if (workers->is_decided) {
        stop_all(workers);
    }
}

static void look_at_clock(struct pool_client *self)
{
    struct part_workers *workers = (struct part_workers *)self;
    if (must_stop(workers->trials)) {
        stop_all(workers);
    }
}

static uint32_t count_parts(const struct trials *trials,
                            const struct trial *trial)
{
    if (trials->wanted.type == FAILURE_DIED && trial->goal == TRIAL_EVERY) {
        return trial->n_seeds; /* A process shows only one death. */
    }
    uint64_t all = trial->n_seeds * trial->run_cost;
    uint64_t n = sim_lesser(all, trial->budget) /
                 sim_greater(trial->run_cost, COST_OF_A_PART);
    return (uint32_t)sim_greater(1, sim_lesser(n, MOST_PARTS));
}

/* Returns the part that reached the goal, or NULL. `parts` are shared
 * memory. */
static const struct part *run_parts(struct trials *trials, struct part *parts,
                                    uint32_t n)
{
    uint32_t n_workers = pool_afford(trials->workers);
    const struct pool_options options = {
        .workers = n_workers > 0 ? n_workers : 1, .ordered = true};
    const struct pool_limits limits = {.memory_bytes = WORKERS_MEMORY_BYTES};
    struct part_workers workers = {
        .client = {.end = take_end, .turn = look_at_clock},
        .trials = trials,
        .parts = parts,
        .n = n};
    workers.pool = pool_new(&options, &workers.client);
    for (uint32_t i = 0; i < n; i++) {
        parts[i].base.run = run_part;
        parts[i].trials = trials;
        pool_submit_work(workers.pool, &parts[i].base, &limits);
    }
    pool_run(workers.pool);
    pool_free(workers.pool);
    return workers.is_decided ? workers.found : NULL;
}

/* Does the same, and confirms the find. A node that misuses memory may fail
 * only for what earlier runs left in its process, so the run has to fail alone
 * too. */
static const struct part *run_and_confirm(struct trials *trials,
                                          struct part *parts, uint32_t n)
{
    const struct part *found = run_parts(trials, parts, n);
    if (found == NULL || found->runs == 1 ||
        found->trial->goal == TRIAL_EVERY ||
        program_is_type(trials->node_type)) {
        return found;
    }
    struct trial again = *found->trial;
    struct part *alone = child_share(sizeof *alone);
    again.seed = found->result.seed;
    *alone = (struct part){.trial = &again,
                           .scenario = found->scenario,
                           .budget = SIM_UNLIMITED,
                           .until = 1};
    bool fails = run_parts(trials, alone, 1) != NULL &&
                 alone->result.steps == found->result.steps;
    child_unshare(alone, sizeof *alone);
    return fails ? found : NULL;
}

bool trials_run(struct trials *trials, const struct trial *trial,
                struct trial_result *result)
{
    struct sim_scenario *scenario =
        trials_are_over(trials) ? NULL : parse(trials, trial);
    if (scenario == NULL) {
        return false;
    }
    uint32_t n = count_parts(trials, trial);
    struct part *parts = child_share(n * sizeof *parts);
    for (uint32_t i = 0; i < n; i++) {
        parts[i] = (struct part){.trial = trial,
                                 .scenario = scenario,
                                 .budget = trial->budget / n,
                                 .from = trial->n_seeds * i / n,
                                 .until = trial->n_seeds * (i + 1) / n};
    }
    const struct part *found = run_and_confirm(trials, parts, n);
    if (found != NULL) {
        *result = found->result;
    }
    child_unshare(parts, n * sizeof *parts);
    sim_scenario_free(scenario);
    return found != NULL;
}

const struct trial *trials_run_any(struct trials *trials,
                                   const struct trial *each, uint32_t n,
                                   struct trial_result *result)
{
    if (trials_are_over(trials)) {
        return NULL;
    }
    struct part *parts = child_share(n * sizeof *parts);
    const struct trial *first = NULL;
    uint32_t n_valid = 0;
    for (uint32_t i = 0; i < n; i++) {
        parts[n_valid] = (struct part){.trial = &each[i],
                                       .scenario = parse(trials, &each[i]),
                                       .budget = each[i].budget,
                                       .until = each[i].n_seeds};
        n_valid += parts[n_valid].scenario != NULL ? 1 : 0;
    }
    const struct part *found = run_and_confirm(trials, parts, n_valid);
    if (found != NULL) {
        *result = found->result;
        first = found->trial;
    }
    for (uint32_t i = 0; i < n_valid; i++) {
        sim_scenario_free(parts[i].scenario);
    }
    child_unshare(parts, n * sizeof *parts);
    return first;
}

/* --- a run that is recorded ----------------------------------------------- */

/* A recorded run is kept in memory that is shared with its process. */
struct recorded {
    struct child_work base;
    const struct sim_scenario *scenario;
    struct sim_options options;
    uint64_t events, end_us;
    FILE *log;
    bool dies;                      /* It dies in the event after those. */
    char last_acts[LAST_ACTS_SIZE]; /* That event leaves these. */
};

static int run_recorded(struct child_work *self)
{
    struct recorded *recorded = (struct recorded *)self;
    signal(SIGINT, SIG_IGN); /* The parent ends this process. */
    if (recorded->options.recording == NULL) {
        recorded->options.recording = sim_recording_new();
    } else {
        sim_recording_follow(recorded->options.recording);
    }
    struct sim_simulation *simulation =
        sim_simulation_new(recorded->scenario, &recorded->options);
    sim_simulation_advance(simulation, recorded->events);
    recorded->end_us = sim_simulation_whereabouts(simulation).time_us;
    fputs(json_print(script_log(recorded->options.recording)), recorded->log);
    fflush(recorded->log);
    if (recorded->dies) {
        recorded->options.recording->acts = (struct sim_json_writer){
            .text = recorded->last_acts, .capacity = LAST_ACTS_SIZE - 1};
        sim_simulation_advance(simulation, 1);
    }
    sim_simulation_free(simulation);
    return 0;
}

static cJSON *read_log(FILE *log)
{
    long size = fseek(log, 0, SEEK_END) == 0 ? ftell(log) : -1;
    if (size <= 0) {
        return NULL;
    }
    char *text = sim_calloc((size_t)size, 1);
    rewind(log);
    cJSON *tree =
        cJSON_ParseWithLength(text, fread(text, 1, (size_t)size, log));
    free(text);
    return tree;
}

/* Returns the log with the last acts. A node that dies at once has no log. */
static cJSON *with_last_acts(cJSON *log, const char *acts)
{
    char *text = sim_format("[%s]", acts);
    log = log != NULL ? log : cJSON_Parse("{\"acts\": []}");
    json_move_all(get(log, "acts"), cJSON_Parse(text));
    free(text);
    return log;
}

cJSON *trials_record(struct trials *trials, const struct trial *trial,
                     struct sim_recording *recording, struct trial_result *run)
{
    struct sim_scenario *scenario = parse(trials, trial);
    struct recorded *recorded = child_share(sizeof *recorded);
    struct child child;
    cJSON *log = NULL;
    bool dies = trials->wanted.type == FAILURE_DIED;
    *recorded = (struct recorded){
        .base = {run_recorded},
        .scenario = scenario,
        .options = options_of(trials, trial->seed, SIM_UNLIMITED),
        .events = dies ? run->events : UINT64_MAX,
        .dies = dies,
        .log = scenario != NULL ? tmpfile() : NULL};
    recorded->options.recording = recording;
    if (recorded->log != NULL) {
        trials_run_child(trials, &child,
                         &(struct child_options){.work = &recorded->base,
                                                 .err = CHILD_NOWHERE,
                                                 .no_core = true});
        log = read_log(recorded->log);
        log = dies ? with_last_acts(log, recorded->last_acts) : log;
        fclose(recorded->log);
        run->end_us = recorded->end_us;
        trials->spent += run->cost;
    }
    child_unshare(recorded, sizeof *recorded);
    sim_scenario_free(scenario);
    return log;
}
