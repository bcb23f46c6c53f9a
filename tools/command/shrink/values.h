/* The shrinker's rules for single values of a failing scenario. A rule proposes
 * a replacement for one value, and may use a number, `parameter`. None changes
 * what the scenario expects, or makes a fault permanent. */
#ifndef TOOLS_SHRINK_VALUES_H
#define TOOLS_SHRINK_VALUES_H

#include "tools/command/shrink/edits.h"

/* Replaces a nemesis, a recurring fault, with one that never strikes. */
edit_rule values_drop_nemesis;

/* Removes an action (a timed fault or request), or a message's delay or
 * loss. */
edit_rule values_drop_action;

/* Removes a section, key or list item at the nesting depth `parameter`. */
edit_rule values_drop;

/* Leaves out a setting that an earlier pass added to remove randomness. */
edit_rule values_tidy;

/* Sets a count or a size to `parameter`, or with 0 to half of what it is. */
edit_rule values_reduce;

/* Replaces a distribution with the `parameter`-th duration in it, from 0. */
edit_rule values_make_constant;

/* Sets a chance within an action to 100%. */
edit_rule values_make_certain;

/* Halves a time within a nemesis, an action or a rule for a message. */
edit_rule values_halve;

/* Rounds the times that values_halve covers to multiples of `parameter` us. */
edit_rule values_round;

#endif
