/* What kind of file of raftsim's a text is, by its first lines: to say what was
 * given in place of a scenario, and to write over nothing else. */
#ifndef TOOLS_FILE_KIND_H
#define TOOLS_FILE_KIND_H

#include <stddef.h>

enum file_kind {
    FILE_OTHER,  /* a scenario, most of the time */
    FILE_REPORT, /* of a sweep, in JSON */
    FILE_JUNIT,
    FILE_TRACE,  /* in any of its formats */
    FILE_SHRUNK, /* a scenario that was shrunk */
    FILE_HUNT,
    FILE_COMPARISON,
    FILE_FAILURE,  /* that was saved */
    FILE_RUNS,     /* what 'raftsim run --json' prints */
    FILE_VIEW,     /* a page of 'raftsim view' */
    FILE_VERDICT,  /* a report of 'raftsim test', in JSON */
    FILE_MEASURED, /* the figures of 'raftsim measure', in JSON */
    FILE_MEASURED_CSV,
    FILE_MEASURED_PAGE,
};

/* So many bytes of a file tell. */
#define FILE_KIND_BYTES 1024u

/* Files that an earlier version wrote are known as well. */
enum file_kind file_kind_of(const char *text, size_t size);

/* "a saved failure"; of FILE_OTHER "a scenario". */
const char *file_kind_name(enum file_kind kind);

/* What it is good for, after a semicolon and a space: "; use 'raftsim replay'".
 * "" if no command reads it. */
const char *file_kind_use(enum file_kind kind);

#endif
