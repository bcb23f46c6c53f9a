/* Explains in words why a history is not linearizable, and adds hints if its
 * file may have been misread. The "window" is the small set of operations on
 * one key that the checker found contradictory; `last` is its last to end. */
#include <assert.h>
#include <string.h>

#include "sim/checks/history_formats/ids.h"
#include "sim/checks/history_formats/notes.h"
#include "sim/checks/history_formats/value.h"
#include "sim/checks/linearizability/linearizability.h"
#include "tools/command/report/histories/verdict.h"

#define MAX_LISTED_VALUES 4u /* Possible values that a reason lists. */
#define MAX_WINDOW_SIZE 64u  /* With more operations, no append is blamed. */

static const struct operation *window_operation(const struct verdict *verdict,
                                                size_t i)
{
    return verdict_get(verdict, verdict->found.window[i]);
}

/* Returns the window's operation that ended last. */
static const struct operation *last_to_end(const struct verdict *verdict)
{
    const struct operation *last = window_operation(verdict, 0);
    for (size_t i = 1; i < verdict->found.n_window; i++) {
        const struct operation *next = window_operation(verdict, i);
        last = next->ended > last->ended ? next : last;
    }
    return last;
}

/* Returns whether the result reveals the key's value, and sets `*value`. */
static bool shows_value(const struct operation *operation, uint64_t *value)
{
    switch (operation->request.kind) {
    case SIM_HISTORY_READ:
        *value = operation->result.value;
        return true;
    case SIM_HISTORY_WRITE:
        return false;
    case SIM_HISTORY_COMPARE_AND_SET:
        *value = operation->result.saw_value ? operation->result.value
                                             : operation->request.expected;
        return operation->result.saw_value || operation->result.succeeded;
    }
    return false;
}

/* --- values that grow ----------------------------------------------------- */

/* Returns whether the value contains the part; in a list, as whole items. */
static bool contains(struct value_bytes value, struct value_bytes part)
{
    assert(part.at != NULL);
    for (uint32_t i = 0; value.at != NULL && i + part.size <= value.size; i++) {
        uint32_t end = i + part.size;
        if (memcmp(value.at + i, part.at, part.size) == 0 &&
            (part.at[0] != IDS_ITEM || end == value.size ||
             value.at[end] == IDS_ITEM)) {
            return true;
        }
    }
    return false;
}

static bool is_appended_to(const struct operations *operations, uint64_t key)
{
    for (size_t i = 0; i < operations->count; i++) {
        const struct sim_history_request *request =
            &operations->items[i].request;
        if (request->appends && request->key == key) {
            return true;
        }
    }
    return false;
}

/* Describes an append that came before the last read and is missing from it.
 * Returns false if there is none. */
static bool add_lost_append(struct sim_text *text,
                            const struct verdict *verdict,
                            const struct operation *last)
{
    struct value_bytes seen =
        ids_bytes(&verdict->operations.ids, last->result.value);
    for (size_t i = 0; i < verdict->found.n_window; i++) {
        const struct operation *other = window_operation(verdict, i);
        uint64_t part = other->request.value;
        if (other->request.appends && part != 0 && other->ended < last->began &&
            !contains(seen, ids_bytes(&verdict->operations.ids, part))) {
            sim_text_put(text, ": the last read lacks ");
            value_add_part(text, &verdict->operations, part);
            sim_text_put(text, ", which had been appended before");
            return true;
        }
    }
    return false;
}

/* Returns where two values first differ; in lists, where that item begins. */
static uint32_t common_prefix_size(struct value_bytes a, struct value_bytes b)
{
    uint32_t size = 0;
    while (size < a.size && size < b.size && a.at[size] == b.at[size]) {
        size++;
    }
    bool is_list = ids_is_list(a);
    bool is_between = (size == a.size || a.at[size] == IDS_ITEM) &&
                      (size == b.size || b.at[size] == IDS_ITEM);
    while (is_list && !is_between && size > 0 && a.at[size - 1] != IDS_ITEM) {
        size--;
    }
    return is_list && !is_between && size > 0 ? size - 1 : size;
}

/* Appends the value from byte `from` on: a list's next item, or all of a
 * string's rest. */
static void add_rest(struct sim_text *text, const struct verdict *verdict,
                     struct value_bytes value, uint32_t from)
{
    assert(from < value.size);
    struct value_bytes rest = {value.at + from, value.size - from};
    value_add_bytes(text, &verdict->operations,
                    ids_is_list(rest) ? ids_take_item(&rest) : rest);
}

/* Describes two reads that cannot both be right, because a value that only
 * grows begins with its earlier content. */
static void add_diverging_reads(struct sim_text *text,
                                const struct verdict *verdict,
                                const struct operation *last)
{
    struct value_bytes seen =
        ids_bytes(&verdict->operations.ids, last->result.value);
    for (size_t i = 0; i < verdict->found.n_window; i++) {
        const struct operation *other = window_operation(verdict, i);
        if (other->request.kind != SIM_HISTORY_READ || other == last) {
            continue;
        }
        struct value_bytes before =
            ids_bytes(&verdict->operations.ids, other->result.value);
        uint32_t common = common_prefix_size(before, seen);
        if (common == before.size) {
            continue;
        }
        sim_text_put(text, common == 0 ? ": one read begins with "
                                       : ": after the same beginning, one read "
                                         "goes on with ");
        add_rest(text, verdict, before, common);
        sim_text_put(text, common == seen.size ? ", and the last one ends"
                                               : ", and the last one with ");
        if (common < seen.size) {
            add_rest(text, verdict, seen, common);
        }
        return;
    }
}

/* Describes a lost append or diverging reads, unless a write may explain it. */
static void add_append_reason(struct sim_text *text,
                              const struct verdict *verdict,
                              const struct operation *last)
{
    for (size_t i = 0; i < verdict->found.n_window; i++) {
        const struct operation *other = window_operation(verdict, i);
        if (other->request.kind != SIM_HISTORY_READ &&
            !other->request.appends) {
            return;
        }
    }
    if (!add_lost_append(text, verdict, last)) {
        add_diverging_reads(text, verdict, last);
    }
}

/* --- values that are put -------------------------------------------------- */

/* Returns whether the operation saw a value, stored in `*value`, that was not
 * the initial one and that no client had begun to write. */
static bool saw_unwritten(const struct verdict *verdict,
                          const struct operation *operation, uint64_t *value)
{
    const struct operations *operations = &verdict->operations;
    if (!shows_value(operation, value) || *value == 0 ||
        *value == operations->initial) {
        return false;
    }
    for (size_t i = 0; i < operations->count; i++) {
        const struct operation *other = &operations->items[i];
        const struct sim_history_request *request = &other->request;
        if (request->key == operation->request.key && other != operation &&
            request->kind != SIM_HISTORY_READ &&
            other->began < operation->ended &&
            other->outcome != SIM_HISTORY_FAILED &&
            (request->appends || request->value == *value)) {
            return false;
        }
    }
    return true;
}

static void add_possible_values(struct sim_text *text,
                                const struct verdict *verdict,
                                const struct operation *last)
{
    uint64_t values[MAX_LISTED_VALUES];
    size_t n = sim_linearizability_possible(verdict->history, &verdict->found,
                                            verdict->max_steps, values,
                                            MAX_LISTED_VALUES);
    if (n == 0) {
        return;
    }
    sim_text_put(text, ": when ");
    verdict_add_action(text, &verdict->operations, last);
    sim_text_put(text, ", the value could only be ");
    for (size_t i = 0; i < n; i++) {
        sim_text_put(text, sim_or_separator(i, n));
        value_add(text, &verdict->operations, values[i]);
    }
}

void verdict_add_reason(struct sim_text *text, const struct verdict *verdict)
{
    const struct operation *last = last_to_end(verdict);
    uint64_t value = 0;
    if (saw_unwritten(verdict, last, &value)) {
        sim_text_put(text, ": no client had written ");
        value_add(text, &verdict->operations, value);
        sim_text_put(text, " by then");
    } else if (!is_appended_to(&verdict->operations, last->request.key)) {
        add_possible_values(text, verdict, last);
    } else if (last->request.kind == SIM_HISTORY_READ &&
               verdict->found.n_window <= MAX_WINDOW_SIZE) {
        add_append_reason(text, verdict, last);
    }
}

void verdict_hint(struct verdict *verdict)
{
    struct operations *operations = &verdict->operations;
    const struct operation *last = last_to_end(verdict);
    uint64_t value = 0;
    if (verdict->found.from_start && operations->initial == 0 &&
        operations->format != FORMAT_TRACE) {
        struct sim_text *text = notes_remark(&operations->notes);
        sim_text_put(text, "If every key has a value at first, give it with "
                           "--initial-value");
        if (saw_unwritten(verdict, last, &value)) {
            sim_text_put(text, ", such as ");
            value_add(text, operations, value);
        }
    }
    if (format_is_jepsen(operations->format) &&
        last->request.kind == SIM_HISTORY_READ && last->result.value == 0) {
        sim_text_put(notes_remark(&operations->notes),
                     "A read of nil means that the key had no value; Knossos "
                     "accepts it at any time");
    }
}
