/* The cause of a failed run that broke a rule, and its line in the source. It
 * is saved with the failure, so that a replay can tell it from another cause
 * that fails the same check. A renamed function looks like another place too,
 * so a difference is never evidence of a fix. */
#ifndef TOOLS_GUILTY_PLACE_H
#define TOOLS_GUILTY_PLACE_H

#include "tools/command/triage/diagnosis/diagnosis.h"
#include "tools/command/triage/failure/identity.h"

#define GUILTY_PLACE_SIZE 256u

/* All zero means that the place is not known, as in a build without -g. */
struct guilty_place {
    struct identity cause;
    char line[GUILTY_PLACE_SIZE]; /* "raft.c:55"; it is only printed. */
};

struct guilty_place guilty_place_of(const struct diagnosis *diagnosis);

/* These repeat the run that has failed with `outcome`, for its diagnosis or its
 * place. Both are empty if the run is too long, or does not repeat. */
struct diagnosis guilty_place_diagnose(const struct sim_scenario *scenario,
                                       const struct runner_options *options,
                                       const struct runner_outcome *outcome);
struct guilty_place guilty_place_find(const struct sim_scenario *scenario,
                                      const struct runner_options *options,
                                      const struct runner_outcome *outcome);

bool guilty_place_is_known(const struct guilty_place *place);

/* Returns the function and two callers, as "send_to, from campaign". The caller
 * frees that. */
char *guilty_place_functions(const struct guilty_place *place);

/* Writes the member `key`, if the place is known. */
void guilty_place_put(struct sim_json_writer *json, const char *key,
                      const struct guilty_place *place);

#endif
