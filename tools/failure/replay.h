/* A failure that was kept, run again from its decisions. */
#ifndef TOOLS_REPLAY_H
#define TOOLS_REPLAY_H

#include <stdio.h>

#include "tools/failure/artifact.h"

/* What became of a failure. */
enum replay_end {
    REPLAY_SAME,        /* the same thing goes wrong */
    REPLAY_OTHER,       /* something else does */
    REPLAY_FIXED,       /* nothing does any more */
    REPLAY_OUTDATED,    /* nothing does, but raftsim has changed (machine.h) */
    REPLAY_INTERRUPTED, /* by Ctrl-C: nothing is known */
};

/* A search of other seeds for a failure that raftsim can no longer repeat. */
struct replay_search {
    uint64_t runs; /* 0: there was none */
    bool found;
    uint64_t seed;          /* of the last run */
    enum failure_type type; /* of the failure, if it was found */
    char *saved;            /* the path of the new failure, or NULL */
};

struct replay {
    enum replay_end end;
    struct failure failure; /* of this run */
    bool follows;           /* there were decisions to follow */
    struct sim_parting parting;
    bool same_hash;       /* the very same run */
    bool raftsim_changed; /* since it was saved, for this node */
    struct replay_search search;
    bool twice;   /* it was run twice, */
    bool differs; /* and does not repeat still: */
    struct sim_difference difference;
};

/* Runs it again, from its decisions; one that did not repeat from its seed, and
 * twice, side by side. `options` say how it is told, the artifact gives the
 * rest. To be cleared. */
void replay_run(struct artifact *artifact, struct runner_options *options,
                struct runner_outcome *outcome, struct replay *replay);

/* If the failure did not repeat and raftsim has changed, runs its scenario with
 * up to `max_runs` further seeds, until one fails the same check. That run is
 * saved in `directory`. */
void replay_search(const struct artifact *artifact,
                   const struct runner_options *options, uint64_t max_runs,
                   const char *directory, struct replay *replay);

/* Returns the exit code of a replay whose own run has `code`. */
enum exit_code replay_exit_code(const struct replay *replay,
                                enum exit_code code);

/* Returns whether the replay's own run failed. */
bool replay_has_failure(enum replay_end end);

/* It was run once more, and was not the same run: that is what fails. */
void replay_differs(const struct artifact *artifact,
                    const struct sim_result *result, struct replay *replay);

void replay_clear(struct replay *replay);

/* "same", "other", "fixed", "outdated", "interrupted" */
const char *replay_word(enum replay_end end);

/* The end with that word; REPLAY_INTERRUPTED if there is none. */
enum replay_end replay_end_named(const char *word);

/* What became of it, for people: a few lines. `implementation` has the words
 * for the one that ran. */
void replay_print(const struct artifact *artifact, const struct replay *replay,
                  const char *implementation, FILE *out);

#endif
