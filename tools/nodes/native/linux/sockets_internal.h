/* These files simulate sockets for the program under test (sockets.h):
 *
 *   sockets.c          opens, names and connects sockets.
 *   socket_addresses.c finds a socket, and converts the forms of an address.
 *   socket_messages.c  reads and writes.
 *   socket_options.c   has setsockopt() and getsockopt().
 *   netlink.c          has the socket by which Go lists the interfaces.
 */
#ifndef NATIVE_SOCKETS_INTERNAL_H
#define NATIVE_SOCKETS_INTERNAL_H

#include <sys/socket.h>

#include "tools/nodes/native/linux/addresses.h"
#include "tools/nodes/native/linux/sockets.h"

enum ip_kind { IP_FOUR = 1, IP_SIX = 2 }; /* IPv4 and IPv6 */

struct socket {
    struct description base;
    int family, type; /* Both are 0 for a pipe. */
    bool listens, is_six_only, is_connected;
    /* A socket of the kit itself: it raises no SIGPIPE and is not traffic. */
    bool is_of_kit;
    uint32_t own_host, peer_host;
    uint32_t peer; /* The peer's node, or 0. */

    /* bind() sets these. */
    uint16_t bound_port; /* Port as the program knows it. */
    bool has_spare_port; /* The kernel knows it by another port. */
    unsigned kinds;      /* Set of enum ip_kind. */
};

extern const struct description_type socket_type;

/* Returns whether this is another node of the cluster; 0 is no node. */
static inline bool is_remote(uint32_t node)
{
    return node != 0 && node != machine.node;
}

/* Returns the socket of a descriptor, or NULL with -errno in `*error`. */
struct socket *socket_at(int descriptor, long *error);

/* These two convert from and to the program's struct sockaddr, and return an
 * error or 0. Nothing is written if `bytes` is NULL. */
long socket_read_address(const struct socket *socket, const void *bytes,
                         int size, struct address *address);
long socket_write_address(const struct socket *socket, struct address address,
                          void *bytes, int *size);

/* Returns the error for a buffer whose size is missing or negative, or 0. */
long socket_check_room(const void *bytes, const int *size);

/* Returns the node's host with this port; node 0 gives the host 0.0.0.0. */
struct address socket_address_of(uint32_t node, long port);

/* Returns the node that an address leads to, or 0, and notes the attempt in
 * `traffic`. */
uint32_t socket_route(struct address address);

/* Opens a netlink socket, and returns its descriptor. Uses only O_CLOEXEC. */
long netlink_open(int flags);

#endif
