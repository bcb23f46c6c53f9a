#include "sim/checks/linearizability/order.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/bisect.h"
#include "sim/base/memory.h"
#include "sim/base/numbers.h"

/* --- who needs whom ------------------------------------------------------- */

static void find_givers(struct linear_order *order)
{
    const struct linear_key *key = order->key;
    for (uint32_t i = 0; i < key->n_ops; i++) {
        const struct linear_op *op = &key->ops[i];
        struct linear_value *value = &order->values[op->given];
        order->happens[i] = op->returned < order->end;
        order->is_hopeless = order->is_hopeless || op->appended != 0;
        if (!op->changes || op->given == LINEAR_UNSEEN) {
            continue;
        }
        value->n_givers++;
        if (value->is_given) {
            order->is_hopeless = order->is_hopeless || order->happens[i];
        } else {
            value->giver = i;
            value->is_given = order->happens[i];
        }
    }
}

/* Who gave a value that was needed has happened, and so has who gave that one
 * the value that it needed. */
static void follow_needs(struct linear_order *order)
{
    const struct linear_op *ops = order->key->ops;
    for (uint32_t i = 0; i < order->key->n_ops; i++) {
        uint32_t at = i;
        while (order->happens[at] && ops[at].need == LINEAR_NEED_EQUAL) {
            uint32_t giver = order->values[ops[at].needed].giver;
            if (giver == LINEAR_NONE || order->happens[giver]) {
                break;
            }
            order->happens[giver] = true;
            at = giver;
        }
    }
}

static void list_needers(struct linear_order *order)
{
    for (uint32_t i = order->key->n_ops; i-- > 0;) {
        const struct linear_op *op = &order->key->ops[i];
        order->is_hopeless =
            order->is_hopeless || op->need == LINEAR_NEED_OTHER;
        if (!order->happens[i]) {
            continue;
        }
        order->n_happen++;
        if (op->need != LINEAR_NEED_EQUAL) {
            continue;
        }
        struct linear_value *needed = &order->values[op->needed];
        if (op->changes) {
            needed->taker = i;
        } else {
            order->next_needer[i] = needed->needer;
            needed->needer = i;
        }
    }
}

/* --- runs ----------------------------------------------------------------- */

/* The first operation that was invoked after the event. */
static uint32_t first_after(const struct linear_key *key, uint64_t event)
{
    uint32_t at;
    SIM_BISECT(at, 0, key->n_ops, key->ops[at].invoked <= event);
    return at;
}

/* Goes along the run that begins with a value, which was put by `last` or was
 * there at first (LINEAR_NONE). Returns which of its operations was invoked
 * last. */
static uint32_t follow_run(struct linear_order *order, uint32_t first,
                           uint32_t last)
{
    const struct linear_op *ops = order->key->ops;
    struct linear_run *run = &order->runs[first];
    *run = (struct linear_run){.first_return = LINEAR_NEVER, .is_clear = true};
    uint32_t number = first;
    uint32_t place = 0;
    uint32_t giver = last;
    while (number != LINEAR_UNSEEN) {
        struct linear_value *value = &order->values[number];
        value->run = first;
        value->place = ++place;
        value->there = giver == LINEAR_NONE ? 0 : ops[giver].returned;
        for (uint32_t i = value->needer; i != LINEAR_NONE;
             i = order->next_needer[i]) {
            value->there = sim_min(value->there, ops[i].returned);
            last = last == LINEAR_NONE || last < i ? i : last;
        }
        run->first_return = sim_min(run->first_return, value->there);
        value->returned = run->first_return;
        run->is_clear = run->is_clear && value->n_givers == 1;
        value->is_clear = run->is_clear;
        giver = value->taker;
        if (giver == LINEAR_NONE) {
            break;
        }
        run->first_return = sim_min(run->first_return, ops[giver].returned);
        last = last == LINEAR_NONE || last < giver ? giver : last;
        number = ops[giver].given;
    }
    run->last_call = last == LINEAR_NONE ? 0 : ops[last].invoked;
    return last;
}

static void place_runs(struct linear_order *order)
{
    const struct linear_key *key = order->key;
    uint32_t first = key->starts.values[0];
    if (first != LINEAR_UNSEEN) {
        follow_run(order, first, LINEAR_NONE);
    }
    for (uint32_t i = 0; i < key->n_ops; i++) {
        const struct linear_op *op = &key->ops[i];
        if (!order->happens[i] || op->need != LINEAR_NEED_NOTHING) {
            continue;
        }
        size_t at = 2 * (size_t)i + 1;
        if (op->given != LINEAR_UNSEEN) {
            uint32_t last = follow_run(order, op->given, i);
            const struct linear_run *run = &order->runs[op->given];
            at = run->first_return < run->last_call
                     ? 2 * (size_t)first_after(key, run->first_return)
                     : 2 * (size_t)last + 1;
        }
        order->begins[at] = i;
    }
}

/* --- life ----------------------------------------------------------------- */

bool linear__can_order(const struct linear_states *starts)
{
    return starts->n == 1 && starts->states[0].n_done == 0;
}

struct linear_order *linear__order_new(const struct linear_key *key,
                                       uint64_t end)
{
    struct linear_order *order = sim_calloc(1, sizeof(*order));
    size_t n_begins = 2 * (size_t)key->n_ops;
    order->key = key;
    order->end = end;
    order->happens = sim_calloc(key->n_ops, sizeof(*order->happens));
    order->next_needer = sim_calloc(key->n_ops, sizeof(*order->next_needer));
    order->begins = sim_calloc(n_begins, sizeof(*order->begins));
    order->values = sim_calloc(key->n_values, sizeof(*order->values));
    order->runs = sim_calloc(key->n_values, sizeof(*order->runs));
    for (size_t i = 0; i < n_begins; i++) {
        order->begins[i] = LINEAR_NONE;
    }
    for (uint32_t i = 0; i < key->n_values; i++) {
        bool is_first = i == key->starts.values[0];
        order->values[i] = (struct linear_value){
            .giver = LINEAR_NONE,
            .n_givers = is_first,
            .is_given = is_first,
            .needer = LINEAR_NONE,
            .taker = LINEAR_NONE,
        };
    }
    find_givers(order);
    if (!order->is_hopeless) {
        follow_needs(order);
        list_needers(order);
        place_runs(order);
    }
    return order;
}

void linear__order_free(struct linear_order *order)
{
    free(order->happens);
    free(order->next_needer);
    free(order->begins);
    free(order->values);
    free(order->runs);
    free(order);
}

/* --- whether it is an order ----------------------------------------------- */

struct walk {
    const struct linear_order *order;
    uint32_t value;
    uint64_t last_call;
    uint32_t n_happened;
};

/* Whether the operation can be the next to take effect. */
static bool happen(struct walk *walk, uint32_t i)
{
    const struct linear_op *op = &walk->order->key->ops[i];
    if (op->returned < walk->last_call ||
        (op->need == LINEAR_NEED_EQUAL && op->needed != walk->value)) {
        return false;
    }
    if (walk->last_call < op->invoked) {
        walk->last_call = op->invoked;
    }
    if (op->changes) {
        walk->value = op->given;
    }
    walk->n_happened++;
    return true;
}

/* The run goes on from the value that is there. */
static bool walk_run(struct walk *walk)
{
    const struct linear_order *order = walk->order;
    while (walk->value != LINEAR_UNSEEN) {
        const struct linear_value *value = &order->values[walk->value];
        for (uint32_t i = value->needer; i != LINEAR_NONE;
             i = order->next_needer[i]) {
            if (!happen(walk, i)) {
                return false;
            }
        }
        if (value->taker == LINEAR_NONE) {
            break;
        }
        if (!happen(walk, value->taker)) {
            return false;
        }
    }
    return true;
}

bool linear__order_holds(const struct linear_order *order)
{
    struct walk walk = {.order = order, .value = order->key->starts.values[0]};
    if (order->is_hopeless || !walk_run(&walk)) {
        return false;
    }
    for (size_t at = 0; at < 2 * (size_t)order->key->n_ops; at++) {
        uint32_t first = order->begins[at];
        if (first != LINEAR_NONE &&
            !(happen(&walk, first) && walk_run(&walk))) {
            return false;
        }
    }
    return walk.n_happened == order->n_happen;
}
