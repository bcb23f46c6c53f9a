/* The file descriptors of the program under test. A description is what the
 * duplicates of a descriptor share, as in POSIX, and its operations never block
 * for another thread or node. "The kernel" is raftsim's simulated one. A long
 * result is that of a system call: negative for an error. */
#ifndef NATIVE_DESCRIPTORS_H
#define NATIVE_DESCRIPTORS_H

#include "tools/nodes/native/linux/bytes.h"
#include "tools/nodes/native/linux/syscalls.h"

struct description;

/* Any of these operations may be NULL. */
struct description_type {
    /* These two return -EAGAIN where the caller would have to wait. */
    long (*read)(struct description *description, void *data, size_t size);
    long (*write)(struct description *description, const void *data,
                  size_t size);
    /* Returns the events of poll(). A type without this operation is a file,
     * which is always ready. */
    unsigned (*events)(const struct description *description);
    /* Returns the bytes that can be read, for FIONREAD. */
    long (*unread)(const struct description *description);
    void (*close)(struct description *description);
    bool is_socket; /* Its descriptions are each a struct socket. */
};

/* A type that needs more fields has this struct as its first field. */
struct description {
    const struct description_type *type;
    int flags;        /* Flags as F_GETFL returns them. */
    int n_references; /* Descriptors and other users that keep it open. */
    /* The descriptor behind it, which the program never sees: the kernel's, or
     * the host's for a file that is read from the host, or -1 for neither. */
    int number;
    bool closes_quietly; /* Closing that causes no event on this machine. */
    unsigned events;     /* Events of poll() that the kernel reported last. */
    uint64_t edges;      /* Count of new events; EPOLLET fires if it grows. */
    uint64_t read_timeout_ns, write_timeout_ns; /* 0 means no timeout. */
};

/* Allocates `size` bytes that begin with a description with one reference. */
struct description *description_new(const struct description_type *type,
                                    size_t size, int flags);

/* Attaches the kernel's descriptor `number`; the last release closes it. */
void description_bind(struct description *description, long number);

/* Drops a reference. Dropping the last closes and frees the description. */
void description_release(struct description *description);

/* Returns the poll() events that hold now. */
unsigned description_events(const struct description *description);

/* Counts a new event for EPOLLET, and wakes the waiting threads. */
void description_notify(struct description *description);

/* Waits for one of these poll() events, an error or a hangup. Returns false if
 * the monotonic clock reaches `until_ns` first, or if a signal is due. */
bool description_wait(const struct description *description, unsigned events,
                      uint64_t until_ns);

/* Returns attempt(description, argument). After -EAGAIN, waits for `event`
 * (POLLIN or POLLOUT) and tries again, unless non-blocking or timed out. */
long description_retry(struct description *description, unsigned event,
                       long (*attempt)(struct description *description,
                                       void *argument),
                       void *argument);

/* These two work as read() and write() do. */
long description_read(struct description *description, void *data, size_t size);
long description_write(struct description *description, const void *data,
                       size_t size);

/* Takes over a reference, and returns the lowest free descriptor. It uses only
 * O_CLOEXEC of `flags`. */
long descriptors_add(struct description *description, int flags);

/* Returns NULL if the descriptor is not open. */
struct description *descriptors_get(int descriptor);

long descriptors_close(int descriptor);

/* Closes each descriptor that has FD_CLOEXEC. */
void descriptors_close_on_exec(void);

/* Stores the poll() events that the kernel reports for its `number`. */
void descriptors_take_events(int number, unsigned events);

/* Removes a description from all sets of epoll. (polling.c) */
void polling_forget(const struct description *description);

/* Increments `edges` of each epoll that watches it, if nested in another. */
void polling_pass_on_edge(const struct description *description);

/* Fires each due timerfd. Returns the next expiry (monotonic ns) or NEVER. */
uint64_t counters_run(void);

#endif
