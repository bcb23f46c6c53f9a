/* Holds the operations of a history of clients, from whatever format.
 *
 * Readers of formats add operations here; the checker in sim/history/ gets them
 * from here. A reader has three choices for each map or line: it becomes part
 * of an operation, it is skipped with notes_skip(), or the file is refused with
 * operations_refuse().
 */
#ifndef SIM_HISTORY_FORMATS_OPERATIONS_H
#define SIM_HISTORY_FORMATS_OPERATIONS_H

#include "sim/history/linearizability.h"
#include "sim/history_formats/ids.h"
#include "sim/history_formats/notes.h"

enum format {
    FORMAT_UNKNOWN,
    FORMAT_LINES, /* Each line has a whole operation with its times. */
    FORMAT_EDN,   /* The file has Jepsen's events. */
    FORMAT_JSON,  /* It has them in JSON. */
    FORMAT_LOG,   /* It has them in the lines of a log. */
    FORMAT_TRACE, /* It is a trace of raftsim. */
};

/* A time is a decimal number, in whatever unit. */
struct operation_time {
    uint64_t whole;
    uint64_t fraction; /* Only the first 18 digits count. */
};

/* Each of an operation's two events has a value. */
struct operation_values {
    struct data_value invoked;
    struct data_value ok;
};

struct operation {
    uint64_t client;
    struct sim_history_request request;
    struct sim_history_result result; /* It is set if it RETURNED. */
    enum sim_history_outcome outcome;
    uint64_t began, ended; /* These are positions among all beginnings and ends,
                              from 0. `ended` is set if it RETURNED. */
    size_t began_at, ended_at; /* These are offsets in the file. */
};

struct operations {
    struct sim_history_contents contents;
    const char *text; /* The file's text is borrowed, and ends with a NUL. */
    size_t size;
    uint32_t *lines_before; /* Each block of the text has a count. */
    enum format format;
    struct ids ids;
    struct notes notes;
    struct operation *items;
    size_t count, capacity;
    uint64_t n_events; /* It counts the beginnings and ends so far. */
    uint64_t initial;  /* Each key has this value at first. */
    bool has_keys;     /* The operations have a field for the key. */
    bool has_gets;     /* A read is called "get". */

    struct operation_time *times; /* In FORMAT_LINES, an operation has two. */
    size_t times_capacity;
    struct operation_values *values; /* Only Jepsen's formats have them. */
    size_t values_capacity;

    const char *problem; /* It says what cannot be read, or is NULL. */
    size_t problem_at;
    char problem_text[320];
};

bool format_is_jepsen(enum format format);

/* Returns an empty set. The text must outlive it, and be below 4 GiB. */
struct operations operations_new(const char *text, size_t size);
void operations_free(struct operations *operations);

/* Notes why the file cannot be read, as for printf(). The first reason counts.
 * Returns false. */
bool operations_refuse(struct operations *operations, const char *at,
                       const char *format, ...)
    __attribute__((format(printf, 3, 4)));

/* Returns the number of a value; 0 for nothing, and if it is refused. */
uint64_t operations_id(struct operations *operations,
                       const struct data_value *value);

/* Returns the note on an id. That of a client, or of an operation's number in
 * a trace, holds the operation that is open under it. */
uint32_t *operations_note(struct operations *operations, uint64_t id);

/* Sets what a word such as "read" or "cas" asks for. Returns false if the word
 * is unknown. */
bool operations_parse_kind(const struct data_value *word,
                           struct sim_history_request *request);

/* Does the same, and refuses an unknown word. */
bool operations_need_kind(struct operations *operations,
                          const struct data_value *word,
                          struct sim_history_request *request);

/* Sets the key of the next operation, which stands at `at`. All have the field,
 * or none. */
bool operations_key(struct operations *operations, const char *at,
                    const struct data_value *key,
                    struct sim_history_request *request);

/* Adds an operation, and returns its number. */
uint32_t operations_add(struct operations *operations,
                        const struct operation *operation);

/* Returns how many operations have this outcome. */
size_t operations_count(const struct operations *operations,
                        enum sim_history_outcome outcome);

/* Returns the line of a position in the text, from 1. */
size_t operations_line(const struct operations *operations, size_t at);

/* Returns the history for the checker, which has to be freed before the
 * operations. `*numbers`, to be freed, maps each operation there to its number
 * here. */
struct sim_history *operations_history(const struct operations *operations,
                                       uint32_t **numbers);

#endif
