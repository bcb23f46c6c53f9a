/* Measures how fast a recorded run served its clients in an interval, and how
 * its network and disks worked. */
#ifndef SIM_STALL_THROUGHPUT_H
#define SIM_STALL_THROUGHPUT_H

#include "sim/record/queries.h"

struct sim_throughput {
    uint64_t commits; /* The entries that were committed. */
    uint64_t commands_put_off, reads_put_off; /* By a leader that was busy. */
    uint64_t commit_us;  /* From append to commit, on average. */
    uint32_t n_clients;  /* The highest client number with one, plus 1. */
    uint64_t operations; /* Those that were begun and answered in that time. */
    uint64_t waited_us;  /* The sum of those waits. */
};

struct sim_throughput sim_throughput_of(const struct sim_recorder *rec,
                                        struct sim_interval time);

/* The messages that left in an interval. */
struct sim_traffic {
    struct sim_traffic_counts {
        uint64_t sent, arrived;
        uint64_t lost; /* By chance, or as the scenario demands. */
    } all, by_kind[SIM_MESSAGE_KIND_COUNT];
    uint64_t mean_us; /* The mean delay of those that arrived, or 0. */
};

/* Counts those from one node to another. SIM_NONE stands for any node. */
struct sim_traffic sim_traffic_of(const struct sim_recorder *rec, uint32_t from,
                                  uint32_t to, struct sim_interval time);

/* Returns how long these nodes took on average to store an entry, from when it
 * was in their logs, or 0 if they stored none. */
uint64_t sim_stall_write_us(const struct sim_recorder *rec,
                            const struct sim_set *nodes,
                            struct sim_interval time);

#endif
