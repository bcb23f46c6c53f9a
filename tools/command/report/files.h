/* The files to which `sweep`, `test` and `merge` write their reports. */
#ifndef TOOLS_REPORT_FILES_H
#define TOOLS_REPORT_FILES_H

#include "tools/command/cli/options.h"
#include "tools/command/cli/output.h"

/* A path is NULL if the file is not wanted, and "-" for standard output. */
struct report_files {
    const char *json, *junit;
    const char *lcov; /* Line coverage, which only `test` writes. */
    bool strict;      /* --strict: JUnit cases that tested nothing fail. */
    bool merged;      /* From `raftsim merge`: missing seeds fail JUnit. */
};

/* The options --json and --junit. */
extern const struct option_row report_files_rows[];

/* The option --lcov. */
extern const struct option_row report_lcov_rows[];

/* Returns whether the files can be written without replacing anything but
 * earlier reports, and prints why if not. `json_kind` is the kind of report
 * that --json may replace. Call it before the runs, which may take hours. */
bool report_files_check(const struct report_files *files,
                        enum file_kind json_kind);

/* Prints a warning if a file or a folder of `pages` is wanted and `node`, the
 * value of --node, is NULL: a CI job would report on the wrong Raft. */
void report_files_warn_of_builtin(const struct report_files *files,
                                  const char *pages, const char *node);

/* Returns the stream for people: standard output, or standard error if a report
 * goes to standard output. */
FILE *report_files_out(const struct report_files *files);

#endif
