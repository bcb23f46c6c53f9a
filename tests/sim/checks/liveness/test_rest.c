/* Tests what "settles" expects of a cluster that no command drives. Each defect
 * stands beside the nearest Raft that is correct, or only poor. */
#include <criterion/criterion.h>
#include <stdint.h>
#include <string.h>

#include "tests/support/broken_internal.h"
#include "tests/support/sim_harness.h"

#define S UINT64_C(1000000)

#define RUN(settles, more)                                                     \
    "{'description': 'x', 'duration': '4s', 'expect': {'progress_within': "    \
    "'20s', 'settles': " settles "}" more "}"

/* Node 3 misses commands, and returns when the clients have stopped. */
#define LAGS                                                                   \
    ", 'workload': {'stop': '1s'}, 'faults': [{'at': '0s', 'expire_timer': "   \
    "1}, {'at': '500ms', 'crash': 3, 'for': '2s'}]"

static struct sim_run_result run(const char *text,
                                 const struct broken_type *type)
{
    struct harness_options options = {.type =
                                          type != NULL ? &type->base : NULL};
    return harness_run(text, 1, &options);
}

/* Sends entries only for a second after a command. `tag` holds its time. */
static void send_only_after_command(struct broken_node *self,
                                    const struct sim_input *input)
{
    if (input->kind == SIM_INPUT_PROPOSAL) {
        self->tag = input->now_us;
    }
    for (size_t i = self->count; i-- > 0;) {
        struct raft_message message;
        if (input->now_us > self->tag + S &&
            broken__says(&self->items[i], RAFT_MESSAGE_APPEND_REQUEST,
                         &message) &&
            message.append_request.n_entries > 0) {
            broken__drop(self, &self->items[i]);
        }
    }
}

extern const struct broken_type broken_waits_for_command;
BROKEN_TYPE(waits_for_command, .outputs = send_only_after_command);

/* Sends no entries from 2 s to 12 s, whatever happens. */
static void send_late(struct broken_node *self, const struct sim_input *input)
{
    self->tag =
        input->now_us < 2 * S || input->now_us > 12 * S ? input->now_us : 0;
    send_only_after_command(self, &(struct sim_input){.kind = SIM_INPUT_TIMER,
                                                      .now_us = input->now_us});
}

extern const struct broken_type broken_sends_late;
BROKEN_TYPE(sends_late, .outputs = send_late);

Test(rest, entries_reach_a_member_without_a_further_command)
{
    struct sim_run_result result =
        run(RUN("true", LAGS), &broken_waits_for_command);
    cr_assert(result.violated);
    cr_expect_str_eq(result.check, "progress.entries_wait_for_command");
    cr_expect_not_null(strstr(result.violation.text, "node 3 lacked"), "%s",
                       result.violation.text);

    result = run(RUN("false", LAGS), &broken_waits_for_command);
    cr_expect_not(result.violated, "the probe ends that stall");
}

Test(rest, a_leader_that_is_only_slow_to_send_them_passes)
{
    cr_expect_not(run(RUN("true", LAGS), &broken_sends_late).violated);
    cr_expect_not(run(RUN("true", LAGS), NULL).violated);
}

/* The install takes 3.8 s, so it ends just after the probe was sent. */
Test(rest, a_snapshot_on_its_way_does_not_wait_for_a_command)
{
    struct sim_run_result result =
        run("{'description': 'x', 'duration': '5s', 'raft': "
            "{'max_bytes_per_message': 96}, 'network': {'delay': '40ms'}, "
            "'workload': {'clients': 4, 'rate': '22/s', 'keys': 1, 'once': "
            "'100%', 'operations': {'set': 1}, 'value_bytes': 4000, "
            "'full_size': true, 'stop': '3s'}, 'faults': [{'at': '0s', "
            "'expire_timer': 1}, {'at': '500ms', 'crash': 3}, {'at': '4s', "
            "'compact': [1, 2]}], 'expect': {'progress_within': '3300ms', "
            "'settles': true}}",
            NULL);
    cr_expect_not(result.violated, "%s", result.violation.text);
    cr_expect_gt(result.installs, 0);
}

Test(rest, a_leader_stays_from_the_first_progress_on)
{
    struct sim_run_result result = run(
        RUN("true", ", 'workload': {'clients': 0}"), &broken_leads_in_silence);
    cr_assert(result.violated);
    cr_expect_str_eq(result.check, "progress.leaders_do_not_stay");
    cr_expect_lt(result.time_us, 4 * S);
}

Test(rest, a_server_that_was_never_added_leaves_a_correct_leader_alone)
{
    struct sim_run_result result = run(
        RUN("true", ", 'nodes': 4, 'members': [1, 2, 3], 'raft': {'pre_vote': "
                    "false, 'check_quorum': false}"),
        NULL);
    cr_expect_eq(result.verdict, SIM_VERDICT_AS_EXPECTED);
    cr_expect_eq(result.elections, 1);
}

static void wait_ten_times_longer(struct sim_node_options *options)
{
    options->election_timeout_min_us *= 10;
    options->election_timeout_max_us *= 10;
}

extern const struct broken_type broken_campaigns_late;
BROKEN_TYPE(campaigns_late, .options = wait_ten_times_longer);

Test(rest, a_late_campaign_is_only_a_remark)
{
    const char *text = RUN("true", ", 'faults': [{'at': '0s', 'expire_timer': "
                                   "1}, {'at': '500ms', 'isolate': 1}]");
    struct sim_run_result result = run(text, &broken_campaigns_late);
    cr_expect(result.had_late_campaign);
    cr_expect_not(result.violated, "%s", result.violation.text);
    cr_expect_not(run(text, NULL).had_late_campaign);
}
