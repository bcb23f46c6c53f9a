#include "tools/command/workers/runner/file_sink.h"

#include <errno.h>
#include <inttypes.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>
#include <unistd.h>

#include "sim/base/text.h"
#include "tools/command/host/guard/prints.h"

static void file_sink_write(struct file_sink *sink, const char *text,
                            size_t size)
{
    if (sink->file != NULL && sink->error == 0) {
        sink->error = fflush(sink->file) != 0
                          ? errno
                          : prints_write_own(sink->end.file, text, size);
    }
}

void file_sink_flush(struct file_sink *sink)
{
    file_sink_write(sink, sink->end.text, sink->end.size);
    sink->end.size = 0;
}

static void file_sink_line(struct sim_trace_sink *base, const char *text,
                           size_t size)
{
    struct file_sink *sink = (struct file_sink *)base;
    if (size > sizeof sink->end.text - sink->end.size) {
        file_sink_flush(sink);
    }
    if (size > sizeof sink->end.text) {
        file_sink_write(sink, text, size);
    } else {
        memcpy(sink->end.text + sink->end.size, text, size);
        sink->end.size += size;
    }
    if (sink->end.echo) {
        prints_write_own(STDERR_FILENO, text, size);
    }
}

static void file_sink_set_step(struct file_sink *sink, uint64_t step)
{
    snprintf(sink->end.margin, sizeof sink->end.margin, "%7" PRIu64 " ", step);
}

static void file_sink_end_step(struct sim_step_watcher *counter,
                               const struct sim_observation *step,
                               uint64_t hash)
{
    struct file_sink *sink =
        (void *)((char *)counter - offsetof(struct file_sink, counter));
    (void)hash;
    file_sink_set_step(sink, step->step + 1);
}

/* An event outside the nodes is not a step, so its margin is blank. */
static void file_sink_numbered_lines(struct sim_trace_sink *base,
                                     const char *text, size_t size)
{
    const char *margin = ((struct file_sink *)base)->end.margin;
    const char *time_end = memchr(text, ']', size);
    bool is_event = time_end != NULL && time_end[2] == '-';
    struct sim_phrase shown =
        sim_phrase("%*s", (int)strlen(margin), is_event ? "" : margin);
    while (size > 0) {
        const char *newline = memchr(text, '\n', size);
        size_t length = newline != NULL ? (size_t)(newline - text) + 1 : size;
        file_sink_line(base, shown.text, strlen(shown.text));
        file_sink_line(base, text, length);
        text += length;
        size -= length;
    }
}

void file_sink_open(struct file_sink *sink, FILE *file, bool echoes)
{
    *sink = (struct file_sink){
        .base = {.line = file_sink_line},
        .file = file,
        .end = {.file = file == NULL ? -1 : fileno(file), .echo = echoes}};
    file_sink_flush(sink); /* This flushes what was written before. */
}

void file_sink_number_steps(struct file_sink *sink)
{
    sink->base.line = file_sink_numbered_lines;
    sink->counter.step = file_sink_end_step;
    file_sink_set_step(sink, 1);
}
