/* Numbers the simulated machines. The N nodes have 1 to N. Client program P,
 * counted from 1, has the N numbers from P * N + 1 on: one for each node if it
 * runs after that node's starts, and otherwise only the first. */
#ifndef SIM_MACHINE_NUMBERS_H
#define SIM_MACHINE_NUMBERS_H

#include <stdint.h>

/* Returns how many numbers the client programs take. */
static inline uint32_t sim_client_machines(uint32_t n_programs,
                                           uint32_t n_nodes)
{
    return n_programs * n_nodes;
}

/* Returns the client program that has the machine, or 0 if it is a node. */
static inline uint32_t sim_program_at(uint32_t number, uint32_t n_nodes)
{
    return (number - 1) / n_nodes;
}

/* Returns the node that the machine is, or that its client program is for. */
static inline uint32_t sim_node_at(uint32_t number, uint32_t n_nodes)
{
    return (number - 1) % n_nodes + 1;
}

#endif
