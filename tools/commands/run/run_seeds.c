#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

#include "sim/base/memory.h"
#include "sim/base/text.h"
#include "tools/cli/input.h"
#include "tools/commands/run/run.h"

struct tour {
    struct died_work base;
    struct run *run;
    const char *const *files;
    struct input_text *texts;         /* read once: one may be standard input */
    struct sim_scenario_text **taken; /* the same, parsed; NULL: not JSON */
    int n_files;
    struct remark_counts *counts; /* for each file */
    struct guide **guides;        /* for each file */
    struct seeds seeds;
    uint64_t twice;
};

void run_tell_short(struct run *run, const struct report *report)
{
    enum exit_code code = report_exit_code(report);
    if (code == EXIT_AS_EXPECTED) {
        return;
    }
    report_print_short(report, stdout);
    if (run->first_repeat == NULL && code != EXIT_INTERRUPTED) {
        run->first_repeat = sim_strdup(report->repeat);
        run->first_explain = report_can_be_explained(report)
                                 ? sim_strdup(report->explain)
                                 : NULL;
        run->repeat_reads_stream = report->reads_stream;
    }
}

static void show_progress(struct tour *tour)
{
    const struct run_state *state = tour->run->state;
    char text[128];
    if (!progress_bar_due(&tour->run->bar)) {
        return;
    }
    uint64_t last = tour->seeds.last - tour->seeds.first;
    uint64_t files = (uint64_t)tour->n_files;
    bool known =
        tour->run->request.seeds.given && last < UINT64_MAX / files - files;
    snprintf(text, sizeof text, "%" PRIu64 " runs, %s, %" PRIu64 " failed",
             state->done, progress_bar_pace(&tour->run->bar, state->done).text,
             state->done - state->good);
    progress_bar_draw(&tour->run->bar, state->done,
                      known ? (last + 1) * files : 0, text);
}

/* Notes the run of file `i` with this seed, and returns its scenario, or NULL
 * if the file is not valid. */
static struct sim_scenario *begin_run(struct tour *tour, int i, uint64_t seed)
{
    struct run *run = tour->run;
    run->guide = tour->guides[i];
    struct sim_scenario *scenario =
        guide_scenario(run->guide, tour->taken[i], seed, &run->request);
    run_note(run, tour->files[i], &tour->texts[i], seed);
    return scenario;
}

/* Silently runs the earlier seeds that a guided run learns from, so that it
 * does not depend on where the seeds begin. */
static void learn(struct tour *tour)
{
    struct run *run = tour->run;
    uint64_t seed = guide_first(&run->request, tour->seeds.first);
    for (; seed < tour->seeds.first; seed++) {
        for (int i = 0; i < tour->n_files && !runner_is_interrupted(); i++) {
            struct sim_scenario *scenario = begin_run(tour, i, seed);
            struct runner_options options = {.simulation =
                                                 run->runner.simulation};
            struct runner_outcome outcome;
            if (scenario == NULL) {
                return; /* the run of the first seed says why */
            }
            options.simulation.seed = seed;
            runner_run(scenario, &options, NULL, &outcome);
            guide_learn(run->guide, &outcome.result);
            sim_scenario_free(scenario);
        }
    }
}

static enum exit_code run_one(struct tour *tour, int i, uint64_t seed)
{
    struct run *run = tour->run;
    struct sim_scenario *scenario = begin_run(tour, i, seed);
    if (scenario == NULL) { /* it says why */
        scenario = input_parse(tour->files[i], tour->texts[i].bytes,
                               tour->texts[i].size, &seed);
    }
    if (scenario == NULL) {
        return EXIT_BAD_INPUT;
    }
    enum exit_code code = EXIT_BAD_INPUT;
    if (without_apply(run->request.without, scenario, tour->files[i]) &&
        run_open_trace(run)) {
        run->counts = &tour->counts[i];
        if (seed == tour->seeds.first) {
            run_keep_origin(run, tour->files[i], scenario);
        }
        code =
            run_scenario(run, tour->files[i], &tour->texts[i], scenario, seed);
        run->state->done++;
        tour->twice += run_request_is_twice(&run->request, seed) ? 1 : 0;
        run->state->good += code == EXIT_AS_EXPECTED ? 1 : 0;
        show_progress(tour);
    }
    sim_scenario_free(scenario);
    return code;
}

static bool goes_on(const struct run *run, enum exit_code code)
{
    switch (code) {
    case EXIT_AS_EXPECTED:
        return !run->state->failed;
    case EXIT_UNEXPECTED:
    case EXIT_BROKEN:
        return !run->state->failed && !run->request.until_failure;
    case EXIT_BAD_INPUT:
    case EXIT_INTERRUPTED:
        return false;
    }
    return false;
}

/* Runs all seeds, and returns the worst exit code. */
static enum exit_code run_all(struct tour *tour)
{
    enum exit_code worst = EXIT_AS_EXPECTED;
    for (uint64_t seed = tour->seeds.first;; seed++) {
        for (int i = 0; i < tour->n_files; i++) {
            if (runner_is_interrupted()) { /* a short run ends nevertheless */
                return EXIT_INTERRUPTED;
            }
            enum exit_code code = run_one(tour, i, seed);
            worst = code > worst ? code : worst;
            if (!goes_on(tour->run, code)) {
                return worst;
            }
        }
        if (seed == tour->seeds.last) {
            return worst;
        }
    }
}

/* Returns how many runs file `i` has had. The files take turns. */
static uint64_t runs_of(const struct tour *tour, int i)
{
    uint64_t n_files = (uint64_t)tour->n_files;
    uint64_t done = tour->run->state->done;
    return done / n_files + ((uint64_t)i < done % n_files);
}

/* Prints a line for each part that tested nothing, and returns their count. */
static uint64_t print_idle(const struct tour *tour, FILE *out)
{
    uint64_t idle = 0;
    for (int i = 0; i < tour->n_files; i++) {
        uint64_t runs = runs_of(tour, i);
        uint64_t own = remark_counts_failed(&tour->counts[i], runs);
        if (own > 0) {
            fprintf(out, "%s:\n", input_name(tour->files[i]));
            if (tour->run->request.strict) {
                remark_counts_print(&tour->counts[i], runs, out);
            } else {
                remark_counts_print_briefly(&tour->counts[i], runs, out);
            }
        }
        idle += own;
    }
    return idle;
}

/* Prints the verdict, and what to do next. */
static void print_total(const struct tour *tour)
{
    const struct run *run = tour->run;
    alike_print_rest(
        &run->alike, run->request.max_alike,
        run->request.failures != NULL ? "listed or saved" : "listed", stdout);
    for (int i = 0; i < tour->n_files; i++) {
        remark_counts_print_allowed(&tour->counts[i],
                                    input_name(tour->files[i]), stdout);
    }
    run_print_origins(run);
    printf("%" PRIu64 " of %s as expected", run->state->good,
           sim_count(run->state->done, "run").text);
    report_end_verdict(&run->runner, stdout);
    if (run->request.double_check > 0) {
        printf("%" PRIu64 " of them run twice and compared step by step\n",
               tour->twice);
    }
    for (int i = 0; i < tour->n_files; i++) {
        alike_print_hint(&run->alike, tour->files[i], runs_of(tour, i), stdout);
    }
    if (run->first_repeat != NULL) {
        printf("To reproduce the first failure%s: %s\n",
               run->repeat_reads_stream ? " with the same input" : "",
               run->first_repeat);
    }
    if (run->first_explain != NULL) {
        printf("To explain the first failure%s: %s\n",
               run->repeat_reads_stream ? " with the same input" : "",
               run->first_explain);
    }
}

/* Prints what tested nothing, and then the totals, which end the output of a
 * good run. Returns the exit code, which --strict may raise. */
static enum exit_code print_end(const struct tour *tour, enum exit_code code)
{
    const struct run *run = tour->run;
    FILE *out = run->request.json ? stderr : stdout;
    bool idle = (!run->request.json || run->request.strict) &&
                print_idle(tour, out) > 0 && run->request.strict;
    if (!run->request.json && run->state->done > 0) {
        print_total(tour);
    } else if (run->request.json && run->request.failures != NULL) {
        alike_print_rest(&run->alike, run->request.max_alike, "saved", stderr);
    }
    if (!idle) {
        return code;
    }
    fputs("FAILED: a part of the scenario tested nothing, or not what it seems "
          "to (--strict)",
          out);
    report_end_verdict(&run->runner, out);
    return code < EXIT_UNEXPECTED ? EXIT_UNEXPECTED : code;
}

static bool read_all(struct tour *tour)
{
    for (int i = 0; i < tour->n_files; i++) {
        tour->texts[i].bytes = run_request_read(
            &tour->run->request, tour->files[i], &tour->texts[i].size);
        if (tour->texts[i].bytes == NULL) {
            return false;
        }
        tour->taken[i] =
            sim_scenario_text_new(tour->texts[i].bytes, tour->texts[i].size);
        if (!run_is_brief(tour->run) || tour->run->request.trace != NULL) {
            sim_scenario_text_note_drawn(tour->taken[i]);
        }
    }
    return true;
}

static enum exit_code go(struct died_work *self)
{
    struct tour *tour = (struct tour *)self;
    learn(tour);
    enum exit_code code = run_all(tour);
    progress_bar_clear(&tour->run->bar);
    return print_end(tour, code);
}

/* Prints the end after a death. That ends the runs, because what was learnt and
 * counted is lost with their process. */
static void print_end_by_death(const struct run *run)
{
    const struct run_state *state = run->state;
    FILE *out = run->request.json ? stderr : stdout;
    fprintf(out,
            "%" PRIu64 " of %s as expected; later seeds were "
            "not run, which 'raftsim sweep' does",
            state->good, sim_count(state->done + 1, "run").text);
    report_end_verdict(&run->runner, out);
    if (!run->request.json && run->ending->count > 1) {
        printf("To reproduce the first failure: %s\n",
               run->ending->failures[0].command);
    }
}

enum exit_code run_seeds(struct run *run, const char *const *files, int count)
{
    struct tour tour = {
        .base = {go}, .run = run, .files = files, .n_files = count};
    enum exit_code code = EXIT_BAD_INPUT;
    tour.seeds =
        run->request.seeds.given
            ? run->request.seeds.range
            : (struct seeds){run->request.seed.given ? run->request.seed.value
                                                     : 1,
                             UINT64_MAX};
    tour.texts = sim_calloc((size_t)count, sizeof *tour.texts);
    tour.taken = sim_calloc((size_t)count, sizeof(struct sim_scenario_text *));
    tour.counts = sim_calloc((size_t)count, sizeof *tour.counts);
    tour.guides = sim_calloc((size_t)count, sizeof(void *));
    for (int i = 0; i < count; i++) {
        tour.guides[i] = guide_new(&run->request);
    }
    progress_bar_start(&run->bar);
    run->bar.wanted = run->bar.wanted && !run->request.quiet;
    runner_catch_interrupt();
    *run->state = (struct run_state){.failed = false};
    run_note(run, files[0], &tour.texts[0], tour.seeds.first);
    if (read_all(&tour) && !run_apart(run, &tour.base, &code)) {
        print_end_by_death(run);
    }
    for (int i = 0; i < count; i++) {
        sim_scenario_text_free(tour.taken[i]);
        free((char *)tour.texts[i].bytes);
        remark_counts_clear(&tour.counts[i]);
        guide_free(tour.guides[i]);
    }
    free(tour.guides);
    free(tour.counts);
    free(tour.taken);
    free(tour.texts);
    free(run->first_repeat);
    free(run->first_explain);
    return code;
}
