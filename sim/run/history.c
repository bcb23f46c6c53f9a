#include "sim/run/history.h"

#include <inttypes.h>
#include <stdlib.h>

#include "sim/base/text.h"
#include "sim/check/checks.h"

/* The search gives up after this many states of one key: some seconds, and
 * about 100 MB. */
#define MAX_WORK UINT64_C(2000000)

/* Returns the value that the key certainly had before the operation returned,
 * or 0 if none is known. */
static uint64_t value_after(const struct sim_history_operation *operation)
{
    bool sets = operation->request.kind == SIM_HISTORY_WRITE ||
                (operation->request.kind == SIM_HISTORY_COMPARE_AND_SET &&
                 operation->result.succeeded);
    if (operation->outcome != SIM_HISTORY_RETURNED) {
        return 0;
    }
    return sets ? operation->request.value : operation->result.value;
}

/* Returns the value that had replaced that of a stale read before the read
 * began, or 0 if the operation is not known to be a stale read. */
static uint64_t newer_value(const struct sim_history *history,
                            const struct sim_linearizability_proof *proof,
                            const struct sim_history_operation *read)
{
    uint64_t newer = 0;
    if (read->request.kind != SIM_HISTORY_READ || proof->unwritten != 0) {
        return 0;
    }
    for (size_t i = 0; i < proof->n_operations; i++) {
        const struct sim_history_operation *other =
            sim_history_get(history, proof->operations[i]);
        bool is_over = other->outcome == SIM_HISTORY_RETURNED &&
                       other->returned < read->invoked;
        if (other->request.kind != SIM_HISTORY_READ && !is_over &&
            other->request.value == read->result.value) {
            return 0;
        }
        if (is_over && value_after(other) != 0 &&
            value_after(other) != read->result.value) {
            newer = value_after(other);
        }
    }
    return newer;
}

/* Shows the operation that ends the contradiction, then the last others. */
static void show_operations(const struct sim_history *history,
                            const struct sim_linearizability *found,
                            struct sim_evidence *evidence)
{
    struct sim_linearizability_proof proof =
        sim_linearizability_prove(history, found, MAX_WORK);
    const struct sim_history_operation *last =
        sim_history_get(history, found->window[0]);
    for (size_t i = 1; i < found->n_window; i++) {
        const struct sim_history_operation *next =
            sim_history_get(history, found->window[i]);
        last = next->returned > last->returned ? next : last;
    }
    uint64_t newer = newer_value(history, &proof, last);
    sim_show_operation(evidence, newer != 0 ? "stale" : "fits no order", last);
    for (size_t i = proof.n_operations; i > 0; i--) {
        const struct sim_history_operation *other =
            sim_history_get(history, proof.operations[i - 1]);
        if (other != last) {
            sim_show_operation(evidence, "", other);
        }
    }
    if (newer != 0) {
        sim_show_headline(evidence,
                          "Stale read: client %" PRIu32
                          " got %s instead of v%" PRIu64,
                          last->client,
                          last->result.value == 0
                              ? "no value"
                              : sim_words("v%" PRIu64, last->result.value).text,
                          newer);
    }
    free(proof.operations);
}

uint64_t sim_run_check_history(const struct sim_clients *clients,
                               struct sim_checker *checker)
{
    const struct sim_history *history = sim_clients_history(clients);
    struct sim_clients_words words = sim_clients_words(clients);
    struct sim_linearizability found;
    char text[SIM_VIOLATION_TEXT_SIZE];
    uint64_t checked = 0;
    if (checker == NULL) {
        return 0;
    }
    sim_linearizability_check(history, MAX_WORK, &found);
    bool fails = found.verdict == SIM_NOT_LINEARIZABLE;
    if (fails) {
        sim_linearizability_describe(history, &found, &words.base, text,
                                     sizeof text);
    }
    bool is_first = fails && sim_checker_violation(checker) == NULL;
    if (found.verdict != SIM_LINEARIZABILITY_UNDECIDED) {
        checked = found.n_operations;
        sim_checker_history(checker, found.n_operations, fails ? text : NULL);
    }
    if (is_first) {
        show_operations(history, &found, sim_checker_evidence(checker));
    }
    sim_linearizability_free(&found);
    return checked;
}
