/* Formats statistics for people. Values are in thousandths of their unit. */
#ifndef TOOLS_STATISTICS_FORMAT_H
#define TOOLS_STATISTICS_FORMAT_H

#include "sim/base/text.h"
#include "tools/command/report/statistics/statistics.h"

/* Rounds to three significant digits, or from 100 on to a whole number: "35.1",
 * ">58,000" (lower bound), "-" (no estimate). */
struct sim_phrase format_rounded(struct estimate estimate);

/* Returns the median's 95% confidence interval, "281..295". `estimates` is
 * indexed by enum statistic. */
struct sim_phrase format_interval(const struct estimate *estimates);

/* Returns all digits of a value: "287.125". */
struct sim_phrase format_exact(uint64_t value);

#endif
