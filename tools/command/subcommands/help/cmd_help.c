/* Implements `raftsim help`, and the overview that raftsim prints without a
 * command. Help pages are compiled in; the manual's are Markdown files. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <unistd.h>

#include "sim/base/text.h"
#include "tools/command/cli/option_types.h"
#include "tools/command/cli/options.h"
#include "tools/command/cli/output.h"
#include "tools/command/cli/self.h"
#include "tools/command/cli/terminal.h"
#include "tools/command/subcommands/help/help_key.h"
#include "tools/command/subcommands/help/installed_headers.h"
#include "tools/command/subcommands/help/manual.h"
#include "tools/command/subcommands/help/pages.h"

struct overview_values {
    bool version;
    bool includedir;
};

static const struct option_row overview_options[] = {
    {.name = "version",
     .letter = 'V',
     OPTION_FIELD(struct overview_values, version),
     .help = "Print the version, and the revision if it is known."},
    {.name = "includedir",
     OPTION_FIELD(struct overview_values, includedir),
     .help =
         "Print the folder that a compiler's -I needs for adapters and glue."},
    {0},
};

/* Prints the build's folder of links to the headers, or the installed one. */
static enum exit_code print_include_folder(void)
{
    char *sources = self_sibling_path("raftsim-include");
    char *folder = realpath(sources, NULL);
    if (folder == NULL) {
        folder = self_installed(RAFTSIM_INCLUDE_DIRECTORY);
    }

    char *header = sim_format("%s/sim/library.h", folder);
    bool is_there = access(header, R_OK) == 0;
    if (is_there) {
        puts(folder);
    } else {
        complain("the headers are not in %s; install them with tools/install, "
                 "or with the package libraftsim-dev",
                 folder);
    }
    free(header);
    free(folder);
    free(sources);
    return is_there ? EXIT_AS_EXPECTED : EXIT_BAD_INPUT;
}

/* Handles the options that need no command. */
static enum exit_code run_overview_option(const struct command_line *line)
{
    const struct overview_values *values = line->values;
    if (values->includedir) {
        return print_include_folder();
    }
    char *revision = self_revision();
    fputs("raftsim " RAFTSIM_VERSION, stdout);
    if (revision[0] != '\0') {
        printf(" (revision %s)", revision);
    }
    putchar('\n');
    free(revision);
    return EXIT_AS_EXPECTED;
}

static const struct help_line description[] = {
    {NULL,
     "A scenario is a JSON file that says how many nodes there are, what goes "
     "wrong and when, what clients do, and what the run must achieve. raftsim "
     "runs it in a simulator with a virtual clock. One seed decides every "
     "delay, loss and crash, so the same scenario and seed always give the "
     "same run. After each step, raftsim checks the properties that Raft "
     "promises."},
    {NULL, "A scenario that comes with raftsim can be given by its name, such "
           "as leader-crash; a file NAME or NAME.json in "
           "the current folder wins. 'scenarios' stands for the folder of all "
           "of them, unless the current folder has one of that name. 'raftsim "
           "help scenarios' lists them, and 'raftsim help format' lists the "
           "keys of a scenario."},
    {NULL, "'raftsim help COMMAND' prints the page about a command, as does "
           "'raftsim COMMAND --help'. 'raftsim COMMAND -h' prints only the "
           "usual options and two examples."},
    {NULL, "Numbers may be hexadecimal with 0x; durations, sizes and shares "
           "are written as 1.5s, 512MiB and 90%. If an option is given "
           "twice, the last value counts. Only --allow, --set, --vary, "
           "--with, the --scenario of hunt and the --node of compare and "
           "measure collect their values."},
    {NULL, NULL},
};

static const struct help_line examples[] = {
    {NULL, "Test a Raft in C:"},
    {"raftsim init", NULL},
    {"cc -g -shared -fPIC -I\"$(raftsim --includedir)\" my_*.c -o my.so", NULL},
    {"raftsim test --node ./my.so --runs required", NULL},
    {NULL, "Test a Raft in Python:"},
    {"raftsim help example > my_raft.py", NULL},
    {"raftsim help example-node > my_node.py", NULL},
    {"raftsim test --node my_node.py --runs 70", NULL},
    {NULL, "Run a shipped scenario with seed 7:"},
    {"raftsim run leader-crash --seed 7", NULL},
    {NULL, "Run ten thousand seeds on all processors:"},
    {"raftsim sweep swarm --seeds 1..10000", NULL},
    {NULL, "Show why a property is violated:"},
    {"raftsim explain lease-beyond-drift", NULL},
    {NULL, NULL},
};

static const struct help_section overview_sections[] = {
    {"DESCRIPTION", description},
    {"EXIT STATUS", help_run_exit},
    {"ENVIRONMENT", help_environment},
    {"EXAMPLES", examples},
    {NULL, NULL},
};

/* Fills `pages` with all help pages whose name is not an alias of a page of the
 * manual, and ends the list with NULL. */
static void
list_pages_without_aliases(const struct help_page *pages[HELP_MAX_PAGES])
{
    for (size_t i = 0; help_pages[i] != NULL; i++) {
        if (!manual_is_alias(help_pages[i]->name)) {
            *pages++ = help_pages[i];
        }
    }
    *pages = NULL;
}

static void print_page_list(const struct help_format *format,
                            bool lists_commands, FILE *out)
{
    struct help_line lines[HELP_MAX_PAGES + 1] = {{NULL, NULL}};
    const struct help_page *pages[HELP_MAX_PAGES];
    size_t count = 0;
    list_pages_without_aliases(pages);
    for (size_t i = 0; pages[i] != NULL; i++) {
        if ((pages[i]->run != NULL) == lists_commands) {
            lines[count].term = pages[i]->name;
            lines[count++].text = pages[i]->purpose;
        }
    }
    format->lines(lines, out);
}

/* Prints the section of the overview that lists the pages of the manual. */
static void print_manual_section(const struct help_format *format, FILE *out)
{
    struct strvec names = manual_names();
    struct sim_text text = {0};
    sim_text_put(&text, "'raftsim help manual' prints its index, and 'raftsim "
                        "help PAGE' one of its pages");
    const char *before = ": ";
    for (size_t i = 0; i < names.count; i++) {
        if (strcmp(names.items[i], "README") != 0) {
            sim_text_add(&text, "%s%s", before, names.items[i]);
            before = ", ";
        }
    }
    sim_text_put(&text, ".");
    if (names.count > 0) {
        format->heading("THE MANUAL", out);
        format->lines(
            (const struct help_line[]){{NULL, text.bytes}, {NULL, NULL}}, out);
    }
    free(text.bytes);
    strvec_free(&names);
}

static void print_generated_sections(const struct help_format *format,
                                     FILE *out)
{
    static const struct help_line installed[] = {
        {RAFTSIM_SCENARIOS, "The shipped scenarios."},
        {RAFTSIM_SCENARIOS "/schema/scenario.schema.json",
         "The JSON Schema of the format."},
        {RAFTSIM_GUIDES "/tools/manual/README.md",
         "The index of the manual, whose pages are beside it."},
        {RAFTSIM_GUIDES "/playground.html",
         "The playground: the simulator in a page for the browser."},
    };
    format->heading("COMMANDS", out);
    print_page_list(format, true, out);
    format->heading("OTHER PAGES", out);
    print_page_list(format, false, out);
    print_manual_section(format, out);
    format->heading("FILES", out);
    for (size_t i = 0; i < sizeof installed / sizeof *installed; i++) {
        char *path = self_installed(installed[i].term);
        /* A man page is made before anything is installed. */
        bool is_there = format == &help_as_man || access(path, R_OK) == 0;
        format->item(path, is_there ? installed[i].text : "Not installed.",
                     out);
        free(path);
    }
}

static void print_option_table(FILE *out)
{
    help_print_option_table(help_pages, out);
}

/* The first command of each group in `help_pages`, and the group's title. */
static const struct help_line command_groups[] = {
    {"test", "Find failures"},
    {"explain", "Understand a failure"},
    {"check", "Other tools"},
    {NULL, NULL},
};

static void print_commands(FILE *out)
{
    const struct help_line *group = command_groups;
    fputs("raftsim is a deterministic simulator for Raft.\n", out);
    for (size_t i = 0; help_pages[i]->run != NULL; i++) {
        const struct help_page *command = help_pages[i];
        if (strcmp(command->name, "hunt") == 0) {
            continue; /* It measures raftsim itself. --help lists it. */
        }
        if (group->term != NULL && strcmp(group->term, command->name) == 0) {
            fprintf(out, "%s:\n", group++->text);
        }
        fprintf(out, "    %-15s%s\n", command->name, command->purpose);
    }
    fputs("\nTry 'raftsim COMMAND -h' or 'raftsim help tutorial'. All pages: "
          "'raftsim --help'\n",
          out);
}

const struct help_page help_overview = {
    .name = "",
    .purpose = "a deterministic simulator for Raft",
    .usage = "COMMAND [ARGUMENT]... | --version | --includedir",
    .run = run_overview_option,
    .options = overview_options,
    .size = sizeof(struct overview_values),
    .sections = overview_sections,
    .more = print_generated_sections,
    .markdown = print_option_table,
    .brief = print_commands,
};

/* --- raftsim help --------------------------------------------------------- */

struct option_values {
    bool man;      /* Print the source of a man page. */
    bool markdown; /* --table: print the page's table as Markdown. */
    bool complete; /* Print completions for a shell. */
};

static const struct option_row options[] = {
    {.name = "man",
     OPTION_FIELD(struct option_values, man),
     .help = "Print the page as the source of a man page: raftsim help --man "
             "run | man -l -"},
    {.name = "table",
     OPTION_FIELD(struct option_values, markdown),
     .help = "Print the table that the manual has for PAGE, as Markdown. "
             "Without PAGE, it is that of all options. The page 'scenario' "
             "has several: write the name of one after it."},
    {.name = "complete",
     OPTION_FIELD(struct option_values, complete),
     .help = "Print what can complete the last WORD of the command line "
             "'raftsim WORD...', one a line. The completions for bash, zsh and "
             "fish use this. Write '--' before the first WORD."},
    {0},
};

static const struct help_line help_description[] = {
    {NULL, "Prints the page about a command or another topic; without PAGE, "
           "the list of commands. 'raftsim --help' lists all pages, and says "
           "where the manual and the shipped scenarios are installed."},
    {NULL, "PAGE may also be a page of the manual, such as tutorial or python. "
           "'raftsim help scenarios' lists the shipped scenarios, and 'raftsim "
           "help seeds' says how to repeat a run."},
    {NULL, "If PAGE is the name of a check, a property or a rule, as a failure "
           "prints it, raftsim says what that means."},
    {NULL, "If PAGE is a key of a scenario, such as cut or network.delay, "
           "raftsim describes that key. The same goes for an option without "
           "its dashes, such as portable. For any other word, raftsim lists "
           "the keys and pages that mention it."},
    {NULL, "'raftsim help schema' prints the JSON Schema of scenario files. "
           "See 'raftsim help format' for its use in editors."},
    {NULL, NULL},
};

static const struct help_line help_exit_status[] = {
    {"0", "The page was printed."},
    {"2", "Wrong usage, or there is no such page."},
    {NULL, NULL},
};

static const struct help_line help_examples[] = {
    {NULL, "Read the tutorial:"},
    {"raftsim help tutorial | more", NULL},
    {NULL, "Look up a check that a failure names:"},
    {"raftsim help election_safety.second_leader_in_term", NULL},
    {NULL, NULL},
};

/* The options that `raftsim help -h` lists. */
static const struct help_line common_options[] = {
    {"man", "print the source of the man page"},
    {"table", "print the page's table as Markdown"},
    {NULL, NULL},
};

static const struct help_section help_sections[] = {
    {"DESCRIPTION", help_description},
    {help_usual_options, common_options},
    {"EXIT STATUS", help_exit_status},
    {"EXAMPLES", help_examples},
    {NULL, NULL},
};

static void print_manual_completions(const char *prefix)
{
    struct strvec names = manual_names();
    for (size_t i = 0; i < names.count; i++) {
        if (strncmp(names.items[i], prefix, strlen(prefix)) == 0) {
            printf("%s\tpage of the manual\n", names.items[i]);
        }
    }
    strvec_free(&names);
}

/* Prints the help page, manual page or description of a check or key named
 * `topic`; for a command, both of its pages. Returns false if the topic is
 * unknown. */
static bool print_topic_text(const char *topic, FILE *out)
{
    const struct help_page *page = help_find(help_pages, topic);
    if (page == NULL || page->run == NULL) {
        /* If the topic is not a command, the manual's page is preferred: it has
         * the same tables as the help page, and explains them. */
        if (manual_print(topic, out)) {
            return true;
        }
        if (page == NULL) {
            return help_describe_check(topic, out) ||
                   help_describe_key(topic, out);
        }
    }
    help_print(page, &help_as_text, out);
    struct output_capture guide;
    output_capture_begin(&guide);
    manual_print(topic, guide.file);
    char *text = output_capture_end(&guide);
    fprintf(out, "%s%s", text[0] != '\0' ? "\n" : "", text);
    free(text);
    return true;
}

/* Prints a topic as text. It is an error if --man or --table is given. */
static enum exit_code print_topic(const struct option_values *values,
                                  const char *name)
{
    /* Accept a link such as "python.md#threads": strip "#..." and ".md". */
    size_t size = strcspn(name, "#");
    size -= size > 3 && strncasecmp(name + size - 3, ".md", 3) == 0 ? 3 : 0;
    char *topic = sim_format("%.*s", (int)size, name);
    struct output_capture capture;
    output_capture_begin(&capture);
    bool is_known = print_topic_text(topic, capture.file);
    is_known |= help_describe_option(topic, is_known ? "\n" : "", capture.file);
    char *text = output_capture_end(&capture);
    bool is_plain = !values->man && !values->markdown;
    if (!is_known) {
        help_refuse(name, false);
    } else if (!is_plain) {
        complain("'%s' has only one format; leave %s out", name,
                 values->man ? "--man" : "--table");
    } else {
        fputs(text, stdout);
    }
    free(text);
    free(topic);
    return is_known && is_plain ? EXIT_AS_EXPECTED : EXIT_BAD_INPUT;
}

static enum exit_code cmd_help(const struct command_line *line)
{
    const struct option_values *values = line->values;
    if (values->complete) {
        const struct help_page *pages[HELP_MAX_PAGES];
        list_pages_without_aliases(pages);
        help_complete(&help_overview, pages, line->n_operands, line->operands,
                      stdout);
        if (line->n_operands == 2 && strcmp(line->operands[0], "help") == 0) {
            print_manual_completions(line->operands[1]);
        }
        return EXIT_AS_EXPECTED;
    }
    const struct help_page *page =
        line->n_operands > 0 ? help_find(help_pages, line->operands[0])
                             : &help_overview;
    bool names_table = values->markdown && page != NULL && page->table != NULL;
    bool is_plain = !values->man && !values->markdown;
    if (line->n_operands > (names_table ? 2 : 1)) {
        options_usage_error(NULL, "help shows one page at a time");
        return EXIT_BAD_INPUT;
    }
    if (page == NULL || (is_plain && page != &help_overview)) {
        return print_topic(values, line->operands[0]);
    }
    if (is_plain) {
        help_print_brief(page, stdout);
    } else if (!values->markdown) {
        help_print(page, &help_as_man, stdout);
    } else if (names_table) {
        const char *name = line->n_operands > 1 ? line->operands[1] : "";
        return page->table(name, stdout) ? EXIT_AS_EXPECTED : EXIT_BAD_INPUT;
    } else if (page->markdown != NULL) {
        page->markdown(stdout);
    } else {
        complain("the page '%s' has no table; leave --table out", page->name);
        return EXIT_BAD_INPUT;
    }
    return EXIT_AS_EXPECTED;
}

const struct help_page help_help = {
    .name = "help",
    .purpose = "print a help page",
    .run = cmd_help,
    .usage = "[PAGE]",
    .options = options,
    .size = sizeof(struct option_values),
    .operands = OPERANDS_PAGES,
    .sections = help_sections,
};
