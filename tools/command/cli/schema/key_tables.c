#include "tools/command/cli/schema/key_tables.h"

#include <assert.h>
#include <cjson/cJSON.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "sim/base/numbers.h"
#include "sim/scenario/action_table.h"
#include "tools/command/cli/grid.h"
#include "tools/command/cli/schema/key_text.h"
#include "tools/command/cli/terminal.h"

#define WIDTH 80u /* Columns of a line. */

enum column { TERM, VALUE, MEANING, DEFAULT, N_COLUMNS };

/* An entry is a line of a table, in Markdown. */
struct entry {
    const char *parent; /* Name of the enclosing key, or NULL. */
    bool is_nested;     /* Whether it belongs to an entry above. */
    bool is_required;
    const char *summary; /* Its meaning in one line, or NULL. */
    struct sim_text cells[N_COLUMNS];
};

struct table {
    struct entry *entries;
    size_t count, capacity;
};

/* Returns a new entry, which is valid until the next one is added. */
static struct entry *add_entry(struct table *table)
{
    table->entries = sim_grow(table->entries, &table->capacity,
                              table->count + 1, sizeof *table->entries);
    struct entry *entry = &table->entries[table->count++];
    *entry = (struct entry){0};
    for (size_t i = 0; i < N_COLUMNS; i++) {
        sim_text_put(&entry->cells[i], "");
    }
    return entry;
}

/* Returns the type of its value, or of the items of its list. */
static const struct sim_key_type *object_of(const struct sim_key *key)
{
    return key->type->form == SIM_FORM_LIST ? key->type->item : key->type;
}

/* --- cells ---------------------------------------------------------------- */

static void put_names(struct sim_text *text, const struct sim_keys *keys)
{
    for (size_t i = 0; i < keys->count; i++) {
        sim_text_add(text, "%s`%s`", sim_or_separator(i, keys->count),
                     keys->names[i]);
    }
}

/* Appends the value as code, with a space after each comma and colon, and
 * deletes it. */
static void put_json(struct sim_text *text, cJSON *value)
{
    char *json = cJSON_PrintUnformatted(value);
    sim_text_put(text, "`");
    for (const char *at = json; *at != '\0'; at++) {
        sim_text_add(text, *at == ',' || *at == ':' ? "%c " : "%c", *at);
    }
    sim_text_put(text, "`");
    cJSON_free(json);
    cJSON_Delete(value);
}

static void put_range(struct sim_text *text, const struct sim_key *key)
{
    enum sim_form form = key->type->form;
    if (key->max > 0 && form == SIM_FORM_DURATION) {
        sim_text_add(text, "%s, up to %s", key->min > 0 ? " above 0" : "",
                     sim_duration(key->max).text);
    } else if (key->max > 0) {
        sim_text_add(text, ", %" PRIu64 " to ", key->min);
        if (form == SIM_FORM_SIZE) {
            put_json(text, key_size(key->max));
        } else {
            sim_text_add(text, "%" PRIu64 "%s", key->max,
                         form == SIM_FORM_TEXT ? " bytes" : "");
        }
    } else if (key->min > 0 && form != SIM_FORM_TEXT && form != SIM_FORM_LIST) {
        sim_text_put(text, " above 0");
    }
}

static void put_value(struct sim_text *text, const struct sim_key *key)
{
    const struct sim_key_type *type = key->type;
    const char *name =
        type->name != NULL ? type->name : key_form_name(type->form);
    struct sim_keyword words[SIM_MAX_KEYS];
    size_t count = type->name != NULL ? 0 : sim_key_keywords(type, words);
    size_t first = name != NULL ? 1 : 0;
    if (type->spread > 0) {
        sim_text_put(text, key_form_name(type->item->form));
        put_range(text, key);
        sim_text_add(text, ", or %s", name);
    } else if (name != NULL) {
        sim_text_put(text, name);
        put_range(text, key);
    }
    for (size_t i = 0; i < count; i++) {
        sim_text_add(text, "%s`\"%s\"`",
                     sim_or_separator(first + i, first + count), words[i].name);
    }
}

static void put_meaning(struct sim_text *text, const struct sim_key *key)
{
    const struct sim_key_type *type = object_of(key);
    struct sim_keys changes;
    sim_text_put(text, key->text);
    sim_keys_changes(type->keys, &changes);
    if (changes.count > 0 && !type->inherits) {
        sim_text_put(text, type == key->type ? " It needs " : " Each needs ");
        put_names(text, &changes);
        sim_text_put(text, ".");
    }
    if (key->drawn) {
        sim_text_put(text, " Takes `one_of`.");
    }
}

/* --- entries -------------------------------------------------------------- */

static struct entry *add_key(struct table *table, const struct sim_key *key,
                             const struct sim_key_type *owner)
{
    struct entry *entry = add_entry(table);
    cJSON *usual = key_default(key, owner);
    if (key->example != NULL) {
        sim_text_add(&entry->cells[TERM], "\"%s\": %s", key->name,
                     key->example);
    } else {
        sim_text_put(&entry->cells[TERM], key->name);
    }
    entry->is_required = key->required;
    entry->summary = key->summary;
    put_value(&entry->cells[VALUE], key);
    put_meaning(&entry->cells[MEANING], key);
    if (usual != NULL) {
        put_json(&entry->cells[DEFAULT], usual);
    } else if (key->required || key->default_text != NULL) {
        sim_text_put(&entry->cells[DEFAULT],
                     key->required ? "required" : key->default_text);
    }
    return entry;
}

/* Returns false for comments, which are explained once for all objects, and for
 * actions, which have tables of their own. */
static bool is_listed(const struct sim_key *key)
{
    struct sim_keys of_actions;
    sim_keys_below(&sim_key_actions, &of_actions);
    return key != &sim_key_comment && !sim_keys_have_row(&of_actions, key);
}

/* Adds the keys in the value of `parent`, except those that `shown` has. */
static void add_nested(struct table *table, const struct sim_key *parent,
                       const struct sim_keys *shown)
{
    struct sim_keys keys;
    if (object_of(parent)->form != SIM_FORM_OBJECT) {
        return;
    }
    sim_keys_below(parent, &keys);
    for (size_t i = 0; i < keys.count; i++) {
        if (is_listed(keys.rows[i]) &&
            !sim_keys_have_row(shown, keys.rows[i])) {
            struct entry *entry =
                add_key(table, keys.rows[i], object_of(parent));
            entry->parent = parent->name;
            entry->is_nested = true;
        }
    }
}

static void add_keys(struct table *table, const struct sim_key *parent,
                     bool nested)
{
    struct sim_keys keys;
    sim_keys_below(parent, &keys);
    for (size_t i = 0; i < keys.count; i++) {
        if (is_listed(keys.rows[i])) {
            add_key(table, keys.rows[i], object_of(parent));
            if (nested) {
                add_nested(table, keys.rows[i], &keys);
            }
        }
    }
}

static void add_words(struct table *table, const struct sim_key_type *type)
{
    struct sim_keyword words[SIM_MAX_KEYS];
    size_t count =
        sim_key_keywords(type->item != NULL ? type->item : type, words);
    for (size_t i = 0; i < count; i++) {
        if (type->is_single && sim_selector_is_plural(words[i].name)) {
            continue;
        }
        struct entry *entry = add_entry(table);
        sim_text_add(&entry->cells[TERM], "\"%s\"", words[i].name);
        sim_text_put(&entry->cells[MEANING],
                     words[i].text != NULL ? words[i].text : "");
    }
}

/* Adds the keys beside `variant`, each after the last variant that has it. */
static void add_siblings(struct table *table, const struct sim_key_type *type,
                         const struct sim_key *variant)
{
    struct sim_keys keys;
    struct sim_keys taking;
    sim_keys_list(variant->with, &keys);
    for (size_t i = 0; i < keys.count; i++) {
        sim_keys_taking(type, keys.rows[i], &taking);
        if (taking.rows[taking.count - 1] == variant) {
            struct entry *entry = add_key(table, keys.rows[i], type);
            entry->is_nested = true;
            sim_text_put(&entry->cells[MEANING], " Beside ");
            put_names(&entry->cells[MEANING], &taking);
            sim_text_put(&entry->cells[MEANING], ".");
        }
    }
}

static enum key_listing listing_of(size_t kind)
{
    const struct sim_action action = {.kind = (enum sim_action_kind)kind};
    enum sim_effect effect = sim_action_effect(&action);
    if (sim_action_is_on_links(&action) || effect == SIM_EFFECT_HEAL) {
        return KEYS_NETWORK_ACTIONS;
    }
    if (sim_action_is_request(&action)) {
        return KEYS_MEMBER_ACTIONS;
    }
    return effect == SIM_EFFECT_CLIENT ? KEYS_CLIENT_ACTIONS
                                       : KEYS_MACHINE_ACTIONS;
}

static void put_lasting(struct sim_text *text,
                        const struct sim_action_type *action)
{
    if (action->lasts_with != NULL) {
        sim_text_add(text, " With a `%s`, it lasts.", action->lasts_with);
    } else if (action->lasts) {
        sim_text_put(text, " It lasts.");
    }
}

static void add_variants(struct table *table, const struct sim_key_type *type,
                         enum key_listing listing)
{
    const struct sim_key *variant;
    for (size_t i = 0; (variant = type->variant(i)) != NULL; i++) {
        if (listing != KEYS_EVENTS && listing != listing_of(i)) {
            continue;
        }
        struct entry *entry = add_key(table, variant, type);
        if (listing != KEYS_EVENTS) {
            put_lasting(&entry->cells[MEANING], &sim_action_types[i]);
        }
        add_nested(table, variant, &(struct sim_keys){0});
        add_siblings(table, type, variant);
    }
}

/* --- printing ------------------------------------------------------------- */

/* Prints a table, or a plain list for words without a meaning. */
static void print_markdown(const struct table *table, bool of_words, FILE *out)
{
    static const char *const heads[] = {"key", "value", "meaning", "default"};
    static const char *const word_heads[] = {"word", "meaning"};
    assert(table->count > 0);
    if (table->entries[0].cells[MEANING].size == 0) {
        for (size_t i = 0; i < table->count; i++) {
            fprintf(out, "- `%s`\n", table->entries[i].cells[TERM].bytes);
        }
        return;
    }
    struct grid *grid =
        of_words ? grid_new(word_heads, 2) : grid_new(heads, N_COLUMNS);
    for (size_t i = 0; i < table->count; i++) {
        const struct entry *entry = &table->entries[i];
        grid_add(grid, "`%s%s%s`", entry->parent != NULL ? entry->parent : "",
                 entry->parent != NULL ? "." : "", entry->cells[TERM].bytes);
        for (size_t column = VALUE; column < N_COLUMNS; column++) {
            if (!of_words || column == MEANING) {
                grid_add(grid, "%s", entry->cells[column].bytes);
            }
        }
    }
    grid_print_markdown(grid, out);
    grid_free(grid);
}

/* Returns a line such as "The meaning. [the value; default: 7]". */
static char *line_of(const struct entry *entry)
{
    struct sim_text text = {0};
    key_put_plain(&text, entry->cells[MEANING].bytes);
    if (entry->cells[VALUE].size > 0) {
        sim_text_put(&text, " [");
        key_put_plain(&text, entry->cells[VALUE].bytes);
        if (entry->cells[DEFAULT].size > 0) {
            sim_text_put(&text, entry->is_required ? "; " : "; default: ");
            key_put_plain(&text, entry->cells[DEFAULT].bytes);
        }
        sim_text_put(&text, "]");
    }
    return text.bytes;
}

static void print_lines(const struct table *table, const char *introduction,
                        const struct help_format *format, FILE *out)
{
    struct help_line *page = sim_calloc(table->count + 2, sizeof *page);
    struct help_line *lines = introduction != NULL ? page + 1 : page;
    page->text = introduction;
    for (size_t i = 0; i < table->count; i++) {
        const struct entry *entry = &table->entries[i];
        char *term = sim_format("%s%s", entry->is_nested ? "  " : "",
                                entry->cells[TERM].bytes);
        lines[i] = (struct help_line){term, line_of(entry)};
    }
    format->lines(page, out);
    for (size_t i = 0; i < table->count; i++) {
        free((void *)lines[i].term);
        free((void *)lines[i].text);
    }
    free(page);
}

static void free_table(struct table *table)
{
    for (size_t i = 0; i < table->count; i++) {
        for (size_t column = 0; column < N_COLUMNS; column++) {
            free(table->entries[i].cells[column].bytes);
        }
    }
    free(table->entries);
}

void key_table_print(const char *path, enum key_listing listing,
                     const char *introduction, const struct help_format *format,
                     FILE *out)
{
    const struct sim_key *key = sim_key_find(path);
    struct table table = {0};
    if (listing == KEYS_OUTLINE || listing == KEYS_ALL) {
        add_keys(&table, key, listing == KEYS_ALL);
    } else if (listing == KEYS_WORDS) {
        add_words(&table, key->type);
    } else {
        add_variants(&table,
                     listing == KEYS_EVENTS ? key->type : sim_key_actions.type,
                     listing);
    }
    if (format == NULL) {
        print_markdown(&table, listing == KEYS_WORDS, out);
    } else {
        print_lines(&table, introduction, format, out);
    }
    free_table(&table);
}

/* Prints the terms after a label, and breaks lines only between them. */
static void print_terms(const char *label, const struct table *table, FILE *out)
{
    int column = fprintf(out, "  %s", label);
    for (size_t i = 0; i < table->count; i++) {
        const struct sim_text *term = &table->entries[i].cells[TERM];
        if ((size_t)column + term->size + strlen(" ,") > WIDTH) {
            column = fprintf(out, "\n   ") - 1;
        }
        column += fprintf(out, " %s%s", term->bytes,
                          i + 1 < table->count ? "," : "\n");
    }
}

static bool has_summaries(const struct table *table)
{
    for (size_t i = 0; i < table->count; i++) {
        if (table->entries[i].summary == NULL) {
            return false;
        }
    }
    return table->count > 0;
}

static void print_summaries(const char *label, const struct table *table,
                            FILE *out)
{
    size_t width = 0;
    for (size_t i = 0; i < table->count; i++) {
        width = sim_max(width, table->entries[i].cells[TERM].size);
    }
    fprintf(out, "  %s\n", label);
    for (size_t i = 0; i < table->count; i++) {
        const struct entry *entry = &table->entries[i];
        fprintf(out, "    %-*s  %s\n", (int)width, entry->cells[TERM].bytes,
                entry->summary);
    }
}

/* Prints the entries under a label, in full or briefly, and frees them. */
static void print_group(const char *label, struct table *table, bool is_brief,
                        FILE *out)
{
    if (is_brief && has_summaries(table)) {
        print_summaries(label, table, out);
    } else if (table->count > 0 && is_brief) {
        print_terms(label, table, out);
    } else if (table->count > 0) {
        fprintf(out, "  %s\n", label);
        print_lines(table, NULL, &help_as_text, out);
    }
    free_table(table);
}

static void print_meaning(const char *path, FILE *out)
{
    const struct sim_key *key = sim_key_find(path);
    const char *dot = strrchr(path, '.');
    const struct sim_key *parent = sim_key_find(
        sim_phrase("%.*s", dot != NULL ? (int)(dot - path) : 0, path).text);
    struct table table = {0};
    char *meaning = line_of(add_key(&table, key, object_of(parent)));
    fputs(path, out);
    if (key->example != NULL) {
        fprintf(out, ": %s", key->example);
    }
    fputc('\n', out);
    terminal_wrap(out, meaning, 2, WIDTH);
    free(meaning);
    free_table(&table);
}

void key_print(const char *path, bool is_brief, FILE *out)
{
    const struct sim_key *key = sim_key_find(path);
    print_meaning(path, out);

    struct table words = {0};
    if (key->type->name != NULL || key->type->item != NULL) {
        add_words(&words, key->type);
    }
    print_group("Words:", &words, true, out);

    struct table inside = {0};
    add_keys(&inside, key, false);
    print_group("Keys in it:", &inside, is_brief, out);

    struct table actions = {0};
    for (size_t i = 0; i < SIM_ACTION_KIND_COUNT; i++) {
        const struct sim_key *action = &sim_action_types[i].key;
        if (sim_key_below(key, action->name) == action) {
            sim_text_put(&add_entry(&actions)->cells[TERM], action->name);
        }
    }
    print_group("Actions:", &actions, true, out);

    struct table beside = {0};
    struct sim_keys keys;
    sim_keys_list(key->with, &keys);
    for (size_t i = 0; i < keys.count; i++) {
        add_key(&beside, keys.rows[i], sim_key_actions.type);
    }
    print_group("Keys beside it:", &beside, is_brief, out);
}

void key_rows_print(const struct help_line *rows, const char *columns,
                    const struct help_format *format, FILE *out)
{
    if (format == NULL) {
        fprintf(out, "| %s |\n|---|---|\n", columns);
    }
    for (; rows->term != NULL; rows++) {
        if (format == NULL) {
            fprintf(out, "| `%s` | %s |\n", rows->term, rows->text);
            continue;
        }
        struct sim_text plain = {0};
        key_put_plain(&plain, rows->text);
        format->item(rows->term, plain.bytes, out);
        free(plain.bytes);
    }
}

void key_rows_print_all(const struct key_rows *tables,
                        const struct help_format *format, FILE *out)
{
    for (; tables->name != NULL; tables++) {
        format->heading(tables->heading, out);
        key_rows_print(tables->rows, NULL, format, out);
    }
}

bool key_rows_print_one(const struct key_rows *tables, const char *page,
                        const char *name, FILE *out)
{
    for (const struct key_rows *at = tables; at->name != NULL; at++) {
        if (strcmp(name, at->name) == 0) {
            key_rows_print(at->rows, at->columns, NULL, out);
            return true;
        }
    }
    fprintf(stderr, "raftsim: the tables of the page '%s' are %s", page,
            tables->name);
    for (const struct key_rows *at = tables + 1; at->name != NULL; at++) {
        fprintf(stderr, "%s%s", at[1].name != NULL ? ", " : " and ", at->name);
    }
    fputc('\n', stderr);
    return false;
}
