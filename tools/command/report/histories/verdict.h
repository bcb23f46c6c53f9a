/* Checks a recorded history of client operations for linearizability, and
 * writes the verdict as text or JSON. */
#ifndef TOOLS_HISTORY_VERDICT_H
#define TOOLS_HISTORY_VERDICT_H

#include "sim/base/text.h"
#include "sim/checks/history_formats/operations.h"

/* The options of a check. A zeroed struct has the defaults. `listener` is told
 * of a violation at once, before the proof is built. */
struct verdict_options {
    uint64_t max_steps;        /* Search steps for each key; 0: the default. */
    struct data_value initial; /* Value that each key starts with. */
    struct sim_linearizability_listener *listener; /* Or NULL. */
};

struct verdict {
    struct operations operations; /* With a `problem` if the file is refused. */
    bool is_read;                 /* Whether the file could be parsed. */
    struct sim_history *history;  /* NULL if nothing was checked. */
    struct sim_linearizability found; /* The checker's result. */
    /* Evidence of a violation, if any. */
    struct sim_linearizability_proof proof;
    uint32_t *numbers;  /* Index in `operations` for each id of `history`. */
    uint64_t max_steps; /* The limit on search steps that was used. */
};

/* --- check.c -------------------------------------------------------------- */

/* Reads and checks `size` bytes, which a NUL follows. They have to outlive the
 * verdict, which must not be moved. */
void verdict_check(struct verdict *verdict, const char *text, size_t size,
                   const struct verdict_options *options);
void verdict_free(struct verdict *verdict);

/* Returns the file's operation that has this id in `verdict->history`. */
const struct operation *verdict_get(const struct verdict *verdict, uint32_t id);

/* --- reason.c: for a history that is not linearizable --------------------- */

/* Appends ": " and a brief reason why no sequential order exists, if known. */
void verdict_add_reason(struct sim_text *text, const struct verdict *verdict);

/* Adds hints, such as to try --initial-value, to `operations.notes`. */
void verdict_hint(struct verdict *verdict);

/* --- verdict.c: text for people ------------------------------------------- */

/* Appends what the operation did, such as "client 2 read 5". */
void verdict_add_action(struct sim_text *text,
                        const struct operations *operations,
                        const struct operation *operation);

/* Appends the operations that fit no order, and why, as indented lines. */
void verdict_add_contradiction(struct sim_text *text,
                               const struct verdict *verdict);

/* Appends the report on the file `name`, except the line "not linearizable". */
void verdict_add_text(struct sim_text *text, const struct verdict *verdict,
                      const char *name);

/* --- verdict_json.c: one line for programs -------------------------------- */

/* Returns the verdict on the file at `path` as JSON, to be freed. */
char *verdict_json(const struct verdict *verdict, const char *path);
/* Returns JSON, to be freed, that says `why` the file could not be read. */
char *verdict_json_unopened(const char *path, const char *why);

#endif
