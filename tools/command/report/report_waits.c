/* Prints what clients saw: latencies and the longest wait. */

#include "sim/base/text.h"
#include "tools/command/cli/terminal.h"
#include "tools/command/report/report.h"

bool report_has_waits(const struct sim_result *result, uint32_t kind)
{
    return result->latencies[kind].count > 0 ||
           result->longest_without_us[kind] > 0;
}

void report_print_waits(const struct sim_result *result, FILE *out)
{
    bool any = false;
    for (uint32_t kind = 0; kind < SIM_WAITS_FOR_COUNT; kind++) {
        const struct sim_latency *latency = &result->latencies[kind];
        if (!report_has_waits(result, kind)) {
            continue;
        }
        if (!any) {
            fprintf(out, "  %-18s%14s%14s%14s%16s\n", "latency", "median",
                    "99%", "longest", "no answer for");
            any = true;
        }
        fprintf(out, "    %-16s", sim_waits_for_name(kind));
        if (latency->count > 0) {
            fprintf(out, "%14s%14s%14s", sim_seconds(latency->median_us).text,
                    sim_seconds(latency->p99_us).text,
                    sim_seconds(latency->longest_us).text);
        } else {
            fprintf(out, "%14s%14s%14s", "-", "-", "-");
        }
        fprintf(out, "%16s\n",
                sim_seconds(result->longest_without_us[kind]).text);
    }
    if (result->longest_wait.waited_us > 0) {
        char text[SIM_WAIT_TEXT_SIZE];
        fprintf(out, "  %-*s", REPORT_INDENT - 2, "longest wait");
        terminal_hang(out, TERMINAL_PLAIN,
                      sim_wait_describe(&result->longest_wait, text),
                      REPORT_INDENT, terminal_width(out));
    }
    if (result->overloaded_waits > 0) {
        char text[256];
        snprintf(
            text, sizeof text,
            "%s entries were still not committed at the end. So it is not "
            "known whether the cluster still makes progress: the command that "
            "would show it waits behind them",
            report_with_commas(result->backlog).text);
        fprintf(out, "  %-*s", REPORT_INDENT - 2, "backlog");
        terminal_hang(out, TERMINAL_PLAIN, text, REPORT_INDENT,
                      terminal_width(out));
    }
}
