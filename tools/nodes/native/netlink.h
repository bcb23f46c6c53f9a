/* The library of Go lists the interfaces by netlink, and servers do not start
 * if that fails. On this socket, every list is empty. */
#ifndef NATIVE_NETLINK_H
#define NATIVE_NETLINK_H

#include "tools/nodes/native/kit.h"

/* Returns a new descriptor. It uses only O_CLOEXEC of `flags`. */
long netlink_open(int flags);

/* Carries out a call of sockets on such a descriptor, or returns false. */
bool netlink_take_call(int number, const union argument *a, long *result);

#endif
