/* Helps to explain a history that is not linearizable: finds the values that
 * the last operation of the failing window could have seen, by trying each
 * value that the other operations write or need (read or compare). The window
 * is a small set of one key's operations that has no valid order. A `number`
 * stands for a value within the key. */
#include <assert.h>

#include "sim/checks/linearizability/internal.h"

/* With more values than this, there is no short explanation. */
#define MAX_TRIED 64u

struct candidates {
    const struct sim_history *history;
    struct linear_key *key;
    struct linear_window window;
    uint32_t last; /* Index in `key->ops` of the one that returns last. */
    struct tried {
        uint64_t value;
        bool possible; /* The last operation could have seen `value`. */
    } tried[MAX_TRIED + 1];
    size_t n_tried;
};

/* Adds the value and returns true if it is to be tried. An unobserved value
 * that was not possible is tried again: another operation may write it. */
static bool add_candidate(struct candidates *candidates, uint64_t value,
                          uint32_t number)
{
    for (size_t i = 0; i < candidates->n_tried; i++) {
        const struct tried *tried = &candidates->tried[i];
        if (tried->value == value &&
            (tried->possible || number != LINEAR_UNSEEN)) {
            return false;
        }
    }
    if (candidates->n_tried > MAX_TRIED) {
        return false;
    }
    candidates->tried[candidates->n_tried++] = (struct tried){.value = value};
    return true;
}

/* Finds out whether the last operation could have seen the value just added. */
static void try_last_added(struct candidates *candidates, uint32_t number)
{
    candidates->key->ops[candidates->last].needed = number;
    candidates->tried[candidates->n_tried - 1].possible =
        !linear__window_fails(&candidates->window);
}

/* Tries the value that an operation writes. An unobserved value has no number
 * of its own, so it gets a temporary one. */
static void try_written(struct candidates *candidates, struct linear_op *op)
{
    uint64_t value =
        sim_history_get(candidates->history, op->id)->request.value;
    uint32_t given = op->given;
    if (add_candidate(candidates, value, given)) {
        op->given = given == LINEAR_UNSEEN ? LINEAR_IMPOSSIBLE : given;
        try_last_added(candidates, op->given);
        op->given = given;
    }
}

/* Tries the key's initial value, whose number is `*first`. */
static void try_initial(struct candidates *candidates, uint32_t *first)
{
    uint32_t number = *first;
    if (add_candidate(candidates, candidates->history->initial, number)) {
        *first = number == LINEAR_UNSEEN ? LINEAR_IMPOSSIBLE : number;
        try_last_added(candidates, *first);
        *first = number;
    }
}

/* Tries the value that an operation saw, which may be older than the window. */
static void try_needed(struct candidates *candidates,
                       const struct linear_op *op)
{
    const struct sim_history_operation *observed =
        sim_history_get(candidates->history, op->id);
    bool saw = observed->request.kind == SIM_HISTORY_READ ||
               observed->result.saw_value;
    if (add_candidate(candidates,
                      saw ? observed->result.value : observed->request.expected,
                      op->needed)) {
        try_last_added(candidates, op->needed);
    }
}

static void try_all(struct candidates *candidates)
{
    struct linear_key *key = candidates->key;
    if (candidates->window.start == 0) {
        try_initial(candidates, &key->starts.values[0]);
    }
    for (uint32_t i = 0; i < key->n_ops && candidates->n_tried <= MAX_TRIED;
         i++) {
        struct linear_op *op = &key->ops[i];
        if (i == candidates->last || op->returned < candidates->window.start ||
            op->invoked > candidates->window.end) {
            continue;
        }
        if (op->changes) {
            try_written(candidates, op);
        }
        if (candidates->window.certain[i] && op->need == LINEAR_NEED_EQUAL &&
            op->needed != LINEAR_IMPOSSIBLE) {
            try_needed(candidates, op);
        }
    }
}

/* Returns whether the last operation could have seen a value from before the
 * window that no other operation names. Then nearly any value is possible. */
static bool can_see_any(struct candidates *candidates)
{
    candidates->key->ops[candidates->last].needed = candidates->key->n_values++;
    return candidates->window.start != 0 &&
           !linear__window_fails(&candidates->window);
}

/* Returns the operation of the window that returns last. */
static const struct sim_history_operation *
last_returned(const struct sim_history *history,
              const struct sim_linearizability *verdict, uint32_t *id)
{
    const struct sim_history_operation *last = NULL;
    for (size_t i = 0; i < verdict->n_window; i++) {
        const struct sim_history_operation *operation =
            sim_history_get(history, verdict->window[i]);
        if (last == NULL || operation->returned > last->returned) {
            last = operation;
            *id = verdict->window[i];
        }
    }
    return last;
}

size_t sim_linearizability_possible(const struct sim_history *history,
                                    const struct sim_linearizability *verdict,
                                    uint64_t max_work, uint64_t *values,
                                    size_t most)
{
    assert(verdict->verdict == SIM_NOT_LINEARIZABLE);
    uint32_t n;
    uint32_t id = 0;
    struct linear_key *key =
        linear__take_key(history, history__key(history, verdict->key), &n);
    const struct sim_history_operation *last =
        last_returned(history, verdict, &id);
    struct candidates candidates = {
        .history = history,
        .key = key,
        .window = linear__window_of(key, verdict, max_work),
    };
    for (uint32_t i = 0; i < key->n_ops; i++) {
        struct linear_op *op = &key->ops[i];
        candidates.window.certain[i] = op->invoked >= candidates.window.start &&
                                       op->returned <= candidates.window.end;
        if (op->id == id) {
            candidates.last = i;
            op->need = LINEAR_NEED_EQUAL;
            op->changes = false;
        }
    }
    if (last->request.kind == SIM_HISTORY_COMPARE_AND_SET &&
        last->result.succeeded) {
        add_candidate(&candidates, last->request.expected,
                      LINEAR_IMPOSSIBLE); /* That value allows no order. */
    }
    if (key->appends == NULL && !can_see_any(&candidates)) {
        try_all(&candidates);
    }
    size_t n_values = 0;
    for (size_t i = 0; i < candidates.n_tried; i++) {
        if (candidates.tried[i].possible && n_values++ < most) {
            values[n_values - 1] = candidates.tried[i].value;
        }
    }
    bool is_known = !candidates.window.undecided &&
                    candidates.n_tried <= MAX_TRIED && n_values <= most;
    linear__window_free(&candidates.window);
    linear__key_free(key);
    return is_known ? n_values : 0;
}
