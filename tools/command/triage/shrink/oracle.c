#include "tools/command/triage/shrink/oracle.h"

#include <cjson/cJSON.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>

#include "sim/base/memory.h"
#include "sim/base/numbers.h"
#include "sim/checks/safety/checks.h"
#include "sim/engine/random/recording.h"
#include "sim/engine/run/simulation.h"
#include "sim/engine/run/symptoms.h"
#include "sim/scenario/parsed.h"
#include "tools/command/cli/output.h"
#include "tools/command/cli/wall_clock.h"
#include "tools/command/host/guard/leaks.h"
#include "tools/command/host/program/notes.h"
#include "tools/command/host/program/program.h"
#include "tools/command/triage/failure/artifact.h"
#include "tools/command/triage/failure/post_mortem.h"
#include "tools/command/triage/failure/regression.h"
#include "tools/command/triage/failure/root_cause.h"
#include "tools/command/triage/failure/saved_message.h"
#include "tools/command/triage/shrink/script.h"
#include "tools/command/triage/shrink/tree.h"
#include "tools/command/workers/process/child.h"
#include "tools/command/workers/process/crash_record.h"
#include "tools/command/workers/process/task_pool.h"
#include "tools/command/workers/process/watchdog.h"
#include "tools/command/workers/runner/runner.h"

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
#define MAX_PARTS 8u
#define COST_OF_A_PART 10000u

/* The acts of the event that ends a process fit into this size. */
#define LAST_ACTS_SIZE 65536u

/* The last run of the result may end this long after the deadline. */
#define TIMING_GRACE_US UINT64_C(1000000)

uint64_t run_weight(uint64_t steps, uint64_t actions)
{
    return steps + actions * STEPS_OF_AN_ACTION;
}

static bool is_lighter(const struct failing_run *a, const struct failing_run *b)
{
    return run_weight(a->steps, a->actions) < run_weight(b->steps, b->actions);
}

/* Only this stops a candidate that has begun. The limit on runs does not,
 * because the result would then depend on the workers' timing. */
static bool must_stop(const struct oracle *oracle)
{
    return runner_is_interrupted() || wall_clock_us() >= oracle->deadline_us;
}

bool oracle_is_out_of_runs(const struct oracle *oracle)
{
    return oracle->max_runs > 0 && oracle->n_runs >= oracle->max_runs;
}

bool oracle_is_done(const struct oracle *oracle)
{
    return must_stop(oracle) || oracle_is_out_of_runs(oracle);
}

void oracle_run_child(const struct oracle *oracle, struct child *child,
                      const struct child_options *options)
{
    child_start(child, options);
    struct watchdog watchdog = {.record = child->end.record,
                                .process = child->pid};
    while (!child_wait(child, CHILD_TURN_US) && !must_stop(oracle)) {
        if (watchdog_finds_hang(&watchdog, watchdog_step_limit_us(0))) {
            child_finish(child, CHILD_SILENT);
        }
    }
    child_finish(child, CHILD_STOPPED);
}

/* Returns the candidate's scenario as text, to be freed; NULL if it is not
 * valid. */
static char *text_of(struct oracle *oracle, const struct candidate *candidate)
{
    char *text = json_print(candidate->scenario);
    struct sim_scenario *scenario =
        sim_scenario_parse(text, strlen(text), &candidate->seed, NULL);
    oracle->spent += strlen(text) / BYTES_READ_IN_A_STEP;
    if (scenario == NULL) {
        free(text);
        return NULL;
    }
    sim_scenario_free(scenario);
    return text;
}

static struct sim_scenario *parse(const char *text,
                                  const struct candidate *candidate)
{
    struct sim_scenario *scenario =
        sim_scenario_parse(text, strlen(text), &candidate->seed, NULL);
    if (candidate->wait_us > 0 &&
        scenario->expect.progress_within_us > candidate->wait_us &&
        scenario->expect.progress_within_us != SIM_UNLIMITED) {
        scenario->expect.progress_within_us = candidate->wait_us;
    }
    return scenario;
}

static struct sim_run_options options_of(const struct oracle *oracle,
                                         uint64_t seed, uint64_t max_steps)
{
    return (struct sim_run_options){.seed = seed,
                                    .node_type = oracle->node_type,
                                    .checks = true,
                                    .max_steps = max_steps};
}

/* --- the run that is to be shrunk ----------------------------------------- */

/* The first run is kept in memory that is shared with its process. */
struct first {
    struct child_work base;
    const struct sim_scenario *scenario;
    struct runner_options runner;
    const struct artifact *saved; /* If the run is that of a saved failure. */
    struct failure failure;
    bool is_renamed; /* The failure is the saved one, by its message. */
    bool is_refused;
};

static int run_first(struct child_work *self)
{
    struct first *first = (struct first *)self;
    struct runner_outcome outcome;
    signal(SIGINT, SIG_IGN); /* The parent ends this process. */
    runner_run(first->scenario, &first->runner, NULL, &outcome);
    failure_of(&first->failure, &outcome.result, false);
    const struct sim_node_type *type = first->runner.simulation.node_type;
    first->is_renamed =
        first->saved != nullptr &&
        saved_message_is_failure(first->saved, type, &outcome.result,
                                 &first->failure);
    first->is_refused = program_report_refusal(type);
    program_end_idle_processes();
    return 0;
}

/* Makes the run in a child, and fills in the last members of `run`. */
static bool make_first_run(struct oracle *oracle, uint64_t seed,
                           struct first *run)
{
    struct first *shared = child_share(sizeof *shared);
    struct crash_file file = crash_file_new();
    struct child child;
    *shared = *run;
    shared->base.run = run_first;
    shared->runner.simulation = options_of(oracle, seed, SIM_UNLIMITED);
    oracle_run_child(
        oracle, &child,
        &(struct child_options){.work = &shared->base, .crash_file = &file});
    *run = *shared;
    child_unshare(shared, sizeof *shared);
    if (run->is_refused) {
        program_set_refused(oracle->node_type);
    }
    if (!child.end.returned) {
        struct death death = death_read(&child.end);
        run->failure = death.failure;
        run->is_renamed = false;
        death_clear(&death);
    }
    crash_file_free(&file);
    oracle->error = child.end.kind == CHILD_NOT_STARTED ? child.end.code : 0;
    return oracle->error == 0 && child.end.kind != CHILD_STOPPED;
}

bool oracle_find_failure(struct oracle *oracle,
                         const struct sim_scenario *scenario, uint64_t seed,
                         struct failure *failure)
{
    struct first run = {.scenario = scenario};
    bool has_ended = make_first_run(oracle, seed, &run);
    *failure = run.failure;
    return has_ended;
}

struct failure oracle_update_failure(struct oracle *oracle,
                                     const struct artifact *saved)
{
    struct first run = {.scenario = saved->scenario, .saved = saved};
    bool is_renamed = saved_message_matters(saved, oracle->node_type) &&
                      make_first_run(oracle, saved->seed, &run) &&
                      run.is_renamed;
    return is_renamed ? run.failure : saved->failure;
}

/* --- in a worker ---------------------------------------------------------- */

/* A part has some seeds of a candidate. Its worker cannot follow the pointers
 * to the pool, the scenario and the source. */
struct part {
    struct worker_task base;
    struct oracle oracle;
    struct candidate candidate;
    const struct candidate *source; /* The original of `candidate`. */
    uint64_t first_seed;  /* Replacement for the candidate's `seed`. */
    uint32_t from, until; /* Indexes into the candidate's seeds. */
    uint64_t budget;      /* Share of the candidate's budget. */
    uint64_t runs, spent; /* Runs count when they begin, costs at the end. */
    struct failing_run latest; /* The run may not have ended. */
    struct failure death;      /* If a node has ended its worker. */
    bool found;
    struct failing_run result;
};

/* The virtual time of each step of a run. */
struct times {
    uint64_t *us;
    size_t count, capacity;
};

/* A program would inherit a limit on processor time, and use it up over many
 * runs. So each of its steps has the limit instead. */
static void limit_hang(const struct oracle *oracle)
{
    if (oracle->hang_us == 0 || oracle->workers == 0) {
        return;
    }
    struct rusage used;
    getrusage(RUSAGE_SELF, &used);
    uint64_t more_s = oracle->hang_us / 1000000 + 3; /* Each is rounded down. */
    struct rlimit limit = {.rlim_cur = (rlim_t)used.ru_utime.tv_sec +
                                       (rlim_t)used.ru_stime.tv_sec +
                                       (rlim_t)more_s,
                           .rlim_max = RLIM_INFINITY};
    if (program_is_type(oracle->node_type)) {
        program_settings.timeout_s = more_s;
    } else {
        setrlimit(RLIMIT_CPU, &limit);
    }
}

static void measure(struct part *part, struct sim_simulation *simulation)
{
    const struct sim_run_result *end = sim_simulation_run_result(simulation);
    struct failing_run *run = &part->latest;
    run->steps = end->violated ? end->violation.step : end->steps;
    uint64_t violation_step = sim_simulation_rule_step(simulation);
    run->steps =
        sim_max(violation_step, run->steps); /* The audit may find it. */
    run->time_us = end->violated ? end->violation.time_us : end->time_us;
    run->total_steps = sim_simulation_whereabouts(simulation).step;
    run->end_us = end->time_us;
    run->actions = end->faults + end->requests_made + end->proposals;
    run->cost =
        end->bytes_sent / BYTES_SENT_IN_A_STEP +
        (!program_is_type(part->oracle.node_type)
             ? COST_OF_A_RUN + run->total_steps
             : COST_OF_PROGRAMS + run->total_steps * COST_OF_A_PROGRAM_STEP);
}

static bool stands_still(const struct sim_run_result *end)
{
    if (end->verdict != SIM_VERDICT_CONTRACT) {
        return false;
    }
    enum sim_check check = sim_check_named(end->check);
    return check == SIM_CHECK_TIME_STANDS_STILL ||
           check == SIM_CHECK_TIMER_NEVER_ADVANCES;
}

/* Finds where a stall begins: with the wait that was in vain, or with the
 * instant at which time stood still. */
static void find_stall(struct sim_simulation *simulation,
                       const struct times *times, struct failing_run *run)
{
    const struct sim_symptom symptom =
        sim_simulation_symptom(simulation, SIM_OBSTACLE_TO_PROGRESS);
    run->stalls =
        symptom.stalls || stands_still(sim_simulation_run_result(simulation));
    if (symptom.stalls) {
        run->time_us = symptom.time.from_us - symptom.waited_us;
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
static bool run_one(struct part *part, const struct sim_scenario *scenario,
                    uint64_t seed)
{
    const struct oracle *oracle = &part->oracle;
    uint64_t max_steps = part->candidate.max_steps;
    const struct sim_run_options options = options_of(oracle, seed, max_steps);
    struct failing_run *run = &part->latest;
    struct times times = {0};
    struct failure failure;
    part->runs++;
    *run = (struct failing_run){.seed = seed, .cost = COST_OF_A_RUN};
    limit_hang(oracle);
    struct sim_simulation *simulation =
        sim_simulation_new_run(scenario, &options);
    sim_simulation_skip_statistics(simulation);
    while (!part->base.is_dropped &&
           sim_simulation_advance(simulation, 1) == SIM_VERDICT_RUNNING) {
        struct sim_whereabouts now = sim_simulation_whereabouts(simulation);
        times.us =
            sim_grow(times.us, &times.capacity, now.step, sizeof *times.us);
        while (times.count < now.step) {
            times.us[times.count++] = now.time_us;
        }
        if (oracle->wanted.type == FAILURE_DIED) {
            if (run->events < COUNTED_EVENTS || run->events % 32 == 0) {
                measure(part, simulation);
            }
            run->steps = run->total_steps = now.step; /* The audit counts. */
            run->time_us = run->end_us = now.time_us;
            run->events++;
        }
    }
    const struct sim_run_result *end = sim_simulation_run_result(simulation);
    measure(part, simulation);
    find_stall(simulation, &times, run);
    snprintf(run->message, sizeof run->message, "%s", failure_message(end));
    run->stall = end->stall;
    failure_of(&failure, end, false);
    part->spent += run->cost;
    bool seeks_leak = leaks_is_site(oracle->wanted.site) && leaks_may_fail(end);
    sim_simulation_free(simulation);
    free(times.us);
    if (seeks_leak) {
        leaks_seek(oracle->wanted.site);
        leaks_check(true);
    }
    /* An audit that was cut short might have found something worse. */
    return !program_forget_refusal(oracle->node_type) &&
           failure_equal(&failure, &oracle->wanted) &&
           (!oracle->match_stall || oracle->stall == run->stall) &&
           (failure.type != FAILURE_EXPECTATION ||
            run->total_steps < max_steps);
}

/* Takes in the latest run. Returns false if the part needs no more. */
static bool take_run(struct part *part, bool fails)
{
    const struct candidate *candidate = &part->candidate;
    if (!fails || part->latest.steps > candidate->max_failing_step) {
        part->found = part->found && candidate->goal != GOAL_EVERY;
        return candidate->goal != GOAL_EVERY;
    }
    if (!part->found || (candidate->goal == GOAL_LIGHTEST &&
                         is_lighter(&part->latest, &part->result))) {
        part->result = part->latest;
    }
    part->found = true;
    return candidate->goal != GOAL_FIRST;
}

static void run_part(struct worker_task *self, const char *text, FILE *reply)
{
    struct part *part = (struct part *)self;
    const struct candidate *candidate = &part->candidate;
    struct sim_scenario *scenario = parse(text, candidate);
    bool more = true;
    (void)reply;
    for (uint32_t i = part->from;
         more && i < part->until && part->spent < part->budget &&
         !self->is_dropped;
         i++) {
        uint64_t seed =
            i == 0 ? part->first_seed : candidate->next_seed + i - 1;
        more = take_run(part, run_one(part, scenario, seed));
    }
    sim_scenario_free(scenario);
}

/* A run that is recorded replies with its script_log(). */
struct recorded {
    struct worker_task base;
    struct candidate candidate;
    struct sim_run_options
        options; /* A recording in it is older than the pool. */
    uint64_t events, end_us;
    bool dies; /* Whether the event after those kills it. */
    char last_acts[LAST_ACTS_SIZE]; /* The acts of that event. */
};

static void run_recorded(struct worker_task *self, const char *text,
                         FILE *reply)
{
    struct recorded *recorded = (struct recorded *)self;
    struct sim_scenario *scenario = parse(text, &recorded->candidate);
    struct sim_run_options options = recorded->options;
    struct sim_recording *own = NULL;
    if (options.recording == NULL) {
        options.recording = own = sim_recording_new();
    } else {
        sim_recording_follow(options.recording);
    }
    struct sim_simulation *simulation =
        sim_simulation_new_run(scenario, &options);
    sim_simulation_advance(simulation, recorded->events);
    recorded->end_us = sim_simulation_whereabouts(simulation).time_us;
    cJSON *log = script_log(options.recording);
    char *printed = json_print(log);
    fprintf(reply, "%s\n", printed);
    fflush(reply);
    if (recorded->dies) {
        options.recording->acts = (struct sim_json_writer){
            .text = recorded->last_acts, .capacity = LAST_ACTS_SIZE - 1};
        sim_simulation_advance(simulation, 1);
        return; /* Its worker is not kept. */
    }
    free(printed);
    cJSON_Delete(log);
    sim_simulation_free(simulation);
    sim_recording_free(own);
    sim_scenario_free(scenario);
}

/* Replies with the regression_timing() of a `struct recorded`. */
static void run_for_timing(struct worker_task *self, const char *text,
                           FILE *reply)
{
    const struct recorded *recorded = (struct recorded *)self;
    struct sim_scenario *scenario = parse(text, &recorded->candidate);
    struct sim_run_options options = recorded->options;
    options.recording = sim_recording_new();
    struct sim_simulation *simulation =
        sim_simulation_new_run(scenario, &options);
    sim_simulation_advance(simulation, recorded->events);

    struct root_cause root_cause =
        options.explain ? root_cause_find(simulation) : (struct root_cause){0};
    cJSON *timing = regression_timing(options.recording, &root_cause);
    char *printed = json_print(timing);
    fprintf(reply, "%s\n", printed);
    fflush(reply);

    free(printed);
    cJSON_Delete(timing);
    sim_simulation_free(simulation);
    sim_recording_free(options.recording);
    sim_scenario_free(scenario);
}

/* --- in the process that waits -------------------------------------------- */

/* Workers are kept, and with them the processes of programs. A library may
 * leave anything behind in its worker, and a death needs a new one anyway. */
static struct task_pool *task_pool_of(struct oracle *oracle)
{
    if (oracle->pool == NULL) {
        oracle->pool = task_pool_new(&(struct task_pool_options){
            .workers = oracle->workers,
            .keeps_workers = program_is_type(oracle->node_type) &&
                             oracle->wanted.type != FAILURE_DIED,
            .task_size =
                sim_max(sizeof(struct part), sizeof(struct recorded))});
    }
    return oracle->pool;
}

/* Returns false if the oracle has to stop before the task has ended. */
static bool wait_for(struct oracle *oracle, struct worker_task *task)
{
    if (oracle->workers == 0) {
        struct output_capture reply;
        output_capture_begin(&reply);
        task->run(task, task->text, reply.file);
        task->reply = output_capture_end(&reply);
        task->end.returned = true;
        return true;
    }
    while (!task_pool_wait(oracle->pool, task) && !must_stop(oracle)) {
    }
    return task->has_ended;
}

static void take_death(struct worker_task *self)
{
    struct part *part = (struct part *)self;
    struct death death = death_read(&self->end);
    if (!death.is_memory_limit) {
        part->death = death.failure;
    }
    death_clear(&death);
}

/* Lines may have moved since the failure was saved. So the first death that
 * fits it tells the site that all later ones need. */
static bool is_wanted_death(struct oracle *oracle, const struct failure *death)
{
    if (!oracle->knows_site &&
        failure_equal_after_edit(death, &oracle->wanted)) {
        failure_read_site(&oracle->wanted, death->site);
        oracle->knows_site = true;
    }
    return failure_equal(death, &oracle->wanted);
}

static void take_end(struct oracle *oracle, struct part *part)
{
    const struct child_end *end = &part->base.end;
    if (end->kind == CHILD_NOT_STARTED) {
        oracle->error = end->code;
    } else if (!end->returned) {
        take_run(part, is_wanted_death(oracle, &part->death));
        part->spent += part->latest.cost;
    }
    free(part->base.reply);
    oracle->n_runs += part->runs;
    oracle->spent += part->spent;
}

static uint32_t count_parts(const struct oracle *oracle,
                            const struct candidate *candidate)
{
    if (oracle->wanted.type == FAILURE_DIED && candidate->goal == GOAL_EVERY) {
        return candidate->n_seeds; /* A process shows only one death. */
    }
    uint64_t all = candidate->n_seeds * candidate->run_cost;
    uint64_t n = sim_min(all, candidate->budget) /
                 sim_max(candidate->run_cost, COST_OF_A_PART);
    return (uint32_t)sim_max(1, sim_min(n, MAX_PARTS));
}

/* Returns a part with the first seed of the candidate, whose scenario is
 * `text`. */
static struct part part_of(const struct oracle *oracle,
                           const struct candidate *candidate, const char *text)
{
    return (struct part){.base = {.run = run_part,
                                  .take_death = take_death,
                                  .size = sizeof(struct part),
                                  .text = text},
                         .oracle = *oracle,
                         .candidate = *candidate,
                         .first_seed = candidate->seed,
                         .budget = SIM_UNLIMITED,
                         .until = 1};
}

/* Returns the part that reached the goal, or NULL. Those after the one that
 * decides do not count, because how far they came depends on the workers. */
static const struct part *run_parts(struct oracle *oracle, struct part *parts,
                                    uint32_t n)
{
    struct task_pool *pool = task_pool_of(oracle);
    const struct part *found = NULL;
    for (uint32_t i = 0; i < n; i++) {
        task_pool_add(pool, &parts[i].base);
    }
    for (struct part *part = parts; part < parts + n; part++) {
        enum seed_goal goal = part->candidate.goal;
        if (!wait_for(oracle, &part->base)) {
            found = NULL;
            break;
        }
        take_end(oracle, part);
        if (part->found &&
            (found == NULL || (goal == GOAL_LIGHTEST &&
                               is_lighter(&part->result, &found->result)))) {
            found = part;
        }
        if (goal == (part->found ? GOAL_FIRST : GOAL_EVERY)) {
            found = part->found ? found : NULL;
            break;
        }
    }
    task_pool_drop(pool);
    return found;
}

/* Does the same, and confirms the find. A node that misuses memory may fail
 * only for what earlier runs left in its process, so the run has to fail alone
 * too. */
static const struct part *run_and_confirm(struct oracle *oracle,
                                          struct part *parts, uint32_t n)
{
    const struct part *found = run_parts(oracle, parts, n);
    if (found == NULL || found->runs == 1 ||
        found->candidate.goal == GOAL_EVERY ||
        program_is_type(oracle->node_type)) {
        return found;
    }
    struct part alone = part_of(oracle, &found->candidate, found->base.text);
    alone.first_seed = found->result.seed;
    bool fails = run_parts(oracle, &alone, 1) != NULL &&
                 alone.result.steps == found->result.steps;
    return fails ? found : NULL;
}

const struct candidate *oracle_test(struct oracle *oracle,
                                    const struct candidate *candidates,
                                    uint32_t n, struct failing_run *result)
{
    if (oracle_is_done(oracle)) {
        return NULL;
    }
    uint32_t n_each = n == 1 ? count_parts(oracle, candidates) : 1;
    struct part *parts = sim_calloc((size_t)n * n_each, sizeof *parts);
    uint32_t n_parts = 0;
    for (const struct candidate *each = candidates; each < candidates + n;
         each++) {
        char *text = text_of(oracle, each);
        for (uint32_t i = 0; text != NULL && i < n_each; i++, n_parts++) {
            parts[n_parts] = part_of(oracle, each, text);
            parts[n_parts].source = each;
            parts[n_parts].budget = each->budget / n_each;
            parts[n_parts].from = each->n_seeds * i / n_each;
            parts[n_parts].until = each->n_seeds * (i + 1) / n_each;
        }
    }
    const struct part *found = run_and_confirm(oracle, parts, n_parts);
    const struct candidate *source = found != NULL ? found->source : NULL;
    if (found != NULL) {
        *result = found->result;
    }
    for (uint32_t i = 0; i < n_parts; i += n_each) {
        free((char *)parts[i].base.text);
    }
    free(parts);
    return source;
}

static bool dies_within_run(const struct oracle *oracle)
{
    return oracle->wanted.type == FAILURE_DIED &&
           !leaks_is_site(oracle->wanted.site);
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

cJSON *oracle_record(struct oracle *oracle, const struct candidate *candidate,
                     struct sim_recording *recording, struct failing_run *run)
{
    char *text = text_of(oracle, candidate);
    if (text == NULL) {
        return NULL;
    }
    struct recorded *recorded = sim_calloc(1, sizeof *recorded);
    bool dies = dies_within_run(oracle);
    *recorded = (struct recorded){
        .base = {.run = run_recorded, .size = sizeof *recorded, .text = text},
        .candidate = *candidate,
        .options = options_of(oracle, candidate->seed, SIM_UNLIMITED),
        .events = dies ? run->events : UINT64_MAX,
        .dies = dies};
    recorded->options.recording = recording;
    task_pool_add(task_pool_of(oracle), &recorded->base);
    wait_for(oracle, &recorded->base);
    task_pool_drop(oracle->pool);
    cJSON *log = cJSON_Parse(recorded->base.reply);
    log = dies ? with_last_acts(log, recorded->last_acts) : log;
    run->end_us = recorded->end_us;
    oracle->spent += run->cost;
    free(recorded->base.reply);
    free(recorded);
    free(text);
    return log;
}

cJSON *oracle_timing(struct oracle *oracle, const cJSON *scenario,
                     const struct failing_run *run)
{
    char *text = json_print(scenario);
    struct recorded *recorded = sim_calloc(1, sizeof *recorded);
    bool dies = dies_within_run(oracle);
    *recorded = (struct recorded){
        .base = {.run = run_for_timing, .size = sizeof *recorded, .text = text},
        .candidate.seed = run->seed,
        .options = options_of(oracle, run->seed, SIM_UNLIMITED),
        .events = dies ? run->events : UINT64_MAX};
    recorded->options.explain =
        !dies && run->total_steps <= RUNNER_MAX_RECORDED_STEPS;

    uint64_t deadline_us = oracle->deadline_us;
    oracle->deadline_us = sim_saturated_sum(deadline_us, TIMING_GRACE_US);
    task_pool_add(task_pool_of(oracle), &recorded->base);
    wait_for(oracle, &recorded->base);
    task_pool_drop(oracle->pool);
    oracle->deadline_us = deadline_us;

    cJSON *timing = cJSON_Parse(recorded->base.reply);
    free(recorded->base.reply);
    free(recorded);
    free(text);
    return timing != NULL ? timing : cJSON_CreateObject();
}
