/* Tests the linearizability checker on histories with appends, by comparing it
 * with a brute-force search through all orders of the operations. */
#include "sim/checks/linearizability/linearizability.h"

#include <criterion/criterion.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/engine/random/prng.h"
#include "tests/support/effort.h"

/* --- values ---------------------------------------------------------------
 *
 * A value is a string of a and b, encoded as a number: a binary 1 followed by a
 * bit for each letter, minus one. The empty string is 0, and means no value. */

enum { MAX_LETTERS = 14, N_TEXTS = 2 << MAX_LETTERS };

/* Stands for any value that is longer than all that are read, whatever is
 * appended to it. */
#define TOO_LONG UINT64_MAX

/* The letters of each encoded value, as the checker looks them up. */
struct texts {
    struct sim_history_contents base;
    uint8_t letters[N_TEXTS][MAX_LETTERS];
};

static uint32_t size_of(uint64_t value)
{
    uint32_t size = 0;
    while (value + 1 >= UINT64_C(2) << size) {
        size++;
    }
    return size;
}

static const uint8_t *bytes_of(const struct sim_history_contents *contents,
                               uint64_t value, uint32_t *size)
{
    *size = size_of(value);
    return ((const struct texts *)contents)->letters[value];
}

static uint64_t append(uint64_t value, uint64_t more)
{
    uint32_t size = size_of(more);
    if (value == TOO_LONG || size_of(value) + size > MAX_LETTERS) {
        return TOO_LONG;
    }
    return ((value + 1) << size | (more + 1 - (UINT64_C(1) << size))) - 1;
}

static struct texts *new_texts(void)
{
    struct texts *texts = calloc(1, sizeof(*texts));
    texts->base.bytes = bytes_of;
    for (uint64_t value = 0; value < N_TEXTS - 1; value++) {
        uint32_t size = size_of(value);
        for (uint32_t i = 0; i < size; i++) {
            texts->letters[value][i] =
                (value + 1) >> (size - 1 - i) & 1 ? 'b' : 'a';
        }
    }
    return texts;
}

/* --- all orders ----------------------------------------------------------- */

enum { N_OPERATIONS = 7 };

/* A window of a history, and the operations that must take effect in it. */
struct hypothesis {
    const struct sim_history *history;
    uint64_t start;   /* operations that returned earlier are left out */
    uint64_t end;     /* operations invoked later are left out */
    unsigned certain; /* bits: these operations took effect; others may have */
};

static uint64_t return_of(const struct sim_history_operation *operation)
{
    return operation->outcome == SIM_HISTORY_RETURNED ? operation->returned
                                                      : UINT64_MAX;
}

/* Lets an operation take effect; false if its result says that it cannot. */
static bool take_effect(const struct sim_history_operation *operation,
                        uint64_t *value)
{
    bool returned = operation->outcome == SIM_HISTORY_RETURNED;
    const struct sim_history_request *request = &operation->request;
    bool fits = *value == request->expected;
    switch (request->kind) {
    case SIM_HISTORY_READ:
        return !returned || operation->result.value == *value;
    case SIM_HISTORY_WRITE:
        *value =
            request->appends ? append(*value, request->value) : request->value;
        return true;
    case SIM_HISTORY_COMPARE_AND_SET:
        *value = fits ? request->value : *value;
        return !returned || operation->result.succeeded == fits;
    }
    return false;
}

/* Returns whether operation `i` can take effect next, after exactly the
 * operations in the bit set `done`. */
static bool can_be_next(const struct hypothesis *hypothesis, unsigned done,
                        uint32_t i)
{
    const struct sim_history_operation *next =
        sim_history_get(hypothesis->history, i);
    bool possible = (done >> i & 1) == 0 &&
                    return_of(next) >= hypothesis->start &&
                    next->invoked <= hypothesis->end;
    for (uint32_t j = 0; j < N_OPERATIONS && possible; j++) {
        possible =
            (done >> j & 1) == 0 ||
            sim_history_get(hypothesis->history, j)->invoked < return_of(next);
    }
    return possible;
}

enum { N_SUBSETS = 1 << N_OPERATIONS, MAX_VALUES = 4096 };

/* The values that can be there, by the set of operations that have happened. */
struct reached {
    uint32_t n[N_SUBSETS];
    uint64_t values[N_SUBSETS][MAX_VALUES];
};

static void reach(struct reached *reached, unsigned done, uint64_t value)
{
    uint32_t n = reached->n[done];
    for (uint32_t i = 0; i < n; i++) {
        if (reached->values[done][i] == value) {
            return;
        }
    }
    cr_assert_lt(n, MAX_VALUES);
    reached->values[done][n] = value;
    reached->n[done]++;
}

/* Sets the initial values: the empty one, or any value for a window that starts
 * later. Only those values matter that an operation reads or expects, and their
 * prefixes. */
static void start(struct reached *reached, const struct hypothesis *hypothesis)
{
    memset(reached->n, 0, sizeof(reached->n));
    reach(reached, 0, 0);
    if (hypothesis->start == 0) {
        return;
    }
    reach(reached, 0, TOO_LONG);
    for (uint32_t i = 0; i < N_OPERATIONS; i++) {
        const struct sim_history_operation *operation =
            sim_history_get(hypothesis->history, i);
        uint64_t asked[] = {operation->result.value,
                            operation->request.expected};
        for (size_t j = 0; j < 2; j++) {
            for (; asked[j] > 0; asked[j] = (asked[j] + 1) / 2 - 1) {
                reach(reached, 0, asked[j]);
            }
        }
    }
}

/* Returns whether any order of the operations satisfies the hypothesis. */
static bool has_order(const struct hypothesis *hypothesis)
{
    static struct reached reached;
    start(&reached, hypothesis);
    for (unsigned done = 0; done < N_SUBSETS; done++) {
        if (reached.n[done] > 0 && (hypothesis->certain & ~done) == 0) {
            return true;
        }
        for (uint32_t i = 0; i < N_OPERATIONS && reached.n[done] > 0; i++) {
            if (!can_be_next(hypothesis, done, i)) {
                continue;
            }
            for (uint32_t j = 0; j < reached.n[done]; j++) {
                uint64_t after = reached.values[done][j];
                if (take_effect(sim_history_get(hypothesis->history, i),
                                &after)) {
                    reach(&reached, done | 1u << i, after);
                }
            }
        }
    }
    return false;
}

/* Returns the operations that were invoked from `start` on and returned until
 * `end`. */
static unsigned operations_within(const struct sim_history *history,
                                  uint64_t start, uint64_t end)
{
    unsigned bits = 0;
    for (uint32_t i = 0; i < sim_history_count(history); i++) {
        const struct sim_history_operation *operation =
            sim_history_get(history, i);
        if (operation->invoked >= start && return_of(operation) <= end) {
            bits |= 1u << i;
        }
    }
    return bits;
}

/* Returns the end of the shortest prefix that is not linearizable, or 0 if the
 * whole history is linearizable. */
static uint64_t end_of_order(const struct sim_history *history)
{
    for (uint64_t end = 1; end <= UINT64_C(2) * N_OPERATIONS; end++) {
        struct hypothesis hypothesis = {history, 0, end,
                                        operations_within(history, 0, end)};
        if (!has_order(&hypothesis)) {
            return end;
        }
    }
    return 0;
}

/* --- tiny histories ------------------------------------------------------- */

/* An operation in flight. It is `done` once it has taken effect. */
struct pending {
    uint32_t id;
    bool done;
    struct sim_history_request request;
    struct sim_history_result result;
};

static struct sim_history_request random_request(struct sim_prng *prng,
                                                 uint64_t value)
{
    uint64_t kind = sim_prng_below(prng, 8);
    struct sim_history_request request = {.kind = SIM_HISTORY_READ};
    if (kind < 4) {
        request.kind = SIM_HISTORY_WRITE;
        request.appends = kind > 0;
        request.value = sim_prng_below(prng, 7);
    } else if (kind == 4) {
        request.kind = SIM_HISTORY_COMPARE_AND_SET;
        request.value = sim_prng_below(prng, 7);
        request.expected =
            sim_prng_chance(prng, 700000) ? value : sim_prng_below(prng, 7);
    }
    return request;
}

/* Returns a random history of a correct store, in which the operation that
 * returns after `n_right` others gets a falsified result. */
static struct sim_history *tiny_history(struct texts *texts, uint64_t seed,
                                        uint32_t n_right)
{
    struct sim_prng prng = sim_prng_stream(seed, SIM_STREAM_CLIENT, 3, 0);
    struct sim_history *history = sim_history_new();
    struct pending open[N_OPERATIONS];
    uint32_t n_open = 0;
    uint32_t n_returned = 0;
    uint64_t value = 0;
    sim_history_set_contents(history, &texts->base);
    while (sim_history_count(history) < N_OPERATIONS || n_open > 0) {
        uint32_t i = (uint32_t)sim_prng_below(&prng, 4);
        if (i >= n_open) {
            if (sim_history_count(history) == N_OPERATIONS) {
                continue;
            }
            open[n_open] =
                (struct pending){.request = random_request(&prng, value)};
            open[n_open].id =
                sim_history_invoke(history, 0, 0, &open[n_open].request);
            n_open++;
        } else if (!open[i].done) {
            struct sim_history_operation operation = {.request =
                                                          open[i].request};
            open[i].done = true;
            open[i].result.value = value;
            open[i].result.succeeded = value == open[i].request.expected;
            take_effect(&operation, &value);
        } else {
            if (n_returned++ == n_right) {
                open[i].result.value = sim_prng_below(&prng, 15);
                open[i].result.succeeded = !open[i].result.succeeded;
            }
            if (sim_prng_chance(&prng, 850000)) {
                sim_history_return(history, open[i].id, 0, &open[i].result);
            }
            open[i] = open[--n_open];
        }
    }
    return history;
}

/* Asserts that the operations which the checker reports are not linearizable,
 * and that none of them can be left out. */
static void check_window(const struct sim_history *history, uint64_t end,
                         const struct sim_linearizability *verdict,
                         uint64_t seed)
{
    struct hypothesis hypothesis = {.history = history, .end = end};
    if (!verdict->from_start) {
        hypothesis.start =
            sim_history_get(history, verdict->window[0])->invoked;
    }
    for (size_t i = 0; i < verdict->n_window; i++) {
        hypothesis.certain |= 1u << verdict->window[i];
    }
    cr_assert_eq(hypothesis.certain &
                     ~operations_within(history, hypothesis.start, end),
                 0);
    cr_assert(!has_order(&hypothesis), "seed %u", (unsigned)seed);
    for (size_t i = 0; i < verdict->n_window; i++) {
        struct hypothesis less = hypothesis;
        less.certain &= ~(1u << verdict->window[i]);
        cr_assert(has_order(&less), "seed %u, without %u", (unsigned)seed,
                  (unsigned)verdict->window[i]);
    }
}

Test(appends, agrees_with_all_orders)
{
    const uint64_t seeds = effort(6000);
    struct texts *texts = new_texts();
    uint32_t n_linearizable = 0;
    for (uint64_t seed = 0; seed < seeds; seed++) {
        struct sim_history *history =
            tiny_history(texts, seed, (uint32_t)(seed % (N_OPERATIONS + 1)));
        struct sim_linearizability verdict;
        sim_linearizability_check(history, 0, &verdict);
        uint64_t end = end_of_order(history);
        cr_assert_eq(verdict.verdict,
                     end == 0 ? SIM_LINEARIZABLE : SIM_NOT_LINEARIZABLE,
                     "seed %u", (unsigned)seed);
        n_linearizable += end == 0;
        if (end != 0) {
            check_window(history, end, &verdict, seed);
        }
        sim_linearizability_free(&verdict);
        sim_history_free(history);
    }
    cr_expect_gt(n_linearizable, seeds / 4);
    cr_expect_lt(n_linearizable, seeds / 4 * 3, "%u", (unsigned)n_linearizable);
    free(texts);
}
