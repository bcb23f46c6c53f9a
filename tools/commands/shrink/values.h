/* The rules for single values (edits.h). None touches what a failure is
 * measured by, or makes the world harder for good. */
#ifndef TOOLS_SHRINK_VALUES_H
#define TOOLS_SHRINK_VALUES_H

#include "tools/commands/shrink/edits.h"

/* A nemesis never comes. */
edit_rule values_mute;

/* A step of the script, or a rule for a message, is left out. */
edit_rule values_drop_action;

/* What stands at the depth `parameter` is left out: a section, a key, an item
 * of a list. */
edit_rule values_drop;

/* A setting is left out that was there to keep things simple. */
edit_rule values_tidy;

/* A count or a size becomes `parameter`; with 0, half of what it is. */
edit_rule values_lessen;

/* A distribution becomes the duration that stands in it at the position
 * `parameter`. */
edit_rule values_fix;

/* A chance within an action becomes 100%. */
edit_rule values_certain;

/* A time within a nemesis, an action or a rule for a message is halved, */
edit_rule values_halve;

/* or becomes the nearest multiple of `parameter` microseconds. */
edit_rule values_round;

#endif
