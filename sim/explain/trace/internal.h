/* What the files of the trace share: the record of text that is being made. */
#ifndef SIM_TRACE_INTERNAL_H
#define SIM_TRACE_INTERNAL_H

#include "sim/base/json_write.h"
#include "sim/explain/trace/event.h"
#include "sim/explain/trace/listener.h"

/* A record longer than the first goes to the sink in parts; a line longer than
 * the second, which has room for any configuration, is cut. */
#define TRACE_RECORD_SIZE 16384u
#define TRACE_LINE_SIZE 1280u

struct sim_trace {
    const struct sim_node_type *node_type;
    struct sim_trace_sink *sink;
    struct sim_step_watcher *watcher; /* NULL: none */
    struct sim_listener *listener;    /* NULL: none */
    enum sim_trace_format format;
    struct sim_json_writer json; /* the line of JSON that is being made */
    struct trace_etcd *etcd;     /* NULL: another format */
    uint64_t from_step;
    bool tells_all_events; /* also those before that step */
    bool unhashed;
    uint64_t disk_error_step; /* the last in which the disk failed a call */
    uint64_t last_step;
    struct sim_hash hash;
    struct sim_hash begun_hash; /* with the input of step `begun` */
    uint64_t begun;
    const char *cause_list; /* NULL: events have no cause in the scenario */
    uint32_t cause_place;
    size_t size;          /* of the record so far, whole lines */
    struct sim_text line; /* being made, after these */
    char record[TRACE_RECORD_SIZE];
    uint64_t told;                   /* the step whose input is in: */
    char input[TRACE_LINE_SIZE + 1]; /* a line of the story; empty between steps
                                      */
};

static inline bool trace__wants(const struct sim_trace *trace,
                                enum sim_trace_format format)
{
    return trace->format == format && sim_trace_wants_text(trace);
}

/* Begins a line about a node, or with SIM_NONE about the world. */
void trace__begin_line(struct sim_trace *trace, uint64_t time_us,
                       uint32_t node);

/* More of that line; `format` is printf's. */
void trace__add(struct sim_trace *trace, const char *format, ...);

/* Appends " (/faults/2)"; nothing if `list` is NULL. */
void trace__add_cause(struct sim_text *text, const char *list, uint32_t place);

/* A whole record about the world; `origin` may be NULL. */
void trace__tell_world(struct sim_trace *trace, uint64_t time_us,
                       const struct sim_action *origin, const char *words);

/* "append_request lost: term 3, …"; a `fate` of NULL is left out. */
void trace__add_message(struct sim_trace *trace, const uint8_t *bytes,
                        size_t size, const char *fate);

/* Ends that line. */
void trace__end_line(struct sim_trace *trace);

/* Hands the lines made so far to the sink. */
void trace__flush(struct sim_trace *trace);

/* A whole line about the step's node. */
void trace__tell(struct sim_trace *trace, const struct sim_observation *step,
                 const char *format, ...);

/* "(120 bytes)" */
void trace__add_size(struct sim_trace *trace, size_t size);

/* Puts what a step gets into trace->input. */
void trace__tell_begin(struct sim_trace *trace,
                       const struct sim_observation *step);

/* The lines of one step, as one record. */
void trace__tell_step(struct sim_trace *trace,
                      const struct sim_observation *step);

/* Those of one of its outputs. */
void trace__tell_output(struct sim_trace *trace,
                        const struct sim_observation *step,
                        const struct sim_output *output);

/* The hash with all that the step is, see sim_trace_step: first what went in,
 * then what came out. */
struct sim_hash trace__with_input(struct sim_hash hash,
                                  const struct sim_observation *step);
struct sim_hash trace__with_answer(struct sim_hash hash,
                                   const struct sim_observation *step);

#endif
