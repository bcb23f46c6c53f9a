/* Exports a recorded run (option `explain`) as JSON, for viewers. Each put
 * function writes one value under the key `name`. */
#ifndef SIM_RUN_RECORDS_H
#define SIM_RUN_RECORDS_H

#include "sim/base/json_write.h"
#include "sim/explain/blame.h"
#include "sim/simulation.h"

/* Writes the run so far as an object: its virtual time, "end_us", and the
 * records in the columns of sim/explain/columns.h. */
void sim_simulation_put_records(const struct sim_simulation *simulation,
                                struct sim_json_writer *json, const char *name);

/* Writes only the time from `from_us` to `to_us`, which become "from_us" and
 * "end_us". "whole_us" is the run's time. */
void sim_simulation_put_part(const struct sim_simulation *simulation,
                             uint64_t from_us, uint64_t to_us,
                             struct sim_json_writer *json, const char *name);

/* Writes the timers of all records: see sim_why_put_timers(). */
void sim_simulation_put_timers(const struct sim_simulation *simulation,
                               struct sim_json_writer *json, const char *name);

/* Writes a failure's explanation and evidence (sim/explain/evidence_json.h). */
void sim_simulation_put_evidence(const struct sim_simulation *simulation,
                                 const struct sim_why_story *story,
                                 struct sim_json_writer *json,
                                 const char *name);

/* Fills in which step of a failed run is to blame, by its explanation. */
void sim_simulation_blame(const struct sim_simulation *simulation,
                          const struct sim_why_story *story,
                          struct sim_blame *blame);

/* Returns the first step of a run with `explain` that breaks the rule of that
 * name, or 0 if all steps keep it. See also sim/stall/rejections.h. */
uint64_t
sim_simulation_first_rule_violation(const struct sim_simulation *simulation,
                                    const char *rule);

#endif
