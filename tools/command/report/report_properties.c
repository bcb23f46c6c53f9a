/* Prints which properties a run has checked, and what it did not test. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/checks/safety/checker.h"
#include "sim/checks/safety/checks.h"
#include "sim/checks/safety/survivable.h"
#include "sim/engine/node/traits.h"
#include "tools/command/cli/terminal.h"
#include "tools/command/report/property_counts.h"
#include "tools/command/report/report_screen.h"
#include "tools/command/report/scope.h"

static bool is_violated(const struct sim_run_result *result,
                        enum sim_property property)
{
    return (result->violated && result->violation.property == property) ||
           sim_survivable_has_property(result->survived, property);
}

static void print_property(FILE *out, const struct report *report,
                           enum sim_property property)
{
    const struct sim_run_result *result = &report->outcome->result;
    const char *hidden =
        sim_property_hidden(property, report->options->simulation.node_type);
    const char *limit =
        scope_limit(property, report->options->simulation.node_type, result);
    bool violated = is_violated(result, property);
    uint64_t evaluated = result->evaluated[property];
    fputs("    ", out);
    if (violated) {
        terminal_print(out, TERMINAL_BAD, "violated");
    } else if (evaluated == 0) {
        terminal_print(out, TERMINAL_CAUTION, "?       ");
    } else if (limit != NULL) {
        terminal_print(out, TERMINAL_CAUTION, "partly  ");
    } else {
        terminal_print(out, TERMINAL_GOOD, "holds   ");
    }
    fprintf(out, "  %-*s", PROPERTY_HEADING_WIDTH,
            sim_property_heading(property));
    if (hidden != NULL && !violated) {
        terminal_print(out, TERMINAL_CAUTION, "not evaluated: ");
        fputs(hidden, out);
    } else if (evaluated == 0) {
        /* The counts leave out the requests that are tried after the run. */
        terminal_print(out, TERMINAL_CAUTION,
                       violated ? "not counted" : "never evaluated");
    } else {
        fputs(property_compared(property, result->compared[property]).text,
              out);
        if (limit != NULL && !violated) {
            fprintf(out, "\n%16s%s", "", limit);
        }
    }
    fputc('\n', out);
}

bool report_has_property(const struct report *report,
                         enum sim_property property)
{
    if (property == SIM_CLIENT_PROGRAMS) {
        return sim_traits_of(report->options->simulation.node_type).has_testers;
    }
    return !sim_property_is_promise(property) ||
           report->scenario->expect.keeps_promises;
}

/* Prints the text under the table of properties, and frees it. */
static void print_paragraph(FILE *out, struct sim_text *text)
{
    if (text->bytes != NULL) {
        fputc('\n', out);
        terminal_wrap(out, text->bytes, 2, terminal_width(out));
    }
    free(text->bytes);
}

void report_print_scope(const struct report *report, FILE *out)
{
    const struct sim_node_type *type = report->options->simulation.node_type;
    struct scope scope = scope_of_run(type, &report->outcome->result);
    struct sim_text untested = {0};
    struct sim_text rules = {0};
    /* If only reads were untested, the line "clients" of --details says so. */
    if (scope.untested != SCOPE_READS) {
        scope_add_untested(&untested, &scope);
    }
    uint32_t n_off = report->scenario->expect.keeps_rules
                         ? scope_count_rules_off(&scope, false)
                         : 0;
    if (n_off > 0 && report->is_short) {
        sim_text_add(&rules,
                     "%s cannot be checked for this node; --details says why.",
                     sim_count(n_off, "rule").text);
    } else if (n_off > 0) {
        scope_add_rules_off(&rules, &scope);
    }
    print_paragraph(out, &untested);
    print_paragraph(out, &rules);
}

static void print_table(FILE *out, const struct report *report)
{
    fprintf(out, "\n  %-*s%s\n", PROPERTY_HEADING_WIDTH + 12, "property",
            "compared");
    for (unsigned i = 0; i < SIM_PROPERTY_COUNT; i++) {
        if (report_has_property(report, (enum sim_property)i)) {
            print_property(out, report, (enum sim_property)i);
        }
    }
}

/* Prints a warning if nothing was checked, and returns whether it did. */
static bool warn_of_no_checks(FILE *out, const struct report *report)
{
    if (report->options->simulation.checks) {
        return false;
    }
    fputs("\n  ", out);
    terminal_print(out, TERMINAL_CAUTION, REPORT_NO_CHECKS);
    fputc('\n', out);
    return true;
}

void report_print_properties(const struct report *report, FILE *out)
{
    if (!warn_of_no_checks(out, report)) {
        print_table(out, report);
        report_print_scope(report, out);
    }
}

/* --- the properties on one screen ----------------------------------------- */

enum standing { HELD, HELD_IN_PART, VIOLATED, NOT_CHECKED, N_STANDINGS };

static const struct {
    const char *words;
    enum terminal_style style;
} standings[N_STANDINGS] = {
    [HELD] = {"held", TERMINAL_GOOD},
    [HELD_IN_PART] = {"held in part", TERMINAL_CAUTION},
    [VIOLATED] = {"violated", TERMINAL_BAD},
    [NOT_CHECKED] = {"not checked", TERMINAL_CAUTION},
};

/* The properties of the paper's Figure 3, and why a run may not check them. */
static const struct {
    const char *name, *why_unchecked;
} main_properties[] = {
    [SIM_ELECTION_SAFETY] = {"Election Safety", "no leader was seen"},
    [SIM_LEADER_APPEND_ONLY] = {"Leader Append-Only",
                                "no leader was seen to change its log"},
    [SIM_LOG_MATCHING] = {"Log Matching", "no new entry was seen"},
    [SIM_LEADER_COMPLETENESS] = {"Leader Completeness",
                                 "no leader was elected after a commit"},
    [SIM_STATE_MACHINE_SAFETY] = {"State Machine Safety",
                                  "no entry was applied"},
};

#define N_MAIN_PROPERTIES (sizeof main_properties / sizeof *main_properties)

static enum standing standing_of(const struct report *report,
                                 enum sim_property property)
{
    const struct sim_run_result *result = &report->outcome->result;
    const struct sim_node_type *type = report->options->simulation.node_type;
    if (is_violated(result, property)) {
        return VIOLATED;
    }
    if (sim_property_hidden(property, type) != NULL ||
        result->evaluated[property] == 0) {
        return NOT_CHECKED;
    }
    return scope_limit(property, type, result) != NULL ? HELD_IN_PART : HELD;
}

static void print_main_property(FILE *out, const struct report *report,
                                enum sim_property property)
{
    const struct sim_run_result *result = &report->outcome->result;
    const struct sim_node_type *type = report->options->simulation.node_type;
    const char *hidden = sim_property_hidden(property, type);
    enum standing standing = standing_of(report, property);
    struct sim_text text = {0};
    sim_text_put(&text, standings[standing].words);
    if (standing == NOT_CHECKED) {
        sim_text_add(&text, ": %s",
                     hidden != NULL ? hidden
                                    : main_properties[property].why_unchecked);
    } else if (standing != VIOLATED) {
        sim_text_add(
            &text, " for %s",
            property_compared(property, result->compared[property]).text);
    }
    if (standing == HELD_IN_PART) {
        sim_text_add(&text, " (%s)", scope_limit(property, type, result));
    }

    fprintf(out, "  %-*s", REPORT_LABEL_WIDTH, main_properties[property].name);
    terminal_hang(out, standings[standing].style, text.bytes,
                  2 + REPORT_LABEL_WIDTH, terminal_width(out));
    free(text.bytes);
}

static void print_other_properties(FILE *out, const struct report *report)
{
    unsigned counts[N_STANDINGS] = {0};
    for (unsigned i = N_MAIN_PROPERTIES; i < SIM_PROPERTY_COUNT; i++) {
        if (report_has_property(report, (enum sim_property)i)) {
            counts[standing_of(report, (enum sim_property)i)]++;
        }
    }

    const char *before = "";
    fprintf(out, "  %-*s", REPORT_LABEL_WIDTH, "other properties");
    for (unsigned i = 0; i < N_STANDINGS; i++) {
        if (counts[i] > 0) {
            fprintf(out, "%s%u %s", before, counts[i], standings[i].words);
            before = ", ";
        }
    }
    fputc('\n', out);
}

void report_print_main_properties(const struct report *report, FILE *out)
{
    if (warn_of_no_checks(out, report)) {
        return;
    }
    fputc('\n', out);
    for (unsigned i = 0; i < N_MAIN_PROPERTIES; i++) {
        print_main_property(out, report, (enum sim_property)i);
    }
    print_other_properties(out, report);
}
