/* A moment at which all is known of a key.
 *
 * Somebody had put or seen a value by then, somebody asked for it only
 * afterwards and saw it, and it was never put but once: so it was there. What
 * was open at that moment belongs to other runs of values, and came before this
 * one or comes after it:
 *
 *   before  one of its run had returned by then
 *   after   one of its run was invoked after one of the value's run up to there
 *           had returned; or nobody is known to have seen it, and it needs not
 *           happen at all
 *
 * Where neither is so, all of its run was open. If it comes after the value in
 * some order, there is one just like it in which it comes right before the
 * value's run, as long as nobody who is not known can have seen it. So that it
 * came before is all that has to be tried.
 *
 * Not known is what was invoked since the oldest operation that waits for its
 * answer; and whom somebody met whose answer came only then.
 */
#include <stdlib.h>

#include "sim/base/memory.h"
#include "sim/checks/linearizability/order.h"

/* So many moments are looked at. Nearly always it is the first. */
#define MAX_TRIES 16u

enum side { BEFORE, AFTER, UNCLEAR };

/* From when on somebody may have asked who is not known, or of whom it is not
 * known whom he met. */
static uint64_t first_unknown(const struct linear_order *order)
{
    const struct linear_key *key = order->key;
    for (uint32_t i = 0; i < key->n_ops; i++) {
        const struct linear_op *op = &key->ops[i];
        if (op->returned != LINEAR_NEVER && op->returned >= order->end) {
            return op->invoked;
        }
    }
    return order->end;
}

/* When the last operation was invoked that had put a value by then: what
 * returned before that nobody unknown has seen. */
static uint64_t last_put(const struct linear_key *key, uint64_t unknown)
{
    for (uint32_t i = key->n_ops; i > 0; i--) {
        const struct linear_op *op = &key->ops[i - 1];
        if (op->changes && op->returned < unknown) {
            return op->invoked;
        }
    }
    return 0;
}

/* Where the run stands that has this first return and this last call. */
static enum side side_of_run(const struct linear_run *run,
                             const struct linear_value *value, uint64_t moment,
                             uint64_t last_put)
{
    if (!run->is_clear) {
        return UNCLEAR;
    }
    if (run->first_return <= moment) {
        return BEFORE;
    }
    if (run->last_call > value->returned) {
        return AFTER;
    }
    return run->first_return < last_put ? BEFORE : UNCLEAR;
}

/* On which side of the moment an operation took effect that was open then, when
 * the value was there. */
static enum side side_of(const struct linear_order *order, uint32_t i,
                         const struct linear_value *value, uint64_t moment,
                         uint64_t last_put)
{
    const struct linear_op *op = &order->key->ops[i];
    if (!order->happens[i]) {
        return AFTER; /* if ever: it was given up */
    }
    if (op->need == LINEAR_NEED_NOTHING && op->given == LINEAR_UNSEEN) {
        struct linear_run alone = {op->returned, op->invoked, true};
        return side_of_run(&alone, value, moment, last_put);
    }
    bool is_taker = op->changes && op->need == LINEAR_NEED_EQUAL;
    const struct linear_value *its =
        &order->values[op->need == LINEAR_NEED_EQUAL ? op->needed : op->given];
    if (its->run != value->run) {
        return side_of_run(&order->runs[its->run], value, moment, last_put);
    }
    if (!its->is_clear) {
        return UNCLEAR;
    }
    return its->place + is_taker <= value->place ? BEFORE : AFTER;
}

/* Adds the state at the moment, when the value was there, unless it is unclear.
 */
static bool add_state(const struct linear_order *order, uint32_t number,
                      uint64_t moment, uint64_t last_put,
                      struct linear_states *states)
{
    const struct linear_key *key = order->key;
    uint32_t *done = sim_calloc(key->n_ops, sizeof(*done));
    uint32_t n_done = 0;
    bool is_clear = true;
    for (uint32_t i = 0; is_clear && i < key->n_ops; i++) {
        const struct linear_op *op = &key->ops[i];
        if (op->invoked > moment) {
            break;
        }
        if (op->returned > moment) {
            enum side side =
                side_of(order, i, &order->values[number], moment, last_put);
            is_clear = side != UNCLEAR;
            if (side == BEFORE) {
                done[n_done++] = op->id;
            }
        }
    }
    if (is_clear) {
        struct linear_state state = {
            .value = key->values[number - LINEAR_FIRST_VALUE],
            .n_done = n_done,
        };
        linear__add_state(states, state, done);
    }
    free(done);
    return is_clear;
}

uint64_t linear__known_moment(const struct linear_order *order, uint64_t last,
                              struct linear_states *states)
{
    const struct linear_key *key = order->key;
    uint64_t unknown = first_unknown(order);
    uint64_t put = last_put(key, unknown);
    uint32_t n_tries = 0;
    for (uint32_t i = key->n_ops - key->n_ops / 8;
         i > key->n_ops / 8 && n_tries < MAX_TRIES; i--) {
        const struct linear_op *op = &key->ops[i - 1];
        if (op->need != LINEAR_NEED_EQUAL || op->returned >= order->end) {
            continue;
        }
        const struct linear_value *value = &order->values[op->needed];
        uint64_t moment = op->invoked - 1;
        if (moment > last && moment < unknown && value->is_clear &&
            value->there <= moment) {
            n_tries++;
            if (add_state(order, op->needed, moment, put, states)) {
                return moment;
            }
        }
    }
    return 0;
}
