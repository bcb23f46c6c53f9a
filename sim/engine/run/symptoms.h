/* Describes a finished run that made no progress or missed an expectation. The
 * symptom says what was missed. */
#ifndef SIM_RUN_SYMPTOMS_H
#define SIM_RUN_SYMPTOMS_H

#include "sim/engine/run/simulation.h"
#include "sim/explain/stall/stall.h"
#include "sim/explain/why/tables.h"

/* Returns the symptom of the result's `unmet[number]`, or of missing progress
 * if `number` is SIM_OBSTACLE_TO_PROGRESS. It points into the run, and is all
 * zero if there is none. */
struct sim_symptom
sim_simulation_symptom(const struct sim_simulation *simulation,
                       uint32_t number);

/* Lets a recorded run keep what its messages say, for the tables of a failure.
 * Call it before the first event. */
void sim_simulation_keep_contents(struct sim_simulation *simulation);

/* Returns the tables of a recorded run's failure, to be cleared. They are about
 * its violation, or else its first miss. There are none for other failures. */
struct sim_tables sim_simulation_tables(const struct sim_simulation *simulation,
                                        struct sim_tables_form form);

/* Does as sim_simulation_tell_obstacle(), for a text of `size` bytes. */
bool sim_simulation_write_tables(const struct sim_simulation *simulation,
                                 uint32_t number, char *text, size_t size);

/* Returns the number of the miss to explain. A fault that never happened comes
 * first, because the rest may follow from it. */
uint32_t sim_first_miss(const struct sim_run_result *result);

/* Returns the number of the step that failed the expectation "keeps_rules",
 * such as by a second vote in a term, or 0. */
uint64_t sim_simulation_rule_step(const struct sim_simulation *simulation);

#endif
