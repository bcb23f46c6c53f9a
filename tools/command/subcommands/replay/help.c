/* The page 'raftsim help replay', without its options. */
#include "tools/command/cli/help.h"

static const struct help_line description[] = {
    {NULL,
     "A FILE is what 'test', 'sweep' and 'run --failures DIR' save of a "
     "run that failed. It holds the scenario, the seed, and every random "
     "decision: which message was lost or how long it took, when each fault "
     "struck, and which node it hit. The run is repeated from these decisions "
     "alone, so it still shows the failure after the code that draws them has "
     "changed."},
    {NULL,
     "For a FILE, raftsim prints the summary of 'raftsim run', and then what "
     "became of the failure. A FOLDER stands for its .json files; raftsim "
     "prints only what became of each, and a total. If --node is not the one "
     "that failed, or its binary has changed, a note says so."},
    {NULL, NULL},
};

static const struct help_line results[] = {
    {"STILL FAILING", "The same check fails, in the replay or with another "
                      "seed of its scenario. A crash is the same if only "
                      "numbers, such as its line, have changed."},
    {"FAILS DIFFERENTLY", "The replay fails another check, or the same one at "
                          "another place in the source."},
    {"FIXED",
     "The run reached the first step that broke the rule behind the failure, "
     "which may come before the guilty step. Now it keeps that rule in every "
     "step and does "
     "not fail, and neither does any run of the search. A failure is also "
     "fixed if the run made all recorded steps without failing, and no run of "
     "the search failed. If the failure broke a rule, a short "
     "'raftsim test' must not break it either."},
    {NULL,
     "If the run takes another way, the file's rate can still show a fix. "
     "'test' counts how many other seeds show the defect when it saves a "
     "failure. If at least 3 did, the failure is fixed once so many runs pass "
     "that 20 would have shown it. A defect that keeps its rate escapes that "
     "less than once in 1000 times. A run counts only if it has the faults "
     "that all those failures had. The rate is not used if the node declares "
     "other election timeouts, or if any run fails differently."},
    {"UNDECIDED",
     "The run did not fail, but it took another way before that step, "
     "the file names no such step, the rule is still broken, the check is off "
     "for this node, or the search "
     "was left out or met other failures; and no rate shows a fix."},
    {NULL,
     "A run makes a recorded step if the same node gets the same kind of input "
     "at the same time. It takes another way after most changes to the "
     "messages, writes or "
     "timers of the nodes. raftsim names the first step that differs. From "
     "there on, the recorded decisions are used as far as they fit, and the "
     "seed draws the rest. A run behind a kit also takes another way if the "
     "file is from a raftsim that simulated streams, files and clocks "
     "differently."},
    {NULL,
     "If the failure does not occur, raftsim runs its scenario "
     "with the seeds that follow (see --search). The first run that fails the "
     "same check is saved beside FILE. It does not search for a hang. If FILE "
     "names the guilty functions, a run in which others are guilty counts as "
     "another failure, and both places are printed."},
    {NULL,
     "With --json, each line has the member \"replay\". Its \"state\" is "
     "\"still_failing\", \"fails_otherwise\", \"fixed\", \"undecided\" or "
     "\"interrupted\", and \"search\" describes the search. A fix has the "
     "\"evidence\" \"run\" or \"rate\". Its \"end\" is "
     "about the replay's own run only: \"same\", \"other\", \"fixed\" for any "
     "run that did not fail, or \"outdated\" in its place if "
     "\"raftsim_changed\". It has \"binary_changed\" if the node names another "
     "build than the file, \"guilty_step\" if the file names such a first "
     "step, \"other_place\" if the check failed at another place, "
     "\"check_off\" if the check that failed is off for the node, and "
     "\"breaks_rule_in_step\" if the run breaks that step's rule."},
    {NULL, NULL},
};

static const struct help_line debugging[] = {
    {NULL,
     "--debug stops the replay at the guilty step, or earlier where its "
     "statement runs, or "
     "else at the step that fails. After a stall, that is the last one. It "
     "needs a terminal. Virtual time stands still for as long as you look, and "
     "there is no limit on wall-clock time. FILE may also be a scenario, such "
     "as a shrunk one. To give it a seed, use 'raftsim run FILE --seed N "
     "--debug'."},
    {"pdb",
     "For a Raft behind the Python kit. It stops before the guilty line, "
     "in the thread that runs it. If that is not known, or with --step, it "
     "stops at the first line of the Raft that the node runs from that step "
     "on. It skips the kit and libraries, and breakpoints hold in all threads "
     "of that node until it crashes. Ctrl-C quits."},
    {"gdb", "For an adapter, best built with -g -O0. It stops before the "
            "guilty line, or the one that crashes. If that is not known, "
            "or with --step, it stops where the library begins to handle the "
            "step's input. It stops in the node's step() if that calls no line "
            "of the library, and for the built-in Raft. 'run' repeats the "
            "replay up to there. The exit status is gdb's."},
    {"gdb, native",
     "For a server in the native kit, built with -g. gdb attaches itself to "
     "the node where that crashes, or else before the step, so that you can "
     "set breakpoints. It sees only the thread that runs, and not its "
     "thread-local variables. It also stops at rdtsc, as SIGSEGV; continue "
     "there."},
    {NULL, NULL},
};

static const struct help_line exit_status[] = {
    {"0", "Each failure is fixed or undecided."},
    {"1", "A failure still occurs, or a replay fails differently; or a failure "
          "is undecided, and either --strict is given or raftsim has changed."},
    {"2", "Wrong usage, or a FILE that cannot be read; or the file names a "
          "node that you have not given (see 'raftsim help nodes'), or a "
          "program that does not start."},
    {"3", "The contract between node and simulator was broken, a node ended "
          "its process, or a run was not "
          "reproducible."},
    {"130", "Interrupted (Ctrl-C), or you have quit pdb."},
    {NULL, "With several files, the exit status is the highest of theirs."},
    {NULL, NULL},
};

static const struct help_line examples[] = {
    {NULL, "Save the failures of ten seeds, and see which of them still fail:"},
    {help_failing_scenario, NULL},
    {help_failing_scenario_end, NULL},
    {"raftsim run lost.json --seeds 1..10 --failures failures", NULL},
    {"raftsim replay failures", NULL},
    {NULL, "Read the steps of one of them:"},
    {"raftsim replay failures/lost-7.json --trace - | more", NULL},
    {NULL, NULL},
};

static const struct help_line common_options[] = {
    {"node", "the Raft to run; a saved failure names its own"},
    {"debug", "stop in pdb or gdb at the guilty step"},
    {"trace", "write every step to FILE; '-' prints them"},
    {"strict", "exit with 0 only if every failure is fixed"},
    {"json", "print the results as JSON"},
    {NULL, NULL},
};

const struct help_section replay_page[] = {
    {"DESCRIPTION", description}, {help_usual_options, common_options},
    {"RESULTS", results},         {"DEBUGGING", debugging},
    {"EXIT STATUS", exit_status}, {"ENVIRONMENT", help_environment},
    {"EXAMPLES", examples},       {NULL, NULL},
};
