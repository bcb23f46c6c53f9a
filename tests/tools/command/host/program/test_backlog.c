/* Tests how the adapter for programs holds back the retries of clients from a
 * leader that does not keep up. */
#include <criterion/criterion.h>
#include <stdlib.h>

#include "sim/answers.h"
#include "sim/base/text.h"
#include "tests/tools/command/host/program/node_harness.h"

#define LEADER "'role': 'leader', 'term': 1, 'vote': 1"

/* Returns whether the leader gets the command, which it then accepts. */
static bool gets_command(struct node_harness *harness, uint32_t client)
{
    harness_request(harness, client, "k", false);
    if (program__skips_repeat(&harness->node, &harness->input)) {
        return false;
    }
    harness_send(harness);
    cr_assert_str_empty(harness_print(harness, LEADER ", 'accepted': true"));
    program__note_command(&harness->node, &harness->input);
    return true;
}

Test(program_backlog, thins_out_the_retries_of_a_command)
{
    struct node_harness harness;
    struct sim_text got = {0};
    harness_begin(&harness, "'storage': 'immediate'");
    harness_print(&harness, LEADER);
    for (unsigned i = 0; i < 32; i++) {
        cr_assert(gets_command(&harness, 0));
    }
    for (unsigned retry = 1; retry <= 40; retry++) {
        if (gets_command(&harness, 0)) {
            sim_text_add(&got, " %u", retry);
        }
    }
    cr_expect_str_eq(got.bytes, " 1 2 4 8 16 32");
    cr_expect(gets_command(&harness, 1), "another command is new");
    harness.node.hard_state.term++;
    harness_request(&harness, 0, "k", false);
    cr_expect_not(program__skips_repeat(&harness.node, &harness.input));
    free(got.bytes);
    harness_end(&harness);
}

/* Returns whether the leader gets the write, which then stays pending. */
static bool gets_write(struct node_harness *harness, uint32_t client)
{
    harness_request(harness, client, "k", false);
    sim_answers_begin(&harness->node.answers);
    return !program__shed_call(&harness->node, &harness->input) &&
           harness_send(harness) > 0;
}

Test(program_backlog, refuses_a_call_while_the_previous_one_is_pending)
{
    struct node_harness harness;
    harness_begin(&harness, "'storage': 'immediate', 'service': ['write']");
    harness_print(&harness, LEADER);
    for (unsigned i = 0; i < 32; i++) {
        cr_assert(gets_write(&harness, 0));
    }
    cr_assert_not(gets_write(&harness, 0));
    const struct sim_answers *answers = &harness.node.answers;
    const struct sim_output *last = &answers->items[answers->n_items - 1];
    cr_expect_eq(last->result.outcome, SIM_OUTCOME_REFUSED);
    cr_expect_str_eq(last->result.reason, SIM_REASON_OF_BACKLOG);
    cr_expect(gets_write(&harness, 1), "another client has none pending");
    harness.input.now_us = 16 * HARNESS_TIMEOUT_US;
    cr_expect_not(gets_write(&harness, 0));
    harness.input.now_us++;
    cr_expect(gets_write(&harness, 0), "the node may have dropped the calls");
    harness_end(&harness);
}
