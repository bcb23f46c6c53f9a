/* Reads a client history from raftsim's own trace, in which each line is a JSON
 * record. A "call" begins the operation with the id `number`, an "answer" ends
 * it, and other records are skipped. take_...() return false on an error. */
#include "sim/checks/history_formats/formats.h"

static bool take_call(struct operations *operations,
                      const struct fields *fields, uint64_t number)
{
    struct operation added = {
        .outcome = SIM_HISTORY_UNANSWERED,
        .client = operations_id(operations, &fields->of[FIELD_CLIENT]),
        .began = operations->n_events++,
        .began_at = (size_t)(fields->map.begin - operations->text),
    };
    struct sim_history_request *request = &added.request;
    if (*operations_scratch(operations, number) != SIM_INTERN_NO_NOTE) {
        return operations_refuse(operations, fields->map.begin,
                                 "operation %.*s has begun already",
                                 DATA_SHOWN(fields->of[FIELD_OPERATION]));
    }
    if (!fields_need(operations, fields, FIELD_KIND, "a call") ||
        !fields_need(operations, fields, FIELD_KEY, "a call") ||
        !operations_need_kind(operations, &fields->of[FIELD_KIND], request) ||
        (request->kind != SIM_HISTORY_READ &&
         !fields_need(operations, fields, FIELD_VALUE, "this call")) ||
        (request->kind == SIM_HISTORY_COMPARE_AND_SET &&
         !fields_need(operations, fields, FIELD_EXPECTED, "this call"))) {
        return false;
    }
    request->key = operations_id(operations, &fields->of[FIELD_KEY]);
    request->value = operations_id(operations, &fields->of[FIELD_VALUE]);
    request->expected = operations_id(operations, &fields->of[FIELD_EXPECTED]);
    *operations_scratch(operations, number) =
        operations_add(operations, &added);
    return operations->problem == NULL;
}

static bool take_response(struct operations *operations,
                          const struct fields *fields, uint64_t number)
{
    uint32_t open = *operations_scratch(operations, number);
    if (open == SIM_INTERN_NO_NOTE) {
        return operations_refuse(operations, fields->map.begin,
                                 "operation %.*s has an answer, but is not "
                                 "waiting for one",
                                 DATA_SHOWN(fields->of[FIELD_OPERATION]));
    }
    struct operation *operation = &operations->items[open];
    enum sim_history_kind kind = operation->request.kind;
    *operations_scratch(operations, number) = SIM_INTERN_NO_NOTE;
    operation->outcome = SIM_HISTORY_RETURNED;
    operation->ended = operations->n_events++;
    operation->ended_at = (size_t)(fields->map.begin - operations->text);
    operation->result.value =
        operations_id(operations, &fields->of[FIELD_VALUE]);
    operation->result.saw_value = true;
    return operations->problem == NULL &&
           (kind == SIM_HISTORY_WRITE ||
            fields_need(operations, fields, FIELD_VALUE, "this answer")) &&
           (kind != SIM_HISTORY_COMPARE_AND_SET ||
            fields_succeeded(operations, fields, &operation->result.succeeded));
}

static bool is_operation(const struct data_value *record)
{
    return data_is(record, "call") || data_is(record, "answer");
}

bool record_skip(struct operations *operations, const struct data_value *map)
{
    struct data_reader inside = data_inside(map);
    struct data_value name;
    struct data_value record;
    if (!data_next_pair(&inside, &name, &record) || !data_is(&name, "record") ||
        is_operation(&record) || data_is(&record, "run")) {
        return false;
    }
    notes_skip(&operations->notes, SKIP_RECORD, map->begin);
    return true;
}

bool record_take(struct operations *operations, const struct fields *fields)
{
    const struct data_value *record = &fields->of[FIELD_RECORD];
    const struct data_value *operation = &fields->of[FIELD_OPERATION];
    if (data_is(record, "run") && operations->count > 0) {
        return operations_refuse(operations, fields->map.begin,
                                 "another run begins here; put each run into a "
                                 "file of its own");
    }
    if (!is_operation(record)) {
        notes_skip(&operations->notes, SKIP_RECORD, fields->map.begin);
        return true;
    }
    uint64_t number = operations_id(operations, operation);
    if (operation->kind != DATA_WORD || number == 0) {
        return operations_refuse(operations, fields->map.begin,
                                 "a call or an answer needs \"operation\", its "
                                 "number");
    }
    return data_is(record, "call") ? take_call(operations, fields, number)
                                   : take_response(operations, fields, number);
}
