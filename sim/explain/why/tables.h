/* Shows a failure of a recorded run as tables. Each cell is a count, a time or
 * a state that was observed, and none names a cause. tests/second_opinion
 * computes them again from the trace, so a new column needs a check there. */
#ifndef SIM_EXPLAIN_TABLES_H
#define SIM_EXPLAIN_TABLES_H

#include <stdbool.h>
#include <stddef.h>

#include "sim/base/grid.h"
#include "sim/checks/safety/evidence.h"
#include "sim/engine/clients/clients.h"
#include "sim/explain/record/recorder.h"
#include "sim/explain/stall/stall.h"

enum sim_tables_part {
    SIM_TABLES_EVENTS,     /* How a stall or a miss began. */
    SIM_TABLES_NODES,      /* The nodes' state at the end. */
    SIM_TABLES_INPUTS,     /* What each node got and did in that time. */
    SIM_TABLES_MESSAGES,   /* What each link carried in that time. */
    SIM_TABLES_OPERATIONS, /* The operations that make a read stale. */
    SIM_TABLES_READ,       /* A wrong read, from its arrival to its answer. */
    SIM_TABLES_PART_COUNT
};

enum sim_tables_size {
    SIM_TABLES_BRIEF, /* For a field of JSON: few events, and no contents. */
    SIM_TABLES_USUAL,
    SIM_TABLES_ALL,
};

struct sim_tables_form {
    enum sim_tables_size size;
    unsigned decimals; /* Instants get at least so many, from 1 to 6. */
};

/* All zero has no tables. A part that does not apply has no rows. */
struct sim_tables {
    struct sim_grid parts[SIM_TABLES_PART_COUNT];
    /* Those of its instants. It is more than was asked for if the order of
     * operations would not show otherwise. */
    unsigned decimals;
    uint64_t focus_us; /* When the failure began to show, or 0. */
};

/* Returns the tables of a stall or of a missed expectation. */
struct sim_tables sim_tables_of_symptom(const struct sim_recorder *rec,
                                        const struct sim_symptom *symptom,
                                        struct sim_tables_form form);

/* Returns the tables of another violation, which has ended the run. */
struct sim_tables sim_tables_of_violation(const struct sim_recorder *rec,
                                          const struct sim_clients *clients,
                                          const struct sim_violation *violation,
                                          const struct sim_evidence *evidence,
                                          struct sim_tables_form form);

/* Writes the parts from `first` on with their titles, as many whole lines as
 * fit in `size` bytes, of which there must be at least 64. A last line says so
 * if the text was cut. The text does not end in a newline. */
void sim_tables_write(const struct sim_tables *tables,
                      enum sim_tables_part first, char *text, size_t size);

void sim_tables_clear(struct sim_tables *tables);

#endif
