/* Exports a recorded run (option `explain`) as JSON, for viewers. A record
 * holds one step. A `story` is the explanation of a failure. Each put function
 * writes one value under the key `name`. */
#ifndef SIM_RUN_RECORDS_H
#define SIM_RUN_RECORDS_H

#include "sim/base/json_write.h"
#include "sim/engine/run/simulation.h"
#include "sim/explain/why/blame.h"

struct sim_recorder;

/* Returns the records themselves, which the run owns. */
const struct sim_recorder *
sim_simulation_recorder(const struct sim_simulation *simulation);

/* Writes the run so far as an object: its virtual time, "end_us", and its
 * records, as one array for each of their fields. */
void sim_simulation_put_records(const struct sim_simulation *simulation,
                                struct sim_json_writer *json, const char *name);

/* Writes the same object, but only for the virtual instants `from_us` to
 * `to_us`, its "from_us" and "end_us". "whole_us" is the run's whole time. */
void sim_simulation_put_part(const struct sim_simulation *simulation,
                             uint64_t from_us, uint64_t to_us,
                             struct sim_json_writer *json, const char *name);

/* Writes an object whose "deadline_us" has, for each record, the virtual time
 * at which its node's timer is due, or 0 without a timer. */
void sim_simulation_put_timers(const struct sim_simulation *simulation,
                               struct sim_json_writer *json, const char *name);

/* Writes a failure's explanation, and the facts that show the violation. */
void sim_simulation_put_evidence(const struct sim_simulation *simulation,
                                 const struct sim_why_story *story,
                                 struct sim_json_writer *json,
                                 const char *name);

/* Fills in which step of a failed run is to blame, by its explanation. */
void sim_simulation_blame(const struct sim_simulation *simulation,
                          const struct sim_why_story *story,
                          struct sim_blame *blame);

/* Returns the number of the first step of a recorded run that breaks the Raft
 * rule named `rule`, such as "one_vote", or 0 if all steps keep it. */
uint64_t
sim_simulation_first_rule_violation(const struct sim_simulation *simulation,
                                    const char *rule);

/* Returns whether the rule's own check fails in a recorded run. If it does not,
 * a step from the function above is only suspect: a leader has repeated
 * rejected requests, as a correct one may do for a short time. */
bool sim_simulation_breaks_rule(const struct sim_simulation *simulation,
                                const char *rule);

#endif
