/* Writes as one line of JSON whether a history of client operations is
 * linearizable. A "contradiction" is a set of operations that no order fits;
 * its "sources" are the further operations that its proof needs. */
#include <stdlib.h>

#include "sim/base/json_write.h"
#include "sim/checks/history_formats/ids.h"
#include "sim/checks/history_formats/value.h"
#include "sim/explain/trace/operations.h"
#include "tools/command/cli/json_tree.h"
#include "tools/command/report/histories/verdict.h"

static void put_string(struct sim_json_writer *json, const char *name,
                       const void *bytes, size_t size)
{
    struct sim_text text = {0};
    value_add_quoted(&text, bytes, size);
    sim_json_put_raw(json, name, text.bytes, text.size);
    free(text.bytes);
}

/* Writes a scalar as a string; an EDN keyword loses its colon. */
static void put_item(struct sim_json_writer *json, const char *name,
                     struct value_bytes item)
{
    uint32_t skipped = 0;
    if (item.size > 1 && item.at[0] == IDS_OTHER) {
        skipped = item.at[1] == ':' ? 2 : 1;
    }
    put_string(json, name, item.at + skipped, item.size - skipped);
}

/* Writes the value with this id: a string, a list of strings, or null for 0. */
static void put_value(struct sim_json_writer *json, const char *name,
                      const struct operations *operations, uint64_t value)
{
    struct value_bytes bytes = ids_bytes(&operations->ids, value);
    if (value == 0) {
        sim_json_put_null(json, name);
    } else if (!ids_is_list(bytes)) {
        put_item(json, name, bytes);
    } else {
        sim_json_open_list(json, name);
        while (bytes.size > 0) {
            put_item(json, NULL, ids_take_item(&bytes));
        }
        sim_json_close_list(json);
    }
}

static void put_operation(struct sim_json_writer *json,
                          const struct operations *operations,
                          const struct operation *operation, bool is_source)
{
    bool has_ended = operation->outcome == SIM_HISTORY_RETURNED;
    const struct sim_history_request *request = &operation->request;
    bool reads = request->kind == SIM_HISTORY_READ;
    sim_json_open_object(json, NULL);
    put_value(json, "client", operations, operation->client);
    sim_json_put_text(json, "kind", sim_history_kind_name(request));
    put_value(json, "value", operations,
              reads ? operation->result.value : request->value);
    if (request->kind == SIM_HISTORY_COMPARE_AND_SET) {
        put_value(json, "expected", operations, request->expected);
        if (has_ended) {
            sim_json_put_bool(json, "succeeded", operation->result.succeeded);
        } else {
            sim_json_put_null(json, "succeeded");
        }
    }
    sim_json_put_number(json, "first_line",
                        operations_line(operations, operation->began_at));
    sim_json_put_number(json, "last_line",
                        operations_line(operations, has_ended
                                                        ? operation->ended_at
                                                        : operation->began_at));
    sim_json_put_bool(json, "ended", has_ended);
    sim_json_put_bool(json, "source", is_source);
    sim_json_close_object(json);
}

static void put_contradiction(struct sim_json_writer *json,
                              const struct verdict *verdict)
{
    const struct operations *operations = &verdict->operations;
    const struct sim_linearizability *found = &verdict->found;
    sim_json_open_object(json, "contradiction");
    put_value(json, "key", operations, found->key);
    sim_json_put_bool(json, "from_start", found->from_start);
    sim_json_put_bool(json, "smallest", found->smallest);
    sim_json_open_list(json, "operations");
    for (size_t i = 0, n = 0; i < verdict->proof.n_operations; i++) {
        uint32_t id = verdict->proof.operations[i];
        bool is_in_window = n < found->n_window && found->window[n] == id;
        n += is_in_window ? 1 : 0;
        put_operation(json, operations, verdict_get(verdict, id),
                      !is_in_window);
    }
    sim_json_close_list(json);
    struct sim_text reason = {0};
    sim_text_put(&reason, "no order fits");
    verdict_add_reason(&reason, verdict);
    sim_json_put_text(json, "message", reason.bytes);
    free(reason.bytes);
    sim_json_close_object(json);
}

static void put_problem(struct sim_json_writer *json, size_t line,
                        const char *message)
{
    sim_json_open_object(json, "problem");
    sim_json_put_number(json, "line", line);
    sim_json_put_text(json, "message", message);
    sim_json_close_object(json);
}

static void put_parser_notes(struct sim_json_writer *json,
                             const struct operations *operations)
{
    const struct notes *notes = &operations->notes;
    sim_json_put_number(json, "unknown",
                        operations_count(operations, SIM_HISTORY_UNANSWERED));
    sim_json_put_number(json, "failed",
                        operations_count(operations, SIM_HISTORY_FAILED));
    sim_json_open_list(json, "skipped");
    for (int i = 0; i < SKIP_COUNT; i++) {
        const struct skipped *skipped = &notes->skipped[i];
        if (skipped->count == 0) {
            continue;
        }
        sim_json_open_object(json, NULL);
        sim_json_put_text(json, "reason", skip_texts[i].id);
        sim_json_put_number(json, "count", skipped->count);
        sim_json_put_number(
            json, "first_line",
            operations_line(operations,
                            (size_t)(skipped->first - operations->text)));
        sim_json_close_object(json);
    }
    sim_json_close_list(json);
    sim_json_open_list(json, "ignored_fields");
    for (size_t i = 0; i < notes->n_ignored; i++) {
        const struct data_value *name = &notes->ignored[i].name;
        put_string(json, NULL, name->begin, (size_t)(name->end - name->begin));
    }
    sim_json_close_list(json);
    sim_json_open_list(json, "remarks");
    for (size_t i = 0; i < notes->n_remarks; i++) {
        sim_json_put_text(json, NULL, notes->remarks[i].bytes);
    }
    sim_json_close_list(json);
}

char *verdict_json(const struct verdict *verdict, const char *path)
{
    const struct operations *operations = &verdict->operations;
    const struct sim_linearizability *found = &verdict->found;
    struct sim_json_writer json = {0};
    bool is_checked = operations->problem == NULL;
    sim_json_open_object(&json, NULL);
    sim_json_put_text(&json, "history", path);
    if (!is_checked || found->verdict == SIM_LINEARIZABILITY_UNDECIDED) {
        sim_json_put_null(&json, "linearizable");
    } else {
        sim_json_put_bool(&json, "linearizable",
                          found->verdict == SIM_LINEARIZABLE);
    }
    if (is_checked) {
        sim_json_put_number(&json, "operations", operations->count);
        sim_json_put_number(&json, "keys", found->n_keys);
        sim_json_put_number(&json, "keys_not_evaluated", found->n_undecided);
        sim_json_put_number(&json, "steps", found->work);
        if (found->verdict == SIM_NOT_LINEARIZABLE) {
            put_contradiction(&json, verdict);
        }
    } else {
        put_problem(&json, operations_line(operations, operations->problem_at),
                    operations->problem);
    }
    if (verdict->is_read) {
        put_parser_notes(&json, operations);
    }
    return json_finish(&json);
}

char *verdict_json_unopened(const char *path, const char *why)
{
    struct sim_json_writer json = {0};
    sim_json_open_object(&json, NULL);
    sim_json_put_text(&json, "history", path);
    sim_json_put_null(&json, "linearizable");
    put_problem(&json, 0, why);
    return json_finish(&json);
}
