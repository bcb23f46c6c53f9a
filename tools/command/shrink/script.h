/* Turns a random run into a script: a scenario whose faults and client requests
 * are steps at fixed times, and whose "rules" delay or drop single messages. */
#ifndef TOOLS_SHRINK_SCRIPT_H
#define TOOLS_SHRINK_SCRIPT_H

#include <stdbool.h>
#include <stdint.h>

struct cJSON;
struct sim_action_type;
struct sim_recording;

/* How a script decides when election timers expire. */
enum script_elections {
    SCRIPT_DRAWN,   /* It leaves them to the run's seed. */
    SCRIPT_EXPIRES, /* Timeouts are long, and steps expire the timers. */
    SCRIPT_SEEDED,  /* It fixes the nodes' "random_seed". */
};

/* The options with which a run is written as a script. */
struct script_manner {
    enum script_elections elections;
    bool keeps_clients;  /* Whether the workload stays, in place of steps. */
    bool slow_heartbeat; /* Whether heartbeats are made rare. */
    bool rules;          /* Whether each message gets a rule. */
    /* Whether a fault that an event triggered is put in the event's
     * microsecond, instead of the next one. */
    bool early;
    bool even_disks;    /* Whether all syncs take the same time. */
    unsigned slow_disk; /* Node that is exempt and slow, or 0. */
};

/* Returns the log of a recorded run, to be freed: its faults, requests and
 * campaigns as "acts" (sim/random/acts.h), and "rules" for its messages. */
struct cJSON *script_log(const struct sim_recording *recording);

/* Returns a script, to be freed, of the run of the scenario `from` that had
 * this log and this seed, and ended at `end_us`. */
struct cJSON *script_of(const struct cJSON *from, const struct cJSON *log,
                        uint64_t seed, uint64_t end_us,
                        const struct script_manner *manner);

/* Returns only the steps of such a script, to be freed. */
struct cJSON *script_steps_of(const struct cJSON *from,
                              const struct cJSON *acts,
                              const struct script_manner *manner);

/* Sorts the scenario's steps by time. The sort is stable. */
void script_sort(struct cJSON *scenario);

/* Returns the number of the scenario's steps and message rules. */
unsigned script_size(const struct cJSON *scenario);

/* Returns the type of the action of a valid step or nemesis (random fault). */
const struct sim_action_type *script_action(const struct cJSON *step);

#endif
