/* The one run that a command looks at closely: that of a scenario with a seed,
 * or that of a saved failure, from its decisions. */
#ifndef TOOLS_SUBJECT_H
#define TOOLS_SUBJECT_H

#include "tools/failure/artifact.h"
#include "tools/run/request.h"

/* All zero but for the request, and for what `runner` is to have beside its
 * simulation: nothing was read yet. */
struct subject {
    struct run_request request;
    const char *program;
    char *path; /* of a scenario or a saved failure */
    struct sim_scenario *scenario;
    struct artifact artifact; /* all zero: `path` is a scenario */
    struct runner_options runner;
};

/* Reads the line's one operand, and loads the node. EXIT_AS_EXPECTED, or, after
 * saying so on stderr, what to exit with. */
enum exit_code subject_read(struct subject *subject,
                            const struct command_line *line);

/* The command that runs the same again, quoted for a shell; to be freed. */
char *subject_repeat(const struct subject *subject);

void subject_clear(struct subject *subject);

#endif
