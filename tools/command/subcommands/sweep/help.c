/* The page 'raftsim help sweep', without its options. */
#include "tools/command/cli/help.h"

static const struct help_line description[] = {
    {NULL, "Runs each FILE with each seed, as 'raftsim run' would. A folder "
           "stands for the *.json files in it; '-' is standard input, which is "
           "saved beside the failures. Workers get seeds in batches of 25 (of "
           "1, if nodes are programs): all files with one batch, then all with "
           "the next. Each worker is a process of its own, so a node that "
           "crashes, hangs or leaks memory ends only that worker. The seed "
           "that was running counts as failed, with the signal or limit that "
           "ended it, and another worker continues with the seeds after it. "
           "The failed seed is run once more, alone, to get its last steps."},
    {NULL, "Each run that fails is printed on one line, and the totals at the "
           "end. Standard output and reports are ordered by seed and contain "
           "no timings, so they are byte-identical for any -j. Progress, speed "
           "and elapsed time go to standard error: as a bar on a terminal, "
           "otherwise as a line from time to time. -j and --shard do not "
           "change which seeds --double-check runs twice."},
    {NULL, "Each failure is saved in DIR before it is printed, so killing the "
           "sweep loses no failure that was found. Ctrl-C ends the sweep in "
           "good order, with totals and reports of the runs so far."},
    {NULL, NULL},
};

static const struct help_line corpus[] = {
    {NULL,
     "With --corpus DIR, a failure that was found once is tested again each "
     "time. Every file in DIR whose name ends with .json is a saved failure. "
     "Before the first seed, a worker of its own replays each of them as "
     "'raftsim replay' does, within the limits of a seed; --time starts after "
     "that. In the order of their names, a line says what became of each:"},
    {"still failing", "It fails in the same way."},
    {"fails differently", "Something else goes wrong."},
    {"fixed", "It no longer fails, although the run did everything that was "
              "recorded, and continued."},
    {"diverged at step N",
     "The run diverged there, because the behaviour of the nodes has changed. "
     "The line says whether it fails; if it does not, that proves little."},
    {"undecided", "It does not fail, but the file has no steps to compare the "
                  "run with, as after the death of a worker; or it still "
                  "breaks the rule that led to the failure."},
    {"outdated", "It no longer repeats, perhaps only because raftsim has "
                 "changed. It counts as failing until you remove it; 'raftsim "
                 "replay' searches for the same failure."},
    {NULL,
     "A failure in the corpus that still fails counts like any other. A fixed "
     "one stays in DIR and is replayed the next time, until you remove it. The "
     "sweep also saves its own failures there, as NAME-SEED.json after the "
     "scenario's name. Another failure of that seed gets a longer name."},
    {NULL, "If a .json file in DIR is not a saved failure, nothing is run. A "
           "shard replays all of DIR as it finds it, including what other "
           "shards have saved there by then."},
    {NULL, NULL},
};

static const struct help_line guided_sweeps[] = {
    {NULL, "Before a run, a seed draws what the scenario leaves to it: each "
           "'one_of' and each 'chance' of a nemesis. With --guided, most runs "
           "take these draws from two of the best runs before them, a part of "
           "them drawn anew. Those runs are best that reached many coverage "
           "points in few steps (see 'raftsim help situations'). What then "
           "happens in the run is decided by its own seed."},
    {NULL, "Runs learn within batches of 250 seeds, in place of 25; each batch "
           "begins from nothing. So the results depend on the scenario, the "
           "node and the seeds, not on -j, --shard or other batches. If a run "
           "ends its worker, the rest of its batch is not guided."},
    {NULL, "The command that reproduces a guided run has the option --draws. "
           "Saved failures hold all that 'raftsim replay', 'explain' and "
           "'shrink' need. Guided runs are not a random sample, so a clean "
           "guided sweep does not show how few seeds fail."},
    {NULL, NULL},
};

static const struct help_line clean_sweep_meaning[] = {
    {NULL,
     "If none of N seeds failed, then fewer than 3 in N seeds of this scenario "
     "fail, with 95% confidence (the rule of three); the totals say so. This "
     "says nothing about situations that the scenario does not reach."},
    {NULL, NULL},
};

static const struct help_line reports[] = {
    {NULL,
     "The JSON report contains no timings and does not depend on the workers, "
     "so reports can be compared. Seeds and hashes are strings. It has:"},
    {"done", "the seeds that were run, as ranges"},
    {"failures", "each failed seed with the property, the message, the hash "
                 "and the command that reproduces the run; for an adapter that "
                 "died, its \"site\", and the stack in \"detail\""},
    {"batches",
     "for each batch that was run completely, a digest of its results"},
    {"remarks", "what tested nothing, with the number of such seeds and the "
                "first of them"},
    {"corpus", "the result of each failure in the corpus"},
    {NULL, "--junit writes the same for systems that read JUnit XML."},
    {NULL, NULL},
};

static const struct help_line exit_status[] = {
    {"0", "Every run met the scenarios' expectations, and no failure in the "
          "corpus still fails."},
    {"1", "A run failed, or was stopped by --max-steps or --max-virtual-time, "
          "or old causes ended all runs, or a feature or an expectation that "
          "was asked for was not evaluated; "
          "with --strict, also: a part of a scenario tested nothing."},
    {"2", "Wrong usage, a file that cannot be read or written, a scenario that "
          "is invalid or changed during the sweep, a file in the corpus that "
          "is not a failure, or workers that refused their work."},
    {"3", "A run broke a contract or was not reproducible, a worker died, or "
          "memory ran out."},
    {"130", "Interrupted (Ctrl-C). Totals and reports cover the runs so far."},
    {NULL, "These exit codes are stable."},
    {NULL, NULL},
};

static const struct help_line environment[] = {
    {"GITHUB_ACTIONS",
     "If 'true', the first 10 failures are also printed as annotations."},
    {"GITHUB_STEP_SUMMARY", "A file to which a summary in Markdown is added."},
    {NULL, NULL},
};

static const struct help_line examples[] = {
    {NULL, "Run ten thousand seeds on all processors:"},
    {"raftsim sweep swarm --seeds 1..10000", NULL},
    {NULL,
     "Run two scenarios for a minute in all, with a report for a CI service:"},
    {"raftsim sweep swarm swarm-leases --time 60s --junit junit.xml", NULL},
    {NULL,
     "Replay the failures found before, then run new seeds for a minute:"},
    {"raftsim sweep swarm swarm-leases --time 60s --corpus failures", NULL},
    {NULL, "Run the second quarter of the seeds, on one of four machines:"},
    {"raftsim sweep swarm --seeds 1..10000 --shard 2/4 --json 2.json", NULL},
    {NULL, NULL},
};

static const struct help_line common_options[] = {
    {"node", "the Raft to run (default: the built-in Raft)"},
    {"seeds", "run each of these seeds"},
    {"time", "run seeds for this long"},
    {"set", "change a key of the scenario, such as nodes=3"},
    {"jobs", "use N workers (default: one for each processor)"},
    {"junit", "write a report for CI"},
    {NULL, NULL},
};

const struct help_section sweep_page[] = {
    {"DESCRIPTION", description},
    {help_usual_options, common_options},
    {"CORPUS", corpus},
    {"GUIDED SWEEPS", guided_sweeps},
    {"WHAT A CLEAN SWEEP PROVES", clean_sweep_meaning},
    {"REPORTS", reports},
    {"EXIT STATUS", exit_status},
    {"ENVIRONMENT", environment},
    {"EXAMPLES", examples},
    {NULL, NULL},
};
