/* Makes the server under test take a snapshot, transfer leadership or change
 * members, by the requests under "admin" in its JSON settings. This is for a
 * server without glue (code added to it for raftsim). */
#ifndef NATIVE_ADMIN_H
#define NATIVE_ADMIN_H

#include <cjson/cJSON.h>

/* Returns the command line "join" if the node starts after being added again,
 * or else NULL. Ends the run with an error if the node is also upgraded. */
const char *admin_join_command(void);

/* Begins or rejects raftsim's input "snapshot", "transfer" or "change". */
void admin_take_request(const cJSON *input, const char *kind);

/* Adds the outcomes of the finished requests to the step's output. */
void admin_report(void);

#endif
