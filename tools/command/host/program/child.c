/* SIGWINCH needs this. */
#define _DEFAULT_SOURCE

#include "tools/command/host/program/child.h"

#include <assert.h>
#include <poll.h>
#include <signal.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "sim/base/memory.h"
#include "tools/command/cli/options.h"
#include "tools/command/cli/terminal.h"
#include "tools/command/cli/wall_clock.h"
#include "tools/command/host/program/program.h"
#include "tools/command/workers/process/crash_record.h"
#include "tools/command/workers/process/stopwatch.h"
#include "tools/crashes/error_line.h"

#define CHUNK_SIZE ((size_t)65536)

/* A line of an output has at most this size. */
#define LINE_MAX_SIZE ((size_t)64 << 20)

/* Only so much of an error's line counts for the released name of a crash. */
#define ERROR_SIZE 128u

/* A program that has closed its output may take this long to end. */
#define END_US UINT64_C(1000000)

/* A program that sleeps so long without an output may get a hint. */
#define HINT_US UINT64_C(2000000)

#define SLOW_STEP_US UINT64_C(1000000)

/* A kit has this long to print a stack. */
#define STACK_US UINT64_C(3000000)

/* On its standard error, a kit puts what its Raft prints between these. */
#define MARK_BEGIN '\016'
#define MARK_END '\017'

/* This many reads empty a pipe. A program may fill it again without end. */
#define MAX_READS 32u

#define FLUSH_ADVICE                                                           \
    "it must answer each line with one line, and flush its output"

/* Two runs of a usual cluster need fewer processes than this. */
#define MAX_IDLE 32u

/* Processes that wait for reuse. A fork of this one cannot use them. */
static struct {
    struct child processes[MAX_IDLE];
    size_t count;
    struct child original; /* It only forks. Its pid is 0 if there is none. */
    bool cannot_fork;      /* An original has failed to. */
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

static void keep_line(const struct program_child *child, const char *line)
{
    if (child->notes != NULL) {
        program_notes_add_line(
            child->notes,
            child->client_program > 0
                ? PROGRAM_CLIENT_SOURCE(child->client_program)
                : child->node,
            line);
    }
}

static void end_marked_line(struct program_child *child)
{
    keep_line(child, child->marked_line.text);
    child->marked_line.size = 0;
    child->marked_line.text[0] = '\0';
}

/* Works like traceback_take_line(), and makes the frames safe to print. */
static bool take_stack_line(struct traceback *stack, const char *line)
{
    if (!traceback_take_line(stack, line)) {
        return false;
    }
    for (size_t i = 0; i < stack->n_frames; i++) {
        terminal_make_plain(stack->frames[i].file, TERMINAL_ONE_LINE);
        terminal_make_plain(stack->frames[i].function, TERMINAL_ONE_LINE);
    }
    return true;
}

/* Keeps the last line that states an error, or else the last line. In Python
 * these are the same; elsewhere, a stack or a version follows the error. */
static void end_line(struct program_child *child)
{
    const char *line = child->line.text;
    bool is_error = error_line_matches(line);
    bool is_of_stack = take_stack_line(&child->stack, line);
    struct traceback_frame frame;
    if (traceback_read_python(&frame, line)) {
        snprintf(child->last_function, sizeof child->last_function, "%.40s",
                 frame.function);
    }
    const char *exception = error_line_exception_text(line);
    if (exception != NULL) {
        struct sim_text message = sim_text_in(child->end.crash_message,
                                              sizeof child->end.crash_message);
        sim_text_put(&message, exception);
        terminal_make_plain(child->end.crash_message, TERMINAL_ONE_LINE);
    }
    if (line[0] != '\0' &&
        (is_error || (!child->states_error && !is_of_stack))) {
        memcpy(child->last_line, line, sizeof child->last_line - 1);
        child->states_error = is_error;
    }
    if (!child->marks_prints && !is_of_stack) {
        keep_line(child, line);
    }
    child->line.size = 0;
    child->line.text[0] = '\0';
}

/* Takes in the bytes, and removes the marked ones. Returns how many remain. */
static size_t collect_lines(struct program_child *child, char *bytes,
                            size_t size)
{
    size_t n_unmarked = 0;
    for (size_t i = 0; i < size; i++) {
        char byte = bytes[i];
        if (child->marks_prints && (byte == MARK_BEGIN || byte == MARK_END)) {
            child->is_in_marks = byte == MARK_BEGIN;
            continue;
        }
        if (!child->is_in_marks) {
            bytes[n_unmarked++] = byte;
        }

        struct program_partial_line *line =
            child->is_in_marks ? &child->marked_line : &child->line;
        if (byte == '\n' && child->is_in_marks) {
            end_marked_line(child);
        } else if (byte == '\n') {
            end_line(child);
        } else if (line->size + 1 < sizeof line->text) {
            line->text[line->size++] = byte;
            line->text[line->size] = '\0';
        }
    }
    return n_unmarked;
}

static void pass_on_errors(struct program_child *child)
{
    char bytes[4096];
    for (unsigned i = 0; i < MAX_READS; i++) {
        size_t got = child_read(&child->process.err, bytes, sizeof bytes);
        if (got == 0) {
            return;
        }
        got = collect_lines(child, bytes, got);
        if (!child->quiet) {
            fwrite(bytes, 1, got, stderr);
        } else if (child->captured_stderr != NULL &&
                   child->captured_stderr->size < CHUNK_SIZE) {
            sim_text_add(child->captured_stderr, "%.*s", (int)got, bytes);
        }
    }
}

/* Reads the last words of a program, which may lack the end of their line. */
static void finish_errors(struct program_child *child)
{
    pass_on_errors(child);
    end_marked_line(child);
    end_line(child);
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

static void name_crash(struct program_child *child, const char *error,
                       const char *function)
{
    error_line_signature(child->end.crash, sizeof child->end.crash, error,
                         function);
    terminal_make_plain(child->end.crash, TERMINAL_ONE_LINE);
}

/* Makes the fingerprint. If the error alone does not tell the crash from
 * others, it adds the place to that, to the name of the crash and to the
 * problem. */
static void add_crash_site(struct program_child *child,
                           const struct program_crash *crash)
{
    struct sim_text fingerprint =
        sim_text_in(child->fingerprint, sizeof child->fingerprint);
    sim_text_put(&fingerprint,
                 crash->error[0] != '\0' ? crash->error : child->end.crash);

    char *name = child->end.crash;
    if (!error_line_needs_site(name, sizeof child->end.crash)) {
        return;
    }
    const struct traceback_frame *site = traceback_site(
        &child->stack,
        crash->is_stack_overflow || error_line_is_stack_overflow(crash->error));
    if (site != NULL) {
        struct sim_phrase location = traceback_location(site);
        size_t size = strlen(child->problem);
        struct sim_text rest =
            sim_text_in(child->problem + size, sizeof child->problem - size);
        error_line_add_site(name, sizeof child->end.crash, location.text);
        if (strstr(crash->error, location.text) == NULL) {
            sim_text_add(&rest, " (at %s, in %s)", location.text,
                         site->function);
            sim_text_add(&fingerprint, " %s %s", location.text, site->function);
        }
    } else if (crash->address != NULL) {
        /* A native server without debug information has only an address. */
        error_line_add_site(name, sizeof child->end.crash, crash->address);
        terminal_make_plain(name, TERMINAL_ONE_LINE);
    }
}

/* A failed assertion's line begins with the program's name and the function's
 * signature, which would leave no room for the condition. */
static void describe_assertion(struct program_child *child, const char *ending,
                               const struct error_assertion *assertion)
{
    snprintf(child->end.crash_message, sizeof child->end.crash_message,
             "an assertion failed in %.*s", assertion->location_size,
             assertion->location);
    terminal_make_plain(child->end.crash_message, TERMINAL_ONE_LINE);
    program_child_fail(child, "%s: %.*s: %.*s", ending,
                       assertion->location_size, assertion->location,
                       assertion->text_size, assertion->text);
}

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
    finish_errors(child);

    char error[ERROR_SIZE] = "";
    memcpy(error, child->last_line, sizeof error - 1);
    if (child->states_error) {
        name_crash(child, error, child->last_function);
    } else if (ended && end->kind == CHILD_KILLED && end->code == SIGABRT) {
        name_crash(child, PROGRAM_ABORT, "");
    }
    struct error_assertion assertion = error_line_assertion(child->last_line);
    if (child->states_error && assertion.text != NULL) {
        describe_assertion(child, ending, &assertion);
    } else {
        program_child_fail(child, "%s%s%s", ending,
                           error[0] == '\0' ? "" : ": ", error);
    }
    add_crash_site(child, &(struct program_crash){.error = error});
    return false;
}

bool program_child_give_up(struct program_child *child)
{
    child->end.is_silent = true;
    return program_child_fail(
        child, "did not answer within %u s; " FLUSH_ADVICE, child->timeout_s);
}

void program_child_crashed(struct program_child *child,
                           const struct program_crash *crash)
{
    snprintf(child->reported_error, sizeof child->reported_error, "%s",
             crash->error);
    child->end.has_ended = true;
    name_crash(child, crash->error, "");
    finish_errors(child);
    program_child_fail(child, "crashed: %s", crash->error);
    add_crash_site(child, crash);
}

/* Ends a kit, and reads the stack of its running thread. The signal is sent
 * again, because it may come where the kit cannot unwind. */
static void take_stack(struct program_child *child)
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
    finish_errors(child);

    char *rest = child->size > 0 ? child->text : NULL;
    traceback_clear(&child->stack);
    while (rest != NULL) {
        const char *line = strsep(&rest, "\n");
        /* Go's frames come without the line that names their goroutine. */
        if (rest != NULL && rest[0] == '\t' &&
            child->stack.state == TRACEBACK_OUTSIDE) {
            child->stack.state = TRACEBACK_IN_GO;
        }
        /* A stack in another form counts as printed. Calls and answers begin
         * with a bracket. */
        if (!take_stack_line(&child->stack, line) &&
            strchr("[{", line[0]) == NULL) {
            keep_line(child, line);
        }
    }
}

bool program_child_hangs(struct program_child *child, const char *done,
                         bool sleeps)
{
    take_stack(child);
    child->end.is_silent = true;
    if (child->captured_stderr != NULL && child->stack.n_frames > 0) {
        sim_text_put(child->captured_stderr, "The stack of the thread:");
        traceback_add(child->captured_stderr, &child->stack);
    }

    struct sim_phrase where = {""};
    if (child->stack.n_frames > 0) {
        where =
            sim_phrase(", at %s", traceback_location(child->stack.frames).text);
    }
    if (sleeps) {
        return program_child_fail(child,
                                  "has a thread that has %s in a call that "
                                  "raftsim does not simulate%s",
                                  done, where.text);
    }
    return program_child_fail(
        child,
        "has a thread that has %s without blocking%s. If it waits for another "
        "thread, let it sleep, because raftsim runs one at a time",
        done, where.text);
}

bool program_child_refuse(struct program_child *child, const char *text)
{
    if (!child->refusal->is_refused) {
        struct sim_text reason = {0};
        bool is_client = child->client_program > 0;
        pass_on_errors(child);
        child->quiet = true;
        take_stack(child);
        sim_text_add(&reason, "%s %u %s", is_client ? "client program" : "node",
                     is_client ? child->client_program : child->node, text);
        traceback_add(&reason, &child->stack);
        *child->refusal = (struct program_refusal){.is_refused = true,
                                                   .reason = reason.bytes};
    }
    return program_child_fail(child, "%s", text);
}

/* Refuses a node whose peak of memory is beyond the limit, and returns false.
 * That is not a finding, because a runtime may collect its garbage by the real
 * machine's size. */
static bool check_memory(struct program_child *child, bool is_last)
{
    uint64_t now_us = wall_clock_us();
    child->began_us = child->began_us > 0 ? child->began_us : now_us;
    /* A sample of many threads is slow, and a short run cannot fill much. */
    if (child->memory_mib == 0 || !child->started ||
        now_us < child->began_us + STOPWATCH_SAMPLE_US ||
        (now_us < child->memory_check_us && !is_last)) {
        return true;
    }
    uint64_t kib = stopwatch_sample_of(child->process.pid, now_us).peak_kib;
    if (kib >> 10 >= child->memory_mib) {
        char text[PROGRAM_PROBLEM_SIZE];
        snprintf(text, sizeof text,
                 "has used more than raftsim's limit of %u MiB of memory. "
                 "RAFTSIM_MEMORY_MIB sets this limit.",
                 child->memory_mib);
        return program_child_refuse(child, text);
    }
    child->memory_check_us =
        now_us + STOPWATCH_SAMPLE_US + 20 * (wall_clock_us() - now_us);
    return true;
}

/* Returns whether a program that has not answered is within its limits. */
static bool may_wait(struct program_child *child, struct stopwatch *stopwatch)
{
    bool has_hung_before =
        child->notes != NULL && program_notes_expect_hang(child->notes);
    bool is_late = stopwatch_has_reached(
        stopwatch, child->process.pid,
        has_hung_before ? SLOW_STEP_US : child->timeout_s * UINT64_C(1000000));
    bool sleeps = stopwatch->asleep_us > stopwatch->taken_us / 2;
    if (stopwatch->taken_us >= SLOW_STEP_US && child->node != SIM_NONE &&
        child->client_program == 0) {
        crash_record_own()->had_slow_step = 1;
    }
    if (child->is_first && stopwatch->asleep_us >= HINT_US) {
        fputs("raftsim: the program has not answered yet; " FLUSH_ADVICE
              ". A node "
              "for Maelstrom speaks another protocol: see the manual's page on "
              "Python.\n",
              stderr);
        child->is_first = false;
    }
    if (is_late && child->prints_stack) {
        struct sim_phrase done =
            sim_phrase("%s for %u s (RAFTSIM_STEP_SECONDS)",
                       sleeps ? "waited" : "run", child->timeout_s);
        return program_child_hangs(child, done.text, sleeps);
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
        if (!check_memory(child, false) ||
            (end == NULL && !may_wait(child, &stopwatch))) {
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
    child->end.crash_message[0] = '\0';
    child->last_function[0] = '\0';
    if (size == 0 || text[0] != '[') { /* The reply to a call is no input. */
        traceback_clear(&child->stack);
        if (!child->prints_stack) { /* A kit keeps its output to itself. */
            read_output(child);
        }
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
    crash_record_own()->has_stepped = true;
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
    if (idle.owner != getpid() && idle.original.pid != 0) {
        child_close_all(&idle.original);
        idle.original.pid = 0;
    }
    if (idle.owner == 0) {
        atexit(program_end_idle_processes);
    }
    idle.owner = getpid();
}

void program_child_keep_idle(struct program_child *child)
{
    static const char stop[] = "{\"input\":\"stop\"}\n";
    own_idle_processes();
    if (check_memory(child, true) && child->started &&
        child->size == child->n_consumed && idle.count < MAX_IDLE) {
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

void program_child_keep_original(struct program_child *child)
{
    own_idle_processes();
    assert(child->started);
    assert(idle.original.pid == 0);
    pass_on_errors(child);
    idle.original = child->process;
    child->started = false;
}

/* Returns the process id that answers the input "fork", or 0. */
static pid_t read_forked_id(struct program_child *child)
{
    uint64_t id = 0;
    char *end = exchange(child, "", 0);
    if (end == NULL) {
        return 0;
    }
    *end = '\0';
    return options_number(child->text, &id) && id <= INT32_MAX ? (pid_t)id : 0;
}

bool program_child_fork(struct program_child *child, char *const *argv)
{
    own_idle_processes();
    if (idle.cannot_fork) {
        return false;
    }

    /* The original answers in the node's place, and so has its limits. */
    child->process = idle.original;
    child->started = idle.original.pid != 0;
    idle.original.pid = 0;
    if (!child->started && !program_child_start(child, argv)) {
        program_child_end(child);
        return false;
    }

    struct child copy;
    bool is_asked =
        child_request_copy(&copy, &child->process, "{\"input\":\"fork\"}\n");
    if (!child_adopt_copy(&copy, is_asked ? read_forked_id(child) : 0)) {
        idle.cannot_fork = true;
        program_child_end(child);
        return false;
    }
    idle.original = child->process;
    child->process = copy;
    child->size = 0;
    return true;
}

void program_end_idle_processes(void)
{
    own_idle_processes();
    idle.cannot_fork = false;
    if (idle.original.pid != 0) {
        child_finish(&idle.original, CHILD_STOPPED);
    }
    while (idle.count > 0) {
        child_finish(&idle.processes[--idle.count], CHILD_STOPPED);
    }
}
