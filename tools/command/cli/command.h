/* This header has a command's arguments, and the exit codes that all share. */
#ifndef TOOLS_COMMAND_H
#define TOOLS_COMMAND_H

enum exit_code {
    EXIT_AS_EXPECTED = 0,
    EXIT_UNEXPECTED = 1, /* A run had a violation, or an unmet expectation. */
    EXIT_BAD_INPUT = 2,  /* The user's usage, files or scenarios are wrong. */
    EXIT_BROKEN = 3,     /* A node or the simulator broke its contract. */
    EXIT_INTERRUPTED = 130,
};

/* Command lines and files call this project's own Raft by this name. */
#define NODE_BUILTIN "builtin"

/* This sentence says what this build lacks for 'view'. It may be NULL. */
extern const char *const cmd_view_lacks;

/* The options of this command line are valid. */
struct command_line {
    /* The name is as typed, for commands that a person can paste. */
    const char *program;
    const char *command;
    void *values; /* The options have filled this struct of the command. */
    char **operands;
    int n_operands;
    char **argv; /* These follow the program's name, and NULL ends them. */
};

struct help_page;

/* Parses the options that follow argv's first word, and runs the command.
 * `pages`, which NULL ends, has the commands that errors compare it with. */
enum exit_code command_run(const struct help_page *command,
                           const struct help_page *const *pages,
                           const char *program, int argc, char **argv);

#endif
