/* Recognizes raftsim's own files by their first lines, to name a file that was
 * given in place of a scenario, and to avoid overwriting other files. */
#ifndef TOOLS_FILE_KIND_H
#define TOOLS_FILE_KIND_H

#include <stddef.h>

enum file_kind {
    FILE_OTHER,  /* a scenario, most of the time */
    FILE_REPORT, /* a report of 'raftsim sweep', in JSON */
    FILE_JUNIT,
    FILE_TRACE,  /* in any of its formats */
    FILE_SHRUNK, /* a scenario that was shrunk */
    FILE_HUNT,
    FILE_COMPARISON,
    FILE_FAILURE,  /* a saved failure */
    FILE_RUNS,     /* what 'raftsim run --json' prints */
    FILE_VIEW,     /* a page of 'raftsim view' */
    FILE_VERDICT,  /* a report of 'raftsim test', in JSON */
    FILE_MEASURED, /* the figures of 'raftsim measure', in JSON */
    FILE_MEASURED_CSV,
    FILE_MEASURED_PAGE,
};

/* The kind of a file follows from this many bytes. */
#define FILE_KIND_BYTES 1024u

/* Returns the kind. It knows the files of earlier versions as well. */
enum file_kind file_kind_of(const char *text, size_t size);

/* Returns words such as "a saved failure"; "a scenario" for FILE_OTHER. */
const char *file_kind_name(enum file_kind kind);

/* Returns advice such as "; use 'raftsim replay'", or "" if there is none. */
const char *file_kind_use(enum file_kind kind);

#endif
