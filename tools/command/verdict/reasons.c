#include "tools/command/verdict/reasons.h"

#include <inttypes.h>

#include "sim/faults/asks.h"
#include "sim/node/traits.h"
#include "tools/command/program/program.h"
#include "tools/command/report/features.h"

/* Returns whether the list has a scenario of the topic, with this suffix. */
static bool lists(const struct strvec *list, uint32_t topic, const char *suffix)
{
    for (uint32_t i = 0; topic < TEST_FOLLOW_UP && i < TEST_MAX_SCENARIOS;
         i++) {
        const char *name = test_scenario_at(test_first_place(topic) + i).name;
        if (name != NULL &&
            strvec_has(list, sim_phrase("%s%s", name, suffix).text)) {
            return true;
        }
    }
    return false;
}

bool test_has_misfit(const struct test_verdict *verdict, uint32_t topic)
{
    return lists(&verdict->left_out, topic, "");
}

bool test_omits_size(const struct test_verdict *verdict, uint32_t topic)
{
    return lists(&verdict->omitted, topic, ": " TEST_FOR_CLUSTER_SIZE);
}

/* Returns whether the topic is one that the node has not opted into. */
bool test_is_not_opted(const struct test_verdict *verdict, uint32_t topic)
{
    return (test_topics[topic].needs & TEST_OPT_INS) != 0 &&
           verdict->required[topic] == 0 && !test_has_misfit(verdict, topic);
}

void test_add_reason(struct sim_text *text, const struct test_verdict *verdict,
                     uint32_t topic)
{
    uint32_t lacks = test_topics[topic].needs & verdict->lacks;
    bool is_by_answers = !scope_tests_state(&verdict->scope);
    bool can_declare = verdict->scope.claims_lead && lacks != 0 &&
                       (lacks & ~PROGRAM_ADMIN_FEATURES) == 0;
    if (verdict->required[topic] == 0 && test_has_misfit(verdict, topic)) {
        sim_text_put(text, "--set does not fit its scenarios");
    } else if (test_is_not_opted(verdict, topic)) {
        sim_text_put(
            text,
            test_topics[topic].needs == SIM_FEATURE_UPGRADE
                ? "the node has no new version"
                : "the node is not a program that declares detects_damage");
    } else if (is_by_answers && !can_declare && topic < TEST_FOLLOW_UP &&
               (lacks & SIM_FEATURE_FILES) == 0 &&
               verdict->required[topic] == 0 &&
               !test_omits_size(verdict, topic)) {
        sim_text_put(text, "it needs state that a " SIM_OPAQUE_NOUN " hides");
    } else if (lacks != scope_missing(&verdict->scope, lacks)) {
        sim_text_put(text, "a scenario cannot control the node's own leases");
    } else if (lacks != 0) {
        sim_text_put(text, "the node does not declare ");
        features_add(text, lacks);
    } else if (verdict->runs[topic] > 0) {
        sim_text_put(text, is_by_answers
                               ? "no fault could stay, or no write was "
                                 "served in time, in any of its "
                               : "no fault could stay in any of its ");
        sim_text_put(text, sim_count(verdict->runs[topic], "run").text);
    } else if (topic == TEST_FOLLOW_UP) {
        sim_text_put(text, "no attack was made");
    } else if (test_sum(verdict->required) == 0) {
        sim_text_put(text, "the report has no run of it");
    } else if (topic != TEST_SWARMS && verdict->required[topic] == 0) {
        sim_text_put(text, "the node does not run in a cluster of that size");
    } else if (verdict->shards.count > 1) {
        sim_text_put(text, "this shard made no run of it");
    } else if (topic == TEST_SWARMS) {
        sim_text_put(text, "no budget was left for them");
    } else {
        sim_text_put(text, "the test ended before any of its runs did");
    }
}

void test_add_why_undecided(struct sim_text *text,
                            const struct test_verdict *verdict)
{
    uint64_t required = test_sum(verdict->required);
    switch (test_why_undecided(verdict)) {
    case TEST_DECIDED:
        break;
    case TEST_CUT_SHORT:
        sim_text_put(text, verdict->has_error
                               ? "An error ended the test. Correct what its "
                                 "message names."
                               : "The test was cut short. Run it again.");
        break;
    case TEST_SHARDS_MISSING:
        sim_text_put(text, "A pass needs all shards. Give 'raftsim merge' the "
                           "report of each.");
        break;
    case TEST_OLD_REPORT:
        sim_text_put(text,
                     "This test was made by an earlier raftsim, which did "
                     "not have the floor that a pass needs. Run it again.");
        break;
    case TEST_REQUIRED_UNFINISHED:
        sim_text_add(text, "A pass needs a floor of %" PRIu64 " runs",
                     required);
        if (verdict->shards.count > 1) {
            sim_text_add(text, ", %" PRIu64 " of them here",
                         test_required_here(verdict));
        }
        sim_text_add(text,
                     ", but the budget ended after %" PRIu64
                     ". Leave out --time, and give --runs %" PRIu64
                     " or more, or neither option.",
                     verdict->required_made, required);
        break;
    case TEST_FOLLOW_UP_UNFINISHED:
        sim_text_put(text, "A rule about safety was broken, and the time ended "
                           "before that was followed up. Leave out --time.");
        break;
    case TEST_RUN_UNDECIDED:
        sim_text_put(text, "A run was stopped before it could pass or fail. "
                           "Repeat it with --trace - to see what the nodes "
                           "keep sending.");
        break;
    case TEST_SERVED_TOO_LATE:
        sim_text_put(
            text, "In most runs, no write was answered with OK before the "
                  "faults ended, so they tested little. Let the server start "
                  "sooner, or give it more time with --set duration=TIME.");
        break;
    case TEST_EMPTY_SHARD:
        sim_text_put(text, "This shard made no run. Use fewer shards, or a "
                           "larger budget.");
        break;
    }
}
