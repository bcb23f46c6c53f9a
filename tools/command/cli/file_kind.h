/* Recognizes raftsim's own files, to name a file that was given in place of
 * another, and to avoid overwriting the user's files. JSON is recognized by its
 * members, in any order and layout, and other text by its first lines. */
#ifndef TOOLS_FILE_KIND_H
#define TOOLS_FILE_KIND_H

#include <stdio.h>

enum file_kind {
    FILE_OTHER,        /* This is usually a scenario. */
    FILE_SWEEP_REPORT, /* 'raftsim sweep --json' wrote it. */
    FILE_JUNIT,
    FILE_TRACE,
    FILE_SHRUNK,
    FILE_HUNT,
    FILE_COMPARISON,
    FILE_FAILURE,
    FILE_RUNS, /* 'raftsim run --json' printed it. */
    FILE_VIEW,
    FILE_VERDICT,  /* 'raftsim test --json' wrote it. */
    FILE_MEASURED, /* 'raftsim measure --json' wrote it. */
    FILE_MEASURED_CSV,
    FILE_MEASURED_PAGE,
    FILE_VERDICT_PAGE,
    FILE_LCOV,
    FILE_NATIVE, /* It tells the native kit how to run a server. */
};

/* Both return a file's kind, even if an earlier release wrote it. */
enum file_kind file_kind_read(FILE *file);
enum file_kind file_kind_of(const char *text, size_t size);

/* Returns words such as "a saved failure"; "a scenario" for FILE_OTHER. */
const char *file_kind_name(enum file_kind kind);

/* Returns advice such as "; use 'raftsim replay'", or "" if there is none. */
const char *file_kind_advice(enum file_kind kind);

#endif
