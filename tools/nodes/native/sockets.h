/* Sockets and pipes, which are raftsim's. A socket of IPv6 reaches the same
 * hosts as one of IPv4. */
#ifndef NATIVE_SOCKETS_H
#define NATIVE_SOCKETS_H

#include "sim/configuration.h"
#include "tools/nodes/native/descriptors.h"

/* What the program has done on the network. */
struct traffic {
    bool is_begun;          /* it listens, or has tried to reach another node */
    bool has_reached_peer;  /* in this life */
    struct sim_set sent_to; /* in this step; the step clears it */
    bool has_dialed;        /* another node, likewise */
    struct sim_text ports;  /* on which it listens, for people */
    struct sim_text astray; /* an address that led to no other node, or empty */
};

extern struct traffic traffic;

extern const struct call sockets_calls[], socket_messages_calls[],
    socket_options_calls[];

/* Returns a stream to a node's port for the kit itself, or NULL with an error
 * in `*error`. It blocks, and gives up when its timeouts are over. */
struct description *sockets_dial(uint32_t node, uint16_t port,
                                 uint64_t timeout_ns, long *error);

#endif
