/* Lists the sites of a run at which a single fault can strike: each step that
 * the event "stepped" counts, and each message that a rule with "since" counts.
 * They are in the order in which those count them. It cannot change the run. */
#ifndef SIM_SITES_H
#define SIM_SITES_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "sim/checks/safety/checker.h"
#include "sim/engine/world/packets.h"
#include "sim/node.h"

struct sim_site {
    uint64_t time_us;
    uint32_t node; /* The one that steps, or to which the message is sent. */
    /* Sites are of one kind if they differ only in details such as the node. */
    uint32_t kind;
    bool is_message;
    bool leads;  /* That node is a leader. */
    bool writes; /* The step has begun a write or a sync. */
};

/* Set the two times, and leave the rest zero. The caller frees `items`. */
struct sim_sites {
    uint64_t from_us, until_us;
    struct sim_site *items;
    size_t count, capacity;
    /* The last step in that time which has changed a node or answered a client.
     * Only heartbeats follow it. It is 0 if the nodes have not shown one. */
    uint64_t changed_us;
    uint32_t syncing; /* The node whose present step has begun a sync, or 0. */
};

/* Returns whether the step counts. Many Rafts have timers that only look at the
 * clock, and a fault at each of those would repeat the one before. */
static inline bool sim_step_is_site(const struct sim_observation *step)
{
    const uint32_t effects = sim_output_bit(SIM_OUTPUT_WRITE) |
                             sim_output_bit(SIM_OUTPUT_SEND) |
                             sim_output_bit(SIM_OUTPUT_APPLY);
    return step->input->kind != SIM_INPUT_TIMER || (step->kinds & effects) != 0;
}

void sim_sites_add_step(struct sim_sites *sites,
                        const struct sim_observation *step);
void sim_sites_add_sync(struct sim_sites *sites, uint64_t time_us,
                        uint32_t node);
void sim_sites_add_message(struct sim_sites *sites, uint64_t time_us,
                           const struct sim_packet *packet,
                           enum sim_role receiver);

/* Drops the sites after `changed_us`. Call it when the run is over. */
void sim_sites_trim(struct sim_sites *sites);

struct sim_simulation;

/* Lets the run fill in `sites`, unless that is NULL. Call it before the first
 * event. It is defined in simulation.c. */
void sim_simulation_list_sites(struct sim_simulation *simulation,
                               struct sim_sites *sites);

/* Returns the most entries that a follower has appended in one step. */
uint64_t sim_simulation_largest_batch(const struct sim_simulation *simulation);

#endif
