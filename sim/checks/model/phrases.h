/* Phrases about Raft logs for reports. They are returned by value, so that
 * `sim_phrase_entry(position).text` can be an argument. */
#ifndef SIM_MODEL_PHRASES_H
#define SIM_MODEL_PHRASES_H

#include "sim/base/text.h"
#include "sim/checks/model/log_tree.h"

/* Returns "entry 8 of term 3", "entry 8" if the term is 0 (unknown), or "no
 * entry" for index 0. */
struct sim_phrase sim_phrase_entry(struct sim_position position);
/* Like sim_phrase_entry(), but returns "the start" for index 0. */
struct sim_phrase sim_phrase_position(struct sim_position position);

/* Describes `index` in the log whose last entry is `tip`: "entry 8 of term 3",
 * "no entry 8 (its log ends at 7)", or, if `tree` has freed that entry, "entry
 * 8 of an unknown term". */
struct sim_phrase sim_phrase_entry_at(const struct sim_log_tree *tree,
                                      sim_tip tip, uint64_t index);

/* Returns how a log ends: "ends with entry 8 of term 3", or "is empty". */
struct sim_phrase sim_phrase_end(struct sim_position last);

#endif
