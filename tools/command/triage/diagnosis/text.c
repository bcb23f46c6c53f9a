/* Prints a failed run's diagnosis for people: the statement of the user's Raft
 * that is to blame, waiting threads, and the nodes' last output. */
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/configuration.h"
#include "tools/command/cli/terminal.h"
#include "tools/command/triage/diagnosis/diagnosis.h"

#define INDENT 4u /* Columns before each sentence. */

struct sim_phrase diagnosis_line_suffix(const struct diagnosis_frame *frame)
{
    return frame->line > 0 ? sim_phrase(":%" PRIu64, frame->line)
                           : (struct sim_phrase){""};
}

/* Prints FILE:LINE, which editors can open, and the frame's source lines. */
static void print_frame(const struct diagnosis_frame *frame, bool is_caller,
                        FILE *out)
{
    fprintf(out, "%*s%s%s%s%s%s\n", INDENT + 2, "",
            is_caller ? "called from " : "", frame->file,
            diagnosis_line_suffix(frame).text,
            frame->function[0] != '\0' ? ", in " : "", frame->function);
    for (size_t i = 0; i < frame->n_source; i++) {
        uint64_t line = frame->source_from + i;
        bool is_own = !is_caller && line == frame->line;
        fprintf(out, "%*s%c%5" PRIu64 "  ", INDENT + 2, "", is_own ? '>' : ' ',
                line);
        terminal_print(out, is_own ? TERMINAL_BAD : TERMINAL_PLAIN,
                       frame->source[i]);
        fputc('\n', out);
    }
}

/* Prints a location that was found, with `prefix` in front of its text. */
static void print_location(const char *prefix,
                           const struct diagnosis_location *location,
                           bool with_callers, FILE *out)
{
    if (location->text == NULL) {
        return;
    }
    char *sentence = sim_format("%s%s%s", prefix, location->text,
                                location->n_frames > 0 ? ":" : ".");
    terminal_wrap(out, sentence, INDENT, terminal_width(out));
    free(sentence);
    for (size_t i = 0; i < location->n_frames && (i == 0 || with_callers);
         i++) {
        print_frame(&location->frames[i], i > 0, out);
    }
}

void diagnosis_print_cause(const struct diagnosis *diagnosis, unsigned indent,
                           FILE *out)
{
    if (diagnosis->headline != NULL && diagnosis->led_there) {
        fprintf(out, "%*sGuilty step: ", (int)indent, "");
        terminal_print(out, TERMINAL_TITLE, diagnosis->headline);
        fputc('\n', out);
    }
}

static void keep_only_own_line(struct diagnosis_location *location)
{
    for (size_t i = 0; i < location->n_frames; i++) {
        struct diagnosis_frame *frame = &location->frames[i];
        if (frame->n_source > 0) {
            frame->source += frame->line - frame->source_from;
            frame->source_from = frame->line;
            frame->n_source = i == 0 ? 1 : 0;
        }
    }
}

void diagnosis_shorten_source(struct diagnosis *diagnosis)
{
    keep_only_own_line(&diagnosis->statement.location);
    keep_only_own_line(&diagnosis->statement.decision);
    keep_only_own_line(&diagnosis->statement.harm);
}

void diagnosis_print_doubt(const struct diagnosis *diagnosis, FILE *out)
{
    if (diagnosis->doubt != NULL) {
        terminal_wrap(out, diagnosis->doubt, INDENT, terminal_width(out));
    }
}

void diagnosis_print_statement(const struct diagnosis *diagnosis, FILE *out)
{
    const struct diagnosis_statement *statement = &diagnosis->statement;
    diagnosis_print_doubt(diagnosis, out);
    print_location("", &statement->location, true, out);
    print_location("", &statement->preemption, true, out);
    print_location("", &statement->earlier, false, out);
    print_location("", &statement->decision, false, out);
    print_location("", &statement->harm, true, out);
    print_location("", &statement->reply, true, out);
    print_location("", &statement->reply_decision, false, out);
    print_location("", &statement->write, true, out);
    print_location("", &statement->read, true, out);
    print_location("", &statement->freed, true, out);
    print_location("", &statement->allocated, false, out);
    if (diagnosis->hint != NULL) {
        terminal_wrap(out, diagnosis->hint, INDENT, terminal_width(out));
    }
}

void diagnosis_print_blame(const struct diagnosis *diagnosis, FILE *out)
{
    if (diagnosis->led_there) {
        diagnosis_print_statement(diagnosis, out);
    } else {
        diagnosis_print_doubt(diagnosis, out);
    }
}

void diagnosis_print_shared(const struct diagnosis *diagnosis, FILE *out)
{
    if (diagnosis->shared != NULL) {
        terminal_wrap(out, diagnosis->shared, INDENT, terminal_width(out));
    }
}

static bool is_stuck_on_holder(const struct diagnosis_thread *thread)
{
    return thread->is_stuck && thread->holder.text != NULL;
}

/* Returns whether the thread is printed as the holder of another's lock. */
static bool is_holder(const struct diagnosis *diagnosis,
                      const struct diagnosis_thread *thread)
{
    for (size_t i = 0; i < diagnosis->n_threads; i++) {
        const struct diagnosis_thread *other = &diagnosis->threads[i];
        if (thread->is_stuck && !is_stuck_on_holder(thread) &&
            is_stuck_on_holder(other) &&
            diagnosis_is_same_line(&thread->location, &other->holder, 0) &&
            sim_set_equal(&thread->nodes, &other->nodes)) {
            return true;
        }
    }
    return false;
}

static bool is_same_location(const struct diagnosis_location *a,
                             const struct diagnosis_location *b)
{
    size_t depth = 0;
    while (diagnosis_is_same_line(a, b, depth)) {
        depth++;
    }
    return depth == a->n_frames && depth == b->n_frames &&
           strcmp(a->text, b->text) == 0;
}

/* Returns whether an earlier thread waits for the same holder of a lock. */
static bool is_queued(const struct diagnosis *diagnosis,
                      const struct diagnosis_thread *thread)
{
    for (const struct diagnosis_thread *at = diagnosis->threads;
         at < thread && is_stuck_on_holder(thread); at++) {
        if (is_stuck_on_holder(at) &&
            is_same_location(&at->holder, &thread->holder)) {
            return true;
        }
    }
    return false;
}

static void print_holder(const struct diagnosis_thread *thread, FILE *out)
{
    print_location(thread->holder.text[0] != '\0'
                       ? "The thread that holds the lock "
                       : "The thread that holds the lock is here",
                   &thread->holder, true, out);
}

static void print_thread(const struct diagnosis_thread *thread, FILE *out)
{
    struct sim_text sentence = {0};
    sim_text_put(&sentence,
                 sim_set_count(&thread->nodes) > 1 ? "On nodes" : "On node");
    SIM_SET_FOR_EACH (node, &thread->nodes) {
        sim_text_add(&sentence, " %" PRIu32 ",", node);
    }
    sim_text_put(&sentence, " a thread ");
    if (thread->catches) {
        sim_text_put(&sentence, "keeps catching ");
    } else if (thread->is_stuck) {
        sim_text_put(&sentence, "is stuck: it ");
    }
    print_location(sentence.bytes, &thread->location,
                   thread->catches || thread->is_suspect, out);
    free(sentence.bytes);
}

void diagnosis_print_threads(const struct diagnosis *diagnosis,
                             bool with_ordinary, FILE *out)
{
    for (size_t i = 0; i < diagnosis->n_threads; i++) {
        const struct diagnosis_thread *thread = &diagnosis->threads[i];
        bool queues = is_queued(diagnosis, thread);
        if ((with_ordinary || (thread->is_suspect && !queues)) &&
            !is_holder(diagnosis, thread)) {
            print_thread(thread, out);
            if (is_stuck_on_holder(thread) && !queues) {
                print_holder(thread, out);
            }
        }
    }
}

struct diagnosis diagnosis_prefer_programs(struct diagnosis diagnosis)
{
    size_t count = 0;
    while (count < diagnosis.n_printed &&
           diagnosis.printed[count].program > 0) {
        count++;
    }
    diagnosis.n_printed = count > 0 ? count : diagnosis.n_printed;
    return diagnosis;
}

void diagnosis_print_printed(const struct diagnosis *diagnosis,
                             size_t max_lines, FILE *out)
{
    for (size_t i = 0; i < diagnosis->n_printed && max_lines > 0; i++) {
        const struct diagnosis_printed *printed = &diagnosis->printed[i];
        bool is_node = printed->program == 0;
        fprintf(out, "%*s%s %" PRIu32 " printed %s:\n", INDENT, "",
                is_node ? "Node" : "Client program",
                is_node ? printed->node : printed->program,
                printed->ends_at_finding ? "up to the finding" : "last");
        for (size_t k = printed->n_lines > max_lines
                            ? printed->n_lines - max_lines
                            : 0;
             k < printed->n_lines; k++) {
            fprintf(out, "%*s", INDENT + 2, "");
            if (printed->steps != NULL) {
                fprintf(out, "step %" PRIu64 ": ", printed->steps[k]);
            }
            fprintf(out, "%s\n", printed->lines[k]);
        }
    }
}
