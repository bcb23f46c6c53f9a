/* Preloaded into a command, this lets a test end a time limit at an event.
 * Whenever the file that CLOCK_JUMP_FILE names appears, the monotonic clock
 * jumps an hour ahead, and the file is removed. The command's children keep the
 * real clock. See `with_jumping_clock` in helpers.sh. */
#include <stdlib.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

#define JUMP_S 3600

static const char *jump_file;
static _Atomic time_t ahead_s;

__attribute__((constructor)) static void set_up(void)
{
    jump_file = getenv("CLOCK_JUMP_FILE");
    unsetenv("LD_PRELOAD");
}

/* The C library gives the parameters names that are reserved for it.
 * NOLINTNEXTLINE(readability-inconsistent-declaration-parameter-name) */
int clock_gettime(clockid_t clock, struct timespec *now)
{
    int result = (int)syscall(SYS_clock_gettime, clock, now);
    if (result != 0 || clock != CLOCK_MONOTONIC) {
        return result;
    }

    if (jump_file != NULL && unlink(jump_file) == 0) {
        ahead_s += JUMP_S;
    }
    now->tv_sec += ahead_s;
    return 0;
}
