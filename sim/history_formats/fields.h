/* Finds the known fields in one map of a history's file, and reports those that
 * are missing or misspelt. */
#ifndef SIM_HISTORY_FORMATS_FIELDS_H
#define SIM_HISTORY_FORMATS_FIELDS_H

#include "sim/history_formats/operations.h"

/* The fields of all formats. */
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

struct fields {
    struct data_value map;
    struct data_value of[FIELD_COUNT];
    size_t n_all; /* Count of all its fields, also unknown ones. */
    bool is_json; /* Whether its first name is a string. */
};

/* Returns whether this first character of a field's name is a usual mistake in
 * JSON: a comment, a wrong quotation mark or an unusual space. */
bool fields_is_json_typo(char first);

/* Returns the reader of the map at its end, or at a problem. */
struct data_reader fields_read(const struct data_value *map,
                               struct fields *fields);

/* Notes the fields that the file's format has no use for. */
void fields_note_ignored(struct operations *operations,
                         const struct fields *fields);

/* Adds a remark if ignored fields stand where similar known ones are missing.
 */
void fields_remark_misspelt(struct notes *notes);

/* Refuses the map unless it has the field, which `what` ("a read") needs. */
bool fields_need(struct operations *operations, const struct fields *fields,
                 enum field field, const char *what);

/* Reads "succeeded" of a compare-and-set that ended, or refuses the map. */
bool fields_succeeded(struct operations *operations,
                      const struct fields *fields, bool *succeeded);

#endif
