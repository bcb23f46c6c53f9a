/* Makes a diagnosis from the notes of a run of programs. It needs no second
 * run, so a step that does not end is not waited for again. */
#include "tools/command/program/notes.h"

#include "tools/command/diagnosis/crash.h"
#include "tools/command/diagnosis/internal.h"
#include "tools/command/guard/guard.h"

static void add_printed(struct diagnosis *diagnosis,
                        const struct program_notes *notes)
{
    struct diagnosis_memory *memory = &diagnosis->memory;
    diagnosis->printed =
        diagnosis__new(memory, SIM_MAX_NODES, sizeof *diagnosis->printed);
    for (uint32_t node = 1; node <= SIM_MAX_NODES; node++) {
        const struct program_line *lines[PROGRAM_LAST_LINES];
        size_t count = program_notes_last_lines(notes, node, NULL, lines,
                                                PROGRAM_LAST_LINES);
        if (count == 0 ||
            (notes->failed_node != SIM_NONE && node != notes->failed_node)) {
            continue;
        }

        struct diagnosis_printed printed = {
            .node = node,
            .lines = diagnosis__new(memory, count, sizeof(char *)),
            .steps = diagnosis__new(memory, count, sizeof(uint64_t)),
            .n_lines = count};
        for (size_t i = 0; i < count; i++) {
            printed.lines[i] = diagnosis__copy(memory, lines[i]->text);
            printed.steps[i] = lines[i]->step;
        }
        diagnosis->printed[diagnosis->n_printed++] = printed;
    }
}

/* Presents the stack as the trace of a single step, which ends in a crash. */
static void add_stack(struct diagnosis *diagnosis,
                      const struct program_notes *notes,
                      const struct sim_result *result)
{
    struct diagnosis_frame frames[TRACEBACK_MAX_FRAMES];
    for (size_t i = 0; i < notes->stack.n_frames; i++) {
        const struct traceback_frame *frame = &notes->stack.frames[i];
        frames[i] = (struct diagnosis_frame){frame->file, frame->function,
                                             .line = frame->line};
    }

    const struct traced_step step = {notes->failed_step, result->time_us,
                                     notes->failed_node};
    struct traced_event events[] = {
        {step, .what = TRACED_STEP},
        {step, SIM_STATE_CHANGE_RAISE, .value = 1,
         .location = {result->is_silent ? "hangs" : "crashes", frames,
                      notes->stack.n_frames}},
        {.what = TRACED_STEP}};
    diagnosis__find_crash(
        diagnosis, &(struct source_trace){.items = events, .end = events + 2});
}

void diagnosis__add_notes(struct diagnosis *diagnosis,
                          const struct sim_node_type *type,
                          const struct sim_result *result)
{
    const struct program_notes *notes = program_notes(type);
    if (result->verdict == SIM_VERDICT_AS_EXPECTED && !result->violated) {
        return;
    }
    crash_add_printed(diagnosis, guard_record());
    if (diagnosis->n_printed == 0 && notes->n_lines > 0) {
        add_printed(diagnosis, notes);
    }
    if (notes->stack.n_frames > 0 &&
        diagnosis->statement.location.text == NULL) {
        add_stack(diagnosis, notes, result);
    }
}

struct diagnosis diagnosis_of_notes(const struct sim_node_type *type,
                                    const struct sim_result *result)
{
    struct diagnosis diagnosis = {.node = SIM_NONE};
    diagnosis__add_notes(&diagnosis, type, result);
    return diagnosis;
}
