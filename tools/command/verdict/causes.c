/* Groups the findings (distinct failures) of `raftsim test` by cause. Two have
 * the same cause if the same source statement led to both; or, where that is
 * not known, the same broken rule; or else the same failed check. With
 * a baseline, each run has an identity, and that alone decides. */
#include <string.h>

#include "tools/command/verdict/verdict.h"

bool test_is_same_harm(const struct test_finding *a,
                       const struct test_finding *b)
{
    return failure_equal(&a->id, &b->id) &&
           a->example.run.stall == b->example.run.stall;
}

static bool is_same_rule(const struct test_finding *a,
                         const struct test_finding *b)
{
    return a->example.rule != NULL && b->example.rule != NULL &&
           strcmp(a->example.rule, b->example.rule) == 0;
}

/* Returns whether both stall while the same kind of request keeps failing. */
static bool is_same_exchange(const struct test_finding *a,
                             const struct test_finding *b)
{
    const char *first = a->example.diagnosis.exchange;
    const char *second = b->example.diagnosis.exchange;
    return first != NULL && second != NULL && strcmp(first, second) == 0;
}

/* Returns the finding's place in the source, or else the first one that is
 * known for its rule; or NULL. */
static const struct diagnosis_location *
location_of(const struct test_verdict *verdict,
            const struct test_finding *finding)
{
    const struct diagnosis_location *location =
        diagnosis_guilty_location(&finding->example.diagnosis);
    for (size_t i = 0; location == NULL && i < verdict->n_findings; i++) {
        if (is_same_rule(&verdict->findings[i], finding)) {
            location = diagnosis_guilty_location(
                &verdict->findings[i].example.diagnosis);
        }
    }
    return location;
}

/* One statement, such as that of a setter, may serve two defects. Those differ
 * both in the broken rule, or the name of the crash, and in the statement's
 * caller. */
static bool is_same_cause(const struct test_verdict *verdict,
                          const struct test_finding *first,
                          const struct test_finding *later)
{
    const struct diagnosis_location *a = location_of(verdict, first);
    const struct diagnosis_location *b = location_of(verdict, later);
    if (first->id.site[0] != '\0' || later->id.site[0] != '\0') {
        return strcmp(first->id.site, later->id.site) == 0;
    }
    if (b == NULL) {
        return later->example.rule != NULL ? is_same_rule(first, later)
                                           : is_same_exchange(first, later);
    }
    bool may_differ =
        (first->id.is_crash && later->id.is_crash) ||
        (first->example.rule != NULL && later->example.rule != NULL &&
         !is_same_rule(first, later));
    return a != NULL && diagnosis_is_same_line(a, b, 0) &&
           (!may_differ || (a->n_frames == 1 && b->n_frames == 1) ||
            diagnosis_is_same_line(a, b, 1));
}

static bool fails_check(const struct test_finding *finding,
                        enum sim_check check)
{
    return strcmp(finding->id.check, sim_check_name(check)) == 0;
}

static bool has_known_cause(const struct test_verdict *verdict,
                            const struct test_finding *finding)
{
    return finding->example.rule != NULL ||
           location_of(verdict, finding) != NULL;
}

/* Returns whether `plain` stalls as `hard` does, and as often, but needs no
 * lasting fault or waiting client for that. `hard` then says nothing new. */
static bool stalls_anyway(const struct test_finding *plain,
                          const struct test_finding *hard)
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
           !plain->is_allowed && !hard->is_allowed &&
           test_sum(plain->runs) >= test_sum(hard->runs);
}

/* Returns the finding if its cause is known. Otherwise prefers one with the
 * same harm (failed check and kind of stall), ideally of known cause. */
static const struct test_finding *
representative_of(const struct test_verdict *verdict,
                  const struct test_finding *finding)
{
    const struct test_finding *found = finding;
    for (size_t i = 0;
         i < verdict->n_findings && !has_known_cause(verdict, found); i++) {
        const struct test_finding *other = &verdict->findings[i];
        if (test_is_same_harm(other, finding) &&
            (other < found || has_known_cause(verdict, other))) {
            found = other;
        }
    }
    for (size_t i = 0;
         i < verdict->n_findings && !has_known_cause(verdict, found); i++) {
        if (stalls_anyway(&verdict->findings[i], found)) {
            return &verdict->findings[i];
        }
    }
    return found;
}

static const struct test_finding *
first_with_cause(const struct test_verdict *verdict,
                 const struct test_finding *finding)
{
    finding = representative_of(verdict, finding);
    const struct test_finding *first = verdict->findings;
    while (first != finding) {
        if (!finding->is_allowed && is_same_cause(verdict, first, finding)) {
            finding = first; /* which may have an earlier cause itself */
            first = verdict->findings;
        } else {
            first++;
        }
    }
    return first;
}

/* A finding that fails is never put under one that is accepted. */
static const struct test_finding *
first_with_identity(const struct test_verdict *verdict,
                    const struct test_finding *finding)
{
    if (identity_is_empty(&finding->identity)) {
        return finding;
    }
    const struct test_finding *first = verdict->findings;
    while (identity_compare(&first->identity, &finding->identity) != 0 ||
           first->is_allowed != finding->is_allowed) {
        first++;
    }
    return first;
}

void test_find_causes(struct test_verdict *verdict)
{
    for (size_t i = 0; i < verdict->n_findings; i++) {
        struct test_finding *finding = &verdict->findings[i];
        const struct test_finding *first =
            verdict->has_baseline ? first_with_identity(verdict, finding)
                                  : first_with_cause(verdict, finding);
        finding->cause = (size_t)(first - verdict->findings);
    }
}
