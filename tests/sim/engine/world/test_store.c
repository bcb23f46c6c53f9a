/* Tests the simulated key-value store in which a node can keep its own data:
 * what is durable after a sync or a crash, and how many bytes that copies. */
#include <criterion/criterion.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>

#include "sim/engine/world/store.h"

#define CHANGES UINT64_C(4000)

/* Changes one key, and requests the sync with this number, unless that is 0. */
static void change(struct sim_store *store, enum sim_data_kind kind,
                   const char *key, const char *text, uint64_t sync)
{
    const struct sim_data data = {key, (const uint8_t *)text, strlen(text),
                                  .kind = kind};
    sim_store_change(store, &(struct sim_data_changes){&data, 1, sync});
}

/* Returns "key=bytes " for each durable key. */
static const char *format_durable(const struct sim_store *store, char text[64])
{
    size_t count;
    const struct sim_data *keys = sim_store_read(store, &count);
    text[0] = '\0';
    for (size_t i = 0; i < count; i++) {
        size_t size = strlen(text);
        snprintf(text + size, 64 - size, "%s=%s ", keys[i].key,
                 (const char *)keys[i].bytes);
    }
    return text;
}

Test(store, changes_become_durable_in_their_order)
{
    struct sim_store *store = sim_store_new();
    char text[64];
    change(store, SIM_DATA_ADD, "b", "1", 1);
    change(store, SIM_DATA_SET, "a", "2", 0);
    change(store, SIM_DATA_ADD, "b", "3", 2);
    change(store, SIM_DATA_DELETE, "a", "", 0);
    change(store, SIM_DATA_DELETE, "c", "", 0);
    change(store, SIM_DATA_ADD, "b", "4", 3);
    change(store, SIM_DATA_SET, "b", "5", 0);
    sim_store_sync(store, 1);
    cr_assert_str_eq(format_durable(store, text), "b=1 ");
    sim_store_sync(store, 2);
    cr_assert_str_eq(format_durable(store, text), "a=2 b=13 ");
    sim_store_sync(store, 3);
    cr_assert_str_eq(format_durable(store, text), "b=134 ");
    sim_store_crash(store, SIM_UNFINISHED_LOST, NULL);
    sim_store_sync(store, UINT64_MAX);
    cr_assert_str_eq(format_durable(store, text), "b=134 ");
    sim_store_free(store);
}

Test(store, a_crash_keeps_the_changes_after_the_durable_ones)
{
    struct sim_store *store = sim_store_new();
    char text[64];
    change(store, SIM_DATA_ADD, "log", "1", 1);
    change(store, SIM_DATA_ADD, "log", "2", 0);
    change(store, SIM_DATA_ADD, "log", "3", 0);
    sim_store_sync(store, 1);
    sim_store_crash(store, SIM_UNFINISHED_KEPT, NULL);
    cr_assert_str_eq(format_durable(store, text), "log=123 ");
    sim_store_free(store);
}

/* Returns the bytes copied for `count` appends to one key, while the disk is
 * `lag` syncs late. */
static uint64_t cost_of(uint64_t count, uint64_t lag)
{
    struct sim_store *store = sim_store_new();
    size_t n_keys;
    for (uint64_t i = 1; i <= count + lag; i++) {
        if (i <= count) {
            change(store, SIM_DATA_ADD, "log", "0123456789", i);
        }
        sim_store_sync(store, i > lag ? i - lag : 0);
    }
    cr_assert_eq(sim_store_read(store, &n_keys)->size, 10 * count);
    uint64_t cost = sim_store_bytes_moved(store);
    sim_store_free(store);
    return cost;
}

Test(store, the_cost_grows_with_the_bytes_that_are_added)
{
    cr_assert_leq(cost_of(CHANGES, 0), CHANGES * 10 * 5);
}

Test(store, the_cost_does_not_grow_with_the_changes_that_wait)
{
    cr_assert_leq(cost_of(CHANGES, CHANGES), 200 * CHANGES);
    cr_assert_leq(cost_of(CHANGES, CHANGES / 4), 200 * CHANGES);
}
