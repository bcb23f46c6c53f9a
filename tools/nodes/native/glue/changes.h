/* Finds the statements of the server that change the Raft's state, in the steps
 * that raftsim suspects, and notes them for debug/tracing.h. A change whose
 * instruction is not certain is noted without a stack. */
#ifndef NATIVE_CHANGES_H
#define NATIVE_CHANGES_H

#include <cjson/cJSON.h>

/* Watches this step for the kinds that the input lists in "changes", if the
 * server was built with -g and its glue has a thread of its own. */
void changes_begin_step(const cJSON *input);

/* Notes the step's changes that no statement was found for. */
void changes_end_step(void);

#endif
