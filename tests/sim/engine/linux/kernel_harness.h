/* A test fixture with two simulated kernels, of nodes 1 and 2, and the clock,
 * network and disks around them. A kernel serves the system calls of a node's
 * process, which runs in steps: it wakes up, and runs until it has to wait.
 * Between the functions below, both nodes are within a step. */
#ifndef TESTS_KERNEL_HARNESS_H
#define TESTS_KERNEL_HARNESS_H

#include <stdint.h>

#include "sim/engine/linux/kernel.h"

/* Linux's negated errno values, as the system calls return them. */
enum {
    NO_ENTRY = -2,      /* ENOENT */
    IO_ERROR = -5,      /* EIO */
    AGAIN = -11,        /* EAGAIN */
    NO_SPACE = -28,     /* ENOSPC */
    BROKEN_PIPE = -32,  /* EPIPE */
    RESET = -104,       /* ECONNRESET */
    TIMED_OUT = -110,   /* ETIMEDOUT */
    REFUSED = -111,     /* ECONNREFUSED */
    IN_PROGRESS = -115, /* EINPROGRESS */
};
enum { CREATE = 0102, TRUNCATE = 01102 }; /* flags of open(), with O_RDWR */

#define SECOND_US UINT64_C(1000000)

/* A packet on its way, or an alarm: a timer that a kernel has set. */
struct in_flight {
    uint64_t at_us;    /* virtual time at which it arrives or fires */
    uint32_t from, to; /* node ids; `from` is 0 for an alarm */
    uint64_t alarm;    /* the kernel's id of the alarm */
    uint8_t *bytes;    /* the packet's contents */
    size_t size;
};

/* The two kernels, and the network and disks around them. */
struct pair {
    struct sim_kernels *kernels;
    struct sim_prng prng; /* the source of random choices */
    uint64_t now_us;      /* the virtual time */
    uint32_t loss_ppm;    /* chance per million of loss, and of duplication */
    bool is_cut;          /* The link loses all packets. */
    bool is_full;         /* The disk of node 1 is full. */
    uint32_t muted_node;  /* the node whose packets are all lost, or 0 */
    struct in_flight *in_flight;
    size_t n_in_flight, capacity; /* its used and its allocated elements */
    uint64_t n_wakings[3]; /* by node id: how often its kernel woke it up */
    char reported[512]; /* a kernel's latest note on files, as "NODE: text" */
    struct sim_call_result reply; /* the result of the latest system call */
};

/* Returns two running machines that are past their first step, in which syncs
 * take no time. pair_free() frees them. */
struct pair *pair_new(uint64_t seed);
/* Is like pair_new(). With `fsync_keeps_names`, the fsync of a file also makes
 * its name durable, as on ext4. */
struct pair *pair_with_names(uint64_t seed, bool fsync_keeps_names);
void pair_free(struct pair *pair);

/* Makes the system call `name` on a node. Its arguments follow, an int for each
 * number and a C string for each string. Returns its result, or a negative
 * errno value. */
int64_t call(struct pair *pair, uint32_t node, const char *name, ...);

/* Calls write() with bytes that may include zeros, and returns its result. */
int64_t write_bytes(struct pair *pair, uint32_t node, int fd,
                    const uint8_t *bytes, size_t size);

/* Returns whether the first data that the latest system call returned, such as
 * the bytes of a read(), equal this text. */
bool returned_text(const struct pair *pair, const char *text);

/* Ends the steps of both nodes, lets `us` microseconds pass with their packets
 * and alarms, and begins the next steps. */
void advance(struct pair *pair, uint64_t us);

/* Calls fsync() on node 1, and completes it, with an I/O error if `fails`.
 * Returns 0 or a negative error. */
int64_t sync_file(struct pair *pair, int fd, bool fails);

/* Ends the node's step, and cuts its power if `lost_power`, or else kills only
 * its process. `unfinished` says what is left of its pending writes. */
void crash(struct pair *pair, uint32_t node, bool lost_power,
           enum sim_unfinished unfinished);
/* Starts a new process on the node, and begins its first step. */
void restart(struct pair *pair, uint32_t node);

#endif
