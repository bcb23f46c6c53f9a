/* Commands and help pages are data. A command is a help_page beside its code,
 * from which its parsing, help, man page and shell completions are made. */
#ifndef TOOLS_HELP_H
#define TOOLS_HELP_H

#include <stdio.h>

#include "tools/command/cli/command.h"
#include "tools/command/cli/options.h"

/* A line is one of these:
 *   {NULL, "text"}     a paragraph;
 *   {"term", "text"}   a term and its meaning; a term that begins with spaces
 *                      belongs to the one above;
 *   {"code", NULL}     a line that is printed as it is;
 *   {NULL, NULL}       the end. */
struct help_line {
    const char *term;
    const char *text;
};

struct help_section {
    const char *heading; /* NULL ends the list. */
    const struct help_line *lines;
};

struct help_format;

/* What a command takes besides options, for shell completions. */
enum help_operands {
    OPERANDS_NONE,
    OPERANDS_SCENARIOS, /* JSON files and shipped scenarios. */
    OPERANDS_FILES,     /* JSON files. */
    OPERANDS_FOLDER,    /* Names of directories. */
    OPERANDS_PAGES,     /* Names of help pages. */
};

/* A page that is not a command's has no `run`, `usage` or `options`. */
struct help_page {
    const char *name;    /* Such as "run"; "" for the overview. */
    char man_section;    /* '5' (files) or '7'; a command's is always '1'. */
    const char *purpose; /* Such as "run scenarios and report the results". */
    enum exit_code (*run)(const struct command_line *line);
    const char *usage; /* Such as "FILE..."; the other options are added. */
    const struct option_row *options;
    size_t size; /* Size of the struct that the options fill. */
    enum help_operands operands;
    /* End of the error "COMMAND needs ..." if no operand is given, such as "a
     * file with a history". With NULL, that is no error, or `run` decides. */
    const char *needs;
    bool needs_one; /* Whether several operands are that error too. */
    const struct help_section *sections;

    /* Optional callbacks that print generated text. */
    void (*verbatim)(FILE *out); /* In place of the whole page. */
    void (*brief)(FILE *out);    /* In place of what -h prints. */
    void (*markdown)(FILE *out); /* The page's only table, for the manual. */
    /* Prints the Markdown table `name` of several; false if it is unknown. */
    bool (*table)(const char *name, FILE *out);
    /* Prints further sections, after the first of `sections`. */
    void (*more)(const struct help_format *format, FILE *out);
};

/* The callbacks that print a page as text, or as a man page. */
struct help_format {
    void (*begin)(const struct help_page *page, FILE *out); /* The title. */
    void (*heading)(const char *heading, FILE *out);
    void (*lines)(const struct help_line *lines, FILE *out);
    /* Prints one term, such as an option, on its own line, and its meaning. */
    void (*item)(const char *term, const char *text, FILE *out);
};

extern const struct help_format help_as_text;
extern const struct help_format help_as_man;

/* Lines that pages share: on environment variables, and on exit codes. */
extern const struct help_line help_environment[];
extern const struct help_line help_run_exit[];

/* Heading of the section of common options, which only -h prints. Its terms are
 * option names, such as "seed", and each text fits on that line. */
extern const char help_usual_options[];

/* Lines 1 and 2 of a shell command that writes lost.json, a scenario that
 * fails. Several pages use it in their examples. */
extern const char help_failing_scenario[];
extern const char help_failing_scenario_end[];

void help_print(const struct help_page *page, const struct help_format *format,
                FILE *out);

/* Prints what -h shows of a command, in at most 24 lines of 80 columns: usage,
 * common options, and the first two examples of the last section. */
void help_print_brief(const struct help_page *page, FILE *out);

/* Returns the option's term, such as "-s, --seed N". */
struct sim_phrase help_option_term(const struct option_row *option);

/* Puts the option's default, if it has one, before the full stop of `text`. */
void help_add_preset(struct sim_text *text, const struct option_row *option);

/* Prints the options of `pages`, which NULL ends, as a Markdown table. */
void help_print_option_table(const struct help_page *const *pages, FILE *out);

/* Returns the unbreakable parts of a SYNOPSIS, to be freed: the usage's words,
 * then "[--seed N]" for each option that the usage does not mention. */
struct strvec help_usage(const struct help_page *page);

/* Prints the completions of the last of the `count` arguments in `words`, one a
 * line, with a tab and its meaning. `overview` is the page of raftsim itself.
 * The lines <file>, <directory> and <json> ask the shell to complete paths. */
void help_complete(const struct help_page *overview,
                   const struct help_page *const *pages, int count,
                   char *const *words, FILE *out);

/* Returns the page of this name in `pages`, which NULL ends, or NULL. */
const struct help_page *help_find(const struct help_page *const *pages,
                                  const char *name);

#endif
