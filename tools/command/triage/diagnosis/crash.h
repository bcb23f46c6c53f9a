/* Reads the crash record of a process that ran an adapter: what the node did,
 * where in its source, and what the nodes printed. */
#ifndef TOOLS_DIAGNOSIS_CRASH_H
#define TOOLS_DIAGNOSIS_CRASH_H

#include <stdbool.h>

#include "tools/command/triage/diagnosis/diagnosis.h"
#include "tools/command/workers/process/child.h"
#include "tools/command/workers/process/crash_record.h"

/* The diagnosis owns the texts, which are safe to print. */
struct crash {
    struct diagnosis diagnosis;
    /* Tells this crash from others, and is the same for any node, step and
     * values: "Assertion `n > 0' failed in pop@log.c:31". */
    const char *site;
    const char *message;  /* The error as the node printed it, or "". */
    bool is_memory_limit; /* raftsim's limit has ended the process. */
};

/* `end->record` has to be that of a process which ended within a run. */
struct crash crash_read(const struct child_end *end);

/* Sets the last lines that each node has printed, if `record` is not NULL. */
void crash_add_printed(struct diagnosis *diagnosis,
                       const struct crash_record *record);

/* Sets the sentence on shared variables, if there is a record that has any. */
void crash_add_shared(struct diagnosis *diagnosis,
                      const struct crash_record *record);

#endif
