/* The cluster reports to its observers here: the trace, the checker, coverage
 * and the recorder. All see the same, and none can change it. In this module
 * only observers.c calls them, or knows which of them a run has. */
#ifndef SIM_WORLD_OBSERVERS_H
#define SIM_WORLD_OBSERVERS_H

#include "sim/node/program.h"
#include "sim/world/cluster.h"

void observers__new(struct sim_cluster *cluster,
                    const struct sim_options *options);
void observers__free(struct sim_cluster *cluster);

/* --- nodes ---------------------------------------------------------------- */

/* Reports that the node was created from `image`. */
void observers__start(struct sim_cluster *cluster, uint32_t node,
                      const struct sim_image *image);

/* These report a step's start, then its end or its unusable outputs. */
void observers__begin_step(struct sim_cluster *cluster,
                           const struct sim_observation *seen);
void observers__step(struct sim_cluster *cluster,
                     const struct sim_observation *seen);
void observers__drop_step(struct sim_cluster *cluster);

/* Reports the machine's exemptions after a failed write, or its end. */
void observers__exempt(struct sim_cluster *cluster, uint32_t node);

/* Reports that the node said at that time that it leads the term. */
void observers__claim(struct sim_cluster *cluster, uint32_t node, uint64_t term,
                      uint64_t time_us);

/* Reports the votes that a program may have given in its step. */
void observers__unshown_votes(struct sim_cluster *cluster, uint32_t node,
                              struct sim_unshown_votes votes);

/* Reports a snapshot that fits no log, unless `last` is zero. Returns false if
 * that is a violation. */
bool observers__unknown_snapshot(struct sim_cluster *cluster, uint32_t node,
                                 struct sim_position last, uint64_t term);

/* These report a crash, and then the end of the reports about its disk. */
void observers__crash(struct sim_cluster *cluster, uint32_t node);
void observers__down(struct sim_cluster *cluster, uint32_t node);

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

/* These report a hard state that is durable at once: the disk before the step
 * is reported, and the write after it. */
void observers__disk(struct sim_cluster *cluster, uint32_t node);
void observers__hard_state_written(struct sim_cluster *cluster, uint32_t node,
                                   uint64_t write_id);

/* These report what a program recovered, and a disk's lost durable writes. */
void observers__recovery(struct sim_cluster *cluster, uint32_t node,
                         sim_tip tip, struct sim_hard_state hard_state);
void observers__loss(struct sim_cluster *cluster, uint32_t node);

/* Reports that the disk has a corrupted record now, or no longer has one. */
void observers__corruption(struct sim_cluster *cluster, uint32_t node,
                           bool is_corrupted);

/* Reports that the disk was read back for a start. */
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

void observers__outcome(struct sim_cluster *cluster,
                        const struct sim_packet *packet,
                        enum observed_outcome outcome);

/* --- the past: see reclaim.c ---------------------------------------------- */

/* Returns whether nothing may be reclaimed: the run is recorded, or has a
 * violation whose text needs the past. */
bool observers__need_all(const struct sim_cluster *cluster);

/* Adds the logs that observers will ask about, as sim_checker_tips() does. */
void observers__add_tips(const struct sim_cluster *cluster,
                         const struct sim_set *gone, struct sim_tips *live,
                         struct sim_tips *asked);

/* Returns the part of the log `tip`, up to `index` at most, that the observers
 * can do without, or SIM_NO_TIP. */
sim_tip observers__reclaimable(const struct sim_cluster *cluster, sim_tip tip,
                               uint64_t index, const struct sim_set *gone);

/* Lets the observers forget all below `index`. `held` gets the configurations
 * that they still hold. */
void observers__reclaim(struct sim_cluster *cluster, uint64_t index,
                        const struct sim_set *gone,
                        const struct sim_configuration *held[2]);

#endif
