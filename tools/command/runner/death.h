/* If a node ends the process, as by an assertion or a bad pointer, the run
 * leaves a note on standard error with the step and what survives it, and the
 * trace up to the input that the node was given. */
#ifndef TOOLS_DEATH_H
#define TOOLS_DEATH_H

#include "sim/simulation.h"

/* The end of a trace that is not in its file yet. */
struct death_trace {
    int file;  /* Descriptor, or -1 for none. */
    bool echo; /* Whether stderr also gets the trace; it has all so far. */
    size_t size;
    char text[16384];
};

/* Makes a fatal signal complete `trace` and, with `prints_note`, print a note
 * on the run with this seed. It takes over only signals with the default
 * action. */
void death_watch(uint64_t seed, bool prints_note,
                 const struct death_trace *trace);

/* Sets the run's simulation, so that the note can name the step. */
void death_watch_steps(const struct sim_simulation *simulation);

void death_unwatch(void);

/* Makes a watched run write to `position` where it was when the process ended,
 * by a signal or by exit(). */
void death_note_in(struct sim_whereabouts *position);
bool death_is_noted(void);

#endif
