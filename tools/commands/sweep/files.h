/* Where the report of a sweep, or of several that were merged, is written to.
 */
#ifndef TOOLS_SWEEP_FILES_H
#define TOOLS_SWEEP_FILES_H

#include "tools/cli/file_kind.h"
#include "tools/cli/options.h"
#include "tools/commands/sweep/report.h"

/* Paths, or NULL; "-" is standard output. */
struct sweep_files {
    const char *json, *junit;
    bool strict; /* JUnit's test cases fail for what tested nothing, too */
    bool merged; /* and one fails if a shard or a seed is missing */
};

/* The options for the two paths. */
extern const struct option_row sweep_files_rows[];

/* Whether they can be written, and overwrite nothing but earlier reports;
 * false, after saying so on stderr, if not. A sweep may take hours: better
 * before than after. */
bool sweep_files_check(const struct sweep_files *files, enum file_kind of_json);

/* Where what people read goes: standard output, or standard error if a report
 * goes there. */
FILE *sweep_files_out(const struct sweep_files *files);

/* Writes a text, which it frees, to one of the paths. False, after saying so on
 * stderr, if that failed. */
bool sweep_files_put(const char *path, char *text);

/* Writes the files, and tells GitHub where it runs the command. False, after
 * saying so on stderr, if one could not be written. */
bool sweep_files_write(const struct sweep_files *files,
                       const struct sweep_report *report);

#endif
