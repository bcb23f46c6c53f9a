/* Internal interface of the code that traces a failure to the user's source. A
 * sim_blame is the simulator's finding of which node broke which rule, and
 * when. A source_trace lists what the node's statements did in a repeated
 * run. */
#ifndef TOOLS_DIAGNOSIS_INTERNAL_H
#define TOOLS_DIAGNOSIS_INTERNAL_H

#include "tools/command/triage/diagnosis/tracing.h"

/* Returns zeroed elements in `memory`, which diagnosis__free() frees. */
void *diagnosis__new(struct diagnosis_memory *memory, size_t count,
                     size_t size);
/* Returns a copy of `text` in `memory`, made safe to print. */
const char *diagnosis__copy(struct diagnosis_memory *memory, const char *text);
void diagnosis__free(struct diagnosis_memory *memory);

/* Appends the stack frame in the JSON `object` to the location's frames, which
 * have room for it. Returns false if it lacks a file, or has neither a line nor
 * a function. */
bool diagnosis__read_frame(struct diagnosis_memory *memory,
                           const struct cJSON *object,
                           struct diagnosis_location *location);

/* Reads `before` source lines above the frame's line, and `after` below it. */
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

/* The result and inputs of a search for the statement that broke the rule. */
struct search {
    struct diagnosis *diagnosis;
    const struct sim_blame *blame;
    const struct source_trace *trace;
};

/* Returns the first read, after the node's restart, of the file that the event
 * `access` wrote or synced, even if it was renamed. Without one, it returns a
 * TRACED_LOOK for that file, or NULL. */
const struct traced_event *
diagnosis__find_read(const struct search *search,
                     const struct traced_event *access);

/* Returns whether the node syncs the file of `write` before its restart. */
bool diagnosis__is_synced(const struct search *search,
                          const struct traced_event *write);

/* Returns the whole diagnosis; the four functions below each fill a part. */
struct diagnosis diagnosis__find(const struct sim_blame *blame,
                                 const struct source_trace *trace);

/* Blames the statement at which a node crashed; returns false if none did. */
bool diagnosis__find_crash(struct diagnosis *diagnosis,
                           const struct source_trace *trace);
/* Sets the statement that made the blamed change of state. */
void diagnosis__find_statement(struct diagnosis *diagnosis,
                               const struct sim_blame *blame,
                               const struct source_trace *trace);
/* Sets the threads that wait, have panicked, or keep catching exceptions. */
void diagnosis__find_threads(struct diagnosis *diagnosis,
                             const struct sim_blame *blame,
                             const struct source_trace *trace);
/* Sets the last lines that the nodes have printed. */
void diagnosis__find_printed(struct diagnosis *diagnosis,
                             const struct source_trace *trace);

/* Adds what the last run of a program has left: its nodes' last lines, and the
 * stack of a crash or a hang, unless a statement is known already. */
void diagnosis__add_notes(struct diagnosis *diagnosis,
                          const struct sim_node_type *type,
                          const struct sim_run_result *result);

/* Blames `found` for a change that the checker saw in step `shown_in`. For a
 * RESPONSE, the event's text says what the node does. */
void diagnosis__set_statement(struct diagnosis *diagnosis,
                              const struct traced_event *found,
                              const struct sim_state_change *change,
                              uint64_t shown_in, bool was_lost);

/* Sets the statement if the node is a shared object, and none is set yet. */
void diagnosis__find_in_adapter(struct diagnosis *diagnosis,
                                const struct sim_scenario *scenario,
                                const struct runner_options *options,
                                const struct runner_outcome *outcome);

/* Says in the statement's text if the evidence points away from it. */
void diagnosis__qualify_statement(struct diagnosis *diagnosis,
                                  const struct sim_blame *blame);

/* Returns the location of a predicate's return, with the lines above it. */
struct diagnosis_location
diagnosis__locate_decision(struct diagnosis *diagnosis,
                           const struct traced_event *item, const char *text);

/* Sets the hint if a source that is shown is newer than its build. `node` is
 * the value of --node, or NULL. */
void diagnosis__warn_of_edits(struct diagnosis *diagnosis, const char *node);

#endif
