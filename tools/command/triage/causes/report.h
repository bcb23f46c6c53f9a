/* The members that name the format and the release of a JSON report of `test`
 * or `sweep`. `kind` is FILE_VERDICT or FILE_SWEEP_REPORT. */
#ifndef TOOLS_CAUSES_REPORT_H
#define TOOLS_CAUSES_REPORT_H

#include <stdbool.h>
#include <stddef.h>

#include "sim/base/json_write.h"
#include "tools/command/cli/file_kind.h"
#include "tools/command/cli/json_tree.h"

/* Opens the report's object, and writes its first members. */
void causes_begin_report(struct sim_json_writer *json, enum file_kind kind);

/* Returns the tree of a report that this release can merge. Otherwise it prints
 * why not, and returns NULL. `if_other` is the text for a file of another kind.
 */
cJSON *causes_open_report(enum file_kind kind, const char *path,
                          const char *text, size_t size, const char *if_other);

/* Frees that tree. Returns `is_whole`, after printing an error if it is false.
 */
bool causes_close_report(cJSON *report, const char *path, bool is_whole);

#endif
