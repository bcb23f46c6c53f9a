/* Forwards what happens in the simulated cluster to its observers: the trace,
 * the checker of properties, coverage, and the recorder for explanations. None
 * of them can change the run. A sim_observation has its node, input and
 * outputs. `node` is always a node's id. */
#ifndef SIM_WORLD_OBSERVERS_H
#define SIM_WORLD_OBSERVERS_H

#include "sim/engine/world/cluster.h"

/* Creates the observers that the options ask for, as fields of the cluster. */
void observers__new(struct sim_cluster *cluster,
                    const struct sim_run_options *options);
void observers__free(struct sim_cluster *cluster);

/* --- nodes ---------------------------------------------------------------- */

/* Reports that the node was started from `image`, the contents of its disk. */
void observers__start(struct sim_cluster *cluster, uint32_t node,
                      const struct sim_image *image);

/* Reports that a node is about to make the step `seen`. */
void observers__begin_step(struct sim_cluster *cluster,
                           const struct sim_observation *seen);
/* Reports that the step has ended, with valid outputs. */
void observers__step(struct sim_cluster *cluster,
                     const struct sim_observation *seen);
/* Reports that the begun step is discarded, because its outputs are invalid. */
void observers__drop_step(struct sim_cluster *cluster);

/* Reports that a node stopped or failed a write. Its machine's `exempt` flags
 * relax checks until it crashes: after a failed write, its log may shrink. */
void observers__exempt(struct sim_cluster *cluster, uint32_t node);

/* A save, a send or an allocation of the node fails in the current step,
 * because `down_peer` is down or, with SIM_NONE, because of a fault. */
void observers__call_failed(struct sim_cluster *cluster, uint32_t node,
                            uint32_t down_peer);

/* Reports that the node has become leader of `term`. */
void observers__leader(struct sim_cluster *cluster, uint32_t node,
                       uint64_t term);

/* Reports that a node whose role cannot be read claimed to lead `term`. */
void observers__claim(struct sim_cluster *cluster, uint32_t node, uint64_t term,
                      uint64_t time_us);

/* Reports votes that a child-process node may have cast without showing it. */
void observers__unshown_votes(struct sim_cluster *cluster, uint32_t node,
                              struct sim_unshown_votes votes);

/* Reports a snapshot whose `last` entry (index 0: no snapshot) is in no log
 * seen so far. The node got it in `term` (0: at its start). Returns false if it
 * conflicts with the committed log. */
bool observers__unknown_snapshot(struct sim_cluster *cluster, uint32_t node,
                                 struct sim_position last, uint64_t term);

/* Reports that the node crashes or stops, with its writes still pending. */
void observers__crash(struct sim_cluster *cluster, uint32_t node);
/* Reports that the node is down, after the writes that survive its crash. */
void observers__down(struct sim_cluster *cluster, uint32_t node);

void observers__clock_jump(struct sim_cluster *cluster, uint32_t node);
/* Reports a client's request, or the answer that it gets. */
void observers__client(struct sim_cluster *cluster,
                       const struct sim_client_action *action);

/* Report the arrival of a packet from or to the client program with this
 * number, and that program's last exit. */
void observers__client_packet(struct sim_cluster *cluster, uint32_t program,
                              const struct sim_packet *packet);
void observers__client_exit(struct sim_cluster *cluster, uint32_t program,
                            const struct sim_client_step *step);

/* --- disks ---------------------------------------------------------------- */

/* Reports a log on the disk that is committed before any node runs. */
void observers__preload(struct sim_cluster *cluster, uint32_t node, sim_tip log,
                        struct sim_hard_state hard_state);

/* Reports that a write became durable on a disk that had the log `before`. */
void observers__write(struct sim_cluster *cluster, uint32_t node,
                      sim_tip before, const struct sim_disk_write *write);

/* Reports the log, term and vote that are now durable on the node's disk. */
void observers__disk(struct sim_cluster *cluster, uint32_t node);
/* Traces a synchronous write of term and vote, after observers__step(). */
void observers__hard_state_written(struct sim_cluster *cluster, uint32_t node,
                                   uint64_t write_id);

/* Reports the log, term and vote that a node recovered from its own files. */
void observers__recovery(struct sim_cluster *cluster, uint32_t node,
                         sim_tip tip, struct sim_hard_state hard_state);
/* Reports that the node's disk has lost durable writes. */
void observers__loss(struct sim_cluster *cluster, uint32_t node);

/* Reports that the disk has a corrupted record now, or no longer has one. */
void observers__corruption(struct sim_cluster *cluster, uint32_t node,
                           bool is_corrupted);

/* Reports whether a start found a torn or a corrupted record on the disk. */
void observers__read_back(struct sim_cluster *cluster, uint32_t node,
                          bool is_torn, bool is_corrupted);

/* --- messages ------------------------------------------------------------- */

/* Reports that a step has made the message, which may not leave at once. */
void observers__send(struct sim_cluster *cluster, struct sim_packet *packet);
/* Reports that the message leaves its sender's machine. */
void observers__leave(struct sim_cluster *cluster,
                      const struct sim_packet *packet);

enum observed_outcome {
    OBSERVED_LOST,           /* It was lost as it left. */
    OBSERVED_LOST_IN_FLIGHT, /* The link dropped it on the way. */
    OBSERVED_FOUND_DOWN,     /* It arrived while its receiver was down. */
    OBSERVED_ABSORBED, /* The receiver's simulated kernel handled it alone. */
    OBSERVED_DOUBLED,  /* The network made a second copy. */
    OBSERVED_HELD,     /* A clogged link holds it back. */
    OBSERVED_RELEASED, /* That link lets it go on. */
};

/* Reports what became of a message, other than its delivery to the node. */
void observers__outcome(struct sim_cluster *cluster,
                        const struct sim_packet *packet,
                        enum observed_outcome outcome);

/* --- freeing old log entries; the nodes in `gone` never start again ------- */

/* Returns whether no entry may be freed: the run is recorded for an
 * explanation, or has a violation whose text needs old entries. */
bool observers__need_all(const struct sim_cluster *cluster);

/* Adds the logs that observers still need: those that nodes may extend to
 * `live`, and those that are only looked up to `asked`. */
void observers__add_tips(const struct sim_cluster *cluster,
                         const struct sim_set *gone, struct sim_tips *live,
                         struct sim_tips *asked);

/* Returns the prefix of the log `tip`, up to `index` at most, that no observer
 * needs any more, or SIM_NO_TIP. */
sim_tip observers__reclaimable(const struct sim_cluster *cluster, sim_tip tip,
                               uint64_t index, const struct sim_set *gone);

/* Lets the observers forget the entries below `index`. Sets `held` to the up to
 * two configurations that they still point to, which must not be freed. */
void observers__reclaim(struct sim_cluster *cluster, uint64_t index,
                        const struct sim_set *gone,
                        const struct sim_configuration *held[2]);

#endif
