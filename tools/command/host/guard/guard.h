/* Keeps the crash record of this process up to date while nodes run in it. */
#ifndef TOOLS_GUARD_H
#define TOOLS_GUARD_H

#include <stdbool.h>

#include "tools/command/workers/process/child.h"

/* Sets whether all of the command's standard output goes through
 * output_reports(). Loading an adapter then reserves it for that. */
void guard_set_reports_in_json(bool is_json);

/* Loads an adapter as dlopen() does. In all later runs, what the nodes print is
 * captured, and a fatal signal or exit() stores their stack. */
void *guard_load(const char *path);

/* Says that the later runs are not those of an adapter. */
void guard_unload(void);

/* Returns the record of the latest run, or NULL unless an adapter made it. */
const struct crash_record *guard_record(void);

/* Clears the record's `shared`, and sets whether the next run fills it. That
 * slows the run down, so it is for the repeat of a failure. */
void guard_watch_statics(bool watches);

/* Appends a clause such as ", perhaps because the library uses time()", if the
 * adapter shows a reason why its runs do not repeat. */
void guard_add_why_runs_differ(struct sim_text *text);

/* Has the node and the step of later runs stored, whichever Raft they run. The
 * caller's parent reports a death. */
void guard_report_to_parent(void);
bool guard_has_parent(void); /* Returns whether that was called. */

/* Ends the work with EXIT_BAD_INPUT, which is not taken for a node's death. */
_Noreturn void guard_give_up(void);

/* Has a fatal signal call `last_words`, which has to be safe in its handler,
 * before it ends the process. If an adapter hangs or exits, that gets 0.
 * Handled or ignored signals stay so. */
void guard_catch_signals(void (*last_words)(int number));

/* Until guard_recover(), the death of a thread does not end the process. It
 * fills `end`, sets `*has_ended`, and stops the thread for ever. */
void guard_confine_to_thread(struct child_end *end, _Atomic bool *has_ended);

/* Frees what that took, before the thread returns. */
void guard_leave_thread(void);

/* In another thread: takes the process back, once that one has returned or
 * stopped. */
void guard_recover(void);

/* Drops all further standard output, as of an adapter's destructors. */
void guard_finish(void);

#endif
