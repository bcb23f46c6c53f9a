#include "tools/command/subcommands/hunt/mechanical.h"

#include <cjson/cJSON.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "sim/base/memory.h"
#include "sim/base/numbers.h"
#include "sim/base/text.h"
#include "tools/command/cli/json_tree.h"
#include "tools/command/cli/progress_bar.h"
#include "tools/command/cli/self.h"
#include "tools/command/cli/terminal.h"
#include "tools/command/cli/wall_clock.h"
#include "tools/command/subcommands/hunt/internal.h"
#include "tools/command/triage/failure/failure.h"
#include "tools/command/workers/jobs/outcome.h"
#include "tools/command/workers/process/child.h"
#include "tools/command/workers/runner/request.h"

/* A mutant hangs if a run takes this many times the longest of the control, and
 * at least that long. */
#define HANG_FACTOR 20u
#define HANG_LEAST_US UINT64_C(5000000)

/* --- building ------------------------------------------------------------- */

/* Returns the command for the script, which is in the checkout that this
 * command was built from. */
static struct strvec builder_argv(const struct mechanical_options *options)
{
    struct strvec argv = {0};
    char *script = self_sibling_path(
        "raftsim-scenarios/../tools/command/subcommands/hunt/build.py");
    strvec_add(&argv, "python3");
    strvec_add(&argv, "-B"); /* Python leaves nothing in the checkout. */
    strvec_take(&argv, script);
    strvec_add(&argv, "--jobs=%u", options->common->workers);
    if (options->count > 0) {
        strvec_add(&argv, "--draw=%" PRIu64, options->count);
        strvec_add(&argv, "--seed=%" PRIu64,
                   options->seed.given ? options->seed.value : 1);
    }
    if (options->only != NULL) {
        strvec_add(&argv, "--only=%s", options->only);
    }
    if (options->node != NULL) {
        strvec_add(&argv, "--node=%s", options->node);
        strvec_add(&argv, "--raftsim=%s", options->common->control);
    }
    for (size_t i = 0; i < options->sources.count; i++) {
        strvec_add(&argv, "--source=%s", options->sources.items[i]);
    }
    strvec_add(&argv, "--");
    strvec_take(&argv, self_sibling_path("../sim/libraftsim_checkout.a"));
    strvec_add(&argv, "%s", options->build);
    return argv;
}

/* Returns the script's output, or NULL if it failed and printed why. */
static cJSON *call_builder(const struct strvec *argv)
{
    const struct child_options options = {
        .argv = (char *const *)argv->items, .on_path = true, .out = CHILD_PIPE};
    struct child child;
    struct sim_text text = {0};
    bool ended = !child_start(&child, &options);
    while (!ended) {
        char bytes[4096];
        ended = child_wait(&child, CHILD_TURN_US);
        for (size_t n; (n = child_read(&child.out, bytes, sizeof bytes)) > 0;) {
            sim_text_add(&text, "%.*s", (int)n, bytes);
        }
    }
    if (child.end.kind == CHILD_NOT_STARTED) {
        complain("python3, which builds the mutants: %s",
                 strerror(child.end.code));
    } else {
        child_finish(&child, CHILD_STOPPED);
    }
    cJSON *built = cJSON_Parse(text.bytes);
    free(text.bytes);
    return built;
}

static void init_mutant(struct mechanical_mutant *mutant,
                        struct mechanical *hunt, const cJSON *change)
{
    char *path =
        hunt->options.node != NULL
            ? sim_strdup(json_text_or_empty(
                  change != NULL ? change : hunt->manifest, "node"))
            : sim_format("%s/%s.so", hunt->options.build,
                         change != NULL ? json_text_or_empty(change, "name")
                                        : "control");
    *mutant = (struct mechanical_mutant){
        .hunt = hunt, .change = change, .path = path};
    if (cJSON_IsFalse(json_member(change, "built"))) {
        mutant->result = MECHANICAL_NOT_BUILT;
    }
}

bool mechanical_init(struct mechanical *hunt,
                     const struct mechanical_options *options)
{
    *hunt = (struct mechanical){.options = *options};
    const struct hunt_options *common = options->common;
    bool good = driver_can_afford(common->workers);
    /* The scenarios are checked before the minutes that building takes. */
    for (uint32_t i = 0; good && i < common->n_scenarios; i++) {
        good = run_request_is_fixed("hunt", common->scenarios[i]) &&
               run_request_check(&common->request, common->scenarios[i]);
    }
    if (!good) {
        return false;
    }
    struct strvec argv = builder_argv(options);
    if (access(argv.items[2], R_OK) == 0) {
        hunt->manifest = call_builder(&argv);
    } else {
        fputs("raftsim: mechanical mutants are built from the sources of "
              "raftsim; use the command in the build folder of a checkout\n",
              stderr);
    }
    strvec_free(&argv);
    if (!json_number(json_member(hunt->manifest, "possible"),
                     &hunt->n_possible)) {
        return false;
    }
    const cJSON *changes = json_member(hunt->manifest, "mutants");
    hunt->mutants =
        sim_calloc((size_t)cJSON_GetArraySize(changes), sizeof *hunt->mutants);
    JSON_FOR_EACH (at, changes) {
        init_mutant(&hunt->mutants[hunt->n_mutants++], hunt, at);
    }
    init_mutant(&hunt->control, hunt, NULL);
    hunt->hashes = sim_calloc((size_t)options->runs, RUN_HASH_SIZE);
    return true;
}

void mechanical_free(struct mechanical *hunt)
{
    for (size_t i = 0; i < hunt->n_mutants; i++) {
        free(hunt->mutants[i].path);
    }
    free(hunt->mutants);
    free(hunt->control.path);
    free(hunt->hashes);
    cJSON_Delete(hunt->manifest);
}

/* --- running -------------------------------------------------------------- */

static void note_run(struct mechanical_mutant *mutant,
                     const struct outcome *outcome)
{
    mutant->scenario = mutant->job.files[outcome->file];
    mutant->seed = outcome->seed;
}

static void note_failure(struct mechanical_mutant *mutant,
                         const struct outcome *outcome)
{
    const struct failure *id = &outcome->failure->id;
    note_run(mutant, outcome);
    if (id->type == FAILURE_DIED) {
        mutant->result = MECHANICAL_DIED;
        hunt__name_outcome(outcome, mutant->found_by);
    } else {
        mutant->result = MECHANICAL_FOUND;
        snprintf(mutant->found_by, sizeof mutant->found_by, "%.*s",
                 (int)sizeof mutant->found_by - 1,
                 id->rule[0] != '\0' || id->kind[0] == '\0'
                     ? failure_name(id)
                     : failure_identifier(id));
    }
}

static void note_control(struct mechanical *hunt, const struct outcome *outcome)
{
    uint64_t now_us = wall_clock_us();
    hunt->longest_us = sim_max(hunt->longest_us, now_us - hunt->last_run_us);
    hunt->last_run_us = now_us;
    memcpy(hunt->hashes[hunt->control.job.n_done - 1], outcome->hash,
           RUN_HASH_SIZE);
}

static bool take_outcome(struct job *self, struct outcome *outcome)
{
    struct mechanical_mutant *mutant = (struct mechanical_mutant *)self;
    struct mechanical *hunt = mutant->hunt;
    if (outcome->failure != NULL) {
        note_failure(mutant, outcome);
    } else if (mutant == &hunt->control) {
        note_control(hunt, outcome);
    } else if (strcmp(hunt->hashes[self->n_done - 1], outcome->hash) != 0 &&
               mutant->n_changed++ == 0) {
        note_run(mutant, outcome);
    }
    if (outcome->failure == NULL && self->n_done == hunt->options.runs) {
        mutant->result =
            mutant->n_changed > 0 ? MECHANICAL_UNNOTICED : MECHANICAL_NO_EFFECT;
    }
    outcome_clear(outcome);
    return mutant->result == MECHANICAL_UNDECIDED;
}

static void end_job(struct job *self)
{
    ((struct mechanical_mutant *)self)->hunt->n_ended++;
}

static struct job *job_of(struct mechanical_mutant *mutant, uint64_t silence_us)
{
    const struct mechanical_options *options = &mutant->hunt->options;
    mutant->job = (struct job){
        .request = options->common->request,
        .executable = options->common->control,
        .files = options->common->scenarios,
        .n_files = options->common->n_scenarios,
        .limits = {.silence_us = silence_us,
                   .memory_bytes = WORKERS_MEMORY_BYTES},
        /* A kit refuses a mutant that cannot start; the hunt goes on. */
        .refusal = options->node != NULL && mutant->change != NULL
                       ? REFUSAL_NEVER
                       : REFUSAL_WITH_REASON,
        .take = take_outcome,
        .end = end_job,
    };
    mutant->job.request.node = mutant->path;
    mutant->job.request.portable = options->node != NULL;
    mutant->job.request.until_failure = true;
    mutant->job.request.seeds = (struct option_seeds){
        .given = true,
        .range = {1, (options->runs - 1) / options->common->n_scenarios + 1}};
    return &mutant->job;
}

static struct job *next_job(struct driver *self)
{
    struct mechanical *hunt = (struct mechanical *)self;
    if (hunt->control.job.take == NULL) {
        hunt->last_run_us = wall_clock_us();
        return job_of(&hunt->control, WORKERS_SILENCE_US);
    }
    uint64_t silence_us = HANG_FACTOR * hunt->longest_us;
    while (hunt->control.result == MECHANICAL_NO_EFFECT &&
           hunt->n_begun < hunt->n_mutants) {
        struct mechanical_mutant *mutant = &hunt->mutants[hunt->n_begun++];
        if (mutant->result != MECHANICAL_NOT_BUILT) {
            return job_of(mutant, sim_max(silence_us, HANG_LEAST_US));
        }
        hunt->n_ended++;
    }
    return NULL;
}

static void draw_bar(struct driver *self)
{
    const struct mechanical *hunt = (const struct mechanical *)self;
    if (progress_bar_due(&self->bar)) {
        char text[64];
        snprintf(text, sizeof text, "%" PRIu64 " runs, %" PRIu64 " found",
                 self->n_runs, self->n_failed);
        progress_bar_draw(&self->bar, hunt->n_ended, hunt->n_mutants + 1, text);
    }
}

void mechanical_run(struct mechanical *hunt)
{
    hunt->driver = (struct driver){.n_workers = hunt->options.common->workers,
                                   .next = next_job,
                                   .on_tick = draw_bar};
    hunt->end = driver_run(&hunt->driver);
}
