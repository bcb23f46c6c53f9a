/* Makes a server without glue take a snapshot, transfer its leadership or
 * change its members, by the requests under "admin" in the settings. */
#ifndef NATIVE_ADMIN_H
#define NATIVE_ADMIN_H

#include <cjson/cJSON.h>

/* Returns NULL unless this incarnation starts with the command of "join". Fails
 * if it should also run the new version. */
const char *admin_join_command(void);

/* Accepts or rejects the input "snapshot", "transfer" or "change". */
void admin_take_request(const cJSON *input, const char *kind);

/* Adds the outcomes of the finished requests to the step's output. */
void admin_report(void);

#endif
