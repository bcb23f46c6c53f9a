/* Finds where threads wait at the end of a run, and which are stuck at a lock,
 * have panicked or keep catching an exception. An item is a traced event. */
#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "sim/configuration.h"
#include "tools/command/triage/diagnosis/internal.h"

/* An exception is reported once it has been caught this many times. */
#define REPEATED_CATCHES 3u

/* A group sums up items that are alike, and keeps the last of them. */
struct group {
    struct diagnosis_thread thread; /* Their count, nodes and kind. */
    const struct traced_event *item;
};

struct groups {
    struct group *items;
    size_t count, capacity;
};

/* Returns whether two events have the same kind, line and text up to a ':'. */
static bool is_alike(const struct traced_event *a, const struct traced_event *b)
{
    const char *text = a->location.text;
    return a->what == b->what &&
           diagnosis_is_same_line(&a->location, &b->location, 0) &&
           strncmp(text, b->location.text, strcspn(text, ":")) == 0;
}

static void add_to_group(struct groups *groups, const struct traced_event *item,
                         bool is_stuck)
{
    size_t i = 0;
    while (i < groups->count &&
           !(is_alike(groups->items[i].item, item) &&
             groups->items[i].thread.is_stuck == is_stuck)) {
        i++;
    }
    if (i == groups->count) {
        SIM_PUSH(groups->items, groups->count, groups->capacity,
                 (struct group){.thread.is_stuck = is_stuck});
    }
    struct diagnosis_thread *thread = &groups->items[i].thread;
    groups->items[i].item = item;
    thread->count++;
    thread->catches = item->what == TRACED_CATCH;
    thread->panics = item->what == TRACED_PANIC;
    /* A correct Raft keeps catching network errors while a node is down. */
    thread->is_suspect =
        is_stuck || thread->panics || (thread->catches && item->value != 1);
    sim_set_add(&thread->nodes, item->step.node);
}

/* Returns whether the step has this wait, with its holder at the same line. */
static bool has_wait(const struct traced_event *step,
                     const struct traced_event *wait)
{
    bool has_holder =
        wait[1].what == TRACED_LOCK_HOLDER && wait[1].location.n_frames > 0;
    for (const struct traced_event *at = step + 1; at->what != TRACED_STEP;
         at++) {
        if (is_alike(wait, at) && (!has_holder || is_alike(wait + 1, at + 1))) {
            return true;
        }
    }
    return false;
}

/* Returns whether a thread has waited at a lock in each of the node's last
 * steps, from `until_us` or earlier on. */
static bool is_stuck(const struct source_trace *trace, uint64_t until_us,
                     const struct traced_event *wait)
{
    for (const struct traced_event *at = wait; at > trace->items;) {
        at--;
        if (at->what != TRACED_STEP || at->step.node != wait->step.node) {
            continue;
        }
        if (!has_wait(at, wait)) {
            break;
        }
        if (at->step.time_us <= until_us) {
            return wait->value == 1;
        }
    }
    return false;
}

/* Groups each node's recent catches, and its last step's panics and waits. */
static struct groups find_groups(const struct sim_blame *blame,
                                 const struct source_trace *trace)
{
    struct groups groups = {.items = NULL};
    const struct traced_event *last_step[SIM_MAX_NODES + 1] = {NULL};
    const struct traced_event *at;
    for (at = trace->items; at != trace->end; at++) {
        if (at->what == TRACED_STEP) {
            last_step[at->step.node] = at;
        }
    }
    for (at = trace->items; at != trace->end; at++) {
        uint64_t from_step = blame->trace_from[at->step.node];
        if (from_step == 0 || at->step.number < from_step ||
            at->location.n_frames == 0) {
            continue;
        }
        bool is_last = at > last_step[at->step.node];
        if (at->what == TRACED_CATCH || (at->what == TRACED_PANIC && is_last)) {
            add_to_group(&groups, at, false);
        } else if (at->what == TRACED_WAIT && is_last) {
            add_to_group(&groups, at,
                         is_stuck(trace, blame->stuck_since_us, at));
        }
    }
    return groups;
}

enum rank { STUCK, SUSPECT, ORDINARY, NOT_SHOWN }; /* Order in the report. */

static enum rank rank_of(const struct diagnosis_thread *thread)
{
    if (thread->catches && thread->count < REPEATED_CATCHES) {
        return NOT_SHOWN;
    }
    if (thread->is_stuck) {
        return STUCK;
    }
    return thread->is_suspect ? SUSPECT : ORDINARY;
}

static void report_group(struct diagnosis *diagnosis, const struct group *group)
{
    const struct traced_event *item = group->item;
    struct diagnosis_memory *memory = &diagnosis->memory;
    struct diagnosis_thread thread = group->thread;
    thread.location =
        diagnosis__locate(memory, item, item->location.text, 0, 0);
    if (!thread.catches && item[1].what == TRACED_LOCK_HOLDER) {
        thread.holder =
            diagnosis__locate(memory, item + 1, item[1].location.text, 0, 0);
    }
    diagnosis->threads[diagnosis->n_threads++] = thread;
}

void diagnosis__find_threads(struct diagnosis *diagnosis,
                             const struct sim_blame *blame,
                             const struct source_trace *trace)
{
    struct groups groups = find_groups(blame, trace);
    /* Ordinary waits only distract from a statement that is to blame. */
    bool is_found =
        diagnosis->led_there && diagnosis->statement.location.text != NULL;
    diagnosis->threads = diagnosis__new(&diagnosis->memory, groups.count,
                                        sizeof *diagnosis->threads);
    for (enum rank rank = STUCK; rank <= (is_found ? SUSPECT : ORDINARY);
         rank++) {
        for (size_t i = 0; i < groups.count; i++) {
            if (rank_of(&groups.items[i].thread) == rank) {
                report_group(diagnosis, &groups.items[i]);
            }
        }
    }
    free(groups.items);
}
