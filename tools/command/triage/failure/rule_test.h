/* A saved scenario can stop reaching a mistake that is still there, as after a
 * change of the batch size. So before a failure that broke a rule is called
 * fixed, a short `raftsim test` looks for that rule too. */
#ifndef TOOLS_RULE_TEST_H
#define TOOLS_RULE_TEST_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "tools/command/triage/failure/failure.h"

#define RULE_TEST_MAX_BREACHES 64u

/* What the test of one node has found. It has no pointers, so that the child
 * processes of several replays can share it. All zero at first. */
struct rule_test {
    char node[1024]; /* The value of --node, or "" before the test. */
    bool has_error;  /* The test could not be made. */
    size_t count;
    char rules[RULE_TEST_MAX_BREACHES][FAILURE_WHAT_SIZE];
};

/* Returns whether the node breaks the rule anywhere, because a renamed function
 * cannot be told from another one. It makes the test unless that is done.
 * `program` is raftsim's name, as typed, and `n_workers` is 0 for the default.
 * Each worker may take `memory_bytes`, as the run that it has to confirm could.
 * If `has_error` is set afterwards, it has printed why, and false means
 * nothing. */
bool rule_test_finds(struct rule_test *test, const char *program,
                     const char *node, uint32_t n_workers,
                     uint64_t memory_bytes, const char *rule);

#endif
