/* Tests the table that defines the JSON keys of scenario files. Each key is a
 * row, and the rows form a tree. */
#include <criterion/criterion.h>
#include <stdio.h>
#include <string.h>

#include "sim/scenario/keys.h"
#include "sim/scenario/parsed.h"

typedef void visitor(const struct sim_key *key, const char *path);

/* Visits all keys below `key`; returns their number. */
/* NOLINTNEXTLINE(misc-no-recursion): keys are nested. */
static size_t walk(const struct sim_key *key, const char *path, visitor *visit)
{
    struct sim_keys keys;
    sim_keys_below(key, &keys);
    size_t count = keys.count;
    for (size_t i = 0; i < keys.count; i++) {
        char below[128];
        snprintf(below, sizeof below, "%s%s%s", path, *path != '\0' ? "." : "",
                 keys.names[i]);
        visit(keys.rows[i], below);
        count += walk(keys.rows[i], below, visit);
    }
    return count;
}

static void expect_found(const struct sim_key *key, const char *path)
{
    cr_expect_eq(sim_key_find(path), key, "%s", path);
}

Test(keys, each_is_found_by_its_path)
{
    cr_expect_gt(walk(&sim_key_top, "", expect_found), 350);
}

Test(keys, a_path_may_name_a_position_in_a_list)
{
    const struct sim_key *key = sim_key_find("nemeses.link.drop");
    cr_assert_not_null(key);
    cr_expect_eq(key->type->form, SIM_FORM_CHANCE);
    cr_expect_eq(sim_key_find("nemeses.12.link.drop"), key);
    cr_expect_eq(sim_key_find(""), &sim_key_top);
}

Test(keys, a_wrong_path_finds_nothing)
{
    static const char *const paths[] = {"raf",
                                        "raft.",
                                        ".raft",
                                        "raft..pre_vote",
                                        "raft.pre_vot",
                                        "raft.pre_votes",
                                        "raft.0.pre_vote",
                                        "raft.pre_vote.x",
                                        "nemeses.0.0.every",
                                        "nemeses.0x.every",
                                        "raft.by_node.random_seed"};
    for (size_t i = 0; i < sizeof paths / sizeof *paths; i++) {
        cr_expect_null(sim_key_find(paths[i]), "%s", paths[i]);
    }
}

/* Expects the key to have a description, and a field that fits its range and
 * its default. */
static void expect_sound(const struct sim_key *key, const char *path)
{
    enum sim_form form = key->type->form;
    cr_expect(key->text != NULL && key->text[strlen(key->text) - 1] == '.',
              "%s needs a description", path);
    cr_expect(key->given.size == 0 || key->given.size == sizeof(bool),
              "%s: `given` is not a bool", path);
    if (key->type->parse == NULL) {
        return;
    }
    cr_expect(form != SIM_FORM_SIZE || key->max > 0, "%s has no maximum", path);
    cr_expect_neq(key->at.size, 0, "%s is stored nowhere", path);
    if (form == SIM_FORM_DURATION || form == SIM_FORM_COUNT ||
        form == SIM_FORM_SIZE) {
        cr_expect(key->at.size == sizeof(uint64_t) ||
                      (key->max > 0 && key->max >> (8 * key->at.size) == 0),
                  "the range of %s does not fit its field", path);
        cr_expect(key->required || key->default_text != NULL ||
                      key->example != NULL ||
                      (key->default_value >= key->min &&
                       (key->max == 0 || key->default_value <= key->max)),
                  "the default of %s is outside its range", path);
    }
}

Test(keys, rows_are_described_and_fit_their_fields)
{
    walk(&sim_key_top, "", expect_sound);
}

/* Expects the example of each variant of `type` to parse as a fault, between
 * the JSON texts `before` and `after`. */
static void expect_examples(const struct sim_key_type *type, const char *before,
                            const char *after)
{
    const struct sim_key *variant;
    cr_assert_not_null(type->variant(0));
    for (size_t i = 0; (variant = type->variant(i)) != NULL; i++) {
        struct sim_scenario_problems problems;
        char text[256];
        cr_assert_not_null(variant->example, "%s has no example",
                           variant->name);
        snprintf(text, sizeof text,
                 "{\"nodes\": 5, \"faults\": [{%s\"%s\": %s%s}]}", before,
                 variant->name, variant->example, after);
        sim_scenario_free(
            sim_scenario_parse(text, strlen(text), NULL, &problems));
        cr_expect_eq(problems.count, 0, "%s: %s", text,
                     problems.count > 0 ? problems.items[0].message : "");
        sim_scenario_problems_free(&problems);
    }
}

Test(keys, the_examples_of_actions_and_events_are_valid)
{
    expect_examples(sim_key_actions.type, "\"at\": \"1s\", ", "");
    expect_examples(sim_key_find("faults.when")->type,
                    "\"crash\": 1, \"when\": {", "}");
}
