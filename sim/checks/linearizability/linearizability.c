#include "sim/checks/linearizability/linearizability.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "sim/checks/linearizability/order.h"

/* A key with more operations is long. */
#define LONG_OPERATIONS 2048u

/* A search that succeeds usually visits fewer states per operation. */
#define TYPICAL_STATES_PER_OPERATION UINT64_C(2)

/* Returns whether there is an order that needs no search. */
static bool orders_without_search(const struct linear_key *key)
{
    if (!linear__can_order(key->starts.states)) {
        return false;
    }
    struct linear_order *order = linear__order_new(key, LINEAR_NEVER);
    bool holds = linear__order_holds(order);
    linear__order_free(order);
    return holds;
}

/* Looks for an order of all operations of a key that count. */
static struct linear_answer check_key(const struct linear_key *key,
                                      uint64_t max_work)
{
    struct linear_answer simple = {.verdict = SIM_LINEARIZABLE};
    if (key->appends == NULL && orders_without_search(key)) {
        return simple;
    }
    struct linear_op *ops = sim_calloc(key->n_ops, sizeof(*ops));
    if (key->n_ops > 0) {
        memcpy(ops, key->ops, key->n_ops * sizeof(*ops));
    }
    const struct linear_appends *appends = key->appends;
    if (appends != NULL && !linear__place_appends(appends, ops, key->n_ops,
                                                  key->starts.values[0])) {
        struct linear_key placed = *key;
        placed.ops = ops;
        if (orders_without_search(&placed)) {
            free(ops);
            return simple;
        }
        appends = NULL;
    }
    struct linear_problem *problem = linear__problem_new(
        ops, key->n_ops, key->n_values, appends, LINEAR_NEVER);
    struct linear_answer answer =
        linear__search(problem, &key->starts, max_work);
    linear__problem_free(problem);
    return answer;
}

/* Checks the window's key, and shortens the window if a part of it fails. A
 * search that finds no order has tried all orders before the failure, which in
 * a long history are too many. So short segments are tried as soon as the
 * search takes longer than usual. */
static struct linear_answer check_window(const struct sim_history *history,
                                         struct linear_window *window,
                                         uint64_t max_work)
{
    const struct linear_key *key = window->key;
    if (key->n_ops <= LONG_OPERATIONS || key->first_alone > 0) {
        return check_key(key, max_work);
    }
    uint64_t usual = TYPICAL_STATES_PER_OPERATION * key->n_ops;
    bool has_more = max_work == 0 || max_work > usual;
    struct linear_answer answer = check_key(key, has_more ? usual : max_work);
    if (answer.verdict == SIM_LINEARIZABLE) {
        return answer;
    }
    if (linear__find_segment(history, window, max_work, &answer.work)) {
        answer.verdict = SIM_NOT_LINEARIZABLE;
    } else if (answer.verdict == SIM_LINEARIZABILITY_UNDECIDED && has_more) {
        uint64_t work = answer.work;
        answer = check_key(key, max_work);
        answer.work += work;
    }
    return answer;
}

struct linear_key *linear__take_key(const struct sim_history *history,
                                    const struct history_key *kept, uint32_t *n)
{
    const struct history_operation **operations =
        sim_calloc(kept->n_ids, sizeof(const struct history_operation *));
    *n = 0;
    for (size_t i = 0; i < kept->n_ids; i++) {
        const struct history_operation *operation =
            history__get(history, kept->ids[i]);
        if (history__counts(&operation->told)) {
            operations[(*n)++] = operation;
        }
    }
    struct linear_cut nowhere = {.at = LINEAR_NEVER};
    struct linear_key *key = linear__key_new(
        operations, *n, &kept->first_states, nowhere, history->contents);
    key->first_cut = kept->first_cut;
    key->first_alone = kept->first_cut > kept->last_forgotten
                           ? kept->first_cut
                           : kept->last_forgotten;
    free(operations);
    return key;
}

void sim_linearizability_check(const struct sim_history *history,
                               uint64_t max_work,
                               struct sim_linearizability *verdict)
{
    sim_linearizability_check_early(history, max_work, NULL, verdict);
}

void sim_linearizability_check_early(
    const struct sim_history *history, uint64_t max_work,
    struct sim_linearizability_listener *listener,
    struct sim_linearizability *verdict)
{
    *verdict = (struct sim_linearizability){.verdict = SIM_LINEARIZABLE,
                                            .smallest = true};
    uint64_t first_end = LINEAR_NEVER;   /* the earliest end of a failing key */
    struct linear_key *first_key = NULL; /* the one that ends there */
    uint64_t work_left = UINT64_MAX;     /* to find the ends of all of them */
    for (uint32_t i = 0; i < history->n_keys; i++) {
        const struct history_key *kept = &history->keys[i];
        uint32_t n;
        struct linear_key *key = linear__take_key(history, kept, &n);
        struct linear_window window = linear__window_new(key, max_work);
        struct linear_answer answer = check_window(history, &window, max_work);
        verdict->n_operations += n + kept->n_forgotten;
        verdict->n_keys += n > 0 || kept->n_forgotten > 0;
        verdict->work += answer.work + kept->work;
        if (answer.verdict == SIM_LINEARIZABILITY_UNDECIDED) {
            verdict->n_undecided++;
        }
        if (answer.verdict == SIM_NOT_LINEARIZABLE) {
            if (first_key != NULL) {
                window.work_left = work_left;
            } else if (listener != NULL) {
                listener->fails(listener);
            }
            linear__find_end(&window);
            work_left = window.work_left;
            verdict->smallest = verdict->smallest && !window.undecided;
            if (window.end < first_end) {
                struct linear_key *later = first_key;
                first_end = window.end;
                first_key = key;
                key = later;
                verdict->key = kept->key;
            }
        }
        linear__window_free(&window);
        linear__key_free(key);
    }
    if (first_key != NULL) {
        verdict->verdict = SIM_NOT_LINEARIZABLE;
        linear__narrow(first_key, first_end, max_work, verdict);
        linear__key_free(first_key);
    } else if (verdict->n_undecided > 0) {
        verdict->verdict = SIM_LINEARIZABILITY_UNDECIDED;
    }
}

void sim_linearizability_free(struct sim_linearizability *verdict)
{
    free(verdict->window);
    verdict->window = NULL;
    verdict->n_window = 0;
}
