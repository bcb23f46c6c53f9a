#include "sim/explain/trace/trace.h"

#include <assert.h>
#include <inttypes.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "sim/explain/trace/contents.h"
#include "sim/explain/trace/disk_errors.h"
#include "sim/explain/trace/etcd.h"
#include "sim/explain/trace/json.h"

struct sim_trace *sim_trace_new(const struct sim_node_type *node_type,
                                struct sim_trace_sink *sink, uint64_t from_step)
{
    struct sim_trace *trace = sim_calloc(1, sizeof *trace);
    trace->node_type = node_type;
    trace->sink = sink;
    trace->from_step = from_step;
    return trace;
}

void sim_trace_free(struct sim_trace *trace)
{
    if (trace != NULL) {
        sim_json_writer_clear(&trace->json);
        trace_etcd__free(trace->etcd);
    }
    free(trace);
}

void sim_trace_set_format(struct sim_trace *trace, enum sim_trace_format format)
{
    trace->format = format;
}

void sim_trace_tell_all_events(struct sim_trace *trace)
{
    trace->tells_all_events = true;
}

void sim_trace_leave_unhashed(struct sim_trace *trace)
{
    trace->unhashed = true;
}

uint64_t sim_trace_hash(const struct sim_trace *trace)
{
    return sim_hash_value(&trace->hash);
}

/* --- lines --------------------------------------------------------------- */

void trace__flush(struct sim_trace *trace)
{
    if (trace->size > 0) {
        trace->sink->line(trace->sink, trace->record, trace->size);
        trace->size = 0;
    }
}

void trace__add(struct sim_trace *trace, const char *format, ...)
{
    va_list list;
    va_start(list, format);
    sim_text_add_list(&trace->line, format, list);
    va_end(list);
}

void trace__begin_line(struct sim_trace *trace, uint64_t time_us, uint32_t node)
{
    if (TRACE_RECORD_SIZE - trace->size < TRACE_LINE_SIZE) {
        trace__flush(trace);
    }
    trace->line = sim_text_in(trace->record + trace->size, TRACE_LINE_SIZE);
    trace__add(trace, "[%4" PRIu64 ".%06" PRIu64 "] ", time_us / 1000000,
               time_us % 1000000);
    if (node == SIM_NONE) {
        trace__add(trace, "-- ");
    } else {
        trace__add(trace, "%-2" PRIu32 " ", node);
    }
}

void trace__end_line(struct sim_trace *trace)
{
    trace->line.bytes[trace->line.size] = '\n';
    trace->size += trace->line.size + 1;
}

void trace__add_message(struct sim_trace *trace, const uint8_t *bytes,
                        size_t size, const char *fate)
{
    struct sim_message message = {.kind = SIM_MESSAGE_OTHER};
    trace->node_type->classify(bytes, size, &message);
    trace__add(trace, "%s%s%s: ", sim_message_kind_name(message.kind),
               fate != NULL ? " " : "", fate != NULL ? fate : "");
    sim_trace_add_contents(&trace->line, trace->node_type, bytes, size,
                           message.place);
}

/* --- calls --------------------------------------------------------------- */

void sim_trace_set_watcher(struct sim_trace *trace,
                           struct sim_step_watcher *watcher)
{
    trace->watcher = watcher;
}

bool sim_trace_wants_text(const struct sim_trace *trace)
{
    return trace->sink != NULL && (trace->tells_all_events ||
                                   trace->last_step + 1 >= trace->from_step);
}

static void tell_step(struct sim_trace *trace,
                      const struct sim_observation *step)
{
    switch (trace->format) {
    case SIM_TRACE_STORY:
        trace__tell_step(trace, step);
        break;
    case SIM_TRACE_JSONL:
        trace_json__step(trace, step);
        break;
    case SIM_TRACE_ETCD_TLA:
        trace_etcd__step(trace, step);
        break;
    }
}

static void begin_hash(struct sim_trace *trace,
                       const struct sim_observation *step)
{
    trace->begun = step->step;
    trace->begun_hash = trace__with_input(trace->hash, step);
}

void sim_trace_begin_step(struct sim_trace *trace,
                          const struct sim_observation *step)
{
    if (!trace->unhashed) {
        begin_hash(trace, step);
    }
    if (trace->sink != NULL && step->step >= trace->from_step &&
        trace->format == SIM_TRACE_STORY) {
        trace__tell_begin(trace, step);
    }
}

const char *sim_trace_unfinished(const struct sim_trace *trace)
{
    return trace->input;
}

void sim_trace_drop_step(struct sim_trace *trace)
{
    if (trace->input[0] != '\0') {
        trace->sink->line(trace->sink, trace->input, strlen(trace->input));
        trace->input[0] = '\0';
    }
}

void sim_trace_note_disk_error(struct sim_trace *trace, uint64_t step)
{
    trace->disk_error_step = step;
}

void sim_trace_step(struct sim_trace *trace, const struct sim_observation *step)
{
    assert(step->step > trace->last_step);
    if (!trace->unhashed) {
        if (trace->begun != step->step) {
            begin_hash(trace, step);
        }
        trace->hash = trace__with_answer(trace->begun_hash, step);
    }
    if (trace->sink != NULL && step->step >= trace->from_step) {
        tell_step(trace, step);
        trace->input[0] = '\0';
    }
    trace->last_step = step->step;
    if (trace->watcher != NULL) {
        trace->watcher->step(trace->watcher, step,
                             sim_hash_value(&trace->hash));
    }
}

void sim_trace_set_cause(struct sim_trace *trace, const char *list,
                         uint32_t place)
{
    trace->cause_list = list;
    trace->cause_place = place;
}

bool sim_trace_has_cause(const struct sim_trace *trace)
{
    return trace->cause_list != NULL;
}

void trace__add_cause(struct sim_text *text, const char *list, uint32_t place)
{
    if (list != NULL) {
        sim_text_add(text, " (%s/%" PRIu32 ")", list, place);
    }
}

void sim_trace_event(struct sim_trace *trace, uint64_t time_us,
                     const char *format, ...)
{
    char words[TRACE_LINE_SIZE];
    struct sim_text text = sim_text_in(words, sizeof words);
    va_list list;
    va_start(list, format);
    sim_text_add_list(&text, format, list);
    va_end(list);
    trace__add_cause(&text, trace->cause_list, trace->cause_place);
    if (trace__wants(trace, SIM_TRACE_STORY)) {
        trace__begin_line(trace, time_us, SIM_NONE);
        sim_text_put(&trace->line, words);
        trace__end_line(trace);
        trace__flush(trace);
    } else if (trace__wants(trace, SIM_TRACE_JSONL)) {
        trace_json__event(trace, time_us, words);
    }
}

void trace__tell_world(struct sim_trace *trace, uint64_t time_us,
                       const struct sim_action *origin, const char *words)
{
    if (origin != NULL) {
        sim_trace_set_cause(trace, origin->list, origin->place);
    }
    sim_trace_event(trace, time_us, "%s", words);
    sim_trace_set_cause(trace, NULL, 0);
}

void sim_trace_message(struct sim_trace *trace, uint64_t time_us, uint32_t from,
                       uint32_t to, const uint8_t *bytes, size_t size,
                       const char *fate)
{
    if (trace__wants(trace, SIM_TRACE_STORY)) {
        trace__begin_line(trace, time_us, SIM_NONE);
        trace__add(trace, "%" PRIu32 " -> %" PRIu32 "  ", from, to);
        trace__add_message(trace, bytes, size, fate);
        trace__end_line(trace);
        trace__flush(trace);
    } else if (trace__wants(trace, SIM_TRACE_JSONL)) {
        trace_json__fate(trace, time_us, from, to, bytes, size, fate);
    }
}
