#include "tools/command/cli/examples.h"

#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "sim/base/text.h"
#include "sim/scenario/keys.h"
#include "sim/scenario/spellings.h"

#define WIDTH 80u          /* Columns of a line. */
#define INDENT 4u          /* Columns before an example's JSON. */
#define SEPARATORS " /_-." /* These stand between words. */

/* --- printing ------------------------------------------------------------- */

/* Returns the example's JSON, to be freed. */
static char *json_of(const struct example *example)
{
    const struct sim_key *key = sim_key_find(example->path);
    struct sim_text text = {0};
    for (const char *at = example->json; *at != '\0'; at++) {
        if (*at == '@') {
            sim_text_add(&text, "\"%s\": %s", key->name, key->example);
        } else {
            sim_text_add(&text, "%c", *at == '\'' ? '"' : *at);
        }
    }
    return text.bytes;
}

/* Returns how much of `json` goes on a line: all, or up to a comma. */
static size_t line_size(const char *json)
{
    size_t size = strlen(json);
    if (size > WIDTH - INDENT) {
        for (size_t end = WIDTH - INDENT; end > 0; end--) {
            if (strncmp(json + end - 1, ", \"", 3) == 0) {
                return end;
            }
        }
    }
    return size;
}

static void print_example(const struct example *example, FILE *out)
{
    char *json = json_of(example);
    fprintf(out, "  %s (%s):\n", example->caption,
            json[0] == '{' ? "in \"faults\"" : "top level");
    for (const char *rest = json; *rest != '\0'; rest += line_size(rest)) {
        fprintf(out, "%*s%.*s\n", (int)INDENT, "", (int)line_size(rest), rest);
    }
    free(json);
}

void examples_print_table(enum example_table table, FILE *out)
{
    fputs("| what happens | JSON |\n|---|---|\n", out);
    for (const struct example *row = example_rows; row->path != NULL; row++) {
        enum example_table own =
            row->json[0] == '{' ? EXAMPLES_COMMON_FAULTS : EXAMPLES_COMMON_KEYS;
        if (table == EXAMPLES_ALL || (row->is_common && table == own)) {
            char *json = json_of(row);
            fprintf(out, "| %s | `%s` |\n", row->caption, json);
            free(json);
        }
    }
}

/* --- the examples of a key ------------------------------------------------ */

static const char *last_name(const char *path)
{
    const char *dot = strrchr(path, '.');
    return dot != NULL ? dot + 1 : path;
}

/* Returns whether the example uses the key at `path`. */
static bool uses_key(const struct example *example, const char *path)
{
    const char *name = last_name(path);
    size_t parent_size = name > path ? (size_t)(name - path) - 1 : strlen(path);
    char *json = json_of(example);
    bool uses = strncmp(example->path, path, parent_size) == 0 &&
                (name == path ||
                 strstr(json, sim_phrase("\"%s\":", name).text) != NULL);
    free(json);
    return uses;
}

void example_print_for_key(const char *path, FILE *out)
{
    const struct example *found = NULL;
    for (const struct example *row = example_rows; row->path != NULL; row++) {
        if (sim_key_find(row->path) == sim_key_find(path)) {
            found = row;
            break;
        }
        if (found == NULL && uses_key(row, path)) {
            found = row;
        }
    }
    if (found != NULL) {
        print_example(found, out);
    }
}

/* --- the examples for a problem ------------------------------------------- */

static const char *next_word(const char *words)
{
    words += strcspn(words, SEPARATORS);
    return words + strspn(words, SEPARATORS);
}

/* Returns whether `words` has the first word of `text`, or its singular. */
static bool has_word(const char *words, const char *text)
{
    size_t size = strcspn(text, SEPARATORS);
    for (; *words != '\0'; words = next_word(words)) {
        size_t own = strcspn(words, SEPARATORS);
        if ((size == own || (size == own + 1 && text[own] == 's')) &&
            strncasecmp(words, text, own) == 0) {
            return true;
        }
    }
    return false;
}

static bool is_about_faults(const char *path)
{
    return has_word("faults nemeses", path);
}

/* Returns the top-level key that a JSON pointer begins with, or NULL. */
static const struct sim_key *section_of(const char *pointer)
{
    struct sim_keys keys;
    sim_keys_below(&sim_key_top, &keys);
    pointer += pointer[0] == '/';
    return sim_key_meant(
        &keys, sim_phrase("%.*s", (int)strcspn(pointer, "/"), pointer).text);
}

/* Returns how many words of the pointer the example has. A fault does not fit a
 * problem in a setting, nor a setting one in a fault. */
static unsigned count_matches(const struct example *example,
                              const char *pointer)
{
    const struct sim_key *section = section_of(pointer);
    if (section != NULL &&
        is_about_faults(section->name) != is_about_faults(example->path)) {
        return 0;
    }
    if (section == sim_key_find("faults")) {
        pointer =
            next_word(next_word(pointer)); /* It may be spelled "events". */
    }
    unsigned count = 0;
    for (const char *word = pointer; *word != '\0'; word = next_word(word)) {
        count += has_word(example->words, word);
    }
    return count;
}

/* Returns whether the pointer leads to the example's own action, or into it. */
static bool is_in_action(const struct example *example, const char *pointer)
{
    const struct sim_key *section = section_of(pointer);
    if (section == NULL || !is_about_faults(section->name) ||
        strchr(example->json, '@') == NULL) {
        return false;
    }
    const char *key = next_word(next_word(next_word(pointer)));
    const char *name = last_name(example->path);
    return strcspn(key, "/") == strlen(name) &&
           strncmp(key, name, strlen(name)) == 0;
}

/* Returns whether the example matches, and no other one matches better. */
static bool matches_best(const struct example *example, const char *pointer)
{
    unsigned count = count_matches(example, pointer);
    if (count == 0) {
        return false;
    }
    for (const struct example *row = example_rows; row->path != NULL; row++) {
        if (count_matches(row, pointer) > count) {
            return false;
        }
    }
    return true;
}

void examples_print_for_problems(const struct sim_scenario_problems *problems,
                                 FILE *out)
{
    const char *heading = "Examples that work:\n";
    for (const struct example *row = example_rows; row->path != NULL; row++) {
        for (uint32_t i = 0; i < problems->count; i++) {
            const char *pointer = problems->items[i].pointer;
            if (is_in_action(row, pointer) || matches_best(row, pointer)) {
                fputs(heading, out);
                heading = "";
                print_example(row, out);
                break;
            }
        }
    }
}
