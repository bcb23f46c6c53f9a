/* Finds out whether the server under test is the leader, without code added to
 * it: from a line that it prints, or from its replies to a status request. */
#ifndef NATIVE_LEADER_H
#define NATIVE_LEADER_H

#include "sim/base/json_write.h"

#define LEADER_TERM "{term}" /* In a pattern: captures the Raft term. */

/* Returns the pattern that a leader's line or reply matches, or NULL if none is
 * in use, as when the server reports its Raft state. */
const char *leader_pattern(void);

/* Begins to send status requests, if the settings have one. */
void leader_begin(void);

/* Scans printed bytes for a leader's line. It is a console_listener. */
bool leader_take_output(int descriptor, const char *data, size_t size);

/* Adds to `output` whether the node leads, if the server has newly said. */
void leader_report(struct sim_json_writer *output);

#endif
