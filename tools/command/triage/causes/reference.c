#include "tools/command/triage/causes/reference.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "tools/command/cli/option_types.h"
#include "tools/command/cli/scratch.h"
#include "tools/command/cli/terminal.h"
#include "tools/command/host/load/node.h"
#include "tools/command/triage/causes/decision.h"
#include "tools/command/triage/causes/experiment.h"
#include "tools/command/triage/causes/file_probe.h"
#include "tools/command/triage/causes/other_files.h"
#include "tools/command/triage/failure/failed_run.h"
#include "tools/command/triage/failure/failure.h"
#include "tools/command/triage/failure/identity.h"
#include "tools/command/workers/runner/request.h"
#include "tools/command/workers/runner/runner.h"

const struct option_row reference_rows[] = {
    {.name = "against",
     .value = "RAFT",
     OPTION_FIELD(struct reference, examiner.against),
     .hint = HINT_NODE,
     .help = "Fail only on what is new compared with another build, such as "
             "that of the parent commit. RAFT is any value of --node. It runs "
             "only if something has gone wrong."},
    {0},
};

/* A baseline has an entry only for the failure that stands for each run, and
 * the names of the other rules and misses. */
static bool is_by_name(const struct reference *reference,
                       const struct failed_run *run)
{
    const struct baseline *baseline = &reference->baseline;
    bool has_no_entry = !baseline->updates &&
                        strvec_has(&baseline->rules_by_name, run->id.rule);
    return baseline->path != NULL && (run->is_secondary || has_no_entry);
}

static bool may_be_old(const struct reference *reference,
                       const struct failed_run *run)
{
    return !failure_is_allowed(&run->id, reference->allow) &&
           !is_by_name(reference, run);
}

static bool wants_examination(const struct examiner *self,
                              const struct failed_run *failure)
{
    return may_be_old((const struct reference *)self, failure);
}

bool reference_open(struct reference *reference, const char *command,
                    uint32_t n_shards)
{
    const char *against = reference->examiner.against;
    reference->examiner.wants = wants_examination;
    reference->is_shard = n_shards > 1;
    if (against != NULL && reference->baseline.path != NULL) {
        return options_usage_error(command,
                                   "--against and --baseline both say which "
                                   "failures are old; give one of them");
    }
    if (against != NULL && !node_exists(against)) {
        return options_refuse(
            "against", against,
            "no such Raft; give what --node takes, such as a path with a '/'");
    }
    return baseline_load(&reference->baseline, command, n_shards);
}

bool reference_is_given(const struct reference *reference)
{
    return reference->baseline.path != NULL ||
           reference->examiner.against != NULL;
}

/* --- the entries' own runs ------------------------------------------------ */

struct recheck {
    struct plan plan;
    struct baseline *baseline;
    size_t *entries; /* For each item, the index of its entry. */
};

/* If the run is the same in every step, and so is the text of its guilty
 * statement, then only the functions around that can have changed. */
static void take_recheck(struct plan *self, const struct plan_batch *batch,
                         struct driver *driver)
{
    (void)driver;
    const struct recheck *recheck = (struct recheck *)self;
    struct baseline_entry *entry =
        &recheck->baseline->entries[recheck->entries[batch->item]];
    const struct failed_run *run =
        batch->n_outcomes > 0 ? batch->outcomes->failure : NULL;
    if (run == NULL || failed_run_fingerprint(run) != entry->run.fingerprint) {
        return;
    }
    char *statement = identity_guilty_statement(run);
    struct identity identity = identity_of(run);
    if (identity_has(&identity, IDENTITY_FUNCTION) &&
        strcmp(statement, entry->run.statement) == 0) {
        entry->present_identity = identity;
    }
    free(statement);
}

static bool recheck_entries(struct reference *reference,
                            const struct tracer *tracer)
{
    struct baseline *baseline = &reference->baseline;
    struct plan_item *items =
        sim_calloc(baseline->n_entries + 1, sizeof *items);
    struct recheck recheck = {
        tracer_plan(tracer), baseline,
        sim_calloc(baseline->n_entries + 1, sizeof(size_t))};
    bool good = true;
    for (size_t i = 0; i < baseline->n_entries && good; i++) {
        const struct stored_run *run = &baseline->entries[i].run;
        if (run->scenario == NULL || run->statement == NULL) {
            continue;
        }
        struct plan_item *item = &items[recheck.plan.n_items];
        recheck.entries[recheck.plan.n_items++] = i;
        *item = tracer_item_of_text(tracer, run->scenario,
                                    (struct seeds){run->seed, run->seed});
        item->examiner = &reference->examiner;
        good = item->path != NULL;
    }

    recheck.plan.items = items;
    recheck.plan.take = take_recheck;
    if (good && recheck.plan.n_items > 0) {
        good =
            plan_run(&recheck.plan) != DRIVER_GIVEN_UP ||
            complain(
                "%s: the \"run\" of a cause cannot be made; remove that member",
                baseline->path);
    }
    free(recheck.entries);
    free(items);
    return good;
}

/* Even without a failure, a pass is void if this build runs the other's code.
 */
static void check_own_files(const struct reference *reference,
                            const struct tracer *tracer)
{
    struct loaded_build here = {.node = run_request_node(tracer->request)};
    const struct loaded_build other = {.node = reference->examiner.against};
    if (file_probe_run(tracer, here.node, NULL, &here.files)) {
        other_files_warn_if_borrowing(&here, &other);
    }
    strvec_free(&here.files);
}

bool reference_begin(struct reference *reference, const struct tracer *tracer,
                     struct findings *findings)
{
    if (reference->examiner.against != NULL) {
        findings->other.node = sim_strdup(reference->examiner.against);
        reference->has_checked_files = other_files_warn_if_same(
            run_request_node(tracer->request), reference->examiner.against);
        check_own_files(reference, tracer);
    }
    return recheck_entries(reference, tracer);
}

/* --- the search ----------------------------------------------------------- */

void reference_prepare(const struct reference *reference,
                       struct plan_item *item)
{
    const struct baseline *baseline = &reference->baseline;
    if (reference_is_given(reference)) {
        item->examiner = &reference->examiner;
        item->request.identify = true;
        item->request.keep_going = true;
        item->request.excuses_deaths = true;
        item->request.by_message =
            baseline->updates || !baseline_lacks_later_breaches(baseline);
        item->request.failures = NULL; /* Old ones are not saved. */
    }
}

static bool has_signature(const struct outcome *outcome, uint64_t signature)
{
    const struct failed_run *run;
    for (size_t i = 0; (run = outcome_failure_at(outcome, i)) != NULL; i++) {
        if (identity_signature(run) == signature) {
            return true;
        }
    }
    return false;
}

/* Counts the other build's failures that this build's run ended without. */
static void count_only_there(const struct reference *reference,
                             const struct outcome *here,
                             struct other_build *other)
{
    const struct failed_run *run;
    for (size_t i = 0; (run = outcome_failure_at(here->other, i)) != NULL;
         i++) {
        uint64_t signature = identity_signature(run);
        if (outcome_ends_early(here) || has_signature(here, signature)) {
            continue;
        }
        struct finding finding = finding_of_run(run, "", 0, 1);
        bool does_harm = run->id.type != FAILURE_EXPECTATION &&
                         finding.result != TEST_DEVIATES &&
                         !failure_is_allowed(&run->id, reference->allow);
        other_build_count(other, signature, 1,
                          does_harm ? finding_title(&finding) : NULL);
        finding_free(&finding);
    }
}

void reference_note_run(struct reference *reference, struct findings *findings,
                        const struct plan_item *item,
                        const struct outcome *outcome)
{
    if (outcome->nodes == 1 && !outcome_ends_early(outcome)) {
        findings->single_node_runs++;
    }
    if (reference->first_run.path == NULL) {
        reference->first_run = *item;
        reference->first_run.path = sim_strdup(item->path);
        reference->first_run.request.seeds.range =
            (struct seeds){outcome->seed, outcome->seed};
    }
    if (outcome->other != NULL) {
        findings->other.runs++;
        other_build_note(&findings->other, outcome->other);
        count_only_there(reference, outcome, &findings->other);
    }
}

/* Gives the finding what its judgement needs. */
static void describe(const struct reference *reference,
                     const struct findings *findings, struct finding *finding,
                     bool is_attack)
{
    const struct failed_run *run = &finding->example.run;
    if (!reference_is_given(reference) || finding->is_allowed) {
        return;
    }
    finding->broken_rules = failed_run_names(run);
    finding->is_by_name = is_by_name(reference, run);
    finding->may_be_old = may_be_old(reference, run);
    if (finding->may_be_old) {
        finding->former_identity =
            baseline_former_identity(&reference->baseline, finding);
    }
    if (run->examined.comparison != COMPARISON_NONE) {
        finding->other.signature = identity_signature(run);
        finding->other.is_alike = run->examined.is_alike;
        finding->other.is_found = run->examined.is_alike;
        /* An attack is made for one build, and so is no fair test of another.
         */
        finding->other.runs_only_here =
            run->examined.is_only_here && !is_attack;
        finding->other.sample = experiment_sample(findings, finding);
    }
}

const struct failed_run *
reference_next_failure(const struct reference *reference,
                       const struct outcome *outcome,
                       const struct failed_run *failing, size_t *at)
{
    bool keeps_all = failing == NULL ||
                     (reference->is_shard && reference_is_given(reference));
    const struct failed_run *run = NULL;
    do {
        run = outcome_failure_at(outcome, (*at)++);
    } while (run != NULL && !keeps_all && outcome_may_follow(failing, run));
    return run;
}

struct criteria reference_criteria(const struct reference *reference)
{
    /* A rate needs the runs of all shards. */
    return (struct criteria){.baseline = &reference->baseline,
                             .skips_rates = reference->is_shard,
                             .accepts_all = reference->baseline.updates};
}

void reference_judge(const struct reference *reference,
                     const struct findings *findings, struct finding *finding,
                     bool is_attack)
{
    const struct criteria criteria = reference_criteria(reference);
    finding->is_allowed = failure_is_allowed(&finding->id, reference->allow);
    describe(reference, findings, finding, is_attack);
    decision_judge(findings, finding, &criteria);
}

/* --- its end -------------------------------------------------------------- */

/* An entry keeps a run to recognise renamed functions by, or because no shipped
 * scenario repeats it. Returns false after printing an error. */
static bool store_run(const struct tracer *tracer, struct finding *finding)
{
    struct finding_example *example = &finding->example;
    struct stored_run *stored = &example->stored;
    if (!finding->may_be_old || stored->scenario != NULL) {
        return true;
    }
    char *statement = identity_guilty_statement(&example->run);
    if (statement[0] != '\0' &&
        identity_has(&finding->identity, IDENTITY_FUNCTION)) {
        stored->statement = sim_strdup(statement);
    }
    free(statement);
    if (stored->statement == NULL && example->file == NULL) {
        return true;
    }

    stored->seed = example->run.seed;
    stored->fingerprint = failed_run_fingerprint(&example->run);
    stored->scenario =
        tracer_scenario_of(tracer, example, example->run.continuation);
    return stored->scenario != NULL;
}

/* Returns false after printing an error. */
static bool check_files(const struct reference *reference,
                        const struct tracer *tracer)
{
    const struct plan_item *first = &reference->first_run;
    struct loaded_build here = {.node = run_request_node(tracer->request)};
    struct loaded_build other = {.node = reference->examiner.against};
    bool good =
        file_probe_run(tracer, here.node, first, &here.files) &&
        file_probe_run(tracer, other.node, first, &other.files) &&
        file_probe_run_without_paths(tracer, other.node, &other.own_files) &&
        other_files_check(&here, &other);
    strvec_free(&here.files);
    strvec_free(&other.files);
    strvec_free(&other.own_files);
    return good;
}

static void withdraw_comparisons(struct findings *findings)
{
    strvec_free(&findings->other.broken_rules);
    for (size_t i = 0; i < findings->count; i++) {
        findings->items[i].example.run.examined =
            (struct examined){.is_done = false};
    }
}

static bool gather_evidence(struct reference *reference,
                            const struct tracer *tracer,
                            struct findings *findings,
                            const struct topic_list *topics)
{
    if (reference->examiner.against != NULL) {
        /* Without a finding, the other build has excused nothing. */
        if (findings->count > 0 && !reference->has_checked_files) {
            reference->has_checked_files = true;
            if (!check_files(reference, tracer)) {
                withdraw_comparisons(findings);
                return false;
            }
        }
        return experiment_decide(reference, tracer, findings, topics);
    }
    bool good = true;
    for (size_t i = 0; i < findings->count && good; i++) {
        good = store_run(tracer, &findings->items[i]);
    }
    return good;
}

enum driver_end reference_finish(struct reference *reference,
                                 const struct tracer *tracer,
                                 struct findings *findings,
                                 const struct topic_list *topics)
{
    findings_sort(findings);
    if (gather_evidence(reference, tracer, findings, topics)) {
        return DRIVER_DONE;
    }
    return runner_is_interrupted() ? DRIVER_INTERRUPTED : DRIVER_GIVEN_UP;
}

void reference_clear(struct reference *reference)
{
    free((char *)reference->first_run.path);
    baseline_clear(&reference->baseline);
}
