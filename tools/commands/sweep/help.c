#include <stddef.h>

#include "tools/cli/command.h"
#include "tools/cli/help.h"

const struct options_spec help_sweep_options[] = {
    {HELP_SWEEP_SEEDS, "seeds", "A..B",
     "Run the seeds from A to B, both included. With --start-from, both count "
     "from there: '--start-from 1000 --seeds 1..50' runs 1000 to 1049."},
    {HELP_SWEEP_NODE, "node", "NAME|FILE.so",
     "The Raft implementation to run: 'builtin' (default), an adapter's NAME, "
     "the path of a shared object or a program, with a '/' in it, or a command "
     "line, with a space in it: 'python3 my_raft.py'. See 'raftsim help "
     "nodes'."},
    {'t', "time", "TIME",
     "Start no further batch after TIME of wall-clock time: 500ms, 60s, 5m or "
     "1h. Without --seeds, run seeds without end, from 1 or --start-from."},
    {'j', "jobs", "N",
     "Run N workers at the same time (default: one for each processor)."},
    {HELP_SWEEP_START_FROM, "start-from", "git|SEED",
     "First seed. 'git' derives it from the hash of the checked-out commit: "
     "each commit tests different seeds, and always the same ones."},
    {HELP_SWEEP_SHARD, "shard", "I/N",
     "Run part I, from 1, of N: every Nth batch of seeds. The parts run "
     "independently; 'raftsim merge' joins their reports."},
    {'m', "max-steps", "N",
     "Stop each run after N steps. It is then undecided, and counts as "
     "failed."},
    {HELP_SWEEP_MAX_VIRTUAL_TIME, "max-virtual-time", "TIME",
     "Stop each run before anything that happens later than TIME, in virtual "
     "time. It is then undecided, and counts as failed."},
    {HELP_SWEEP_MAX_WALL_TIME, "max-wall-time", "TIME",
     "Treat a run that takes longer than TIME of wall-clock time as hung, and "
     "kill its worker (default: 30s; 10m if the node is a program)."},
    {HELP_SWEEP_MAX_MEMORY, "max-memory", "SIZE",
     "Limit the address space of each worker, such as 512MiB (default: 2GiB)."},
    {HELP_SWEEP_DOUBLE_CHECK, "double-check", "N",
     "Run every Nth seed (those that N divides) twice, side by side, and "
     "compare the two runs step by step, as 'raftsim run' does. -j and --shard "
     "do not change which seeds these are."},
    {HELP_SWEEP_STOP_AFTER, "stop-after", "N",
     "Stop after the batch that contains the Nth failure."},
    {HELP_SWEEP_COMMAND, "command", "FILE",
     "Command that the workers run instead of this one, such as a build with "
     "another Raft library or a wrapper script."},
    {'f', "failures", "DIR",
     "Save each failure in DIR as soon as it is found (default: "
     "raftsim-failures)."},
    {HELP_SWEEP_MAX_ALIKE, "max-alike", "N",
     "List and save at most N failures of the same kind for each FILE. The "
     "others are only counted, and are in the reports (default: 10)."},
    {HELP_SWEEP_GUIDED, "guided", NULL,
     "Let runs learn from each other which clusters and faults reach much in "
     "few steps. See GUIDED SWEEPS."},
    {HELP_SWEEP_RULES, "rules", NULL,
     "Expect each FILE to keep the rules of the paper too, as 'raftsim run' "
     "does. Defects are found in far fewer seeds, but an implementation that "
     "follows other rules fails although it does no harm."},
    {HELP_SWEEP_STRICT, "strict", NULL,
     "Fail if a part of a scenario tested nothing, such as a crash of a node "
     "that was down. Random faults fail only if no seed had them, so run some "
     "hundred. For shards, give it to 'raftsim merge'."},
    {'q', "quiet", NULL,
     "Print only failures and the final verdict, and no progress."},
    {HELP_SWEEP_CORPUS, "corpus", "DIR",
     "Save failures in DIR instead of that of --failures, and replay those "
     "that "
     "are already there before the first seed."},
    {HELP_SWEEP_JSON, "json", "FILE",
     "Write the report as JSON, for programs and for 'raftsim merge'. '-' is "
     "standard output; the text for people then goes to standard error."},
    {HELP_SWEEP_JUNIT, "junit", "FILE",
     "Write the report as JUnit XML, with a test case for each scenario, and "
     "for each failure of the corpus."},
    {HELP_SWEEP_HTML, "html", "DIR",
     "Leave a page for each saved failure in this directory, as 'raftsim view' "
     "makes it."},
    {'h', "help", NULL, "Print this page."},
    {0, NULL, NULL, NULL},
};

static const struct help_line description[] = {
    {NULL,
     "Runs each FILE with each seed, as 'raftsim run' would. A folder stands "
     "for the *.json files in it; '-' is standard input, which is saved beside "
     "the failures. Workers get seeds "
     "in batches of 25 (of 1, if nodes are programs): all files with one "
     "batch, then all with the next. Each "
     "worker is a process of its own, so a node that crashes, hangs or leaks "
     "memory ends only that worker. The seed that was running counts as "
     "failed, "
     "with the signal or limit that ended it, and another worker continues "
     "with "
     "the seeds after it. The failed seed is run once more, alone, to get its "
     "last steps."},
    {NULL,
     "Each run that fails is printed on one line, and the totals at the end. "
     "Standard output and reports are ordered by seed and contain no timings, "
     "so they are byte-identical for any -j. Progress, speed and elapsed time "
     "go to standard error: as a bar on a terminal, otherwise as a line from "
     "time to time."},
    {NULL,
     "Each failure is saved in DIR before it is printed, so killing the sweep "
     "loses no failure that was found. Ctrl-C ends the sweep in good order, "
     "with totals and reports of the runs so far."},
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
    {NULL,
     "A failure in the corpus that still fails counts like any other. A fixed "
     "one stays in DIR and is replayed the next time, until you remove it. The "
     "sweep also saves its own failures there, as NAME-SEED.json after the "
     "scenario's name, so the same seed always uses the same file."},
    {NULL, "If a .json file in DIR is not a saved failure, nothing is run. A "
           "shard replays all of DIR as it finds it, including what other "
           "shards have saved there by then."},
    {NULL, NULL},
};

static const struct help_line guided[] = {
    {NULL,
     "Before a run, a seed draws what the scenario leaves to it: each 'one_of' "
     "and each 'chance' of a nemesis. With --guided, most runs take these "
     "draws "
     "from two of the best runs before them, a part of them drawn anew. Those "
     "runs are best that reached many coverage points in few steps (see "
     "'raftsim help situations'). What then happens in the run is decided by "
     "its own seed."},
    {NULL,
     "Runs learn within batches of 250 seeds, in place of 25; each batch "
     "begins "
     "from nothing. So the results depend on the scenario, the node and the "
     "seeds, not on -j, --shard or other batches. If a run ends its worker, "
     "the "
     "rest of its batch is not guided."},
    {NULL,
     "The command that reproduces a guided run has the option --draws. Saved "
     "failures hold all that 'raftsim replay', 'explain' and 'shrink' need. "
     "Guided runs are not a random sample, so a clean guided sweep does not "
     "show how few seeds fail."},
    {NULL, NULL},
};

static const struct help_line proof[] = {
    {NULL,
     "If none of N seeds failed, then fewer than 3 in N seeds of this scenario "
     "fail, with 95% confidence (the rule of three); the totals say so. This "
     "says nothing about situations that the scenario does not reach."},
    {NULL, NULL},
};

static const struct help_line reports[] = {
    {NULL, "The JSON report contains no timings and does not depend on the "
           "workers, so reports can be compared. Seeds and hashes are strings. "
           "It has:"},
    {"done", "the seeds that were run, as ranges"},
    {"failures",
     "each failed seed with the property, the message, the hash and "
     "the command that reproduces the run"},
    {"batches", "for each batch that was run completely, a digest of its "
                "results"},
    {"remarks", "what tested nothing, with the number of such seeds and the "
                "first of them"},
    {"corpus", "the result of each failure in the corpus"},
    {NULL, "--junit writes the same for systems that read JUnit XML."},
    {NULL, NULL},
};

static const struct help_line exit_status[] = {
    {"0", "Every run met the scenarios' expectations, and no failure in the "
          "corpus still fails."},
    {"1", "A run failed, or was stopped by --max-steps or --max-virtual-time; "
          "with --strict, also: a part of a scenario tested nothing."},
    {"2",
     "Wrong usage, a file that cannot be read or written, a scenario that "
     "is invalid or changed during the sweep, a file in the corpus that is "
     "not a failure, or workers that refused their work."},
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

static const struct help_section sections[] = {
    {"DESCRIPTION", description},
    {"CORPUS", corpus},
    {"GUIDED SWEEPS", guided},
    {"WHAT A CLEAN SWEEP PROVES", proof},
    {"REPORTS", reports},
    {"EXIT STATUS", exit_status},
    {"ENVIRONMENT", environment},
    {"EXAMPLES", examples},
    {NULL, NULL},
};

const struct help_topic help_sweep = {
    .name = "sweep",
    .chapter = '1',
    .purpose = "run many seeds in parallel, isolated from each other",
    .run = cmd_sweep,
    .usage = "FILE... --seeds A..B | --time TIME",
    .options = help_sweep_options,
    .sections = sections,
};
