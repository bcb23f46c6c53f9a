#include "tools/command/causes/decision.h"

#include <assert.h>
#include <stddef.h>
#include <string.h>

#include "tools/command/cli/strvec.h"
#include "tools/command/failure/failed_run.h"
#include "tools/command/failure/failure.h"
#include "tools/command/statistics/rates.h"

/* A cause is more frequent than in the other build if its runs are less likely
 * than this. Ten runs against none are enough. */
#define MIN_CHANCE_OF_PAIRS 1e-3

/* A harmless change of timing can move a rate within one scenario, so there it
 * also has to grow by this factor. */
#define MIN_LEAP 5u

/* So many runs of one finding are suspect, whatever happens in other scenarios.
 */
#define MANY_RUNS 5u

static bool has_baseline(const struct criteria *criteria)
{
    return criteria->baseline != NULL && criteria->baseline->path != NULL;
}

/* --- one finding ---------------------------------------------------------- */

bool decision_has_old_cause(const struct findings *findings,
                            const struct finding *finding)
{
    bool is_old = finding->other.is_found || finding->other.is_rare_stall;
    for (size_t i = 0; i < findings->count && !is_old; i++) {
        const struct finding *other = &findings->items[i];
        is_old = other->other.is_found &&
                 finding_is_same_harm(other, finding) &&
                 identity_compare(&other->identity, &finding->identity) == 0;
    }
    return is_old;
}

static enum finding_standing standing_in_other(const struct findings *findings,
                                               const struct finding *finding)
{
    switch (finding->example.run.examined.comparison) {
    case COMPARISON_IDENTICAL:
        return STANDING_OLD;
    case COMPARISON_DIFFERENT:
        if (!finding->other.is_searched) {
            return STANDING_OPEN;
        }
        return decision_has_old_cause(findings, finding) ? STANDING_OLD
                                                         : STANDING_NEW;
    case COMPARISON_NONE:
    case COMPARISON_CAUSED:
    case COMPARISONS:
        break;
    }
    return STANDING_NEW;
}

static enum finding_standing standing_of(const struct findings *findings,
                                         const struct finding *finding,
                                         const struct criteria *criteria)
{
    if (!finding->may_be_old) {
        return STANDING_NONE;
    }
    if (!finding->example.run.examined.is_done) {
        return STANDING_OPEN;
    }
    if (criteria->accepts_all) {
        return STANDING_KNOWN;
    }
    return has_baseline(criteria)
               ? baseline_standing(criteria->baseline, finding)
               : standing_in_other(findings, finding);
}

static void set_standing(struct finding *finding,
                         enum finding_standing standing,
                         const struct criteria *criteria)
{
    bool counts = criteria->is_sweep ||
                  (finding->result != TEST_UNDECIDED &&
                   (finding->result != TEST_DEVIATES || criteria->rules_fail));
    finding->standing = standing;
    if (finding->may_be_old) {
        finding->is_allowed = finding_is_known(finding);
    }
    finding->fails = counts && !finding->is_allowed && !finding->is_witness &&
                     standing != STANDING_OPEN &&
                     standing != STANDING_UNCONFIRMED;
}

void decision_judge(const struct findings *findings, struct finding *finding,
                    const struct criteria *criteria)
{
    set_standing(finding, standing_of(findings, finding, criteria), criteria);

    const struct strvec *old_rules = has_baseline(criteria)
                                         ? &criteria->baseline->broken_rules
                                         : &findings->other.broken_rules;
    bool is_identical =
        finding->example.run.examined.comparison == COMPARISON_IDENTICAL;
    strvec_free(&finding->new_rules);
    for (size_t i = 0; i < finding->broken_rules.count; i++) {
        const char *rule = finding->broken_rules.items[i];
        if (!is_identical && !criteria->accepts_all &&
            !strvec_has(old_rules, rule) &&
            !(has_baseline(criteria) &&
              baseline_predates_rule(criteria->baseline, rule))) {
            strvec_add(&finding->new_rules, "%s", rule);
        }
    }

    /* A diagnosis can blame an old breach for the harm of a new one. */
    if ((finding_is_known(finding) ||
         finding->standing == STANDING_UNCONFIRMED) &&
        finding->new_rules.count > 0) {
        set_standing(finding, STANDING_NEW_RULE, criteria);
    }
    finding->is_old_deviation =
        !finding->may_be_old && finding->result == TEST_DEVIATES &&
        finding->new_rules.count == 0 &&
        (is_identical || strvec_has(old_rules, finding->id.rule));
}

/* --- rates ---------------------------------------------------------------- */

static uint64_t count_runs(const struct topic_list *topics)
{
    uint64_t runs = 0;
    for (uint32_t topic = 0; topic < topics->count; topic++) {
        runs += topics->items[topic].has_rate ? topics->items[topic].runs : 0;
    }
    return runs;
}

/* Only the runs count in which one build fails so and the other gets to the
 * end. A fix of another defect then raises no rate. */
static struct rates_stratum count_pairs(const struct findings *findings,
                                        const struct topic_list *topics,
                                        const struct finding *finding)
{
    uint64_t signature = finding->other.signature;
    struct rates_stratum rates = {
        .old_hits = other_build_runs_only_there(&findings->other, signature),
        .old_runs = findings->other.runs,
        .new_runs = count_runs(topics)};
    for (size_t i = 0; i < findings->count; i++) {
        const struct finding_in_other *each = &findings->items[i].other;
        rates.new_hits +=
            each->signature == signature ? each->runs_only_here : 0;
    }
    return rates;
}

bool decision_may_have_risen(const struct findings *findings,
                             const struct topic_list *topics,
                             const struct finding *finding)
{
    const struct rates_stratum rates = count_pairs(findings, topics, finding);
    return rates.new_hits > 2 * rates.old_hits ||
           finding->other.runs_only_here >= MANY_RUNS;
}

bool decision_has_leapt(const struct paired_runs *pairs)
{
    const struct rates_stratum rates = {.old_hits = pairs->only_there,
                                        .old_runs = pairs->seeds,
                                        .new_hits = pairs->only_here,
                                        .new_runs = pairs->seeds};
    return pairs->only_here > MIN_LEAP * pairs->only_there &&
           rates_chance_of_share(&rates) < MIN_CHANCE_OF_PAIRS;
}

bool decision_has_risen(const struct findings *findings,
                        const struct topic_list *topics,
                        const struct finding *finding)
{
    const struct rates_stratum rates = count_pairs(findings, topics, finding);
    return rates_chance_of_share(&rates) < MIN_CHANCE_OF_PAIRS ||
           decision_has_leapt(&finding->other.own);
}

bool decision_is_beyond_chance(uint64_t hits, uint64_t runs)
{
    const struct rates_stratum rates = {
        .old_runs = runs, .new_hits = hits, .new_runs = runs};
    return rates_chance_of_share(&rates) < MIN_CHANCE_OF_PAIRS;
}

bool decision_is_gone(const struct findings *findings,
                      const struct other_tally *tally)
{
    for (size_t i = 0; i < findings->count; i++) {
        if (findings->items[i].other.signature == tally->signature) {
            return false;
        }
    }
    return decision_is_beyond_chance(tally->runs, findings->other.runs);
}

/* A rate can only take an acceptance back. */
static void judge_rate(const struct findings *findings,
                       const struct topic_list *topics, struct finding *finding,
                       const struct criteria *criteria)
{
    assert(finding_is_known(finding));
    if (has_baseline(criteria)) {
        set_standing(
            finding,
            baseline_judge_rate(criteria->baseline, findings, topics, finding),
            criteria);
    } else if (finding->example.run.examined.comparison ==
               COMPARISON_DIFFERENT) {
        finding->rates = count_pairs(findings, topics, finding);
        if (decision_has_risen(findings, topics, finding)) {
            set_standing(finding, STANDING_RISEN, criteria);
        }
    }
}

/* --- all findings --------------------------------------------------------- */

/* If old failures count for a rule that was kept before, the finding about that
 * rule fails with them, so that it is what the user sees. */
static void blame_new_rules(struct findings *findings, struct finding *finding)
{
    for (size_t i = 0; i < findings->count; i++) {
        const struct finding *other = &findings->items[i];
        if (other->fails && other->standing == STANDING_NEW_RULE &&
            finding->result == TEST_DEVIATES && !finding->is_allowed &&
            !finding->may_be_old &&
            strvec_has(&other->new_rules, finding->id.rule)) {
            finding->fails = true;
            finding->is_behind_old = true;
        }
    }
}

/* Sets what only the screen and the reports need to know. */
static void prepare_reports(struct findings *findings, bool has_failed)
{
    for (size_t i = 0; i < findings->count; i++) {
        struct finding *finding = &findings->items[i];
        finding->is_skipped = has_failed && finding->standing == STANDING_OPEN;
        finding->is_behind_old = false;
        finding->other.n_runs =
            findings->other.runs + findings->other.further_runs;
        blame_new_rules(findings, finding);
    }
}

/* In a test, a defect of the Raft takes precedence over a crash or a hang. */
static enum exit_code code_of_failures(const struct findings *findings,
                                       const struct criteria *criteria)
{
    enum exit_code highest = criteria->other_code;
    enum test_result worst = TEST_PASSED;
    for (size_t i = 0; i < findings->count; i++) {
        const struct finding *finding = &findings->items[i];
        enum exit_code code = failure_exit_code(finding->id.type);
        if (finding->fails) {
            assert(code != EXIT_AS_EXPECTED);
            highest = code > highest ? code : highest;
            worst = finding->result > worst ? finding->result : worst;
        }
    }
    return !criteria->is_sweep && worst > TEST_BROKEN ? EXIT_UNEXPECTED
                                                      : highest;
}

static uint64_t count_ended_runs(const struct finding *finding,
                                 const struct topic_list *topics)
{
    uint64_t runs = 0;
    for (uint32_t i = 0; i < topics->count; i++) {
        if (topics->items[i].has_rate) {
            runs += finding_ended_runs(finding, topics, i);
        }
    }
    return runs;
}

struct decision decision_make(struct findings *findings,
                              const struct topic_list *topics,
                              const struct criteria *criteria)
{
    struct decision decision = {.result = DECISION_PASSED};
    const struct run_account *account = &criteria->runs;
    uint64_t made = count_runs(topics);
    assert(account->asked == 0 || account->asked == made + account->not_made);
    assert(account->untested <= made);

    uint64_t ended_runs = account->waived;
    uint64_t waived_runs = account->waived;
    bool has_stopped_run = false;
    for (size_t i = 0; i < findings->count; i++) {
        struct finding *finding = &findings->items[i];
        assert(finding->n_topics == topics->count);
        decision_judge(findings, finding, criteria);
        if (finding_is_known(finding) && !criteria->skips_rates &&
            !criteria->accepts_all) {
            judge_rate(findings, topics, finding, criteria);
        }

        uint64_t ended = count_ended_runs(finding, topics);
        ended_runs += ended;
        decision.known_runs += finding_is_known(finding) ? ended : 0;
        waived_runs +=
            finding->is_allowed && !finding_is_known(finding) ? ended : 0;
        decision.failed_runs += finding->fails ? finding_runs(finding) : 0;
        decision.open_runs +=
            finding->standing == STANDING_OPEN ? finding_runs(finding) : 0;
        decision.has_open |= finding->standing == STANDING_OPEN;
        decision.has_unconfirmed |= finding->standing == STANDING_UNCONFIRMED;
        has_stopped_run |=
            finding->result == TEST_UNDECIDED && !finding->is_allowed;
    }

    /* A single node sends no message, so its run shows next to nothing. */
    bool is_all_ended =
        !criteria->is_shard &&
        ended_runs + findings->single_node_runs + account->untested >= made;
    decision.is_all_known = is_all_ended && decision.known_runs > 0;
    decision.is_all_waived = is_all_ended && waived_runs > 0;
    decision.is_all_untested = made > 0 && account->untested == made;

    decision.exit_code = code_of_failures(findings, criteria);
    prepare_reports(findings, decision.exit_code != EXIT_AS_EXPECTED);
    if (decision.exit_code != EXIT_AS_EXPECTED) {
        decision.result = DECISION_FAILED;
    } else if (criteria->is_incomplete || has_stopped_run ||
               decision_doubt(&decision) != NULL) {
        decision.result = DECISION_UNDECIDED;
        decision.exit_code = EXIT_UNEXPECTED;
    }
    if (criteria->error_code != EXIT_AS_EXPECTED) {
        assert(criteria->is_incomplete);
        bool stays =
            criteria->is_sweep && decision.exit_code > criteria->error_code;
        decision.exit_code = stays ? decision.exit_code : criteria->error_code;
    }
    return decision;
}

struct test_label decision_label(const struct decision *decision, bool is_shard)
{
    switch (decision->result) {
    case DECISION_PASSED:
        return (struct test_label){
            "passed", is_shard ? "SHARD PASSED" : "PASSED", TERMINAL_GOOD};
    case DECISION_FAILED:
        return (struct test_label){"failed", "FAILED", TERMINAL_BAD};
    case DECISION_UNDECIDED:
        break;
    }
    return (struct test_label){"undecided", "UNDECIDED", TERMINAL_CAUTION};
}

const char *decision_doubt(const struct decision *decision)
{
    if (decision->has_open) {
        return "A run has failed, and the command ended before it could tell "
               "whether that failure is old.";
    }
    if (decision->has_unconfirmed) {
        return "A failure may be new, or may belong to one of the baseline's "
               "entries of format 1. To find out, run this command with "
               "--update-baseline on the code that the baseline was made for, "
               "and then try again.";
    }
    if (decision->is_all_known) {
        return "No run with several nodes got past the known causes, so none "
               "was tested to its end. Fix the most frequent cause first.";
    }
    if (decision->is_all_waived) {
        return "No run with several nodes got past the checks that --allow "
               "waives, which can hide other failures.";
    }
    return decision->is_all_untested ? "No scenario could be tested." : NULL;
}
