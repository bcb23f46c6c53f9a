/* Runs a saved failure (an artifact) again from its recorded random decisions,
 * and says whether it is fixed. That also depends on a search with other seeds
 * (subcommands/replay/search.h). Its rate is how often those failed alike when
 * it was saved. */
#ifndef TOOLS_REPLAY_H
#define TOOLS_REPLAY_H

#include "tools/command/triage/failure/artifact.h"
#include "tools/command/triage/failure/replay_state.h"

/* The runs with other seeds, for a failure that the replay did not show. */
struct replay_search {
    bool is_too_slow; /* The last run was stopped, as further ones would be. */
    bool has_error;   /* Its runs could not be made, which was printed. */
    uint64_t runs;    /* 0 if there was no search. */
    uint64_t n_other_failures; /* Runs that failed in another way. */
    uint64_t n_elsewhere;      /* Of those: the same check, at another place. */
    uint64_t n_rule_broken;    /* Runs that broke `root_cause.rule`. */
    uint64_t n_only_suspect;   /* Of those: the rule's own check has held. */
    uint64_t n_passed;      /* Runs that had the failure's faults and passed. */
    bool found;             /* A run had the same failure. */
    uint64_t seed;          /* Seed of the last run. */
    enum failure_type type; /* Type of the failure that was found. */
    char *saved_path;       /* Path where that run was saved, or NULL. */
};

struct replay {
    enum replay_end end;           /* How the replay's own run ended. */
    struct failure failure;        /* Failure of the replay, if any. */
    bool has_recording;            /* The file has decisions to follow. */
    struct sim_parting divergence; /* Where the run left the recording. */
    /* The saved first step to break a rule; zero if that rule is unchecked. */
    struct root_cause root_cause;
    uint64_t violation_step; /* First step to break that rule now, or 0. */
    bool is_only_suspect;    /* The rule's own check has held all the same. */
    struct rate rate;        /* The saved rate; zero if it no longer applies. */
    bool same_hash;          /* The replay is identical to the saved run. */
    bool
        is_after_hash; /* The guilty step is in the audit, which has no hash. */
    /* It was saved on another machine, and the run passed or differs. */
    bool raftsim_changed;
    bool may_be_mended; /* A later mend of raftsim may change its run. */
    bool is_check_off;  /* The check that failed is off for this node. */
    /* A headline that says in which way it is, if only the run shows that. */
    const char *why_check_is_off;
    bool binary_changed; /* The Raft is another build than the saved one. */
    struct replay_search search;
    /* The runs of a test have broken that rule in the saved function. */
    bool is_broken_in_test;
    /* Where a run that failed the same check went wrong, if not as saved. */
    struct guilty_place other_place;
    bool is_untraced; /* The search's find has no place to compare. */
    bool is_strict;   /* --strict: replay_is_undecided() counts as failing. */
    bool twice;       /* Run twice, because it was saved as not repeatable. */
    bool differs;     /* The two runs differed. */
    struct sim_difference difference; /* How they differed. */
};

/* Runs the saved failure from its decisions, or twice from its seed if it was
 * not reproducible, and fills `outcome` and `replay`. `options` say how the run
 * is printed, and a started `bar`, unless it is NULL, shows its progress. A run
 * that gets too slow after the saved steps is stopped. The caller calls
 * replay_clear(). */
void replay_run(struct artifact *artifact, struct runner_options *options,
                struct progress_bar *bar, struct runner_outcome *outcome,
                struct replay *replay);

/* Makes the end REPLAY_OTHER if the run has left the recording, and then failed
 * the same check at another place in the source. */
void replay_compare_place(const struct artifact *artifact,
                          const struct runner_options *options,
                          const struct runner_outcome *outcome,
                          struct replay *replay);

/* Traces a run that has failed the saved check, if there is a saved place. */
struct guilty_place replay_place_of_run(const struct artifact *artifact,
                                        const struct runner_options *options,
                                        const struct runner_outcome *outcome);

/* Returns whether the saved rule's own check has failed in any run. */
bool replay_breaks_rule(const struct replay *replay);

/* Returns the first recorded step that the run did not make, or 0. */
uint64_t replay_diverged_at(const struct replay *replay);

enum replay_state replay_state(const struct replay *replay);

/* Returns whether the state is REPLAY_STATE_OUTDATED only because a mend of
 * raftsim may have changed the run. */
bool replay_blames_mend(const struct replay *replay);

/* Returns whether the failure is a stall without a guilty step. If its run
 * diverges, only its rate can show a fix. */
bool replay_needs_rate(const struct artifact *artifact,
                       const struct replay *replay);

/* Returns whether it counts as fixed only because enough other seeds passed. */
bool replay_rests_on_rate(const struct replay *replay);

/* The words in which `raftsim replay` reports each state. */
extern const struct replay_labels replay_labels[REPLAY_STATES];

/* Returns the exit code of the replay: `code`, which is that of its own run, or
 * a higher one if the search or the state calls for it. */
enum exit_code replay_exit_code(const struct replay *replay,
                                enum exit_code code);

/* Records that a repetition of the run was different, so that the replay's
 * failure becomes FAILURE_NOT_REPEATABLE. */
void replay_set_differs(const struct artifact *artifact,
                        const struct sim_run_result *result,
                        struct replay *replay);

void replay_clear(struct replay *replay);

/* Prints in a few lines what became of the failure. `implementation` names the
 * Raft that ran. */
void replay_print(const struct artifact *artifact, const struct replay *replay,
                  const char *implementation, FILE *out);

#endif
