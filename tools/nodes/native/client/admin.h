/* Makes the server under test take a snapshot, transfer leadership or change
 * members, by the requests under "admin" in its JSON settings. This is for a
 * server without glue. */
#ifndef NATIVE_ADMIN_H
#define NATIVE_ADMIN_H

#include <cjson/cJSON.h>

/* Returns the command line that starts a node that was removed and added again
 * ("join" under "admin"). Returns NULL for any other node, or if it is not set.
 * Fails the run if the node is also upgraded. */
const char *admin_join_command(void);

/* Begins or rejects the request that raftsim's message `input` asks for. `kind`
 * is "snapshot", "transfer" (of leadership) or "change" (of members). */
void admin_take_request(const cJSON *input, const char *kind);

/* Adds the finished requests' outcomes to the next reply to raftsim. */
void admin_report(void);

#endif
