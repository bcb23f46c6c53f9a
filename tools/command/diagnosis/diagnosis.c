#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "tools/command/cli/terminal.h"
#include "tools/command/diagnosis/internal.h"

void *diagnosis__new(struct diagnosis_memory *memory, size_t count, size_t size)
{
    memory->blocks = sim_grow(memory->blocks, &memory->capacity,
                              memory->count + 1, sizeof *memory->blocks);
    return memory->blocks[memory->count++] = sim_calloc(count, size);
}

const char *diagnosis__copy(struct diagnosis_memory *memory, const char *text)
{
    if (text == NULL) {
        return NULL;
    }
    size_t size = strlen(text) + 1;
    char *copy = memcpy(diagnosis__new(memory, size, 1), text, size);
    terminal_make_plain(copy, TERMINAL_LINES);
    return copy;
}

void diagnosis__free(struct diagnosis_memory *memory)
{
    for (size_t i = 0; i < memory->count; i++) {
        free(memory->blocks[i]);
    }
    free(memory->blocks);
}

struct diagnosis diagnosis__find(const struct sim_blame *blame,
                                 const struct source_trace *trace)
{
    struct diagnosis diagnosis = {.node = SIM_NONE};
    if (blame->summary.text[0] != '\0') {
        diagnosis.clue =
            diagnosis__copy(&diagnosis.memory, blame->summary.text);
    }
    if (blame->summary.exchange[0] != '\0') {
        diagnosis.exchange =
            diagnosis__copy(&diagnosis.memory, blame->summary.exchange);
    }
    if (!diagnosis__find_crash(&diagnosis, trace)) {
        diagnosis__find_statement(&diagnosis, blame, trace);
        diagnosis__find_threads(&diagnosis, blame, trace);
    }
    diagnosis__find_printed(&diagnosis, trace);
    return diagnosis;
}

struct diagnosis diagnosis_make(const struct sim_scenario *scenario,
                                const struct runner_options *options,
                                const struct runner_outcome *outcome)
{
    struct source_trace trace = tracing_replay(scenario, options, outcome);
    struct diagnosis diagnosis = diagnosis__find(&outcome->blame, &trace);
    tracing_free(&trace);
    diagnosis__add_notes(&diagnosis, options->simulation.node_type,
                         &outcome->result);
    diagnosis__find_in_adapter(&diagnosis, scenario, options, outcome);
    return diagnosis;
}

struct diagnosis diagnosis_of_blame(const struct sim_node_type *type,
                                    const struct runner_outcome *outcome)
{
    struct diagnosis diagnosis =
        diagnosis__find(&outcome->blame, &(struct source_trace){0});
    diagnosis__add_notes(&diagnosis, type, &outcome->result);
    return diagnosis;
}

const struct diagnosis_location *
diagnosis_first_location(const struct diagnosis *diagnosis)
{
    const struct diagnosis_statement *statement = &diagnosis->statement;
    const struct diagnosis_thread *thread = diagnosis->threads;
    const struct diagnosis_location *location = NULL;
    if (diagnosis->led_there && statement->location.text != NULL) {
        location = statement->write.n_frames > 0 ? &statement->write
                                                 : &statement->location;
    } else if (diagnosis->n_threads > 0 && thread->is_stuck) {
        location =
            thread->holder.n_frames > 0 ? &thread->holder : &thread->location;
    }
    return location != NULL && location->n_frames > 0 ? location : NULL;
}

const struct diagnosis_location *
diagnosis_guilty_location(const struct diagnosis *diagnosis)
{
    return diagnosis->statement.kind != SIM_STATE_CHANGE_RESPONSE
               ? diagnosis_first_location(diagnosis)
               : NULL;
}

bool diagnosis_is_same_line(const struct diagnosis_location *a,
                            const struct diagnosis_location *b, size_t depth)
{
    return depth < a->n_frames && depth < b->n_frames &&
           a->frames[depth].line == b->frames[depth].line &&
           strcmp(a->frames[depth].file, b->frames[depth].file) == 0 &&
           (a->frames[depth].line > 0 ||
            strcmp(a->frames[depth].function, b->frames[depth].function) == 0);
}

void diagnosis_clear(struct diagnosis *diagnosis)
{
    diagnosis__free(&diagnosis->memory);
    *diagnosis = (struct diagnosis){.node = SIM_NONE};
}
