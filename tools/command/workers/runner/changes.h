/* Names what raftsim has taken out of a user's scenario, or changed in it, to
 * make it fit another Raft. */
#ifndef TOOLS_RUNNER_CHANGES_H
#define TOOLS_RUNNER_CHANGES_H

#include <cjson/cJSON.h>

#include "sim/base/remarks.h"

/* Adds a remark for each value of `before` that `after` lacks or has changed.
 * `cause` is the subject of its text, such as "--portable". A removed
 * expectation gets the kind `of_removed`, and all else SIM_REMARK_ADAPTED. */
void changes_remark(const cJSON *before, const cJSON *after, const char *cause,
                    enum sim_remark_kind of_removed,
                    struct sim_remarks *remarks);

#endif
