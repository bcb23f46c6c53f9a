/* Writes a recorded run as JSON, for programs that draw it. The object has
 * these members, where "columns" are those of sim/base/columns.h:
 *
 *   names       the names of the enumerations in the columns: "record",
 *               "input", "role", "message", "outcome", "entry"
 *   nodes       the number of nodes
 *   records     columns: each start, crash, step, durable write and event, in
 *               order. "step" is the latest step by then, and the rest is the
 *               node's state afterwards. "log" and "disk" are its last entries,
 *               as numbers of `entries`. "client" is the number, plus one, of
 *               the client whose request is the step's input, or 0
 *   events      the text of each event among the records
 *   messages    columns: the step that "made" it, the one in which it "arrived"
 *               or 0, and "end_us" when it arrived or was lost, or 0
 *   repeats     columns: the steps that got a duplicate of a message
 *   entries     columns: all log entries of the run, as a tree. "parent" is the
 *               number of the entry before it, and 0 is the empty log
 *   commands    the text of each command among the entries
 *   members     the configurations. Each holds from its "entry" until the next
 *               one, in every log that has that entry
 *   operations  columns: what clients requested, and when and by which node
 *               they were answered; both are 0 if they were not
 *   requests    the text of each operation, or "" if it never ended
 *   conditions  the faults from "time_us" until the next row: nodes that are
 *               "down" or "paused", whose disk is "hung" or faulty ("disks"),
 *               whose clock is wrong ("clocks"), or that clients do not reach
 *               ("no_clients"); and "blocked" links, as pairs of nodes
 */
#ifndef SIM_EXPLAIN_COLUMNS_H
#define SIM_EXPLAIN_COLUMNS_H

#include "sim/base/json_write.h"
#include "sim/explain/record/recorder.h"

/* Writes these members into the open JSON object. `clients` are those of the
 * recorded run. It writes only the records and messages between the two times,
 * preceded by records with each node's state at `from_us`. */
void sim_why_put_columns(const struct sim_recorder *rec,
                         const struct sim_clients *clients, uint64_t from_us,
                         uint64_t to_us, struct sim_json_writer *json);

/* Writes, as `name`, a column "deadline_us": by record, the virtual time at
 * which the node's timer is due if its clock runs right, or 0 without one. */
void sim_why_put_timers(const struct sim_recorder *rec,
                        struct sim_json_writer *json, const char *name);

#endif
