/* Tests the simulated clients of a node that has its own key-value service.
 * Such a service has no sessions, so each retry is a separate operation. */
#include <criterion/criterion.h>

#include "sim/checks/linearizability/linearizability.h"
#include "sim/engine/clients/service.h"
#include "tests/sim/engine/clients/clients_harness.h"

/* Returns one client of three servers, which has sent its first attempt at
 * `operation`. If `reads`, the service also serves reads. */
static struct sim_clients *begin(enum sim_operation operation, bool reads,
                                 struct sim_client_action *action)
{
    struct sim_workload workload = workload_of(1);
    workload.interval_us = 0;
    workload.weights[SIM_OPERATION_SET] = 0;
    workload.weights[operation] = 1;
    struct sim_clients *clients =
        sim_clients_new(&workload, 3, reads ? SIM_FEATURE_READS : 0, 1);
    sim_clients_use_service(clients, reads);
    sim_clients_start(clients, 0, action);
    sim_clients_wake(clients, 0, 0, action);
    return clients;
}

/* Wakes the client at the time that it has asked for in `action`. */
static void wake(struct sim_clients *clients, struct sim_client_action *action)
{
    sim_clients_wake(clients, 0, action->wake_at_us, action);
}

static const struct sim_history_operation *
operation_of(const struct sim_clients *clients, uint32_t id)
{
    cr_assert_lt(id, sim_history_count(sim_clients_history(clients)));
    return sim_history_get(sim_clients_history(clients), id);
}

Test(clients_service, a_retry_is_another_write_with_another_value)
{
    struct sim_client_action action;
    struct sim_clients *clients = begin(SIM_OPERATION_SET, true, &action);
    wake(clients, &action);
    cr_assert_eq(action.begun, 1);
    cr_assert_eq(command_of(&action).number, 2);
    const struct sim_history_request first = operation_of(clients, 0)->request;
    cr_assert_eq(operation_of(clients, 1)->request.key, first.key);
    cr_assert_neq(operation_of(clients, 1)->request.value, first.value);
    sim_clients_free(clients);
}

Test(clients_service, only_a_refused_write_has_failed)
{
    struct sim_client_action action;
    struct sim_clients *clients = begin(SIM_OPERATION_SET, true, &action);
    give_answer(clients, action.tag, SIM_ANSWER_UNKNOWN, SIM_NONE, 1, &action);
    wake(clients, &action);
    give_answer(clients, action.tag, SIM_ANSWER_NOT_LEADER, SIM_NONE, 10 * MS,
                &action);
    cr_assert_eq(operation_of(clients, 0)->outcome, SIM_HISTORY_UNANSWERED);
    cr_assert_eq(operation_of(clients, 1)->outcome, SIM_HISTORY_FAILED);
    sim_clients_free(clients);
}

Test(clients_service, a_late_answer_is_that_of_its_own_attempt)
{
    struct sim_client_action action;
    struct sim_clients *clients = begin(SIM_OPERATION_SET, true, &action);
    uint64_t first_tag = action.tag;
    wake(clients, &action);
    give_answer(clients, first_tag, SIM_ANSWER_DONE, SIM_NONE,
                action.wake_at_us - 1, &action);
    cr_assert_eq(action.ended, 0);
    cr_assert_eq(operation_of(clients, 0)->outcome, SIM_HISTORY_RETURNED);
    cr_assert_eq(operation_of(clients, 1)->outcome, SIM_HISTORY_UNANSWERED);
    cr_assert_eq(sim_clients_count(clients).answered, 1);
    sim_clients_free(clients);
}

static struct sim_reply reply_to(uint64_t tag, enum sim_answer answer)
{
    return (struct sim_reply){.answer = answer,
                              .tag = tag,
                              .has_value = true,
                              .value = (const uint8_t *)"old",
                              .value_size = 3};
}

Test(clients_service, an_answer_counts_after_its_client_has_moved_on)
{
    static const struct {
        enum sim_operation operation;
        enum sim_answer answer;
        enum sim_history_outcome outcome;
    } rows[] = {
        {SIM_OPERATION_SET, SIM_ANSWER_DONE, SIM_HISTORY_RETURNED},
        {SIM_OPERATION_SET, SIM_ANSWER_NOT_LEADER, SIM_HISTORY_FAILED},
        {SIM_OPERATION_SET, SIM_ANSWER_UNKNOWN, SIM_HISTORY_UNANSWERED},
        {SIM_OPERATION_READ, SIM_ANSWER_DONE, SIM_HISTORY_RETURNED},
    };
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        struct sim_client_action action;
        struct sim_clients *clients = begin(rows[i].operation, true, &action);
        struct sim_reply late = reply_to(action.tag, rows[i].answer);
        wake(clients, &action);
        uint64_t now_us = action.wake_at_us - 1;
        give_answer(clients, action.tag, SIM_ANSWER_DONE, SIM_NONE, now_us,
                    &action);
        cr_assert_eq(action.ended, 1);
        sim_clients_answer(clients, &late, now_us + 1, &action);
        const struct sim_history_operation *first = operation_of(clients, 0);
        cr_assert_eq(first->outcome, rows[i].outcome, "row %zu", i);
        cr_assert_eq(action.ended, first->outcome == SIM_HISTORY_RETURNED
                                       ? 0
                                       : SIM_NO_OPERATION);
        cr_assert_eq(first->result.value != 0,
                     rows[i].operation == SIM_OPERATION_READ);
        cr_assert_not(action.send);
        cr_assert_eq(sim_clients_count(clients).answered, 1);
        sim_clients_free(clients);
    }
}

Test(clients_service, a_lost_ok_counts_and_its_key_is_read_back)
{
    struct sim_client_action action;
    struct sim_clients *clients = begin(SIM_OPERATION_SET, true, &action);
    struct sim_reply lost = reply_to(action.tag, SIM_ANSWER_DONE);
    uint64_t key = 0;
    sim_clients_note_response(clients, &lost, 1, &action);
    cr_assert_eq(operation_of(clients, 0)->outcome, SIM_HISTORY_RETURNED);
    cr_assert_eq(sim_clients_count(clients).answered, 0);
    cr_assert_eq(sim_clients_outstanding(clients), 1);
    cr_assert(sim_clients_read_back(clients, 2, &key, &action));
    sim_clients_free(clients);
}

Test(clients_service, writes_of_one_value_keep_their_own_answers)
{
    struct sim_client_action action;
    struct sim_workload workload = workload_of(0);
    struct sim_clients *clients = sim_clients_new(&workload, 3, 0, 1);
    sim_clients_use_service(clients, false);
    sim_clients_propose(clients, 0, 1, "k", "same", &action);
    uint64_t first_tag = action.tag;
    uint64_t now_us = action.wake_at_us;
    sim_clients_wake(clients, action.client, now_us, &action);
    give_answer(clients, action.tag, SIM_ANSWER_DONE, SIM_NONE, now_us,
                &action);
    give_answer(clients, first_tag, SIM_ANSWER_NOT_LEADER, SIM_NONE, now_us,
                &action);
    cr_assert_eq(operation_of(clients, 0)->request.value,
                 operation_of(clients, 1)->request.value);
    cr_assert_eq(operation_of(clients, 0)->outcome, SIM_HISTORY_FAILED);
    cr_assert_eq(operation_of(clients, 1)->outcome, SIM_HISTORY_RETURNED);
    sim_clients_free(clients);
}

Test(clients_service, it_is_asked_only_for_writes_and_reads)
{
    static const struct {
        enum sim_operation operation;
        bool reads;
        enum sim_request_kind request;
        enum sim_command_op op;
    } rows[] = {
        {SIM_OPERATION_COMPARE_AND_SET, true, SIM_REQUEST_COMMAND,
         SIM_COMMAND_SET},
        {SIM_OPERATION_READ_LOG, true, SIM_REQUEST_READ, SIM_COMMAND_GET},
        {SIM_OPERATION_READ_LEASE, true, SIM_REQUEST_READ, SIM_COMMAND_GET},
        {SIM_OPERATION_READ, false, SIM_REQUEST_COMMAND, SIM_COMMAND_GET},
    };
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        struct sim_client_action action;
        struct sim_clients *clients =
            begin(rows[i].operation, rows[i].reads, &action);
        cr_assert_eq(action.request, rows[i].request);
        cr_assert_eq(command_of(&action).op, rows[i].op);
        sim_clients_free(clients);
    }
}

Test(clients_service, a_read_is_given_up_after_two_rounds)
{
    struct sim_client_action action;
    struct sim_clients *clients = begin(SIM_OPERATION_READ, true, &action);
    for (uint32_t i = 0; i < 6; i++) {
        cr_assert_eq(sim_clients_count(clients).given_up, 0);
        wake(clients, &action);
    }
    cr_assert_eq(sim_clients_count(clients).given_up, 1);
    sim_clients_free(clients);
}
