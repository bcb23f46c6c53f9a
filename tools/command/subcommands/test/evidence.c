/* The evidence of a test's findings. Workers make all of it, because each part
 * runs the node again, which may die or hang.
 *
 * Only shrinking and rates (how often other seeds fail alike) depend on the
 * time left. Saving, explaining and drawing take a few runs each. */
#include <cjson/cJSON.h>
#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "sim/base/memory.h"
#include "sim/base/numbers.h"
#include "sim/base/text.h"
#include "tools/command/cli/json_tree.h"
#include "tools/command/cli/progress_bar.h"
#include "tools/command/cli/quoting.h"
#include "tools/command/cli/scratch.h"
#include "tools/command/cli/strvec.h"
#include "tools/command/cli/wall_clock.h"
#include "tools/command/host/load/node.h"
#include "tools/command/host/program/notes.h"
#include "tools/command/host/program/program.h"
#include "tools/command/report/fields/field_rows.h"
#include "tools/command/search/plan/plan.h"
#include "tools/command/search/plan/stage.h"
#include "tools/command/search/plan/topics.h"
#include "tools/command/search/plan/verdict.h"
#include "tools/command/subcommands/test/evidence.h"
#include "tools/command/subcommands/test/screen.h"
#include "tools/command/triage/causes/baseline.h"
#include "tools/command/triage/causes/findings.h"
#include "tools/command/triage/causes/known.h"
#include "tools/command/triage/causes/tracer.h"
#include "tools/command/triage/diagnosis/diagnosis.h"
#include "tools/command/triage/failure/artifact.h"
#include "tools/command/triage/failure/failed_run.h"
#include "tools/command/triage/failure/failure.h"
#include "tools/command/triage/failure/identity.h"
#include "tools/command/triage/failure/timeouts.h"
#include "tools/command/workers/jobs/driver.h"
#include "tools/command/workers/jobs/plan.h"
#include "tools/command/workers/jobs/subcommand.h"
#include "tools/command/workers/runner/runner.h"

/* The time beyond its limit in which `shrink` may write its result. */
#define GRACE_US UINT64_C(2000000)

/* With a budget of time, shrinking one cause takes at most this long. */
#define MAX_SHRINK_US UINT64_C(30000000)

/* Shrinking one cause is limited to this many runs, so that the verdict comes
 * soon after the search, and does not depend on the machine. `raftsim shrink`
 * goes further. A program is a node in a process. */
#define SHRINK_RUNS_OF_PROGRAM 32u
#define SHRINK_RUNS_OF_LIBRARY 3000u

/* A command that is bounded by runs has hung if it takes this long. */
#define HUNG_US UINT64_C(600000000)

/* Neither shrinking nor a rate is begun with less time than this. */
#define MIN_SHRINK_US UINT64_C(100000)

/* Without a budget, measuring one rate takes at most this long. */
#define USUAL_RATE_US UINT64_C(15000000)

/* With --no-shrink, all rates together get the search's runs divided by this.
 */
#define QUICK_RATE_DIVISOR 20u

/* Most stalls have no guilty step, so only a rate can confirm their fix. It
 * gets so many seeds, whatever --runs, --no-shrink and the usual time allow. */
#define STALL_RATE_RUNS_OF_PROGRAM 12u
#define STALL_RATE_RUNS_OF_LIBRARY 60u

/* One stalled run of a program can take as long as the whole search has. So
 * with --no-shrink, its seeds end after this time. */
#define QUICK_STALL_RATE_US UINT64_C(10000000)

/* For the rate of a step that hangs, a run is given this long. One that is only
 * slow has another site, so it lowers the rate. */
#define RATE_OF_HANG_US UINT64_C(500000)

/* Runs of one scenario, whose outcomes do not count in the verdict. */
struct evidence_runs {
    struct plan plan;
    struct test *test;
    const char *activity;     /* Text for the progress bar. */
    uint64_t end_us;          /* Deadline by the wall clock. */
    struct artifact artifact; /* Saved failure whose rate is measured. */
    uint64_t
        least_runs; /* Before the rate has these, `end_us` does not count. */
};

static void show_runs(struct plan *self, struct driver *driver)
{
    const struct evidence_runs *runs = (struct evidence_runs *)self;
    struct test *test = runs->test;
    if (!test->request.quiet && progress_bar_due(&test->bar)) {
        progress_bar_draw(&test->bar, wall_clock_us() - test->bar.started_us,
                          test->time_us, runs->activity);
    }
    bool has_enough = runs->artifact.rate.runs >= runs->least_runs;
    if (driver->end == DRIVER_DONE && wall_clock_us() >= runs->end_us &&
        has_enough) {
        driver_give_up(driver, NULL, NULL);
    }
}

static void run_item(struct evidence_runs *runs, const struct plan_item *item)
{
    runs->plan.items = item;
    runs->plan.n_items = 1;
    runs->plan.on_tick = show_runs;
    runs->plan.shards = 0;
    runs->plan.progress = PLAN_QUIET;
    plan_run(&runs->plan);
}

/* --- saving --------------------------------------------------------------- */

/* Spares the workers that repeat a hang the whole wait for it. */
static void announce_hang(const struct finding *finding)
{
    if (failure_is_hung_program(&finding->id)) {
        program_announce_hang(finding->example.run.steps);
    }
}

/* --- rates ---------------------------------------------------------------- */

static bool shows_defect(const struct failed_run *run,
                         const struct artifact *artifact)
{
    bool shows = failure_equal(&run->id, &artifact->failure);
    for (uint32_t i = 0; i < run->n_rule_violations; i++) {
        shows |= strcmp(run->rule_violations[i].rule,
                        artifact->root_cause.rule) == 0;
    }
    return shows;
}

/* Counts a run for the rate, but none after a missing seed: failing runs end
 * sooner, and would bias it. */
static void take_rate(struct plan *self, const struct plan_batch *batch,
                      struct driver *driver)
{
    struct artifact *artifact = &((struct evidence_runs *)self)->artifact;
    const struct outcome *outcome = batch->outcomes;
    struct rate *rate = &artifact->rate;
    if (batch->n_outcomes == 0 || rate->failed == RATE_ENOUGH_FAILED ||
        outcome->seed != artifact->seed + 1 + rate->runs) {
        return;
    }
    rate->runs++;
    if (outcome->failure != NULL && shows_defect(outcome->failure, artifact)) {
        rate->steps &= outcome->struck.steps;
        rate->nemeses &= outcome->struck.nemeses;
        if (++rate->failed == RATE_ENOUGH_FAILED) {
            driver_stop(driver);
        }
    }
}

static bool is_saved_cause(const struct test *test,
                           const struct finding *finding)
{
    return finding->example.run.saved_path != NULL && !finding->is_allowed &&
           test_is_cause(&test->verdict, finding);
}

/* Returns how many seeds the rate of this failure gets in any case. */
static uint64_t least_rate_runs(const struct test *test,
                                const struct finding *finding)
{
    if (!failure_is_stall(&finding->id) || !is_saved_cause(test, finding)) {
        return 0;
    }
    return program_is_type(test->type) ? STALL_RATE_RUNS_OF_PROGRAM
                                       : STALL_RATE_RUNS_OF_LIBRARY;
}

/* Adds its rate to a saved failure, by the seeds that `replay` will search. */
static void measure_rate(struct test *test, const struct finding *finding,
                         uint64_t runs, uint64_t time_us)
{
    const char *saved = finding->example.run.saved_path;
    uint64_t least_runs = least_rate_runs(test, finding);
    if (least_runs > 0 && test->no_shrink && program_is_type(test->type)) {
        least_runs = 0;
        time_us = test->has_budget ? sim_min(time_us, QUICK_STALL_RATE_US)
                                   : QUICK_STALL_RATE_US;
    }
    struct evidence_runs plan = {test->workers, test, "trying other seeds",
                                 .end_us = wall_clock_us() + time_us,
                                 .least_runs =
                                     test->has_budget ? 0 : least_runs};
    struct artifact *artifact = &plan.artifact;
    struct test_source source = {.topic = test_topic_of(TOPIC_FOLLOW_UP)};
    bool has_time = time_us >= MIN_SHRINK_US || plan.least_runs > 0;
    if (has_time && artifact_read(saved, artifact) &&
        artifact->seed < UINT64_MAX - runs) {
        source.file =
            scratch_write(&test->scratch, "rate", artifact->expanded.bytes);
    }
    if (source.file != NULL) {
        struct plan_item item = test_item(test, &source);
        item.request.seeds.range =
            (struct seeds){artifact->seed + 1, artifact->seed + runs};
        item.batch_size = 1;
        plan.plan.take = take_rate;
        if (failure_is_hang(&artifact->failure)) {
            plan.plan.silence_us = RATE_OF_HANG_US;
        }
        artifact->rate =
            (struct rate){.steps = UINT64_MAX,
                          .nemeses = UINT64_MAX,
                          .timeouts_us = timeouts_sum_us(
                              test->type, test->probed_timeout_us)};
        run_item(&plan, &item);
        artifact_add_rate(saved, &artifact->rate);
        free((char *)item.path);
    }
    artifact_clear(artifact);
}

/* Returns whether a replay could compare other seeds with this failure. Those
 * of a single fault all give the same run. */
static bool can_have_rate(const struct finding *finding)
{
    return finding->example.run.saved_path != NULL && !finding->is_allowed &&
           test_topics[finding->example.topic].kind != TOPIC_SINGLE_FAULTS &&
           !failure_is_hung_program(&finding->id) &&
           !failure_is_slow_run(&finding->id) &&
           finding->id.type != FAILURE_NOT_REPEATABLE;
}

/* Measures the rates, in half of the time left. With --no-shrink, they take
 * only a small share of the search's runs and time, except for stalls. */
static void measure_rates(struct test *test)
{
    const struct test_verdict *verdict = &test->verdict;
    uint64_t runs = test_verdict_runs(verdict);
    uint64_t began_us = wall_clock_us();
    uint64_t all_us = test_left_us(test) / 2;
    uint64_t usual_us = USUAL_RATE_US;
    if (test->no_shrink) {
        size_t n_causes = sim_max(test_n_failing_causes(verdict), 1);
        runs /= QUICK_RATE_DIVISOR * n_causes;
        usual_us = test->time_us / QUICK_RATE_DIVISOR / n_causes;
    }
    bool is_capped = test->no_shrink || test->budget.runs > 0;
    runs = is_capped && runs < RATE_MAX_RUNS ? runs : RATE_MAX_RUNS;
    for (size_t i = 0; i < verdict->findings.count; i++) {
        const struct finding *finding = &verdict->findings.items[i];
        uint64_t share = !is_capped || is_saved_cause(test, finding) ? runs : 0;
        uint64_t own_runs = sim_max(share, least_rate_runs(test, finding));
        if (own_runs >= RATE_MIN_FAILED && can_have_rate(finding) &&
            !runner_is_interrupted()) {
            measure_rate(test, finding, own_runs,
                         test->has_budget ? all_us / verdict->findings.count
                                          : usual_us);
        }
    }
    test->time_us += test->has_budget ? 0 : wall_clock_us() - began_us;
}

/* --- other commands ------------------------------------------------------- */

struct evidence_command {
    struct subcommand base;
    struct test *test;
    const char *activity;
    struct progress_bar bar;
};

/* Returns the last line of a command's output, parsed; or NULL. */
static cJSON *parse_last_line(const char *output)
{
    size_t start = output != NULL ? strlen(output) : 0;
    if (start == 0) {
        return NULL;
    }
    for (start--; start > 0 && output[start - 1] != '\n'; start--) {
    }
    return cJSON_Parse(output + start);
}

/* Draws the command's own bar if it reports its progress, as `shrink` does. */
static void show_subcommand(struct pool_client *client)
{
    struct evidence_command *self = (struct evidence_command *)client;
    if (self->test->request.quiet || !progress_bar_due(&self->bar)) {
        return;
    }
    cJSON *line = parse_last_line(self->base.output.bytes);
    uint64_t done = json_number_or_0(json_member(line, "done"));
    uint64_t all = json_number_or_0(json_member(line, "all"));
    progress_bar_clear(&self->test->bar);
    progress_bar_draw(&self->bar, done, all, self->activity);
    cJSON_Delete(line);
}

/* Runs COMMAND OPTION... on a saved failure, for no longer than `limit_us`.
 * Returns its output, to be freed; NULL if it has failed. */
static char *run_subcommand(struct test *test, const char *const *argv_start,
                            const char *saved, uint64_t limit_us,
                            const char *activity)
{
    uint64_t timeout_us = node_run_timeout_us(test->type) + HUNG_US;
    struct evidence_command command = {
        {.client.turn = show_subcommand,
         .plan = &test->workers,
         .silence_us = sim_min(limit_us, timeout_us)},
        test,
        .activity = activity};
    struct strvec argv = {0};
    if (saved == NULL || runner_is_interrupted()) {
        return NULL;
    }
    strvec_add_words(&argv, argv_start);
    strvec_add(&argv, "--node=%s", test->request.node);
    sim_text_put(&command.base.output, "");
    subcommand_add(&command.base, argv.items, saved);
    progress_bar_start(&command.bar);
    subcommand_run(&command.base);
    progress_bar_clear(&command.bar);
    strvec_free(&argv);
    if (command.base.n_good == 0) {
        free(command.base.output.bytes);
        return NULL;
    }
    return command.base.output.bytes;
}

/* Shrinks into a subfolder, so that the saved failures can be a corpus. A
 * result that is not smaller is not kept, and leaves an earlier one alone. */
static void shrink(struct test *test, struct finding_example *example,
                   uint64_t time_us)
{
    char *folder =
        sim_format("%s/" ARTIFACT_SHRUNK_FOLDER, test->request.failures);
    time_us = sim_min(time_us, test->time_us > 0 ? MAX_SHRINK_US : HUNG_US);
    const struct sim_phrase runs = sim_phrase(
        "--runs=%u", program_is_type(test->type) ? SHRINK_RUNS_OF_PROGRAM
                                                 : SHRINK_RUNS_OF_LIBRARY);
    const struct sim_quantity time = sim_duration(time_us);
    const struct sim_phrase jobs =
        sim_phrase("%" PRIu32, test->workers.n_workers);
    example->shrinking.is_out_of_time = time_us < MIN_SHRINK_US;
    if (time_us >= MIN_SHRINK_US &&
        (mkdir(folder, 0777) == 0 || errno == EEXIST)) {
        char *path = failed_run_path_in(&example->run, folder, ".json");
        char *draft = sim_format("%s.tmp.%ld", path, (long)getpid());
        const char *argv_start[] = {"shrink",  "--json",  "--jobs",   jobs.text,
                                    "--time",  time.text, "--output", draft,
                                    runs.text, NULL};
        uint64_t began_us = wall_clock_us();
        char *output = run_subcommand(test, argv_start, example->run.saved_path,
                                      time_us + GRACE_US, "shrinking");
        cJSON *result = parse_last_line(output);
        /* This stays if the command gave no result. */
        example->shrinking.is_out_of_time =
            runner_is_interrupted() || wall_clock_us() - began_us >= time_us;
        if (field_rows_read(result, test_shrinking_fields,
                            &example->shrinking) &&
            cJSON_IsTrue(json_member(result, "smaller")) &&
            rename(draft, path) == 0) {
            example->shrunk = sim_strdup(path);
        }
        unlink(draft);
        free(draft);
        rmdir(folder); /* This removes only an empty folder. */
        cJSON_Delete(result);
        free(output);
        free(path);
    }
    free(folder);
}

/* Returns whether `explain` blames the same rule and the same place for the
 * shrunk scenario as for the example. */
static bool blames_same_place(struct test *test,
                              const struct finding_example *example)
{
    const struct diagnosis *own = &example->run.diagnosis;
    if (!own->led_there || own->rule == NULL) {
        return false;
    }
    const struct identity cause = identity_of_breach(own);
    if (identity_is_ambiguous(&cause)) {
        return false;
    }

    char *output =
        run_subcommand(test, (const char *[]){"explain", "--json", NULL},
                       example->shrunk, UINT64_MAX, "explaining");
    cJSON *result = parse_last_line(output);
    struct diagnosis shrunk = diagnosis_read(result);
    bool is_same = shrunk.led_there && shrunk.rule != NULL;
    if (is_same) {
        const struct identity other = identity_of_breach(&shrunk);
        is_same = identity_compare(&cause, &other) == 0;
    }
    diagnosis_clear(&shrunk);
    cJSON_Delete(result);
    free(output);
    return is_same;
}

/* Shrinking keeps the failed check, and the place of a crash. Any other failure
 * can turn into another defect that fails the same check, as stalls often do.
 */
static bool keeps_cause(struct test *test, const struct finding *finding)
{
    return finding->example.shrunk != NULL &&
           (finding->id.site[0] != '\0' || finding->id.is_crash ||
            blames_same_place(test, &finding->example));
}

static void draw(struct test *test, struct finding_example *example)
{
    char *path = failed_run_path_in(&example->run, test->pages, ".html");
    const char *argv_start[] = {"view", "--output", path, NULL};
    char *output =
        run_subcommand(test, argv_start, test_file_to_examine(example),
                       UINT64_MAX, "drawing failures");
    example->page = output != NULL ? sim_strdup(path) : NULL;
    free(output);
    free(path);
}

/* --- advice --------------------------------------------------------------- */

static const char *advice_for(const struct test *test,
                              const struct test_topic *topic)
{
    if (program_is_type(test->type)) {
        return topic->program_advice;
    }
    return topic->own_step_advice != NULL && !test->plan.target.is_library
               ? topic->own_step_advice
               : topic->adapter_advice;
}

/* `setting` is a further value of --set, or NULL. */
static bool passes_without_faults(struct test *test,
                                  const struct finding_example *example,
                                  const char *setting)
{
    struct strvec argv = {0};
    strvec_add_words(&argv, (const char *[]){"run", "--portable", "--json",
                                             "--brief", NULL});
    strvec_add(&argv, "--seed=%" PRIu64, example->run.seed);
    if (test->verdict.election_timeout_us > 0) {
        strvec_add(&argv, "--election-timeout=%s",
                   sim_duration(test->verdict.election_timeout_us).text);
    }
    for (size_t i = 0; i < test->request.set.count; i++) {
        strvec_add(&argv, "--set=%s", test->request.set.items[i]);
    }
    strvec_add(&argv, "--set=faults=null");
    strvec_add(&argv, "--set=nemeses=null");
    if (setting != NULL) {
        strvec_add(&argv, "--set=%s", setting);
    }

    char *path = test_plan_path(&test->plan, example->topic, example->scenario);
    char *output = run_subcommand(test, (const char *const *)argv.items, path,
                                  node_run_timeout_us(test->type),
                                  "trying it without faults");
    bool passes = output != NULL;
    free(output);
    free(path);
    strvec_free(&argv);
    return passes;
}

/* A topic can find any defect, so its advice needs evidence. */
static void add_advice(struct test *test, struct finding *cause)
{
    struct finding_example *example = &cause->example;
    const struct test_topic *topic = &test_topics[example->topic];
    const char *advice = advice_for(test, topic);
    if (advice != NULL && !passes_without_faults(test, example, NULL) &&
        passes_without_faults(test, example, topic->control)) {
        failed_run_set(&example->text,
                       sim_format("%s %s", example->text, advice));
    }
}

/* --- all findings --------------------------------------------------------- */

static bool needs_shrinking(const struct test *test,
                            const struct finding *finding)
{
    return !test->no_shrink && !failure_is_hung_program(&finding->id) &&
           is_saved_cause(test, finding) &&
           failure_unshrinkable(&finding->id, false) == NULL;
}

/* Shrinks each cause. Time that one does not use goes to the others. */
static void shrink_all(struct test *test)
{
    struct test_verdict *verdict = &test->verdict;
    uint64_t n_left = 0;
    for (size_t i = 0; i < verdict->findings.count; i++) {
        n_left += needs_shrinking(test, &verdict->findings.items[i]) ? 1 : 0;
    }
    for (size_t i = 0; i < verdict->findings.count && n_left > 0; i++) {
        struct finding *finding = &verdict->findings.items[i];
        if (needs_shrinking(test, finding)) {
            /* A tenth is left for its start and its end. */
            shrink(test, &finding->example,
                   test_left_us(test) / n_left / 10 * 9);
            finding->example.shrinking.has_same_cause =
                keeps_cause(test, finding);
            n_left--;
        }
    }
}

void test_preview(struct test *test, bool may_explain)
{
    const struct finding *first = test->verdict.findings.items;
    while (!first->fails) {
        first++;
    }
    struct finding copy = *first;
    struct finding_example *example = &copy.example;
    example->run = failed_run_copy(&first->example.run);
    example->text = sim_strdup(example->text);
    example->rule = example->rule != NULL ? sim_strdup(example->rule) : NULL;
    test->has_previewed = true;
    /* A later run may become the example, so this file is not kept. */
    const struct test_tracer tracer = test_tracer_of(test);
    struct finding *shown = &copy;
    if (may_explain && copy.id.type != FAILURE_DIED &&
        scratch_folder(&test->scratch) != NULL &&
        tracer_save(&tracer.base, &shown, 1, test->scratch.folder)) {
        strvec_add(&test->scratch.files, "%s", example->run.saved_path);
    }
    progress_bar_clear(&test->bar);
    if (!runner_is_interrupted()) {
        test_print_preview(&test->verdict, &copy, test->program, stderr);
        fputs("The search goes on for other causes, and the verdict will "
              "repeat this one.\nWith --stop-after 1, it ends at the first "
              "failure.\n\n",
              stderr);
    }
    failed_run_free(&example->run);
    free(example->text);
    free(example->rule);
}

/* Returns a command that needs no saved failure, to be freed; or NULL. */
static char *lasting_repeat(const struct test_verdict *verdict,
                            const struct finding *finding, const char *program)
{
    const struct finding_example *example = &finding->example;
    if (test_topics[example->topic].kind != TOPIC_FOLLOW_UP ||
        example->is_on_new_cluster || example->stored.scenario == NULL) {
        return test_repeat_command(verdict, finding, program);
    }
    struct sim_text command = {0};
    char *run = quoting_with_node(program, "run", "-", verdict->node);
    sim_text_put(&command, "printf %s");
    quoting_add(&command, example->stored.scenario);
    sim_text_add(&command, " | %s", run);
    free(run);
    return command.bytes;
}

bool test_apply_baseline(struct baseline *baseline,
                         struct test_verdict *verdict, const char *program)
{
    if (baseline->path == NULL) {
        return true;
    }
    for (size_t i = 0; i < verdict->findings.count; i++) {
        struct finding *finding = &verdict->findings.items[i];
        failed_run_set(&finding->example.run.repro_command,
                       lasting_repeat(verdict, finding, program));
    }

    enum known_extent extent = KNOWN_OF_ALL;
    if (verdict->shards.count > 1) {
        extent = KNOWN_OF_SHARD;
    } else if (verdict->is_cut_short ||
               verdict->required_made < test_sum(verdict->required)) {
        extent = KNOWN_OF_INCOMPLETE;
    }
    struct topic_list topics = test_topic_list(verdict);
    struct strvec scenarios = test_plan_all_scenarios();
    bool good =
        known_apply(baseline, &verdict->findings, &topics, &scenarios, extent);
    strvec_free(&scenarios);
    free(topics.items);
    return good;
}

bool test_explain_findings(struct test *test)
{
    const struct test_tracer tracer = test_tracer_of(test);
    struct findings *findings = &test->verdict.findings;
    uint64_t began_us = wall_clock_us();
    progress_bar_clear(&test->bar);
    bool good = test_apply_baseline(&test->reference.baseline, &test->verdict,
                                    test->program);
    if (!good) {
        test->verdict.has_error = test->verdict.is_cut_short = true;
    }
    test->verdict.error_code =
        driver_exit_code(good ? test->end : DRIVER_GIVEN_UP);
    test_decide(&test->verdict, &test->reference.baseline);
    good =
        tracer_save_failing(&tracer.base, findings, test->request.failures) &&
        good;
    for (size_t i = 0; i < findings->count; i++) {
        if (findings->items[i].fails &&
            is_saved_cause(test, &findings->items[i])) {
            add_advice(test, &findings->items[i]);
        }
    }
    /* Without a budget, this takes no time from shrinking. */
    test->time_us += test->has_budget ? 0 : wall_clock_us() - began_us;
    return good;
}

static bool needs_drawing(const struct test *test,
                          const struct finding *finding)
{
    bool takes_long = finding->example.run.steps > RUNNER_MAX_RECORDED_STEPS;
    return is_saved_cause(test, finding) && !failure_is_hang(&finding->id) &&
           !(test->no_shrink && takes_long);
}

void test_shrink_and_draw(struct test *test)
{
    struct finding *findings = test->verdict.findings.items;
    measure_rates(test);
    shrink_all(test);
    for (size_t i = 0; i < test->verdict.findings.count && test->pages != NULL;
         i++) {
        if (needs_drawing(test, &findings[i])) {
            announce_hang(&findings[i]);
            draw(test, &findings[i].example);
            program_announce_hang(0);
        }
    }
}
