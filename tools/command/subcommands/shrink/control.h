/* Runs the shrinker's control (shrink/shrink.h) as a raftsim command in a
 * process of its own: this command with another node, or one that was built
 * with a correct library. */
#ifndef TOOLS_SHRINK_CONTROL_H
#define TOOLS_SHRINK_CONTROL_H

#include "tools/command/shrink/shrink.h"

struct control {
    char *command;    /* Owned path or name; NULL if there is no control. */
    const char *node; /* Value of --node, or NULL for the command's own. */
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
