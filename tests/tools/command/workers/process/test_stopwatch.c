/* Tests the stopwatch, which estimates how long a child process would have
 * taken on an idle machine. */
#include <criterion/criterion.h>
#include <stdint.h>

#include "tools/command/cli/wall_clock.h"
#include "tools/command/workers/process/child.h"
#include "tools/command/workers/process/stopwatch.h"

#define MS UINT64_C(1000)

Test(stopwatch, counts_processor_time_or_sleep)
{
    static const struct {
        const char *name;
        uint64_t gap_ms, used_ms;
        uint32_t n_busy;
        uint64_t taken_ms, asleep_ms;
    } rows[] = {
        {"computes on an idle machine", 250, 250, 1, 250, 0},
        {"computes on a busy machine", 250, 10, 1, 10, 0},
        {"gets no processor", 250, 0, 1, 0, 0},
        {"compiles on four cores", 250, 1000, 4, 250, 0},
        {"compiles on a busy machine", 250, 200, 4, 50, 0},
        {"sleeps", 250, 0, 0, 250, 250},
        {"polls", 250, 10, 0, 250, 240},
        {"waits for a raftsim that was stopped", 60000, 0, 0, 500, 500},
    };
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        struct stopwatch stopwatch = stopwatch_at(0);
        stopwatch_add(&stopwatch,
                      (struct stopwatch_sample){MS, 7000 * MS, 0, 0});
        stopwatch_add(&stopwatch,
                      (struct stopwatch_sample){(1 + rows[i].gap_ms) * MS,
                                                (7000 + rows[i].used_ms) * MS,
                                                rows[i].n_busy, 0});
        cr_expect_eq(stopwatch.taken_us, rows[i].taken_ms * MS, "%s",
                     rows[i].name);
        cr_expect_eq(stopwatch.asleep_us, rows[i].asleep_ms * MS, "%s",
                     rows[i].name);
    }
}

/* Returns the stopwatch of a script that never ends, when it shows 0.2 s. */
static struct stopwatch time_script(char *script)
{
    char *const argv[] = {"/bin/sh", "-c", script, NULL};
    struct child child;
    char byte;
    cr_assert(child_start(&child, &(struct child_options){.argv = argv,
                                                          .out = CHILD_PIPE,
                                                          .own_group = true}));
    while (child_read(&child.out, &byte, 1) == 0) {
        cr_assert_not(child_wait(&child, MS));
    }
    struct stopwatch stopwatch = stopwatch_at(wall_clock_us());
    while (!stopwatch_has_reached(&stopwatch, child.pid, 200 * MS)) {
        cr_assert_not(child_wait(&child, 5 * MS));
    }
    child_finish(&child, CHILD_STOPPED);
    return stopwatch;
}

Test(stopwatch, sees_a_descendant_compute)
{
    struct stopwatch stopwatch = time_script("(echo; while :; do :; done); :");
    cr_expect_eq(stopwatch.asleep_us, 0);
    cr_expect_geq(stopwatch.cpu_us, 200 * MS);
}

Test(stopwatch, sees_a_descendant_sleep)
{
    cr_expect_gt(time_script("echo; sleep 9999; :").asleep_us, 0);
}
