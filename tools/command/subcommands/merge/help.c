/* The page 'raftsim help merge', without its options. */
#include "tools/command/cli/help.h"

static const struct help_line description[] = {
    {NULL,
     "Reads reports that 'raftsim sweep --json' wrote, from the shards of one "
     "sweep or from several sweeps of the same scenarios, and prints their "
     "joined result. Seeds that occur in several reports count once, so the "
     "order of the reports does not matter, and a report may be given twice or "
     "have been merged before. Missing shards and seeds are named."},
    {NULL, "When all shards are there, the joined report is byte-identical to "
           "that of the sweep without shards. The results of a corpus are "
           "joined by file name."},
    {NULL,
     "The same scenario and seed must have given the same result everywhere. "
     "If they did not, nothing is joined, and 'merge' says so and exits with "
     "3, because a run that is not reproducible is a failure. Reports of other "
     "scenarios, or of scenario files that changed in between, are rejected."},
    {NULL,
     "Reports of different builds of the Raft are rejected too. A report names "
     "its build by a hash of the files that --node names, and of the shared "
     "libraries, Python modules and Go packages that those use. Folders and "
     "the system's own libraries do not count. A report has no such name if it "
     "is from --command, or from raftsim 1.4.0 or earlier."},
    {NULL,
     "The reports of the shards of 'raftsim test' are joined to one verdict, "
     "with the exit codes of that command. Give each shard once."},
    {NULL,
     "If the shards of a test or a sweep had --baseline, give it here too. "
     "It is then compared with the rates of all runs, and can be updated. The "
     "reports hold all that --against has shown, so that option is not needed "
     "here."},
    {NULL, NULL},
};

static const struct help_line exit_status[] = {
    {"0", "Every shard and seed is there, and every run met the scenarios' "
          "expectations."},
    {"1", "A run failed, or a shard or seed is missing; with --strict, also: a "
          "part of a scenario tested nothing."},
    {"2", "Wrong usage, a file that cannot be read or written, or reports that "
          "cannot be joined."},
    {"3", "A run broke a contract or was not reproducible, or a worker died."},
    {NULL, "These exit codes are stable."},
    {NULL, NULL},
};

static const struct help_line examples[] = {
    {NULL, "Run a sweep in two shards, and join their reports:"},
    {"raftsim sweep swarm --seeds 1..1000 --shard 1/2 --json 1.json", NULL},
    {"raftsim sweep swarm --seeds 1..1000 --shard 2/2 --json 2.json", NULL},
    {"raftsim merge 1.json 2.json --json all.json", NULL},
    {NULL, "Turn a report into one for CI:"},
    {"raftsim merge all.json --junit junit.xml", NULL},
    {NULL, NULL},
};

static const struct help_line common_options[] = {
    {"json", "write the joined report"},
    {"junit", "write a report for CI"},
    {"verbose", "for tests, print every cause and topic"},
    {NULL, NULL},
};

const struct help_section merge_page[] = {
    {"DESCRIPTION", description},
    {help_usual_options, common_options},
    {"EXIT STATUS", exit_status},
    {"EXAMPLES", examples},
    {NULL, NULL},
};
