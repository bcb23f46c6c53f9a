/* Pieces of sentences about logs. They are returned by value, so that
 * `sim_words_entry(place).text` can be an argument. */
#ifndef SIM_MODEL_WORDS_H
#define SIM_MODEL_WORDS_H

#include "sim/base/text.h"
#include "sim/model/log_tree.h"

/* "entry 8 of term 3"; for {0, 0}, "no entry" and "the start". */
struct sim_words sim_words_entry(struct sim_position place);
struct sim_words sim_words_place(struct sim_position place);

/* What the log `tip` has at `index`: "entry 8 of term 3", or "no entry 8 (its
 * log ends at 7)"; of one that was let go "entry 8 of an unknown term". */
struct sim_words sim_words_entry_at(const struct sim_log_tree *tree,
                                    sim_tip tip, uint64_t index);

/* How a log ends, as a verb: "ends with entry 8 of term 3", "is empty". */
struct sim_words sim_words_end(struct sim_position last);

#endif
