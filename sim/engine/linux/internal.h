/* Internal interface of the simulated Linux kernels (kernel.h):
 *
 *   calls.def      the list of calls
 *   calls.c        how a call is found and made
 *   kernel.c       machines, with their incarnations and steps
 *   descriptors.c  descriptors and their pending events
 *   paths.c        the calls that follow a path (file_system.h)
 *   files.c        the data of open files, and the disk
 *   sockets.c      opening, connecting and closing sockets and pipes
 *   transfer.c     their data and events
 *   packets.c      what happens between the two ends of a stream; datagrams
 *
 * Calls in quotes are those of calls.def. A call gives (outputs) values besides
 * its result. `world` is the simulation. */
#ifndef SIM_KERNEL_INTERNAL_H
#define SIM_KERNEL_INTERNAL_H

#include <assert.h>

#include "sim/engine/linux/file_system.h"
#include "sim/engine/linux/foresight.h"

/* These are Linux's numbers, which the host system need not have. */
enum linux_error {
    LINUX_EPERM = 1,
    LINUX_ENOENT = 2,
    LINUX_EIO = 5,
    LINUX_ENXIO = 6,
    LINUX_EBADF = 9,
    LINUX_EAGAIN = 11,
    LINUX_EBUSY = 16,
    LINUX_EEXIST = 17,
    LINUX_ENOTDIR = 20,
    LINUX_EISDIR = 21,
    LINUX_EINVAL = 22,
    LINUX_EFBIG = 27,
    LINUX_ENOSPC = 28,
    LINUX_ESPIPE = 29,
    LINUX_EPIPE = 32,
    LINUX_ENAMETOOLONG = 36,
    LINUX_ENOTEMPTY = 39,
    LINUX_ENOTSOCK = 88,
    LINUX_EDESTADDRREQ = 89,
    LINUX_EMSGSIZE = 90,
    LINUX_ENOPROTOOPT = 92,
    LINUX_ESOCKTNOSUPPORT = 94,
    LINUX_EOPNOTSUPP = 95,
    LINUX_EADDRINUSE = 98,
    LINUX_ECONNABORTED = 103,
    LINUX_ECONNRESET = 104,
    LINUX_EISCONN = 106,
    LINUX_ENOTCONN = 107,
    LINUX_ETIMEDOUT = 110,
    LINUX_ECONNREFUSED = 111,
    LINUX_EALREADY = 114,
    LINUX_EINPROGRESS = 115,
};

enum linux_open_flag {
    LINUX_O_RDONLY = 0,
    LINUX_O_WRONLY = 1,
    LINUX_O_ACCMODE = 3,
    LINUX_O_CREAT = 0100,
    LINUX_O_EXCL = 0200,
    LINUX_O_TRUNC = 01000,
    LINUX_O_APPEND = 02000,
    LINUX_O_DSYNC = 010000,
    LINUX_O_DIRECTORY = 0200000,
};

#define BLOCK_SIZE 4096u /* Bytes in a block of the disk. */

/* An enum linux_option is setsockopt()'s level times this, plus optname. */
#define OPTION_LEVEL 1000

enum linux_option {
    LINUX_SO_REUSEADDR = 1002,
    LINUX_SO_TYPE = 1003,
    LINUX_SO_ERROR = 1004,
    LINUX_SO_SNDBUF = 1007,
    LINUX_SO_RCVBUF = 1008,
    LINUX_SO_KEEPALIVE = 1009,
    LINUX_SO_LINGER = 1013,
    LINUX_SO_REUSEPORT = 1015,
    LINUX_SO_ACCEPTCONN = 1030,
    LINUX_TCP_NODELAY = 6001,
    LINUX_TCP_KEEPIDLE = 6004,
    LINUX_TCP_KEEPINTVL = 6005,
    LINUX_TCP_KEEPCNT = 6006,
    LINUX_TCP_USER_TIMEOUT = 6018,
};

/* --- streams -------------------------------------------------------------- */

enum end_state {
    END_UNREACHED,  /* The request to connect has not reached a listener. */
    END_CONNECTING, /* Waits for the listener's reply. */
    END_ACCEPTING,  /* Has replied, and waits for the first packet. */
    END_OPEN,
    END_GONE, /* Was reset, has timed out, or has lost its power. */
};

/* One end of a TCP connection, socket pair or pipe. It holds what it writes. */
struct stream_end {
    struct stream_end *peer;
    /* The connecting end has an even number, and its peer the next. */
    uint32_t number;
    uint32_t node, port;
    uint32_t incarnation; /* Its machine's count of starts at its creation. */
    enum end_state state;
    struct open_file *file; /* NULL once the socket is closed. */
    bool is_local;          /* Part of a pair or a pipe, without a port. */

    uint64_t first; /* Offset of bytes[0] in the stream that it writes. */
    uint64_t read, arrived; /* Bytes that the peer has read, and received. */
    uint64_t sent, written; /* Bytes that this end has sent, and written. */
    uint8_t *bytes;
    size_t capacity;
    bool is_shut;         /* Writes no more. */
    bool has_ended;       /* The peer has received its end of file. */
    bool is_full;         /* Filled its buffer; waits for the peer to read. */
    bool lingers;         /* Was closed before its peer (TIME_WAIT). */
    uint64_t posted;      /* Bytes sent at least once; `sent` can fall back. */
    uint32_t last_posted; /* The id of its last packet with new data. */

    bool is_abandoned;   /* Ended by a crash; undelivered data is lost. */
    bool has_packet_due; /* It sends in the next packets__flush(). */
    bool awaits_retry;   /* An alarm for a retransmission is set. */
    /* Retransmissions and keep-alives since the peer was last reached. */
    uint32_t n_retries, n_probes;
    uint64_t lost_since_us; /* When its packets began to be lost. */
    uint64_t heard_us;      /* When it last heard from the peer. */
    uint64_t closed_us;     /* When its socket was closed. */
    uint64_t keepalive_us;  /* Time of its next alarm for a keep-alive. */
};

struct datagram {
    struct datagram *next;
    uint32_t node, port; /* The sender; if outgoing, `node` is the target. */
    size_t size;
    uint8_t bytes[];
};

/* --- descriptors ---------------------------------------------------------- */

enum open_kind {
    OPEN_INODE,  /* A file or folder. */
    OPEN_NULL,   /* /dev/null */
    OPEN_RANDOM, /* /dev/urandom */
    OPEN_STREAM, /* This kind and those after it have events. */
    OPEN_DATAGRAMS,
    OPEN_PIPE,
};

struct socket_option {
    int64_t name, value;
};

/* One or more descriptors refer to an open file. */
struct open_file {
    enum open_kind kind;
    struct sim_kernel *kernel;
    uint32_t n_descriptors;
    int64_t descriptor; /* First descriptor that referred to it. */
    int64_t flags;      /* Flags of open(). */

    struct sim_inode *inode;
    size_t offset;
    int64_t lock;       /* LOCK_SH or LOCK_EX from flock(), or 0. */
    int64_t sync_error; /* Earlier failure that its next sync reports. */

    uint32_t port; /* 0 until the socket has one. */
    bool is_bound; /* bind() or a listener has given it the port. */
    /* The peer of a connected socket for datagrams. */
    uint32_t peer_node, peer_port;
    struct open_file *pair_peer; /* Other socket of a pair for datagrams. */
    struct stream_end *end;      /* Its end of a stream or pipe, or NULL. */
    uint32_t dialed_node, dialed_port; /* Target of its last connect(). */
    bool is_connect_pending; /* connect() has not reported the outcome. */
    bool reads_nothing, writes_nothing; /* From shutdown() or pipe(). */
    int64_t error;                      /* Error that the next call reports. */
    bool listens;
    size_t backlog;             /* The limit that listen() set for `waiting`. */
    struct open_file **waiting; /* Connections that are not accepted yet. */
    size_t n_waiting, waiting_capacity;
    struct datagram *datagrams, *last_datagram; /* Received, but unread. */
    size_t n_queued_bytes; /* Their size, with an overhead for each. */
    struct socket_option *options;
    size_t n_options, options_capacity;
    int64_t events; /* Events of poll() as they were last seen. */
};

/* An fsync() or sync() whose result the process has not taken yet. */
struct kernel_sync {
    int64_t ticket; /* The number by which the process knows it. */
    int64_t result; /* The call's return value, or a negated error. */
    struct sim_inode *inode;
    struct open_file *file; /* NULL after close(), and for sync(). */
    uint64_t sequence;      /* It covers the changes below this number. */
};

struct kernel_numbers { /* A growing array. */
    int64_t *items;
    size_t count, capacity;
};

struct sim_kernel {
    struct sim_kernels *all;
    uint32_t node;
    uint32_t incarnation; /* Count of the process's starts. */
    bool has_power, is_starting, is_in_step; /* Starting: in its first step. */
    uint64_t n_disk_errors; /* Calls that the disk failed since the start. */
    bool defers_sends;      /* The call "hold" keeps packets from leaving. */
    struct sim_prng prng;   /* For /dev/urandom and short reads of streams. */
    uint64_t salt;          /* Seed for the order of a folder's names. */
    uint64_t day_offset_us; /* Time of day minus the program's clock. */
    uint64_t skipped_us; /* Time added to the day by "skip" since the start. */
    uint64_t call_us;    /* Time of day of the current call. */
    int64_t moved_us;    /* Further shift of the time of day by faults. */

    struct open_file **files; /* Open files, by descriptor. */
    size_t n_files, files_capacity;
    size_t first_free;     /* No descriptor below it is free. */
    uint32_t segment_size; /* TCP's MSS from "segment"; 0 means 1448. */
    uint32_t n_ports;      /* Count of ephemeral ports tried so far. */

    struct sim_fs *fs;
    char *damage_read;         /* Text on the first corrupt read, or NULL. */
    struct kernel_sync *syncs; /* The first `n_done` have ended. */
    size_t n_syncs, n_done, syncs_capacity;
    int64_t last_ticket;  /* The ticket of the latest sync. */
    int64_t last_written; /* The descriptor of the file last written. */

    struct kernel_numbers ready;    /* Descriptors with pending events. */
    struct kernel_numbers due_ends; /* Numbers of ends with a packet due. */
    size_t n_deferred; /* How many of `due_ends` wait for the step's end. */
    struct datagram *outgoing, *last_outgoing; /* Sent at the step's end. */
    uint32_t step;    /* Count of steps, across incarnations. */
    uint64_t step_us; /* Virtual time of the latest step. */
    struct kernel_numbers undone_steps; /* The steps that crashes undid. */

    struct sim_call_value *values; /* Values that the current call gives. */
    size_t n_values, values_capacity;
};

struct sim_kernels {
    struct sim_kernel_world world;
    bool is_alone; /* No `world`: packets vanish, and syncs take no time. */
    uint32_t n;    /* Number of machines. */
    struct sim_kernel *of;    /* Kernels by node, from 1 to n. */
    struct stream_end **ends; /* Each stream's two ends are one allocation. */
    size_t n_ends, ends_capacity;
    uint8_t *buffer; /* Data that the current call gives. */
    size_t buffer_capacity;
    /* The path of the first folder that was not synced at a power failure. */
    struct sim_text unsynced_folder;
};

/* Every call has this C type. sim_kernel_call() has checked a descriptor
 * that is its first argument. */
typedef int64_t kernel_call(struct sim_kernel *kernel,
                            const struct sim_call_value *arguments);

#define CALL(name, arguments, types, function, help) kernel_call function;
#include "sim/engine/linux/calls.def"
#undef CALL

/* --- kernel.c, calls.c and descriptors.c ---------------------------------- */

void kernel__add_number(struct kernel_numbers *numbers, int64_t number);
uint64_t kernel__now_us(const struct sim_kernels *all); /* Virtual time. */

/* Returns whether the machine is a client's, and not a node of the cluster. */
static inline bool kernel__is_client(const struct sim_kernels *all,
                                     uint32_t node)
{
    return node > all->n - all->world.n_clients;
}

/* Returns the shared buffer for a call's data, with room for `size` bytes. */
uint8_t *kernel__buffer(struct sim_kernels *all, size_t size);

/* Returns what the descriptor refers to, or NULL. */
struct open_file *kernel__file(const struct sim_kernel *kernel,
                               int64_t descriptor);

/* Returns what the first argument of a call refers to, which is open. */
static inline struct open_file *
kernel__file_of(const struct sim_kernel *kernel,
                const struct sim_call_value *arguments)
{
    struct open_file *file = kernel__file(kernel, arguments[0].number);
    assert(file != NULL);
    return file;
}

/* Returns an open file without a descriptor. */
struct open_file *kernel__new_file(struct sim_kernel *kernel,
                                   enum open_kind kind);

/* Closes and frees an open file that has no descriptor. */
void kernel__free_file(struct open_file *file);

/* Returns a new descriptor for the file. */
int64_t kernel__add_descriptor(struct open_file *file);

void kernel__close_descriptor(struct sim_kernel *kernel, size_t descriptor);

/* Queues a poll() event for the file, which may be NULL, if its events have
 * changed or if `is_new` says that more data has arrived. */
void kernel__update_events(struct open_file *file, bool is_new);

/* Replaces control characters and invalid UTF-8 in the text. */
void kernel__make_printable(char *text);

/* Makes the text printable, passes it to the world's report(), and frees it. */
void kernel__report(const struct sim_kernel *kernel, char *text);

/* These two add a value to the result of the current call. */
void kernel__give_number(struct sim_kernel *kernel, int64_t number);
void kernel__give_bytes(struct sim_kernel *kernel, const void *bytes,
                        size_t size);

/* --- paths.c and files.c -------------------------------------------------- */

/* Gives the kernel a new file system with the folders that always exist. */
void files__format(struct sim_kernel *kernel);

/* Returns whether a fault has filled the node's disk. */
bool files__is_full(const struct sim_kernel *kernel);

/* Returns -ENOSPC if the disk is full, or else -EIO. Reports an incarnation's
 * first failure, with `what`, such as "the fsync of", before the path. */
int64_t files__fail(struct sim_kernel *kernel, const char *what,
                    const struct sim_inode *inode);

bool files__can_write(const struct open_file *file);

void files__resize(struct sim_kernel *kernel, struct sim_inode *inode,
                   size_t size);
/* All reads and writes return a size or a negated error number. */
int64_t files__read(struct open_file *file, int64_t size);
int64_t files__write(struct open_file *file, const struct sim_call_value *data);

/* --- sockets.c and transfer.c --------------------------------------------- */

int64_t sockets__read(struct open_file *file, int64_t size, bool peeks);
/* `node` and `port` are a datagram's target; pass 0 for the connected peer. */
int64_t sockets__write(struct open_file *file,
                       const struct sim_call_value *data, uint32_t node,
                       uint32_t port);
/* Returns the socket's or pipe's current poll() events. */
int64_t sockets__events(const struct open_file *file);
/* Returns the value of an enum linux_option; its default if `file` is NULL. */
int64_t sockets__option(const struct open_file *file, int64_t name);
/* Returns how many bytes have arrived at this end and are not read yet. */
size_t sockets__unread_of(const struct stream_end *end);
/* Removes the oldest datagram from the socket's queue. */
void sockets__drop_datagram(struct open_file *file);
void sockets__close(struct open_file *file);

/* Returns the socket's pending error, and clears it. */
int64_t sockets__take_error(struct open_file *file);

/* Gives the socket a free port if it has none. */
void sockets__take_port(struct open_file *file);

/* Returns `number` if it is the number of a node, or else 0. */
uint32_t sockets__node_of(const struct sim_kernel *kernel, int64_t number);

/* Returns whether at least half of the end's buffer is free. */
bool sockets__has_room(const struct stream_end *end);

/* Returns the listener at `port`, for which the sender is ignored, or the
 * datagram socket there that accepts this sender; NULL if there is none. */
struct open_file *sockets__at_port(const struct sim_kernel *kernel,
                                   enum open_kind kind, uint32_t port,
                                   uint32_t from_node, uint32_t from_port);

/* Adds an established connection to the listener's queue for accept(). */
void sockets__queue(struct open_file *listener, struct stream_end *end);

/* Adds a datagram to the socket's queue, or drops it if that is full. */
void sockets__take_datagram(struct open_file *file, uint32_t node,
                            uint32_t port, const uint8_t *bytes, size_t size);

/* --- packets.c ------------------------------------------------------------ */

/* Returns the connecting end of a new stream. */
struct stream_end *packets__new_stream(struct sim_kernel *kernel, uint32_t port,
                                       uint32_t peer_node, uint32_t peer_port);

/* Marks the end to send a packet in the next packets__flush(). */
void packets__schedule(struct sim_kernel *kernel, struct stream_end *end);

/* Ends a connection at this end, and informs the peer. */
void packets__reset(struct sim_kernel *kernel, struct stream_end *end);

/* Ends all connections of a crashed machine, and loses their undelivered data.
 * The peers get a reset, unless `is_silent`, as after a power failure. */
void packets__abandon(struct sim_kernel *kernel, bool is_silent);

/* Starts the end's keep-alives, if its socket wants them. */
void packets__keep_alive(struct sim_kernel *kernel, struct stream_end *end);

void packets__send_datagram(struct open_file *file, uint32_t node,
                            uint32_t port, const struct sim_call_value *data);

/* Sends the packets that are due. Within a step, only those that stay on the
 * machine are sent. Returns whether one has left the machine. */
bool packets__flush(struct sim_kernel *kernel, bool is_within_step);

/* Forgets the datagrams of the current step. */
void packets__drop_outgoing(struct sim_kernel *kernel);

#endif
