/* Scales the number of random cases that a property test tries. */
#ifndef TESTS_SUPPORT_EFFORT_H
#define TESTS_SUPPORT_EFFORT_H

#include <stdlib.h>

/* Returns `count` in the long tests, which set the environment variable
 * RAFTSIM_LONG, and otherwise a quarter of it, rounded up. */
static inline unsigned effort(unsigned count)
{
    return getenv("RAFTSIM_LONG") != NULL ? count : (count + 3) / 4;
}

#endif
