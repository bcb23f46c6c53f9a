/* Tests the rules, which say what a Raft node may do in a single step. Correct
 * ("sound") nodes must keep every rule, and a defective one must fail under the
 * name of the rule that it breaks. */
#include <criterion/criterion.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/checks/rules/rules.h"
#include "sim/engine/run/internal.h"
#include "sim/engine/run/simulation.h"
#include "sim/explain/why/why.h"
#include "sim/scenario/parsed.h"
#include "tests/support/broken_node.h"
#include "tests/support/broken_run.h"
#include "tests/support/effort.h"
#include "tests/support/sim_harness.h"
#include "tests/support/why_harness.h"

/* --- the table ------------------------------------------------------------ */

/* Returns the first rule of that name, or NULL. */
static const struct sim_rule *rule_named(const char *name)
{
    const struct sim_rule_group *group;
    for (size_t t = 0; (group = sim_rule_group(t)) != NULL; t++) {
        for (size_t i = 0; i < group->count; i++) {
            if (strcmp(group->rules[i].name, name) == 0) {
                return &group->rules[i];
            }
        }
    }
    return NULL;
}

Test(rules, each_has_its_own_name_a_section_and_a_check)
{
    const struct sim_rule_group *group;
    size_t count = 0;
    for (size_t t = 0; (group = sim_rule_group(t)) != NULL; t++) {
        for (size_t i = 0; i < group->count; i++, count++) {
            const struct sim_rule *rule = &group->rules[i];
            cr_expect_eq(rule_named(rule->name), rule, "%s", rule->name);
            cr_expect_not_null(rule->fault, "%s", rule->name);
            cr_expect(strstr(rule->text, "(paper, ") != NULL ||
                          strstr(rule->text, "dissertation, ") != NULL,
                      "%s", rule->name);
            cr_expect(rule->step != NULL || rule->read != NULL ||
                          rule->message != NULL || rule->refused != NULL ||
                          rule->checks[0].how != NULL,
                      "%s", rule->name);
        }
    }
    cr_expect_geq(count, 55); /* saved failures hold their names */
}

Test(rules, a_rule_guards_safety_or_availability)
{
    cr_expect_eq(rule_named("one_vote")->kind, SIM_SAFETY);
    cr_expect_eq(rule_named("heeds_leader")->kind, SIM_SAFETY); /* leases */
    cr_expect_eq(rule_named("timer_runs_on")->kind, SIM_AVAILABILITY);
    cr_expect_eq(rule_named("pre_votes_suffice")->kind, SIM_AVAILABILITY);
}

/* --- the verdict ---------------------------------------------------------- */

/* Runs a scenario with the keys `body`, and with the rules checked. */
static struct sim_run_result run_by_rules(const char *body,
                                          const struct sim_node_type *type)
{
    struct harness_options options = {.type = type, .max_steps = 5000000};
    char text[4096];
    snprintf(
        text, sizeof text,
        "{'description': 'For a test.', %s, 'expect': {'keeps_rules': true}}",
        body);
    return harness_run(text, 1, &options);
}

/* Expects the defective `type` to break `rule` without violating a property,
 * and a correct node to pass. */
static void expect_failure(const char *body, const struct broken_type *type,
                           const char *rule)
{
    struct sim_run_result result = run_by_rules(body, &type->base);
    cr_assert_not(result.violated, "%s", result.violation.text);
    cr_assert_eq(result.verdict, SIM_VERDICT_UNEXPECTED);
    cr_assert_not_null(result.rule);
    cr_expect_str_eq(result.rule, rule);
    cr_expect_null(result.check);
    cr_expect_eq(result.n_unmet, 1);
    cr_expect_str_eq(result.unmet[0].pointer, "/expect/keeps_rules");
    cr_expect_not_null(strstr(result.unmet[0].text, rule), "%s",
                       result.unmet[0].text);

    result = run_by_rules(body, &sim_raft_node_type);
    cr_expect_eq(result.verdict, SIM_VERDICT_AS_EXPECTED);
    cr_expect_null(result.rule);
}

/* Neither defect does harm in these runs. */
Test(rules, a_broken_rule_fails_under_its_name)
{
    expect_failure(BROKEN_ELECTION, &broken_claims_an_order, "told_by_leader");
    expect_failure(BROKEN_STAGE
                   ", 'faults': [{'at': '10ms', 'expire_timer': 1},"
                   "{'at': '1s', 'crash': 2, 'for': '10ms'}]",
                   &broken_forgets_its_vote, "one_vote");
}

Test(rules, what_only_leases_rely_on_is_no_safety_rule_without_them)
{
    struct broken_type type = broken_claims_an_order;
    type.base.features &= ~(uint32_t)SIM_FEATURE_LEASES;
    struct sim_run_result result = run_by_rules(BROKEN_ELECTION, &type.base);
    cr_expect_eq(result.verdict, SIM_VERDICT_AS_EXPECTED);
    cr_expect_null(result.rule);
}

/* That breaks no safety property: it has the votes of a majority. */
Test(rules, a_learner_that_leads_is_named_as_the_cause)
{
    struct told reported =
        why_told("'nodes': 2, 'members': [1, {'node': 2, 'as': "
                 "'learner'}], 'duration': '1s',"
                 "'faults': [{'at': '0s', 'expire_timer': 2}]",
                 &broken_learner_campaigns.base, 1, 24);
    cr_assert_eq(reported.result.violation.property, SIM_PROGRESS);
    cr_assert(reported.story.has_breach);
    cr_expect_str_eq(reported.story.rule, rule_named("voters_lead")->text);
    sim_why_story_free(&reported.story);
}

/* --- sound runs ----------------------------------------------------------- */

/* Expects `type` to keep all rules in scenarios/NAME, with up to `seeds`
 * seeds. */
static void expect_sound_of(const struct sim_node_type *type, const char *name,
                            unsigned seeds)
{
    char path[128];
    snprintf(path, sizeof path, "scenarios/%s", name);
    char *text = harness_read_file(path, NULL);
    for (uint64_t seed = 1; seed <= effort(seeds); seed++) {
        struct sim_scenario *scenario = harness_parse(text, seed);
        struct sim_run_options options = {
            .seed = seed,
            .node_type = type,
            .checks = true,
            .explain = true,
            .max_steps = 5000000,
        };
        struct sim_simulation *simulation =
            sim_simulation_new_run(scenario, &options);
        while (sim_simulation_advance(simulation, UINT64_MAX) ==
               SIM_VERDICT_RUNNING) {
        }
        struct sim_rule_violation breach =
            sim_rules_check_run(simulation->cluster->recorder, false);
        cr_assert_null(breach.rule, "%s, seed %" PRIu64 ": %s", name, seed,
                       breach.rule != NULL ? breach.rule->name : "");
        sim_simulation_free(simulation);
        sim_scenario_free(scenario);
    }
    free(text);
}

static void expect_sound(const char *name, unsigned seeds)
{
    expect_sound_of(&sim_raft_node_type, name, seeds);
}

static void classify_as_other(const uint8_t *bytes, size_t size,
                              struct sim_message *message)
{
    (void)bytes;
    (void)size;
    *message = (struct sim_message){.kind = SIM_MESSAGE_OTHER};
}

Test(rules, messages_that_cannot_be_read_are_not_blamed)
{
    struct sim_node_type type = sim_raft_node_type;
    type.classify = classify_as_other;
    expect_sound_of(&type, "swarm.json", 40);
    expect_sound_of(&type, "swarm-hosts.json", 10);
    expect_sound_of(&type, "swarm-leases.json", 10);
    expect_sound_of(&type, "swarm-transfers.json", 10);
}

Test(rules, a_sound_node_keeps_the_rules_for_late_messages)
{
    struct sim_node_type type = sim_raft_node_type;
    type.assumes |= SIM_ASSUMES_LATE_MESSAGES;
    expect_sound_of(&type, "swarm.json", 10);
    type.classify = classify_as_other;
    expect_sound_of(&type, "swarm.json", 10);
}

Test(rules, no_step_of_a_sound_run_is_a_violation)
{
    expect_sound("swarm.json", 60);
    expect_sound("swarm-leases.json", 30);
    expect_sound("swarm-hosts.json", 30);
    expect_sound("swarm-minority.json", 20);
    expect_sound("swarm-followers.json", 20);
    expect_sound("swarm-transfers.json", 20);
    expect_sound("figure-8.json", 1);
    expect_sound("lease-within-drift.json", 2);
    expect_sound("../tests/good_scenarios/read_before_removal.json", 1);
    expect_sound("../tests/good_scenarios/vote_after_lost_term.json", 1);
}
