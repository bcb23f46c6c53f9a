/* Tests which child processes are pinned to the same core as their parent. On a
 * machine with one core, the tests pass trivially. */
#define _GNU_SOURCE

#include <criterion/criterion.h>
#include <poll.h>
#include <sched.h>
#include <stdlib.h>

#include "tools/command/workers/process/affinity.h"
#include "tools/command/workers/process/child.h"

static cpu_set_t cores_of(pid_t pid)
{
    cpu_set_t cores;
    cr_assert_eq(sched_getaffinity(pid, sizeof cores, &cores), 0);
    return cores;
}

static bool has_cores(pid_t pid, cpu_set_t wanted)
{
    cpu_set_t cores = cores_of(pid);
    return CPU_EQUAL(&cores, &wanted);
}

/* Starts a shell, and returns the id of the shell's own child. `takes_turns`
 * means that the shell alternates with its parent, and so shares its core. */
static pid_t start_family(struct child *child, bool takes_turns)
{
    char *const argv[] = {"sh", "-c", "sleep 600 & echo $!; wait", NULL};
    char text[24] = "";
    cr_assert(
        child_start(child, &(struct child_options){.argv = argv,
                                                   .on_path = true,
                                                   .out = CHILD_PIPE,
                                                   .own_group = true,
                                                   .shares_cpu = takes_turns}));
    poll(&(struct pollfd){child->out, POLLIN, 0}, 1, -1);
    child_read(&child->out, text, sizeof text - 1);
    return (pid_t)strtol(text, NULL, 10);
}

Test(affinity, is_shared_only_by_children_that_take_turns)
{
    const cpu_set_t all = cores_of(0);
    const int policy = sched_getscheduler(0);
    struct child program;
    struct child worker;
    pid_t of_program = start_family(&program, true);
    pid_t of_worker = start_family(&worker, false);
    const cpu_set_t one = cores_of(0);
    cr_expect_eq(CPU_COUNT(&one), 1);
    cr_expect(has_cores(of_program, one));
    cr_expect(has_cores(of_worker, all));
    cr_expect_eq(sched_getscheduler(of_worker), policy);
    affinity_unpin();
    cr_expect(has_cores(0, all));
    child_finish(&program, CHILD_STOPPED);
    child_finish(&worker, CHILD_STOPPED);
}

Test(affinity, is_joined_by_all_that_a_child_has_started)
{
    struct child program;
    pid_t grandchild = start_family(&program, false);
    child_pin_to_core(&program, 0);
    const cpu_set_t one = cores_of(0);
    cr_expect_eq(CPU_COUNT(&one), 1);
    cr_expect(has_cores(program.pid, one));
    cr_expect(has_cores(grandchild, one));
    child_finish(&program, CHILD_STOPPED);
}
