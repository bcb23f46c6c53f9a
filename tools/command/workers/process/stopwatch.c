#include "tools/command/workers/process/stopwatch.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include "sim/base/numbers.h"
#include "sim/base/text.h"
#include "tools/command/cli/wall_clock.h"
#include "tools/command/workers/process/tree.h"

/* A short limit gets at least this many samples. */
#define SAMPLES_PER_LIMIT 16u

/* After a longer gap between two samples, this process was stopped or starved,
 * and the child may have waited for it. */
#define LONGEST_GAP_US (2 * STOPWATCH_SAMPLE_US)

/* These number the fields of proc_pid_stat(5). The times are those of a
 * process, and of the children that it has reaped. */
enum { FIELD_STATE = 3, FIELD_FIRST_TIME = 14, FIELD_LAST_TIME = 17 };

/* Returns a static copy of a file of /proc, which is empty if that is gone. */
static const char *read_proc(pid_t thread, const char *name)
{
    static _Thread_local char text[4096];
    FILE *file =
        fopen(sim_phrase("/proc/%ld/%s", (long)thread, name).text, "re");
    text[file != NULL ? fread(text, 1, sizeof text - 1, file) : 0] = '\0';
    if (file != NULL) {
        fclose(file);
    }
    return text;
}

static void add_thread(struct stopwatch_sample *sample,
                       struct tree_thread thread)
{
    bool is_main = thread.id == thread.process;
    const char *at =
        strrchr(read_proc(thread.id, "stat"), ')'); /* Past a name. */
    for (int field = FIELD_STATE; field <= FIELD_LAST_TIME && at != NULL &&
                                  (at = strchr(at + 1, ' ')) != NULL;
         field++) {
        if (field == FIELD_STATE) {
            /* This thread may be watching another one of its own process. */
            sample->n_busy +=
                thread.id != getpid() && (at[1] == 'R' || at[1] == 'D');
        } else if (field >= FIELD_FIRST_TIME && is_main) {
            sample->cpu_us += strtoull(at + 1, NULL, 10) * 1000000u /
                              (uint64_t)sysconf(_SC_CLK_TCK);
        }
    }
    at = strstr(is_main ? read_proc(thread.id, "status") : "", "VmHWM:");
    uint64_t kib = at != NULL ? strtoull(at + 6, NULL, 10) : 0;
    sample->peak_kib = sim_max(sample->peak_kib, kib);
}

struct stopwatch_sample stopwatch_sample_of(pid_t process, uint64_t now_us)
{
    struct stopwatch_sample sample = {.wall_us = now_us};
    struct tree_thread *threads = tree_threads(process);
    for (size_t i = 0; threads[i].id != 0; i++) {
        add_thread(&sample, threads[i]);
    }
    free(threads);
    sample.n_busy = (uint32_t)sim_min(sample.n_busy,
                                      (uint64_t)sysconf(_SC_NPROCESSORS_ONLN));
    return sample;
}

void stopwatch_add(struct stopwatch *stopwatch, struct stopwatch_sample sample)
{
    uint64_t gap_us =
        sim_min(sample.wall_us - stopwatch->wall_us, LONGEST_GAP_US);
    /* The sum falls if a descendant ends and no other one reaps it. */
    uint64_t used_us =
        sample.cpu_us - sim_min(sample.cpu_us, stopwatch->cpu_us);
    if (stopwatch->has_sample && sample.n_busy > 0) {
        stopwatch->taken_us += sim_min(used_us / sample.n_busy, LONGEST_GAP_US);
    } else if (stopwatch->has_sample) {
        stopwatch->taken_us += gap_us;
        stopwatch->asleep_us += gap_us - sim_min(gap_us, used_us);
    }
    stopwatch->has_sample = true;
    stopwatch->wall_us = sample.wall_us;
    stopwatch->cpu_us = sample.cpu_us;
}

bool stopwatch_has_reached(struct stopwatch *stopwatch, pid_t process,
                           uint64_t limit_us)
{
    uint64_t now_us = wall_clock_us();
    if (now_us - stopwatch->wall_us >=
        sim_min(limit_us / SAMPLES_PER_LIMIT, STOPWATCH_SAMPLE_US)) {
        stopwatch_add(stopwatch, stopwatch_sample_of(process, now_us));
    }
    return stopwatch->taken_us >= limit_us;
}

static uint64_t read_clock_us(clockid_t clock)
{
    struct timespec time = {0};
    clock_gettime(clock, &time);
    return (uint64_t)time.tv_sec * 1000000u + (uint64_t)time.tv_nsec / 1000u;
}

uint64_t stopwatch_own_thread_us(void)
{
    return read_clock_us(CLOCK_THREAD_CPUTIME_ID);
}

uint64_t stopwatch_other_threads_us(void)
{
    uint64_t own_us = stopwatch_own_thread_us();
    return sim_max(read_clock_us(CLOCK_PROCESS_CPUTIME_ID), own_us) - own_us;
}
