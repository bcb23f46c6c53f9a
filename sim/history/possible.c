/* Finds the values that the last operation of a window could have seen. Each
 * value that the others write or need is tried in place of the one that it
 * saw. */
#undef NDEBUG
#include <assert.h>
#include <stdlib.h>

#include "sim/base/memory.h"
#include "sim/history/internal.h"

/* With more values than this, there is no short explanation. */
#define MOST_TRIED 64u

struct trial {
    const struct sim_history *history;
    struct linear_key *key;
    struct linear_window window;
    uint32_t last; /* the operation that is asked about */
    struct tried {
        uint64_t value;
        bool possible;
    } tried[MOST_TRIED + 1];
    size_t n_tried;
};

/* Adds the value and returns true if it is to be tried. An unobserved value
 * that was not possible is tried again: another operation may write it. */
static bool add(struct trial *trial, uint64_t value, uint32_t number)
{
    for (size_t i = 0; i < trial->n_tried; i++) {
        const struct tried *tried = &trial->tried[i];
        if (tried->value == value &&
            (tried->possible || number != LINEAR_UNSEEN)) {
            return false;
        }
    }
    if (trial->n_tried > MOST_TRIED) {
        return false;
    }
    trial->tried[trial->n_tried++] = (struct tried){.value = value};
    return true;
}

/* Finds out whether the last operation could have seen the value just added. */
static void try_it(struct trial *trial, uint32_t number)
{
    trial->key->ops[trial->last].needed = number;
    trial->tried[trial->n_tried - 1].possible =
        !linear__window_fails(&trial->window);
}

/* Tries the value that an operation writes. An unobserved value has no number
 * of its own, so it gets a temporary one. */
static void try_given(struct trial *trial, struct linear_op *op)
{
    uint64_t value = sim_history_get(trial->history, op->id)->request.value;
    uint32_t given = op->given;
    if (add(trial, value, given)) {
        op->given = given == LINEAR_UNSEEN ? LINEAR_IMPOSSIBLE : given;
        try_it(trial, op->given);
        op->given = given;
    }
}

/* Tries the initial value of the key in the same way. */
static void try_first(struct trial *trial, uint32_t *first)
{
    uint32_t number = *first;
    if (add(trial, trial->history->initial, number)) {
        *first = number == LINEAR_UNSEEN ? LINEAR_IMPOSSIBLE : number;
        try_it(trial, *first);
        *first = number;
    }
}

/* Tries the value that an operation saw, which may be older than the window. */
static void try_needed(struct trial *trial, const struct linear_op *op)
{
    const struct sim_history_operation *told =
        sim_history_get(trial->history, op->id);
    bool saw = told->request.kind == SIM_HISTORY_READ || told->result.saw_value;
    if (add(trial, saw ? told->result.value : told->request.expected,
            op->needed)) {
        try_it(trial, op->needed);
    }
}

static void try_all(struct trial *trial)
{
    struct linear_key *key = trial->key;
    if (trial->window.start == 0) {
        try_first(trial, &key->starts.values[0]);
    }
    for (uint32_t i = 0; i < key->n_ops && trial->n_tried <= MOST_TRIED; i++) {
        struct linear_op *op = &key->ops[i];
        if (i == trial->last || op->returned < trial->window.start ||
            op->invoked > trial->window.end) {
            continue;
        }
        if (op->changes) {
            try_given(trial, op);
        }
        if (trial->window.certain[i] && op->need == LINEAR_NEED_EQUAL &&
            op->needed != LINEAR_IMPOSSIBLE) {
            try_needed(trial, op);
        }
    }
}

/* Returns whether the last operation could have seen a value from before the
 * window that no other operation names. Then nearly any value is possible. */
static bool can_meet_any(struct trial *trial)
{
    trial->key->ops[trial->last].needed = trial->key->n_values++;
    return trial->window.start != 0 && !linear__window_fails(&trial->window);
}

/* Returns the operation of the window that returns last. */
static const struct sim_history_operation *
last_of(const struct sim_history *history,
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
    const struct sim_history_operation *last = last_of(history, verdict, &id);
    struct trial trial = {
        .history = history,
        .key = key,
        .window = linear__window_of(key, verdict, max_work),
    };
    for (uint32_t i = 0; i < key->n_ops; i++) {
        struct linear_op *op = &key->ops[i];
        trial.window.certain[i] = op->invoked >= trial.window.start &&
                                  op->returned <= trial.window.end;
        if (op->id == id) {
            trial.last = i;
            op->need = LINEAR_NEED_EQUAL;
            op->changes = false;
        }
    }
    if (last->request.kind == SIM_HISTORY_COMPARE_AND_SET &&
        last->result.succeeded) {
        add(&trial, last->request.expected, LINEAR_IMPOSSIBLE); /* no order */
    }
    if (key->appends == NULL && !can_meet_any(&trial)) {
        try_all(&trial);
    }
    size_t n_values = 0;
    for (size_t i = 0; i < trial.n_tried; i++) {
        if (trial.tried[i].possible && n_values++ < most) {
            values[n_values - 1] = trial.tried[i].value;
        }
    }
    bool is_known = !trial.window.undecided && trial.n_tried <= MOST_TRIED &&
                    n_values <= most;
    linear__window_free(&trial.window);
    linear__key_free(key);
    return is_known ? n_values : 0;
}
