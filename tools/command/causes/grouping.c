/* Groups findings by their identities. One that fails, and of which only the
 * symptom is known, is also shown with one that tells more of that symptom. */
#include <string.h>

#include "sim/check/checks.h"
#include "tools/command/causes/findings.h"

static bool fails_check(const struct finding *finding, enum sim_check check)
{
    return strcmp(finding->id.check, sim_check_name(check)) == 0;
}

/* Returns whether `plain` stalls as `hard` does, and as often, but needs no
 * lasting fault or waiting client for that. `hard` then says nothing new. */
static bool stalls_anyway(const struct finding *plain,
                          const struct finding *hard)
{
    enum sim_stall_kind kind = plain->example.run.stall;
    bool is_behind = kind == SIM_STALL_FOLLOWER_BEHIND ||
                     kind == SIM_STALL_OLD_LEADER ||
                     kind == SIM_STALL_KEEPS_EXITING;
    return fails_check(plain, SIM_CHECK_NOT_RECOVERED_IN_TIME) &&
           (fails_check(hard, is_behind ? SIM_CHECK_FOLLOWER_LEFT_BEHIND
                                        : SIM_CHECK_MINORITY_NOT_TOLERATED) ||
            (fails_check(hard, SIM_CHECK_CLIENTS_NOT_SERVED) &&
             kind != SIM_STALL_UNNAMED && kind == hard->example.run.stall)) &&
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
        if (other->is_allowed) {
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

/* Returns the identity, with the first function that is known for it. */
static const struct identity *full_identity(const struct findings *findings,
                                            const struct finding *finding)
{
    for (size_t i = 0; i < findings->count; i++) {
        const struct identity *other = &findings->items[i].identity;
        if (identity_fits(&finding->identity, other) &&
            identity_compare(&finding->identity, other) != 0) {
            return other;
        }
    }
    return &finding->identity;
}

/* A finding that fails is never put under one that is accepted, and those that
 * --allow waives are only named by their checks. */
static bool has_same_cause(const struct findings *findings,
                           const struct finding *a, const struct finding *b)
{
    enum test_result shown = finding_shown_result(a);
    if (shown == TEST_ALLOWED) {
        return finding_shown_result(b) == shown && finding_is_same_harm(a, b);
    }
    return a->is_allowed == b->is_allowed &&
           finding_is_known(a) == finding_is_known(b) &&
           identity_compare(full_identity(findings, a),
                            full_identity(findings, b)) == 0;
}

void findings_group(struct findings *findings)
{
    for (size_t i = 0; i < findings->count; i++) {
        const struct finding *best =
            best_of(findings, best_of(findings, &findings->items[i]));
        size_t first = 0;
        while (&findings->items[first] != best &&
               (best_of(findings, &findings->items[first]) !=
                    &findings->items[first] ||
                !has_same_cause(findings, &findings->items[first], best))) {
            first++;
        }
        findings->items[i].cause = first;
    }
}
