/* Handles the calls that open, name and connect sockets and pipes. */
#include <fcntl.h>
#include <netinet/in.h>
#include <poll.h>
#include <stddef.h>
#include <string.h>

#include "tools/nodes/native/linux/kernel.h"
#include "tools/nodes/native/linux/process.h"
#include "tools/nodes/native/linux/sockets_internal.h"
#include "tools/nodes/native/linux/threads.h"

#define TYPE_FLAGS (SOCK_NONBLOCK | SOCK_CLOEXEC)

static struct socket *new_socket(long number, int family, int type, int flags)
{
    struct socket *socket = (struct socket *)description_new(
        &socket_type, sizeof(struct socket), flags);
    socket->family = family;
    socket->type = type;
    description_bind(&socket->base, number);
    return socket;
}

/* --- names ---------------------------------------------------------------- */

SYSCALL(getsockname, int descriptor, void *address, int *size)
{
    long error = 0;
    const struct socket *socket = socket_at(descriptor, &error);
    if (socket == NULL) {
        return error;
    }
    kernel_call("names", "i", socket->base.number);
    struct address own = {socket->own_host, (uint16_t)kernel_next_int()};
    own.port = socket->bound_port != 0 ? socket->bound_port : own.port;
    if (own.host == 0 && socket->is_connected) {
        own.host = addresses_of(machine.node).host;
    }
    return socket_write_address(socket, own, address, size);
}

SYSCALL(getpeername, int descriptor, void *address, int *size)
{
    long error = 0;
    const struct socket *socket = socket_at(descriptor, &error);
    if (socket == NULL) {
        return error;
    }
    kernel_call("names", "i", socket->base.number);
    kernel_next_int();
    if (kernel_next_int() == 0 && socket->base.type == &socket_type) {
        return -ENOTCONN;
    }
    const struct address peer = {socket->peer_host,
                                 (uint16_t)kernel_next_int()};
    return socket_write_address(socket, peer, address, size);
}

/* --- opening -------------------------------------------------------------- */

static int flags_of(int type)
{
    return O_RDWR | (type & SOCK_NONBLOCK);
}

/* Without netlink, the C library assumes that both kinds of IP are usable. */
SYSCALL(socket, int family, int type_and_flags, int protocol)
{
    int type = type_and_flags & ~TYPE_FLAGS;
    if (family == AF_NETLINK && machine.is_go) {
        return netlink_open(type_and_flags);
    }
    if (family != AF_INET && family != AF_INET6 && family != AF_UNIX) {
        return -EAFNOSUPPORT;
    }
    if ((type == SOCK_STREAM && protocol == IPPROTO_UDP) ||
        (type == SOCK_DGRAM && protocol == IPPROTO_TCP)) {
        return -EPROTONOSUPPORT;
    }
    long number = kernel_call("socket", "i", type);
    if (number < 0) {
        return number;
    }
    struct socket *socket =
        new_socket(number, family, type, flags_of(type_and_flags));
    return descriptors_add(&socket->base, type_and_flags);
}

static long add_pair(int *descriptors, int type, int flags)
{
    long numbers[2];
    numbers[0] = kernel_next_int();
    numbers[1] = kernel_next_int();
    for (int i = 0; i < 2; i++) {
        int end_of_pipe = i == 0 ? O_RDONLY : O_WRONLY;
        int access = type != 0 ? O_RDWR : end_of_pipe;
        descriptors[i] = (int)descriptors_add(
            &new_socket(numbers[i], type != 0 ? AF_UNIX : 0, type,
                        access | (flags & O_NONBLOCK))
                 ->base,
            flags);
    }
    return descriptors[1] < 0 ? descriptors[1] : 0;
}

SYSCALL(socketpair, int family, int type_and_flags, int protocol,
        int *descriptors)
{
    int type = type_and_flags & ~TYPE_FLAGS;
    (void)protocol;
    if (family != AF_UNIX) {
        return -EOPNOTSUPP;
    }
    if (kernel_call("pair", "i", type) != 0) {
        kit_refuse("a pair of sockets of the type %d", type);
    }
    return add_pair(descriptors, type, type_and_flags);
}

SYSCALL(pipe2, int *descriptors, int flags)
{
    if ((flags & ~(O_CLOEXEC | O_NONBLOCK | O_DIRECT)) != 0) {
        return -EINVAL;
    }
    kernel_call("pipe", "");
    return add_pair(descriptors, 0, flags);
}

SYSCALL(pipe, int *descriptors)
{
    return call_pipe2(descriptors, 0);
}

/* Returns the kinds of IP that a socket with this address takes. */
static unsigned kinds_of(const struct socket *socket, const void *bytes)
{
    struct in6_addr host;
    if (socket->family == AF_INET) {
        return IP_FOUR;
    }
    memcpy(&host,
           (const char *)bytes + offsetof(struct sockaddr_in6, sin6_addr),
           sizeof host);
    if (IN6_IS_ADDR_V4MAPPED(&host)) {
        return IP_FOUR;
    }
    return IN6_IS_ADDR_UNSPECIFIED(&host) && !socket->is_six_only
               ? IP_FOUR | IP_SIX
               : IP_SIX;
}

/* raftsim has one address for a node. If a server binds a port at several, the
 * first socket gets all that arrives, and each later one a spare port. */
static bool needs_spare_port(int type, struct address address, unsigned kinds)
{
    bool is_taken = false;
    for (int i = 0; address.port != 0 && i < PROCESS_MAX_DESCRIPTORS; i++) {
        long error = 0;
        const struct socket *other = socket_at(i, &error);
        if (other == NULL || other->type != type ||
            other->bound_port != address.port) {
            continue;
        }
        if ((other->kinds & kinds) != 0 &&
            (other->own_host == address.host || other->own_host == 0 ||
             address.host == 0)) {
            return false; /* raftsim decides whether they may share it. */
        }
        is_taken = is_taken || !other->has_spare_port;
    }
    return is_taken;
}

SYSCALL(bind, int descriptor, const struct sockaddr *bytes, int size)
{
    struct address address;
    long error = 0;
    struct socket *socket = socket_at(descriptor, &error);
    if (socket == NULL) {
        return error;
    }
    if (socket->family == AF_UNIX && size == (int)sizeof(sa_family_t)) {
        return 0; /* Linux chooses a name, which no other process knows. */
    }
    if (socket->family == AF_UNIX) {
        kit_refuse("a Unix socket with a name");
    }
    if ((error = socket_read_address(socket, bytes, size, &address)) != 0) {
        return error;
    }
    if (bytes->sa_family == AF_UNSPEC && address.host != 0) {
        return -EAFNOSUPPORT;
    }
    unsigned kinds = kinds_of(socket, bytes);
    bool is_spare = needs_spare_port(socket->type, address, kinds);
    if ((error = kernel_call("bind", "ii", socket->base.number,
                             is_spare ? 0 : address.port)) != 0) {
        return error;
    }
    socket->kinds = kinds;
    socket->has_spare_port = is_spare;
    socket->own_host = address.host;
    kernel_call("names", "i", socket->base.number);
    socket->bound_port = is_spare ? address.port : (uint16_t)kernel_next_int();
    if (address.port != 0) {
        traffic.is_active = true;
        sim_text_add(&traffic.ports, "%s%u", traffic.ports.size > 0 ? ", " : "",
                     address.port);
    }
    return 0;
}

SYSCALL(listen, int descriptor, int backlog)
{
    long error = 0;
    struct socket *socket = socket_at(descriptor, &error);
    if (socket != NULL) {
        error = kernel_call("listen", "ii", socket->base.number, backlog);
        socket->listens = socket->listens || error == 0;
    }
    return error;
}

struct accept_request {
    void *address;
    int *size;
    int flags;
};

static long try_accept(struct description *base, void *argument)
{
    const struct socket *listener = (struct socket *)base;
    const struct accept_request *request = argument;
    long number = listener->listens && base->events == 0
                      ? -EAGAIN
                      : kernel_call("accept", "i", base->number);
    if (number < 0) {
        return number;
    }
    struct socket *socket = new_socket(number, listener->family, SOCK_STREAM,
                                       flags_of(request->flags));
    socket->peer = (uint32_t)kernel_next_int();
    struct address peer = socket_address_of(socket->peer, kernel_next_int());
    socket->is_connected = true;
    socket->base.closes_quietly = is_remote(socket->peer);
    socket->own_host = listener->own_host;
    socket->peer_host = peer.host;
    socket->base.read_timeout_ns = base->read_timeout_ns;
    socket->base.write_timeout_ns = base->write_timeout_ns;
    long error =
        socket_write_address(socket, peer, request->address, request->size);
    if (error != 0) { /* Linux loses the connection too. */
        description_release(&socket->base);
        return error;
    }
    return descriptors_add(&socket->base, request->flags);
}

SYSCALL(accept4, int descriptor, void *address, int *size, int flags)
{
    long error = 0;
    struct socket *listener = socket_at(descriptor, &error);
    if ((flags & ~TYPE_FLAGS) != 0) {
        return -EINVAL;
    }
    return listener == NULL
               ? error
               : description_retry(
                     &listener->base, POLLIN, try_accept,
                     &(struct accept_request){address, size, flags});
}

SYSCALL(accept, int descriptor, void *address, int *size)
{
    return call_accept4(descriptor, address, size, 0);
}

static long connect_to(struct socket *socket, uint32_t node, uint16_t port)
{
    struct description *base = &socket->base;
    long error = kernel_call("connect", "iii", base->number, (int)node, port);
    if (error == 0 || error == -EINPROGRESS) {
        socket->peer = node;
        base->closes_quietly = is_remote(node);
        socket->is_connected = true;
    }
    if (error == -EINPROGRESS && is_remote(node) && !socket->is_of_kit) {
        traffic.has_dialed = true;
    }
    if ((error != -EINPROGRESS && error != -EALREADY) ||
        (base->flags & O_NONBLOCK) != 0) {
        return error;
    }
    base->n_references++;
    if (description_wait(base, POLLOUT,
                         base->write_timeout_ns > 0
                             ? machine.now_ns + base->write_timeout_ns
                             : NEVER)) {
        error = kernel_call("connect", "iii", base->number, (int)node, port);
    } else {
        error = threads_signalled_or(error, base->write_timeout_ns == 0);
    }
    description_release(base);
    return error;
}

SYSCALL(connect, int descriptor, const struct sockaddr *bytes, int size)
{
    struct address address;
    long error = 0;
    struct socket *socket = socket_at(descriptor, &error);
    if (socket == NULL) {
        return error;
    }
    if (bytes != NULL && size >= (int)sizeof(sa_family_t) &&
        bytes->sa_family == AF_UNSPEC) {
        return connect_to(socket, 0, 0); /* This removes the peer. */
    }
    error = socket_read_address(socket, bytes, size, &address);
    if (error != 0) {
        return error;
    }
    socket->peer_host = address.host != 0 ? address.host : LOOPBACK;
    if (address.host == LOOPBACK && socket->type == SOCK_STREAM &&
        hooks.connect(&socket->base, address.port)) {
        return 0;
    }
    return connect_to(socket, socket_route(address), address.port);
}

struct description *sockets_dial(uint32_t node, uint16_t port,
                                 uint64_t timeout_ns, long *error)
{
    struct socket *socket = new_socket(kernel_call("socket", "i", SOCK_STREAM),
                                       AF_INET, SOCK_STREAM, O_RDWR);
    socket->is_of_kit = true;
    socket->base.read_timeout_ns = socket->base.write_timeout_ns = timeout_ns;
    *error = connect_to(socket, node, port);
    if (*error != 0) {
        description_release(&socket->base);
        return NULL;
    }
    return &socket->base;
}

SYSCALL(shutdown, int descriptor, int how)
{
    long error = 0;
    const struct socket *socket = socket_at(descriptor, &error);
    return socket == NULL
               ? error
               : kernel_call("shutdown", "ii", socket->base.number, how);
}
