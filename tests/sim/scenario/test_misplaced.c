/* Puts every key of the format into many places, right and misspelt, with many
 * values. Whatever an error then suggests has to give a valid scenario. */
#include <criterion/criterion.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/text.h"
#include "sim/scenario/keys.h"
#include "sim/scenario/parsed.h"

#define MAX_NAMES 512u
#define COUNT(array) (sizeof(array) / sizeof *(array))

/* In these texts, @ stands for a member, and ' for a quotation mark. */
static const struct place {
    const char *wrong;
    const char *corrected; /* It takes the example of a suggestion. */
    const char *moved;     /* The object is in the other list, or NULL. */
} places[] = {
    {"{@}", "{@}", NULL},
    {"{'raft': {@}}", "{@}", NULL},
    {"{'network': {@}}", "{@}", NULL},
    {"{'workload': {'operations': {'set': 1, @}}}", "{@}", NULL},
    {"{'expect': {@}}", "{@}", NULL},
    {"{'faults': [{'at': '1s', @}]}", "{'faults': [{'at': '1s', @}]}", NULL},
    {"{'faults': [{'crash': 1, @}]}", "{'faults': [{'crash': 1, @}]}",
     "{'nemeses': [{'crash': 1, @}]}"},
    {"{'faults': [{'at': '1s', 'cut': {'from': 1, 'to': 2, @}}]}",
     "{'faults': [{'at': '1s', 'cut': {'from': 1, 'to': 2}, @}]}", NULL},
    {"{'nemeses': [{'pause': 1, @}]}", "{'nemeses': [{'pause': 1, @}]}",
     "{'faults': [{'pause': 1, @}]}"},
};

static const char *const values[] = {"2", "\"2s\"", "\"5%\"", "true"};

struct names {
    const char *items[MAX_NAMES];
    size_t count;
};

/* NOLINTNEXTLINE(misc-no-recursion): keys are nested. */
static void collect(const struct sim_key *key, struct names *names)
{
    struct sim_keys keys;
    sim_keys_below(key, &keys);
    for (size_t i = 0; i < keys.count; i++) {
        size_t at = 0;
        while (at < names->count &&
               strcmp(names->items[at], keys.names[i]) != 0) {
            at++;
        }
        if (at == names->count) {
            cr_assert_lt(at, MAX_NAMES);
            names->items[names->count++] = keys.names[i];
        }
        collect(keys.rows[i], names);
    }
}

/* Returns the only error, "" if there is none, or "several"; to be freed. */
static char *error_of(const char *pattern, const char *member)
{
    const char *hole = strchr(pattern, '@');
    char *text = sim_format("%.*s%s%s", (int)(hole - pattern), pattern, member,
                            hole + 1);
    for (char *at = text; (at = strchr(at, '\'')) != NULL;) {
        *at = '"';
    }

    struct sim_scenario_problems problems;
    sim_scenario_free(sim_scenario_parse(text, strlen(text), NULL, &problems));
    char *error =
        sim_format("%s", problems.count == 0   ? ""
                         : problems.count == 1 ? problems.items[0].message
                                               : "several");
    sim_scenario_problems_free(&problems);
    free(text);
    return error;
}

static void expect_valid(const char *pattern, const char *member)
{
    cr_assert_not_null(pattern, "%s was sent to another list", member);
    char *error = error_of(pattern, member);
    cr_expect_str_empty(error, "%s in %s: %s", member, pattern, error);
    free(error);
}

/* Follows each suggestion for a member, and returns whether there was any. */
static bool follow(const struct place *place, const char *name,
                   const char *value)
{
    const struct sim_phrase member = sim_phrase("\"%s\": %s", name, value);
    char *error = error_of(place->wrong, member.text);
    char *example = strstr(error, ", as in ");
    const char *meant = strstr(error, "; did you mean ");
    bool moves = strstr(error, "move the whole object") != NULL;
    bool has_advice = example != NULL || meant != NULL || moves;

    if (example != NULL) {
        char *second = strstr(example, " or ");
        if (second != NULL) {
            expect_valid(place->corrected, second + strlen(" or "));
            *second = '\0';
        }
        expect_valid(place->corrected, example + strlen(", as in "));
    } else if (meant != NULL) {
        meant = strchr(meant, '"');
        int size = (int)strcspn(meant, "?");
        expect_valid(place->wrong,
                     sim_phrase("%.*s: %s", size, meant, value).text);
    } else if (moves) {
        expect_valid(place->moved, member.text);
    }
    free(error);
    return has_advice;
}

/* Returns the number of members that got a suggestion. */
static size_t follow_all(const char *suffix)
{
    struct names names = {.count = 0};
    size_t count = 0;
    collect(&sim_key_top, &names);
    for (size_t i = 0; i < names.count; i++) {
        const struct sim_phrase name =
            sim_phrase("%s%s", names.items[i], suffix);
        for (size_t k = 0; k < COUNT(places) * COUNT(values); k++) {
            count += follow(&places[k / COUNT(values)], name.text,
                            values[k % COUNT(values)]);
        }
    }
    return count;
}

Test(misplaced, each_suggested_place_is_accepted)
{
    cr_expect_gt(follow_all(""), 400);
}

Test(misplaced, each_suggested_name_is_accepted)
{
    cr_expect_gt(follow_all("x"), 60);
}
