/* Line coverage of a Raft in a child process or an adapter: which source lines
 * have code, and which have run. A program's outputs and reports have it as the
 * JSON member "lines": [{"file": "a.py", "code": [3, 4], "ran": [3]}]. The
 * order of merges is irrelevant. */
#ifndef TOOLS_LINES_H
#define TOOLS_LINES_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct cJSON;
struct sim_json;
struct sim_json_value;
struct sim_json_writer;

enum line_state { LINE_WITHOUT_CODE, LINE_UNREACHED, LINE_RAN };

struct lines_file {
    char *name;           /* Path, safe to print on one line. */
    uint8_t *states;      /* An enum line_state, indexed by line number. */
    size_t end, capacity; /* Items used and allocated in `states`. */
};

/* Coverage; empty if zeroed. Files are sorted by name, and all have code. */
struct lines {
    struct lines_file *files;
    size_t count, capacity;
};

/* A block is a series of lines with code, none of which has run. */
struct lines_block {
    size_t first, last; /* Line numbers, both included. */
    size_t before;      /* The last line above it that has run, or 0. */
};

struct lines_count {
    uint64_t code; /* Lines with code. */
    uint64_t ran;  /* Lines that have run. */
};

/* Returns a file, valid until the next call. A new one has to get a line. */
struct lines_file *lines_file_named(struct lines *lines, const char *name);

/* Raises a line to an enum line_state. Ignores those after the millionth. */
void lines_note(struct lines_file *file, size_t line, uint8_t state);

/* Merges an object's member "lines", if any, into `lines`. What is wrong with
 * it is noted as a problem of `json`. */
void lines_take(struct lines *lines, struct sim_json *json,
                const struct sim_json_value *object);

/* Does the same for a cJSON report. Returns false if "lines" is malformed. */
bool lines_read(struct lines *lines, const struct cJSON *object);

/* Merges `other` into `lines`. */
void lines_add(struct lines *lines, const struct lines *other);

/* Writes the member "lines", unless `lines` is empty. */
void lines_put(struct sim_json_writer *json, const struct lines *lines);

/* Returns the coverage as an LCOV tracefile, to be freed. */
char *lines_lcov(const struct lines *lines);

/* Counts the lines of `count` files. */
struct lines_count lines_count(const struct lines_file *files, size_t count);

/* Moves a block, which is zero at first, to the file's next one. Returns false
 * if there is none. */
bool lines_next_block(const struct lines_file *file, struct lines_block *block);

void lines_clear(struct lines *lines);

#endif
