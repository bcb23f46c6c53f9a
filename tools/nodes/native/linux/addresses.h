/* The name service of the simulated network: maps hosts and ports to nodes. */
#ifndef NATIVE_ADDRESSES_H
#define NATIVE_ADDRESSES_H

#include <stdint.h>

#include "tools/nodes/native/linux/bytes.h"

#define LOOPBACK UINT32_C(0x7f000001) /* 127.0.0.1 */

/* `host` is an IPv4 address, in this machine's byte order like `port`. The
 * loopback address of IPv6 counts as LOOPBACK. */
struct address {
    uint32_t host;
    uint16_t port;
};

/* Gives a node an address, whose host is a name, an IPv4 address or "[::1]".
 * Returns another node that has it already, or else 0. */
uint32_t addresses_add(uint32_t node, const char *host, uint16_t port);

/* Returns the node at the address, or 0. If no port matches, the host decides:
 * loopback or this node's host gives this node (or, from port 32800 on, node
 * port % 100 if it exists), and another gives its node if it has only one. */
uint32_t addresses_node_at(struct address address);

/* Returns the first address of a node. */
struct address addresses_of(uint32_t node);

const char *addresses_own_name(void); /* this node's host name */

/* Appends the content of the simulated /etc/hosts to `text`. */
void addresses_put_hosts(struct sim_text *text);

#endif
