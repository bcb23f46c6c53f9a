/* Runs a subcommand, such as `raftsim run`, and defines the exit codes. */
#ifndef TOOLS_COMMAND_H
#define TOOLS_COMMAND_H

enum exit_code {
    EXIT_AS_EXPECTED = 0,
    EXIT_UNEXPECTED = 1, /* A run had a violation, or an unmet expectation. */
    EXIT_BAD_INPUT = 2,  /* The user's usage, files or scenarios are wrong. */
    EXIT_BROKEN = 3,     /* A node or the simulator itself misbehaved. */
    EXIT_INTERRUPTED = 130,
};

/* Command lines and files call this project's own Raft by this name. */
#define NODE_BUILTIN "builtin"

/* Message on why this build cannot run 'raftsim view'; NULL if it can. */
extern const char *const cmd_view_lacks;

/* A command line whose options have been parsed. */
struct command_line {
    const char *program; /* raftsim's name as typed, for commands to paste. */
    const char *command; /* The subcommand's name, such as "run". */
    void *values;    /* The command's struct, which the options have filled. */
    char **operands; /* The arguments that are not options. */
    int n_operands;
    char **argv; /* All words after the program's name, and NULL. */
};

struct help_page;

/* Runs the subcommand that `command` describes, with its options and function.
 * `argv` is like {"run", "--seed", "1", "a.json"}, and `program` is main()'s
 * argv[0]. `pages`, which NULL ends, has all subcommands, for hints. */
enum exit_code command_run(const struct help_page *command,
                           const struct help_page *const *pages,
                           const char *program, int argc, char **argv);

#endif
