/* The help page that lists the coverage points, or "situations", of a run. */
#include "sim/checks/coverage/situations.h"
#include "tools/command/cli/help.h"

static const struct help_line description[] = {
    {NULL,
     "A run without violations proves little if it never came close to one. So "
     "each point where Raft is difficult has a name, and raftsim recognises "
     "when a run reaches it. It uses only what the checks see, costs next to "
     "nothing and does not change the run."},
    {NULL, "The summary of 'raftsim run' says how many points a run reached, "
           "--situations lists them, and --json always has them all. A point "
           "that a sweep never reaches is a part of Raft that the sweep did "
           "not test."},
    {NULL, "Sections are those of the Raft paper, or of the dissertation where "
           "the text says so."},
    {NULL, NULL},
};

static const struct help_section sections[] = {
    {"DESCRIPTION", description},
    {NULL, NULL},
};

static void print_points(const struct help_format *format, FILE *out)
{
    for (int i = 0; i < SIM_SITUATION_COUNT; i++) {
        enum sim_situation situation = (enum sim_situation)i;
        const char *heading = sim_situation_heading(situation);
        if (heading != NULL) {
            format->heading(heading, out);
        }
        format->item(sim_situation_name(situation),
                     sim_situation_text(situation), out);
    }
}

const struct help_page help_situations = {
    .name = "situations",
    .man_section = '7',
    .purpose = "coverage points: what a run can reach",
    .sections = sections,
    .more = print_points,
};
