/* SIGWINCH needs this. */
#define _DEFAULT_SOURCE

#include "tools/command/program/child.h"

#include <poll.h>
#include <signal.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "sim/base/memory.h"
#include "tools/command/cli/terminal.h"
#include "tools/command/cli/wall_clock.h"
#include "tools/command/process/pool.h"
#include "tools/command/process/stopwatch.h"
#include "tools/command/program/error_line.h"
#include "tools/command/program/program.h"

#define CHUNK_SIZE ((size_t)65536)

/* A line of an output has at most this size. */
#define LINE_MAX_SIZE ((size_t)64 << 20)

/* A program that has closed its output may take this long to end. */
#define END_US UINT64_C(1000000)

/* A program that sleeps so long without an output may get a hint. */
#define HINT_US UINT64_C(2000000)

#define SLOW_STEP_US UINT64_C(1000000)

/* A kit has this long to print a stack, of which this many lines are shown. */
#define STACK_US UINT64_C(3000000)
#define STACK_LINES 16u

#define FLUSH_ADVICE                                                           \
    "it must answer each line with one line, and flush its output"

/* Two runs of a usual cluster need fewer processes than this. */
#define MAX_IDLE 32u

/* Processes that wait for reuse. A fork of this one cannot use them. */
static struct {
    struct child processes[MAX_IDLE];
    size_t count;
    pid_t owner;
} idle;

bool program_child_fail(struct program_child *child, const char *format, ...)
{
    va_list arguments;
    int size = snprintf(child->problem, sizeof child->problem, "the program ");
    va_start(arguments, format);
    vsnprintf(child->problem + size, sizeof child->problem - (size_t)size,
              format, arguments);
    va_end(arguments);
    return false;
}

/* Runtimes reserve far more addresses than they use, so the program does not
 * inherit a worker's limit on them. Ctrl-C ends the run, not the program. */
bool program_child_start(struct program_child *child, char *const *argv)
{
    const struct child_options options = {.argv = argv,
                                          .on_path = true,
                                          .in = CHILD_PIPE,
                                          .out = CHILD_PIPE,
                                          .err = CHILD_PIPE,
                                          .own_group = true,
                                          .shares_cpu = !child->is_first,
                                          .memory_bytes = CHILD_ALL_MEMORY};
    child->started = true;
    return child_start(&child->process, &options) ||
           program_child_fail(child, "%.100s could not be started: %s", argv[0],
                              strerror(child->process.end.code));
}

/* --- reading -------------------------------------------------------------- */

/* Keeps the last line that states an error, or else the last line. In Python
 * these are the same; elsewhere, a stack or a version follows the error. */
static void end_line(struct program_child *child)
{
    bool is_error = error_line_matches(child->line);
    char function[64];
    if (sscanf(child->line, " File \"%*[^\"]\", line %*u, in %63s", function) ==
        1) {
        snprintf(child->last_function, sizeof child->last_function, "%.40s",
                 function);
    }
    if (child->n_line > 0 && (is_error || !child->states_error)) {
        memcpy(child->last_line, child->line, sizeof child->last_line - 1);
        child->states_error = is_error;
    }
    child->n_line = 0;
    child->line[0] = '\0';
}

static void collect_lines(struct program_child *child, const char *bytes,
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
        collect_lines(child, bytes, got);
        if (!child->quiet) {
            fwrite(bytes, 1, got, stderr);
        } else if (child->captured_stderr != NULL &&
                   child->captured_stderr->size < CHUNK_SIZE) {
            sim_text_add(child->captured_stderr, "%.*s", (int)got, bytes);
        }
    }
}

/* Reads what has arrived. Returns the first newline in that, or NULL. */
static char *read_output(struct program_child *child)
{
    /* NOLINTNEXTLINE(clang-analyzer-unix.Malloc): its end clears the text. */
    child->text = sim_grow(child->text, &child->capacity,
                           child->size + CHUNK_SIZE + 1, 1);
    char *added = child->text + child->size;
    size_t got = child_read(&child->process.out, added, CHUNK_SIZE);
    child->size += got;
    return memchr(added, '\n', got);
}

/* --- what went wrong ------------------------------------------------------ */

/* Notes how a program ended after it closed its output. Returns false. */
static bool fail_by_end(struct program_child *child)
{
    const struct child_end *end = &child->process.end;
    bool ended = false;
    struct stopwatch stopwatch = stopwatch_at(wall_clock_us());
    while (!ended &&
           !stopwatch_has_reached(&stopwatch, child->process.pid, END_US)) {
        ended = child_wait(&child->process, 1000);
        pass_on_errors(child);
    }
    char ending[64];
    struct sim_text how = sim_text_in(ending, sizeof ending);
    if (!ended) {
        sim_text_put(&how, "closed its output without an answer");
    } else if (end->kind == CHILD_EXITED) {
        sim_text_add(&how, "ended with exit code %d", end->code);
    } else {
        sim_text_put(&how, "was killed by ");
        child_add_signal(&how, end->code);
    }
    child->end.has_ended = ended;
    end_line(child);
    if (child->states_error) {
        error_line_signature(child->end.crash, sizeof child->end.crash,
                             child->last_line, child->last_function);
    } else if (ended && end->kind == CHILD_KILLED && end->code == SIGABRT) {
        error_line_signature(child->end.crash, sizeof child->end.crash,
                             PROGRAM_ABORT, "");
    }
    return program_child_fail(child, "%s%s%s", ending,
                              child->last_line[0] == '\0' ? "" : ": ",
                              child->last_line);
}

bool program_child_give_up(struct program_child *child)
{
    child->end.is_silent = true;
    return program_child_fail(
        child, "did not answer within %u s; " FLUSH_ADVICE, child->timeout_s);
}

void program_child_crashed(struct program_child *child, const char *crash)
{
    child->end.has_ended = true;
    error_line_signature(child->end.crash, sizeof child->end.crash, crash, "");
    pass_on_errors(child);
    program_child_fail(child, "crashed: %s", crash);
}

void program_child_abandon(struct program_child *child)
{
    if (child->started) {
        pass_on_errors(child);
        child_finish(&child->process, CHILD_STOPPED);
    }
    program_end_idle_processes();
    fflush(NULL);
    _exit(EXIT_BAD_INPUT);
}

/* Ends a kit, and prints the stack of its running thread. The signal is sent
 * again, because it may come where the kit cannot unwind. */
static void print_stack(struct program_child *child)
{
    struct child *process = &child->process;
    struct stopwatch stopwatch = stopwatch_at(wall_clock_us());
    child->size = 0;
    while (child->prints_stack && process->out >= 0 &&
           !stopwatch_has_reached(&stopwatch, process->pid, STACK_US)) {
        kill(-process->pid, SIGWINCH);
        poll(&(struct pollfd){process->out, POLLIN, 0}, 1, 50);
        pass_on_errors(child);
        read_output(child);
        child->text[child->size] = '\0';
    }
    char *rest = child->size > 0 ? child->text : NULL;
    for (unsigned count = 0; rest != NULL && count < STACK_LINES;) {
        char *line = strsep(&rest, "\n");
        if (strchr("[{", line[0]) == NULL) { /* Calls and answers begin so. */
            line[0] = (char)(line[0] == '\t' ? ' ' : line[0]); /* As in Go. */
            terminal_make_plain(line, TERMINAL_ONE_LINE);
            fprintf(stderr, "  %.200s\n", line);
            count++;
        }
    }
}

void program_child_refuse(struct program_child *child, const char *text)
{
    pass_on_errors(child);
    child->quiet = true;
    complain("%s %u %s", child->client_program > 0 ? "client program" : "node",
             child->client_program > 0 ? child->client_program : child->node,
             text);
    print_stack(child);
    program_child_abandon(child);
}

/* Refuses a node whose peak of memory is beyond the limit. That is no finding,
 * because a runtime may collect its garbage by the real machine's size. */
static void check_memory(struct program_child *child, bool is_last)
{
    uint64_t now_us = wall_clock_us();
    child->began_us = child->began_us > 0 ? child->began_us : now_us;
    /* A sample of many threads is slow, and a short run cannot fill much. */
    if (child->memory_mib == 0 || !child->started ||
        now_us < child->began_us + STOPWATCH_SAMPLE_US ||
        (now_us < child->memory_check_us && !is_last)) {
        return;
    }
    uint64_t kib = stopwatch_sample_of(child->process.pid, now_us).peak_kib;
    if (kib >> 10 >= child->memory_mib) {
        program_child_refuse(
            child,
            sim_format(
                "has used more than raftsim's limit of %u MiB of memory.",
                child->memory_mib));
    }
    child->memory_check_us =
        now_us + STOPWATCH_SAMPLE_US + 20 * (wall_clock_us() - now_us);
}

/* Returns whether a program that has not answered is within its limits. */
static bool may_wait(struct program_child *child, struct stopwatch *stopwatch)
{
    bool was_slow = stopwatch->taken_us >= SLOW_STEP_US;
    bool is_late = stopwatch_has_reached(stopwatch, child->process.pid,
                                         child->timeout_s * UINT64_C(1000000));
    bool sleeps = stopwatch->asleep_us > stopwatch->taken_us / 2;
    if (is_late && child->refuses_hangs) {
        program_child_refuse(
            child,
            sim_format("has a thread that has %s for %u s%s "
                       "RAFTSIM_STEP_SECONDS sets this limit.",
                       sleeps ? "waited" : "run", child->timeout_s,
                       sleeps ? " in a call that raftsim does not simulate."
                              : PROGRAM_NEVER_BLOCKS));
    } else if (is_late && !child->quiet) {
        print_stack(child);
    }
    if (!was_slow && stopwatch->taken_us >= SLOW_STEP_US &&
        child->node != SIM_NONE && child->client_program == 0 &&
        getenv(POOL_WORKER_VARIABLE) != NULL) {
        fprintf(stderr, "raftsim: node %u" PROGRAM_SLOW_STEP, child->node);
    }
    if (child->is_first && stopwatch->asleep_us >= HINT_US) {
        fputs("raftsim: the program has not answered yet; " FLUSH_ADVICE
              ". A node "
              "for Maelstrom speaks another protocol: see the manual's page on "
              "Python.\n",
              stderr);
        child->is_first = false;
    }
    return !is_late || program_child_give_up(child);
}

/* --- an input and its output ---------------------------------------------- */

/* Sends the text. Returns the end of the output, or NULL after a failure. */
static char *exchange(struct program_child *child, const char *text,
                      size_t size)
{
    struct child *process = &child->process;
    uint64_t now_us = wall_clock_us();
    struct stopwatch stopwatch = stopwatch_at(now_us);
    char *end = NULL;
    if (!child->is_first) {
        child_pin_to_core(process, now_us);
    }
    size_t sent = size > 0 ? child_write(process, text, size, false) : 0;
    while (end == NULL) {
        struct pollfd polled[] = {{sent < size ? process->in : -1, POLLOUT, 0},
                                  {process->out, POLLIN, 0},
                                  {process->err, POLLIN, 0}};
        poll(polled, 3, (int)(STOPWATCH_SAMPLE_US / 1000u));
        if (polled[0].revents != 0) {
            sent += child_write(process, text + sent, size - sent, false);
        }
        if (polled[2].revents != 0) {
            pass_on_errors(child);
        }
        if (polled[1].revents != 0) {
            end = read_output(child);
        }
        if (process->out < 0) {
            fail_by_end(child);
            return NULL;
        }
        if (child->size > LINE_MAX_SIZE) {
            program_child_fail(child, "printed a line of more than %zu MiB",
                               LINE_MAX_SIZE >> 20);
            return NULL;
        }
        check_memory(child, false);
        if (end == NULL && !may_wait(child, &stopwatch)) {
            return NULL;
        }
    }
    return end;
}

/* A second line is detected only at the next input, whether it came with the
 * first or later. So the error does not depend on timing. */
bool program_child_ask(struct program_child *child, const char *text,
                       size_t size, char **line)
{
    child->states_error = false;
    child->last_function[0] = '\0';
    if (size == 0 || text[0] != '[') { /* The reply to a call is no input. */
        read_output(child);
    }
    if (child->size > child->n_consumed) {
        char *stray = child->text + child->n_consumed;
        child->text[child->size] = '\0';
        return program_child_fail(
            child,
            "printed more than one line for one input: %.*s; print anything "
            "else to standard error",
            (int)(strcspn(stray, "\n") < 80 ? strcspn(stray, "\n") : 80),
            stray);
    }
    child->size = child->n_consumed = 0;
    char *end = exchange(child, text, size);
    if (end == NULL) {
        return false;
    }
    *end = '\0';
    *line = child->text;
    child->n_consumed = (size_t)(end + 1 - child->text);
    return true;
}

void program_child_end(struct program_child *child)
{
    check_memory(child, true);
    if (child->started) {
        pass_on_errors(child);
        child_finish(&child->process, CHILD_STOPPED);
    }
    free(child->text);
    memset(&child->started, 0,
           sizeof *child - offsetof(struct program_child, started));
}

/* --- idle processes ------------------------------------------------------ */

static void own_idle_processes(void)
{
    for (; idle.owner != getpid() && idle.count > 0; idle.count--) {
        child_close_all(&idle.processes[idle.count - 1]);
    }
    if (idle.owner == 0) {
        atexit(program_end_idle_processes);
    }
    idle.owner = getpid();
}

void program_child_keep_idle(struct program_child *child)
{
    static const char stop[] = "{\"input\":\"stop\"}\n";
    check_memory(child, true);
    own_idle_processes();
    if (child->started && child->size == child->n_consumed &&
        idle.count < MAX_IDLE) {
        pass_on_errors(child);
        child_write(&child->process, stop, sizeof stop - 1, true);
        idle.processes[idle.count++] = child->process;
        child->started = false;
    }
}

/* Takes the process that has been idle longest, because it has most likely
 * answered. A process that answers anything but "{}" is not used again. */
bool program_child_reuse_idle(struct program_child *child)
{
    own_idle_processes();
    while (idle.count > 0) {
        child->process = idle.processes[0];
        child->started = true;
        SIM_REMOVE(idle.processes, idle.count, 0, 1);
        char *end = exchange(child, "", 0);
        if (end != NULL && end + 1 == child->text + child->size &&
            strncmp(child->text, "{}", 2) == 0) {
            child->size = 0;
            return true;
        }
        program_child_end(child);
    }
    return false;
}

void program_end_idle_processes(void)
{
    own_idle_processes();
    while (idle.count > 0) {
        child_finish(&idle.processes[--idle.count], CHILD_STOPPED);
    }
}
