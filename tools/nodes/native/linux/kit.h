/* Shared state of the native kit, which loads a Linux server (the program) into
 * this process and simulates Linux for it, as one node of a cluster. It also
 * has the callbacks to the upper layers, and fatal errors. */
#ifndef NATIVE_KIT_H
#define NATIVE_KIT_H

/* A failed assertion is reported through kit_fail(). */
#include <assert.h>
#include <errno.h>
#include <signal.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "sim/base/numbers.h"
#include "sim/engine/random/prng.h"

#define NEVER UINT64_MAX /* as a deadline or duration: infinite */
#define NS_PER_US UINT64_C(1000)
#define NS_PER_MS UINT64_C(1000000)
#define NS_PER_S UINT64_C(1000000000)
#define PAGE_BYTES ((size_t)4096)

/* The program's memory is below this address, and the kit's is above it, also
 * in Linux's legacy layout, whose libraries begin at 0x2aaaaaaab000. */
#define PROGRAM_END ((uintptr_t)0x2a << 40)

#define TRAP_FLAG 0x100 /* in EFLAGS: a SIGTRAP follows each instruction */

#define PROCESSORS 2 /* the simulated machine's number of CPUs */

struct linux_machine {
    uint32_t node, nodes; /* This machine, and the cluster's size. */
    int process;          /* Result of getpid(). */
    bool is_go;           /* The program has the runtime of Go. */
    bool is_starting;     /* In the node's start-up: no random pauses. */
    uint64_t now_ns;      /* Time of the monotonic clock. */
    uint64_t day_ns;      /* Offset of the time of day from that clock. */
    uint64_t timeout_ns;  /* Lower bound of the timeout in the settings. */
    uint64_t preempts_until_ns; /* Monotonic time when preemption ends. */
    uint64_t longest_wait_ns;   /* Longest sleep or timeout so far. */
    struct sim_prng random;     /* Source of the program's random bytes. */
    struct sim_prng schedule;   /* Source of the scheduler's choices. */
    const char *program_path;   /* The executable, on the host. */
    char *const *arguments;     /* Its command, which ends with NULL. */
    const char *inside_path;    /* The preloaded library that reports locks. */
};

extern struct linux_machine machine;

struct description;
struct thread;

/* All calls from linux/ to the layers above it. Each has to be set before the
 * program runs, and is called in the program's current thread. */
struct hooks {
    void (*exit)(int status); /* The program exits. Does not return. */
    /* A signal kills it at the code address `fault` (or 0). Never returns. */
    void (*kill)(int signal, uintptr_t fault);

    /* The program starts a child process. Does not return. */
    void (*refuse_child)(void);

    /* A TCP socket connects to this port of the loopback address. Returns true
     * if the kit itself serves the port, and has taken over the socket. */
    bool (*connect)(struct description *socket, uint16_t port);

    /* `what` is "send" (done, to the node `to`; `path` is ""), or "read" or
     * "write" (about to be done, on the file `path`; `to` is 0). */
    void (*note_io)(const char *what, uint32_t to, const char *path);

    /* Returns a sentence with the thread's source lines, or "". */
    const char *(*describe_stack)(const struct thread *thread);

    /* raftsim has found the thread hanging. Prints its stack, and exits. */
    void (*dump_stack)(void);

    /* The thread is about to run the program's code, with these registers.
     * Unlike those above, this hook and the next may be NULL. */
    void (*enter_program)(ucontext_t *context);

    /* Gets each real signal first. Returns true if it has handled it. */
    bool (*take_signal)(const siginfo_t *info, ucontext_t *context);
};

extern struct hooks hooks;

/* Converts an address to a pointer, without a cast. */
static inline void *pointer_to(uintptr_t address)
{
    return (union {
               uintptr_t address;
               void *pointer;
           }){address}
        .pointer;
}

/* Returns the result of a libc call, or -errno if it is negative. */
static inline long result_of(long result)
{
    return result < 0 ? -errno : result;
}

/* Makes raftsim print an error and exit with 2, for something that is not the
 * program's fault. */
__attribute__((format(printf, 1, 2))) _Noreturn void
kit_fail(const char *format, ...);

/* Calls kit_fail() for a feature that the kit cannot simulate. */
#define kit_refuse(...) kit_fail("the native kit cannot simulate " __VA_ARGS__)

#endif
