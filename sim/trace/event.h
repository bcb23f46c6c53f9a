/* What happens to the world around the nodes, as data: faults, and what comes
 * of them. Observers read the fields; event.c alone puts them into words. */
#ifndef SIM_TRACE_EVENT_H
#define SIM_TRACE_EVENT_H

#include "sim/base/text.h"
#include "sim/scenario/action_table.h"
#include "sim/trace/trace.h"

/* Beside each kind, the fields that it fills. */
enum sim_world_event_kind {
    SIM_WORLD_FAULT,     /* action, nodes, links; number: of the fault */
    SIM_WORLD_FAULT_END, /* the same */
    /* Events of one `node`: */
    SIM_WORLD_CRASH,        /* role, term, has_unfinished, unfinished */
    SIM_WORLD_STOP,         /* role, term */
    SIM_WORLD_STOP_PUT_OFF, /* it transfers its leadership first */
    SIM_WORLD_RESTART,
    SIM_WORLD_OTHER_SETTINGS, /* after its restart */
    SIM_WORLD_SLOW_APPLY,     /* number: the microseconds that it takes */
    SIM_WORLD_SLOW_RESTORE,   /* the same */
    SIM_WORLD_PAUSE,
    SIM_WORLD_RESUME,
    SIM_WORLD_WRITE_FAILED,      /* number: of the write */
    SIM_WORLD_DOWN_BY_WRITE,     /* that took it down */
    SIM_WORLD_WRITES_LOST,       /* term, number: the last index that is left */
    SIM_WORLD_FILES,             /* words: what has happened to its files */
    SIM_WORLD_CORRUPTION_SPARED, /* too few intact disks would be left */
    SIM_WORLD_NOTHING_TO_CORRUPT,
    SIM_WORLD_TORN_RECORD,   /* number: its index */
    SIM_WORLD_START_REFUSED, /* record; number: the index of an entry */
    SIM_WORLD_REQUEST_LOST,  /* from a client */
    SIM_WORLD_ANSWER_LOST,   /* to a client */
    /* Events of the run: */
    SIM_WORLD_OPERATOR,       /* action; words: a request, and its fate */
    SIM_WORLD_SCENARIO_END,   /* everything heals */
    SIM_WORLD_LAST_REQUESTS,  /* begin */
    SIM_WORLD_LAST_REQUEST,   /* words: which one */
    SIM_WORLD_LIVENESS_CHECK, /* node; words: what it has to do */
    SIM_WORLD_OVERLOAD,       /* number: the entries that are not committed */
    SIM_WORLD_TEXT,           /* words: of a program that uses the library */
};

struct sim_world_event {
    enum sim_world_event_kind kind;
    uint32_t node;
    const struct sim_action *origin; /* the step or nemesis that caused it;
                                        NULL: none did */
    const struct sim_action *action; /* for a healed fault, not the origin */
    uint32_t *nodes;                 /* as they were named */
    struct sim_pair *links; /* from a to b; SIM_NONE: the clients. One may be
                               there twice */
    uint32_t n_nodes, n_links;
    bool hides_role; /* `role` and `term` are not known. */
    enum sim_role role;
    bool has_unfinished; /* writes, and what becomes of them: */
    enum sim_unfinished unfinished;
    enum sim_record record;
    uint64_t term, number;
    const char *words;
};

/* Returns a copy with its own nodes, links and words, in one block to
 * free(). */
struct sim_world_event *
sim_world_event_copy(const struct sim_world_event *event);

/* Returns its node, its nodes, and both ends of its links. */
struct sim_set sim_world_event_nodes(const struct sim_world_event *event);

bool sim_world_event_has_link(const struct sim_world_event *event,
                              uint32_t from, uint32_t to);

/* Appends the words of the trace: "isolate: 3 1->3, 2->3, 3->1, 3->2
 * (/faults/0)". A long list ends with "...". */
void sim_world_event_describe(struct sim_text *text,
                              const struct sim_world_event *event);

/* Appends the same, but only counts more than SIM_LISTED_LINKS links: "cut: (4
 * links, all to 3) (/faults/0)". */
#define SIM_LISTED_LINKS 2u
void sim_world_event_summarize(struct sim_text *text,
                               const struct sim_world_event *event);

/* Appends " (/faults/2)"; nothing for NULL. */
void sim_origin_describe(struct sim_text *text,
                         const struct sim_action *origin);

/* Writes the event's line to the trace. It does not enter the hash. */
void sim_trace_world_event(struct sim_trace *trace, uint64_t time_us,
                           const struct sim_world_event *event);

/* Tells a sink whether a step or a nemesis caused the line that it is given. */
bool sim_trace_has_cause(const struct sim_trace *trace);

#endif
