#include "tools/command/subcommands/help/manual.h"

#include <cjson/cJSON.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "sim/base/text.h"
#include "sim/scenario/parsed.h"
#include "tools/command/cli/folder.h"
#include "tools/command/cli/input.h"
#include "tools/command/cli/json_tree.h"
#include "tools/command/cli/shipped.h"
#include "tools/command/subcommands/help/mentions.h"
#include "tools/command/subcommands/help/pages.h"
#include "tools/command/workers/runner/request.h"

#define ENDING ".md"

/* Each name leads to a page, or to its section with a word in the heading. */
static const struct alias {
    const char *name, *page, *word;
} aliases[] = {
    {"manual", "README", NULL},    {"scenario", "format", NULL},
    {"seed", "failures", "seed"},  {"seeds", "failures", "seed"},
    {"set", "scenarios", "--set"}, {"your-raft", "README", "Connect"},
};

static struct alias resolve(const char *name)
{
    for (size_t i = 0; i < sizeof aliases / sizeof *aliases; i++) {
        if (strcmp(aliases[i].name, name) == 0) {
            return aliases[i];
        }
    }
    return (struct alias){.page = name};
}

bool manual_is_alias(const char *name)
{
    return resolve(name).name != NULL;
}

/* An installation keeps the layout of the source tree. */
static char *manual_folder(void)
{
    char *scenarios = shipped_folder();
    char *folder = sim_format("%s/../tools/manual", scenarios);
    free(scenarios);
    return folder;
}

struct strvec manual_names(void)
{
    struct strvec stems;
    struct strvec names = {0};
    char *folder = manual_folder();
    folder_stems(folder, ENDING, &stems);
    for (size_t i = 0; i < stems.count; i++) {
        if (help_find(help_pages, stems.items[i]) == NULL) {
            strvec_add(&names, "%s", stems.items[i]);
        }
    }
    strvec_free(&stems);
    free(folder);
    return names;
}

/* Returns the text of the page, whose name may be given in small or capital
 * letters, to be freed, or NULL. */
static char *read_page(const char *folder, const char *name)
{
    struct strvec stems;
    char *text = NULL;
    size_t size;
    folder_stems(folder, ENDING, &stems);
    for (size_t i = 0; i < stems.count && text == NULL; i++) {
        if (strcasecmp(stems.items[i], name) == 0) {
            char *path = sim_format("%s/%s" ENDING, folder, stems.items[i]);
            text = input_read_any(path, &size);
            free(path);
        }
    }
    strvec_free(&stems);
    return text;
}

struct strvec manual_pages_mentioning(const char *word)
{
    struct strvec stems;
    struct strvec names = {0};
    char *folder = manual_folder();
    folder_stems(folder, ENDING, &stems);
    for (size_t i = 0; i < stems.count; i++) {
        const char *stem = stems.items[i];
        char *text = read_page(folder, stem);
        if (help_mentions(text, word)) {
            strvec_add(&names, "%s",
                       strcmp(stem, "README") == 0 ? "manual" : stem);
        }
        free(text);
    }
    strvec_free(&stems);
    free(folder);
    return names;
}

/* Prints each name with the first sentence of its description. */
static void print_shipped(FILE *out)
{
    struct strvec names = shipped_all_names();
    char *folder = shipped_folder();
    fputc('\n', out);
    for (size_t i = 0; i < names.count; i++) {
        size_t size = 0;
        char *path = sim_format("%s/%s.json", folder, names.items[i]);
        char *text = input_read_any(path, &size);
        struct sim_scenario_problems problems = {0};
        struct sim_scenario *scenario =
            text != NULL ? input_parse_quietly(text, size, NULL, &problems)
                         : NULL;
        if (scenario != NULL || run_request_composes(path)) {
            cJSON *tree = json_parse(text, size);
            const char *all = json_text_or_empty(tree, "description");
            const char *end = strstr(all, ". ");
            char *sentence = sim_format(
                "%.*s", end != NULL ? (int)(end - all) + 1 : -1, all);
            help_as_text.item(names.items[i], sentence, out);
            free(sentence);
            cJSON_Delete(tree);
            sim_scenario_free(scenario);
        }
        sim_scenario_problems_free(&problems);
        free(text);
        free(path);
    }
    free(folder);
    strvec_free(&names);
}

bool manual_print(const char *name, FILE *out)
{
    struct alias alias = resolve(name);
    char *folder = manual_folder();
    char *text = read_page(folder, alias.page);
    bool is_found = text != NULL && markdown_print(text, alias.word, out);
    if (text != NULL && !is_found) {
        is_found = markdown_print(text, NULL, out);
    }
    if (is_found && alias.word == NULL &&
        strcasecmp(alias.page, "scenarios") == 0) {
        print_shipped(out);
    }
    char *real = is_found ? realpath(folder, NULL) : NULL;
    if (real != NULL) {
        fprintf(out,
                "\n'raftsim help NAME' prints the page [NAME]. Paths in "
                "brackets are relative to\n%s\n",
                real);
    }
    free(real);
    free(text);
    free(folder);
    return is_found;
}
