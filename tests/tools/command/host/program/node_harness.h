/* Test harness for the adapter of programs, which exchange lines of JSON with
 * raftsim. No process runs: the test writes the node's lines itself, with ' for
 * " and without the outer braces. */
#ifndef TESTS_NODE_HARNESS_H
#define TESTS_NODE_HARNESS_H

#include <stdint.h>

#include "tools/command/host/program/internal.h"

/* The node's election timeout. */
#define HARNESS_TIMEOUT_US UINT64_C(1000)

struct node_harness {
    struct program program;           /* What the program has declared. */
    struct program_node node;         /* Node 1 of 3. */
    struct sim_apply_counts applies;  /* Counts entries the node applied. */
    struct sim_service_counts served; /* Counts its answers to clients. */
    struct sim_input input; /* The event to give the node; at first a timer. */
    uint8_t command[64];    /* The bytes of that input's client request. */
};

/* Sets up the node with `declaration`, the JSON in which a program lists its
 * abilities, or with none for NULL. Returns whether the adapter accepts it. */
bool harness_begin(struct node_harness *harness, const char *declaration);

/* Sets `input` to a request of this client, which gets the key if `is_read`,
 * and else sets it. If the program declares its own API for clients, the
 * request goes to that API. */
void harness_request(struct node_harness *harness, uint32_t client,
                     const char *key, bool is_read);

/* Sends `input` to the node, and returns the "id" member of its JSON line. */
unsigned harness_send(struct node_harness *harness);

/* Lets the node print a line, and returns what is wrong with it, or "". */
const char *harness_print_line(struct node_harness *harness, const char *line);

/* Like harness_print_line(), for a line with one JSON object whose members are
 * formatted as by printf(). */
const char *harness_print(struct node_harness *harness, const char *format, ...)
    __attribute__((format(printf, 2, 3)));

/* Frees what the harness owns. */
void harness_end(struct node_harness *harness);

#endif
