/* syscall() needs this. */
#define _GNU_SOURCE

#include "tools/command/workers/process/watchdog.h"

#include <stdlib.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

#include "sim/base/numbers.h"
#include "tools/command/cli/options.h"
#include "tools/command/cli/terminal.h"
#include "tools/command/cli/wall_clock.h"

/* A step of an adapter takes microseconds. */
#define USUAL_STEP_US UINT64_C(5000000)

/* The frames that this many samples have in common usually lead to the endless
 * loop, also where guard/loop.h cannot follow a whole round of it. */
#define SAMPLES 64u
#define SAMPLE_GAP_NS 200000

/* A thread that has not answered after this time blocks the signal. */
#define ANSWER_US UINT64_C(500000)

/* A thread that still follows its loop after this time gets no traps. */
#define FOLLOWING_US UINT64_C(20000000)

/* A program that needs longer for an answer has a slow step. */
#define NEXT_STEP_US UINT64_C(1000000)

#define STEP_VARIABLE "RAFTSIM_STEP_SECONDS"

/* Returns 0 if the variable has no number. */
static uint64_t step_seconds(void)
{
    const char *text = getenv(STEP_VARIABLE);
    uint64_t seconds;
    return text != NULL && options_number(text, &seconds) ? seconds : 0;
}

uint64_t watchdog_step_limit_us(uint64_t run_limit_us)
{
    if (step_seconds() > 0) {
        return sim_min(step_seconds(), UINT32_MAX) * 1000000u;
    }
    return run_limit_us > 0 ? run_limit_us : USUAL_STEP_US;
}

bool watchdog_check_step_limit(void)
{
    return getenv(STEP_VARIABLE) == NULL || step_seconds() > 0 ||
           complain(STEP_VARIABLE " must be a number above 0");
}

static bool is_in_same_call(const struct watchdog *watchdog)
{
    return watchdog->record->thread != 0 &&
           watchdog->record->call.number == watchdog->call;
}

/* Returns false if the thread takes no sample. */
static bool ask_for_sample(const struct watchdog *watchdog)
{
    const struct crash_record *record = watchdog->record;
    struct stopwatch waiting = stopwatch_at(wall_clock_us());
    uint32_t before = record->samples_left;
    if (syscall(SYS_tgkill, watchdog->process, record->thread,
                WATCHDOG_SIGNAL) != 0) {
        return false;
    }
    do {
        nanosleep(&(struct timespec){.tv_nsec = SAMPLE_GAP_NS}, NULL);
    } while (record->samples_left == before && is_in_same_call(watchdog) &&
             !stopwatch_has_reached(&waiting, watchdog->process, ANSWER_US));
    return record->samples_left < before;
}

static void wait_while_following(const struct watchdog *watchdog)
{
    struct stopwatch waiting = stopwatch_at(wall_clock_us());
    while (watchdog->record->follows_loop && waiting.asleep_us < ANSWER_US &&
           !stopwatch_has_reached(&waiting, watchdog->process, FOLLOWING_US)) {
        nanosleep(&(struct timespec){.tv_nsec = SAMPLE_GAP_NS}, NULL);
    }
}

/* Returns whether the thread stays in a node's code. It may also be busy in
 * raftsim's own, as with a long search for a linearization. */
static bool take_stack(const struct watchdog *watchdog)
{
    struct crash_record *record = watchdog->record;
    const struct stopwatch *in_call = &watchdog->in_call;
    /* The first signal would wake a thread that sleeps. */
    bool sleeps = in_call->asleep_us > in_call->taken_us / 2;
    record->stack.count = 0;
    record->sampled_call = watchdog->call;
    record->samples_left = sleeps ? 1 : SAMPLES;
    while (record->samples_left > 0 && ask_for_sample(watchdog)) {
        if (record->samples_left == SAMPLES - 1) {
            wait_while_following(watchdog);
        }
    }
    return record->samples_left == 0 ||
           (record->call.function != SIM_FUNCTION_NONE &&
            is_in_same_call(watchdog));
}

bool watchdog_finds_hang(struct watchdog *watchdog, uint64_t limit_us)
{
    struct crash_record *record = watchdog->record;
    if (record == NULL) {
        return false;
    }
    if (is_in_same_call(watchdog)) {
        if (!stopwatch_has_reached(&watchdog->in_call, watchdog->process,
                                   limit_us)) {
            return false;
        }
        if (take_stack(watchdog)) {
            record->cause = CRASH_HANG;
            record->limit = limit_us;
            return true;
        }
    }
    watchdog->call = record->call.number;
    watchdog->in_call = stopwatch_at(wall_clock_us());
    return false;
}

bool watchdog_sees_steps(const struct watchdog *watchdog)
{
    struct crash_record *record = watchdog->record;
    /* An adapter's step that hangs is found by watchdog_finds_hang(). */
    if (record == NULL || record->thread != 0) {
        return record != NULL;
    }
    if (record->has_stepped == 0) {
        return false;
    }

    struct stopwatch waiting = stopwatch_at(wall_clock_us());
    record->has_stepped = 0;
    while (record->has_stepped == 0 &&
           !stopwatch_has_reached(&waiting, watchdog->process, NEXT_STEP_US)) {
        nanosleep(&(struct timespec){.tv_nsec = SAMPLE_GAP_NS}, NULL);
    }
    return record->has_stepped != 0;
}

bool watchdog_finds_memory_full(struct watchdog *watchdog, uint64_t limit_bytes)
{
    struct crash_record *record = watchdog->record;
    uint64_t now_us = wall_clock_us();
    if (record == NULL || record->thread == 0 ||
        now_us < watchdog->memory_check_us) {
        return false;
    }

    /* Most processes end before the first look is due. */
    bool is_due = watchdog->memory_check_us > 0;
    watchdog->memory_check_us = now_us + STOPWATCH_SAMPLE_US;
    if (!is_due || stopwatch_sample_of(watchdog->process, now_us).peak_kib <=
                       limit_bytes >> 10) {
        return false;
    }
    record->cause = CRASH_MEMORY_LIMIT;
    record->limit = limit_bytes;
    return true;
}
