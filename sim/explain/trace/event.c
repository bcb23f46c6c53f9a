#include "sim/explain/trace/event.h"

#include <inttypes.h>
#include <string.h>

#include "sim/base/memory.h"
#include "sim/configuration.h"
#include "sim/explain/trace/internal.h"
#include "sim/scenario/parsed.h"

/* A list of nodes and links is cut after so many bytes. */
#define LIST_SIZE 200u

static void *append(char **end, const void *bytes, size_t size)
{
    *end += size;
    return size == 0 ? NULL : memcpy(*end - size, bytes, size);
}

struct sim_world_event *
sim_world_event_copy(const struct sim_world_event *event)
{
    size_t links = event->n_links * sizeof *event->links;
    size_t nodes = event->n_nodes * sizeof *event->nodes;
    size_t string = event->text == NULL ? 0 : strlen(event->text) + 1;
    char *end = sim_calloc(1, sizeof *event + links + nodes + string);
    struct sim_world_event *copy = append(&end, event, sizeof *event);
    copy->links = append(&end, event->links, links);
    copy->nodes = append(&end, event->nodes, nodes);
    copy->text = append(&end, event->text, string);
    return copy;
}

static void include(struct sim_set *set, uint32_t node)
{
    if (node != SIM_NONE) {
        sim_set_add(set, node);
    }
}

struct sim_set sim_world_event_nodes(const struct sim_world_event *event)
{
    struct sim_set set = {{0}};
    include(&set, event->node);
    for (uint32_t i = 0; i < event->n_nodes; i++) {
        include(&set, event->nodes[i]);
    }
    for (uint32_t i = 0; i < event->n_links; i++) {
        include(&set, event->links[i].a);
        include(&set, event->links[i].b);
    }
    return set;
}

bool sim_world_event_has_link(const struct sim_world_event *event,
                              uint32_t from, uint32_t to)
{
    for (uint32_t i = 0; i < event->n_links; i++) {
        if (event->links[i].a == from && event->links[i].b == to) {
            return true;
        }
    }
    return false;
}

/* --- faults as text ------------------------------------------------------- */

static void add_end(struct sim_text *text, const char *before, uint32_t node)
{
    if (node == SIM_NONE) {
        sim_text_add(text, "%sclients", before);
    } else {
        sim_text_add(text, "%s%u", before, node);
    }
}

/* Adds " 35% of messages lost, 10% of messages twice:". */
static void add_conditions(struct sim_text *text, const struct sim_weather *set)
{
    const char *what =
        set->has_kind ? sim_message_kind_name(set->kind) : "messages";
    if (set->has_drop) {
        sim_text_add(text, " %s of %s lost%s", sim_percent(set->drop_ppm).text,
                     what, set->has_duplicate || set->has_delay ? "," : ":");
    }
    if (set->has_duplicate) {
        sim_text_add(text, " %s of %s twice%s",
                     sim_percent(set->duplicate_ppm).text, what,
                     set->has_delay ? "," : ":");
    }
    if (set->has_delay) {
        sim_text_add(text, " another delay of %s:", what);
    }
}

/* Adds " time of day set back by 1s:". */
static void add_day_shift(struct sim_text *text, int64_t us)
{
    if (us != 0) {
        sim_text_add(text,
                     " time of day set %s by %s:", us < 0 ? "back" : "forward",
                     sim_duration((uint64_t)(us < 0 ? -us : us)).text);
    }
}

/* Adds the nodes and the first `n_links` links: " 3 1->3, 2->3". */
static void add_list(struct sim_text *text, const struct sim_world_event *event,
                     uint32_t n_links)
{
    size_t most = text->size + LIST_SIZE;
    uint32_t node = 0;
    uint32_t link = 0;
    for (; node < event->n_nodes && text->size < most; node++) {
        add_end(text, " ", event->nodes[node]);
    }
    for (; link < n_links && text->size < most; link++) {
        add_end(text, link > 0 ? ", " : " ", event->links[link].a);
        add_end(text, "->", event->links[link].b);
    }
    sim_text_put(text, node < event->n_nodes || link < n_links ? " ..." : "");
}

/* Adds " (4 links, all to 3)". */
static void add_count(struct sim_text *text,
                      const struct sim_world_event *event)
{
    bool seen[SIM_MAX_NODES + 1][SIM_MAX_NODES + 1] = {{false}};
    struct sim_pair first = event->links[0];
    bool one_sender = true;
    bool one_receiver = true;
    uint32_t count = 0;
    for (uint32_t i = 0; i < event->n_links; i++) {
        struct sim_pair link = event->links[i];
        count += seen[link.a][link.b] ? 0 : 1;
        seen[link.a][link.b] = true;
        one_sender = one_sender && link.a == first.a;
        one_receiver = one_receiver && link.b == first.b;
    }
    sim_text_add(text, " (%u links", count);
    if (one_receiver) {
        add_end(text, ", all to ", first.b);
    } else if (one_sender) {
        add_end(text, ", all from ", first.a);
    }
    sim_text_put(text, ")");
}

static void add_fault(struct sim_text *text,
                      const struct sim_world_event *event, bool briefly)
{
    const struct sim_action *action = event->action;
    bool begins = event->kind == SIM_WORLD_FAULT;
    bool counts = briefly && event->n_links > SIM_LISTED_LINKS;
    sim_text_add(text, "%s%s:", begins ? "" : "end of ",
                 sim_action_name(action->kind));
    if (action->kind == SIM_ACTION_HEAL) {
        sim_text_put(text, action->heal_all ? " all" : " network");
    } else if (begins) {
        add_conditions(text, &action->weather);
        add_day_shift(text, sim_action_day_shift_us(action));
    }
    add_list(text, event, counts ? 0 : event->n_links);
    if (counts) {
        add_count(text, event);
    }
}

/* --- every event as text -------------------------------------------------- */

static void add_departure(struct sim_text *text, const char *how,
                          const struct sim_world_event *event)
{
    static const char *const outcomes[] = {
        [SIM_UNFINISHED_USUAL] = "partly lost",
        [SIM_UNFINISHED_RANDOM] = "partly lost",
        [SIM_UNFINISHED_LOST] = "lost",
        [SIM_UNFINISHED_KEPT] = "kept",
        [SIM_UNFINISHED_ANY_ORDER] = "partly lost, in any order",
        [SIM_UNFINISHED_TORN] = "torn",
    };
    sim_text_add(text, "%s: node %u", how, event->node);
    if (!event->hides_role) {
        sim_text_add(text, ", %s of term %" PRIu64, sim_role_name(event->role),
                     event->term);
    }
    if (event->has_unfinished) {
        sim_text_add(text, ", unfinished writes %s",
                     outcomes[event->unfinished]);
    }
}

/* The words of these kinds are fixed, except that some name the node. */
static const struct {
    const char *before, *after;
} plain[] = {
    [SIM_WORLD_STOP_PUT_OFF] = {"stop: node ",
                                " transfers its leadership first"},
    [SIM_WORLD_RESTART] = {"restart: node ", ""},
    [SIM_WORLD_OTHER_SETTINGS] = {"node ", " has other settings now"},
    [SIM_WORLD_NEW_VERSION] = {"upgrade: node ",
                               " runs the new version from now on"},
    [SIM_WORLD_PAUSE] = {"pause: node ", ""},
    [SIM_WORLD_RESUME] = {"resume: node ", ""},
    [SIM_WORLD_DOWN_BY_WRITE] = {"node ", " is down: a write failed"},
    [SIM_WORLD_DOWN_BY_CALL] = {"node ", " stops after a failed call"},
    [SIM_WORLD_CORRUPTION_SPARED] =
        {"the disk of node ",
         " is not corrupted: too few intact ones would be left"},
    [SIM_WORLD_NOTHING_TO_CORRUPT] =
        {"the disk of node ", " is not corrupted: it has no such record"},
    [SIM_WORLD_REQUEST_LOST] = {"a client's request to node ", " is lost"},
    [SIM_WORLD_RESPONSE_LOST] = {"an answer of node ", " to a client is lost"},
    [SIM_WORLD_OPERATOR] = {"request: ", ""},
    [SIM_WORLD_SCENARIO_END] = {"end of the scenario: everything heals", ""},
    [SIM_WORLD_LAST_REQUESTS] =
        {"end of the run: every kind of request is tried once more", ""},
    [SIM_WORLD_LAST_REQUEST] = {"a client asks ", ""},
    [SIM_WORLD_TEXT] = {"", ""},
};

static void add_refusal(struct sim_text *text,
                        const struct sim_world_event *event)
{
    if (event->text != NULL) {
        sim_text_add(text,
                     "node %u gives up after it has read a corrupted byte: %s",
                     event->node, event->text);
        return;
    }
    sim_text_add(text, "node %u refuses to start: wrong checksum in ",
                 event->node);
    if (event->record == SIM_RECORD_ENTRY) {
        sim_text_add(text, "entry %" PRIu64, event->number);
    } else {
        sim_text_put(text, event->record == SIM_RECORD_HARD_STATE
                               ? "the hard state"
                               : "the snapshot");
    }
}

static void add_slowness(struct sim_text *text,
                         const struct sim_world_event *event)
{
    sim_text_add(text, "node %u takes %s to %s", event->node,
                 sim_seconds(event->number).text,
                 event->kind == SIM_WORLD_SLOW_APPLY ? "apply entries"
                                                     : "restore a snapshot");
}

static void add_failed_call(struct sim_text *text,
                            const struct sim_world_event *event)
{
    if (event->call == SIM_CALL_SEND) {
        sim_text_add(text, "a send of node %u to node %" PRIu64 " fails",
                     event->node, event->number);
    } else {
        sim_text_add(text, "%s of node %u fails",
                     event->call == SIM_CALL_SAVE ? "a save" : "an allocation",
                     event->node);
    }
}

static void add_claim(struct sim_text *text,
                      const struct sim_world_event *event)
{
    const char *done = event->text != NULL ? event->text : "is done";
    sim_text_add(text, "node %u says that it %s", event->node,
                 event->kind == SIM_WORLD_CLAIM ? "leads" : done);
    if (event->term > 0) {
        sim_text_add(text, " term %" PRIu64, event->term);
    }
}

static const char *text_or(const struct sim_world_event *event,
                           const char *otherwise)
{
    return event->text != NULL ? event->text : otherwise;
}

static void add_description(struct sim_text *text,
                            const struct sim_world_event *event, bool briefly)
{
    enum sim_world_event_kind kind = event->kind;
    unsigned node = event->node;
    unsigned long long number = event->number;
    if (kind == SIM_WORLD_FAULT || kind == SIM_WORLD_FAULT_END) {
        add_fault(text, event, briefly);
    } else if (kind == SIM_WORLD_CRASH || kind == SIM_WORLD_STOP) {
        add_departure(text, kind == SIM_WORLD_CRASH ? "crash" : "stop", event);
    } else if (kind == SIM_WORLD_SLOW_APPLY || kind == SIM_WORLD_SLOW_RESTORE) {
        add_slowness(text, event);
    } else if (kind == SIM_WORLD_CALL_FAILED) {
        add_failed_call(text, event);
    } else if (kind == SIM_WORLD_EXIT) {
        sim_text_add(text, "node %u exits with code %llu", node, number);
    } else if (kind == SIM_WORLD_WRITE_FAILED) {
        sim_text_add(text, "disk of node %u: write %llu failed", node, number);
    } else if (kind == SIM_WORLD_WRITES_LOST) {
        sim_text_add(text,
                     "lost writes: the disk of node %u, which had reported "
                     "more as durable, holds term %" PRIu64
                     " and %llu entries now",
                     node, event->term, number);
    } else if (kind == SIM_WORLD_FILES) {
        sim_text_add(text, "files of node %u: %s", node,
                     text_or(event, "changed"));
    } else if (kind == SIM_WORLD_CLAIM || kind == SIM_WORLD_ADMIN_DONE) {
        add_claim(text, event);
    } else if (kind == SIM_WORLD_TORN_RECORD) {
        sim_text_add(text, "node %u drops the torn record of entry %llu", node,
                     number);
    } else if (kind == SIM_WORLD_START_REFUSED) {
        add_refusal(text, event);
    } else if (kind == SIM_WORLD_OVERLOAD) {
        sim_text_add(text,
                     "the wait for progress has no result: %llu entries are "
                     "not committed yet, and commands from before its own came "
                     "first",
                     number);
    } else if (kind == SIM_WORLD_LIVENESS_CHECK) {
        sim_text_add(text, "audit: node %u has to %s", node,
                     text_or(event, "go on"));
    } else if (node != SIM_NONE) {
        sim_text_add(text, "%s%u%s", plain[kind].before, node,
                     plain[kind].after);
    } else {
        sim_text_add(text, "%s%s", plain[kind].before, text_or(event, ""));
    }
}

void sim_origin_describe(struct sim_text *text, const struct sim_action *origin)
{
    if (origin != NULL) {
        trace__add_cause(text, origin->list, origin->place);
    }
}

void sim_world_event_describe(struct sim_text *text,
                              const struct sim_world_event *event)
{
    add_description(text, event, false);
    sim_origin_describe(text, event->origin);
}

void sim_world_event_summarize(struct sim_text *text,
                               const struct sim_world_event *event)
{
    add_description(text, event, true);
    sim_origin_describe(text, event->origin);
}

void sim_trace_set_listener(struct sim_trace *trace,
                            struct sim_listener *listener)
{
    trace->listener = listener;
}

bool sim_trace_has_listener(const struct sim_trace *trace)
{
    return trace->listener != NULL;
}

void sim_trace_leader(struct sim_trace *trace, uint64_t time_us, uint32_t node,
                      uint64_t term)
{
    if (trace->listener != NULL) {
        trace->listener->leader(trace->listener, time_us, node, term);
    }
}

void sim_trace_world_event(struct sim_trace *trace, uint64_t time_us,
                           const struct sim_world_event *event)
{
    if (trace->listener != NULL) {
        trace->listener->event(trace->listener, time_us, event);
    }
    if (sim_trace_wants_text(trace)) {
        char string[TRACE_LINE_SIZE];
        struct sim_text text = sim_text_in(string, sizeof string);
        add_description(&text, event, false);
        trace__tell_world(trace, time_us, event->origin, string);
    }
}

void sim_trace_client_packet(struct sim_trace *trace, uint64_t time_us,
                             uint32_t program, uint32_t node, bool is_request,
                             const uint8_t *bytes, size_t size)
{
    char words[SIM_DESCRIPTION_SIZE];
    if (!trace->unhashed) {
        sim_hash_bytes(&trace->hash, bytes, size);
    }
    if (sim_trace_wants_text(trace)) {
        trace->node_type->describe(bytes, size, words);
        sim_trace_event(trace, time_us, "client program %u %s %u  %s", program,
                        is_request ? "->" : "<-", node, words);
    }
}
