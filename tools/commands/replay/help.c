/* The page 'raftsim help replay', without its options. */
#include "tools/cli/help.h"

static const struct help_line description[] = {
    {NULL,
     "A FILE is what 'raftsim run --failures DIR' and 'raftsim sweep' save of "
     "a "
     "run that failed. It holds the scenario, the seed, and every random "
     "decision: which message was lost or how long it took, when each fault "
     "struck, and which node it hit. The run is repeated from these decisions "
     "alone, so it still shows the failure after the code that draws them has "
     "changed."},
    {NULL,
     "The summary is that of 'raftsim run'. Then raftsim says what became of "
     "the failure: it still fails in the same way, it fails differently, or it "
     "no longer fails. With --json, the member \"replay\" says so. If "
     "--node is not the one that failed, a note says that too."},
    {NULL,
     "It also says whether the run followed the recording to its end, or at "
     "which step it diverged: the first step in which a node received "
     "something "
     "else than in the recorded run. That happens after a change to the "
     "messages that nodes send. From there on, the recorded decisions are used "
     "as far as they fit, and the seed draws the rest."},
    {NULL,
     "The file does not record what a node derives from the random number it "
     "gets at each start, such as its election timeouts. If the node derives "
     "them in another way, the run diverges at the first timer that shows it."},
    {NULL,
     "A run behind a kit repeats only while raftsim simulates streams, files "
     "and clocks in the same way. If the file is from another version and its "
     "failure does not occur, raftsim says so, and runs the scenario with the "
     "seeds that follow (see --search). The first run that fails the same "
     "check is saved beside FILE. If there is none, the replay is undecided. "
     "With --json, \"replay\" then has \"raftsim_changed\" and \"search\", and "
     "its \"end\" is \"outdated\" if the replay itself did not fail."},
    {NULL, NULL},
};

static const struct help_line exit_status[] = {
    {"0", "Nothing fails any more."},
    {"1", "A run fails, in the same way or differently; or it is undecided, "
          "because raftsim has changed."},
    {"2", "Wrong usage, or a FILE that cannot be read; or the file names a "
          "node that you have not given (see 'raftsim help nodes'), or a "
          "program that does not start."},
    {"3", "The contract between node and simulator was broken, a node ended "
          "its process, or a run was not "
          "reproducible."},
    {"130", "Interrupted (Ctrl-C)."},
    {NULL, "With several files, the exit status is the highest of theirs."},
    {NULL, NULL},
};

static const struct help_line examples[] = {
    {NULL, "Save the failures of ten seeds:"},
    {help_failing_scenario, NULL},
    {help_failing_scenario_end, NULL},
    {"raftsim run lost.json --seeds 1..10 --failures failures", NULL},
    {NULL, "After a change to the code, see which of them still fail:"},
    {"raftsim replay failures/*.json", NULL},
    {NULL, NULL},
};

const struct help_section replay_page[] = {
    {"DESCRIPTION", description},
    {"EXIT STATUS", exit_status},
    {"ENVIRONMENT", help_environment},
    {"EXAMPLES", examples},
    {NULL, NULL},
};
