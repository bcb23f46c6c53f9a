/* A saved scenario can stop reaching a mistake that is still there, as after a
 * change of the batch size. So before a failure that broke a rule is called
 * fixed, a short `raftsim test` looks for that rule too. */
#ifndef TOOLS_RULE_TEST_H
#define TOOLS_RULE_TEST_H

#include <stdbool.h>
#include <stddef.h>

#include "tools/command/failure/failure.h"
#include "tools/command/failure/guilty_place.h"

#define RULE_TEST_MAX_BREACHES 64u

/* What the test of one node has found. It has no pointers, so that the child
 * processes of several replays can share it. All zero at first. */
struct rule_test {
    char node[1024]; /* The value of --node, or "" before the test. */
    bool has_error;  /* The test could not be made. */
    size_t count;
    struct rule_test_breach {
        char rule[FAILURE_WHAT_SIZE];
        char function[FAILURE_SITE_SIZE]; /* It is "" if that is not known. */
    } breaches[RULE_TEST_MAX_BREACHES];
};

/* Returns whether the node breaks the rule in the function of `place`, or where
 * that cannot be compared. It makes the test unless that is done. `program` is
 * raftsim's name, as typed. If `has_error` is set afterwards, it has printed
 * why, and false means nothing. */
bool rule_test_finds(struct rule_test *test, const char *program,
                     const char *node, const char *rule,
                     const struct guilty_place *place);

#endif
