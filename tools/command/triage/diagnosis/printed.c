/* Finds the last lines that the nodes of a failed run have printed; after a
 * crash, only the crashed node's. */
#include "tools/command/triage/diagnosis/internal.h"

/* Returns the first line in the node's last step that has any, or NULL. */
static const struct traced_event *
find_last_printed(const struct source_trace *trace, uint32_t node)
{
    const struct traced_event *found = NULL;
    for (const struct traced_event *at = trace->items; at != trace->end; at++) {
        if (at->step.node == node && at->what == TRACED_PRINT &&
            at[-1].what != TRACED_PRINT) {
            found = at;
        }
    }
    return found;
}

/* Returns the node that has ended the run by a crash, or SIM_NONE. */
static uint32_t find_crashed_node(const struct source_trace *trace)
{
    for (const struct traced_event *at = trace->items; at != trace->end; at++) {
        if (at->what == SIM_STATE_CHANGE_RAISE &&
            at->step.number == trace->end[-1].step.number) {
            return at->step.node;
        }
    }
    return SIM_NONE;
}

void diagnosis__find_printed(struct diagnosis *diagnosis,
                             const struct source_trace *trace)
{
    struct diagnosis_memory *memory = &diagnosis->memory;
    uint32_t crashed = find_crashed_node(trace);
    diagnosis->printed =
        diagnosis__new(memory, SIM_MAX_NODES, sizeof *diagnosis->printed);
    for (uint32_t node = 1; node <= SIM_MAX_NODES; node++) {
        const struct traced_event *first = find_last_printed(trace, node);
        if (first == NULL || (crashed != SIM_NONE && node != crashed)) {
            continue;
        }
        struct diagnosis_printed printed = {.node = node};
        while (first[printed.n_lines].what == TRACED_PRINT) {
            printed.n_lines++;
        }
        printed.lines =
            diagnosis__new(memory, printed.n_lines, sizeof *printed.lines);
        for (size_t i = 0; i < printed.n_lines; i++) {
            printed.lines[i] = diagnosis__copy(memory, first[i].location.text);
        }
        diagnosis->printed[diagnosis->n_printed++] = printed;
    }
}
