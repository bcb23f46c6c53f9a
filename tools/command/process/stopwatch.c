#define _POSIX_C_SOURCE 200809L

#include "tools/command/process/stopwatch.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "sim/base/numbers.h"
#include "sim/base/text.h"
#include "tools/command/cli/wall_clock.h"
#include "tools/command/process/tree.h"

/* A short limit gets at least so many samples. */
#define SAMPLES_PER_LIMIT 16u

/* After a longer gap between two samples, this process was stopped or starved,
 * and the child may have waited for it. */
#define LONGEST_GAP_US (2 * STOPWATCH_SAMPLE_US)

/* These number the fields of proc_pid_stat(5). The times are those of a
 * process, and of the children that it has reaped. */
enum { FIELD_STATE = 3, FIELD_FIRST_TIME = 14, FIELD_LAST_TIME = 17 };
enum { FIELD_RESIDENT_PAGES = 24 };

struct census {
    struct tree_visitor base;
    uint64_t cpu_ticks, n_pages;
    uint32_t n_busy;
};

static void count_thread(struct tree_visitor *base, pid_t process, pid_t thread)
{
    struct census *census = (struct census *)base;
    char line[512];
    FILE *file = fopen(sim_words("/proc/%ld/stat", (long)thread).text, "re");
    if (file == NULL) {
        return;
    }
    line[fread(line, 1, sizeof line - 1, file)] = '\0';
    fclose(file);
    const char *at = strrchr(line, ')'); /* The name may have spaces. */
    for (int field = FIELD_STATE; field <= FIELD_RESIDENT_PAGES && at != NULL &&
                                  (at = strchr(at + 1, ' ')) != NULL;
         field++) {
        if (field == FIELD_STATE) {
            census->n_busy += at[1] == 'R' || at[1] == 'D';
        } else if (field == FIELD_RESIDENT_PAGES) {
            census->n_pages =
                sim_greater(census->n_pages, strtoull(at + 1, NULL, 10));
        } else if (field >= FIELD_FIRST_TIME && field <= FIELD_LAST_TIME &&
                   thread == process) {
            census->cpu_ticks += strtoull(at + 1, NULL, 10);
        }
    }
}

struct stopwatch_sample stopwatch_sample_of(pid_t process, uint64_t now_us)
{
    struct census census = {.base = {count_thread}};
    tree_visit(process, &census.base);
    return (struct stopwatch_sample){
        .wall_us = now_us,
        .cpu_us = census.cpu_ticks * 1000000u / (uint64_t)sysconf(_SC_CLK_TCK),
        .resident_bytes = census.n_pages * (uint64_t)sysconf(_SC_PAGESIZE),
        .n_busy = (uint32_t)sim_lesser(
            census.n_busy, (uint64_t)sysconf(_SC_NPROCESSORS_ONLN))};
}

void stopwatch_add(struct stopwatch *watch, struct stopwatch_sample sample)
{
    uint64_t gap_us =
        sim_lesser(sample.wall_us - watch->wall_us, LONGEST_GAP_US);
    /* The sum falls if a descendant ends and no other one reaps it. */
    uint64_t used_us = sample.cpu_us - sim_lesser(sample.cpu_us, watch->cpu_us);
    if (watch->has_sample && sample.n_busy > 0) {
        watch->taken_us += sim_lesser(used_us / sample.n_busy, LONGEST_GAP_US);
    } else if (watch->has_sample) {
        watch->taken_us += gap_us;
        watch->asleep_us += gap_us - sim_lesser(gap_us, used_us);
    }
    watch->has_sample = true;
    watch->wall_us = sample.wall_us;
    watch->cpu_us = sample.cpu_us;
}

bool stopwatch_has_reached(struct stopwatch *watch, pid_t process,
                           uint64_t limit_us)
{
    uint64_t now_us = wall_clock_us();
    if (now_us - watch->wall_us >=
        sim_lesser(limit_us / SAMPLES_PER_LIMIT, STOPWATCH_SAMPLE_US)) {
        stopwatch_add(watch, stopwatch_sample_of(process, now_us));
    }
    return watch->taken_us >= limit_us;
}
