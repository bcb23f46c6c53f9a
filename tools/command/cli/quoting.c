#include "tools/command/cli/quoting.h"
#include "tools/command/cli/terminal.h"

#include <stdlib.h>
#include <string.h>

/* Nothing in these means anything to a shell. */
static const char plain[] = "abcdefghijklmnopqrstuvwxyz"
                            "ABCDEFGHIJKLMNOPQRSTUVWXYZ"
                            "0123456789_-./:,+@%=";

static bool is_safe_to_print(const char *word)
{
    /* The word follows a command, and so does not begin a line. */
    char *copy = sim_format("x%s", word);
    terminal_make_plain(copy, TERMINAL_ONE_LINE);
    bool is_safe = strcmp(copy + 1, word) == 0;
    free(copy);
    return is_safe;
}

/* Writes $'a\012b', which a shell reads as the word although it is plain text.
 */
static void add_escaped(struct sim_text *text, const char *word)
{
    sim_text_put(text, "$'");
    for (const char *at = word; *at != '\0'; at++) {
        bool is_plain = *at == ' ' || strchr(plain, *at) != NULL;
        sim_text_add(text, is_plain ? "%c" : "\\%03o", (unsigned char)*at);
    }
    sim_text_put(text, "'");
}

/* Appends a word for a shell, in single quotes if it needs them. */
static void add_quoted(struct sim_text *text, const char *word)
{
    if (word[0] != '\0' && word[strspn(word, plain)] == '\0') {
        sim_text_put(text, word);
        return;
    }
    if (!is_safe_to_print(word)) {
        add_escaped(text, word);
        return;
    }
    sim_text_put(text, "'");
    for (const char *at = word; *at != '\0'; at++) {
        char character[2] = {*at, '\0'};
        sim_text_put(text, *at == '\'' ? "'\\''" : character);
    }
    sim_text_put(text, "'");
}

void quoting_add(struct sim_text *line, const char *word)
{
    sim_text_put(line, " ");
    add_quoted(line, word);
}

char *quoting_with_node(const char *program, const char *command,
                        const char *path, const char *node)
{
    struct sim_text line = {0};
    add_quoted(&line, program);
    quoting_add(&line, command);
    if (path != NULL) {
        /* A name that looks like an option would be read as one. */
        sim_text_put(&line, path[0] == '-' && path[1] != '\0' ? " ./" : " ");
        add_quoted(&line, path);
    }
    if (node != NULL) {
        sim_text_put(&line, " --node");
        quoting_add(&line, node);
    }
    return line.bytes;
}

char *quoting_command(const char *program, const char *command,
                      const char *path)
{
    return quoting_with_node(program, command, path, NULL);
}

/* Skips a word as add_quoted() writes it. Returns false if there is none. */
static bool skip_word(const char **at)
{
    const char *begin = *at;
    for (size_t size = 1; size > 0; *at += size) {
        const char *end = **at == '\'' ? strchr(*at + 1, '\'') : NULL;
        if (end != NULL) {
            size = (size_t)(end + 1 - *at);
        } else {
            size = strncmp(*at, "\\'", 2) == 0 ? 2 : strspn(*at, plain);
        }
    }
    return *at > begin;
}

bool quoting_is_safe_repeat(const char *command)
{
    const char *at = command;
    bool good = skip_word(&at) && (strncmp(at, " run ", 5) == 0 ||
                                   strncmp(at, " replay ", 8) == 0);
    while (good && *at == ' ') {
        at++;
        good = skip_word(&at);
    }
    return good && *at == '\0';
}
