/* Client programs: the user's own executables, which run on simulated machines
 * beside the cluster, and reach the nodes by TCP or UDP. Their packets have the
 * delays and the cuts of raftsim's own clients. Their machines share one exact
 * clock, and never fail.
 *
 * A program is either a tester, which starts with the run and may report a
 * finding by its exit code, or a hook, which runs after each start of a node.
 * For a type of node without client programs, these functions do nothing. */
#ifndef SIM_CLIENT_PROGRAMS_H
#define SIM_CLIENT_PROGRAMS_H

#include "sim/engine/linux/kernel.h"
#include "sim/engine/world/cluster.h"

struct client_programs;

/* Tells the testers that the faults are over, and returns whether one is still
 * running. After the last exit, it checks the history that they have printed.
 * Call it before each event until it returns false. Unless the cluster
 * `has_healed`, so that it has to work, no tester is told or waited for. */
bool sim_client_programs_finish(struct sim_cluster *cluster, bool has_healed);

/* Returns whether a tester has reported a successful write after that time. */
bool sim_client_programs_wrote(const struct sim_cluster *cluster,
                               uint64_t after_us);

/* Returns whether a tester is running whose next success would show at once. */
bool sim_client_programs_may_write(const struct sim_cluster *cluster);

/* Returns whether the cluster is to blame if no write has succeeded after that
 * time. The testers must have asked each of these nodes since then, without a
 * successful read, and have been seen to report their writes without delay. */
bool sim_client_programs_were_refused(const struct sim_cluster *cluster,
                                      const struct sim_set *nodes,
                                      uint64_t after_us);

/* Returns whether there is a tester for which nothing has worked: it has not
 * reported a success although it can, or no node has sent any data to it. */
bool sim_client_programs_are_idle(const struct sim_cluster *cluster);

/* Returns the first finding of a tester, in its own words, or NULL. */
const char *sim_client_programs_headline(const struct sim_cluster *cluster);

/* Returns a remark on what the testers have left unchecked, or NULL. It is
 * valid until the next call. */
const char *sim_client_programs_gap(const struct sim_cluster *cluster);

/* --- only for the files of sim/engine/world ------------------------------- */

/* Creates the machines, and queues the start of each tester. */
void client_programs__new(struct sim_cluster *cluster, uint64_t seed);
void client_programs__free(struct sim_cluster *cluster);

/* Queues the start of the hooks for a node that has just started. */
void client_programs__note_start(struct sim_cluster *cluster, uint32_t node);

/* Sends a packet from a node to a client program's machine, or back. */
void client_programs__post(struct sim_cluster *cluster,
                           const struct sim_kernel_packet *sent);

/* Handles a SIM_QUEUE_KERNEL if it is about a client program's machine or its
 * packets, and returns whether it was. */
bool client_programs__take_event(struct sim_cluster *cluster,
                                 const struct sim_event *event);

#endif
