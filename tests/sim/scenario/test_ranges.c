/* Tests the short forms of ranges in scenario files, such as "1s..2s", and
 * their expansion. */
#include <criterion/criterion.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/text.h"
#include "sim/scenario/keys.h"
#include "sim/scenario/parsed.h"
#include "sim/scenario/ranges.h"

/* Returns all messages about the text, to be freed. */
static char *problems_of(const char *text)
{
    struct sim_scenario_problems problems;
    struct sim_text found = {0};
    sim_scenario_free(sim_scenario_parse(text, strlen(text), NULL, &problems));
    sim_text_put(&found, "");
    for (uint32_t i = 0; i < problems.count; i++) {
        sim_text_add(&found, "%s\n", problems.items[i].message);
    }
    sim_scenario_problems_free(&problems);
    return found.bytes;
}

/* Expects `value` of the key `name` to be expanded to `whole`, and both to give
 * the same errors. `before` and `after` are the JSON around the key. */
static void expect_same(const char *before, const char *after, const char *name,
                        const char *value, const char *whole)
{
    char *text = sim_format("%s\"%s\":%s%s", before, name, value, after);
    char *wanted = sim_format("%s\"%s\":%s%s", before, name, whole, after);
    size_t size = strlen(text);
    char *spelled = sim_scenario_spell_ranges(text, &size);
    char *own = problems_of(text);
    char *other = problems_of(wanted);
    cr_expect_str_eq(spelled, wanted, "%s", text);
    cr_expect_eq(size, strlen(wanted));
    cr_expect_str_eq(own, other, "%s: %s", text, own);
    free(text);
    free(wanted);
    free(spelled);
    free(own);
    free(other);
}

/* Tries each key below `key` that takes a range, and returns their number. */
/* NOLINTNEXTLINE(misc-no-recursion): keys are nested. */
static size_t try_all(const struct sim_key *key, const char *before,
                      const char *after)
{
    static const char uniform[] = "{\"uniform\":[\"1s\",\"2s\"]}";
    struct sim_keys keys;
    size_t count = 0;
    sim_keys_below(key, &keys);
    for (size_t i = 0; i < keys.count; i++) {
        const char *name = keys.names[i];
        const struct sim_key_type *type = keys.rows[i]->type;
        if (type->form == SIM_FORM_DISTRIBUTION) {
            expect_same(before, after, name, "\"1s..2s\"", uniform);
            expect_same(before, after, name, "[\"1s\", \"2s\"]", uniform);
            count++;
        } else if (type->form == SIM_FORM_RANGE) {
            bool counts = type->item->form == SIM_FORM_COUNT;
            expect_same(before, after, name, counts ? "\"1..2\"" : "\"1s..2s\"",
                        counts ? "[1,2]" : "[\"1s\",\"2s\"]");
            count++;
        }
        bool is_list = type->form == SIM_FORM_LIST;
        char *opened =
            sim_format("%s\"%s\":%s", before, name, is_list ? "[{" : "{");
        char *closed = sim_format("%s%s", is_list ? "}]" : "}", after);
        count += try_all(keys.rows[i], opened, closed);
        free(opened);
        free(closed);
    }
    return count;
}

Test(ranges, each_key_takes_the_short_forms)
{
    cr_expect_gt(try_all(&sim_key_top, "{", "}"), 60);
}

Test(ranges, other_lists_and_texts_stay)
{
    static const char text[] =
        "{\"description\": \"1s..2s\", \"network\": {\"comment\": \"1s..2s\", "
        "\"delay\": {\"one_of\": [\"1s\", \"2s\"]}}, \"faults\": [{\"crash\": "
        "[\"leader\", \"a node\"]}, {\"propose\": {\"value\": \"1..2\"}}]}";
    size_t size = strlen(text);
    char *spelled = sim_scenario_spell_ranges(text, &size);
    cr_expect_str_eq(spelled, text);
    free(spelled);
}
