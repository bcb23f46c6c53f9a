/* Finds the known fields in one map (a JSON or EDN object) of a file of
 * clients' operations, and reports those that are missing or misspelt. */
#ifndef SIM_HISTORY_FORMATS_FIELDS_H
#define SIM_HISTORY_FORMATS_FIELDS_H

#include "sim/checks/history_formats/operations.h"

/* FIELD_X is the field called "x". All formats have KEY and VALUE. Jepsen's
 * have TYPE to ERROR, and JSON Lines has CLIENT to SUCCEEDED. raftsim's traces
 * have CLIENT, KIND, and EXPECTED to TIME_US. */
enum field {
    FIELD_KEY,       /* the key that the operation reads or writes */
    FIELD_VALUE,     /* the value that the operation writes or has read */
    FIELD_TYPE,      /* the event's type: invoke, ok, fail or info */
    FIELD_PROCESS,   /* the client that makes the operation, in Jepsen */
    FIELD_F,         /* the function, such as :read */
    FIELD_TIME,      /* the time of the event; ignored */
    FIELD_INDEX,     /* the event's position in the history; ignored */
    FIELD_ERROR,     /* the error that the operation met; ignored */
    FIELD_CLIENT,    /* the client that makes the operation */
    FIELD_KIND,      /* the kind of operation, such as "read" */
    FIELD_START,     /* the time at which the operation began */
    FIELD_END,       /* the time at which the operation ended */
    FIELD_EXPECTED,  /* the value that a compare-and-set expects */
    FIELD_SUCCEEDED, /* whether it found that value */
    FIELD_RECORD,    /* the kind of record, such as "call" */
    FIELD_OPERATION, /* the number that pairs a call with its answer */
    FIELD_TIME_US,   /* the virtual time of the call or answer; ignored */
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
