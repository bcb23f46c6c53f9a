/* A program's step after a sync has the same input, whether that sync has
 * worked or not. The text of a trace has to tell the two apart. */
#ifndef SIM_TRACE_DISK_ERRORS_H
#define SIM_TRACE_DISK_ERRORS_H

#include <stdint.h>

#include "sim/explain/trace/trace.h"

/* Says that the disk has failed a call of this step, which is traced next. */
void sim_trace_note_disk_error(struct sim_trace *trace, uint64_t step);

#endif
