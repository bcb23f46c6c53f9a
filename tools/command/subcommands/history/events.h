/* Operations from events, in the words of Jepsen: a client invokes something,
 * and later it is ok, or it failed, or its result is unknown (info).
 *
 *   invoke  an operation of the client begins
 *   ok      it has happened. As in Knossos, the value of this event counts,
 * also for a write; without one, that of the invocation fail    it did not
 * happen and never will. A compare-and-set can fail for another reason than the
 * value, so it tells nothing of that info    unknown: it may have happened, or
 * may yet, or never
 *
 * What never ends is unknown, too.
 */
#ifndef TOOLS_HISTORY_EVENTS_H
#define TOOLS_HISTORY_EVENTS_H

#include "tools/command/subcommands/history/operations.h"

enum event_type { EVENT_INVOKE, EVENT_OK, EVENT_FAIL, EVENT_INFO, EVENT_OTHER };

/* One event. It has a client and a type; an invocation also has a function. */
struct event {
    struct data_value client, type, function, key, value;
    const char *at; /* where it stands */
};

enum event_type events_type(const struct data_value *word);

/* Returns whether the event's process has a number, as Jepsen's clients do. */
bool events_is_numbered(const struct event *event);

/* Returns whether it is an event of the nemesis, which has a name and does
 * nothing to a register. A client may have a name as well. */
bool events_is_fault(const struct event *event);

/* Takes the next event. Returns false, and notes why, if it is invalid. */
bool events_add(struct operations *operations, const struct event *event);

/* Gives the operations their values, and their keys if these are part of the
 * values, once all events are there. Returns false if the history is refused
 * (tuples.c). */
bool tuples_read(struct operations *operations);

#endif
