/* Tests which elections count from the end of the faults to the recovery. */
#include <criterion/criterion.h>
#include <stdint.h>
#include <stdlib.h>

#include "tests/support/broken_internal.h"
#include "tests/support/sim_harness.h"

#define S UINT64_C(1000000)

/* Node 4 is behind, and returns after 7 s with a high term. */
#define RETURNS(expect)                                                        \
    "{'description': 'x', 'nodes': 4, 'duration': '7s', 'raft': {'pre_vote': " \
    "false, 'check_quorum': false}, 'workload': {'stop': '1s'}, 'faults': "    \
    "[{'at': '0s', 'expire_timer': 1}, {'at': '400ms', 'isolate': 4}], "       \
    "'expect': {" expect "}}"

#define SETTLES "'progress_within': '60s', 'settles': true"

static struct sim_run_result run(const char *text,
                                 const struct broken_type *type, uint64_t seed)
{
    struct harness_options options = {.type =
                                          type != NULL ? &type->base : NULL};
    return harness_run(text, seed, &options);
}

/* Does not adopt a higher term of node 4 for 10 s after its return. A leader
 * that gets one in a response falls silent instead, for the term in `tag`. */
static bool ignore_higher_term(struct broken_node *self,
                               struct sim_input *input)
{
    if (input->kind != SIM_INPUT_MESSAGE || input->message.from != 4 ||
        input->now_us > 17 * S) {
        return true;
    }
    struct sim_message message = {0};
    broken__classify(input->message.bytes, input->message.size, &message);
    bool is_higher = message.term > self->before.hard_state.term;
    if (is_higher && message.kind == SIM_MESSAGE_APPEND_RESPONSE) {
        self->tag = self->before.hard_state.term;
    }
    return !is_higher;
}

static void fall_silent(struct broken_node *self, const struct sim_input *input)
{
    (void)input;
    for (size_t i = self->count; i-- > 0;) {
        if (self->items[i].kind == SIM_OUTPUT_SEND &&
            self->tag == self->after.hard_state.term) {
            broken__drop(self, &self->items[i]);
        }
    }
}

extern const struct broken_type broken_climbs;
BROKEN_TYPE(climbs, .input = ignore_higher_term, .outputs = fall_silent);

/* No message reaches node 4 for 20 s after its return, as if the others backed
 * off before they connect again. */
static bool hear_late(struct broken_node *self, struct sim_input *input)
{
    return self->id != 4 || input->kind != SIM_INPUT_MESSAGE ||
           input->now_us < S || input->now_us > 27 * S;
}

extern const struct broken_type broken_reconnects_late;
BROKEN_TYPE(reconnects_late, .input = hear_late);

Test(succession, leaders_that_climb_to_the_term_of_a_learner_fail)
{
    char *text = harness_read_file("scenarios/test/learner-returns.json", NULL);
    struct sim_run_result result = run(text, &broken_climbs, 1);
    cr_assert(result.violated);
    cr_expect_str_eq(result.check, "progress.leaders_do_not_stay");
    cr_expect_eq(run(text, NULL, 1).verdict, SIM_VERDICT_AS_EXPECTED);
    free(text);
}

Test(succession, only_settles_forbids_that)
{
    cr_expect(run(RETURNS(SETTLES), &broken_climbs, 1).violated);
    cr_expect_not(
        run(RETURNS("'progress_within': '60s'"), &broken_climbs, 1).violated);
}

Test(succession, a_scenario_can_expect_the_violation)
{
    struct sim_run_result result =
        run(RETURNS(SETTLES ", 'violation': 'progress'"), &broken_climbs, 1);
    cr_expect_eq(result.verdict, SIM_VERDICT_AS_EXPECTED);
}

/* Saved failures rely on this. */
Test(succession, another_failure_comes_first)
{
    struct sim_run_result result =
        run(RETURNS(SETTLES ", 'commits_at_most': 1"), &broken_climbs, 1);
    cr_expect_not(result.violated);
    cr_expect_eq(result.n_unmet, 1);
}

Test(succession, a_node_that_is_behind_may_depose_leaders_until_it_hears_one)
{
    for (uint64_t seed = 1; seed <= 10; seed++) {
        struct sim_run_result result =
            run(RETURNS(SETTLES), &broken_reconnects_late, seed);
        cr_expect_not(result.violated, "%s", result.violation.text);
        cr_expect_gt(result.elections, 20);
    }
}
