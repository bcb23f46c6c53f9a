/* Tests TCP streams between two simulated kernels, over a network that loses,
 * duplicates and reorders packets. */
#include <criterion/criterion.h>
#include <string.h>

#include "sim/engine/random/prng.h"
#include "tests/sim/engine/linux/kernel_harness.h"
#include "tests/support/effort.h"

#define PORT 80

/* The descriptors after connected(). */
enum { CLIENT = 0, LISTENER = 0, SERVER = 1 };

static void listen_at(struct pair *pair, uint32_t node)
{
    int fd = (int)call(pair, node, "socket", 1);
    cr_assert_eq(call(pair, node, "bind", fd, PORT), 0);
    cr_assert_eq(call(pair, node, "listen", fd, 8), 0);
}

/* Begins to connect from node 1 to node 2, and returns the descriptor. */
static int dial(struct pair *pair)
{
    int fd = (int)call(pair, 1, "socket", 1);
    cr_assert_eq(call(pair, 1, "connect", fd, 2, PORT), IN_PROGRESS);
    return fd;
}

/* Returns a pair in which node 1 has connected to node 2. */
static struct pair *connected(uint64_t seed, uint32_t loss_ppm)
{
    struct pair *pair = pair_new(seed);
    pair->loss_ppm = loss_ppm;
    listen_at(pair, 2);
    dial(pair);
    advance(pair, 10 * SECOND_US);
    cr_assert_eq(call(pair, 1, "connect", CLIENT, 2, PORT), 0);
    cr_assert_eq(call(pair, 2, "accept", LISTENER), SERVER);
    return pair;
}

/* Returns the byte that the test stream has at `offset`. */
static uint8_t byte_at(uint64_t offset)
{
    return (uint8_t)(offset * 7 + offset / 251);
}

/* Reads once, and checks the bytes. Returns the result of the call. */
static int64_t read_and_verify(struct pair *pair, uint64_t *offset, int size)
{
    int64_t got = call(pair, 2, "read", SERVER, size);
    for (int64_t i = 0; i < got; i++, ++*offset) {
        if (pair->reply.values[0].bytes[i] != byte_at(*offset)) {
            cr_assert_fail("byte %llu differs", (unsigned long long)*offset);
        }
    }
    return got;
}

Test(kernel_streams, every_byte_arrives_once_and_in_order)
{
    static uint8_t bytes[6000];
    uint64_t n_full = 0;
    uint64_t n_split = 0;
    for (uint64_t seed = 1; seed <= effort(80); seed++) {
        struct pair *pair = connected(seed, 300000);
        uint64_t written = 0;
        uint64_t read = 0;
        call(pair, 1, "setsockopt", CLIENT, 1, 7, 1);
        call(pair, 2, "setsockopt", SERVER, 1, 8, 1);
        for (int turn = 0; turn < 100; turn++) {
            size_t size = sim_prng_between(&pair->prng, 1, sizeof bytes);
            for (size_t i = 0; i < size; i++) {
                bytes[i] = byte_at(written + i);
            }
            int64_t taken = write_bytes(pair, 1, CLIENT, bytes, size);
            cr_assert(taken > 0 || taken == AGAIN);
            n_full += taken == AGAIN;
            written += taken > 0 ? (uint64_t)taken : 0;
            advance(pair, sim_prng_below(&pair->prng, 30000));
            int64_t unread = call(pair, 2, "unread", SERVER);
            int64_t got =
                turn % 3 == 0 ? read_and_verify(pair, &read, 100000) : AGAIN;
            n_split += got > 0 && got < unread;
        }
        call(pair, 1, "close", CLIENT);
        advance(pair, 10 * SECOND_US);
        while (read_and_verify(pair, &read, 100000) > 0) {
        }
        cr_assert_eq(pair->reply.result, 0);
        cr_assert_eq(read, written);
        cr_assert_gt(written, 20000, "a full buffer never opens again");
        pair_free(pair);
    }
    cr_expect(n_full > 0 && n_split > 0);
}

Test(kernel_streams, only_data_wakes_a_program)
{
    struct pair *pair = connected(1, 500000);
    pair->n_wakings[1] = pair->n_wakings[2] = 0;
    call(pair, 1, "write", CLIENT, "a");
    call(pair, 1, "write", CLIENT, "b");
    advance(pair, 10 * SECOND_US);
    cr_expect(call(pair, 2, "read", SERVER, 9) == 2 &&
              returned_text(pair, "ab"));
    cr_expect_eq(pair->n_wakings[1], 0);
    cr_expect_eq(pair->n_wakings[2], 1);
    pair_free(pair);
}

Test(kernel_streams, a_killed_process_closes_resets_and_refuses)
{
    for (uint64_t seed = 1; seed <= 20; seed++) {
        struct pair *pair = connected(seed, 300000);
        bool has_unread = seed % 2 == 0;
        call(pair, 1, "write", CLIENT, has_unread ? "a" : "");
        advance(pair, 10 * SECOND_US);
        crash(pair, 2, false, SIM_UNFINISHED_RANDOM);
        int second = dial(pair);
        advance(pair, 10 * SECOND_US);
        cr_expect_eq(call(pair, 1, "read", CLIENT, 9), has_unread ? RESET : 0);
        cr_expect_eq(call(pair, 1, "connect", second, 2, PORT), REFUSED);
        call(pair, 1, "write", CLIENT, "b");
        advance(pair, 10 * SECOND_US);
        cr_expect_eq(call(pair, 1, "write", CLIENT, "c"), BROKEN_PIPE);
        pair_free(pair);
    }
}

Test(kernel_streams, a_machine_without_power_is_silent_until_it_is_asked_again)
{
    for (uint64_t seed = 1; seed <= 20; seed++) {
        struct pair *pair = connected(seed, 300000);
        crash(pair, 2, true, SIM_UNFINISHED_RANDOM);
        int second = dial(pair);
        advance(pair, 10 * SECOND_US);
        cr_expect_eq(call(pair, 1, "write", second, "a"), AGAIN);
        restart(pair, 2);
        listen_at(pair, 2);
        advance(pair, 600 * SECOND_US);
        cr_expect_eq(call(pair, 1, "connect", second, 2, PORT), 0);
        cr_expect_eq(call(pair, 1, "read", CLIENT, 9), AGAIN);
        call(pair, 1, "write", CLIENT, "a");
        advance(pair, 10 * SECOND_US);
        cr_expect_eq(call(pair, 1, "read", CLIENT, 9), RESET);
        pair_free(pair);
    }
}

Test(kernel_streams, a_writer_with_a_full_buffer_finds_a_peer_that_restarted)
{
    static const uint8_t bytes[400000];
    struct pair *pair = connected(1, 0);
    write_bytes(pair, 1, CLIENT, bytes, sizeof bytes);
    advance(pair, SECOND_US);
    crash(pair, 2, true, SIM_UNFINISHED_RANDOM);
    advance(pair, SECOND_US);
    cr_expect_eq(call(pair, 1, "write", CLIENT, "a"), AGAIN);
    restart(pair, 2);
    advance(pair, SECOND_US);
    cr_expect_eq(call(pair, 1, "write", CLIENT, "a"), RESET);
    pair_free(pair);
}

Test(kernel_streams, a_dial_does_not_take_the_port_of_a_server)
{
    struct pair *pair = connected(1, 0);
    call(pair, 1, "names", CLIENT);
    int port = (int)pair->reply.values[0].number;
    cr_expect_eq(call(pair, 1, "bind", (int)call(pair, 1, "socket", 1), port),
                 0);
    cr_expect_lt(call(pair, 1, "bind", (int)call(pair, 1, "socket", 1), port),
                 0);
    pair_free(pair);
}

/* Turns keep-alives on for the client's socket, every 15 seconds. */
static void keep_alive(struct pair *pair)
{
    call(pair, 1, "setsockopt", CLIENT, 1, 9, 1);
    call(pair, 1, "setsockopt", CLIENT, 6, 4, 15);
    call(pair, 1, "setsockopt", CLIENT, 6, 5, 15);
}

Test(kernel_streams, keep_alives_find_a_peer_that_has_restarted)
{
    struct pair *pair = connected(1, 0);
    keep_alive(pair);
    advance(pair, 1000 * SECOND_US);
    cr_expect_eq(call(pair, 1, "read", CLIENT, 9), AGAIN);
    crash(pair, 2, true, SIM_UNFINISHED_RANDOM);
    restart(pair, 2);
    advance(pair, 15 * SECOND_US);
    cr_expect_eq(call(pair, 1, "read", CLIENT, 9), RESET);
    pair_free(pair);
}

Test(kernel_streams, silence_ends_in_the_timeouts_of_linux)
{
    static const struct {
        bool keeps_alive, dials;
        uint64_t before_s, after_s;
        int user_timeout_ms;
    } rows[] = {{true, false, 130, 160, 0},  {false, true, 126, 128, 0},
                {false, false, 924, 926, 0}, {true, false, 30, 40, 40000},
                {false, true, 4, 7, 5000},   {false, false, 4, 7, 5000}};
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        struct pair *pair = connected(1, 0);
        pair->is_cut = true;
        int fd = rows[i].dials ? dial(pair) : CLIENT;
        call(pair, 1, "setsockopt", fd, 6, 18, rows[i].user_timeout_ms);
        if (rows[i].keeps_alive) {
            keep_alive(pair);
        } else {
            call(pair, 1, "write", fd, "a");
        }
        advance(pair, rows[i].before_s * SECOND_US);
        cr_expect_eq(call(pair, 1, "read", fd, 9), AGAIN, "row %zu", i);
        advance(pair, (rows[i].after_s - rows[i].before_s) * SECOND_US);
        cr_expect_eq(call(pair, 1, "read", fd, 9), TIMED_OUT, "row %zu", i);
        pair_free(pair);
    }
}

/* The end that waits has lost nothing, so it has no reason of its own to try
 * again. On Linux it has: nothing is acknowledged. */
Test(kernel_streams, a_request_that_is_never_answered_times_out)
{
    struct pair *pair = pair_new(1);
    listen_at(pair, 2);
    int fd = dial(pair);
    pair->muted_node = 2;
    advance(pair, 126 * SECOND_US);
    cr_expect_eq(call(pair, 1, "read", fd, 9), AGAIN);
    advance(pair, 2 * SECOND_US);
    cr_expect_eq(call(pair, 1, "read", fd, 9), TIMED_OUT);
    pair_free(pair);
}

Test(kernel_streams, a_writer_learns_that_its_peer_has_given_up)
{
    static const uint8_t bytes[400000];
    for (int row = 0; row < 2; row++) {
        struct pair *pair = connected(1, 0);
        if (row == 0) { /* its resets are lost */
            crash(pair, 1, true, SIM_UNFINISHED_RANDOM);
            restart(pair, 1);
            pair->muted_node = 1;
            call(pair, 2, "write", SERVER, "a");
        } else { /* its keep-alives are lost, while the buffer is full */
            keep_alive(pair);
            write_bytes(pair, 2, SERVER, bytes, sizeof bytes);
            advance(pair, SECOND_US);
            pair->is_cut = true;
        }
        advance(pair, 200 * SECOND_US);
        pair->muted_node = 0;
        pair->is_cut = false;
        advance(pair, SECOND_US);
        cr_expect_eq(call(pair, 2, "read", SERVER, 9), RESET, "row %d", row);
        pair_free(pair);
    }
}

/* Otherwise a correct Raft would have answered before it wrote. */
Test(kernel_streams, an_answer_never_outlives_the_write_before_it)
{
    unsigned n_answered = 0;
    unsigned n_unwritten = 0;
    for (uint64_t seed = 1; seed <= effort(400); seed++) {
        struct pair *pair = connected(seed, 300000);
        int fd = (int)call(pair, 2, "open", -1, "vote", CREATE);
        advance(pair, 1);
        call(pair, 2, "write", fd, "1");
        call(pair, 2, "write", SERVER, "granted");
        if (seed % 2 == 0) {
            call(pair, 2, "close", SERVER);
        }
        crash(pair, 2, false, SIM_UNFINISHED_RANDOM);
        restart(pair, 2);
        advance(pair, 10 * SECOND_US);
        fd = (int)call(pair, 2, "open", -1, "vote", CREATE);
        bool is_written = call(pair, 2, "read", fd, 9) == 1;
        cr_assert_eq(call(pair, 1, "read", CLIENT, 9), is_written ? 7 : RESET);
        n_answered += is_written;
        n_unwritten += !is_written;
        pair_free(pair);
    }
    cr_expect(n_answered > 0 && n_unwritten > 0);
}

Test(kernel_streams, a_step_stays_once_its_packet_has_arrived_without_delay)
{
    for (uint64_t seed = 1; seed <= 20; seed++) {
        struct pair *pair = connected(seed, 0);
        call(pair, 2, "write", (int)call(pair, 2, "open", -1, "vote", CREATE),
             "1");
        call(pair, 2, "write", SERVER, "granted");
        sim_kernel_end_step(sim_kernel_of(pair->kernels, 2), false);
        const struct in_flight *sent = &pair->in_flight[pair->n_in_flight - 1];
        sim_kernels_deliver(pair->kernels, 2, 1, sent->bytes, sent->size);
        cr_assert_eq(call(pair, 1, "read", CLIENT, 9), 7);
        crash(pair, 2, false, SIM_UNFINISHED_RANDOM);
        restart(pair, 2);
        int fd = (int)call(pair, 2, "open", -1, "vote", CREATE);
        cr_assert_eq(call(pair, 2, "read", fd, 9), 1);
        pair_free(pair);
    }
}

/* Makes any call, with arguments that often make sense. */
static void call_anything(struct pair *pair, uint32_t node)
{
    static const char *const paths[] = {"a", "b", "a/b", "a/", "..", "/", ""};
    static const int numbers[] = {-1, 0, 0, 1, 1, 1, 2, 2, 3, 4, 9, 0102, 80};
    struct sim_call_value values[SIM_CALL_MAX_ARGUMENTS] = {{0}};
    size_t n_types = 0;
    int64_t number;
    while (sim_call_type_at(n_types) != NULL) {
        n_types++;
    }
    const struct sim_call_type *type =
        sim_call_type_at(sim_prng_below(&pair->prng, n_types));
    for (size_t i = 0; type->arguments[i] != '\0'; i++) {
        const char *path = paths[sim_prng_below(&pair->prng, 7)];
        values[i].number = numbers[sim_prng_below(&pair->prng, 13)];
        values[i].bytes =
            type->arguments[i] == 's' ? (const uint8_t *)path : NULL;
        values[i].size = type->arguments[i] == 's' ? strlen(path) : 0;
    }
    struct sim_kernel *kernel = sim_kernel_of(pair->kernels, node);
    struct sim_call_result reply = sim_kernel_call(kernel, type, values, 0);
    if (reply.result < -200 || (reply.result < 0 && reply.n_values > 1)) {
        cr_assert_fail("%s gives %lld", type->name, (long long)reply.result);
    }
    if (reply.result == IN_PROGRESS && reply.n_values == 1) {
        sim_kernel_end_sync(kernel, sim_prng_chance(&pair->prng, 200000));
        cr_assert(sim_kernel_next_synced(kernel, &number, &number));
    }
    while (sim_kernel_next_ready(kernel, &number, &number)) {
    }
}

Test(kernel_streams, any_calls_and_crashes_leave_machines_that_work)
{
    for (uint64_t seed = 1; seed <= effort(1200); seed++) {
        struct pair *pair = connected(seed, 100000);
        for (int turn = 0; turn < 600; turn++) {
            uint32_t node = 1 + (uint32_t)sim_prng_below(&pair->prng, 2);
            call_anything(pair, node);
            if (turn % 150 == 149) {
                crash(pair, node, sim_prng_chance(&pair->prng, 500000),
                      (enum sim_unfinished)sim_prng_between(
                          &pair->prng, SIM_UNFINISHED_RANDOM,
                          SIM_UNFINISHED_TORN));
                restart(pair, node);
            } else if (turn % 10 == 0) {
                advance(pair, 3000);
            }
        }
        crash(pair, 2, false, SIM_UNFINISHED_KEPT);
        restart(pair, 2);
        listen_at(pair, 2);
        call(pair, 1, "hold", 0);
        int fd = dial(pair);
        advance(pair, 10 * SECOND_US);
        cr_assert_eq(call(pair, 1, "write", fd, "a"), 1);
        pair_free(pair);
    }
}

Test(kernel_streams, what_is_held_back_leaves_later_or_is_lost_in_a_crash)
{
    for (int crashes = 0; crashes < 2; crashes++) {
        struct pair *pair = connected(1, 0);
        call(pair, 1, "hold", 1);
        cr_assert_eq(call(pair, 1, "write", CLIENT, "a"), 1);
        advance(pair, SECOND_US);
        cr_assert_eq(call(pair, 2, "unread", SERVER), 0);
        if (crashes != 0) {
            crash(pair, 1, false, SIM_UNFINISHED_KEPT);
        } else {
            call(pair, 1, "hold", 0);
        }
        advance(pair, SECOND_US);
        cr_assert_eq(call(pair, 2, "read", SERVER, 9),
                     crashes != 0 ? RESET : 1);
        pair_free(pair);
    }
}

Test(kernel_streams, data_after_a_full_shutdown_resets_the_connection)
{
    enum { SHUT_BOTH = 2 };
    struct pair *pair = connected(1, 0);
    cr_assert_eq(call(pair, 1, "shutdown", CLIENT, SHUT_BOTH), 0);
    advance(pair, SECOND_US);
    cr_assert_eq(call(pair, 2, "write", SERVER, "a"), 1);
    advance(pair, SECOND_US);
    cr_assert_eq(call(pair, 1, "read", CLIENT, 9), RESET);
    advance(pair, SECOND_US);
    cr_assert_eq(call(pair, 2, "write", SERVER, "b"), BROKEN_PIPE);
    pair_free(pair);
}

Test(kernel_streams, options_fit_their_socket_and_flags_are_0_or_1)
{
    enum { SOCKET = 1, TYPE = 3, KEEPALIVE = 9, TCP = 6, NODELAY = 1 };
    enum { NO_SUCH_OPTION = -92 };
    struct pair *pair = pair_new(1);
    int stream = (int)call(pair, 1, "socket", 1);
    int datagrams = (int)call(pair, 1, "socket", 2);
    cr_assert_eq(call(pair, 1, "setsockopt", stream, TCP, NODELAY, 1), 0);
    cr_assert_eq(call(pair, 1, "setsockopt", datagrams, TCP, NODELAY, 1),
                 NO_SUCH_OPTION);
    cr_assert_eq(call(pair, 1, "setsockopt", stream, SOCKET, TYPE, 2),
                 NO_SUCH_OPTION);
    call(pair, 1, "setsockopt", stream, SOCKET, KEEPALIVE, 5);
    call(pair, 1, "getsockopt", stream, SOCKET, KEEPALIVE);
    cr_assert_eq(pair->reply.values[0].number, 1);
    pair_free(pair);
}
