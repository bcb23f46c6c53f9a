/* Repeats a failed run for its report. */
#include "sim/engine/random/recording.h"
#include "tools/command/report/report.h"

void report_repeat_failure(struct report *report)
{
    const struct sim_run_result *result = &report->outcome->result;
    if (report->differs ||
        (!result->violated && result->verdict != SIM_VERDICT_CONTRACT)) {
        return;
    }
    if (report->options->simulation.recording != NULL) {
        sim_recording_follow(report->options->simulation.recording);
    }
    report->last_steps =
        runner_last_steps(report->scenario, report->options, report->outcome,
                          REPORT_LAST_STEPS, &report->differs);
}
