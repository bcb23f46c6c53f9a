/* Tests the pool that runs tasks in worker processes: when it reuses a worker,
 * and what happens if a task dies, hangs or is dropped. */
#define _XOPEN_SOURCE 700

#include <criterion/criterion.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#include "tools/command/workers/process/task_pool.h"

/* A task that replies with its text, and notes the id of its process. The texts
 * "die", "spin" and "hang" then make it do that. */
struct echo {
    struct worker_task base;
    pid_t pid;
};

static void run_echo(struct worker_task *self, const char *text, FILE *reply)
{
    ((struct echo *)self)->pid = getpid();
    fputs(text, reply);
    fflush(reply);
    if (strcmp(text, "die\n") == 0) {
        raise(SIGKILL);
    }
    while (strcmp(text, "spin") == 0 && !self->is_dropped) {
    }
    while (strcmp(text, "hang") == 0) {
        pause();
    }
}

static struct task_pool *task_pool_of(uint32_t workers, bool keeps_workers)
{
    return task_pool_new(&(struct task_pool_options){workers, keeps_workers,
                                                     sizeof(struct echo)});
}

static struct echo echo_of(const char *text)
{
    return (struct echo){
        .base = {.run = run_echo, .size = sizeof(struct echo), .text = text}};
}

/* Does one task, and checks its reply. */
static struct echo run_echo_task(struct task_pool *pool, const char *text)
{
    struct echo echo = echo_of(text);
    task_pool_add(pool, &echo.base);
    while (!task_pool_wait(pool, &echo.base)) {
    }
    cr_expect_str_eq(echo.base.reply, text);
    free(echo.base.reply);
    return echo;
}

static void free_pool(struct task_pool *pool)
{
    task_pool_free(pool);
    cr_expect_eq(waitpid(-1, NULL, WNOHANG), -1, "a worker is left");
}

Test(task_pool, keeps_a_worker_only_if_asked)
{
    static char long_text[1 << 20];
    memset(long_text, 'x', sizeof long_text - 1);
    for (int keeps = 0; keeps <= 1; keeps++) {
        struct task_pool *pool = task_pool_of(2, keeps);
        pid_t first = run_echo_task(pool, long_text).pid;
        cr_expect_eq(run_echo_task(pool, "short").pid == first, keeps);
        free_pool(pool);
    }
}

Test(task_pool, replaces_a_worker_that_has_died)
{
    struct task_pool *pool = task_pool_of(1, true);
    struct echo dead = run_echo_task(pool, "die\n");
    cr_expect_not(dead.base.end.returned);
    cr_expect_eq(dead.base.end.kind, CHILD_KILLED);
    cr_expect_gt(dead.pid, 0, "what it had done is lost");
    struct echo next = run_echo_task(pool, "next");
    cr_expect(next.base.end.returned);
    cr_expect_neq(next.pid, dead.pid);
    free_pool(pool);
}

Test(task_pool, gives_nothing_of_a_dropped_task_to_the_next)
{
    struct task_pool *pool = task_pool_of(1, true);
    pid_t first = run_echo_task(pool, "first").pid;
    struct echo running = echo_of("spin");
    struct echo waiting = echo_of("die\n");
    task_pool_add(pool, &running.base);
    task_pool_add(pool, &waiting.base);
    cr_expect_not(task_pool_wait(pool, &running.base));
    task_pool_drop(pool);
    cr_expect_eq(run_echo_task(pool, "next").pid, first);
    cr_expect_not(running.base.has_ended || waiting.base.has_ended);
    free_pool(pool);
}

Test(task_pool, does_not_wait_for_a_dropped_task_that_hangs)
{
    for (int keeps = 0; keeps <= 1; keeps++) {
        struct task_pool *pool = task_pool_of(keeps ? 2 : 1, keeps);
        struct echo hanging = echo_of("hang");
        task_pool_add(pool, &hanging.base);
        cr_expect_not(task_pool_wait(pool, &hanging.base));
        task_pool_drop(pool);
        cr_expect(run_echo_task(pool, "next").base.end.returned);
        free_pool(pool);
    }
}
