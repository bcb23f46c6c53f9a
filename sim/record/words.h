/* Pieces of sentences about the records. Each is appended to `text`. */
#ifndef SIM_RECORD_WORDS_H
#define SIM_RECORD_WORDS_H

#include "sim/base/text.h"
#include "sim/model/words.h"
#include "sim/record/recorder.h"

/* "1, 2, 4"; "no node" */
void sim_rec_add_set(struct sim_text *text, const struct sim_set *set);

/* "2 of the 5 voters"; of a joint configuration "2 of the 3 new voters, 1 of
 * the 3 old ones" */
void sim_rec_add_share(struct sim_text *text, const struct sim_set *set,
                       const struct sim_configuration *members);

/* What the node was given: "append_request", "timer"; "start" also where a life
 * begins, "crash" where it ends; NULL: it was no step. */
const char *sim_rec_input_name(const struct sim_recorder *rec, uint32_t record);

/* "entry 7", "entries 5..7" */
void sim_rec_add_indexes(struct sim_text *text, uint64_t first, uint64_t last);

/* ", sent at 1.2 s" of the message that is the record's input, if that was long
 * ago; `words` are "sent". */
void sim_rec_add_way(struct sim_text *text, const struct sim_recorder *rec,
                     uint32_t record, const char *words);

/* "1, 2, 3 and learner 4" */
void sim_rec_add_members(struct sim_text *text,
                         const struct sim_configuration *members);

/* The same without learners: "1, 2, 3" */
void sim_rec_add_voters(struct sim_text *text,
                        const struct sim_configuration *members);

/* "runs 70% too slow, but leases allow for 1%": the node's clock at that time;
 * nothing if it is right. */
void sim_rec_add_clock(struct sim_text *text, const struct sim_recorder *rec,
                       uint32_t node, uint64_t time_us);

#endif
