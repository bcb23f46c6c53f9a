/* sched_getcpu() and sched_setaffinity() need this. */
#define _GNU_SOURCE

#include "tools/command/workers/process/affinity.h"

#ifdef __linux__

#include <sched.h>
#include <stdbool.h>
#include <stdlib.h>
#include <time.h>

#include "tools/command/workers/process/tree.h"

/* The core is chosen anew after this time, and that takes about 0.1% of it. */
#define CHOICE_US UINT64_C(100000)

static struct {
    bool is_pinned, is_batch;
    cpu_set_t allowed, chosen;
    uint64_t n_moves;
    uint64_t next_choice_us;
} core;

/* In a batch process, a write does not make way for its reader. The writer goes
 * on until it waits, which saves a quarter of all switches. */
static bool change_policy(int from, int to)
{
    return sched_getscheduler(0) == from &&
           sched_setscheduler(0, to, &(struct sched_param){0}) == 0;
}

void affinity_unpin(void)
{
    if (core.is_batch) {
        change_policy(SCHED_BATCH, SCHED_OTHER);
    }
    if (core.is_pinned) {
        sched_setaffinity(0, sizeof core.allowed, &core.allowed);
    }
    core.is_pinned = core.is_batch = false;
    core.next_choice_us = 0;
}

/* After a sleep, Linux wakes a process on its last core if that is idle, and
 * otherwise looks for one that is. */
static void choose(void)
{
    cpu_set_t chosen;
    affinity_unpin();
    core.is_batch = change_policy(SCHED_OTHER, SCHED_BATCH);
    if (sched_getaffinity(0, sizeof core.allowed, &core.allowed) != 0 ||
        CPU_COUNT(&core.allowed) == 1) {
        return;
    }
    nanosleep(&(struct timespec){.tv_nsec = 1000}, NULL);
    CPU_ZERO(&chosen);
    CPU_SET((size_t)sched_getcpu(), &chosen);
    core.is_pinned = sched_setaffinity(0, sizeof chosen, &chosen) == 0;
    if (core.is_pinned && !CPU_EQUAL(&chosen, &core.chosen)) {
        core.chosen = chosen;
        core.n_moves++;
    }
}

uint64_t affinity_pin_self(uint64_t now_us)
{
    if (now_us >= core.next_choice_us) {
        choose();
        core.next_choice_us = now_us + CHOICE_US;
    }
    return core.is_pinned ? core.n_moves : 0;
}

void affinity_pin_child(pid_t pid)
{
    struct tree_thread *threads = core.is_pinned ? tree_threads(pid) : NULL;
    for (size_t i = 0; threads != NULL && threads[i].id != 0; i++) {
        sched_setaffinity(threads[i].id, sizeof core.chosen, &core.chosen);
    }
    free(threads);
}

#else

uint64_t affinity_pin_self(uint64_t now_us)
{
    (void)now_us;
    return 0;
}

void affinity_pin_child(pid_t pid)
{
    (void)pid;
}

void affinity_unpin(void)
{
}

#endif
