/* Makes the runs that show which files of code a Raft loads. */
#ifndef TOOLS_CAUSES_FILE_PROBE_H
#define TOOLS_CAUSES_FILE_PROBE_H

#include <stdbool.h>
#include <stdint.h>

#include "tools/command/cli/strvec.h"
#include "tools/command/triage/causes/other_build.h"
#include "tools/command/triage/causes/tracer.h"
#include "tools/command/workers/jobs/plan.h"

/* Starts a cluster of `node`, a value of --node, and adds its files to `files`.
 * Unless `item` is NULL, it also makes the first run of that, which shows files
 * that are loaded late. Returns false after an error or an interrupt. */
bool file_probe_run(const struct tracer *tracer, const char *node,
                    const struct plan_item *item, struct strvec *files);

/* Starts it without LD_LIBRARY_PATH and PYTHONPATH. It adds no file if the Raft
 * does not start so. */
bool file_probe_run_without_paths(const struct tracer *tracer, const char *node,
                                  struct strvec *files);

/* Returns the name of the build under test (load/build_name.h), and gives
 * `other` that of `against` unless this is NULL. A name is 0 if the Raft does
 * not start, or if the workers are those of --command. */
uint64_t file_probe_name_builds(const struct tracer *tracer,
                                const char *against, struct other_build *other);

#endif
