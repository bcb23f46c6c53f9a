/* Groups findings for the screen, by their guilty statements or else their
 * rules and functions. No verdict depends on that. One that fails, and of which
 * only the symptom is known, is also shown with one that tells more of that
 * symptom. */
#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "sim/checks/safety/checks.h"
#include "tools/command/triage/causes/findings.h"

static bool fails_check(const struct finding *finding, enum sim_check check)
{
    return strcmp(finding->id.check, sim_check_name(check)) == 0;
}

/* Returns whether `plain` stalls as `hard` does, and as often, but needs no
 * lasting fault or waiting client for that. `hard` then says nothing new. */
static bool stalls_anyway(const struct finding *plain,
                          const struct finding *hard)
{
    enum sim_stall_kind kind = plain->example.run.id.stall;
    bool is_behind = kind == SIM_STALL_FOLLOWER_BEHIND ||
                     kind == SIM_STALL_OLD_LEADER ||
                     kind == SIM_STALL_KEEPS_EXITING;
    return fails_check(plain, SIM_CHECK_NOT_RECOVERED_IN_TIME) &&
           (fails_check(hard, is_behind ? SIM_CHECK_FOLLOWER_LEFT_BEHIND
                                        : SIM_CHECK_MINORITY_NOT_TOLERATED) ||
            (fails_check(hard, SIM_CHECK_CLIENTS_NOT_SERVED) &&
             kind != SIM_STALL_UNNAMED &&
             kind == hard->example.run.id.stall)) &&
           finding_runs(plain) >= finding_runs(hard);
}

/* Returns the finding that tells the most of this one's symptom. */
static const struct finding *best_of(const struct findings *findings,
                                     const struct finding *finding)
{
    if (finding->is_allowed || !identity_is_symptom(&finding->identity)) {
        return finding;
    }
    const struct finding *found = finding;
    for (size_t i = 0; i < findings->count; i++) {
        const struct finding *other = &findings->items[i];
        if (other->is_allowed || other->fails != finding->fails) {
            continue;
        }
        if (finding_is_same_harm(other, finding) &&
            !identity_is_symptom(&other->identity)) {
            return other;
        }
        if (found == finding && stalls_anyway(other, finding)) {
            found = other;
        }
    }
    return found;
}

/* One defect shows in several ways, and through several callers. So this
 * returns the identity without those, and with the first function that is known
 * for it. */
static struct identity shown_identity(const struct findings *findings,
                                      const struct finding *finding)
{
    const struct identity own = identity_coarse(&finding->identity);
    for (size_t i = 0;
         i < findings->count && !identity_has(&own, IDENTITY_FUNCTION); i++) {
        const struct finding *other = &findings->items[i];
        const struct identity known = identity_coarse(&other->identity);
        if (other->is_allowed == finding->is_allowed &&
            identity_has(&known, IDENTITY_FUNCTION) &&
            identity_is_alike(&own, &known)) {
            return known;
        }
    }
    return own;
}

/* Many crashes end in the same helper, so only their identities tell them
 * apart. */
static const struct diagnosis_location *
guilty_statement(const struct finding *finding)
{
    const struct diagnosis_location *location =
        diagnosis_guilty_location(&finding->example.run.diagnosis);
    return location != NULL && location->frames->line > 0 &&
                   !identity_has(&finding->identity, IDENTITY_CRASH)
               ? location
               : NULL;
}

/* Unrelated defects change the state through the same setter, so the line that
 * calls the statement's function has to be the same too. */
static bool is_marked_at_same_line(const struct finding *a,
                                   const struct finding *b)
{
    const struct diagnosis_location *one = guilty_statement(a);
    const struct diagnosis_location *other = guilty_statement(b);
    if (one == NULL || other == NULL ||
        !diagnosis_is_same_line(one, other, 0)) {
        return false;
    }

    bool are_callers_known = one->n_frames > 1 && other->n_frames > 1;
    return !are_callers_known || diagnosis_is_same_line(one, other, 1);
}

/* Returns whether to show the finding under `first`. One that fails is never
 * put under one that does not. Those that --allow waives are only named by
 * their checks. */
static bool belongs_under(const struct finding *finding,
                          const struct finding *first, bool has_same_identity)
{
    enum test_result shown = finding_shown_result(first);
    if (shown == TEST_ALLOWED) {
        return finding_shown_result(finding) == shown &&
               finding_is_same_harm(first, finding);
    }
    /* These would get the same line. */
    if (first->standing == STANDING_OLD && finding->standing == STANDING_OLD &&
        identity_is_symptom(&first->identity) &&
        identity_is_symptom(&finding->identity) &&
        finding_is_same_harm(first, finding)) {
        return true;
    }
    return (first->fails || !finding->fails) &&
           first->is_allowed == finding->is_allowed &&
           finding_is_known(first) == finding_is_known(finding) &&
           (has_same_identity || is_marked_at_same_line(first, finding));
}

void findings_group(struct findings *findings)
{
    struct finding *items = findings->items;
    struct identity *shown = sim_calloc(findings->count + 1, sizeof *shown);
    size_t *best = sim_calloc(findings->count + 1, sizeof *best);
    for (size_t i = 0; i < findings->count; i++) {
        shown[i] = shown_identity(findings, &items[i]);
        best[i] =
            (size_t)(best_of(findings, best_of(findings, &items[i])) - items);
    }

    for (size_t i = 0; i < findings->count; i++) {
        items[i].cause = i;
        for (size_t k = 0; k < i && items[i].cause == i; k++) {
            if (best[k] == k &&
                belongs_under(&items[i], &items[k],
                              identity_compare(&shown[i], &shown[k]) == 0)) {
                items[i].cause = items[k].cause;
            }
        }
    }
    for (size_t i = 0; i < findings->count; i++) {
        items[i].cause = items[best[i]].cause;
    }
    free(best);
    free(shown);
}
