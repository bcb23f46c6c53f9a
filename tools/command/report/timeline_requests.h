/* Follows the writes and reads of a scenario's script, and words their lines of
 * the timeline. Those of the workload and of nemeses are left out. */
#ifndef TOOLS_REPORT_TIMELINE_REQUESTS_H
#define TOOLS_REPORT_TIMELINE_REQUESTS_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "sim/base/text.h"
#include "sim/engine/clients/clients.h"
#include "sim/scenario/actions.h"

/* So many of the script's requests can be followed at a time. */
#define TIMELINE_MAX_REQUESTS 64u

/* All zero follows none. */
struct timeline_requests {
    struct timeline_request {
        uint32_t client;
        uint32_t step; /* Its position in the script, from 1. */
        uint32_t node; /* The server that was asked, once it is sent. */
        struct sim_phrase subject; /* "the write k = a", once it is sent. */
    } items[TIMELINE_MAX_REQUESTS];
    size_t count;
};

/* Returns whether the action belongs to the list "faults". It may be NULL. */
bool timeline_is_of_script(const struct sim_action *origin);

/* Takes what a listener is told of a client. Returns its line, or "". */
struct sim_phrase timeline_follow(struct timeline_requests *requests,
                                  const struct sim_client_action *action,
                                  const struct sim_action *origin);

#endif
