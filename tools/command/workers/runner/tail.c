#include "tools/command/workers/runner/tail.h"

#include <stddef.h>
#include <stdlib.h>

static struct sim_text *open_text(struct tail *tail)
{
    return &tail->texts[(tail->last_step + 1) % TAIL_STEPS];
}

static void take_line(struct sim_trace_sink *sink, const char *text,
                      size_t size)
{
    sim_text_add(open_text((struct tail *)sink), "%.*s", (int)size, text);
}

static void end_step(struct sim_step_watcher *watcher,
                     const struct sim_observation *step, uint64_t hash)
{
    struct tail *tail =
        (void *)((char *)watcher - offsetof(struct tail, watcher));
    (void)hash;
    tail->last_step = step->step;
    open_text(tail)->size = 0;
}

void tail_attach(struct tail *tail, struct sim_run_options *options)
{
    if (options->trace != NULL || options->watcher != NULL) {
        return;
    }
    tail->sink.line = take_line;
    tail->watcher.step = end_step;
    tail->is_attached = true;
    options->trace = &tail->sink;
    options->watcher = &tail->watcher;
    options->trace_format = SIM_TRACE_STORY;
    options->trace_from_step = 1;
}

char *tail_text(const struct tail *tail, uint64_t first_step)
{
    struct sim_text all = {0};
    if (!tail->is_attached || first_step + TAIL_STEPS <= tail->last_step + 1) {
        return NULL;
    }
    sim_text_put(&all, "");
    for (uint64_t step = first_step; step <= tail->last_step + 1; step++) {
        const struct sim_text *text = &tail->texts[step % TAIL_STEPS];
        if (text->size > 0) {
            sim_text_add(&all, "%.*s", (int)text->size, text->bytes);
        }
    }
    return all.bytes;
}

void tail_clear(struct tail *tail)
{
    for (size_t i = 0; i < TAIL_STEPS; i++) {
        free(tail->texts[i].bytes);
    }
    *tail = (struct tail){.is_attached = false};
}
