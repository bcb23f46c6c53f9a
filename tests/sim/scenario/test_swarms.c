/* Tests that the swarms cover the scenario format. Together,
 * scenarios/swarm*.json must draw each key over a wide range and use each
 * keyword, unless `exemptions` gives a reason. */
#include <criterion/criterion.h>
#include <glob.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/json.h"
#include "sim/scenario/keys.h"
#include "sim/scenario/parsed.h"
#include "sim/scenario/reader.h"
#include "tests/support/sim_harness.h"

/* A numeric key is covered if it has MIN_VALUES distinct values, and the
 * largest is at least MIN_RATIO times the smallest one above 0. */
#define MIN_VALUES 3u
#define MIN_RATIO 10u

#define BEYOND_RAFT "Raft does not survive it, so no node could pass."
#define NO_SERVICE "raft/ has no service of its own."
#define SCRIPTED "It is for scripts; a nemesis draws its moments."

/* The keys that need not be covered. A path includes the keys below it, and
 * PATH=WORD means one keyword. A key that occurs in several places is named by
 * the first path at which it is not covered. */
static const struct exemption {
    const char *path, *reason;
} exemptions[] = {
    {"shrunk_with", "It tells where a file is from."},
    {"needs_timing", "It describes the run of a shrunk file."},
    {"other_rafts", "It does not change a run of raft/."},
    {"compose_quiet", "The command replaces such a file by a scenario."},
    {"quiet_family", "The command replaces such a file by a scenario."},
    {"compose", "The command replaces such a file by a scenario."},
    {"continue_after", "It is for a Raft with a known defect."},
    {"continue_at", "It is for a Raft with a known defect."},
    {"only_rule", "It is for a Raft with a known defect."},
    {"machine_version", "It is for the files of older versions."},
    {"workload.full_size", "It is for the few runs of `test` about size."},
    {"workload.stop_after", "It is for the few runs of `test` about size."},
    {"seed", "A sweep gives each run its own."},
    {"raft.random_seed", "Without it, the run's seed draws it."},
    {"nodes",
     "1 to 9 are drawn. More nodes add steps, not cases; nodes-49.json "
     "has them."},
    {"network.messages", "It is how `shrink` writes down what `drop`, `delay` "
                         "and `duplicate` drew."},
    {"nemeses.draws_as", "It is how `shrink` keeps what a nemesis drew."},
    {"nemeses.when.syncing", "The quiet runs have it."},
    {"nemeses.when.stepped", "The single faults have it."},
    {"nemeses.when.since", "The single faults have it."},
    {"nemeses.when.number", "The quiet runs have it."},
    {"nemeses.once", "The composed scenarios draw it."},
    {"faults.to_campaign", "It has no effect."},
    {"disk.fsync_lies", BEYOND_RAFT},
    {"disk.loses_unsynced",
     "It is a topic of its own, or it would hide all else in most programs."},
    {"disk.fsync_keeps_names", "It matters only with loses_unsynced."},
    {"host.preempts", "raft/ has no threads."},
    {"workload.once", NO_SERVICE},
    {"workload.appends", NO_SERVICE},
    {"workload.deletes", NO_SERVICE},
    {"faults.propose.as", NO_SERVICE},
    {"faults.read.all_keys", NO_SERVICE},
    {"faults.propose.once", "It is for scripts that expect an outcome."},
    {"faults.propose.expect_committed", "No outcome is sure in a swarm."},
    {"faults.read.expect_value", "No outcome is sure in a swarm."},
    {"nemeses.when.progress",
     "Faults of a swarm overlap; test/recoveries has it."},
    {"nemeses.when.backlog", "The composer draws it."},
    {"nemeses.when.what=truncation", "The composer draws it."},
    {"initial", "It cannot be drawn; crashes and partitions make such logs."},
    {"faults.link.messages=other", "No message of raft/ is of this kind."},
    {"faults.crash=minority without leader",
     "It is for scripts; \"minority\" draws the same nodes."},
    {"faults.clock.only_time_of_day", "raft/ does not read the time of day."},
    {"faults.fail_calls",
     "raft/ neither saves nor sends itself; it is a topic."},
    {"faults.upgrade", "raft/ has one version in a run; it is a topic."},
    {"nemeses.lost_writes", "Raft survives it only in a removed server."},
    {"faults.beyond", BEYOND_RAFT},
    {"faults.after", SCRIPTED},
    {"faults.when", SCRIPTED},
    {"faults.optional", SCRIPTED},
    {"expect", "It changes how a run is judged, not what happens in it."},
    {NULL, NULL},
};

/* The values that the swarms give one key, or their use of one keyword. */
struct use {
    const void *owner; /* a key's row; a word's table */
    const char *word;
    uint64_t amounts[MIN_VALUES]; /* the first distinct values */
    size_t n_amounts;
    uint64_t min_amount, max_amount; /* among the values above 0 */
    bool is_drawn;
    bool is_reported; /* Its lack of coverage was handled. */
};

/* All uses so far, which exemptions were needed, and the file being read. */
struct survey {
    struct use uses[1024];
    size_t n_uses;
    bool is_needed[sizeof exemptions / sizeof *exemptions];
    struct sim_json json;
};

static struct use *use_of(struct survey *survey, const void *owner,
                          const char *word)
{
    for (size_t i = 0; i < survey->n_uses; i++) {
        struct use *use = &survey->uses[i];
        if (use->owner == owner && strcmp(use->word, word) == 0) {
            return use;
        }
    }
    cr_assert_lt(survey->n_uses, sizeof survey->uses / sizeof *survey->uses);
    survey->uses[survey->n_uses] =
        (struct use){.owner = owner, .word = word, .min_amount = UINT64_MAX};
    return &survey->uses[survey->n_uses++];
}

/* Returns the type of the single values of a key. */
static const struct sim_key_type *leaf_of(const struct sim_key_type *type)
{
    while (type->item != NULL) {
        type = type->item;
    }
    return type;
}

/* Types that share a table of words, such as the selectors, share its uses. */
static struct use *use_of_word(struct survey *survey,
                               const struct sim_key_type *type,
                               const char *word)
{
    bool is_extra =
        type->extra.name != NULL && strcmp(type->extra.name, word) == 0;
    if (is_extra || type->keywords == NULL) {
        return use_of(survey, type, word);
    }
    return use_of(survey, type->keywords, word);
}

/* --- what the swarms have ------------------------------------------------- */

/* Reads a number, a flag as 0 or 1, or a quantity without its sign. Returns
 * false for any other string. */
static bool read_amount(const struct sim_json_value *value, uint64_t *amount)
{
    const char *text = sim_json_string(value);
    if (text == NULL) {
        *amount = (uint64_t)value->integer;
        return true;
    }
    text += *text == '-';
    for (int unit = SCENARIO_DURATION; unit <= SCENARIO_FREQUENCY; unit++) {
        if (scenario__quantity(text, (enum scenario_quantity)unit,
                               UINT64_MAX / MIN_RATIO,
                               amount) == SCENARIO_FITS) {
            return true;
        }
    }
    return false;
}

static void note_amount(struct use *use, uint64_t amount)
{
    size_t i = 0;
    while (i < use->n_amounts && use->amounts[i] != amount) {
        i++;
    }
    if (i == use->n_amounts && i < MIN_VALUES) {
        use->amounts[use->n_amounts++] = amount;
    }
    use->min_amount =
        amount > 0 && amount < use->min_amount ? amount : use->min_amount;
    use->max_amount = amount > use->max_amount ? amount : use->max_amount;
}

static void note_word(struct survey *survey, const struct sim_key_type *type,
                      const char *text)
{
    struct sim_keyword words[SIM_MAX_KEYS];
    for (size_t i = sim_key_keywords(type, words); i-- > 0;) {
        if (strcmp(words[i].name, text) == 0) {
            use_of_word(survey, type, words[i].name)->is_drawn = true;
        }
    }
}

/* Records the uses in `value`, which is the value of `key` or a part of it. Its
 * amounts also count for `whole`, the enclosing distribution. */
/* NOLINTNEXTLINE(misc-no-recursion): values are nested. */
static void note_value(struct survey *survey, const struct sim_key *key,
                       const struct sim_key *whole,
                       const struct sim_json_value *value)
{
    uint64_t amount = 0;
    use_of(survey, key, "")->is_drawn = true;
    if (value->kind != SIM_JSON_LIST && value->kind != SIM_JSON_OBJECT) {
        if (read_amount(value, &amount)) {
            note_amount(use_of(survey, key, ""), amount);
            note_amount(use_of(survey, whole, ""), amount);
        } else {
            note_word(survey, leaf_of(key->type), sim_json_string(value));
        }
        return;
    }
    struct sim_keys keys;
    sim_keys_below(key, &keys);
    const struct sim_json_value *part = sim_json_first(&survey->json, value);
    for (; part != NULL; part = sim_json_next(&survey->json, part)) {
        const struct sim_key *row = key; /* the key of an item or of "one_of" */
        for (size_t i = 0; i < keys.count; i++) {
            if (strcmp(keys.names[i], sim_json_key(part)) == 0) {
                row = keys.rows[i];
            }
        }
        bool is_shape = whole->type->form == SIM_FORM_DISTRIBUTION;
        note_value(survey, row, is_shape ? whole : row, part);
    }
}

static void note_file(struct survey *survey, const char *name)
{
    struct sim_scenario_problems problems;
    size_t size = 0;
    char *text = harness_read_file(name, &size);
    cr_assert(sim_json_open(&survey->json, text, size), "%s", name);
    note_value(survey, &sim_key_top, &sim_key_top, sim_json_top(&survey->json));
    sim_json_close(&survey->json, &problems);
    sim_scenario_problems_free(&problems);
    free(text);
}

/* --- what they should have ------------------------------------------------ */

/* Returns how the key's coverage falls short, or NULL. Unless `is_open`, which
 * means that "one_of" may stand in its value, a single value is enough. */
static const char *lack_of(const struct sim_key *key, const struct use *use,
                           bool is_open)
{
    enum sim_form form = leaf_of(key->type)->form;
    if (!use->is_drawn) {
        return "is in no swarm";
    }
    if (!is_open) {
        return NULL;
    }
    if (form == SIM_FORM_FLAG) {
        bool differs =
            key->default_text == NULL && use->amounts[0] != key->default_value;
        return use->n_amounts == 2 || differs ? NULL : "is always the same";
    }
    if (form != SIM_FORM_COUNT &&
        (form < SIM_FORM_DURATION || form > SIM_FORM_DISTRIBUTION)) {
        return NULL;
    }
    if (use->n_amounts < MIN_VALUES) {
        return "has too few values";
    }
    return use->max_amount / MIN_RATIO < use->min_amount
               ? "has too narrow a range"
               : NULL;
}

/* Fails if `lack` is not NULL and no exemption covers `path`. */
static void expect_exemption(struct survey *survey, struct use *use,
                             const char *path, const char *lack)
{
    if (lack == NULL || use->is_reported) {
        return;
    }
    use->is_reported = true;
    for (size_t i = 0; exemptions[i].path != NULL; i++) {
        size_t size = strlen(exemptions[i].path);
        if (strncmp(path, exemptions[i].path, size) == 0 &&
            strchr(".=", path[size]) != NULL) {
            survey->is_needed[i] = true;
            return;
        }
    }
    cr_expect_fail("%s %s: draw it, or give a reason in `excuses`", path, lack);
}

static void check_keywords(struct survey *survey,
                           const struct sim_key_type *type, const char *path)
{
    struct sim_keyword words[SIM_MAX_KEYS];
    size_t count = sim_key_keywords(type, words);
    for (size_t i = 0; i < count; i++) {
        struct use *use = use_of_word(survey, type, words[i].name);
        char word[192];
        snprintf(word, sizeof word, "%s=%s", path, words[i].name);
        expect_exemption(survey, use, word,
                         use->is_drawn ? NULL : "is in no swarm");
    }
}

/* Checks the coverage of all keys below `key`, whose path is `path`. */
/* NOLINTNEXTLINE(misc-no-recursion): keys are nested. */
static void check_keys(struct survey *survey, const struct sim_key *key,
                       const char *path, bool is_parent_open)
{
    struct sim_keys keys;
    sim_keys_below(key, &keys);
    for (size_t i = 0; i < keys.count; i++) {
        const struct sim_key *row = keys.rows[i];
        struct use *use = use_of(survey, row, "");
        char below[128];
        snprintf(below, sizeof below, "%s%s%s", path, *path != '\0' ? "." : "",
                 keys.names[i]);
        bool is_open = sim_key_draws_within(row, is_parent_open);
        expect_exemption(survey, use, below, lack_of(row, use, is_open));
        if (use->is_drawn) { /* else an excuse would cover shared tables */
            check_keywords(survey, leaf_of(row->type), below);
            check_keys(survey, row, below,
                       is_open && row->type->form != SIM_FORM_DISTRIBUTION);
        }
    }
}

Test(swarms, draw_each_key_and_word_or_say_why_not)
{
    struct survey *survey = calloc(1, sizeof *survey);
    glob_t files;
    cr_assert_not_null(survey);
    cr_assert_eq(glob("scenarios/swarm*.json", 0, NULL, &files), 0);
    for (size_t i = 0; i < files.gl_pathc; i++) {
        note_file(survey, files.gl_pathv[i]);
    }
    check_keys(survey, &sim_key_top, "", false);
    for (size_t i = 0; exemptions[i].path != NULL; i++) {
        cr_expect(survey->is_needed[i], "%s needs no excuse",
                  exemptions[i].path);
    }
    globfree(&files);
    free(survey);
}

Test(swarms, a_nemesis_that_the_seed_leaves_out_loses_no_writes)
{
    unsigned n_enabled = 0;
    for (uint64_t seed = 1; seed <= 20; seed++) {
        struct sim_scenario *scenario = harness_parse(
            "{'description': 'x', 'duration': '1s', 'nemeses': [{'chance': "
            "'50%', 'every': '1s', 'crash': 'a node', 'for': '1s', "
            "'lost_writes': 'all'}]}",
            seed);
        cr_expect_eq(sim_scenario_loses_writes(scenario),
                     scenario->nemeses[0].enabled);
        n_enabled += scenario->nemeses[0].enabled;
        sim_scenario_free(scenario);
    }
    cr_expect(n_enabled > 0 && n_enabled < 20);
}
