/* Commands and help pages are data. A command is a help_page beside its code,
 * from which its parsing, help, man page and shell completions are made. */
#ifndef TOOLS_HELP_H
#define TOOLS_HELP_H

#include <stdbool.h>
#include <stdio.h>

#include "sim/base/text.h"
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

/* A command takes these after its options, and shells complete them. */
enum help_operands {
    OPERANDS_NONE,
    OPERANDS_SCENARIOS, /* It takes JSON files and shipped scenarios. */
    OPERANDS_FILES,     /* It takes JSON files. */
    OPERANDS_FOLDER,
    OPERANDS_PAGES,
};

struct help_page {
    const char *name; /* An example is "run". The overview has "". */
    char man_section; /* Its man section is '1' (commands), '5' (files) or '7'.
                       */
    /* The purpose is a phrase like "run scenarios and report the results". */
    const char *purpose;
    /* A page that is not a command's has NULL, and no usage or options. */
    enum exit_code (*run)(const struct command_line *line);
    /* This follows the name on a command line. Options it omits are added. */
    const char *usage;
    const struct option_row *options;
    size_t size; /* The struct that they fill has this size. */
    enum help_operands operands;
    /* This ends the error "COMMAND needs ..." for a line without operands. With
     * NULL, that is not an error, or `run` decides. */
    const char *needs;
    bool needs_one; /* Several operands are that error too. */
    const struct help_section *sections;
    void (*verbatim)(FILE *out); /* If set, it prints in place of a page. */
    /* If set, it prints sections from other tables, after the first one. */
    void (*more)(const struct help_format *format, FILE *out);
    /* If set, it prints the page's table for the manual. */
    void (*markdown)(FILE *out);
    /* Prints the table of this name, if the page has several. Returns false,
     * after printing an error, if there is none. */
    bool (*table)(const char *name, FILE *out);
    /* If set, it prints the answer to -h, in place of the usual options. */
    void (*brief)(FILE *out);
};

struct help_format {
    void (*begin)(const struct help_page *page, FILE *out);
    void (*heading)(const char *heading, FILE *out);
    void (*lines)(const struct help_line *lines, FILE *out);
    /* Prints a term on a line of its own, and its meaning. */
    void (*item)(const char *term, const char *text, FILE *out);
};

extern const struct help_format help_as_text;
extern const struct help_format help_as_man;

/* Several pages share these sections. */
extern const struct help_line help_environment[];
extern const struct help_line help_run_exit[];

/* Each command has a section with this heading, which only -h prints. Its terms
 * are names of options, such as "seed", and each text fits on the same line. -h
 * then prints the first two examples, which are in the last section. */
extern const char help_usual_options[];

/* These two lines of an example write lost.json, a scenario that fails. */
extern const char help_failing_scenario[];
extern const char help_failing_scenario_end[];

void help_print(const struct help_page *page, const struct help_format *format,
                FILE *out);

/* Prints what -h shows of a command, in at most 24 lines of 80 columns. */
void help_print_brief(const struct help_page *page, FILE *out);

/* Returns the option's term, such as "-s, --seed N". */
struct sim_phrase help_option_term(const struct option_row *option);

/* Puts the option's default, if it has one, before the full stop of `text`. */
void help_add_preset(struct sim_text *text, const struct option_row *option);

/* Prints the options of `pages`, which NULL ends, as a Markdown table. */
void help_print_option_table(const struct help_page *const *pages, FILE *out);

/* Returns the parts of a SYNOPSIS that must not be broken, to be freed: the
 * usage's words, then "[--seed N]" for each option that the usage does not
 * mention. */
struct strvec help_usage(const struct help_page *page);

/* Prints what may stand for the last of the words that follow the program's
 * name, one a line, with a tab and its meaning. A line in angle brackets stands
 * for files, which a shell completes itself: <file>, <directory>, <json>. */
void help_complete(const struct help_page *overview,
                   const struct help_page *const *pages, int count,
                   char *const *words, FILE *out);

/* Returns the page of this name in `pages`, which NULL ends, or NULL. */
const struct help_page *help_find(const struct help_page *const *pages,
                                  const char *name);

#endif
