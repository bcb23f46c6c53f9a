/* Reports the memory that the nodes of a run have left after destroy(), if the
 * adapter was built with AddressSanitizer. A run that frees all its blocks
 * needs no search.
 *
 * A leak is named by its site: the statement that allocated it, and the callers
 * of a helper such as xmalloc(). */
#ifndef TOOLS_GUARD_LEAKS_H
#define TOOLS_GUARD_LEAKS_H

#include <stdbool.h>

#include "sim/engine/run/simulation.h"
#include "tools/command/cli/strvec.h"

/* Returns whether a failure with this site is a leak. */
bool leaks_is_site(const char *site);

/* Says that the later runs repeat a failure with this site. If that is a leak,
 * leaks are failures without detect_leaks=1, and this one comes first.
 * That ends when a node is loaded. */
void leaks_seek(const char *site);

/* Call it before the first node of a run is created. */
void leaks_begin_run(void);

/* Returns whether a run has come to its end without a worse failure. */
bool leaks_may_fail(const struct sim_run_result *result);

/* Call it after that run was freed. If leaks are failures and the run
 * `may_fail`, a leak ends the process as a crash does, with CRASH_LEAK.
 * Otherwise each site gets a remark. */
void leaks_check(bool may_fail);

/* Returns the remarks of the latest check. */
const struct strvec *leaks_remarks(void);

#endif
