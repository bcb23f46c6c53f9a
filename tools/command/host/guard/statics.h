/* Finds the static variables of an adapter that nodes share, by comparing them
 * after each call of a node. A variable is shared if a node changes a byte that
 * another node has changed before. So a table that is filled once does not
 * count, nor does an array with an element for each node.
 *
 * The names go to the crash record at once, because the run may crash. */
#ifndef TOOLS_GUARD_STATICS_H
#define TOOLS_GUARD_STATICS_H

#include <stdbool.h>

/* Copies the variables. Returns false if there is none to watch. */
bool statics_begin(void);

/* Attributes all changes since the last comparison to the latest call. */
void statics_compare(void);

void statics_end(void);

#endif
