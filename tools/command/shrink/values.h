/* The rules for single values (edits.h). None touches what a failure is
 * measured by, or makes the world harder for good. */
#ifndef TOOLS_SHRINK_VALUES_H
#define TOOLS_SHRINK_VALUES_H

#include "tools/command/shrink/edits.h"

/* Makes a nemesis never strike. */
edit_rule values_drop_nemesis;

/* Leaves out a step of the script, or a rule for a message. */
edit_rule values_drop_action;

/* Leaves out what stands at the depth `parameter`: a section, a key, or an item
 * of a list. */
edit_rule values_drop;

/* Leaves out a setting that was there to keep things simple. */
edit_rule values_tidy;

/* Sets a count or a size to `parameter`, or with 0 to half of what it is. */
edit_rule values_reduce;

/* Replaces a distribution with its duration at the position `parameter`. */
edit_rule values_make_constant;

/* Sets a chance within an action to 100%. */
edit_rule values_make_certain;

/* Halves a time within a nemesis, an action or a rule for a message. */
edit_rule values_halve;

/* Rounds such a time to the nearest multiple of `parameter` microseconds. */
edit_rule values_round;

#endif
