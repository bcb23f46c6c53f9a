/* Reads a history in JSON Lines. Each line is a span: an operation with its
 * start and end time. They come in any order, so that files can be joined. Only
 * the order of the times counts, not their unit. At equal times, a start comes
 * before an end. Readers and checks return false for malformed input. */
#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "sim/base/numbers.h"
#include "sim/checks/history_formats/formats.h"

/* --- times ---------------------------------------------------------------- */

#define FRACTION_DIGITS 18 /* Digits kept after a time's point. */
#define MAX_EXPONENT 40    /* Limit of the power of ten in a time. */
#define DIGITS "0123456789"

/* Reads a number such as 1703361234.5, 1703361234500000000 or 1e-05. The scan
 * ends within the text, because a closing brace follows each value. */
static bool read_time(const struct data_value *value,
                      struct operation_time *time)
{
    const char *at = value->begin;
    long n_whole = (long)strspn(at, DIGITS);
    bool has_point = at[n_whole] == '.';
    long n_digits = n_whole + (long)strspn(at + n_whole + has_point, DIGITS);
    char *end = (char *)at + n_digits + has_point;
    bool has_exponent = (*end == 'e' || *end == 'E') && end + 1 < value->end;
    long exponent = has_exponent ? strtol(end + 1, &end, 10) : 0;
    if (n_digits == 0 || end != value->end || exponent > MAX_EXPONENT ||
        exponent < -MAX_EXPONENT) {
        return false;
    }
    long point = n_whole + exponent; /* Count of digits before the point. */
    *time = (struct operation_time){0};
    for (long i = point < 0 ? point : 0; i < point + FRACTION_DIGITS; i++) {
        bool is_written = i >= 0 && i < n_digits;
        uint64_t digit =
            is_written ? (uint64_t)(at[i + (i >= n_whole)] - '0') : 0;
        uint64_t *part = i < point ? &time->whole : &time->fraction;
        if (!sim_append_digit(part, 10, digit)) {
            return false;
        }
    }
    return true;
}

static int compare_times(const struct operation_time *a,
                         const struct operation_time *b)
{
    if (a->whole != b->whole) {
        return a->whole < b->whole ? -1 : 1;
    }
    return a->fraction < b->fraction ? -1 : a->fraction > b->fraction;
}

/* --- one operation -------------------------------------------------------- */

/* Returns whether the field is there and is not null. */
static bool has(const struct fields *fields, enum field field)
{
    return fields->of[field].kind != DATA_NOTHING;
}

static bool read_times(struct operations *operations,
                       const struct fields *fields)
{
    size_t index = 2 * operations->count;
    operations->times = sim_grow(operations->times, &operations->times_capacity,
                                 index + 2, sizeof *operations->times);
    struct operation_time *times = &operations->times[index];
    times[1] = (struct operation_time){0};
    if (!fields_need(operations, fields, FIELD_START, "an operation")) {
        return false;
    }
    for (int i = 0; i < 1 + (has(fields, FIELD_END) ? 1 : 0); i++) {
        const struct data_value *time =
            &fields->of[i == 0 ? FIELD_START : FIELD_END];
        if (!read_time(time, &times[i])) {
            return operations_refuse(
                operations, time->begin,
                "the time '%.*s' is not a number from 0 up", DATA_SHOWN(*time));
        }
    }
    if (has(fields, FIELD_END) && compare_times(&times[1], &times[0]) < 0) {
        return operations_refuse(operations, fields->of[FIELD_END].begin,
                                 "the operation ends before it starts");
    }
    return true;
}

/* Refuses a read or a write that "did not succeed". It may have been rejected
 * or have timed out, and only the user knows which. */
static bool check_read_or_write(struct operations *operations,
                                const struct fields *fields, bool has_ended)
{
    if (has(fields, FIELD_EXPECTED)) {
        return operations_refuse(operations, fields->map.begin,
                                 "only a compare_and_set has \"expected\"");
    }
    return !has_ended || !has(fields, FIELD_SUCCEEDED) ||
           data_is(&fields->of[FIELD_SUCCEEDED], "true") ||
           operations_refuse(
               operations, fields->map.begin,
               "only a compare_and_set can have \"succeeded\": %.*s; leave the "
               "operation out if it did not happen, or leave out \"end\" if "
               "that is not known",
               DATA_SHOWN(fields->of[FIELD_SUCCEEDED]));
}

/* Refuses a result without an end, because such an operation is not checked. */
static bool check_unended(struct operations *operations,
                          const struct fields *fields,
                          enum sim_history_kind kind)
{
    const char *what = NULL;
    if (kind == SIM_HISTORY_READ && has(fields, FIELD_VALUE)) {
        what = "a read with a value";
    } else if (kind == SIM_HISTORY_COMPARE_AND_SET &&
               data_is(&fields->of[FIELD_SUCCEEDED], "true")) {
        what = "a compare_and_set that succeeded";
    }
    return what == NULL ||
           (fields_need(operations, fields, FIELD_END, what) &&
            operations_refuse(operations, fields->of[FIELD_END].begin,
                              "%s needs a time as \"end\"; leave out its "
                              "result if that is not known",
                              what));
}

static bool read_result(struct operations *operations,
                        const struct fields *fields,
                        struct operation *operation)
{
    struct sim_history_request *request = &operation->request;
    bool has_ended = operation->outcome == SIM_HISTORY_RETURNED;
    bool reads = request->kind == SIM_HISTORY_READ;
    if (!has_ended && !check_unended(operations, fields, request->kind)) {
        return false;
    }
    if ((has_ended || !reads) &&
        !fields_need(operations, fields, FIELD_VALUE,
                     reads ? "a read that ended" : "this operation")) {
        return false;
    }
    *(reads ? &operation->result.value : &request->value) =
        normalize_id(operations, &fields->of[FIELD_VALUE]);
    if (request->kind != SIM_HISTORY_COMPARE_AND_SET) {
        return check_read_or_write(operations, fields, has_ended);
    }
    request->expected = normalize_id(operations, &fields->of[FIELD_EXPECTED]);
    return fields_need(operations, fields, FIELD_EXPECTED,
                       "a compare_and_set") &&
           (!has_ended ||
            fields_succeeded(operations, fields, &operation->result.succeeded));
}

bool span_take(struct operations *operations, const struct fields *fields)
{
    struct operation added = {
        .began_at = (size_t)(fields->map.begin - operations->text),
        .ended_at = (size_t)(fields->map.begin - operations->text),
        .outcome = has(fields, FIELD_END) ? SIM_HISTORY_RETURNED
                                          : SIM_HISTORY_UNANSWERED,
    };
    fields_note_ignored(operations, fields);
    if (!fields_need(operations, fields, FIELD_KIND, "an operation") ||
        !operations_need_kind(operations, &fields->of[FIELD_KIND],
                              &added.request) ||
        !read_times(operations, fields) ||
        !operations_key(operations, fields->map.begin, &fields->of[FIELD_KEY],
                        &added.request) ||
        !read_result(operations, fields, &added)) {
        return false;
    }
    added.client = operations_id(operations, &fields->of[FIELD_CLIENT]);
    operations_add(operations, &added);
    return operations->problem == NULL;
}

/* --- their order ---------------------------------------------------------- */

struct endpoint {
    struct operation_time time;
    uint32_t operation; /* Index of the operation that starts or ends. */
    bool is_end;
};

static int by_time(const void *x, const void *y)
{
    const struct endpoint *a = x;
    const struct endpoint *b = y;
    int order = compare_times(&a->time, &b->time);
    if (order != 0) {
        return order;
    }
    if (a->is_end != b->is_end) {
        return a->is_end ? 1 : -1;
    }
    return a->operation < b->operation ? -1 : a->operation > b->operation;
}

void spans_finish(struct operations *operations)
{
    struct endpoint *endpoints =
        sim_calloc(2 * operations->count, sizeof *endpoints);
    size_t n = 0;
    for (uint32_t i = 0; i < operations->count; i++) {
        endpoints[n++] =
            (struct endpoint){operations->times[(size_t)2 * i], i, false};
        if (operations->items[i].outcome == SIM_HISTORY_RETURNED) {
            endpoints[n++] = (struct endpoint){
                operations->times[(size_t)2 * i + 1], i, true};
        }
    }
    qsort(endpoints, n, sizeof *endpoints, by_time);
    for (size_t at = 0; at < n; at++) {
        struct operation *operation =
            &operations->items[endpoints[at].operation];
        *(endpoints[at].is_end ? &operation->ended : &operation->began) = at;
    }
    operations->n_events = n;
    free(endpoints);
}
