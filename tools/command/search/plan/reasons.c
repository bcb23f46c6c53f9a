#include "tools/command/search/plan/reasons.h"

#include <inttypes.h>
#include <stdlib.h>

#include "sim/base/text.h"
#include "tools/command/cli/strvec.h"
#include "tools/command/report/features.h"

const struct test_omission_text test_omission_texts[TEST_OMISSIONS] = {
    [OMITTED_FOR_COMPOSED] = {"composed", "composed or quiet runs replace it"},
    [OMITTED_FOR_SHOWN_STATE] = {"shown_state", "it is for a " SIM_OPAQUE_NOUN},
    [OMITTED_FOR_HIDDEN_STATE] = {"hidden_state",
                                  "it needs state that a " SIM_OPAQUE_NOUN
                                  " hides"},
    [OMITTED_FOR_WIPES] = {"wipes", "the node must not lose its disk"},
    [OMITTED_FOR_VALUE_SIZE] = {"value_size", "the kit stops at large values"},
    [OMITTED_FOR_FEATURE] = {"feature", "the node does not declare "},
    [OMITTED_FOR_OWN_LEASES] =
        {"own_leases", "a scenario cannot control the node's own leases"},
    [OMITTED_FOR_CLUSTER_SIZE] =
        {"cluster_size", "the node does not run in a cluster of that size"},
    [OMITTED_FOR_CALLS] =
        {"calls", "the node is not an adapter that lets such calls fail"},
    [OMITTED_FOR_ANY_NODE] = {"any_node",
                              "the node does not declare requests_at_any_node"},
    [OMITTED_FOR_UPGRADE] = {"upgrade", "the node has no new version"},
    [OMITTED_FOR_CORRUPTION] =
        {"corruption",
         "the node is not a program that declares detects_damage"},
    [OMITTED_FOR_BASELINE] = {"baseline",
                              "the baseline is older than its runs; update it"},
    [OMITTED_FOR_SET] = {"set", "--set does not fit its scenarios"},
};

void test_add_why_untested(struct sim_text *text,
                           const struct test_verdict *verdict, uint32_t topic)
{
    enum test_omission skipped = verdict->skipped[topic];
    bool is_swarms = test_topics[topic].kind == TOPIC_SWARMS;
    if (skipped != TEST_NOT_OMITTED) {
        sim_text_put(text, test_omission_texts[skipped].clause);
        if (skipped == OMITTED_FOR_FEATURE) {
            features_add(text, test_topics[topic].needs & verdict->lacks);
        }
    } else if (verdict->runs[topic] > 0 &&
               test_topics[topic].without_point != NULL) {
        sim_text_add(text, "%s in its %s", test_topics[topic].without_point,
                     sim_count(verdict->runs[topic], "run").text);
    } else if (verdict->runs[topic] > 0) {
        sim_text_put(text, !scope_tests_state(&verdict->scope)
                               ? "no fault could stay, or no write was "
                                 "served in time, in any of its "
                               : "no fault could stay in any of its ");
        sim_text_put(text, sim_count(verdict->runs[topic], "run").text);
    } else if (test_topics[topic].kind == TOPIC_FOLLOW_UP) {
        sim_text_put(text, "no attack was made");
    } else if ((is_swarms ? test_sum(verdict->required)
                          : verdict->required[topic]) == 0) {
        /* The report is older than the topic, or the Raft has so few scripts
         * that they left no seed for it. */
        sim_text_put(text, "no run of it was required or made");
    } else if (verdict->shards.count > 1) {
        sim_text_put(text, "this shard made no run of it");
    } else if (is_swarms) {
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
    case TEST_IDLE_START:
        sim_text_add(text,
                     "The test stopped after a first run without faults: %s",
                     verdict->idle_start);
        break;
    case TEST_SHARDS_MISSING:
        sim_text_put(text, "A pass needs all shards. Give 'raftsim merge' the "
                           "report of each.");
        break;
    case TEST_OLD_REPORT:
        sim_text_put(text,
                     "This test was made by an earlier raftsim, which did "
                     "not make the runs that a pass needs. Run it again.");
        break;
    case TEST_REQUIRED_UNFINISHED:
        sim_text_add(text, "A pass needs %" PRIu64 " runs", required);
        if (verdict->shards.count > 1) {
            sim_text_add(text, ", %" PRIu64 " of them here",
                         test_required_of_shards(verdict));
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
    case TEST_SET_UNEVALUATED:
        sim_text_put(text, "No run could check ");
        strvec_enumerate(text, &verdict->unevaluated_set);
        sim_text_put(text, ", which --set asks for. 'raftsim run' says why.");
        break;
    case TEST_IN_DOUBT:
        sim_text_put(text, decision_doubt(&verdict->decision));
        break;
    case TEST_SERVED_TOO_LATE:
        sim_text_put(
            text, "In most runs, no write was answered with OK before the "
                  "faults ended, so they tested little. Let the server start "
                  "sooner, or give it more time with --set duration=TIME.");
        sim_text_put(text, verdict->properties.listed &
                                   property_bit(SIM_CLIENT_PROGRAMS)
                               ? " A run counts so too if nothing worked for a "
                                 "client program, or it did not flush its "
                                 "lines."
                               : "");
        break;
    case TEST_EMPTY_SHARD:
        sim_text_put(text, "This shard made no run. Use fewer shards, or a "
                           "larger budget.");
        break;
    }
}

/* Appends nothing for a failed test, or for a shard. */
static void add_pairs(struct sim_text *text, const struct test_verdict *verdict)
{
    const struct test_pairs *pairs = &verdict->pairs;
    uint64_t all = pairs->n_kinds * pairs->n_kinds;
    uint64_t reached = test_pairs_reached(pairs);
    /* A failure cuts runs short, and a shard has only a part of the seeds. */
    if (all == 0 || test_n_failing_causes(verdict) > 0 ||
        verdict->shards.count > 1) {
        return;
    }
    sim_text_add(text, "The search reached %s %" PRIu64 " pairs of fault kinds",
                 reached < all ? sim_phrase("%" PRIu64 " of", reached).text
                               : "all",
                 all);
    if (reached == all) {
        sim_text_put(text, ".");
    } else if (test_verdict_runs(verdict) < pairs->runs_for_all) {
        sim_text_add(text, "; --runs %" PRIu64 " tries them all.",
                     pairs->runs_for_all);
    } else { /* A fault that found nothing to act on comes again later. */
        sim_text_put(text, "; more runs retry the rest.");
    }
    if (pairs->n_combinations > 0) {
        sim_text_add(text,
                     " It met %" PRIu64 " of %" PRIu64 " pairs of conditions.",
                     test_pairs_met(pairs), pairs->n_combinations);
    }
}

void test_add_single_faults(struct sim_text *text,
                            const struct test_verdict *verdict)
{
    uint64_t runs = verdict->runs[test_topic_of(TOPIC_SINGLE_FAULTS)];
    if (runs == 0 || verdict->n_episodes == 0) {
        return;
    }
    if (runs >= verdict->n_single_faults) {
        sim_text_put(text, "all ");
    } else {
        sim_text_add(text, "%s of the ", sim_with_commas(runs).text);
    }
    sim_text_add(text, "%s single faults of %s",
                 sim_with_commas(verdict->n_single_faults).text,
                 sim_count(verdict->n_episodes, "episode").text);
}

void test_add_search(struct sim_text *text, const struct test_verdict *verdict)
{
    struct sim_text single = {0};
    add_pairs(text, verdict);
    test_add_single_faults(&single, verdict);
    if (single.size > 0) {
        sim_text_add(text, "%s tried %s.", text->size > 0 ? " It" : "The test",
                     single.bytes);
    }
    free(single.bytes);
}
