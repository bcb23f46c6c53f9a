/* Reports to raftsim how a native server's Raft state and log have changed. It
 * reads them from the glue: code that the user adds to the server for this. */
#ifndef NATIVE_STATE_H
#define NATIVE_STATE_H

#include <stdbool.h>

#include "tools/nodes/native/common/input.h"

/* Asks the glue, and adds the changes of the log to the output. Returns false
 * if the state cannot be seen now. */
bool state_poll(void);

/* Adds the role, term, vote and commit index that were seen last. */
void state_report(void);

/* Returns whether the role, term or vote has changed since the last poll. */
bool state_has_changed(void);

bool state_leads(void); /* as of the last poll */

/* Proposes a Raft command, given in hexadecimal. If no command ever appears in
 * the log, raftsim is told that the glue may be wrong. */
void state_propose(const char *digits);

/* Rejects the input "change" or "transfer", or passes it on to the glue. */
void state_take_admin_request(const cJSON *input, const char *kind);

#endif
