/* Learns from a server without glue when it leads: from a line that it prints,
 * or from its replies to a status request. */
#ifndef NATIVE_LEADER_H
#define NATIVE_LEADER_H

#include "sim/base/json_write.h"

#define LEADER_TERM "{term}"

/* Returns the pattern for a leader's line or reply, or NULL if none is used. */
const char *leader_pattern(void);

/* Begins to send status requests, if the settings have one. */
void leader_begin(void);

/* Takes bytes that the current thread prints to one of the two streams. */
void leader_take_output(const void *stream, const char *data, size_t size);

/* Adds to a step's output whether the node leads, if it has said so since. */
void leader_report(struct sim_json_writer *output);

#endif
