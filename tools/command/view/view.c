#include "tools/command/view/view.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "sim/base/json_write.h"
#include "sim/base/memory.h"
#include "sim/base/text.h"
#include "sim/engine/run/records.h"
#include "sim/engine/run/simulation.h"
#include "sim/explain/why/why.h"
#include "tools/command/cli/atomic_file.h"
#include "tools/command/cli/input.h"
#include "tools/command/cli/output.h"
#include "tools/command/cli/progress_bar.h"
#include "tools/command/cli/terminal.h"
#include "tools/command/cli/text_file.h"
#include "tools/command/host/load/node.h"
#include "tools/command/host/program/notes.h"
#include "tools/command/host/program/program.h"
#include "tools/command/report/explain_json.h"
#include "tools/command/report/implementation.h"
#include "tools/command/report/origin.h"
#include "tools/command/report/report.h"
#include "tools/command/triage/diagnosis/diagnosis.h"
#include "tools/command/triage/failure/artifact.h"
#include "tools/command/triage/failure/failure.h"
#include "tools/command/triage/failure/inevitability.h"
#include "tools/command/triage/failure/isolation.h"
#include "tools/command/triage/failure/post_mortem.h"
#include "tools/command/view/page.h"
#include "tools/command/workers/runner/runner.h"

/* The most lines of a failure's explanation, as in 'raftsim explain'. */
#define NARRATIVE_LINES 24u

/* The budget of the search for when a failure became inevitable. It takes the
 * built-in nodes a few seconds, and others ten times as long. */
#define STEPS_TO_DECIDE UINT64_C(6000000)

const char *const cmd_view_lacks = NULL;

/* --- where the page goes -------------------------------------------------- */

/* Returns a path such as "swarm-11.html", or "swarm-11-2.html" for the second
 * `nth`, to be freed. The name of a saved failure has the seed already. */
static char *default_output(const struct subject *subject, unsigned nth)
{
    struct sim_text path = {0};
    size_t size;
    const char *name = artifact_name(subject->path, &size);
    sim_text_add(&path, "%.*s", (int)size, name);
    if (subject->artifact.scenario == NULL) {
        sim_text_add(&path, "-%" PRIu64, subject->runner.simulation.seed);
    }
    if (nth > 1) {
        sim_text_add(&path, "-%u", nth);
    }
    sim_text_put(&path, ".html");
    return path.bytes;
}

/* Returns the first such path that is free or has this very page. */
static char *free_output(const struct subject *subject, const char *page,
                         size_t size)
{
    for (unsigned nth = 1;; nth++) {
        char *path = default_output(subject, nth);
        size_t old_size = 0;
        char *old = text_file_read_at_most(path, size, NULL, &old_size);
        bool is_free = old != NULL
                           ? old_size == size && memcmp(old, page, size) == 0
                           : access(path, F_OK) != 0;
        free(old);
        if (is_free) {
            return path;
        }
        free(path);
    }
}

/* --- what is in it -------------------------------------------------------- */

/* The part of a run that fits into a page. */
struct excerpt {
    struct runner_inspector base;
    struct sim_json_writer records;
    struct sim_json_writer evidence; /* Empty without an explanation. */
    uint64_t limit;                  /* The largest size of the page. */
    uint64_t from_us, to_us, whole_us;
};

/* Returns an instant that is always in sight: the failure, or the run's end. */
static uint64_t focus_of(const struct sim_why_story *narrative, uint64_t end_us)
{
    return narrative != NULL && narrative->n_lines > 0
               ? narrative->lines[narrative->n_lines - 1].time_us
               : end_us;
}

/* A page of more steps is slow in a browser, and takes more memory to make than
 * the run itself. A large --max-size allows for more. */
#define DEFAULT_MAX_STEPS UINT64_C(250000)
#define BYTES_PER_STEP 80u

/* Keeps `share` thousandths of the time before the focus and after it. */
static void narrow(struct excerpt *excerpt, uint64_t focus_us, uint64_t share)
{
    excerpt->from_us = focus_us - (focus_us - excerpt->from_us) / 1000 * share;
    excerpt->to_us = focus_us + (excerpt->to_us - focus_us) / 1000 * share;
}

/* Writes what fits, and cuts the same share before the focus and after it. */
static void write_excerpt(struct runner_inspector *base,
                          const struct sim_simulation *simulation,
                          const struct sim_why_story *narrative)
{
    struct excerpt *excerpt = (struct excerpt *)base;
    excerpt->whole_us = sim_simulation_whereabouts(simulation).time_us;
    excerpt->to_us = excerpt->whole_us;
    uint64_t focus_us = focus_of(narrative, excerpt->whole_us);
    if (narrative != NULL) {
        sim_simulation_put_evidence(simulation, narrative, &excerpt->evidence,
                                    NULL);
    }
    uint64_t steps = sim_simulation_whereabouts(simulation).step;
    uint64_t most = excerpt->limit / BYTES_PER_STEP;
    most = most > DEFAULT_MAX_STEPS ? most : DEFAULT_MAX_STEPS;
    if (steps > most) {
        narrow(excerpt, focus_us, most * 1000 / steps + 1);
    }
    for (;;) {
        sim_json_rewind(&excerpt->records);
        sim_simulation_put_part(simulation, excerpt->from_us, excerpt->to_us,
                                &excerpt->records, NULL);
        size_t size = page_size(excerpt->records.text, excerpt->records.size);
        if (size <= excerpt->limit ||
            excerpt->to_us - excerpt->from_us < 1000) {
            return;
        }
        /* The next try takes somewhat less than the share that would fit. */
        narrow(excerpt, focus_us, excerpt->limit * 900 / size);
    }
}

/* Returns a small budget, because the user did not ask for this search. */
static uint64_t steps_to_decide(const struct runner_options *runner)
{
    if (program_is_type(runner->simulation.node_type)) {
        return 0;
    }
    return node_is_builtin(runner->node) ? STEPS_TO_DECIDE
                                         : STEPS_TO_DECIDE / 10;
}

/* Writes the implementation. The title's line is cut off at the edge of the
 * page, so what must be read in full has a paragraph of its own. */
static void put_implementation(struct sim_json_writer *json,
                               const struct subject *subject)
{
    const struct runner_options *runner = &subject->runner;
    struct sim_text note = {0};
    char *name = implementation_describe(runner->node, NULL);
    char *text = report_implementation(runner);
    char *origin = origin_of_subject(subject, "view");
    if (program_substituted(runner->simulation.node_type)->count > 0) {
        sim_text_add(&note, "This is a run of %s.\n", text);
    }
    sim_text_put(&note, origin != NULL ? origin : "");
    sim_json_put_text(json, "implementation", name);
    sim_json_put_text(json, "note", note.bytes);
    free(note.bytes);
    free(origin);
    free(text);
    free(name);
}

/* Runs it, and writes all that the page needs. After a `death`, the run ends
 * one step before that, and is not varied: the node may have died in a
 * variation. */
static void put_run(struct sim_json_writer *json, struct view *view,
                    const struct death *death, struct excerpt *excerpt,
                    struct runner_outcome *outcome)
{
    struct sim_why_story narrative;
    struct progress_bar bar;
    struct subject *subject = &view->subject;
    char *repeat = subject_repeat(subject);
    subject->runner.inspector = &excerpt->base;
    bool is_cut = death != NULL && death->at.step > 1;
    if (is_cut) {
        subject->runner.simulation.max_steps = death->at.step - 1;
    }
    progress_bar_start(&bar);
    bool is_explained =
        runner_explain(subject->scenario, &subject->runner, &bar,
                       NARRATIVE_LINES, outcome, &narrative);
    sim_json_open_object(json, NULL);
    sim_json_put_text(json, "version", RAFTSIM_VERSION);
    sim_json_put_text(json, "description",
                      subject->scenario->description != NULL
                          ? subject->scenario->description
                          : "");
    put_implementation(json, subject);
    struct diagnosis diagnosis =
        diagnosis_make(subject->scenario, &subject->runner, outcome);
    diagnosis_put(json, is_cut && death->is_of_adapter ? &death->diagnosis
                                                       : &diagnosis);
    diagnosis_clear(&diagnosis);
    struct inevitability inevitability;
    inevitability_find(
        subject->scenario, &subject->runner.simulation, &outcome->result,
        death == NULL ? steps_to_decide(&subject->runner) : 0, &inevitability);
    if (is_cut) {
        char text[DEATH_TEXT_SIZE];
        outcome->result.verdict = SIM_VERDICT_CONTRACT;
        snprintf(outcome->result.contract, sizeof outcome->result.contract,
                 "%.255s", death_describe(death, text));
    }
    sim_json_open_object(json, "explanation");
    explain_put_members(json, subject->path, outcome,
                        is_explained ? &narrative : NULL, NULL, &inevitability,
                        repeat);
    sim_json_close_object(json);
    free(repeat);
    if (excerpt->evidence.size > 0) {
        sim_json_put_raw(json, "evidence", excerpt->evidence.text,
                         excerpt->evidence.size);
    }
    sim_json_writer_clear(&excerpt->evidence);
    sim_json_put_raw(json, "run", excerpt->records.text, excerpt->records.size);
    sim_json_close_object(json);
    sim_json_writer_clear(&excerpt->records);
    subject->runner.inspector = nullptr;
    if (is_explained) {
        sim_why_story_free(&narrative);
    }
}

/* --- the page ------------------------------------------------------------- */

static void print_result(const struct subject *subject,
                         const struct excerpt *excerpt, const char *path,
                         size_t size)
{
    fprintf(stderr, "%s shows the run, in %zu KB; open it in a browser", path,
            (size + 1023) / 1024);
    report_end_verdict(&subject->runner, stderr);
    if (excerpt->from_us > 0 || excerpt->to_us < excerpt->whole_us) {
        fprintf(stderr,
                "It shows only %s to %s, because a page of all %s "
                "would be too large; see --max-size.\n",
                sim_seconds_cut(excerpt->from_us, 3).text,
                sim_seconds_cut(excerpt->to_us, 3).text,
                sim_seconds_cut(excerpt->whole_us, 3).text);
    }
    origin_print(origin_of_subject(subject, "view"), stderr);
}

struct page_work {
    struct isolated_work base;
    struct view *view;
    const char *path;
    const struct death *death;
};

static enum exit_code write_page(struct isolated_work *self)
{
    const struct page_work *work = (struct page_work *)self;
    struct view *view = work->view;
    struct runner_outcome outcome;
    struct sim_json_writer json = {0};
    struct excerpt excerpt = {.base = {write_excerpt},
                              .limit = view->max_bytes};
    size_t size;
    put_run(&json, view, work->death, &excerpt, &outcome);
    if (program_report_refusal(view->subject.runner.simulation.node_type)) {
        sim_json_writer_clear(&json);
        return EXIT_BAD_INPUT;
    }
    char *page = page_make(json.text, json.size, &size);
    sim_json_writer_clear(&json);
    char *path = view->output != NULL ? sim_strdup(work->path)
                                      : free_output(&view->subject, page, size);
    bool written = atomic_file_write(path, page, size);
    if (written) {
        print_result(&view->subject, &excerpt, path, size);
    }
    free(path);
    free(page);
    if (!written) {
        return EXIT_BAD_INPUT;
    }
    return outcome.interrupted ? EXIT_INTERRUPTED : EXIT_AS_EXPECTED;
}

/* Writes the page in a child. If the node ends that process, the page shows the
 * run up to there. A hang that was not in one step would not end. */
static enum exit_code write_page_safely(struct view *view, const char *path)
{
    const struct subject *subject = &view->subject;
    struct page_work work = {
        {write_page, &subject->artifact.failure, true}, view, path, NULL};
    struct death death;
    struct death again;
    char text[DEATH_TEXT_SIZE];
    enum exit_code code;
    if (!isolation_is_needed_for(&subject->artifact, &subject->runner)) {
        return write_page(&work.base);
    }
    if (failure_is_slow_run(&subject->artifact.failure)) {
        complain("%s: the node hung, so there are no records to show; use "
                 "'raftsim explain'",
                 input_name(subject->path));
        return EXIT_BAD_INPUT;
    }
    if (isolation_run(&work.base, &code, &death)) {
        return code;
    }
    work.death = &death;
    if (!isolation_run(&work.base, &code, &again)) {
        complain("%s: %s; there are no steps to show before it",
                 input_name(subject->path), death_describe(&death, text));
        death_print_diagnosis(&death, stderr);
        death_clear(&again);
        code = EXIT_BROKEN;
    }
    death_clear(&death);
    return code;
}

enum exit_code view_make(struct view *view, const struct command_line *line)
{
    enum exit_code code = subject_read(&view->subject, line);
    if (code != EXIT_AS_EXPECTED) {
        return code;
    }
    char *usual = default_output(&view->subject, 1);
    const char *path = usual;
    if (view->output != NULL) {
        path = strcmp(view->output, "-") == 0 ? "/dev/stdout" : view->output;
    }
    code = output_check("--output", path, FILE_VIEW)
               ? write_page_safely(view, path)
               : EXIT_BAD_INPUT;
    free(usual);
    return code;
}
