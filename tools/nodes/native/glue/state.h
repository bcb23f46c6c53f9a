/* Reports to raftsim how a native server's Raft state and log have changed. It
 * reads them from the glue: code that the user adds to the server for this. */
#ifndef NATIVE_STATE_H
#define NATIVE_STATE_H

#include <stdbool.h>

#include "tools/nodes/native/common/input.h"

/* Asks the glue for the state, and adds the log's changes to the next reply to
 * raftsim. Returns false if the glue is blocked or not ready. */
bool state_poll(void);

/* Adds the last polled role, term, vote and commit index to that reply. */
void state_report(void);

/* Returns whether the role, term or vote differs from that at state_poll(). */
bool state_has_changed(void);

bool state_leads(void); /* whether it was leader at the last poll */

/* Proposes a Raft command, given in hexadecimal. If no command ever appears in
 * the log, reports to raftsim that the glue may be wrong. */
void state_propose(const char *digits);

/* Passes an input of `kind` "change" (of members) or "transfer" (of leadership)
 * to the glue, or rejects it if the node is not the leader. */
void state_take_admin_request(const cJSON *input, const char *kind);

#endif
