/* Writes the files that options name. An existing file is replaced only if it
 * holds an earlier output of the same kind, because `sweep --json *.json` names
 * a scenario as the report, and the user may have no copy of it. */
#ifndef TOOLS_OUTPUT_H
#define TOOLS_OUTPUT_H

#include <stdbool.h>

#include "tools/command/cli/file_kind.h"

/* Returns whether the path is "-". It may be NULL. */
bool output_is_stdout(const char *path);

/* Returns whether `option` ("--json") may write to `path`, and prints why not.
 * The path must be NULL, missing, empty, not a regular file, or an earlier
 * output of this `kind`. After this call, a closed standard output
 * (`| head -1`) does not end the command before the file is written. */
bool output_check(const char *option, const char *path, enum file_kind kind);

struct output_file {
    const char *option; /* The option that names the file, such as "--json". */
    const char *path;   /* "-" is standard output, and NULL means not wanted. */
    enum file_kind kind; /* What will be written to it. */
};

/* Does output_check() for several files, which also have to differ. */
bool output_check_all(const struct output_file *files, size_t count);

/* Writes a text to `path` or "-", and frees it. Returns false, after printing
 * why, if that fails. */
bool output_put(const char *path, char *text);

/* Opens the file and empties it. A path for an open file of this process, such
 * as /dev/stdout, is written at its position instead. Returns NULL and sets
 * errno if that fails. */
FILE *output_open(const char *path);

/* Checks and opens the file of --trace, or "-". Returns NULL after printing why
 * not. */
FILE *output_open_trace(const char *path);

/* Prints that `path` or "-" cannot be written because of this errno. */
void output_print_error(const char *path, int error);

/* Collects what is printed to `file` as `size` bytes of `text`. The struct must
 * not be moved between the two calls below. */
struct output_capture {
    FILE *file;
    char *text;
    size_t size;
};

void output_capture_begin(struct output_capture *capture);

/* Returns the text, to be freed. */
char *output_capture_end(struct output_capture *capture);

/* Gives the lines of JSON a descriptor and a stream of their own, and drops all
 * else that goes to standard output. So no thread of a node can write between
 * them. */
void output_reserve_for_reports(void);

/* Returns that stream, or else stdout. */
FILE *output_reports(void);

#endif
