#include "tools/command/workers/runner/settings.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/json.h"
#include "sim/scenario/parsed.h"
#include "sim/scenario/ranges.h"
#include "sim/scenario/spellings.h"
#include "sim/scenario/units.h"
#include "tools/command/cli/input.h"
#include "tools/command/cli/json_tree.h"
#include "tools/command/cli/terminal.h"

cJSON *settings_read(const char *setting, struct key_path *path,
                     struct sim_text *problem)
{
    size_t size = strcspn(setting, "=");
    if (size == 0 || setting[size] == '\0') {
        sim_text_put(problem,
                     "expected KEY=VALUE, such as raft.election_timeout=300ms");
        return NULL;
    }
    cJSON *value =
        key_path_read(path, setting, size, problem)
            ? values_read(key_path_end(path), setting + size + 1, problem)
            : NULL;
    if (value == NULL || !path->ends_with_synonym) {
        return value;
    }

    char *json = json_print(value);
    const char *error = sim_synonym_ambiguity(key_path_end(path), json);
    free(json);
    if (error != NULL) {
        sim_text_put(problem, error);
        cJSON_Delete(value);
        return NULL;
    }
    return value;
}

char *settings_write(const char *path, const cJSON *value)
{
    struct sim_text problem = {0};
    struct key_path read;
    if (!key_path_read(&read, path, strlen(path), &problem)) {
        free(problem.bytes);
        return NULL;
    }
    char *text = values_write(key_path_end(&read), value);
    char *setting = sim_format("%s=%s", path, text);
    free(text);
    return setting;
}

/* --- one setting ---------------------------------------------------------- */

struct edit {
    struct key_path path;
    cJSON *value;
    struct sim_text *problem;
};

/* Returns the list that says the same as `old`, which may be NULL. */
static cJSON *new_list(const struct sim_key *key, const cJSON *old)
{
    const struct sim_key_type *type = key->type;
    uint64_t us = 0;
    if (type->form == SIM_FORM_RANGE && old == NULL && key->default_high > 0) {
        return values_range(key->default_value, key->default_high);
    }
    if (type->spread > 0 && sim_read_duration(cJSON_GetStringValue(old),
                                              SIM_MAX_SCENARIO_US, &us)) {
        return values_range(us, us * type->spread);
    }
    cJSON *list = cJSON_CreateArray();
    if (type->form == SIM_FORM_SELECTION) {
        cJSON_AddItemToArray(list, cJSON_Duplicate(old, 1));
    }
    return list;
}

/* Returns what has to replace `old` so that `part` can lead into it, or NULL if
 * it can stay. `old` is the value of `key`, or NULL. */
static cJSON *new_container(const struct sim_key *key, const cJSON *old,
                            const struct key_part *part)
{
    if (part->kind != PART_MEMBER) {
        return cJSON_IsArray(old) ? NULL : new_list(key, old);
    }
    /* A distribution has one shape. */
    bool is_other_shape = key->type->form == SIM_FORM_DISTRIBUTION &&
                          json_member(old, part->name) == NULL &&
                          part->key.default_text != NULL;
    bool is_other_table = part->key.type->form == SIM_FORM_PERCENTILES &&
                          json_member(old, part->name) == NULL;
    if (cJSON_IsObject(old) && json_member(old, "one_of") == NULL &&
        !is_other_shape && !is_other_table) {
        return NULL;
    }
    cJSON *object = cJSON_CreateObject();
    if (key->type->form == SIM_FORM_OBJECT && key->type->item != NULL &&
        cJSON_IsNumber(old)) { /* A number is short for the first key. */
        cJSON_AddNumberToObject(object, key->type->keys[0].name,
                                old->valuedouble);
    }
    return object;
}

/* Puts `value` in the place of `old`, or at the end if that is NULL. */
static void put(cJSON *container, const struct key_part *part, cJSON *old,
                cJSON *value)
{
    if (part->kind == PART_MEMBER && old != NULL) {
        cJSON_ReplaceItemInObjectCaseSensitive(container, part->name, value);
    } else if (part->kind == PART_MEMBER) {
        cJSON_AddItemToObject(container, part->name, value);
    } else if (old != NULL) {
        cJSON_ReplaceItemViaPointer(container, old, value);
    } else {
        cJSON_AddItemToArray(container, value);
    }
}

static bool refuse_part(struct edit *edit, size_t i, int n_items)
{
    const struct key_part *part = &edit->path.parts[i];
    const char *list = edit->path.parts[i - 1].name;
    if (part->kind == PART_HAVING && n_items > 0) {
        sim_text_add(
            edit->problem,
            "no item of \"%s\" has the key \"%s\"; name the items by a "
            "position, or all by *, as in %s.*.%s",
            list, part->name, list, part->name);
    } else {
        sim_text_add(edit->problem, "\"%s\" has %s%s", list,
                     sim_count((uint64_t)n_items, "item").text,
                     part->kind == PART_POSITION ? ", counted from 0" : "");
    }
    return false;
}

/* Returns whether the path is that of this key in a scripted fault. */
static bool is_fault_key(const struct key_path *path, const char *name)
{
    return path->count == 3 && strcmp(path->parts[0].name, "faults") == 0 &&
           strcmp(path->parts[2].name, name) == 0;
}

/* NOLINTBEGIN(misc-no-recursion): a path has few parts. */
static bool edit_within(struct edit *edit, size_t i, cJSON *container);

/* Edits `old`, which part `i` names in the container, and which may be NULL.
 * Returns whether that succeeded. */
static bool edit_value(struct edit *edit, size_t i, cJSON *container,
                       cJSON *old)
{
    const struct key_part *part = &edit->path.parts[i];
    bool removes = cJSON_IsNull(edit->value);
    /* A fault has one end, so each of these keys replaces the other. */
    if (i == 2 && is_fault_key(&edit->path, "for")) {
        cJSON_DeleteItemFromObjectCaseSensitive(container, "until");
    } else if (i == 2 && is_fault_key(&edit->path, "until")) {
        cJSON_DeleteItemFromObjectCaseSensitive(container, "for");
    }

    if (removes && old == NULL) {
        return true;
    }
    if (i + 1 < edit->path.count) {
        cJSON *opened = new_container(&part->key, old, part + 1);
        if (opened != NULL && removes) {
            cJSON_Delete(opened);
            return true;
        }
        if (opened != NULL) {
            put(container, part, old, opened);
        }
        return edit_within(edit, i + 1, opened != NULL ? opened : old);
    }
    if (removes) {
        cJSON_Delete(cJSON_DetachItemViaPointer(container, old));
    } else {
        put(container, part, old, cJSON_Duplicate(edit->value, 1));
    }
    return true;
}

static bool edit_within(struct edit *edit, size_t i, cJSON *container)
{
    const struct key_part *part = &edit->path.parts[i];
    int n_items = cJSON_GetArraySize(container);
    if (part->kind == PART_MEMBER) {
        return edit_value(edit, i, container,
                          json_member(container, part->name));
    }
    /* The position after the last adds an item. */
    if (part->kind == PART_POSITION) {
        size_t room = (size_t)n_items + (cJSON_IsNull(edit->value) ? 0 : 1);
        return part->position < room
                   ? edit_value(
                         edit, i, container,
                         cJSON_GetArrayItem(container, (int)part->position))
                   : refuse_part(edit, i, n_items);
    }
    bool any = false;
    for (cJSON *item = container->child, *next; item != NULL; item = next) {
        next = item->next;
        if (part->kind == PART_EVERY || json_member(item, part->name) != NULL) {
            any = true;
            if (!edit_value(edit, i, container, item)) {
                return false;
            }
        }
    }
    return any || refuse_part(edit, i, n_items);
}
/* NOLINTEND(misc-no-recursion) */

cJSON *settings_value(const char *setting, const char *path)
{
    struct sim_text problem = {0};
    struct edit edit = {.problem = &problem};
    struct key_path wanted = {.count = 0};
    cJSON *tree = cJSON_CreateObject();
    cJSON *value = NULL;
    edit.value = settings_read(setting, &edit.path, &problem);
    if (edit.value != NULL && edit_within(&edit, 0, tree) &&
        key_path_read(&wanted, path, strlen(path), &problem)) {
        value = tree;
    }
    for (size_t i = 0; i < wanted.count; i++) {
        value = json_member(value, wanted.parts[i].name);
    }
    value = cJSON_Duplicate(value, 1);
    cJSON_Delete(tree);
    cJSON_Delete(edit.value);
    free(problem.bytes);
    return value;
}

/* --- all of them ---------------------------------------------------------- */

bool settings_have(const struct strvec *settings, const char *key,
                   const char *member)
{
    bool has = false;
    for (size_t i = 0; i < settings->count && !has; i++) {
        struct sim_text problem = {0};
        struct key_path path;
        cJSON *value = settings_read(settings->items[i], &path, &problem);
        has = value != NULL && strcmp(path.parts[0].name, key) == 0;
        if (has && member != NULL) {
            has = path.count > 1 ? strcmp(path.parts[1].name, member) == 0
                                 : cJSON_HasObjectItem(value, member);
        }
        cJSON_Delete(value);
        free(problem.bytes);
    }
    return has;
}

/* An attempt replaces the setting at `index` by `setting`, or by nothing. */
struct attempt {
    const cJSON *scenario;
    const struct strvec *settings;
    size_t index;
    const char *setting;
};

/* Returns the text, to be freed, or NULL and its first problem if invalid. */
static char *make(const struct attempt *attempt, struct sim_text *problem)
{
    struct sim_scenario_problems problems = {0};
    cJSON *tree = cJSON_Duplicate(attempt->scenario, 1);
    bool good = true;
    for (size_t i = 0; good && i < attempt->settings->count; i++) {
        const char *setting = i == attempt->index ? attempt->setting
                                                  : attempt->settings->items[i];
        struct edit edit = {.problem = problem};
        if (setting != NULL) {
            edit.value = settings_read(setting, &edit.path, problem);
            good = edit.value != NULL && edit_within(&edit, 0, tree);
            cJSON_Delete(edit.value);
        }
    }
    char *text = good ? json_print(tree) : NULL;
    cJSON_Delete(tree);
    if (text != NULL) {
        sim_scenario_free(
            sim_scenario_parse(text, strlen(text), NULL, &problems));
    }
    if (problems.count > 0) {
        const struct sim_scenario_problem *first = &problems.items[0];
        sim_text_add(problem, "%s%s%s", first->pointer,
                     first->pointer[0] != '\0' ? ": " : "", first->message);
        free(text);
        text = NULL;
    }
    sim_scenario_problems_free(&problems);
    return text;
}

/* Returns whether the attempt has this very problem. */
static bool has_problem(const struct attempt *attempt, const char *problem)
{
    struct sim_text own = {0};
    free(make(attempt, &own));
    bool has = own.bytes != NULL && strcmp(own.bytes, problem) == 0;
    free(own.bytes);
    return has;
}

/* Returns whether no problem is left at the setting in the attempt's index:
 * there is none, or the one that the others have without it. */
static bool is_fixed_by(struct attempt attempt)
{
    struct sim_text own = {0};
    free(make(&attempt, &own));
    attempt.setting = NULL;
    bool is_mended = own.bytes == NULL || has_problem(&attempt, own.bytes);
    free(own.bytes);
    return is_mended;
}

static void suggest(struct attempt attempt, struct sim_text *line)
{
    const char *setting = attempt.settings->items[attempt.index];
    int size = (int)strcspn(setting, "=") + 1;
    struct strvec guesses = values_guess(setting + size);
    bool found = false;
    for (size_t i = 0; !found && i < guesses.count; i++) {
        char *other = sim_format("%.*s%s", size, setting, guesses.items[i]);
        attempt.setting = other;
        found = is_fixed_by(attempt);
        if (found) {
            sim_text_add(line, "; did you mean '%s'?", guesses.items[i]);
        }
        free(other);
    }
    strvec_free(&guesses);
}

/* Prints the problem, and blames the last setting without which it is gone. */
static void refuse(struct attempt attempt, const char *file,
                   const char *problem)
{
    struct sim_text line = {0};
    attempt.index = attempt.settings->count - 1;
    while (attempt.index > 0 && has_problem(&attempt, problem)) {
        attempt.index--;
    }
    sim_text_add(&line, "%s with %s: %s", input_name(file),
                 attempt.settings->items[attempt.index], problem);
    suggest(attempt, &line);
    terminal_make_plain(line.bytes, TERMINAL_ONE_LINE);
    complain("%s", line.bytes);
    free(line.bytes);
}

cJSON *settings_tree(const char *bytes, size_t size)
{
    char *spelled = sim_scenario_spell_ranges(bytes, &size);
    cJSON *tree = spelled != NULL ? cJSON_ParseWithLength(spelled, size) : NULL;
    free(spelled);
    if (!cJSON_IsObject(tree)) {
        cJSON_Delete(tree);
        return NULL;
    }
    return tree;
}

/* Works like settings_tree() for a text that may have other spellings. */
static cJSON *normalized_tree(const char *bytes, size_t size)
{
    char *text = sim_scenario_normalize_for_edits(bytes, &size);
    cJSON *tree = settings_tree(text != NULL ? text : bytes, size);
    free(text);
    return tree;
}

static bool is_valid(const char *bytes, size_t size)
{
    struct sim_scenario *scenario = sim_scenario_parse(bytes, size, NULL, NULL);
    bool good = scenario != NULL;
    sim_scenario_free(scenario);
    return good;
}

char *settings_apply(const struct strvec *settings, const char *file,
                     char *bytes, size_t *size)
{
    cJSON *scenario =
        settings->count > 0 ? normalized_tree(bytes, *size) : NULL;
    if (scenario == NULL) {
        return bytes;
    }
    const struct attempt attempt = {scenario, settings, SIZE_MAX, NULL};
    struct sim_text problem = {0};
    char *text = make(&attempt, &problem);
    if (text != NULL) {
        free(bytes);
        bytes = text;
        *size = strlen(text);
    } else if (is_valid(bytes, *size)) {
        assert(problem.bytes != NULL);
        refuse(attempt, file, problem.bytes);
        free(bytes);
        bytes = NULL;
    }
    free(problem.bytes);
    cJSON_Delete(scenario);
    return bytes;
}

char *settings_try(const struct strvec *settings, const char *bytes,
                   size_t size)
{
    cJSON *scenario = normalized_tree(bytes, size);
    const struct attempt attempt = {scenario, settings, SIZE_MAX, NULL};
    struct sim_text problem = {0};
    char *text = scenario != NULL ? make(&attempt, &problem) : NULL;
    free(problem.bytes);
    cJSON_Delete(scenario);
    return text;
}

/* --- after an adaptation -------------------------------------------------- */

/* Returns whether a part of a path names this member or item. */
static bool is_named(const struct key_part *part, const cJSON *item,
                     size_t position)
{
    switch (part->kind) {
    case PART_MEMBER:
        return item->string != NULL && strcmp(item->string, part->name) == 0;
    case PART_POSITION:
        return position == part->position;
    case PART_HAVING:
        return json_member(item, part->name) != NULL;
    case PART_EVERY:
        break;
    }
    return true;
}

/* Copies into `to` what the path names in `from`, from its part `i` on. Beyond
 * its end, that is every value, but what was added beside these stays. */
/* NOLINTNEXTLINE(misc-no-recursion): JSON is nested. */
static void restore(const struct edit *edit, size_t i, const cJSON *from,
                    cJSON *to)
{
    const struct key_part *part =
        i < edit->path.count ? &edit->path.parts[i] : NULL;
    size_t position = 0;
    if (cJSON_IsNull(edit->value) && i + 1 == edit->path.count) {
        if (part->kind == PART_MEMBER &&
            json_member(from, part->name) == NULL) {
            cJSON_DeleteItemFromObjectCaseSensitive(to, part->name);
        }
        return;
    }
    for (const cJSON *item = from->child; item != NULL;
         item = item->next, position++) {
        if (part != NULL && !is_named(part, item, position)) {
            continue;
        }
        cJSON *there = item->string != NULL
                           ? json_member(to, item->string)
                           : cJSON_GetArrayItem(to, (int)position);
        if ((cJSON_IsObject(item) && cJSON_IsObject(there)) ||
            (cJSON_IsArray(item) && cJSON_IsArray(there))) {
            restore(edit, i + 1, item, there);
        } else if (cJSON_IsNull(edit->value)) {
            continue; /* What it removes is gone with the rest. */
        } else if (there == NULL) {
            /* The copy has the member's name. */
            cJSON_AddItemToArray(to, cJSON_Duplicate(item, 1));
        } else {
            cJSON_ReplaceItemViaPointer(to, there, cJSON_Duplicate(item, 1));
        }
    }
}

/* Restores a fault's "until", which has become the sum of "at" and "for". */
static void restore_end(struct edit *edit, const cJSON *set, cJSON *adapted)
{
    memcpy(edit->path.parts[2].name, "at", sizeof "at");
    restore(edit, 0, set, adapted);
    memcpy(edit->path.parts[2].name, "for", sizeof "for");
    restore(edit, 0, set, adapted);
}

void settings_restore(const struct strvec *settings, const cJSON *set,
                      cJSON *adapted)
{
    for (size_t i = 0; i < settings->count; i++) {
        struct sim_text problem = {0};
        struct edit edit = {.problem = &problem};
        edit.value = settings_read(settings->items[i], &edit.path, &problem);
        assert(edit.value != NULL);
        restore(&edit, 0, set, adapted);
        if (is_fault_key(&edit.path, "until")) {
            restore_end(&edit, set, adapted);
        }
        cJSON_Delete(edit.value);
    }
}
