/* Finds simulated sockets, and maps their struct sockaddr to and from nodes. */
#include <arpa/inet.h>
#include <netinet/in.h>
#include <stddef.h>
#include <string.h>

#include "tools/nodes/native/linux/sockets_internal.h"

#define MAX_TRIED_BYTES 120u

struct traffic traffic; /* what this node has done on the network */

struct socket *socket_at(int descriptor, long *error)
{
    struct description *base = descriptors_get(descriptor);
    bool is_socket = base != NULL && base->type->is_socket &&
                     ((struct socket *)base)->type != 0;
    long lack = base == NULL ? -EBADF : -ENOTSOCK;
    *error = is_socket ? 0 : lack;
    return is_socket ? (struct socket *)base : NULL;
}

long socket_read_address(const struct socket *socket, const void *bytes,
                         int size, struct address *address)
{
    struct sockaddr_in6 six = {0};
    struct sockaddr_in four = {0};
    if (socket->family == AF_UNIX) {
        return -ENOENT;
    }
    size_t least = socket->family == AF_INET
                       ? sizeof four
                       : offsetof(struct sockaddr_in6, sin6_scope_id);
    if ((size_t)size < least ||
        (size_t)size > sizeof(struct sockaddr_storage)) {
        return -EINVAL;
    }
    if (bytes == NULL) {
        return -EFAULT;
    }
    memcpy(&six, bytes, sim_min((size_t)size, sizeof six));
    memcpy(&four, bytes, sizeof four);
    /* Linux forgives a program of IPv4 that has not set the family. */
    if (four.sin_family != socket->family &&
        (four.sin_family != AF_UNSPEC || socket->family != AF_INET)) {
        return -EAFNOSUPPORT;
    }
    if (socket->family == AF_INET6) {
        memcpy(&four.sin_addr, six.sin6_addr.s6_addr + 12,
               sizeof four.sin_addr);
    }
    *address =
        (struct address){ntohl(four.sin_addr.s_addr), ntohs(four.sin_port)};
    if (socket->family == AF_INET6 && IN6_IS_ADDR_LOOPBACK(&six.sin6_addr)) {
        address->host = LOOPBACK;
    } else if (socket->family == AF_INET6 &&
               !IN6_IS_ADDR_V4MAPPED(&six.sin6_addr) &&
               !IN6_IS_ADDR_UNSPECIFIED(&six.sin6_addr)) {
        return -ENETUNREACH;
    }
    return 0;
}

long socket_check_room(const void *bytes, const int *size)
{
    if (bytes == NULL) {
        return 0;
    }
    if (size == NULL) {
        return -EFAULT;
    }
    return *size < 0 ? -EINVAL : 0;
}

long socket_write_address(const struct socket *socket, struct address address,
                          void *bytes, int *size)
{
    struct sockaddr_in four = {.sin_family = (sa_family_t)socket->family,
                               .sin_port = htons(address.port),
                               .sin_addr = {htonl(address.host)}};
    struct sockaddr_in6 six = {.sin6_family = AF_INET6,
                               .sin6_port = four.sin_port};
    size_t needed = socket->family == AF_INET6 ? sizeof six : sizeof four;
    needed = socket->family == AF_UNIX ? sizeof(sa_family_t) : needed;
    if (address.host != 0) {
        memset(six.sin6_addr.s6_addr + 10, 0xff, 2);
        memcpy(six.sin6_addr.s6_addr + 12, &four.sin_addr,
               sizeof four.sin_addr);
    }
    long error = socket_check_room(bytes, size);
    if (error == 0 && bytes != NULL) {
        memcpy(bytes, socket->family == AF_INET6 ? (void *)&six : &four,
               sim_min((size_t)*size, needed));
        *size = (int)needed;
    }
    return error;
}

struct address socket_address_of(uint32_t node, long port)
{
    return (struct address){node != 0 ? addresses_of(node).host : 0,
                            (uint16_t)port};
}

static void note_tried(struct address address, uint32_t node)
{
    struct sim_text *tried = &traffic.tried;
    if (tried->size >= MAX_TRIED_BYTES) {
        return;
    }
    struct sim_phrase item = sim_phrase(
        " %s:%u%s,", inet_ntoa((struct in_addr){htonl(address.host)}),
        address.port, is_remote(node) ? "" : " (not a node)");
    if (tried->size == 0 || strstr(tried->bytes, item.text) == NULL) {
        sim_text_put(tried, item.text);
    }
}

uint32_t socket_route(struct address address)
{
    uint32_t node = addresses_node_at(address);
    note_tried(address, node);
    traffic.is_active = traffic.is_active || is_remote(node);
    if (!is_remote(node)) {
        traffic.unrouted.size = 0;
        sim_text_add(&traffic.unrouted, "%s:%u",
                     inet_ntoa((struct in_addr){htonl(address.host)}),
                     address.port);
    }
    traffic.has_reached_peer = traffic.has_reached_peer || is_remote(node);
    return node;
}
