/* Joins the results of the shards (machines' shares) of `raftsim test`. */
#include <string.h>

#include "tools/command/cli/strvec.h"
#include "tools/command/cli/terminal.h"
#include "tools/command/search/plan/verdict.h"
#include "tools/command/triage/causes/other_build.h"

static const char *why_not_mergeable(const struct test_verdict *verdict,
                                     const struct test_verdict *other)
{
    const char *problem =
        field_rows_mismatch(test_verdict_fields, verdict, other);
    /* A different floor (required runs) wins, unless the Raft differs too. */
    if (problem != test_other_node && memcmp(verdict->required, other->required,
                                             sizeof verdict->required) != 0) {
        return "its test had other required runs than those of the other "
               "reports; run all shards with the same raftsim";
    }
    if (problem == NULL) {
        problem = other_build_mismatch(&verdict->findings.other,
                                       &other->findings.other);
    }
    if (problem != NULL) {
        return problem;
    }
    if (verdict->shards.count != other->shards.count) {
        return "it has another number of shards than the other reports";
    }
    struct shards both = verdict->shards;
    if (shards_join(&both, &other->shards) > 0) {
        return "one of its shards is in another report too; give each shard "
               "once";
    }
    return NULL;
}

/* A point is missed only if no shard has reached it. */
static void merge_points(struct test_verdict *verdict,
                         const struct test_verdict *other)
{
    struct strvec missed = verdict->missed_points;
    verdict->missed_points = (struct strvec){0};
    strvec_add_all(&missed, &other->missed_points);
    strvec_add_all(&verdict->reached_points, &other->reached_points);
    strvec_sort(&missed);
    strvec_sort(&verdict->reached_points);
    for (size_t i = 0; i < missed.count; i++) {
        if (!strvec_has(&verdict->reached_points, missed.items[i]) &&
            !strvec_has(&verdict->missed_points, missed.items[i])) {
            strvec_add(&verdict->missed_points, "%s", missed.items[i]);
        }
    }
    strvec_free(&missed);
    if (verdict->shards.count == 1) {
        strvec_free(&verdict->reached_points);
        verdict->reached_points = (struct strvec){0};
    }
}

bool test_verdict_merge(struct test_verdict *verdict,
                        struct test_verdict *other, const char *path)
{
    const char *problem = why_not_mergeable(verdict, other);
    if (problem != NULL) {
        return complain("%s: %s", path, problem);
    }
    shards_join(&verdict->shards, &other->shards);
    if (shards_present(&verdict->shards) == verdict->shards.count) {
        verdict->shards = shards_one(1, 1);
    }
    merge_points(verdict, other);
    field_rows_merge(test_verdict_fields, verdict, other);
    if (other->has_whole_run) {
        test_keep_unevaluated(verdict, &other->unevaluated_set);
    }
    property_counts_add(&verdict->properties, &other->properties);
    lines_add(&verdict->lines, &other->lines);
    test_pairs_merge(&verdict->pairs, &other->pairs);
    verdict->required_made += other->required_made;
    verdict->scope.rules_off |= other->scope.rules_off;
    verdict->scope.untested &=
        other->scope.untested | ~(uint32_t)SCOPE_PROGRESS;
    for (uint32_t topic = 0; topic < test_n_topics; topic++) {
        verdict->runs[topic] += other->runs[topic];
        for (size_t i = 0; i < RUN_COUNTS; i++) {
            verdict->counts[i][topic] += other->counts[i][topic];
        }
    }
    findings_merge(&verdict->findings, &other->findings);
    return true;
}
