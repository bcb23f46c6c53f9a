/* Checks what a scenario expects of its scripted requests: "expect_committed"
 * of a write, and "expect_value" of a read.
 *
 * A write is committed if a committed entry holds its command, or if its client
 * was told so. That it is not committed can be seen only in a log whose
 * commands raftsim can read. */
#ifndef SIM_EXPECT_REQUESTS_H
#define SIM_EXPECT_REQUESTS_H

#include <stdbool.h>
#include <stdint.h>

#include "sim/checks/expect/listing.h"
#include "sim/engine/clients/clients.h"
#include "sim/engine/world/cluster.h"

struct sim_request_checks;

/* Returns NULL if the scenario expects nothing of a request. The arguments must
 * outlive the result, which is freed with free(). */
struct sim_request_checks *
sim_request_checks_new(const struct sim_cluster *cluster,
                       const struct sim_clients *clients);

/* Looks at the entries that were committed since the last call. Call it after
 * each event. */
void sim_request_checks_look(struct sim_request_checks *checks);

/* Returns whether the run has to go on, because a request with an expectation
 * is still open. It stops waiting `limit_us` after the first call. `checks` may
 * be NULL. */
bool sim_request_checks_wait(struct sim_request_checks *checks,
                             uint64_t limit_us);

/* Adds each of these expectations with its result. Unless the run
 * `is_complete`, a request that has no result yet is not checked. `checks` may
 * be NULL. */
void sim_request_checks_list(const struct sim_request_checks *checks,
                             bool is_complete, struct sim_expectations *list);

#endif
