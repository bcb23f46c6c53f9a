/* Reads the baseline that --beside shows with a measurement: an earlier report
 * in JSON, or a file of the same form with published estimates. Only its "rows"
 * are needed, and of each only what is known:
 *
 *   {"name": "paper", "source": "Figure 16 of ...", "rows": [
 *     {"settings": {"raft.election_timeout": ["150ms", "155ms"]},
 *      "to_leader_ms": {"median": 287}}]}
 *
 * One of its rows belongs to a row of the measurement if both agree in all keys
 * that both vary, and no other does; the node decides between several. */
#ifndef TOOLS_BASELINE_H
#define TOOLS_BASELINE_H

#include <cjson/cJSON.h>

#include "tools/command/subcommands/measure/measure.h"

/* Returns the file that the operand names (cli/shipped.h), to be deleted,
 * or NULL, after printing why, if it is not of this form. */
cJSON *baseline_read(const char *operand);

/* Makes one axis of its rows. Returns false, after printing why, if they are
 * not rows of one. */
bool baseline_take_axis(const cJSON *file, const char *operand,
                        struct axes *axes);

/* Gives the rows their estimates. Returns false, after printing why, if none
 * gets any. */
bool baseline_fill(const cJSON *file, const char *operand,
                   struct measurement *measurement);

#endif
