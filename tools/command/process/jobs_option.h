/* The option --jobs, of all commands that start workers. */
#ifndef TOOLS_JOBS_OPTION_H
#define TOOLS_JOBS_OPTION_H

#include "tools/command/cli/options.h"

/* A group of one row, for a uint32_t: how many run at the same time. */
extern const struct option_row jobs_option[];

#endif
