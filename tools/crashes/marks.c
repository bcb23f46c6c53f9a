/* strcasestr() needs this. */
#define _GNU_SOURCE

#include "tools/crashes/marks.h"

#include <ctype.h>
#include <stdbool.h>
#include <string.h>

#define COUNT(array) (sizeof(array) / sizeof *(array))

/* The first row that fits counts: a panic in Go may be a "runtime error". */
static const struct row {
    const char *text;
    bool begins_line;
    enum crash_mark_kind kind;
    enum crash_ending ending;
} rows[] = {
    {"ERROR: " ASAN_ERROR, false, MARK_ASAN, ENDING_ABORT},
    {GO_PANIC, true, MARK_GO_PANIC, ENDING_EXIT},
    {"fatal error: ", true, MARK_GO_FATAL_ERROR, ENDING_EXIT},
    {UBSAN_ERROR, false, MARK_UBSAN, ENDING_NONE},
    {"Assertion `", false, MARK_ASSERTION, ENDING_ABORT},
    {"terminate called after throwing", false, MARK_CXX_EXCEPTION,
     ENDING_ABORT},
    {"panicked at ", false, MARK_RUST_PANIC, ENDING_THREAD},
    {"SIGABRT: ", true, MARK_OTHER, ENDING_EXIT}, /* Go, for its parts in C */
    {"SIGSEGV: ", true, MARK_OTHER, ENDING_EXIT}, /* Go, for its parts in C */
    {PYTHON_TRACEBACK, true, MARK_OTHER, ENDING_EXIT},
    {"Exception in thread ", true, MARK_OTHER, ENDING_EXIT}, /* Java */
    {"Node.js v", true, MARK_OTHER, ENDING_EXIT},            /* Its last line */
};

static const char *find_row(const char *text, const struct row *row)
{
    if (!row->begins_line) {
        return strstr(text, row->text);
    }
    /* The native kit asks for each print, and most differ at once. */
    bool fits = text[0] == row->text[0] &&
                strncmp(text, row->text, strlen(row->text)) == 0;
    return fits ? text : NULL;
}

struct crash_mark crash_mark_find(const char *text, unsigned endings)
{
    for (const struct row *row = rows; row < rows + COUNT(rows); row++) {
        const char *at =
            (row->ending & endings) != 0 ? find_row(text, row) : NULL;
        if (at != NULL) {
            return (struct crash_mark){row->kind, at, at + strlen(row->text)};
        }
    }
    return (struct crash_mark){.kind = MARK_NONE};
}

const char *crash_mark_find_heap_error(const char *line)
{
    static const char *const words[] = {"malloc(): ",
                                        "realloc(): ",
                                        "free(): ",
                                        "munmap_chunk(): ",
                                        "malloc_consolidate(): ",
                                        "double free or corruption",
                                        "corrupted size vs. prev_size",
                                        "corrupted double-linked list"};
    const char *found = NULL;
    for (size_t i = 0; found == NULL && i < COUNT(words); i++) {
        found = strstr(line, words[i]);
    }
    return found;
}

const char *crash_mark_find_alarm(const char *text)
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

const char *crash_mark_panic_message(const char *output)
{
    struct crash_mark mark =
        crash_mark_find(output, ENDING_THREAD | ENDING_EXIT);
    if (mark.kind == MARK_RUST_PANIC) {
        /* Since Rust 1.73, the message has its own line after the location. */
        const char *end = strchr(mark.end, '\n');
        return end != NULL && end[-1] == ':' ? end + 1 : mark.end;
    }
    return mark.kind == MARK_GO_PANIC ? mark.end : output;
}
