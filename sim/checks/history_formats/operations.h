/* Holds the operations of a history of clients, from whatever format.
 *
 * Readers of formats add operations here; the checker in
 * sim/checks/linearizability/ gets them from here. A reader has three choices
 * for each record of the file: it becomes part of an operation, it is skipped
 * with notes_skip(), or the file is refused with operations_refuse(). */
#ifndef SIM_HISTORY_FORMATS_OPERATIONS_H
#define SIM_HISTORY_FORMATS_OPERATIONS_H

#include "sim/checks/history_formats/ids.h"
#include "sim/checks/history_formats/notes.h"
#include "sim/checks/linearizability/linearizability.h"

enum format {
    FORMAT_UNKNOWN,
    FORMAT_LINES, /* JSON Lines: whole operations with their times. */
    FORMAT_EDN,   /* Jepsen's events in EDN. */
    FORMAT_JSON,  /* Jepsen's events in JSON. */
    FORMAT_LOG,   /* Jepsen's events in the lines of a log. */
    FORMAT_TRACE, /* A trace of raftsim. */
};

/* A time is a decimal number, in whatever unit. */
struct operation_time {
    uint64_t whole;
    uint64_t fraction; /* In units of 10^-18. */
};

/* The values of an operation's "invoke" and "ok" events in Jepsen's formats. */
struct operation_values {
    struct data_value invoked;
    struct data_value ok;
};

struct operation {
    uint64_t client; /* The client's id in `ids`. */
    struct sim_history_request request;
    struct sim_history_result result; /* Set if the operation returned. */
    enum sim_history_outcome outcome;
    uint64_t began, ended;     /* Its start's and end's numbers among events. */
    size_t began_at, ended_at; /* Offsets of those events in the file. */
};

/* A history file, and all that has been read from it so far. */
struct operations {
    struct sim_history_contents contents; /* Gives the checker an id's bytes. */
    const char *text; /* The file, borrowed; it ends with a NUL. */
    size_t size;
    uint32_t *lines_before; /* Line ends before each KiB of the text. */
    enum format format;
    struct ids ids;          /* Interned keys, values and clients. */
    struct notes notes;      /* What was skipped or ignored. */
    struct operation *items; /* The operations. */
    size_t count, capacity;
    uint64_t n_events; /* Beginnings and ends so far. */
    uint64_t initial;  /* Id of the value that each key starts with. */
    bool has_keys;     /* Whether operations have a field for the key. */
    bool has_gets;     /* A read is called "get", so "" and [] mean nil. */

    struct operation_time *times; /* FORMAT_LINES: each item's start and end. */
    size_t times_capacity;
    struct operation_values *values; /* One per item, in Jepsen's formats. */
    size_t values_capacity;

    const char *problem;    /* Why the file is refused, or NULL. */
    size_t problem_at;      /* Offset of its cause in `text`. */
    char problem_text[320]; /* Buffer for `problem`. */
};

bool format_is_jepsen(enum format format);

/* Returns an empty set. The text must outlive it, and be below 4 GiB. */
struct operations operations_new(const char *text, size_t size);
void operations_free(struct operations *operations);

/* Rejects the file: sets `problem` as by printf(), unless it is set already.
 * `at` points to the cause in the text. Always returns false. */
bool operations_refuse(struct operations *operations, const char *at,
                       const char *format, ...)
    __attribute__((format(printf, 3, 4)));

/* Interns a value, and returns its id; 0 for nil, or if it is refused. */
uint64_t operations_id(struct operations *operations,
                       const struct data_value *value);

/* Returns the id's slot for the caller's use; at first SIM_INTERN_NO_NOTE. For
 * a client, or an operation's number in a trace, it holds the unfinished
 * operation's index in `items`. For a value, it says whether the file spelt it
 * as a number or as a string. */
uint32_t *operations_scratch(struct operations *operations, uint64_t id);

/* Sets the request's kind from "read", "cas" and so on; false if unknown. */
bool operations_parse_kind(const struct data_value *word,
                           struct sim_history_request *request);

/* Returns whether the value is the kind "txn" or "transaction". */
bool operations_names_transaction(const struct data_value *word);

/* Returns whether the value begins as [[:r 1 nil] [:w 2 5]] does in Elle. */
bool operations_is_transaction(const struct data_value *value);

/* Refuses the file because of the transaction at `at`, and returns false. */
bool operations_refuse_transaction(struct operations *operations,
                                   const char *at);

/* Like operations_parse_kind(), but an unknown word refuses the file. */
bool operations_need_kind(struct operations *operations,
                          const struct data_value *word,
                          struct sim_history_request *request);

/* Sets the request's key for the operation at `at`. A zeroed `key` is none.
 * Refuses the file, and returns false, if the key is invalid or only some
 * operations have one. */
bool operations_key(struct operations *operations, const char *at,
                    const struct data_value *key,
                    struct sim_history_request *request);

/* Appends a copy of the operation to `items`, and returns its index. */
uint32_t operations_add(struct operations *operations,
                        const struct operation *operation);

/* Returns how many operations have this outcome. */
size_t operations_count(const struct operations *operations,
                        enum sim_history_outcome outcome);

/* Returns the line number, from 1, of the byte offset `at` in the text. */
size_t operations_line(const struct operations *operations, size_t at);

/* Returns the operations as a history for the checker; free the history first.
 * `*numbers`, which the caller frees, gets their indexes in `items`. */
struct sim_history *operations_history(const struct operations *operations,
                                       uint32_t **numbers);

#endif
