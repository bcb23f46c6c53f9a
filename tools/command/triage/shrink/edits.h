/* The shrinker's engine for changing single values anywhere in a failing
 * scenario. A rule (edit_rule) gets one value and the definition of its key,
 * and proposes a replacement. So a new key of the format needs no code here. */
#ifndef TOOLS_SHRINK_EDITS_H
#define TOOLS_SHRINK_EDITS_H

#include "tools/command/triage/shrink/shrink.h"
#include "tools/command/triage/shrink/tree.h"

/* One value in a scenario, as a rule sees it. */
struct edit_site {
    const struct shrink *shrink; /* The state of the shrinker. */
    uint64_t parameter;          /* Rule's argument (a depth, say), or 0. */
    const cJSON *item;           /* The value itself. */
    struct sim_key key;          /* Definition of the value's key. */
    const char *section;         /* Top-level key at or above the value. */
    unsigned depth;              /* Nesting depth; 1 for a top-level key. */
    bool is_in_raft;             /* Whether a key "raft" encloses `item`. */
};

/* Returns another value, a JSON null to leave it out, or NULL if there is
 * nothing to try. The values within one that is changed are not visited. */
typedef cJSON *edit_rule(const struct edit_site *site);

/* Applies as many of the rule's changes to `shrink->best`, the best failing
 * scenario so far, as keep it failing and achieve `gain`, the required
 * improvement. The rule gets `parameter` in its edit_site. Removes emptied
 * lists and sections. Returns whether it applied any change. */
bool edits_try(struct shrink *shrink, edit_rule *rule, uint64_t parameter,
               enum shrink_gain gain);

/* Takes over the scenario, and returns it with each of the rule's changes
 * applied with a chance of `ppm` in a million. */
cJSON *edits_draw(struct shrink *shrink, cJSON *scenario, edit_rule *rule,
                  uint64_t parameter, uint32_t ppm);

/* Returns the key definition of `child`, a member or an item of a valid value
 * of `key`. Its `type` is NULL if the format does not define that level. */
struct sim_key edits_key_below(const struct sim_key *key, const cJSON *child);

#endif
