/* The standard streams of the server under test. The end of what it prints is
 * kept, to explain why a run failed. */
#ifndef NATIVE_CONSOLE_H
#define NATIVE_CONSOLE_H

#include "tools/nodes/native/debug/stacks.h"

/* Receives the bytes that the current thread prints. `descriptor` is 1 or 2.
 * Returns false if they are data, which does not count among the last lines. */
typedef bool console_listener(int descriptor, const char *data, size_t size);

/* Opens the standard streams: stdin has no data, `listener` gets the rest. */
void console_begin(console_listener *listener);

/* Sends raftsim all that is printed from now on, as "marks_prints" says. */
void console_send_prints(void);

/* Lets stdin reach the end of its file. */
void console_end_input(void);

/* Returns the last printed line, or "". It is valid until the next call. */
const char *console_last_line(void);

/* Returns the line that reported the earliest panic, or NULL. */
const char *console_first_panic(void);

/* Returns the stack of the latest panic in Rust, or an empty one. */
const struct call_stack *console_panic_stack(void);

/* Returns the last few lines, each with its newline, to be freed. */
char *console_last_lines(void);

/* Returns whether a runtime has reported a panic or an uncaught exception. */
bool console_shows_crash(void);

/* Returns whether C or C++ has reported a failed assertion or an uncaught
 * exception. A handler of SIGABRT may have turned that into an exit. */
bool console_shows_abort(void);

/* Returns "LEAD: MESSAGE" for the latest panic, or only `lead` if no message is
 * known. The text is valid until the next call. */
const char *console_panic(const char *lead);

/* Returns the start of the stacks that Go has printed for a crash, or "". */
const char *console_traceback(void);

/* Copies the last output to the real stderr, for raftsim's crash report. */
void console_forward(void);

#endif
