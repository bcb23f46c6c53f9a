/* Finds a short segment of a long history that is not linearizable, whatever
 * came before it. Nearly all failures are of that kind. Each segment is checked
 * as a key (register) of its own, so that its cost does not depend on the
 * length of the history. It has the operations that were open at its start, and
 * overlaps the next by half. Work counts searched states. */
#include <stdlib.h>

#include "sim/base/memory.h"
#include "sim/checks/linearizability/internal.h"

/* A segment has this many operations of its own, or twice as many as were open
 * at its start if those are more. */
#define MIN_OPERATIONS 256u

struct segment {
    const struct history_operation **operations; /* sorted by invocation */
    uint32_t n_operations;
    uint64_t start, end; /* its limits, in the history's order of events */
};

static bool segment_fails(const struct sim_history *history,
                          const struct linear_key *key,
                          const struct segment *segment, uint64_t *work_left)
{
    struct linear_key *part = linear__key_new(
        segment->operations, segment->n_operations, key->starts.states,
        (struct linear_cut){.at = LINEAR_NEVER}, history->contents);
    struct linear_window window = linear__window_new(part, *work_left);
    window.start = segment->start;
    window.end = segment->end;
    bool result = linear__all_within_fail(&window);
    *work_left = window.work_left;
    linear__window_free(&window);
    linear__key_free(part);
    return result;
}

/* Moves the segment to `start`, and keeps those of its first `n` operations
 * that are open then. */
static void advance_segment(struct segment *segment, uint32_t n, uint64_t start)
{
    segment->start = start;
    segment->n_operations = 0;
    for (uint32_t i = 0; i < n; i++) {
        const struct history_operation *each = segment->operations[i];
        if (each->told.outcome != SIM_HISTORY_RETURNED ||
            each->told.returned > start) {
            segment->operations[segment->n_operations++] = each;
        }
    }
}

bool linear__find_segment(const struct sim_history *history,
                          struct linear_window *window, uint64_t max_work,
                          uint64_t *work)
{
    const struct linear_key *key = window->key;
    struct segment segment = {
        .operations =
            sim_calloc(key->n_ops, sizeof(struct history_operation *)),
    };
    const uint64_t all_work = max_work != 0 ? max_work : UINT64_MAX;
    uint64_t work_left = all_work;
    bool found = false;
    for (uint32_t first = 0; work_left > 0;) {
        uint32_t n_open = segment.n_operations;
        uint32_t half =
            n_open > MIN_OPERATIONS / 2 ? n_open : MIN_OPERATIONS / 2;
        bool is_last = (key->n_ops - first) / 2 <= half;
        uint32_t behind = is_last ? key->n_ops : first + 2 * half;
        for (uint32_t i = first; i < behind; i++) {
            segment.operations[segment.n_operations++] =
                history__get(history, key->ops[i].id);
        }
        segment.end = is_last ? window->end : key->ops[behind].invoked;
        found = segment_fails(history, key, &segment, &work_left);
        if (found || is_last) {
            break;
        }
        first += half;
        advance_segment(&segment, n_open + half, key->ops[first].invoked);
    }
    if (found) {
        window->start = segment.start;
        window->end = segment.end;
    }
    *work += all_work - work_left;
    free(segment.operations);
    return found;
}
