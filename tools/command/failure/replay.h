/* A failure that was kept, run again from its decisions. */
#ifndef TOOLS_REPLAY_H
#define TOOLS_REPLAY_H

#include <stdio.h>

#include "tools/command/failure/artifact.h"
#include "tools/command/failure/replay_state.h"

/* A search of other seeds for a failure whose run does not repeat. */
struct replay_search {
    uint64_t runs;   /* 0: there was none */
    uint64_t others; /* runs that failed another check */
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
    bool binary_changed;  /* see artifact_has_other_binary() */
    struct replay_search search;
    bool is_strict; /* an undecided failure counts as failing */
    bool twice;     /* it was run twice, */
    bool differs;   /* and does not repeat still: */
    struct sim_difference difference;
};

/* Runs it again, from its decisions; one that did not repeat from its seed, and
 * twice, side by side. `options` say how it is told, the artifact gives the
 * rest. To be cleared. */
void replay_run(struct artifact *artifact, struct runner_options *options,
                struct runner_outcome *outcome, struct replay *replay);

/* If the failure did not repeat in a run that may be another one, runs its
 * scenario with up to `max_runs` further seeds, until one fails the same check.
 * That run is saved in `directory`. */
void replay_search(const struct artifact *artifact,
                   const struct runner_options *options, uint64_t max_runs,
                   const char *directory, struct replay *replay);

enum replay_state replay_state(const struct replay *replay);

/* These are the words of `raftsim replay`, by state. */
extern const struct replay_words replay_words[REPLAY_STATES];

/* Returns the exit code of a replay whose own run has `code`. */
enum exit_code replay_exit_code(const struct replay *replay,
                                enum exit_code code);

/* It was run once more, and was not the same run: that is what fails. */
void replay_differs(const struct artifact *artifact,
                    const struct sim_result *result, struct replay *replay);

void replay_clear(struct replay *replay);

/* What became of it, for people: a few lines. `implementation` has the words
 * for the one that ran. */
void replay_print(const struct artifact *artifact, const struct replay *replay,
                  const char *implementation, FILE *out);

#endif
