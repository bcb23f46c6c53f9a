/* Where in the source a failed run broke a rule. It is saved with the failure,
 * so that a replay can tell it from another cause that fails the same check. A
 * renamed function looks like another place too, so a difference is never
 * evidence of a fix. */
#ifndef TOOLS_GUILTY_PLACE_H
#define TOOLS_GUILTY_PLACE_H

#include "tools/command/diagnosis/diagnosis.h"

#define GUILTY_PLACE_SIZE 256u

/* Both texts are "" if the place is not known, as in a build without -g. */
struct guilty_place {
    char functions[GUILTY_PLACE_SIZE]; /* "send_to, from campaign" */
    char line[GUILTY_PLACE_SIZE];      /* "raft.c:55"; it is only printed. */
};

struct guilty_place guilty_place_of(const struct diagnosis *diagnosis);

/* Repeats the run that has failed with `outcome`, to find its place. */
struct guilty_place guilty_place_find(const struct sim_scenario *scenario,
                                      const struct runner_options *options,
                                      const struct runner_outcome *outcome);

bool guilty_place_is_known(const struct guilty_place *place);

/* Returns whether both are known, and are in different functions. */
bool guilty_place_differs(const struct guilty_place *a,
                          const struct guilty_place *b);

/* Writes the member `key`, if the place is known. */
void guilty_place_put(struct sim_json_writer *json, const char *key,
                      const struct guilty_place *place);

#endif
