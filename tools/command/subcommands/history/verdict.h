/* Judges a history, and writes the verdict for people and programs. */
#ifndef TOOLS_HISTORY_VERDICT_H
#define TOOLS_HISTORY_VERDICT_H

#include "sim/base/text.h"
#include "sim/history_formats/operations.h"

/* A zeroed struct has the defaults. */
struct verdict_options {
    uint64_t max_steps;
    struct data_value initial; /* Value that each key starts with. */
    struct sim_linearizability_listener *listener;
};

struct verdict {
    struct operations operations; /* With a `problem` if the file is refused. */
    bool is_read;                 /* Whether the whole file was read. */
    struct sim_history *history;  /* NULL if nothing was checked. */
    struct sim_linearizability found;
    struct sim_linearizability_proof proof; /* Only a failure has one. */
    uint32_t *numbers; /* Index in `operations` for each id of `history`. */
    uint64_t max_steps;
};

/* --- check.c -------------------------------------------------------------- */

/* Reads and checks `size` bytes, which a NUL follows. They have to outlive the
 * verdict, which must not be moved. */
void verdict_check(struct verdict *verdict, const char *text, size_t size,
                   const struct verdict_options *options);
void verdict_free(struct verdict *verdict);

/* Returns the operation of a number in the history. */
const struct operation *verdict_get(const struct verdict *verdict, uint32_t id);

/* --- reason.c: for a history that is not linearizable --------------------- */

/* Adds why no order fits, after a colon, if that can be said briefly. */
void verdict_add_reason(struct sim_text *text, const struct verdict *verdict);

/* Makes remarks on what the user may have meant otherwise. */
void verdict_hint(struct verdict *verdict);

/* --- verdict.c: for people; `name` is the file's -------------------------- */

/* Adds "client 2 read 5". */
void verdict_add_action(struct sim_text *text,
                        const struct operations *operations,
                        const struct operation *operation);

/* Adds all lines, except for "not linearizable": a listener prints that. */
void verdict_add_text(struct sim_text *text, const struct verdict *verdict,
                      const char *name);

/* --- verdict_json.c: one line for programs -------------------------------- */

/* Both return the line, to be freed. */
char *verdict_json(const struct verdict *verdict, const char *path);
char *verdict_json_unopened(const char *path, const char *why);

#endif
