/* Tests how the facts of a replay decide whether a saved failure is fixed, and
 * the statistics of its rate: how often other seeds had the failure. */
#include <criterion/criterion.h>

#include "tools/command/triage/failure/rate.h"
#include "tools/command/triage/failure/replay_state.h"

Test(replay_state, without_a_guilty_step_only_the_same_run_shows_a_fix)
{
    static const struct {
        struct replay_facts facts;
        enum replay_state state;
    } rows[] = {
        {{REPLAY_PASSED, .has_recording = true}, REPLAY_STATE_FIXED},
        {{REPLAY_PASSED, true, .diverged_at = 1}, REPLAY_STATE_DIVERGED},
        {{REPLAY_PASSED, .has_recording = false}, REPLAY_STATE_UNRECORDED},
        {{REPLAY_PASSED, true, .found_other = true},
         REPLAY_STATE_OTHER_SEEDS_FAIL},
        {{REPLAY_PASSED, true, .is_check_off = true}, REPLAY_STATE_CHECK_OFF},
        {{REPLAY_OUTDATED, .has_recording = true}, REPLAY_STATE_OUTDATED},
        {{REPLAY_OUTDATED, true, .diverged_at = 7}, REPLAY_STATE_OUTDATED},
        {{REPLAY_OUTDATED, .has_recording = false}, REPLAY_STATE_OUTDATED},
        {{REPLAY_SAME, .has_recording = true}, REPLAY_STATE_STILL_FAILING},
        {{REPLAY_SAME, true, .diverged_at = 7}, REPLAY_STATE_STILL_FAILING},
        {{REPLAY_SAME, .has_recording = false}, REPLAY_STATE_STILL_FAILING},
        {{REPLAY_OTHER, .has_recording = true}, REPLAY_STATE_FAILS_OTHERWISE},
        {{REPLAY_OTHER, true, .diverged_at = 7}, REPLAY_STATE_FAILS_OTHERWISE},
        {{REPLAY_INTERRUPTED, .has_recording = true}, REPLAY_STATE_INTERRUPTED},
    };
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        struct replay_facts facts = rows[i].facts;
        enum replay_state state = replay_decide(&facts);
        bool has_passed =
            facts.end == REPLAY_PASSED || facts.end == REPLAY_OUTDATED;
        cr_expect_eq(state, rows[i].state, "row %zu", i);
        cr_expect_eq(replay_is_undecided(state),
                     has_passed && state != REPLAY_STATE_FIXED, "row %zu", i);
        facts.found_again = true;
        cr_expect_eq(replay_decide(&facts), REPLAY_STATE_STILL_FAILING,
                     "row %zu", i);
    }
}

Test(replay_state, a_fix_passes_the_guilty_step_and_a_clean_search)
{
    const struct replay_facts fix = {.end = REPLAY_PASSED,
                                     .has_recording = true,
                                     .diverged_at = 8,
                                     .guilty_step = 7,
                                     .was_searched = true};
    struct replay_facts facts = fix;
    cr_expect_eq(replay_decide(&facts), REPLAY_STATE_FIXED);
    facts.diverged_at = 7;
    cr_expect_eq(replay_decide(&facts), REPLAY_STATE_DIVERGED);
    facts = fix;
    facts.guilty_step = 0;
    cr_expect_eq(replay_decide(&facts), REPLAY_STATE_DIVERGED);
    facts = fix;
    facts.was_searched = false;
    cr_expect_eq(replay_decide(&facts), REPLAY_STATE_DIVERGED);
    facts = fix;
    facts.found_other = true;
    cr_expect_eq(replay_decide(&facts), REPLAY_STATE_OTHER_SEEDS_FAIL);
    facts = fix;
    facts.breaks_rule = true;
    cr_expect_eq(replay_decide(&facts), REPLAY_STATE_BREAKS_RULE);
    facts.diverged_at = 0;
    cr_expect(replay_is_undecided(replay_decide(&facts)));
}

Test(replay_state, a_rate_that_is_gone_decides_only_what_is_otherwise_open)
{
    const struct replay_facts fix = {
        .end = REPLAY_PASSED, .diverged_at = 1, .is_rate_gone = true};
    struct replay_facts facts = fix;
    cr_expect_eq(replay_decide(&facts), REPLAY_STATE_FIXED);
    facts.breaks_rule = true;
    cr_expect_eq(replay_decide(&facts), REPLAY_STATE_BREAKS_RULE);
    facts = fix;
    facts.found_other = true;
    cr_expect_eq(replay_decide(&facts), REPLAY_STATE_DIVERGED);
    facts = fix;
    facts.found_again = true;
    cr_expect_eq(replay_decide(&facts), REPLAY_STATE_STILL_FAILING);
    facts = fix;
    facts.end = REPLAY_OTHER;
    cr_expect_eq(replay_decide(&facts), REPLAY_STATE_FAILS_OTHERWISE);
    facts.end = REPLAY_OUTDATED;
    cr_expect_eq(replay_decide(&facts), REPLAY_STATE_OUTDATED);
}

Test(replay_state, a_suspect_run_leaves_only_the_rate_as_evidence)
{
    struct replay_facts facts = {.end = REPLAY_PASSED,
                                 .has_recording = true,
                                 .guilty_step = 5,
                                 .diverged_at = 9,
                                 .was_searched = true,
                                 .is_suspect = true};
    cr_expect_eq(replay_decide(&facts), REPLAY_STATE_BREAKS_RULE);
    facts.is_rate_gone = true;
    cr_expect_eq(replay_decide(&facts), REPLAY_STATE_FIXED);
    facts.found_other = true;
    cr_expect_eq(replay_decide(&facts), REPLAY_STATE_BREAKS_RULE);
}

Test(replay_state, a_mend_outdates_another_run_that_has_no_evidence)
{
    const struct replay_facts open = {.end = REPLAY_PASSED,
                                      .has_recording = true,
                                      .diverged_at = 8,
                                      .was_searched = true,
                                      .may_be_mended = true};
    struct replay_facts facts = open;
    cr_expect_eq(replay_decide(&facts), REPLAY_STATE_OUTDATED);
    facts.is_rate_gone = true;
    cr_expect_eq(replay_decide(&facts), REPLAY_STATE_FIXED);
    facts = open;
    facts.diverged_at = 0;
    cr_expect_eq(replay_decide(&facts), REPLAY_STATE_FIXED);
    facts.breaks_rule = true;
    cr_expect_eq(replay_decide(&facts), REPLAY_STATE_BREAKS_RULE);
    facts.breaks_rule = false;
    facts.has_recording = false;
    cr_expect_eq(replay_decide(&facts), REPLAY_STATE_OUTDATED);
    facts = open;
    facts.guilty_step = 8;
    cr_expect_eq(replay_decide(&facts), REPLAY_STATE_OUTDATED);
    facts.guilty_step = 7;
    cr_expect_eq(replay_decide(&facts), REPLAY_STATE_FIXED);
    facts.was_searched = false;
    cr_expect_eq(replay_decide(&facts), REPLAY_STATE_DIVERGED);
    facts.breaks_rule = true;
    cr_expect_eq(replay_decide(&facts), REPLAY_STATE_BREAKS_RULE);
    facts.is_guilty_again = true;
    cr_expect_eq(replay_decide(&facts), REPLAY_STATE_OUTDATED);
}

/* Returns the chance that a defect which fails with the chance `p` gets a rate
 * in at most `max_runs`, and then passes the search for that rate. */
static double chance_of_escape(double p, uint64_t max_runs)
{
    double open[RATE_ENOUGH_FAILED + 1] = {1}; /* By the failures so far. */
    double sum = 0;
    for (uint64_t runs = 1; runs <= max_runs; runs++) {
        for (uint64_t failed = RATE_ENOUGH_FAILED; failed > 0; failed--) {
            open[failed] = open[failed] * (1 - p) + open[failed - 1] * p;
            if (failed == RATE_ENOUGH_FAILED || runs == max_runs) {
                uint64_t needed = rate_runs_needed(
                    &(struct rate){.runs = runs, .failed = failed});
                double escapes = needed > 0 ? open[failed] : 0;
                while (needed-- > 0) {
                    escapes *= 1 - p;
                }
                sum += escapes;
                open[failed] = 0;
            }
        }
        open[0] *= 1 - p;
    }
    return sum;
}

Test(replay_state, a_defect_that_keeps_its_rate_escapes_less_than_once_in_1000)
{
    for (uint64_t max_runs = 3; max_runs <= RATE_MAX_RUNS; max_runs += 21) {
        for (unsigned per_mille = 1; per_mille < 1000;
             per_mille += 1 + per_mille / 4) {
            double chance = chance_of_escape(per_mille / 1000.0, max_runs);
            cr_expect(chance > 0 && chance < 0.001, "%u: %g", per_mille,
                      chance);
        }
    }
}
