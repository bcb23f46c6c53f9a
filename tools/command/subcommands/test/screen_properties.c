/* Says which properties held in a test, and how often each was evaluated. */
#include <stdlib.h>
#include <string.h>

#include "sim/check/checks.h"
#include "tools/command/report/report.h"
#include "tools/command/subcommands/test/screen.h"

/* Appends the title of a property without its source in parentheses. */
static uint32_t count_with(const struct test_verdict *verdict,
                           enum test_property_result result)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < sim_property_count(); i++) {
        count += test_property_result(verdict, i) == result;
    }
    return count;
}

/* Appends "A, B and C" for the properties with this result. Beyond `most`
 * names, it ends in "and 3 more". */
static void add_names(struct sim_text *text, const struct test_verdict *verdict,
                      enum test_property_result result, uint32_t most)
{
    uint32_t count = count_with(verdict, result);
    uint32_t n_named = 0;
    for (uint32_t i = 0; i < sim_property_count() && n_named < most; i++) {
        if (test_property_result(verdict, i) == result) {
            n_named++;
            sim_text_put(text, n_named == 1       ? ""
                               : n_named == count ? " and "
                                                  : ", ");
            sim_text_put(text, sim_property_heading((enum sim_property)i));
        }
    }
    if (n_named < count) {
        sim_text_add(text, " and %u more", (unsigned)(count - n_named));
    }
}

void test_add_held_properties(struct sim_text *text,
                              const struct test_verdict *verdict, uint32_t most)
{
    if (count_with(verdict, TEST_HELD) > 0) {
        sim_text_put(text, " These properties held: ");
        add_names(text, verdict, TEST_HELD, most);
        sim_text_put(text, ".");
    }
    if (count_with(verdict, TEST_HELD_PARTLY) > 0) {
        sim_text_put(text, " These held, but were tested only in part: ");
        add_names(text, verdict, TEST_HELD_PARTLY, most);
        sim_text_put(text, ".");
    }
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
