/* Reads the values of Jepsen's events, which may have a key in front.
 *
 * A test of independent registers writes each value as a tuple with its key:
 * [3 nil] for a read, [3 5] for a write, [3 [5 6]] for a compare-and-set. One
 * event does not tell a tuple from a list of two, so that is decided for the
 * whole history, by its invocations. */
#include <string.h>

#include "sim/checks/history_formats/events.h"

/* Returns whether the value is a tuple, which is then in `tuple`. */
static bool is_tuple(const struct operation *operation,
                     const struct data_value *value, struct data_value *tuple)
{
    struct data_value change[2];
    return data_items(value, tuple, 2) &&
           (operation->request.kind != SIM_HISTORY_COMPARE_AND_SET ||
            data_items(&tuple[1], change, 2));
}

/* --- whether there are keys ----------------------------------------------- */

/* The first operation of each shape, or NULL if there is none. */
struct examples {
    const struct operation *plain;      /* its value is not a tuple */
    const struct operation *plain_put;  /* a `plain` that is not a read */
    const struct operation *keyed_read; /* [3 nil] */
    const struct operation *keyed_cas;  /* [3 [5 6]], where 3 is not a list */
    const struct operation *unclear;    /* any other read or compare-and-set */
    const struct operation *pair_put;   /* a write of a list of two */
};

static void set_if_first(const struct operation **first,
                         const struct operation *operation, bool applies)
{
    *first = *first == NULL && applies ? operation : *first;
}

static struct examples find_examples(const struct operations *operations)
{
    struct examples examples = {0};
    for (size_t i = 0; i < operations->count; i++) {
        const struct operation *each = &operations->items[i];
        bool reads = each->request.kind == SIM_HISTORY_READ;
        struct data_value tuple[2];
        if (!is_tuple(each, &operations->values[i].invoked, tuple)) {
            set_if_first(&examples.plain, each, true);
            set_if_first(&examples.plain_put, each, !reads);
        } else if (each->request.kind == SIM_HISTORY_WRITE) {
            set_if_first(&examples.pair_put, each, true);
        } else if (reads ? tuple[1].kind == DATA_NOTHING
                         : tuple[0].kind != DATA_LIST) {
            set_if_first(reads ? &examples.keyed_read : &examples.keyed_cas,
                         each, true);
        } else {
            set_if_first(&examples.unclear, each, true);
        }
    }
    return examples;
}

static size_t line_of(const struct operations *operations,
                      const struct operation *operation)
{
    return operations_line(operations, operation->began_at);
}

/* Returns whether all values have a key. Refuses a history where some do. */
static bool has_tuples(struct operations *operations)
{
    struct examples examples = find_examples(operations);
    if (examples.plain != NULL && examples.keyed_read != NULL) {
        bool is_cas =
            examples.plain->request.kind == SIM_HISTORY_COMPARE_AND_SET;
        return operations_refuse(
            operations, operations->text + examples.plain->began_at,
            "write this value as %s, because the read in line %zu has a key",
            is_cas ? "[key [old new]]" : "[key value]",
            line_of(operations, examples.keyed_read));
    }
    if (examples.plain == NULL &&
        (examples.keyed_read != NULL || examples.keyed_cas != NULL ||
         examples.unclear == NULL)) {
        return true;
    }
    if (examples.pair_put != NULL && examples.plain_put == NULL) {
        sim_text_add(
            notes_remark(&operations->notes),
            "A list of two, as in line %zu, is taken for one value and not for "
            "[key value], because not every read is invoked with [key nil]",
            line_of(operations, examples.pair_put));
    }
    return false;
}

/* --- values --------------------------------------------------------------- */

/* Splits the key off an operation's values. False if the keys differ. */
static bool take_key(struct operations *operations, struct operation *operation,
                     struct operation_values *values)
{
    struct data_value tuple[2];
    data_items(&values->invoked, tuple, 2);
    operation->request.key = operations_id(operations, &tuple[0]);
    values->invoked = tuple[1];
    if (!is_tuple(operation, &values->ok, tuple)) {
        return true;
    }
    values->ok = tuple[1];
    return operations_id(operations, &tuple[0]) == operation->request.key ||
           operations_refuse(operations, operations->text + operation->ended_at,
                             "this is [key value] with another key than in "
                             "line %zu",
                             line_of(operations, operation));
}

/* Sets the values of a write or compare-and-set. False if `value` lacks
 * them. */
static bool read_change(struct operations *operations,
                        const struct data_value *value,
                        struct sim_history_request *request)
{
    struct data_value change[2];
    if (request->kind == SIM_HISTORY_WRITE) {
        request->value = operations_id(operations, value);
        return value->begin != NULL;
    }
    if (!data_items(value, change, 2)) {
        return false;
    }
    request->expected = operations_id(operations, &change[0]);
    request->value = operations_id(operations, &change[1]);
    return true;
}

/* Returns whether the "ok" event names another change than the invocation. */
static bool ok_differs(struct operations *operations,
                       const struct operation *operation,
                       const struct operation_values *values)
{
    const struct data_value *invoked = &values->invoked;
    const struct data_value *ok = &values->ok;
    if (operation->request.kind == SIM_HISTORY_READ || ok->begin == NULL ||
        invoked->kind == DATA_NOTHING) {
        return false;
    }
    size_t size = (size_t)(ok->end - ok->begin);
    if (invoked->kind == ok->kind &&
        (size_t)(invoked->end - invoked->begin) == size &&
        memcmp(invoked->begin, ok->begin, size) == 0) {
        return false;
    }
    struct sim_history_request asked = operation->request;
    return !read_change(operations, invoked, &asked) ||
           asked.value != operation->request.value ||
           asked.expected != operation->request.expected;
}

static bool read_values(struct operations *operations,
                        struct operation *operation,
                        const struct operation_values *values)
{
    bool reads = operation->request.kind == SIM_HISTORY_READ;
    bool is_shown = values->ok.begin != NULL ||
                    (reads && operation->outcome == SIM_HISTORY_RETURNED);
    const char *at = operations->text +
                     (is_shown ? operation->ended_at : operation->began_at);
    if (operations_is_transaction(&values->invoked)) { /* Behind its key. */
        return operations_refuse_transaction(
            operations, operations->text + operation->began_at);
    }
    if (reads) {
        operation->result.value = operations_id(operations, &values->ok);
        return !is_shown || values->ok.begin != NULL ||
               operations_refuse(operations, at,
                                 "a read that is ok needs a value");
    }
    return read_change(operations, is_shown ? &values->ok : &values->invoked,
                       &operation->request) ||
           operations_refuse(operations, at, "%s",
                             operation->request.kind == SIM_HISTORY_WRITE
                                 ? "this operation needs a value"
                                 : "the value of a cas must be a list of two: "
                                   "[old new], or [key [old new]] with a key");
}

bool tuples_read(struct operations *operations)
{
    bool is_keyed = !operations->has_keys && has_tuples(operations);
    size_t n_other = 0;
    size_t other_at = 0;
    for (size_t i = 0; i < operations->count && operations->problem == NULL;
         i++) {
        struct operation *operation = &operations->items[i];
        struct operation_values *values = &operations->values[i];
        if ((!is_keyed || take_key(operations, operation, values)) &&
            read_values(operations, operation, values) &&
            ok_differs(operations, operation, values) && n_other++ == 0) {
            other_at = operation->ended_at;
        }
    }
    if (n_other > 0) {
        sim_text_add(notes_remark(&operations->notes),
                     "%zu %s ok with another value than invoked, first in "
                     "line %zu; as in Knossos, the value of the ok counts",
                     n_other, n_other == 1 ? "operation is" : "operations are",
                     operations_line(operations, other_at));
    }
    return operations->problem == NULL;
}
