#include "sim/checks/history_formats/operations.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>

#include "sim/base/memory.h"
#include "sim/base/utf8.h"

/* Finding a line's number scans at most this many bytes. */
#define BLOCK_BYTES ((size_t)1024)

static const uint8_t *bytes_of(const struct sim_history_contents *contents,
                               uint64_t value, uint32_t *size)
{
    const struct operations *operations = (const struct operations *)contents;
    return sim_intern_bytes(operations->ids.table, value, size);
}

bool format_is_jepsen(enum format format)
{
    return format == FORMAT_EDN || format == FORMAT_JSON ||
           format == FORMAT_LOG;
}

/* Counts line feeds, and carriage returns without one. */
static uint32_t count_line_ends(const char *text, size_t size)
{
    uint32_t n = 0;
    for (size_t i = 0; i < size; i++) {
        n += text[i] == '\n' || (text[i] == '\r' && text[i + 1] != '\n');
    }
    return n;
}

struct operations operations_new(const char *text, size_t size)
{
    size_t n_blocks = size / BLOCK_BYTES + 1;
    uint32_t *lines_before = sim_calloc(n_blocks, sizeof *lines_before);
    for (size_t i = 1; i < n_blocks; i++) {
        lines_before[i] =
            lines_before[i - 1] +
            count_line_ends(text + (i - 1) * BLOCK_BYTES, BLOCK_BYTES);
    }
    return (struct operations){
        .contents = {bytes_of},
        .text = text,
        .size = size,
        .lines_before = lines_before,
        .ids = ids_new(),
    };
}

void operations_free(struct operations *operations)
{
    ids_free(&operations->ids);
    notes_free(&operations->notes);
    free(operations->lines_before);
    free(operations->items);
    free(operations->times);
    free(operations->values);
}

bool operations_refuse(struct operations *operations, const char *at,
                       const char *format, ...)
{
    if (operations->problem == NULL) {
        va_list arguments;
        va_start(arguments, format);
        vsnprintf(operations->problem_text, sizeof operations->problem_text,
                  format, arguments);
        va_end(arguments);
        sim_utf8_clean(operations->problem_text);
        operations->problem = operations->problem_text;
        operations->problem_at = (size_t)(at - operations->text);
    }
    return false;
}

/* --- operations ----------------------------------------------------------- */

uint64_t operations_id(struct operations *operations,
                       const struct data_value *value)
{
    struct ids *ids = &operations->ids;
    uint64_t id = ids_add(ids, value);
    if (ids->problem != NULL) {
        operations_refuse(operations, ids->problem_at, "%s", ids->problem);
    }
    return id;
}

uint32_t *operations_scratch(struct operations *operations, uint64_t id)
{
    return sim_intern_note(operations->ids.table, id);
}

bool operations_parse_kind(const struct data_value *word,
                           struct sim_history_request *request)
{
    static const struct {
        const char *word;
        enum sim_history_kind kind;
    } kinds[] = {
        {"read", SIM_HISTORY_READ},
        {"get", SIM_HISTORY_READ},
        {"write", SIM_HISTORY_WRITE},
        {"put", SIM_HISTORY_WRITE},
        {"set", SIM_HISTORY_WRITE},
        {"append", SIM_HISTORY_WRITE},
        {"cas", SIM_HISTORY_COMPARE_AND_SET},
        {"compare-and-set", SIM_HISTORY_COMPARE_AND_SET},
        {"compare_and_set", SIM_HISTORY_COMPARE_AND_SET},
    };
    for (size_t i = 0; i < sizeof kinds / sizeof *kinds; i++) {
        if (data_is(word, kinds[i].word)) {
            request->kind = kinds[i].kind;
            request->appends = data_is(word, "append");
            return true;
        }
    }
    return false;
}

bool operations_names_transaction(const struct data_value *word)
{
    return data_is(word, "txn") || data_is(word, "transaction");
}

bool operations_is_transaction(const struct data_value *value)
{
    struct data_reader inside = data_inside(value);
    struct data_value first;
    struct data_value step[3];
    return value->kind == DATA_LIST && data_next(&inside, &first) &&
           data_items(&first, step, 3) &&
           (data_is(&step[0], "r") || data_is(&step[0], "w") ||
            data_is(&step[0], "append"));
}

bool operations_refuse_transaction(struct operations *operations,
                                   const char *at)
{
    return operations_refuse(
        operations, at,
        "this is a transaction, and transactions are not supported: only "
        "registers are checked; use a checker such as Elle");
}

bool operations_need_kind(struct operations *operations,
                          const struct data_value *word,
                          struct sim_history_request *request)
{
    if (operations_names_transaction(word)) {
        return operations_refuse_transaction(operations, word->begin);
    }
    operations->has_gets = operations->has_gets || data_is(word, "get");
    return operations_parse_kind(word, request) ||
           operations_refuse(
               operations, word->begin,
               "'%.*s' is not a known operation; only registers are checked, "
               "with read, write, append and compare_and_set",
               DATA_SHOWN(*word));
}

bool operations_key(struct operations *operations, const char *at,
                    const struct data_value *key,
                    struct sim_history_request *request)
{
    bool has_key = key->begin != NULL;
    if (operations->count > 0 && has_key != operations->has_keys) {
        return operations_refuse(
            operations, at,
            "this operation has %s \"key\", but the one in line %zu has %s",
            has_key ? "a" : "no",
            operations_line(operations, operations->items[0].began_at),
            has_key ? "none" : "one");
    }
    operations->has_keys = has_key;
    request->key = operations_id(operations, key);
    return operations->problem == NULL;
}

uint32_t operations_add(struct operations *operations,
                        const struct operation *operation)
{
    SIM_PUSH(operations->items, operations->count, operations->capacity,
             *operation);
    return (uint32_t)operations->count - 1;
}

size_t operations_count(const struct operations *operations,
                        enum sim_history_outcome outcome)
{
    size_t n = 0;
    for (size_t i = 0; i < operations->count; i++) {
        n += operations->items[i].outcome == outcome;
    }
    return n;
}

size_t operations_line(const struct operations *operations, size_t at)
{
    size_t in_block = at % BLOCK_BYTES;
    return (size_t)1 + operations->lines_before[at / BLOCK_BYTES] +
           count_line_ends(operations->text + at - in_block, in_block);
}

/* --- for the checker ------------------------------------------------------ */

#define NO_OPERATION UINT32_MAX

struct sim_history *operations_history(const struct operations *operations,
                                       uint32_t **numbers)
{
    uint32_t *operation_at =
        sim_calloc(operations->n_events, sizeof *operation_at);
    uint32_t *history_ids = sim_calloc(operations->count, sizeof *history_ids);
    struct sim_history *history = sim_history_new();
    sim_history_set_contents(history, &operations->contents);
    sim_history_set_initial(history, operations->initial);
    for (uint64_t i = 0; i < operations->n_events; i++) {
        operation_at[i] = NO_OPERATION;
    }
    for (uint32_t i = 0; i < operations->count; i++) {
        const struct operation *operation = &operations->items[i];
        operation_at[operation->began] = i;
        if (operation->outcome == SIM_HISTORY_RETURNED) {
            operation_at[operation->ended] = i;
        }
    }
    *numbers = sim_calloc(operations->count, sizeof **numbers);
    for (uint64_t at = 0; at < operations->n_events; at++) {
        uint32_t i = operation_at[at];
        if (i == NO_OPERATION) {
            continue;
        }
        const struct operation *operation = &operations->items[i];
        if (operation->began != at) {
            sim_history_return(history, history_ids[i], at, &operation->result);
            continue;
        }
        history_ids[i] =
            sim_history_invoke(history, 0, at, &operation->request);
        (*numbers)[history_ids[i]] = i;
        if (operation->outcome == SIM_HISTORY_FAILED) {
            sim_history_fail(history, history_ids[i]);
        }
    }
    free(operation_at);
    free(history_ids);
    return history;
}
