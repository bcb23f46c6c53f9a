/* Makes a failure small: less time, fewer nodes, clients and faults, no
 * chance.
 *
 * A scenario that fails is changed, and a change stays if a run of it still
 * fails in the same way: the same property, by the same check. The same passes
 * (passes.c), largest cuts first, reduce it in each of three forms:
 *
 *   1. As it came. Several seeds are tried for each change, because what
 *      matters is that the failure can still happen.
 *   2. With its run written down: each fault that struck, and each command of a
 *      client, is a step at its time, with its nodes.
 *   3. With the rest of chance written down as well: elections, and the fate of
 *      messages. Now every seed has to fail.
 *
 * That is one round (rounds.c). The first has few seeds for each change, so
 * that there is a result early; later ones have more, while the result is large
 * and they gain. Effort is counted in steps and not by the clock, so the result
 * is the same on every machine that has the time.
 *
 * With a control (control.h) a change stays only if correct code passes it as
 * well, so that what comes out is a regression test.
 *
 * It is the scenario's JSON that is changed, so that all that the format can
 * say can be shrunk, and what comes out is what a person could have written. */
#ifndef TOOLS_SHRINK_H
#define TOOLS_SHRINK_H

#include "sim/random/prng.h"
#include "tools/command/cli/progress_bar.h"
#include "tools/command/shrink/control.h"
#include "tools/command/shrink/oracle.h"

/* A failure of at most this size can be read. */
#define SHRINK_FEW_STEPS 300u
#define SHRINK_FEW_ACTIONS 12u

enum shrink_form {
    SHRINK_RANDOM,   /* The scenario is as it came. */
    SHRINK_SCRIPT,   /* Each fault has its time, but it needs its seed. */
    SHRINK_ANY_SEED, /* Each seed has to fail. */
};

/* This scenario fails in this run. */
struct repro {
    struct cJSON *scenario; /* The struct owns it. */
    enum shrink_form form;
    struct failing_run run;
};

struct shrink {
    struct oracle oracle;
    struct control control;             /* It is zeroed if there is none. */
    enum control_result control_result; /* The control is asked again only if it
                                         passed the original failure. */
    bool needs_control; /* Any run that does less fails too, except on the
                           control. */
    struct failing_run
        original;               /* No result may be larger than this failure. */
    uint64_t n_original_values; /* Its scenario has so many values. */
    uint64_t max_actions;       /* A result has at most so many. */
    uint64_t max_total_steps;   /* This limits a run on the way there. */
    struct repro best;          /* The passes work on this one. */
    struct repro result;        /* It is the smallest of all rounds. */
    bool is_smaller;            /* The result is smaller than the failure. */

    /* Waiting for progress is most of what a stall costs. So changes are tried
     * with a short wait, and from time to time the best has to stall for all of
     * "progress_within". If it does not, the changes since the last such check
     * are undone, and the wait becomes longer. */
    uint64_t wait_us;      /* With 0, the scenario decides. */
    struct repro verified; /* It was the best at the last check, run in full. */
    uint64_t verified_spent; /* This was `oracle.spent` then. */
    bool is_verified;        /* No change was taken since. */

    uint32_t seeds_per_change;    /* Long runs get fewer. */
    uint64_t fresh_seed;          /* No seed from here on was tried. */
    struct sim_prng prng;         /* It draws the variants. */
    uint64_t stage_limit;         /* The present form is left at this effort. */
    uint64_t n_tried, n_accepted; /* They count changes. */
    const char *stage;            /* The progress bar shows it. */
    struct progress_bar bar;
    bool reports_progress; /* Lines of JSON take the place of the bar. */
    uint64_t started_us;
};

/* --- rounds.c ------------------------------------------------------------- */

/* Shrinks the scenario of `best`, with the seed of its run, into `result`.
 * `recording`, or NULL, has the decisions of the run, which had `steps`, in
 * case the seed does not show the failure any more. Returns false if the
 * failure does not show, or the control cannot be used. */
bool shrink_run(struct shrink *shrink, struct sim_recording *recording,
                uint64_t steps);

/* --- shrink.c: one change at a time --------------------------------------- */

/* A change has to gain one of these. */
enum shrink_gain {
    SHRINK_SIMPLER, /* The run may grow, since another seed makes up for it.
                       Without chance, it may not. */
    SHRINK_NO_HEAVIER,
    SHRINK_LIGHTER,
    SHRINK_ROUNDER, /* It may cost a few steps. */
};

/* Returns whether its faults and requests are all steps: it has no nemeses and
 * no workload. */
bool repro_is_script(const struct repro *repro);

/* Returns the steps and rules of a script, or else the actions that took effect
 * in the run. */
uint64_t repro_actions(const struct repro *repro);

uint64_t repro_weight(const struct repro *repro);

bool repro_is_small(const struct repro *repro);

/* Returns a rank, where less is better. A scenario that needs its seed is of
 * less use, but a small one is better than any large one. */
uint64_t repro_rank(const struct repro *repro);

/* Makes `to` a copy of `from`. */
void repro_assign(struct repro *to, const struct repro *from);

/* Returns what one change may cost, by the `seeds_per_change`. */
uint64_t shrink_effort(const struct shrink *shrink);

/* Gives the passes that follow their share of effort, by the
 * `seeds_per_change`. */
void shrink_begin_stage(struct shrink *shrink, const char *stage);

/* Returns whether that share is spent, time is up, or an interrupt came. */
bool shrink_is_over(const struct shrink *shrink);

/* Returns a copy of the best, to be changed. */
struct cJSON *shrink_copy(const struct shrink *shrink);

/* Takes over a changed scenario, and makes it the best if it fails in the same
 * way, which it returns. It tries the seed of the best first, then others. */
bool shrink_try(struct shrink *shrink, struct cJSON *changed,
                enum shrink_gain gain);

/* Does the same for the best in a later form, which may have more actions. */
bool shrink_try_form(struct shrink *shrink, struct cJSON *changed,
                     enum shrink_form form);

/* Tries this many scenarios (taken over) side by side, each with a few fresh
 * seeds. The first that fails becomes the best if it is lighter.
 * SHRINK_ANY_SEED has no variants. */
#define SHRINK_VARIANTS 8u
bool shrink_try_variants(struct shrink *shrink,
                         struct cJSON *variants[SHRINK_VARIANTS]);

/* Looks among fresh seeds for a lighter run of the best, or with SHRINK_SIMPLER
 * for any other. Returns true if that gained much. */
bool shrink_try_seeds(struct shrink *shrink, enum shrink_gain gain);

/* Returns whether this scenario, like the best, fails with each of many seeds.
 * If so, a copy becomes the best. */
bool shrink_try_any_seed(struct shrink *shrink, const struct cJSON *scenario);

/* These changes are independent. Derive from the struct to add context. */
struct shrink_changes {
    size_t count;
    /* Returns the scenario with the changes that are `chosen`, to be freed. */
    struct cJSON *(*apply)(const struct shrink_changes *self,
                           const bool *chosen);
};

/* Makes as many of them as possible: all at once, or else halves, and so on.
 * Returns true if any. */
bool shrink_try_all(struct shrink *shrink, const struct shrink_changes *changes,
                    enum shrink_gain gain);

/* Returns the scenario with changes that are drawn, each with this chance. */
struct cJSON *shrink_draw(struct shrink *shrink,
                          const struct shrink_changes *changes, uint32_t ppm);

/* Returns whether each change has to pass the control. */
bool shrink_is_controlled(const struct shrink *shrink);

/* Returns whether the scenario passes it with these seeds, or need not. */
bool shrink_control_passes(const struct shrink *shrink,
                           const struct cJSON *scenario, uint64_t seed,
                           uint64_t n_seeds);

/* --- results.c ------------------------------------------------------------ */

/* Resumes from a checked scenario. A stall begins with the short wait again. */
void shrink_resume(struct shrink *shrink, const struct repro *from);

/* Brings `verified` up to date. Returns false if the best was undone instead.
 * Unless it is `needed`, a stall is not checked before the runs since the
 * last check have cost as much. */
bool shrink_verify(struct shrink *shrink, bool needed);

/* Makes the best, which is the original failure, the result, and sets the
 * limits for later ones. */
void shrink_begin_results(struct shrink *shrink);

/* Makes the best the result if it is as good, and within those limits.
 * `is_confirmed` says that every seed fails. */
void shrink_offer(struct shrink *shrink, bool is_confirmed);

/* Gives a stall that was seen to last the usual wait, which shows it too. */
void shrink_restore_default_wait(struct shrink *shrink);

/* Returns whether the result has fewer steps or actions than the failure. If it
 * is small anyway, fewer values in its scenario count as well. */
bool shrink_has_gained(const struct shrink *shrink);

/* --- passes.c ------------------------------------------------------------- */

/* Runs all passes, until none changes the best. */
void shrink_reduce(struct shrink *shrink);

/* Rounds its times, and leaves out the settings that make no difference. */
void shrink_polish(struct shrink *shrink);

/* --- resolve.c ------------------------------------------------------------ */

/* Replaces each "one_of" with the alternative that was drawn. */
void shrink_resolve(struct cJSON *scenario);

/* --- expectations.c ------------------------------------------------------- */

/* Leaves out what the scenario expects, except for progress, promises and what
 * `failure` is about, because a run that does less may miss the rest. It
 * updates the positions in `failure`. */
void shrink_expectations(struct cJSON *scenario, struct failure *failure);

/* --- write.c -------------------------------------------------------------- */

/* Writes the best's run down in this form. `recording`, or NULL, is followed in
 * place of the seed. Returns false if no such script shows the failure. */
bool shrink_write_script(struct shrink *shrink, enum shrink_form form,
                         struct sim_recording *recording);

/* Does the same for a script as it is. Returns false if it needs its seed. */
bool shrink_rewrite_script(struct shrink *shrink);

/* Writes elections as steps of the script, if that is less to read. */
bool shrink_write_elections(struct shrink *shrink);

/* Returns whether the best is a script that fails with each of many seeds, if
 * need be after fixing what the nodes draw and what a crash leaves. */
bool shrink_confirm_any_seed(struct shrink *shrink);

/* --- describe.c --------------------------------------------------------------
 */

/* Gives the result its description (what happens in it, and what goes wrong)
 * and the seed that it needs, and puts its keys in the order in which a person
 * would. `file` and `seed` are where the failure came from, and `node` is the
 * word of --node that it was shrunk with. */
void shrink_describe(struct shrink *shrink, const char *file,
                     unsigned long long seed, const char *node);

#endif
