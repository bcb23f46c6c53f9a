/* Detects the format of a recorded history, and reads its operations. Input is
 * "refused" if it is invalid; `operations->problem` then says why. */
#ifndef SIM_HISTORY_FORMATS_FORMATS_H
#define SIM_HISTORY_FORMATS_FORMATS_H

#include "sim/checks/history_formats/fields.h"

/* Parses `operations->text` in any format. Each key starts with the value
 * `initial` (all zero: nil). Returns false if the file is refused. */
bool formats_read(struct operations *operations,
                  const struct data_value *initial);

/* Returns whether the line at `at` begins a comment, as with ";" or "//". */
bool formats_is_comment(const char *at, const char *end);

/* --- one format each ------------------------------------------------------ */

/* Reads Jepsen's logs from `begin` on: an event in a line of its own, after
 * whatever the logger puts there. Returns false if one is refused. */
bool log_read(struct operations *operations, const char *begin);

/* The other formats consist of maps in EDN or JSON. Each function below takes
 * one, and returns false if it is refused. */

/* Reads one of Jepsen's events: {:type :invoke, :process 0, :f :read}. */
bool event_take(struct operations *operations, const struct fields *fields);

/* Reads a record of raftsim's trace: {"record": "call", "operation": 7}. */
bool record_take(struct operations *operations, const struct fields *fields);
/* Returns whether `map` is a trace record to skip, and counts it if so. */
bool record_skip(struct operations *operations, const struct data_value *map);

/* Reads a span, which is a whole operation with its times: {"client": 1,
 * "kind": "read", "start": 5.25, "end": 5.5, ...}. */
bool span_take(struct operations *operations, const struct fields *fields);
/* Orders the starts and ends of all spans by time, once all are read. */
void spans_finish(struct operations *operations);

/* --- values that are equal in only some formats (normalize.c) ------------- */

/* Interns a JSON Lines value and returns its id, noting for normalize_values()
 * whether it was written as a number or a string. */
uint64_t normalize_id(struct operations *operations,
                      const struct data_value *value);

/* Gives one id to values that the format equates, such as "" and nil, after the
 * last operation is read. Returns false if the history is refused. */
bool normalize_values(struct operations *operations,
                      const struct data_value *initial);

#endif
