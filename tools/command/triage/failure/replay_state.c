#include "tools/command/triage/failure/replay_state.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

static bool made_all_steps(const struct replay_facts *facts)
{
    return facts->has_recording && facts->diverged_at == 0;
}

static bool made_guilty_step(const struct replay_facts *facts)
{
    return facts->guilty_step != 0 && facts->guilty_step < facts->diverged_at;
}

/* Returns `state`, unless a mend may be all that has changed the run. It is
 * not, if the guilty step had its saved input and now keeps the rule. */
static enum replay_state unless_mended(enum replay_state state,
                                       const struct replay_facts *facts)
{
    bool node_has_changed = made_guilty_step(facts) && !facts->is_guilty_again;
    return facts->may_be_mended && !made_all_steps(facts) && !node_has_changed
               ? REPLAY_STATE_OUTDATED
               : state;
}

enum replay_state replay_decide(const struct replay_facts *facts)
{
    switch (facts->found_again ? REPLAY_SAME : facts->end) {
    case REPLAY_SAME:
        return REPLAY_STATE_STILL_FAILING;
    case REPLAY_OTHER:
        return REPLAY_STATE_FAILS_OTHERWISE;
    case REPLAY_OUTDATED:
        return REPLAY_STATE_OUTDATED;
    case REPLAY_INTERRUPTED:
        return REPLAY_STATE_INTERRUPTED;
    case REPLAY_PASSED:
        break;
    }
    bool rate_shows_fix = facts->is_rate_gone && !facts->found_other;
    if (facts->breaks_rule || (facts->is_suspect && !rate_shows_fix)) {
        return unless_mended(REPLAY_STATE_BREAKS_RULE, facts);
    }
    if (facts->is_check_off) {
        return REPLAY_STATE_CHECK_OFF;
    }
    if (made_all_steps(facts) ||
        (made_guilty_step(facts) && facts->was_searched)) {
        return facts->found_other ? REPLAY_STATE_OTHER_SEEDS_FAIL
                                  : REPLAY_STATE_FIXED;
    }
    if (rate_shows_fix) {
        return REPLAY_STATE_FIXED;
    }
    return unless_mended(facts->diverged_at != 0 ? REPLAY_STATE_DIVERGED
                                                 : REPLAY_STATE_UNRECORDED,
                         facts);
}

bool replay_is_undecided(enum replay_state state)
{
    return state > REPLAY_STATE_FIXED && state < REPLAY_STATE_INTERRUPTED;
}

void replay_print_counts(const uint64_t *counts,
                         const struct replay_labels *labels, FILE *out)
{
    const char *before = ": ";
    uint64_t count = 0;
    for (size_t i = 0; i < REPLAY_STATES; i++) {
        bool goes_on = i + 1 < REPLAY_STATES &&
                       strcmp(labels[i].counted, labels[i + 1].counted) == 0;
        count += counts[i];
        if (count > 0 && !goes_on) {
            fprintf(out, "%s%" PRIu64 " %s", before, count, labels[i].counted);
            before = ", ";
            count = 0;
        }
    }
}

enum replay_end replay_end_of(const struct failure *now,
                              const struct failure *saved)
{
    return failure_equal_after_edit(now, saved) ? REPLAY_SAME : REPLAY_OTHER;
}

bool replay_has_failure(enum replay_end end)
{
    return end == REPLAY_SAME || end == REPLAY_OTHER;
}

const char *replay_end_name(enum replay_end end)
{
    static const char *const labels[] = {
        [REPLAY_SAME] = "same",
        [REPLAY_OTHER] = "other",
        [REPLAY_PASSED] = "fixed",
        [REPLAY_OUTDATED] = "outdated",
        [REPLAY_INTERRUPTED] = "interrupted",
    };
    return labels[end];
}

enum replay_end replay_end_named(const char *name)
{
    int end = REPLAY_SAME;
    while (end < REPLAY_INTERRUPTED &&
           strcmp(name, replay_end_name((enum replay_end)end)) != 0) {
        end++;
    }
    return (enum replay_end)end;
}
