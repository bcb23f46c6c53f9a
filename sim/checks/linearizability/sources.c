/* Builds the proof that a history is not linearizable: the operations of the
 * failing window (a small set without a valid order), and the writes
 * ("sources") whose times it depends on.
 *
 * If the window fails even when a needed value is always available, the time of
 * its write does not matter, and it stays available. Otherwise its sources are
 * named in the proof, and the values that they need are tried as well. A step
 * says that appending a string to one value gives another. */
#include <assert.h>
#include <stdlib.h>

#include "sim/base/memory.h"
#include "sim/checks/linearizability/internal.h"

/* The writers of a value. Lists are chains of indexes plus one, ended by 0. */
struct writers {
    uint32_t first;    /* operation; the others follow by `next_writer` */
    bool is_in_proof;  /* add_writers() has handled them */
    bool is_in_window; /* one of them can take effect in the window */
};

struct wanted {
    uint32_t value;  /* a value whose sources are to be found */
    uint32_t reader; /* the operation that needs it; LINEAR_NONE: an append */
};

struct finder {
    struct linear_window window;
    struct writers *setters;   /* by value: the writes that set it */
    struct writers *appenders; /* by string: the appends of it */
    uint32_t *next_writer;     /* indexed by operation */
    uint32_t *first_step;      /* for each value: the steps that lead to it */
    uint32_t *next_step; /* by step: the next that leads to the same value */
    bool *is_in_proof;   /* indexed by operation */
    struct wanted *queue;
    uint32_t n_queued;
    bool *was_queued; /* for each value: an operation needs it */
    bool *was_grown;  /* for each value: something is appended to it */
};

static void index_writers(struct finder *finder)
{
    const struct linear_key *key = finder->window.key;
    for (uint32_t i = 0; i < key->n_ops; i++) {
        const struct linear_op *op = &key->ops[i];
        if (op->changes && op->invoked < finder->window.end) {
            struct writers *writers = op->appended != 0
                                          ? &finder->appenders[op->appended]
                                          : &finder->setters[op->given];
            finder->next_writer[i] = writers->first;
            writers->first = i + 1;
        }
    }
    for (uint32_t i = 0; key->appends != NULL && i < key->appends->n_steps;
         i++) {
        uint32_t *first = &finder->first_step[key->appends->steps[i].to];
        finder->next_step[i] = *first;
        *first = i + 1;
    }
}

static void queue_value(struct finder *finder, uint32_t value, uint32_t reader)
{
    bool *was = reader != LINEAR_NONE ? finder->was_queued : finder->was_grown;
    if (value >= LINEAR_FIRST_VALUE && !was[value]) {
        was[value] = true;
        finder->queue[finder->n_queued++] = (struct wanted){value, reader};
    }
}

/* Adds to the proof an operation that takes effect in the window, if at all. */
static void add_within(struct finder *finder, uint32_t i)
{
    const struct linear_op *op = &finder->window.key->ops[i];
    finder->is_in_proof[i] = true;
    if (op->need == LINEAR_NEED_EQUAL) {
        queue_value(finder, op->needed, i);
    }
}

static void add_writers(struct finder *finder, struct writers *writers)
{
    const struct linear_op *ops = finder->window.key->ops;
    uint32_t last = LINEAR_NONE;
    if (writers->is_in_proof) {
        return;
    }
    for (uint32_t at = writers->first; at != 0;
         at = finder->next_writer[at - 1]) {
        uint32_t i = at - 1;
        if (ops[i].returned > finder->window.start) {
            add_within(finder, i);
            writers->is_in_window = true;
        } else if (last == LINEAR_NONE ||
                   ops[last].returned < ops[i].returned) {
            last = i;
        }
    }
    if (last != LINEAR_NONE) {
        finder->is_in_proof[last] = true;
    }
    writers->is_in_proof = true;
}

/* Adds a value's sources to the proof, and returns whether it has any. */
static bool add_sources(struct finder *finder, uint32_t value)
{
    add_writers(finder, &finder->setters[value]);
    bool has_source = finder->setters[value].first != 0;
    for (uint32_t at = finder->first_step[value]; at != 0;
         at = finder->next_step[at - 1]) {
        const struct linear_step *step =
            &finder->window.key->appends->steps[at - 1];
        struct writers *writers = &finder->appenders[step->appended];
        add_writers(finder, writers);
        has_source = has_source || writers->first != 0;
        if (writers->is_in_window) {
            queue_value(finder, step->from, LINEAR_NONE);
        }
    }
    return has_source;
}

/* Returns whether it matters when a value was written. If not, the value is
 * always available from now on. */
static bool write_time_matters(struct linear_window *window,
                               struct wanted wanted)
{
    if (wanted.reader == LINEAR_NONE) {
        return true;
    }
    window->is_available[wanted.value] = true;
    window->is_available[wanted.value] = linear__window_fails(window);
    return !window->is_available[wanted.value];
}

/* Returns the value of the history that an operation needs. */
static uint64_t needed_by(const struct sim_history *history, uint32_t id)
{
    const struct sim_history_operation *observed = sim_history_get(history, id);
    bool saw = observed->request.kind == SIM_HISTORY_READ ||
               observed->result.saw_value;
    return saw ? observed->result.value : observed->request.expected;
}

static struct finder finder_new(struct linear_window window)
{
    const struct linear_key *key = window.key;
    const struct linear_appends none = {0};
    const struct linear_appends *appends =
        key->appends != NULL ? key->appends : &none;
    struct finder finder = {
        .window = window,
        .setters = sim_calloc(key->n_values, sizeof(struct writers)),
        .appenders =
            sim_calloc((size_t)appends->n_appended + 1, sizeof(struct writers)),
        .next_writer = sim_calloc(key->n_ops, sizeof(uint32_t)),
        .first_step = sim_calloc(key->n_values, sizeof(uint32_t)),
        .next_step = sim_calloc(appends->n_steps, sizeof(uint32_t)),
        .is_in_proof = sim_calloc(key->n_ops, sizeof(bool)),
        .queue = sim_calloc(2 * (size_t)key->n_values, sizeof(struct wanted)),
        .was_queued = sim_calloc(key->n_values, sizeof(bool)),
        .was_grown = sim_calloc(key->n_values, sizeof(bool)),
    };
    finder.window.is_available = sim_calloc(key->n_values, sizeof(bool));
    index_writers(&finder);
    return finder;
}

static void finder_free(struct finder *finder)
{
    free(finder->window.is_available);
    linear__window_free(&finder->window);
    free(finder->setters);
    free(finder->appenders);
    free(finder->next_writer);
    free(finder->first_step);
    free(finder->next_step);
    free(finder->is_in_proof);
    free(finder->queue);
    free(finder->was_queued);
    free(finder->was_grown);
}

struct sim_linearizability_proof
sim_linearizability_prove(const struct sim_history *history,
                          const struct sim_linearizability *verdict,
                          uint64_t max_work)
{
    assert(verdict->verdict == SIM_NOT_LINEARIZABLE);
    uint32_t n;
    struct linear_key *key =
        linear__take_key(history, history__key(history, verdict->key), &n);
    struct finder finder =
        finder_new(linear__window_of(key, verdict, max_work));
    struct sim_linearizability_proof proof = {
        .operations = sim_calloc(key->n_ops, sizeof(uint32_t)),
    };
    for (uint32_t i = 0; i < key->n_ops; i++) {
        if (finder.window.certain[i]) {
            add_within(&finder, i);
        }
    }
    for (uint32_t i = 0; i < finder.n_queued; i++) {
        struct wanted wanted = finder.queue[i];
        if (write_time_matters(&finder.window, wanted) &&
            !add_sources(&finder, wanted.value) &&
            wanted.reader != LINEAR_NONE && proof.unwritten == 0) {
            proof.unwritten = needed_by(history, key->ops[wanted.reader].id);
        }
    }
    for (uint32_t i = 0; i < key->n_ops; i++) {
        if (finder.is_in_proof[i]) {
            proof.operations[proof.n_operations++] = key->ops[i].id;
        }
    }
    finder_free(&finder);
    linear__key_free(key);
    return proof;
}
