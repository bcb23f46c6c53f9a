/* strcasestr() needs this. */
#define _GNU_SOURCE

#include "tools/command/diagnosis/crash_report.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/text.h"
#include "tools/command/diagnosis/internal.h"
#include "tools/command/guard/sanitizer.h"
#include "tools/command/program/traceback.h"
#include "tools/symbols/symbols.h"

#define COUNT(array) (sizeof(array) / sizeof *(array))

/* A signature is cut to this size, so that a site has room for its frames. */
#define SIGNATURE_SIZE 120u

struct reader {
    struct diagnosis_memory *memory;
    const struct crash_record *record;
    struct crash_report report;
};

static bool begins_with(const char *text, const char *beginning)
{
    return strncmp(text, beginning, strlen(beginning)) == 0;
}

/* Returns "" beyond the last line. */
static const char *line_at(const struct reader *reader, size_t index)
{
    return index < crash_record_n_lines(reader->record)
               ? crash_record_line(reader->record, index)->text
               : "";
}

/* Returns the index of the first line from `index` on that contains `text`. */
static size_t find_line(const struct reader *reader, size_t index,
                        const char *text)
{
    while (index < crash_record_n_lines(reader->record) &&
           strstr(line_at(reader, index), text) == NULL) {
        index++;
    }
    return index;
}

/* Keeps a text from sim_format(), and frees that. */
static const char *keep(const struct reader *reader, char *text)
{
    const char *kept = diagnosis__copy(reader->memory, text);
    free(text);
    return kept;
}

const char *crash_report_find_alarm(const char *text)
{
    static const char *const words[] = {
        "assert", "panic",  "fatal",     "abort",  "check",      "fail",
        "die",    "bug",    "invariant", "ensure", "require",    "verify",
        "must",   "expect", "crash",     "throw",  "unreachable"};
    const char *first = NULL;
    for (size_t i = 0; i < COUNT(words); i++) {
        const char *at = strcasestr(text, words[i]);
        bool begins_word =
            at != NULL &&
            (at == text || !isalpha((unsigned char)at[-1]) ||
             (islower((unsigned char)at[-1]) && isupper((unsigned char)at[0])));
        if (begins_word && (first == NULL || at < first)) {
            first = at;
        }
    }
    return first;
}

/* Replaces each number by N, and cuts the text at a list or a string. */
static const char *without_values(const struct reader *reader, const char *text)
{
    char buffer[SIGNATURE_SIZE];
    struct sim_text plain = sim_text_in(buffer, sizeof buffer);
    while (*text != '\0' && strchr("[{\"", *text) == NULL) {
        if (isdigit((unsigned char)text[*text == '-'])) {
            sim_text_put(&plain, "N");
            text += 1 + strspn(text + 1, "0123456789abcdefx");
        } else {
            sim_text_add(&plain, "%c", *text++);
        }
    }
    while (plain.size > 0 && buffer[plain.size - 1] == ' ') {
        buffer[--plain.size] = '\0';
    }
    return diagnosis__copy(reader->memory, buffer);
}

/* --- stacks --------------------------------------------------------------- */

static void add_frame(struct diagnosis_memory *memory,
                      struct diagnosis_location *location,
                      struct diagnosis_frame frame)
{
    if (location->frames == NULL) {
        location->frames =
            diagnosis__new(memory, CRASH_REPORT_FRAMES, sizeof frame);
    }
    if (location->n_frames < CRASH_REPORT_FRAMES) {
        location->frames[location->n_frames++] = frame;
    }
}

/* Another library of the system may be the Raft under test. */
static bool is_runtime(const char *path)
{
    static const char *const names[] = {
        "libc.so", "libm.so",  "libpthread",  "libgcc_s", "libstdc++", "libc++",
        "libasan", "libubsan", "libclang_rt", "ld-linux", "linux-vdso"};
    const char *slash = strrchr(path, '/');
    const char *name = slash != NULL ? slash + 1 : path;
    for (size_t i = 0; i < COUNT(names); i++) {
        if (begins_with(name, names[i])) {
            return true;
        }
    }
    return strcmp(name, "raftsim") == 0;
}

void crash_report_add_frames(struct diagnosis_memory *memory, const char *path,
                             uint64_t address,
                             struct diagnosis_location *location)
{
    if (is_runtime(path)) {
        return;
    }
    struct source_frames frames = symbols_in_file(path, address);
    for (size_t i = 0; i < frames.count; i++) {
        const struct source_frame *frame = &frames.items[i];
        const char *function = frame->function;
        /* The frames so far were of a runtime that is linked statically. */
        if (begins_with(function, "__ubsan_handle_")) {
            location->n_frames = 0;
            continue;
        }
        if (frame->has_source && symbols_is_of_system(frame->file)) {
            continue;
        }
        if (function[0] == '\0') {
            function = diagnosis__copy(
                memory, sim_phrase("%#llx", (unsigned long long)address).text);
        }
        add_frame(memory, location,
                  (struct diagnosis_frame){frame->file, function,
                                           .line = frame->line,
                                           .build = frame->object});
    }
}

/* Reads the lines below a title, such as "#1 0x7f31  (/tmp/a.so+0x2b4e)". */
static struct diagnosis_location read_asan_stack(const struct reader *reader,
                                                 const char *title)
{
    struct diagnosis_location location = {.text = NULL};
    size_t index = find_line(reader, reader->report.first_line, title);
    for (;;) {
        const char *path = strchr(line_at(reader, ++index), '(');
        const char *offset = path != NULL ? strstr(path, "+0x") : NULL;
        if (offset == NULL) {
            return location;
        }
        crash_report_add_frames(
            reader->memory,
            keep(reader,
                 sim_format("%.*s", (int)(offset - path - 1), path + 1)),
            strtoull(offset + 1, NULL, 16), &location);
    }
}

/* --- the kinds of reports ------------------------------------------------- */

/* "AddressSanitizer: heap-use-after-free on address 0x...", and then "READ of
 * size 8 at 0x...". Addresses differ from one process to the next. */
static void read_asan(struct reader *reader)
{
    struct crash_report *report = &reader->report;
    const char *label = "SUMMARY: " ASAN_ERROR;
    const char *summary =
        line_at(reader, find_line(reader, report->first_line, label));
    const char *access = line_at(reader, report->first_line + 1);
    const char *address = strstr(access, " at 0x");
    if (begins_with(summary, label)) {
        const char *kind = summary + strlen(label);
        report->signature =
            keep(reader,
                 sim_format(ASAN_ERROR "%.*s", (int)strcspn(kind, " "), kind));
    }
    report->message = keep(
        reader,
        sim_format("%s%s%.*s", report->signature, address != NULL ? ", " : "",
                   address != NULL ? (int)(address - access) : 0, access));

    report->freed = read_asan_stack(reader, "freed by thread");
    report->allocated = read_asan_stack(reader, "allocated by thread");
    if (report->first_line > 0 &&
        strstr(line_at(reader, report->first_line - 1), "=====") != NULL) {
        report->first_line--;
    }
}

static void read_go(struct reader *reader)
{
    struct traceback traceback = {.n_frames = 0};
    for (size_t index = reader->report.first_line;
         index < crash_record_n_lines(reader->record); index++) {
        traceback_take_line(&traceback, line_at(reader, index));
    }
    for (size_t i = 0; i < traceback.n_frames; i++) {
        const struct traceback_frame *frame = &traceback.frames[i];
        const char *slash = strrchr(frame->function, '/');
        const char *function = slash != NULL ? slash + 1 : frame->function;
        add_frame(reader->memory, &reader->report.goroutine,
                  (struct diagnosis_frame){
                      diagnosis__copy(reader->memory, frame->file),
                      diagnosis__copy(reader->memory, function),
                      .line = frame->line});
    }
}

/* The numbers in a condition are no values. */
static void read_assertion(struct reader *reader)
{
    char buffer[SIGNATURE_SIZE];
    struct sim_text text = sim_text_in(buffer, sizeof buffer);
    sim_text_put(&text, reader->report.message);
    reader->report.signature = diagnosis__copy(reader->memory, buffer);
}

/* C++ and Rust print an error's own text in the next line. */
static void read_next_line(struct reader *reader)
{
    struct crash_report *report = &reader->report;
    const char *next = line_at(reader, report->first_line + 1);
    if (next[0] != '\0') {
        report->message = keep(reader, sim_format("%s %s", report->message,
                                                  next + strspn(next, " ")));
    }
}

/* Rust has unwound its stack before it aborts, so only this names the line. */
static void read_rust(struct reader *reader)
{
    read_assertion(reader);
    read_next_line(reader);
}

/* A report begins with the first line that has one of these marks. Its message
 * is the rest of that line, unless `read` finds a better one. */
static const struct form {
    const char *mark;
    bool begins_line;
    const char *action;
    void (*read)(struct reader *reader);
} forms[] = {
    {"ERROR: " ASAN_ERROR, false, "misuses memory", read_asan},
    {"panic: ", true, "panics", read_go},
    {"fatal error: ", true, "has a fatal error", read_go},
    {UBSAN_ERROR, false, "has undefined behaviour", NULL},
    {"Assertion `", false, "fails an assertion", read_assertion},
    {"terminate called after throwing", false, "throws an uncaught exception",
     read_next_line},
    {"panicked at ", false, "panics", read_rust},
};

static bool read_form(struct reader *reader, size_t index,
                      const struct form *form)
{
    const char *line = line_at(reader, index);
    const char *mark = strstr(line, form->mark);
    if (mark == NULL || (form->begins_line && mark != line)) {
        return false;
    }
    size_t size = strlen(mark);
    size -= mark[size - 1] == '.' ? 1 : 0;
    reader->report = (struct crash_report){
        .action = form->action,
        .message = keep(reader, sim_format("%.*s", (int)size, mark)),
        .signature = without_values(reader, mark),
        .first_line = index};
    if (form->read != NULL) {
        form->read(reader);
    }
    return true;
}

struct crash_report crash_report_read(struct diagnosis_memory *memory,
                                      const struct crash_record *record)
{
    size_t count = crash_record_n_lines(record);
    struct reader reader = {
        memory, record, {.message = "", .signature = "", .first_line = count}};
    size_t first = count;
    while (first > 0 &&
           crash_record_line(record, first - 1)->step == record->call.step) {
        first--;
    }

    for (size_t index = first; index < count; index++) {
        for (size_t i = 0; i < COUNT(forms); i++) {
            if (read_form(&reader, index, &forms[i])) {
                return reader.report;
            }
        }
    }

    /* A library may have assertions of its own. */
    const char *last = first < count ? line_at(&reader, count - 1) : "";
    const char *alarm = crash_report_find_alarm(last);
    if (alarm != NULL) {
        reader.report.message = diagnosis__copy(memory, last);
        reader.report.signature = without_values(&reader, alarm);
    }
    return reader.report;
}
