#include "sim/checks/history_formats/events.h"

#include <ctype.h>

#include "sim/base/memory.h"
#include "sim/checks/history_formats/formats.h"

enum event_type events_type(const struct data_value *word)
{
    static const char *const words[EVENT_OTHER] = {
        [EVENT_INVOKE] = "invoke",
        [EVENT_OK] = "ok",
        [EVENT_FAIL] = "fail",
        [EVENT_INFO] = "info",
    };
    int type = 0;
    while (type < EVENT_OTHER && !data_is(word, words[type])) {
        type++;
    }
    return (enum event_type)type;
}

bool events_is_numbered(const struct event *event)
{
    const char *at = event->client.begin;
    while (at < event->client.end && isdigit((unsigned char)*at)) {
        at++;
    }
    return at > event->client.begin && at == event->client.end;
}

bool events_is_fault(const struct event *event)
{
    struct sim_history_request request;
    return !events_is_numbered(event) &&
           !operations_parse_kind(&event->function, &request) &&
           (data_is(&event->client, "nemesis") ||
            (data_is(&event->type, "info") && event->function.begin != NULL));
}

/* Refuses a transaction before whatever else its event lacks, because adding
 * that cannot help. Returns false then. Only a first event is tested without
 * being an invocation: later, a read may return a value of that shape. */
static bool check_for_transaction(struct operations *operations,
                                  const struct event *event)
{
    bool begins =
        operations->count == 0 || events_type(&event->type) == EVENT_INVOKE;
    bool is_transaction =
        begins && (operations_names_transaction(&event->function) ||
                   operations_is_transaction(&event->value));
    return !is_transaction ||
           operations_refuse_transaction(operations, event->at);
}

static bool begin(struct operations *operations, const struct event *event,
                  uint64_t client)
{
    uint32_t open = *operations_scratch(operations, client);
    if (open != SIM_INTERN_NO_NOTE) {
        return operations_refuse(
            operations, event->at,
            "client %.*s begins an operation, but the one that it began in "
            "line %zu has not ended",
            DATA_SHOWN(event->client),
            operations_line(operations, operations->items[open].began_at));
    }
    struct operation added = {
        .client = client,
        .outcome = SIM_HISTORY_UNANSWERED,
        .began = operations->n_events++,
        .began_at = (size_t)(event->at - operations->text),
    };
    if (!operations_need_kind(operations, &event->function, &added.request) ||
        !operations_key(operations, event->at, &event->key, &added.request)) {
        return false;
    }
    uint32_t number = operations_add(operations, &added);
    *operations_scratch(operations, client) = number;
    operations->values =
        sim_grow(operations->values, &operations->values_capacity,
                 operations->count, sizeof *operations->values);
    operations->values[number] =
        (struct operation_values){.invoked = event->value};
    return true;
}

/* Returns whether the event's account of its operation fits the request. */
static bool is_about(struct operations *operations, const struct event *event,
                     const struct sim_history_request *request)
{
    struct sim_history_request reported = *request;
    if (event->function.begin != NULL &&
        !operations_parse_kind(&event->function, &reported)) {
        return false;
    }
    if (event->key.begin != NULL) {
        reported.key = operations_id(operations, &event->key);
    }
    return reported.kind == request->kind &&
           reported.appends == request->appends && reported.key == request->key;
}

static bool end(struct operations *operations, const struct event *event,
                enum event_type type, uint64_t client)
{
    uint32_t open = *operations_scratch(operations, client);
    if (open == SIM_INTERN_NO_NOTE && type == EVENT_INFO) {
        notes_skip(&operations->notes, SKIP_INFO, event->at);
        return true;
    }
    if (open == SIM_INTERN_NO_NOTE) {
        return operations_refuse(operations, event->at,
                                 "client %.*s ends an operation, but has begun "
                                 "none",
                                 DATA_SHOWN(event->client));
    }
    struct operation *operation = &operations->items[open];
    if (!is_about(operations, event, &operation->request)) {
        return operations_refuse(
            operations, event->at,
            "client %.*s ends another operation than it has begun in line %zu",
            DATA_SHOWN(event->client),
            operations_line(operations, operation->began_at));
    }
    *operations_scratch(operations, client) = SIM_INTERN_NO_NOTE;
    if (type == EVENT_FAIL) {
        operation->outcome = SIM_HISTORY_FAILED;
    } else if (type == EVENT_OK) {
        operation->outcome = SIM_HISTORY_RETURNED;
        operation->result.succeeded = true;
        operation->ended = operations->n_events++;
        operation->ended_at = (size_t)(event->at - operations->text);
        operations->values[open].ok = event->value;
    }
    return operations->problem == NULL;
}

bool events_add(struct operations *operations, const struct event *event)
{
    if (events_is_fault(event)) {
        notes_skip(&operations->notes, SKIP_FAULT, event->at);
        return true;
    }
    if (!check_for_transaction(operations, event)) {
        return false;
    }
    enum event_type type = events_type(&event->type);
    if (type == EVENT_OTHER) {
        return operations_refuse(operations, event->at,
                                 "an event is invoke, ok, fail or info, not "
                                 "'%.*s'",
                                 DATA_SHOWN(event->type));
    }
    uint64_t client = operations_id(operations, &event->client);
    if (client == 0) {
        return operations_refuse(operations, event->at,
                                 "the process of an event cannot be nil");
    }
    return type == EVENT_INVOKE ? begin(operations, event, client)
                                : end(operations, event, type, client);
}

bool event_take(struct operations *operations, const struct fields *fields)
{
    struct event event = {
        .client = fields->of[FIELD_PROCESS],
        .type = fields->of[FIELD_TYPE],
        .function = fields->of[FIELD_F],
        .key = fields->of[FIELD_KEY],
        .value = fields->of[FIELD_VALUE],
        .at = fields->map.begin,
    };
    if (!check_for_transaction(operations, &event) ||
        !fields_need(operations, fields, FIELD_TYPE, "an event") ||
        !fields_need(operations, fields, FIELD_PROCESS, "an event")) {
        return false;
    }
    if (events_is_fault(&event)) {
        return events_add(operations, &event);
    }
    fields_note_ignored(operations, fields);
    enum event_type type = events_type(&event.type);
    bool reads =
        data_is(&event.function, "read") || data_is(&event.function, "get");
    return (type != EVENT_INVOKE ||
            fields_need(operations, fields, FIELD_F, "an invocation")) &&
           (type != EVENT_OK || !reads ||
            fields_need(operations, fields, FIELD_VALUE,
                        "a read that is ok")) &&
           events_add(operations, &event);
}
