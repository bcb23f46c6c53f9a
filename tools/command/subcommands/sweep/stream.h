/* Scenarios that come from a stream, such as standard input. A sweep's workers
 * read each scenario again and again, so such a one is saved beside the
 * failures, as stdin-HASH; it stays there if there is a failure to reproduce
 * with it. */
#ifndef TOOLS_SWEEP_STREAM_H
#define TOOLS_SWEEP_STREAM_H

#include <stdbool.h>

#include "tools/command/cli/scenario_files.h"
#include "tools/command/cli/strvec.h"
#include "tools/command/runner/request.h"

/* All zero: nothing was saved. */
struct sweep_streams {
    struct strvec paths; /* the files that were not there before */
    bool made_folder;
};

/* Puts the path of a saved file in the place of each stream. Returns false,
 * after printing why, if a scenario is not valid or cannot be saved. */
bool sweep_streams_save(struct sweep_streams *streams, struct strvec *files,
                        const struct run_request *request);

/* Removes what was made, unless it is to be kept; and frees it. */
void sweep_streams_end(struct sweep_streams *streams, const char *folder,
                       bool keep);

#endif
