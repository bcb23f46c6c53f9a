/* Finds out whether the server under test is the leader, without code added to
 * it: from a line that it prints, or from its replies to a status request. */
#ifndef NATIVE_LEADER_H
#define NATIVE_LEADER_H

#include "sim/base/json_write.h"

#define LEADER_TERM "{term}" /* Marks the term in the pattern. */

/* Returns the pattern for a leader's line or reply, or NULL if none is used. */
const char *leader_pattern(void);

/* Begins to send status requests, if the settings have one. */
void leader_begin(void);

/* Scans what the current thread prints to stdout or stderr for that line. */
void leader_take_output(const void *stream, const char *data, size_t size);

/* Adds to `output` whether the node leads, if there is a new statement of
 * it. */
void leader_report(struct sim_json_writer *output);

#endif
