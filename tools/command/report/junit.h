/* Writes JUnit's XML.
 *
 * CI services compare a report with that of another commit, and find a test
 * case by its class and its name. So neither holds seeds, which may differ each
 * time. A class has one dot, because some services expect a package before it.
 * Every `time` is 0, because some services multiply it, and so that the same
 * runs give the same file. */
#ifndef TOOLS_JUNIT_H
#define TOOLS_JUNIT_H

#include "sim/base/text.h"
#include "tools/command/cli/strvec.h"

/* A test case fails if it has a `failure`. Otherwise it is skipped if it has a
 * message, and passes if it has none. */
struct junit_case {
    const char *name;
    const char *file;        /* Source that services link to, or NULL. */
    uint64_t line;           /* Line number in `file`. */
    const char *failure;     /* Type of the failure, or NULL. */
    struct sim_text message; /* Why it failed or was skipped. */
    /* Body of the failure, or output of a case that passes. */
    struct sim_text text;
};

/* A suite that is zero except for its name has no cases. */
struct junit_suite {
    const char *name;                /* Also the class of its cases. */
    struct sim_text xml;             /* Its <testcase> elements so far. */
    struct sim_text properties;      /* Its <property> elements so far. */
    uint64_t cases, failed, skipped; /* Numbers of cases. */
};

/* Adds a case to the suite, and frees its two texts. */
void junit_add(struct junit_suite *suite, struct junit_case one);

/* Adds an element `property` to the suite. */
void junit_add_property(struct junit_suite *suite, const char *name,
                        const char *value);

/* Returns the XML, to be freed, and frees the suites. Each suite names the Raft
 * under test: `node`, the value of --node, and `substituted`, the libraries
 * that its build replaced. The last suite gives the report its name, and lists
 * `guesses`, raftsim's assumptions about that Raft. */
char *junit_file(struct junit_suite *suites, size_t count, const char *node,
                 const struct strvec *substituted,
                 const struct strvec *guesses);

#endif
