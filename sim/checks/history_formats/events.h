/* Pairs the events of a Jepsen history into operations. Their types are:
 *
 *   invoke  An operation of the client begins.
 *   ok      It has happened. As in Knossos, this event's value counts, also
 *           for a write. If it has none, the invocation's value counts.
 *   fail    It did not happen and never will. A compare-and-set can fail for
 *           other reasons, so this says nothing about the value.
 *   info    Its result is unknown: it may have happened, may yet, or never.
 *
 * The result of an operation that never ends is unknown too. */
#ifndef SIM_HISTORY_FORMATS_EVENTS_H
#define SIM_HISTORY_FORMATS_EVENTS_H

#include "sim/checks/history_formats/operations.h"

enum event_type { EVENT_INVOKE, EVENT_OK, EVENT_FAIL, EVENT_INFO, EVENT_OTHER };

/* An event's fields; all zero if absent. `client` is Jepsen's :process, and
 * `function` its :f, such as :read, which every invocation has. */
struct event {
    struct data_value client, type, function, key, value;
    const char *at; /* Position of the event in the text. */
};

/* Returns the type that a word such as "invoke" names, or EVENT_OTHER. */
enum event_type events_type(const struct data_value *word);

/* Returns whether the event's process has a number, as Jepsen's clients do. */
bool events_is_numbered(const struct event *event);

/* Returns whether the event is from Jepsen's fault injector, the nemesis: its
 * process has a name instead of a number, and it does not access a key. */
bool events_is_fault(const struct event *event);

/* Begins or ends an operation. Returns false if the history is invalid. */
bool events_add(struct operations *operations, const struct event *event);

/* Sets each operation's key and values from its events' :value, which may be a
 * [key value] tuple. Call it after the last event. False if that is invalid. */
bool tuples_read(struct operations *operations);

#endif
