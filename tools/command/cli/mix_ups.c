#include "tools/command/cli/mix_ups.h"

#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "sim/base/memory.h"
#include "sim/scenario/keys.h"
#include "sim/scenario/units.h"
#include "tools/command/cli/file_kind.h"
#include "tools/command/cli/option_types.h"
#include "tools/command/cli/quoting.h"
#include "tools/command/cli/shipped.h"

/* The advice is for a user who wanted one option, in a command that has the
 * other. `has` is a name, and after a space the value that it takes. */
static const struct advice {
    const char *wanted, *has, *text;
} advice[] = {
    {"seed", "start-from git|SEED",
     "To begin at another seed, use --start-from SEED. To repeat one run, use "
     "'raftsim run FILE --seed N'."},
    {"seed", "seeds A..B", "For one seed, use --seeds N..N."},
    {"seeds", "start-from git|SEED",
     "To choose the seeds, use --start-from SEED and --runs N."},
    {"seeds", "seed N", "For one seed, use --seed N."},
    {"runs", "seeds A..B", "To make N runs, use --seeds 1..N."},
    {"start-from", "seeds A..B", "To choose the seeds, use --seeds A..B."},
    {"until-failure", "stop-after N",
     "To stop at the first failure, use --stop-after 1."},
    {"stop-after", "until-failure",
     "To stop at the first failure, use --until-failure."},
    {"time", "max-virtual-time TIME",
     "To change how long a run lasts, use --set duration=TIME."},
    {"time", "budget TIME", "To limit each trial, use --budget TIME."},
    {"html", "output PAGE", "To name the page, use --output PAGE."},
    {"output", "json FILE", "To write a report, use --json FILE."},
    {"nodes", "node RAFT", "To choose which Raft runs, use --node."},
    {"json", "json", "To save the JSON, redirect it: --json > FILE"},
    /* Unlike hunt, the commands with reports for CI take "-" as the file. */
    {"json", "junit FILE", "To print the JSON, use --json -"},
};

struct search {
    const struct help_page *command;
    const struct help_page *const *pages;
    struct option_table table;
    size_t n_operands;
    bool is_after_operand; /* whether one precedes the option in question */
    struct sim_text notes; /* the lines that follow the error */
};

/* Returns "seed N" or "rules". */
static struct sim_phrase form_of(const struct option_row *row)
{
    return row->value != NULL ? sim_phrase("%s %s", row->name, row->value)
                              : sim_phrase("%s", row->name);
}

/* --- notes ---------------------------------------------------------------- */

static void note_advice(struct search *search, const char *wanted)
{
    for (size_t i = 0; i < sizeof advice / sizeof *advice; i++) {
        for (size_t k = 0; k < search->table.count; k++) {
            const struct option_row *row = &search->table.rows[k];
            if (strcmp(advice[i].wanted, wanted) == 0 &&
                strcmp(advice[i].has, form_of(row).text) == 0) {
                sim_text_add(&search->notes, "%s\n", advice[i].text);
                return;
            }
        }
    }
}

/* Returns whether the page is a command in which the spelling has another
 * meaning than here, and sets `meaning` to that. */
static bool differs_in(const struct search *search,
                       const struct help_page *page, const char *spelling,
                       struct option_row *meaning)
{
    struct option_table table;
    options_list(&table, page->options, page->name);
    const struct option_row *here =
        options_find_spelled(&search->table, spelling);
    const struct option_row *there = options_find_spelled(&table, spelling);
    if (page->run == NULL || there == NULL) {
        return false;
    }
    *meaning = *there;
    return here == NULL || strcmp(here->name, there->name) != 0 ||
           (here->value == NULL) != (there->value == NULL);
}

static bool has_other_meaning(const struct search *search, const char *spelling)
{
    const struct help_page *const *page = search->pages;
    struct option_row meaning;
    while (*page != NULL && !differs_in(search, *page, spelling, &meaning)) {
        page++;
    }
    return *page != NULL;
}

/* Returns whether what the user gave, which may be NULL, suits this meaning. */
typedef bool suits(const struct option_row *meaning, const char *given);

/* Notes the first other meaning that suits, and the commands that have it.
 * Returns false if there is none. */
static bool note_meaning(struct search *search, const char *spelling,
                         suits *is_suitable, const char *given)
{
    struct strvec commands = {0};
    struct option_row first = {0};
    struct option_row row;
    for (size_t i = 0; search->pages[i] != NULL; i++) {
        if (differs_in(search, search->pages[i], spelling, &row) &&
            (is_suitable == NULL || is_suitable(&row, given)) &&
            (first.name == NULL || strcmp(first.name, row.name) == 0)) {
            first = first.name == NULL ? row : first;
            strvec_add(&commands, "%s", search->pages[i]->name);
        }
    }
    if (first.name == NULL) {
        return false;
    }
    if (spelling[1] != '-') {
        sim_text_add(&search->notes, "%s means --%s in ", spelling,
                     form_of(&first).text);
    } else if (options_find_spelled(&search->table, spelling) == NULL) {
        sim_text_add(&search->notes, "%s is an option of ", spelling);
    } else {
        sim_text_add(&search->notes, "%s takes %s in ", spelling,
                     first.value != NULL ? first.value : "no argument");
    }
    strvec_enumerate(&search->notes, &commands);
    sim_text_put(&search->notes, ".\n");
    strvec_free(&commands);
    note_advice(search, first.name);
    return true;
}

/* Returns the path of the key that `name` is the path or the name of, to be
 * freed, or NULL. It looks at the top, in the objects there, and in faults. */
static char *find_key(const char *name)
{
    struct sim_keys top = {.count = 0};
    char *key = sim_strdup(name);
    for (char *dash = key; (dash = strchr(dash, '-')) != NULL;) {
        *dash = '_';
    }
    sim_keys_below(sim_key_find(""), &top);
    char *path = sim_strdup(key);
    for (size_t i = 0; i < top.count && sim_key_find(path) == NULL; i++) {
        if (top.rows[i]->type->form == SIM_FORM_OBJECT ||
            strcmp(top.names[i], "faults") == 0) {
            free(path);
            path = sim_format("%s.%s", top.names[i], key);
        }
    }
    if (!isalpha((unsigned char)key[0]) || sim_key_find(path) == NULL) {
        free(path);
        path = NULL;
    }
    free(key);
    return path;
}

/* Notes how to set the key of this name. Returns false if there is none. */
static bool note_key(struct search *search, const char *name, const char *value)
{
    char *path = options_find(&search->table, "set") ? find_key(name) : NULL;
    if (path == NULL) {
        return false;
    }
    if (strncmp(path, "faults", strlen("faults")) == 0) {
        sim_text_add(&search->notes, "Faults are written in a scenario file; "
                                     "see 'raftsim help scenarios'.\n");
        free(path);
        return true;
    }
    char *setting = sim_format("%s=%s", path, value != NULL ? value : "VALUE");
    sim_text_add(&search->notes, "%s is a key of scenarios; use --set", path);
    quoting_add(&search->notes, setting);
    sim_text_put(&search->notes, "\n");
    free(setting);
    free(path);
    return true;
}

/* --- what a word looks like ----------------------------------------------- */

static bool is_path(const struct option_row *row)
{
    return row->hint == HINT_FILE || row->hint == HINT_DIRECTORY;
}

static bool is_number(const char *word)
{
    uint64_t number;
    return options_number(word, &number);
}

static bool is_duration(const char *word)
{
    uint64_t us;
    return sim_read_duration(word, UINT64_MAX, &us);
}

/* Returns whether a command can mean to read this operand. */
static bool is_input(const char *word)
{
    struct stat status;
    if (strcmp(word, "-") == 0) {
        return !isatty(STDIN_FILENO);
    }
    char *path = shipped_find(word);
    bool exists = stat(path, &status) == 0;
    FILE *file = exists && S_ISREG(status.st_mode) ? fopen(path, "r") : NULL;
    enum file_kind kind = file != NULL ? file_kind_read(file) : FILE_OTHER;
    if (file != NULL) {
        fclose(file);
    }
    free(path);
    return exists && kind != FILE_SWEEP_REPORT && kind != FILE_VERDICT &&
           kind != FILE_MEASURED && kind != FILE_RUNS;
}

static bool takes_nothing(const struct option_row *meaning, const char *given)
{
    (void)given;
    return meaning->value == NULL;
}

static bool takes(const struct option_row *meaning, const char *given)
{
    if (meaning->value == NULL) {
        return false;
    }
    if (is_path(meaning)) {
        return !isdigit((unsigned char)given[0]) || strchr(given, '.') != NULL;
    }
    return meaning->type == &option_duration ? is_duration(given)
                                             : is_number(given);
}

/* --- the kinds of mistake ------------------------------------------------- */

/* Returns "in run, '--json' " or "in run, '-j' means --json and ". */
static struct sim_text begin_error(const struct search *search,
                                   const struct option_use *use)
{
    struct sim_text error = {0};
    sim_text_add(&error, "in %s, '%s' ", search->command->name,
                 use->spelling.text);
    if (use->spelling.text[1] != '-') {
        sim_text_add(&error, "means --%s and ", use->row->name);
    }
    return error;
}

/* Each of these returns the error, to be freed, or NULL if there is no such
 * mistake. `next` is the following word if that is an operand, and else NULL.
 */

static char *unknown_option(struct search *search, const struct option_use *use,
                            const char *next)
{
    const char *spelling = use->spelling.text;
    const char *value = use->value;
    if (value == NULL && next != NULL &&
        (isdigit((unsigned char)next[0]) || strcmp(next, "true") == 0 ||
         strcmp(next, "false") == 0)) {
        value = next;
    }
    bool is_other = note_meaning(search, spelling, NULL, NULL);
    /* An option that only shares a key's name, as --seed does, is not it. */
    bool is_key = spelling[1] == '-' &&
                  (!is_other || strchr(spelling + 2, '-') != NULL) &&
                  note_key(search, spelling + 2, value);
    if (!is_other && !is_key) {
        return NULL;
    }
    if (!is_other) {
        note_advice(search, spelling + 2);
    }
    return search->command->name[0] == '\0'
               ? sim_format("write %s after a command", spelling)
               : sim_format("%s has no option %s", search->command->name,
                            spelling);
}

static char *flag_with_value(struct search *search,
                             const struct option_use *use, const char *next)
{
    const char *value = use->value;
    /* A lone operand gets the command's own error. A command that runs no Raft
     * promises a line of JSON for each file of a list, even a missing one. */
    bool may_be_value = (search->is_after_operand || search->n_operands > 1) &&
                        options_find(&search->table, "node") != NULL;
    if (value == NULL && next != NULL && may_be_value && !is_input(next)) {
        value = next;
    }
    if (value == NULL ||
        !note_meaning(search, use->spelling.text, takes, value)) {
        return NULL;
    }
    struct sim_text error = begin_error(search, use);
    sim_text_put(&error, "takes no argument");
    if (value == next) {
        sim_text_add(&error, ", and '%s' is not an input", value);
    }
    return error.bytes;
}

/* Returns whether the option seems to have taken the next option or an operand
 * as its value. */
static bool lacks_value(const struct search *search,
                        const struct option_use *use)
{
    const char *value = use->value;
    if (value == NULL || use->is_joined) {
        return value == NULL;
    }
    if (value[0] == '-') {
        int size = (int)strcspn(value, "=");
        return (value[1] == '-' || size == 2) &&
               options_find_spelled(&search->table,
                                    sim_phrase("%.*s", size, value).text);
    }
    return (is_path(use->row)
                ? search->n_operands == 0 && search->command->needs != NULL
                : !is_number(value)) &&
           is_input(value);
}

/* Returns whether the value looks like an amount where a path is expected, or
 * the reverse. */
static bool is_of_other_kind(const struct option_row *row, const char *value)
{
    if (is_path(row)) {
        return is_duration(value) || (is_number(value) && !is_input(value));
    }
    return strcmp(value, "-") == 0 ||
           (isalpha((unsigned char)value[0]) && strchr(value, '.') != NULL) ||
           strchr(value, '/') != NULL;
}

static char *wrong_value(struct search *search, const struct option_use *use)
{
    const char *spelling = use->spelling.text;
    const char *value = use->value;
    if (!(lacks_value(search, use) &&
          note_meaning(search, spelling, takes_nothing, NULL))) {
        if (value == NULL || !is_of_other_kind(use->row, value) ||
            !note_meaning(search, spelling, takes, value)) {
            return NULL;
        }
        if (is_path(use->row)) {
            sim_text_add(&search->notes,
                         "For a file of that name, write ./%s\n", value);
        }
    }
    struct sim_text error = begin_error(search, use);
    if (value != NULL) {
        sim_text_add(&error, "needs %s, not '%s'", use->row->value, value);
    } else {
        sim_text_add(&error, "needs an argument: %s", use->row->value);
    }
    return error.bytes;
}

/* Finds "-seed", which would be read as "-s eed", and "--seed 1..5". */
static char *find_typo(struct search *search, const struct option_use *use)
{
    int size = (int)strcspn(use->word, "=");
    struct sim_phrase name = sim_phrase("%.*s", size - 1, use->word + 1);
    if (strcmp(name.text, "help") != 0 &&
        options_find(&search->table, name.text) != NULL) {
        return sim_format("write -%s, with two dashes", use->word);
    }
    return use->row != NULL && strcmp(use->row->name, "seed") == 0 &&
                   use->value != NULL && strstr(use->value, "..") != NULL &&
                   options_find(&search->table, "seeds") != NULL
               ? sim_format(
                     "--seed takes one seed; for a range, use --seeds %s",
                     use->value)
               : NULL;
}

static char *setting_as_operand(struct search *search, const char *word)
{
    size_t size = strcspn(word, "=");
    return word[size] == '=' && !is_input(word) &&
                   note_key(search, sim_phrase("%.*s", (int)size, word).text,
                            word + size + 1)
               ? sim_format("'%s' is not a file", word)
               : NULL;
}

static char *check_option(struct search *search, const struct option_use *use,
                          const char *next)
{
    char *error = find_typo(search, use);
    if (error != NULL) {
        return error;
    }
    if (use->row == NULL) {
        return unknown_option(search, use, next);
    }
    /* Listing the options of all commands is slow beside a short run. --node
     * means the same in each, and a flag with nothing after it is right. */
    bool is_bare_flag =
        use->row->value == NULL && use->value == NULL && next == NULL;
    if (is_bare_flag || strcmp(use->spelling.text, "--node") == 0 ||
        !has_other_meaning(search, use->spelling.text)) {
        return NULL;
    }
    return use->row->value == NULL ? flag_with_value(search, use, next)
                                   : wrong_value(search, use);
}

bool mix_ups_explain(const struct help_page *command,
                     const struct help_page *const *pages, int argc,
                     char **argv)
{
    struct search search = {.command = command, .pages = pages};
    size_t count;
    char *error = NULL;
    sim_text_put(&search.notes, "");
    options_list(&search.table, command->options, command->name);
    struct option_use *uses = options_scan(&search.table, argc, argv, &count);
    for (size_t i = 0; i < count; i++) {
        search.n_operands += uses[i].is_operand;
    }
    for (size_t i = 0; i < count && error == NULL; i++) {
        const struct option_use *use = &uses[i];
        if (use->is_operand) {
            search.is_after_operand = true;
            error = setting_as_operand(&search, use->value);
            continue;
        }
        bool has_next = i + 1 < count && use[1].is_operand;
        error = check_option(&search, use, has_next ? use[1].value : NULL);
        if (use->row == NULL || use->row->type == NULL) {
            break; /* The parser stops at an unknown option, and at --help. */
        }
    }
    bool is_found = error != NULL;
    if (is_found) {
        fprintf(stderr, "raftsim: %s\n%s", error, search.notes.bytes);
    }
    free(search.notes.bytes);
    free(error);
    free(uses);
    return is_found;
}
