/* Tests what is left of a simulated kernel's files after crashes, power
 * failures and disk errors. All files are on node 1. */
#include <criterion/criterion.h>
#include <string.h>

#include "tests/sim/engine/linux/kernel_harness.h"
#include "tests/support/effort.h"

#define SECTOR 512u

static const enum sim_unfinished crash_modes[] = {
    SIM_UNFINISHED_LOST, SIM_UNFINISHED_RANDOM, SIM_UNFINISHED_TORN,
    SIM_UNFINISHED_ANY_ORDER};

static int open_file(struct pair *pair, const char *path, int flags)
{
    int64_t fd = call(pair, 1, "open", -1, path, flags);
    cr_assert_geq(fd, 0);
    return (int)fd;
}

static void sync_folder(struct pair *pair, const char *path)
{
    cr_assert_eq(sync_file(pair, open_file(pair, path, 0), false), 0);
}

/* Makes a file whose name and content are durable. */
static int create_durable(struct pair *pair, const char *path, const char *text)
{
    int fd = open_file(pair, path, CREATE);
    call(pair, 1, "write", fd, text);
    sync_file(pair, fd, false);
    sync_folder(pair, ".");
    return fd;
}

/* Returns the file's size or a negative error, and leaves its bytes in
 * `pair->reply`. */
static int64_t read_file(struct pair *pair, const char *path)
{
    int64_t fd = call(pair, 1, "open", -1, path, 0);
    return fd < 0 ? fd : call(pair, 1, "read", (int)fd, 1000000);
}

static bool file_equals(struct pair *pair, const char *path, const char *text)
{
    return read_file(pair, path) >= 0 && returned_text(pair, text);
}

/* Cuts the power of node 1 after its current step, and restarts it. */
static void cut_power(struct pair *pair, enum sim_unfinished unfinished)
{
    advance(pair, 1);
    crash(pair, 1, true, unfinished);
    restart(pair, 1);
}

Test(kernel_files, a_sync_covers_one_file_and_not_its_name)
{
    struct pair *pair = pair_new(1);
    int log = create_durable(pair, "log", "a");
    int other = open_file(pair, "other", CREATE);
    call(pair, 1, "write", log, "b");
    call(pair, 1, "write", other, "c");
    sync_file(pair, other, false);
    cut_power(pair, SIM_UNFINISHED_LOST);
    cr_expect(file_equals(pair, "log", "a"));
    cr_expect_eq(read_file(pair, "other"), NO_ENTRY);
    cr_expect_str_eq(pair->reported,
                     "1: the power failure loses what was not synced: the "
                     "folder's entry for other, data in log");
    pair_free(pair);
}

Test(kernel_files, a_sync_of_the_folder_does_not_cover_the_data)
{
    struct pair *pair = pair_new(1);
    create_durable(pair, "state", "old");
    call(pair, 1, "write", open_file(pair, "new", CREATE), "new");
    call(pair, 1, "rename", -1, "new", -1, "state");
    sync_folder(pair, ".");
    cut_power(pair, SIM_UNFINISHED_LOST);
    cr_expect(file_equals(pair, "state", ""));
    pair_free(pair);
}

Test(kernel_files, a_sync_does_not_cover_what_is_written_meanwhile)
{
    struct pair *pair = pair_new(1);
    int log = create_durable(pair, "log", "");
    call(pair, 1, "write", log, "a");
    call(pair, 1, "fsync", log);
    call(pair, 1, "write", log, "b");
    sim_kernel_end_sync(sim_kernel_of(pair->kernels, 1), false);
    cut_power(pair, SIM_UNFINISHED_LOST);
    cr_expect(file_equals(pair, "log", "a"));
    pair_free(pair);
}

Test(kernel_files, a_killed_process_leaves_its_writes_unsynced)
{
    struct pair *pair = pair_new(1);
    call(pair, 1, "write", create_durable(pair, "log", "a"), "b");
    advance(pair, 1);
    crash(pair, 1, false, SIM_UNFINISHED_LOST);
    restart(pair, 1);
    cr_expect(file_equals(pair, "log", "ab"));
    cut_power(pair, SIM_UNFINISHED_LOST);
    cr_expect(file_equals(pair, "log", "a"));
    pair_free(pair);
}

/* It crashes after each call of the usual recipe, also in a start, and also if
 * the new file comes from another folder. */
Test(kernel_files, a_file_that_is_replaced_with_care_is_old_or_new)
{
    for (uint64_t seed = 0; seed < effort(2560); seed++) {
        struct pair *pair = pair_new(seed);
        uint64_t n_calls = seed / 4 % 5;
        bool is_start = seed / 20 % 2 == 0;
        const char *new = seed / 40 % 2 == 0 ? "new" : "/tmp/new";
        create_durable(pair, "state", "old");
        if (is_start) {
            cut_power(pair, SIM_UNFINISHED_LOST);
        }
        int fd = open_file(pair, new, TRUNCATE);
        call(pair, 1, "write", fd, "fresh");
        if (n_calls > 0) {
            is_start ? call(pair, 1, "fsync", fd) : sync_file(pair, fd, false);
        }
        if (n_calls > 1) {
            cr_assert_eq(call(pair, 1, "rename", -1, new, -1, "state"), 0);
        }
        if (n_calls > 2) {
            fd = open_file(pair, ".", 0);
            is_start ? call(pair, 1, "fsync", fd) : sync_file(pair, fd, false);
        }
        if (n_calls > 3) {
            advance(pair, 1);
        }
        crash(pair, 1, true, crash_modes[seed % 4]);
        restart(pair, 1);
        bool is_new = file_equals(pair, "state", "fresh");
        cr_assert(is_new || (n_calls < 4 && file_equals(pair, "state", "old")));
        cr_assert(!is_new || read_file(pair, new) == NO_ENTRY);
        pair_free(pair);
    }
}

Test(kernel_files, a_file_that_is_rotated_keeps_one_of_its_names)
{
    for (uint64_t seed = 0; seed < 200; seed++) {
        struct pair *pair = pair_new(seed);
        create_durable(pair, "log", "a");
        call(pair, 1, "rename", -1, "log", -1, "old");
        open_file(pair, "log", CREATE);
        cut_power(pair, crash_modes[seed % 4]);
        cr_assert(file_equals(pair, "log", "a") ||
                  file_equals(pair, "old", "a"));
        pair_free(pair);
    }
}

Test(kernel_files, a_kill_keeps_joined_stores_together_and_a_power_failure_not)
{
    static const char *const outcomes[] = {"....", "abc.", "abcd", "a...",
                                           "ab.."};
    unsigned seen[2] = {0, 0};
    for (uint64_t seed = 1; seed <= 160; seed++) {
        bool loses_power = seed % 2 == 0;
        struct pair *pair = pair_new(seed);
        int fd = create_durable(pair, "map", "....");
        call(pair, 1, "store", fd, "a", 0, 0);
        call(pair, 1, "store", fd, "b", 1, 1);
        call(pair, 1, "store", fd, "c", 2, 1);
        call(pair, 1, "store", fd, "d", 3, 0);
        sim_kernel_end_step(sim_kernel_of(pair->kernels, 1), false);
        crash(pair, 1, loses_power, SIM_UNFINISHED_RANDOM);
        restart(pair, 1);
        unsigned i = 0;
        for (; !file_equals(pair, "map", outcomes[i]); i++) {
            cr_assert_lt(i, 4);
        }
        seen[loses_power] |= 1u << i;
        pair_free(pair);
    }
    cr_assert_eq(seen[false], 0x07);
    cr_assert_eq(seen[true], 0x1f);
}

Test(kernel_files, a_kill_falls_between_any_two_calls_of_the_last_step)
{
    static const char *const outcomes[] = {"old", "", "n", "new"};
    unsigned seen = 0;
    for (uint64_t seed = 1; seed <= 40; seed++) {
        struct pair *pair = pair_new(seed);
        create_durable(pair, "state", "old");
        int fd = open_file(pair, "state", TRUNCATE);
        call(pair, 1, "write", fd, "n");
        call(pair, 1, "write", fd, "ew");
        bool is_seen = seed % 4 == 0;
        sim_kernel_end_step(sim_kernel_of(pair->kernels, 1), is_seen);
        crash(pair, 1, false, SIM_UNFINISHED_RANDOM);
        restart(pair, 1);
        unsigned i = 0;
        for (; !file_equals(pair, "state", outcomes[i]); i++) {
            cr_assert_lt(i, 3);
        }
        cr_assert(i == 3 || !is_seen);
        cr_assert(i != 1 ||
                  strcmp(pair->reported,
                         "1: the crash came after it truncated state, and "
                         "before it wrote to state") == 0);
        seen |= 1u << i;
        pair_free(pair);
    }
    cr_expect_eq(seen, 15);
}

/* What a power failure has made of appended data. */
enum { IS_WHOLE = 1, IS_TORN = 2, HAS_ZEROS = 4, IS_OVERTAKEN = 8 };

/* Appends to two files without a sync, cuts the power, and returns the flags
 * above. IS_OVERTAKEN means that the later write survived, but not all of the
 * earlier one. */
static unsigned append_and_fail(uint64_t seed, enum sim_unfinished unfinished)
{
    uint8_t record[3 * SECTOR];
    struct pair *pair = pair_new(seed);
    int a = create_durable(pair, "a", "synced");
    int b = create_durable(pair, "b", "");
    memset(record, 'x', sizeof record);
    write_bytes(pair, 1, a, record, sizeof record);
    call(pair, 1, "write", b, "y");
    cut_power(pair, unfinished);
    bool has_b = file_equals(pair, "b", "y");
    size_t size = (size_t)read_file(pair, "a") - 6;
    const uint8_t *bytes = pair->reply.values[0].bytes;
    cr_assert(size <= sizeof record && memcmp(bytes, "synced", 6) == 0);
    unsigned outcome = memchr(bytes, 0, 6 + size) != NULL ? HAS_ZEROS
                       : size == sizeof record            ? IS_WHOLE
                       : size > 0                         ? IS_TORN
                                                          : 0;
    pair_free(pair);
    return outcome | (has_b && outcome != IS_WHOLE ? IS_OVERTAKEN : 0);
}

Test(kernel_files, each_manner_of_a_power_failure_has_its_outcomes)
{
    static const unsigned expected[] = {0, IS_WHOLE, IS_TORN,
                                        IS_WHOLE | HAS_ZEROS | IS_OVERTAKEN};
    for (size_t i = 0; i < 4; i++) {
        unsigned seen = 0;
        for (uint64_t seed = 1; seed <= 300; seed++) {
            seen |= append_and_fail(seed, crash_modes[i]);
        }
        cr_expect_eq(seen, expected[i], "manner %zu: %u", i, seen);
    }
}

/* Programs rely on this for a header that they overwrite in place. */
Test(kernel_files, a_sector_is_always_one_of_its_versions)
{
    uint8_t bytes[4 * SECTOR];
    unsigned n_mixed = 0;
    for (uint64_t seed = 0; seed < effort(800); seed++) {
        struct pair *pair = pair_new(seed);
        int fd = create_durable(pair, "table", "");
        for (int version = 1; version <= 3; version++) {
            memset(bytes, version, sizeof bytes);
            call(pair, 1, "seek", fd, 0, 0);
            write_bytes(pair, 1, fd, bytes, sizeof bytes);
            if (version == 1) {
                sync_file(pair, fd, false);
            }
        }
        cut_power(pair, crash_modes[seed % 4]);
        cr_assert_eq(read_file(pair, "table"), sizeof bytes);
        const uint8_t *found = pair->reply.values[0].bytes;
        for (size_t at = 0; at < sizeof bytes; at += SECTOR) {
            cr_assert(found[at] >= 1 && found[at] <= 3 &&
                      memcmp(found + at, found + at + 1, SECTOR - 1) == 0);
            n_mixed += found[at] != found[0];
        }
        pair_free(pair);
    }
    cr_expect_gt(n_mixed, 0);
}

Test(kernel_files, a_sync_after_a_failed_one_succeeds_without_its_data)
{
    struct pair *pair = pair_new(1);
    int log = create_durable(pair, "log", "a");
    call(pair, 1, "write", log, "b");
    cr_expect_eq(sync_file(pair, log, true), IO_ERROR);
    cr_expect_str_eq(pair->reported, "1: the fsync of log fails with EIO");
    cr_expect(sim_kernel_had_disk_error(sim_kernel_of(pair->kernels, 1)));
    cr_expect_eq(sync_file(pair, log, false), 0);
    cr_expect(file_equals(pair, "log", "ab"));
    crash(pair, 1, false, SIM_UNFINISHED_KEPT);
    restart(pair, 1);
    cr_expect(file_equals(pair, "log", "a"));
    cr_expect(!sim_kernel_had_disk_error(sim_kernel_of(pair->kernels, 1)));
    pair_free(pair);
}

/* Otherwise a thread would promise data that another's fsync has lost. */
Test(kernel_files, a_failed_sync_is_reported_once_to_each_open_file)
{
    struct pair *pair = pair_new(1);
    int log = create_durable(pair, "log", "a");
    int same = open_file(pair, "log", CREATE);
    int other = create_durable(pair, "other", "a");
    call(pair, 1, "write", same, "b");
    cr_expect_eq(sync_file(pair, log, true), IO_ERROR);
    cr_expect_eq(sync_file(pair, open_file(pair, "log", CREATE), false), 0);
    cr_expect_eq(sync_file(pair, other, false), 0);
    cr_expect_eq(sync_file(pair, same, false), IO_ERROR);
    cr_expect_eq(sync_file(pair, same, false), 0);
    cr_expect_eq(sync_file(pair, log, false), 0);
    pair_free(pair);
}

Test(kernel_files, a_full_disk_takes_only_what_fits_into_the_last_block)
{
    static const uint8_t bytes[5000];
    struct pair *pair = pair_new(1);
    int log = create_durable(pair, "log", "a");
    pair->is_full = true;
    cr_expect_eq(write_bytes(pair, 1, log, bytes, sizeof bytes), 4095);
    cr_expect_eq(call(pair, 1, "write", log, "b"), NO_SPACE);
    cr_expect_eq(call(pair, 1, "mkdir", -1, "folder"), NO_SPACE);
    cr_expect_eq(call(pair, 1, "pwrite", log, "c", 0), 1);
    pair_free(pair);
}

Test(kernel_files, a_full_disk_lets_an_empty_file_replace_a_good_one)
{
    struct pair *pair = pair_new(1);
    create_durable(pair, "state", "term 7");
    pair->is_full = true;
    int next = open_file(pair, "next", CREATE);
    cr_expect_eq(call(pair, 1, "write", next, "term 8"), NO_SPACE);
    cr_expect_eq(call(pair, 1, "rename", -1, "next", -1, "state"), 0);
    cr_expect_eq(read_file(pair, "state"), 0);
    pair_free(pair);
}

Test(kernel_files, old_changes_are_written_back_by_themselves)
{
    struct pair *pair = pair_new(1);
    int log = create_durable(pair, "log", "");
    for (int i = 0; i < 20000; i++) {
        call(pair, 1, "write", log, "a");
        advance(pair, 1);
    }
    cut_power(pair, SIM_UNFINISHED_LOST);
    int64_t size = read_file(pair, "log");
    cr_expect(size >= 20000 - 1024 && size <= 20000 - 500);
    pair_free(pair);
}

Test(kernel_files, bytes_that_were_cut_off_do_not_return_in_a_hole)
{
    struct pair *pair = pair_new(1);
    int log = create_durable(pair, "log", "abcd");
    call(pair, 1, "truncate", log, 1);
    call(pair, 1, "allocate", log, 200 << 20);
    call(pair, 1, "pwrite", log, "x", 2);
    sync_file(pair, log, false);
    cut_power(pair, SIM_UNFINISHED_LOST);
    cr_assert_eq(call(pair, 1, "read", open_file(pair, "log", 0), 5), 5);
    cr_expect_arr_eq(pair->reply.values[0].bytes, "a\0x\0", 5);
    pair_free(pair);
}

/* Corrupts node 1, and returns the offset of the byte of "log" that is no
 * longer an "a", or -1. */
static int64_t corrupt_log(struct pair *pair, enum sim_record record)
{
    sim_kernel_corrupt(sim_kernel_of(pair->kernels, 1), record, &pair->prng);
    int64_t at = read_file(pair, "log");
    const uint8_t *bytes = pair->reply.values[0].bytes;
    while (at-- > 0 && (bytes[at] == 'a' || bytes[at] == 0)) {
    }
    return at;
}

Test(kernel_files, corruption_spares_the_last_records_and_unused_space)
{
    for (uint64_t seed = 1; seed <= 30; seed++) {
        struct pair *pair = pair_new(seed);
        int log = create_durable(pair, "log", "aa");
        call(pair, 1, "allocate", log, 1000);
        for (int i = 0; i < 6; i++) {
            cr_assert(i > 2 || corrupt_log(pair, SIM_RECORD_ENTRY) < 0);
            call(pair, 1, "write", log, "aa");
            sync_file(pair, log, false);
        }
        call(pair, 1, "truncate", log, 10);
        sync_file(pair, log, false);
        cr_assert_null(sim_kernel_damage_read(sim_kernel_of(pair->kernels, 1)));
        int64_t at = corrupt_log(pair, SIM_RECORD_ENTRY);
        cr_assert(at >= 0 && at < 4);
        cr_assert_not_null(
            sim_kernel_damage_read(sim_kernel_of(pair->kernels, 1)));
        cut_power(pair, SIM_UNFINISHED_LOST);
        cr_assert_eq(corrupt_log(pair, SIM_RECORD_ENTRY), at);
        pair_free(pair);
    }
}

Test(kernel_files, corruption_hits_a_renamed_file_unless_that_is_a_log)
{
    enum { COMPLETE, STAYS_OPEN, IS_OPENED_AGAIN, REPLACES_LOG, WAYS };
    for (int way = COMPLETE; way < WAYS; way++) {
        struct pair *pair = pair_new(1);
        int old = create_durable(pair, "log", "a");
        if (way == REPLACES_LOG) {
            call(pair, 1, "write", old, "a");
            sync_file(pair, old, false);
        }
        int new = create_durable(pair, "new", "aaaa");
        if (way != STAYS_OPEN) {
            call(pair, 1, "close", new);
        }
        call(pair, 1, "rename", -1, "new", -1, "log");
        if (way == IS_OPENED_AGAIN) {
            open_file(pair, "log", CREATE);
        }
        cr_assert_eq(corrupt_log(pair, SIM_RECORD_SNAPSHOT) >= 0,
                     way == COMPLETE);
        pair_free(pair);
    }
}
