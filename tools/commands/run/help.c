#include <stddef.h>

#include "tools/cli/command.h"
#include "tools/cli/help.h"

const struct options_spec help_run_options[] = {
    {'s', "seed", "N",
     "Run with this seed instead of the scenario's own: 0 to "
     "18446744073709551615, decimal or 0x hexadecimal."},
    {HELP_RUN_NODE, "node", "NAME|FILE.so",
     "The Raft implementation to run: 'builtin' (default), an adapter's NAME, "
     "the path of a shared object or a program, with a '/' in it, or a command "
     "line, with a space in it: 'python3 my_raft.py'. See 'raftsim help "
     "nodes'."},
    {HELP_RUN_SEEDS, "seeds", "A..B",
     "Run each FILE with the seeds from A to B, both included: all files with "
     "one seed, then all with the next. Only runs that fail are printed, one a "
     "line, and totals at the end; with --json, every run."},
    {HELP_RUN_UNTIL_FAILURE, "until-failure", NULL,
     "Stop at the first run that fails. Without --seeds, try seeds without "
     "end, "
     "from --seed (default: 1)."},
    {HELP_RUN_WITHOUT, "without", "LIST",
     "Leave nemeses out, such as /nemeses/3,/nemeses/7 (counted from 0). They "
     "never act, and all other random choices stay the same."},
    {HELP_RUN_GUIDED, "guided", NULL,
     "With --seeds or --until-failure, let each run learn from those before, "
     "as 'raftsim help sweep' describes. With --json, a line with the \"seed\" "
     "and the \"draws\" of a run precedes it, unless it draws what its seed "
     "draws."},
    {HELP_RUN_DRAWS, "draws", "SEEDS",
     "Draw what the scenario leaves to the seed before the run (each 'one_of' "
     "and each 'chance' of a nemesis) from these 16 seeds instead of --seed, "
     "each a part of it. Guided runs print them."},
    {HELP_RUN_FAILURES, "failures", "DIR",
     "Save each run that fails to a file in the directory DIR. The file holds "
     "all that is needed to replay the run, even after the code has changed. "
     "See 'raftsim help replay'."},
    {HELP_RUN_MAX_ALIKE, "max-alike", "N",
     "With --seeds or --until-failure, list and save at most N failures of the "
     "same kind for each FILE. The others are only counted (default: 10)."},
    {'t', "trace", "FILE",
     "Write the trace of the run to FILE, one record a step: when it happened, "
     "at which node, what the node received and what it did. '-' is standard "
     "output."},
    {HELP_RUN_TRACE_FORMAT, "trace-format", "story|jsonl|etcd-tla",
     "Format of the trace: 'story' is text for people (default); 'jsonl' is "
     "JSON Lines with all that is needed to check the run with another "
     "program; "
     "'etcd-tla' is the input of the TLA+ trace specification of "
     "etcd-io/raft, for one run only."},
    {'v', "verbose", NULL,
     "Print the trace on standard error while the scenario runs."},
    {'j', "json", NULL,
     "Print each run's summary as one line of JSON, and nothing else, on "
     "standard output. Seeds and hashes are strings."},
    {'q', "quiet", NULL,
     "Print only failures and the final verdict, and no progress."},
    {'m', "max-steps", "N",
     "Stop after N steps. The run is then undecided: exit status 1."},
    {HELP_RUN_MAX_TIME, "max-virtual-time", "TIME",
     "Stop before anything that happens later than TIME, in virtual time: "
     "500ms, 60s, 5m or 1h. The run is then undecided: exit status 1."},
    {HELP_RUN_DOUBLE_CHECK, "double-check", "N",
     "Run every Nth seed (those that N divides) twice, side by side, and "
     "compare the two runs step by step; 1 is every seed. If they differ, the "
     "run is not reproducible: raftsim prints both sides of the first step "
     "that "
     "differs, and exits with 3."},
    {HELP_RUN_STRICT, "strict", NULL,
     "Fail if a part of the scenario tested nothing, such as a crash of a node "
     "that was down. Random faults fail only if none of the seeds had them."},
    {HELP_RUN_RULES, "rules", NULL,
     "Expect each FILE to keep the rules of the paper too, as \"keeps_rules\": "
     "true in its \"expect\" does: a run then fails at the first step that "
     "breaks one, even if nothing comes of it."},
    {HELP_RUN_SITUATIONS, "situations", NULL,
     "List every coverage point in the summary, with the number of times the "
     "run reached it. See 'raftsim help situations'."},
    {HELP_RUN_NO_CHECKS, "no-checks", NULL,
     "Check no property and record no coverage, to measure what both cost. The "
     "run and its hash stay the same."},
    {'h', "help", NULL, "Print this page."},
    {0, NULL, NULL, NULL},
};

static const struct help_line description[] = {
    {NULL,
     "Runs each FILE ('-' is standard input, a folder stands for the *.json "
     "files in it) to its end and prints a summary: "
     "what happened, how often each property was evaluated, a hash over every "
     "step, and whether the run met the scenario's expectations."},
    {NULL,
     "The first violation of a property ends a run. The summary then names the "
     "violated property, prints the last 20 steps before the violation (the "
     "run is repeated to get them) and gives the command that reproduces it. "
     "Client histories are checked at the end of a run, if nothing was "
     "violated "
     "before."},
    {NULL,
     "With several files, the last lines name each failure, with the command "
     "that reproduces it. If GITHUB_ACTIONS is 'true', the first 10 failures "
     "are also printed as annotations."},
    {NULL,
     "A property that was never evaluated is marked as such, because the run "
     "did not confirm it. A run that reached few coverage points (split votes, "
     "log conflicts, crashes in between) proves little, so the summary says "
     "how "
     "many it reached."},
    {NULL,
     "What had no effect is listed as well: steps that changed nothing, "
     "nemeses that never struck, clients that reached no server, and "
     "expectations that were met before their time began. --strict makes a "
     "failure of it."},
    {NULL,
     "The same scenario and seed give the same run, event for event. An "
     "implementation that depends on anything else, such as an address, "
     "uninitialised memory, a clock or static state left by an earlier run, "
     "breaks this guarantee. --double-check finds it: two simulations in one "
     "process, each with its own memory, take turns, and each step of one must "
     "equal the other's to the last byte. This takes about twice as long as "
     "one run."},
    {NULL,
     "Options may follow files, and may be shortened as long as they stay "
     "unambiguous; '--' ends them."},
    {NULL, NULL},
};

static const struct help_line examples[] = {
    {NULL, "Run a shipped scenario with seed 7:"},
    {"raftsim run leader-crash --seed 7", NULL},
    {NULL, "Read what happened, step by step:"},
    {"raftsim run leader-crash --trace - | more", NULL},
    {NULL, "Run every scenario, and save the results for a program:"},
    {"raftsim run --json scenarios > results.jsonl", NULL},
    {NULL, "Run a hundred seeds:"},
    {"raftsim run swarm --seeds 1..100", NULL},
    {NULL, "Run until a seed fails:"},
    {"raftsim run swarm --until-failure", NULL},
    {NULL, NULL},
};

static const struct help_section sections[] = {
    {"DESCRIPTION", description},
    {"EXIT STATUS", help_run_exit},
    {"ENVIRONMENT", help_environment},
    {"EXAMPLES", examples},
    {NULL, NULL},
};

const struct help_topic help_run = {
    .name = "run",
    .chapter = '1',
    .purpose = "run scenarios and report the results",
    .run = cmd_run,
    .usage = "FILE...",
    .options = help_run_options,
    .sections = sections,
};
