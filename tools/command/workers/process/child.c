/* wait4(), MAP_ANONYMOUS and F_SETSIG need this. */
#define _GNU_SOURCE

#include "tools/command/workers/process/child.h"

#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>
#ifdef __linux__
#include <dlfcn.h>
#include <sys/prctl.h>
#endif

#include "sim/base/memory.h"
#include "tools/command/cli/wall_clock.h"
#include "tools/command/workers/process/affinity.h"
#include "tools/command/workers/process/crash_record.h"
#include "tools/command/workers/process/tree.h"

/* A process ends some microseconds after its pipes close. The sleeps between
 * two checks begin that short, and double. */
#define FIRST_NAP_US 25u
#define LONGEST_NAP_US 1000u

/* In each pipe, [0] is the parent's end and [1] the child's. The first three
 * are numbered as the standard descriptors. STATUS carries the errno of a start
 * that failed, or 0 when work has returned; exec() closes it. */
enum { IN, OUT, ERR, STATUS, PIPES };

void child_close(int *pipe)
{
    if (*pipe >= 0) {
        close(*pipe);
        *pipe = -1;
    }
}

/* Returns a copy above the standard descriptors, which may be closed here. No
 * program that is started inherits it. */
static int move_up(int descriptor)
{
    if (descriptor < 0) {
        return -1;
    }
    int high = fcntl(descriptor, F_DUPFD_CLOEXEC, 3);
    int error = errno;
    close(descriptor);
    errno = error;
    return high;
}

/* --- the pipe that kills a group ------------------------------------------ */

/* Give it -1 in both ends. An end that cannot be opened keeps that value. */
static void open_kill_pipe(int ends[2])
{
    int low[2];
    if (pipe(low) == 0) {
        ends[0] = move_up(low[0]);
        ends[1] = move_up(low[1]);
    }
}

/* Lets Linux kill the group when the last process that has the pipe ends,
 * however it does. The first end to be closed then raises the signal of the
 * other. PR_SET_PDEATHSIG alone would not reach what a child has started. */
static void arm_kill_pipe(const int ends[2], pid_t group)
{
#ifdef __linux__
    for (int i = 0; i < 2 && ends[i] >= 0; i++) {
        fcntl(ends[i], F_SETOWN, -group);
        fcntl(ends[i], F_SETSIG, SIGKILL);
        fcntl(ends[i], F_SETFL, O_ASYNC);
    }
#else
    (void)ends;
    (void)group;
#endif
}

/* --- in the child --------------------------------------------------------- */

/* Sets a limit, unless the user's is lower. A byte converts both to POSIX's int
 * and to glibc's enum of resources. */
static void set_limit(uint8_t resource, uint64_t value)
{
    struct rlimit limit;
    if (getrlimit(resource, &limit) == 0 &&
        (value < limit.rlim_cur || value == CHILD_ALL_MEMORY)) {
        limit.rlim_cur =
            value < limit.rlim_max ? (rlim_t)value : limit.rlim_max;
        setrlimit(resource, &limit);
    }
}

bool child_has_asan(void)
{
    return dlsym(RTLD_DEFAULT, "__asan_init") != NULL;
}

static uint64_t own_memory_limit;

void child_limit_own_memory(uint64_t bytes)
{
    own_memory_limit = bytes;
    if (!child_has_asan()) {
        set_limit(RLIMIT_AS, bytes);
    }
}

uint64_t child_own_memory_limit(void)
{
    return own_memory_limit;
}

static void confine(const struct child_options *options)
{
#ifdef __linux__
    prctl(PR_SET_PDEATHSIG, SIGKILL);
#endif
    if (!options->shares_cpu) {
        affinity_unpin();
    }
    if (options->own_group) {
        setpgid(0, 0);
    }
    if (options->variable != NULL) { /* Memory is not limited yet. */
        setenv(options->variable, "1", 1);
    }
    crash_file_adopt(options->crash_file);
    if (options->no_core_dump) {
        set_limit(RLIMIT_CORE, 0);
    }
    if (options->cpu_us > 0) {
        set_limit(RLIMIT_CPU, options->cpu_us / 1000000u + 2);
    }
    if (options->memory_bytes > 0) {
        child_limit_own_memory(options->memory_bytes);
    }
}

static bool redirect(int pipes[PIPES][2])
{
    for (int i = IN; i <= ERR; i++) {
        if (pipes[i][1] >= 0 && dup2(pipes[i][1], i) < 0) {
            return false;
        }
        child_close(&pipes[i][0]);
        child_close(&pipes[i][1]);
    }
    return true;
}

static _Noreturn void become(const struct child_options *options,
                             int pipes[PIPES][2], const int kill_pipe[2])
{
    int code = 127;
    int error = 0;
    confine(options);

    /* The parent may be killed before it runs again, so it cannot do this. */
    arm_kill_pipe(kill_pipe, getpid());

    if (!redirect(pipes)) {
        error = errno;
    } else if (options->argv == NULL) {
        code = options->work->run(options->work);
    } else {
        (options->on_path ? execvp : execv)(options->argv[0], options->argv);
        error = errno;
    }
    ssize_t written = write(pipes[STATUS][1], &error, sizeof error);
    _exit(written == (ssize_t)sizeof error ? code : 126);
}

/* --- starting ------------------------------------------------------------- */

/* Uses a socket for input, because writing to a socket whose reader has died
 * raises no signal. Returns false on an error. */
static bool open_stream(int ends[2], int number, enum child_stream stream)
{
    int low[2];
    switch (stream) {
    case CHILD_SHARED:
        return true;
    case CHILD_NOWHERE:
        ends[1] = move_up(open("/dev/null", O_RDWR));
        return ends[1] >= 0;
    case CHILD_PIPE:
        break;
    }
    if ((number == IN ? socketpair(AF_UNIX, SOCK_STREAM, 0, low) : pipe(low)) !=
        0) {
        return false;
    }
    ends[0] = move_up(low[0]);
    ends[1] = move_up(low[1]);
    if (number == OUT || number == ERR) {
        fcntl(ends[0], F_SETFL, O_NONBLOCK);
    }
    return ends[0] >= 0 && ends[1] >= 0;
}

static bool open_streams(const struct child_options *options,
                         int pipes[PIPES][2])
{
    if (options->input != NULL) {
        pipes[IN][1] = move_up(dup(fileno(options->input)));
    }
    return (options->input != NULL ? pipes[IN][1] >= 0
                                   : open_stream(pipes[IN], IN, options->in)) &&
           open_stream(pipes[OUT], OUT, options->out) &&
           open_stream(pipes[ERR], ERR, options->err) &&
           open_stream(pipes[STATUS], STATUS, CHILD_PIPE);
}

/* Reads the status pipe once, and returns an errno or 0. */
static int read_status(struct child *child)
{
    int error = 0;
    ssize_t got;
    do {
        got = read(child->status, &error, sizeof error);
    } while (got < 0 && errno == EINTR);
    child->end.returned = got == (ssize_t)sizeof error && error == 0;
    child_close(&child->status);
    return error;
}

bool child_start(struct child *child, const struct child_options *options)
{
    int pipes[PIPES][2] = {{-1, -1}, {-1, -1}, {-1, -1}, {-1, -1}};
    int kill_pipe[2] = {-1, -1};
    /* The child may run for a while before fork() returns in the parent. */
    uint64_t started_us = wall_clock_us();
    uint64_t core = options->shares_cpu ? affinity_pin_self(started_us) : 0;
    if (options->own_group && options->argv != NULL) {
        open_kill_pipe(kill_pipe);
    }
    fflush(NULL); /* Otherwise a copy would print it again. */
    pid_t pid = open_streams(options, pipes) ? fork() : -1;
    if (pid == 0) {
        become(options, pipes, kill_pipe);
    }
    int error = pid < 0 ? errno : 0;
    *child = (struct child){.pid = pid < 0 ? 0 : pid,
                            .in = pipes[IN][0],
                            .out = pipes[OUT][0],
                            .err = pipes[ERR][0],
                            .status = pipes[STATUS][0],
                            .kill_pipe = {kill_pipe[0], kill_pipe[1]},
                            .own_group = options->own_group,
                            .started_us = started_us,
                            .core = core,
                            .end.complaint = ""};
    if (options->crash_file != NULL) {
        child->end.record = options->crash_file->record;
    }
    for (int i = 0; i < PIPES; i++) {
        child_close(&pipes[i][1]);
    }
    if (pid > 0 && options->own_group) {
        setpgid(pid, pid); /* The child may not have done so yet. */
    }
    if (pid > 0 && options->argv != NULL) {
        error = read_status(child);
    }
    if (error != 0) {
        child_finish(child, CHILD_NOT_STARTED);
        child->end = (struct child_end){
            .kind = CHILD_NOT_STARTED, .code = error, .complaint = ""};
    }
    return error == 0;
}

/* --- while it runs -------------------------------------------------------- */

void child_pin_to_core(struct child *child, uint64_t now_us)
{
    uint64_t core = affinity_pin_self(now_us);
    if (core != child->core) {
        affinity_pin_child(child->pid);
        child->core = core;
    }
}

size_t child_write(const struct child *child, const char *bytes, size_t size,
                   bool waits)
{
    size_t done = 0;
    while (done < size) {
        ssize_t sent = send(child->in, bytes + done, size - done,
                            MSG_NOSIGNAL | (waits ? 0 : MSG_DONTWAIT));
        if (sent < 0 && errno != EINTR) {
            return errno == EAGAIN ? done : size;
        }
        done += sent > 0 ? (size_t)sent : 0;
    }
    return done;
}

size_t child_read(int *pipe, char *bytes, size_t room)
{
    ssize_t got = *pipe < 0 ? 0 : read(*pipe, bytes, room);
    if (got == 0 || (got < 0 && errno != EAGAIN && errno != EINTR)) {
        child_close(pipe);
    }
    return got > 0 ? (size_t)got : 0;
}

uint64_t child_cpu_us(const struct child *child)
{
    clockid_t clock;
    struct timespec time;
    if (child->pid == 0 || clock_getcpuclockid(child->pid, &clock) != 0 ||
        clock_gettime(clock, &time) != 0) {
        return child->end.cpu_us;
    }
    return (uint64_t)time.tv_sec * 1000000u + (uint64_t)time.tv_nsec / 1000u;
}

/* --- its end -------------------------------------------------------------- */

static void kill_all(const struct child *child)
{
    if (child->own_group) {
        kill(-child->pid, SIGKILL);
    }
    kill(child->pid, SIGKILL);
}

/* Sets whether orphans among the descendants become children of this process.
 * It does so only for a moment, because it has to wait for all that it gets. */
static void adopt_orphans(bool adopts)
{
#ifdef __linux__
    prctl(PR_SET_CHILD_SUBREAPER, (unsigned long)adopts);
#else
    (void)adopts;
#endif
}

/* Kills a child with its descendants, and reaps those, so that their processor
 * time counts as this process's. Each is adopted once its parent has ended. */
static void kill_family(const struct child *child)
{
    siginfo_t info;
    adopt_orphans(true);
    kill(-child->pid, SIGSTOP); /* It starts nothing more. */
    struct tree_thread *threads = tree_threads(child->pid);
    kill_all(child);
    while (threads[0].id != 0 && threads[1].id != 0 &&
           waitid(P_PID, (id_t)child->pid, &info, WEXITED | WNOWAIT) != 0 &&
           errno == EINTR) {
    }
    for (size_t i = 0; threads[i].id != 0; i++) {
        pid_t pid = threads[i].id;
        /* Only the id of an unreaped child cannot be another process's now. */
        if (pid == threads[i].process && pid != child->pid &&
            waitpid(pid, NULL, WNOHANG) == 0 && kill(pid, SIGKILL) == 0) {
            while (waitpid(pid, NULL, 0) < 0 && errno == EINTR) {
            }
        }
    }
    adopt_orphans(false);
    free(threads);
}

void child_kill(struct child *child, enum child_end_kind reason)
{
    if (child->pid > 0 && !child->was_killed) {
        child->was_killed = true;
        child->end.kind = reason;
        (child->own_group ? kill_family : kill_all)(child);
    }
}

static uint64_t us_of(struct timeval time)
{
    return (uint64_t)time.tv_sec * 1000000u + (uint64_t)time.tv_usec;
}

/* Reaps a child that has ended or was killed. */
static void reap(struct child *child)
{
    struct child_end *end = &child->end;
    struct pollfd readable = {.fd = child->status, .events = POLLIN};
    struct rusage usage = {0};
    int status = 0;
    kill_all(child); /* The id of its group is still its own now. */
    while (wait4(child->pid, &status, 0, &usage) < 0 && errno == EINTR) {
    }
    if (poll(&readable, 1, 0) > 0) {
        read_status(child);
    }
    child->pid = 0;
    end->wall_us = wall_clock_us() - child->started_us;
    end->cpu_us = us_of(usage.ru_utime) + us_of(usage.ru_stime);
    if (!child->was_killed && WIFEXITED(status)) {
        end->code = WEXITSTATUS(status);
        end->kind = CHILD_EXITED;
    } else if (!child->was_killed) {
        end->code = WTERMSIG(status);
        end->kind = end->code == SIGXCPU ? CHILD_CPU_LIMIT : CHILD_KILLED;
    }
}

/* Returns whether the child has ended, without reaping it. */
static bool has_ended(const struct child *child)
{
    siginfo_t info = {0};
    return waitid(P_PID, (id_t)child->pid, &info,
                  WEXITED | WNOWAIT | WNOHANG) != 0 ||
           info.si_pid == child->pid;
}

bool child_wait(struct child *child, uint64_t timeout_us)
{
    uint64_t until_us = wall_clock_us() + timeout_us;
    long nap_us = FIRST_NAP_US;
    while (child->pid > 0 && !has_ended(child)) {
        struct pollfd readable = {.fd = child->status, .events = POLLIN};
        uint64_t now_us = wall_clock_us();
        if (now_us >= until_us) {
            return false;
        }
        if (child->status < 0) {
            nanosleep(&(struct timespec){.tv_nsec = nap_us * 1000}, NULL);
            nap_us = nap_us * 2 < LONGEST_NAP_US ? nap_us * 2 : LONGEST_NAP_US;
        } else if (poll(&readable, 1, (int)((until_us - now_us) / 1000u) + 1) >
                   0) {
            read_status(child);
        }
    }
    if (child->pid > 0) {
        reap(child);
    }
    return true;
}

void child_finish(struct child *child, enum child_end_kind reason)
{
    if (child->pid > 0) {
        child_kill(child, reason);
        reap(child);
    }
    child_close_all(child);
}

void child_close_all(struct child *child)
{
    child_close(&child->kill_pipe[0]);
    child_close(&child->kill_pipe[1]);
    child_close(&child->in);
    child_close(&child->out);
    child_close(&child->err);
    child_close(&child->status);
}

/* --- copies of a program -------------------------------------------------- */

/* Sends the text with the child's ends of the three standard streams. */
static bool send_streams(int to, const char *text, int pipes[PIPES][2])
{
    const int ends[] = {pipes[IN][1], pipes[OUT][1], pipes[ERR][1]};
    _Alignas(struct cmsghdr) char control[CMSG_SPACE(sizeof ends)] = {0};
    struct iovec data = {(char *)text, strlen(text)};
    struct msghdr message = {.msg_iov = &data,
                             .msg_iovlen = 1,
                             .msg_control = control,
                             .msg_controllen = sizeof control};

    struct cmsghdr *header = CMSG_FIRSTHDR(&message);
    header->cmsg_level = SOL_SOCKET;
    header->cmsg_type = SCM_RIGHTS;
    header->cmsg_len = CMSG_LEN(sizeof ends);
    memcpy(CMSG_DATA(header), ends, sizeof ends);
    return sendmsg(to, &message, MSG_NOSIGNAL) == (ssize_t)data.iov_len;
}

bool child_request_copy(struct child *copy, const struct child *original,
                        const char *request)
{
    int pipes[PIPES][2] = {{-1, -1}, {-1, -1}, {-1, -1}, {-1, -1}};
    uint64_t started_us = wall_clock_us();
    adopt_orphans(true);
    bool is_sent = open_stream(pipes[IN], IN, CHILD_PIPE) &&
                   open_stream(pipes[OUT], OUT, CHILD_PIPE) &&
                   open_stream(pipes[ERR], ERR, CHILD_PIPE) &&
                   send_streams(original->in, request, pipes);
    for (int i = IN; i <= ERR; i++) {
        child_close(&pipes[i][1]);
    }

    *copy = (struct child){.in = pipes[IN][0],
                           .out = pipes[OUT][0],
                           .err = pipes[ERR][0],
                           .status = -1,
                           .kill_pipe = {-1, -1},
                           .own_group = true,
                           .started_us = started_us,
                           .end.complaint = ""};
    return is_sent;
}

bool child_adopt_copy(struct child *copy, pid_t pid)
{
    adopt_orphans(false);
    copy->pid = pid;

    /* The group will be killed, so the program's word is not enough. A process
     * that is not a child of this one counts as ended. */
    if (pid <= 0 || has_ended(copy) || getpgid(pid) != pid) {
        copy->pid = 0;
        child_close_all(copy);
        return false;
    }
    open_kill_pipe(copy->kill_pipe);
    arm_kill_pipe(copy->kill_pipe, pid);
    return true;
}

/* --- helpers -------------------------------------------------------------- */

void *child_share(size_t size)
{
    void *memory = mmap(NULL, size, PROT_READ | PROT_WRITE,
                        MAP_SHARED | MAP_ANONYMOUS, -1, 0);
    if (memory == MAP_FAILED) {
        sim_out_of_memory();
    }
    return memory;
}

void child_unshare(void *memory, size_t size)
{
    munmap(memory, size);
}

bool child_has_crashed(const struct child_end *end)
{
    return end->kind == CHILD_KILLED &&
           (end->code == SIGABRT || end->code == SIGSEGV ||
            end->code == SIGBUS || end->code == SIGFPE);
}

const char *child_signal_name(int number)
{
    static const struct {
        int number;
        const char *name;
    } names[] = {
        {SIGSEGV, "SIGSEGV"}, {SIGABRT, "SIGABRT"}, {SIGBUS, "SIGBUS"},
        {SIGFPE, "SIGFPE"},   {SIGILL, "SIGILL"},   {SIGKILL, "SIGKILL"},
        {SIGTERM, "SIGTERM"}, {SIGINT, "SIGINT"},   {SIGHUP, "SIGHUP"},
        {SIGPIPE, "SIGPIPE"}, {SIGALRM, "SIGALRM"}, {SIGQUIT, "SIGQUIT"},
        {SIGTRAP, "SIGTRAP"}, {SIGXCPU, "SIGXCPU"},
    };
    for (size_t i = 0; i < sizeof names / sizeof *names; i++) {
        if (names[i].number == number) {
            return names[i].name;
        }
    }
    return NULL;
}

void child_add_signal(struct sim_text *text, int number)
{
    const char *name = child_signal_name(number);
    if (name != NULL) {
        sim_text_put(text, name);
    } else {
        sim_text_add(text, "signal %d", number);
    }
}
