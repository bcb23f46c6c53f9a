/* The page 'raftsim help hunt', without its options. */
#include "tools/command/cli/help.h"

static const struct help_line description[] = {
    {NULL,
     "A checker that never found a bug proves nothing. A mutant is this "
     "command, built with one known defect in raft/. Each trial of a mutant "
     "runs all its scenarios with the first seed, then all with the next, and "
     "so on, until a run fails: the mutant is found. If the trial's budget "
     "ends first, the mutant has escaped. The seeds of trial K, from 1, begin "
     "at K times 1000000000000; with --guided, one later."},
    {NULL,
     "The control is the command without a mutant. When all mutants have had a "
     "trial, the control runs the same scenarios and seeds, for as much "
     "processor time as the longest of these trials, and for as many runs "
     "unless those take it longer than a budget. Any failure it finds is a "
     "false alarm, which is as bad as "
     "a mutant that escaped. The control also repeats each run that found a "
     "mutant; if the control fails there in the same way, the find does not "
     "count."},
    {NULL, "Each worker is a process of its own, because a mutant may crash or "
           "hang. It gets 2 GiB of memory; a mutant that needs more ends by "
           "itself, usually as 'exit 3'."},
    {NULL, NULL},
};

static const struct help_line mutants[] = {
    {NULL, "NAME.patch begins with a header, which ends at an empty line or at "
           "the patch:"},
    {"name: vote-twice", NULL},
    {"happened: a classic", NULL},
    {"defect: A second candidate gets a vote in the same term.", NULL},
    {"expected: one_vote_per_term, election_safety", NULL},
    {NULL, "Two more lines are optional:"},
    {"scenario: FILE",
     "a scenario that reaches the defect sooner than the general ones, and is "
     "used instead of them. The path is relative to the current folder, as "
     "with --scenario. Several scenarios have a line each."},
    {"escapes: REASON",
     "the hunt is expected to miss this mutant so far. It gets one trial, is "
     "reported apart, and does not change the exit status."},
    {NULL, NULL},
};

static const struct help_line output[] = {
    {NULL, "One line for each mutant, by name. A column with a 'worst' beside "
           "it shows the median of all trials; '-' is an escape."},
    {"found", "number of trials that found the mutant"},
    {"caught by",
     "how the run failed, the most frequent first: a property; crash (a signal "
     "or an assertion); hang (no output for 30 s, or for the last 3 s of the "
     "budget); contract; expectation (of the scenario, or of --rules); garbage "
     "(unreadable output); not_repeatable; 'exit N'"},
    {"expected", "the properties that the header names, if another one was "
                 "violated first"},
    {"seeds", "runs until the mutant was found, including the last"},
    {"steps", "steps of these runs"},
    {"time", "processor time until then"},
    {"required nemeses",
     "The run is repeated with each nemesis that its seed drew left out, one "
     "at a time; if the run then ends differently, that nemesis was required. "
     "The column shows the most frequent actions, with the number of trials. "
     "'none': the result stays the same without any nemesis. 'any of several': "
     "the result stays the same when any one nemesis is left out, but not when "
     "all are."},
    {NULL,
     "Then one line for each nemesis: in how many of the runs that found a "
     "mutant it was drawn, in how many it was required, and for how many "
     "mutants. A nemesis that is never required can be removed."},
    {NULL, NULL},
};

static const struct help_line mechanical[] = {
    {NULL,
     "Scenarios and checks can be tuned to known defects. A mechanical mutant "
     "is one of some thousand changes of raft/, drawn by a seed: an operator "
     "becomes its neighbour or opposite, 'true' and 'false' are swapped, the "
     "condition of an 'if' holds always or never, or a statement or a '!' is "
     "dropped. Assertions are not changed, and stay on. The same sources and "
     "seed give the same draw on every machine."},
    {NULL,
     "Its name is FILE-LINE-COLUMN-CHANGE. It is built into the directory of "
     "--build as NAME.so, for --node, with the change in NAME.patch. That "
     "takes the checkout that this command was built from, Python and a C "
     "compiler: cc, or what CC and CFLAGS say."},
    {NULL, "With --node, the files of --source change instead. Each mutant is "
           "a folder NAME: a copy of the folder of FILE.py, or of the Go "
           "module, in which it is built as raftsim-node. The copy has no "
           "hidden folders or virtual environments, and relative paths that "
           "leave it do not work. Scenarios run as "
           "with --portable; give --election-timeout if the Raft declares "
           "none. A mutant that cannot start is reported as 'found: exit 2'."},
    {NULL,
     "The control has no change, and has to pass all runs first. "
     "Then each mutant makes the same runs, from seed 1 on, until one fails:"},
    {"found by a check",
     "A run failed. The table names the check and the run."},
    {"crashed or hung",
     "It is found too, but by an assertion, a signal, or a run that took 20 "
     "times as long as the longest of the control, and at least 5 s."},
    {"changed runs unnoticed",
     "All runs passed, but some had another hash than with the control; the "
     "table names the first. The change is harmless, or a check is missing."},
    {"changed nothing",
     "All runs had the control's hashes. The change has no effect, or no "
     "scenario reaches it."},
    {"did not build", "The changed file does not compile."},
    {NULL,
     "This is a measurement: mutants that are not found do not change the "
     "exit status."},
    {NULL, NULL},
};

static const struct help_line exit_status[] = {
    {"0", "Every mutant was found in its share of trials, except those with "
          "'escapes:' in their header, and the control is clean."},
    {"1", "A mutant was not, or the control gave a false alarm."},
    {"2",
     "Wrong usage, a file that cannot be read or written, or a mutant that "
     "was not built. Also if a worker refused its work or the control "
     "stopped by itself; the tables then show the results so far."},
    {"3", "Memory ran out."},
    {"130", "Interrupted (Ctrl-C). The tables show the results so far."},
    {NULL, NULL},
};

static const struct help_line examples[] = {
    {NULL,
     "Build the mutants with 'ninja -C build' in a checkout, and hunt all:"},
    {"raftsim hunt --mutants tests/mutants --build build/tests/mutants", NULL},
    {NULL, "Hunt two of them, in a few seconds:"},
    {"raftsim hunt -m tests/mutants -b build/tests/mutants \\", NULL},
    {"    --only vote-twice,no-step-down --starts 3 --budget 5s", NULL},
    {NULL, "Measure a draw of mechanical mutants, then build and hunt one of "
           "them alone:"},
    {"raftsim hunt --draw 200 --seed 7 --rules --build build/drawn", NULL},
    {"raftsim hunt --only NAME --rules --build build/drawn", NULL},
    {NULL, "Measure a draw from a Raft in Python:"},
    {"raftsim hunt --draw 20 --runs 60 --build build/python \\", NULL},
    {"    --node tests/python/threaded.py --source "
     "tests/python/threaded_raft.py",
     NULL},
    {NULL, NULL},
};

static const struct help_line common_options[] = {
    {"mutants", "the folder of the mutants' patches"},
    {"build", "the folder in which the mutants are built"},
    {"only", "hunt only these mutants"},
    {"budget", "processor time for each trial (default: 60s)"},
    {"draw", "draw N mechanical mutants instead"},
    {NULL, NULL},
};

const struct help_section hunt_page[] = {
    {"DESCRIPTION", description},
    {help_usual_options, common_options},
    {"MUTANTS", mutants},
    {"OUTPUT", output},
    {"MECHANICAL MUTANTS", mechanical},
    {"EXIT STATUS", exit_status},
    {"ENVIRONMENT", help_environment},
    {"IN A CHECKOUT", examples},
    {NULL, NULL},
};
