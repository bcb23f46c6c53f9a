/* Simulates poll(2), select(2) and epoll(7) for the program under test. */
#include <assert.h>
#include <fcntl.h>
#include <limits.h>
#include <poll.h>
#include <stdckdint.h>
#include <stdint.h>
#include <stdlib.h>
#include <sys/epoll.h>
#include <sys/select.h>
#include <sys/time.h>

#include "sim/base/memory.h"
#include "tools/nodes/native/linux/buffers.h"
#include "tools/nodes/native/linux/clock.h"
#include "tools/nodes/native/linux/descriptors.h"
#include "tools/nodes/native/linux/process.h"
#include "tools/nodes/native/linux/threads.h"

#define ALWAYS_REPORTED (POLLERR | POLLHUP) /* even if not asked for */
#define US_PER_S 1000000

struct interest { /* a descriptor that an epoll instance watches */
    struct description *description; /* the open file behind it */
    int descriptor;
    struct epoll_event event;
    uint64_t edges_reported; /* its event count at the last report (EPOLLET) */
    bool is_spent;           /* EPOLLONESHOT has fired */
};

struct epoll { /* an epoll instance, which is itself an open file */
    struct description base;
    struct interest *interests;
    size_t count, capacity; /* of `interests` */
    size_t first;   /* The next scan starts at this interest, for fairness. */
    bool is_nested; /* another epoll has watched it */
    struct epoll *next;
};

static struct epoll *epolls; /* list of the open instances */

static unsigned events_for(const struct description *description,
                           unsigned wanted)
{
    unsigned events = description_events(description);
    events |= ((events & POLLIN) != 0 ? POLLRDNORM : 0u) |
              ((events & POLLOUT) != 0 ? POLLWRNORM : 0u);
    return events & (wanted | ALWAYS_REPORTED);
}

/* Calls `look` until it counts a ready descriptor or the deadline passes. */
static long poll_until(long (*look)(const void *query), const void *query,
                       uint64_t until_ns)
{
    long count = look(query);
    for (bool has_time = true; count == 0 && has_time; count = look(query)) {
        has_time = threads_wait(WAITS_FOR_EVENT, until_ns);
    }
    if (count > 0) {
        threads_poll();
    }
    return count != 0 ? count : threads_signalled_or(0, false);
}

/* --- poll and select ------------------------------------------------------ */

struct poll_query { /* the arguments of poll() */
    struct pollfd *list;
    size_t count;
};

static long scan_pollfds(const void *argument)
{
    const struct poll_query *query = argument;
    struct pollfd *list = query->list;
    long count = 0;
    for (size_t i = 0; i < query->count; i++) {
        const struct description *description = descriptors_get(list[i].fd);
        list[i].revents =
            (short)(description != NULL
                        ? events_for(description, (uint16_t)list[i].events)
                    : list[i].fd >= 0 ? POLLNVAL
                                      : 0);
        count += list[i].revents != 0 ? 1 : 0;
    }
    return count;
}

static long wait_for_pollfds(const struct poll_query *query, uint64_t until_ns)
{
    if (query->count > INT_MAX) {
        return -EINVAL;
    }
    return buffer_is_valid(query->list, query->count * sizeof *query->list)
               ? poll_until(scan_pollfds, query, until_ns)
               : -EFAULT;
}

SYSCALL(poll, struct pollfd *list, unsigned count, int timeout_ms)
{
    return wait_for_pollfds(&(struct poll_query){list, count},
                            clock_after_ms(timeout_ms));
}

SYSCALL(ppoll, struct pollfd *list, unsigned count,
        const struct timespec *timeout)
{
    return clock_is_invalid(timeout)
               ? -EINVAL
               : wait_for_pollfds(&(struct poll_query){list, count},
                                  clock_after_ns(timeout));
}

struct select_query { /* the arguments of select() */
    size_t n_bits;    /* the highest descriptor plus 1 */
    /* These are for reading, writing and exceptions. Each may be NULL. */
    uint64_t *sets[3];
};

static bool has_bit(const uint64_t *set, size_t bit)
{
    return set != NULL && (set[bit / 64] >> bit % 64 & 1) != 0;
}

/* Counts what is ready in the sets, and leaves only that if it `updates`. */
static long scan_fd_sets(const struct select_query *query, bool updates)
{
    static const unsigned counted[] = {POLLIN | POLLHUP | POLLERR,
                                       POLLOUT | POLLERR, POLLPRI};
    long count = 0;
    for (size_t kind = 0; kind < 3; kind++) {
        uint64_t *set = query->sets[kind];
        for (size_t i = 0; i < query->n_bits; i++) {
            const struct description *description = descriptors_get((int)i);
            if (!has_bit(set, i)) {
                continue;
            }
            if (description == NULL) {
                return -EBADF;
            }
            if ((description_events(description) & counted[kind]) != 0) {
                count++;
            } else if (updates) {
                set[i / 64] &= ~(UINT64_C(1) << i % 64);
            }
        }
    }
    return count;
}

static long count_ready_in_sets(const void *query)
{
    return scan_fd_sets(query, false);
}

SYSCALL(pselect6, int n_bits, void *reads, void *writes, void *exceptions,
        struct timespec *timeout)
{
    if (n_bits < 0 || clock_is_invalid(timeout)) {
        return -EINVAL;
    }
    const struct select_query query = {
        sim_min((size_t)n_bits, PROCESS_MAX_DESCRIPTORS),
        {reads, writes, exceptions}};
    uint64_t until_ns = clock_after_ns(timeout);
    long count = poll_until(count_ready_in_sets, &query, until_ns);
    if (timeout != NULL && until_ns != NEVER) {
        *timeout = clock_span_of(until_ns - sim_min(until_ns, machine.now_ns));
    }
    return count < 0 ? count : scan_fd_sets(&query, true);
}

SYSCALL(select, int n_bits, void *reads, void *writes, void *exceptions,
        struct timeval *timeout)
{
    struct timespec span = {0, 0};
    if (timeout == NULL) {
        return call_pselect6(n_bits, reads, writes, exceptions, NULL);
    }
    /* Some programs wait for ever with the largest number of seconds. */
    if (ckd_add(&span.tv_sec, timeout->tv_sec, timeout->tv_usec / US_PER_S)) {
        span.tv_sec = timeout->tv_sec;
    }
    span.tv_nsec = timeout->tv_usec % US_PER_S * (long)NS_PER_US;
    long count = call_pselect6(n_bits, reads, writes, exceptions, &span);
    TIMESPEC_TO_TIMEVAL(timeout, &span);
    return count;
}

/* --- epoll ---------------------------------------------------------------- */

static unsigned ready_events(const struct interest *interest)
{
    return interest->is_spent ||
                   ((interest->event.events & EPOLLET) != 0 &&
                    interest->edges_reported == interest->description->edges)
               ? 0
               : events_for(interest->description, interest->event.events);
}

static unsigned events_of_epoll(const struct description *base)
{
    const struct epoll *epoll = (const struct epoll *)base;
    for (size_t i = 0; i < epoll->count; i++) {
        if (ready_events(&epoll->interests[i]) != 0) {
            return POLLIN;
        }
    }
    return 0;
}

static void close_epoll(struct description *base)
{
    struct epoll **link = &epolls;
    assert(*link != NULL);
    while (&(*link)->base != base) {
        link = &(*link)->next;
    }
    free((*link)->interests);
    *link = (*link)->next;
}

static const struct description_type epoll_type = {.events = events_of_epoll,
                                                   .close = close_epoll};

void polling_forget(const struct description *description)
{
    for (struct epoll *epoll = epolls; epoll != NULL; epoll = epoll->next) {
        for (size_t i = epoll->count; i-- > 0;) {
            if (epoll->interests[i].description == description) {
                epoll->interests[i] = epoll->interests[--epoll->count];
            }
        }
    }
}

/* Returns whether an epoll has the description, or has an epoll that does. */
/* NOLINTNEXTLINE(misc-no-recursion): epoll_ctl() allows no loop. */
static bool watches(const struct description *outer,
                    const struct description *description)
{
    const struct epoll *epoll = (const struct epoll *)outer;
    for (size_t i = 0; outer->type == &epoll_type && i < epoll->count; i++) {
        const struct description *own = epoll->interests[i].description;
        if (own == description || watches(own, description)) {
            return true;
        }
    }
    return false;
}

void polling_pass_on_edge(const struct description *description)
{
    for (struct epoll *epoll = epolls; epoll != NULL; epoll = epoll->next) {
        if (epoll->is_nested && watches(&epoll->base, description)) {
            epoll->base.edges++;
        }
    }
}

SYSCALL(epoll_create1, int flags)
{
    if ((flags & ~EPOLL_CLOEXEC) != 0) {
        return -EINVAL;
    }
    struct epoll *epoll = (struct epoll *)description_new(
        &epoll_type, sizeof(struct epoll), O_RDWR);
    epoll->next = epolls;
    epolls = epoll;
    return descriptors_add(&epoll->base, flags);
}

SYSCALL(epoll_create, int size)
{
    return size <= 0 ? -EINVAL : call_epoll_create1(0);
}

SYSCALL(epoll_ctl, int descriptor, int operation, int watched,
        const struct epoll_event *event)
{
    struct description *base = descriptors_get(descriptor);
    struct description *target = descriptors_get(watched);
    struct epoll *epoll = (struct epoll *)base;
    if (operation != EPOLL_CTL_DEL && event == NULL) {
        return -EFAULT;
    }
    if (base == NULL || target == NULL) {
        return -EBADF;
    }
    if (base->type != &epoll_type || base == target ||
        target->type->events == NULL) {
        return target->type->events == NULL ? -EPERM : -EINVAL;
    }
    if (operation < EPOLL_CTL_ADD || operation > EPOLL_CTL_MOD ||
        (operation == EPOLL_CTL_MOD && (event->events & EPOLLEXCLUSIVE) != 0)) {
        return -EINVAL;
    }
    size_t i = 0;
    while (i < epoll->count && (epoll->interests[i].description != target ||
                                epoll->interests[i].descriptor != watched)) {
        i++;
    }
    if ((i == epoll->count) != (operation == EPOLL_CTL_ADD)) {
        return i == epoll->count ? -ENOENT : -EEXIST;
    }
    if (operation == EPOLL_CTL_DEL) {
        epoll->interests[i] = epoll->interests[--epoll->count];
        return 0;
    }
    if (operation == EPOLL_CTL_MOD &&
        (epoll->interests[i].event.events & EPOLLEXCLUSIVE) != 0) {
        return -EINVAL;
    }
    if (watches(target, base)) {
        return -ELOOP;
    }
    if (target->type == &epoll_type) {
        ((struct epoll *)target)->is_nested = true;
    }
    epoll->count += i == epoll->count ? 1 : 0;
    epoll->interests = sim_grow(epoll->interests, &epoll->capacity,
                                epoll->count, sizeof *epoll->interests);
    epoll->interests[i] =
        (struct interest){.description = target,
                          .descriptor = watched,
                          .event = *event,
                          .edges_reported = target->edges - 1};
    description_notify(base);
    return 0;
}

struct epoll_query { /* the arguments of epoll_wait() */
    struct epoll *epoll;
    struct epoll_event *events;
    int most; /* room in `events` */
};

static long scan_epoll(const void *argument)
{
    const struct epoll_query *query = argument;
    struct epoll *epoll = query->epoll;
    size_t first = epoll->first;
    long count = 0;
    for (size_t i = 0; i < epoll->count && count < query->most; i++) {
        struct interest *interest =
            &epoll->interests[(first + i) % epoll->count];
        unsigned events = ready_events(interest);
        if (events != 0) {
            query->events[count++] =
                (struct epoll_event){events, interest->event.data};
            interest->edges_reported = interest->description->edges;
            interest->is_spent = (interest->event.events & EPOLLONESHOT) != 0;
            epoll->first = first + i + 1;
        }
    }
    return count;
}

static long wait_for_epoll(int descriptor, struct epoll_event *events, int most,
                           uint64_t until_ns)
{
    struct description *base = descriptors_get(descriptor);
    if (base == NULL || base->type != &epoll_type || most <= 0) {
        return base == NULL ? -EBADF : -EINVAL;
    }
    base->n_references++;
    long count = poll_until(
        scan_epoll, &(struct epoll_query){(struct epoll *)base, events, most},
        until_ns);
    description_release(base);
    return count;
}

SYSCALL(epoll_wait, int descriptor, struct epoll_event *events, int most,
        int timeout_ms)
{
    return wait_for_epoll(descriptor, events, most, clock_after_ms(timeout_ms));
}
SYSCALL_ALIAS(epoll_pwait, epoll_wait);

SYSCALL(epoll_pwait2, int descriptor, struct epoll_event *events, int most,
        const struct timespec *timeout)
{
    return clock_is_invalid(timeout) ? -EINVAL
                                     : wait_for_epoll(descriptor, events, most,
                                                      clock_after_ns(timeout));
}
