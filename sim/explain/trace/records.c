/* Writes the records that both JSON Lines and etcd's TLA+ format have. */
#include "sim/explain/trace/records.h"

#include "sim/explain/trace/etcd.h"
#include "sim/explain/trace/json.h"

bool sim_trace_wants_records(const struct sim_trace *trace)
{
    return trace->format != SIM_TRACE_STORY && sim_trace_wants_text(trace);
}

void sim_trace_run(struct sim_trace *trace, const struct sim_trace_run *run)
{
    if (trace__wants(trace, SIM_TRACE_JSONL)) {
        trace_json__run(trace, run);
    } else if (trace__wants(trace, SIM_TRACE_ETCD_TLA)) {
        trace_etcd__run(trace, run);
    }
}

void sim_trace_life(struct sim_trace *trace, struct sim_trace_moment at,
                    const struct sim_trace_life *life)
{
    if (trace__wants(trace, SIM_TRACE_JSONL)) {
        trace_json__life(trace, at, life);
    } else if (trace__wants(trace, SIM_TRACE_ETCD_TLA)) {
        trace_etcd__life(trace, life);
    }
}

void sim_trace_durable(struct sim_trace *trace, struct sim_trace_moment at,
                       const struct sim_trace_durable *durable)
{
    if (trace__wants(trace, SIM_TRACE_JSONL)) {
        trace_json__durable(trace, at, durable);
    } else if (trace__wants(trace, SIM_TRACE_ETCD_TLA)) {
        trace_etcd__durable(trace, durable);
    }
}

void sim_trace_leave(struct sim_trace *trace, struct sim_trace_moment at,
                     uint32_t from, uint32_t to, const uint8_t *bytes,
                     size_t size)
{
    if (trace__wants(trace, SIM_TRACE_JSONL)) {
        trace_json__leave(trace, at, from, to, bytes, size);
    } else if (trace__wants(trace, SIM_TRACE_ETCD_TLA)) {
        trace_etcd__leave(trace, from);
    }
}

void sim_trace_doubled(struct sim_trace *trace)
{
    if (trace__wants(trace, SIM_TRACE_ETCD_TLA)) {
        trace_etcd__doubled(trace);
    }
}
