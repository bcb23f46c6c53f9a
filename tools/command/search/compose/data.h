/* Parts of a scenario as C data, in a constant table or within a function.
 *
 *   data_append(faults, DATA(MS("at", start_ms),
 *                            OBJECT("cut", TEXT("from", "leader"),
 *                                   NUMBER("to", 3))));
 *
 * adds {"at": "200ms", "cut": {"from": "leader", "to": 3}} to a list of cJSON.
 * The items of a LIST have the name NULL. Data within a function lasts until
 * the end of its block, as any compound literal does. */
#ifndef TOOLS_COMPOSE_DATA_H
#define TOOLS_COMPOSE_DATA_H

#include <cjson/cJSON.h>
#include <stdbool.h>
#include <stdint.h>

enum datum_type {
    DATUM_END, /* It follows the last one of an array. */
    DATUM_TEXT,
    DATUM_NUMBER,
    DATUM_QUANTITY, /* A string of `number` and the unit `text`. */
    DATUM_FLAG,
    DATUM_OBJECT,
    DATUM_LIST,
    DATUM_SLOT /* It stands for other data: see data_fill(). */
};

/* A member of an object, or an item of a list. */
struct datum {
    enum datum_type type;
    const char *name;
    const char *text;
    uint64_t number;
    const struct datum *children;
};

/* clang-format off */
#define DATA(...) ((const struct datum[]){__VA_ARGS__, {.type = DATUM_END}})

#define TEXT(name, value) {DATUM_TEXT, name, .text = (value)}
#define NUMBER(name, value) {DATUM_NUMBER, name, .number = (value)}
#define QUANTITY(name, value, unit) {DATUM_QUANTITY, name, unit, value, NULL}
#define MS(name, value) QUANTITY(name, value, "ms")
#define FLAG(name, value) {DATUM_FLAG, name, .number = (value)}
#define OBJECT(name, ...) {DATUM_OBJECT, name, .children = DATA(__VA_ARGS__)}
#define LIST(name, ...) {DATUM_LIST, name, .children = DATA(__VA_ARGS__)}
#define SLOT(name, index) {DATUM_SLOT, name, .number = (index)}
/* clang-format on */

/* A setting that each run draws from these items. */
#define ONE_OF(name, ...) OBJECT(name, LIST("one_of", __VA_ARGS__))

/* Adds a copy of `data`, which may be NULL, to an object or a list. The names
 * are not copied, so they have to be constants. */
void data_add(cJSON *parent, const struct datum *data);

/* Does the same, with `slots[index]` in place of each SLOT(name, index). A slot
 * with a name takes one value, and one without takes any number of members. */
void data_fill(cJSON *parent, const struct datum *data,
               const struct datum *const *slots);

/* Adds an object with these members to a list, and returns the object. */
cJSON *data_append(cJSON *list, const struct datum *members);

/* Returns whether `data` has that slot, at any depth. */
bool data_has_slot(const struct datum *data, uint64_t index);

#endif
