/* Prepares the disks of a server whose nodes have to join its cluster.
 *
 * raftsim's runs begin with all nodes as members. So a run of its own, without
 * faults, first lets the nodes join one by one, and keeps their disks in the
 * cache. Each other run then begins with those. */
#ifndef NATIVE_FORMING_H
#define NATIVE_FORMING_H

#include "tools/nodes/native/linux/bytes.h"

/* Returns the real folder with the disks of a formed cluster of this
 * incarnation's size, to be freed. Forms it if need be. `fingerprint` names the
 * program. */
char *forming_disks(const char *fingerprint);

/* Copies this node's files from that folder to its disk, in a thread. */
void forming_restore(const char *folder);

/* For the first thread of the run that forms the cluster: waits for this node's
 * turn, and returns its command. */
const char *forming_take_turn(void);

#endif
