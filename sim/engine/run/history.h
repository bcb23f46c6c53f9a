/* Checks at the end of a run that the clients' history (their operations, with
 * times and results) is linearizable. */
#ifndef SIM_RUN_HISTORY_H
#define SIM_RUN_HISTORY_H

#include "sim/engine/world/cluster.h"

/* Reports a violation in the history so far to `checker`. Returns the number of
 * operations checked, or 0 if `checker` is NULL or the check gave up. The
 * latter sets `*is_undecided`. */
uint64_t sim_run_check_history(const struct sim_cluster *cluster,
                               const struct sim_clients *clients,
                               struct sim_checker *checker, bool *is_undecided);

#endif
