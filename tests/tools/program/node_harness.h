/* Test harness for the adapter of programs, which are nodes that run as child
 * processes and exchange lines of JSON with raftsim. No process runs: the test
 * writes the node's lines itself, with ' for " and without the outer braces. */
#ifndef TESTS_NODE_HARNESS_H
#define TESTS_NODE_HARNESS_H

#include "tools/command/program/internal.h"

/* The node's election timeout. */
#define HARNESS_TIMEOUT_US UINT64_C(1000)

struct node_harness {
    struct program program;
    struct program_node node; /* Node 1 of 3. */
    struct sim_apply_counts applies;
    struct sim_service_counts served;
    struct sim_input input; /* The last input; at first a timer. */
    uint8_t command[64];    /* The encoded command of that input. */
};

/* Sets up the node with a declaration of its abilities, or none for NULL.
 * Returns whether the adapter accepts it. */
bool harness_begin(struct node_harness *harness, const char *declaration);

/* Makes the next input a request of this client that sets or gets the key. If
 * the program declares a service (a client API), it goes to that. */
void harness_request(struct node_harness *harness, uint32_t client,
                     const char *key, bool is_read);

/* Sends that input, and returns its "id". */
unsigned harness_send(struct node_harness *harness);

/* Lets the node print a line, and returns what is wrong with it, or "". */
const char *harness_print_line(struct node_harness *harness, const char *line);

/* Does the same for the members of an object, formatted as by printf(). */
const char *harness_print(struct node_harness *harness, const char *format, ...)
    __attribute__((format(printf, 2, 3)));

/* Frees what the harness owns. */
void harness_end(struct node_harness *harness);

#endif
