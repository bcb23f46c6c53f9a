#include "sim/engine/run/lost_write.h"

#include "sim/checks/linearizability/linearizability.h"
#include "sim/configuration.h"
#include "sim/explain/record/phrases.h"

/* A longer key or value is cut. */
#define TEXT_SIZE 96u

/* Returns the next operation from `*id` on that has its answer, or NULL. */
static const struct sim_history_operation *
next_answered(const struct sim_history *history, uint32_t *id)
{
    for (*id = sim_history_next(history, *id); *id < sim_history_count(history);
         *id = sim_history_next(history, *id + 1)) {
        if (sim_history_get(history, *id)->outcome == SIM_HISTORY_RETURNED) {
            return sim_history_get(history, (*id)++);
        }
    }
    return NULL;
}

/* Returns the acknowledged write of the value, or NULL if there is none, or if
 * a read has returned the value since `read` began. */
static const struct sim_history_operation *
find_write(const struct sim_history *history,
           const struct sim_history_operation *read, uint64_t value)
{
    const struct sim_history_operation *write = NULL;
    const struct sim_history_operation *at;
    for (uint32_t id = 0; (at = next_answered(history, &id)) != NULL;) {
        if (at->request.key != read->request.key) {
            continue;
        }
        if (at->request.kind == SIM_HISTORY_WRITE) {
            bool is_it =
                at->request.value == value && at->returned < read->invoked;
            write = is_it ? at : write;
        } else if (at->result.value == value && at->returned > read->invoked) {
            return NULL;
        }
    }
    return write;
}

static void find_crashes(const struct sim_crashes *crashes,
                         struct sim_lost_write *lost)
{
    for (size_t i = 0; i < crashes->count; i++) {
        const struct sim_crash *crash = &crashes->items[i];
        if (crash->time_us < lost->write->invoked_us ||
            crash->time_us > lost->read->returned_us) {
            continue;
        }
        sim_set_add(&lost->crashed, crash->node);
        if (lost->crash == NULL ||
            (lost->crash->files == NULL && crash->files != NULL)) {
            lost->crash = crash;
        }
    }
}

/* Returns whether a read got the old value after the scenario's end, or after
 * the cluster had served a write that came after the crash. */
static bool is_lasting(const struct sim_history *history,
                       const struct sim_lost_write *lost, uint64_t end_us)
{
    uint64_t works_us = end_us;
    const struct sim_history_operation *at;
    for (uint32_t id = 0; (at = next_answered(history, &id)) != NULL;) {
        if (at->request.kind == SIM_HISTORY_WRITE) {
            if (at->invoked_us > lost->crash->time_us &&
                at->returned_us < works_us) {
                works_us = at->returned_us;
            }
        } else if (at->request.key == lost->read->request.key &&
                   at->result.value == lost->read->result.value &&
                   at->returned_us >= works_us) {
            return true;
        }
    }
    return false;
}

struct sim_lost_write
sim_lost_write_find(const struct sim_cluster *cluster,
                    const struct sim_history *history,
                    const struct sim_history_operation *read, uint64_t value)
{
    struct sim_lost_write lost = {.write = find_write(history, read, value),
                                  .read = read};
    if (lost.write != NULL) {
        find_crashes(sim_cluster_crashes(cluster), &lost);
    }
    bool is_majority = 2 * sim_set_count(&lost.crashed) > cluster->n;
    if (lost.crash != NULL && !is_majority &&
        !sim_set_has(&lost.crashed, lost.write->result.node)) {
        lost.crash = NULL;
    }
    if (lost.write != NULL && cluster->traits.exempt.stale_reads) {
        lost.is_clear = true;
        lost.waited_us = cluster->scenario->expect.progress_within_us;
        return lost;
    }
    if (lost.crash == NULL) {
        return (struct sim_lost_write){.write = NULL};
    }
    lost.is_clear = (is_majority && lost.crash->files != NULL) ||
                    is_lasting(history, &lost, cluster->scenario->duration_us);
    return lost;
}

static void add_value(struct sim_text *text,
                      const struct sim_history_words *words, uint64_t value)
{
    char room[TEXT_SIZE];
    sim_text_put(text, value == 0
                           ? "no value"
                           : words->value(words, value, room, sizeof room));
}

static void add_crashes(struct sim_text *text,
                        const struct sim_lost_write *lost)
{
    sim_text_put(text,
                 sim_set_count(&lost->crashed) == 1 ? ". Node " : ". Nodes ");
    sim_rec_add_set(text, &lost->crashed);
    sim_text_put(text, " crashed");
    if (sim_set_count(&lost->crashed) > 1) {
        sim_text_add(text, ", node %u", lost->crash->node);
    }
    sim_text_add(text, " at %s", sim_seconds(lost->crash->time_us).text);
    if (lost->crash->files != NULL) {
        sim_text_add(text, " (%s)", lost->crash->files);
    }
}

void sim_lost_write_describe(const struct sim_lost_write *lost,
                             const struct sim_history_words *words,
                             struct sim_text *text)
{
    char room[TEXT_SIZE];
    const struct sim_history_operation *write = lost->write;
    sim_text_add(text, "node %u acknowledged the write of ",
                 write->result.node);
    add_value(text, words, write->request.value);
    bool was_under_way =
        lost->crash != NULL && lost->crash->time_us < write->returned_us;
    sim_text_add(text, " to key %s%s at %s",
                 words->key(words, write->request.key, room, sizeof room),
                 was_under_way ? ", and its answer arrived" : "",
                 sim_seconds(write->returned_us).text);
    if (lost->crash != NULL) {
        add_crashes(text, lost);
    }
    sim_text_add(text, ". At %s, client %u read ",
                 sim_seconds(lost->read->returned_us).text, lost->read->client);
    add_value(text, words, lost->read->result.value);
    sim_text_put(text, ", and no later read returned ");
    add_value(text, words, write->request.value);
    if (lost->waited_us > 0) {
        sim_text_add(text,
                     ". Reads may be stale, but the client had been asking one "
                     "node after the other for %s",
                     sim_span(lost->waited_us).text);
    }
}
