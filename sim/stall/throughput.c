#include "sim/stall/throughput.h"

#include "sim/base/numbers.h"
#include "sim/configuration.h"
#include "sim/record/timeline.h"

static void count_message(struct sim_traffic_counts *counts,
                          const struct rec_message *sent)
{
    counts->sent++;
    counts->arrived += sent->arrived != REC_NONE;
    counts->lost += sent->outcome == REC_LOST_BY_CHANCE;
}

struct sim_traffic sim_traffic_of(const struct sim_recorder *rec, uint32_t from,
                                  uint32_t to, struct sim_interval time)
{
    struct sim_traffic traffic = {.mean_us = 0};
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
            took_us += sim_rec_get(rec, sent->arrived)->time_us - sent->left_us;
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

/* Counts requests, and derives the mean commit time by Little's law. */
static void measure_steps(const struct sim_recorder *rec,
                          struct sim_interval time,
                          struct sim_throughput *throughput)
{
    uint64_t appended = 0;
    uint64_t committed = 0;
    uint64_t waited_us = 0;
    uint64_t step_us = time.from_us;
    uint32_t end = sim_rec_count_before(rec, time.until_us);
    for (uint32_t at = 0; at < end; at++) {
        const struct rec_record *r = sim_rec_get(rec, at);
        if (r->kind != REC_STEP) {
            continue;
        }
        if (r->time_us >= time.from_us) {
            bool is_busy = r->put_off && r->view.role == SIM_LEADER;
            throughput->commands_put_off +=
                is_busy && r->input == SIM_INPUT_PROPOSAL;
            throughput->reads_put_off += is_busy && r->input == SIM_INPUT_READ;
            if (appended > committed) {
                waited_us += (appended - committed) * (r->time_us - step_us);
            }
            step_us = r->time_us;
            if (r->view.commit_index > committed) {
                throughput->commits += r->view.commit_index - committed;
            }
        }
        appended =
            r->accepted && r->accepted_index > 0 ? r->accepted_index : appended;
        committed = sim_max(committed, r->view.commit_index);
    }
    if (throughput->commits > 0) {
        throughput->commit_us = waited_us / throughput->commits;
    }
}

static void measure_client_waits(const struct sim_recorder *rec,
                                 struct sim_interval time,
                                 struct sim_throughput *throughput)
{
    for (size_t i = 0; i < rec->n_operations; i++) {
        const struct rec_operation *operation = &rec->operations[i];
        if (operation->text != SIZE_MAX && operation->node != SIM_NONE &&
            operation->called_us >= time.from_us &&
            operation->answered_us < time.until_us) {
            throughput->operations++;
            throughput->waited_us +=
                operation->answered_us - operation->called_us;
            if (operation->client >= throughput->n_clients) {
                throughput->n_clients = operation->client + 1;
            }
        }
    }
}

struct sim_throughput sim_throughput_of(const struct sim_recorder *rec,
                                        struct sim_interval time)
{
    struct sim_throughput throughput = {0};
    measure_steps(rec, time, &throughput);
    measure_client_waits(rec, time, &throughput);
    return throughput;
}
