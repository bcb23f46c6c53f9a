/* The one answer to "is it fixed?". */
#include <criterion/criterion.h>

#include "tools/command/failure/replay_state.h"

Test(replay_state, without_a_guilty_step_only_the_same_run_shows_a_fix)
{
    static const struct {
        struct replay_facts facts;
        enum replay_state state;
        bool is_undecided;
    } rows[] = {
        {{REPLAY_PASSED, true, 0, false, 0, false, false},
         REPLAY_STATE_FIXED,
         false},
        {{REPLAY_PASSED, true, 1, false, 0, false, false},
         REPLAY_STATE_DIVERGED,
         true},
        {{REPLAY_PASSED, false, 0, false, 0, false, false},
         REPLAY_STATE_UNRECORDED,
         true},
        {{REPLAY_OUTDATED, true, 0, false, 0, false, false},
         REPLAY_STATE_OUTDATED,
         true},
        {{REPLAY_OUTDATED, true, 7, false, 0, false, false},
         REPLAY_STATE_OUTDATED,
         true},
        {{REPLAY_OUTDATED, false, 0, false, 0, false, false},
         REPLAY_STATE_OUTDATED,
         true},
        {{REPLAY_SAME, true, 0, false, 0, false, false},
         REPLAY_STATE_STILL_FAILING,
         false},
        {{REPLAY_SAME, true, 7, false, 0, false, false},
         REPLAY_STATE_STILL_FAILING,
         false},
        {{REPLAY_SAME, false, 0, false, 0, false, false},
         REPLAY_STATE_STILL_FAILING,
         false},
        {{REPLAY_OTHER, true, 0, false, 0, false, false},
         REPLAY_STATE_FAILS_OTHERWISE,
         false},
        {{REPLAY_OTHER, true, 7, false, 0, false, false},
         REPLAY_STATE_FAILS_OTHERWISE,
         false},
        {{REPLAY_INTERRUPTED, true, 0, false, 0, false, false},
         REPLAY_STATE_INTERRUPTED,
         false},
        {{REPLAY_PASSED, true, 7, true, 0, false, false},
         REPLAY_STATE_STILL_FAILING,
         false},
        {{REPLAY_PASSED, false, 0, true, 0, false, false},
         REPLAY_STATE_STILL_FAILING,
         false},
        {{REPLAY_OTHER, true, 7, true, 0, false, false},
         REPLAY_STATE_STILL_FAILING,
         false},
        {{REPLAY_OUTDATED, true, 0, true, 0, false, false},
         REPLAY_STATE_STILL_FAILING,
         false},
    };
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        enum replay_state state = replay_decide(&rows[i].facts);
        cr_expect_eq(state, rows[i].state, "row %zu", i);
        cr_expect_eq(replay_is_undecided(state), rows[i].is_undecided,
                     "row %zu", i);
    }
}

Test(replay_state, a_fix_passes_the_guilty_step_and_a_clean_search)
{
    const struct replay_facts fix = {.end = REPLAY_PASSED,
                                     .follows = true,
                                     .diverged_at = 8,
                                     .guilty_step = 7,
                                     .is_search_clean = true};
    struct replay_facts facts = fix;
    cr_expect_eq(replay_decide(&facts), REPLAY_STATE_FIXED);
    facts.diverged_at = 7;
    cr_expect_eq(replay_decide(&facts), REPLAY_STATE_DIVERGED);
    facts = fix;
    facts.guilty_step = 0;
    cr_expect_eq(replay_decide(&facts), REPLAY_STATE_DIVERGED);
    facts = fix;
    facts.is_search_clean = false;
    cr_expect_eq(replay_decide(&facts), REPLAY_STATE_DIVERGED);
    facts = fix;
    facts.breaks_rule = true;
    cr_expect_eq(replay_decide(&facts), REPLAY_STATE_BREAKS_RULE);
    facts.diverged_at = 0;
    cr_expect(replay_is_undecided(replay_decide(&facts)));
}
