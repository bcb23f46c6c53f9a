/* Handles a crash of raftsim's own process inside a node, as by an assertion or
 * a bad pointer. The handler prints the seed and the step on stderr, and
 * completes the trace up to the input that the node was given. */
#ifndef TOOLS_DEATH_H
#define TOOLS_DEATH_H

#include "sim/engine/run/simulation.h"

/* The buffered end of a trace, which is not yet written to its file. */
struct death_trace {
    int file;    /* Descriptor, or -1 for none. */
    bool echo;   /* Whether the trace is also printed, unbuffered, on stderr. */
    size_t size; /* Bytes used in `text`. */
    char text[16384];
    char margin[24]; /* Precedes the lines of the current step; may be "". */
};

/* Makes a fatal signal flush `trace` and, with `prints_note`, print the seed
 * and the event's number (step). Handled or ignored signals stay so. */
void death_watch(uint64_t seed, bool prints_note,
                 const struct death_trace *trace);

/* Sets the run's simulation, from which the handler reads the current step. */
void death_watch_steps(const struct sim_simulation *simulation);

void death_unwatch(void); /* Ends the effect of the two functions above. */

#endif
