/* The options of a plan (plan.h) that a user can give. */
#ifndef TOOLS_PLAN_OPTIONS_H
#define TOOLS_PLAN_OPTIONS_H

#include "tools/cli/options.h"

/* For a struct plan: its shard, and the limits of its workers. */
extern const struct option_row plan_rows[];

#endif
