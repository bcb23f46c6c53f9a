/* An order that is nearly always right, and what it knows of a key's values.
 *
 * Where each value is put once, who needs a value stands right behind who put
 * it, and behind them who exchanged it for another value, with all who needed
 * that one, and so on: a run, which nothing else can come into. So only runs
 * are to be put in order, and real time tells how (Gibbons and Korach, 1997):
 * a run comes before another if one of its operations returned before one of
 * the other's was invoked. If no two runs come before each other, they can
 * stand by the first return or the last call of each, whichever is earlier.
 *
 * No verdict relies on that: what comes out is gone through, operation by
 * operation, and if it is no order, there may be another one.
 */
#ifndef SIM_LINEARIZABILITY_ORDER_H
#define SIM_LINEARIZABILITY_ORDER_H

#include "sim/checks/linearizability/internal.h"

/* A value, and the run that it is in. */
struct linear_value {
    uint32_t giver;    /* who puts it; LINEAR_NONE: nobody that is known */
    uint32_t n_givers; /* who could, and whether it was there at first */
    bool is_given;     /* for certain */
    uint32_t needer;   /* the first who needs it and leaves it there; then by
                          `next_needer` */
    uint32_t taker;    /* who exchanges it for another */
    uint64_t there;    /* by this event it has been put */

    uint32_t run;      /* the value that the run begins with */
    uint32_t place;    /* in the run, from 1; 0: in none */
    uint64_t returned; /* the first return in the run up to here */
    bool is_clear;     /* nobody else could put one of the run's values up to
                          here */
};

/* By the value that it begins with. */
struct linear_run {
    uint64_t first_return;
    uint64_t last_call;
    bool is_clear; /* all of it */
};

struct linear_order {
    const struct linear_key *key;
    uint64_t end; /* what returned before has happened, and met nobody who is
                     not known; of the others those that somebody needs */
    bool is_hopeless; /* a value was put twice, or somebody needs any but one,
                         or appends to whatever is there */
    bool *happens;    /* by operation */
    uint32_t n_happen;
    uint32_t *next_needer; /* by operation */
    uint32_t *begins;      /* the operations that runs begin with, in order: two
                              places for each operation of the key, before its
                              call and at its call */
    struct linear_value *values;
    struct linear_run *runs;
};

/* Whether a key starts so that its operations can be put in order like this:
 * from one state, in which none of them has taken effect. */
bool linear__can_order(const struct linear_states *starts);

/* Tries to put the key's operations in order, which starts like that. All that
 * was invoked before `end` is known; LINEAR_NEVER: all. */
struct linear_order *linear__order_new(const struct linear_key *key,
                                       uint64_t end);
void linear__order_free(struct linear_order *order);

/* Whether it is an order. If not, there may be another one. */
bool linear__order_holds(const struct linear_order *order);

/* Finds a late moment after the event `last` at which only one state matters,
 * adds that to `*states` and returns the last event before the moment; or 0. It
 * is an order. */
uint64_t linear__known_moment(const struct linear_order *order, uint64_t last,
                              struct linear_states *states);

#endif
