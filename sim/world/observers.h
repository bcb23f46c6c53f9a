/* Forwards what happens in the simulated cluster to its observers: the trace,
 * the checker of properties, coverage, and the recorder for explanations. None
 * of them can change the run. No other file of this module calls them. */
#ifndef SIM_WORLD_OBSERVERS_H
#define SIM_WORLD_OBSERVERS_H

#include "sim/node/program.h"
#include "sim/world/cluster.h"

/* Creates the observers that the options ask for, as fields of the cluster. */
void observers__new(struct sim_cluster *cluster,
                    const struct sim_options *options);
void observers__free(struct sim_cluster *cluster);

/* --- nodes ---------------------------------------------------------------- */

/* Reports that the node was created from `image`. */
void observers__start(struct sim_cluster *cluster, uint32_t node,
                      const struct sim_image *image);

/* These report the start of a node's step, and then either its end, or that it
 * is dropped because its outputs are invalid. */
void observers__begin_step(struct sim_cluster *cluster,
                           const struct sim_observation *seen);
void observers__step(struct sim_cluster *cluster,
                     const struct sim_observation *seen);
void observers__drop_step(struct sim_cluster *cluster);

/* Reports that checks are relaxed for the node, after a disk error or a
 * stop. */
void observers__exempt(struct sim_cluster *cluster, uint32_t node);

/* Reports that the node said at that time that it leads the term. */
void observers__claim(struct sim_cluster *cluster, uint32_t node, uint64_t term,
                      uint64_t time_us);

/* Reports votes that a program may have cast in its step without showing it. */
void observers__unshown_votes(struct sim_cluster *cluster, uint32_t node,
                              struct sim_unshown_votes votes);

/* Reports that the node has a snapshot up to `last` that matches no known log.
 * Index 0 means that it has none. Returns false if that is a violation. */
bool observers__unknown_snapshot(struct sim_cluster *cluster, uint32_t node,
                                 struct sim_position last, uint64_t term);

/* These report that the node goes down: before and after its surviving
 * writes. */
void observers__crash(struct sim_cluster *cluster, uint32_t node);
void observers__down(struct sim_cluster *cluster, uint32_t node);

/* These report a jump of a node's clock, and a client's request or answer. */
void observers__clock_jump(struct sim_cluster *cluster, uint32_t node);
void observers__client(struct sim_cluster *cluster,
                       const struct sim_client_action *action);

/* --- disks ---------------------------------------------------------------- */

/* Reports a log on the disk that is committed before any node runs. */
void observers__preload(struct sim_cluster *cluster, uint32_t node, sim_tip log,
                        struct sim_hard_state hard_state);

/* Reports that a write became durable on a disk that had the log `before`. */
void observers__write(struct sim_cluster *cluster, uint32_t node,
                      sim_tip before, const struct sim_disk_write *write);

/* These report a synchronous write of term and vote: the disk's new state
 * before the step is reported, and the write itself after that. */
void observers__disk(struct sim_cluster *cluster, uint32_t node);
void observers__hard_state_written(struct sim_cluster *cluster, uint32_t node,
                                   uint64_t write_id);

/* These report what a node recovered from its own files, and that a disk has
 * lost durable writes. */
void observers__recovery(struct sim_cluster *cluster, uint32_t node,
                         sim_tip tip, struct sim_hard_state hard_state);
void observers__loss(struct sim_cluster *cluster, uint32_t node);

/* Reports that the disk has a corrupted record now, or no longer has one. */
void observers__corruption(struct sim_cluster *cluster, uint32_t node,
                           bool is_corrupted);

/* Reports whether a start found a torn or a corrupted record on the disk. */
void observers__read_back(struct sim_cluster *cluster, uint32_t node,
                          bool is_torn, bool is_corrupted);

/* --- messages ------------------------------------------------------------- */

/* These report that a step made the message, and that it leaves its machine. */
void observers__send(struct sim_cluster *cluster, struct sim_packet *packet);
void observers__leave(struct sim_cluster *cluster,
                      const struct sim_packet *packet);

enum observed_outcome {
    OBSERVED_LOST, /* It was lost as it left. */
    OBSERVED_LOST_IN_FLIGHT,
    OBSERVED_FOUND_DOWN,
    OBSERVED_ABSORBED, /* A kernel took it, and had no event for the node. */
    OBSERVED_DOUBLED,
    OBSERVED_HELD,
    OBSERVED_RELEASED,
};

/* Reports what became of a message, other than its delivery to the node. */
void observers__outcome(struct sim_cluster *cluster,
                        const struct sim_packet *packet,
                        enum observed_outcome outcome);

/* --- freeing old log entries; the nodes in `gone` never start again ------- */

/* Returns whether nothing may be reclaimed: the run is recorded, or has a
 * violation whose text needs the past. */
bool observers__need_all(const struct sim_cluster *cluster);

/* Adds the logs that observers still need: those that nodes may extend to
 * `live`, and the others to `asked`. */
void observers__add_tips(const struct sim_cluster *cluster,
                         const struct sim_set *gone, struct sim_tips *live,
                         struct sim_tips *asked);

/* Returns the prefix of the log `tip`, up to `index` at most, that no observer
 * needs any more, or SIM_NO_TIP. */
sim_tip observers__reclaimable(const struct sim_cluster *cluster, sim_tip tip,
                               uint64_t index, const struct sim_set *gone);

/* Lets the observers forget all below `index`. `held` gets the configurations
 * that they still hold. */
void observers__reclaim(struct sim_cluster *cluster, uint64_t index,
                        const struct sim_set *gone,
                        const struct sim_configuration *held[2]);

#endif
