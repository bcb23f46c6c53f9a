/* The files to which `sweep`, `test` and `merge` write their reports. */
#ifndef TOOLS_REPORT_FILES_H
#define TOOLS_REPORT_FILES_H

#include <stdio.h>

#include "tools/cli/file_kind.h"
#include "tools/cli/options.h"

/* Paths, or NULL; "-" is standard output. */
struct report_files {
    const char *json, *junit;
    bool strict; /* JUnit's test cases fail for what tested nothing, too */
    bool merged; /* and one fails if a shard or a seed is missing */
};

/* The options for the two paths. */
extern const struct option_row report_files_rows[];

/* Whether they can be written, and overwrite nothing but earlier reports;
 * false, after saying so on stderr, if not. A sweep may take hours: better
 * before than after. */
bool report_files_check(const struct report_files *files,
                        enum file_kind of_json);

/* Where what people read goes: standard output, or standard error if a report
 * goes there. */
FILE *report_files_out(const struct report_files *files);

/* Writes a text, which it frees, to one of the paths. False, after saying so on
 * stderr, if that failed. */
bool report_files_put(const char *path, char *text);

#endif
