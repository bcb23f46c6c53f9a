/* Schedules a scenario's faults: the steps of its script in their order, and
 * its nemeses.
 *
 * Steps with "at" happen at their time. Steps with "when" and "after" happen
 * one after the other: such a step begins to wait when all steps above it have
 * happened. A step that is due but whose target does not exist yet is tried
 * again after each event until it does. A step that requests other members or
 * another leader happens when the operator, a simulated administrator, has got
 * it done. The injector applies the others. Steps and nemeses are given by
 * their index in the scenario.
 */
#ifndef SIM_FAULTS_H
#define SIM_FAULTS_H

#include "sim/base/remarks.h"
#include "sim/engine/faults/injector.h"
#include "sim/engine/faults/operator.h"

struct sim_faults;

/* Returns the faults of the cluster's scenario, and queues their first events.
 * The cluster, the injector and the operator must outlive them. */
struct sim_faults *sim_faults_new(struct sim_cluster *cluster,
                                  struct sim_injector *injector,
                                  struct sim_operator *op, uint64_t seed);
void sim_faults_free(struct sim_faults *faults);

/* Run a step, or nemesis `i`, whose queued time has come. `trigger_node` is the
 * node of the event that triggered the nemesis, or SIM_NONE. */
void sim_faults_step_due(struct sim_faults *faults, uint32_t step);
void sim_faults_nemesis_due(struct sim_faults *faults, uint32_t i,
                            uint32_t trigger_node);

/* Ends the scenario's duration: no step, nemesis or operator's request begins
 * any more. Network delays shrink if raftsim has sped up the nodes' clocks to
 * fit their own timeouts to the scenario's. */
void sim_faults_end(struct sim_faults *faults);

/* Undoes all faults that still last after sim_faults_end(). */
void sim_faults_heal(struct sim_faults *faults);

/* Returns how long the network delay `delay_us` (at most SIM_MAX_DURATION_US)
 * seems by a node's sped-up clock, once sim_faults_end() has shrunk it. */
uint64_t sim_faults_felt_us(const struct sim_cluster *cluster,
                            uint64_t delay_us);

/* Returns whether no step of the script can happen any more. */
bool sim_faults_script_is_over(const struct sim_faults *faults);

/* Call it after each event of the simulation. It triggers the steps and nemeses
 * that wait for what has just happened, such as an election. */
void sim_faults_look(struct sim_faults *faults);

/* Returns whether no fault lasts, all machines run (see sim_cluster_is_whole())
 * and no nemesis is still to act. It ignores later steps of the script, and
 * ignores the nemeses if one of them is triggered by the event "progress". */
bool sim_faults_is_calm(const struct sim_faults *faults);

/* Returns how many actions of steps and nemeses the injector has carried out.
 * Proposing commands and the operator's requests do not count. */
uint64_t sim_faults_count(const struct sim_faults *faults);

/* Returns how many of those actions were disruptive, such as crashes. */
uint64_t sim_faults_disruptions(const struct sim_faults *faults);

/* Returns the first step from `from` on that did not happen and is not
 * optional, or else the number of steps. */
uint32_t sim_faults_missing(const struct sim_faults *faults, uint32_t from);

/* Returns why a step has not happened, such as "no node matched". The text is
 * valid until the next call. */
const char *sim_faults_reason(struct sim_faults *faults, uint32_t step);

/* Returns since when a step has waited for its event, or SIM_UNLIMITED. */
uint64_t sim_faults_waits_since(const struct sim_faults *faults, uint32_t step);

/* Returns whether the operator dropped the step's request for a newer one. */
bool sim_faults_was_replaced(const struct sim_faults *faults, uint32_t step);

/* Return whether a step or a nemesis has acted and changed something. A request
 * counts as soon as it is made. */
bool sim_faults_step_struck(const struct sim_faults *faults, uint32_t step);
bool sim_faults_nemesis_struck(const struct sim_faults *faults,
                               uint32_t nemesis);

/* Adds remarks (notes to the user) on steps without effect. If `run_ended`,
 * also on optional steps that never happened and nemeses that never struck. */
void sim_faults_remark(struct sim_faults *faults, bool run_ended,
                       struct sim_remarks *remarks);

#endif
