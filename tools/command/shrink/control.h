/* The control of a shrunk scenario is a run of it without the defect, which has
 * to be as expected. What is left of a failure is a regression test only if
 * correct code passes it.
 *
 * The control is a raftsim command, run as a process of its own: this one with
 * another node, or one that was built with a correct library. */
#ifndef TOOLS_SHRINK_CONTROL_H
#define TOOLS_SHRINK_CONTROL_H

#include <stdbool.h>
#include <stdint.h>

#include "tools/command/shrink/oracle.h"

enum control_result {
    CONTROL_PASSES,
    CONTROL_FAILS,
    CONTROL_UNUSABLE, /* It did not run the scenario, and said why on stderr. */
    CONTROL_STOPPED,  /* The oracle stopped before it had an answer. */
};

/* A zeroed struct means that there is no control. */
struct control {
    char *command;    /* The control owns this path or name. */
    const char *node; /* It runs this borrowed node, or with NULL its own. */
};

/* Returns the control that `word` names: "builtin", the name of an adapter, or
 * a path that ends in ".so" is a node for this command, which was started as
 * `program`; anything else is a command. */
struct control control_of(const char *word, const char *program);

/* Returns its name for messages: the node, or else the command. */
const char *control_name(const struct control *control);

/* Runs the scenario with the seeds from `first` to `last`. */
enum control_result control_run(const struct control *control,
                                const struct cJSON *scenario, uint64_t first,
                                uint64_t last, const struct oracle *oracle);

#endif
