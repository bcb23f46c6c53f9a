#include "tools/command/workers/runner/runner.h"

#include <errno.h>
#include <inttypes.h>
#include <signal.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include "sim/base/memory.h"
#include "sim/base/numbers.h"
#include "sim/base/text.h"
#include "sim/engine/run/expectations.h"
#include "sim/engine/run/records.h"
#include "sim/engine/run/symptoms.h"
#include "sim/engine/world/monitor.h"
#include "sim/engine/world/sites.h"
#include "sim/explain/trace/listener.h"
#include "sim/simulation.h"
#include "tools/command/cli/wall_clock.h"
#include "tools/command/host/guard/guard.h"
#include "tools/command/host/guard/leaks.h"
#include "tools/command/host/guard/prints.h"
#include "tools/command/host/program/notes.h"
#include "tools/command/host/program/program.h"
#include "tools/command/workers/process/crash_record.h"
#include "tools/command/workers/runner/death.h"
#include "tools/command/workers/runner/file_sink.h"
#include "tools/command/workers/runner/smoke.h"

/* The runner looks at the clock and for interrupts after this many steps. They
 * take about 0.1 ms, or 0.1 s if the nodes are programs. */
#define SLICE_STEPS 256u

/* A run's checkpoint comes after this many slices: some seconds of virtual
 * time.
 */
#define CHECKPOINT_SLICES 32u

/* Large messages take as long as many steps, so they bring it forward. */
#define CHECKPOINT_BYTES (UINT64_C(16) << 20)

/* A failed run that took longer is not repeated just to see that it repeats. */
#define COSTLY_RUN_US UINT64_C(10000000)

/* timeout(1) signals its command and then its group, so the same signal can
 * come twice. A signal counts as a second one only after this time. */
#define SAME_SIGNAL_MS 300

/* If the process has not noticed an interrupt after this time, a node is
 * holding it up, and may never return. */
#define UNNOTICED_S 2u

/* The signal handlers can report only through global variables. */
static volatile sig_atomic_t interrupted; /* It holds the signal, or 0. */
static volatile sig_atomic_t is_noticed;
static struct timespec interrupted_at;

static void end_by(int number)
{
    signal(number, SIG_DFL);
    raise(number);
}

static void on_alarm(int number)
{
    static const char text[] = "raftsim: interrupted while a node was busy\n";
    (void)number;
    if (is_noticed == 0) {
        prints_say(text);
        end_by(interrupted);
    }
}

/* Asks for an end at the first signal, and ends the process at a second one. */
static void on_interrupt(int number)
{
    struct timespec now;
    clock_gettime(CLOCK_MONOTONIC, &now);
    if (interrupted == 0) {
        struct sigaction action = {.sa_handler = on_alarm,
                                   .sa_flags = SA_RESTART};
        interrupted_at = now;
        interrupted = number;
        sigaction(SIGALRM, &action, NULL);
        alarm(UNNOTICED_S);
    } else if ((now.tv_sec - interrupted_at.tv_sec) * 1000 +
                   (now.tv_nsec - interrupted_at.tv_nsec) / 1000000 >
               SAME_SIGNAL_MS) {
        end_by(number);
    }
}

bool runner_is_interrupted(void)
{
    if (interrupted == 0) {
        return false;
    }
    is_noticed = 1;
    return true;
}

/* Leaves a signal ignored that the parent process ignored: nohup does so with
 * SIGHUP, and a shell script with SIGINT for a command with '&'. */
void runner_catch_interrupt(void)
{
    static const int signals[] = {SIGINT, SIGTERM, SIGHUP};
    struct sigaction action = {0};
    action.sa_handler = on_interrupt;
    sigemptyset(&action.sa_mask);
    for (size_t i = 0; i < sizeof signals / sizeof *signals; i++) {
        struct sigaction before;
        if (sigaction(signals[i], NULL, &before) == 0 &&
            before.sa_handler != SIG_IGN) {
            sigaction(signals[i], &action, NULL);
        }
    }
}

bool runner_is_ended_by_node(const struct sim_run_result *result)
{
    return result->verdict == SIM_VERDICT_CONTRACT &&
           (strcmp(result->check, "contract.step_refused_input") == 0 ||
            strncmp(result->check, "node.", strlen("node.")) == 0);
}

static bool keeps_failed_nodes;

/* The runs that were kept stay reachable, or a sanitizer would report them. */
static void **kept_runs;
static size_t n_kept_runs, kept_runs_capacity;

void runner_keep_failed_nodes(void)
{
    keeps_failed_nodes = true;
}

static bool must_keep(struct sim_simulation *simulation)
{
    return keeps_failed_nodes && simulation != NULL &&
           sim_simulation_run_result(simulation)->verdict !=
               SIM_VERDICT_AS_EXPECTED;
}

/* Ends the `n_runs` simulations that `owner` holds, without freeing them. */
static void keep(void *owner, uint32_t n_runs)
{
    SIM_PUSH(kept_runs, n_kept_runs, kept_runs_capacity, owner);
    for (uint32_t i = 0; i < n_runs && sim_monitor != NULL; i++) {
        sim_monitor->end_run();
    }
}

void runner_free(struct sim_simulation *simulation)
{
    if (must_keep(simulation)) {
        keep(simulation, 1);
    } else {
        sim_simulation_free(simulation);
    }
}

static void check_leaks(bool may_fail)
{
    if (n_kept_runs == 0) {
        leaks_check(may_fail);
    }
}

struct text_sink {
    struct sim_trace_sink base;
    struct sim_text text;
};

static void text_sink_line(struct sim_trace_sink *base, const char *text,
                           size_t size)
{
    sim_text_add(&((struct text_sink *)base)->text, "%.*s", (int)size, text);
}

static void show_progress(struct progress_bar *bar,
                          const struct sim_scenario *scenario,
                          struct sim_simulation *simulation)
{
    if (bar == NULL || !progress_bar_due(bar)) {
        return;
    }
    const struct sim_run_result *result = sim_simulation_run_result(simulation);
    /* The checks after the "duration" take virtual time too. */
    uint64_t end_us = sim_max(result->time_us, scenario->duration_us);
    struct sim_phrase text = sim_phrase(
        "%" PRIu64 " of %" PRIu64 " s, %" PRIu64 " steps",
        result->time_us / 1000000u, end_us / 1000000u, result->steps);
    bool was_captured = prints_release();
    progress_bar_draw(bar, result->time_us, scenario->duration_us, text.text);
    if (was_captured) {
        prints_capture();
    }
}

/* A live run points to itself, so it must not be moved. */
struct live_run {
    struct file_sink sink;
    struct sim_run_options options; /* They send the trace to that sink. */
    uint64_t start_us;
    struct runner_checkpoint checkpoint;
};

static void live_run_begin(struct live_run *live,
                           const struct runner_options *options)
{
    FILE *file = options->trace;
    crash_record_own()->has_failed_run = false;
    crash_record_own()->has_stepped = true;
    *live = (struct live_run){.options = options->simulation,
                              .start_us = wall_clock_us()};
    file_sink_open(&live->sink, file, options->verbose);
    if (options->trace != NULL || options->verbose) {
        live->options.trace = &live->sink.base;
        if (options->numbers_steps &&
            live->options.trace_format == SIM_TRACE_STORY) {
            file_sink_number_steps(&live->sink);
            live->options.watcher = &live->sink.counter;
        }
    }
    if (options->reports_death || file != NULL || options->verbose) {
        death_watch(options->simulation.seed,
                    options->reports_death && !guard_has_parent(),
                    &live->sink.end);
    }
    prints_show(getenv("RAFTSIM_PRINTS") != NULL);
    /* The logging of a Raft would push an explanation out of sight. */
    program_settings.shows_errors =
        !(options->simulation.explain || options->is_quiet) ||
        options->verbose || getenv("RAFTSIM_PRINTS") != NULL;
}

/* Call it after each slice, so that no result rests on a suspected file. */
static bool live_run_goes_on(const struct live_run *live,
                             enum sim_verdict verdict)
{
    crash_record_own()->has_stepped = true;
    prints_unblock();
    smoke_check_suspicions(live->options.node_type);
    return verdict == SIM_VERDICT_RUNNING && !runner_is_interrupted() &&
           live->sink.error == 0 &&
           !program_is_refused(live->options.node_type);
}

static void live_run_end(struct live_run *live,
                         const struct sim_run_result *result,
                         struct progress_bar *bar,
                         struct runner_outcome *outcome)
{
    file_sink_flush(&live->sink);
    death_unwatch();
    if (bar != NULL) {
        bool was_captured = prints_release();
        progress_bar_clear(bar);
        if (was_captured) {
            prints_capture();
        }
    }
    prints_show(false);
    program_settings.shows_errors = false;
    program_end_notes(live->options.node_type);
    outcome->result = *result;
    crash_record_own()->run_steps = 0;
    crash_record_own()->has_failed_run =
        result->verdict != SIM_VERDICT_AS_EXPECTED &&
        result->verdict != SIM_VERDICT_RUNNING;
    outcome->checkpoint = live->checkpoint;
    outcome->wall_us = wall_clock_us() - live->start_us;
    outcome->interrupted = runner_is_interrupted() &&
                           outcome->result.verdict == SIM_VERDICT_RUNNING;
    outcome->trace_error = live->sink.error;
    outcome->is_too_slow = false;
    outcome->violation_step = 0;
    outcome->is_only_suspect = false;
    for (size_t i = 0; i <= SIM_OBSTACLE_TO_PROGRESS; i++) {
        outcome->obstacles[i][0] = '\0';
    }
}

/* Fills the options' `remarks` and `expectations`, if the run is over. */
static void describe_end(struct sim_simulation *simulation,
                         const struct runner_options *options,
                         const struct runner_outcome *outcome)
{
    if (outcome->result.verdict == SIM_VERDICT_RUNNING) {
        return;
    }
    if (options->remarks != NULL) {
        sim_simulation_remark(simulation, options->remarks);
    }
    if (options->expectations != NULL) {
        sim_simulation_list_expectations(simulation, options->expectations);
    }
}

/* Messages that multiply do not let a run end, although each step does. */
static bool is_too_slow(const struct runner_patience *patience,
                        uint64_t began_us,
                        const struct sim_simulation *simulation)
{
    if (patience->wall_us == 0) {
        return false;
    }
    const struct sim_whereabouts now = sim_simulation_whereabouts(simulation);
    uint64_t time_ms = now.time_us / 1000;
    return now.step > patience->steps + time_ms * patience->steps_per_ms &&
           wall_clock_us() - began_us > patience->wall_us;
}

/* Returns the simulation at its end, to be freed. */
static struct sim_simulation *run_to_end(const struct sim_scenario *scenario,
                                         const struct runner_options *options,
                                         struct progress_bar *bar,
                                         struct runner_outcome *outcome)
{
    struct live_run live;
    live_run_begin(&live, options);
    if (options->tail != NULL) {
        tail_attach(options->tail, &live.options);
    }
    live.options.explain =
        live.options.explain || options->rule != NULL || options->finds_blame;
    program_begin_notes(live.options.node_type, !options->is_brief);
    guard_watch_statics(options->simulation.explain || options->finds_blame ||
                        options->verbose || options->is_replay);
    struct sim_simulation *simulation =
        sim_simulation_new_run(scenario, &live.options);
    if (options->is_brief && options->keeps_coverage) {
        sim_simulation_skip_waits(simulation);
    } else if (options->is_brief) {
        sim_simulation_skip_statistics(simulation);
    }
    if (options->samples != NULL) {
        sim_simulation_sample(simulation, options->samples);
    }
    if (options->inspector != NULL) {
        sim_simulation_keep_contents(simulation);
    }
    sim_simulation_listen(simulation, options->listener);
    sim_simulation_list_sites(simulation, options->sites);
    program_follow(live.options.node_type, simulation);
    bool is_program = program_is_type(live.options.node_type);
    death_watch_steps(simulation);
    uint64_t began_us = wall_clock_us();
    bool is_stopped = false;
    while (!is_stopped &&
           live_run_goes_on(&live,
                            sim_simulation_advance(simulation, SLICE_STEPS))) {
        crash_record_own()->run_steps =
            sim_simulation_whereabouts(simulation).step;
        is_stopped = is_too_slow(&options->patience, began_us, simulation);
        if (is_program && live.checkpoint.slices < CHECKPOINT_SLICES &&
            (live.checkpoint.slices == 0 ||
             sim_simulation_run_result(simulation)->bytes_sent <
                 CHECKPOINT_BYTES)) {
            live.checkpoint.slices++;
            live.checkpoint.hash = sim_simulation_run_result(simulation)->hash;
        }
        show_progress(bar, scenario, simulation);
    }
    live_run_end(&live, sim_simulation_run_result(simulation), bar, outcome);
    if (is_stopped) {
        outcome->is_too_slow = true;
        outcome->result.verdict = SIM_VERDICT_STEP_LIMIT;
    }
    /* A rule can take longer over a flood than the run did. */
    if (options->rule != NULL && !is_stopped) {
        outcome->violation_step =
            sim_simulation_first_rule_violation(simulation, options->rule);
        outcome->is_only_suspect =
            outcome->violation_step > 0 &&
            !sim_simulation_breaks_rule(simulation, options->rule);
    }
    describe_end(simulation, options, outcome);
    sim_simulation_list_failures(simulation, &outcome->failures);
    outcome->largest_batch = sim_simulation_largest_batch(simulation);
    if (options->sites != NULL) {
        sim_sites_trim(options->sites);
    }
    return simulation;
}

static void advance_by(struct sim_simulation *simulation, uint64_t slices)
{
    while (slices-- > 0 && !runner_is_interrupted() &&
           sim_simulation_advance(simulation, SLICE_STEPS) ==
               SIM_VERDICT_RUNNING) {
    }
}

/* Repeats a run for at most this many slices. Returns it, to be freed. */
static struct sim_simulation *rerun(const struct sim_scenario *scenario,
                                    struct sim_run_options options,
                                    struct sim_trace_sink *trace,
                                    uint64_t slices)
{
    options.trace = trace;
    guard_watch_statics(true);
    struct sim_simulation *simulation =
        sim_simulation_new_run(scenario, &options);
    advance_by(simulation, slices);
    return simulation;
}

bool runner_run_twice(const struct sim_scenario *scenario,
                      const struct runner_options *options,
                      struct progress_bar *bar, struct runner_outcome *outcome,
                      struct sim_difference *difference)
{
    struct live_run live;
    live_run_begin(&live, options);
    program_begin_notes(live.options.node_type, false);
    guard_watch_statics(false);
    struct sim_double_check *check =
        sim_double_check_new(scenario, &live.options);
    struct sim_simulation *first = sim_double_check_first(check);
    sim_simulation_listen(first, options->listener);
    program_follow(live.options.node_type, first);
    while (
        live_run_goes_on(&live, sim_double_check_advance(check, SLICE_STEPS))) {
        crash_record_own()->run_steps = sim_simulation_whereabouts(first).step;
        show_progress(bar, scenario, first);
    }
    live_run_end(&live, sim_simulation_run_result(first), bar, outcome);
    bool differs = sim_double_check_differs(check) && !outcome->interrupted &&
                   outcome->trace_error == 0 &&
                   !runner_is_ended_by_node(&outcome->result);
    crash_record_own()->has_failed_run |= differs;
    if (differs && keeps_failed_nodes) {
        sim_double_check_locate(check, difference);
    } else if (differs) {
        sim_double_check_describe(check, difference);
    } else {
        describe_end(first, options, outcome);
    }
    sim_simulation_list_failures(first, &outcome->failures);
    bool is_kept = must_keep(first) || (keeps_failed_nodes && differs);
    if (is_kept) {
        keep(check, 2);
    } else {
        sim_double_check_free(check);
    }
    check_leaks(!differs && leaks_may_fail(&outcome->result));
    if (differs && !is_kept && guard_record() != NULL) {
        /* A third run shows whether static variables may be the reason. */
        runner_free(rerun(scenario, options->simulation, NULL,
                          1 + difference->step / SLICE_STEPS));
    }
    return differs;
}

static void find_blame(struct sim_simulation *simulation,
                       struct sim_blame *blame)
{
    struct sim_why_story story;
    *blame = (struct sim_blame){.rule = NULL};
    if (sim_simulation_tell_why(simulation, 0, &story) ||
        sim_simulation_tell_missed(simulation, 0, &story)) {
        sim_simulation_blame(simulation, &story, blame);
        sim_why_story_free(&story);
    }
}

void runner_run(const struct sim_scenario *scenario,
                const struct runner_options *options, struct progress_bar *bar,
                struct runner_outcome *outcome)
{
    struct sim_simulation *simulation =
        run_to_end(scenario, options, bar, outcome);
    if (options->finds_blame) {
        find_blame(simulation, &outcome->blame);
    }
    runner_free(simulation);
    check_leaks(leaks_may_fail(&outcome->result));
}

static void find_obstacles(const struct sim_simulation *simulation,
                           struct runner_outcome *outcome)
{
    for (uint32_t i = 0; i <= SIM_OBSTACLE_TO_PROGRESS; i++) {
        sim_simulation_write_tables(simulation, i, outcome->obstacles[i],
                                    sizeof outcome->obstacles[i]);
    }
}

bool runner_explain(const struct sim_scenario *scenario,
                    const struct runner_options *options,
                    struct progress_bar *bar, size_t max_lines,
                    struct runner_outcome *outcome, struct sim_why_story *story)
{
    struct sim_simulation *simulation =
        run_to_end(scenario, options, bar, outcome);
    bool is_explained =
        sim_simulation_tell_why(simulation, max_lines, story) ||
        sim_simulation_tell_missed(simulation, max_lines, story);
    find_obstacles(simulation, outcome);
    outcome->blame = (struct sim_blame){.rule = NULL};
    if (is_explained) {
        sim_simulation_blame(simulation, story, &outcome->blame);
    }
    if (options->inspector != NULL) {
        options->inspector->inspect(options->inspector, simulation,
                                    is_explained ? story : NULL);
    }
    runner_free(simulation);
    check_leaks(leaks_may_fail(&outcome->result));
    return is_explained;
}

static bool same_end(const struct sim_run_result *a,
                     const struct sim_run_result *b)
{
    return a->verdict == b->verdict && a->steps == b->steps &&
           a->hash == b->hash && a->violated == b->violated &&
           (!a->violated || (a->violation.property == b->violation.property &&
                             a->violation.step == b->violation.step));
}

bool runner_find_blame(const struct sim_scenario *scenario,
                       const struct runner_options *options,
                       struct runner_outcome *outcome)
{
    struct sim_run_options settings = options->simulation;
    settings.explain = true;
    struct sim_simulation *simulation =
        rerun(scenario, settings, NULL, UINT64_MAX);
    bool repeats =
        same_end(&outcome->result, sim_simulation_run_result(simulation));
    if (repeats) {
        find_blame(simulation, &outcome->blame);
    }
    runner_free(simulation);
    return repeats;
}

void runner_find_obstacles(const struct sim_scenario *scenario,
                           const struct runner_options *options,
                           struct runner_outcome *outcome)
{
    struct sim_run_options settings = options->simulation;
    const struct sim_run_result *first = &outcome->result;
    bool lacks_progress =
        first->violated && first->violation.property == SIM_PROGRESS;
    if ((first->n_unmet == 0 && !lacks_progress) ||
        first->steps > RUNNER_MAX_RECORDED_STEPS) {
        return;
    }
    settings.explain = true;
    struct sim_simulation *simulation =
        rerun(scenario, settings, NULL, UINT64_MAX);
    const struct sim_run_result *second = sim_simulation_run_result(simulation);
    if (same_end(first, second) && second->n_unmet == first->n_unmet) {
        find_obstacles(simulation, outcome);
    }
    runner_free(simulation);
}

struct sim_tables runner_find_tables(const struct sim_scenario *scenario,
                                     const struct runner_options *options,
                                     const struct runner_outcome *outcome)
{
    struct sim_tables tables = {.decimals = 0};
    struct sim_run_options settings = options->simulation;
    if (!outcome->result.violated ||
        outcome->result.steps > RUNNER_MAX_RECORDED_STEPS) {
        return tables;
    }

    settings.explain = true;
    struct sim_simulation *simulation = rerun(scenario, settings, NULL, 0);
    sim_simulation_keep_contents(simulation);
    advance_by(simulation, UINT64_MAX);
    if (same_end(&outcome->result, sim_simulation_run_result(simulation))) {
        tables = sim_simulation_tables(
            simulation,
            (struct sim_tables_form){SIM_TABLES_USUAL, SIM_USUAL_DECIMALS});
    }
    runner_free(simulation);
    return tables;
}

bool runner_prefix_differs(const struct sim_scenario *scenario,
                           const struct runner_options *options,
                           const struct runner_outcome *outcome)
{
    if (outcome->checkpoint.slices == 0) {
        return false;
    }
    struct sim_simulation *simulation =
        rerun(scenario, options->simulation, NULL, outcome->checkpoint.slices);
    bool differs =
        !runner_is_interrupted() &&
        sim_simulation_run_result(simulation)->hash != outcome->checkpoint.hash;
    runner_free(simulation);
    return differs;
}

char *runner_last_steps(const struct sim_scenario *scenario,
                        const struct runner_options *options,
                        const struct runner_outcome *outcome, uint64_t steps,
                        bool *differs)
{
    struct text_sink sink = {.base = {text_sink_line}};
    *differs = false;
    if (outcome->result.is_silent) {
        return NULL; /* A second run would take as long again. */
    }
    struct sim_run_options settings = options->simulation;
    const struct sim_run_result *first = &outcome->result;
    uint64_t last = first->violated ? first->violation.step : first->steps;
    settings.trace_format = SIM_TRACE_STORY;
    settings.trace_from_step = last >= steps ? last - steps + 1 : 1;
    char *kept = options->tail != NULL
                     ? tail_text(options->tail, settings.trace_from_step)
                     : NULL;
    if (kept != NULL && outcome->wall_us > COSTLY_RUN_US) {
        return kept;
    }

    sim_text_put(&sink.text, kept != NULL ? kept : "");
    struct sim_simulation *simulation =
        rerun(scenario, settings, kept != NULL ? NULL : &sink.base, UINT64_MAX);
    const struct sim_run_result *second = sim_simulation_run_result(simulation);
    bool unfinished = second->verdict == SIM_VERDICT_RUNNING;
    bool repeats = same_end(first, second);
    *differs = !unfinished && !repeats && !runner_is_ended_by_node(first);
    runner_free(simulation);
    free(kept);
    if (unfinished || !repeats) {
        free(sink.text.bytes);
        return NULL;
    }
    return sink.text.bytes;
}
