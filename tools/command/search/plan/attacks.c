#include "tools/command/search/plan/attacks.h"

#include <assert.h>
#include <cjson/cJSON.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/text.h"
#include "sim/scenario/parsed.h"
#include "tools/command/cli/json_tree.h"
#include "tools/command/triage/shrink/tree.h"

#define ABOUT_VOTES "one_vote", "no_vote_in_new_term", "term_never_falls"
#define ABOUT_COMMITS                                                          \
    "own_term_commits", "majority_commits", "vote_for_newer_log",              \
        "commit_within_request", "acknowledges_match"

const struct test_attack test_attacks[] = {
    {.name = "attacks/depose"},
    {.name = "attacks/power-failure"},
    {"attacks/rival", .rules = {ABOUT_VOTES, "higher_term_wins",
                                "vote_for_newer_log", "heeds_leader"}},
    {"second-vote", 5,
     .rules = {ABOUT_VOTES, "durable_first", "log_as_written"}},
    {"attacks/second-vote-on-three", 3,
     .rules = {ABOUT_VOTES, "durable_first", "log_as_written"}},
    {"attacks/second-vote-after-snapshot",
     3,
     SIM_FEATURE_SNAPSHOTS,
     {ABOUT_VOTES}},
    {"attacks/stale-read",
     3,
     SIM_FEATURE_READS,
     {"read_confirmed", "follower_asks", "read_after_own_entry",
      "read_of_applied"}},
    {"attacks/stale-read-on-five", 5, SIM_FEATURE_READS, {"read_confirmed"}},
    {"attacks/stale-read-after-restart",
     3,
     SIM_FEATURE_READS,
     {"read_confirmed"}},
    {"stale-entries", 3, .rules = {"commit_within_request"}},
    {"long-logs", 3, .rules = {"commit_within_request"}},
    {"figure-8-on-five", 5, .rules = {ABOUT_COMMITS}},
    {"figure-8", 3, .rules = {ABOUT_COMMITS}},
    {"attacks/figure-8-in-batches", 3, .rules = {"own_term_commits"}},
};

const size_t test_n_attacks = sizeof test_attacks / sizeof *test_attacks;

bool test_attack_is_for(const struct test_attack *attack, const char *rule)
{
    bool is_named = false;
    for (size_t i = 0; i < TEST_MAX_ATTACKED_RULES && attack->rules[i] != NULL;
         i++) {
        is_named = is_named || strcmp(attack->rules[i], rule) == 0;
    }
    return is_named || attack->rules[0] == NULL;
}

const struct test_attack *test_attack_in_batches(void)
{
    const struct test_attack *last = &test_attacks[test_n_attacks - 1];
    assert(strcmp(last->name, "attacks/figure-8-in-batches") == 0);
    return last;
}

char *test_attack_with_backlog(const char *text, uint64_t n_entries)
{
    cJSON *tree = cJSON_Parse(text);
    cJSON *writer = cJSON_GetArrayItem(json_member(tree, "nemeses"), 0);
    if (writer != NULL) { /* --set may have taken it away. */
        uint64_t span_us = time_of(writer, "until") - time_of(writer, "from");
        put_time(writer, "every", span_us / n_entries + 1);
    }
    char *changed = json_print(tree);
    cJSON_Delete(tree);
    return changed;
}

/* NOLINTNEXTLINE(misc-no-recursion): JSON is nested. */
static void substitute_nodes(cJSON *item, uint32_t offender, uint32_t rival)
{
    assert(item != NULL);
    if (cJSON_IsNumber(item)) {
        cJSON_SetNumberValue(item, item->valueint == 1 ? offender : rival);
    }
    JSON_FOR_EACH (each, item) {
        substitute_nodes(each, offender, rival);
    }
}

/* Adds an attack's description, whose only numbers are the nodes 1 and 2. */
static void add_with_nodes(struct sim_text *text, const char *words,
                           uint32_t offender, uint32_t rival)
{
    for (const char *at = words; *at != '\0'; at++) {
        if (*at == '1' || *at == '2') {
            sim_text_add(text, "%u", (unsigned)(*at == '1' ? offender : rival));
        } else {
            sim_text_add(text, "%c", *at);
        }
    }
}

/* Returns false for a clock's jump with leases, which a correct Raft need not
 * survive. */
static bool is_fair(const cJSON *step, const struct sim_scenario *base)
{
    return !base->raft.lease_reads ||
           (json_member(step, "expire_timer") == NULL &&
            json_member(step, "clock") == NULL);
}

/* Returns the text with this duration, or NULL if it is not valid then. */
static char *print_if_valid(cJSON *tree, uint64_t seed, uint64_t duration_us)
{
    put_time(tree, "duration", duration_us);
    char *text = json_print(tree);
    struct sim_scenario *scenario =
        sim_scenario_parse(text, strlen(text), &seed, NULL);
    if (scenario == NULL) {
        free(text);
        return NULL;
    }
    sim_scenario_free(scenario);
    return text;
}

char *test_attack_append(const char *base, uint64_t seed,
                         const struct rule_violation *violation,
                         const char *attack, uint32_t rival)
{
    struct sim_scenario *scenario =
        sim_scenario_parse(base, strlen(base), &seed, NULL);
    uint32_t rival_node = rival + 1 < violation->node ? rival + 1 : rival + 2;
    if (scenario != NULL && scenario->nodes == 1 && rival == 0) {
        rival_node = 1;
    }
    if (scenario == NULL || violation->node == SIM_NONE ||
        rival_node > scenario->nodes) {
        sim_scenario_free(scenario);
        return NULL;
    }
    cJSON *tree = cJSON_Parse(base);
    cJSON *plan = cJSON_Parse(attack);
    cJSON *faults = json_member(tree, "faults");
    faults = faults != NULL ? faults : cJSON_AddArrayToObject(tree, "faults");
    /* A violation after the duration came after the final healing, and an
     * attack begins with healing as well. */
    uint64_t from_us = violation->time_us < scenario->duration_us
                           ? violation->time_us + 1
                           : scenario->duration_us;
    JSON_FOR_EACH (each, json_member(plan, "faults")) {
        if (is_fair(each, scenario)) {
            cJSON *step = cJSON_Duplicate(each, true);
            substitute_nodes(step, violation->node, rival_node);
            put_time(step, "at", from_us + time_of(each, "at"));
            cJSON_AddItemToArray(faults, step);
        }
    }
    struct sim_text description = {0};
    sim_text_add(&description, "%s An attack begins at %s, with this plan: ",
                 scenario->description, sim_seconds(from_us).text);
    add_with_nodes(&description, json_text_or_empty(plan, "description"),
                   violation->node, rival_node);
    put(tree, "description", cJSON_CreateString(description.bytes));
    /* The run ends with the attack, unless its other times forbid that. */
    uint64_t end_us = from_us + time_of(plan, "duration");
    char *text = print_if_valid(tree, seed, end_us);
    if (text == NULL && end_us < scenario->duration_us) {
        text = print_if_valid(tree, seed, scenario->duration_us);
    }
    free(description.bytes);
    cJSON_Delete(plan);
    cJSON_Delete(tree);
    sim_scenario_free(scenario);
    return text;
}
