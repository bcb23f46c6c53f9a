/* The page 'raftsim help test', but for its options. */
#include "tools/cli/help.h"

static const struct help_line description[] = {
    {NULL,
     "Tests a Raft implementation without a scenario of yours. It goes from "
     "easy to hard on 3, 4 and 5 nodes: elections, replication, partitions, "
     "crashes, disks, determinism, then each feature that the node declares. "
     "The rest of the time goes to the shipped swarms. First it measures "
     "whether the node keeps an election timeout of its own; if so, all times "
     "are scaled to that."},
    {NULL,
     "Only properties, promises and rules are checked. Being slow or lacking a "
     "feature is not a failure."},
    {NULL,
     "A failure does not end the test. Failures are grouped by cause: the "
     "check that failed, or the rule whose breach led there. Each cause has a "
     "sentence, a saved run, a shrunk scenario, and the commands that explain "
     "and show it."},
    {NULL, NULL},
};

static const struct help_line results[] = {
    {"passed", "No run of the topic failed."},
    {"UNSAFE", "A safety property was violated."},
    {"STALLS", "The cluster made no progress, or left a request unanswered, "
               "although it could have."},
    {"DISOBEYS", "The node did not obey a setting of a feature that it "
                 "declares."},
    {"BROKEN", "The node died, hung or broke the contract with the simulator, "
               "or a run was not reproducible."},
    {"deviates", "A step broke a rule of the paper, and no property was "
                 "violated. This fails only with --rules."},
    {"allowed", "Only checks failed that --allow waives."},
    {"not tested", "The line says why."},
    {NULL, NULL},
};

static const struct help_line exit_status[] = {
    {"0", "Passed, possibly with deviations and allowed checks."},
    {"1", "Unsafe, stalls or disobeys; with --rules, also deviates. Or no run "
          "ended in time."},
    {"2", "Wrong usage, a file that cannot be read or written, or workers that "
          "refused their work."},
    {"3", "Broken, and nothing worse."},
    {"130", "Interrupted (Ctrl-C). The verdict covers the runs so far."},
    {NULL, NULL},
};

static const struct help_line examples[] = {
    {NULL, "Test a Raft in Python:"},
    {"raftsim help template > my_raft.py", NULL},
    {"raftsim test --node 'python3 my_raft.py' --time 10s", NULL},
    {NULL, "Make the same runs on any machine, in two shards:"},
    {"raftsim test --runs 200 --shard 1/2 --json 1.json", NULL},
    {"raftsim test --runs 200 --shard 2/2 --json 2.json", NULL},
    {"raftsim merge 1.json 2.json", NULL},
    {NULL, NULL},
};

const struct help_section test_page[] = {
    {"DESCRIPTION", description}, {"RESULTS", results},
    {"EXIT STATUS", exit_status}, {"ENVIRONMENT", help_environment},
    {"EXAMPLES", examples},       {NULL, NULL},
};
