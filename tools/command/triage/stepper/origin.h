/* Finds the statement of a library from which an effect comes. */
#ifndef TOOLS_STEPPER_ORIGIN_H
#define TOOLS_STEPPER_ORIGIN_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "tools/command/triage/stepper/checkpoint.h"
#include "tools/command/triage/stepper/effect.h"
#include "tools/command/triage/stepper/statements.h"

struct origin {
    struct library_stack stack; /* Empty if no statement was found. */
    uint64_t step;              /* The step in which the statement ran. */
    bool calls_back;            /* The statement calls the adapter. */
    /* The compiler has merged the statement with others. `stack` is that of one
     * that ran shortly before. */
    bool is_earlier;
    /* Where the function has returned that the statement's function, or else
     * its caller, last called in a condition. It may be empty. */
    struct library_stack decision;
    /* If the statement ran because a callback called the library again: the
     * outermost statement whose callback did so. Otherwise it is empty. */
    struct library_stack outer;
    uintptr_t address; /* Of the statement's first instruction. */
    size_t passes;     /* How often the step has run that instruction before. */
};

/* Begin with the first two fields, and zero in the others. */
struct origin_search {
    struct checkpoint *checkpoints; /* Of consecutive steps of one node. */
    size_t count;                   /* At least 1. */

    struct checkpoint *recorded; /* The step that `statements` are of. */
    struct statements statements;
};

/* Returns the origin of an effect that shows in the last step. That is in an
 * earlier step if the effect has only waited for the disk since. */
struct origin origin_of(struct origin_search *search,
                        const struct effect *effect);

/* Returns where the last step last runs that line of `function`. If it does
 * not, or `function` is NULL, returns the beginning of the step's longest call
 * of the library, which most likely handles the input. */
struct origin origin_of_line(struct origin_search *search, const char *function,
                             uint64_t line);

/* Frees the search's own memory, but not the checkpoints. */
void origin_search_free(struct origin_search *search);

#endif
