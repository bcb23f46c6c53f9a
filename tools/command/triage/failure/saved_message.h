/* Recognises a saved failure by its message, whatever its check is called now.
 * The check of a program's crash names a line, which edits move, and earlier
 * releases had other checks. */
#ifndef TOOLS_SAVED_MESSAGE_H
#define TOOLS_SAVED_MESSAGE_H

#include "tools/command/triage/failure/artifact.h"

/* Returns whether the failure may have another check now. */
bool saved_message_matters(const struct artifact *artifact,
                           const struct sim_node_type *type);

/* Returns whether the `failure` of the latest run has the saved message. */
bool saved_message_is_failure(const struct artifact *artifact,
                              const struct sim_node_type *type,
                              const struct sim_run_result *result,
                              const struct failure *failure);

/* Returns whether the latest run had the saved crash, but only as a remark. */
bool saved_message_is_remark(const struct artifact *artifact,
                             const struct sim_node_type *type);

#endif
