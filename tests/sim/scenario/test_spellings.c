/* Tests that each way into the library takes other spellings, and that each
 * synonym has a use. tests/commands/spellings.t compares whole runs. */
#include <criterion/criterion.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/text.h"
#include "sim/scenario/expand.h"
#include "sim/scenario/keys.h"
#include "sim/scenario/parsed.h"
#include "sim/scenario/spellings.h"

static const char guess[] = "{\"servers\": 5, \"drop\": 0.25}";

static void expect_meaning(struct sim_scenario *scenario)
{
    cr_assert_not_null(scenario);
    cr_expect_eq(scenario->nodes, 5);
    cr_expect_eq(scenario->network.drop_ppm, 250000);
    sim_scenario_free(scenario);
}

Test(spellings, each_reader_takes_them)
{
    cr_expect_not(sim_scenario_is_standard(guess, strlen(guess)));
    expect_meaning(sim_scenario_parse(guess, strlen(guess), NULL, NULL));

    struct sim_scenario_text *text =
        sim_scenario_text_new(guess, strlen(guess));
    expect_meaning(sim_scenario_text_read(text, NULL));
    expect_meaning(sim_scenario_text_read(text, NULL));
    sim_scenario_text_free(text);

    char *expanded = sim_scenario_expand(guess, strlen(guess), 1);
    cr_expect(sim_scenario_is_standard(expanded, strlen(expanded)));
    free(expanded);
}

/* NOLINTNEXTLINE(misc-no-recursion): keys are nested. */
static bool applies_below(const struct sim_key *key,
                          const struct sim_synonym *synonym)
{
    struct sim_keys keys;
    sim_keys_below(key, &keys);
    bool applies = sim_synonym_row(synonym, &keys) != NULL;
    for (size_t i = 0; !applies && i < keys.count; i++) {
        applies = applies_below(keys.rows[i], synonym);
    }
    return applies;
}

Test(spellings, each_synonym_stands_for_something_that_exists)
{
    const struct sim_synonym *each;
    for (each = sim_key_synonyms; each->given != NULL; each++) {
        cr_expect(applies_below(&sim_key_top, each), "%s", each->given);
    }
    for (each = sim_selector_synonyms; each->given != NULL; each++) {
        const struct sim_phrase json = sim_phrase(
            "{\"faults\": [{\"at\": 0, \"crash\": [1, \"%s\"]}]}", each->given);
        struct sim_scenario *scenario =
            sim_scenario_parse(json.text, strlen(json.text), NULL, NULL);
        cr_expect_not_null(scenario, "%s", each->given);
        sim_scenario_free(scenario);
    }
}
