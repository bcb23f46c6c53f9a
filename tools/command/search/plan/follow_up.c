/* Attacks the runs of `raftsim test` that broke a safety rule without harm:
 * adds faults, or provokes the same on a new cluster, until a property is
 * violated (harm). Also frees the test. */
#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "sim/base/numbers.h"
#include "tools/command/cli/scratch.h"
#include "tools/command/cli/strvec.h"
#include "tools/command/search/plan/attacks.h"
#include "tools/command/search/plan/stage.h"
#include "tools/command/triage/causes/baseline.h"
#include "tools/command/triage/failure/failure.h"
#include "tools/command/triage/failure/identity.h"
#include "tools/command/workers/runner/request.h"

/* The most nodes that an attack tries as the rule breaker's opponent. */
#define MAX_RIVALS 4u

#define NEW_CLUSTER_SEEDS 3u /* Seeds of each attack on a new cluster. */

/* The most runs per rule that are attacked, each of another scenario. A program
 * (a node in a child process) is too slow for more than two. */
#define MAX_ORIGINS 8u
#define MAX_ORIGINS_OF_PROGRAM 2u

/* A Raft without a limit on its batches gets no larger backlog than this. Each
 * entry costs a program a connection of its own. */
#define MAX_BACKLOG 6000u
#define MAX_BACKLOG_OF_PROGRAM 900u

/* A run that broke the rule, from which attacks begin. */
struct attack_origin {
    struct test_source source; /* The run's scenario. */
    uint64_t seed;
    struct rule_violation violation;
};

/* A rule that runs have broken. */
struct test_broken_rule {
    char name[FAILURE_WHAT_SIZE];
    struct attack_origin origins[MAX_ORIGINS];
    uint32_t n_origins, n_attacked; /* Origins stored, and those attacked. */
    bool has_harmed;
};

struct attack_series {       /* All attacks on one broken rule. */
    struct test_stage stage; /* The batch of runs in progress. */
    const char *rule;
    uint64_t n_runs;
    bool has_harmed;
    struct failure harm; /* The violated property, if `has_harmed`. */
    /* For each attack on a new cluster, the first run that broke the rule. */
    struct attack_origin new_origins[MAX_ORIGINS];
    uint32_t n_new_origins;
};

/* --- origins -------------------------------------------------------------- */

/* Adds the run, unless there is no room or its scenario has an origin. */
static void add_origin(struct attack_origin *origins, uint32_t *count,
                       uint32_t room, const struct test_source *source,
                       uint64_t seed, const struct rule_violation *violation)
{
    bool is_new = true;
    for (uint32_t i = 0; i < *count; i++) {
        is_new = is_new && strcmp(origins[i].source.name, source->name) != 0;
    }
    if (is_new && *count < room) {
        origins[(*count)++] = (struct attack_origin){*source, seed, *violation};
    }
}

struct finding *test_finding_of_rule(const struct test *test, const char *rule)
{
    for (size_t i = 0; i < test->verdict.findings.count; i++) {
        struct finding *finding = &test->verdict.findings.items[i];
        if (finding->result == TEST_DEVIATES &&
            strcmp(finding->id.rule, rule) == 0) {
            return finding;
        }
    }
    return NULL;
}

/* Finds or adds the record of `rule`. */
static struct test_broken_rule *broken_rule_of(struct test *test,
                                               const char *rule)
{
    for (size_t i = 0; i < test->n_broken_rules; i++) {
        if (strcmp(test->broken_rules[i].name, rule) == 0) {
            return &test->broken_rules[i];
        }
    }
    test->broken_rules =
        sim_grow(test->broken_rules, &test->broken_rules_capacity,
                 test->n_broken_rules + 1, sizeof *test->broken_rules);
    struct test_broken_rule *broken =
        &test->broken_rules[test->n_broken_rules++];
    *broken = (struct test_broken_rule){.n_origins = 0};
    memcpy(broken->name, rule, sizeof broken->name);
    return broken;
}

static bool awaits_attacks(const struct test_broken_rule *broken)
{
    return !broken->has_harmed && broken->n_attacked < broken->n_origins;
}

bool test_has_attacks(const struct test *test)
{
    for (size_t i = 0; i < test->n_broken_rules; i++) {
        if (awaits_attacks(&test->broken_rules[i])) {
            return true;
        }
    }
    return false;
}

static const struct test_broken_rule *find_broken_rule(const struct test *test,
                                                       const char *rule)
{
    for (size_t i = 0; i < test->n_broken_rules; i++) {
        if (strcmp(test->broken_rules[i].name, rule) == 0) {
            return &test->broken_rules[i];
        }
    }
    return NULL;
}

/* Sets each finding's `follow_up.is_over`: whether no attack is left. With a
 * reference, one rule can have several findings. */
static void mark_findings(struct test *test)
{
    for (size_t i = 0; i < test->verdict.findings.count; i++) {
        struct finding *finding = &test->verdict.findings.items[i];
        const struct test_broken_rule *broken =
            find_broken_rule(test, finding->id.rule);
        finding->follow_up.is_over = broken == NULL || !awaits_attacks(broken);
    }
}

bool test_awaits_first_attacks(const struct test *test, const char *rule)
{
    const struct test_broken_rule *broken = find_broken_rule(test, rule);
    return broken != NULL && awaits_attacks(broken) && broken->n_attacked == 0;
}

bool test_has_first_attacks(const struct test *test)
{
    for (size_t i = 0; i < test->n_broken_rules; i++) {
        if (test_awaits_first_attacks(test, test->broken_rules[i].name)) {
            return true;
        }
    }
    return false;
}

/* After the floor, a rule that the baseline has gets attacks only if it has had
 * none. They would take much of the search's time. */
static bool needs_attacks(const struct test *test, const char *rule)
{
    bool is_old = test->is_past_floor && !test->reference.baseline.updates &&
                  strvec_has(&test->reference.baseline.broken_rules, rule);
    return !is_old || find_broken_rule(test, rule) == NULL;
}

void test_note_broken_rule(struct test *test, const struct test_source *source,
                           const struct failed_run *run)
{
    for (uint32_t i = 0; i < run->n_rule_violations; i++) {
        const struct rule_violation *violation = &run->rule_violations[i];
        if (strcmp(violation->rule, run->id.rule) == 0 &&
            needs_attacks(test, violation->rule)) {
            struct test_broken_rule *broken =
                broken_rule_of(test, violation->rule);
            add_origin(broken->origins, &broken->n_origins,
                       test->plan.target.is_program ? MAX_ORIGINS_OF_PROGRAM
                                                    : MAX_ORIGINS,
                       source, run->seed, violation);
        }
    }
    mark_findings(test);
}

/* --- files ---------------------------------------------------------------- */

void test_clear(struct test *test)
{
    reference_clear(&test->reference);
    scratch_clear(&test->scratch);
    free(test->broken_rules);
    test_plan_clear(&test->plan);
    test_verdict_clear(&test->verdict);
}

char *test_read_adapted(const struct test *test,
                        const struct test_source *source, uint64_t seed,
                        bool with_set)
{
    struct plan_item item = test_item(test, source);
    size_t size;
    item.request.seeds =
        (struct option_seeds){.given = true, .range = {seed, seed}};
    if (!with_set) {
        item.request.set = (struct strvec){0};
    }
    char *text = run_request_read(&item.request, item.path, &size);
    free((char *)item.path);
    return text;
}

/* --- attacks -------------------------------------------------------------- */

static bool add_appended_attack(struct attack_series *series,
                                const struct attack_origin *origin,
                                const char *base,
                                const struct test_attack *attack)
{
    struct test *test = series->stage.test;
    struct test_source source = {test_topic_of(TOPIC_FOLLOW_UP),
                                 .name = attack->name};
    const char *name = strrchr(attack->name, '/') + 1;
    char *plan = test_read_adapted(test, &source, origin->seed, false);
    bool good = plan != NULL;
    for (uint32_t rival = 0; good && rival < MAX_RIVALS; rival++) {
        char *text = test_attack_append(base, origin->seed, &origin->violation,
                                        plan, rival);
        source.file =
            text != NULL ? scratch_write(&test->scratch, name, text) : NULL;
        good = text == NULL || source.file != NULL;
        if (source.file != NULL) {
            test_stage_add(&series->stage, source, origin->seed, 1);
        }
        free(text);
    }
    free(plan);
    return good;
}

/* Adds the attacks that continue the origin's run from its violation. If a file
 * cannot be read or written, it gives up the test. */
static void add_appended_attacks(struct attack_series *series,
                                 const struct attack_origin *origin)
{
    struct test *test = series->stage.test;
    char *base = test_read_adapted(test, &origin->source, origin->seed, true);
    bool good = base != NULL;
    for (size_t i = 0; good && i < test_n_attacks; i++) {
        const struct test_attack *attack = &test_attacks[i];
        if (attack->new_cluster_nodes == 0 &&
            test_attack_is_for(attack, series->rule)) {
            good = add_appended_attack(series, origin, base, attack);
        }
    }
    test->end = good ? test->end : DRIVER_GIVEN_UP;
    free(base);
}

static struct test_entry entry_of(const struct test_attack *attack)
{
    return (struct test_entry){
        {attack->name, attack->needs, .min_nodes = attack->new_cluster_nodes},
        .topic = test_topic_of(TOPIC_FOLLOW_UP)};
}

static void add_new_cluster_attacks(struct attack_series *series)
{
    uint32_t topic = test_topic_of(TOPIC_FOLLOW_UP);
    for (size_t i = 0; i < test_n_attacks; i++) {
        const struct test_attack *attack = &test_attacks[i];
        const struct test_entry entry = entry_of(attack);
        if (attack->new_cluster_nodes > 0 &&
            test_attack_is_for(attack, series->rule) &&
            test_plan_check(&series->stage.test->plan, &entry) ==
                TEST_NOT_OMITTED) {
            test_stage_add(&series->stage,
                           (struct test_source){topic, .name = attack->name}, 1,
                           NEW_CLUSTER_SEEDS);
        }
    }
}

/* Returns whether an attack ran into a harm that the other build has in the
 * same run, or into one that may be old and is not about its rule. That must
 * not end the attacks on what may be a new defect. */
static bool is_other_known_cause(const struct attack_series *series,
                                 const struct failed_run *failure)
{
    const struct identity identity = identity_of(failure);
    return failure->examined.comparison == COMPARISON_IDENTICAL ||
           (reference_is_given(&series->stage.test->reference) &&
            strcmp(identity.parts[IDENTITY_RULE], series->rule) != 0);
}

/* Takes the outcome of an attack, and returns whether to go on. */
static bool take_attack_outcome(struct test_stage *self,
                                const struct test_source *source,
                                const struct outcome *outcome)
{
    struct attack_series *series = (struct attack_series *)self;
    const struct failed_run *failure = outcome->failure;
    enum test_result result =
        failure != NULL ? test_result_of(&failure->id) : TEST_PASSED;
    for (uint32_t i = 0;
         result == TEST_DEVIATES && i < failure->n_rule_violations; i++) {
        if (source->file == NULL &&
            strcmp(failure->rule_violations[i].rule, series->rule) == 0) {
            add_origin(series->new_origins, &series->n_new_origins, MAX_ORIGINS,
                       source, outcome->seed, &failure->rule_violations[i]);
        }
    }
    if (result == TEST_UNSAFE && !is_other_known_cause(series, failure)) {
        series->has_harmed = true;
        series->harm = failure->id;
    }
    series->n_runs++;
    test_take_run(self->test, source, outcome);
    return !series->has_harmed;
}

/* Attacks from the origins, or on new clusters if `origins` is NULL. Returns
 * whether all of these runs were made, or one did harm. */
static bool attack(struct test *test, struct attack_series *series,
                   const struct attack_origin *origins, uint32_t count)
{
    if (series->has_harmed) {
        return true;
    }
    series->stage = test_stage_new(test, true);
    series->stage.take = take_attack_outcome;
    if (origins == NULL) {
        add_new_cluster_attacks(series);
    }
    for (uint32_t i = 0; i < count; i++) {
        add_appended_attacks(series, &origins[i]);
    }
    return test_stage_run(&series->stage) || series->has_harmed;
}

/* Figure 8 needs more old entries than fit into one message, or they would be
 * committed together with the leader's own. The largest batch so far may only
 * be all that there was to send, so the backlog grows until the batch no longer
 * does. Returns whether all of these runs were made, or one did harm. */
static bool attack_with_backlogs(struct test *test,
                                 struct attack_series *series)
{
    const struct test_attack *attack = test_attack_in_batches();
    const struct test_entry entry = entry_of(attack);
    const struct baseline *baseline = test->plan.target.baseline;
    /* These runs are as new as the single faults. */
    bool is_too_new = baseline != NULL &&
                      baseline_predates(baseline, "test/single-faults") &&
                      strvec_has(&baseline->broken_rules, series->rule);
    if (!test_attack_is_for(attack, series->rule) || is_too_new ||
        test->plan.target.limits_commands ||
        test_plan_check(&test->plan, &entry) != TEST_NOT_OMITTED) {
        return true;
    }

    uint64_t limit =
        test->plan.target.is_program ? MAX_BACKLOG_OF_PROGRAM : MAX_BACKLOG;
    uint64_t backlog = TEST_USUAL_BACKLOG;
    bool goes_on = true;
    while (goes_on && !series->has_harmed &&
           backlog < sim_min(limit, 2 * test->largest_batch)) {
        backlog = sim_min(limit, 3 * test->largest_batch);
        struct test_source source = {entry.topic, .name = attack->name};
        char *usual = test_read_adapted(test, &source, 1, true);
        char *text =
            usual != NULL ? test_attack_with_backlog(usual, backlog) : NULL;
        source.file = text != NULL ? scratch_write(&test->scratch,
                                                   "figure-8-in-batches", text)
                                   : NULL;
        free(text);
        free(usual);
        if (source.file == NULL) {
            test->end = DRIVER_GIVEN_UP;
            return false;
        }
        series->stage = test_stage_new(test, true);
        series->stage.take = take_attack_outcome;
        test_stage_add(&series->stage, source, 1, NEW_CLUSTER_SEEDS);
        goes_on = test_stage_run(&series->stage);
    }
    return goes_on || series->has_harmed;
}

static void attack_rule(struct test *test, struct test_broken_rule *broken)
{
    struct attack_series series = {.rule = broken->origins[0].violation.rule};
    uint32_t done = broken->n_attacked;
    if (attack(test, &series, broken->origins + done,
               broken->n_origins - done) &&
        (done > 0 ||
         (attack(test, &series, NULL, 0) &&
          attack(test, &series, series.new_origins, series.n_new_origins) &&
          attack_with_backlogs(test, &series)))) {
        broken->n_attacked = broken->n_origins;
    }
    broken->has_harmed = series.has_harmed;
    struct test_follow_up *follow_up =
        &test_finding_of_rule(test, broken->name)->follow_up;
    follow_up->runs += series.n_runs;
    if (series.has_harmed && follow_up->harm == NULL) {
        follow_up->harm = sim_strdup(failure_check_name(&series.harm));
    }
}

void test_follow_up(struct test *test)
{
    for (size_t i = 0; i < test->n_broken_rules; i++) {
        if (awaits_attacks(&test->broken_rules[i]) &&
            test->end == DRIVER_DONE) {
            attack_rule(test, &test->broken_rules[i]);
        }
    }
    mark_findings(test);
    test_decide_so_far(test);
    if (test->end == DRIVER_DONE && test_has_enough(test)) {
        test->end = DRIVER_STOPPED;
    }
    test_try_posix(test);
}
