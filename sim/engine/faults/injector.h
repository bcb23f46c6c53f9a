/* Applies faults to a cluster, and undoes them.
 *
 * A fault is one action that took effect. Those that last (a cut, other link
 * conditions, a slow disk, a drifting clock, machines down or paused "for" a
 * time) are remembered until they are undone or healed. Faults overlap freely:
 * a link is open when nothing blocks it any more. A request for other members
 * or another leader is not a fault.
 */
#ifndef SIM_INJECTOR_H
#define SIM_INJECTOR_H

#include "sim/engine/world/cluster.h"

struct sim_injector;

/* Returns an injector. `clients` send the commands that a scenario's actions
 * propose. Both arguments must outlive it. */
struct sim_injector *sim_injector_new(struct sim_cluster *cluster,
                                      struct sim_clients *clients);
void sim_injector_free(struct sim_injector *injector);

/* Returns the state shared with the cluster: the action being applied or
 * undone, and the events, such as elections, that faults wait for. */
struct sim_fault_context *sim_injector_context(struct sim_injector *injector);

enum sim_fault_outcome {
    SIM_FAULT_NO_TARGET = 0, /* a target does not exist now: nothing was done */
    SIM_FAULT_NO_EFFECT, /* nothing changed, as in crashing a crashed node */
    /* nothing changed, but a node stays down or paused for longer */
    SIM_FAULT_PROLONGED,
    SIM_FAULT_DONE, /* the action changed something */
};

/* Applies the action if its targets exist now, and returns the outcome. `prng`
 * makes its choices. The target "it" means `trigger_node`, the node whose event
 * set the action off, or SIM_NONE. `action` must outlive the fault, which is
 * undone after `*duration_us` (NULL: never). */
enum sim_fault_outcome sim_injector_apply(struct sim_injector *injector,
                                          const struct sim_action *action,
                                          struct sim_prng *prng,
                                          uint32_t trigger_node,
                                          const uint64_t *duration_us);

/* Call it after each event. A leader that is to stop first transfers its
 * leadership; this stops those that no longer lead or whose time is up. */
void sim_injector_look(struct sim_injector *injector);

/* Undoes a fault whose time is up. The queued event gives its `slot` in the
 * injector and its unique `serial`. Returns false if it was already healed. */
bool sim_injector_undo(struct sim_injector *injector, uint32_t slot,
                       uint64_t serial);

/* Ends all faults, and starts or resumes every machine. */
void sim_injector_heal(struct sim_injector *injector);

/* Return the nodes that have a fault of the disk, or of the clock. */
struct sim_set sim_injector_faulty_disks(const struct sim_injector *injector);
struct sim_set sim_injector_faulty_clocks(const struct sim_injector *injector);

/* Returns whether the node is transferring its leadership before it stops. */
bool sim_injector_is_stopping(const struct sim_injector *injector,
                              uint32_t node);

/* Returns whether any fault cuts a link, or holds or disturbs its messages. */
bool sim_injector_has_links(const struct sim_injector *injector);

/* Records for sim_injector_why_idle() whether each remaining fault affected a
 * node. Call it after the run, because a later effect is not noticed. */
void sim_injector_judge_effects(const struct sim_injector *injector);

/* Returns a static text on why none of the action's faults affected a node, as
 * with a cut link to a node that stayed down. Otherwise returns NULL. */
const char *sim_injector_why_idle(const struct sim_injector *injector,
                                  const struct sim_action *action);

/* Returns the number of active faults. It counts a machine that is about to
 * stop, but not one that is down or paused. */
uint32_t sim_injector_count(const struct sim_injector *injector);

#endif
