/* Shrinks the history of a key that is not linearizable to a window: a small
 * set of operations that has no valid order ("fails"). A certain operation must
 * take effect; the others may. `returned` lists indexes of operations that
 * returned, by invocation. Work counts searched states. */
#include <stdlib.h>

#include "sim/base/memory.h"
#include "sim/base/numbers.h"
#include "sim/checks/linearizability/internal.h"

/* Skipping this many operations costs as much as one state of a search. */
#define SKIPS_PER_STATE 32u

struct linear_window linear__window_new(const struct linear_key *key,
                                        uint64_t max_work)
{
    return (struct linear_window){
        .key = key,
        .max_work = max_work - max_work / 2,
        .work_left = max_work != 0 ? max_work : UINT64_MAX,
        .end = LINEAR_NEVER - 1,
        .certain = sim_calloc(key->n_ops, sizeof(bool)),
    };
}

struct linear_window
linear__window_of(const struct linear_key *key,
                  const struct sim_linearizability *verdict, uint64_t max_work)
{
    struct linear_window window = linear__window_new(key, max_work);
    size_t n = 0;
    window.end = 0;
    for (uint32_t i = 0; i < key->n_ops && n < verdict->n_window; i++) {
        const struct linear_op *op = &key->ops[i];
        if (op->id != verdict->window[n]) {
            continue;
        }
        if (n++ == 0 && !verdict->from_start && !verdict->from_cut) {
            window.start = op->invoked;
        }
        window.certain[i] = true;
        window.end = op->returned > window.end ? op->returned : window.end;
    }
    return window;
}

void linear__window_free(struct linear_window *window)
{
    free(window->certain);
}

/* Returns the operations of the window as a problem of their own. */
static struct linear_problem *problem_of(const struct linear_window *window)
{
    const struct linear_key *key = window->key;
    struct linear_op *ops = sim_calloc(key->n_ops, sizeof(*ops));
    uint32_t n = 0;
    for (uint32_t i = 0; i < key->n_ops && key->ops[i].invoked < window->end;
         i++) {
        struct linear_op op = key->ops[i];
        op.certain = window->certain[i];
        if (op.returned < window->start || (!op.certain && !op.changes)) {
            continue;
        }
        if (op.returned > window->end) {
            op.returned = LINEAR_NEVER;
        }
        if (window->is_available != NULL && op.need == LINEAR_NEED_EQUAL &&
            window->is_available[op.needed]) {
            op.given = op.changes ? op.given : op.needed;
            op.changes = true;
            op.need = LINEAR_NEED_NOTHING;
        }
        ops[n++] = op;
    }
    const struct linear_appends *appends = key->appends;
    uint32_t first = window->start == 0 ? key->starts.values[0] : LINEAR_NONE;
    if (appends != NULL && !linear__place_appends(appends, ops, n, first)) {
        appends = NULL;
    }
    return linear__problem_new(ops, n, key->n_values, appends, LINEAR_NEVER);
}

bool linear__window_fails(struct linear_window *window)
{
    const struct linear_key *key = window->key;
    if (window->work_left == 0) {
        window->undecided = true;
        return false;
    }
    struct linear_problem *problem = problem_of(window);
    struct linear_answer answer = linear__search(
        problem, window->start == 0 ? &key->starts : NULL, window->max_work);
    uint64_t work = answer.work + problem->n_ops +
                    ((uint64_t)key->n_ops + key->n_values) / SKIPS_PER_STATE;
    window->work_left -= work < window->work_left ? work : window->work_left;
    linear__problem_free(problem);
    if (answer.verdict == SIM_LINEARIZABILITY_UNDECIDED) {
        window->undecided = true;
    }
    return answer.verdict == SIM_NOT_LINEARIZABLE;
}

bool linear__all_within_fail(struct linear_window *window)
{
    for (uint32_t i = 0; i < window->key->n_ops; i++) {
        const struct linear_op *op = &window->key->ops[i];
        window->certain[i] =
            op->invoked >= window->start && op->returned <= window->end;
    }
    return linear__window_fails(window);
}

static void set_certain(struct linear_window *window, const uint32_t *returned,
                        uint32_t n, bool certain)
{
    for (uint32_t i = 0; i < n; i++) {
        window->certain[returned[i]] = certain;
    }
}

/* Moves the start of the window to the last operation with which it still
 * fails. Returns the position of that operation. */
static uint32_t find_start(struct linear_window *window,
                           const uint32_t *returned, uint32_t n)
{
    const struct linear_op *ops = window->key->ops;
    /* No window can start with an operation that may have seen forgotten
     * changes. */
    uint32_t n_met = 0;
    while (n_met < n &&
           ops[returned[n_met]].invoked <= window->key->first_alone) {
        n_met++;
    }
    /* Start `n_met` is the key's, a higher start s is the invocation of
     * operation s - 1. Start `low` fails, start `high` does not. Most windows
     * are short, and short ones are quickly searched: these come first. */
    uint32_t low = n_met;
    uint32_t high = n + 1;
    while (high - low > 1) {
        uint32_t middle = low + (high - low) / 2;
        uint32_t length = n + 2 - high;
        middle = high - middle > length ? high - length : middle;
        set_certain(window, returned, middle - 1, false);
        set_certain(window, returned + middle - 1, n - (middle - 1), true);
        window->start = ops[returned[middle - 1]].invoked;
        if (linear__window_fails(window)) {
            low = middle;
        } else {
            high = middle;
        }
    }
    window->start = low == n_met ? 0 : ops[returned[low - 1]].invoked;
    return low == n_met ? 0 : low - 1;
}

/* Returns whether the window fails if the first `n` operations are certain as
 * well. `last` may be among them, and stays certain. */
static bool fails_with(struct linear_window *window, const uint32_t *returned,
                       uint32_t n, uint32_t last)
{
    set_certain(window, returned, n, true);
    bool fails = linear__window_fails(window);
    set_certain(window, returned, n, false);
    window->certain[last] = true;
    return fails;
}

/* Leaves certain only the operation that ends the window, and those of `n` that
 * the failure needs. Each round finds the shortest prefix with which the window
 * fails: its last operation is needed, and later ones are not. Short prefixes
 * come first, because they are searched quickly. */
static void drop_unneeded(struct linear_window *window,
                          const uint32_t *returned, uint32_t n)
{
    uint32_t last = returned[0];
    for (uint32_t i = 0; i < n; i++) {
        bool ends = window->key->ops[returned[i]].returned == window->end;
        last = ends ? returned[i] : last;
    }
    set_certain(window, returned, n, false);
    window->certain[last] = true;
    while (n > 0 && !linear__window_fails(window)) {
        if (window->work_left == 0) {
            set_certain(window, returned, n, true);
            break;
        }
        /* With the first `high` it fails, with the first `low` it does not. */
        uint32_t low = 0;
        uint32_t high = n;
        while (high - low > 1) {
            uint32_t half = (high - low) / 2;
            uint32_t middle = low + (half < low + 1 ? half : low + 1);
            if (fails_with(window, returned, middle, last)) {
                high = middle;
            } else {
                low = middle;
            }
        }
        n = high - 1;
        window->certain[returned[n]] = true;
    }
}

/* Fills `returned` with the operations that returned by `end`; counts them. */
static uint32_t find_returned(const struct linear_key *key, uint64_t end,
                              uint32_t *returned)
{
    uint32_t n = 0;
    for (uint32_t i = 0; i < key->n_ops; i++) {
        if (key->ops[i].returned <= end) {
            returned[n++] = i;
        }
    }
    return n;
}

void linear__find_end(struct linear_window *window)
{
    const struct linear_key *key = window->key;
    uint64_t *ends = sim_calloc(key->n_ops, sizeof(*ends));
    uint32_t n = 0;
    for (uint32_t i = 0; i < key->n_ops; i++) {
        const struct linear_op *op = &key->ops[i];
        if (op->invoked >= window->start && op->returned <= window->end) {
            ends[n++] = op->returned;
        }
    }
    qsort(ends, n, sizeof(*ends), sim_compare_numbers);
    /* With the first `high` returns there is no order, with the first `low`
     * there is one. */
    uint32_t low = 0;
    uint32_t high = n;
    while (high - low > 1) {
        uint32_t middle = low + (high - low) / 2;
        window->end = ends[middle - 1];
        if (linear__all_within_fail(window)) {
            high = middle;
        } else {
            low = middle;
        }
    }
    window->end = ends[high - 1];
    free(ends);
}

/* Notes the value of state `i` as a possible initial value of the key. */
static void note_initial_value(struct sim_linearizability *verdict,
                               const struct linear_states *states, size_t i)
{
    const struct linear_state *state = &states->states[i];
    if (state->unseen) {
        verdict->first_unseen = true;
        return;
    }
    for (size_t j = 0; j < i; j++) {
        const struct linear_state *other = &states->states[j];
        if (!other->unseen && other->value == state->value) {
            return;
        }
    }
    if (verdict->n_first < SIM_LINEARIZABILITY_FIRST) {
        verdict->first[verdict->n_first] = state->value;
    }
    verdict->n_first++;
}

void linear__narrow(const struct linear_key *key, uint64_t end,
                    uint64_t max_work, struct sim_linearizability *verdict)
{
    struct linear_window window = linear__window_new(key, max_work);
    window.end = end;
    uint32_t *returned = sim_calloc(key->n_ops, sizeof(*returned));
    uint32_t n = find_returned(key, end, returned);
    uint64_t work = window.work_left;
    uint32_t first = find_start(&window, returned, n);
    window.work_left = work;
    set_certain(&window, returned, first, false);
    drop_unneeded(&window, returned + first, n - first);
    if (window.start != 0) {
        window.certain[returned[first]] = true; /* It marks the start. */
    }

    verdict->from_start = window.start == 0 && key->first_cut == 0;
    verdict->from_cut = window.start == 0 && key->first_cut > 0;
    for (size_t i = 0; verdict->from_cut && i < key->starts.states->n; i++) {
        note_initial_value(verdict, key->starts.states, i);
    }
    verdict->window = sim_calloc(n, sizeof(*verdict->window));
    for (uint32_t i = 0; i < n; i++) {
        if (window.certain[returned[i]]) {
            verdict->window[verdict->n_window++] = key->ops[returned[i]].id;
        }
    }
    verdict->smallest =
        verdict->n_window == 1 || (verdict->smallest && !window.undecided);
    free(returned);
    linear__window_free(&window);
}
