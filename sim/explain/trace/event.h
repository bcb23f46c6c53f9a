/* Events of the simulated world around the nodes, such as faults and their
 * consequences. Here, a step is an item of the scenario's script of faults. The
 * operator requests other members or leaders. */
#ifndef SIM_TRACE_EVENT_H
#define SIM_TRACE_EVENT_H

#include "sim/base/text.h"
#include "sim/explain/trace/trace.h"
#include "sim/scenario/action_table.h"

/* The comments name the fields that each kind fills. */
enum sim_world_event_kind {
    /* A fault begins: `action`, `nodes`, `links`, and its serial `number`. */
    SIM_WORLD_FAULT,
    SIM_WORLD_FAULT_END, /* A fault ends, with the same fields. */
    /* These events have one `node`. */
    SIM_WORLD_CRASH,          /* With `role`, `term` and `unfinished`. */
    SIM_WORLD_STOP,           /* A clean stop, with `role` and `term`. */
    SIM_WORLD_STOP_PUT_OFF,   /* A stop waits for a leadership transfer. */
    SIM_WORLD_EXIT,           /* A program exits with the code `number`. */
    SIM_WORLD_RESTART,        /* The node starts again. */
    SIM_WORLD_OTHER_SETTINGS, /* It restarted with other Raft settings. */
    SIM_WORLD_NEW_VERSION,    /* The node starts with an upgrade. */
    SIM_WORLD_SLOW_APPLY,     /* An apply takes `number` microseconds. */
    SIM_WORLD_SLOW_RESTORE,   /* Loading a snapshot takes `number` us. */
    SIM_WORLD_PAUSE,
    SIM_WORLD_RESUME,
    SIM_WORLD_WRITE_FAILED,  /* `number` identifies the write. */
    SIM_WORLD_DOWN_BY_WRITE, /* A failed write took the node down. */
    SIM_WORLD_CALL_FAILED,   /* With `call`; `number` is a send's receiver. */
    SIM_WORLD_DOWN_BY_CALL,  /* The node stopped itself after a failed call. */
    /* Durable writes are lost; `term` and `number` entries are left. */
    SIM_WORLD_WRITES_LOST,
    SIM_WORLD_FILES, /* `text` says what has happened to the node's files. */
    SIM_WORLD_CLAIM, /* The node says that it leads `term`, which may be 0. */
    SIM_WORLD_ADMIN_DONE,         /* `text` is like "has added node 3". */
    SIM_WORLD_CORRUPTION_SPARED,  /* Skipped, to keep enough intact disks. */
    SIM_WORLD_NOTHING_TO_CORRUPT, /* The disk lacks the chosen record. */
    SIM_WORLD_TORN_RECORD, /* A start drops the half-written entry `number`. */
    /* A start fails on the corrupted `record` at index `number`, or `text`. */
    SIM_WORLD_START_REFUSED,
    SIM_WORLD_REQUEST_LOST,  /* A client's request to it is lost. */
    SIM_WORLD_RESPONSE_LOST, /* Its answer to a client is lost. */
    /* These events concern the whole run. */
    /* The operator's request `action`, in `request` and in words in `text`. */
    SIM_WORLD_OPERATOR,
    SIM_WORLD_SCENARIO_END,   /* The duration is over, and all faults end. */
    SIM_WORLD_LAST_REQUESTS,  /* Each kind of request is tried once more. */
    SIM_WORLD_LAST_REQUEST,   /* A client makes the final request `text`. */
    SIM_WORLD_LIVENESS_CHECK, /* `text` says what `node` has to do. */
    SIM_WORLD_OVERLOAD,       /* `number` entries are not committed. */
    SIM_WORLD_TEXT, /* The simulator's caller has added the note `text`. */
};

/* What an event says about a request of the operator. */
struct sim_world_request {
    enum sim_request_news {
        SIM_REQUEST_MADE,
        SIM_REQUEST_POSTPONED,
        SIM_REQUEST_REJECTED,
        SIM_REQUEST_REJECTED_PERMANENTLY,
    } news;
    struct sim_set nodes,
        by; /* The nodes that it names, and their replacements. */
};

struct sim_world_event {
    enum sim_world_event_kind kind;
    uint32_t node; /* The one node concerned, or SIM_NONE. */
    /* What caused the event: a step or a nemesis (random fault), or NULL. */
    const struct sim_action *origin;
    /* The fault or request itself: a cut, say, while `origin` is its heal. */
    const struct sim_action *action;
    uint32_t *nodes; /* The affected nodes, in the order of the action. */
    /* A link leads from a to b, and SIM_NONE stands for the clients. A link may
     * be listed twice. */
    struct sim_pair *links;
    uint32_t n_nodes, n_links;
    bool hides_role;    /* `role` and `term` are not known. */
    enum sim_role role; /* The node's role before the event. */
    /* Whether writes were in progress; `unfinished` says which survive. */
    bool has_unfinished;
    enum sim_unfinished unfinished;
    enum sim_record record; /* The kind of disk record that is corrupted. */
    enum sim_call_kind call;
    uint64_t term;    /* The node's term. */
    uint64_t number;  /* A count, id, index or duration, by kind. */
    const char *text; /* Words for the trace; see each kind above. */
    struct sim_world_request request;
};

/* Returns a deep copy in one block of memory, which the caller frees. */
struct sim_world_event *
sim_world_event_copy(const struct sim_world_event *event);

/* Returns all nodes of the event: `node`, `nodes` and the ends of `links`. */
struct sim_set sim_world_event_nodes(const struct sim_world_event *event);

/* Returns whether `links` has the link from `from` to `to`. */
bool sim_world_event_has_link(const struct sim_world_event *event,
                              uint32_t from, uint32_t to);

/* Appends the text of the trace: "isolate: 3 1->3, 2->3, 3->1, 3->2
 * (/faults/0)". A long list ends with "...". */
void sim_world_event_describe(struct sim_text *text,
                              const struct sim_world_event *event);

/* Appends the trace's text, but with a count in place of more than
 * SIM_LISTED_LINKS links: "cut: (4 links, all to 3) (/faults/0)". */
#define SIM_LISTED_LINKS 2u
void sim_world_event_summarize(struct sim_text *text,
                               const struct sim_world_event *event);

/* Appends the origin's JSON path, as in " (/faults/2)"; nothing for NULL. */
void sim_origin_describe(struct sim_text *text,
                         const struct sim_action *origin);

/* Writes the event's line to the trace, without changing the run's hash. */
void sim_trace_world_event(struct sim_trace *trace, uint64_t time_us,
                           const struct sim_world_event *event);

/* Adds a packet that arrives to the run's hash, and writes its line. It goes
 * from a client program to the node if `is_request`, and otherwise back. */
void sim_trace_client_packet(struct sim_trace *trace, uint64_t time_us,
                             uint32_t program, uint32_t node, bool is_request,
                             const uint8_t *bytes, size_t size);

/* Returns whether the trace's current line is of an event with an `origin`. */
bool sim_trace_has_cause(const struct sim_trace *trace);

#endif
