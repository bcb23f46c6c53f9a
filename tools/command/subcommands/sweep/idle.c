/* Reports "idle" scenarios, which a sweep left untested, wholly or in part. */
#include <stdio.h>

#include "tools/command/cli/input.h"
#include "tools/command/subcommands/sweep/report.h"

/* Returns whether no seed was run; false if the sweep is split into shards. */
static bool has_no_run(const struct sweep_report *report,
                       const struct sweep_scenario *scenario)
{
    return report->shards.count == 1 && ranges_size(&scenario->seeds_run) == 0;
}

bool sweep_scenario_is_idle(const struct sweep_report *report,
                            const struct sweep_scenario *scenario)
{
    return has_no_run(report, scenario) ||
           remark_counts_failed(&scenario->remarks,
                                ranges_size(&scenario->seeds_run)) > 0;
}

void sweep_print_idle(const struct sweep_report *report, FILE *out)
{
    for (uint32_t i = 0; i < report->n_scenarios; i++) {
        const struct sweep_scenario *scenario = &report->scenarios[i];
        uint64_t runs = ranges_size(&scenario->seeds_run);
        if (has_no_run(report, scenario)) {
            fprintf(out, "%s: no seed was run\n", input_name(scenario->path));
        } else if (remark_counts_failed(&scenario->remarks, runs) > 0) {
            fprintf(out, "%s:\n", input_name(scenario->path));
            remark_counts_print(&scenario->remarks, runs, out);
        }
    }
}
