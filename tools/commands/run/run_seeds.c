#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "tools/cli/input.h"
#include "tools/commands/run/run.h"
#include "tools/failure/died.h"

/* Of the present run, for the process that is left if a node ends this one. */
struct place {
    int file;
    uint64_t seed;
    char draws[DRAWS_SIZE];
    uint64_t done, good;
    char first_repeat[4096]; /* of an earlier failure, or empty */
};

struct tour {
    struct died_work base;
    struct place *place; /* NULL: nobody waits */
    struct run *run;
    char **files;
    struct input_text *texts;         /* read once: one may be standard input */
    struct sim_scenario_text **taken; /* apart, the same; NULL: no JSON */
    int n_files;
    struct remark_counts *counts; /* by file */
    struct guide **guides;        /* by file; NULL: they are not guided */
    struct seeds seeds;
    uint64_t done, good, twice;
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
    char text[128];
    if (!progress_bar_due(&tour->run->bar)) {
        return;
    }
    uint64_t last = tour->seeds.last - tour->seeds.first;
    uint64_t files = (uint64_t)tour->n_files;
    bool known =
        tour->run->request.seeds.given && last < UINT64_MAX / files - files;
    snprintf(text, sizeof text,
             "%" PRIu64 " runs, %" PRIu64 "/s, %" PRIu64 " failed", tour->done,
             progress_bar_rate(&tour->run->bar, tour->done),
             tour->done - tour->good);
    progress_bar_draw(&tour->run->bar, tour->done,
                      known ? (last + 1) * files : 0, text);
}

/* A worker tells what it draws before the run: it may not live to do so after
 * it. */
static void tell_draws(const struct run *run, uint64_t seed)
{
    if (run->request.json) {
        printf("{\"seed\":\"%" PRIu64 "\",\"draws\":\"%s\"}\n", seed,
               run->request.draws);
        fflush(stdout);
    }
}

static void note_place(const struct tour *tour, int i, uint64_t seed)
{
    struct place *place = tour->place;
    if (place == NULL) {
        return;
    }
    place->file = i;
    place->seed = seed;
    place->done = tour->done;
    place->good = tour->good;
    memcpy(place->draws, tour->run->request.draws, DRAWS_SIZE);
    if (tour->run->first_repeat != NULL) {
        snprintf(place->first_repeat, sizeof place->first_repeat, "%s",
                 tour->run->first_repeat);
    }
}

/* NULL if the file is not valid. */
static struct sim_scenario *read_guided(struct tour *tour, int i, uint64_t seed)
{
    struct run *run = tour->run;
    struct sim_draws draws;
    run->request.draws[0] = '\0';
    run->guide = tour->guides[i];
    if (guide_draw(run->guide, seed, &draws)) {
        draws_print(&draws, run->request.draws);
    }
    tell_draws(run, seed);
    return sim_scenario_text_read_drawn(tour->taken[i], &seed, &draws);
}

/* What a run learns from does not depend on where the seeds begin: those before
 * them, of the same round, are run as well, and nothing is told of them. */
static void learn(struct tour *tour)
{
    struct run *run = tour->run;
    uint64_t seed = guide_first(tour->seeds.first);
    for (; run->request.guided && seed < tour->seeds.first; seed++) {
        for (int i = 0; i < tour->n_files && !runner_is_interrupted(); i++) {
            struct sim_scenario *scenario = read_guided(tour, i, seed);
            struct runner_options options = {.simulation =
                                                 run->runner.simulation};
            struct runner_outcome outcome;
            if (scenario == NULL) {
                return; /* who runs the first seed says why */
            }
            options.simulation.seed = seed;
            note_place(tour, i, seed);
            runner_run(scenario, &options, NULL, &outcome);
            guide_learn(run->guide, &outcome.result);
            sim_scenario_free(scenario);
        }
    }
}

static enum exit_code run_one(struct tour *tour, int i, uint64_t seed)
{
    struct run *run = tour->run;
    struct sim_scenario *scenario =
        run->request.guided ? read_guided(tour, i, seed)
                            : sim_scenario_text_read(tour->taken[i], &seed);
    if (scenario == NULL) { /* it says why */
        scenario = input_parse(tour->files[i], tour->texts[i].bytes,
                               tour->texts[i].size, &seed, stderr);
    }
    if (scenario == NULL) {
        return EXIT_BAD_INPUT;
    }
    enum exit_code code = EXIT_BAD_INPUT;
    if (without_apply(run->request.without, scenario, tour->files[i]) &&
        run_open_trace(run)) {
        run->counts = &tour->counts[i];
        note_place(tour, i, seed);
        code =
            run_scenario(run, tour->files[i], &tour->texts[i], scenario, seed);
        tour->done++;
        tour->twice += run_request_is_twice(&run->request, seed) ? 1 : 0;
        tour->good += code == EXIT_AS_EXPECTED ? 1 : 0;
        show_progress(tour);
    }
    sim_scenario_free(scenario);
    return code;
}

static bool goes_on(const struct run *run, enum exit_code code)
{
    switch (code) {
    case EXIT_AS_EXPECTED:
        return !run->failed;
    case EXIT_UNEXPECTED:
    case EXIT_BROKEN:
        return !run->failed && !run->request.until_failure;
    case EXIT_BAD_INPUT:
    case EXIT_INTERRUPTED:
        return false;
    }
    return false;
}

/* The worst of them. */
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

/* Of a file: they take turns. */
static uint64_t runs_of(const struct tour *tour, int i)
{
    uint64_t n_files = (uint64_t)tour->n_files;
    return tour->done / n_files + ((uint64_t)i < tour->done % n_files);
}

/* How many parts of the files tested nothing; told in a line each. */
static uint64_t print_idle(const struct tour *tour, FILE *out)
{
    uint64_t idle = 0;
    for (int i = 0; i < tour->n_files; i++) {
        uint64_t runs = runs_of(tour, i);
        uint64_t own = remark_counts_failed(&tour->counts[i], runs);
        if (own > 0) {
            fprintf(out, "%s:\n", input_name(tour->files[i]));
            remark_counts_print(&tour->counts[i], runs, out);
        }
        idle += own;
    }
    return idle;
}

/* The verdict, and what to do next. */
static void print_total(const struct tour *tour)
{
    const struct run *run = tour->run;
    alike_print_rest(
        &run->alike, run->request.max_alike,
        run->request.failures != NULL ? "listed or saved" : "listed", stdout);
    printf("%" PRIu64 " of %" PRIu64 " run%s as expected\n", tour->good,
           tour->done, tour->done == 1 ? "" : "s");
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

/* What tested nothing is told in any case, before the totals, which end the
 * output of a good run; it is a failure if that is wanted. */
static enum exit_code print_end(const struct tour *tour, enum exit_code code)
{
    const struct run *run = tour->run;
    FILE *out = run->request.json ? stderr : stdout;
    bool idle = (!run->request.json || run->request.strict) &&
                print_idle(tour, out) > 0 && run->request.strict;
    if (!run->request.json && tour->done > 0) {
        print_total(tour);
    } else if (run->request.json && run->request.failures != NULL) {
        alike_print_rest(&run->alike, run->request.max_alike, "saved", stderr);
    }
    if (!idle) {
        return code;
    }
    fputs("FAILED: a part of the scenario tested nothing, or not what it seems "
          "to (--strict)\n",
          out);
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
    }
    return true;
}

static enum exit_code go(struct tour *tour)
{
    learn(tour);
    enum exit_code code = run_all(tour);
    progress_bar_clear(&tour->run->bar);
    return print_end(tour, code);
}

/* It ends the command's work, which the process that waits knows nothing of. */
static enum exit_code go_apart(struct died_work *self)
{
    struct tour *tour = (struct tour *)self;
    struct run *run = tour->run;
    run->runner.tells_death = false;
    return run_finish(run, go(tour));
}

/* What was learnt and counted of the runs goes with their process, so a death
 * ends them. */
static enum exit_code go_safely(struct tour *tour)
{
    struct run *run = tour->run;
    struct place *place = child_share(sizeof *place);
    struct death death;
    enum exit_code code;
    tour->base.go = go_apart;
    tour->place = place;
    if (!died_run(&tour->base, &code, &death)) {
        memcpy(run->request.draws, place->draws, DRAWS_SIZE);
        run_tell_death(run, tour->files[place->file], &tour->texts[place->file],
                       place->seed, &death);
        fprintf(run->request.json ? stderr : stdout,
                "%" PRIu64 " of %" PRIu64
                " run%s as expected; later seeds were "
                "not run, which 'raftsim sweep' does\n",
                place->good, place->done + 1, place->done == 0 ? "" : "s");
        if (place->first_repeat[0] != '\0') {
            printf("To reproduce the first failure: %s\n", place->first_repeat);
        }
        code = EXIT_BROKEN;
    }
    child_unshare(place, sizeof *place);
    return code;
}

enum exit_code run_seeds(struct run *run, char **files, int count)
{
    struct tour tour = {.run = run, .files = files, .n_files = count};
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
    for (int i = 0; i < count && run->request.guided; i++) {
        tour.guides[i] = guide_new();
    }
    progress_bar_start(&run->bar);
    run->bar.wanted = run->bar.wanted && !run->request.quiet;
    runner_catch_interrupt();
    if (read_all(&tour)) {
        code = died_is_possible(&run->runner) ? go_safely(&tour) : go(&tour);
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
