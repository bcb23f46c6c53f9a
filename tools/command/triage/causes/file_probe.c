#include "tools/command/triage/causes/file_probe.h"

#include <stddef.h>
#include <stdlib.h>

#include "sim/base/memory.h"
#include "tools/command/workers/jobs/driver.h"
#include "tools/command/workers/jobs/outcome.h"
#include "tools/command/workers/runner/request.h"

/* It ends before a defect can end the process. */
#define START_ONLY                                                             \
    "{\"duration\": \"1ms\", \"expect\": {\"progress_within\": \"never\"}}"

struct probe {
    struct plan plan;
    struct strvec *files;
    uint64_t build;
};

static void take_files(struct plan *self, const struct plan_batch *batch,
                       struct driver *driver)
{
    (void)driver;
    struct strvec *files = ((struct probe *)self)->files;
    for (size_t i = 0; i < batch->n_outcomes; i++) {
        const struct strvec *seen = &batch->outcomes[i].sources;
        ((struct probe *)self)->build = batch->outcomes[i].build;
        for (size_t k = 0; k < seen->count; k++) {
            if (!strvec_has(files, seen->items[k])) {
                strvec_add(files, "%s", seen->items[k]);
            }
        }
    }
}

static bool run_probe(const struct tracer *tracer, const char *node,
                      const struct plan_item *item, struct strvec *files,
                      uint64_t *build)
{
    struct plan_item items[2] = {
        tracer_item_of_text(tracer, START_ONLY, (struct seeds){1, 1})};
    struct probe probe = {tracer_plan(tracer), .files = files};
    items[0].request.portable = true;
    probe.plan.n_items = 1;
    if (item != NULL) {
        items[probe.plan.n_items++] = *item;
    }
    for (size_t i = 0; i < probe.plan.n_items; i++) {
        struct run_request *request = &items[i].request;
        request->node = node;
        request->seeds.range.last = request->seeds.range.first;
        request->sources = request->lines = true;
        request->identify = request->keep_going = request->by_message = false;
        request->failures = NULL;
        items[i].examiner = NULL;
    }

    probe.plan.items = items;
    probe.plan.take = take_files;
    probe.plan.refusal = REFUSAL_NEVER;
    bool good = items[0].path != NULL && plan_run(&probe.plan) == DRIVER_DONE;
    *build = probe.build;
    return good;
}

bool file_probe_run(const struct tracer *tracer, const char *node,
                    const struct plan_item *item, struct strvec *files)
{
    uint64_t build;
    return run_probe(tracer, node, item, files, &build);
}

static uint64_t name_build(const struct tracer *tracer, const char *node)
{
    struct strvec files = {0};
    uint64_t build = 0;
    if (node != NULL && !tracer->workers->is_foreign) {
        run_probe(tracer, node, NULL, &files, &build);
    }
    strvec_free(&files);
    return build;
}

uint64_t file_probe_name_builds(const struct tracer *tracer,
                                const char *against, struct other_build *other)
{
    other->build = name_build(tracer, against);
    return name_build(tracer, run_request_node(tracer->request));
}

bool file_probe_run_without_paths(const struct tracer *tracer, const char *node,
                                  struct strvec *files)
{
    static const char *const names[] = {"LD_LIBRARY_PATH", "PYTHONPATH"};
    char *values[] = {NULL, NULL};
    for (size_t i = 0; i < 2; i++) {
        const char *value = getenv(names[i]);
        values[i] = value != NULL ? sim_strdup(value) : NULL;
        unsetenv(names[i]);
    }

    bool good = (values[0] == NULL && values[1] == NULL) ||
                file_probe_run(tracer, node, NULL, files);
    for (size_t i = 0; i < 2; i++) {
        if (values[i] != NULL) {
            setenv(names[i], values[i], 1);
        }
        free(values[i]);
    }
    return good;
}
