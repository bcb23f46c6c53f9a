/* The results of a scenario's expectations in a run. */
#ifndef SIM_RUN_EXPECTATIONS_H
#define SIM_RUN_EXPECTATIONS_H

#include "sim/base/remarks.h"
#include "sim/checks/expect/listing.h"
#include "sim/engine/run/simulation.h"

/* Adds each expectation of a run that is over, with its result. */
void sim_simulation_list_expectations(const struct sim_simulation *simulation,
                                      struct sim_expectations *list);

/* Adds a remark for each expectation that a passed run has not checked, unless
 * it has one, and for a history whose check has given up. */
void simulation__remark_unchecked(const struct sim_simulation *simulation,
                                  struct sim_remarks *remarks);

/* Returns whether the JSON pointer is that of a key which turns on a check,
 * such as "settles". An expected violation may need such a key, and ends its
 * check. */
bool sim_is_key_of_check(const char *pointer);

#endif
