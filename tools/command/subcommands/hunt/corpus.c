#include "tools/command/subcommands/hunt/corpus.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "sim/base/memory.h"
#include "sim/base/text.h"
#include "sim/checks/safety/checker.h"
#include "tools/command/cli/folder.h"
#include "tools/command/cli/options.h"
#include "tools/command/cli/strvec.h"
#include "tools/command/cli/terminal.h"

#define SUFFIX ".patch"

/* Longer lines of a header are cut; lines of the patch are not read. */
#define LINE_SIZE 1024u

/* What stands between two words of a list. */
#define SEPARATORS ", "

/* What ends a run other than the violation of a property (hunt/hunt.h).
 */
static const char *const other_ends[] = {"crash", "hang", "contract",
                                         "expectation", "not_repeatable"};

#define OTHER_COUNT (sizeof other_ends / sizeof other_ends[0])
#define END_COUNT (SIM_PROPERTY_COUNT + OTHER_COUNT)

/* --- lists of words ------------------------------------------------------- */

/* The next word of a list, of `*size` bytes; NULL at its end. */
static const char *next_word(const char **list, size_t *size)
{
    const char *word = *list + strspn(*list, SEPARATORS);
    *size = strcspn(word, SEPARATORS);
    *list = word + *size;
    return *size > 0 ? word : NULL;
}

static bool is_in(const char *list, const char *wanted)
{
    size_t size;
    for (const char *word; (word = next_word(&list, &size)) != NULL;) {
        if (size == strlen(wanted) && memcmp(word, wanted, size) == 0) {
            return true;
        }
    }
    return false;
}

/* Whether a word of the list is none of `known`; then that is in `word`. */
static bool has_unknown(const char *list, const char *const *known,
                        size_t count, char word[LINE_SIZE])
{
    size_t size;
    for (const char *at; (at = next_word(&list, &size)) != NULL;) {
        size_t i = 0;
        snprintf(word, LINE_SIZE, "%.*s", (int)size, at);
        while (i < count && strcmp(word, known[i]) != 0) {
            i++;
        }
        if (i == count) {
            return true;
        }
    }
    return false;
}

bool corpus_expects(const struct corpus_mutant *mutant, const char *what)
{
    return is_in(mutant->expected, what);
}

/* --- one patch ------------------------------------------------------------ */

/* "key: value" with this key: a copy of the value, in place of what was there
 * before. */
static void take_value(const char *line, const char *key, char **value)
{
    size_t size = strlen(key);
    if (strncmp(line, key, size) == 0 && line[size] == ':') {
        const char *text = line + size + 1;
        free(*value);
        *value = sim_strdup(text + strspn(text, " "));
    }
}

static void take_scenario(const char *line, struct corpus_mutant *mutant)
{
    char *path = NULL;
    take_value(line, "scenario", &path);
    if (path != NULL) {
        strvec_add(&mutant->scenarios, "%s", path);
        free(path);
    }
}

static bool check_expected(const char *path, const char *expected)
{
    const char *known[SIM_PROPERTY_COUNT + OTHER_COUNT];
    char word[LINE_SIZE];
    for (size_t i = 0; i < END_COUNT; i++) {
        known[i] = i < SIM_PROPERTY_COUNT
                       ? sim_property_name((enum sim_property)i)
                       : other_ends[i - SIM_PROPERTY_COUNT];
    }
    if (has_unknown(expected, known, END_COUNT, word)) {
        complain("%s: 'expected'", path);
        options_unknown("property", word, known, END_COUNT);
        return false;
    }
    return true;
}

static bool has_words(const char *value)
{
    return value != NULL && value[strspn(value, SEPARATORS)] != '\0';
}

static bool check(const char *path, const char *name,
                  const struct corpus_mutant *mutant)
{
    if (mutant->name == NULL || strcmp(mutant->name, name) != 0) {
        return complain("%s: expected a header with 'name:' and the name of "
                        "the file",
                        path);
    }
    if (!has_words(mutant->happened) || !has_words(mutant->defect) ||
        !has_words(mutant->expected)) {
        return complain("%s: expected 'happened:', 'defect:' and 'expected:' "
                        "in the header",
                        path);
    }
    if (mutant->escapes != NULL && !has_words(mutant->escapes)) {
        return complain("%s: expected a reason after 'escapes:'", path);
    }
    for (size_t i = 0; i < mutant->scenarios.count; i++) {
        if (!has_words(mutant->scenarios.items[i])) {
            return complain("%s: expected a file after 'scenario:'", path);
        }
    }
    return check_expected(path, mutant->expected);
}

static bool read_header(const char *path, struct corpus_mutant *mutant)
{
    char line[LINE_SIZE];
    FILE *file = fopen(path, "r");
    if (file == NULL) {
        return complain("%s: %s", path, strerror(errno));
    }
    while (fgets(line, sizeof line, file) != NULL) {
        line[strcspn(line, "\r\n")] = '\0';
        if (line[0] == '\0' || strncmp(line, "--- ", 4) == 0) {
            break;
        }
        take_value(line, "name", &mutant->name);
        take_value(line, "happened", &mutant->happened);
        take_value(line, "defect", &mutant->defect);
        take_value(line, "expected", &mutant->expected);
        take_value(line, "escapes", &mutant->escapes);
        take_scenario(line, mutant);
    }
    fclose(file);
    return true;
}

static bool load_one(struct corpus *corpus, const char *directory,
                     const char *build, const char *name)
{
    corpus->mutants = sim_grow(corpus->mutants, &corpus->capacity,
                               corpus->count + 1, sizeof *corpus->mutants);
    struct corpus_mutant *mutant = &corpus->mutants[corpus->count++];
    char *path = sim_format("%s/%s" SUFFIX, directory, name);
    *mutant = (struct corpus_mutant){0};
    mutant->executable = sim_format("%s/raftsim-%s", build, name);
    bool good = read_header(path, mutant) && check(path, name, mutant);
    if (good && access(mutant->executable, X_OK) != 0) {
        good = complain("%s: %s", mutant->executable, strerror(errno));
        fputs("Build the mutants first.\n", stderr);
    }
    free(path);
    return good;
}

/* --- the directory -------------------------------------------------------- */

static bool list_names(const char *directory, struct strvec *names)
{
    if (!folder_stems(directory, SUFFIX, names)) {
        return complain("%s: %s", directory, strerror(errno));
    }
    return names->count > 0 ||
           complain("%s: no mutants (*" SUFFIX ") in this folder", directory);
}

/* Every word of `only` must be one of them. */
static bool check_only(const char *only, const struct strvec *names)
{
    char word[LINE_SIZE];
    if (has_unknown(only, names->items, names->count, word)) {
        options_unknown("mutant", word, names->items, names->count);
        return false;
    }
    return true;
}

bool corpus_load(struct corpus *corpus, const char *directory,
                 const char *build, const char *only)
{
    struct strvec names;
    bool good = list_names(directory, &names) &&
                (only == NULL || check_only(only, &names));
    for (size_t i = 0; i < names.count && good; i++) {
        if (only == NULL || is_in(only, names.items[i])) {
            good = load_one(corpus, directory, build, names.items[i]);
        }
    }
    strvec_free(&names);
    if (good && corpus->count == 0) {
        fputs("raftsim: --only names no mutant\n", stderr);
        good = false;
    }
    return good;
}

static void free_mutant(struct corpus_mutant *mutant)
{
    free(mutant->name);
    free(mutant->happened);
    free(mutant->defect);
    free(mutant->expected);
    strvec_free(&mutant->scenarios);
    free(mutant->escapes);
    free(mutant->executable);
}

void corpus_free(struct corpus *corpus)
{
    for (size_t i = 0; i < corpus->count; i++) {
        free_mutant(&corpus->mutants[i]);
    }
    free(corpus->mutants);
    *corpus = (struct corpus){0};
}
