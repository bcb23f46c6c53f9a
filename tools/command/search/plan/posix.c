/* `raftsim test` simulates what ext4, XFS and btrfs keep in a power failure. A
 * run that passed without syncing a folder is repeated with only what POSIX
 * promises. If it then fails, that counts as a broken rule (a deviation). */
#include <cjson/cJSON.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "sim/base/text.h"
#include "tools/command/cli/scratch.h"
#include "tools/command/search/plan/stage.h"
#include "tools/command/triage/diagnosis/diagnosis.h"
#include "tools/command/triage/failure/failed_run.h"
#include "tools/command/triage/failure/failure.h"
#include "tools/command/triage/failure/identity.h"
#include "tools/command/workers/jobs/outcome.h"

#define TRIES_PER_FOLDER 3u /* Most runs that are repeated for one folder. */

struct posix_stage { /* The repetition of one run. */
    struct test_stage stage;
    const struct test_unsynced_run *run; /* The run that is repeated. */
    bool has_failed;                     /* Whether the repetition failed. */
};

void test_note_unsynced(struct test *test, const struct test_source *source,
                        const struct outcome *outcome)
{
    if (outcome->unsynced_folder[0] == '\0' || source->file != NULL ||
        test->n_unsynced_runs == TEST_MAX_UNSYNCED_RUNS) {
        return;
    }
    uint32_t n_alike = 0;
    for (uint32_t i = 0; i < test->n_unsynced_runs; i++) {
        n_alike += strcmp(test->unsynced_runs[i].folder,
                          outcome->unsynced_folder) == 0;
    }
    if (n_alike == TRIES_PER_FOLDER) {
        return;
    }
    struct test_unsynced_run *run =
        &test->unsynced_runs[test->n_unsynced_runs++];
    *run = (struct test_unsynced_run){*source, .seed = outcome->seed};
    snprintf(run->folder, sizeof run->folder, "%s", outcome->unsynced_folder);
}

static bool record_posix_run(struct test_stage *self,
                             const struct test_source *source,
                             const struct outcome *outcome)
{
    struct posix_stage *posix = (struct posix_stage *)self;
    struct test *test = self->test;
    if (outcome->failure == NULL || outcome_type(outcome) == FAILURE_DIED) {
        test_take_run(test, source, outcome);
        return true;
    }
    test->verdict.runs[source->topic]++;
    struct finding finding = {
        .result = TEST_DEVIATES,
        .runs = sim_calloc(test_n_topics, sizeof *finding.runs),
        .n_topics = test_n_topics,
        .follow_up.is_over = true,
        .example = {
            .run = failed_run_copy(outcome->failure),
            .topic = source->topic,
            .scenario = sim_strdup(source->name),
            .rule = sim_strdup(RULE_FOLDER_SYNCED),
            .file = source->file,
            .text = sim_format(
                "The node syncs a new file or folder in %s, but not that "
                "folder itself. ext4, XFS and btrfs keep the name anyway. With "
                "only what POSIX promises, the same scenario and seed fail: "
                "%s.",
                posix->run->folder,
                outcome->failure->id.headline[0] != '\0'
                    ? outcome->failure->id.headline
                    : outcome->failure->id.problem)}};
    struct failed_run *run = &finding.example.run;
    snprintf(run->id.headline, sizeof run->id.headline,
             "The folder %s is not synced", posix->run->folder);
    diagnosis_clear(&run->diagnosis); /* It is about the harm. */
    failure_read(&finding.id, "expectation", "", "/expect/keeps_rules",
                 RULE_FOLDER_SYNCED);
    finding.identity = identity_of(&(struct failed_run){.id = finding.id});
    test_judge(test, &finding);
    finding.runs[source->topic] = 1;
    findings_add(&test->verdict.findings, finding);
    test_decide_so_far(test);
    posix->has_failed = true;
    return true;
}

/* Returns the path of the run's scenario with POSIX's files, or NULL after
 * printing why not. */
static const char *write_scenario(struct test *test,
                                  const struct test_source *source,
                                  uint64_t seed)
{
    char *text = test_read_adapted(test, source, seed, true);
    cJSON *tree = cJSON_Parse(text);
    const char *path = NULL;
    if (tree != NULL) {
        cJSON_DeleteItemFromObjectCaseSensitive(json_member(tree, "disk"),
                                                "fsync_keeps_names");
        char *changed = json_print(tree);
        path = scratch_write(&test->scratch, "posix", changed);
        free(changed);
    }
    cJSON_Delete(tree);
    free(text);
    return path;
}

void test_try_posix(struct test *test)
{
    while (test->n_unsynced_retried < test->n_unsynced_runs &&
           test->end == DRIVER_DONE) {
        const struct test_unsynced_run *run =
            &test->unsynced_runs[test->n_unsynced_retried++];
        struct test_source source = run->source;
        source.file = write_scenario(test, &source, run->seed);
        if (source.file == NULL) {
            test->end = DRIVER_GIVEN_UP;
            return;
        }
        source.topic = test_topic_of(TOPIC_FOLLOW_UP);
        source.entry = 0;
        struct posix_stage posix = {test_stage_new(test, true), run, false};
        posix.stage.take = record_posix_run;
        test_stage_add(&posix.stage, source, run->seed, 1);
        test_stage_run(&posix.stage);
        if (posix.has_failed) { /* One example is enough. */
            test->n_unsynced_runs = test->n_unsynced_retried =
                TEST_MAX_UNSYNCED_RUNS;
        }
    }
}
