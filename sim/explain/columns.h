/* What a run with a recorder did, for programs that draw it.
 *
 * The object has these members. "Columns" are those of sim/base/columns.h.
 *
 *   names       lists of the words for what the columns count from 0: "record",
 *               "input", "role", "message", "fate", "entry"
 *   nodes       their number
 *   records     columns, in the order in which things happened: a life that
 *               begins, a crash, a step, a write that became durable, an event
 *               of the world. "step" is the number of the latest step by then.
 *               The rest is the state of the node after it: "log" and "disk"
 *               are the last entries in memory and on disk, as numbers of
 *               `entries`. "client" of a step: the client that asks, plus one;
 * else 0 events      the words of each event among the records messages
 * columns: "made" is the step that made it, "arrived" the one that it came to,
 * or 0; "end_us" when it arrived or was lost, or 0 repeats     columns: steps
 * that a message came to once more entries     columns: all log entries that
 * ever were, as a tree: "parent" is the number of the entry before it. 0 is the
 * empty log commands    the words of each command among the entries members the
 * configurations: each holds from its "entry" on, in every log that has that
 * entry, until the next one operations  columns: what clients asked for, when
 * they were answered, and by which node; both are 0 where they were not
 *   requests    the words of each operation; "" where it never ended, and the
 *               clients have forgotten it
 *   conditions  what the world was like, from "time_us" until the next one:
 *               nodes that are "down", "paused", whose disk is "hung" or
 *               troubled ("disks"), whose clock runs otherwise ("clocks"), that
 *               clients do not reach ("no_clients"); "blocked" are pairs: from
 *               a node, to another
 */
#ifndef SIM_EXPLAIN_COLUMNS_H
#define SIM_EXPLAIN_COLUMNS_H

#include "sim/base/json_write.h"
#include "sim/explain/why.h"
#include "sim/record/recorder.h"

/* Writes these members into the object that is open. `clients` are those that
 * the recorder was told of. Records and messages are only those between two
 * times, after some that say how each node was at the first. */
void sim_why_put_columns(const struct sim_recorder *rec,
                         const struct sim_clients *clients, uint64_t from_us,
                         uint64_t to_us, struct sim_json_writer *json);

/* Writes the column "deadline_us" for all records: the virtual time at which
 * the node's timer is due if its clock runs right, or 0 without a timer. */
void sim_why_put_timers(const struct sim_recorder *rec,
                        struct sim_json_writer *json, const char *name);

#endif
