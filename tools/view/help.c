#include <stddef.h>

#include "tools/cli/command.h"
#include "tools/cli/help.h"

const struct options_spec help_view_options[] = {
    {'o', "output", "PAGE",
     "Write the page to this file; '-' is standard output (default: "
     "NAME-SEED.html "
     "in the current directory, where NAME is that of the scenario's file)."},
    {'m', "max-size", "SIZE",
     "Show only the part of a long run around its failure, or else its end, so "
     "that the page is no larger than this, such as 5MiB (default: 19MiB)."},
    {'s', "seed", "N",
     "Run with this seed instead of the scenario's own: 0 to "
     "18446744073709551615, decimal or 0x hexadecimal."},
    {HELP_EXPLAIN_NODE, "node", "NAME|FILE.so",
     "The Raft implementation to run, as for 'raftsim run' (default: that of "
     "the failure)."},
    {HELP_EXPLAIN_WITHOUT, "without", "LIST",
     "Leave nemeses out, such as /nemeses/3,/nemeses/7, as 'raftsim run' "
     "does."},
    {HELP_EXPLAIN_DRAWS, "draws", "SEEDS",
     "Draw what the scenario leaves to the seed before the run from these 16 "
     "seeds, as 'raftsim run' does."},
    {HELP_EXPLAIN_RULES, "rules", NULL,
     "Expect the scenario to keep the rules of the paper too, as 'raftsim run' "
     "does."},
    {'h', "help", NULL, "Print this page."},
    {0, NULL, NULL, NULL},
};

static const struct help_line description[] = {
    {NULL,
     "Runs the scenario FILE ('-' is standard input), or a saved FAILURE from "
     "its "
     "recorded decisions, and writes one HTML file that shows the run in a "
     "browser. The file needs nothing else: no network, no other file. Send "
     "it, "
     "attach it to an issue, or keep it with the results of a CI job."},
    {"lanes",
     "one for each node, from left to right in virtual time; the colour is "
     "the term, the height and pattern the role"},
    {"lines", "messages; those that were lost end with a cross"},
    {"boxes",
     "the end of the node's log, with the term of each entry; committed "
     "entries are filled"},
    {"areas", "crashes, pauses, cut links, slow disks"},
    {NULL, "Beside them are the logs of all nodes at the chosen moment, the "
           "steps that "
           "'raftsim explain' prints, and what clients asked for. If the run "
           "failed, the "
           "page opens at the failure. Press '?' in the page for its keys."},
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

static const struct help_section sections[] = {
    {"DESCRIPTION", description},
    {"EXIT STATUS", exit_status},
    {"ENVIRONMENT", help_environment},
    {"EXAMPLES", examples},
    {NULL, NULL},
};

const struct help_topic help_view = {
    .name = "view",
    .chapter = '1',
    .purpose = "show a run as a picture in the browser",
    .run = cmd_view,
    .usage = "FAILURE | FILE",
    .options = help_view_options,
    .sections = sections,
};
