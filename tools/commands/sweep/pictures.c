#define _POSIX_C_SOURCE 200809L

#include "tools/commands/sweep/pictures.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "sim/base/text.h"
#include "tools/cli/command.h"
#include "tools/failure/artifact.h"
#include "tools/process/pool.h"
#include "tools/run/runner.h"

struct painter {
    struct pool_client client;
    const struct sweep *sweep;
    struct pool *pool;
    struct sim_text text; /* what workers print */
    size_t n_done;
    bool failed;
};

/* --- the client of the pool ----------------------------------------------- */

static void take_line(struct pool_client *self, uint32_t job, const char *line,
                      size_t size)
{
    struct painter *painter = (struct painter *)self;
    (void)job;
    (void)size;
    sim_text_add(&painter->text, "%s\n", line);
}

static void take_end(struct pool_client *self, uint32_t job,
                     const struct child_end *end)
{
    struct painter *painter = (struct painter *)self;
    (void)job;
    if (end->kind == CHILD_EXITED && end->code < (int)EXIT_BAD_INPUT) {
        painter->n_done++;
    } else if (end->kind != CHILD_INTERRUPTED) {
        painter->failed = true;
        fprintf(stderr,
                "raftsim: a picture of a failure could not be made: %s\n",
                end->complaint);
    }
}

static void begin(struct painter *painter, const struct sweep *sweep)
{
    struct pool_options options = {.workers = sweep->options.plan.n_workers,
                                   .ordered = true,
                                   .is_interrupted = runner_is_interrupted};
    *painter =
        (struct painter){.client = {take_line, take_end, NULL}, .sweep = sweep};
    painter->pool = pool_new(&options, &painter->client);
}

static void submit(struct painter *painter, const char *const *argv)
{
    uint64_t memory_bytes = painter->sweep->options.plan.memory_bytes;
    const struct pool_limits limits = {
        .memory_bytes = memory_bytes > 0 ? memory_bytes : WORKERS_MEMORY_BYTES};
    pool_submit(painter->pool, argv, &limits);
}

/* --- which ---------------------------------------------------------------- */

/* Whether it has a file, from which it can be run again as it was. */
static bool is_drawable(const struct sweep_failure *failure)
{
    return failure->saved != NULL && failure->id.type != FAILURE_DIED &&
           failure->id.type != FAILURE_NOT_REPEATABLE;
}

/* Calls `draw` for each of them, in their order, until it returns false. */
static void each_drawable(struct painter *painter, const char *folder,
                          bool (*draw)(struct painter *painter,
                                       const char *path, const char *folder))
{
    const struct sweep_report *report = &painter->sweep->report;
    bool more = true;
    for (uint32_t i = 0; i < report->n_scenarios && more; i++) {
        const struct sweep_scenario *scenario = &report->scenarios[i];
        for (size_t k = 0; k < scenario->n_failures && more; k++) {
            const struct sweep_failure *failure = &scenario->failures[k];
            more =
                !is_drawable(failure) || draw(painter, failure->saved, folder);
        }
    }
}

/* --- pages ---------------------------------------------------------------- */

bool sweep_pages_check(const char *folder)
{
    if (cmd_view_lacks != NULL) {
        fprintf(stderr, "raftsim: --html: %s\n", cmd_view_lacks);
        return false;
    }
    if (mkdir(folder, 0777) != 0 && errno != EEXIST) {
        fprintf(stderr, "raftsim: --html %s: %s\n", folder, strerror(errno));
        return false;
    }
    return true;
}

static bool draw_page(struct painter *painter, const char *path,
                      const char *folder)
{
    size_t size;
    const char *name = artifact_name(path, &size);
    char *page = sim_format("%s/%.*s.html", folder, (int)size, name);
    const char *argv[] = {painter->sweep->options.plan.executable,
                          "view",
                          "--output",
                          page,
                          "--",
                          path,
                          NULL};
    submit(painter, argv);
    free(page);
    return true;
}

bool sweep_make_pages(const struct sweep *sweep, const char *folder)
{
    struct painter painter;
    begin(&painter, sweep);
    each_drawable(&painter, folder, draw_page);
    pool_run(painter.pool);
    fprintf(sweep->options.out, "Pages of %s are in %s.\n",
            sim_count(painter.n_done, "failure").text, folder);
    pool_free(painter.pool);
    free(painter.text.bytes);
    return !painter.failed;
}

/* --- a diagram ------------------------------------------------------------ */

static bool draw_diagram(struct painter *painter, const char *path,
                         const char *folder)
{
    const char *argv[] = {painter->sweep->options.plan.executable,
                          "explain",
                          "--format",
                          "mermaid",
                          "--",
                          path,
                          NULL};
    (void)folder;
    submit(painter, argv);
    return false;
}

char *sweep_draw_first(const struct sweep *sweep)
{
    struct painter painter;
    begin(&painter, sweep);
    each_drawable(&painter, NULL, draw_diagram);
    pool_run(painter.pool);
    pool_free(painter.pool);
    if (painter.failed) {
        free(painter.text.bytes);
        return NULL;
    }
    return painter.text.bytes;
}
