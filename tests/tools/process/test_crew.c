/* Which process does a task, and what is left of one that fails. */
#define _XOPEN_SOURCE 700

#include <criterion/criterion.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#include "tools/command/process/crew.h"

struct echo {
    struct crew_task base;
    pid_t pid;
};

static void run_echo(struct crew_task *self, const char *text, FILE *reply)
{
    ((struct echo *)self)->pid = getpid();
    fputs(text, reply);
    fflush(reply);
    if (strcmp(text, "die") == 0) {
        raise(SIGKILL);
    }
    while (strcmp(text, "spin") == 0 && !self->is_dropped) {
    }
    while (strcmp(text, "hang") == 0) {
        pause();
    }
}

static struct crew *crew_of(uint32_t workers, bool keeps_workers)
{
    return crew_new(
        &(struct crew_options){workers, keeps_workers, sizeof(struct echo)});
}

static struct echo echo_of(const char *text)
{
    return (struct echo){
        .base = {.run = run_echo, .size = sizeof(struct echo), .text = text}};
}

/* Does one task, and checks its reply. */
static struct echo echoed(struct crew *crew, const char *text)
{
    struct echo echo = echo_of(text);
    crew_add(crew, &echo.base);
    while (!crew_wait(crew, &echo.base)) {
    }
    cr_expect_str_eq(echo.base.reply, text);
    free(echo.base.reply);
    return echo;
}

static void end(struct crew *crew)
{
    crew_free(crew);
    cr_expect_eq(waitpid(-1, NULL, WNOHANG), -1, "a worker is left");
}

Test(crew, keeps_a_worker_only_if_asked)
{
    static char long_text[1 << 20];
    memset(long_text, 'x', sizeof long_text - 1);
    for (int keeps = 0; keeps <= 1; keeps++) {
        struct crew *crew = crew_of(2, keeps);
        pid_t first = echoed(crew, long_text).pid;
        cr_expect_eq(echoed(crew, "short").pid == first, keeps);
        end(crew);
    }
}

Test(crew, replaces_a_worker_that_has_died)
{
    struct crew *crew = crew_of(1, true);
    struct echo dead = echoed(crew, "die");
    cr_expect_not(dead.base.end.returned);
    cr_expect_eq(dead.base.end.kind, CHILD_KILLED);
    cr_expect_gt(dead.pid, 0, "what it had done is lost");
    struct echo next = echoed(crew, "next");
    cr_expect(next.base.end.returned);
    cr_expect_neq(next.pid, dead.pid);
    end(crew);
}

Test(crew, gives_nothing_of_a_dropped_task_to_the_next)
{
    struct crew *crew = crew_of(1, true);
    pid_t first = echoed(crew, "first").pid;
    struct echo running = echo_of("spin");
    struct echo waiting = echo_of("die");
    crew_add(crew, &running.base);
    crew_add(crew, &waiting.base);
    cr_expect_not(crew_wait(crew, &running.base));
    crew_drop(crew);
    cr_expect_eq(echoed(crew, "next").pid, first);
    cr_expect_not(running.base.has_ended || waiting.base.has_ended);
    end(crew);
}

Test(crew, does_not_wait_for_a_dropped_task_that_hangs)
{
    for (int keeps = 0; keeps <= 1; keeps++) {
        struct crew *crew = crew_of(keeps ? 2 : 1, keeps);
        struct echo hanging = echo_of("hang");
        crew_add(crew, &hanging.base);
        cr_expect_not(crew_wait(crew, &hanging.base));
        crew_drop(crew);
        cr_expect(echoed(crew, "next").base.end.returned);
        end(crew);
    }
}
