#include "tools/load/program_child.h"

#include <inttypes.h>
#include <poll.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "tools/cli/wall_clock.h"

#define CHUNK_SIZE ((size_t)65536)

/* A line is not longer. */
#define LINE_MAX_SIZE ((size_t)64 << 20)

/* How long a program that has closed its output may take to end. */
#define END_MS 1000

/* Of a program that prints each line by itself, the second comes later. */
#define TWO_LINES "printed more than one line for one input: %.80s"

/* Notes what the program did. False. */
__attribute__((format(printf, 2, 3))) static bool
fail(struct program_child *child, const char *format, ...)
{
    va_list arguments;
    int size = snprintf(child->problem, sizeof child->problem, "the program ");
    va_start(arguments, format);
    vsnprintf(child->problem + size, sizeof child->problem - (size_t)size,
              format, arguments);
    va_end(arguments);
    return false;
}

/* Runtimes reserve far more addresses than they use, so a worker's limit on
 * them is not for the program. Ctrl-C ends the run, not the program. */
bool program_child_start(struct program_child *child, char *const *argv)
{
    const struct child_options options = {.argv = argv,
                                          .on_path = true,
                                          .in = CHILD_PIPE,
                                          .out = CHILD_PIPE,
                                          .err = CHILD_PIPE,
                                          .own_group = true,
                                          .memory_bytes = CHILD_ALL_MEMORY};
    *child = (struct program_child){.quiet = child->quiet,
                                    .patience_s = child->patience_s,
                                    .started = true};
    return child_start(&child->process, &options) ||
           fail(child, "%.100s could not be started: %s", argv[0],
                strerror(child->process.end.code));
}

/* --- reading -------------------------------------------------------------- */

/* In Python an error is the last line; elsewhere, the calls that led there or a
 * version follow. */
static bool tells_error(const char *line)
{
    static const char *const signs[] = {"rror", "xception", "panic", "ssert"};
    bool tells = false;
    for (size_t i = 0; i < sizeof signs / sizeof *signs; i++) {
        tells = tells || strstr(line, signs[i]) != NULL;
    }
    return tells;
}

static void end_line(struct program_child *child)
{
    bool tells = tells_error(child->line);
    if (child->n_line > 0 && (tells || !child->words_tell)) {
        memcpy(child->words, child->line, sizeof child->words);
        child->words_tell = tells;
    }
    child->n_line = 0;
    child->line[0] = '\0';
}

static void keep_words(struct program_child *child, const char *bytes,
                       size_t size)
{
    for (size_t i = 0; i < size; i++) {
        if (bytes[i] == '\n') {
            end_line(child);
        } else if (child->n_line + 1 < sizeof child->line) {
            child->line[child->n_line++] = bytes[i];
            child->line[child->n_line] = '\0';
        }
    }
}

static void pass_on_errors(struct program_child *child)
{
    char bytes[4096];
    size_t got;
    while ((got = child_read(&child->process.err, bytes, sizeof bytes)) > 0) {
        keep_words(child, bytes, got);
        if (!child->quiet) {
            fwrite(bytes, 1, got, stderr);
        }
    }
}

/* Where its first line ends, if that came with this. */
static char *read_answer(struct program_child *child)
{
    child->text = sim_grow(child->text, &child->capacity,
                           child->size + CHUNK_SIZE + 1, 1);
    char *new = child->text + child->size;
    size_t got = child_read(&child->process.out, new, CHUNK_SIZE);
    child->size += got;
    return memchr(new, '\n', got);
}

/* --- what went wrong ------------------------------------------------------ */

/* Its output is closed: how it ended. */
static bool fail_by_end(struct program_child *child)
{
    const struct child_end *end = &child->process.end;
    bool ended = false;
    for (int ms = 0; ms < END_MS && !ended; ms++) {
        ended = child_wait(&child->process, 1000);
        pass_on_errors(child);
    }
    char words[64];
    struct sim_text how = sim_text_in(words, sizeof words);
    if (!ended) {
        sim_text_put(&how, "closed its output without an answer");
    } else if (end->kind == CHILD_EXITED) {
        sim_text_add(&how, "ended with exit code %d", end->code);
    } else {
        sim_text_put(&how, "was killed by ");
        child_add_signal(&how, end->code);
    }
    end_line(child);
    return fail(child, "%s%s%s", words, child->words[0] == '\0' ? "" : ": ",
                child->words);
}

/* --- a question ----------------------------------------------------------- */

/* Where the first line of the answer ends; NULL after a failure. */
static char *exchange(struct program_child *child, const char *text,
                      size_t size)
{
    uint64_t until_us = wall_clock_us() + child->patience_s * UINT64_C(1000000);
    const struct child *process = &child->process;
    char *end = NULL;
    size_t sent = 0;
    while (end == NULL) {
        uint64_t now_us = wall_clock_us();
        struct pollfd polled[] = {{sent < size ? process->in : -1, POLLOUT, 0},
                                  {process->out, POLLIN, 0},
                                  {process->err, POLLIN, 0}};
        if (now_us >= until_us) {
            fail(child,
                 "did not answer within %u s; it must end each answer with a "
                 "newline, and flush its output",
                 child->patience_s);
            return NULL;
        }
        poll(polled, 3, (int)((until_us - now_us) / 1000u) + 1);
        if (polled[0].revents != 0) {
            sent += child_write(process, text + sent, size - sent, false);
        }
        if (polled[2].revents != 0) {
            pass_on_errors(child);
        }
        if (polled[1].revents != 0) {
            end = read_answer(child);
        }
        if (process->out < 0) {
            fail_by_end(child);
            return NULL;
        }
        if (child->size > LINE_MAX_SIZE) {
            fail(child, "printed a line of more than %zu MiB",
                 LINE_MAX_SIZE >> 20);
            return NULL;
        }
    }
    return end;
}

bool program_child_ask(struct program_child *child, const char *text,
                       size_t size, char **line)
{
    child->words_tell = false;
    child->size = 0;
    read_answer(child);
    if (child->size > 0) {
        child->text[child->size] = '\0';
        return fail(child, TWO_LINES, child->text);
    }
    char *end = exchange(child, text, size);
    if (end == NULL) {
        return false;
    }
    *end = '\0';
    *line = child->text;
    if (end + 1 != child->text + child->size) {
        child->text[child->size] = '\0';
        /* One of them is an answer, perhaps. */
        return fail(child, TWO_LINES,
                    child->text[0] == '{' ? end + 1 : child->text);
    }
    return true;
}

void program_child_end(struct program_child *child)
{
    if (child->started) {
        pass_on_errors(child);
        child_finish(&child->process, CHILD_STOPPED);
    }
    free(child->text);
    *child = (struct program_child){.started = false};
}
