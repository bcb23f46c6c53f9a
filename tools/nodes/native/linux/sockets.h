/* Sockets and pipes of the program under test, on raftsim's simulated network.
 * IPv6 reaches the same hosts as IPv4. */
#ifndef NATIVE_SOCKETS_H
#define NATIVE_SOCKETS_H

#include "sim/configuration.h"
#include "tools/nodes/native/linux/descriptors.h"

/* What the program has done on the network. */
struct traffic {
    bool is_active;           /* Has bound a port, or addressed another node. */
    bool has_reached_peer;    /* Has addressed or heard another node. */
    bool has_received;        /* Has read data from another machine. */
    struct sim_set sent_to;   /* Nodes that it has sent to in this step. */
    bool has_dialed;          /* Has called connect() to one in this step. */
    struct sim_text ports;    /* Its bound ports, as in "80, 443". */
    struct sim_text tried;    /* Its first peers, each as " IP:PORT,". */
    struct sim_text unrouted; /* Last "IP:PORT" that was no other node. */
};

extern struct traffic traffic;

/* Returns whether what is written to the descriptor may go to another node. */
bool sockets_may_reach_peer(int descriptor);

/* Opens a blocking TCP connection to a node for raftsim's own use, with this
 * timeout on each operation. Returns NULL with -errno in `*error` on
 * failure. */
struct description *sockets_dial(uint32_t node, uint16_t port,
                                 uint64_t timeout_ns, long *error);

/* If the system call `number` with the arguments `a` is on a netlink socket,
 * carries it out, sets `*result` and returns true. */
bool netlink_take_call(int number, const union argument *a, long *result);

#endif
