/* The words by which raftsim recognises that a language's runtime or a
 * sanitizer reports a crash. */
#ifndef TOOLS_CRASHES_MARKS_H
#define TOOLS_CRASHES_MARKS_H

#define ASAN_ERROR "AddressSanitizer: "
#define LSAN_ERROR "LeakSanitizer: "
#define UBSAN_ERROR "runtime error: "
#define GO_PANIC "panic: "
#define PYTHON_TRACEBACK "Traceback (most recent call last)"

enum crash_mark_kind {
    MARK_NONE,
    MARK_ASAN,
    MARK_UBSAN,
    MARK_ASSERTION,
    MARK_CXX_EXCEPTION,
    MARK_GO_PANIC,
    MARK_GO_FATAL_ERROR,
    MARK_RUST_PANIC,
    MARK_OTHER, /* It shows only that there was a crash. */
};

/* What a runtime does after its report. These are bits of a set. */
enum crash_ending {
    ENDING_NONE = 1,   /* It may go on. */
    ENDING_THREAD = 2, /* It goes on without the thread. */
    ENDING_EXIT = 4,   /* It exits with a code that servers use too. */
    ENDING_ABORT = 8,  /* It raises SIGABRT, which a server may handle. */
    ENDING_ANY = 15,
};

struct crash_mark {
    enum crash_mark_kind kind;
    const char *begin, *end; /* Within the text, or NULL for MARK_NONE. */
};

/* Looks for a mark with one of the `endings` in a text that begins a line. */
struct crash_mark crash_mark_find(const char *text, unsigned endings);

/* Returns the first word such as "assert" or "fatal" in the text, or NULL. */
const char *crash_mark_find_alarm(const char *text);

/* Returns where the line has glibc's words for a corrupted heap, or NULL. */
const char *crash_mark_find_heap_error(const char *line);

/* Returns where the message begins in output that begins with a mark. The
 * message goes to the end of its line. */
const char *crash_mark_panic_message(const char *output);

#endif
