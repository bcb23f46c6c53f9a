/* Tests which file names survive a power failure in the simulated kernel, under
 * POSIX's guarantees and under those of real file systems such as ext4. */
#include <criterion/criterion.h>
#include <string.h>

#include "tests/sim/engine/linux/kernel_harness.h"

/* A step is a letter and a path of one letter, or "a/f" and the like:
 *   c creates, m makes a folder, s syncs, r renames "from>to", l links. */
static const struct row {
    const char *steps[6];
    const char *path;
    bool by_posix, by_real; /* The path exists afterwards. */
} rows[] = {
    {{"cf", "sf"}, "f", false, true},
    {{"ma", "ma/b", "ca/b/f", "sa/b/f"}, "a/b/f", false, true},
    {{"ma", "sa"}, "a", false, true},
    {{"cf", "s.", "rf>g", "sg"}, "g", false, true},
    {{"cf", "s.", "rf>g", "sg"}, "f", true, false},
    {{"cf", "s.", "rf>g", "cf", "sf"}, "g", false, true},
    {{"cf", "sf", "rf>g"}, "g", false, false},
    {{"cf", "co", "s.", "rf>g", "so"}, "g", false, false},
    {{"cf", "cg", "sf"}, "g", false, false},
    {{"cf", "s.", "lf>g", "sf"}, "g", false, false},
    {{"cf", "sf", "s."}, "f", true, true},
};

static void take_step(struct pair *pair, const char *step)
{
    const char from[] = {step[1], '\0'};
    const char *path = step + 1;
    int64_t result = 0;
    if (step[0] == 'c') {
        result = call(pair, 1, "open", -1, path, CREATE);
    } else if (step[0] == 'm') {
        result = call(pair, 1, "mkdir", -1, path);
    } else if (step[0] == 's') {
        result =
            sync_file(pair, (int)call(pair, 1, "open", -1, path, 0), false);
    } else {
        result = call(pair, 1, step[0] == 'r' ? "rename" : "link", -1, from, -1,
                      step + 3);
    }
    cr_assert_geq(result, 0, "%s", step);
}

/* Returns a pair whose node 1 has taken the steps, which end with NULL, lost
 * power, and restarted. */
static struct pair *after_power_failure(const char *const *steps,
                                        bool keeps_names)
{
    struct pair *pair = pair_with_names(1, keeps_names);
    for (; *steps != NULL; steps++) {
        take_step(pair, *steps);
    }
    advance(pair, 1);
    crash(pair, 1, true, SIM_UNFINISHED_LOST);
    restart(pair, 1);
    return pair;
}

Test(kernel_names, each_model_keeps_the_names_that_it_promises)
{
    for (size_t i = 0; i < 2 * (sizeof rows / sizeof *rows); i++) {
        const struct row *row = &rows[i / 2];
        bool is_real = i % 2 == 1;
        struct pair *pair = after_power_failure(row->steps, is_real);
        cr_expect_eq(call(pair, 1, "stat", -1, row->path) == 0,
                     is_real ? row->by_real : row->by_posix, "row %zu, %s",
                     i / 2, is_real ? "real" : "POSIX");
        pair_free(pair);
    }
}

Test(kernel_names, a_folder_is_named_if_later_syncs_leave_it_out)
{
    static const struct {
        const char *steps[7];
        const char *folder;
    } cases[] = {
        {{"ma", "s.", "ca/f", "sa/f", "sa/f"}, "/cwd/a"},
        {{"cf", "sf"}, ""},
        {{"cf", "sf", "s.", "sf"}, ""},
    };
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        struct pair *pair = after_power_failure(cases[i].steps, true);
        cr_expect_str_eq(sim_kernels_unsynced_folder(pair->kernels),
                         cases[i].folder);
        pair_free(pair);
    }
}
