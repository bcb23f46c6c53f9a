/* Finds the known fields in one map of a history's file, and reports those that
 * are missing or misspelt. */
#ifndef SIM_HISTORY_FORMATS_FIELDS_H
#define SIM_HISTORY_FORMATS_FIELDS_H

#include "sim/history_formats/operations.h"

/* FIELD_X is the field called "x". TYPE to ERROR are Jepsen's, CLIENT to
 * SUCCEEDED are in JSON Lines (most also in traces), the rest in traces. */
enum field {
    FIELD_KEY,
    FIELD_VALUE,
    FIELD_TYPE,    /* invoke, ok, fail or info */
    FIELD_PROCESS, /* the client */
    FIELD_F,       /* the function, such as :read */
    FIELD_TIME,    /* accepted but not read, like the next two */
    FIELD_INDEX,
    FIELD_ERROR,
    FIELD_CLIENT,
    FIELD_KIND,  /* the kind of operation, such as "read" */
    FIELD_START, /* the time at which the operation began */
    FIELD_END,
    FIELD_EXPECTED,  /* the value that a compare-and-set expects */
    FIELD_SUCCEEDED, /* whether it found that value */
    FIELD_RECORD,    /* the kind of record, such as "call" */
    FIELD_OPERATION, /* the number that pairs a call with its answer */
    FIELD_TIME_US,
    FIELD_COUNT
};

/* One map, and the value of each known field; all zero if the map lacks it. */
struct fields {
    struct data_value map;
    struct data_value of[FIELD_COUNT];
    size_t n_all; /* Count of all its fields, also unknown ones. */
    bool is_json; /* Whether its first name is a string. */
};

/* Returns whether a field's name that begins with this byte suggests mistyped
 * JSON: ', the / of a comment, or non-ASCII such as a curly quotation mark. */
bool fields_is_json_typo(char first);

/* Fills `fields` from the map. The returned reader has any syntax problem. */
struct data_reader fields_read(const struct data_value *map,
                               struct fields *fields);

/* Adds the fields that the file's format does not use to
 * `operations->notes`. */
void fields_note_ignored(struct operations *operations,
                         const struct fields *fields);

/* Adds a warning to `notes` that names ignored fields which look like typos. */
void fields_remark_misspelt(struct notes *notes);

/* Returns true if the map has the field. Otherwise refuses the file, saying
 * that `what` (such as "a read") needs it, and returns false. */
bool fields_need(struct operations *operations, const struct fields *fields,
                 enum field field, const char *what);

/* Sets `*succeeded`. Refuses the file and returns false if it is no boolean. */
bool fields_succeeded(struct operations *operations,
                      const struct fields *fields, bool *succeeded);

#endif
