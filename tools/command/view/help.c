/* The page 'raftsim help view', without its options. */
#include "tools/command/cli/help.h"

static const struct help_line description[] = {
    {NULL,
     "Runs the scenario FILE ('-' is standard input), or a saved FAILURE from "
     "its "
     "recorded decisions, and writes one HTML file that shows the run in a "
     "browser. The file needs nothing else: no network, no other file. Send "
     "it, "
     "attach it to an issue, or keep it with the results of a CI job."},
    {NULL,
     "A failure opens with a headline, the steps that led to it, and the "
     "evidence: the operations that contradict each other, the logs at the "
     "entry in question, or the nodes that voted or stored. Press 'v' for the "
     "timeline of the whole run, which has:"},
    {"lanes",
     "one for each node, from left to right in virtual time; the colour is "
     "the term, the height and pattern the role. A black box shows neither"},
    {"lines", "messages; those that were lost end with a cross. If they are "
              "too dense to tell apart, they appear only after you zoom in"},
    {"boxes",
     "the end of the node's log, with the term of each entry; committed "
     "entries are filled"},
    {"areas", "crashes, pauses, cut links, slow disks"},
    {NULL, "Beside them are the logs of all nodes at the chosen moment, the "
           "steps that 'raftsim explain' prints, and what clients asked for. "
           "Press '?' in the page for its keys."},
    {NULL, "Each step has an address of its own: add #step=4711 to that of the "
           "page."},
    {NULL, NULL},
};

static const struct help_line exit_status[] = {
    {"0", "The page was written, whatever the result of the run."},
    {"2", "Wrong usage, a file that cannot be read or written, or an invalid "
          "scenario."},
    {"3", "The node ended its process, and no step can be shown; or memory ran "
          "out."},
    {"130", "Interrupted (Ctrl-C). The page shows the run up to there."},
    {NULL, NULL},
};

static const struct help_line examples[] = {
    {NULL, "See how a leader is replaced:"},
    {"raftsim view leader-crash", NULL},
    {NULL, "See what led to a stale read, in a file of another name:"},
    {"raftsim view lease-beyond-drift -o failure.html", NULL},
    {NULL, NULL},
};

static const struct help_line common_options[] = {
    {"node", "the Raft to run; a saved failure names its own"},
    {"seed", "use this seed instead of the scenario's own"},
    {"set", "change a key of the scenario, such as nodes=3"},
    {"output", "write the page to this file"},
    {NULL, NULL},
};

const struct help_section view_page[] = {
    {"DESCRIPTION", description}, {help_usual_options, common_options},
    {"EXIT STATUS", exit_status}, {"ENVIRONMENT", help_environment},
    {"EXAMPLES", examples},       {NULL, NULL},
};
