/* Single faults. An episode is one thing that Raft does, such as an election or
 * a transfer. A run has one episode and one fault, which strikes after one step
 * of one node, or at one message to that node. Nothing else goes wrong, and no
 * command or snapshot repairs the damage. When the cluster has recovered from
 * a fault that ends, a node goes down for good, so that the harmed one is
 * needed.
 *
 * A seed stands for one `struct single_fault`. It counts steps, and does not
 * name a time, so it means nearly the same for each build of a Raft. All runs
 * of an episode are the same until their fault strikes, whatever their seeds.
 */
#ifndef TOOLS_COMPOSE_EPISODES_H
#define TOOLS_COMPOSE_EPISODES_H

#include <cjson/cJSON.h>
#include <stdbool.h>
#include <stdint.h>

#define EPISODES 16u
#define EPISODE_MAX_NODES 5u

/* A seed can name so many steps of each node, and as many messages to it. */
#define EPISODE_MAX_NUMBER 128u

/* The time in which each episode takes place, after its preparation. */
#define EPISODE_FROM_MS 600u
#define EPISODE_UNTIL_MS 1000u

enum episode_fault {
    /* These strike a message. */
    EPISODE_LOSS,
    EPISODE_REPETITION,
    EPISODE_DELAY,
    /* These strike a node after a step. */
    EPISODE_FAILED_WRITE,
    EPISODE_RESTART,
    EPISODE_PAUSE,
    EPISODE_RIVAL,
    EPISODE_SNAPSHOT,
    EPISODE_DOWN,
    EPISODE_CUT_OFF,
    /* The run from which the steps are taken. */
    EPISODE_NO_FAULT,
    EPISODE_FAULTS
};

/* What shows that an episode has taken place. */
enum episode_goal {
    EPISODE_ANSWER,
    EPISODE_NEW_LEADER,
    EPISODE_INSTALL,
    EPISODE_TRUNCATION,
    EPISODE_CHANGE
};

struct single_fault {
    uint32_t episode; /* Below EPISODES. */
    enum episode_fault fault;
    uint32_t node;   /* From 1 to EPISODE_MAX_NODES. */
    uint32_t number; /* Of its step or message, from 1 to EPISODE_MAX_NUMBER. */
};

uint64_t episodes_seed_of(struct single_fault single);
struct single_fault episodes_fault_of(uint64_t seed);

/* Returns whether a node with this `support` (compose.h) can have the episode.
 * A seed with any other gets the first one. */
bool episodes_supports(uint64_t support, uint32_t episode);

enum episode_goal episodes_goal(uint32_t episode);

static inline bool episodes_strikes_message(enum episode_fault fault)
{
    return fault < EPISODE_FAILED_WRITE;
}

/* Returns the number of the first seeds, which give each episode each fault. */
uint32_t episodes_lap(uint64_t support);

/* Returns the sentences that say what happens with `seed`, to be freed. */
char *episodes_describe(uint64_t support, uint64_t seed);

/* Adds all that is not a description or a seed to `scenario`. */
void episodes_add_scenario(cJSON *scenario, uint64_t support, uint64_t seed);

#endif
