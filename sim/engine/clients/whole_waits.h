/* Measures the waits that a time window of waits.h would cut at its edges. */
#ifndef SIM_CLIENTS_WHOLE_WAITS_H
#define SIM_CLIENTS_WHOLE_WAITS_H

#include <stdbool.h>
#include <stdint.h>

#include "sim/engine/clients/waits.h"

/* Like sim_clients_watch(), but a wait that begins before `until_us` counts up
 * to its own end. */
uint32_t sim_clients_watch_to_answer(struct sim_clients *clients,
                                     uint64_t from_us, uint64_t until_us,
                                     uint64_t limit_us);

/* Returns whether a wait that counts in the window `watched` is still open. */
bool sim_clients_still_wait(const struct sim_clients *clients, uint32_t watched,
                            uint64_t now_us);

/* Returns whether a client may have waited longer than the window's longest
 * wait says, because an edge has cut its wait, or because it still waits. */
bool sim_clients_cut_wait(const struct sim_clients *clients, uint32_t watched,
                          uint64_t now_us);

#endif
