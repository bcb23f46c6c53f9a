/* What is left by a run whose node takes the process with it (an assertion, a
 * bad pointer): on standard error, in which step that was, and what survives
 * it; of the trace, all up to the input that the node was given. */
#ifndef TOOLS_DEATH_H
#define TOOLS_DEATH_H

#include "sim/simulation.h"

/* The end of a trace, which is not in its file yet. */
struct death_trace {
    int file;  /* a descriptor; -1: none */
    bool echo; /* to stderr, where the rest is already */
    size_t size;
    char text[16384];
};

/* From now on a signal that ends the process completes `trace`, and if `tells`,
 * says so of the run with this seed. Not if anything but the default would
 * happen. */
void death_watch(uint64_t seed, bool tells, const struct death_trace *trace);

/* The run's simulation, once it is there: then it says where that was. */
void death_watch_steps(const struct sim_simulation *simulation);

/* The run is over. */
void death_unwatch(void);

/* From now on, a run that is watched leaves in `place` where it was when the
 * process ended, by a signal or by exit(). */
void death_note_in(struct sim_whereabouts *place);
bool death_is_noted(void);

#endif
