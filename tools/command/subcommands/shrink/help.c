/* The page 'raftsim help shrink', without its options. */
#include "tools/command/cli/help.h"

static const struct help_line description[] = {
    {NULL,
     "Takes a saved FAILURE, or a scenario FILE and the seed with which it "
     "fails, and leaves out everything that the failure does not need: faults, "
     "clients, nodes, and settings of the nodes, the network and the disks. A "
     "change counts only if the same failure remains: the same property, "
     "violated in the same check."},
    {NULL,
     "These failures can be shrunk: a violated property, a broken contract, an "
     "exceeded upper bound (..._at_most), and a node whose process is ended by "
     "a signal. Other expectations need a control, because a run that does "
     "less always misses them. A run stopped at a limit did not fail, and "
     "cannot be shrunk; nor can a run that is not reproducible."},
    {NULL,
     "The largest cuts come first: time, nodes, whole nemeses, clients and "
     "features. At first the scenario stays random: each change gets several "
     "seeds, more if its runs are short, and variants with more frequent "
     "faults are searched for an earlier failure. Then the run is written out "
     "as a script, with each fault and client command at its time, and "
     "reduced. Last, elections and the fate of single messages are written out "
     "too, and times are rounded. While the result has more than 300 steps or "
     "12 actions, all this is repeated with more seeds."},
    {NULL,
     "The result never has more steps than the failure. It has more actions "
     "(faults, requests and rules for messages) only where they take the place "
     "of chance, and then at most 12. If it is not smaller, the output and its "
     "description say 'not shrunk'."},
    {NULL,
     "The size of a stall is the number of steps before the wait for progress. "
     "Changes are tried with a short wait, but stay only if the cluster stalls "
     "for all of 'progress_within'. The result may then have a shorter one."},
    {NULL,
     "The result is a scenario that fails with any seed, if all randomness "
     "can be removed. Otherwise it holds a seed that fails, and the last lines "
     "of the output say so. Its description says what happens. Its 'expect' "
     "keeps the expectation that failed and 'progress_within', and also "
     "'keeps_promises' and 'despite_faults' if they are needed."},
    {NULL, "The result is also tried with other random numbers in the nodes. "
           "If it needs particular ones, its elections are scripted with "
           "'expire_timer'. If that fails too, the output says so, and the "
           "file gets the key 'needs_timing', by which 'raftsim run' notices a "
           "run that misses the situation. Keep the saved failure too."},
    {NULL, "The result records the --node that failed, in 'shrunk_with'. That "
           "is only text: give --node again to run the result."},
    {NULL,
     "With --control, each change also has to pass with a correct "
     "implementation. The result is then a regression test: it fails for as "
     "long as the bug exists, and passes once the bug is fixed. The last lines "
     "of the output say whether it was checked."},
    {NULL, "The same failure gives the same result with any number of jobs, "
           "unless the time runs out first."},
    {NULL, NULL},
};

static const struct help_line exit_status[] = {
    {"0",
     "The scenario was written. Nothing more can be left out of it, or the "
     "time or the runs ran out."},
    {"1", "The failure did not show again."},
    {"2", "Wrong usage, a file that cannot be read or written, or a run that "
          "does not fail."},
    {"130", "Interrupted (Ctrl-C). The smallest scenario found so far was "
            "written."},
    {NULL, NULL},
};

static const struct help_line examples[] = {
    {NULL, "Save a failure, and shrink it:"},
    {help_failing_scenario, NULL},
    {help_failing_scenario_end, NULL},
    {"raftsim run lost.json --seed 7 --failures failures", NULL},
    {"raftsim shrink failures/lost-7.json -o min.json --time 5s", NULL},
    {NULL, "Shrink the run of a scenario and a seed:"},
    {"raftsim shrink lost.json --seed 7 -o min.json --runs 100", NULL},
    {NULL, "See it fail:"},
    {"raftsim run min.json", NULL},
    {NULL, "See why it fails:"},
    {"raftsim explain min.json", NULL},
    {NULL, NULL},
};

static const struct help_line common_options[] = {
    {"node", "the Raft to run; a saved failure names its own"},
    {"seed", "use this seed instead of the scenario's own"},
    {"output", "write the scenario to FILE instead of printing it"},
    {"time", "stop after this time (default: 60s)"},
    {"runs", "stop after N runs, the same on any machine"},
    {NULL, NULL},
};

const struct help_section shrink_page[] = {
    {"DESCRIPTION", description}, {help_usual_options, common_options},
    {"EXIT STATUS", exit_status}, {"ENVIRONMENT", help_environment},
    {"EXAMPLES", examples},       {NULL, NULL},
};
