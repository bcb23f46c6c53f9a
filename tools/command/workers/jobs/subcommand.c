#include "tools/command/workers/jobs/subcommand.h"

#include <errno.h>
#include <string.h>
#include <sys/stat.h>

#include "sim/base/text.h"
#include "tools/command/cli/strvec.h"
#include "tools/command/cli/terminal.h"

static void take_line(struct pool_client *self, uint32_t job, const char *line,
                      size_t size)
{
    (void)job;
    (void)size;
    sim_text_add(&((struct subcommand *)self)->output, "%s\n", line);
}

static void take_end(struct pool_client *client, uint32_t job,
                     const struct child_end *end)
{
    struct subcommand *self = (struct subcommand *)client;
    (void)job;
    if (end->kind == CHILD_EXITED && end->code < (int)EXIT_BAD_INPUT) {
        self->n_done++;
        self->n_good += end->code == EXIT_AS_EXPECTED;
    } else if (end->kind != CHILD_INTERRUPTED) {
        self->has_error = true;
        if (self->complaint != NULL) {
            complain("%s: %s", self->complaint, end->complaint);
        }
    }
}

void subcommand_add(struct subcommand *self, const char *const *words,
                    const char *path)
{
    const struct pool_options options = {.workers = self->plan->n_workers,
                                         .ordered = true,
                                         .is_interrupted =
                                             runner_is_interrupted};
    const struct pool_limits limits = {.silence_us = self->silence_us,
                                       .memory_bytes =
                                           plan_memory_bytes(self->plan)};
    struct strvec argv = {0};
    if (self->pool == NULL) {
        self->client.line = take_line;
        self->client.end = take_end;
        self->pool = pool_new(&options, &self->client);
    }
    strvec_add(&argv, "%s", self->plan->executable);
    strvec_add_words(&argv, words);
    strvec_add(&argv, "--");
    strvec_add(&argv, "%s", path);
    pool_submit(self->pool, argv.items, &limits);
    strvec_free(&argv);
}

void subcommand_run(struct subcommand *self)
{
    if (self->pool != NULL) {
        pool_run(self->pool);
        pool_free(self->pool);
        self->pool = NULL;
    }
}

bool subcommand_prepare_pages(const char *folder)
{
    if (cmd_view_lacks != NULL) {
        return complain("--html: %s", cmd_view_lacks);
    }
    if (mkdir(folder, 0777) != 0 && errno != EEXIST) {
        return complain("--html %s: %s", folder, strerror(errno));
    }
    return true;
}
