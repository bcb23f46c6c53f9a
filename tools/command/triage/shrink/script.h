/* A run with chance in it, written down as a script. */
#ifndef TOOLS_SHRINK_SCRIPT_H
#define TOOLS_SHRINK_SCRIPT_H

#include <stdbool.h>
#include <stdint.h>

struct cJSON;
struct sim_action_type;
struct sim_recording;

/* How what a node's timers did is said. */
enum script_elections {
    SCRIPT_DRAWN,   /* not at all: the run's seed draws them */
    SCRIPT_EXPIRES, /* timers are long, and expire when the script says so */
    SCRIPT_SEEDED,  /* by the nodes' random numbers, from "random_seed" */
};

struct script_manner {
    enum script_elections elections;
    bool keeps_clients;  /* those of the workload stay, in place of steps */
    bool slow_heartbeat; /* leaders are silent unless they have something */
    bool rules;          /* each message's fate is said */
    bool early;          /* what followed an event comes before all else in its
                            microsecond, where it came between; else directly after it */
    bool even_disks;     /* all writes take the same time, */
    unsigned slow_disk;  /* but on this node (0: none), where they take long */
};

/* What a script can say of a recorded run: its "acts"
 * (sim/engine/random/acts.h), and "rules" for all its messages. To be freed. */
struct cJSON *script_log(const struct sim_recording *recording);

/* The scenario `from` as a script of its run, which had this log and this seed,
 * and ended at `end_us`. To be freed. */
struct cJSON *script_of(const struct cJSON *from, const struct cJSON *log,
                        uint64_t seed, uint64_t end_us,
                        const struct script_manner *manner);

/* Its steps alone, for the acts of the run (sim/engine/random/acts.h). To be
 * freed.
 */
struct cJSON *script_steps_of(const struct cJSON *from,
                              const struct cJSON *acts,
                              const struct script_manner *manner);

/* Returns a copy of the script `from`, whose timers expire only when it says
 * so, up to `end_us`. Unlike script_of(), it keeps the steps that wait for
 * events, and the writes of the check for progress. */
struct cJSON *script_with_elections(const struct cJSON *from,
                                    const struct cJSON *log, uint64_t end_us);

/* Returns the steps of the script `from` that took effect, with a step for each
 * campaign among `acts`. To be freed. */
struct cJSON *script_steps_with_campaigns(const struct cJSON *from,
                                          const struct cJSON *acts);

/* Its steps are put in the order of their times; those of one time stay as they
 * are. */
void script_sort(struct cJSON *scenario);

/* How many steps and rules it has. */
unsigned script_size(const struct cJSON *scenario);

/* The row of the action of a valid step or nemesis. */
const struct sim_action_type *script_action(const struct cJSON *step);

#endif
