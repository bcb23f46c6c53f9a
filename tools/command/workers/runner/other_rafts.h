/* Applies a scenario's key "other_rafts", which says what the scenario needs of
 * a Raft other than the built-in one, and how it changes for such a Raft.
 *
 * The key is resolved in the scenario's text, so that every command makes the
 * same run, and a saved failure holds what has run. */
#ifndef TOOLS_OTHER_RAFTS_H
#define TOOLS_OTHER_RAFTS_H

#include "sim/base/remarks.h"
#include "sim/node.h"
#include "tools/command/cli/input.h"
#include "tools/command/cli/strvec.h"

#define OTHER_RAFTS_KEY "other_rafts"

/* The JSON pointer of the remark on a need that the node does not meet. */
#define OTHER_RAFTS_NEED_POINTER "/" OTHER_RAFTS_KEY "/need"

/* With this setting, any Raft runs a scenario as the built-in one does. */
#define OTHER_RAFTS_IGNORED OTHER_RAFTS_KEY "=null"

/* What a scenario needs and a node lacks. */
struct unmet_needs {
    uint32_t features;  /* A sum of SIM_FEATURE_... */
    bool builtin;       /* Whether it needs the built-in Raft. */
    uint32_t abilities; /* A sum of ABILITY_... */
    bool is_demanded; /* They follow from the user's keys, and not from "need".
                       */
};

static inline bool unmet_needs_any(struct unmet_needs needs)
{
    return needs.features != 0 || needs.abilities != 0 || needs.builtin;
}

/* Returns whether the key changes the file at `path` for nodes of `type`. */
bool other_rafts_changes(const char *path, const struct sim_node_type *type);

/* Does what settings_apply() does, and resolves the key for nodes of `type`,
 * unless that is NULL. Settings of the key come before that, and the others
 * after it, so that they win. The key's "need" stays only if it is unmet.
 * `changes`, unless it is NULL, gets remarks on what the key has changed. */
char *other_rafts_apply(const struct sim_node_type *type,
                        const struct strvec *settings,
                        struct sim_remarks *changes, const char *path,
                        char *bytes, size_t *size);

/* Returns what nodes of `type` lack of the "need" in a scenario's text. */
struct unmet_needs other_rafts_unmet(const struct input_text *text,
                                     const struct sim_node_type *type);

#endif
