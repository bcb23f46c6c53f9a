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

enum ip_kind { IP_FOUR = 1, IP_SIX = 2 }; /* bits for IPv4 and IPv6 */

struct socket {
    struct description base;
    int family, type; /* As in socket(2); both are 0 for a pipe. */
    bool listens, is_six_only, is_connected; /* "six only": IPV6_V6ONLY */
    /* raftsim opened it, not the program: no SIGPIPE, and not in `traffic`. */
    bool is_of_kit;
    uint32_t own_host, peer_host; /* IPv4 addresses; 0 is any, or none. */
    uint32_t peer;                /* The peer's node, or 0. */

    /* bind() sets these. */
    uint16_t bound_port; /* Port as the program knows it. */
    bool has_spare_port; /* That is in use, so the simulated port differs. */
    unsigned kinds;      /* IP versions that it is bound for: enum ip_kind. */
};

extern const struct description_type socket_type;

/* Returns whether this is another node of the cluster; 0 is no node. */
static inline bool is_remote(uint32_t node)
{
    return node != 0 && node != machine.node && node <= machine.nodes;
}

/* Returns the socket of a descriptor, or NULL with -errno in `*error`. */
struct socket *socket_at(int descriptor, long *error);

/* These convert from and to the program's struct sockaddr in `bytes`, and
 * return -errno or 0. Writing sets `*size`, and skips a NULL `bytes`. */
long socket_read_address(const struct socket *socket, const void *bytes,
                         int size, struct address *address);
long socket_write_address(const struct socket *socket, struct address address,
                          void *bytes, int *size);

/* Returns -errno if `bytes` is set but `size` is NULL or negative, else 0. */
long socket_check_room(const void *bytes, const int *size);

/* Returns the node's host with this port; node 0 gives the host 0.0.0.0. */
struct address socket_address_of(uint32_t node, long port);

/* Returns the node at an address, or 0. Notes the attempt in `traffic`. */
uint32_t socket_route(struct address address);

/* Opens a netlink socket, and returns its descriptor. Uses only O_CLOEXEC. */
long netlink_open(int flags);

#endif
