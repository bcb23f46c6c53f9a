/* Tests that the report on a missed expectation names what was seen, such as
 * settings, links or members. diagnosis_cases.h describes the fields of a
 * case. */
#include <criterion/criterion.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include "tests/sim/explain/stall/diagnosis_cases.h"
#include "tests/support/broken_internal.h"
#include "tests/support/sim_harness.h"

Test(missed_causes, a_node_without_pre_vote_ends_a_reign)
{
    static const struct diagnosis_case cases[] = {
        {.body = "'duration': '10s', 'raft': {'pre_vote': false}, 'faults': "
                 "[{'at': '0s', 'expire_timer': 1}, {'at': '3s', 'cut': "
                 "{'from': [1, 2], 'to': 3}, 'for': '5s'}], 'expect': "
                 "{'elections_at_most': 1}",
         .lines = {"cut: 1->3, 2->3"}},
        {.body = "'duration': '10s', 'raft': {'pre_vote': false}, 'workload': "
                 "{'clients': 4, 'rate': '100/s'}, 'faults': [{'at': '0s', "
                 "'expire_timer': 1}, {'at': '3s', 'cut': {'from': [1, 2], "
                 "'to': 3}, 'for': '5s'}], 'expect': {'leader': 1}",
         .lines = {"steps down as leader of term 1: 3 is in term "}},
    };
    EXPECT_CASES(cases);
}

Test(missed_causes, what_is_too_slow_is_reported_with_its_metrics)
{
    static const struct diagnosis_case cases[] = {
        {.body = "'duration': '16s', 'snapshots': {'every': 100}, 'network': "
                 "{'links': [{'from': [1, 2], 'to': 3, 'bandwidth': "
                 "'20KB/s'}]}, 'workload': {'clients': 8, 'rate': '200/s', "
                 "'keys': 64, 'value_bytes': 8192, 'stop': '5s', 'operations': "
                 "{'set': 1}}, 'faults': [{'at': '0s', 'expire_timer': 1}, "
                 "{'at': '500ms', 'crash': 3, 'for': '4s'}]",
         .lines =
             {"crash: node 3",
              "restart: node 3 (/faults/1): it was down since 0.500000 s"}},
    };
    EXPECT_CASES(cases);
}

Test(missed_causes, a_change_waits_for_the_one_before)
{
    static const struct diagnosis_case cases[] = {
        {.body = "'nodes': 4, 'members': [1, 2, 3], 'duration': '10s', 'raft': "
                 "{'catch_up': false}, 'faults': [{'at': '500ms', 'cut': "
                 "{'from': 'all', 'to': 4}}, {'at': '1s', 'crash': 3}, {'at': "
                 "'3s', 'add': 4}, {'after': '100ms', 'remove': 3}], 'expect': "
                 "{'voters': [1, 2, 4]}",
         .lines = {"request: remove 3: postponed: the leader waits until the "
                   "last change, entry "}},
        {.body = "'nodes': 4, 'members': [1, 2, 3, {'node': 4, 'as': "
                 "'learner'}], 'duration': '8s', 'faults': [{'at': '0s', "
                 "'expire_timer': 1}, {'at': '2s', 'transfer': 4}], 'expect': "
                 "{'during': [{'from': '2s', 'new_leader_within': '1s'}]}",
         .lines = {"postponed: 4 is a learner, and only voters can lead"}},
    };
    EXPECT_CASES(cases);
}

Test(missed_causes, witnesses_alone_are_no_lack_of_a_majority)
{
    static const struct diagnosis_case cases[] = {
        {.body = "'duration': '8s', 'members': [1, {'node': 2, 'as': "
                 "'witness'}, {'node': 3, 'as': 'witness'}], 'faults': [{'at': "
                 "'0s', 'expire_timer': 1}, {'at': '2s', 'crash': 1, 'for': "
                 "'3s'}], 'expect': {'during': [{'from': '2s', "
                 "'new_leader_within': '1s'}]}",
         .lines = {"crash: node 1"}},
    };
    EXPECT_CASES(cases);
}

Test(missed_causes, what_a_node_is_and_what_counts_is_reported)
{
    static const struct diagnosis_case cases[] = {
        {.body = "'duration': '6s', 'network': {'messages': [{'kind': "
                 "'timeout_now', 'lost': true}]}, 'faults': [{'at': '0s', "
                 "'expire_timer': 1}, {'at': '2s', 'transfer': 2}, {'when': "
                 "{'received': 'timeout_now', 'to': 2}, 'crash': 1}]",
         .lines = {"request: transfer 2"}},
    };
    EXPECT_CASES(cases);
}

Test(missed_causes, a_stall_is_named_by_the_exchange_that_repeats)
{
    static const struct diagnosis_case cases[] = {
        /* Many faults, all over; a clock that stays wrong; and one follower
         * that the leader does not hear any more. */
        {.body = "'duration': '2s', 'expect': {'progress_within': '3s'}, "
                 "'raft': {'by_node': [{'nodes': [2, 3], 'election_timeout': "
                 "'1h'}]}, 'clocks': [{'nodes': 2, 'rate': '9%'}], 'network': "
                 "{'messages': [{'from': 3, 'number': [9, 1000000], 'lost': "
                 "true}]}, 'nemeses': [{'every': '50ms', 'crash': 3, 'for': "
                 "'30ms', 'from': '500ms'}]",
         .lines = {"is follower of term 1"}},
    };
    EXPECT_CASES(cases);
}

/* Is an input filter that drops each message with log entries. */
static bool has_no_entries(struct broken_node *self, struct sim_input *input)
{
    struct sim_message message = {0};
    (void)self;
    if (input->kind == SIM_INPUT_MESSAGE) {
        broken__classify(input->message.bytes, input->message.size, &message);
    }
    return message.n_entries == 0;
}

extern const struct broken_type broken_ignores_entries;
BROKEN_TYPE(ignores_entries, .input = has_no_entries);

static bool node_3_has_no_entries(struct broken_node *self,
                                  struct sim_input *input)
{
    return self->id != 3 || has_no_entries(self, input);
}

/* Sends its first snapshot again in place of every other message to node 3. */
static void repeat_snapshot(struct broken_node *self,
                            const struct sim_input *input)
{
    (void)input;
    for (size_t i = 0; i < self->count; i++) {
        struct sim_output *output = &self->items[i];
        struct sim_message message;
        if (output->kind != SIM_OUTPUT_SEND || output->send.to != 3) {
            continue;
        }
        broken__classify(output->send.bytes, output->send.size, &message);
        if (message.kind == SIM_MESSAGE_INSTALL_REQUEST &&
            message.chunk_size > 0 && self->image_size == 0) {
            self->image_size = output->send.size;
            broken__bytes(self, output->send.bytes, output->send.size, 0);
        } else if (self->image_size > 0 && ++self->tag % 2 == 0) {
            output->send.bytes = self->bytes;
            output->send.size = (uint32_t)self->image_size;
        }
    }
}

extern const struct broken_type broken_repeats_a_snapshot;
BROKEN_TYPE(repeats_a_snapshot, .input = node_3_has_no_entries,
            .outputs = repeat_snapshot);

/* Keeps the first message that it gets, and puts it in place of later ones. */
static void send_first_again(struct broken_node *self,
                             struct sim_output *output)
{
    if (self->image_size == 0) {
        self->image_size = output->send.size;
        broken__bytes(self, output->send.bytes, output->send.size, 0);
    }
    output->send.bytes = self->bytes;
    output->send.size = (uint32_t)self->image_size;
}

/* Sends its first entries in place of all later messages to node 3. */
static void repeat_entries(struct broken_node *self,
                           const struct sim_input *input)
{
    (void)input;
    for (size_t i = 0; i < self->count; i++) {
        struct sim_output *output = &self->items[i];
        struct sim_message message;
        if (output->kind != SIM_OUTPUT_SEND || output->send.to != 3) {
            continue;
        }
        broken__classify(output->send.bytes, output->send.size, &message);
        if (self->image_size > 0 || message.n_entries > 0) {
            send_first_again(self, output);
        }
    }
}

extern const struct broken_type broken_repeats_entries;
BROKEN_TYPE(repeats_entries, .outputs = repeat_entries);

/* Answers each part of a snapshot with its first acknowledgement of entries. */
static void answer_snapshot_with_yes(struct broken_node *self,
                                     const struct sim_input *input)
{
    (void)input;
    for (size_t i = 0; i < self->count; i++) {
        struct sim_output *output = &self->items[i];
        struct sim_message message;
        if (output->kind != SIM_OUTPUT_SEND) {
            continue;
        }
        broken__classify(output->send.bytes, output->send.size, &message);
        if (self->image_size == 0
                ? message.match_index > 0
                : message.kind == SIM_MESSAGE_INSTALL_RESPONSE) {
            send_first_again(self, output);
        }
    }
}

extern const struct broken_type broken_only_answers_snapshots;
BROKEN_TYPE(only_answers_snapshots, .outputs = answer_snapshot_with_yes);

static void wait_for_an_hour(struct sim_node_options *options)
{
    options->election_timeout_min_us = UINT64_C(3600000000);
    options->election_timeout_max_us = UINT64_C(3600000000);
}

/* Makes the node ask for a timer 10 ms after each step. */
static void tick(struct broken_node *self, const struct sim_input *input)
{
    struct sim_output *timer = broken__output(self, SIM_OUTPUT_TIMER);
    timer = timer != NULL ? timer : broken__add(self, SIM_OUTPUT_TIMER);
    timer->timer.deadline_us = input->now_us + 10000;
}

extern const struct broken_type broken_never_campaigns;
BROKEN_TYPE(never_campaigns, .options = wait_for_an_hour, .outputs = tick);

static void drop_timer(struct broken_node *self, const struct sim_input *input)
{
    struct sim_output *timer = broken__output(self, SIM_OUTPUT_TIMER);
    (void)input;
    if (timer != NULL) {
        broken__drop(self, timer);
    }
}

extern const struct broken_type broken_sets_no_timer;
BROKEN_TYPE(sets_no_timer, .options = wait_for_an_hour, .outputs = drop_timer);

/* The campaigns of node 3 have no rounds, as if its messages were opaque. */
static void send_no_vote_requests(struct broken_node *self,
                                  const struct sim_input *input)
{
    (void)input;
    for (size_t i = self->count; self->id == 3 && i-- > 0;) {
        struct raft_message message;
        if (broken__says(&self->items[i], RAFT_MESSAGE_VOTE_REQUEST,
                         &message)) {
            broken__drop(self, &self->items[i]);
        }
    }
}

extern const struct broken_type broken_campaigns_in_silence;
BROKEN_TYPE(campaigns_in_silence, .outputs = send_no_vote_requests);
