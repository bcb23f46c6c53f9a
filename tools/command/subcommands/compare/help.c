/* The page 'raftsim help compare', without its options. */
#include "tools/command/cli/help.h"

static const struct help_line description[] = {
    {NULL, "Runs each FILE with each seed on each implementation. Each run has "
           "a process of its own, so an implementation that crashes, or prints "
           "nothing for 30 s (a program: 10 minutes), loses only that run. A "
           "process gets 2 GiB of memory."},
    {NULL, NULL},
};

static const struct help_line output[] = {
    {NULL, "The first table shows the result of each scenario: 'as expected', "
           "or the worst result with the number of runs that had it. From bad "
           "to worse:"},
    {"lacks X",
     "An expectation was not met, no property was violated, and the "
     "scenario requires X, which the implementation says it does not "
     "have."},
    {"/expect/..., /faults/N",
     "This expectation was not met, or this step never "
     "ran, although no feature was lacking."},
    {"without X",
     "Added if the implementation does not have a feature that the "
     "scenario would use, such as pre-vote, which is on by "
     "default."},
    {"violates X", "The property was violated."},
    {"breaks its contract", "The node broke its contract with the simulator."},
    {"anything else", "How the process died."},
    {NULL, "Then follow:"},
    {"results",
     "for each implementation, how many runs ended in which way, and "
     "which properties were violated"},
    {"figures",
     "of the runs that every implementation completed: leaders, "
     "commits, messages and bytes for each commit, the share of time "
     "without a leader, and the recovery time: from a fault (a "
     "crash, a partition, ...) until an entry is committed that did "
     "not exist when the fault struck. Faults that a run ended without "
     "recovering from are counted apart"},
    {"failures", "for each scenario that was not as expected, the first seed "
                 "with the worst result, and the reason; 'raftsim run FILE "
                 "--seed N --node NAME' shows the whole run, with '--set "
                 "other_rafts=null' if the file has that key"},
    {"differences", "where the implementations say that they deviate from the "
                    "paper by choice"},
    {NULL, NULL},
};

static const struct help_line exit_status[] = {
    {"0", "The tables are complete, whatever their results."},
    {"2", "Wrong usage, a file that cannot be read or written, an invalid "
          "scenario, or an implementation that was not found."},
    {"3", "An implementation has no usable adapter, or memory ran out."},
    {"130", "Interrupted (Ctrl-C). The tables show the runs so far."},
    {NULL, NULL},
};

static const struct help_line examples[] = {
    {NULL,
     "Compare a Raft in Python with the built-in Raft, with ten seeds each:"},
    {"raftsim help template > template.py", NULL},
    {"raftsim compare first-election --node builtin --node template.py", NULL},
    {NULL, "Compare them on three nodes, and save the tables:"},
    {"raftsim compare leader-crash --node builtin --node template.py \\", NULL},
    {"    --set nodes=3 --seeds 1..3 -o tables.md", NULL},
    {NULL, NULL},
};

static const struct help_line common_options[] = {
    {"node", "a Raft to compare; give it once for each"},
    {"seeds", "run each of these seeds (default: 1..10)"},
    {"set", "change a key of the scenario, such as nodes=3"},
    {"output", "also write the tables as Markdown"},
    {NULL, NULL},
};

const struct help_section compare_page[] = {
    {"DESCRIPTION", description},
    {help_usual_options, common_options},
    {"OUTPUT", output},
    {"EXIT STATUS", exit_status},
    {"ENVIRONMENT", help_environment},
    {"EXAMPLES", examples},
    {NULL, NULL},
};
