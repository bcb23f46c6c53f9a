#include "tools/command/workers/runner/key_path.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/json.h"
#include "sim/scenario/spellings.h"

/* A key that was written without its path is looked for down to this depth, as
 * in "workload.operations.read". */
#define SEARCH_DEPTH 3u

const struct sim_key *key_path_end(const struct key_path *path)
{
    return path->count > 0 ? &path->parts[path->count - 1].key : &sim_key_top;
}

static bool is_fault(const struct sim_key *key)
{
    return sim_key_below(key, "crash") != NULL;
}

/* Works like sim_key_below(), but scripted faults have an "until" too. */
static const struct sim_key *row_below(const struct sim_key *key,
                                       const char *name)
{
    return strcmp(name, "until") == 0 && is_fault(key)
               ? sim_key_find("nemeses.until")
               : sim_key_below(key, name);
}

static const char *nearest_below(const struct sim_key *key, const char *name)
{
    struct sim_keys keys;
    sim_keys_below(key, &keys);
    return sim_json_nearest(name, keys.names, keys.count);
}

static bool has_items(const struct sim_key *key)
{
    return key->type->item != NULL && key->type->form != SIM_FORM_OBJECT;
}

static bool is_index(const char *name)
{
    return strcmp(name, "*") == 0 ||
           (name[0] != '\0' && name[strspn(name, "0123456789")] == '\0');
}

/* --- what was meant ------------------------------------------------------- */

/* Adds the path below `key` of the first key, exactly `depth` levels down, that
 * has this name. A similar name is enough unless `is_exact` is set. */
/* NOLINTNEXTLINE(misc-no-recursion): keys are nested. */
static bool search(const struct sim_key *key, const char *name, bool is_exact,
                   unsigned depth, struct sim_text *path)
{
    if (depth == 1) {
        const char *nearest = nearest_below(key, name);
        bool found =
            nearest != NULL && (!is_exact || strcmp(nearest, name) == 0);
        sim_text_put(path, found ? nearest : "");
        return found;
    }
    struct sim_keys keys;
    size_t size = path->size;
    sim_keys_below(key, &keys);
    for (size_t i = 0; i < keys.count; i++) {
        sim_text_add(path, "%s.", keys.names[i]);
        if (search(keys.rows[i], name, is_exact, depth - 1, path)) {
            return true;
        }
        path->size = size;
        path->bytes[size] = '\0';
    }
    return false;
}

/* Returns the one key below `key` whose name has this one in it, or NULL. */
static const char *containing(const struct sim_keys *keys, const char *name)
{
    const char *found = NULL;
    for (size_t i = 0; i < keys->count; i++) {
        if (strstr(keys->names[i], name) != NULL) {
            if (found != NULL) {
                return NULL;
            }
            found = keys->names[i];
        }
    }
    return found;
}

static void add_names(struct sim_text *text, const struct strvec *names,
                      size_t from, size_t to, const char *before)
{
    for (size_t i = from; i < to; i++) {
        sim_text_add(text, "%s%s", i > from ? "." : before, names->items[i]);
    }
}

static bool exists(const char *text);

/* Finds the path that was probably meant if names[i] is not below `key`.
 * Returns false if there is none. */
static bool find_meant(const struct sim_key *key, const struct strvec *names,
                       size_t i, struct sim_text *meant)
{
    const char *name = names->items[i];
    struct sim_keys keys;
    sim_keys_below(key, &keys);
    const char *nearest = sim_json_nearest(name, keys.names, keys.count);
    nearest = nearest != NULL || i == 0 ? nearest : containing(&keys, name);
    bool found = nearest != NULL;
    if (found) {
        add_names(meant, names, 0, i, "");
        sim_text_add(meant, "%s%s", i > 0 ? "." : "", nearest);
    }

    /* A key of a list's item says something about that item, and stays in it.
     */
    bool is_in_item = is_fault(key);
    for (size_t k = 0; k < i; k++) {
        is_in_item = is_in_item || is_index(names->items[k]);
    }
    for (unsigned turn = 0; !found && !is_in_item && turn < 2 * SEARCH_DEPTH;
         turn++) {
        found = search(&sim_key_top, name, turn < SEARCH_DEPTH,
                       turn % SEARCH_DEPTH + 1, meant);
    }
    add_names(meant, names, i + 1, names->count, ".");
    return found && exists(meant->bytes);
}

static bool is_among(const char *name, const char *const *names)
{
    while (*names != NULL && strcmp(name, *names) != 0) {
        names++;
    }
    return *names != NULL;
}

/* Returns what a path has for a name that only a file may have, or "". */
static struct sim_phrase standard_name(const struct sim_key *key,
                                       const struct sim_keys *keys,
                                       const char *name)
{
    const struct sim_key *row = sim_key_meant(keys, name);
    if (row != NULL && sim_key_takes_time(row)) {
        return sim_phrase("'%s', with a unit in the value", row->name);
    }
    if (!is_fault(key)) {
        return (struct sim_phrase){""};
    }

    if (is_among(name, sim_action_value_keys) ||
        is_among(name, sim_action_name_keys)) {
        return sim_phrase("the name of the fault's action, such as 'crash', "
                          "with the nodes as its value");
    }
    if (strcmp(name, "from") == 0 || strcmp(name, "to") == 0) {
        return sim_phrase(
            "'%s' for a time, or 'link.%s' for the nodes of a link",
            name[0] == 'f' ? "at" : "until", name);
    }
    if (strcmp(name, "restart_after") == 0) {
        return sim_phrase("'for'");
    }
    if (strcmp(name, "network") == 0) {
        return sim_phrase("'link'");
    }

    struct sim_keys of_link;
    sim_keys_below(sim_key_below(key, "link"), &of_link);
    row = sim_key_meant(&of_link, name);
    return row != NULL
               ? sim_phrase("'link.%s', if the fault changes links", row->name)
               : (struct sim_phrase){""};
}

static bool refuse(const struct sim_key *key, const struct strvec *names,
                   size_t i, struct sim_text *problem)
{
    struct sim_text meant = {0};
    struct sim_keys keys;
    sim_keys_below(key, &keys);
    const struct sim_phrase standard =
        standard_name(key, &keys, names->items[i]);
    sim_text_put(problem, i > 0 ? "" : "a scenario");
    add_names(problem, names, 0, i, "");
    sim_text_add(problem, " has no key '%s'; ", names->items[i]);
    if (keys.count == 0) {
        sim_text_put(problem, has_items(key) ? "write a position, from 0"
                                             : "set it as a whole");
    } else if (standard.text[0] != '\0') {
        sim_text_add(problem, "a path spells it as %s", standard.text);
    } else if (names->items[i][0] != '\0' &&
               find_meant(key, names, i, &meant)) {
        sim_text_add(problem, "did you mean '%s'?", meant.bytes);
    } else {
        for (size_t k = 0; k < keys.count; k++) {
            sim_text_add(problem, "%s%s", k > 0 ? ", " : "it has ",
                         keys.names[k]);
        }
    }
    free(meant.bytes);
    return false;
}

/* --- reading -------------------------------------------------------------- */

static struct strvec split(const char *text, size_t size)
{
    struct strvec names = {0};
    bool is_pointer = size > 0 && text[0] == '/';
    char *copy = sim_format("%.*s", (int)size, text);
    for (char *at = copy + is_pointer;; at++) {
        size_t length = strcspn(at, is_pointer ? "/" : ".[");
        bool is_closed = length > 0 && at[length - 1] == ']';
        strvec_add(&names, "%.*s", (int)length - is_closed, at);
        at += length;
        if (*at == '\0') {
            free(copy);
            return names;
        }
    }
}

static struct key_part *add_part(struct key_path *path, const char *name,
                                 struct sim_key key)
{
    struct key_part *part = &path->parts[path->count++];
    *part = (struct key_part){.kind = PART_MEMBER, .key = key};
    snprintf(part->name, sizeof part->name, "%s", name);
    return part;
}

static const struct sim_synonym *synonym_below(const struct sim_key *key,
                                               const char *name)
{
    struct sim_keys keys;
    sim_keys_below(key, &keys);
    return sim_synonym_find(name, &keys);
}

/* Returns the standard spelling of the path's next name. If that key is in a
 * section, as "clients" is in "workload", adds the section to the path. */
static const char *resolve_synonym(struct key_path *path, const char *name)
{
    const struct sim_synonym *synonym = synonym_below(key_path_end(path), name);
    if (synonym == NULL) {
        return name;
    }
    if (synonym->section != NULL) {
        add_part(path, synonym->section, *sim_key_find(synonym->section));
    }
    return synonym->meant;
}

/* Returns whether `next` is meant within `row`, which an item of `list` has,
 * and not beside it. */
static bool goes_within(const struct sim_key *list, const struct sim_key *row,
                        const char *next)
{
    return next == NULL || is_index(next) || sim_key_below(row, next) != NULL ||
           synonym_below(row, next) != NULL ||
           (row_below(list, next) == NULL &&
            synonym_below(list, next) == NULL &&
            nearest_below(row, next) != NULL);
}

/* Adds a percentile such as 99.9, which has a dot of its own. */
static void add_percentile(struct key_path *path, const struct strvec *names,
                           size_t i)
{
    struct sim_text name = {0};
    add_names(&name, names, i, names->count, "");
    add_part(path, name.bytes, *sim_key_find("duration"));
    free(name.bytes);
}

/* Returns how many of the names, from the first, are part of a path. */
static size_t read_names(struct key_path *path, const struct strvec *names)
{
    path->count = 0;
    for (size_t i = 0; i < names->count; i++) {
        const char *name = resolve_synonym(path, names->items[i]);
        const struct sim_key key = *key_path_end(path);
        const struct sim_key *row = row_below(&key, name);
        path->ends_with_synonym = name != names->items[i];
        if (path->count + 2 > KEY_PATH_MAX_PARTS) {
            return i;
        }
        if (key.type->form == SIM_FORM_PERCENTILES) {
            add_percentile(path, names, i);
            break;
        }
        if (has_items(&key) && is_index(name)) {
            struct key_part *part = add_part(path, name, sim_key_item(&key));
            part->kind = name[0] == '*' ? PART_EVERY : PART_POSITION;
            part->position = strtoul(name, NULL, 10);
            continue;
        }
        if (row == NULL) {
            return i;
        }
        if (has_items(&key)) {
            add_part(path, name, sim_key_item(&key))->kind = PART_HAVING;
        }
        if (!has_items(&key) || goes_within(&key, row, names->items[i + 1])) {
            add_part(path, name, *row);
        }
    }
    return names->count;
}

static bool exists(const char *text)
{
    struct key_path path;
    struct strvec names = split(text, strlen(text));
    bool is_whole = read_names(&path, &names) == names.count;
    strvec_free(&names);
    return is_whole;
}

bool key_path_read(struct key_path *path, const char *text, size_t size,
                   struct sim_text *problem)
{
    struct strvec names = split(text, size);
    size_t n_read = read_names(path, &names);
    bool good = n_read == names.count ||
                refuse(key_path_end(path), &names, n_read, problem);
    strvec_free(&names);
    return good;
}
