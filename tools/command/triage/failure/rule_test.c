#include "tools/command/triage/failure/rule_test.h"

#include <cjson/cJSON.h>
#include <inttypes.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/text.h"
#include "tools/command/cli/command.h"
#include "tools/command/cli/folder.h"
#include "tools/command/cli/json_tree.h"
#include "tools/command/cli/scratch.h"
#include "tools/command/cli/self.h"
#include "tools/command/cli/strvec.h"
#include "tools/command/cli/terminal.h"
#include "tools/command/host/program/launch.h"
#include "tools/command/triage/failure/identity.h"
#include "tools/command/workers/process/child.h"
#include "tools/command/workers/process/pool.h"
#include "tools/command/workers/runner/runner.h"

/* The runs that the manual recommends for CI. A program is too slow for them.
 */
#define RUNS_OF_LIBRARY "1000"

struct test_process {
    struct pool_client base;
    struct sim_text report;
};

static void take_line(struct pool_client *client, uint32_t job,
                      const char *line, size_t size)
{
    (void)job;
    (void)size;
    sim_text_put(&((struct test_process *)client)->report, line);
}

/* A test that has failed to run has printed no report. */
static void take_end(struct pool_client *client, uint32_t job,
                     const struct child_end *end)
{
    (void)client;
    (void)job;
    (void)end;
}

/* Returns the test's report, to be freed, or NULL. */
static char *run_test(const char *program, const char *node, uint32_t n_workers,
                      uint64_t memory_bytes, const char *folder)
{
    const char *runs =
        launch_kind_of(node) != LAUNCH_NONE ? "required" : RUNS_OF_LIBRARY;
    char *path = self_path(program);
    const struct sim_phrase jobs = sim_phrase("--jobs=%" PRIu32, n_workers);
    const struct sim_phrase memory =
        sim_phrase("--max-memory=%" PRIu64 "MiB", memory_bytes >> 20);
    /* With the default number of workers, the last argument is left out. */
    const char *const argv[] = {path,
                                "test",
                                "--node",
                                node,
                                "--runs",
                                runs,
                                "--no-shrink",
                                "--failures",
                                folder,
                                "--json",
                                "-",
                                memory.text,
                                n_workers > 0 ? jobs.text : NULL,
                                NULL};
    struct test_process process = {.base = {take_line, take_end, NULL}};
    const struct pool_options options = {
        .workers = 1, .is_interrupted = runner_is_interrupted};
    struct pool *pool = pool_new(&options, &process.base);
    pool_submit(pool, argv, &(struct pool_limits){0});
    pool_run(pool);
    pool_free(pool);
    free(path);
    return process.report.bytes;
}

static void remove_saved_failures(struct scratch *scratch)
{
    struct strvec names = {0};
    folder_stems(scratch->folder, "", &names);
    for (size_t i = 0; i < names.count; i++) {
        strvec_add(&scratch->files, "%s/%s", scratch->folder, names.items[i]);
    }
    strvec_free(&names);
    scratch_clear(scratch);
}

static void read_breaches(struct rule_test *test, const char *report)
{
    cJSON *tree = cJSON_Parse(report);
    const cJSON *exit_code = json_member(tree, "exit_code");
    test->has_error =
        !cJSON_IsNumber(exit_code) || exit_code->valueint == EXIT_BAD_INPUT;
    JSON_FOR_EACH (finding, json_member(tree, "findings")) {
        const cJSON *identity = json_member(finding, "identity");
        const char *rule = json_text(identity, identity_key(IDENTITY_RULE));
        if (rule != NULL && test->count < RULE_TEST_MAX_BREACHES) {
            snprintf(test->rules[test->count++], sizeof *test->rules, "%s",
                     rule);
        }
    }
    cJSON_Delete(tree);
}

static void make_test(struct rule_test *test, const char *program,
                      const char *node, uint32_t n_workers,
                      uint64_t memory_bytes)
{
    struct scratch scratch = {.folder = NULL};
    test->count = 0;
    test->has_error = true;
    snprintf(test->node, sizeof test->node, "%s", node);
    if (scratch_folder(&scratch) != NULL) {
        char *report =
            run_test(program, node, n_workers, memory_bytes, scratch.folder);
        read_breaches(test, report);
        free(report);
        remove_saved_failures(&scratch);
    }
    if (test->has_error && !runner_is_interrupted()) {
        complain("the test that has to confirm the fix could not be made; "
                 "'raftsim test' shows why");
    }
}

bool rule_test_finds(struct rule_test *test, const char *program,
                     const char *node, uint32_t n_workers,
                     uint64_t memory_bytes, const char *rule)
{
    if (strcmp(test->node, node) != 0) {
        make_test(test, program, node, n_workers, memory_bytes);
    }
    for (size_t i = 0; i < test->count; i++) {
        if (strcmp(test->rules[i], rule) == 0) {
            return true;
        }
    }
    return false;
}
