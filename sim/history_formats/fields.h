/* Finds the known fields in one map of a history's file, and reports those that
 * are missing or misspelt. */
#ifndef SIM_HISTORY_FORMATS_FIELDS_H
#define SIM_HISTORY_FORMATS_FIELDS_H

#include "sim/history_formats/operations.h"

/* FIELD_X is the field called "x". Jepsen's :f is the function, "expected" and
 * "succeeded" belong to a compare-and-set, and "record", "operation" and
 * "time_us" to raftsim's traces. */
enum field {
    FIELD_KEY,
    FIELD_VALUE,
    FIELD_TYPE,
    FIELD_PROCESS,
    FIELD_F,
    FIELD_TIME,
    FIELD_INDEX,
    FIELD_ERROR,
    FIELD_CLIENT,
    FIELD_KIND,
    FIELD_START,
    FIELD_END,
    FIELD_EXPECTED,
    FIELD_SUCCEEDED,
    FIELD_RECORD,
    FIELD_OPERATION,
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

/* Returns whether this first character of a field's name is a usual mistake in
 * JSON: a comment, a wrong quotation mark or an unusual space. */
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

/* Reads the field "succeeded"; if invalid, refuses the file and gives false. */
bool fields_succeeded(struct operations *operations,
                      const struct fields *fields, bool *succeeded);

#endif
