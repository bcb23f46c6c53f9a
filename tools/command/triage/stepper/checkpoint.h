/* A checkpoint is a fork of this process that waits just before a step of a
 * node, and makes reruns of that step in forks of its own. */
#ifndef TOOLS_STEPPER_CHECKPOINT_H
#define TOOLS_STEPPER_CHECKPOINT_H

#include <stdbool.h>
#include <stdint.h>

#include "tools/command/triage/stepper/rerun.h"
#include "tools/command/workers/process/child.h"

struct checkpoint {
    uint64_t step; /* The step's number in the run. */
    struct child process;
    struct rerun_memory *memory;
};

/* Returns memory that may serve several checkpoints, or NULL if there is not
 * enough. child_unshare() frees it. */
struct rerun_memory *checkpoint_share_memory(void);

/* Returns whether this process has other threads, which no fork has. */
bool checkpoint_lacks_threads(void);

/* Returns a checkpoint of this moment. If there can be no fork, all reruns
 * fail. */
struct checkpoint checkpoint_take(uint64_t number, const struct node_step *step,
                                  struct rerun_memory *memory);

/* Returns how often the instruction at position `stop` has run before. */
size_t checkpoint_count_passes(const struct instructions *instructions,
                               size_t stop);

/* Makes a rerun, which fails if the checkpoint is exhausted. */
enum rerun_result checkpoint_try(struct checkpoint *checkpoint,
                                 const struct rerun *rerun);

/* Returns whether the checkpoints that share its memory have done all the work
 * that a search may do, or a rerun was interrupted or has blocked for good. */
bool checkpoint_is_exhausted(const struct checkpoint *checkpoint);

/* Ends its processes. */
void checkpoint_free(struct checkpoint *checkpoint);

#endif
