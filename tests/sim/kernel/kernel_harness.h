/* Two kernels in a small world of their own, for tests. */
#ifndef TESTS_KERNEL_HARNESS_H
#define TESTS_KERNEL_HARNESS_H

#include "sim/kernel/kernel.h"

/* Linux's errors, as the calls return them. */
enum {
    NO_ENTRY = -2,
    IO_ERROR = -5,
    AGAIN = -11,
    NO_SPACE = -28,
    BROKEN_PIPE = -32,
    RESET = -104,
    TIMED_OUT = -110,
    REFUSED = -111,
    IN_PROGRESS = -115,
};
enum { CREATE = 0102, TRUNCATE = 01102 }; /* flags of open(), with O_RDWR */

#define SECOND_US UINT64_C(1000000)

/* A packet on its way, or an alarm that is set. */
struct in_flight {
    uint64_t at_us;
    uint32_t from, to; /* `from` is 0 for an alarm */
    uint64_t alarm;
    uint8_t *bytes;
    size_t size;
};

/* The two kernels, and the network and disks around them. */
struct pair {
    struct sim_kernels *kernels;
    struct sim_prng prng;
    uint64_t now_us;
    uint32_t loss_ppm;    /* as many packets are doubled */
    bool is_cut, is_full; /* the link; the disks */
    uint32_t muted_node;  /* the node whose packets are all lost, or 0 */
    struct in_flight *in_flight;
    size_t n_in_flight, capacity;
    uint64_t n_wakings[3]; /* by node: steps that pending events have caused */
    char reported[512];    /* the latest report about files */
    struct sim_call_result reply; /* of the latest call */
};

/* Starts both machines, and begins their second steps. */
struct pair *pair_new(uint64_t seed);
struct pair *pair_with_names(uint64_t seed, bool fsync_keeps_names);
void pair_free(struct pair *pair);

/* Makes a call with int for each number, and a C string for each string. */
int64_t call(struct pair *pair, uint32_t node, const char *name, ...);

/* Writes bytes that may have zeros. */
int64_t write_bytes(struct pair *pair, uint32_t node, int fd,
                    const uint8_t *bytes, size_t size);

/* Returns whether the first value of the latest call is this text. */
bool returned_text(const struct pair *pair, const char *text);

/* Ends both steps, lets the time pass, and begins the next ones. */
void advance(struct pair *pair, uint64_t us);

/* Syncs a descriptor of node 1, and returns the result. */
int64_t sync_file(struct pair *pair, int fd, bool fails);

/* Ends the node's step, and at once its process. */
void crash(struct pair *pair, uint32_t node, bool lost_power,
           enum sim_unfinished unfinished);
void restart(struct pair *pair, uint32_t node);

#endif
