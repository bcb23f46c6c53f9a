/* Prints how two runs of the same seed differ, which --double-check finds. A
 * "side" is one of the two runs. */
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/engine/run/double_check.h"
#include "tools/command/cli/terminal.h"
#include "tools/command/host/program/program.h"
#include "tools/command/report/report.h"

static void add_first_difference(struct sim_text *text,
                                 const struct sim_difference *difference)
{
    char parts[SIM_DIFFERENCE_PARTS_SIZE];
    uint64_t time_us = difference->sides[0].time_us;
    sim_text_add(text,
                 difference->at_end
                     ? "All steps are identical, up to step %" PRIu64 " at "
                     : "The first step that differs is step %" PRIu64 " at ",
                 difference->step);
    sim_text_put(text, sim_seconds(time_us).text);
    if (difference->at_end) {
        sim_text_put(text, ", but the results differ");
    } else if (sim_difference_parts(difference, parts)[0] != '\0') {
        sim_text_add(text, ": %s", parts);
    }
    sim_text_put(text, ".");
}

/* Adds the first line of `trace` that differs from `other`, or its very first
 * line if none does. */
static void add_differing_line(struct sim_text *text, const char *trace,
                               const char *other)
{
    size_t start = 0;
    if (strcmp(trace, other) != 0) {
        for (size_t i = 0; trace[i] == other[i]; i++) {
            start = trace[i] == '\n' ? i + 1 : start;
        }
    }
    const char *line = trace[start] != '\0' ? trace + start : "(nothing more)";
    sim_text_add(text, "%.*s\n", (int)strcspn(line, "\n"), line);
}

static void add_both_traces(struct sim_text *text,
                            const struct sim_difference *difference,
                            bool is_short)
{
    static const char *const names[2] = {"In the first run:",
                                         "In the second run:"};
    for (int i = 0; i < 2; i++) {
        const char *trace = difference->sides[i].trace;
        sim_text_add(text, "%s\n", names[i]);
        if (is_short) {
            add_differing_line(text, trace, difference->sides[1 - i].trace);
        } else {
            sim_text_put(text, trace);
        }
    }
    if (!difference->at_end &&
        strcmp(difference->sides[0].trace, difference->sides[1].trace) == 0) {
        sim_text_put(text,
                     "(The lines do not show the difference. It may be in "
                     "the bytes of a message, or in a deadline.)\n");
    }
}

char *report_difference_text(const struct sim_difference *difference)
{
    struct sim_text text = {0};
    add_first_difference(&text, difference);
    sim_text_put(&text, "\n");
    add_both_traces(&text, difference, false);
    return text.bytes;
}

void report_print_difference(const struct report *report, unsigned width,
                             FILE *out)
{
    const struct sim_difference *difference = report->difference;
    bool of_programs = program_is_type(report->options->simulation.node_type);
    struct sim_text heading = {0};
    struct sim_text sides = {0};
    add_first_difference(&heading, difference);
    add_both_traces(&sides, difference, report->is_short);
    fputc('\n', out);
    terminal_wrap(
        out,
        of_programs
            ? "The same scenario and seed, run twice side by side, behaved "
              "differently. A run must be reproducible: a program takes its "
              "random numbers from \"seed\" and the time from \"now_us\", "
              "and keeps nothing in files or from an earlier start."
            : "The same scenario and seed, run twice side by side, behaved "
              "differently. A run must be reproducible: the node or the "
              "simulator depends on something besides the scenario and the "
              "seed, such as an address, uninitialised memory or static "
              "state.",
        2, width);
    fputc('\n', out);
    terminal_wrap(out, heading.bytes, 2, width);
    fputc('\n', out);
    fputs(sides.bytes, out);
    free(heading.bytes);
    free(sides.bytes);
}
