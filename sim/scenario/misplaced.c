/* Suggests, for an error message, where a misplaced key belongs.
 *
 * Each place that has such a key is tried, and only those that the reader
 * accepts are named. The key takes along the unknown keys beside it that the
 * place has too, and the places that take the most win. A key never leaves the
 * item of a top-level list, such as a fault, because it says something about
 * that item. The whole item may move to another list instead. */
#include <stdlib.h>
#include <string.h>

#include "sim/scenario/draft.h"
#include "sim/scenario/reader.h"

/* The most levels of keys that are searched. No format has half as many. */
#define MAX_LEVELS 12u

#define MAX_SUGGESTIONS 2u

/* The keys that lead from the search's root to an object. */
struct path {
    const struct sim_key *rows[MAX_LEVELS];
    size_t count;
};

struct suggestion {
    size_t n_moved; /* The keys that it finds a place for; 0: no suggestion. */
    size_t depth;
    struct sim_phrase where;
    char example[256];
};

struct search {
    struct scenario_reader *reader;
    const struct sim_json_value *member; /* The unknown key. */
    const char *name;                    /* Its name, after the last dot. */
    const struct sim_keys *known;        /* The keys that its object allows. */
    const struct sim_json_value *root;   /* It has to stay within this. */
    struct suggestion best[MAX_SUGGESTIONS];
};

static const struct sim_json_value *
parent_of(const struct search *search, const struct sim_json_value *value)
{
    return &search->reader->json.values[value->parent];
}

/* Returns the row of a value, or of the list that it is in, or NULL. */
/* NOLINTNEXTLINE(misc-no-recursion): JSON is nested. */
static const struct sim_key *row_of(const struct search *search,
                                    const struct sim_json_value *value)
{
    if (value == parent_of(search, value)) {
        return scenario__format(search->reader)->top;
    }
    const struct sim_key *above = row_of(search, parent_of(search, value));
    return above == NULL || value->name == NULL
               ? above
               : sim_key_below(above, value->name);
}

/* --- trying a place ------------------------------------------------------- */

/* Tries a draft, and closes it. */
static bool is_accepted(const struct search *search, struct draft *draft)
{
    bool is_item = search->root != sim_json_top(draft->file);
    char *obstacle = scenario__try(search->reader, draft, search->member,
                                   is_item ? search->root : NULL);
    bool has_none = obstacle == NULL;
    free(obstacle);
    draft__close(draft);
    return has_none;
}

/* Returns the list or object of that key, which is added if it is missing, or
 * NULL if the key has a value of another kind. */
static struct draft_value *enter(const struct search *search,
                                 struct draft *draft,
                                 struct draft_value *object,
                                 const struct sim_key *row)
{
    enum sim_json_kind kind =
        row->type->form == SIM_FORM_LIST ? SIM_JSON_LIST : SIM_JSON_OBJECT;
    struct draft_value *inner = draft__member(object, row->name);
    if (inner == NULL) {
        return draft__add(draft, object, row->name, kind, search->member);
    }
    return inner->kind == kind && inner->source != search->member ? inner
                                                                  : NULL;
}

/* Moves the unknown key into `home`, with the others that `keys` has. */
static size_t move_keys(const struct search *search, struct draft *draft,
                        struct draft_value *home, const struct sim_keys *keys,
                        struct sim_text *example)
{
    const struct sim_json *json = draft->file;
    size_t count = 0;
    SIM_JSON_FOR_EACH (each, json, parent_of(search, search->member)) {
        bool is_member = each == search->member;
        const char *name = is_member ? search->name : each->name;
        struct draft_value *copy = draft__copy_of(draft, each);
        if (!is_member &&
            (sim_keys_have(search->known, name) || !sim_keys_have(keys, name) ||
             draft__member(home, name) != NULL ||
             strcmp(name, sim_key_comment.name) == 0)) {
            continue;
        }

        const struct sim_phrase found = sim_json_found(json, each);
        draft__move(draft, copy, home);
        draft__rename(draft, copy, name);
        sim_text_add(example, "%s\"%s\": %s", count++ > 0 ? ", " : "", name,
                     each->kind == SIM_JSON_LIST     ? "[...]"
                     : each->kind == SIM_JSON_OBJECT ? "{...}"
                                                     : found.text);
    }
    return count;
}

/* Adds the nodes or the moment that a new object needs. */
static void complete(const struct search *search, struct draft *draft,
                     struct draft_value *object, const struct sim_keys *keys,
                     struct sim_text *example)
{
    for (size_t i = 0; i < keys->count; i++) {
        const struct sim_key *row = keys->rows[i];
        bool needs_nodes =
            row->required && row->type->form == SIM_FORM_SELECTION;
        if ((needs_nodes || strcmp(row->name, "at") == 0) &&
            draft__member(object, row->name) == NULL) {
            const char *word = needs_nodes ? "all" : "1s";
            struct draft_value *value = draft__add(
                draft, object, row->name, SIM_JSON_STRING, search->member);
            draft__set_string(draft, value, word);
            sim_text_add(example, ", \"%s\": \"%s\"", row->name, word);
        }
    }
}

static void keep_best(struct search *search, struct suggestion found)
{
    for (size_t i = 0; i < MAX_SUGGESTIONS; i++) {
        const struct suggestion other = search->best[i];
        if (found.n_moved > other.n_moved ||
            (found.n_moved == other.n_moved && found.depth < other.depth)) {
            search->best[i] = found;
            found = other;
        }
    }
}

static struct sim_phrase describe(const struct search *search,
                                  const struct path *path)
{
    if (path->count > 0) {
        return sim_phrase("in \"%s\"", path->rows[path->count - 1]->name);
    }
    if (search->root == sim_json_top(&search->reader->json)) {
        return sim_phrase("at the top level");
    }
    const struct sim_json_value *outer = search->member;
    while (parent_of(search, outer) != search->root) {
        outer = parent_of(search, outer);
    }
    return sim_phrase("beside \"%s\"", outer->name);
}

/* Tries the object at `path`, which has these keys. */
static void try_place(struct search *search, const struct path *path,
                      const struct sim_keys *keys)
{
    struct suggestion found = {.depth = path->count,
                               .where = describe(search, path)};
    struct sim_text example = sim_text_in(found.example, sizeof found.example);
    struct draft draft;
    draft__open(&draft, &search->reader->json);

    struct draft_value *home = draft__copy_of(&draft, search->root);
    for (size_t i = 0; i < path->count; i++) {
        home = enter(search, &draft, home, path->rows[i]);
        if (home == NULL) {
            draft__close(&draft);
            return;
        }
        sim_text_add(&example, "\"%s\": %s", path->rows[i]->name,
                     home->kind == SIM_JSON_LIST ? "[{" : "{");
        if (home->kind == SIM_JSON_LIST) {
            home =
                draft__add(&draft, home, NULL, SIM_JSON_OBJECT, search->member);
        }
    }

    found.n_moved = move_keys(search, &draft, home, keys, &example);
    if (home->source == search->member) {
        complete(search, &draft, home, keys, &example);
    }
    for (size_t i = path->count; i-- > 0;) {
        sim_text_put(&example,
                     path->rows[i]->type->form == SIM_FORM_LIST ? "}]" : "}");
    }
    if (is_accepted(search, &draft)) {
        keep_best(search, found);
    }
}

/* NOLINTNEXTLINE(misc-no-recursion): keys are nested. */
static void search_below(struct search *search, const struct sim_key *key,
                         struct path path)
{
    struct sim_keys keys;
    sim_keys_below(key, &keys);
    if (sim_keys_have(&keys, search->name) &&
        scenario__may_try(search->reader)) {
        try_place(search, &path, &keys);
    }

    path.count++;
    for (size_t i = 0; i < keys.count && path.count <= MAX_LEVELS; i++) {
        path.rows[path.count - 1] = keys.rows[i];
        search_below(search, keys.rows[i], path);
    }
}

/* Returns the top-level list that accepts the key's whole object, or NULL. */
static const char *find_other_list(const struct search *search)
{
    struct sim_keys keys;
    sim_keys_below(scenario__format(search->reader)->top, &keys);
    for (size_t i = 0; i < keys.count; i++) {
        const struct sim_key *row = keys.rows[i];
        if (row->type->form != SIM_FORM_LIST ||
            sim_key_below(row, search->member->name) == NULL) {
            continue;
        }

        struct draft draft;
        draft__open(&draft, &search->reader->json);
        struct draft_value *list = enter(search, &draft, draft.values[0], row);
        if (list != NULL) {
            draft__move(&draft, draft__copy_of(&draft, search->root), list);
        }
        if (is_accepted(search, &draft)) {
            return row->name;
        }
    }
    return NULL;
}

/* --- the hint ------------------------------------------------------------- */

static char *describe_best(const struct suggestion best[MAX_SUGGESTIONS])
{
    if (best[0].n_moved == 0) {
        return NULL;
    }
    if (best[1].n_moved < best[0].n_moved || best[1].depth > best[0].depth ||
        strcmp(best[0].where.text, best[1].where.text) == 0) {
        return sim_format("it belongs %s, as in %s", best[0].where.text,
                          best[0].example);
    }
    return sim_format("it belongs %s or %s, as in %s or %s", best[0].where.text,
                      best[1].where.text, best[0].example, best[1].example);
}

char *scenario__placement_hint(struct scenario_reader *reader,
                               const struct sim_json_value *member,
                               const struct sim_keys *known)
{
    if (!scenario__may_try(reader)) {
        return NULL;
    }
    const char *dot = strrchr(member->name, '.'); /* as --set names a key */
    const struct sim_json_value *object = &reader->json.values[member->parent];
    struct search search = {reader, member,
                            dot != NULL ? dot + 1 : member->name, known,
                            .root = object};
    while (search.root->name != NULL ||
           parent_of(&search, search.root)->parent != 0) {
        search.root = parent_of(&search, search.root);
    }

    if (search.root == object && object != sim_json_top(&reader->json)) {
        const char *list = find_other_list(&search);
        if (list != NULL) {
            return sim_format("an object with this key belongs in the list "
                              "\"%s\"; move the whole object there",
                              list);
        }
    }

    const struct sim_key *row = row_of(&search, search.root);
    if (row != NULL) {
        search_below(&search, row, (struct path){0});
    }
    reader->n_candidates++; /* A walk over all keys takes about as long. */
    return describe_best(search.best);
}
