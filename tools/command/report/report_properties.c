/* Prints which properties a run has checked, and what it did not test. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "sim/check/checker.h"
#include "sim/check/survivable.h"
#include "sim/node/traits.h"
#include "tools/command/cli/terminal.h"
#include "tools/command/report/report.h"
#include "tools/command/report/scope.h"

static void print_property(FILE *out, const struct report *report,
                           enum sim_property property)
{
    const struct sim_result *result = &report->outcome->result;
    const char *hidden =
        sim_property_hidden(property, report->options->simulation.node_type);
    const char *limit =
        scope_limit(property, report->options->simulation.node_type, result);
    bool violated =
        (result->violated && result->violation.property == property) ||
        sim_survivable_has_property(result->survived, property);
    uint64_t evaluated = sim_result_evaluated(result, property);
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
    fprintf(out, "  %-50s", sim_property_title(property));
    if (hidden != NULL && !violated) {
        terminal_print(out, TERMINAL_CAUTION, "   not evaluated: ");
        fputs(hidden, out);
    } else if (evaluated == 0) {
        terminal_print(out, TERMINAL_CAUTION, " never evaluated");
    } else {
        fprintf(out, "%16s", report_with_commas(evaluated).text);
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

static void print_scope(FILE *out, const struct report *report)
{
    const struct sim_node_type *type = report->options->simulation.node_type;
    struct scope scope = scope_of_run(type, &report->outcome->result);
    struct sim_text untested = {0};
    struct sim_text rules = {0};
    /* If only reads were untested, the line "clients" has already said so. */
    if (scope.untested != SCOPE_READS) {
        scope_add_untested(&untested, &scope);
    }
    if (report->scenario->expect.keeps_rules) {
        scope_add_rules_off(&rules, &scope);
    }
    print_paragraph(out, &untested);
    print_paragraph(out, &rules);
}

static void print_table(FILE *out, const struct report *report)
{
    fprintf(out, "\n  %-62s%16s\n", "property", "times evaluated");
    for (unsigned i = 0; i < sim_property_count(); i++) {
        if (report_has_property(report, (enum sim_property)i)) {
            print_property(out, report, (enum sim_property)i);
        }
    }
}

/* Returns why the property does not simply hold, to be freed, or NULL. */
static char *caveat_of(const struct report *report, enum sim_property property)
{
    const struct sim_result *result = &report->outcome->result;
    const struct sim_node_type *type = report->options->simulation.node_type;
    const char *hidden = sim_property_hidden(property, type);
    const char *limit = scope_limit(property, type, result);
    if (result->violated && result->violation.property == property) {
        return sim_strdup("Violated");
    }
    if (sim_survivable_has_property(result->survived, property)) {
        return sim_strdup("Violated, but the run went on");
    }
    if (hidden != NULL) {
        return sim_format("Not evaluated, because %s", hidden);
    }
    if (sim_result_evaluated(result, property) == 0) {
        return sim_strdup("Never evaluated");
    }
    return limit != NULL ? sim_format("Held in part (%s)", limit) : NULL;
}

/* Prints the caveat of property `first`, and the names of all properties that
 * share it. It frees their caveats, and sets them to NULL. */
static void print_caveat(FILE *out, char **caveats, unsigned first)
{
    struct sim_text text = {0};
    char *caveat = sim_strdup(caveats[first]);
    sim_text_put(&text, caveat);
    for (unsigned i = first; i < sim_property_count(); i++) {
        if (caveats[i] != NULL && strcmp(caveats[i], caveat) == 0) {
            sim_text_add(&text, "%s %s", i == first ? ":" : ",",
                         sim_property_name((enum sim_property)i));
            free(caveats[i]);
            caveats[i] = NULL;
        }
    }
    sim_text_put(&text, ".");
    terminal_wrap(out, text.bytes, 2, terminal_width(out));
    free(text.bytes);
    free(caveat);
}

/* Counts the properties that hold, and names only the others. */
static void print_digest(FILE *out, const struct report *report)
{
    char **caveats = sim_calloc(sim_property_count(), sizeof *caveats);
    unsigned n_listed = 0;
    unsigned n_held = 0;
    for (unsigned i = 0; i < sim_property_count(); i++) {
        if (report_has_property(report, (enum sim_property)i)) {
            caveats[i] = caveat_of(report, (enum sim_property)i);
            n_listed++;
            n_held += caveats[i] == NULL ? 1 : 0;
        }
    }

    fprintf(out,
            "\n  %u of %u properties were checked and held; --details lists "
            "them.\n",
            n_held, n_listed);
    for (unsigned i = 0; i < sim_property_count(); i++) {
        if (caveats[i] != NULL) {
            print_caveat(out, caveats, i);
        }
    }
    free(caveats);
}

void report_print_properties(const struct report *report, FILE *out)
{
    if (!report->options->simulation.checks) {
        fputs("\n  ", out);
        terminal_print(out, TERMINAL_CAUTION,
                       "CHECKS WERE OFF (--no-checks): nothing was verified.");
        fputc('\n', out);
        return;
    }
    if (report->is_short) {
        print_digest(out, report);
    } else {
        print_table(out, report);
    }
    print_scope(out, report);
}
