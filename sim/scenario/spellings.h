/* Other spellings of a scenario's keys and values, which people guess and which
 * have only one meaning. They are rewritten into the standard spelling, so the
 * reader and all code that edits scenarios know only that one. The reader
 * refuses each of them, so a scenario that it accepts is never rewritten. This
 * header is not installed. */
#ifndef SIM_SCENARIO_SPELLINGS_H
#define SIM_SCENARIO_SPELLINGS_H

#include "sim/scenario/keys.h"

struct sim_synonym {
    const char *given, *meant;
    const char *section; /* A top-level key moves into this one, or NULL. */
    const char *where;   /* The object must allow this key too, or NULL. */
};

/* The synonyms of keys, of the words that select nodes, and of units of time.
 * Rows of one meaning are adjacent, and each table ends with an empty row. */
extern const struct sim_synonym sim_key_synonyms[], sim_selector_synonyms[],
    sim_unit_synonyms[];

/* The words before a node's number, as in "n1". The list ends with NULL. */
extern const char *const sim_node_prefixes[];

/* A fault may name its action under one of the first keys, and then has the
 * action's value under one of the second. Both lists end with NULL. */
extern const char *const sim_action_name_keys[], *const sim_action_value_keys[];

/* Returns the row that a synonym stands for in an object with these keys, or
 * NULL if it does not apply there. */
const struct sim_key *sim_synonym_row(const struct sim_synonym *synonym,
                                      const struct sim_keys *keys);

/* Returns the first synonym of that name that applies there, or NULL. */
const struct sim_synonym *sim_synonym_find(const char *name,
                                           const struct sim_keys *keys);

/* Returns the row that a name stands for in any spelling, or NULL. */
const struct sim_key *sim_key_meant(const struct sim_keys *keys,
                                    const char *name);

/* Returns an error message if a value, given as JSON, could mean two things
 * under another spelling of the key `row`, or else NULL. */
const char *sim_synonym_ambiguity(const struct sim_key *row, const char *value);

/* Returns whether the key takes durations, and so may end with "_ms". */
bool sim_key_takes_time(const struct sim_key *key);

/* Returns whether the text is a valid scenario in the standard spelling. */
bool sim_scenario_is_standard(const char *text, size_t size);

/* Returns a scenario's text in the standard spelling, to be freed, and updates
 * `*size`. Returns NULL if it is not JSON, or if nothing has to change. The
 * scenario need not be valid. */
char *sim_scenario_normalize(const char *text, size_t *size);

/* Works like sim_scenario_normalize(), but faults keep their "until", so that
 * an edit of "at" does not move their end. */
char *sim_scenario_normalize_for_edits(const char *text, size_t *size);

/* --- inside the module ---------------------------------------------------- */

struct draft;
struct draft_value;

/* Rewrites a whole scenario. */
void scenario__normalize(struct draft *draft);

/* Rewrites one value of that type, without its items. (spellings_values.c) */
void scenario__normalize_value(struct draft *draft, struct draft_value *value,
                               const struct sim_key_type *type);

/* Works like sim_synonym_ambiguity(), and may rewrite a word that selects
 * nodes. (ambiguity.c) */
const char *scenario__ambiguity(struct draft *draft, struct draft_value *value,
                                const struct sim_key *row);

extern const char scenario__instant_or_window[], scenario__percent_or_always[],
    scenario__node_or_count[];

/* Turns a number, a pair of numbers or {"min": 1, "max": 5} into milliseconds.
 * Returns false, and changes nothing, for any other value. */
bool scenario__add_milliseconds(struct draft *draft, struct draft_value *value);

#endif
