#include "tools/command/host/program/notes.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "sim/base/numbers.h"
#include "tools/command/cli/terminal.h"
#include "tools/command/host/program/internal.h"

#define HUNG_STEP_VARIABLE "RAFTSIM_HUNG_STEP"

void program_begin_notes(const struct sim_node_type *type, bool keeps_prints)
{
    if (!program_is_type(type)) {
        return;
    }
    struct program_notes *notes = &program__of(type)->notes;
    const char *hung_step = getenv(HUNG_STEP_VARIABLE);
    for (uint32_t source = 1; source <= PROGRAM_LAST_SOURCE; source++) {
        free(notes->printed[source]);
    }
    memset(notes, 0, sizeof *notes);
    notes->is_open = true;
    notes->keeps_prints = keeps_prints;
    notes->hung_step = hung_step != NULL ? strtoull(hung_step, NULL, 10) : 0;
}

void program_follow(const struct sim_node_type *type,
                    const struct sim_simulation *simulation)
{
    program__of(type)->notes.simulation = simulation;
}

void program_end_notes(const struct sim_node_type *type)
{
    struct program_notes *notes = &program__of(type)->notes;
    notes->simulation = NULL;
    notes->is_open = false;
    notes->keeps_prints = false;
}

const struct program_notes *program_notes(const struct sim_node_type *type)
{
    return &program__of(type)->notes;
}

void program_announce_hang(uint64_t step)
{
    if (step > 0) {
        setenv(HUNG_STEP_VARIABLE, sim_phrase("%" PRIu64, step).text, 1);
    } else {
        unsetenv(HUNG_STEP_VARIABLE);
    }
}

/* A program that recovers its own state is started just before its step. */
static uint64_t current_step(const struct program_notes *notes)
{
    if (notes->simulation == NULL) {
        return notes->newest_node; /* A new one starts its nodes in order. */
    }
    return sim_simulation_whereabouts(notes->simulation).step +
           (notes->is_before_step ? 1 : 0);
}

bool program_notes_expect_hang(const struct program_notes *notes)
{
    return notes->hung_step > 0 && current_step(notes) >= notes->hung_step;
}

void program_notes_add_line(struct program_notes *notes, uint32_t source,
                            const char *line)
{
    if (!notes->keeps_prints || line[strspn(line, " \t\r")] == '\0') {
        return;
    }
    if (notes->printed[source] == NULL) {
        notes->printed[source] = sim_calloc(1, sizeof(struct program_printed));
    }
    struct program_printed *printed = notes->printed[source];

    /* A long line is cut between two characters. */
    size_t size = strnlen(line, PROGRAM_LINE_BYTES);
    while (size > 0 && (line[size] & 0xc0) == 0x80) {
        size--;
    }
    struct program_line *kept =
        &printed->lines[printed->n_lines++ % PROGRAM_KEPT_LINES];
    kept->number = ++notes->n_lines;
    kept->time_us = notes->simulation != NULL
                        ? sim_simulation_whereabouts(notes->simulation).time_us
                        : 0;
    kept->step = current_step(notes);
    snprintf(kept->text, sizeof kept->text, "%.*s%s", (int)size, line,
             line[size] != '\0' ? "..." : "");
}

size_t program_notes_last_lines(const struct program_notes *notes,
                                uint32_t source,
                                const struct program_line *until,
                                const struct program_line **lines, size_t most)
{
    const struct program_printed *printed = notes->printed[source];
    size_t end = printed != NULL ? printed->n_lines : 0;
    size_t first = end - sim_min(end, PROGRAM_KEPT_LINES);
    while (end > first && until != NULL &&
           printed->lines[(end - 1) % PROGRAM_KEPT_LINES].number >
               until->number) {
        end--;
    }

    size_t count = sim_min(end - first, most);
    for (size_t i = 0; i < count; i++) {
        lines[i] = &printed->lines[(end - count + i) % PROGRAM_KEPT_LINES];
    }
    return count;
}

void program_notes_add_finding(struct program_notes *notes, uint32_t program,
                               const char *sentence)
{
    if (notes->keeps_prints && notes->finder == 0) {
        notes->finder = program;
        snprintf(notes->finding, sizeof notes->finding, "%s", sentence);
    }
}

/* Returns whether the line is the sentence, as far as both were kept. */
static bool is_sentence(struct program_line line, const char *sentence)
{
    size_t size = strlen(line.text);
    bool is_cut = size > PROGRAM_LINE_BYTES - sizeof "...";
    line.text[is_cut ? size - strlen("...") : strcspn(line.text, "\r")] = '\0';
    terminal_make_plain(line.text, TERMINAL_ONE_LINE);
    const char *text = line.text + strspn(line.text, " ");
    return strncmp(text, sentence, strlen(text) + !is_cut) == 0;
}

const struct program_line *
program_notes_finding(const struct program_notes *notes)
{
    const struct program_line *lines[PROGRAM_KEPT_LINES];
    const struct program_line *first = NULL;
    const struct program_line *last = NULL;
    size_t n_copies = 0;
    if (notes->finder == 0) {
        return NULL;
    }
    size_t count =
        program_notes_last_lines(notes, PROGRAM_CLIENT_SOURCE(notes->finder),
                                 NULL, lines, PROGRAM_KEPT_LINES);
    for (size_t i = 0; i < count; i++) {
        if (is_sentence(*lines[i], notes->finding)) {
            first = n_copies++ == 0 ? lines[i] : first;
            last = lines[i];
        }
    }
    return n_copies == 2 ? first : last;
}

const char *program_reported_error(const struct sim_node_type *type)
{
    return program__of(type)->reported_error;
}

const char *program_fingerprint(const struct sim_node_type *type)
{
    return program__of(type)->fingerprint;
}

void program__note_failure(const struct program_node *node)
{
    struct program_notes *notes = &node->program->notes;
    const struct program_child *child = &node->child;
    memcpy(node->program->reported_error, child->reported_error,
           sizeof child->reported_error);
    memcpy(node->program->fingerprint, child->fingerprint,
           sizeof child->fingerprint);
    terminal_make_plain(node->program->fingerprint, TERMINAL_ONE_LINE);
    if (!notes->is_open || notes->failed_node != SIM_NONE) {
        return;
    }
    if (child->end.is_silent) {
        notes->hung_step = current_step(notes);
    }
    if (child->client_program == 0) {
        notes->failed_node = child->node;
        notes->failed_step = current_step(notes);
        if (child->end.is_silent || child->end.has_ended) {
            notes->stack = child->stack;
        }
    }
}

/* --- refusals ------------------------------------------------------------- */

void program__refuse_file(struct program_node *node, const char *problem)
{
    struct program_refusal *refusal = &node->program->refusal;
    if (!refusal->is_refused) {
        *refusal = (struct program_refusal){.is_refused = true,
                                            .blames_file = true,
                                            .reason = sim_strdup(problem)};
    }
}

bool program_is_refused(const struct sim_node_type *type)
{
    return program__of(type)->refusal.is_refused;
}

bool program_report_refusal(const struct sim_node_type *type)
{
    struct program_refusal *refusal = &program__of(type)->refusal;
    if (refusal->reason != NULL && refusal->blames_file) {
        program_print_problem(type, refusal->reason);
    } else if (refusal->reason != NULL) {
        complain("%s", refusal->reason);
    }
    free(refusal->reason);
    refusal->reason = NULL;
    return refusal->is_refused;
}

void program_set_refused(const struct sim_node_type *type)
{
    program__of(type)->refusal.is_refused = true;
}

bool program_forget_refusal(const struct sim_node_type *type)
{
    struct program_refusal *refusal = &program__of(type)->refusal;
    bool was_refused = refusal->is_refused;
    free(refusal->reason);
    *refusal = (struct program_refusal){.is_refused = false};
    return was_refused;
}
