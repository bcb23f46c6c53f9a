/* One node of a program, whose outputs a test writes itself: no process runs.
 * JSON is written with ' for ", and without the outer braces. */
#ifndef TESTS_NODE_HARNESS_H
#define TESTS_NODE_HARNESS_H

#include "tools/command/program/internal.h"

#define HARNESS_TIMEOUT_US UINT64_C(1000)

struct node_harness {
    struct program program;
    struct program_node node; /* Node 1 of 3. */
    struct sim_apply_counts applies;
    struct sim_service_counts served;
    struct sim_input input; /* The last input; at first a timer. */
    uint8_t command[64];    /* Its bytes. */
};

/* Returns whether the declaration is accepted. With NULL, there is none. */
bool harness_begin(struct node_harness *harness, const char *declaration);

/* Makes a command of this client, which sets or gets the key, the next input.
 * It is a call if the program has a service. */
void harness_request(struct node_harness *harness, uint32_t client,
                     const char *key, bool is_read);

/* Sends that input, and returns its "id". */
unsigned harness_send(struct node_harness *harness);

/* Lets the node print a line, and returns what is wrong with it, or "". */
const char *harness_print_line(struct node_harness *harness, const char *line);

/* Does the same for the members of an object, formatted as by printf(). */
const char *harness_print(struct node_harness *harness, const char *format, ...)
    __attribute__((format(printf, 2, 3)));

void harness_end(struct node_harness *harness);

#endif
