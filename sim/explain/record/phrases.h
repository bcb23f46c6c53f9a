/* Phrases about a recorded run, for explanations of failures. `record` is the
 * number of a recorded start, crash or step. */
#ifndef SIM_RECORD_PHRASES_H
#define SIM_RECORD_PHRASES_H

#include "sim/checks/model/phrases.h"
#include "sim/explain/record/recorder.h"

/* Appends "1, 2, 4" or "no node". */
void sim_rec_add_set(struct sim_text *text, const struct sim_set *set);

/* Returns "node 1", "nodes 1, 2 and 4", "nodes 1 to 9" or "no node". */
struct sim_phrase sim_rec_nodes(const struct sim_set *set);

/* Appends how many voters are in `set`: "2 of 5 voters", or "2 of 3 new voters,
 * 1 of 3 old voters". Appends nothing if `members` is NULL. */
void sim_rec_add_share(struct sim_text *text, const struct sim_set *set,
                       const struct sim_configuration *members);

/* Returns the step's input, such as "append_request" or "timer". Returns
 * "start" or "crash" for those records, and NULL for others. */
const char *sim_rec_input_name(const struct sim_recorder *rec, uint32_t record);

/* Appends "entry 7" or "entries 5..7". */
void sim_rec_add_indexes(struct sim_text *text, uint64_t first, uint64_t last);

/* Appends ", sent at 1.2 s", with `verb` in place of "sent", if the record's
 * input message left at least 50 ms before the step. */
void sim_rec_add_send_time(struct sim_text *text,
                           const struct sim_recorder *rec, uint32_t record,
                           const char *verb);

/* Appends "1, 2, 3 and learner 4". */
void sim_rec_add_members(struct sim_text *text,
                         const struct sim_configuration *members);

/* Appends the members without learners: "1, 2, 3". */
void sim_rec_add_voters(struct sim_text *text,
                        const struct sim_configuration *members);

/* Appends "runs 70% too slow, but leases allow for 1%" about the node's clock
 * at that time, or nothing if the clock is right. */
void sim_rec_add_clock(struct sim_text *text, const struct sim_recorder *rec,
                       uint32_t node, uint64_t time_us);

#endif
