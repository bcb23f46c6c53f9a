/* `raftsim test` while it runs: it searches for failures, and then prepares the
 * evidence of each cause. */
#ifndef TOOLS_TEST_H
#define TOOLS_TEST_H

#include "tools/commands/test/verdict.h"
#include "tools/jobs/plan.h"
#include "tools/jobs/progress.h"

struct test {
    /* The options. */
    struct run_request request; /* with a node and a directory of failures */
    struct plan plan;           /* workers, their limits, and the shard */
    uint64_t time_us;           /* for all of it; 0: no limit */
    uint64_t runs;              /* of all shards; 0: no limit */
    struct option_number start; /* the first seed of the swarms */
    uint64_t stop_after;        /* so many runs that fail; 0: never */
    bool no_shrink;
    struct sweep_files files;
    const char *pages; /* a directory; NULL: none are made */

    const char *program; /* as this command was called */
    const struct sim_node_type *type;
    char *folder; /* of the shipped scenarios */
    struct progress progress;
    struct progress_bar bar; /* started with the test */
    enum driver_end end;
    char *unfinished; /* the command for a topic's run that the time ended */
    struct test_verdict verdict;
};

/* --- search.c ------------------------------------------------------------- */

/* Finds out the node's timeouts, and runs the topics and the swarms. */
void test_search(struct test *test);

/* The item that runs a scenario of the plan, by its place and name, without its
 * seeds. The path is to be freed. */
struct plan_item test_item(const struct test *test, uint64_t place,
                           const char *name);

/* By the wall clock: what is left of its time; UINT64_MAX without a limit. */
uint64_t test_left_us(const struct test *test);

/* --- evidence.c ----------------------------------------------------------- */

/* Saves, explains, shrinks and draws the examples, as far as the time allows.
 * False, after saying so on stderr, if a file could not be written. */
bool test_gather_evidence(struct test *test);

#endif
