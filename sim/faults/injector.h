/* What faults do to a cluster, and how it is undone.
 *
 * A fault is one action that took effect. Those that last (a cut, other link
 * conditions, a slow disk, a drifting clock, machines down or paused "for" a
 * time) are remembered until they are undone or healed. Faults overlap freely:
 * a link is open when nothing blocks it any more. A request for other members
 * or another leader is no fault: see sim/faults/operator.h.
 */
#ifndef SIM_INJECTOR_H
#define SIM_INJECTOR_H

#include "sim/clients/clients.h"
#include "sim/world/cluster.h"

struct sim_injector;

/* `clients` get the script's proposals. Both outlive the injector. */
struct sim_injector *sim_injector_new(struct sim_cluster *cluster,
                                      struct sim_clients *clients);
void sim_injector_free(struct sim_injector *injector);

enum sim_fault_outcome {
    SIM_FAULT_NO_TARGET = 0, /* a target does not exist now: nothing was done */
    SIM_FAULT_NO_EFFECT,     /* all is as it was: a crash of what is down, a
                                 partition of one node */
    SIM_FAULT_PROLONGED, /* all is as it was, but stays so for longer: what is
                             down comes back later */
    SIM_FAULT_DONE,
};

/* The action happens, if its targets exist now; `prng` makes its choices.
 * `action` outlives the fault. If it lasts, an event to undo it comes after
 * `*duration_us` (NULL: it stays). */
enum sim_fault_outcome sim_injector_apply(struct sim_injector *injector,
                                          const struct sim_action *action,
                                          struct sim_prng *prng,
                                          const uint64_t *duration_us);

/* After each event: nodes that were asked to hand over before they stop go down
 * when they have. */
void sim_injector_look(struct sim_injector *injector);

/* SIM_QUEUE_UNDO. False if it was healed meanwhile: then nothing is done. */
bool sim_injector_undo(struct sim_injector *injector, uint32_t slot,
                       uint64_t serial);

/* All is well again: nothing lasts, every machine is up and runs. */
void sim_injector_heal(struct sim_injector *injector);

/* The nodes that faults of this kind last at, such as SIM_ACTION_DISK. */
struct sim_set sim_injector_nodes(const struct sim_injector *injector,
                                  enum sim_action_kind kind);

/* Whether the node is handing over its leadership, to go down after that. */
bool sim_injector_is_stopping(const struct sim_injector *injector,
                              uint32_t node);

/* Whether links are cut, held or changed. */
bool sim_injector_has_links(const struct sim_injector *injector);

/* Why this action of a step or a nemesis made no difference to any node, though
 * it took effect; NULL if it did, or never took effect. After the run, or to
 * ask no more: what begins to matter later is not noticed. Lives for ever. */
const char *sim_injector_why_idle(const struct sim_injector *injector,
                                  const struct sim_action *action);

/* Faults that last at this moment, apart from machines that are down or
 * paused: the cluster knows of those. One that is about to go down counts. */
uint32_t sim_injector_count(const struct sim_injector *injector);

#endif
