#include "tools/nodes/native/linux/descriptors.h"

#include <assert.h>
#include <fcntl.h>
#include <limits.h>
#include <poll.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/uio.h>

#include "sim/base/memory.h"
#include "tools/nodes/native/linux/files.h"
#include "tools/nodes/native/linux/foresight.h"
#include "tools/nodes/native/linux/kernel.h"
#include "tools/nodes/native/linux/process.h"
#include "tools/nodes/native/linux/threads.h"

#define SETTABLE_FLAGS (O_NONBLOCK | O_APPEND | O_DIRECT)

/* A slot stands for one of the kernel's descriptors. Its first events come
 * before a description adopts it. */
struct kernel_slot {
    struct description *description;
    unsigned events;
};

static struct {
    struct description *open[PROCESS_MAX_DESCRIPTORS];
    bool closes_on_exec[PROCESS_MAX_DESCRIPTORS];
    struct kernel_slot *slots;
    size_t n_slots, capacity;
} table;

/* --- descriptions --------------------------------------------------------- */

struct description *description_new(const struct description_type *type,
                                    size_t size, int flags)
{
    assert(size >= sizeof(struct description));
    struct description *description = sim_calloc(1, size);
    description->type = type;
    description->flags = flags & (O_ACCMODE | O_SYNC | O_PATH | SETTABLE_FLAGS);
    description->n_references = 1;
    description->number = -1;
    return description;
}

static struct kernel_slot *slot_at(size_t number)
{
    table.slots =
        sim_grow(table.slots, &table.capacity, number + 1, sizeof *table.slots);
    while (table.n_slots <= number) {
        table.slots[table.n_slots++] =
            (struct kernel_slot){.description = NULL};
    }
    return &table.slots[number];
}

void description_bind(struct description *description, long number)
{
    assert(number >= 0);
    assert(description->number == -1);
    struct kernel_slot *slot = slot_at((size_t)number);
    assert(slot->description == NULL);
    slot->description = description;
    description->number = (int)number;
    description->events = slot->events;
}

void description_release(struct description *description)
{
    assert(description->n_references > 0);
    if (--description->n_references > 0) {
        return;
    }
    polling_forget(description);
    if (description->type->close != NULL) {
        description->type->close(description);
    }
    if (description->number >= 0) {
        *slot_at((size_t)description->number) = (struct kernel_slot){NULL, 0};
        foresight_forget(description->number);
        if (description->closes_quietly && kernel_may_post(0)) {
            kernel_post("close", "i", description->number);
        } else {
            kernel_call("close", "i", description->number);
        }
    }
    free(description);
}

unsigned description_events(const struct description *description)
{
    return description->type->events != NULL
               ? description->type->events(description)
               : POLLIN | POLLOUT;
}

void description_notify(struct description *description)
{
    description->edges++;
    polling_pass_on_edge(description);
    threads_wake(WAITS_FOR_EVENT);
}

/* The same events again mean that more has arrived. */
void descriptors_take_events(int number, unsigned events)
{
    assert(number >= 0);
    struct kernel_slot *slot = slot_at((size_t)number);
    bool is_new = events == slot->events || (events & ~slot->events) != 0;
    slot->events = events;
    if (slot->description != NULL) {
        slot->description->events = events;
        if (is_new) {
            description_notify(slot->description);
        }
    }
}

bool description_wait(const struct description *description, unsigned events,
                      uint64_t until_ns)
{
    events |= POLLERR | POLLHUP;
    while ((description_events(description) & events) == 0) {
        if (!threads_wait(WAITS_FOR_EVENT, until_ns)) {
            return (description_events(description) & events) != 0;
        }
    }
    return true;
}

/* As on Linux, a call that blocks keeps its description open. */
long description_retry(struct description *description, unsigned event,
                       long (*attempt)(struct description *description,
                                       void *argument),
                       void *argument)
{
    assert(event == POLLIN || event == POLLOUT);
    uint64_t timeout_ns = event == POLLIN ? description->read_timeout_ns
                                          : description->write_timeout_ns;
    uint64_t until_ns = timeout_ns > 0 ? machine.now_ns + timeout_ns : NEVER;
    description->n_references++;
    long result = attempt(description, argument);
    while (result == -EAGAIN) {
        threads_poll();
        if ((description->flags & O_NONBLOCK) != 0) {
            break;
        }
        if (!description_wait(description, event, until_ns)) {
            result = threads_signalled_or(result, until_ns == NEVER);
            break;
        }
        result = attempt(description, argument);
    }
    description_release(description);
    return result;
}

static long try_read(struct description *description, void *argument)
{
    const struct iovec *part = argument;
    return description->type->read(description, part->iov_base, part->iov_len);
}

/* Asks for another attempt until all is written, if the description blocks. */
static long try_write(struct description *description, void *argument)
{
    struct iovec *rest = argument;
    long size =
        description->type->write(description, rest->iov_base, rest->iov_len);
    if (size < 0) {
        return size;
    }
    assert((size_t)size <= rest->iov_len);
    rest->iov_base = (char *)rest->iov_base + size;
    rest->iov_len -= (size_t)size;
    return rest->iov_len > 0 && description->type->events != NULL &&
                   (description->flags & O_NONBLOCK) == 0
               ? -EAGAIN
               : 0;
}

long description_read(struct description *description, void *data, size_t size)
{
    struct iovec part = {data, sim_min(size, INT_MAX)};
    if ((description->flags & O_ACCMODE) == O_WRONLY) {
        return -EBADF;
    }
    return description->type->read == NULL
               ? -EINVAL
               : description_retry(description, POLLIN, try_read, &part);
}

long description_write(struct description *description, const void *data,
                       size_t size)
{
    struct iovec rest = {(union argument){.text = data}.pointer, size};
    if ((description->flags & O_ACCMODE) == O_RDONLY) {
        return -EBADF;
    }
    long result =
        description->type->write == NULL
            ? -EINVAL
            : description_retry(description, POLLOUT, try_write, &rest);
    return rest.iov_len < size ? (long)(size - rest.iov_len) : result;
}

/* --- the table ------------------------------------------------------------ */

struct description *descriptors_get(int descriptor)
{
    return descriptor >= 0 && descriptor < PROCESS_MAX_DESCRIPTORS
               ? table.open[descriptor]
               : NULL;
}

static long put(struct description *description, int descriptor, int flags)
{
    assert(descriptor >= 0);
    assert(descriptor < PROCESS_MAX_DESCRIPTORS);
    struct description *before = table.open[descriptor];
    table.open[descriptor] = description;
    table.closes_on_exec[descriptor] = (flags & O_CLOEXEC) != 0;
    if (before != NULL) {
        description_release(before);
    }
    return descriptor;
}

static long add_from(struct description *description, unsigned least, int flags)
{
    for (unsigned i = least; i < PROCESS_MAX_DESCRIPTORS; i++) {
        if (table.open[i] == NULL) {
            return put(description, (int)i, flags);
        }
    }
    description_release(description);
    return -EMFILE;
}

long descriptors_add(struct description *description, int flags)
{
    return add_from(description, 0, flags);
}

long descriptors_close(int descriptor)
{
    if (descriptors_get(descriptor) == NULL) {
        return -EBADF;
    }
    put(NULL, descriptor, 0);
    return 0;
}

void descriptors_close_on_exec(void)
{
    for (int i = 0; i < PROCESS_MAX_DESCRIPTORS; i++) {
        if (table.closes_on_exec[i]) {
            descriptors_close(i);
        }
    }
}

/* --- calls ---------------------------------------------------------------- */

SYSCALL(close, int descriptor)
{
    return descriptors_close(descriptor);
}

static struct description *share(int descriptor)
{
    struct description *description = descriptors_get(descriptor);
    if (description != NULL) {
        description->n_references++;
    }
    return description;
}

SYSCALL(dup, int descriptor)
{
    struct description *description = share(descriptor);
    return description == NULL ? -EBADF : descriptors_add(description, 0);
}

static long duplicate(int descriptor, int wanted, int flags)
{
    if (descriptors_get(descriptor) == NULL || wanted < 0 ||
        wanted >= PROCESS_MAX_DESCRIPTORS) {
        return -EBADF;
    }
    return put(share(descriptor), wanted, flags);
}

SYSCALL(dup3, int descriptor, int wanted, int flags)
{
    return descriptor == wanted || (flags & ~O_CLOEXEC) != 0
               ? -EINVAL
               : duplicate(descriptor, wanted, flags);
}

SYSCALL(dup2, int descriptor, int wanted)
{
    return duplicate(descriptor, wanted, 0);
}

/* No other process could hold a lock on a range. */
SYSCALL(fcntl, int descriptor, int command, size_t argument)
{
    int value = (int)argument;
    struct flock *lock = pointer_to(argument);
    struct description *description = descriptors_get(descriptor);
    if (description == NULL) {
        return -EBADF;
    }
    if ((command == F_ADD_SEALS || command == F_GET_SEALS) &&
        description->type == &real_type) {
        return result_of(fcntl(description->number, command, value));
    }
    switch (command) {
    case F_DUPFD:
    case F_DUPFD_CLOEXEC:
        if (value < 0 || value >= PROCESS_MAX_DESCRIPTORS) {
            return -EINVAL;
        }
        return add_from(share(descriptor), (unsigned)value,
                        command == F_DUPFD ? 0 : O_CLOEXEC);
    case F_GETFD:
        return table.closes_on_exec[descriptor] ? FD_CLOEXEC : 0;
    case F_SETFD:
        table.closes_on_exec[descriptor] = (value & FD_CLOEXEC) != 0;
        return 0;
    case F_GETFL:
        return description->flags;
    case F_SETFL:
        description->flags =
            (description->flags & ~SETTABLE_FLAGS) | (value & SETTABLE_FLAGS);
        return 0;
    case F_GETLK:
    case F_OFD_GETLK:
        lock->l_type = F_UNLCK;
        return 0;
    case F_SETLK:
    case F_SETLKW:
    case F_OFD_SETLK:
    case F_OFD_SETLKW:
    case F_SET_RW_HINT:
        return 0;
    default:
        /* Linux gives this for a command that it does not know. */
        return process_unsupported(
            sim_phrase("command %d of fcntl()", command).text, EINVAL);
    }
}

/* The argument is an int that need not be aligned, as in CPython. */
SYSCALL(ioctl, int descriptor, unsigned request, void *argument)
{
    struct description *description = descriptors_get(descriptor);
    int value = 0;
    if (description == NULL) {
        return -EBADF;
    }
    switch (request) {
    case FIOCLEX:
    case FIONCLEX:
        table.closes_on_exec[descriptor] = request == FIOCLEX;
        return 0;
    case FIONBIO:
        memcpy(&value, argument, sizeof value);
        description->flags =
            (description->flags & ~O_NONBLOCK) | (value != 0 ? O_NONBLOCK : 0);
        return 0;
    case FIONREAD:
        value = description->type->unread != NULL
                    ? (int)description->type->unread(description)
                    : 0;
        memcpy(argument, &value, sizeof value);
        return value < 0 ? value : 0;
    case TCGETS:
    case 0x802c542a: /* TCGETS2, which the C library does not declare */
    case TIOCGWINSZ:
    case TIOCGPGRP:
        return -ENOTTY;
    default:
        kit_refuse("the request %#x of ioctl()", request);
    }
}
