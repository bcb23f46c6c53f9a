/* The fields of a map that has an event, an operation or a record. */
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
    size_t n_all; /* including those that no format has */
    bool is_json; /* the first name is a string */
};

/* Returns whether a word that begins so, in place of a field's name, is a
 * mistake in JSON: a comment, or a quotation mark or a space of another kind.
 */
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
