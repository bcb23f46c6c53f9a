#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "tools/command/cli/terminal.h"
#include "tools/command/host/load/node.h"
#include "tools/command/triage/diagnosis/internal.h"

/* A reply may wait for the disk during so many steps of the run. */
#define ANSWER_DELAY_STEPS 16u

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

static struct diagnosis trace_blame(const struct sim_scenario *scenario,
                                    const struct runner_options *options,
                                    const struct runner_outcome *outcome)
{
    struct source_trace trace = tracing_replay(scenario, options, outcome);
    struct diagnosis diagnosis = diagnosis__find(&outcome->blame, &trace);
    tracing_free(&trace);
    diagnosis__add_notes(&diagnosis, options->simulation.node_type,
                         &outcome->result);
    if (outcome->blame.doubt[0] != '\0' && options->node != NULL &&
        !node_is_builtin(options->node)) {
        diagnosis.doubt =
            diagnosis__copy(&diagnosis.memory, outcome->blame.doubt);
    }
    diagnosis__find_in_adapter(&diagnosis, scenario, options, outcome);
    diagnosis__qualify_statement(&diagnosis, &outcome->blame);
    diagnosis__warn_of_edits(&diagnosis, options->node);
    return diagnosis;
}

/* Makes `to` the owner of all that `from` has. */
static void move_memory(struct diagnosis_memory *to,
                        struct diagnosis_memory *from)
{
    for (size_t i = 0; i < from->count; i++) {
        SIM_PUSH(to->blocks, to->count, to->capacity, from->blocks[i]);
    }
    from->count = 0;
}

/* Puts the statement of the earlier mistake in place of the one that was found,
 * which becomes its `harm`. */
static void trace_mistake(struct diagnosis *diagnosis,
                          const struct sim_scenario *scenario,
                          const struct runner_options *options,
                          const struct runner_outcome *outcome)
{
    const struct sim_mistake *mistake = &outcome->blame.mistake;
    struct diagnosis_statement *statement = &diagnosis->statement;
    if (mistake->step == 0 ||
        diagnosis_guilty_location(diagnosis) != &statement->location ||
        statement->kind == SIM_STATE_CHANGE_RAISE) {
        return;
    }

    struct runner_outcome earlier = *outcome;
    earlier.blame = (struct sim_blame){.led_there = true,
                                       .node = outcome->blame.node,
                                       .step = mistake->step,
                                       .changes = {mistake->change},
                                       .n_changes = 1,
                                       .change_step = mistake->step,
                                       .from_step = mistake->from_step,
                                       .until_step = mistake->step};
    struct diagnosis found = trace_blame(scenario, options, &earlier);
    if (found.statement.location.n_frames > 0) {
        char *text =
            sim_format("%s, %s", found.statement.location.text, mistake->fault);
        found.statement.location.text = diagnosis__copy(&found.memory, text);
        found.statement.harm = *diagnosis_lasting_location(diagnosis);
        found.statement.harm.text = mistake->harm;
        *statement = found.statement;
        move_memory(&diagnosis->memory, &found.memory);
        free(text);
    }
    diagnosis_clear(&found);
}

/* Returns a stall's blame with the last answer as its suspect. */
static struct sim_blame blame_answer(struct sim_blame blame)
{
    const struct sim_stall_summary *summary = &blame.summary;
    struct sim_blame answer = {
        .node = summary->answering_node,
        .step = summary->answer_step,
        .changes = {{SIM_STATE_CHANGE_SEND, summary->answer_position}},
        .n_changes = 1,
        .change_step = summary->answer_step,
        .from_step = summary->answer_step > ANSWER_DELAY_STEPS
                         ? summary->answer_step - ANSWER_DELAY_STEPS
                         : 1,
        .until_step = summary->answer_step,
        .stuck_since_us = blame.stuck_since_us,
        .summary = *summary};
    memcpy(answer.trace_from, blame.trace_from, sizeof blame.trace_from);
    memcpy(answer.doubt, blame.doubt, sizeof blame.doubt);
    return answer;
}

/* The answer may follow from an earlier mistake. So it only shows where to
 * begin, and gives way to a stuck thread. Returns whether the diagnosis is
 * kept. */
static bool describe_answer(struct diagnosis *diagnosis, const char *fault)
{
    struct diagnosis_statement *statement = &diagnosis->statement;
    if (statement->location.n_frames == 0 ||
        (diagnosis->n_threads > 0 && diagnosis->threads->is_suspect)) {
        return false;
    }

    char *text = sim_format("In step %" PRIu64 ", node %" PRIu32
                            " %s. The defect may be "
                            "elsewhere, but it answers here",
                            diagnosis->step, diagnosis->node, fault);
    statement->location.text = diagnosis__copy(&diagnosis->memory, text);
    statement->kind = SIM_STATE_CHANGE_RESPONSE;
    diagnosis->led_there = true;
    diagnosis->n_threads = 0; /* They only wait for work. */
    free(text);
    return true;
}

struct diagnosis diagnosis_make(const struct sim_scenario *scenario,
                                const struct runner_options *options,
                                const struct runner_outcome *outcome)
{
    const struct sim_blame *blame = &outcome->blame;
    if (blame->led_there || blame->summary.answering_node == SIM_NONE) {
        struct diagnosis diagnosis = trace_blame(scenario, options, outcome);
        trace_mistake(&diagnosis, scenario, options, outcome);
        return diagnosis;
    }

    struct runner_outcome answered = *outcome;
    answered.blame = blame_answer(*blame);
    struct diagnosis diagnosis = trace_blame(scenario, options, &answered);
    if (describe_answer(&diagnosis, blame->summary.answer_fault)) {
        return diagnosis;
    }
    if (blame->rule != NULL) { /* An unrelated breach has a line of its own. */
        diagnosis_clear(&diagnosis);
        return trace_blame(scenario, options, outcome);
    }
    diagnosis.node = SIM_NONE;
    diagnosis.step = 0;
    diagnosis.statement = (struct diagnosis_statement){.step = 0};
    diagnosis.hint = NULL;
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

const struct diagnosis_location *
diagnosis_lasting_location(const struct diagnosis *diagnosis)
{
    const struct diagnosis_location *guilty =
        diagnosis_guilty_location(diagnosis);
    return guilty != NULL && diagnosis->led_there &&
                   diagnosis->statement.harm.n_frames > 0
               ? &diagnosis->statement.harm
               : guilty;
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

void diagnosis_copy_shared(struct diagnosis *to, const struct diagnosis *from)
{
    to->shared = diagnosis__copy(&to->memory, from->shared);
}

void diagnosis_clear(struct diagnosis *diagnosis)
{
    diagnosis__free(&diagnosis->memory);
    *diagnosis = (struct diagnosis){.node = SIM_NONE};
}
