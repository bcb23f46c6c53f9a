#include "tools/nodes/native/linux/process.h"

#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/random.h>
#include <sys/resource.h>
#include <sys/sysinfo.h>
#include <sys/time.h>
#include <sys/utsname.h>

#include "sim/engine/linux/kernel.h"
#include "tools/nodes/native/linux/addresses.h"
#include "tools/nodes/native/linux/threads.h"

/* Not even root can open more: this is the default of fs.nr_open. */
#define MOST_OPEN_FILES (UINT64_C(1) << 20)

static struct {
    char *warning;
    struct sim_text unsupported; /* Missing features that were reported. */
    unsigned mask;               /* umask() sets it. */
    /* The limits are reported, but not enforced. */
    struct rlimit limits[RLIM_NLIMITS];
} process = {.mask = 022};

/* --- warnings ------------------------------------------------------------- */

void process_warn(char *warning)
{
    if (process.warning == NULL) {
        process.warning = warning;
    } else {
        free(warning);
    }
}

void process_begin(void)
{
    for (int i = 0; i < RLIM_NLIMITS; i++) {
        process.limits[i] = (struct rlimit){RLIM_INFINITY, RLIM_INFINITY};
    }
    process.limits[RLIMIT_NOFILE] =
        (struct rlimit){PROCESS_MAX_DESCRIPTORS, PROCESS_MAX_DESCRIPTORS};
    process.limits[RLIMIT_STACK] =
        (struct rlimit){PROCESS_STACK_BYTES, PROCESS_STACK_BYTES};
}

long process_unsupported(const char *what, int error)
{
    if (process.unsupported.size == 0 ||
        strstr(process.unsupported.bytes, what) == NULL) {
        sim_text_add(&process.unsupported, "%s,", what);
        process_warn(
            sim_format("the simulated machine has no %s, so a call got \"%s\"",
                       what, strerror(error)));
    }
    return -error;
}

char *process_take_warning(void)
{
    char *warning = process.warning;
    process.warning = NULL;
    return warning;
}

SYSCALL(exit_group, int status)
{
    hooks.exit(status & 0xff);
    return 0;
}

/* --- facts ---------------------------------------------------------------- */

void process_random_bytes(void *bytes, size_t size)
{
    for (size_t at = 0; at < size; at += sizeof(uint64_t)) {
        uint64_t word = sim_prng_next(&machine.random);
        memcpy((char *)bytes + at, &word, sim_min(size - at, sizeof word));
    }
}

SYSCALL(getrandom, void *bytes, size_t size, unsigned flags)
{
    if ((flags & ~(unsigned)(GRND_NONBLOCK | GRND_RANDOM | GRND_INSECURE)) !=
        0) {
        return -EINVAL;
    }
    process_random_bytes(bytes, size);
    return (long)size;
}

SYSCALL_0(getpid)
{
    return machine.process;
}
SYSCALL_ALIAS(getpgrp, getpid);
SYSCALL_ALIAS(getpgid, getpid);
SYSCALL_ALIAS(getsid, getpid);
SYSCALL_ALIAS(setsid, getpid);

SYSCALL(getresuid, uid_t *real, uid_t *effective, uid_t *saved)
{
    *real = *effective = *saved = PROCESS_USER;
    return 0;
}
SYSCALL_ALIAS(getresgid, getresuid);

SYSCALL(umask, unsigned mask)
{
    unsigned before = process.mask;
    process.mask = mask & 0777;
    return before;
}

SYSCALL(uname, struct utsname *names)
{
    *names = (struct utsname){.sysname = "Linux",
                              .release = "4.9.0",
                              .version = "1",
                              .machine = "x86_64"};
    snprintf(names->nodename, sizeof names->nodename, "%s",
             addresses_own_name());
    return 0;
}

SYSCALL(sysinfo, struct sysinfo *facts)
{
    *facts = (struct sysinfo){.uptime = (long)(machine.now_ns / NS_PER_S),
                              .totalram = (uint64_t)SIM_KERNEL_MEMORY_MIB << 20,
                              .freeram = (uint64_t)SIM_KERNEL_MEMORY_MIB << 19,
                              .mem_unit = 1};
    return 0;
}

/* A limit can be raised, as if the deployment had allowed it. */
SYSCALL(prlimit64, int id, unsigned resource, const struct rlimit *wanted,
        struct rlimit *old)
{
    (void)id;
    if (resource >= RLIM_NLIMITS ||
        (wanted != NULL && wanted->rlim_cur > wanted->rlim_max)) {
        return -EINVAL;
    }
    if (wanted != NULL && resource == RLIMIT_NOFILE &&
        wanted->rlim_max > MOST_OPEN_FILES) {
        return -EPERM;
    }
    const struct rlimit before = process.limits[resource];
    if (wanted != NULL) {
        process.limits[resource] = *wanted;
    }
    if (old != NULL) {
        *old = before;
    }
    return 0;
}

SYSCALL(getrlimit, unsigned resource, struct rlimit *limit)
{
    return call_prlimit64(0, resource, NULL, limit);
}

SYSCALL(setrlimit, unsigned resource, const struct rlimit *limit)
{
    return call_prlimit64(0, resource, limit, NULL);
}

SYSCALL(sched_getaffinity, int id, unsigned room, void *set)
{
    (void)id;
    /* With two, Go's sweeper often spins, which is slow to detect. */
    const uint64_t processors = machine.is_go ? 1 : (1u << PROCESSORS) - 1;
    if (room < sizeof processors) {
        return -EINVAL;
    }
    memcpy(set, &processors, sizeof processors);
    return sizeof processors;
}

SYSCALL(getcpu, unsigned *processor, unsigned *memory_node)
{
    if (processor != NULL) {
        *processor = 0;
    }
    if (memory_node != NULL) {
        *memory_node = 0;
    }
    return 0;
}

SYSCALL(sched_getparam, int id, int *priority)
{
    (void)id;
    *priority = 0;
    return 0;
}

SYSCALL(prctl, int option, char *name)
{
    if (option == PR_SET_NAME) {
        strncpy(current->name, name, sizeof current->name - 1);
    } else if (option == PR_GET_NAME) {
        memcpy(name, current->name, sizeof current->name);
    } else if (option != PR_SET_DUMPABLE && option != PR_SET_PDEATHSIG &&
               option != PR_SET_TIMERSLACK) {
        return -EINVAL;
    }
    return 0;
}

SYSCALL(capget, const void *header, void *sets)
{
    (void)header;
    if (sets != NULL) {
        memset(sets, 0, 6 * sizeof(uint32_t));
    }
    return 0;
}

/* Such a timer is always off. Some servers turn it off at their start. */
SYSCALL(setitimer, unsigned which, const struct itimerval *wanted,
        struct itimerval *old)
{
    if (which > ITIMER_PROF) {
        return -EINVAL;
    }
    if (wanted != NULL && timerisset(&wanted->it_value)) {
        kit_refuse("a timer that sends a signal, such as alarm()");
    }
    if (old != NULL) {
        *old = (struct itimerval){{0, 0}, {0, 0}};
    }
    return 0;
}

SYSCALL(getitimer, unsigned which, struct itimerval *setting)
{
    return call_setitimer(which, NULL, setting);
}

SYSCALL(alarm, unsigned seconds)
{
    const struct itimerval wanted = {.it_value.tv_sec = seconds};
    return call_setitimer(ITIMER_REAL, &wanted, NULL);
}

SYSCALL_RETURNS(getppid, 1);
SYSCALL_RETURNS(getuid, PROCESS_USER);
SYSCALL_RETURNS(geteuid, PROCESS_USER);
SYSCALL_RETURNS(getgid, PROCESS_USER);
SYSCALL_RETURNS(getegid, PROCESS_USER);
SYSCALL_RETURNS(getpriority, 20); /* Linux's form of a niceness of 0 */
SYSCALL_RETURNS(wait4, -ECHILD);
SYSCALL_RETURNS(getgroups, 0);
SYSCALL_RETURNS(sched_getscheduler, 0);
SYSCALL_RETURNS(sched_get_priority_min, 0);
SYSCALL_RETURNS(sched_get_priority_max, 0);
SYSCALL_RETURNS(sched_setaffinity, 0);
SYSCALL_RETURNS(sched_setscheduler, 0);
SYSCALL_RETURNS(set_robust_list, 0);
SYSCALL_RETURNS(setpriority, 0);
SYSCALL_RETURNS(setpgid, 0);
SYSCALL_RETURNS(ioprio_set, 0);
SYSCALL_RETURNS(mlock, 0);
SYSCALL_RETURNS(mlockall, 0);
SYSCALL_RETURNS(munlock, 0);

/* Older versions of Linux lack these too, so callers can do without. */
SYSCALL_RETURNS(clone3, -ENOSYS);
SYSCALL_RETURNS(close_range, -ENOSYS);
SYSCALL_RETURNS(copy_file_range, -ENOSYS);
SYSCALL_RETURNS(faccessat2, -ENOSYS);
SYSCALL_RETURNS(get_mempolicy, -ENOSYS);
SYSCALL_RETURNS(io_uring_setup, -ENOSYS);
SYSCALL_RETURNS(landlock_create_ruleset, -ENOSYS);
SYSCALL_RETURNS(membarrier, -ENOSYS);
SYSCALL_RETURNS(openat2, -ENOSYS);
SYSCALL_RETURNS(perf_event_open, -ENOSYS);
SYSCALL_RETURNS(pidfd_open, -ENOSYS);
SYSCALL_RETURNS(pkey_alloc, -ENOSYS);
SYSCALL_RETURNS(rseq, -ENOSYS);
SYSCALL_RETURNS(statx, -ENOSYS);
