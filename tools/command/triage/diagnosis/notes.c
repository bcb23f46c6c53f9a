/* Makes a diagnosis from the notes of a run of programs. It needs no second
 * run, so a step that does not end is not waited for again. */
#include "tools/command/host/program/notes.h"

#include "sim/engine/node/traits.h"
#include "tools/command/host/guard/guard.h"
#include "tools/command/triage/diagnosis/crash.h"
#include "tools/command/triage/diagnosis/internal.h"

/* Adds the last lines of a source, up to the line `until` unless it is NULL. */
static void add_source(struct diagnosis *diagnosis,
                       const struct program_notes *notes, uint32_t source,
                       const struct program_line *until)
{
    struct diagnosis_memory *memory = &diagnosis->memory;
    const struct program_line *lines[PROGRAM_LAST_LINES];
    size_t count = program_notes_last_lines(notes, source, until, lines,
                                            PROGRAM_LAST_LINES);
    if (count == 0) {
        return;
    }

    uint32_t program = program_client_of_source(source);
    struct diagnosis_printed printed = {
        .node = program == 0 ? source : SIM_NONE,
        .program = program,
        .ends_at_finding = until != NULL,
        .lines = diagnosis__new(memory, count, sizeof(char *)),
        .steps = diagnosis__new(memory, count, sizeof(uint64_t)),
        .n_lines = count};
    for (size_t i = 0; i < count; i++) {
        printed.lines[i] = diagnosis__copy(memory, lines[i]->text);
        printed.steps[i] = lines[i]->step;
    }
    diagnosis->printed[diagnosis->n_printed++] = printed;
}

static void add_printed(struct diagnosis *diagnosis,
                        const struct sim_node_type *type,
                        const struct sim_run_result *result)
{
    const struct program_notes *notes = program_notes(type);
    const struct program_line *until = program_notes_finding(notes);
    bool are_only_clients =
        sim_traits_of(type).lacks_service && notes->failed_node == SIM_NONE;
    if (until != NULL && until->time_us == result->time_us) {
        until = NULL; /* The program has exited at once. */
    }
    diagnosis->printed = diagnosis__new(&diagnosis->memory, PROGRAM_LAST_SOURCE,
                                        sizeof *diagnosis->printed);
    for (uint32_t program = 1; program <= PROGRAM_MAX_CLIENTS; program++) {
        if (notes->finder > 0 ? program == notes->finder : are_only_clients) {
            add_source(diagnosis, notes, PROGRAM_CLIENT_SOURCE(program), until);
        }
    }
    for (uint32_t node = 1; node <= SIM_MAX_NODES; node++) {
        if (notes->failed_node == SIM_NONE || node == notes->failed_node) {
            add_source(diagnosis, notes, node, until);
        }
    }
}

/* Presents the stack as the trace of a single step, which ends in a crash. */
static void add_stack(struct diagnosis *diagnosis,
                      const struct program_notes *notes,
                      const struct sim_run_result *result)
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
                          const struct sim_run_result *result)
{
    const struct program_notes *notes = program_notes(type);
    if (result->verdict == SIM_VERDICT_AS_EXPECTED && !result->violated) {
        return;
    }
    crash_add_shared(diagnosis, guard_record());
    crash_add_printed(diagnosis, guard_record());
    if (diagnosis->n_printed == 0 && notes->n_lines > 0) {
        add_printed(diagnosis, type, result);
    }
    if (notes->stack.n_frames > 0 &&
        diagnosis->statement.location.text == NULL) {
        add_stack(diagnosis, notes, result);
    }
}

struct diagnosis diagnosis_of_notes(const struct sim_node_type *type,
                                    const struct sim_run_result *result)
{
    struct diagnosis diagnosis = {.node = SIM_NONE};
    diagnosis__add_notes(&diagnosis, type, result);
    return diagnosis;
}
