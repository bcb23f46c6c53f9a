#include "sim/explain/stall/write_time.h"
#include "sim/configuration.h"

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
