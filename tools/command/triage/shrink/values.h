/* The shrinker's rules for single values of a failing scenario. A rule is a
 * function that proposes a replacement for one value. `parameter` is the rule's
 * numeric argument, which only the rules that mention it use. No rule changes
 * what the scenario expects, or makes a fault permanent. */
#ifndef TOOLS_SHRINK_VALUES_H
#define TOOLS_SHRINK_VALUES_H

#include "tools/command/triage/shrink/edits.h"

/* Replaces a nemesis, a recurring fault, with one that never strikes. */
edit_rule values_drop_nemesis;

/* Removes an action (a timed fault or request) or a "network.messages" item. */
edit_rule values_drop_action;

/* Removes a section, key or list item at depth `parameter` (1: top level). */
edit_rule values_drop;

/* Restores a default by removing a key: one in the section "raft", or one that
 * the shrinker may have added to simplify, like "keys": 1 in "workload". */
edit_rule values_tidy;

/* Sets a count or a size to `parameter`, or with 0 to half of what it is. */
edit_rule values_reduce;

/* Replaces a random duration with a fixed one: {"uniform": ["1ms", "5ms"]}
 * becomes "1ms" if `parameter` is 0, and "5ms" if it is 1. */
edit_rule values_make_constant;

/* Sets a probability within a nemesis or an action, such as "30%", to 100%. */
edit_rule values_make_certain;

/* Halves a time in a nemesis, an action or an item of "network.messages". */
edit_rule values_halve;

/* Rounds the times that values_halve covers to multiples of `parameter` us. */
edit_rule values_round;

#endif
