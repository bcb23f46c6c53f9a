#include "tools/nodes/native/linux/kernel.h"

#include <assert.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/hex.h"
#include "sim/base/text.h"
#include "tools/nodes/native/linux/descriptors.h"
#include "tools/nodes/native/linux/foresight.h"
#include "tools/nodes/native/linux/pipe.h"
#include "tools/nodes/native/linux/process.h"
#include "tools/nodes/native/linux/threads.h"

/* raftsim reads numbers of at most 18 digits. No size or offset that it accepts
 * is nearly as large, so a larger one can be cut to this. */
#define MAX_NUMBER 999999999999999999L

/* raftsim serves at most 200,000 calls in a step. Shortly before that, the
 * machine slows down to CALLS_PER_TICK, until it has been quiet for a while. */
#define BUSY_CALLS 190000u
#define CALLS_PER_TICK 500u
#define QUIET_TICKS 3u

/* The calls that wait to be sent have at most about this many bytes. */
#define MAX_POSTED_BYTES ((size_t)64 << 10)

/* A ticket stands for a thread that waits for the disk. */
struct ticket {
    long number, result;
    bool is_done;
    struct ticket *next;
};

static struct {
    struct sim_json_writer call;
    char *rest; /* The unread part of the last reply begins here. */
    struct ticket *tickets;
    uint32_t n_calls;       /* Calls that count towards BUSY_CALLS. */
    uint64_t busy_until_ns; /* Until then, a step does not reset that count. */
} kernel;

/* --- replies -------------------------------------------------------------- */

/* A reply is [RESULT,[DESCRIPTOR,EVENTS,...],VALUE,...], without spaces. */
static void skip(char expected)
{
    assert(*kernel.rest == expected);
    kernel.rest++;
}

static long take_int(void)
{
    const char *first = kernel.rest;
    long number = strtol(first, &kernel.rest, 10);
    assert(kernel.rest > first);
    return number;
}

long kernel_next_int(void)
{
    skip(',');
    return take_int();
}

const char *kernel_next_data(size_t *size)
{
    char *data = kernel.rest;
    skip(',');
    skip('"');
    *size = sim_hex_read(kernel.rest, (uint8_t *)data);
    kernel.rest += 2 * *size;
    skip('"');
    data[*size] = '\0';
    return data;
}

void kernel_take_events(int number, unsigned events)
{
    foresight_forget(number);
    descriptors_take_events(number, events);
}

/* Reads a reply up to its values. */
static long take_reply(void)
{
    kernel.rest = pipe_receive();
    skip('[');
    long result = take_int();
    skip(',');
    skip('[');
    for (bool is_first = true; *kernel.rest != ']'; is_first = false) {
        long descriptor = is_first ? take_int() : kernel_next_int();
        kernel_take_events((int)descriptor, (unsigned)kernel_next_int());
    }
    skip(']');
    return result;
}

/* --- the disk ------------------------------------------------------------- */

long kernel_wait_for_disk(long ticket)
{
    struct ticket own = {.number = ticket, .next = kernel.tickets};
    kernel.tickets = &own;
    while (!own.is_done) {
        threads_wait(WAITS_FOR_DISK, NEVER);
    }
    struct ticket **link = &kernel.tickets;
    while (*link != &own) {
        assert(*link != NULL);
        link = &(*link)->next;
    }
    *link = own.next;
    return own.result;
}

void kernel_take_result(long ticket, long result)
{
    for (struct ticket *at = kernel.tickets; at != NULL; at = at->next) {
        if (at->number == ticket) {
            at->result = result;
            at->is_done = true;
        }
    }
    threads_wake(WAITS_FOR_DISK);
}

/* --- calls ---------------------------------------------------------------- */

void kernel_begin_step(void)
{
    kernel.n_calls = machine.now_ns < kernel.busy_until_ns ? kernel.n_calls : 0;
}

void kernel_pace_thread(void)
{
    if (kernel.n_calls < BUSY_CALLS) {
        return;
    }
    if (kernel.busy_until_ns == 0) {
        process_warn(sim_format("a thread has made %u system calls without "
                                "blocking, and is slowed down",
                                BUSY_CALLS));
    }
    kernel.busy_until_ns = machine.now_ns + QUIET_TICKS * threads_tick_ns();
    threads_wait(IS_PAUSED, machine.now_ns + threads_tick_ns());
    kernel.n_calls = BUSY_CALLS - CALLS_PER_TICK;
}

static void put_signed(struct sim_json_writer *line, long number)
{
    if (number >= 0) {
        sim_json_put_number(line, NULL, sim_min((uint64_t)number, MAX_NUMBER));
        return;
    }
    struct sim_phrase digits =
        sim_phrase("%ld", number < -MAX_NUMBER ? -MAX_NUMBER : number);
    sim_json_put_raw(line, NULL, digits.text, strlen(digits.text));
}

/* Writes the call to `kernel.call`. Returns its first argument if that is a
 * number, or else -1. */
static long put_call(const char *name, const char *types, va_list list)
{
    struct sim_json_writer *line = &kernel.call;
    long first = -1;
    sim_json_open_list(line, NULL);
    sim_json_put_text(line, NULL, name);
    for (const char *type = types; *type != '\0'; type++) {
        if (*type == 'i' || *type == 'n') {
            long number = *type == 'i' ? va_arg(list, int) : va_arg(list, long);
            first = type == types ? number : first;
            put_signed(line, number);
            continue;
        }
        assert(*type == 's' || *type == 'b');
        const char *data = va_arg(list, const char *);
        sim_json_put_bytes(line, NULL, (const uint8_t *)data,
                           *type == 's' ? strlen(data) : va_arg(list, size_t));
    }
    sim_json_close_list(line);
    kernel.n_calls++;
    return first;
}

long kernel_call(const char *name, const char *types, ...)
{
    va_list list;
    va_start(list, types);
    foresight_note_reply((int)put_call(name, types, list));
    va_end(list);
    pipe_send(&kernel.call);
    long result = take_reply();
    return result == -EINPROGRESS && *kernel.rest == ','
               ? kernel_wait_for_disk(kernel_next_int())
               : result;
}

void kernel_post(const char *name, const char *types, ...)
{
    va_list list;
    va_start(list, types);
    put_call(name, types, list);
    va_end(list);
    pipe_post(&kernel.call);
}

bool kernel_may_post(size_t size)
{
    return pipe_posted_size() + 2 * size <= MAX_POSTED_BYTES;
}

void kernel_flush(void)
{
    if (pipe_posted_size() > 0) {
        kernel_call("close", "i", -1);
    }
}

size_t kernel_foresee(int number)
{
    sim_json_open_list(&kernel.call, NULL);
    sim_json_put_text(&kernel.call, NULL, "foresee");
    put_signed(&kernel.call, number);
    sim_json_close_list(&kernel.call);
    pipe_send(&kernel.call);
    kernel.rest = pipe_receive();
    skip('[');
    return *kernel.rest == ']' ? 0 : (size_t)take_int();
}
