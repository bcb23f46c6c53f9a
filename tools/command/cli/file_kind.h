/* Recognizes raftsim's own files, to name a file that was given in place of
 * another, and to avoid overwriting the user's files. JSON is recognized by its
 * members, in any order and layout, and other text by its first lines. */
#ifndef TOOLS_FILE_KIND_H
#define TOOLS_FILE_KIND_H

#include <stdio.h>

enum file_kind {
    FILE_OTHER,         /* Usually a scenario. */
    FILE_SWEEP_REPORT,  /* From 'raftsim sweep --json'. */
    FILE_JUNIT,         /* Test results as JUnit XML. */
    FILE_TRACE,         /* The steps of a run, from --trace. */
    FILE_SHRUNK,        /* A scenario from 'raftsim shrink'. */
    FILE_HUNT,          /* A table from 'raftsim hunt'. */
    FILE_COMPARISON,    /* A table from 'raftsim compare'. */
    FILE_FAILURE,       /* A failed run, for 'raftsim replay'. */
    FILE_RUNS,          /* From 'raftsim run --json'. */
    FILE_VIEW,          /* A web page from 'raftsim view'. */
    FILE_VERDICT,       /* From 'raftsim test --json'. */
    FILE_MEASURED,      /* From 'raftsim measure --json'. */
    FILE_MEASURED_CSV,  /* From 'raftsim measure --csv'. */
    FILE_MEASURED_PAGE, /* From 'raftsim measure --html'. */
    FILE_VERDICT_PAGE,  /* From 'raftsim test --html'. */
    FILE_LCOV,          /* Line coverage from 'raftsim test --lcov'. */
    FILE_NATIVE,        /* JSON on how to run a compiled server. */
};

/* Both return a file's kind, even if an earlier release wrote it. */
enum file_kind file_kind_read(FILE *file);
enum file_kind file_kind_of(const char *text, size_t size);

/* Returns words such as "a saved failure"; "a scenario" for FILE_OTHER. */
const char *file_kind_name(enum file_kind kind);

/* Returns advice such as "; use 'raftsim replay'", or "" if there is none. */
const char *file_kind_advice(enum file_kind kind);

#endif
