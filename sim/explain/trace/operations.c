#include "sim/explain/trace/operations.h"

#include "sim/checks/linearizability/linearizability.h"
#include "sim/explain/trace/json.h"

const char *sim_history_kind_name(const struct sim_history_request *request)
{
    static const char *const names[] = {
        [SIM_HISTORY_READ] = "read",
        [SIM_HISTORY_WRITE] = "write",
        [SIM_HISTORY_COMPARE_AND_SET] = "compare_and_set",
    };
    return request->appends ? "append" : names[request->kind];
}

/* Writes a value, or null if the key has none. */
static void put_value(struct sim_json_writer *json, const char *name,
                      const struct sim_clients *clients, uint64_t value)
{
    uint32_t size = 0;
    const uint8_t *bytes = sim_clients_value(clients, value, &size);
    if (bytes == NULL) {
        sim_json_put_null(json, name);
    } else {
        sim_json_put_bytes(json, name, bytes, size);
    }
}

static void record_response(struct sim_trace *trace, struct sim_trace_moment at,
                            const struct sim_clients *clients, uint32_t number)
{
    struct sim_json_writer *json = &trace->json;
    const struct sim_history_operation *operation =
        sim_history_get(sim_clients_history(clients), number);
    trace_json__begin_at(trace, "answer", at);
    sim_json_put_number(json, "operation", number);
    sim_json_put_number(json, "node", operation->result.node);
    if (operation->request.kind == SIM_HISTORY_COMPARE_AND_SET) {
        sim_json_put_bool(json, "succeeded", operation->result.succeeded);
    }
    if (operation->request.kind != SIM_HISTORY_WRITE) {
        put_value(json, "value", clients, operation->result.value);
    }
    trace_json__end_line(trace);
}

static void record_call(struct sim_trace *trace, struct sim_trace_moment at,
                        const struct sim_clients *clients, uint32_t number)
{
    struct sim_json_writer *json = &trace->json;
    const struct sim_history_operation *operation =
        sim_history_get(sim_clients_history(clients), number);
    const struct sim_history_request *request = &operation->request;
    uint32_t key_size = 0;
    const uint8_t *key = sim_clients_key(clients, request->key, &key_size);
    trace_json__begin_at(trace, "call", at);
    sim_json_put_number(json, "operation", number);
    sim_json_put_number(json, "client", operation->client);
    sim_json_put_text(json, "kind", sim_history_kind_name(request));
    sim_json_put_bytes(json, "key", key, key_size);
    if (request->kind != SIM_HISTORY_READ) {
        put_value(json, "value", clients, request->value);
    }
    if (request->kind == SIM_HISTORY_COMPARE_AND_SET) {
        put_value(json, "expected", clients, request->expected);
    }
    trace_json__end_line(trace);
}

void sim_trace_operation_of(struct sim_trace *trace, struct sim_trace_moment at,
                            const struct sim_client_action *action,
                            const struct sim_action *origin)
{
    const struct sim_clients *clients = action->clients;
    char text[SIM_OPERATION_TEXT_SIZE];
    if (trace->listener != NULL && clients != NULL) {
        trace->listener->client(trace->listener, at.time_us, action, origin);
    }
    if (clients == NULL || !sim_trace_wants_text(trace)) {
        return;
    }
    bool records = trace->format == SIM_TRACE_JSONL;
    if (action->ended != SIM_NO_OPERATION) {
        trace__tell_world(trace, at.time_us, origin,
                          sim_clients_describe(clients, action->ended, text));
        if (records) {
            record_response(trace, at, clients, action->ended);
        }
    }
    if (action->begun != SIM_NO_OPERATION) {
        char string[TRACE_LINE_SIZE];
        struct sim_text line = sim_text_in(string, sizeof string);
        sim_text_add(&line, "%s, node %u first",
                     sim_clients_describe(clients, action->begun, text),
                     action->node);
        trace__tell_world(trace, at.time_us, origin, string);
        if (records) {
            record_call(trace, at, clients, action->begun);
        }
    }
}
