/* Runs scenarios with many seeds and prints the totals, for --seeds and for the
 * workers of `raftsim sweep`. `i` is an index in a seed_loop's `files`. */
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "sim/base/remarks.h"
#include "sim/base/text.h"
#include "sim/scenario/parsed.h"
#include "tools/command/cli/input.h"
#include "tools/command/cli/seeds.h"
#include "tools/command/cli/strvec.h"
#include "tools/command/host/program/notes.h"
#include "tools/command/host/program/program.h"
#include "tools/command/report/implementation.h"
#include "tools/command/subcommands/run/run.h"
#include "tools/command/workers/runner/runner.h"
#include "tools/command/workers/runner/source.h"

struct scenario_file {
    const char *path;
    struct scenario_source source;    /* Read once: it may be standard input. */
    struct sim_scenario_text *parsed; /* NULL if the text is not JSON. */
    bool is_composed;                 /* The text is made anew for each seed. */
    uint64_t seed;                    /* The seed for which it was read. */
    struct remark_counts remarks;     /* Its parts that tested nothing. */
    struct sim_remarks changes;       /* What it has lost for this Raft. */
    struct demands demands;           /* What the user has asked for. */
    struct guide *guide; /* Coverage-guided search (--guided), or NULL. */
};

struct seed_loop {
    struct isolated_work base; /* Lets a child process run the loop. */
    struct run *run;           /* The command's options and state. */
    struct scenario_file *files;
    int n_files;
    struct seeds seeds;
    uint64_t n_double_checked; /* Runs made twice and compared. */
};

static void show_progress(struct seed_loop *loop)
{
    const struct run_state *state = loop->run->state;
    char text[128];
    if (!progress_bar_due(&loop->run->bar)) {
        return;
    }
    uint64_t last = loop->seeds.last - loop->seeds.first;
    uint64_t files = (uint64_t)loop->n_files;
    bool known =
        loop->run->request.seeds.given && last < UINT64_MAX / files - files;
    snprintf(text, sizeof text, "%" PRIu64 " runs, %s, %" PRIu64 " failed",
             state->n_done,
             progress_bar_pace(&loop->run->bar, state->n_done).text,
             state->n_done - state->n_passed);
    progress_bar_draw(&loop->run->bar, state->n_done,
                      known ? (last + 1) * files : 0, text);
}

/* Reads file `i` for a seed. If it returns false, the old text stays. */
static bool read_file(struct seed_loop *loop, int i, uint64_t seed)
{
    struct run_request request =
        run_request_single(&loop->run->request, seed, false);
    size_t size = 0;
    request.changes = &loop->files[i].changes;
    const char *path = loop->files[i].path;
    char *bytes = input_read(path, &size);
    if (bytes == NULL) {
        return false;
    }
    if (loop->files[i].source.edited.bytes == NULL) {
        loop->files[i].demands =
            demands_of(path, &(struct input_text){bytes, size}, &request.set);
    }
    struct scenario_source source =
        scenario_source_of(&request, path, bytes, size);
    if (source.edited.bytes == NULL) {
        scenario_source_clear(&source);
        return false;
    }
    struct scenario_file *file = &loop->files[i];
    sim_scenario_text_free(file->parsed);
    scenario_source_clear(&file->source);
    file->source = source;
    file->remarks.source = &file->source;
    file->seed = seed;
    file->parsed =
        sim_scenario_text_new(source.edited.bytes, source.edited.size);
    if (!loop->run->mode.is_brief || loop->run->request.trace != NULL) {
        sim_scenario_text_note_drawn(loop->files[i].parsed);
    }
    return true;
}

/* Gives a composed file the text of this seed. Returns whether that worked. */
static bool compose_for_seed(struct seed_loop *loop, int i, uint64_t seed)
{
    return !loop->files[i].is_composed || loop->files[i].seed == seed ||
           read_file(loop, i, seed);
}

/* Notes the run of file `i` with this seed, and returns its scenario, or NULL
 * if the file is not valid. */
static struct sim_scenario *begin_run(struct seed_loop *loop, int i,
                                      uint64_t seed)
{
    struct run *run = loop->run;
    run->guide = loop->files[i].guide;
    run->source = &loop->files[i].source;
    struct sim_scenario *scenario =
        guide_scenario(run->guide, loop->files[i].parsed, seed, &run->request);
    run_set_current(run, loop->files[i].path, &loop->files[i].source.edited,
                    seed);
    return scenario;
}

/* Runs, without output, the earlier seeds that a guided run learns from, so
 * that it does not depend on where the seeds begin. */
static void train_guide(struct seed_loop *loop)
{
    struct run *run = loop->run;
    uint64_t seed = guide_first(&run->request, loop->seeds.first);
    for (; seed < loop->seeds.first; seed++) {
        for (int i = 0; i < loop->n_files && !runner_is_interrupted(); i++) {
            struct sim_scenario *scenario = compose_for_seed(loop, i, seed)
                                                ? begin_run(loop, i, seed)
                                                : NULL;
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

static enum exit_code run_one(struct seed_loop *loop, int i, uint64_t seed)
{
    struct run *run = loop->run;
    if (!compose_for_seed(loop, i, seed)) {
        return EXIT_BAD_INPUT;
    }
    struct sim_scenario *scenario = begin_run(loop, i, seed);
    if (scenario == NULL) { /* it says why */
        scenario =
            input_parse(loop->files[i].path, loop->files[i].source.edited.bytes,
                        loop->files[i].source.edited.size, &seed);
    }
    if (scenario == NULL) {
        return EXIT_BAD_INPUT;
    }
    enum exit_code code = EXIT_BAD_INPUT;
    if (without_apply(run->request.without, scenario, loop->files[i].path) &&
        run_open_trace(run)) {
        run->remarks = &loop->files[i].remarks;
        run->changes = &loop->files[i].changes;
        run->demands = &loop->files[i].demands;
        if (seed == loop->seeds.first) {
            run_add_origin(run, loop->files[i].path, scenario);
        }
        code = run_scenario(run, loop->files[i].path,
                            &loop->files[i].source.edited, scenario, seed);
        run->state->n_done++;
        loop->n_double_checked +=
            run_request_is_twice(&run->request, seed) ? 1 : 0;
        run->state->n_passed += code == EXIT_AS_EXPECTED ? 1 : 0;
        show_progress(loop);
    }
    sim_scenario_free(scenario);
    return code;
}

static bool should_continue(const struct run *run, enum exit_code code)
{
    bool has_failed = code == EXIT_UNEXPECTED || code == EXIT_BROKEN;
    return !run->state->io_failed &&
           (code == EXIT_AS_EXPECTED ||
            (has_failed && !run->request.until_failure));
}

static enum exit_code run_all_seeds(struct seed_loop *loop)
{
    enum exit_code worst = EXIT_AS_EXPECTED;
    for (uint64_t seed = loop->seeds.first;; seed++) {
        for (int i = 0; i < loop->n_files; i++) {
            if (runner_is_interrupted()) { /* a short run ends nevertheless */
                return EXIT_INTERRUPTED;
            }
            enum exit_code code = run_one(loop, i, seed);
            worst = code > worst ? code : worst;
            if (!should_continue(loop->run, code)) {
                return worst;
            }
        }
        if (seed == loop->seeds.last) {
            return worst;
        }
    }
}

/* Returns how many runs file `i` has had; the files take turns. */
static uint64_t count_runs(const struct seed_loop *loop, int i)
{
    uint64_t n_files = (uint64_t)loop->n_files;
    uint64_t done = loop->run->state->n_done;
    return done / n_files + ((uint64_t)i < done % n_files);
}

/* Prints a line for each part that tested nothing, and returns their count. */
static uint64_t print_untested(const struct seed_loop *loop, FILE *out)
{
    uint64_t idle = 0;
    for (int i = 0; i < loop->n_files; i++) {
        uint64_t runs = count_runs(loop, i);
        uint64_t own = remark_counts_failed(&loop->files[i].remarks, runs);
        if (own > 0) {
            fprintf(out, "%s:\n", input_name(loop->files[i].path));
            if (loop->run->request.strict) {
                remark_counts_print(&loop->files[i].remarks, runs, out);
            } else {
                remark_counts_print_briefly(&loop->files[i].remarks, runs, out);
            }
        }
        idle += own;
    }
    return idle;
}

static bool has_undecided_file(const struct seed_loop *loop)
{
    for (int i = 0; i < loop->n_files; i++) {
        if (remark_counts_are_undecided(&loop->files[i].remarks,
                                        count_runs(loop, i))) {
            return true;
        }
    }
    return false;
}

/* Prints how many runs passed, and the commands for the first failure. */
static void print_total(const struct seed_loop *loop)
{
    const struct run *run = loop->run;
    duplicates_print_rest(
        &run->duplicates, run->request.max_alike,
        run->request.failures != NULL ? "listed or saved" : "listed", stdout);
    for (int i = 0; i < loop->n_files; i++) {
        remark_counts_print_caveats(&loop->files[i].remarks,
                                    count_runs(loop, i),
                                    input_name(loop->files[i].path), stdout);
    }
    run_print_origins(run);
    if (!program_is_type(run->runner.simulation.node_type)) {
        implementation_print_guesses(&run->guesses, stdout);
    }
    run_print_counts(run, run->state->n_passed, run->state->n_done, "run");
    if (run->request.double_check > 0) {
        printf("%" PRIu64 " of them run twice and compared step by step\n",
               loop->n_double_checked);
    }
    for (int i = 0; i < loop->n_files; i++) {
        duplicates_print_hint(&run->duplicates, loop->files[i].path,
                              count_runs(loop, i), stdout);
    }
    if (run->first_repro != NULL) {
        printf("To reproduce the first failure%s: %s\n",
               run->needs_same_input ? " with the same input" : "",
               run->first_repro);
    }
    if (run->first_explain != NULL) {
        printf("To explain the first failure%s: %s\n",
               run->needs_same_input ? " with the same input" : "",
               run->first_explain);
    }
}

/* Prints what tested nothing, and then the totals, which end the output of a
 * good run. Returns the exit code, which --strict may raise. */
static enum exit_code print_end(const struct seed_loop *loop,
                                enum exit_code code)
{
    const struct run *run = loop->run;
    FILE *out = run->mode.notes;
    bool idle = (run->mode.prints_totals || run->request.strict) &&
                print_untested(loop, out) > 0 && run->request.strict;
    if (run->mode.prints_totals && run->state->n_done > 0) {
        print_total(loop);
    } else if (!run->mode.prints_totals && run->request.failures != NULL) {
        duplicates_print_rest(&run->duplicates, run->request.max_alike, "saved",
                              out);
    }
    if (!idle) {
        return run->state->n_done > 0
                   ? run_decide(run, run->state->n_done,
                                has_undecided_file(loop), code)
                   : code;
    }
    fputs("FAILED: " REPORT_TESTED_NOTHING " (--strict)", out);
    report_end_verdict(&run->runner, out);
    return code < EXIT_UNEXPECTED ? EXIT_UNEXPECTED : code;
}

static bool read_all_files(struct seed_loop *loop)
{
    for (int i = 0; i < loop->n_files; i++) {
        loop->files[i].is_composed = run_request_composes(loop->files[i].path);
        if (!read_file(loop, i, loop->seeds.first)) {
            return false;
        }
    }
    return true;
}

static enum exit_code run_seeds_and_report(struct isolated_work *self)
{
    struct seed_loop *loop = (struct seed_loop *)self;
    train_guide(loop);
    enum exit_code code = run_all_seeds(loop);
    progress_bar_clear(&loop->run->bar);
    return program_is_refused(loop->run->runner.simulation.node_type)
               ? EXIT_BAD_INPUT
               : print_end(loop, code);
}

/* Prints the totals after a node has killed the process of the runs. No seed
 * follows, because the counts and the guide's state were lost with it. */
static void print_end_by_death(const struct run *run)
{
    const struct run_state *state = run->state;
    FILE *out = run->mode.notes;
    fprintf(out,
            "%" PRIu64 " of %s as expected; later seeds were "
            "not run, which 'raftsim sweep' does",
            state->n_passed - state->n_not_tested - state->n_unchecked,
            sim_count(state->n_done + 1, "run").text);
    report_end_verdict(&run->runner, out);
    if (run->mode.prints_totals && run->failures->count > 1) {
        printf("To reproduce the first failure: %s\n",
               run->failures->entries[0].command);
    }
}

enum exit_code run_seeds(struct run *run, const char *const *files, int count)
{
    struct seed_loop loop = {
        .base = {.run = run_seeds_and_report}, .run = run, .n_files = count};
    enum exit_code code = EXIT_BAD_INPUT;
    loop.seeds =
        run->request.seeds.given
            ? run->request.seeds.range
            : (struct seeds){run->request.seed.given ? run->request.seed.value
                                                     : 1,
                             UINT64_MAX};
    loop.files = sim_calloc((size_t)count, sizeof *loop.files);
    for (int i = 0; i < count; i++) {
        loop.files[i].path = files[i];
        loop.files[i].guide = guide_new(&run->request);
    }
    progress_bar_start(&run->bar);
    run->bar.wanted = run->bar.wanted && !run->request.quiet;
    runner_catch_interrupt();
    *run->state = (struct run_state){.io_failed = false};
    run_set_current(run, files[0], &loop.files[0].source.edited,
                    loop.seeds.first);
    if (read_all_files(&loop) && !run_isolated(run, &loop.base, &code)) {
        print_end_by_death(run);
    }
    for (int i = 0; i < count; i++) {
        sim_scenario_text_free(loop.files[i].parsed);
        scenario_source_clear(&loop.files[i].source);
        remark_counts_clear(&loop.files[i].remarks);
        sim_remarks_clear(&loop.files[i].changes);
        demands_clear(&loop.files[i].demands);
        free(loop.files[i].guide);
    }
    free(loop.files);
    free(run->first_repro);
    free(run->first_explain);
    return code;
}

/* Runs "A..B FILE", or "A..B/N FILE" with the N of --double-check. It modifies
 * the request. */
static enum exit_code run_batch(const struct run *options, char *request)
{
    struct run run = *options;
    char *file = strchr(request, ' ');
    if (file == NULL) {
        fputs("raftsim: --seeds -: expected 'A..B FILE'\n", stderr);
        return EXIT_BAD_INPUT;
    }
    *file++ = '\0';
    char *twice = strchr(request, '/');
    if (twice != NULL) {
        *twice++ = '\0';
        run.request.double_check = strtoull(twice, NULL, 10);
    }
    if (!seeds_parse("seeds", request, &run.request.seeds.range)) {
        return EXIT_BAD_INPUT;
    }
    enum exit_code code = run_seeds(&run, (const char *[]){file}, 1);
    duplicates_clear(&run.duplicates);
    free(run.origin_warnings.bytes);
    strvec_free(&run.guesses);
    strvec_free(&run.paths);
    strvec_free(&run.operands);
    return run.state->io_failed ? EXIT_BAD_INPUT : code;
}

enum exit_code run_batches(const struct run *run)
{
    enum exit_code worst = EXIT_AS_EXPECTED;
    char *request = NULL;
    size_t room = 0;
    while (worst != EXIT_BAD_INPUT && worst != EXIT_INTERRUPTED &&
           getdelim(&request, &room, '\0', stdin) > 0) {
        enum exit_code code = run_batch(run, request);
        bool ends = code == EXIT_BAD_INPUT || code == EXIT_INTERRUPTED;
        worst = ends || code > worst ? code : worst;
    }
    free(request);
    return worst;
}
