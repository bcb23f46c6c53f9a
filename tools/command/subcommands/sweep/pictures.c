/* Makes web pages and a Mermaid diagram of the failures that a sweep saved. */
#include <stdio.h>
#include <stdlib.h>

#include "sim/base/text.h"
#include "tools/command/subcommands/sweep/sweep.h"
#include "tools/command/workers/jobs/subcommand.h"

/* Returns whether the failure has a file from which it can be replayed. */
static bool is_drawable(const struct failed_run *failure)
{
    return failure->saved_path != NULL && failure->id.type != FAILURE_DIED &&
           failure->id.type != FAILURE_NOT_REPEATABLE;
}

static struct subcommand new_drawing_subcommand(const struct sweep *sweep)
{
    return (struct subcommand){.plan = &sweep->options.plan,
                               .complaint =
                                   "a picture of a failure could not be made"};
}

bool sweep_make_pages(const struct sweep *sweep, const char *folder)
{
    struct subcommand view = new_drawing_subcommand(sweep);
    for (uint32_t i = 0; i < sweep->report.n_scenarios; i++) {
        const struct sweep_scenario *scenario = &sweep->report.scenarios[i];
        for (size_t k = 0; k < scenario->n_failures; k++) {
            const struct failed_run *failure = &scenario->failures[k];
            if (is_drawable(failure)) {
                char *page = failed_run_path_in(failure, folder, ".html");
                const char *argv_start[] = {"view", "--output", page, NULL};
                subcommand_add(&view, argv_start, failure->saved_path);
                free(page);
            }
        }
    }
    subcommand_run(&view);
    fprintf(sweep->options.out, "Pages of %s are in %s.\n",
            sim_count(view.n_done, "failure").text, folder);
    free(view.output.bytes);
    return !view.has_error;
}

char *sweep_draw_first(const struct sweep *sweep)
{
    static const char *const argv_start[] = {"explain", "--format", "mermaid",
                                             NULL};
    const char *path = sweep_first_saved(sweep, is_drawable);
    struct subcommand explain = new_drawing_subcommand(sweep);
    if (path != NULL) {
        subcommand_add(&explain, argv_start, path);
    }
    subcommand_run(&explain);
    if (explain.has_error) {
        free(explain.output.bytes);
        return NULL;
    }
    return explain.output.bytes;
}
