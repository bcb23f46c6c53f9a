/* Puts the changes of the Raft's state and log into the answer. raftsim decides
 * what a half-made change means. */
#ifndef NATIVE_STATE_H
#define NATIVE_STATE_H

#include <stdbool.h>

/* Asks the glue, and adds the changes of the log to the answer. Returns false
 * if the state cannot be seen now. */
bool state_look(void);

/* Adds the role, term, vote and commit index that were seen last. */
void state_report(void);

/* Returns whether the role, term or vote has changed since the last look. */
bool state_has_news(void);

bool state_leads(void);

/* Counts a command that the glue was given, and doubts the glue if no command
 * ever appears in the log. */
void state_note_proposal(void);

#endif
