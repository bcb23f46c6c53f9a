#include "tools/nodes/native/debug/tracing.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "sim/base/memory.h"
#include "sim/base/text.h"
#include "tools/nodes/native/common/input.h"
#include "tools/nodes/native/common/output.h"
#include "tools/nodes/native/common/settings.h"
#include "tools/nodes/native/debug/console.h"
#include "tools/nodes/native/linux/pipe.h"

/* A step reports only this number of calls, because each has to be unwound. */
#define MAX_CALLS 64u

static struct {
    struct traced_item {
        const char *what;
        uint64_t value;
        char *path;
        struct call_stack stack;
    } *items; /* The step's calls and changes of the state, in order. */
    size_t n_items, capacity, n_calls;
    bool is_on;
} tracing;

void tracing_take_input(const cJSON *input)
{
    tracing.is_on = input_member(input, "watch") != NULL;
    if (input_member(input, "prints") != NULL) {
        console_send_prints();
    }
}

void tracing_note_io(const char *what, uint32_t to, const char *path)
{
    if (tracing.is_on && settings.state && tracing.n_calls < MAX_CALLS) {
        tracing.n_calls++;
        SIM_PUSH(tracing.items, tracing.n_items, tracing.capacity,
                 (struct traced_item){what, to, sim_strdup(path),
                                      stacks_of(current)});
    }
}

void tracing_note_change(const char *what, uint64_t value,
                         const struct call_stack *stack)
{
    SIM_PUSH(tracing.items, tracing.n_items, tracing.capacity,
             (struct traced_item){what, value, sim_strdup(""), *stack});
}

static void put_item(struct sim_json_writer *output, const char *what,
                     uint64_t value, const char *text,
                     const struct locations *locations)
{
    sim_json_open_object(output, NULL);
    sim_json_put_text(output, "what", what);
    sim_json_put_number(output, "value", value);
    pipe_put_text(output, "text", text);
    sim_json_open_list(output, "stack");
    for (size_t i = 0; locations != NULL && i < locations->count; i++) {
        sim_json_open_object(output, NULL);
        sim_json_put_text(output, "file", locations->items[i].file);
        sim_json_put_number(output, "line", locations->items[i].line);
        pipe_put_text(output, "function", locations->items[i].function);
        if (locations->items[i].build != NULL) {
            sim_json_put_text(output, "build", locations->items[i].build);
        }
        sim_json_close_object(output);
    }
    sim_json_close_list(output);
    sim_json_close_object(output);
}

/* --- threads -------------------------------------------------------------- */

static bool waits_for_lock(const struct thread *thread,
                           const struct call_stack *stack)
{
    /* The first two are C's, the next Rust's, and the last parking_lot's. */
    static const char *const names[] = {"pthread_mutex_lock", "pthread_rwlock_",
                                        "_contended", "lock_slow"};
    bool is_lock = false;
    for (size_t i = 0;
         thread->wait == WAITS_FOR_FUTEX && i < sizeof names / sizeof *names;
         i++) {
        is_lock = is_lock || stacks_is_in(stack, names[i]);
    }
    return is_lock;
}

static const char *action_of(const struct thread *thread,
                             const struct call_stack *stack)
{
    switch (thread->wait) {
    case SLEEPS:
    case IDLES:
        return "sleeps";
    case WAITS_FOR_EVENT:
    case WAITS_FOR_SIGNAL:
        return "waits for an event";
    case WAITS_FOR_FUTEX:
        return waits_for_lock(thread, stack) ? "waits for a lock"
                                             : "waits for another thread";
    case WAITS_FOR_DISK:
        return "waits for the disk";
    case SPINS:
        return "polls";
    case RUNS:
    case IS_PAUSED:
    case HAS_ENDED:
        break;
    }
    return "";
}

static void put_holder(struct sim_json_writer *output,
                       const struct thread *waiter)
{
    const struct thread *thread = threads_find(waiter->futex[OWNER_OF_MUTEX]);
    if (thread != NULL) {
        struct call_stack stack = stacks_of(thread);
        struct locations locations = stacks_locate(&stack);
        bool is_other = thread != waiter;
        put_item(output, "holds", false,
                 is_other ? action_of(thread, &stack) : "is that same thread",
                 is_other ? &locations : NULL);
    }
}

/* Of threads that leak, only this number and the last one are unwound. */
#define MAX_WAITS 128u

static void put_waits(struct sim_json_writer *output)
{
    const struct thread *thread;
    for (size_t i = 0; (thread = threads_at(i)) != NULL; i++) {
        if (i >= MAX_WAITS && threads_at(i + 1) != NULL) {
            continue;
        }
        struct call_stack stack = stacks_of(thread);
        struct locations locations = stacks_locate(&stack);
        const char *action = action_of(thread, &stack);
        if (locations.count == 0 || action[0] == '\0') {
            continue;
        }
        bool is_at_lock = waits_for_lock(thread, &stack);
        put_item(output, "wait", is_at_lock, action, &locations);
        if (is_at_lock && stacks_is_in(&stack, "pthread_mutex_lock")) {
            put_holder(output, thread);
        }
    }
}

void tracing_report(struct sim_json_writer *output)
{
    if (!tracing.is_on) {
        return;
    }
    sim_json_open_list(output, "watched");
    for (size_t i = 0; i < tracing.n_items; i++) {
        const struct traced_item *item = &tracing.items[i];
        struct locations locations = stacks_locate(&item->stack);
        put_item(output, item->what, item->value, item->path, &locations);
        free(item->path);
    }
    tracing.n_items = tracing.n_calls = 0;
    if (console_panic_stack()->count > 0) {
        struct locations locations = stacks_locate(console_panic_stack());
        put_item(output, "panic", false, console_panic("panics"), &locations);
    }
    if (!machine.is_go) { /* Its threads do not tell where goroutines wait. */
        put_waits(output);
    }
    sim_json_close_list(output);
}

/* --- the end -------------------------------------------------------------- */

struct locations tracing_end_locations(bool is_by_panic)
{
    if (machine.is_go) {
        return stacks_read_go(sim_format("%s", console_traceback()));
    }
    struct call_stack stack = is_by_panic && console_panic_stack()->count > 0
                                  ? *console_panic_stack()
                                  : stacks_of(current);
    return stacks_locate(&stack);
}

void tracing_end(const char *action, bool is_by_panic)
{
    if (!tracing.is_on) {
        return;
    }
    struct locations locations = tracing_end_locations(is_by_panic);
    struct sim_json_writer *output = output_reset();
    pipe_put_text(output, "crashed", action);
    sim_json_open_list(output, "watched");
    put_item(output, "raise", true, action, &locations);
    sim_json_close_list(output);
    output_send();
    _exit(1);
}
