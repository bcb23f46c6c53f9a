/* Reads the report that a language's runtime or a sanitizer prints before it
 * ends a process that runs an adapter. Its texts are not yet safe to print. */
#ifndef TOOLS_CRASHES_RUNTIME_REPORT_H
#define TOOLS_CRASHES_RUNTIME_REPORT_H

#include <stdbool.h>
#include <stddef.h>

#include "tools/crashes/traceback.h"

/* A signature is cut to this size, so that a site has room for its frames. */
#define RUNTIME_SIGNATURE_SIZE 120u

/* A message has at most two lines of a crash record. */
#define RUNTIME_MESSAGE_SIZE 1024u

struct runtime_report {
    const char *action; /* "fails an assertion"; NULL if none was found. */
    char message[RUNTIME_MESSAGE_SIZE];     /* The error, or "". */
    char signature[RUNTIME_SIGNATURE_SIZE]; /* The same without its values. */
    bool is_out_of_memory;
    size_t first_line;          /* The earlier lines are the nodes' own. */
    struct traceback goroutine; /* It is empty unless the runtime is Go's. */
    /* The lines in which ASan's stacks begin of where the memory was freed and
     * allocated. Without such a stack, the index is beyond the last line. */
    size_t freed_line, allocated_line;
};

/* Reads the lines of the step that has crashed, which lack their newlines. */
struct runtime_report runtime_report_read(const char *const *lines,
                                          size_t n_lines);

#endif
