/* A simulated Linux kernel for each machine. It keeps the descriptors, files,
 * sockets and pipes of a program, and uses the x86-64 numbers for errors, flags
 * and events.
 *
 * No call blocks. A socket that is not ready gives EAGAIN, and a call that
 * waits for the disk gives a ticket, a number by which its result is delivered
 * later. The caller wakes the program for such pending events.
 *
 * A packet of a stream (a TCP connection) says how far its sender has written,
 * and so stands for all earlier ones too. A lost packet is sent again after a
 * while. There are no packets that only acknowledge.
 *
 * A crash at the very time of a step may fall between two of its calls, unless
 * others have seen an effect of it. Later changes of files are then undone, and
 * its packets never arrive.
 *
 * The kernels know nothing of the cluster but struct sim_kernel_world. */
#ifndef SIM_KERNEL_H
#define SIM_KERNEL_H

#include "sim/base/text.h"
#include "sim/engine/random/prng.h"
#include "sim/scenario/actions.h"

struct sim_kernels; /* The kernels of all machines. */
struct sim_kernel;

/* --- calls ---------------------------------------------------------------- */

#define SIM_CALL_MAX_ARGUMENTS 4u

/* A value is a number or, if `bytes` is not NULL, a string. */
struct sim_call_value {
    int64_t number;
    const uint8_t *bytes;
    size_t size;
};

struct sim_call_type {
    const char *name;
    /* Each argument has a code: s for a string, n for any number, and for a
     * descriptor d (any), f (file or folder) or k (socket), as in "ds". */
    const char *arguments;
    int64_t (*make)(struct sim_kernel *kernel,
                    const struct sim_call_value *arguments); /* Performs it. */
};

/* The values of a result are valid until the kernel is used again. */
struct sim_call_result {
    int64_t result; /* Minus the number of an error, if negative. */
    const struct sim_call_value *values; /* Further outputs, such as data. */
    size_t n_values;
};

/* Returns the call whose name is these `size` bytes, or NULL. */
const struct sim_call_type *sim_call_type_named(const char *name, size_t size);

/* Returns the call at this index in the list of all, or NULL past the end. */
const struct sim_call_type *sim_call_type_at(size_t position);

/* Makes a call whose arguments have the right types, at the time `now_us` of
 * the program's clock. */
struct sim_call_result sim_kernel_call(struct sim_kernel *kernel,
                                       const struct sim_call_type *type,
                                       const struct sim_call_value *arguments,
                                       uint64_t now_us);

/* Takes the next descriptor with pending poll() events; false if none. */
bool sim_kernel_next_ready(struct sim_kernel *kernel, int64_t *descriptor,
                           int64_t *events);
/* Takes the ticket and result of the next finished sync; false if none. */
bool sim_kernel_next_synced(struct sim_kernel *kernel, int64_t *ticket,
                            int64_t *result);

/* Returns whether either function above may have an event to give. */
bool sim_kernel_has_events(const struct sim_kernel *kernel);

/* Returns the wall-clock time minus the program's monotonic clock. */
uint64_t sim_kernel_day_offset_us(const struct sim_kernel *kernel);

/* Returns whether the disk has let a call fail in this incarnation. */
bool sim_kernel_had_disk_error(const struct sim_kernel *kernel);

/* Returns how many calls the disk has failed in this incarnation. */
uint64_t sim_kernel_disk_errors(const struct sim_kernel *kernel);

/* The most data on one disk. It is far less than the size that programs see,
 * because the simulator's memory holds a live and a durable copy. */
#define SIM_KERNEL_DISK_MIB 512u
#define SIM_KERNEL_MEMORY_MIB 4096u /* A program's most resident memory. */

/* Returns whether the files, without holes at their ends, exceed
 * SIM_KERNEL_DISK_MIB. No call fails for it: the program is not at fault. */
bool sim_kernel_exceeds_disk(struct sim_kernel *kernel);

/* Returns the first corrupted byte that any incarnation has read, as in "offset
 * 12 of raft.log", or NULL. */
const char *sim_kernel_damage_read(const struct sim_kernel *kernel);

/* --- the world around them ------------------------------------------------ */

/* A packet that a kernel sends to another machine. */
struct sim_kernel_packet {
    uint32_t from, to;
    const uint8_t *bytes;
    size_t size;
    bool is_new;    /* Has data that is sent for the first time. */
    bool is_resent; /* Has data that has not arrived, perhaps sent before. */
    /* The id that post() gave the stream's previous packet with new data. It
     * lets a trace show a retransmission as the same message. */
    uint32_t last_posted;
};

/* The cluster's network, disks and timers. All times are virtual. */
struct sim_kernel_world {
    void *context;
    uint64_t retry_us;      /* First timeout for a retransmission. */
    uint64_t second_us;     /* Virtual length of a second in TCP's timers. */
    bool has_scratch_files; /* Each incarnation begins without files. */
    bool fsync_keeps_names; /* A file's fsync also saves its name. */
    /* The last so many machines are those of clients. Their disks take no time,
     * and a step that sends only to them has not sent anything. */
    uint32_t n_clients;

    uint64_t (*now_us)(void *context);
    /* Sends a packet, and returns an id of its choice. The packet later goes
     * to sim_kernels_deliver() or sim_kernels_lose(). */
    uint32_t (*post)(void *context, const struct sim_kernel_packet *packet);
    /* Returns whether packets can pass between two machines, in both ways. */
    bool (*is_linked)(void *context, uint32_t one, uint32_t other);
    /* Asks for a call of sim_kernels_fire_alarm() with `alarm` at `at_us`. */
    void (*set_alarm)(void *context, uint32_t node, uint64_t at_us,
                      uint64_t alarm);
    /* Asks for a call of sim_kernel_end_sync() when the disk has finished. */
    void (*begin_sync)(void *context, uint32_t node, uint64_t ticket);
    bool (*is_disk_full)(void *context, uint32_t node);
    /* Draws whether a write fails before it has changed anything. */
    bool (*refuses_write)(void *context, uint32_t node);
    /* Reports what has happened to a node's files. */
    void (*report)(void *context, uint32_t node, const char *text);
};

/* Returns machines 1 to `n`, without power. If `world` is NULL, each is alone:
 * its packets vanish, and its disk takes no time. */
struct sim_kernels *sim_kernels_new(uint32_t n,
                                    const struct sim_kernel_world *world);
void sim_kernels_free(struct sim_kernels *kernels); /* It accepts NULL. */

struct sim_kernel *sim_kernel_of(struct sim_kernels *kernels, uint32_t node);

/* Starts a process and its first step, in which syncs take no time. The seed
 * decides short reads, /dev/urandom, and the order of names in folders. */
void sim_kernel_start(struct sim_kernel *kernel, uint64_t seed);

void sim_kernel_begin_step(struct sim_kernel *kernel); /* After the first. */

/* Sets the total by which faults have shifted the program's wall clock. */
void sim_kernel_set_day_shift(struct sim_kernel *kernel, int64_t moved_us);

/* Ends the step, and returns whether it sent anything. `is_seen` means that it
 * had another visible effect, such as an answer to a client. A crash then
 * cannot undo its file changes. Nor can it undo the machine's first start. */
bool sim_kernel_end_step(struct sim_kernel *kernel, bool is_seen);

/* Kills the process, and undoes a step under way. One that has just ended may
 * be partly undone, except with SIM_UNFINISHED_KEPT. With `lost_power`,
 * `unfinished` decides which unsynced changes survive, and the machine is
 * silent until its next start. */
void sim_kernel_stop(struct sim_kernel *kernel, bool lost_power,
                     enum sim_unfinished unfinished, struct sim_prng *prng);

/* Returns the path of the first folder that a program had not synced at a power
 * failure, so that only `fsync_keeps_names` saved a name; or "". */
const char *sim_kernels_unsynced_folder(const struct sim_kernels *kernels);

bool sim_kernel_has_power(const struct sim_kernel *kernel);

/* Flips a durable bit in a file that probably holds what `record` names, such
 * as the log, and calls report(). Returns false if there is none to flip. */
bool sim_kernel_corrupt(struct sim_kernel *kernel, enum sim_record record,
                        struct sim_prng *prng);

/* The counts of a process's open descriptors, for the check of leaks. The peer
 * and the file, those with the highest descriptor, are examples for reports. */
struct sim_census {
    uint32_t all;   /* Open descriptors of any kind. */
    uint32_t ended; /* Streams that have failed, or that the peer closed. */
    uint32_t live;  /* Other streams that have a peer. */
    uint32_t peer_node, peer_port; /* One stream's other end, or 0. */
    const char *file;              /* One open file's name, or NULL. */
    uint32_t files;                /* Number of open files and folders. */
};

struct sim_census sim_kernel_census(const struct sim_kernel *kernel);

/* Returns whether a message's bytes are a packet that a kernel has posted. */
bool sim_kernel_is_packet(const uint8_t *bytes, size_t size);

/* So many characters of a packet's data fit into a line of the trace. */
#define SIM_KERNEL_PREVIEW_SIZE 110u

/* Describes a packet, with up to `max_length` characters of its data. */
void sim_kernel_describe(struct sim_text *text, const uint8_t *bytes,
                         size_t size, size_t max_length);

/* Delivers a posted packet to a machine with power. */
void sim_kernels_deliver(struct sim_kernels *kernels, uint32_t from,
                         uint32_t to, const uint8_t *bytes, size_t size);
/* Tells the sender's kernel that this posted packet was lost. */
void sim_kernels_lose(struct sim_kernels *kernels, const uint8_t *bytes);

/* Handles an alarm of set_alarm() whose time has come. */
void sim_kernels_fire_alarm(struct sim_kernels *kernels, uint64_t alarm);

/* Ends the oldest sync that was begun, with or without an error. */
void sim_kernel_end_sync(struct sim_kernel *kernel, bool has_failed);

#endif
