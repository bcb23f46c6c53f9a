/* Internal interface of the code that traces a failure to the user's source. */
#ifndef TOOLS_DIAGNOSIS_INTERNAL_H
#define TOOLS_DIAGNOSIS_INTERNAL_H

#include "tools/command/diagnosis/tracing.h"

/* Allocate in the arena: zeroed elements, or a copy that is safe to print. */
void *diagnosis__new(struct diagnosis_memory *memory, size_t count,
                     size_t size);
const char *diagnosis__copy(struct diagnosis_memory *memory, const char *text);
void diagnosis__free(struct diagnosis_memory *memory);

/* Appends the object to the location's frames, which have room for it. Returns
 * false if it lacks a file or a line. */
bool diagnosis__read_frame(struct diagnosis_memory *memory,
                           const struct cJSON *object,
                           struct diagnosis_location *location);

/* Reads the lines before and after the frame's own from its file. */
void diagnosis__read_source(struct diagnosis_memory *memory,
                            struct diagnosis_frame *frame, uint32_t before,
                            uint32_t after);

/* Returns a location with `text`, the event's innermost frames, and `before`
 * and `after` lines of source. A file below the working folder gets a relative
 * path. */
struct diagnosis_location diagnosis__locate(struct diagnosis_memory *memory,
                                            const struct traced_event *item,
                                            const char *text, uint32_t before,
                                            uint32_t after);

/* The inputs and the result of the search for the guilty statement. */
struct search {
    struct diagnosis *diagnosis;
    const struct sim_blame *blame;
    const struct source_trace *trace;
};

/* Returns the restart's first read of the file that `access` has written or
 * synced, by any name that it gets afterwards; or NULL. */
const struct traced_event *
diagnosis__find_read(const struct search *search,
                     const struct traced_event *access);

/* Returns the diagnosis for the simulator's `blame` and the traced events. */
struct diagnosis diagnosis__find(const struct sim_blame *blame,
                                 const struct source_trace *trace);

/* The stages of diagnosis__find(). The first returns true for a crash. */
bool diagnosis__find_crash(struct diagnosis *diagnosis,
                           const struct source_trace *trace);
void diagnosis__find_statement(struct diagnosis *diagnosis,
                               const struct sim_blame *blame,
                               const struct source_trace *trace);
void diagnosis__find_threads(struct diagnosis *diagnosis,
                             const struct sim_blame *blame,
                             const struct source_trace *trace);
void diagnosis__find_printed(struct diagnosis *diagnosis,
                             const struct source_trace *trace);

#endif
