/* Prints which properties held in `raftsim test`, and what was compared
 * for each. */
#include <stdio.h>
#include <string.h>

#include "sim/base/text.h"
#include "sim/checks/safety/checker.h"
#include "sim/checks/safety/checks.h"
#include "tools/command/cli/strvec.h"
#include "tools/command/cli/terminal.h"
#include "tools/command/report/property_counts.h"
#include "tools/command/search/plan/verdict.h"
#include "tools/command/subcommands/test/screen.h"

/* A pass names so many, which are those of the paper's Figure 3 if all held. */
#define MAX_NAMES 5u

#define RESULT_WIDTH 15 /* The column that says "held". */

/* Appends "A, B and 3 more properties" for those with this result, if any. */
static void add_names(struct sim_text *text, const struct test_verdict *verdict,
                      enum test_property_result result)
{
    struct strvec names = {0};
    unsigned count = 0;
    for (uint32_t i = 0; i < SIM_PROPERTY_COUNT; i++) {
        if (test_property_result(verdict, i) == result && count++ < MAX_NAMES) {
            strvec_add(&names, "%s",
                       sim_property_heading((enum sim_property)i));
        }
    }
    if (count > MAX_NAMES) {
        strvec_add(&names, "%u more %s", count - MAX_NAMES,
                   count == MAX_NAMES + 1 ? "property" : "properties");
    }
    strvec_enumerate(text, &names);
    strvec_free(&names);
}

void test_print_held_properties(const struct test_verdict *verdict, FILE *out)
{
    struct sim_text text = {0};
    add_names(&text, verdict, TEST_HELD);
    test_print_row(&(const char *){"Held"}, &text, out);

    add_names(&text, verdict, TEST_HELD_PARTLY);
    if (text.size > 0) {
        sim_text_put(&text, " held, but could only be checked in part");
    }
    test_print_row(&(const char *){"Partly tested"}, &text, out);
}

void test_print_properties(const struct test_verdict *verdict, FILE *out)
{
    if (verdict->properties.listed == 0) {
        return;
    }
    fprintf(out, "%-*s%s\n", PROPERTY_HEADING_WIDTH + RESULT_WIDTH, "property",
            "compared");
    for (uint32_t i = 0; i < SIM_PROPERTY_COUNT; i++) {
        enum test_property_result result = test_property_result(verdict, i);
        const struct test_label *label = &test_property_labels[result];
        if (result != TEST_NOT_EVALUATED) {
            fprintf(out, "%-*s", PROPERTY_HEADING_WIDTH,
                    sim_property_heading((enum sim_property)i));
            terminal_print(out, label->style, label->word);
            fprintf(out, "%*s%s\n", RESULT_WIDTH - (int)strlen(label->word), "",
                    property_counts_describe(&verdict->properties, i).text);
        }
    }
    fputc('\n', out);
}
