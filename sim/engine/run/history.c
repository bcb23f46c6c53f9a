#include "sim/engine/run/history.h"

#include <inttypes.h>
#include <stdlib.h>

#include "sim/checks/linearizability/linearizability.h"
#include "sim/checks/safety/checker.h"
#include "sim/checks/safety/checks.h"
#include "sim/checks/safety/evidence.h"
#include "sim/engine/clients/clients.h"
#include "sim/engine/clients/misread.h"
#include "sim/engine/run/lost_write.h"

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

/* Returns the operation that ends the contradiction. */
static uint32_t find_last(const struct sim_history *history,
                          const struct sim_linearizability *found)
{
    uint32_t last = found->window[0];
    for (size_t i = 1; i < found->n_window; i++) {
        if (sim_history_get(history, found->window[i])->returned >
            sim_history_get(history, last)->returned) {
            last = found->window[i];
        }
    }
    return last;
}

static void show_headline(const struct sim_lost_write *lost,
                          const struct sim_history_operation *read,
                          uint64_t newer, struct sim_evidence *evidence)
{
    if (lost->write != NULL) {
        sim_show_headline(evidence, "An acknowledged write was lost%s",
                          lost->is_clear ? "" : ", or a read was stale");
        if (lost->crash != NULL && evidence->mentions.crash_node == SIM_NONE) {
            evidence->mentions =
                (struct sim_mentions){.crashed = lost->crashed,
                                      .crash_node = lost->crash->node,
                                      .crash_us = lost->crash->time_us};
        }
    } else if (newer != 0) {
        sim_show_headline(
            evidence, "Stale read: client %u got %s instead of v%" PRIu64,
            read->client,
            read->result.value == 0
                ? "no value"
                : sim_phrase("v%" PRIu64, read->result.value).text,
            newer);
    }
}

/* Each text has the number of the value that was written or deleted. */
static const struct {
    const char *label, *before, *after;
} misreads[] = {
    [SIM_MISREAD_TWICE] = {"has it twice", "The append of",
                           "was applied twice"},
    [SIM_MISREAD_REFUSED] = {"has it", "The append of",
                             "was refused, but took effect"},
    [SIM_MISREAD_DIRTY] = {"has it", "The write of",
                           "was refused, but a read returned it"},
    [SIM_MISREAD_MISSING] = {"misses the append", "The append of",
                             "was acknowledged, but a later read lacks it"},
    [SIM_MISREAD_CAME_BACK] = {"misses the delete", "The value",
                               "came back after it was deleted"},
};

/* Reports the violation. Its evidence is the operation that ends the
 * contradiction, then the last others. */
static void report(const struct sim_cluster *cluster,
                   const struct sim_clients *clients,
                   const struct sim_linearizability *found,
                   struct sim_checker *checker)
{
    const struct sim_history *history = sim_clients_history(clients);
    struct sim_clients_words words = sim_clients_words(clients);
    struct sim_linearizability_proof proof =
        sim_linearizability_prove(history, found, MAX_WORK);
    uint32_t last_id = find_last(history, found);
    const struct sim_history_operation *last =
        sim_history_get(history, last_id);
    struct sim_misread misread = sim_misread_of(clients, last);
    /* In a window that could not be narrowed, the last read may be innocent. */
    bool is_plain = found->smallest && misread.kind == SIM_MISREAD_NONE &&
                    !sim_clients_is_list(clients, found->key);
    uint64_t newer = is_plain ? newer_value(history, &proof, last) : 0;
    struct sim_phrase headline = {""};
    struct sim_lost_write lost = {.write = NULL};
    const char *label = newer != 0 ? SIM_EVIDENCE_STALE : "fits no order";
    char room[SIM_VIOLATION_TEXT_SIZE];
    if (newer != 0) {
        lost = sim_lost_write_find(cluster, history, last, newer);
    }
    if (lost.write != NULL) {
        struct sim_text text = sim_text_in(room, sizeof room);
        sim_lost_write_describe(&lost, &words.base, &text);
        label = "misses the write";
    } else if (misread.kind != SIM_MISREAD_NONE) {
        char operation[SIM_OPERATION_TEXT_SIZE];
        struct sim_text text = sim_text_in(room, sizeof room);
        label = misreads[misread.kind].label;
        headline =
            sim_phrase("%s v%" PRIu64 " %s", misreads[misread.kind].before,
                       misread.value, misreads[misread.kind].after);
        sim_text_add(&text, "t%s; %s", headline.text + 1,
                     sim_clients_describe(clients, misread.write, operation));
        sim_text_add(&text, "; %s",
                     sim_clients_describe(clients, last_id, operation));
    } else {
        sim_linearizability_describe(history, found, &words.base, room,
                                     sizeof room);
    }
    sim_checker_history(checker, found->n_operations, room);
    struct sim_evidence *evidence = sim_checker_evidence(checker);
    sim_show_operation(evidence, label, last);
    for (size_t i = proof.n_operations; i > 0; i--) {
        const struct sim_history_operation *other =
            sim_history_get(history, proof.operations[i - 1]);
        if (other != last) {
            sim_show_operation(evidence, "", other);
        }
    }
    show_headline(&lost, last, newer, evidence);
    if (misread.kind != SIM_MISREAD_NONE) {
        sim_show_headline(evidence, "%s", headline.text);
    }
    free(proof.operations);
}

uint64_t sim_run_check_history(const struct sim_cluster *cluster,
                               const struct sim_clients *clients,
                               struct sim_checker *checker, bool *is_undecided)
{
    struct sim_linearizability found;
    uint64_t checked = 0;
    if (checker == NULL) {
        return 0;
    }
    sim_linearizability_check(sim_clients_history(clients), MAX_WORK, &found);
    *is_undecided = found.verdict == SIM_LINEARIZABILITY_UNDECIDED;
    if (!*is_undecided) {
        checked = found.n_operations;
        if (found.verdict != SIM_NOT_LINEARIZABLE) {
            sim_checker_history(checker, checked, NULL);
        } else if (sim_checker_violation(checker) == NULL) {
            report(cluster, clients, &found, checker);
        }
    }
    sim_linearizability_free(&found);
    return checked;
}
