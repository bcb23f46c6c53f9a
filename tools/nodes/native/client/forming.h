/* Forms the initial cluster of a server whose nodes must join one by one.
 *
 * raftsim's runs begin with all nodes as members. So a separate run, without
 * faults, first lets the nodes join, and saves their disks in the cache. Every
 * other run then begins with those disks. */
#ifndef NATIVE_FORMING_H
#define NATIVE_FORMING_H

#include "tools/nodes/native/linux/bytes.h"

/* Returns the host's folder with the disks of a formed cluster with this run's
 * number of nodes, to be freed. Forms the cluster if it is not cached.
 * `fingerprint` identifies the server's executable. */
char *forming_disks(const char *fingerprint);

/* Copies this node's files from the `folder` of forming_disks() to its
 * simulated disk. Call it in a simulated thread, because it blocks. */
void forming_restore(const char *folder);

/* Returns how far the time of day is set back in this run. Forming by a program
 * lies in the past, so that the certificates that it makes are valid later. */
uint64_t forming_day_shift_ns(void);

/* In the run that forms the cluster, these wait for the turn with this number,
 * and save this machine's disk. Call them in a simulated thread. */
void forming_wait_for_turn(uint32_t number);
void forming_keep_disk(void);

/* In the run that forms the cluster, waits until this node may join, and
 * returns the command line that starts its server. */
const char *forming_take_turn(void);

#endif
