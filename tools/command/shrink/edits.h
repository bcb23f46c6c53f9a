/* Changes single values, wherever they stand in a scenario.
 *
 * A rule looks at one value with its row in the table of keys, and says what
 * may stand in its place. So a new key of the format is shrunk like the others
 * of its form, without a word about it here. */
#ifndef TOOLS_SHRINK_EDITS_H
#define TOOLS_SHRINK_EDITS_H

#include "tools/command/shrink/shrink.h"
#include "tools/command/shrink/tree.h"

/* One value in a scenario, as a rule sees it. */
struct edit_site {
    const struct shrink *shrink;
    uint64_t parameter; /* Argument of the rule. */
    const cJSON *item;
    struct sim_key key;  /* Its row in the table of keys. */
    const char *section; /* Top-level key at or above the value. */
    unsigned depth;      /* Nesting depth; 1 for a top-level key. */
    bool is_in_raft;     /* Whether it is within any key "raft". */
};

/* Returns another value, a JSON null to leave it out, or NULL if there is
 * nothing to try. The values within one that is changed are not visited. */
typedef cJSON *edit_rule(const struct edit_site *site);

/* Makes as many of the rule's changes as possible. Lists and sections that
 * become empty go as well. Returns true if any. */
bool edits_try(struct shrink *shrink, edit_rule *rule, uint64_t parameter,
               enum shrink_gain gain);

/* Returns the scenario, which is taken over, with some of the rule's changes:
 * each has this chance. */
cJSON *edits_draw(struct shrink *shrink, cJSON *scenario, edit_rule *rule,
                  uint64_t parameter, uint32_t ppm);

/* Returns the row of a member or an item of a valid value, whose row is `key`.
 * It has no `type` if the table does not go that deep. */
struct sim_key edits_key_below(const struct sim_key *key, const cJSON *child);

#endif
