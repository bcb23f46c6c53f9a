/* A scenario whose random choices come from several seeds, for a search that
 * mutates and crosses scenarios. The choices are its "one_of" and the "chance"
 * of its random faults. A hash of its JSON pointer assigns each choice to one
 * of the seeds, so that changing one seed redraws only some choices. What
 * happens in the run comes from the run's own seed. */
#ifndef SIM_DRAWS_H
#define SIM_DRAWS_H

#include "sim/scenario/parsed.h"

#define SIM_DRAWS 16u /* The number of seeds. */

struct sim_draws {
    uint64_t seeds[SIM_DRAWS];
};

/* Returns the scenario of the parsed JSON `text`, or NULL if it is invalid.
 * `draws` make the choices. `seed`, unless NULL, replaces the text's "seed". */
struct sim_scenario *
sim_scenario_text_read_drawn(struct sim_scenario_text *text,
                             const uint64_t *seed,
                             const struct sim_draws *draws);

/* Returns the valid scenario `text` (`size` bytes) as JSON in which `draws`
 * have made all choices, and "seed" is `seed`. The caller frees it. */
char *sim_scenario_expand_drawn(const char *text, size_t size, uint64_t seed,
                                const struct sim_draws *draws);

#endif
