/* All commands that start workers share the option --jobs. */
#ifndef TOOLS_JOBS_OPTION_H
#define TOOLS_JOBS_OPTION_H

#include "tools/command/cli/options.h"

/* This group has one row. Its uint32_t says how many workers run at once. */
extern const struct option_row jobs_option[];

#endif
