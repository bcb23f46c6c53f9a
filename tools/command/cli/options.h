/* Options are rows of a table. A row names a field of the command's struct;
 * parsing, help, man pages, completions, the manual's table and the command
 * lines of workers (child processes that do the runs) all follow from it.
 *
 * The syntax is GNU's: long options may be shortened while they stay
 * unambiguous, options may follow operands, and `--` ends them. If an option is
 * given twice, the last counts, unless it is a list. The parser uses
 * getopt_long(), so a process can parse only one command line. */
#ifndef TOOLS_OPTIONS_H
#define TOOLS_OPTIONS_H

#include "tools/command/cli/strvec.h"

#define OPTIONS_MAX 48u /* The most options of one command. */

struct option_row;

/* How an option's field is parsed from text, and turned back into text. */
struct option_type {
    /* Parses `text` (NULL for a flag), which outlives the field. Returns false
     * after options_refuse(). */
    bool (*read)(const struct option_row *row, const char *text, void *field);
    /* Adds each value in the field to `values` as text; none if the field is
     * zero. It may be NULL if no option of this type is forwarded. */
    void (*write)(const void *field, struct strvec *values);
    /* Computes the default for a row without a `preset`. It may be NULL. */
    void (*preset)(void *field);
    /* Releases what `read` has allocated. It may be NULL. */
    void (*release)(void *field);
    /* Whether workers get one word, "--name=value", for wrapper scripts. */
    bool is_joined;
};

/* What a shell offers as the value, beside the row's choices. HINT_NODE offers
 * the names of Rafts, and HINT_KEY the keys of scenarios. */
enum option_hint { HINT_NONE, HINT_FILE, HINT_DIRECTORY, HINT_NODE, HINT_KEY };

/* The command lines to which an option is passed on. Each value includes those
 * before it. An option that can change a result needs the last one. */
enum option_forwarding {
    FORWARD_NEVER,
    FORWARD_TO_WORKERS, /* Those of worker processes. */
    FORWARD_TO_REPRO,   /* Printed commands that reproduce a run. */
};

/* A row is an option or a group of them. An all-zero row ends a list. */
struct option_row {
    const char *name;  /* Long form without its dashes, such as "seed". */
    char letter;       /* Short form, such as 's' for -s, or 0. */
    const char *value; /* The N of "--seed N" in help; NULL for a flag. */
    const struct option_type *type;
    size_t offset;      /* Offset of the field in the command's struct. */
    const char *preset; /* Default, as it would be typed; NULL leaves zero. */
    uint64_t max;       /* Largest number; 0 means UINT64_MAX. */
    const char *const *choices; /* Values to suggest; ends with NULL. */
    enum option_hint hint;
    enum option_forwarding forwarding;
    /* Commands that take the option, as in "run sweep"; NULL: all. */
    const char *commands;
    /* Whether it serves the commands that start this one as their worker. */
    bool is_for_workers;
    const char *help; /* One paragraph, to which the default is appended. */
    /* NULL, or shared rows that take this row's place. Their offsets count
     * from this row's `offset`, and they have no groups themselves. */
    const struct option_row *group;
};

/* All options of one command. */
struct option_table {
    struct option_row rows[OPTIONS_MAX];
    size_t count;
};

/* Fills the table with those of `rows` (NULL: none) and of their groups that
 * `command` takes. The last is --help, which alone has no type and no field. */
void options_list(struct option_table *table, const struct option_row *rows,
                  const char *command);

/* Returns the row for a name such as "seed", or NULL. */
const struct option_row *options_find(const struct option_table *table,
                                      const char *name);
/* Returns the row for an argument such as "--seed" or "-s", or NULL. */
const struct option_row *options_find_spelled(const struct option_table *table,
                                              const char *word);

/* An option or operand as it was typed. */
struct option_use {
    const char *word; /* the item of argv that begins it, as "--se=1" */
    bool is_operand;
    const struct option_row *row; /* the option; NULL if it is unknown */
    struct sim_phrase spelling; /* "-s", or "--seed" even if it is shortened */
    /* the value or operand, or what is joined to a flag as in -j4; or NULL */
    const char *value;
    bool is_joined; /* whether `value` is in `word`, as in --seed=1 */
};

/* Returns the options and operands before any "--", in their order, to be
 * freed. It reads no value, prints nothing, and leaves argv as it is. */
struct option_use *options_scan(const struct option_table *table, int argc,
                                char **argv, size_t *count);

enum options_result {
    OPTIONS_GOOD,
    OPTIONS_HELP,  /* --help was given, and what follows it is not read. */
    OPTIONS_BRIEF, /* The same for -h, which asks for the short help. */
    OPTIONS_WRONG, /* The reason is on stderr. */
};

/* Sets the fields of `values`, which are zero, from the presets and then from
 * argv. Moves the operands to the end of argv, from `*first_operand` on. Call
 * options_release() whatever it returns. */
enum options_result options_parse(const struct option_table *table, int argc,
                                  char **argv, void *values,
                                  int *first_operand);

/* Turns `values` back into `arguments`, in the rows' order: adds each option
 * whose `forwarding` is at least this one, unless it is zero or its default. */
void options_write(const struct option_table *table, const void *values,
                   enum option_forwarding forwarding, struct strvec *arguments);

/* Frees what options_parse() has allocated in `values`. */
void options_release(const struct option_table *table, void *values);

/* --- for types and commands ----------------------------------------------- */

/* Reads an unsigned number of 64 bits, decimal or 0x hexadecimal, and nothing
 * else: no sign, no space, no overflow. */
bool options_number(const char *text, uint64_t *value);

/* Prints "raftsim: --NAME 'TEXT': " and the formatted advice to stderr.
 * Returns false. */
bool options_refuse(const char *name, const char *text, const char *format, ...)
    __attribute__((format(printf, 3, 4)));

/* Prints to stderr that `given` is an unknown `what` ("command"), and suggests
 * the nearest of the `count` words in `known` if one is near. */
void options_unknown(const char *what, const char *given,
                     const char *const *known, size_t count);

/* Tells the user on stderr, after a usage error, to read the help page named
 * `page`, or the overview if that is NULL. */
void options_suggest_help(const char *page);

/* Prints a usage error of `command` with that hint. Returns false. */
bool options_usage_error(const char *command, const char *problem);

#endif
