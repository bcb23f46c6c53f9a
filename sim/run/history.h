/* Checks at the end of a run that the clients' history (their operations, with
 * times and results) is linearizable. */
#ifndef SIM_RUN_HISTORY_H
#define SIM_RUN_HISTORY_H

#include "sim/world/cluster.h"

/* Reports a violation in the history so far to `checker`. Returns the number of
 * operations checked, or 0 if the check gave up or `checker` is NULL. */
uint64_t sim_run_check_history(const struct sim_cluster *cluster,
                               const struct sim_clients *clients,
                               struct sim_checker *checker);

#endif
