/* Writes, reads and merges the plain fields of reports by tables. A row maps a
 * JSON member to a struct's field, and says how two reports merge in it. A
 * table describes one JSON object, in order. `owner` is the struct.
 *
 * Derived or nested members have no row. The caller writes them between two
 * calls of field_rows_put(). */
#ifndef TOOLS_FIELD_ROWS_H
#define TOOLS_FIELD_ROWS_H

#include <stddef.h>

#include "sim/base/json_write.h"
#include "tools/command/cli/json_tree.h"

enum field_type {
    FIELD_NUMBER,     /* A uint64_t. */
    FIELD_SEED,       /* A uint64_t; a decimal string in JSON. */
    FIELD_HASH,       /* A uint64_t; a hexadecimal string in JSON. */
    FIELD_FLAG,       /* A bool. */
    FIELD_TEXT,       /* An owned string, or NULL. */
    FIELD_LINE,       /* A FIELD_TEXT, made one safe line when read. */
    FIELD_CHARS,      /* An array of char. A longer string is cut off. */
    FIELD_STRINGS,    /* A struct strvec. */
    FIELD_FEATURES,   /* A uint32_t mask of Raft features; JSON has names. */
    FIELD_PROPERTIES, /* The same for checked properties of Raft. */
};

/* A row's `flags`. Without any, a member is always written, and the reader
 * ignores it if it is missing or has another type. */
enum {
    FIELD_IF_SET = 1,   /* Not written while it is empty or `unset`. */
    FIELD_CHECKED = 2,  /* The reader refuses another type. */
    FIELD_REQUIRED = 4, /* The reader also refuses an object without it. */
};

enum field_merge {
    FIELD_KEEP,    /* The first report's value stays. */
    FIELD_SUM,     /* The two numbers are added. */
    FIELD_MAX,     /* The larger number is taken. */
    FIELD_ANY,     /* A bool or a bit is set if either report has it. */
    FIELD_ALL,     /* A bool is true if it is in both reports. */
    FIELD_GUESSES, /* The sorted union of two lists of strings. */
    FIELD_KNOWN,   /* A hash. 0 is unknown: it fits any, and gives way to it. */
};

/* A row that is all zero ends a table. */
struct field {
    const char *key; /* The member's name in JSON. */
    enum field_type type;
    size_t offset, size; /* Where the field is in `owner`, in bytes. */
    unsigned flags;      /* FIELD_IF_SET, FIELD_CHECKED, FIELD_REQUIRED. */
    uint64_t unset;      /* Value that FIELD_IF_SET omits; usually 0. */
    enum field_merge merge;
    /* Error for reports that differ here, or NULL if they may differ. */
    const char *mismatch;
};

/* Initializes `offset` and `size` of a row for `field` of the struct `type`. */
#define FIELD_AT(type, field)                                                  \
    .offset = offsetof(type, field), .size = sizeof(((type *)NULL)->field)

/* Writes the rows before the one whose key is `stop_key`, or all for NULL.
 * Returns that row, so that the next call can continue there. */
const struct field *field_rows_put(struct sim_json_writer *json,
                                   const struct field *rows, const void *owner,
                                   const char *stop_key);

/* Writes all rows as the member `key`, or as a list item if `key` is NULL. */
void field_rows_put_object(struct sim_json_writer *json, const char *key,
                           const struct field *rows, const void *owner);

/* Reads all rows, and returns false if it refuses any. The field of a missing
 * member keeps its value. The caller frees the texts in both cases. */
[[nodiscard]] bool field_rows_read(const cJSON *object,
                                   const struct field *rows, void *owner);

/* Returns the first `mismatch` of a row in which the two differ, or NULL. */
const char *field_rows_mismatch(const struct field *rows, const void *owner,
                                const void *other);

/* Merges the fields of `other` into those of `owner`. */
void field_rows_merge(const struct field *rows, void *owner, const void *other);

/* Returns the name of one bit, or NULL, as sim_feature_name() does. */
typedef const char *bit_name(uint32_t bit);

/* Writes `bits` as the member `key`, a list of names, without unknown ones. */
void bit_names_put(struct sim_json_writer *json, const char *key, uint32_t bits,
                   bit_name *name_of);
/* Returns the bits of such a list. Unknown names are left out. */
uint32_t bit_names_read(const cJSON *list, bit_name *name_of);

#endif
