/* What is wrong with a run, in a line. */
#include <inttypes.h>

#include "sim/base/text.h"
#include "tools/command/cli/input.h"
#include "tools/command/failure/failure.h"
#include "tools/command/report/report.h"

void report_problem(const struct report *report, char text[REPORT_PROBLEM_SIZE])
{
    const struct sim_result *result = &report->outcome->result;
    size_t room = REPORT_PROBLEM_SIZE;
    const struct sim_difference *difference = report->difference;
    if (difference != NULL && difference->at_end) {
        snprintf(text, room,
                 "not reproducible: run twice, it ended differently after the "
                 "same %" PRIu64 " steps",
                 difference->step);
    } else if (difference != NULL) {
        uint64_t time_us = difference->sides[0].time_us;
        snprintf(text, room,
                 "not reproducible: run twice, it differed in step %" PRIu64
                 " at %s",
                 difference->step, sim_seconds(time_us).text);
    } else if (report->differs) {
        snprintf(text, room, "not reproducible");
    } else if (result->verdict == SIM_VERDICT_CONTRACT) {
        snprintf(text, room, "%s%s",
                 result->headline[0] != '\0' ? "" : "broke the contract: ",
                 result->contract);
    } else if (result->is_exhausted) {
        snprintf(text, room,
                 "undecided, because the nodes exchanged too much without "
                 "progress; a \"progress_within\" above 60s allows more");
    } else if (result->verdict == SIM_VERDICT_STEP_LIMIT) {
        snprintf(text, room, "undecided, stopped by --max-steps");
    } else if (result->verdict == SIM_VERDICT_TIME_LIMIT) {
        snprintf(text, room, "undecided, stopped by --max-virtual-time");
    } else if (result->verdict == SIM_VERDICT_RUNNING) {
        snprintf(text, room, "undecided, interrupted");
    } else if (report_fails_strict(report)) {
        snprintf(text, room,
                 "a part of the scenario tested nothing, or not what it seems "
                 "to");
    } else if (result->violated) {
        snprintf(text, room, "%s was violated in step %" PRIu64,
                 sim_property_name(result->violation.property),
                 result->violation.step);
    } else {
        snprintf(text, room, "%s: %s", failure_unmet(result)->pointer,
                 failure_unmet(result)->text);
    }
}

void report_print_short(const struct report *report, FILE *out)
{
    char text[REPORT_PROBLEM_SIZE];
    report_problem(report, text);
    fprintf(out, "%s, seed %" PRIu64 ": %s\n", input_name(report->path),
            report->outcome->result.seed, text);
}
