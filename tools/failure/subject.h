/* The one run that a command looks at closely: that of a scenario with a seed,
 * or that of a saved failure, from its decisions. */
#ifndef TOOLS_SUBJECT_H
#define TOOLS_SUBJECT_H

#include "tools/cli/command.h"
#include "tools/failure/artifact.h"
#include "tools/run/draws.h"
#include "tools/run/without.h"

/* All zero but for the program, and for what `runner` is to have: nothing was
 * chosen yet. */
struct subject {
    const char *program;
    const char *path; /* of a scenario or a saved failure */
    char *found;      /* `path`, once subject_read() has looked for it */
    bool has_seed;
    uint64_t seed;
    struct without without;
    char draws[DRAWS_SIZE]; /* or empty */
    struct sim_scenario *scenario;
    struct artifact artifact; /* all zero: `path` is a scenario */
    struct runner_options runner;
};

/* Takes an option that all these commands have, by its key in
 * help_explain_options:
 * --seed, --node, --without, --draws or --rules. False if it is none of them,
 * or after saying on stderr what is wrong with its value. */
bool subject_take(struct subject *subject, int key, const char *value);

/* Reads `path`, and loads the node, for the command "explain" or "view".
 * EXIT_AS_EXPECTED, or, after saying so on stderr, what to exit with. */
enum exit_code subject_read(struct subject *subject, const char *command);

/* The command that runs the same again, quoted for a shell; to be freed. */
char *subject_repeat(const struct subject *subject);

void subject_clear(struct subject *subject);

#endif
