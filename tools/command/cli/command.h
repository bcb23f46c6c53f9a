/* What a command of raftsim is given, and the exit codes that all share. */
#ifndef TOOLS_COMMAND_H
#define TOOLS_COMMAND_H

enum exit_code {
    EXIT_AS_EXPECTED = 0,
    EXIT_UNEXPECTED = 1, /* a violation, or an unmet expectation */
    EXIT_BAD_INPUT = 2,  /* the user's mistake: usage, files, scenarios */
    EXIT_BROKEN = 3,     /* a node or the simulator broke its contract */
    EXIT_INTERRUPTED = 130,
};

/* How command lines and files name this project's own Raft. */
#define NODE_BUILTIN "builtin"

/* A sentence on what this build lacks for the command 'view', or NULL. */
extern const char *const cmd_view_lacks;

/* A command line whose options are valid. */
struct command_line {
    const char *program; /* as typed: for commands that a person can paste */
    const char *command;
    void *values; /* the command's struct, as its options filled it */
    char **operands;
    int n_operands;
    char **words; /* all after the program's name; NULL ends them */
};

struct help_page;

/* Parses the options that follow argv's first word, and runs the command. */
enum exit_code command_run(const struct help_page *command, const char *program,
                           int argc, char **argv);

#endif
