/* Lists the crashes of nodes that do not show what they commit. A lost write
 * shows only in a later read, whose report then names the crashes before it. */
#ifndef SIM_WORLD_CRASHES_H
#define SIM_WORLD_CRASHES_H

#include <stddef.h>
#include <stdint.h>

struct sim_cluster;

struct sim_crash {
    uint64_t time_us; /* The virtual instant of the crash. */
    uint32_t node;
    char *files; /* NULL, or a text such as "the power failure loses ...". */
};

/* The crashes are in the order of time. */
struct sim_crashes {
    struct sim_crash *items;
    size_t count, capacity;
};

const struct sim_crashes *
sim_cluster_crashes(const struct sim_cluster *cluster);

/* Notes that the node crashes now. */
void crashes__add(struct sim_cluster *cluster, uint32_t node);

/* Copies `text` to `files` of the node's crash, if it is crashing now. */
void crashes__add_files(struct sim_cluster *cluster, uint32_t node,
                        const char *text);

void crashes__free(struct sim_crashes *crashes);

#endif
