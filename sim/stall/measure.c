/* Measures the messages, writes, commits and client waits in an interval of a
 * recorded run, to diagnose a stall. */
#include <stdlib.h>

#include "sim/base/memory.h"
#include "sim/base/numbers.h"
#include "sim/configuration.h"
#include "sim/stall/internal.h"

static void count_message(struct stall_counts *counts,
                          const struct rec_message *sent)
{
    counts->sent++;
    counts->arrived += sent->arrived != REC_NONE;
    if (sent->outcome == REC_LOST_BY_CHANCE) {
        counts->lost++;
        counts->last_lost = sent;
    }
}

struct stall_traffic stall__traffic(const struct stall *stall, uint32_t from,
                                    uint32_t to, struct sim_interval time)
{
    const struct sim_recorder *rec = stall->rec;
    struct stall_traffic traffic = {.from = from, .to = to};
    uint64_t took_us = 0;
    for (size_t i = 0; i < rec->n_messages; i++) {
        const struct rec_message *sent = &rec->messages[i];
        if (!sim_is_within(time, sent->left_us) ||
            (from != SIM_NONE && sent->from != from) ||
            (to != SIM_NONE && sent->to != to)) {
            continue;
        }
        count_message(&traffic.all, sent);
        count_message(&traffic.by_kind[sent->message.kind], sent);
        if (sent->arrived != REC_NONE) {
            uint64_t arrived_us = sim_rec_get(rec, sent->arrived)->time_us;
            took_us += arrived_us - sent->left_us;
            traffic.in_flight += arrived_us >= time.until_us;
        }
        traffic.in_flight += sent->outcome == REC_IN_FLIGHT;
        if (sent->message.kind == SIM_MESSAGE_INSTALL_REQUEST &&
            (traffic.snapshot == NULL ||
             sent->message.place.index >
                 traffic.snapshot->message.place.index)) {
            traffic.snapshots++;
            traffic.snapshot = sent;
        }
    }
    traffic.mean_us =
        traffic.all.arrived > 0 ? took_us / traffic.all.arrived : 0;
    return traffic;
}

uint64_t sim_stall_write_us(const struct sim_recorder *rec,
                            const struct sim_set *nodes,
                            struct sim_interval time)
{
    uint64_t took_us = 0;
    uint64_t writes = 0;
    uint32_t end = sim_rec_count_before(rec, time.until_us);
    for (uint32_t at = sim_rec_count_before(rec, time.from_us); at < end;
         at++) {
        const struct rec_record *r = sim_rec_get(rec, at);
        if (r->kind != REC_DURABLE || !sim_set_has(nodes, r->node) ||
            r->stored == REC_NONE ||
            sim_rec_get(rec, r->stored)->tip == r->tip) {
            continue;
        }
        uint32_t got = REC_NONE; /* The log came to end there in this step. */
        for (uint32_t step = r->before;
             step != REC_NONE && sim_rec_get(rec, step)->kind == REC_STEP &&
             (got == REC_NONE || sim_rec_get(rec, step)->tip == r->tip);
             step = sim_rec_get(rec, step)->before) {
            got = sim_rec_get(rec, step)->tip == r->tip ? step : got;
        }
        if (got != REC_NONE) {
            took_us += r->time_us - sim_rec_get(rec, got)->time_us;
            writes++;
        }
    }
    return writes > 0 ? took_us / writes : 0;
}

void stall__close_gap(struct sim_interval *longest, uint64_t *last_us,
                      uint64_t now_us)
{
    if (now_us - *last_us > sim_length_us(*longest)) {
        *longest = (struct sim_interval){*last_us, now_us};
    }
    *last_us = now_us;
}

static void count_requests(struct stall_activity *activity,
                           const struct rec_record *r)
{
    bool refused = r->put_off && r->view.role == SIM_LEADER;
    activity->commands.asked += r->accepted && r->accepted_index > 0;
    activity->commands.refused += refused && r->input == SIM_INPUT_PROPOSAL;
    activity->reads.asked += r->input == SIM_INPUT_READ;
    activity->reads.refused += refused && r->input == SIM_INPUT_READ;
    activity->reads.served += r->n_ready;
}

/* Counts requests, and derives the mean commit time by Little's law. */
static void measure_steps(const struct sim_recorder *rec,
                          struct sim_interval time,
                          struct stall_activity *activity)
{
    uint64_t appended = 0;
    uint64_t committed = 0;
    uint64_t waited_us = 0;
    uint64_t step_us = time.from_us; /* the last step, commit and read */
    uint64_t commit_us = time.from_us;
    uint64_t read_us = time.from_us;
    uint32_t end = sim_rec_count_before(rec, time.until_us);
    for (uint32_t at = 0; at < end; at++) {
        const struct rec_record *r = sim_rec_get(rec, at);
        if (r->kind != REC_STEP) {
            continue;
        }
        if (r->time_us >= time.from_us) {
            count_requests(activity, r);
            if (appended > committed) {
                waited_us += (appended - committed) * (r->time_us - step_us);
            }
            step_us = r->time_us;
            if (r->view.commit_index > committed) {
                activity->commands.served += r->view.commit_index - committed;
                stall__close_gap(&activity->commands.gap, &commit_us,
                                 r->time_us);
            }
            if (r->n_ready > 0) {
                stall__close_gap(&activity->reads.gap, &read_us, r->time_us);
            }
        }
        appended =
            r->accepted && r->accepted_index > 0 ? r->accepted_index : appended;
        committed = sim_max(committed, r->view.commit_index);
    }
    stall__close_gap(&activity->commands.gap, &commit_us, time.until_us);
    stall__close_gap(&activity->reads.gap, &read_us, time.until_us);
    if (activity->commands.served > 0) {
        activity->commit_us = waited_us / activity->commands.served;
    }
}

static void measure_client_waits(const struct sim_recorder *rec,
                                 struct sim_interval time,
                                 struct stall_activity *activity)
{
    uint64_t *responses = sim_calloc(rec->n_operations + 1, sizeof *responses);
    size_t n = 0;
    for (size_t i = 0; i < rec->n_operations; i++) {
        const struct rec_operation *operation = &rec->operations[i];
        bool ended = operation->text != SIZE_MAX &&
                     operation->answered_us < time.until_us;
        uint64_t from_us = sim_max(operation->called_us, time.from_us);
        uint64_t until_us = ended ? operation->answered_us : time.until_us;
        if (until_us > from_us) {
            activity->operations++;
            activity->waited_us += until_us - from_us;
            if (operation->client >= activity->n_clients) {
                activity->n_clients = operation->client + 1;
            }
        }
        if (ended && operation->node != SIM_NONE && until_us >= time.from_us) {
            responses[n++] = until_us;
        }
    }
    responses[n++] = time.until_us;
    qsort(responses, n, sizeof *responses, sim_compare_numbers);
    for (size_t i = 0; i < n; i++) {
        stall__close_gap(&activity->unanswered, &time.from_us, responses[i]);
    }
    free(responses);
}

struct stall_activity stall__activity(const struct stall *stall,
                                      struct sim_interval time)
{
    struct stall_activity activity = {0};
    measure_steps(stall->rec, time, &activity);
    measure_client_waits(stall->rec, time, &activity);
    return activity;
}
