/* The one answer to "is it fixed?". */
#include <criterion/criterion.h>

#include "tools/command/failure/replay_state.h"

Test(replay_state, only_a_run_that_made_each_recorded_step_shows_a_fix)
{
    static const struct {
        struct replay_facts facts; /* end, follows, diverged_at, found_again */
        enum replay_state state;
        bool is_undecided;
    } rows[] = {
        {{REPLAY_PASSED, true, 0, false}, REPLAY_STATE_FIXED, false},
        {{REPLAY_PASSED, true, 1, false}, REPLAY_STATE_DIVERGED, true},
        {{REPLAY_PASSED, false, 0, false}, REPLAY_STATE_UNRECORDED, true},
        {{REPLAY_OUTDATED, true, 0, false}, REPLAY_STATE_OUTDATED, true},
        {{REPLAY_OUTDATED, true, 7, false}, REPLAY_STATE_OUTDATED, true},
        {{REPLAY_OUTDATED, false, 0, false}, REPLAY_STATE_OUTDATED, true},
        {{REPLAY_SAME, true, 0, false}, REPLAY_STATE_STILL_FAILING, false},
        {{REPLAY_SAME, true, 7, false}, REPLAY_STATE_STILL_FAILING, false},
        {{REPLAY_SAME, false, 0, false}, REPLAY_STATE_STILL_FAILING, false},
        {{REPLAY_OTHER, true, 0, false}, REPLAY_STATE_FAILS_OTHERWISE, false},
        {{REPLAY_OTHER, true, 7, false}, REPLAY_STATE_FAILS_OTHERWISE, false},
        {{REPLAY_INTERRUPTED, true, 0, false}, REPLAY_STATE_INTERRUPTED, false},
        {{REPLAY_PASSED, true, 7, true}, REPLAY_STATE_STILL_FAILING, false},
        {{REPLAY_PASSED, false, 0, true}, REPLAY_STATE_STILL_FAILING, false},
        {{REPLAY_OTHER, true, 7, true}, REPLAY_STATE_STILL_FAILING, false},
        {{REPLAY_OUTDATED, true, 0, true}, REPLAY_STATE_STILL_FAILING, false},
    };
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        enum replay_state state = replay_decide(&rows[i].facts);
        cr_expect_eq(state, rows[i].state, "row %zu", i);
        cr_expect_eq(replay_is_undecided(state), rows[i].is_undecided,
                     "row %zu", i);
    }
}
