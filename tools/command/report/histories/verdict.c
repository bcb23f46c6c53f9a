#include "tools/command/report/histories/verdict.h"

#include <inttypes.h>
#include <stdlib.h>

#include "sim/checks/history_formats/data.h"
#include "sim/checks/history_formats/fields.h"
#include "sim/checks/history_formats/value.h"

/* A longer list of operations loses its middle. */
#define SHOWN_OPERATIONS 40u

/* --- an operation in words ------------------------------------------------ */

static void add_client(struct sim_text *text,
                       const struct operations *operations,
                       const struct operation *operation)
{
    if (operation->client == 0) {
        sim_text_put(text, "a client ");
    } else {
        sim_text_put(text, "client ");
        value_add(text, operations, operation->client);
        sim_text_put(text, " ");
    }
}

void verdict_add_action(struct sim_text *text,
                        const struct operations *operations,
                        const struct operation *operation)
{
    add_client(text, operations, operation);
    const struct sim_history_request *request = &operation->request;
    bool is_known = operation->outcome == SIM_HISTORY_RETURNED;
    bool succeeded = operation->result.succeeded;
    sim_text_put(text, is_known ? "" : "may have ");
    switch (request->kind) {
    case SIM_HISTORY_READ:
        sim_text_put(text, "read ");
        value_add(text, operations, operation->result.value);
        break;
    case SIM_HISTORY_WRITE:
        if (request->appends) {
            sim_text_put(text, "appended ");
            value_add_part(text, operations, request->value);
        } else {
            sim_text_put(text, is_known ? "wrote " : "written ");
            value_add(text, operations, request->value);
        }
        break;
    case SIM_HISTORY_COMPARE_AND_SET:
        sim_text_put(text,
                     succeeded || !is_known ? "changed " : "could not change ");
        value_add(text, operations, request->expected);
        sim_text_put(text, " to ");
        value_add(text, operations, request->value);
        if (operation->result.saw_value && !succeeded) {
            sim_text_put(text, " when it saw ");
            value_add(text, operations, operation->result.value);
        }
        break;
    }
}

/* Appends a time in units of 1/`per_us` microseconds, if it is one. */
static bool add_seconds(struct sim_text *text, const struct data_value *value,
                        uint64_t per_us)
{
    uint64_t time = 0;
    if (value->kind != DATA_WORD) {
        return false;
    }
    for (const char *at = value->begin; at < value->end; at++) {
        if (*at < '0' || *at > '9' || time > UINT64_MAX / 10 - 1) {
            return false;
        }
        time = time * 10 + (uint64_t)(*at - '0');
    }
    sim_text_put(text, sim_seconds(time / per_us).text);
    return true;
}

/* Appends the time that the file has there. Returns false if it has none. */
static bool add_time(struct sim_text *text, const struct operations *operations,
                     size_t at, enum field of_span)
{
    struct fields fields;
    struct data_value map = {
        .begin = operations->text + at,
        .end = operations->text + operations->size,
    };
    if (operations->format == FORMAT_LOG) {
        return false;
    }
    fields_read(&map, &fields); /* It stops at the closing brace. */
    if (operations->format == FORMAT_LINES) {
        sim_text_add(text, "%.*s", DATA_SHOWN(fields.of[of_span]));
        return true;
    }
    return operations->format == FORMAT_TRACE
               ? add_seconds(text, &fields.of[FIELD_TIME_US], 1)
               : add_seconds(text, &fields.of[FIELD_TIME], 1000);
}

/* Appends when the operation took place, and in which lines. */
static void add_time_and_lines(struct sim_text *text,
                               const struct operations *operations,
                               const struct operation *operation)
{
    bool has_ended = operation->outcome == SIM_HISTORY_RETURNED;
    struct sim_text begin = {0};
    struct sim_text end = {0};
    bool has_time =
        add_time(&begin, operations, operation->began_at, FIELD_START);
    if (has_time && !has_ended) {
        sim_text_add(text, "from %s on, ", begin.bytes);
    } else if (has_time &&
               add_time(&end, operations, operation->ended_at, FIELD_END)) {
        sim_text_add(text, "%s to %s, ", begin.bytes, end.bytes);
    }
    free(begin.bytes);
    free(end.bytes);
    size_t first = operations_line(operations, operation->began_at);
    size_t last =
        has_ended ? operations_line(operations, operation->ended_at) : first;
    if (first == last) {
        sim_text_add(text, "line %zu", first);
    } else {
        sim_text_add(text, "lines %zu and %zu", first, last);
    }
}

/* --- the verdict ---------------------------------------------------------- */

void verdict_add_contradiction(struct sim_text *text,
                               const struct verdict *verdict)
{
    const struct operations *operations = &verdict->operations;
    const struct sim_linearizability *found = &verdict->found;
    if (found->key != 0) {
        sim_text_put(text, "  Key ");
        value_add(text, operations, found->key);
    } else {
        sim_text_put(text, "  The register");
    }
    if (found->from_start && operations->initial == 0) {
        sim_text_put(text, ", at first without a value");
    } else if (found->from_start) {
        sim_text_put(text, ", at first ");
        value_add(text, operations, operations->initial);
    }
    sim_text_put(text, ":\n");
    size_t n = verdict->proof.n_operations;
    for (size_t i = 0; i < n; i++) {
        if (n > SHOWN_OPERATIONS && i == SHOWN_OPERATIONS / 2) {
            sim_text_add(text, "    and %zu more, which --json lists\n",
                         n - SHOWN_OPERATIONS);
            i = n - SHOWN_OPERATIONS / 2;
        }
        const struct operation *operation =
            verdict_get(verdict, verdict->proof.operations[i]);
        sim_text_put(text, "    ");
        verdict_add_action(text, operations, operation);
        sim_text_put(text, " (");
        add_time_and_lines(text, operations, operation);
        sim_text_put(text, ")\n");
    }
    sim_text_put(text, "  No order fits");
    verdict_add_reason(text, verdict);
    sim_text_put(text,
                 found->smallest
                     ? ".\n"
                     : ".\n  Perhaps fewer of these are enough: the search "
                       "reached --max-steps.\n");
}

/* Appends "5 operations on 1 key; 2 with unknown result, 1 failed". */
static void add_counts(struct sim_text *text, const struct verdict *verdict)
{
    const struct operations *operations = &verdict->operations;
    size_t n_unknown = operations_count(operations, SIM_HISTORY_UNANSWERED);
    size_t n_failed = operations_count(operations, SIM_HISTORY_FAILED);
    sim_text_add(text, "%s on %s",
                 sim_count(operations->count, "operation").text,
                 sim_count(verdict->found.n_keys, "key").text);
    if (n_unknown > 0) {
        sim_text_add(text, "; %zu with unknown result", n_unknown);
    }
    if (n_failed > 0) {
        sim_text_add(text, "%s %zu failed", n_unknown > 0 ? "," : ";",
                     n_failed);
    }
}

static void add_notes(struct sim_text *text,
                      const struct operations *operations)
{
    const struct notes *notes = &operations->notes;
    for (int i = 0; i < SKIP_COUNT; i++) {
        const struct skipped *skipped = &notes->skipped[i];
        if (skipped->count > 0) {
            sim_text_add(
                text, "  Skipped %zu %s (%sline %zu).\n", skipped->count,
                skipped->count == 1 ? skip_texts[i].one : skip_texts[i].many,
                skipped->count > 1 ? "first in " : "",
                operations_line(operations,
                                (size_t)(skipped->first - operations->text)));
        }
    }
    for (size_t i = 0; i < notes->n_ignored; i++) {
        const struct data_value *name = &notes->ignored[i].name;
        sim_text_put(text, i == 0 ? "  Ignored fields: " : ", ");
        value_add_quoted(text, name->begin, (size_t)(name->end - name->begin));
    }
    if (notes->n_ignored > 0) {
        sim_text_put(text, notes->ignores_more ? ", and more.\n" : ".\n");
    }
    for (size_t i = 0; i < notes->n_remarks; i++) {
        sim_text_add(text, "  %s.\n", notes->remarks[i].bytes);
    }
}

void verdict_add_text(struct sim_text *text, const struct verdict *verdict,
                      const char *name)
{
    const struct operations *operations = &verdict->operations;
    const struct sim_linearizability *found = &verdict->found;
    if (operations->problem != NULL) {
        sim_text_add(text, "%s:%zu: %s\n", name,
                     operations_line(operations, operations->problem_at),
                     operations->problem);
    } else if (found->verdict == SIM_LINEARIZABLE) {
        sim_text_add(text, "%s: linearizable (", name);
        add_counts(text, verdict);
        sim_text_put(text, ")\n");
    } else {
        if (found->verdict == SIM_NOT_LINEARIZABLE) {
            verdict_add_contradiction(text, verdict);
        } else {
            sim_text_add(
                text,
                "%s: not evaluated: %zu of %zu keys took more than %" PRIu64
                " steps; see --max-steps\n",
                name, found->n_undecided, found->n_keys, verdict->max_steps);
        }
        sim_text_put(text, "  The history has ");
        add_counts(text, verdict);
        sim_text_put(text, ".\n");
    }
    if (verdict->is_read) {
        add_notes(text, operations);
    }
}
