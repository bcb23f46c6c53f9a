#include "tools/nodes/native/debug/console.h"

#include <fcntl.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "sim/base/numbers.h"
#include "sim/base/text.h"
#include "sim/engine/linux/machine_numbers.h"
#include "tools/crashes/marks.h"
#include "tools/nodes/native/linux/bytes.h"
#include "tools/nodes/native/linux/descriptors.h"
#include "tools/nodes/native/linux/process.h"

#define KEPT_BYTES ((size_t)2048)
#define TRACEBACK_BYTES ((size_t)16384)
#define PANIC_BYTES ((size_t)400)
#define LAST_LINES 6u
#define LINE_BYTES 480

static struct {
    struct sim_text text;
    struct sim_text panic; /* Output from the latest panic on. */
    struct sim_text traceback;
    struct call_stack panic_stack;
    char *first_panic;
    console_listener *listener;
    struct description *streams[3]; /* stdin, stdout and stderr. */
    bool has_input_ended, is_shown, is_sent, is_in_line;
    bool has_crashed, has_aborted;
} console;

/* --- writing -------------------------------------------------------------- */

static void show(const char *text, size_t size)
{
    struct sim_text shown = {0};
    for (size_t i = 0; i < size; i++) {
        if (!console.is_in_line) {
            bool is_node = machine.node <= machine.nodes;
            sim_text_add(&shown, "%s %u: ", is_node ? "node" : "program",
                         is_node ? machine.node
                                 : sim_program_at(machine.node, machine.nodes));
        }
        bytes_add(&shown, text + i, 1);
        console.is_in_line = text[i] != '\n';
    }
    fwrite(shown.bytes, 1, shown.size, stderr);
    bytes_free(&shown);
}

/* Writes the text between the protocol's two marks, which it must not have. */
static void send_marked(const char *text, size_t size)
{
    struct sim_text marked = {0};
    bytes_add(&marked, "\016", 1);
    for (size_t i = 0; i < size; i++) {
        bytes_add(&marked, text[i] == '\017' ? "?" : text + i, 1);
    }
    bytes_add(&marked, "\017", 1);
    fwrite(marked.bytes, 1, marked.size, stderr);
    bytes_free(&marked);
}

void console_send_prints(void)
{
    console.is_sent = true;
}

static bool has_mark(const char *text, enum crash_ending ending)
{
    return crash_mark_find(text, ending).kind != MARK_NONE;
}

static void keep_up_to(struct sim_text *text, const void *data, size_t size,
                       size_t most)
{
    bytes_add(text, data, sim_min(size, most - text->size));
}

/* Rust goes on without the thread that panics. */
static void look_for_panic(const char *added)
{
    const char *panic = crash_mark_find(added, ENDING_THREAD).begin;
    if (panic != NULL) {
        char *warning =
            sim_format("a thread %.*s", (int)strcspn(panic, "\n"), panic);
        if (console.first_panic == NULL) {
            console.first_panic = sim_format("%s", warning);
        }
        process_warn(warning);
        console.panic_stack = stacks_of(current);
    }
    if (panic != NULL || has_mark(added, ENDING_EXIT)) {
        console.has_crashed = true;
        console.panic.size = 0;
    }
    if (console.has_crashed) {
        added = panic != NULL ? panic : added;
        keep_up_to(&console.panic, added, strlen(added), PANIC_BYTES);
    }
}

/* Go's runtime writes this word by itself. Its stacks would push the message of
 * the crash out of the last lines. */
static bool is_traceback(const void *data, size_t size)
{
    static const char first[] = "goroutine ";
    return console.has_crashed && machine.is_go &&
           (console.traceback.size > 0 ||
            (size == strlen(first) && memcmp(data, first, size) == 0));
}

static long print(struct description *stream, const void *data, size_t size)
{
    struct sim_text *text = &console.text;
    if (size == 0) {
        return 0;
    }
    if (console.is_shown) {
        show(data, size);
    }
    if (!console.listener(stream == console.streams[1] ? 1 : 2, data, size)) {
        return (long)size;
    }
    if (is_traceback(data, size)) {
        keep_up_to(&console.traceback, data, size, TRACEBACK_BYTES);
        return (long)size;
    }
    if (console.is_sent) {
        send_marked(data, size);
    }
    if (text->size > 2 * KEPT_BYTES) {
        bytes_drop(text, text->size - KEPT_BYTES);
    }
    const char *added = memcpy(bytes_extend(text, size), data, size);
    look_for_panic(added);
    console.has_aborted = console.has_aborted || has_mark(added, ENDING_ABORT);
    return (long)size;
}

static long read_nothing(struct description *stream, void *data, size_t size)
{
    (void)stream;
    (void)data;
    (void)size;
    return console.has_input_ended ? 0 : -EAGAIN;
}

static unsigned events_of_stream(const struct description *stream)
{
    return (stream->flags & O_ACCMODE) == O_WRONLY ? POLLOUT
           : console.has_input_ended               ? POLLIN | POLLHUP
                                                   : 0;
}

void console_end_input(void)
{
    console.has_input_ended = true;
    description_notify(console.streams[STDIN_FILENO]);
}

void console_begin(console_listener *listener)
{
    static const struct description_type type = {
        .read = read_nothing, .write = print, .events = events_of_stream};
    const char *prints = getenv("RAFTSIM_PRINTS");
    console.listener = listener;
    console.is_shown = prints != NULL && strcmp(prints, "1") == 0;
    for (int i = 0; i < 3; i++) {
        console.streams[i] =
            description_new(&type, sizeof(struct description),
                            i == STDIN_FILENO ? O_RDONLY : O_WRONLY);
        console.streams[i]->n_references++;
        descriptors_add(console.streams[i], 0);
    }
}

/* --- reading -------------------------------------------------------------- */

/* Returns where the last lines that are not empty begin. */
static const char *last_lines(unsigned count)
{
    const char *first = console.text.size > 0 ? console.text.bytes : "";
    const char *at = first + console.text.size;
    while (at > first && count > 0) {
        at--;
        count -= *at != '\n' && (at == first || at[-1] == '\n');
    }
    return at;
}

const char *console_last_line(void)
{
    static struct sim_text line;
    const char *last = last_lines(1);
    line.size = 0;
    sim_text_add(&line, "%.*s", (int)strcspn(last, "\n"), last);
    return line.bytes;
}

char *console_last_lines(void)
{
    struct sim_text lines = {0};
    sim_text_put(&lines, "");
    for (const char *at = last_lines(LAST_LINES); at[strspn(at, "\n")] != '\0';
         at += strcspn(at, "\n")) {
        at += strspn(at, "\n");
        size_t size = strcspn(at, "\n");
        sim_text_add(&lines, "%.*s%s\n", (int)sim_min(size, LINE_BYTES), at,
                     size > LINE_BYTES ? "..." : "");
    }
    return lines.bytes;
}

const char *console_first_panic(void)
{
    return console.first_panic;
}

const struct call_stack *console_panic_stack(void)
{
    return &console.panic_stack;
}

bool console_shows_crash(void)
{
    return console.has_crashed || has_mark(console_last_line(), ENDING_EXIT);
}

bool console_shows_abort(void)
{
    return console.has_aborted;
}

const char *console_panic(const char *lead)
{
    static struct sim_text text;
    const char *message = crash_mark_panic_message(
        console.panic.size > 0 ? console.panic.bytes : "");
    text.size = 0;
    sim_text_add(&text, "%s%s%.*s", lead, *message != '\0' ? ": " : "",
                 (int)strcspn(message, "\n"), message);
    return text.bytes;
}

const char *console_traceback(void)
{
    return console.traceback.size > 0 ? console.traceback.bytes : "";
}

/* raftsim needs them without the node's number, even if they were shown. */
void console_forward(void)
{
    const struct sim_text *text = &console.text;
    const char *from = text->size > KEPT_BYTES
                           ? strchr(text->bytes + text->size - KEPT_BYTES, '\n')
                           : text->bytes;
    if (from != NULL) {
        fputs(console.is_in_line ? "\n" : "", stderr);
        fputs(from, stderr);
    }
}
