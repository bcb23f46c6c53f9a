/* Tests how simulated clients check appends, deletes and write-once keys. Each
 * test plays the key-value service, and chooses its answers. */
#include <criterion/criterion.h>
#include <string.h>

#include "sim/checks/linearizability/linearizability.h"
#include "sim/engine/clients/misread.h"
#include "sim/engine/clients/script.h"
#include "sim/engine/clients/service.h"
#include "tests/sim/engine/clients/clients_harness.h"

/* A write that was sent: the tag that its answer needs, and its value. */
struct call {
    uint64_t tag;
    uint8_t value[8];
};

static struct sim_clients *clients;
static struct sim_client_action action;
static uint64_t now_us;

/* Creates the clients. If `is_stale`, the service may give stale reads. */
static void begin(const struct sim_workload *workload, bool is_stale)
{
    clients = sim_clients_new(workload, 3, SIM_FEATURE_READS, 1);
    sim_clients_use_service(clients, true);
    if (is_stale) {
        sim_clients_allow_stale_reads(clients, 100 * MS);
    }
    sim_clients_offer(clients, &(struct sim_lasting){.once_ppm = 1000000}, true,
                      true);
}

/* Creates clients that send only what the test submits. */
static void begin_script(bool is_stale)
{
    struct sim_workload workload = workload_of(0);
    workload.value_bytes = 8;
    begin(&workload, is_stale);
}

static void end(void)
{
    sim_clients_free(clients);
}

TestSuite(clients_lasting, .fini = end);

static void answer(uint64_t tag, enum sim_answer how)
{
    give_answer(clients, tag, how, SIM_NONE, ++now_us, &action);
}

static struct call send_write(enum sim_write_way way)
{
    const struct sim_client_order request = {.operation = SIM_OPERATION_SET,
                                             .key = "k"};
    sim_clients_submit(clients, ++now_us, &request,
                       (struct sim_script_manner){.way = way}, &action);
    struct call call = {.tag = action.tag};
    memcpy(call.value, command_of(&action).value,
           command_of(&action).value_size);
    return call;
}

/* Sends a write to the key "k", and answers it with `how`. */
static struct call do_write(enum sim_write_way way, enum sim_answer how)
{
    struct call call = send_write(way);
    answer(call.tag, how);
    return call;
}

/* Answers the pending read with the concatenated values of `n` calls. Returns
 * the anomaly that this answer reveals, or SIM_MISREAD_NONE. */
static enum sim_misread_kind give_list(const struct call *calls, uint32_t n)
{
    uint8_t list[4 * sizeof calls->value];
    for (size_t i = 0; i < n; i++) {
        memcpy(list + i * sizeof calls->value, calls[i].value,
               sizeof calls->value);
    }
    const struct sim_reply reply = {.answer = SIM_ANSWER_DONE,
                                    .tag = action.tag,
                                    .has_value = n > 0,
                                    .value = list,
                                    .value_size = n * sizeof calls->value};
    uint32_t id = action.begun;
    sim_clients_answer(clients, &reply, ++now_us, &action);
    return sim_misread_of(clients,
                          sim_history_get(sim_clients_history(clients), id))
        .kind;
}

/* Sends a read of the key "k", and answers it as give_list() does. */
static enum sim_misread_kind do_read(const struct call *calls, uint32_t n)
{
    const struct sim_client_order request = {.operation = SIM_OPERATION_READ,
                                             .key = "k"};
    sim_clients_order(clients, ++now_us, &request, &action);
    return give_list(calls, n);
}

/* Runs the final read of a key, and answers each attempt as give_list() does.
 * Returns the anomaly of the last attempt. */
static enum sim_misread_kind read_back(const struct call *calls, uint32_t n)
{
    uint64_t key = 0;
    cr_assert(sim_clients_read_back(clients, ++now_us, &key, &action));
    enum sim_misread_kind kind = give_list(calls, n);
    while (!sim_clients_is_done(clients, action.client)) {
        now_us = action.wake_at_us;
        sim_clients_wake(clients, action.client, now_us, &action);
        kind = give_list(calls, n);
    }
    return kind;
}

static bool is_linearizable(void)
{
    struct sim_linearizability found;
    sim_linearizability_check(sim_clients_history(clients), 10000, &found);
    cr_assert_neq(found.verdict, SIM_LINEARIZABILITY_UNDECIDED);
    sim_linearizability_free(&found);
    return found.verdict == SIM_LINEARIZABLE;
}

Test(clients_lasting, an_unknown_append_takes_effect_late_or_never_but_once)
{
    begin_script(false);
    struct call late = do_write(SIM_WRITE_APPEND, SIM_ANSWER_UNKNOWN);
    for (int i = 0; i < 200; i++) {
        do_write(SIM_WRITE_APPEND, SIM_ANSWER_UNKNOWN);
    }
    struct call list[] = {do_write(SIM_WRITE_APPEND, SIM_ANSWER_DONE), late,
                          late};
    cr_assert_eq(do_read(list, 1), SIM_MISREAD_NONE);
    cr_assert_eq(do_read(list, 2), SIM_MISREAD_NONE);
    cr_assert(is_linearizable());
    cr_assert_eq(do_read(list, 3), SIM_MISREAD_TWICE);
    cr_assert_not(is_linearizable());
}

Test(clients_lasting, a_refused_append_must_not_be_read)
{
    begin_script(false);
    struct call list[] = {do_write(SIM_WRITE_SET, SIM_ANSWER_DONE),
                          do_write(SIM_WRITE_APPEND, SIM_ANSWER_NOT_LEADER)};
    cr_assert_eq(do_read(list, 2), SIM_MISREAD_REFUSED);
    cr_assert_not(is_linearizable());
}

Test(clients_lasting, a_refused_write_must_not_be_read)
{
    begin_script(false);
    struct call unknown = do_write(SIM_WRITE_SET, SIM_ANSWER_UNKNOWN);
    struct call refused = do_write(SIM_WRITE_SET, SIM_ANSWER_NOT_LEADER);
    cr_assert_eq(do_read(&unknown, 1), SIM_MISREAD_NONE);
    cr_assert_eq(do_read(&refused, 1), SIM_MISREAD_DIRTY);
    cr_assert_not(is_linearizable());
}

Test(clients_lasting, only_an_acknowledged_delete_has_to_show)
{
    begin_script(false);
    struct call set = do_write(SIM_WRITE_SET, SIM_ANSWER_DONE);
    do_write(SIM_WRITE_DELETE, SIM_ANSWER_UNKNOWN);
    cr_assert_eq(do_read(&set, 1), SIM_MISREAD_NONE);
    cr_assert(is_linearizable());
    do_write(SIM_WRITE_DELETE, SIM_ANSWER_DONE);
    cr_assert_eq(do_read(&set, 1), SIM_MISREAD_CAME_BACK);
    cr_assert_not(is_linearizable());
}

Test(clients_lasting, a_stale_read_may_lack_an_append_but_not_repeat_it)
{
    begin_script(true);
    struct call list[3] = {do_write(SIM_WRITE_SET, SIM_ANSWER_DONE)};
    list[2] = list[1] = do_write(SIM_WRITE_APPEND, SIM_ANSWER_DONE);
    do_read(list, 0);
    do_read(list, 1);
    read_back(list, 2);
    cr_assert(is_linearizable());
    cr_assert_eq(do_read(list, 3), SIM_MISREAD_TWICE);
    cr_assert_not(is_linearizable());
}

Test(clients_lasting, stale_reads_have_to_show_an_append_in_the_end)
{
    begin_script(true);
    do_write(SIM_WRITE_APPEND, SIM_ANSWER_DONE);
    struct call second = do_write(SIM_WRITE_APPEND, SIM_ANSWER_DONE);
    cr_assert_eq(read_back(&second, 1), SIM_MISREAD_MISSING);
    cr_assert_not(is_linearizable());
}

Test(clients_lasting, stale_reads_have_to_show_a_delete_in_the_end)
{
    begin_script(true);
    struct call set = do_write(SIM_WRITE_SET, SIM_ANSWER_DONE);
    do_write(SIM_WRITE_DELETE, SIM_ANSWER_DONE);
    do_read(&set, 1);
    read_back(NULL, 0);
    cr_assert(is_linearizable());
    cr_assert_eq(read_back(&set, 1), SIM_MISREAD_CAME_BACK);
    cr_assert_not(is_linearizable());
}

Test(clients_lasting, a_deleted_key_may_fail_after_a_stale_last_read)
{
    begin_script(true);
    struct call set = do_write(SIM_WRITE_SET, SIM_ANSWER_DONE);
    do_write(SIM_WRITE_DELETE, SIM_ANSWER_DONE);
    uint64_t key = 0;
    cr_assert(sim_clients_read_back(clients, ++now_us, &key, &action));
    uint32_t reader = action.client;
    give_list(&set, 1);
    cr_assert_not(sim_clients_is_done(clients, reader));
    for (int i = 0; i < 20 && !sim_clients_is_done(clients, reader); i++) {
        sim_clients_wake(clients, reader, action.wake_at_us, &action);
    }
    cr_assert(sim_clients_is_done(clients, reader));
}

Test(clients_lasting, a_stale_read_is_judged_again_if_its_write_is_refused)
{
    begin_script(true);
    struct call set = send_write(SIM_WRITE_SET);
    do_read(&set, 1);
    cr_assert(is_linearizable());
    answer(set.tag, SIM_ANSWER_NOT_LEADER);
    cr_assert_not(is_linearizable());
}

static bool last_command_has_key(const char *key)
{
    struct sim_command command = command_of(&action);
    return command.key_size == strlen(key) &&
           memcmp(command.key, key, command.key_size) == 0;
}

Test(clients_lasting, a_key_whose_write_was_refused_late_is_left_alone_and_read)
{
    struct sim_workload workload = workload_of(1);
    workload.interval_us = 0;
    begin(&workload, false);
    sim_clients_start(clients, 0, &action);
    sim_clients_wake(clients, 0, 0, &action);
    answer(action.tag, SIM_ANSWER_NOT_LEADER);
    sim_clients_wake(clients, 0, now_us = action.wake_at_us, &action);
    cr_assert(last_command_has_key("c0n1"));
    now_us += workload.timeout_us / 2;
    answer(action.tag, SIM_ANSWER_NOT_LEADER);
    sim_clients_wake(clients, 0, now_us = action.wake_at_us, &action);
    cr_assert(last_command_has_key("c0n2"));

    /* The service may fail every read of a key without a value. */
    uint64_t key = 0;
    cr_assert(sim_clients_read_back(clients, now_us, &key, &action));
    cr_assert(last_command_has_key("c0n1"));
    uint32_t reader = action.client;
    for (int i = 0; i < 6; i++) {
        sim_clients_wake(clients, reader, action.wake_at_us, &action);
    }
    cr_assert(sim_clients_is_done(clients, reader));
}
