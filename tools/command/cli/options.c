#include "tools/command/cli/options.h"

#include <assert.h>
#include <ctype.h>
#include <getopt.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/json.h"
#include "sim/base/memory.h"
#include "sim/base/numbers.h"
#include "tools/command/cli/terminal.h"

/* getopt_long() returns this, which is above all letters, for row 0's name. */
#define FIRST_ROW 256

/* --- the table ------------------------------------------------------------ */

static bool is_taken_by(const struct option_row *row, const char *command)
{
    for (const char *at = row->commands; at != NULL && *at != '\0';) {
        size_t size = strcspn(at, " ");
        if (size == strlen(command) && strncmp(at, command, size) == 0) {
            return true;
        }
        at += size + (at[size] == ' ');
    }
    return row->commands == NULL;
}

static void add_row(struct option_table *table, const struct option_row *row,
                    size_t base, const char *command)
{
    if (!is_taken_by(row, command)) {
        return;
    }
    /* A shared row must not take a name or a letter that a command has. */
    for (size_t i = 0; i < table->count; i++) {
        assert(strcmp(table->rows[i].name, row->name) != 0);
        assert(row->letter == 0 || table->rows[i].letter != row->letter);
    }
    assert(table->count < OPTIONS_MAX);
    table->rows[table->count] = *row;
    table->rows[table->count++].offset += base;
}

void options_list(struct option_table *table, const struct option_row *rows,
                  const char *command)
{
    static const struct option_row help = {
        .name = "help",
        .letter = 'h',
        .help = "Print this page. -h prints only a summary that fits on one "
                "screen."};
    table->count = 0;
    for (; rows != NULL && (rows->name != NULL || rows->group != NULL);
         rows++) {
        if (rows->group == NULL) {
            add_row(table, rows, 0, command);
            continue;
        }
        for (const struct option_row *row = rows->group; row->name != NULL;
             row++) {
            add_row(table, row, rows->offset, command);
        }
    }
    add_row(table, &help, 0, command);
}

const struct option_row *options_find(const struct option_table *table,
                                      const char *name)
{
    for (size_t i = 0; i < table->count; i++) {
        if (strcmp(table->rows[i].name, name) == 0) {
            return &table->rows[i];
        }
    }
    return NULL;
}

static const struct option_row *find_short(const struct option_table *table,
                                           int letter)
{
    for (size_t i = 0; i < table->count && letter != 0; i++) {
        if (table->rows[i].letter == letter) {
            return &table->rows[i];
        }
    }
    return NULL;
}

const struct option_row *options_find_spelled(const struct option_table *table,
                                              const char *word)
{
    if (strncmp(word, "--", 2) == 0) {
        return options_find(table, word + 2);
    }
    return word[0] == '-' && strlen(word) == 2 ? find_short(table, word[1])
                                               : NULL;
}

/* --- reading -------------------------------------------------------------- */

/* Returns the row for a result of getopt_long(), or NULL if there is none. */
static const struct option_row *find_row(const struct option_table *table,
                                         int key)
{
    return key >= FIRST_ROW ? &table->rows[key - FIRST_ROW]
                            : find_short(table, key);
}

/* Explains a word with "--" that is not an option, or is ambiguous. */
static void explain_long(const struct option_table *table, const char *word)
{
    struct strvec known = {0};
    char given[64];
    size_t length = strcspn(word, "=");
    unsigned begins = 0;
    snprintf(given, sizeof given, "%.*s", (int)length, word);
    for (size_t i = 0; i < table->count; i++) {
        strvec_add(&known, "--%s", table->rows[i].name);
        begins += strncmp(known.items[i], word, length) == 0 ? 1 : 0;
    }
    if (begins > 1) {
        fprintf(stderr, "raftsim: option '%s' is ambiguous:", given);
        for (size_t i = 0; i < known.count; i++) {
            if (strncmp(known.items[i], word, length) == 0) {
                fprintf(stderr, " %s", known.items[i]);
            }
        }
        fputc('\n', stderr);
    } else {
        options_unknown("option", given, known.items, known.count);
    }
    strvec_free(&known);
}

/* Explains why getopt_long() has returned `key`, '?' or ':', at this word. */
static void explain(const struct option_table *table, int key, const char *word)
{
    const struct option_row *row = find_row(table, optopt);
    if (key == ':' && row != NULL) {
        complain("option '--%s' needs an argument: %s", row->name, row->value);
    } else if (row != NULL) {
        complain("option '--%s' takes no argument", row->name);
    } else if (optopt != 0) {
        complain("unknown option '-%c'", optopt);
    } else {
        explain_long(table, word);
    }
}

/* getopt_long() wants the table in this form. */
struct syntax {
    struct option longs[OPTIONS_MAX + 1];
    char letters[2 * OPTIONS_MAX + 3];
};

static void describe(const struct option_table *table, struct syntax *syntax)
{
    char *end = strchr(syntax->letters, '\0');
    *end++ = ':';
    for (size_t i = 0; i < table->count; i++) {
        const struct option_row *row = &table->rows[i];
        syntax->longs[i] = (struct option){
            .name = row->name,
            .has_arg = row->value != NULL ? required_argument : no_argument,
            .val = FIRST_ROW + (int)i,
        };
        if (row->letter != 0) {
            *end++ = row->letter;
        }
        if (row->letter != 0 && row->value != NULL) {
            *end++ = ':';
        }
    }
}

static void set_presets(const struct option_table *table, char *values)
{
    for (const struct option_row *row = table->rows; row->type != NULL; row++) {
        if (row->preset != NULL) {
            bool good = row->type->read(row, row->preset, values + row->offset);
            assert(good);
        } else if (row->type->preset != NULL) {
            row->type->preset(values + row->offset);
        }
    }
}

/* Describes the option in `word` for which getopt_long() has returned `key`. */
static struct option_use use_of(const struct option_table *table, int key,
                                const char *word)
{
    bool is_wrong = key == '?' || key == ':';
    struct option_use use = {.row = find_row(table, is_wrong ? optopt : key)};
    size_t size = strcspn(word, "=");
    const char *joined = word[size] == '=' ? word + size + 1 : NULL;
    if (word[1] != '-') {
        use.spelling = sim_phrase("-%c", is_wrong ? optopt : key);
        joined = isdigit((unsigned char)word[2]) ? word + 2 : NULL;
    } else if (use.row != NULL) {
        use.spelling = sim_phrase("--%s", use.row->name);
    } else {
        use.spelling = sim_phrase("%.*s", (int)size, word);
    }
    assert(is_wrong || use.row != NULL);
    bool has_value = !is_wrong && use.row->value != NULL;
    use.value = has_value ? optarg : joined;
    return use;
}

struct option_use *options_scan(const struct option_table *table, int argc,
                                char **argv, size_t *count)
{
    /* With a leading '-', getopt_long() returns each operand as option 1. */
    struct syntax syntax = {.letters = "-"};
    struct option_use *uses = NULL;
    size_t capacity = 0;
    int key;
    describe(table, &syntax);
    opterr = optind = 0;
    *count = 0;
    for (int at = 1; (key = getopt_long(argc, argv, syntax.letters,
                                        syntax.longs, NULL)) != -1;
         at = optind) {
        if (key == 1 && getenv("POSIXLY_CORRECT") != NULL) {
            break;
        }
        uses = sim_grow(uses, &capacity, *count + 1, sizeof *uses);
        uses[*count] =
            key == 1 ? (struct option_use){.is_operand = true, .value = optarg}
                     : use_of(table, key, argv[at]);
        uses[*count].word = argv[at];
        uses[(*count)++].is_joined = optind <= at + 1;
    }
    optind = 0;
    return uses;
}

enum options_result options_parse(const struct option_table *table, int argc,
                                  char **argv, void *values, int *first_operand)
{
    struct syntax syntax = {.letters = ""};
    int key;
    describe(table, &syntax);
    set_presets(table, values);
    opterr = 0;
    while ((key = getopt_long(argc, argv, syntax.letters, syntax.longs,
                              NULL)) != -1) {
        const struct option_row *row = find_row(table, key);
        if (row == NULL) {
            explain(table, key, argv[optind - 1]);
            return OPTIONS_WRONG;
        }
        if (row->type == NULL) {
            return key == row->letter ? OPTIONS_BRIEF : OPTIONS_HELP;
        }
        if (!row->type->read(row, optarg, (char *)values + row->offset)) {
            return OPTIONS_WRONG;
        }
    }
    *first_operand = optind;
    return OPTIONS_GOOD;
}

void options_release(const struct option_table *table, void *values)
{
    for (const struct option_row *row = table->rows; row->type != NULL; row++) {
        if (row->type->release != NULL) {
            row->type->release((char *)values + row->offset);
        }
    }
}

/* --- writing -------------------------------------------------------------- */

static void write_option(const struct option_row *row, const char *value,
                         bool for_worker, struct strvec *arguments)
{
    if (row->preset != NULL && strcmp(value, row->preset) == 0) {
        return;
    }
    if (for_worker && row->type->is_joined) {
        strvec_add(arguments, "--%s=%s", row->name, value);
        return;
    }
    strvec_add(arguments, "--%s", row->name);
    if (row->value != NULL) {
        strvec_add(arguments, "%s", value);
    }
}

void options_write(const struct option_table *table, const void *values,
                   enum option_forwarding forwarding, struct strvec *arguments)
{
    for (const struct option_row *row = table->rows; row->type != NULL; row++) {
        struct strvec texts = {0};
        if (row->forwarding >= forwarding) {
            assert(row->type->write != NULL);
            row->type->write((const char *)values + row->offset, &texts);
        }
        for (size_t i = 0; i < texts.count; i++) {
            write_option(row, texts.items[i], forwarding == FORWARD_TO_WORKERS,
                         arguments);
        }
        strvec_free(&texts);
    }
}

/* --- for types and commands ----------------------------------------------- */

bool options_number(const char *text, uint64_t *value)
{
    static const char digits[] = "0123456789abcdef";
    bool hexadecimal = text[0] == '0' && (text[1] == 'x' || text[1] == 'X');
    unsigned base = hexadecimal ? 16 : 10;
    const char *at = hexadecimal ? text + 2 : text;
    uint64_t number = 0;
    if (*at == '\0') {
        return false;
    }
    for (; *at != '\0'; at++) {
        int letter = *at >= 'A' && *at <= 'F' ? *at - 'A' + 'a' : *at;
        const char *digit = strchr(digits, letter);
        if (digit == NULL || digit >= digits + base) {
            return false;
        }
        unsigned add = (unsigned)(digit - digits);
        if (!sim_append_digit(&number, base, add)) {
            return false;
        }
    }
    *value = number;
    return true;
}

bool options_refuse(const char *name, const char *text, const char *format, ...)
{
    va_list list;
    fprintf(stderr, "raftsim: --%s '%s': ", name, text);
    va_start(list, format);
    vfprintf(stderr, format, list);
    va_end(list);
    fputc('\n', stderr);
    return false;
}

void options_unknown(const char *what, const char *given,
                     const char *const *known, size_t count)
{
    const char *nearest = sim_json_nearest(given, known, count);
    fprintf(stderr, "raftsim: unknown %s '%s'", what, given);
    if (nearest != NULL) {
        fprintf(stderr, ", did you mean '%s'?", nearest);
    }
    fputc('\n', stderr);
}

void options_suggest_help(const char *page)
{
    fprintf(stderr, "Try 'raftsim help%s%s'.\n", page != NULL ? " " : "",
            page != NULL ? page : "");
}

bool options_usage_error(const char *command, const char *problem)
{
    complain("%s", problem);
    options_suggest_help(command);
    return false;
}
