/* The line that sim_out_of_memory() prints before it ends the process. A parent
 * recognises that end by this line, because other failures have the same exit
 * code. No field can replace it, and it must not change: an adapter may have
 * its own copy of that function, from any release. */
#ifndef SIM_OUT_OF_MEMORY_H
#define SIM_OUT_OF_MEMORY_H

#define SIM_OUT_OF_MEMORY "raftsim: out of memory"

#endif
