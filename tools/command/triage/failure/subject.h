/* Loads the one run that `explain` or `view` is about, its subject: a scenario
 * with a seed, or a saved failure with its recorded decisions. */
#ifndef TOOLS_SUBJECT_H
#define TOOLS_SUBJECT_H

#include "tools/command/triage/failure/artifact.h"
#include "tools/command/workers/runner/other_rafts.h"
#include "tools/command/workers/runner/request.h"
#include "tools/command/workers/runner/source.h"

/* Before subject_read(), set `request` and any field of `runner` except
 * `simulation`, and leave the rest zero. */
struct subject {
    struct run_request request; /* The options of the command line. */
    const char *program; /* argv[0], for the commands that are printed. */
    char *path;          /* Path of a scenario or of a saved failure. */
    struct sim_scenario *scenario;
    struct scenario_source source;  /* Zero for a saved failure. */
    struct unmet_needs unmet_needs; /* Those of the key "other_rafts". */
    struct artifact artifact;     /* The saved failure; zero for a scenario. */
    struct runner_options runner; /* How the run is made and printed. */
};

/* Reads the file that the one operand names, and loads the Raft to run. Returns
 * EXIT_AS_EXPECTED, or another exit code after printing why. */
enum exit_code subject_read(struct subject *subject,
                            const struct command_line *line);

/* Returns the quoted `run` or `replay` command that repeats it, to be freed. */
char *subject_repeat(const struct subject *subject);

void subject_clear(struct subject *subject);

#endif
