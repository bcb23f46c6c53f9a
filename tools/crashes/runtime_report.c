#include "tools/crashes/runtime_report.h"

#include <ctype.h>
#include <string.h>

#include "sim/base/text.h"
#include "tools/crashes/marks.h"

struct reader {
    const char *const *lines;
    size_t n_lines;
    struct runtime_report report;
    struct sim_text message; /* It writes into the report. */
};

/* Returns "" beyond the last line. */
static const char *line_at(const struct reader *reader, size_t index)
{
    return index < reader->n_lines ? reader->lines[index] : "";
}

/* Returns the index of the report's first line that contains `text`. */
static size_t find_line(const struct reader *reader, const char *text)
{
    size_t index = reader->report.first_line;
    while (index < reader->n_lines &&
           strstr(reader->lines[index], text) == NULL) {
        index++;
    }
    return index;
}

/* Replaces each number by N, and cuts the text at a list or a string. */
static void sign_without_values(struct runtime_report *report, const char *text)
{
    char *buffer = report->signature;
    struct sim_text plain = sim_text_in(buffer, sizeof report->signature);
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
}

/* "AddressSanitizer: heap-use-after-free on address 0x...", and then "READ of
 * size 8 at 0x...". Addresses differ from one process to the next. */
static void read_asan(struct reader *reader)
{
    struct runtime_report *report = &reader->report;
    const char *label = "SUMMARY: " ASAN_ERROR;
    const char *summary = line_at(reader, find_line(reader, label));
    if (strncmp(summary, label, strlen(label)) == 0) {
        const char *kind = summary + strlen(label);
        struct sim_text text =
            sim_text_in(report->signature, sizeof report->signature);
        sim_text_add(&text, ASAN_ERROR "%.*s", (int)strcspn(kind, " "), kind);
    }

    const char *access = line_at(reader, report->first_line + 1);
    const char *address = strstr(access, " at 0x");
    reader->message = sim_text_in(report->message, sizeof report->message);
    sim_text_put(&reader->message, report->signature);
    if (address != NULL) {
        sim_text_add(&reader->message, ", %.*s", (int)(address - access),
                     access);
    }

    report->freed_line = find_line(reader, "freed by thread") + 1;
    report->allocated_line = find_line(reader, "allocated by thread") + 1;
    if (report->first_line > 0 &&
        strstr(line_at(reader, report->first_line - 1), "=====") != NULL) {
        report->first_line--;
    }
}

static void read_go(struct reader *reader)
{
    struct runtime_report *report = &reader->report;
    for (size_t i = report->first_line; i < reader->n_lines; i++) {
        traceback_take_line(&report->goroutine, reader->lines[i]);
    }
    report->is_out_of_memory =
        strstr(report->message, "runtime: out of memory") != NULL;
}

/* The numbers in a condition are no values. */
static void read_assertion(struct reader *reader)
{
    struct runtime_report *report = &reader->report;
    struct sim_text text =
        sim_text_in(report->signature, sizeof report->signature);
    sim_text_put(&text, report->message);
}

/* C++ and Rust print an error's own text in the next line. */
static void read_next_line(struct reader *reader)
{
    const char *next = line_at(reader, reader->report.first_line + 1);
    if (next[0] != '\0') {
        sim_text_add(&reader->message, " %s", next + strspn(next, " "));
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
    const char *action;
    void (*read)(struct reader *reader);
} forms[MARK_OTHER + 1] = {
    [MARK_ASAN] = {"misuses memory", read_asan},
    [MARK_UBSAN] = {"has undefined behaviour", NULL},
    [MARK_ASSERTION] = {"fails an assertion", read_assertion},
    [MARK_CXX_EXCEPTION] = {"throws an uncaught exception", read_next_line},
    [MARK_GO_PANIC] = {"panics", read_go},
    [MARK_GO_FATAL_ERROR] = {"has a fatal error", read_go},
    [MARK_RUST_PANIC] = {"panics", read_rust},
};

/* Returns false if no report begins in this line. */
static bool read_from(struct reader *reader, size_t index)
{
    struct crash_mark mark = crash_mark_find(reader->lines[index], ENDING_ANY);
    const struct form *form = &forms[mark.kind];
    if (form->action == NULL) {
        return false;
    }
    size_t size = strlen(mark.begin);
    size -= mark.begin[size - 1] == '.' ? 1 : 0;
    sim_text_add(&reader->message, "%.*s", (int)size, mark.begin);
    sign_without_values(&reader->report, mark.begin);
    reader->report.action = form->action;
    reader->report.first_line = index;
    if (form->read != NULL) {
        form->read(reader);
    }
    return true;
}

struct runtime_report runtime_report_read(const char *const *lines,
                                          size_t n_lines)
{
    struct reader reader = {.lines = lines, .n_lines = n_lines};
    struct runtime_report *report = &reader.report;
    report->first_line = report->freed_line = report->allocated_line = n_lines;
    reader.message = sim_text_in(report->message, sizeof report->message);
    for (size_t i = 0; i < n_lines; i++) {
        if (read_from(&reader, i)) {
            return *report;
        }
    }

    /* A library may have assertions of its own. */
    const char *last = n_lines > 0 ? lines[n_lines - 1] : "";
    const char *alarm = crash_mark_find_alarm(last);
    if (alarm != NULL) {
        sim_text_put(&reader.message, last);
        sign_without_values(report, alarm);
    }
    return *report;
}
