/* What may follow on a command line, for the completions of the shells. */
#include <ctype.h>
#include <string.h>

#include "tools/cli/adapters.h"
#include "tools/cli/help.h"
#include "tools/cli/shipped.h"

struct completion {
    FILE *out;
    const char *begins; /* with which a word has to begin */
    /* What a shell takes for a part of the word: "--trace-format=". */
    char before[HELP_TERM_SIZE];
};

static void offer(const struct completion *at, const char *word,
                  const char *meaning)
{
    if (strncmp(word, at->begins, strlen(at->begins)) == 0) {
        fprintf(at->out, "%s%s\t%s\n", at->before, word, meaning);
    }
}

static void offer_node(const char *name, void *context)
{
    offer(context, name, "Raft implementation");
}

static void offer_scenario(const char *name, void *context)
{
    offer(context, name, "shipped scenario");
}

/* One of the alternatives in an option's argument: "FILE", "json". */
static void offer_value(struct completion *at, const char *value)
{
    if (islower((unsigned char)value[0])) {
        offer(at, value, "");
    } else if (strncmp(value, "FILE", 4) == 0) {
        fputs("<file>\n", at->out);
    } else if (strcmp(value, "DIR") == 0) {
        fputs("<directory>\n", at->out);
    } else if (strcmp(value, "NAME") == 0) {
        adapters_each_name(offer_node, at);
    }
}

static void offer_values(struct completion *at, const char *argument)
{
    char value[HELP_TERM_SIZE];
    while (*argument != '\0') {
        size_t size = strcspn(argument, "|");
        snprintf(value, sizeof value, "%.*s", (int)size, argument);
        offer_value(at, value);
        argument += size + (argument[size] == '|');
    }
}

static void offer_options(const struct completion *at,
                          const struct options_spec *option)
{
    char word[HELP_TERM_SIZE];
    for (; option != NULL && option->name != NULL; option++) {
        snprintf(word, sizeof word, "--%s", option->name);
        offer(at, word, option->help);
    }
}

static void offer_topics(const struct completion *at, bool commands_only)
{
    for (size_t i = 0; help_topics[i] != NULL; i++) {
        if (!commands_only || help_topics[i]->run != NULL) {
            offer(at, help_topics[i]->name, help_topics[i]->purpose);
        }
    }
}

static const struct help_topic *find_command(const char *name)
{
    for (size_t i = 0; help_topics[i] != NULL; i++) {
        if (help_topics[i]->run != NULL &&
            strcmp(help_topics[i]->name, name) == 0) {
            return help_topics[i];
        }
    }
    return NULL;
}

/* The option that `word` names, "-s" or "--seed", if it takes an argument;
 * `size` bytes of it count. */
static const struct options_spec *find_option(const struct options_spec *option,
                                              const char *word, size_t size)
{
    for (; option != NULL && option->name != NULL; option++) {
        bool is_short = size == 2 && word[0] == '-' && word[1] == option->key;
        bool is_long = size == strlen(option->name) + 2 &&
                       strncmp(word, "--", 2) == 0 &&
                       strncmp(word + 2, option->name, size - 2) == 0;
        if (option->argument != NULL && (is_short || is_long)) {
            return option;
        }
    }
    return NULL;
}

static void offer_operand(struct completion *at,
                          const struct help_topic *command)
{
    if (command == &help_help) {
        offer_topics(at, false);
    } else if (isupper((unsigned char)command->usage[0])) {
        fputs("<json>\n", at->out);
        /* Before the first letter, a hundred names would hide the files. */
        if (at->begins[0] != '\0' && command != &help_check_history &&
            command != &help_merge && command != &help_replay) {
            shipped_each_name(offer_scenario, at);
        }
    }
}

/* `before` is the word before the last; bash has '=' as a word of its own. */
static void offer_next(struct completion *at, const struct help_topic *command,
                       const char *before)
{
    const char *word = at->begins;
    size_t size = strcspn(word, "=");
    const struct options_spec *option =
        find_option(command->options, before, strlen(before));
    if (option == NULL && word[size] == '=') {
        option = find_option(command->options, word, size);
        snprintf(at->before, sizeof at->before, "%.*s", (int)size + 1, word);
        at->begins = word + size + 1;
    }
    if (option != NULL) {
        offer_values(at, option->argument);
    } else if (word[0] == '-') {
        offer_options(at, command->options);
    } else {
        offer_operand(at, command);
    }
}

void help_complete(int count, char *const *words, FILE *out)
{
    struct completion at = {out, count > 0 ? words[count - 1] : "", ""};
    if (count <= 1) {
        offer_topics(&at, true);
        offer_options(&at, help_overview_options);
        return;
    }
    const struct help_topic *command = find_command(words[0]);
    const char *before = words[count - 2];
    if (strcmp(at.begins, "=") == 0) {
        at.begins = "";
    } else if (strcmp(before, "=") == 0 && count > 3) {
        before = words[count - 3];
    }
    if (command != NULL) {
        offer_next(&at, command, before);
    }
}
