/* The shrinker reduces a failing scenario: to less time, to fewer nodes,
 * clients and faults, and to no randomness.
 *
 * A scenario that fails is changed, and a change stays if a run of it still
 * fails in the same way: the same property, by the same check. The same passes
 * (passes.c), largest cuts first, reduce it in each of three forms:
 *
 *   1. As it came. Several seeds are tried for each change, because what
 *      matters is that the failure can still happen.
 *   2. As a script of its run: each fault that struck, and each command of a
 *      client, is an action at its time, with its nodes.
 *   3. With the remaining randomness scripted too: elections, and the delay or
 *      loss of each message. Now every seed has to fail.
 *
 * That is one round (rounds.c). The first has few seeds for each change, so
 * that there is a result early; later ones have more, while the result is large
 * and still improves. Effort is counted in steps, so the result does not depend
 * on speed.
 *
 * A result that does not depend on the nodes' random numbers is preferred
 * (independence.c). Any other one says so in its file.
 *
 * With a control, a change stays only if the control passes it, so that the
 * result is a regression test.
 *
 * The passes edit the scenario's JSON, so that every key can be shrunk, and
 * the result is a file that a person could have written. */
#ifndef TOOLS_SHRINK_H
#define TOOLS_SHRINK_H

#include "tools/command/triage/shrink/oracle.h"

/* A small run has at most this many steps, and actions (faults, requests). */
#define SHRINK_FEW_STEPS 300u
#define SHRINK_FEW_ACTIONS 12u

enum shrink_form {
    SHRINK_RANDOM,   /* The scenario as it came, with random faults. */
    SHRINK_SCRIPT,   /* A script of timed faults that still needs its seed. */
    SHRINK_ANY_SEED, /* A script that has to fail with every seed. */
};

/* A reproducer: a scenario, and a run in which it fails. */
struct repro {
    struct cJSON *scenario; /* Owned. */
    enum shrink_form form;
    struct failing_run run;
};

enum control_result {
    CONTROL_PASSES,
    CONTROL_FAILS,
    CONTROL_UNUSABLE, /* The control could not run, and printed why. */
    CONTROL_STOPPED,  /* Time ran out, or an interrupt came. */
};

/* The shrinker's state. The caller sets the options of `oracle`, and the fields
 * up to `needs_control`. It may embed the struct to give callbacks context. */
struct shrink {
    struct oracle oracle;
    /* Runs the control with seeds `first` to `last`; NULL if there is none. */
    enum control_result (*run_control)(const struct shrink *self,
                                       const struct cJSON *scenario,
                                       uint64_t first, uint64_t last);
    void (*on_progress)(struct shrink *self); /* Optional; after each change. */
    bool needs_control; /* Whether to give up if the control fails the input. */

    enum control_result control_result; /* Control's result on the input. */
    struct failing_run original; /* The input's run; no result is larger. */
    uint64_t n_original_values;  /* JSON values in the input's scenario. */
    uint64_t max_actions;        /* Limit on the actions of a result. */
    uint64_t max_total_steps;    /* Limit on the steps of a candidate's run. */
    struct repro best;           /* The working copy, which passes change. */
    struct repro result;         /* The smallest reproducer of all rounds. */
    bool is_smaller;             /* Whether `result` improves on the input. */

    struct repro independent; /* The smallest independent one, or all zero. */
    struct repro examined;    /* The last result tried for independence. */
    bool needs_timing;        /* Whether `result` is not known to have it. */

    /* A stall (a failure to make progress) is costly to wait for. So changes
     * are tried with a short wait, and `best` is verified now and then: it has
     * to stall for all the time that the scenario allows. If it does not, the
     * changes since the last verification are undone, and the wait becomes
     * longer. */
    uint64_t wait_us;        /* The short wait; 0 for that of the scenario. */
    struct repro verified;   /* The best at the last verification. */
    uint64_t verified_spent; /* `oracle.spent` at the last verification. */
    bool is_verified;        /* Whether `best` still equals `verified`. */

    uint32_t seeds_per_change; /* Seeds for a short run; long ones get fewer. */
    uint64_t fresh_seed;       /* First seed that was never tried. */
    struct sim_prng prng;      /* Source of random variants. */
    const char *stage;         /* Current stage, in words for the user. */
    uint64_t stage_limit;      /* `oracle.spent` at which the stage ends. */
    uint64_t n_tried, n_accepted; /* Counts of changes tried, and kept. */
};

/* --- rounds.c ------------------------------------------------------------- */

/* Sets the input: the scenario's text with its seed's random choices written
 * out (`expanded`), that seed, and how the run fails. */
void shrink_init(struct shrink *shrink, const char *expanded, uint64_t seed,
                 const struct failure *failure);

/* Shrinks the input into `result`. `recording`, or NULL, has the decisions of
 * its run, which had `steps`, in case the seed no longer shows the failure.
 * Returns false if the failure does not show, or the control cannot be used. */
bool shrink_run(struct shrink *shrink, struct sim_recording *recording,
                uint64_t steps);

/* Ends the workers, and frees the scenarios. */
void shrink_free(struct shrink *shrink);

/* --- shrink.c: one change at a time --------------------------------------- */

/* What a change has to achieve besides failing. A run's weight is its steps,
 * plus ten for each action. A change of form is always a gain. */
enum shrink_gain {
    /* No demand: the run may be heavier, except in SHRINK_ANY_SEED. */
    SHRINK_SIMPLER,
    SHRINK_NO_HEAVIER, /* The weight must not grow. */
    SHRINK_LIGHTER,    /* The weight has to fall. */
    SHRINK_ROUNDER,    /* The weight may grow by 4, to get round numbers. */
};

/* Returns whether the scenario has neither random faults nor a workload. */
bool repro_is_script(const struct repro *repro);

/* Returns the number of timed actions and "network.messages" items in the
 * scenario or, unless it is a script, `run.actions` if that is more. */
uint64_t repro_actions(const struct repro *repro);

/* Returns the size for a reader: its steps, plus ten for each action. */
uint64_t repro_weight(const struct repro *repro);

bool repro_is_small(const struct repro *repro); /* See SHRINK_FEW_STEPS. */

/* Returns a rank, where less is better. A scenario that needs its seed is of
 * less use, but a small one is better than any large one. */
uint64_t repro_rank(const struct repro *repro);

/* Makes `to` a copy of `from`. */
void repro_assign(struct repro *to, const struct repro *from);

/* Returns the budget for trying one change, in the unit of `oracle.spent`. */
uint64_t shrink_change_budget(const struct shrink *shrink);

/* Begins a stage, a series of passes that share one budget, and names it. */
void shrink_begin_stage(struct shrink *shrink, const char *stage);

/* Returns whether the stage's budget or the time is up, or on an interrupt. */
bool shrink_is_over(const struct shrink *shrink);

/* Returns a copy of the scenario of `best`, for the caller to change. */
struct cJSON *shrink_copy(const struct shrink *shrink);

/* Takes over a changed scenario. If that fails in the same way, with any of the
 * seeds tried, and achieves `gain`, makes it `best` and returns true. */
bool shrink_try(struct shrink *shrink, struct cJSON *changed,
                enum shrink_gain gain);

/* Like shrink_try(), for a scenario in `form`, which may differ from best's. */
bool shrink_try_form(struct shrink *shrink, struct cJSON *changed,
                     enum shrink_form form, enum shrink_gain gain);

/* Tries SHRINK_VARIANTS scenarios (taken over) side by side, each with a few
 * fresh seeds. The first that fails becomes `best` if it is lighter; returns
 * whether it did. Not for the form SHRINK_ANY_SEED. */
#define SHRINK_VARIANTS 8u
bool shrink_try_variants(struct shrink *shrink,
                         struct cJSON *variants[SHRINK_VARIANTS]);

/* Tries fresh seeds for a run of `best` that achieves `gain`. Returns whether
 * it took one that is over an eighth lighter (any, with SHRINK_SIMPLER). */
bool shrink_try_seeds(struct shrink *shrink, enum shrink_gain gain);

/* Returns whether `scenario`, unchanged, fails in the same way with each of up
 * to 200 seeds. If so, a copy becomes `best`, in the form SHRINK_ANY_SEED. */
bool shrink_try_any_seed(struct shrink *shrink, const struct cJSON *scenario);

/* A set of independent changes. Derive from the struct to add context. */
struct shrink_changes {
    size_t count;
    /* Returns a new scenario with each change i for which `chosen[i]`. */
    struct cJSON *(*apply)(const struct shrink_changes *self,
                           const bool *chosen);
};

/* Applies as many of them as possible, by delta debugging: all at once, or
 * else halves, and so on. Returns true if it applied any. */
bool shrink_try_all(struct shrink *shrink, const struct shrink_changes *changes,
                    enum shrink_gain gain);

/* Returns a new scenario that has each change with a chance of `ppm`/10^6. */
struct cJSON *shrink_apply_random(struct shrink *shrink,
                                  const struct shrink_changes *changes,
                                  uint32_t ppm);

/* Returns whether a control passed the input, so must pass every change. */
bool shrink_is_controlled(const struct shrink *shrink);

/* Returns whether the control is unused, or passes `n_seeds` from `seed` on. */
bool shrink_control_passes(const struct shrink *shrink,
                           const struct cJSON *scenario, uint64_t seed,
                           uint64_t n_seeds);

/* --- results.c ------------------------------------------------------------ */

/* Makes the verified reproducer `from` the best, with the short wait again. */
void shrink_resume(struct shrink *shrink, const struct repro *from);

/* Verifies `best` (see `wait_us`) and copies it to `verified`, or else reverts
 * it and returns false. Unless `needed`, it puts off a stall's check, and
 * returns true, until the runs since the last one have cost as much as it. */
bool shrink_verify(struct shrink *shrink, bool needed);

/* Makes the original failure the first result, and derives the size limits. */
void shrink_begin_results(struct shrink *shrink);

/* Makes `best` the result if it ranks no worse and is within the size limits.
 * `is_confirmed` says that it fails with every seed. */
void shrink_offer(struct shrink *shrink, bool is_confirmed);

/* Shortens the "progress_within" of a stall to the default, if it still fails.
 * Sets `is_smaller` if the result has fewer steps or actions than the input, or
 * is small and has fewer values in its scenario. */
void shrink_finish_results(struct shrink *shrink);

/* --- passes.c, variants.c, resolve.c, expectations.c ---------------------- */

/* Runs all passes (kinds of simplification), until none changes `best`. */
void shrink_reduce(struct shrink *shrink);

/* Rounds the times of `best`, and removes settings that make no difference. */
void shrink_polish(struct shrink *shrink);

/* Unless the best is small or fails with any seed, tries random variants of it
 * until one is lighter. Returns true if one was. */
bool variants_try(struct shrink *shrink);

/* Tries removing the keys of all features that the Raft lacks. */
bool shrink_drop_lacking(struct shrink *shrink);

/* Replaces each "one_of" (a random choice) with the alternative drawn. */
void shrink_resolve(struct cJSON *scenario);

/* Removes the keys of "expect", which a shorter run may miss, except
 * "progress_within", "keeps_promises", "despite_faults", "no_leaks" and the one
 * that `failure` is about, whose list indexes it updates in `failure`. */
void shrink_expectations(struct cJSON *scenario, struct failure *failure);

/* --- write.c -------------------------------------------------------------- */

/* Returns whether the script may force election timeouts. That could break a
 * lease, and nodes that wait for the script make no progress by themselves. */
bool shrink_may_expire(const struct shrink *shrink);

/* Turns the best's run into a script of this form. `recording`, or NULL, is
 * followed in place of the seed. Returns false if no such script fails. */
bool shrink_write_script(struct shrink *shrink, enum shrink_form form,
                         struct sim_recording *recording);

/* Turns the best's run into a script that expires the timers itself, and has no
 * "random_seed". If it returns false, `best` may no longer fail. */
bool shrink_write_unpinned(struct shrink *shrink);

/* Records a run of `best`, a script, and tries the script of that run in the
 * form SHRINK_ANY_SEED. Returns whether that became the best. */
bool shrink_rewrite_script(struct shrink *shrink);

/* Scripts which node times out when in `best`, and returns true, if that makes
 * the run lighter. */
bool shrink_write_elections(struct shrink *shrink);

/* Returns whether the best is a script that fails with each of many seeds, if
 * need be after fixing what the nodes draw and what a crash leaves on disk. */
bool shrink_confirm_any_seed(struct shrink *shrink);

/* --- independence.c ------------------------------------------------------- */

/* Looks for a form of the result that does not depend on the nodes' random
 * numbers, and keeps it in `independent`. `best` has to be set anew. */
void shrink_seek_independence(struct shrink *shrink);

/* Makes that the result unless it is much larger, and sets `needs_timing`. */
void shrink_prefer_independent(struct shrink *shrink);

/* --- describe.c ----------------------------------------------------------- */

/* Gives the result its description (what happens in it, and what goes wrong)
 * and the seed and timing that it needs, and sorts its keys for reading. `file`
 * and `seed` are where the failure came from, and `node` is the value of --node
 * that it was shrunk with. */
void shrink_describe(struct shrink *shrink, const char *file,
                     unsigned long long seed, const char *node);

#endif
