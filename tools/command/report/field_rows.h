/* Writes, reads and merges the plain fields of reports by tables. A row maps a
 * JSON member to a struct's field, and says how two reports merge in it. A
 * table describes one JSON object, in order. `owner` is the struct.
 *
 * Derived or nested members have no row. The caller writes them between two
 * calls of field_rows_put(). */
#ifndef TOOLS_FIELD_ROWS_H
#define TOOLS_FIELD_ROWS_H

#include "sim/base/json_write.h"
#include "tools/command/cli/json_tree.h"

enum field_type {
    /* The field is a uint64_t. JSON has seeds and hashes as strings. */
    FIELD_NUMBER,
    FIELD_SEED,
    FIELD_HASH,
    /* The field is a bool. */
    FIELD_FLAG,
    /* The field is an owned string, or NULL. A line is made safe to print on
     * one line when it is read. */
    FIELD_TEXT,
    FIELD_LINE,
    /* The field is an array of char. A longer string is cut off. */
    FIELD_CHARS,
    /* The field is a struct strvec. */
    FIELD_STRINGS,
    /* The field is a uint32_t with a bit for each name in a list. */
    FIELD_FEATURES,
    FIELD_PROPERTIES,
};

/* Without a flag, a member is always written, and the reader ignores it if it
 * is missing or has another type. */
enum {
    FIELD_IF_SET = 1,   /* Not written while it is empty or `unset`. */
    FIELD_CHECKED = 2,  /* The reader refuses another type. */
    FIELD_REQUIRED = 4, /* The reader also refuses an object without it. */
};

enum field_merge {
    FIELD_KEEP, /* The first report's value stays. */
    FIELD_SUM,
    FIELD_MAX,
    FIELD_ANY,     /* A flag or a bit is set if either report has it. */
    FIELD_ALL,     /* A flag is set if both reports have it. */
    FIELD_GUESSES, /* The lists are joined (implementation.h). */
};

/* A row that is all zero ends a table. */
struct field {
    const char *key;
    enum field_type type;
    size_t offset, size; /* Position of the field; see FIELD_AT(). */
    unsigned flags;
    uint64_t unset; /* Number that FIELD_IF_SET leaves out. */
    enum field_merge merge;
    /* Error for reports that differ here, or NULL if they may differ. */
    const char *mismatch;
};

#define FIELD_AT(type, field)                                                  \
    .offset = offsetof(type, field), .size = sizeof(((type *)NULL)->field)

/* Writes the rows before the one whose key is `stop_key`, and returns that row,
 * so that the next call can continue there. If `stop_key` is NULL, it writes
 * all. */
const struct field *field_rows_put(struct sim_json_writer *json,
                                   const struct field *rows, const void *owner,
                                   const char *stop_key);

/* Writes all rows as the member `key`, or as a list item if `key` is NULL. */
void field_rows_put_object(struct sim_json_writer *json, const char *key,
                           const struct field *rows, const void *owner);

/* Reads all rows, and returns false if it refuses any. The field of a missing
 * member keeps its value. The caller frees the texts in both cases. */
bool field_rows_read(const cJSON *object, const struct field *rows,
                     void *owner);

/* Returns the first `mismatch` of a row in which the two differ, or NULL. */
const char *field_rows_mismatch(const struct field *rows, const void *owner,
                                const void *other);

/* Merges the fields of `other` into those of `owner`. */
void field_rows_merge(const struct field *rows, void *owner, const void *other);

#endif
