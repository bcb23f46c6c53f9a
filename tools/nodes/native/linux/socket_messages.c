/* Simulates the system calls that read from and write to sockets and pipes. The
 * data is in the "kernel", which is raftsim's simulated one, not Linux. */
#include <assert.h>
#include <limits.h>
#include <poll.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "tools/nodes/native/linux/buffers.h"
#include "tools/nodes/native/linux/foresight.h"
#include "tools/nodes/native/linux/kernel.h"
#include "tools/nodes/native/linux/signals.h"
#include "tools/nodes/native/linux/sockets_internal.h"
#include "tools/nodes/native/linux/threads.h"

#define MAX_DATAGRAM_BYTES (1L << 20) /* room to receive any datagram */
#define SUPPORTED_MSG_FLAGS                                                    \
    (MSG_PEEK | MSG_DONTWAIT | MSG_WAITALL | MSG_NOSIGNAL | MSG_MORE |         \
     MSG_CMSG_CLOEXEC | MSG_CONFIRM | MSG_EOR | MSG_TRUNC)

/* A transfer is one read or write, which may take several attempts. */
struct transfer {
    char *data;
    size_t size, done; /* Bytes of `data`, and those moved so far. */
    int flags;         /* MSG_ flags of the call. */
    bool drops;        /* What is read is not stored. */
    size_t n_lost;     /* Bytes of a datagram that did not fit. */
    uint32_t node;     /* Sender or receiver of a datagram. */
    uint16_t port;     /* That node's port; 0 sends to the connected peer. */
};

/* --- data ----------------------------------------------------------------- */

/* Reads up to `room` bytes, or a whole datagram. Returns 0 or -errno. */
static long read_from_kernel(const struct socket *socket, long room, int flags,
                             struct arrival *arrival)
{
    int number = socket->base.number;
    room = socket->type == SOCK_DGRAM ? MAX_DATAGRAM_BYTES : room;
    if ((flags & MSG_PEEK) == 0 &&
        foresight_read(number, (size_t)room, arrival)) {
        descriptors_take_events(number,
                                socket->base.events & ~(unsigned)POLLIN);
        arrival->node =
            socket->type == SOCK_DGRAM ? arrival->node : socket->peer;
        return 0;
    }
    long result = socket->type == 0 ? kernel_call("read", "in", number, room)
                                    : kernel_call("recv", "ini", number, room,
                                                  flags & MSG_PEEK);
    if (result < 0) {
        return result;
    }
    arrival->data = kernel_next_data(&arrival->size);
    assert(arrival->size == (size_t)result);
    arrival->node = (uint32_t)kernel_next_int();
    arrival->port = (uint16_t)kernel_next_int();
    return 0;
}

static long try_receive(struct description *base, void *argument)
{
    const struct socket *socket = (struct socket *)base;
    struct transfer *transfer = argument;
    assert(transfer->done <= transfer->size);
    long room = (long)sim_min(transfer->size - transfer->done, INT_MAX);
    struct arrival arrival;
    if ((base->events & (POLLIN | POLLERR | POLLHUP)) == 0 && room > 0 &&
        !socket->listens) {
        return -EAGAIN;
    }
    if (transfer->data == NULL && !transfer->drops && room > 0 &&
        kernel_call("unread", "i", base->number) > 0) {
        return -EFAULT;
    }
    long error = read_from_kernel(socket, room, transfer->flags, &arrival);
    if (error != 0) {
        return error;
    }
    size_t size = sim_min(arrival.size, (size_t)room);
    transfer->n_lost = arrival.size - size;
    if (size > 0 && !transfer->drops) {
        assert(transfer->data != NULL);
        memcpy(transfer->data + transfer->done, arrival.data, size);
    }
    transfer->done += size;
    transfer->node = arrival.node;
    transfer->port = arrival.port;
    if (is_remote(transfer->node) && size > 0) {
        traffic.has_reached_peer = traffic.has_received = true;
        threads_offer_pause();
    }
    return (transfer->flags & (MSG_WAITALL | MSG_PEEK)) == MSG_WAITALL &&
                   socket->type == SOCK_STREAM && size > 0 &&
                   size < (size_t)room
               ? -EAGAIN
               : 0;
}

/* Returns the bytes written, or -errno. `to` is the receiving node, or 0. */
static long write_to_kernel(const struct socket *socket,
                            const struct transfer *transfer, uint32_t to)
{
    int number = socket->base.number;
    const char *data = transfer->data + transfer->done;
    size_t size = transfer->size - transfer->done;
    bool leaves = to != 0 && to != machine.node;
    if (socket->type != SOCK_DGRAM) {
        return leaves ? foresight_write_stream(number, data, size)
                      : kernel_call("write", "ib", number, data, size);
    }
    return leaves ? foresight_send(number, data, size, transfer->node,
                                   transfer->port)
                  : kernel_call("send", "ibii", number, data, size,
                                (int)transfer->node, (int)transfer->port);
}

static long try_send(struct description *base, void *argument)
{
    const struct socket *socket = (struct socket *)base;
    struct transfer *transfer = argument;
    size_t size = transfer->size - transfer->done;
    uint32_t to = transfer->port != 0 ? transfer->node : socket->peer;
    long result = write_to_kernel(socket, transfer, to);
    if (result == -EPIPE && socket->type != SOCK_DGRAM && !socket->is_of_kit &&
        (transfer->flags & MSG_NOSIGNAL) == 0 && transfer->done == 0) {
        signals_raise(SIGPIPE, SI_USER);
    }
    if (result < 0) {
        return result;
    }
    assert((size_t)result <= size);
    transfer->done += (size_t)result;
    if (is_remote(to) && !socket->is_of_kit) {
        traffic.is_active = true;
        sim_set_add(&traffic.sent_to, to);
        hooks.note_io("send", to, "");
    }
    return (size_t)result < size ? -EAGAIN : 0;
}

static long bytes_or_error(const struct transfer *transfer, long error)
{
    return transfer->done > 0 ? (long)transfer->done : error;
}

static long read_socket(struct description *base, void *data, size_t size)
{
    struct transfer transfer = {.data = data, .size = size};
    long error = try_receive(base, &transfer);
    return bytes_or_error(&transfer, error);
}

static long write_socket(struct description *base, const void *data,
                         size_t size)
{
    struct transfer transfer = {.data = (union argument){.text = data}.pointer,
                                .size = size};
    long error = try_send(base, &transfer);
    return bytes_or_error(&transfer, error);
}

static unsigned events_of_socket(const struct description *base)
{
    return base->events;
}

static long count_unread_bytes(const struct description *base)
{
    return kernel_call("unread", "i", base->number);
}

const struct description_type socket_type = {.read = read_socket,
                                             .write = write_socket,
                                             .events = events_of_socket,
                                             .unread = count_unread_bytes,
                                             .is_socket = true};

bool sockets_may_reach_peer(int descriptor)
{
    const struct description *base = descriptors_get(descriptor);
    const struct socket *socket = (const struct socket *)base;
    return base != NULL && base->type == &socket_type &&
           (socket->type == SOCK_DGRAM || is_remote(socket->peer));
}

/* --- messages ------------------------------------------------------------- */

/* Receives if `event` is POLLIN, or else sends; returns bytes or -errno. */
static long run_transfer(struct socket *socket, unsigned event,
                         struct transfer *transfer)
{
    struct description *base = &socket->base;
    long (*attempt)(struct description *, void *) =
        event == POLLIN ? try_receive : try_send;
    if (event == POLLIN && (transfer->flags & MSG_ERRQUEUE) != 0) {
        return -EAGAIN; /* That queue is always empty. */
    }
    if ((transfer->flags & ~SUPPORTED_MSG_FLAGS) != 0) {
        kit_refuse("the flags %#x of a message", (unsigned)transfer->flags);
    }
    /* With MSG_TRUNC, a stream's data is dropped, so it needs no buffer. */
    transfer->drops = event == POLLIN && (transfer->flags & MSG_TRUNC) != 0 &&
                      socket->type == SOCK_STREAM &&
                      socket->family != AF_UNIX && transfer->data == NULL;
    /* Linux faults only when it copies, so NULL can ask for a stream's end. */
    bool may_copy_nothing =
        event == POLLIN && transfer->data == NULL && base->type == &socket_type;
    if (!may_copy_nothing && !buffer_is_valid(transfer->data, transfer->size)) {
        return -EFAULT;
    }
    if (base->type != &socket_type) {
        return event == POLLIN
                   ? description_read(base, transfer->data, transfer->size)
                   : description_write(base, transfer->data, transfer->size);
    }
    long error = 0;
    if ((transfer->flags & MSG_DONTWAIT) != 0) {
        threads_poll();
        base->n_references++;
        error = attempt(base, transfer);
        description_release(base);
    } else {
        error = description_retry(base, event, attempt, transfer);
    }
    return bytes_or_error(transfer, error);
}

/* Does recvfrom(). `transfer->n_lost` then shows if a datagram was cut. */
static long receive(int descriptor, struct transfer *transfer, void *address,
                    int *address_size)
{
    long result = 0;
    struct socket *socket = socket_at(descriptor, &result);
    if (socket == NULL) {
        return result;
    }
    const struct socket before = *socket; /* Another thread may close it. */
    result = run_transfer(socket, POLLIN, transfer);
    long error = result < 0 ? result : socket_check_room(address, address_size);
    if (error != 0) {
        return error;
    }
    if (before.type == SOCK_DGRAM) {
        socket_write_address(&before,
                             socket_address_of(transfer->node, transfer->port),
                             address, address_size);
    } else if (address != NULL) {
        *address_size = 0;
    }
    return result +
           ((transfer->flags & MSG_TRUNC) != 0 ? (long)transfer->n_lost : 0);
}

SYSCALL(recvfrom, int descriptor, void *data, size_t room, int flags,
        void *address, int *address_size)
{
    struct transfer transfer = {
        .data = data, .size = sim_min(room, INT_MAX), .flags = flags};
    return receive(descriptor, &transfer, address, address_size);
}

SYSCALL(sendto, int descriptor, void *data, size_t size, int flags,
        const void *address, int address_size)
{
    struct transfer transfer = {.data = data, .size = size, .flags = flags};
    struct address to = {0, 0};
    long error = 0;
    struct socket *socket = socket_at(descriptor, &error);
    if (socket == NULL) {
        return error;
    }
    if (socket->type == SOCK_DGRAM && address != NULL) {
        error = socket_read_address(socket, address, address_size, &to);
        transfer.node = error == 0 ? socket_route(to) : 0;
        transfer.port = to.port;
    }
    return error != 0 ? error : run_transfer(socket, POLLOUT, &transfer);
}

static long validate_msghdr(const struct msghdr *message)
{
    if (message == NULL) {
        return -EFAULT;
    }
    return message->msg_iovlen > IOV_MAX
               ? -EMSGSIZE
               : vector_check(message->msg_iov, message->msg_iovlen);
}

SYSCALL(recvmsg, int descriptor, struct msghdr *message, int flags)
{
    long error = validate_msghdr(message);
    if (error != 0) {
        return error;
    }
    size_t room = vector_size(message->msg_iov, message->msg_iovlen);
    struct transfer transfer = {
        .data = sim_realloc(NULL, room + 1, 1), .size = room, .flags = flags};
    long size = receive(descriptor, &transfer, message->msg_name,
                        (int *)&message->msg_namelen);
    vector_scatter(message->msg_iov, transfer.data,
                   size > 0 ? sim_min((size_t)size, room) : 0);
    message->msg_flags = transfer.n_lost > 0 ? MSG_TRUNC : 0;
    message->msg_controllen = 0;
    free(transfer.data);
    return size;
}

SYSCALL(sendmsg, int descriptor, const struct msghdr *message, int flags)
{
    struct sim_text all = {0};
    long error = validate_msghdr(message);
    if (error != 0) {
        return error;
    }
    if (message->msg_controllen > 0) {
        kit_refuse("a message with control data");
    }
    vector_gather(message->msg_iov, message->msg_iovlen, &all);
    /* This call ignores an empty address, and cuts a long one. */
    long size = call_sendto(
        descriptor, all.bytes, all.size, flags,
        message->msg_namelen > 0 ? message->msg_name : NULL,
        (int)sim_min(message->msg_namelen, sizeof(struct sockaddr_storage)));
    bytes_free(&all);
    return size;
}

/* Returns the result of recvmmsg() or sendmmsg() after the first message. They
 * handle only that one, as Linux may. */
static long count_first(struct mmsghdr *first, long size)
{
    first->msg_len = size > 0 ? (unsigned)size : 0;
    return size < 0 ? size : 1;
}

SYSCALL(recvmmsg, int descriptor, struct mmsghdr *messages, unsigned count,
        int flags)
{
    return count == 0 ? 0
                      : count_first(messages,
                                    call_recvmsg(descriptor, &messages->msg_hdr,
                                                 flags & ~MSG_WAITFORONE));
}

SYSCALL(sendmmsg, int descriptor, struct mmsghdr *messages, unsigned count,
        int flags)
{
    return count == 0
               ? 0
               : count_first(messages, call_sendmsg(descriptor,
                                                    &messages->msg_hdr, flags));
}
