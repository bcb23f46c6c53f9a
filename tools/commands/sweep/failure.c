#include "tools/commands/sweep/failure.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"

struct sweep_failure sweep_failure_of(const struct outcome *outcome,
                                      char *repeat)
{
    static const struct outcome_failure none;
    const struct outcome_failure *from =
        outcome->failure != NULL ? outcome->failure : &none;
    struct sweep_failure failure = {
        .seed = outcome->seed,
        .id = from->id,
        .steps = outcome->steps,
        .problem = sim_strdup(from->problem),
        .detail = sim_strdup(from->detail),
        .last_steps =
            sim_strdup(from->last_steps != NULL ? from->last_steps : "")};
    failure.repeat = repeat;
    memcpy(failure.hash, outcome->hash, sizeof failure.hash);
    return failure;
}

void sweep_failure_free(struct sweep_failure *failure)
{
    free(failure->saved);
    free(failure->problem);
    free(failure->detail);
    free(failure->repeat);
    free(failure->last_steps);
}

bool sweep_failure_same_end(const struct sweep_failure *a,
                            const struct sweep_failure *b)
{
    return strcmp(a->id.what, b->id.what) == 0 &&
           strcmp(a->hash, b->hash) == 0 && a->steps == b->steps;
}

void sweep_failure_describe(const char *where,
                            const struct sweep_failure *failure)
{
    if (failure == NULL) {
        fprintf(stderr, "    %s: as expected\n", where);
        return;
    }
    fprintf(stderr, "    %s: %s", where, failure->problem);
    if (failure->hash[0] != '\0') {
        fprintf(stderr, " (hash %s)", failure->hash);
    }
    fputc('\n', stderr);
}

struct sweep_failure sweep_failure_copy(const struct sweep_failure *failure)
{
    struct sweep_failure copy = *failure;
    copy.saved = NULL;
    copy.problem = sim_strdup(failure->problem);
    copy.detail = sim_strdup(failure->detail);
    copy.repeat = sim_strdup(failure->repeat);
    copy.last_steps = sim_strdup(failure->last_steps);
    return copy;
}

/* Of two texts the lesser one, whichever came first. */
static void choose(char **text, const char *other)
{
    if (strcmp(other, *text) < 0) {
        free(*text);
        *text = sim_strdup(other);
    }
}

void sweep_failure_join(struct sweep_failure *failure,
                        const struct sweep_failure *other)
{
    if (strcmp(failure_exactly(&other->id), failure_exactly(&failure->id)) <
        0) {
        failure->id = other->id;
    }
    choose(&failure->problem, other->problem);
    choose(&failure->detail, other->detail);
    choose(&failure->repeat, other->repeat);
    choose(&failure->last_steps, other->last_steps);
}
