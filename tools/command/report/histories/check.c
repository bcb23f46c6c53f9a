/* Parses a history of client operations, and checks it for linearizability. */
#include <stdint.h>
#include <stdlib.h>

#include "sim/checks/history_formats/formats.h"
#include "sim/checks/history_formats/notes.h"
#include "sim/checks/linearizability/linearizability.h"
#include "tools/command/report/histories/verdict.h"

/* The search's default step limit is a base plus an amount per operation. A
 * million steps take a second or two. */
#define BASE_STEPS UINT64_C(1000000)
#define STEPS_PER_OPERATION UINT64_C(10)

/* Returns false, and records the problem, if no operation has a result. Adds a
 * warning if only writes have one. */
static bool require_results(struct operations *operations)
{
    if (operations->count == 0) {
        return operations_refuse(operations, operations->text,
                                 "no operations found; 'raftsim help "
                                 "check-history' shows the formats");
    }
    if (operations_count(operations, SIM_HISTORY_RETURNED) == 0) {
        return operations_refuse(
            operations, operations->text + operations->items[0].began_at,
            "nothing to check: no operation %s",
            operations->format == FORMAT_LINES   ? "has an \"end\""
            : operations->format == FORMAT_TRACE ? "has an answer"
                                                 : "is ok");
    }
    for (size_t i = 0; i < operations->count; i++) {
        const struct operation *each = &operations->items[i];
        if (each->outcome == SIM_HISTORY_RETURNED &&
            each->request.kind != SIM_HISTORY_WRITE) {
            return true;
        }
    }
    sim_text_put(notes_remark(&operations->notes),
                 "No read or compare_and_set has a result, so any order fits");
    return true;
}

void verdict_check(struct verdict *verdict, const char *text, size_t size,
                   const struct verdict_options *options)
{
    *verdict = (struct verdict){.operations = operations_new(text, size)};
    struct operations *operations = &verdict->operations;
    verdict->is_read = formats_read(operations, &options->initial);
    if (!verdict->is_read || !require_results(operations)) {
        return;
    }
    verdict->max_steps =
        options->max_steps != 0
            ? options->max_steps
            : BASE_STEPS + STEPS_PER_OPERATION * operations->count;
    verdict->history = operations_history(operations, &verdict->numbers);
    sim_linearizability_check_early(verdict->history, verdict->max_steps,
                                    options->listener, &verdict->found);
    if (verdict->found.verdict == SIM_NOT_LINEARIZABLE) {
        verdict->proof = sim_linearizability_prove(
            verdict->history, &verdict->found, verdict->max_steps);
        verdict_hint(verdict);
    }
}

void verdict_free(struct verdict *verdict)
{
    free(verdict->proof.operations);
    sim_linearizability_free(&verdict->found);
    sim_history_free(verdict->history);
    operations_free(&verdict->operations);
    free(verdict->numbers);
}

const struct operation *verdict_get(const struct verdict *verdict, uint32_t id)
{
    return &verdict->operations.items[verdict->numbers[id]];
}
