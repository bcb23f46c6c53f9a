/* Simulates eventfd(2), timerfd(2), and a silent signalfd(2) and inotify(7). */
#include <assert.h>
#include <fcntl.h>
#include <poll.h>
#include <string.h>
#include <sys/eventfd.h>
#include <sys/timerfd.h>

#include "tools/nodes/native/linux/clock.h"
#include "tools/nodes/native/linux/descriptors.h"

#define MAX_COUNT (UINT64_MAX - 1) /* the most that an eventfd holds */

struct counter {             /* An eventfd or a timerfd. */
    struct description base; /* The open file, shared by duplicates. */
    uint64_t count;    /* An eventfd's value, or a timer's unread expiries. */
    bool is_semaphore; /* EFD_SEMAPHORE: a read takes only 1. */

    /* Only a timer has these. `is_of_day` means that it uses the wall clock. */
    bool is_of_day;
    uint64_t due_ns, period_ns; /* Monotonic instant or NEVER; 0 if once. */
    struct counter *next;
};

static struct counter *timers; /* List of the open timerfds. */

static long read_counter(struct description *base, void *data, size_t size)
{
    struct counter *counter = (struct counter *)base;
    uint64_t taken = counter->is_semaphore ? 1 : counter->count;
    if (size < sizeof taken || counter->count == 0) {
        return size < sizeof taken ? -EINVAL : -EAGAIN;
    }
    if (counter->count == MAX_COUNT) {
        description_notify(base);
    }
    assert(taken <= counter->count);
    counter->count -= taken;
    memcpy(data, &taken, sizeof taken);
    return sizeof taken;
}

static long write_counter(struct description *base, const void *data,
                          size_t size)
{
    struct counter *counter = (struct counter *)base;
    uint64_t added;
    assert(counter->count <= MAX_COUNT);
    if (size < sizeof added) {
        return -EINVAL;
    }
    memcpy(&added, data, sizeof added);
    if (added > MAX_COUNT - counter->count) {
        return added > MAX_COUNT ? -EINVAL : -EAGAIN;
    }
    counter->count += added;
    description_notify(base);
    return sizeof added;
}

static unsigned events_of_counter(const struct description *base)
{
    uint64_t count = ((const struct counter *)base)->count;
    return (count > 0 ? POLLIN : 0u) |
           (base->type->write != NULL && count < MAX_COUNT ? POLLOUT : 0u);
}

static void close_timer(struct description *base)
{
    struct counter **link = &timers;
    while (&(*link)->base != base) {
        link = &(*link)->next;
        assert(*link != NULL);
    }
    *link = (*link)->next;
}

static const struct description_type eventfd_type = {
    .read = read_counter, .write = write_counter, .events = events_of_counter};

static const struct description_type timerfd_type = {
    .read = read_counter, .events = events_of_counter, .close = close_timer};

static struct counter *new_counter(const struct description_type *type,
                                   int flags)
{
    return (struct counter *)description_new(type, sizeof(struct counter),
                                             O_RDWR | (flags & O_NONBLOCK));
}

uint64_t counters_run(void)
{
    uint64_t next_ns = NEVER;
    for (struct counter *timer = timers; timer != NULL; timer = timer->next) {
        if (timer->due_ns <= machine.now_ns) {
            uint64_t period_ns = timer->period_ns;
            uint64_t count =
                period_ns > 0 ? 1 + (machine.now_ns - timer->due_ns) / period_ns
                              : 1;
            timer->count += count;
            timer->due_ns =
                period_ns > 0 ? timer->due_ns + count * period_ns : NEVER;
            description_notify(&timer->base);
        }
        next_ns = sim_min(next_ns, timer->due_ns);
    }
    return next_ns;
}

/* --- calls ---------------------------------------------------------------- */

SYSCALL(eventfd2, unsigned count, int flags)
{
    struct counter *counter = new_counter(&eventfd_type, flags);
    counter->count = count;
    counter->is_semaphore = (flags & EFD_SEMAPHORE) != 0;
    return descriptors_add(&counter->base, flags);
}

SYSCALL(eventfd, unsigned count)
{
    return call_eventfd2(count, 0);
}

SYSCALL(timerfd_create, int clock, int flags)
{
    struct counter *timer = new_counter(&timerfd_type, flags);
    timer->is_of_day = clock_is_of_day(clock);
    timer->due_ns = NEVER;
    timer->next = timers;
    timers = timer;
    return descriptors_add(&timer->base, flags);
}

/* A timer that is never set stands in for the signals that never come. */
SYSCALL(signalfd4, int descriptor, const void *mask, size_t mask_size,
        int flags)
{
    (void)mask;
    (void)mask_size;
    return descriptor >= 0 ? descriptor
                           : call_timerfd_create(CLOCK_REALTIME, flags);
}

/* No other process changes a file, and the program's own are not reported. */
SYSCALL(inotify_init1, int flags)
{
    return call_timerfd_create(CLOCK_REALTIME, flags);
}

SYSCALL_0(inotify_init)
{
    return call_inotify_init1(0);
}

/* `setting` may be NULL here, because timerfd_settime() allows that. */
SYSCALL(timerfd_gettime, int descriptor, struct itimerspec *setting)
{
    const struct description *base = descriptors_get(descriptor);
    if (base == NULL || base->type != &timerfd_type) {
        return base == NULL ? -EBADF : -EINVAL;
    }
    const struct counter *timer = (const struct counter *)base;
    counters_run();
    assert(timer->due_ns > machine.now_ns);
    if (setting != NULL) {
        *setting = (struct itimerspec){
            clock_span_of(timer->period_ns),
            clock_span_of(
                timer->due_ns != NEVER ? timer->due_ns - machine.now_ns : 0)};
    }
    return 0;
}

SYSCALL(timerfd_settime, int descriptor, int flags,
        const struct itimerspec *setting, struct itimerspec *old_setting)
{
    if (setting == NULL) {
        return -EFAULT;
    }
    const struct itimerspec wanted = *setting; /* Both may be the same. */
    if (clock_is_invalid(&wanted.it_value) ||
        clock_is_invalid(&wanted.it_interval)) {
        return -EINVAL;
    }
    long error = call_timerfd_gettime(descriptor, old_setting);
    if (error != 0) {
        return error;
    }
    struct counter *timer = (struct counter *)descriptors_get(descriptor);
    uint64_t period_ns = clock_ns_of(&wanted.it_interval);
    timer->count = 0;
    timer->period_ns = period_ns != NEVER ? period_ns : 0;
    if (clock_ns_of(&wanted.it_value) == 0) {
        timer->due_ns = NEVER;
    } else if ((flags & TFD_TIMER_ABSTIME) != 0) {
        timer->due_ns = clock_at_ns(&wanted.it_value, timer->is_of_day);
    } else {
        timer->due_ns = clock_after_ns(&wanted.it_value);
    }
    counters_run();
    return 0;
}
