/* A draft is a copy of a file's JSON that can be edited. Each of its values
 * remembers the value of the file that it stems from, so the problems of the
 * edited text can be reported at their positions in the file. */
#ifndef SIM_SCENARIO_DRAFT_H
#define SIM_SCENARIO_DRAFT_H

#include "sim/base/json.h"

struct draft_value {
    enum sim_json_kind kind;
    const char *name;  /* Its key, or NULL. A new one must need no escapes. */
    char *json;        /* The text that replaces a scalar's source, or NULL. */
    const char *error; /* If not NULL, it replaces the reader's message. */
    const struct sim_json_value *source;
    struct draft_value *parent;
    struct draft_value **items; /* The members or items, in their order. */
    size_t n_items, capacity;
    size_t key, begin; /* Where draft__print() has put its key and itself. */
};

struct draft {
    const struct sim_json *file;
    struct draft_value **values; /* Those of `file` by index, then new ones. */
    size_t n_values, capacity;
    bool is_edited;
    bool keeps_until; /* The end of a fault is not rewritten into "for". */
};

/* Copies a file, which must outlive the draft. */
void draft__open(struct draft *draft, const struct sim_json *file);

/* Returns the copy of a value of the file. */
struct draft_value *draft__copy_of(const struct draft *draft,
                                   const struct sim_json_value *source);

/* Returns the first member of that name, or NULL. */
struct draft_value *draft__member(const struct draft_value *object,
                                  const char *name);

/* Adds an empty value to `parent`. Its problems are reported at `source`. */
struct draft_value *draft__add(struct draft *draft, struct draft_value *parent,
                               const char *name, enum sim_json_kind kind,
                               const struct sim_json_value *source);

/* Moves a value to the end of `parent`, or removes it if that is NULL. */
void draft__move(struct draft *draft, struct draft_value *value,
                 struct draft_value *parent);

void draft__rename(struct draft *draft, struct draft_value *member,
                   const char *name);

/* These replace a value by a string that needs no escapes, or by a number. */
void draft__set_string(struct draft *draft, struct draft_value *value,
                       const char *string);
void draft__set_number(struct draft *draft, struct draft_value *value,
                       const char *digits);

/* Returns a number's text or a string's content, or "" for any other value and
 * for one that does not fit. */
struct sim_phrase draft__scalar(const struct draft *draft,
                                const struct draft_value *value);

/* Returns the whole text, to be freed. It keeps the file's white space. */
struct sim_text draft__print(struct draft *draft);

/* Gives the problems of `printed`, which was opened on the latest result of
 * draft__print(), their offsets and pointers in the file. */
void draft__locate_problems(const struct draft *draft,
                            struct sim_json *printed);

void draft__close(struct draft *draft);

#endif
