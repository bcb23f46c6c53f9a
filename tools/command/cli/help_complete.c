/* Prints what may follow on a command line, for shell completion: "to offer" is
 * to print WORD<tab>MEANING. <file>, <json> and <directory> ask for paths. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/scenario/keys.h"
#include "tools/command/cli/adapters.h"
#include "tools/command/cli/help.h"
#include "tools/command/cli/shipped.h"

struct completion {
    FILE *out;
    const struct help_page *const *pages; /* All commands and topics. */
    const char *typed_prefix; /* Each offered word has to begin with this. */
    /* Printed before each offered word, such as "--trace-format=". */
    char option_prefix[96];
};

static void offer(const struct completion *at, const char *word,
                  const char *meaning)
{
    if (strncmp(word, at->typed_prefix, strlen(at->typed_prefix)) == 0) {
        fprintf(at->out, "%s%s\t%s\n", at->option_prefix, word, meaning);
    }
}

/* Offers the names, and frees them. */
static void offer_all(const struct completion *at, struct strvec names,
                      const char *meaning)
{
    for (size_t i = 0; i < names.count; i++) {
        offer(at, names.items[i], meaning);
    }
    strvec_free(&names);
}

/* Offers scenario keys, one level at a time: "raft.", "raft.pre_vote=". */
static void offer_keys(const struct completion *at)
{
    const char *dot = strrchr(at->typed_prefix, '.');
    int size = dot != NULL ? (int)(dot - at->typed_prefix) : 0;
    char *above = sim_format("%.*s", size, at->typed_prefix);
    const struct sim_key *key = sim_key_find(above);
    struct sim_keys keys = {.count = 0};
    if (key != NULL) {
        sim_keys_below(key, &keys);
    }
    for (size_t i = 0; i < keys.count; i++) {
        bool goes_on = keys.rows[i]->type->form >= SIM_FORM_LIST;
        offer(at,
              sim_phrase("%s%s%s%c", above, dot != NULL ? "." : "",
                         keys.names[i], goes_on ? '.' : '=')
                  .text,
              "key of a scenario");
    }
    free(above);
}

static void offer_values(struct completion *at, const struct option_row *option)
{
    for (const char *const *choice = option->choices;
         choice != NULL && *choice != NULL; choice++) {
        offer(at, *choice, "");
    }
    switch (option->hint) {
    case HINT_NONE:
        break;
    case HINT_NODE:
        offer_all(at, adapters_names(), "Raft implementation");
        fputs("<file>\n", at->out);
        break;
    case HINT_KEY:
        offer_keys(at);
        break;
    case HINT_FILE:
        fputs("<file>\n", at->out);
        break;
    case HINT_DIRECTORY:
        fputs("<directory>\n", at->out);
        break;
    }
}

static void offer_options(const struct completion *at,
                          const struct option_table *table)
{
    for (size_t i = 0; i < table->count; i++) {
        offer(at, sim_phrase("--%s", table->rows[i].name).text,
              table->rows[i].help);
    }
}

static void offer_pages(const struct completion *at, bool commands_only)
{
    for (size_t i = 0; at->pages[i] != NULL; i++) {
        if (!commands_only || at->pages[i]->run != NULL) {
            offer(at, at->pages[i]->name, at->pages[i]->purpose);
        }
    }
}

/* Returns the option, such as "-s" or "--seed", that the first `size` bytes of
 * `word` name, if it takes an argument. */
static const struct option_row *
option_with_value(const struct option_table *table, const char *word,
                  size_t size)
{
    const struct option_row *option =
        options_find_spelled(table, sim_phrase("%.*s", (int)size, word).text);
    return option != NULL && option->value != NULL ? option : NULL;
}

static void offer_operand(struct completion *at, enum help_operands operands)
{
    switch (operands) {
    case OPERANDS_NONE:
        break;
    case OPERANDS_SCENARIOS:
        fputs("<json>\n", at->out);
        /* Before the first letter, a hundred names would hide the files. */
        if (at->typed_prefix[0] != '\0') {
            offer_all(at, shipped_names(), "shipped scenario");
        }
        break;
    case OPERANDS_FILES:
        fputs("<json>\n", at->out);
        break;
    case OPERANDS_FOLDER:
        fputs("<directory>\n", at->out);
        break;
    case OPERANDS_PAGES:
        offer_pages(at, false);
        break;
    }
}

/* Offers the values, options or operands that may follow `previous_word`. */
static void offer_next(struct completion *at, const struct help_page *command,
                       const char *previous_word)
{
    struct option_table table;
    const char *word = at->typed_prefix;
    size_t size = strcspn(word, "=");
    options_list(&table, command->options, command->name);
    const struct option_row *option =
        option_with_value(&table, previous_word, strlen(previous_word));
    if (option == NULL && word[size] == '=') {
        option = option_with_value(&table, word, size);
        snprintf(at->option_prefix, sizeof at->option_prefix, "%.*s",
                 (int)size + 1, word);
        at->typed_prefix = word + size + 1;
    }
    if (option != NULL) {
        offer_values(at, option);
    } else if (word[0] == '-') {
        offer_options(at, &table);
    } else {
        offer_operand(at, command->operands);
    }
}

void help_complete(const struct help_page *overview,
                   const struct help_page *const *pages, int count,
                   char *const *words, FILE *out)
{
    struct completion at = {out, pages, count > 0 ? words[count - 1] : "", ""};
    if (count <= 1) {
        struct option_table table;
        options_list(&table, overview->options, overview->name);
        offer_pages(&at, true);
        offer_options(&at, &table);
        return;
    }
    const struct help_page *command = help_find(pages, words[0]);
    const char *previous_word = words[count - 2];
    if (strcmp(at.typed_prefix, "=") == 0) {
        at.typed_prefix = "";
    } else if (strcmp(previous_word, "=") == 0 && count > 3) {
        previous_word = words[count - 3];
    }
    if (command != NULL && command->run != NULL) {
        offer_next(&at, command, previous_word);
    }
}
