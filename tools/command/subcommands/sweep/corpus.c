/* Replays the corpus, a folder of saved failures, before a sweep runs its
 * seeds. Each file gets its own worker process, because a replay may crash or
 * hang. The results are printed in the order of the files' names. */
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/hash.h"
#include "sim/base/memory.h"
#include "sim/base/text.h"
#include "tools/command/cli/folder.h"
#include "tools/command/cli/input.h"
#include "tools/command/cli/quoting.h"
#include "tools/command/cli/strvec.h"
#include "tools/command/cli/terminal.h"
#include "tools/command/host/load/consent.h"
#include "tools/command/host/load/node.h"
#include "tools/command/subcommands/sweep/sweep.h"
#include "tools/command/triage/failure/artifact.h"
#include "tools/command/triage/failure/failure.h"
#include "tools/command/triage/failure/root_cause.h"
#include "tools/command/triage/failure/rule_test.h"
#include "tools/command/workers/jobs/outcome.h"
#include "tools/command/workers/runner/runner.h"

struct sweep_corpus_file {
    char *name, *path;
    uint64_t content; /* Hash of the file's bytes. */
    struct failure failure;
    char *was; /* The saved failure in words. */
    uint64_t seed;
    char *node;
    struct root_cause root_cause;
};

/* Returns whether the user consents to run the node that the file names. A
 * sweep with a node of its own replays all files on that one, unasked. */
static bool may_replay(const struct sweep_options *options, const char *path,
                       const char *node)
{
    char *line = quoting_command(options->program, "replay", path);
    bool may = !node_is_builtin(options->request.node) ||
               consent_ask(node, path, line);
    free(line);
    return may;
}

static bool read_corpus_file(const struct sweep_options *options,
                             struct sweep_corpus_file *old)
{
    struct artifact artifact;
    struct input_text text;
    char *bytes = input_read_any(old->path, &text.size);
    if (bytes == NULL) {
        return false;
    }
    text.bytes = bytes;
    old->content = sim_hash_of(bytes, text.size);
    if (!artifact_recognize(&text)) {
        free(bytes);
        return complain("%s is not a saved failure; remove it from the corpus, "
                        "whose .json files must all be saved failures",
                        old->path);
    }
    char buffer[FAILURE_TEXT_SIZE];
    bool good = artifact_parse(old->path, &text, &artifact) &&
                may_replay(options, old->path, artifact.node);
    free(bytes);
    if (good) {
        old->was = sim_strdup(artifact_description(&artifact, buffer));
        old->node = sim_strdup(node_is_builtin(options->request.node)
                                   ? artifact.node
                                   : options->request.node);
    }
    old->failure = artifact.failure;
    old->seed = artifact.seed;
    old->root_cause = artifact.root_cause;
    artifact_clear(&artifact);
    return good;
}

static void free_corpus_file(struct sweep_corpus_file *old)
{
    free(old->name);
    free(old->path);
    free(old->was);
    free(old->node);
}

bool sweep__read_corpus(struct sweep *sweep)
{
    const struct sweep_options *options = &sweep->options;
    const char *folder = options->request.failures;
    struct strvec names = {0};
    bool good = true;
    sweep->report.corpus.wanted = options->corpus;
    /* The folder is only made with the first failure. */
    if (options->corpus && !folder_json_files(folder, &names) &&
        errno != ENOENT) {
        return complain("cannot read the corpus %s: %s", folder,
                        strerror(errno));
    }
    sweep->corpus = sim_calloc(names.count + 1, sizeof *sweep->corpus);
    for (size_t i = 0; i < names.count; i++) {
        struct sweep_corpus_file old = {
            .name = sim_strdup(names.items[i]),
            .path = sim_format("%s/%s", folder, names.items[i])};
        good = read_corpus_file(options, &old) && good;
        /* Any other replay may show a failure that is not waived. */
        if (good && failure_is_hang(&old.failure) &&
            failure_is_allowed(&old.failure, &options->request.allow)) {
            fprintf(options->out,
                    "corpus, %s: not replayed, because it is waived by "
                    "--allow\n",
                    old.name);
            free_corpus_file(&old);
        } else {
            sweep->corpus[sweep->n_corpus++] = old;
        }
    }
    strvec_free(&names);
    return good;
}

void sweep__free_corpus(struct sweep *sweep)
{
    for (size_t i = 0; i < sweep->n_corpus; i++) {
        free_corpus_file(&sweep->corpus[i]);
    }
    free(sweep->corpus);
}

struct replay_result {
    bool is_done;
    bool is_waived;
    struct sweep_kept kept; /* It is empty if that is waived. */
    /* If the first failure is waived, this is one that is not. */
    struct failure behind_waived;
};

struct replayer {
    struct plan plan; /* The workers' jobs; first, so callbacks can cast it. */
    struct sweep *sweep;
    struct replay_result *results; /* One for each file. */
    struct rule_test rule_test;
};

/* Returns the replay's first failure that is not waived, or NULL. */
static const struct failed_run *first_failing(const struct outcome *outcome,
                                              const struct strvec *allow)
{
    const struct failed_run *run;
    for (size_t i = 0; (run = outcome_failure_at(outcome, i)) != NULL; i++) {
        if (!failure_is_allowed(&run->id, allow)) {
            return run;
        }
    }
    return NULL;
}

static void take_replay(struct plan *self, const struct plan_batch *batch,
                        struct driver *driver)
{
    (void)driver;
    const struct replayer *replayer = (struct replayer *)self;
    const struct sweep *sweep = replayer->sweep;
    const struct sweep_corpus_file *old = &sweep->corpus[batch->item];
    const struct outcome *outcome = &batch->outcomes[0];
    struct replay_result *result = &replayer->results[batch->item];
    if (batch->n_outcomes == 0) {
        return;
    }
    const struct strvec *allow = &sweep->options.request.allow;
    const struct failed_run *failing = first_failing(outcome, allow);
    result->is_done = true;
    result->is_waived =
        failing == NULL && failure_is_allowed(&old->failure, allow);
    if (result->is_waived) {
        return;
    }

    struct sweep_kept kept = {.file = sim_strdup(old->name),
                              .content = old->content,
                              .was = sim_strdup(old->was),
                              .replay = outcome->replay,
                              .run = outcome->failure != NULL
                                         ? failed_run_copy(outcome->failure)
                                         : outcome_summary(outcome)};
    failed_run_set(
        &kept.run.repro_command,
        quoting_command(sweep->options.program, "replay", old->path));
    if (outcome_type(outcome) == FAILURE_DIED) {
        kept.replay.end = replay_end_of(&kept.run.id, &old->failure);
    }
    if (failing != NULL &&
        failure_is_allowed(&outcome_failure_at(outcome, 0)->id, allow)) {
        result->behind_waived = failing->id;
    }
    result->kept = kept;
}

/* Returns false if the test that has to confirm a fix was not made. */
static bool confirm_fix(struct replayer *replayer,
                        const struct sweep_corpus_file *old,
                        struct sweep_kept *kept)
{
    if (sweep_kept_state(kept) != REPLAY_STATE_FIXED ||
        old->root_cause.rule[0] == '\0') {
        return true;
    }
    kept->replay.breaks_rule = rule_test_finds(
        &replayer->rule_test, replayer->sweep->options.program, old->node,
        replayer->plan.n_workers, plan_memory_bytes(&replayer->plan),
        old->root_cause.rule);
    return !replayer->rule_test.has_error && !runner_is_interrupted();
}

/* Prints the result, and moves it to the report. Returns as confirm_fix(). */
static bool report_replay(struct replayer *replayer, size_t index)
{
    struct sweep *sweep = replayer->sweep;
    const struct sweep_corpus_file *old = &sweep->corpus[index];
    struct replay_result *result = &replayer->results[index];
    FILE *out = sweep->options.out;
    if (result->is_waived) {
        fprintf(out,
                "corpus, %s: not counted, because it is waived by --allow\n",
                old->name);
        return true;
    }
    if (!confirm_fix(replayer, old, &result->kept)) {
        return false;
    }
    sweep_kept_print(&result->kept, out);
    if (result->behind_waived.type != FAILURE_NONE) {
        fprintf(
            out,
            "    That is waived, but the run also fails the check %s, which "
            "is not.\n",
            failure_check_name(&result->behind_waived));
    }
    fflush(out);
    sweep_corpus_add(&sweep->report.corpus, result->kept);
    result->kept = (struct sweep_kept){.file = NULL};
    return true;
}

/* Replays the whole corpus in every shard, however long that takes. */
enum driver_end sweep__replay_corpus(struct sweep *sweep)
{
    const struct sweep_options *options = &sweep->options;
    struct plan_item *items = sim_calloc(sweep->n_corpus + 1, sizeof *items);
    for (size_t i = 0; i < sweep->n_corpus; i++) {
        const struct sweep_corpus_file *old = &sweep->corpus[i];
        items[i] = (struct plan_item){options->request, options->type,
                                      old->path, .replays = true};
        if (node_is_builtin(options->request.node)) {
            items[i].request.node = NULL; /* Each file has its own. */
        }
        /* A search would not fit into the limits of one seed. */
        items[i].request.search = (struct option_number){.given = true};
        items[i].request.seeds.range = (struct seeds){old->seed, old->seed};
    }
    struct replayer replayer = {
        .plan = options->plan,
        .sweep = sweep,
        .results = sim_calloc(sweep->n_corpus + 1, sizeof *replayer.results)};
    replayer.plan.items = items;
    replayer.plan.n_items = sweep->n_corpus;
    replayer.plan.take = take_replay;
    replayer.plan.shards = 0;
    replayer.plan.time_us = 0;
    replayer.plan.progress = options->request.quiet ? PLAN_QUIET : PLAN_BAR;
    enum driver_end end = plan_run(&replayer.plan);
    for (size_t i = 0; i < sweep->n_corpus; i++) {
        if (replayer.results[i].is_done && !report_replay(&replayer, i)) {
            end =
                runner_is_interrupted() ? DRIVER_INTERRUPTED : DRIVER_GIVEN_UP;
        }
        sweep_kept_free(&replayer.results[i].kept);
    }
    free(replayer.results);
    free(items);
    return end;
}
