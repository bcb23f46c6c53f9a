/* The answer that the kit assembles during a step. */
#ifndef NATIVE_ANSWER_H
#define NATIVE_ANSWER_H

#include "sim/base/json_write.h"

/* Returns the answer, an object that is open for more members. */
struct sim_json_writer *answer_object(void);

/* Adds a text from the program, with '?' for all but printable ASCII. */
void answer_put_text(struct sim_json_writer *writer, const char *name,
                     const char *text);

/* Adds that the user's file may be wrong `about` "commands", "writes", "reads"
 * or "snapshots". raftsim tries that part in a run without faults, and prints
 * the text only if it fails there too. The first doubt of a step counts. */
__attribute__((format(printf, 2, 3))) void
answer_doubt(const char *about, const char *format, ...);

/* Sends the answer, and begins the next one. */
void answer_send(void);

/* Drops the step's answer, and returns an empty one. */
struct sim_json_writer *answer_anew(void);

/* Sends an answer that has only this member, in place of the step's. */
void answer_only(const char *name, const char *text);

/* Ends the run for a state that no answer can show, which is a finding. */
__attribute__((format(printf, 1, 2))) _Noreturn void
answer_invalid(const char *format, ...);

#endif
