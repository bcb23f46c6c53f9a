/* Carries out raftsim's orders to a server without glue, by the requests of
 * "admin": snapshots, transfers and changes of the members. */
#ifndef NATIVE_ADMIN_H
#define NATIVE_ADMIN_H

#include <cjson/cJSON.h>

/* Returns NULL unless this incarnation starts with the command of "join". Fails
 * if it should also run the new version. */
const char *admin_join_command(void);

/* Accepts or rejects the input, if it is an order. */
void admin_take_request(const cJSON *input, const char *kind);

/* Adds the results so far to an answer. */
void admin_report(void);

#endif
