/* Says how and where the process of a run has ended early. */
#ifndef TOOLS_POST_MORTEM_H
#define TOOLS_POST_MORTEM_H

#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>

#include "sim/engine/run/simulation.h"
#include "tools/command/triage/diagnosis/diagnosis.h"
#include "tools/command/triage/failure/failure.h"
#include "tools/command/workers/process/child.h"

#define DEATH_TEXT_SIZE (FAILURE_KIND_SIZE + 160u)

struct death {
    struct failure failure;
    struct sim_whereabouts at; /* Node, step and time; step 0: unknown. */
    /* The failure's kind, with the error that the node printed. */
    char how[FAILURE_KIND_SIZE];
    bool is_of_raftsim; /* It crashed while no node's code ran. */
    bool hides_failure; /* The run had ended with a failure, as in destroy(). */

    /* The rest is zero unless the process was in a run of an adapter. */
    bool is_of_adapter;
    struct diagnosis diagnosis; /* The stack, and the node's last lines. */
    /* raftsim's limit on memory has ended it, which is no finding. */
    bool is_memory_limit;
    uint64_t memory_bytes; /* That limit, or 0 if it is not known. */
};

/* Reads the end of a process, with its crash record if it has one. */
struct death death_read(const struct child_end *end);

/* Returns what the node did, such as "hung". */
const char *death_verb(const struct death *death);

/* Writes and returns a text such as "node 2 ended its process in step 812
 * at 1.203412 s: killed by SIGABRT". */
const char *death_describe(const struct death *death,
                           char message[DEATH_TEXT_SIZE]);

/* Prints the stack with its source, and what the node printed last. */
void death_print_diagnosis(const struct death *death, FILE *out);

/* Returns the lines that report `is_memory_limit`, to be freed. They begin with
 * a verb, and have no newline at the end. */
char *death_describe_memory_limit(const struct death *death);

void death_clear(struct death *death);

#endif
