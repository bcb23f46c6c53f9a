/* The format of scenarios (the JSON files that set up a run) as data: each key
 * is one row, and the rows form a tree, from which parser, JSON Schema and help
 * work. {"one_of": [...]} is a value that the seed draws from alternatives. A
 * variant is one of several keys that exclude each other, such as "crash" and
 * "pause" in a fault. A keyword is a fixed string, such as "never". */
#ifndef SIM_SCENARIO_KEYS_H
#define SIM_SCENARIO_KEYS_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/* A form is the JSON syntax of a value, and gives the unit of its numbers. */
enum sim_form {
    SIM_FORM_FLAG,         /* A boolean. */
    SIM_FORM_COUNT,        /* A whole number. */
    SIM_FORM_SEED,         /* A seed of random numbers. */
    SIM_FORM_TEXT,         /* A string of `min` to `max` bytes. */
    SIM_FORM_KEYWORD,      /* One of the type's keywords. */
    SIM_FORM_NODE,         /* A node's number. */
    SIM_FORM_DURATION,     /* A duration, such as "150ms", in microseconds. */
    SIM_FORM_SHIFT,        /* A duration with a sign. */
    SIM_FORM_CHANCE,       /* A probability, such as "5%", in ppm. */
    SIM_FORM_DRIFT,        /* A clock's error in ppm, below 100%. */
    SIM_FORM_RATE,         /* A clock's speed in parts per million. */
    SIM_FORM_SIZE,         /* A size, such as "4KiB", in bytes. */
    SIM_FORM_BANDWIDTH,    /* A bandwidth, "10MB/s", in bytes a second. */
    SIM_FORM_FREQUENCY,    /* A frequency, "100/s", in times per 1000 s. */
    SIM_FORM_PERCENTILES,  /* An object with a duration per percentile. */
    SIM_FORM_DISTRIBUTION, /* A duration, or an object of `keys`. */
    SIM_FORM_RANGE,        /* A range, "1s..2s", in two adjacent uint64_t. */
    SIM_FORM_SELECTION,    /* An `item`, or a list of them. */

    /* "one_of" never stands in place of the following forms. */
    SIM_FORM_LIST,     /* A list of `item`s. */
    SIM_FORM_OBJECT,   /* An object of `keys`, or the type's `item`. */
    SIM_FORM_VARIANTS, /* One `variant()`, and the keys `with` it. */
};

/* The field of a struct that a value is read into. All zero means none. */
struct sim_field {
    size_t offset, size; /* In bytes. */
};

/* clang-format off */
#define SIM_FIELD(type, field) \
    {offsetof(type, field), sizeof(((type *)NULL)->field)}

/* Where a list is stored: a pointer `field` and a uint32_t `n_field`. */
struct sim_array {
    size_t offset, count_offset, item_size; /* In bytes. */
};

#define SIM_ARRAY(type, field) \
    {offsetof(type, field), offsetof(type, n_##field), \
     sizeof(((type *)NULL)->field[0])}
/* clang-format on */

/* One row. A table of rows ends with an empty one. A row without a name
 * includes other keys in its object: the table `with`, or those of its `type`,
 * whose reader then gets the whole object. */
struct sim_key {
    const char *name;
    const struct sim_key_type *type;
    struct sim_field at;    /* Where it is stored; none: the whole struct. */
    struct sim_field given; /* A bool that is set if the key is present. */
    /* Bounds in the form's unit. A `max` of 0 is no bound; sizes need one. */
    uint64_t min, max;
    uint64_t default_value; /* Stored if the key is absent. */
    uint64_t default_high;  /* The end of a default range or distribution. */
    /* The default in words, for help; "" for none, NULL for `default_value`. */
    const char *default_text;
    bool required;
    bool is_upper_bound; /* An expected maximum, such as "terms_at_most". */
    bool changes; /* Its object must have at least one key with this flag. */
    bool drawn;   /* "one_of" (a random choice) is allowed within. */
    /* "one_of" is forbidden. With neither flag, the parent key decides. */
    bool fixed;
    const struct sim_key *with; /* A variant's siblings, or keys to include. */
    const char *example;        /* A variant's value, as JSON. */
    /* Its description: Markdown, with links as from tools/manual/format.md. */
    const char *text;
    /* One line for a list that has no room for `text`, or NULL. */
    const char *summary;
};

struct sim_keyword {
    const char *name;
    uint64_t value;   /* The number that is stored for the word. */
    const char *text; /* Its description, or NULL. */
};

struct scenario_reader;
struct sim_json_value;

/* A parse callback sets `*number`, or returns false. A read callback stores the
 * value in the field `out`. A check callback validates and completes that. */
typedef bool scenario_parse(struct scenario_reader *reader,
                            const struct sim_json_value *value,
                            const struct sim_key *key, uint64_t *number);
typedef void scenario_read(struct scenario_reader *reader,
                           const struct sim_json_value *value,
                           const struct sim_key *key, void *out);
typedef void scenario_check(struct scenario_reader *reader,
                            const struct sim_json_value *value, void *out);

struct sim_key_type {
    enum sim_form form;
    const char *name; /* Its name in the manual; NULL: the form's. */

    /* Returns the keyword that is stored as `value`, or NULL after the last. */
    const char *(*name_of)(size_t value);
    const struct sim_keyword *keywords; /* More keywords, ended by {0}. */
    struct sim_keyword extra;           /* One more keyword, such as "never". */
    bool is_single; /* It selects one node: "leader", but not "all". */

    const struct sim_key *keys; /* The table of an object's keys. */
    bool is_whole; /* If the object is given, its absent keys are 0. */
    bool inherits; /* Absent keys have the enclosing object's values. */
    /* Returns the row of the variant `index`, or NULL after the last. */
    const struct sim_key *(*variant)(size_t index);
    const struct sim_key_type *item; /* The type of a list's items. */
    struct sim_array array;          /* Where a list is stored. */
    bool draws_items; /* "one_of" may stand for an item of the list. */
    bool is_set;      /* No item stands twice in the list. */
    /* A range's factor: with 2, "1s" means "1s..2s". 0 requires both ends. */
    uint32_t spread;

    const char *hint; /* For errors: how to write the value. */
    /* The error for an empty list, or an object without a `changes` key. */
    const char *if_empty;
    const char *if_falling; /* The error for a range whose end comes first. */

    scenario_parse *parse; /* Reads a value that is stored as a number. */
    scenario_read *read;   /* Reads any other value; NULL: by its form. */
    scenario_check *check; /* Checks what was read, or is NULL. */
};

/* This row stands for the whole file (top.c). */
extern const struct sim_key sim_key_top;

/* The nameless row whose variants are the actions of faults, like "crash". */
extern const struct sim_key sim_key_actions;

/* Every object takes this key, beside those of its table (values.c). */
extern const struct sim_key sim_key_comment;

/* Returns the row at a path such as "raft.election_timeout", or NULL if there
 * is no such key. "" is the top. A position in a list may be named or left out:
 * "nemeses.3.every", "nemeses.every". */
const struct sim_key *sim_key_find(const char *path);

#define SIM_MAX_KEYS 96u /* The most keys of an object, or keywords. */

/* The keys of one object, in their order, each name once. */
struct sim_keys {
    size_t count;
    const struct sim_key *rows[SIM_MAX_KEYS];
    const char *names[SIM_MAX_KEYS]; /* The name of each of `rows`. */
};

/* Lists the keys of a table, which may be NULL, with those that it includes. */
void sim_keys_list(const struct sim_key *table, struct sim_keys *keys);

/* Lists the keys of a table whose rows have `changes` set. */
void sim_keys_changes(const struct sim_key *table, struct sim_keys *keys);

/* Lists the keys in the value of `key`, or in its items. */
void sim_keys_below(const struct sim_key *key, struct sim_keys *keys);

/* Returns the key called `name` in the value of `key`, or NULL. */
const struct sim_key *sim_key_below(const struct sim_key *key,
                                    const char *name);

/* Lists the variants of a type that have `key` among their `with`. */
void sim_keys_taking(const struct sim_key_type *type, const struct sim_key *key,
                     struct sim_keys *keys);

/* These look for a key in `keys`, by its name or by the address of its row. */
bool sim_keys_have(const struct sim_keys *keys, const char *name);
bool sim_keys_have_row(const struct sim_keys *keys, const struct sim_key *key);

/* Lists all keywords of a type, and returns their number. */
size_t sim_key_keywords(const struct sim_key_type *type,
                        struct sim_keyword words[SIM_MAX_KEYS]);

/* Returns whether `key` is NULL or the empty row that ends a table. */
static inline bool sim_key_is_end(const struct sim_key *key)
{
    return key == NULL || (key->type == NULL && key->with == NULL);
}

/* Returns the row of an item of `key`. Its numbers have the range of `key`. */
static inline struct sim_key sim_key_item(const struct sim_key *key)
{
    const struct sim_key_type *type = key->type;
    return (struct sim_key){.type = type->item,
                            .at = {0, type->array.item_size},
                            .min = key->min,
                            .max = key->max};
}

/* Returns whether "one_of" may stand within the value of `key`. `above` is the
 * result for the enclosing value, and false at the top level. */
static inline bool sim_key_draws_within(const struct sim_key *key, bool above)
{
    return key->drawn || (above && !key->fixed);
}

/* Returns whether "one_of" may stand in place of the value itself. */
static inline bool sim_key_draws(const struct sim_key *key, bool above)
{
    return sim_key_draws_within(key, above) && key->type->form < SIM_FORM_LIST;
}

#endif
