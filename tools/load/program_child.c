/* XOPEN: MSG_NOSIGNAL and rlimits. */
#define _XOPEN_SOURCE 700

#include "tools/load/program_child.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <poll.h>
#include <signal.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>
#ifdef __linux__
#include <sys/prctl.h>
#endif

#include "sim/base/memory.h"
#include "tools/cli/wall_clock.h"
#include "tools/failure/failure.h"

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

/* --- starting ------------------------------------------------------------- */

/* Of each, [0] is this process's end and [1] the program's. */
enum { IN, OUT, ERR, PIPES };

/* The ends stand above the standard descriptors, and are closed in all programs
 * that are started. Writing to a socket whose reader has died raises no signal.
 */
static bool open_pipe(int ends[2], bool is_socket)
{
    int low[2];
    if ((is_socket ? socketpair(AF_UNIX, SOCK_STREAM, 0, low) : pipe(low)) !=
        0) {
        return false;
    }
    for (int i = 0; i < 2; i++) {
        ends[i] = fcntl(low[i], F_DUPFD_CLOEXEC, 3);
    }
    int error = errno;
    close(low[0]);
    close(low[1]);
    errno = error;
    return ends[0] >= 0 && ends[1] >= 0;
}

static void close_end(int *descriptor)
{
    if (*descriptor >= 0) {
        close(*descriptor);
        *descriptor = -1;
    }
}

/* Runtimes reserve far more addresses than they use, so a worker's limit on
 * them is not for the program. In a group of its own it does not get the signal
 * of Ctrl-C, which ends the run, and can be killed with all that it started. */
static void become(char *const *argv, int pipes[PIPES][2])
{
    struct rlimit limit;
#ifdef __linux__
    prctl(PR_SET_PDEATHSIG, SIGKILL);
#endif
    if (getrlimit(RLIMIT_AS, &limit) == 0) {
        limit.rlim_cur = limit.rlim_max;
        setrlimit(RLIMIT_AS, &limit);
    }
    setpgid(0, 0);
    if (dup2(pipes[IN][1], STDIN_FILENO) >= 0 &&
        dup2(pipes[OUT][1], STDOUT_FILENO) >= 0 &&
        dup2(pipes[ERR][1], STDERR_FILENO) >= 0) {
        execvp(argv[0], argv);
    }
    fprintf(stderr, "cannot run %s: %s\n", argv[0], strerror(errno));
    _exit(127);
}

bool program_child_start(struct program_child *child, char *const *argv)
{
    int pipes[PIPES][2] = {{-1, -1}, {-1, -1}, {-1, -1}};
    pid_t pid = -1;
    *child = (struct program_child){.in = -1,
                                    .out = -1,
                                    .err = -1,
                                    .quiet = child->quiet,
                                    .patience_s = child->patience_s};
    if (open_pipe(pipes[IN], true) && open_pipe(pipes[OUT], false) &&
        open_pipe(pipes[ERR], false)) {
        fflush(NULL);
        pid = fork();
    }
    if (pid == 0) {
        become(argv, pipes);
    }
    int error = errno;
    for (int i = 0; i < PIPES; i++) {
        close_end(&pipes[i][1]);
        if (pid < 0) {
            close_end(&pipes[i][0]);
        } else {
            fcntl(pipes[i][0], F_SETFL, O_NONBLOCK);
        }
    }
    if (pid < 0) {
        return fail(child, "could not be started: %s", strerror(error));
    }
    child->pid = pid;
    child->in = pipes[IN][0];
    child->out = pipes[OUT][0];
    child->err = pipes[ERR][0];
    return true;
}

/* --- reading -------------------------------------------------------------- */

/* What is there now; 0 if there is nothing, or never more: then the descriptor
 * is closed. */
static size_t read_some(int *descriptor, char *bytes, size_t room)
{
    ssize_t got = *descriptor < 0 ? 0 : read(*descriptor, bytes, room);
    if (got == 0 || (got < 0 && errno != EAGAIN && errno != EWOULDBLOCK &&
                     errno != EINTR)) {
        close_end(descriptor);
    }
    return got > 0 ? (size_t)got : 0;
}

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
    while ((got = read_some(&child->err, bytes, sizeof bytes)) > 0) {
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
    size_t got = read_some(&child->out, new, CHUNK_SIZE);
    child->size += got;
    return memchr(new, '\n', got);
}

/* --- what went wrong ------------------------------------------------------ */

/* Its output is closed: how it ended. */
static bool fail_by_end(struct program_child *child)
{
    int status = 0;
    pid_t ended = 0;
    for (int ms = 0; ms < END_MS && ended == 0; ms++) {
        ended = waitpid(child->pid, &status, WNOHANG);
        pass_on_errors(child);
        if (ended == 0) {
            poll(NULL, 0, 1);
        }
    }
    pass_on_errors(child);
    char how[64] = "closed its output without an answer";
    if (ended > 0) {
        child->pid = 0;
    }
    if (ended > 0 && WIFEXITED(status)) {
        snprintf(how, sizeof how, "ended with exit code %d",
                 WEXITSTATUS(status));
    } else if (ended > 0 && failure_signal_name(WTERMSIG(status)) != NULL) {
        snprintf(how, sizeof how, "was killed by %s",
                 failure_signal_name(WTERMSIG(status)));
    } else if (ended > 0) {
        snprintf(how, sizeof how, "was killed by signal %d", WTERMSIG(status));
    }
    end_line(child);
    return fail(child, "%s%s%s", how, child->words[0] == '\0' ? "" : ": ",
                child->words);
}

/* --- a question ----------------------------------------------------------- */

/* Sends what the program takes now. Of one that has died, its output tells. */
static void send_some(struct program_child *child, const char *text,
                      size_t size, size_t *sent)
{
    ssize_t more = send(child->in, text + *sent, size - *sent,
                        MSG_NOSIGNAL | MSG_DONTWAIT);
    bool later = more < 0 && (errno == EAGAIN || errno == EINTR);
    *sent = more >= 0 ? *sent + (size_t)more : later ? *sent : size;
}

/* Where the first line of the answer ends; NULL after a failure. */
static char *exchange(struct program_child *child, const char *text,
                      size_t size)
{
    uint64_t until_us = wall_clock_us() + child->patience_s * UINT64_C(1000000);
    char *end = NULL;
    size_t sent = 0;
    while (end == NULL) {
        uint64_t now_us = wall_clock_us();
        struct pollfd polled[] = {{sent < size ? child->in : -1, POLLOUT, 0},
                                  {child->out, POLLIN, 0},
                                  {child->err, POLLIN, 0}};
        if (now_us >= until_us) {
            fail(child,
                 "did not answer within %u s; it must end each answer with a "
                 "newline, and flush its output",
                 child->patience_s);
            return NULL;
        }
        poll(polled, 3, (int)((until_us - now_us) / 1000u) + 1);
        if (polled[0].revents != 0) {
            send_some(child, text, size, &sent);
        }
        if (polled[2].revents != 0) {
            pass_on_errors(child);
        }
        if (polled[1].revents != 0) {
            end = read_answer(child);
        }
        if (child->out < 0) {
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
    if (child->pid > 0) {
        pass_on_errors(child);
        kill(-child->pid, SIGKILL);
        kill(child->pid, SIGKILL); /* it may not be in its group yet */
        while (waitpid(child->pid, NULL, 0) < 0 && errno == EINTR) {
        }
    }
    if (child->in > 0) {
        close_end(&child->in);
        close_end(&child->out);
        close_end(&child->err);
    }
    free(child->text);
    *child = (struct program_child){.pid = 0};
}
