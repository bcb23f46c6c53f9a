/* The page 'raftsim help measure', without its options. */
#include "tools/command/cli/help.h"

static const struct help_line description[] = {
    {NULL, "Runs the scenario FILE with the same seeds for each value of "
           "--vary and each --node, and prints a row of figures for each. All "
           "times are virtual, so the figures are the same on any machine and "
           "for any -j. Every property is checked as in a sweep, and a run "
           "that is not as expected is a failure."},
    {NULL, "--vary and --with take the keys and values of 'raftsim help set'. "
           "A list or an object, such as [1,2], is not split at its commas. "
           "All rows are checked before the first run."},
    {NULL, NULL},
};

static const struct help_line estimates[] = {
    {NULL, "Each row has the median with its 95% confidence interval, the 99th "
           "percentile, the worst and the mean of these, within the scenario's "
           "duration:"},
    {"to the next leader",
     "from a fault after which the leader is down, paused or without a "
     "majority, until another one is elected. Faults before the first leader "
     "set the stage, and do not count unless none is ever elected"},
    {"to the next answer",
     "from any fault until a client has an answer to a request that it sent "
     "after the fault"},
    {"client latency", "from the first request for an operation until its "
                       "answer, retries included; exact to 1/128"},
    {"commits a second", "of each run; here the worst is the lowest"},
    {"needless elections",
     "of each run: leaders elected in place of one that was running, could "
     "reach a majority, and had neither handed over nor been removed"},
    {NULL, "A stopping leader, or one whose disk hangs, counts as lost. If "
           "it works again before it is replaced, there is no sample. "
           "Replacing a leader over slow or lossy links is a needless "
           "election. If that leader steps down and is never replaced, the "
           "run gives a censored time to the next leader."},
    {NULL, "The time to the next answer includes the clients' timeout, and "
           "their idle time at a low rate. A waiting client begins nothing "
           "new, so an outage gives one long latency for each client. "
           "workload.start keeps the first election out of the latencies."},
    {NULL, "A failed run gives its samples up to the failure, or none if its "
           "process died or hung. 'raftsim run --json --samples' prints the "
           "raw waits in microseconds, with > for a censored one and *N for "
           "repeats."},
    {NULL, "A wait that was given up, or had not ended when its run did, is "
           "censored: it is counted, and enters the figures as longer than it "
           "was seen to be (Kaplan-Meier). A figure that such waits leave open "
           "is printed as a lower bound, such as '>58,000'. A run that ends "
           "in a wait after a fault is 'not recovered'."},
    {NULL, "The confidence interval assumes no distribution. It takes runs as "
           "independent, but not the samples within one, and needs six runs. "
           "It comes from a sign test over runs, and is approximate if a run "
           "has several samples. Above 1,000 seeds, neighbouring runs count as "
           "one."},
    {NULL, NULL},
};

static const struct help_line exit_status[] = {
    {"0", "Every run was as expected, whatever the figures."},
    {"1", "A property was violated, an expectation was not met or never "
          "evaluated, the Raft lacks a feature that was asked for, or a run "
          "reached a limit. The figures are printed all the same."},
    {"2", "Wrong usage, a wrong key or value, an invalid scenario, or a file "
          "that cannot be read or written."},
    {"3", "A node broke its contract or ended its process, or memory ran out."},
    {"130", "Interrupted (Ctrl-C). The figures are of the runs so far."},
    {NULL, NULL},
};

static const struct help_line json_output[] = {
    {NULL, "--json writes one object with command, scenario, description, "
           "first_seed, last_seed, complete and rows. A row has:"},
    {"settings", "the value of each varied key; beside it are node and lacks"},
    {"runs", "their number, and those of failed and unrecovered"},
    {"QUANTITY",
     "to_leader_ms, to_answer_ms, latency_ms, commits_per_second and "
     "needless_elections. Each has samples and censored; median, median_low, "
     "median_high, p99, worst and mean, or null; lower_bounds, which names "
     "those that are one; worst_seed and worst_command; with --beside, beside. "
     "A column of --csv joins both names: to_leader_ms_median."},
    {"failures", "for each kind: what and runs, and for the first one seed, "
                 "problem, repeat and saved"},
    {NULL, NULL},
};

static const struct help_line examples[] = {
    {NULL, "Compare election timeouts for five servers in three regions:"},
    {"raftsim measure recipes/three-regions --html regions.html \\", NULL},
    {"    --vary raft.election_timeout=100ms,150ms,300ms,500ms,1s", NULL},
    {NULL, "Repeat figure 16 of the Raft paper, beside the paper's results:"},
    {"raftsim measure recipes/figure-16 --beside recipes/paper/figure-16",
     NULL},
    {NULL, "A grid, for a spreadsheet:"},
    {"raftsim measure recipes/three-regions --seeds 1..20 --csv grid.csv \\",
     NULL},
    {"    --vary raft.pre_vote=true,false --vary network.drop=0%,5%", NULL},
    {NULL, NULL},
};

static const struct help_line common_options[] = {
    {"vary", "make a row for each of these values"},
    {"node", "a Raft to measure; may be repeated"},
    {"seeds", "run each row with these seeds (default: 1..100)"},
    {"csv", "write the figures for a spreadsheet"},
    {"html", "write a page with plots"},
    {NULL, NULL},
};

const struct help_section measure_help[] = {
    {"DESCRIPTION", description}, {help_usual_options, common_options},
    {"FIGURES", estimates},       {"JSON OUTPUT", json_output},
    {"EXIT STATUS", exit_status}, {"ENVIRONMENT", help_environment},
    {"EXAMPLES", examples},       {NULL, NULL},
};
