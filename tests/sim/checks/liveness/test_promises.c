/* Tests the expectation "keeps_promises", which checks that a node obeys its
 * settings and that its declared features work. Each check must catch a node
 * with the matching defect. The library raft/ must pass the same runs, with the
 * same hashes as without the expectation. */
#include <criterion/criterion.h>
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "sim/checks/safety/checks.h"
#include "tests/support/broken_internal.h"
#include "tests/support/sim_harness.h"

#define N_SEEDS 4u

/* --- nodes that go by other settings than they were given ----------------- */

/* Defines the defective node type `name`, which applies the statement `change`
 * to its options. */
#define ALTERS_OPTIONS(name, change)                                           \
    static void alter_##name(struct sim_node_options *options)                 \
    {                                                                          \
        change;                                                                \
    }                                                                          \
    static const struct broken_type name = {.options = alter_##name}

ALTERS_OPTIONS(short_timeouts, options->election_timeout_min_us /= 2;
               options->election_timeout_max_us /= 2);
ALTERS_OPTIONS(long_timeouts, options->election_timeout_max_us *= 3);
ALTERS_OPTIONS(rare_heartbeats, options->heartbeat_interval_us *= 2);
ALTERS_OPTIONS(no_pre_vote, options->pre_vote = false);
ALTERS_OPTIONS(no_check_quorum, options->check_quorum = false);
ALTERS_OPTIONS(no_catch_up, options->catch_up = false);
ALTERS_OPTIONS(no_takeover, options->priority_takeover = false);
ALTERS_OPTIONS(no_leases, options->lease_reads = false);
ALTERS_OPTIONS(no_drift, options->clock_drift_ppm = 0);
ALTERS_OPTIONS(more_entries, options->max_entries_per_message++);
ALTERS_OPTIONS(more_bytes, options->max_bytes_per_message *= 4);
ALTERS_OPTIONS(more_in_flight, options->max_inflight_messages++);
ALTERS_OPTIONS(more_bytes_in_flight, options->max_inflight_bytes *= 4);
ALTERS_OPTIONS(more_uncommitted, options->max_uncommitted_bytes *= 8);
ALTERS_OPTIONS(more_reads, options->max_pending_reads++);
ALTERS_OPTIONS(more_sessions, options->max_sessions++);

/* --- nodes with a feature that does not work ------------------------------ */

static bool is_message_of_kind(const struct sim_input *input,
                               enum sim_message_kind kind)
{
    struct sim_message message = {.kind = SIM_MESSAGE_OTHER};
    if (input->kind == SIM_INPUT_MESSAGE) {
        broken__classify(input->message.bytes, input->message.size, &message);
    }
    return message.kind == kind;
}

static bool ignore_forwarded_reads(struct broken_node *self,
                                   struct sim_input *input)
{
    (void)self;
    return !is_message_of_kind(input, SIM_MESSAGE_READ_REQUEST);
}

static bool forward_without_lease(struct broken_node *self,
                                  struct sim_input *input)
{
    if (input->kind == SIM_INPUT_READ && self->after.role != SIM_LEADER) {
        input->read.lease = false;
    }
    return true;
}

static bool ignore_timeout_now(struct broken_node *self,
                               struct sim_input *input)
{
    (void)self;
    return !is_message_of_kind(input, SIM_MESSAGE_TIMEOUT_NOW);
}

static bool ignore_choice(struct broken_node *self, struct sim_input *input)
{
    if (input->kind == SIM_INPUT_TRANSFER && input->transfer.to == SIM_NONE) {
        input->transfer.to = self->id;
    }
    return true;
}

static bool choose_anyway(struct broken_node *self, struct sim_input *input)
{
    (void)self;
    if (input->kind == SIM_INPUT_TRANSFER) {
        input->transfer.to = SIM_NONE;
    }
    return true;
}

/* Drops append responses from 1 s to 1.9 s, so that the leader steps down at
 * its next check of the quorum. */
static bool ignore_late_answers(struct broken_node *self,
                                struct sim_input *input)
{
    (void)self;
    return input->now_us < 1000000 || input->now_us > 1900000 ||
           !is_message_of_kind(input, SIM_MESSAGE_APPEND_RESPONSE);
}

static void grant_pre_votes(struct broken_node *self,
                            const struct sim_input *input)
{
    (void)input;
    struct raft_message message;
    struct sim_output *output = broken__output(self, SIM_OUTPUT_SEND);
    if (output != NULL &&
        broken__says(output, RAFT_MESSAGE_PRE_VOTE_RESPONSE, &message)) {
        message.vote_response.granted = true;
        output->send.bytes = broken__encode(self, &message, &output->send.size);
    }
}

static void grant_pre_votes_without_leader(struct broken_node *self,
                                           const struct sim_input *input)
{
    (void)input;
    struct raft_message message;
    struct sim_output *output = broken__output(self, SIM_OUTPUT_SEND);
    if (output != NULL && self->after.leader == SIM_NONE &&
        broken__says(output, RAFT_MESSAGE_PRE_VOTE_RESPONSE, &message)) {
        message.term += !message.vote_response.granted;
        message.vote_response.granted = true;
        output->send.bytes = broken__encode(self, &message, &output->send.size);
    }
}

static void refuse_changes(struct broken_node *self,
                           const struct sim_input *input)
{
    if (input->kind == SIM_INPUT_CHANGE) {
        struct sim_output *output = broken__add(self, SIM_OUTPUT_REJECTED);
        output->rejected.tag = input->change.tag;
        output->rejected.reason = SIM_LATER;
        output->rejected.leader = SIM_NONE;
    }
}

/* A follower keeps quiet about the reads that it gives up. */
static void drop_rejections(struct broken_node *self,
                            const struct sim_input *input)
{
    struct sim_output *output;
    while (
        (input->kind == SIM_INPUT_TIMER || input->kind == SIM_INPUT_MESSAGE) &&
        (output = broken__output(self, SIM_OUTPUT_REJECTED)) != NULL) {
        broken__drop(self, output);
    }
}

/* The first message with an entry is not sent: a heartbeat has to show that it
 * is missing. */
static void wait_for_heartbeat(struct broken_node *self,
                               const struct sim_input *input)
{
    struct sim_output *output;
    while (input->kind == SIM_INPUT_PROPOSAL &&
           (output = broken__output(self, SIM_OUTPUT_SEND)) != NULL) {
        broken__drop(self, output);
    }
}

/* Acts like wait_for_heartbeat(), but only once the node has followed another
 * leader since its start. */
static void wait_once_it_followed(struct broken_node *self,
                                  const struct sim_input *input)
{
    self->holds_on = self->holds_on || (self->after.leader != SIM_NONE &&
                                        self->after.leader != self->id);
    if (self->holds_on) {
        wait_for_heartbeat(self, input);
    }
}

/* A new candidate shows a timer of ten minutes, and its real one only a step
 * later, as a node with threads does while it saves its vote. */
static void show_far_timer_first(struct broken_node *self,
                                 const struct sim_input *input)
{
    (void)input;
    struct sim_output *timer = broken__output(self, SIM_OUTPUT_TIMER);
    if (self->holds_on && timer == NULL) {
        self->items[self->count++] = (struct sim_output){
            .kind = SIM_OUTPUT_TIMER, .timer.deadline_us = self->deadline_us};
    }
    self->holds_on = timer != NULL && self->after.role == SIM_CANDIDATE &&
                     self->before.role != SIM_CANDIDATE;
    if (self->holds_on) {
        self->deadline_us = timer->timer.deadline_us;
        timer->timer.deadline_us += UINT64_C(600000000);
    }
}

static const struct broken_type no_check_quorum_after_far_timer = {
    .options = alter_no_check_quorum, .outputs = show_far_timer_first};
static const struct broken_type never_forwarded = {.input =
                                                       ignore_forwarded_reads};
static const struct broken_type no_follower_leases = {
    .input = forward_without_lease};
static const struct broken_type never_transfers = {.input = ignore_timeout_now};
static const struct broken_type never_chooses = {.input = ignore_choice};
static const struct broken_type always_chooses = {.input = choose_anyway};
static const struct broken_type resigns = {.input = ignore_late_answers};
static const struct broken_type grants_all_pre_votes = {.outputs =
                                                            grant_pre_votes};
static const struct broken_type grants_leaderless_pre_votes = {
    .outputs = grant_pre_votes_without_leader};
static const struct broken_type never_changes = {
    .outputs = refuse_changes, .deaf_to = 1u << SIM_INPUT_CHANGE};
static const struct broken_type never_gives_up = {.outputs = drop_rejections};
static const struct broken_type delays_entries = {.outputs =
                                                      wait_for_heartbeat};
static const struct broken_type stays_slow = {.outputs = wait_once_it_followed};

/* --- the table ------------------------------------------------------------ */

/* These macros are parts of scenarios, with ' in place of ". */
#define BASE "'nodes': 3, 'duration': '2s', 'network': {'delay': '1ms'}"
#define IDLE BASE ", 'workload': {'clients': 0}"
#define BUSY                                                                   \
    BASE ", 'workload': {'clients': 16, 'rate': 'max', 'value_bytes': 100}"
#define READING                                                                \
    BASE ", 'workload': {'clients': 8, 'rate': '2000/s', 'operations': "       \
         "{'set': 1, 'read': 9}}"
#define LEADER_CRASHES                                                         \
    ", 'faults': [{'at': '1s', 'crash': 'leader', 'for': '600ms'}]"
#define FALLS_BEHIND                                                           \
    ", 'faults': [{'at': '1s', 'isolate': 'a follower', 'for': '100ms'}]"

/* A defective node, the check that it must fail, the scenario's keys, and the
 * SIM_PROMISES_ flags that the node does not declare. */
static const struct row {
    const struct broken_type *defect;
    enum sim_check check;
    const char *body;
    uint32_t not_promised;
} rows[] = {
    {&short_timeouts, SIM_CHECK_TIMEOUT_TOO_SHORT, IDLE LEADER_CRASHES, 0},
    {&long_timeouts, SIM_CHECK_TIMEOUT_TOO_LONG, IDLE, 0},
    {&rare_heartbeats, SIM_CHECK_HEARTBEAT_LATE, IDLE, 0},
    {&no_pre_vote, SIM_CHECK_PRE_VOTE_IGNORED, IDLE, 0},
    {&no_check_quorum, SIM_CHECK_QUORUM_NOT_CHECKED,
     IDLE ", 'faults': [{'at': '700ms', 'isolate': 'leader', 'for': '1200ms'}]",
     0},
    {&no_check_quorum_after_far_timer, SIM_CHECK_QUORUM_NOT_CHECKED,
     IDLE ", 'faults': [{'at': '600ms', 'isolate': 'leader', 'for': '1300ms'}]",
     SIM_PROMISES_TIMEOUTS},
    {&no_catch_up, SIM_CHECK_VOTER_NOT_CAUGHT_UP,
     IDLE ", 'members': [1, 2], 'faults': [{'at': '0s', 'isolate': 3, 'for': "
          "'1200ms'}, {'at': '1s', 'add': 3}]",
     0},
    {&more_entries, SIM_CHECK_MESSAGE_TOO_LARGE,
     BUSY ", 'raft': {'max_entries_per_message': 2}" FALLS_BEHIND, 0},
    {&more_bytes, SIM_CHECK_MESSAGE_TOO_LARGE,
     BUSY ", 'raft': {'max_bytes_per_message': 300}" FALLS_BEHIND, 0},
    {&more_in_flight, SIM_CHECK_TOO_MUCH_IN_FLIGHT,
     BUSY ", 'raft': {'max_inflight_messages': 2}" FALLS_BEHIND, 0},
    {&more_bytes_in_flight, SIM_CHECK_TOO_MUCH_IN_FLIGHT,
     BUSY ", 'raft': {'max_inflight_bytes': 300}" FALLS_BEHIND, 0},
    {&more_uncommitted, SIM_CHECK_TOO_MUCH_UNCOMMITTED,
     BUSY ", 'raft': {'max_uncommitted_bytes': 400}", 0},
    {&more_reads, SIM_CHECK_TOO_MANY_READS,
     READING ", 'raft': {'max_pending_reads': 1}", 0},
    {&more_sessions, SIM_CHECK_TOO_MANY_SESSIONS,
     READING ", 'raft': {'max_sessions': 20}", 0},
    {&no_takeover, SIM_CHECK_NO_TAKEOVER,
     IDLE ", 'members': [1, 2, {'node': 3, 'priority': 9}], 'faults': [{'at': "
          "'0s', 'isolate': 3, 'for': '1s'}]",
     0},
    {&no_leases, SIM_CHECK_LEASES_DO_NOT_WORK,
     IDLE ", 'raft': {'lease_reads': true}", 0},
    {&no_follower_leases, SIM_CHECK_LEASES_DO_NOT_WORK,
     IDLE ", 'raft': {'lease_reads': true}", 0},
    {&no_drift, SIM_CHECK_LEASE_TOO_LONG,
     BASE ", 'raft': {'lease_reads': true, 'clock_drift': '50%'}, 'workload': "
          "{'clients': 8, 'rate': '2000/s', 'operations': {'read_lease': 1}}, "
          "'faults': [{'at': '1s', 'isolate': 'leader', 'for': '140ms'}]",
     0},
    {&never_forwarded, SIM_CHECK_READS_DO_NOT_WORK, IDLE, SIM_PROMISES_ALL},
    {&never_transfers, SIM_CHECK_TRANSFER_DOES_NOT_WORK, IDLE,
     SIM_PROMISES_ALL},
    {&never_chooses, SIM_CHECK_TRANSFER_DOES_NOT_WORK, IDLE, SIM_PROMISES_ALL},
    {&always_chooses, SIM_CHECK_TRANSFER_TO_ANOTHER,
     IDLE ", 'faults': [{'at': '0s', 'expire_timer': 1}, {'at': '1s', "
          "'transfer': 3, 'optional': true}]",
     SIM_PROMISES_ALL},
    {&resigns, SIM_CHECK_STEPS_DOWN_WITHOUT_CAUSE, IDLE, 0},
    {&no_check_quorum, SIM_CHECK_LEADS_WITHOUT_DISK,
     BUSY ", 'faults': [{'at': '700ms', 'disk': {'nodes': 'leader', 'fsync': "
          "'2s'}, 'for': '1200ms'}]",
     0},
    {&grants_all_pre_votes, SIM_CHECK_PRE_VOTE_DISTURBS,
     IDLE ", 'faults': [{'at': '1s', 'expire_timer': 'a follower'}]", 0},
    {&grants_leaderless_pre_votes, SIM_CHECK_PRE_VOTE_MISLEADS,
     BUSY ", 'faults': [{'at': '0s', 'expire_timer': 1}, {'at': '100ms', "
          "'isolate': 3, 'for': '100ms'}, {'at': '200ms', 'crash': [1, 2]}, "
          "{'at': '700ms', 'restart': 2}, {'at': '701ms', 'expire_timer': 3}, "
          "{'at': '1s', 'restart': 1}]",
     SIM_PROMISES_ALL},
    {&never_changes, SIM_CHECK_CHANGE_DOES_NOT_WORK, IDLE, SIM_PROMISES_ALL},
    {&never_gives_up, SIM_CHECK_REQUEST_NOT_ANSWERED,
     READING ", 'faults': [{'at': '1s', 'link': {'from': 'all', 'to': 'all', "
             "'messages': 'read_response', 'drop': '100%'}, 'for': '100ms'}]",
     SIM_PROMISES_ALL},
    {&delays_entries, SIM_CHECK_WAITS_FOR_TIMER, IDLE, 0},
    {&stays_slow, SIM_CHECK_SLOW_AFTER_FAULTS, IDLE LEADER_CRASHES,
     SIM_PROMISES_ALL},
};

#define N_ROWS (sizeof rows / sizeof *rows)

static struct broken_type type_under_test;

static struct sim_node *create(const struct sim_node_options *options,
                               const struct sim_image *image)
{
    return broken__create(&type_under_test, options, image);
}

static const struct sim_node_type *type_of(const struct row *row,
                                           uint32_t promises)
{
    type_under_test = *row->defect;
    type_under_test.base = broken_skips_pre_vote.base;
    type_under_test.base.size = sizeof type_under_test.base;
    type_under_test.base.create = create;
    type_under_test.base.promises = promises;
    return &type_under_test.base;
}

static struct sim_run_result run(const struct row *row,
                                 const struct sim_node_type *type,
                                 bool keeps_promises, uint64_t seed)
{
    struct harness_options options = {.type = type, .max_steps = 5000000};
    char text[1024];
    snprintf(
        text, sizeof text,
        "{'description': 'For a test.', %s, 'expect': {'keeps_promises': %s}}",
        row->body, keeps_promises ? "true" : "false");
    return harness_run(text, seed, &options);
}

Test(promises, each_check_sees_its_defect)
{
    for (size_t i = 0; i < N_ROWS; i++) {
        for (uint64_t seed = 1; seed <= N_SEEDS; seed++) {
            const struct row *row = &rows[i];
            struct sim_run_result result =
                run(row, type_of(row, SIM_PROMISES_ALL & ~row->not_promised),
                    true, seed);
            cr_expect(result.violated &&
                          strcmp(result.check, sim_check_name(row->check)) == 0,
                      "row %zu, seed %" PRIu64 ": %s%s", i, seed,
                      result.contract, result.violation.text);
        }
    }
}

Test(promises, nothing_else_sees_those_defects)
{
    for (size_t i = 0; i < N_ROWS; i++) {
        struct sim_run_result result =
            run(&rows[i], type_of(&rows[i], SIM_PROMISES_ALL), false, 1);
        cr_expect_eq(result.verdict, SIM_VERDICT_AS_EXPECTED, "row %zu: %s%s",
                     i, result.contract, result.violation.text);
    }
}

/* Pre-vote and check quorum are features, and so is all that the audit tries.
 */
Test(promises, a_node_is_held_only_to_what_it_declares)
{
    for (size_t i = 0; i < N_ROWS; i++) {
        const struct row *row = &rows[i];
        bool is_feature = row->not_promised != 0 ||
                          row->check == SIM_CHECK_PRE_VOTE_IGNORED ||
                          row->check == SIM_CHECK_QUORUM_NOT_CHECKED;
        struct sim_run_result result = run(row, type_of(row, 0), true, 1);
        cr_expect_eq(result.violated, is_feature, "row %zu: %s", i,
                     result.violation.text);
    }
}

Test(promises, a_correct_node_keeps_them_and_its_hash)
{
    for (size_t i = 0; i < N_ROWS; i++) {
        struct sim_run_result with = run(&rows[i], NULL, true, 1);
        struct sim_run_result without = run(&rows[i], NULL, false, 1);
        cr_expect_eq(with.verdict, SIM_VERDICT_AS_EXPECTED, "row %zu: %s", i,
                     with.violation.text);
        cr_expect_eq(with.hash, without.hash, "row %zu", i);
        cr_expect_eq(with.steps, without.steps, "row %zu", i);
    }
}
