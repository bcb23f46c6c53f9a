/* Prints which properties held in `raftsim test`, and how often each was
 * evaluated. */
#include <stdio.h>
#include <string.h>

#include "sim/base/text.h"
#include "sim/check/checker.h"
#include "sim/check/checks.h"
#include "tools/command/cli/strvec.h"
#include "tools/command/cli/terminal.h"
#include "tools/command/report/report.h"
#include "tools/command/subcommands/test/screen.h"
#include "tools/command/verdict/verdict.h"

/* Appends `prefix` and "A, B and C." for the properties with this result, if
 * there are any. Beyond `max_names` names, it ends in "and 3 more". */
static void add_names(struct sim_text *text, const char *prefix,
                      const struct test_verdict *verdict,
                      enum test_property_result result, uint32_t max_names)
{
    struct strvec names = {0};
    unsigned count = 0;
    for (uint32_t i = 0; i < sim_property_count(); i++) {
        if (test_property_result(verdict, i) == result && count++ < max_names) {
            strvec_add(&names, "%s",
                       sim_property_heading((enum sim_property)i));
        }
    }
    if (count > max_names) {
        strvec_add(&names, "%u more", count - (unsigned)max_names);
    }
    if (count > 0) {
        sim_text_put(text, prefix);
        strvec_enumerate(text, &names);
        sim_text_put(text, ".");
    }
    strvec_free(&names);
}

void test_add_held_properties(struct sim_text *text,
                              const struct test_verdict *verdict,
                              uint32_t max_names)
{
    add_names(text, " These properties held: ", verdict, TEST_HELD, max_names);
    add_names(text, " These held, but were tested only in part: ", verdict,
              TEST_HELD_PARTLY, max_names);
}

void test_print_properties(const struct test_verdict *verdict, FILE *out)
{
    if (verdict->properties.listed == 0) {
        return;
    }
    fprintf(out, "%-63s%16s\n", "property", "times evaluated");
    for (uint32_t i = 0; i < sim_property_count(); i++) {
        enum test_property_result result = test_property_result(verdict, i);
        const struct test_label *label = &test_property_labels[result];
        if (result != TEST_NOT_EVALUATED) {
            fprintf(out, "%-51s", sim_property_title((enum sim_property)i));
            terminal_print(out, label->style, label->word);
            fprintf(out, "%*s\n", 28 - (int)strlen(label->word),
                    report_with_commas(verdict->properties.evaluated[i]).text);
        }
    }
    fputc('\n', out);
}
