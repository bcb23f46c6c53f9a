/* Suggests, for an error message, where a misplaced scenario key belongs. */
#include <string.h>

#include "sim/scenario/reader.h"

/* The most levels of keys that are searched. No format has half as many. */
#define MAX_LEVELS 12u

/* A search walks all keys, so none is made after this many input errors. */
#define MAX_SEARCHES 100u

/* The path of a known key: the keys from the top level down to it. */
struct location {
    const struct sim_key *rows[MAX_LEVELS];
    size_t count;    /* the levels in `rows` */
    size_t n_shared; /* the levels in common with the unknown key's object */
};

struct search { /* for the known keys that are named like an unknown one */
    const char *name;                      /* the unknown key */
    const char *above[SIM_JSON_MAX_DEPTH]; /* the keys that lead to it */
    size_t n_above;                        /* the keys in `above` */
    const struct location *avoid; /* an earlier result to avoid, or NULL */
    struct location best;         /* the nearest match so far; count 0: none */
};

static const struct sim_key *last_key(const struct location *location)
{
    return location->rows[location->count - 1];
}

/* Prefers a place near the unknown key, and then one near the top. */
static void keep_nearest(struct search *search, struct location location)
{
    const struct location *first = search->avoid;
    const struct location *best = &search->best;
    if (first != NULL && (first->rows[0] == location.rows[0] ||
                          last_key(first) == last_key(&location))) {
        return;
    }
    while (location.n_shared < search->n_above &&
           location.n_shared + 1 < location.count &&
           strcmp(search->above[location.n_shared],
                  location.rows[location.n_shared]->name) == 0) {
        location.n_shared++;
    }
    if (best->count == 0 || location.n_shared > best->n_shared ||
        (location.n_shared == best->n_shared && location.count < best->count)) {
        search->best = location;
    }
}

/* NOLINTNEXTLINE(misc-no-recursion): keys are nested. */
static void search_below(struct search *search, const struct sim_key *key,
                         struct location location)
{
    struct sim_keys keys;
    sim_keys_below(key, &keys);
    location.count++;
    for (size_t i = 0; i < keys.count && location.count <= MAX_LEVELS; i++) {
        location.rows[location.count - 1] = keys.rows[i];
        if (sim_json_same_key(keys.names[i], search->name)) {
            keep_nearest(search, location);
        }
        search_below(search, keys.rows[i], location);
    }
}

/* NOLINTNEXTLINE(misc-no-recursion): JSON is nested. */
static void list_enclosing_keys(const struct sim_json *json,
                                const struct sim_json_value *value,
                                struct search *search)
{
    if (value != sim_json_top(json)) {
        list_enclosing_keys(json, &json->values[value->parent], search);
    }
    if (value->name != NULL && strcmp(value->name, "one_of") != 0) {
        search->above[search->n_above++] = value->name;
    }
}

/* Searches for the member's key. `best.count` is 0 if it is found nowhere. */
static struct search find_key(const struct scenario_reader *reader,
                              const struct sim_json_value *member,
                              const struct location *first)
{
    const struct sim_json *json = &reader->json;
    const char *dot = strrchr(member->name, '.'); /* as --set names a key */
    struct search search = {dot != NULL ? dot + 1 : member->name,
                            .avoid = first};
    if (json->n_problems < MAX_SEARCHES) {
        list_enclosing_keys(json, &json->values[member->parent], &search);
        search_below(&search, scenario__format(reader)->top,
                     (struct location){0});
    }
    return search;
}

const char *scenario__parent_key(const struct scenario_reader *reader,
                                 const struct sim_json_value *member)
{
    const struct search search = find_key(reader, member, NULL);
    const struct location *best = &search.best;
    return best->n_shared == search.n_above && best->count > search.n_above + 1
               ? best->rows[search.n_above]->name
               : NULL;
}

/* Returns the first variant (one of several exclusive keys, such as an action)
 * in `outer` that `inner` may stand beside, or NULL. */
static const struct sim_key *variant_of(const struct sim_key *outer,
                                        const struct sim_key *inner)
{
    struct sim_keys keys;
    struct sim_keys beside;
    sim_keys_below(outer, &keys);
    for (size_t i = 0; i < keys.count; i++) {
        sim_keys_list(keys.rows[i]->with, &beside);
        if (sim_keys_have_row(&beside, inner)) {
            return keys.rows[i];
        }
    }
    return NULL;
}

static struct sim_phrase describe_location(const struct location *location)
{
    if (location->count == 1) {
        return sim_phrase("at the top level");
    }
    const struct sim_key *outer = location->rows[location->count - 2];
    const struct sim_key *variant = variant_of(outer, last_key(location));
    return variant != NULL ? sim_phrase("beside \"%s\"", variant->name)
                           : sim_phrase("in \"%s\"", outer->name);
}

/* Adds the keys that `inner` needs beside it in the value of `key`. */
static void add_required_keys(struct sim_text *text, const struct sim_key *key,
                              const struct sim_key *inner)
{
    const struct sim_key *variant = variant_of(key, inner);
    struct sim_keys keys;
    sim_keys_below(key, &keys);
    for (size_t i = 0; i < keys.count; i++) {
        const struct sim_key *row = keys.rows[i];
        if (row != inner && (row->required || row == variant)) {
            sim_text_add(text, "\"%s\": %s, ", row->name,
                         row->type->form == SIM_FORM_SELECTION ? "\"all\""
                                                               : "...");
        }
    }
}

/* NOLINTNEXTLINE(misc-no-recursion): a place has few levels. */
static void add_example(struct sim_text *text, const struct location *location,
                        size_t level, const char *value)
{
    const struct sim_key *key = location->rows[level];
    bool is_list = key->type->form == SIM_FORM_LIST;
    sim_text_add(text, "\"%s\": ", key->name);
    if (level + 1 == location->count) {
        sim_text_put(text, value);
        return;
    }
    sim_text_put(text, is_list ? "[{" : "{");
    add_required_keys(text, key, location->rows[level + 1]);
    add_example(text, location, level + 1, value);
    sim_text_put(text, is_list ? ", ...}]" : "}");
}

char *scenario__placement_hint(const struct scenario_reader *reader,
                               const struct sim_json_value *member)
{
    const struct location first = find_key(reader, member, NULL).best;
    if (first.count == 0) {
        return NULL;
    }
    const struct location locations[2] = {
        first, find_key(reader, member, &first).best};
    size_t count = locations[1].count > 0 ? 2 : 1;
    struct sim_text text = {0};
    struct sim_phrase value = member->kind == SIM_JSON_LIST
                                  ? sim_phrase("[...]")
                              : member->kind == SIM_JSON_OBJECT
                                  ? sim_phrase("{...}")
                                  : sim_json_found(&reader->json, member);
    struct sim_phrase where = describe_location(&locations[0]);
    struct sim_phrase other = describe_location(&locations[count - 1]);
    sim_text_add(&text, "it belongs %s", where.text);
    if (strcmp(where.text, other.text) != 0) {
        sim_text_add(&text, " or %s", other.text);
    }
    for (size_t i = 0; i < count; i++) {
        sim_text_put(&text, i == 0 ? ", as in " : " or ");
        add_example(&text, &locations[i], 0, value.text);
    }
    return text.bytes;
}
