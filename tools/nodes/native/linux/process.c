#include "tools/nodes/native/linux/process.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/random.h>
#include <sys/resource.h>
#include <sys/sysinfo.h>
#include <sys/utsname.h>

#include "sim/kernel/kernel.h"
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

HANDLER(call_exit_group, int status)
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

HANDLER(call_getrandom, void *bytes, size_t size, unsigned flags)
{
    if ((flags & ~(unsigned)(GRND_NONBLOCK | GRND_RANDOM | GRND_INSECURE)) !=
        0) {
        return -EINVAL;
    }
    process_random_bytes(bytes, size);
    return (long)size;
}

HANDLER_0(call_getpid)
{
    return machine.process;
}

HANDLER(call_getresuid, uid_t *real, uid_t *effective, uid_t *saved)
{
    *real = *effective = *saved = PROCESS_USER;
    return 0;
}

HANDLER(call_umask, unsigned mask)
{
    unsigned before = process.mask;
    process.mask = mask & 0777;
    return before;
}

HANDLER(call_uname, struct utsname *names)
{
    *names = (struct utsname){.sysname = "Linux",
                              .release = "4.9.0",
                              .version = "1",
                              .machine = "x86_64"};
    snprintf(names->nodename, sizeof names->nodename, "%s",
             addresses_own_name());
    return 0;
}

HANDLER(call_sysinfo, struct sysinfo *facts)
{
    *facts = (struct sysinfo){.uptime = (long)(machine.now_ns / NS_PER_S),
                              .totalram = (uint64_t)SIM_KERNEL_MEMORY_MIB << 20,
                              .freeram = (uint64_t)SIM_KERNEL_MEMORY_MIB << 19,
                              .mem_unit = 1};
    return 0;
}

/* A limit can be raised, as if the deployment had allowed it. */
HANDLER(call_prlimit64, int id, unsigned resource, const struct rlimit *wanted,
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

HANDLER(call_getrlimit, unsigned resource, struct rlimit *limit)
{
    return call_prlimit64(0, resource, NULL, limit);
}

HANDLER(call_setrlimit, unsigned resource, const struct rlimit *limit)
{
    return call_prlimit64(0, resource, limit, NULL);
}

HANDLER(call_sched_getaffinity, int id, unsigned room, void *set)
{
    (void)id;
    /* With two, Go's sweeper spins without a call while the thread that ends a
     * collection waits for its turn. */
    const uint64_t processors = machine.is_go ? 1 : (1u << PROCESSORS) - 1;
    if (room < sizeof processors) {
        return -EINVAL;
    }
    memcpy(set, &processors, sizeof processors);
    return sizeof processors;
}

HANDLER(call_getcpu, unsigned *processor, unsigned *memory_node)
{
    if (processor != NULL) {
        *processor = 0;
    }
    if (memory_node != NULL) {
        *memory_node = 0;
    }
    return 0;
}

HANDLER(call_sched_getparam, int id, int *priority)
{
    (void)id;
    *priority = 0;
    return 0;
}

HANDLER(call_prctl, int option, char *name)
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

HANDLER(call_capget, const void *header, void *sets)
{
    (void)header;
    if (sets != NULL) {
        memset(sets, 0, 6 * sizeof(uint32_t));
    }
    return 0;
}

HANDLER(call_alarm, unsigned seconds)
{
    if (seconds > 0) {
        kit_refuse("a timer that sends a signal, such as alarm()");
    }
    return 0;
}

const struct call process_calls[] = {
    CALL(SYS_exit_group, call_exit_group),
    CALL(SYS_getrandom, call_getrandom),
    CALL(SYS_getpid, call_getpid),
    CALL(SYS_getpgrp, call_getpid),
    CALL(SYS_getpgid, call_getpid),
    CALL(SYS_getsid, call_getpid),
    CALL(SYS_setsid, call_getpid),
    RETURNS(SYS_getppid, 1),
    RETURNS(SYS_getuid, PROCESS_USER),
    RETURNS(SYS_geteuid, PROCESS_USER),
    RETURNS(SYS_getgid, PROCESS_USER),
    RETURNS(SYS_getegid, PROCESS_USER),
    CALL(SYS_getresuid, call_getresuid),
    CALL(SYS_getresgid, call_getresuid),
    CALL(SYS_umask, call_umask),
    CALL(SYS_uname, call_uname),
    CALL(SYS_sysinfo, call_sysinfo),
    CALL(SYS_getrlimit, call_getrlimit),
    CALL(SYS_setrlimit, call_setrlimit),
    CALL(SYS_prlimit64, call_prlimit64),
    CALL(SYS_sched_getaffinity, call_sched_getaffinity),
    CALL(SYS_getcpu, call_getcpu),
    CALL(SYS_sched_getparam, call_sched_getparam),
    /* This is the kernel's form of a niceness of 0. */
    RETURNS(SYS_getpriority, 20),
    CALL(SYS_prctl, call_prctl),
    CALL(SYS_capget, call_capget),
    RETURNS(SYS_wait4, -ECHILD),
    CALL(SYS_alarm, call_alarm),
    RETURNS(SYS_getgroups, 0),
    RETURNS(SYS_sched_getscheduler, 0),
    RETURNS(SYS_sched_get_priority_min, 0),
    RETURNS(SYS_sched_get_priority_max, 0),
    RETURNS(SYS_sched_setaffinity, 0),
    RETURNS(SYS_sched_setscheduler, 0),
    RETURNS(SYS_set_robust_list, 0),
    RETURNS(SYS_setpriority, 0),
    RETURNS(SYS_setpgid, 0),
    RETURNS(SYS_ioprio_set, 0),
    RETURNS(SYS_mlock, 0),
    RETURNS(SYS_mlockall, 0),
    RETURNS(SYS_munlock, 0),
    /* Older versions of Linux lack these too, so callers can do without. */
    RETURNS(SYS_clone3, -ENOSYS),
    RETURNS(SYS_close_range, -ENOSYS),
    RETURNS(SYS_copy_file_range, -ENOSYS),
    RETURNS(SYS_faccessat2, -ENOSYS),
    RETURNS(SYS_get_mempolicy, -ENOSYS),
    RETURNS(SYS_io_uring_setup, -ENOSYS),
    RETURNS(SYS_landlock_create_ruleset, -ENOSYS),
    RETURNS(SYS_membarrier, -ENOSYS),
    RETURNS(SYS_openat2, -ENOSYS),
    RETURNS(SYS_perf_event_open, -ENOSYS),
    RETURNS(SYS_pidfd_open, -ENOSYS),
    RETURNS(SYS_pkey_alloc, -ENOSYS),
    RETURNS(SYS_rseq, -ENOSYS),
    RETURNS(SYS_statx, -ENOSYS),
    {0},
};
