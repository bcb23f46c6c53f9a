/* The command `init` writes the example Raft in C and its adapter. */
#include <assert.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "sim/base/text.h"
#include "tools/command/cli/atomic_file.h"
#include "tools/command/cli/embedded.h"
#include "tools/command/cli/help.h"
#include "tools/command/cli/input.h"
#include "tools/command/cli/option_types.h"
#include "tools/command/cli/options.h"
#include "tools/command/cli/quoting.h"
#include "tools/command/cli/terminal.h"

static const struct example_file {
    const char *name, *text;
    const char *vital_line; /* What --with-bug leaves out, or NULL. */
} files[] = {
    {"my_raft.h", embedded_my_raft_h, NULL},
    {"my_raft.c", embedded_my_raft_c,
     "        (raft->voted_for == 0 || raft->voted_for == candidate) &&\n"},
    {"my_node.c", embedded_my_node_c, NULL},
};

#define N_FILES (sizeof files / sizeof *files)

struct option_values {
    bool with_bug;
};

static const struct option_row options[] = {
    {.name = "with-bug",
     OPTION_FIELD(struct option_values, with_bug),
     .help = "Leave one line out of my_raft.c, so that a server can vote twice "
             "in a term."},
    {0},
};

/* Returns the contents of the file, to be freed. */
static char *contents_of(const struct example_file *file, bool with_bug)
{
    if (!with_bug || file->vital_line == NULL) {
        return sim_format("%s", file->text);
    }
    const char *line = strstr(file->text, file->vital_line);
    assert(line != NULL);
    return sim_format("%.*s%s", (int)(line - file->text), file->text,
                      line + strlen(file->vital_line));
}

/* Returns whether the file, of `size` bytes, is as this command writes it. */
static bool is_unchanged(const struct example_file *file, size_t size,
                         bool with_bug)
{
    char *ours = contents_of(file, with_bug);
    char *found =
        size == strlen(ours) ? input_read_any(file->name, &size) : NULL;
    bool is_same = found != NULL && strcmp(found, ours) == 0;
    free(found);
    free(ours);
    return is_same;
}

/* Returns whether writing the file loses nothing, and prints why not. */
static bool may_write(const struct example_file *file)
{
    struct stat status;
    if (lstat(file->name, &status) != 0) {
        return true;
    }
    size_t size = (size_t)status.st_size;
    if (S_ISREG(status.st_mode) &&
        (is_unchanged(file, size, false) || is_unchanged(file, size, true))) {
        return true;
    }
    complain("%s exists and is not the example, so nothing was written; move "
             "it, or use another folder",
             file->name);
    return false;
}

static void print_next_commands(const char *program, bool with_bug)
{
    char *include = quoting_command(program, "--includedir", NULL);
    char *test = quoting_with_node(program, "test", NULL, "./my.so");
    printf("Wrote my_raft.h and my_raft.c, a Raft %s, and its adapter "
           "my_node.c.\n"
           "Build and test them:\n"
           "    cc -g -shared -fPIC -I\"$(%s)\" my_raft.c my_node.c -o my.so\n"
           "    %s %s\n",
           with_bug ? "with one bug" : "in C", include, test,
           with_bug ? "--stop-after 1" : "--runs 1000");
    free(test);
    free(include);
}

static enum exit_code cmd_init(const struct command_line *line)
{
    const struct option_values *values = line->values;
    if (line->n_operands > 0) {
        options_usage_error(line->command,
                            "init takes no argument; it writes a Raft in C "
                            "into the current folder");
        return EXIT_BAD_INPUT;
    }
    for (size_t i = 0; i < N_FILES; i++) {
        if (!may_write(&files[i])) {
            return EXIT_BAD_INPUT;
        }
    }

    for (size_t i = 0; i < N_FILES; i++) {
        char *text = contents_of(&files[i], values->with_bug);
        bool is_written = atomic_file_write(files[i].name, text, strlen(text));
        free(text);
        if (!is_written) {
            return EXIT_BAD_INPUT;
        }
    }
    print_next_commands(line->program, values->with_bug);
    return EXIT_AS_EXPECTED;
}

static const struct help_line description[] = {
    {NULL, "Write three files into the current folder, and print the commands "
           "that build and test them:"},
    {"my_raft.h, my_raft.c", "A small, correct Raft in C, which knows nothing "
                             "of raftsim."},
    {"my_node.c", "Its adapter. Change this file to connect your own library, "
                  "as 'raftsim help adapters' describes."},
    {NULL, "A file is replaced only if it is still as this command wrote it. "
           "The help pages example-c-header, example-c and example-c-node "
           "print the same files. For Python, see 'raftsim help tutorial'."},
    {0},
};

static const struct help_line common_options[] = {
    {"with-bug", "let a server vote twice in a term"},
    {0},
};

static const struct help_line exit_status[] = {
    {"0", "The files were written."},
    {"2", "Another file is in the way, a file cannot be written, or the "
          "command line is wrong."},
    {0},
};

static const struct help_line examples[] = {
    {NULL, "Write the example, build it, and test it:"},
    {"raftsim init", NULL},
    {"cc -g -shared -fPIC -I\"$(raftsim --includedir)\" my_*.c -o my.so", NULL},
    {"raftsim test --node ./my.so --runs required", NULL},
    {NULL, "Write it with a bug for raftsim to find:"},
    {"raftsim init --with-bug", NULL},
    {0},
};

static const struct help_section sections[] = {
    {"DESCRIPTION", description},
    {help_usual_options, common_options},
    {"EXIT STATUS", exit_status},
    {"EXAMPLES", examples},
    {0},
};

const struct help_page help_init = {
    .name = "init",
    .purpose = "write a small Raft in C and its adapter, to start from",
    .run = cmd_init,
    .usage = "",
    .options = options,
    .size = sizeof(struct option_values),
    .sections = sections,
};
