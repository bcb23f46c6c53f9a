#include "tools/command/triage/causes/decision.h"

#include <assert.h>
#include <stddef.h>

#include "tools/command/cli/strvec.h"
#include "tools/command/triage/failure/failed_run.h"
#include "tools/command/triage/failure/failure.h"

static bool has_baseline(const struct criteria *criteria)
{
    return criteria->baseline != NULL && criteria->baseline->path != NULL;
}

/* --- one finding ---------------------------------------------------------- */

struct finding_in_other decision_evidence(const struct findings *findings,
                                          const struct finding *finding)
{
    struct finding_in_other all = finding->other;
    for (size_t i = 0; i < findings->count; i++) {
        const struct finding *other = &findings->items[i];
        if (finding_is_same_cause(other, finding)) {
            all.is_found |= other->other.is_found;
            all.is_searched |= other->other.is_searched;
            all.has_risen |= other->other.has_risen;
        }
    }
    return all;
}

static enum finding_standing standing_in_other(const struct findings *findings,
                                               const struct finding *finding)
{
    if (finding->example.run.examined.comparison == COMPARISON_IDENTICAL) {
        return STANDING_OLD;
    }
    const struct finding_in_other cause = decision_evidence(findings, finding);
    if (cause.has_risen) {
        return cause.is_found ? STANDING_RISEN : STANDING_NEW;
    }
    if (!cause.is_found) {
        return cause.is_searched ? STANDING_NEW : STANDING_OPEN;
    }
    return finding->other.sample > 0 && !finding->other.is_searched
               ? STANDING_OPEN
               : STANDING_OLD;
}

static enum finding_standing standing_by_name(const struct finding *finding,
                                              const struct criteria *criteria)
{
    if (finding->new_rules.count > 0) {
        return has_baseline(criteria) &&
                       baseline_is_outdated(criteria->baseline)
                   ? STANDING_UNCONFIRMED
                   : STANDING_NEW_RULE;
    }
    return has_baseline(criteria) ? STANDING_KNOWN : STANDING_OLD;
}

static enum finding_standing standing_of(const struct findings *findings,
                                         const struct finding *finding,
                                         const struct criteria *criteria)
{
    if (finding->is_by_name) {
        return standing_by_name(finding, criteria);
    }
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
                         enum finding_standing standing)
{
    finding->standing = standing;
    if (finding->may_be_old || finding->is_by_name) {
        finding->is_allowed = finding_is_known(finding);
    }
    bool is_failure =
        finding->result != TEST_UNDECIDED || standing == STANDING_NEW_RULE;
    finding->fails = is_failure && !finding->is_allowed &&
                     standing != STANDING_OPEN &&
                     standing != STANDING_UNCONFIRMED;
}

static bool is_old_name(const struct findings *findings, const char *name,
                        const struct criteria *criteria)
{
    if (!has_baseline(criteria)) {
        return strvec_has(&findings->other.broken_rules, name);
    }
    return criteria->accepts_all ||
           strvec_has(&criteria->baseline->broken_rules, name) ||
           baseline_predates_rule(criteria->baseline, name);
}

void decision_judge(const struct findings *findings, struct finding *finding,
                    const struct criteria *criteria)
{
    bool is_identical =
        finding->example.run.examined.comparison == COMPARISON_IDENTICAL;
    bool has_names =
        !finding->may_be_old || (finding->is_of_whole_runs && !is_identical);
    strvec_free(&finding->new_rules);
    for (size_t i = 0; has_names && i < finding->broken_rules.count; i++) {
        const char *name = finding->broken_rules.items[i];
        if (!is_old_name(findings, name, criteria)) {
            strvec_add(&finding->new_rules, "%s", name);
        }
    }

    set_standing(finding, standing_of(findings, finding, criteria));
    if (finding->is_of_whole_runs && finding->new_rules.count > 0 &&
        (finding_is_known(finding) ||
         finding->standing == STANDING_UNCONFIRMED)) {
        set_standing(finding, STANDING_NEW_RULE);
    }
}

/* --- all findings --------------------------------------------------------- */

static uint64_t count_runs(const struct topic_list *topics)
{
    uint64_t runs = 0;
    for (uint32_t topic = 0; topic < topics->count; topic++) {
        runs += topics->items[topic].has_rate ? topics->items[topic].runs : 0;
    }
    return runs;
}

/* Sets what only the screen and the reports need to know. */
static void prepare_reports(struct findings *findings, bool has_failed)
{
    for (size_t i = 0; i < findings->count; i++) {
        struct finding *finding = &findings->items[i];
        finding->is_skipped = has_failed && finding->standing == STANDING_OPEN;
        finding->other.n_runs =
            findings->other.runs + findings->other.further_runs;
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
        /* A rate can only take an acceptance back. */
        if (finding->standing == STANDING_KNOWN && finding->may_be_old &&
            !criteria->skips_rates && !criteria->accepts_all) {
            set_standing(finding,
                         baseline_judge_rate(criteria->baseline, findings,
                                             topics, finding));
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
