/* Looks up the source of a runtime's report (tools/crashes/runtime_report.h)
 * among the lines of a crash record. */
#ifndef TOOLS_DIAGNOSIS_CRASH_REPORT_H
#define TOOLS_DIAGNOSIS_CRASH_REPORT_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "tools/command/triage/diagnosis/diagnosis.h"
#include "tools/command/workers/process/crash_record.h"

/* A list of frames has room for this many. */
#define CRASH_REPORT_FRAMES 128u

struct crash_report {
    const char *action;    /* "fails an assertion"; NULL if none was found. */
    const char *message;   /* The error, or "". */
    const char *signature; /* The same without its values, or "". */
    bool is_out_of_memory; /* The runtime says so. */
    size_t first_line;     /* The earlier lines are the nodes' own. */
    /* The stack of a goroutine; and from ASan, where the memory was freed and
     * allocated. Each may have no frames. */
    struct diagnosis_location goroutine, freed, allocated;
};

struct crash_report crash_report_read(struct diagnosis_memory *memory,
                                      const struct crash_record *record);

/* Appends the frames of an address in an ELF file, unless they are those of a
 * runtime or of a header that the user has not written. */
void crash_report_add_frames(struct diagnosis_memory *memory, const char *path,
                             uint64_t address,
                             struct diagnosis_location *location);

#endif
