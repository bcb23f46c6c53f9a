/* The scenario format as data: each key is one row, and the rows form a tree.
 *
 * The reader walks the rows, so a plain key needs no code of its own. The JSON
 * Schema, `raftsim help scenario` and the tables of tools/manual/format.md are
 * made from them too. Not installed.
 */
#ifndef SIM_SCENARIO_KEYS_H
#define SIM_SCENARIO_KEYS_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/* How a value is written, and in which unit its row has numbers. */
enum sim_form {
    SIM_FORM_FLAG,
    SIM_FORM_COUNT,
    SIM_FORM_SEED,
    SIM_FORM_TEXT,         /* `min` to `max` bytes */
    SIM_FORM_WORD,         /* one of the type's words, and nothing else */
    SIM_FORM_NODE,         /* a node's number */
    SIM_FORM_DURATION,     /* microseconds */
    SIM_FORM_SHIFT,        /* the same, with a sign */
    SIM_FORM_CHANCE,       /* parts per million */
    SIM_FORM_DRIFT,        /* the same, below 100% */
    SIM_FORM_RATE,         /* the same, of a clock against true time */
    SIM_FORM_SIZE,         /* bytes */
    SIM_FORM_BANDWIDTH,    /* bytes a second */
    SIM_FORM_FREQUENCY,    /* times in 1000 seconds */
    SIM_FORM_PERCENTILES,  /* an object of durations */
    SIM_FORM_DISTRIBUTION, /* a duration, or an object of the type's `keys` */
    SIM_FORM_RANGE,        /* two `item`s; as a key, two uint64_t in a row */
    SIM_FORM_SELECTION,    /* an `item`, or a list of them */

    /* "one_of" never stands in place of these. */
    SIM_FORM_LIST,     /* it has `item`s */
    SIM_FORM_OBJECT,   /* it has `keys`, or is an `item` if the type has one */
    SIM_FORM_VARIANTS, /* one key of `variant()`, and the keys `with` it */
};

/* A field of the struct that an object is read into; all zero: none. */
struct sim_field {
    size_t offset, size;
};

/* clang-format off */
#define SIM_FIELD(type, field) \
    {offsetof(type, field), sizeof(((type *)NULL)->field)}
/* clang-format on */

/* A pointer `field` and its uint32_t `n_field`. */
struct sim_array {
    size_t offset, count_offset, item_size;
};

/* clang-format off */
#define SIM_ARRAY(type, field) \
    {offsetof(type, field), offsetof(type, n_##field), \
     sizeof(((type *)NULL)->field[0])}
/* clang-format on */

/* A row. A table ends with an empty one. A row without a name includes other
 * keys in its object: the table `with`, or those of its `type`, whose reader
 * then gets the whole object.
 *
 * Texts are sentences in Markdown, with `code` and with links as seen from
 * tools/manual/format.md. */
struct sim_key {
    const char *name;
    const struct sim_key_type *type;
    struct sim_field at;    /* none: the type's reader gets the whole struct */
    struct sim_field given; /* a bool: whether the key is in the file */
    uint64_t min, max;      /* bounds; max 0: none, but sizes need one */
    uint64_t usual;         /* the default; */
    uint64_t usual_high;    /* its end, for a range or a uniform distribution */
    const char *otherwise;  /* in words, if it is not a value; "": none */
    bool required;
    bool is_upper_bound; /* an expectation that a run which does less meets */
    bool changes; /* its object needs at least one key that is so marked */
    bool drawn;   /* "one_of" may stand here and below, */
    bool fixed;   /* or neither here nor below; otherwise as above */
    const struct sim_key *with; /* for a variant: the keys beside it */
    const char *example;        /* for a variant: a value, as JSON */
    const char *text;
};

struct sim_word {
    const char *name;
    uint64_t value;
    const char *text; /* or NULL */
};

struct scenario_reader;
struct sim_json_value;

/* How the reader takes a value; see reader.h. */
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
    const char *name; /* what the manual calls it; NULL: as its form */

    /* Words that may stand in place of what the form allows, in this order. */
    const char *(*name_of)(size_t value); /* NULL after the last */
    const struct sim_word *words;         /* ends with an empty one */
    struct sim_word extra;
    bool is_single; /* only the words that select at most one node */

    const struct sim_key *keys;
    bool is_whole; /* its keys' defaults hold only if it is left out itself */
    bool inherits; /* its keys' defaults are what the object above has */
    const struct sim_key *(*variant)(size_t place); /* NULL after the last */
    const struct sim_key_type *item;
    struct sim_array array; /* where a list is stored */
    bool draws_items;       /* "one_of" may stand for an item of the list */
    bool is_set;            /* no item stands twice in the list */
    uint32_t spread; /* a single x means the range to x times this; 0: never */

    /* Parts of error messages. */
    const char *hint;       /* how to write it */
    const char *if_empty;   /* refuses an empty list; of an object, a lack of
                               keys that are marked `changes` */
    const char *if_falling; /* refuses a range whose end comes first */

    scenario_parse *parse; /* reads a value that is stored as a number */
    scenario_read *read;   /* NULL: as the form says */
    scenario_check *check; /* or NULL */
};

/* The whole file. (top.c) */
extern const struct sim_key sim_key_top;

/* What a step and a nemesis include: the actions, as variants. (script.c) */
extern const struct sim_key sim_key_actions;

/* The key that every object takes, beside those of its table. (values.c) */
extern const struct sim_key sim_key_comment;

/* Returns the row at a path such as "raft.election_timeout", or NULL if there
 * is no such key. "" is the top. A position in a list may be named or left out:
 * "nemeses.3.every", "nemeses.every". */
const struct sim_key *sim_key_find(const char *path);

#define SIM_MAX_KEYS 96u

/* The keys of one object in their order, each name once. */
struct sim_keys {
    size_t count;
    const struct sim_key *rows[SIM_MAX_KEYS];
    const char *names[SIM_MAX_KEYS];
};

/* Lists the keys of a table, which may be NULL, with those that it includes. */
void sim_keys_list(const struct sim_key *table, struct sim_keys *keys);

/* Lists the keys of a table of which an object needs at least one. */
void sim_keys_changes(const struct sim_key *table, struct sim_keys *keys);

/* Lists the keys in the value of `key`, or in its items. */
void sim_keys_below(const struct sim_key *key, struct sim_keys *keys);

/* Returns the one of these keys that has this name, or NULL. */
const struct sim_key *sim_key_below(const struct sim_key *key,
                                    const char *name);

/* Lists the variants of a type that take `key` beside them. */
void sim_keys_taking(const struct sim_key_type *type, const struct sim_key *key,
                     struct sim_keys *keys);

/* Return whether a key of this name is among them, and whether this row is. */
bool sim_keys_have(const struct sim_keys *keys, const char *name);
bool sim_keys_hold(const struct sim_keys *keys, const struct sim_key *key);

/* Lists all words of a type, and returns their number. */
size_t sim_key_words(const struct sim_key_type *type,
                     struct sim_word words[SIM_MAX_KEYS]);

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

/* Returns whether "one_of" may stand within the value of `key`. `above` says so
 * of the value around it, and is false for the top. */
static inline bool sim_key_is_open(const struct sim_key *key, bool above)
{
    return key->drawn || (above && !key->fixed);
}

/* Returns whether "one_of" may stand in place of the value itself. */
static inline bool sim_key_draws(const struct sim_key *key, bool above)
{
    return sim_key_is_open(key, above) && key->type->form < SIM_FORM_LIST;
}

#endif
