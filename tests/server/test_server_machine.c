/* Tests the state machine of the key-value server raftkv: applying log entries,
 * each of which has a batch of commands, and saving and loading snapshots. */
#include <criterion/criterion.h>
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "raft/bytes.h"
#include "tools/server/batch.h"
#include "tools/server/buffer.h"
#include "tools/server/machine.h"
#include "tools/server/map.h"

static struct slice text(const char *string)
{
    return (struct slice){(const uint8_t *)string, strlen(string)};
}

/* Returns a batch of one command, with up to two arguments. */
static struct buffer batch(enum batch_kind command, struct slice first,
                           struct slice second)
{
    struct buffer commands = {0};
    uint32_t n = second.bytes == NULL ? 1 : 2;
    batch_begin(&commands, 1);
    batch_command(&commands, command, 0, n);
    buffer_add_slice(&commands, first);
    if (n == 2) {
        buffer_add_slice(&commands, second);
    }
    return commands;
}

/* Applies the entry that opens session `name` and closes session `closed`, or
 * none if that is 0. */
static void open_session(struct machine *machine, uint64_t name,
                         uint64_t closed)
{
    const struct raft_entry entry = {.kind = RAFT_ENTRY_SESSION,
                                     .session = closed};
    machine_apply(machine, name, &entry);
}

/* Applies and frees a batch in session 1, and asserts that its only reply is
 * `wanted`. */
static void expect_reply(struct machine *machine, enum raft_verdict verdict,
                         uint64_t sequence, struct buffer commands,
                         const char *wanted)
{
    const struct raft_entry entry = {
        .kind = RAFT_ENTRY_COMMAND,
        .verdict = verdict,
        .session = 1,
        .sequence = sequence,
        .data = commands.bytes,
        .size = (uint32_t)commands.size,
    };
    struct slice replies = machine_apply(machine, 9, &entry);
    struct byte_reader reader = {.at = replies.bytes, .left = replies.size};
    struct slice reply = read_slice(&reader);
    cr_assert_eq(reader.left, 0);
    cr_assert_eq(reply.size, strlen(wanted), "%.*s is not %s", (int)reply.size,
                 (const char *)reply.bytes, wanted);
    cr_assert(memcmp(reply.bytes, wanted, reply.size) == 0, "%.*s is not %s",
              (int)reply.size, (const char *)reply.bytes, wanted);
    buffer_free(&commands);
}

static struct buffer increment_batch(const char *key)
{
    return batch(BATCH_ADD, text(key), (struct slice){0});
}

/* Returns a new machine that has loaded a snapshot of `machine`. */
static struct machine copy_of(const struct machine *machine)
{
    struct machine copy = {0};
    struct buffer image = {0};
    machine_image(machine, &image);
    cr_assert_eq(image.size, machine_image_size(machine));
    machine_load(&copy, (struct slice){image.bytes, image.size});
    buffer_free(&image);
    return copy;
}

Test(server_machine, gives_the_first_answer_again)
{
    struct machine machine = {0};
    open_session(&machine, 1, 0);
    expect_reply(&machine, RAFT_FRESH, 1, increment_batch("n"), ":1\r\n");
    expect_reply(&machine, RAFT_FRESH, 2, increment_batch("n"), ":2\r\n");
    expect_reply(&machine, RAFT_REPEATED, 2, increment_batch("n"), ":2\r\n");
    struct machine copy = copy_of(&machine);
    expect_reply(&copy, RAFT_REPEATED, 2, increment_batch("n"), ":2\r\n");
    expect_reply(&copy, RAFT_FRESH, 3, increment_batch("n"), ":3\r\n");
    machine_free(&machine);
    machine_free(&copy);
}

Test(server_machine, forgets_the_answers_of_closed_sessions)
{
    struct machine machine = {0};
    for (uint64_t name = 1; name < 100; name++) {
        open_session(&machine, name, name > 10 ? name - 10 : 0);
    }
    cr_assert_eq(machine.n_sessions, 10);
    cr_assert_eq(machine.sessions[0].name, 90);
    machine_free(&machine);
}

Test(server_machine, takes_no_more_than_it_may_hold)
{
    static uint8_t bytes[1 << 20];
    struct slice large = {bytes, sizeof bytes - 1000};
    struct machine machine = {0};
    char key[16];
    open_session(&machine, 1, 0);
    for (uint64_t i = 1; i <= KEYS_MAX_BYTES >> 20; i++) {
        snprintf(key, sizeof key, "%" PRIu64, i);
        expect_reply(&machine, RAFT_FRESH, i,
                     batch(BATCH_SET, text(key), large), "+OK\r\n");
    }
    expect_reply(&machine, RAFT_FRESH, 100, batch(BATCH_SET, text("x"), large),
                 "-OOM the cluster holds 64 MiB, its limit; delete keys\r\n");
    /* What is there may be replaced, and room be made. */
    expect_reply(&machine, RAFT_FRESH, 101, batch(BATCH_SET, text("2"), large),
                 "+OK\r\n");
    expect_reply(&machine, RAFT_FRESH, 102,
                 batch(BATCH_DELETE, text("1"), text("none")), ":1\r\n");
    expect_reply(&machine, RAFT_FRESH, 103, batch(BATCH_SET, text("x"), large),
                 "+OK\r\n");
    machine_free(&machine);
}

/* Returns a batch in which a server asks to join the cluster. */
static struct buffer join(const char *address, uint64_t identity, uint8_t flags)
{
    uint8_t number[8];
    raft__put64(number, identity);
    struct buffer commands =
        batch(BATCH_JOIN, text(address), (struct slice){number, 8});
    commands.bytes[5] = flags;
    return commands;
}

/* Returns a batch that removes server `id`. */
static struct buffer leave(uint64_t id)
{
    uint8_t number[8];
    raft__put64(number, id);
    return batch(BATCH_LEAVE, (struct slice){number, 8}, (struct slice){0});
}

Test(server_machine, gives_no_number_twice)
{
    struct machine machine = {0};
    open_session(&machine, 1, 0);
    expect_reply(&machine, RAFT_FRESH, 1, join("b:1", 20, 0),
                 "-TRYAGAIN the cluster is being founded\r\n");
    expect_reply(&machine, RAFT_FRESH, 2, join("a:1", 10, BATCH_BOOTSTRAP),
                 ":1\r\n");
    expect_reply(&machine, RAFT_FRESH, 3, leave(1),
                 "-ERR server 1 is the only one\r\n");
    expect_reply(&machine, RAFT_FRESH, 4, join("b:1", 20, 0), ":2\r\n");
    expect_reply(&machine, RAFT_FRESH, 5, join("b:1", 20, 0), ":2\r\n");
    expect_reply(
        &machine, RAFT_FRESH, 6, join("b:1", 21, 0),
        "-ERR b:1 is the address of server 2; if that one lost its folder, "
        "remove it first: raftkv remove 2\r\n");
    expect_reply(&machine, RAFT_FRESH, 7, leave(2), "+OK\r\n");
    expect_reply(&machine, RAFT_FRESH, 8, leave(2), "+OK\r\n");
    expect_reply(&machine, RAFT_FRESH, 9, leave(3),
                 "-ERR there is no server 3\r\n");
    expect_reply(&machine, RAFT_FRESH, 10, join("b:1", 20, 0),
                 "-ERR server 2 was removed; join with a new folder\r\n");
    struct machine copy = copy_of(&machine);
    expect_reply(&copy, RAFT_FRESH, 11, join("b:1", 21, 0), ":3\r\n");
    cr_assert_null(machine_server(&copy, 2));
    cr_assert_str_eq(machine_server(&copy, 3)->address, "b:1");
    machine_free(&machine);
    machine_free(&copy);
}

/* Expects batch_is_known() to return `is_known` for the batch, and false
 * without its last byte. Frees the batch. */
static void expect_known(struct buffer commands, bool is_known)
{
    struct slice batch = {commands.bytes, commands.size};
    cr_expect_eq(batch_is_known(batch), is_known);
    batch.size--;
    cr_expect_not(batch_is_known(batch));
    buffer_free(&commands);
}

Test(server_machine, knows_what_it_can_apply)
{
    struct slice none = {0};
    expect_known(batch(BATCH_SET, text("x"), text("y")), true);
    expect_known(batch(BATCH_SET, text("x"), none), false);
    expect_known(batch(BATCH_ADD, text("x"), text("12345678")), true);
    expect_known(batch(BATCH_ADD, text("x"), text("1")), false);
    expect_known(batch(BATCH_LEAVE, text("x"), none), false);
    expect_known(batch((enum batch_kind)9, text("x"), none), false);
    expect_known(join("a:1", 10, 0), true);
    cr_expect_not(batch_is_known(none));
}

Test(server_machine, keeps_every_key_of_many)
{
    enum { KEYS = 3000 };
    static uint32_t values[KEYS]; /* 0: not there */
    struct map map = {0};
    uint32_t chance = 1;
    size_t present = 0;
    for (uint32_t n = 1; n < 30000; n++) {
        chance = chance * 1664525 + 1013904223;
        uint32_t key = (chance >> 8) % KEYS;
        struct slice name = {(const uint8_t *)&key, sizeof key};
        present -= values[key] != 0 ? 1 : 0;
        if (n % 3 == 0) {
            cr_assert_eq(map_remove(&map, name), values[key] != 0);
            values[key] = 0;
        } else {
            values[key] = n;
            map_set(&map, name, (struct slice){(const uint8_t *)&n, sizeof n});
            present++;
        }
    }
    cr_assert_eq(map.n_items, present);
    cr_assert_eq(map.n_bytes, 8 * present);
    for (const struct map_item *item = map_next(&map, NULL); item != NULL;
         item = map_next(&map, item)) {
        uint32_t key = raft__get32(map_key(item).bytes);
        cr_assert_eq(raft__get32(map_value(item).bytes), values[key]);
        present--;
    }
    cr_assert_eq(present, 0);
    map_free(&map);
}

/* Adds a command to the arguments of a transaction. */
static void queue(struct buffer *transaction, enum batch_kind kind,
                  struct slice first, struct slice second)
{
    struct buffer one = batch(kind, first, second);
    buffer_add_slice(transaction, (struct slice){one.bytes + 4, one.size - 4});
    buffer_free(&one);
}

/* Begins a batch with one transaction, to which queue() adds the commands. */
static struct buffer transaction_of(uint32_t format, uint32_t n_commands)
{
    struct buffer commands = {0};
    batch_begin(&commands, format);
    batch_command(&commands, BATCH_TRANSACTION, 0, n_commands);
    return commands;
}

Test(server_machine, knows_what_a_transaction_may_hold)
{
    static const struct {
        uint32_t format;
        enum batch_kind kind;
        bool is_known;
    } cases[] = {
        {2, BATCH_GET, true},          {2, BATCH_REPLY, true},
        {2, BATCH_ADD, true},          {1, BATCH_ADD, false},
        {3, BATCH_ADD, false},         {2, BATCH_LEAVE, false},
        {2, BATCH_TRANSACTION, false}, {2, BATCH_SET, false},
    };
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct buffer commands = transaction_of(cases[i].format, 1);
        queue(&commands, cases[i].kind, text("12345678"), (struct slice){0});
        expect_known(commands, cases[i].is_known);
    }
    expect_known(batch(BATCH_GET, text("x"), (struct slice){0}), false);
}

Test(server_machine, applies_no_part_of_a_transaction_without_room)
{
    static uint8_t bytes[1 << 20];
    struct slice large = {bytes, sizeof bytes - 1000};
    struct slice none = {0};
    struct machine machine = {0};
    open_session(&machine, 1, 0);
    for (size_t i = 0; i < KEYS_MAX_BYTES >> 20; i++) {
        const uint8_t key = (uint8_t)('0' + i);
        map_set(&machine.map, (struct slice){&key, 1}, large);
    }
    struct buffer commands = transaction_of(2, 3);
    queue(&commands, BATCH_ADD, text("count"), none);
    queue(&commands, BATCH_SET, text("new"), large);
    queue(&commands, BATCH_DELETE, text("1"), none);
    expect_reply(&machine, RAFT_FRESH, 1, commands,
                 "-OOM the cluster holds 64 MiB, its limit; delete keys\r\n");
    commands = transaction_of(2, 3);
    queue(&commands, BATCH_ADD, text("count"), none);
    queue(&commands, BATCH_DELETE, text("none"), text("1"));
    queue(&commands, BATCH_SET, text("new"), large);
    expect_reply(&machine, RAFT_FRESH, 2, commands,
                 "*3\r\n:1\r\n:1\r\n+OK\r\n");
    machine_free(&machine);
}

/* Recovery leaves server 3 as the only one, however many servers had joined. */
Test(server_machine, knows_the_only_one_that_is_left)
{
    for (uint64_t known = 0; known <= 5; known++) {
        struct machine machine = {0};
        struct buffer alone = {0};
        uint8_t identity[8];
        uint8_t id[8];
        open_session(&machine, 1, 0);
        for (uint64_t i = 1; i <= known; i++) {
            char address[16];
            snprintf(address, sizeof address, "a:%" PRIu64, i);
            raft__put64(identity, i);
            struct buffer join =
                batch(BATCH_JOIN, text(address), (struct slice){identity, 8});
            join.bytes[5] = i == 1 ? BATCH_BOOTSTRAP : 0;
            char wanted[8];
            snprintf(wanted, sizeof wanted, ":%" PRIu64 "\r\n", i);
            expect_reply(&machine, RAFT_FRESH, i, join, wanted);
        }
        raft__put64(identity, 77);
        raft__put64(id, 3);
        batch_begin(&alone, 1);
        batch_command(&alone, BATCH_RECOVER, 0, 3);
        buffer_add_slice(&alone, text("b:1"));
        buffer_add_slice(&alone, (struct slice){identity, 8});
        buffer_add_slice(&alone, (struct slice){id, 8});
        cr_expect_not(batch_is_known((struct slice){alone.bytes, alone.size}));
        expect_reply(&machine, RAFT_FRESH, 9, alone, "+OK\r\n");
        struct machine copy = copy_of(&machine);
        cr_expect_eq(copy.n_servers, known < 3 ? 3 : known);
        for (uint64_t i = 1; i <= copy.n_servers; i++) {
            cr_expect_eq(machine_server(&copy, i) != NULL, i == 3);
        }
        cr_expect_str_eq(machine_server(&copy, 3)->address, "b:1");
        machine_free(&machine);
        machine_free(&copy);
    }
}
