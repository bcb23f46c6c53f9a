#include "tools/command/triage/diagnosis/crash.h"

#include <inttypes.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "sim/base/out_of_memory.h"
#include "sim/base/text.h"
#include "tools/command/triage/diagnosis/crash_report.h"
#include "tools/command/triage/diagnosis/internal.h"
#include "tools/crashes/marks.h"

/* So many of each node's last lines are shown. */
#define PRINTED_LINES 10u

/* Lines of source around the statement. */
#define LINES_BEFORE 3u
#define LINES_AFTER 1u

/* A site names at most this many frames. */
#define SITE_FRAMES 4u

/* --- what the nodes printed ----------------------------------------------- */

/* Returns a copy of the line without the tabs and the colours of a logger. */
static const char *plain_line(struct diagnosis_memory *memory, const char *line)
{
    char plain[CRASH_LINE_SIZE];
    size_t size = 0;
    for (; *line != '\0' && size + 1 < sizeof plain; line++) {
        if (strncmp(line, "\033[", 2) == 0 &&
            line[2 + strspn(line + 2, "0123456789;")] == 'm') {
            line = strchr(line, 'm');
        } else if (*line != '\r') {
            plain[size++] = (char)(*line == '\t' ? ' ' : *line);
        }
    }
    plain[size] = '\0';
    return diagnosis__copy(memory, plain);
}

/* Adds the node's last lines among the first `count`, if it has any. */
static void add_printed_of(struct diagnosis *diagnosis,
                           const struct crash_record *record, size_t count,
                           uint32_t node)
{
    struct diagnosis_memory *memory = &diagnosis->memory;
    const struct crash_line *latest_first[PRINTED_LINES];
    size_t n = 0;
    while (count > 0 && n < PRINTED_LINES) {
        const struct crash_line *line = crash_record_line(record, --count);
        if (line->node == node && line->text[0] != '\0') {
            latest_first[n++] = line;
        }
    }
    if (n == 0) {
        return;
    }

    struct diagnosis_printed printed = {
        .node = node,
        .lines = diagnosis__new(memory, n, sizeof *printed.lines),
        .n_lines = n,
        .steps = diagnosis__new(memory, n, sizeof *printed.steps)};
    for (size_t i = 0; i < n; i++) {
        const struct crash_line *line = latest_first[n - 1 - i];
        printed.lines[i] = plain_line(memory, line->text);
        printed.steps[i] = line->step;
    }
    if (diagnosis->n_printed == 0) {
        diagnosis->printed =
            diagnosis__new(memory, SIM_MAX_NODES, sizeof printed);
    }
    diagnosis->printed[diagnosis->n_printed++] = printed;
}

void crash_add_printed(struct diagnosis *diagnosis,
                       const struct crash_record *record)
{
    for (uint32_t node = 1; record != NULL && node <= SIM_MAX_NODES; node++) {
        add_printed_of(diagnosis, record, crash_record_n_lines(record), node);
    }
}

void crash_add_shared(struct diagnosis *diagnosis,
                      const struct crash_record *record)
{
    if (record != NULL && record->shared[0] != '\0') {
        char *text =
            sim_format("Several nodes have written to %.*s. All nodes run in "
                       "one process, so check that each has its own state.",
                       (int)sizeof record->shared, record->shared);
        diagnosis->shared = diagnosis__copy(&diagnosis->memory, text);
        free(text);
    }
}

/* --- where it was --------------------------------------------------------- */

/* A stack overflows in whatever function comes last. Returns the frame that
 * stands for the recursion, which is the same wherever that was cut off. */
static uint32_t find_recursion(const struct crash_stack *stack)
{
    uint32_t most = 0;
    uint32_t found = 0;
    for (uint32_t i = 0; i < stack->count; i++) {
        if (stack->frames[i].repeats > most) {
            most = stack->frames[i].repeats;
            found = i;
        }
    }
    for (uint32_t i = 0; i < stack->count; i++) {
        if (stack->frames[i].repeats > most / 2 &&
            stack->frames[i].address < stack->frames[found].address) {
            found = i;
        }
    }
    return found;
}

static struct diagnosis_location read_stack(struct diagnosis_memory *memory,
                                            const struct crash_record *record)
{
    const struct crash_stack *stack = &record->stack;
    struct diagnosis_location location = {.text = NULL};
    uint32_t first =
        record->cause == CRASH_STACK_OVERFLOW ? find_recursion(stack) : 0;
    for (uint32_t i = first; i < stack->count; i++) {
        const struct crash_frame *frame = &stack->frames[i];
        crash_report_add_frames(memory, record->objects[frame->object],
                                frame->address, &location);
    }
    return location;
}

/* Returns the innermost frames with their source, under a sentence. */
static struct diagnosis_location shown(struct diagnosis_memory *memory,
                                       struct diagnosis_location stack,
                                       const char *sentence)
{
    return diagnosis__locate(memory, &(struct traced_event){.location = stack},
                             sentence, LINES_BEFORE, LINES_AFTER);
}

/* All of a library's own assertions may end in one function, such as die(). So
 * a deliberate end is also told by the callers of such a function, and of any
 * one that has printed no error. A loop is told by its function alone, because
 * it is stopped at any of its lines. */
static void add_frames_to_site(struct sim_text *site,
                               const struct diagnosis_location *stack,
                               bool is_deliberate, bool has_error, bool is_hang)
{
    for (size_t i = 0; i < stack->n_frames && i < SITE_FRAMES; i++) {
        const struct diagnosis_frame *frame = &stack->frames[i];
        const char *slash = strrchr(frame->file, '/');
        sim_text_add(site, " %s %s", i == 0 ? "in" : "from", frame->function);
        if (frame->line > 0 && !is_hang) {
            sim_text_add(site, "@%s:%" PRIu64,
                         slash != NULL ? slash + 1 : frame->file, frame->line);
        }
        bool may_be_shared = crash_mark_find_alarm(frame->function) != NULL ||
                             (i == 0 && !has_error);
        if (!is_deliberate || !may_be_shared) {
            break;
        }
    }
}

/* --- what it was ---------------------------------------------------------- */

static bool is_deliberate(const struct child_end *end)
{
    return end->kind == CHILD_EXITED ||
           (end->kind == CHILD_KILLED &&
            (end->code == SIGABRT || end->code == SIGILL ||
             end->code == SIGTRAP));
}

static const char *action_of(const struct child_end *end)
{
    switch ((enum crash_cause)end->record->cause) {
    case CRASH_NULL_POINTER:
        return "uses a null pointer";
    case CRASH_STACK_OVERFLOW:
        return "overflows its stack";
    case CRASH_HANG:
        return "hangs";
    case CRASH_LEAK:
        return "leaks memory that it allocates";
    case CRASH_GAVE_UP:
    case CRASH_FAILED_ALLOCATION:
    case CRASH_MEMORY_LIMIT:
    case CRASH_UNKNOWN:
        break;
    }
    if (end->kind == CHILD_EXITED) {
        return "exits";
    }
    if (end->code == SIGKILL) {
        return "is killed, perhaps from outside";
    }
    return end->code == SIGABRT ? "aborts" : "crashes";
}

/* One statement gets a null pointer in one run, and a wild one in the next. */
static const char *kind_of_site(const struct child_end *end)
{
    switch (end->record->cause) {
    case CRASH_HANG:
        return "hang";
    case CRASH_STACK_OVERFLOW:
        return "stack overflow";
    default:
        return end->kind == CHILD_EXITED ? "exit" : "crash";
    }
}

static struct sim_phrase when_it_was(const struct sim_node_call *call)
{
    switch (call->function) {
    case SIM_FUNCTION_CREATE:
        return sim_phrase("When it is created before step %" PRIu64,
                          call->step + 1);
    case SIM_FUNCTION_DESTROY:
        return sim_phrase("When it is destroyed after step %" PRIu64,
                          call->step);
    default:
        return sim_phrase("In step %" PRIu64, call->step);
    }
}

/* Sets the headline and the statement. */
static void blame_node(struct diagnosis *diagnosis,
                       const struct sim_node_call *call, const char *action,
                       struct diagnosis_location stack)
{
    struct diagnosis_memory *memory = &diagnosis->memory;
    struct sim_text headline = {0};
    struct sim_text sentence = {0};
    if (call->node != SIM_NONE) {
        sim_text_add(&headline, "Node %" PRIu32 " %s", call->node, action);
        sim_text_add(&sentence, "%s, node %" PRIu32 " %s",
                     when_it_was(call).text, call->node, action);
    } else {
        sim_text_add(&headline, "The adapter %s", action);
        sim_text_add(&sentence, "Outside of any step, the adapter %s", action);
    }
    if (stack.n_frames > 0) {
        sim_text_add(&headline, " in %s", stack.frames->function);
    }
    diagnosis->headline = diagnosis__copy(memory, headline.bytes);
    diagnosis->statement.location = shown(memory, stack, sentence.bytes);
    free(sentence.bytes);
    free(headline.bytes);
}

static void blame_no_node(struct diagnosis *diagnosis)
{
    diagnosis->headline = "The process ends outside of the nodes' code";
    diagnosis->statement.location.text =
        "No node was running. One may have returned an invalid pointer, or "
        "corrupted memory earlier; a build with -fsanitize=address shows where";
}

/* Returns whether the error names a source file of raftsim. The C library's
 * allocator has assertions too, which a node can trip. */
static bool is_own_assertion(const struct crash_record *record,
                             const struct crash_report *report)
{
    if (report->first_line >= crash_record_n_lines(record)) {
        return false;
    }
    const char *line = crash_record_line(record, report->first_line)->text;
    return strstr(line, "Assertion") != NULL &&
           (strstr(line, "sim/") != NULL || strstr(line, "tools/") != NULL);
}

static void blame_raftsim(struct diagnosis *diagnosis, bool is_assertion)
{
    if (is_assertion) {
        diagnosis->headline = "raftsim fails an assertion of its own";
        diagnosis->statement.location.text =
            "This is a defect of raftsim, and not a finding about your Raft. "
            "Please report it with this scenario and seed";
    } else {
        diagnosis->headline = "raftsim crashes in its own code";
        diagnosis->statement.location.text =
            "No node was running. This is a defect of raftsim, unless a node "
            "has returned an invalid pointer or corrupted memory; a build with "
            "-fsanitize=address shows that";
    }
}

/* Returns only the statement and its caller, or nothing without a stack. */
static struct diagnosis_location shown_briefly(struct diagnosis_memory *memory,
                                               struct diagnosis_location stack,
                                               const char *sentence)
{
    if (stack.n_frames == 0) {
        return stack;
    }
    stack.n_frames = stack.n_frames > 1 ? 2 : 1;
    return diagnosis__locate(memory, &(struct traced_event){.location = stack},
                             sentence, 0, 0);
}

/* raftsim and Go say so themselves when they get no memory. */
static bool is_memory_limit(const struct crash_record *record,
                            const struct crash_report *report)
{
    size_t count = crash_record_n_lines(record);
    return record->cause == CRASH_MEMORY_LIMIT ||
           (count > 0 && strcmp(crash_record_line(record, count - 1)->text,
                                SIM_OUT_OF_MEMORY) == 0) ||
           report->is_out_of_memory;
}

/* The allocator notices a damaged heap in whichever call comes next. */
static void note_heap_error(struct diagnosis *diagnosis,
                            const struct child_end *end)
{
    size_t count = crash_record_n_lines(end->record);
    if (is_deliberate(end) && count > 0 && diagnosis->hint == NULL &&
        crash_mark_find_heap_error(
            crash_record_line(end->record, count - 1)->text) != NULL) {
        diagnosis->statement.is_symptom = true;
        diagnosis->hint =
            "The heap is damaged, so this may only be where the harm shows. A "
            "build with -fsanitize=address shows the mistake.";
    }
}

struct crash crash_read(const struct child_end *end)
{
    const struct crash_record *record = end->record;
    const struct sim_node_call call = record->call;
    struct crash crash = {
        .diagnosis = {
            .node = call.node,
            .step = call.step,
            .led_there = true,
            .statement = {.kind = SIM_STATE_CHANGE_RAISE, .step = call.step}}};
    struct diagnosis *diagnosis = &crash.diagnosis;
    struct diagnosis_memory *memory = &diagnosis->memory;
    struct crash_report report = {.message = "",
                                  .signature = "",
                                  .first_line = crash_record_n_lines(record)};
    if (is_deliberate(end) && record->cause != CRASH_LEAK) {
        report = crash_report_read(memory, record);
    }
    crash.message = report.message;
    crash.is_memory_limit = is_memory_limit(record, &report);

    struct diagnosis_location stack = report.goroutine.n_frames > 0
                                          ? report.goroutine
                                          : read_stack(memory, record);
    if (crash.is_memory_limit) {
        blame_node(diagnosis, &call, "gets no more memory", stack);
    } else if (stack.n_frames > 0 || call.function != SIM_FUNCTION_NONE) {
        blame_node(diagnosis, &call,
                   report.action != NULL ? report.action : action_of(end),
                   stack);
    } else if (child_has_crashed(end)) {
        blame_raftsim(diagnosis, is_own_assertion(record, &report));
    } else {
        blame_no_node(diagnosis);
    }
    diagnosis->statement.freed =
        shown_briefly(memory, report.freed, "The memory was freed here");
    diagnosis->statement.allocated = shown_briefly(
        memory, report.allocated, "The memory was allocated here");
    diagnosis__warn_of_edits(diagnosis, NULL);
    crash_add_shared(diagnosis, record);
    if (record->cause == CRASH_LEAK) {
        if (diagnosis->hint == NULL) {
            diagnosis->hint = "A leak fails a scenario only with "
                              "ASAN_OPTIONS=detect_leaks=1.";
        }
        crash.site = diagnosis__copy(memory, record->leak_site);
        return crash;
    }
    note_heap_error(diagnosis, end);
    add_printed_of(diagnosis, record, report.first_line, call.node);

    struct sim_text site = {0};
    sim_text_put(&site, report.signature[0] != '\0' ? report.signature
                                                    : kind_of_site(end));
    add_frames_to_site(&site, &stack, is_deliberate(end),
                       report.signature[0] != '\0',
                       record->cause == CRASH_HANG);
    crash.site = diagnosis__copy(memory, site.bytes);
    free(site.bytes);
    return crash;
}
