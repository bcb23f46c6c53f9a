/* The shrinker's rules for single values of a failing scenario. A rule is a
 * function that proposes a replacement for one value. `parameter` is a number
 * given to edits_try(); rules that do not mention it ignore it. None changes
 * what the scenario expects, or makes a fault permanent. */
#ifndef TOOLS_SHRINK_VALUES_H
#define TOOLS_SHRINK_VALUES_H

#include "tools/command/shrink/edits.h"

/* Replaces a nemesis, a recurring fault, with one that never strikes. */
edit_rule values_drop_nemesis;

/* Removes an item of "faults" (an action) or of "network.messages". */
edit_rule values_drop_action;

/* Removes a section, key or list item at depth `parameter` (1: top level). */
edit_rule values_drop;

/* Removes a "raft" key, or a setting that settings_simplify() may have set. */
edit_rule values_tidy;

/* Sets a count or a size to `parameter`, or with 0 to half of what it is. */
edit_rule values_reduce;

/* Replaces a distribution with the `parameter`-th duration in it, from 0. */
edit_rule values_make_constant;

/* Sets a chance within an action to 100%. */
edit_rule values_make_certain;

/* Halves a time in a nemesis, an action or an item of "network.messages". */
edit_rule values_halve;

/* Rounds the times that values_halve covers to multiples of `parameter` us. */
edit_rule values_round;

#endif
