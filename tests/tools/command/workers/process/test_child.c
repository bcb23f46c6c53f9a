/* Tests how a child process is started and reaped, and how its end is
 * reported. */
#define _XOPEN_SOURCE 700

#include <criterion/criterion.h>
#include <errno.h>
#include <poll.h>
#include <pthread.h>
#include <signal.h>
#include <stdint.h>
#include <sys/wait.h>
#include <unistd.h>

#include "tools/command/triage/failure/failure.h"
#include "tools/command/workers/process/child.h"

#define WAIT_LIMIT_US UINT64_C(30000000)

enum ending { RETURNS, EXITS, IS_KILLED, HANGS };

/* Work for a child, which writes 42 to `shared` and then ends as requested. */
struct ending_work {
    struct child_work base;
    enum ending ending;
    int *shared;
};

static int end_as_requested(struct child_work *self)
{
    struct ending_work *work = (struct ending_work *)self;
    *work->shared = 42;
    if (work->ending == EXITS) {
        _exit(3);
    }
    if (work->ending == IS_KILLED) {
        raise(SIGKILL);
    }
    while (work->ending == HANGS) {
        pause();
    }
    return 3;
}

/* A node may call exit() with the very code that the work would return. */
Test(child, distinguishes_work_that_returned_from_work_that_did_not)
{
    static const struct child_end ends[] = {
        [RETURNS] = {CHILD_EXITED, 3, .returned = true},
        [EXITS] = {CHILD_EXITED, 3, .returned = false},
        [IS_KILLED] = {CHILD_KILLED, SIGKILL, .returned = false},
    };
    for (int ending = RETURNS; ending <= IS_KILLED; ending++) {
        struct ending_work work = {
            {end_as_requested}, (enum ending)ending, child_share(sizeof(int))};
        struct child child;
        cr_assert(
            child_start(&child, &(struct child_options){.work = &work.base}));
        cr_assert(child_wait(&child, WAIT_LIMIT_US));
        child_finish(&child, CHILD_STOPPED);
        cr_expect_eq(child.end.kind, ends[ending].kind, "way %d", ending);
        cr_expect_eq(child.end.code, ends[ending].code, "way %d", ending);
        cr_expect_eq(child.end.returned, ends[ending].returned, "way %d",
                     ending);
        cr_expect_eq(*work.shared, 42);
        child_unshare(work.shared, sizeof(int));
    }
}

Test(child, ends_for_the_first_reason_to_kill_it)
{
    int own = 0;
    struct ending_work work = {{end_as_requested}, HANGS, &own};
    struct child child;
    cr_assert(child_start(&child, &(struct child_options){.work = &work.base}));
    cr_expect_not(child_wait(&child, 20000));
    child_kill(&child, CHILD_SILENT);
    child_finish(&child, CHILD_STOPPED);
    cr_expect_eq(child.end.kind, CHILD_SILENT);
    cr_expect_geq(child.end.wall_us, 20000);
    cr_expect_eq(waitpid(-1, NULL, WNOHANG), -1, "a child is left");
}

/* Starts a line of descendants, each in a group of its own. */
static int start_descendants(struct child_work *self)
{
    (void)self;
    for (int i = 0; i < 3 && fork() == 0; i++) {
        setpgid(0, 0);
    }
    pid_t pid = getpid();
    if (write(STDOUT_FILENO, &pid, sizeof pid) == (ssize_t)sizeof pid) {
        pause();
    }
    return 0;
}

Test(child, is_reaped_with_its_descendants)
{
    struct child_work work = {start_descendants};
    struct child child;
    pid_t pids[4] = {0};
    cr_assert(child_start(&child, &(struct child_options){.work = &work,
                                                          .out = CHILD_PIPE,
                                                          .own_group = true}));
    const size_t wanted = sizeof pids;
    for (size_t size = 0; size < wanted && !child_wait(&child, 1000);) {
        size += child_read(&child.out, (char *)pids + size, wanted - size);
    }
    child_finish(&child, CHILD_STOPPED);
    for (size_t i = 0; i < sizeof pids / sizeof *pids; i++) {
        cr_expect_eq(kill(pids[i], 0), -1, "process %zu is left", i);
    }
}

static void never_go_on(void)
{
    pause();
}

/* Starts a program that starts another, and gets no processor time after its
 * fork. Both programs keep the standard output open. */
static int start_and_starve(struct child_work *self)
{
    (void)self;
    const char *argv[] = {"/bin/sh", "-c", "sleep 60 & echo; wait", NULL};
    struct child program;
    pthread_atfork(NULL, never_go_on, NULL);
    child_start(&program, &(struct child_options){.argv = (char *const *)argv,
                                                  .own_group = true});
    return 0;
}

/* Reads the child's next byte, or the end of its output. */
static size_t await_output(struct child *child)
{
    struct pollfd readable = {.fd = child->out, .events = POLLIN};
    char byte;
    poll(&readable, 1, (int)(WAIT_LIMIT_US / 1000));
    return child_read(&child->out, &byte, 1);
}

Test(child, ends_with_its_group_if_its_parent_is_killed_while_starting_it)
{
    struct child_work work = {start_and_starve};
    struct child parent;
    cr_assert(child_start(
        &parent, &(struct child_options){.work = &work, .out = CHILD_PIPE}));
    cr_expect_eq(await_output(&parent), 1);

    child_kill(&parent, CHILD_STOPPED);
    await_output(&parent);
    cr_expect_eq(parent.out, -1, "a process is left");
    child_finish(&parent, CHILD_STOPPED);
}

Test(child, looks_along_the_path_only_if_asked)
{
    const char *argv[] = {"cat", NULL};
    struct child_options options = {
        .argv = (char *const *)argv, .in = CHILD_PIPE, .out = CHILD_PIPE};
    struct child child;
    char text[8] = "";
    cr_expect_not(child_start(&child, &options));
    cr_expect_eq(child.end.kind, CHILD_NOT_STARTED);
    cr_expect_eq(child.end.code, ENOENT);
    options.on_path = true;
    cr_assert(child_start(&child, &options));
    cr_expect_eq(child_write(&child, "echo", 4, true), 4);
    child_close(&child.in);
    cr_assert(child_wait(&child, WAIT_LIMIT_US));
    child_read(&child.out, text, sizeof text - 1);
    child_finish(&child, CHILD_STOPPED);
    cr_expect_str_eq(text, "echo");
    cr_expect_eq(child.end.kind, CHILD_EXITED);
}

/* The texts are those of released files. */
Test(child, has_the_same_death_after_it_was_saved)
{
    static const struct {
        struct child_end end;
        enum failure_death death;
        const char *kind;
    } list[] = {
        {{CHILD_KILLED, .code = SIGSEGV}, DEATH_SIGNAL, "killed by SIGSEGV"},
        {{CHILD_KILLED, .code = 40}, DEATH_SIGNAL, "killed by signal 40"},
        {{CHILD_EXITED, .code = 7},
         DEATH_EXIT,
         "ended with exit code 7 before its report"},
        {{.kind = CHILD_SILENT}, DEATH_SILENCE, "no sign of life"},
        {{.kind = CHILD_CPU_LIMIT}, DEATH_CPU_LIMIT, "out of processor time"},
        {{.kind = CHILD_LONG_LINE},
         DEATH_LONG_LINE,
         "printed a line without end"},
    };
    for (size_t i = 0; i < sizeof list / sizeof *list; i++) {
        struct failure made;
        struct failure saved;
        failure_of_death(&made, &list[i].end);
        failure_read(&saved, "died", "", list[i].kind, "");
        cr_expect_str_eq(made.kind, list[i].kind);
        cr_expect_eq(made.death, list[i].death, "%s", list[i].kind);
        cr_expect_eq(saved.death, list[i].death, "%s", list[i].kind);
        cr_expect_eq(saved.type, FAILURE_DIED);
    }
}
