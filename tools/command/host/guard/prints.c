/* F_SETOWN_EX and gettid() need this. */
#define _GNU_SOURCE

#include "tools/command/host/guard/prints.h"

#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <stdint.h>
#include <stdio.h>
#include <stdio_ext.h>
#include <string.h>
#include <unistd.h>
#include <wchar.h>

#include "sim/configuration.h"
#include "tools/command/workers/process/crash_record.h"

/* One write() of a node is whole if it fits. */
#define PIPE_BYTES (256 << 10)

/* A signal handler has no other way to know. */
static struct {
    pid_t thread; /* Gets the pipe's signal. A fork needs a pipe of its own. */
    int pipe[2];
    bool is_captured;
    int own[STDERR_FILENO + 1]; /* Copies of raftsim's streams, meanwhile. */
    bool shows;

    struct crash_line *line; /* The line that has not ended, or NULL. */
    size_t line_size;
    uint64_t line_call; /* Number of the call that began it. */
} prints;

/* --- showing -------------------------------------------------------------- */

int prints_write_own(int descriptor, const char *text, size_t size)
{
    if (prints.is_captured &&
        (descriptor == STDOUT_FILENO || descriptor == STDERR_FILENO)) {
        descriptor = prints.own[descriptor];
    }
    while (size > 0) {
        ssize_t written = write(descriptor, text, size);
        if (written >= 0) {
            text += written;
            size -= (size_t)written;
        } else if (errno != EINTR) {
            return errno;
        }
    }
    return 0;
}

void prints_say(const char *text)
{
    prints_write_own(STDERR_FILENO, text, strlen(text));
}

void prints_say_number(uint64_t number, unsigned digits)
{
    char text[24];
    size_t at = sizeof text - 1;
    text[at] = '\0';
    while (at > 0 && (number > 0 || digits > 0)) {
        text[--at] = (char)('0' + number % 10);
        number /= 10;
        digits -= digits > 0 ? 1 : 0;
    }
    prints_say(text + at);
}

static void show_mark(const struct crash_line *line)
{
    if (line->node != SIM_NONE) {
        prints_say("node ");
        prints_say_number(line->node, 1);
        prints_say(", step ");
        prints_say_number(line->step, 1);
        prints_say(": ");
    }
}

void prints_show(bool shows)
{
    prints.shows = shows;
}

void prints_show_last_step(void)
{
    const struct crash_record *record = crash_record_own();
    for (size_t i = 0; i < crash_record_n_lines(record) && !prints.shows; i++) {
        const struct crash_line *line = crash_record_line(record, i);
        if (line->step == record->call.step) {
            show_mark(line);
            prints_say(line->text);
            prints_say("\n");
        }
    }
}

/* --- keeping -------------------------------------------------------------- */

static void end_line(void)
{
    if (prints.line != NULL && prints.shows) {
        prints_say("\n");
    }
    prints.line = NULL;
}

static void begin_line(struct crash_record *record)
{
    prints.line = &record->lines[record->n_lines++ % CRASH_MAX_LINES];
    prints.line->step = record->call.step;
    prints.line->node = record->call.node;
    prints.line_size = 0;
    prints.line_call = record->call.number;
    if (prints.shows) {
        show_mark(prints.line);
    }
}

/* Adds a text without a newline. A line ends with its step at the latest. */
static void add_text(const char *text, size_t size)
{
    struct crash_record *record = crash_record_own();
    if (prints.line == NULL || prints.line_call != record->call.number) {
        end_line();
        begin_line(record);
    }
    if (prints.shows) {
        prints_write_own(STDERR_FILENO, text, size);
    }

    size_t room = CRASH_LINE_SIZE - 1 - prints.line_size;
    size = size < room ? size : room;
    memcpy(prints.line->text + prints.line_size, text, size);
    prints.line_size += size;
    prints.line->text[prints.line_size] = '\0';
}

static void on_output(int number)
{
    char bytes[4096];
    int error = errno;
    ssize_t got;
    (void)number;
    do {
        got = read(prints.pipe[0], bytes, sizeof bytes);
        const char *end = bytes + (got > 0 ? got : 0);
        for (const char *at = bytes; at < end;) {
            const char *newline = memchr(at, '\n', (size_t)(end - at));
            add_text(at, (size_t)((newline != NULL ? newline : end) - at));
            if (newline == NULL) {
                break;
            }
            end_line();
            at = newline + 1;
        }
    } while (got == (ssize_t)sizeof bytes);
    errno = error;
}

void prints_drain(void)
{
    if (prints.is_captured) {
        on_output(PRINTS_SIGNAL);
        end_line();
    }
}

void prints_flush_node(void)
{
    if (prints.is_captured && __fpending(stdout) < PIPE_BYTES / 4) {
        fflush_unlocked(stdout);
        prints_drain();
    }
}

/* --- the streams ---------------------------------------------------------- */

/* Returns a copy above the standard descriptors, which may be closed. */
static int copy_of(int descriptor)
{
    return fcntl(descriptor, F_DUPFD_CLOEXEC, STDERR_FILENO + 1);
}

static bool open_pipe(void)
{
    int low[2];
    if (pipe(low) != 0) {
        return false;
    }
    for (int i = 0; i < 2; i++) {
        if (prints.thread != 0) {
            close(prints.pipe[i]);
        }
        prints.pipe[i] = copy_of(low[i]);
        close(low[i]);
    }
    prints.thread = gettid();

    struct sigaction action = {.sa_handler = on_output,
                               .sa_flags = SA_RESTART | SA_ONSTACK};
    sigfillset(&action.sa_mask);
    sigaction(PRINTS_SIGNAL, &action, NULL);
    fcntl(prints.pipe[0], F_SETPIPE_SZ, PIPE_BYTES);
    fcntl(prints.pipe[0], F_SETOWN_EX,
          &(struct f_owner_ex){F_OWNER_TID, prints.thread});
    fcntl(prints.pipe[0], F_SETSIG, PRINTS_SIGNAL);
    fcntl(prints.pipe[0], F_SETFL, O_NONBLOCK | O_ASYNC);
    return true;
}

void prints_capture(void)
{
    if (prints.is_captured || (prints.thread != gettid() && !open_pipe())) {
        return;
    }
    /* After a node's wprintf(), the streams would take no bytes any more. */
    fwide(stdout, -1);
    fwide(stderr, -1);
    /* A buffer would hold a text back until a later step, or lose it. */
    fflush(stdout);
    setvbuf(stdout, NULL, _IONBF, 0);
    for (int stream = STDOUT_FILENO; stream <= STDERR_FILENO; stream++) {
        prints.own[stream] = copy_of(stream);
        dup2(prints.pipe[1], stream);
    }
    prints.is_captured = true;
    prints_unblock();
}

void prints_unblock(void)
{
    sigset_t wanted;
    if (prints.is_captured) {
        sigemptyset(&wanted);
        sigaddset(&wanted, PRINTS_SIGNAL);
        pthread_sigmask(SIG_UNBLOCK, &wanted, NULL);
    }
}

bool prints_release(void)
{
    /* A report in JSON is written at once, unless it is longer than this. */
    static char buffer[(size_t)1 << 20];
    if (!prints.is_captured) {
        return false;
    }
    /* A node may have given them buffers. */
    fflush(stdout);
    fflush(stderr);
    prints_drain();

    for (int stream = STDOUT_FILENO; stream <= STDERR_FILENO; stream++) {
        bool was_open = dup2(prints.own[stream], stream) >= 0;
        close(was_open ? prints.own[stream] : stream);
    }
    prints.is_captured = false;
    setvbuf(stdout, buffer, isatty(STDOUT_FILENO) ? _IOLBF : _IOFBF,
            sizeof buffer);
    return true;
}
