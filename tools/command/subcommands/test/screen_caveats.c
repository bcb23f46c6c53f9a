/* Describes what `raftsim test` could not check with a Raft, as caveats
 * (paragraphs) or gaps (phrases). Some nodes show only their answers. */
#include <inttypes.h>
#include <stdlib.h>

#include "sim/base/text.h"
#include "sim/checks/coverage/relations.h"
#include "sim/checks/safety/checker.h"
#include "sim/checks/safety/checks.h"
#include "sim/engine/faults/asks.h"
#include "tools/command/cli/quoting.h"
#include "tools/command/cli/strvec.h"
#include "tools/command/host/program/program.h"
#include "tools/command/report/features.h"
#include "tools/command/report/points.h"
#include "tools/command/report/scope.h"
#include "tools/command/search/plan/topics.h"
#include "tools/command/search/plan/verdict.h"
#include "tools/command/subcommands/test/screen.h"

static void add_unchecked_properties(struct sim_text *text,
                                     const struct test_verdict *verdict)
{
    const char *before =
        "Not checked with this node ('raftsim run' says why): ";
    for (uint32_t i = 0; i < SIM_PROPERTY_COUNT; i++) {
        if ((verdict->unchecked >> i & 1) != 0) {
            sim_text_add(text, "%s%s", before,
                         sim_property_heading((enum sim_property)i));
            before = ", ";
        }
    }
}

static void add_unparsed_reads(struct sim_text *text,
                               const struct test_verdict *verdict)
{
    uint64_t count = test_sum(verdict->counts[RUN_COUNT_UNINTERPRETED]);
    if (count > 0) {
        sim_text_add(
            text,
            "Not checked: %s whose reply fit no pattern, such as an error.",
            sim_count(count, "read").text);
    }
}

static void add_missed_points(struct sim_text *text,
                              const struct test_verdict *verdict)
{
    const struct strvec *names = &verdict->missed_points;
    for (size_t i = 0; i < names->count; i++) {
        sim_text_add(text, "%s%s in test/%s",
                     i == 0 ? "Not tested, because no run got there: " : "; ",
                     point_text(test_point_of(names->items[i])),
                     names->items[i]);
    }
    if (names->count > 0) {
        sim_text_put(text, ".");
    }
}

static void add_late_campaigns(struct sim_text *text,
                               const struct test_verdict *verdict)
{
    uint64_t count = test_sum(verdict->counts[RUN_COUNT_LATE_CAMPAIGN]);
    if (count > 0) {
        sim_text_add(
            text,
            "Remark: in %s, a working majority "
            "without a leader began no term for five election timeouts.",
            sim_count(count, "run").text);
    }
}

static void add_held_partitions(struct sim_text *text,
                                const struct test_verdict *verdict)
{
    uint64_t count = test_sum(verdict->counts[RUN_COUNT_HELD]);
    if (count > 0) {
        sim_text_add(
            text,
            "Remark: in %s without check quorum, a leader that reached "
            "no majority kept a connected majority from committing.",
            sim_count(count, "run").text);
    }
}

static void add_lagging_majorities(struct sim_text *text,
                                   const struct test_verdict *verdict)
{
    uint64_t count = test_sum(verdict->counts[RUN_COUNT_LAGGING]);
    if (count > 0) {
        sim_text_add(text,
                     "Remark: in %s, a connected majority committed nothing "
                     "during a partial partition. Its logs were far apart, so "
                     "raftsim cannot tell a slow repair from a defect.",
                     sim_count(count, "run").text);
    }
}

/* Returns a bit for each relation of logs that no run has reached, if raftsim
 * can read the messages. */
static uint64_t missed_relations(const struct test_verdict *verdict)
{
    bool has_snapshots = (verdict->lacks & SIM_FEATURE_SNAPSHOTS) == 0;
    uint32_t count = SIM_RELATION_COUNT / (has_snapshots ? 1 : 2);
    uint64_t all = (UINT64_C(1) << count) - 1;
    return verdict->log_relations != 0 ? all & ~verdict->log_relations : 0;
}

static void add_log_relations(struct sim_text *text,
                              const struct test_verdict *verdict)
{
    for (uint32_t i = 0; i < SIM_RELATION_COUNT; i++) {
        if ((missed_relations(verdict) >> i & 1) != 0) {
            sim_text_add(text, "%s%s",
                         text->size == 0 ? "No leader sent " : ", or ",
                         sim_relation_text(i).text);
        }
    }
    if (text->size > 0) {
        sim_text_put(text, ".");
    }
}

static void add_refused_change(struct sim_text *text,
                               const struct test_verdict *verdict, size_t kind,
                               const char *change)
{
    uint64_t count = test_sum(verdict->counts[kind]);
    if (count > 0) {
        sim_text_add(text, "%sNot tested in %s: %s, which the leader refused.",
                     text->size > 0 ? " " : "", sim_count(count, "run").text,
                     change);
    }
}

static void add_refused_changes(struct sim_text *text,
                                const struct test_verdict *verdict)
{
    add_refused_change(text, verdict, RUN_COUNT_NO_DEMOTION,
                       "making a voter a learner");
    add_refused_change(text, verdict, RUN_COUNT_NO_RETURN,
                       "adding a removed server again");
}

static void add_screened_requests(struct sim_text *text,
                                  const struct test_verdict *verdict)
{
    uint32_t requests = SIM_FEATURE_MEMBERS | SIM_FEATURE_TRANSFER;
    if ((requests & ~verdict->lacks) != 0 &&
        test_omits(verdict, test_topic_of(TOPIC_QUIET), OMITTED_FOR_ANY_NODE)) {
        sim_text_put(
            text, "Requests at nodes that do not lead were not tested, because "
                  "the node does not declare requests_at_any_node.");
    }
}

static void add_set_options(struct sim_text *text,
                            const struct test_verdict *verdict)
{
    for (size_t i = 0; i < verdict->set.count; i++) {
        sim_text_put(text,
                     i == 0 ? "All scenarios were changed by --set" : " --set");
        quoting_add(text, verdict->set.items[i]);
    }
}

static void add_admin_feature_caveat(struct sim_text *text,
                                     const struct test_verdict *verdict)
{
    uint32_t declared = PROGRAM_ADMIN_FEATURES & ~verdict->lacks;
    scope_add_missing(text, &verdict->scope,
                      PROGRAM_ADMIN_FEATURES & verdict->lacks);
    if (declared != 0) {
        sim_text_put(text, text->size > 0 ? " For " : "For ");
        features_add(text, declared);
        sim_text_put(text, ", only the effect on its answers was checked. "
                           "raftsim sends the requests, but cannot see what "
                           "the server makes of them.");
    }
}

static void flush_caveat(struct strvec *caveats, struct sim_text *text)
{
    if (text->size > 0) {
        strvec_add(caveats, "%s", text->bytes);
    }
    free(text->bytes);
    *text = (struct sim_text){0};
}

struct strvec test_caveats(const struct test_verdict *verdict,
                           bool lists_rules_off)
{
    struct strvec caveats = {0};
    struct sim_text text = {0};
    if (scope_tests_state(&verdict->scope)) {
        scope_add_missing(&text, &verdict->scope,
                          verdict->lacks & ~(uint32_t)SIM_FEATURE_FILES);
    } else if (verdict->scope.claims_lead) {
        add_admin_feature_caveat(&text, verdict);
    }
    flush_caveat(&caveats, &text);
    scope_add_untested(&text, &verdict->scope);
    flush_caveat(&caveats, &text);
    if (verdict->cuts_commands) {
        strvec_add(&caveats,
                   "Large values were not tested, because the kit stops at "
                   "them. 'raftsim run test/large-values --portable' says "
                   "more.");
    } else if (verdict->limits_values) {
        strvec_add(&caveats, "Large values were not tested, because the "
                             "node states a lower limit.");
    }
    add_unparsed_reads(&text, verdict);
    flush_caveat(&caveats, &text);
    add_missed_points(&text, verdict);
    flush_caveat(&caveats, &text);
    add_refused_changes(&text, verdict);
    flush_caveat(&caveats, &text);
    add_screened_requests(&text, verdict);
    flush_caveat(&caveats, &text);
    add_log_relations(&text, verdict);
    flush_caveat(&caveats, &text);
    add_late_campaigns(&text, verdict);
    flush_caveat(&caveats, &text);
    add_held_partitions(&text, verdict);
    flush_caveat(&caveats, &text);
    add_lagging_majorities(&text, verdict);
    flush_caveat(&caveats, &text);
    add_unchecked_properties(&text, verdict);
    flush_caveat(&caveats, &text);
    if (lists_rules_off) {
        scope_add_rules_off(&text, &verdict->scope);
        flush_caveat(&caveats, &text);
    }
    add_set_options(&text, verdict);
    const char *before =
        ", except those that it does not fit, which were left out: ";
    for (size_t i = 0; i < verdict->left_out.count; i++, before = ", ") {
        sim_text_add(&text, "%s%s", before, verdict->left_out.items[i]);
    }
    flush_caveat(&caveats, &text);
    if (verdict->election_timeout_us > 0) {
        strvec_add(
            &caveats,
            "The node keeps its own election timeout, about %s; all times "
            "were scaled to it.",
            sim_duration(verdict->election_timeout_us).text);
    }
    return caveats;
}

static void add_gap(struct strvec *gaps, int count, const char *singular,
                    const char *plural)
{
    if (count > 0) {
        strvec_add(gaps, "%d %s", count, count == 1 ? singular : plural);
    }
}

static void list_hidden_state_gaps(struct strvec *gaps,
                                   const struct scope *scope, uint32_t lacks)
{
    strvec_add(gaps, "the %svotes and logs that the server hides",
               scope->claims_term ? "" : "roles, terms, ");
    if ((scope->untested & SCOPE_READS) != 0) {
        strvec_add(gaps, "whether writes last");
    }
    if ((scope->untested & SCOPE_PROGRESS) != 0) {
        strvec_add(gaps, "progress");
    }
    if ((scope->untested & SCOPE_FRESH_READS) != 0) {
        strvec_add(gaps, "whether its reads are up to date");
    }
    if ((scope->untested & SCOPE_APPENDS) != 0) {
        strvec_add(gaps, "appends");
    }
    if ((scope->untested & SCOPE_DELETES) != 0) {
        strvec_add(gaps, "deletes");
    }
    add_gap(gaps,
            scope->claims_lead
                ? __builtin_popcount(lacks & PROGRAM_ADMIN_FEATURES)
                : 0,
            "feature", "features");
}

/* Prints the gaps as one row, if there are any, and empties their list. */
static void print_gaps(const char **label, struct strvec *gaps,
                       const char *reason, FILE *out)
{
    struct sim_text text = {0};
    if (gaps->count > 0) {
        strvec_enumerate(&text, gaps);
        sim_text_put(&text, reason);
    }
    test_print_row(label, &text, out);
    strvec_free(gaps);
}

static uint32_t lacking_features(const struct test_verdict *verdict)
{
    return verdict->lacks & ~(uint32_t)SIM_FEATURE_FILES;
}

static void list_missing_features(struct strvec *gaps, uint32_t missing)
{
    if ((missing & SIM_FEATURE_SNAPSHOTS) != 0) {
        strvec_add(gaps, "snapshots");
    }
    if ((missing & SIM_FEATURE_MEMBERS) != 0) {
        strvec_add(gaps, "membership changes");
    }
    bool has_names = gaps->count > 0;
    add_gap(gaps, __builtin_popcount(missing) - (int)gaps->count,
            has_names ? "more feature" : "feature",
            has_names ? "more features" : "features");
}

/* Prints what no run can test with this node. */
static void print_node_gaps(const char **label,
                            const struct test_verdict *verdict, FILE *out)
{
    const struct scope *scope = &verdict->scope;
    uint32_t lacks = lacking_features(verdict);
    struct strvec gaps = {0};
    if (!scope_tests_state(scope)) {
        list_hidden_state_gaps(&gaps, scope, lacks);
        print_gaps(label, &gaps, "", out);
        return;
    }

    const char *part;
    for (size_t i = 0; (part = scope_untested_part(scope, i)) != NULL; i++) {
        strvec_add(&gaps, "%s", part);
    }
    if (scope_missing(scope, lacks) != lacks) {
        strvec_add(&gaps, "drifting clocks");
    }
    print_gaps(label, &gaps, "", out);

    list_missing_features(&gaps, scope_missing(scope, lacks));
    print_gaps(label, &gaps, " (not declared)", out);

    int n_unchecked = __builtin_popcount(verdict->unchecked);
    if (n_unchecked == 1) {
        strvec_add(&gaps, "%s",
                   sim_property_heading(
                       (enum sim_property)__builtin_ctz(verdict->unchecked)));
    } else {
        add_gap(&gaps, n_unchecked, "property", "properties");
    }
    uint32_t n_by_ticks = scope_count_rules_off_by_ticks(scope);
    add_gap(&gaps, (int)(scope_count_rules_off(scope, false) - n_by_ticks),
            "rule of the paper", "rules of the paper");
    print_gaps(label, &gaps, " (raftsim sees too little of the node)", out);

    add_gap(&gaps, (int)n_by_ticks, "rule about election timers",
            "rules about election timers");
    print_gaps(label, &gaps, " (the node is driven by ticks)", out);
}

/* Prints what these runs have not come to. */
static int count_newer_scenarios(const struct test_verdict *verdict)
{
    int count = 0;
    for (size_t i = 0; i < verdict->n_omitted; i++) {
        count += verdict->omitted[i].reason == OMITTED_FOR_BASELINE;
    }
    return count;
}

static void print_run_gaps(const char **label,
                           const struct test_verdict *verdict, FILE *out)
{
    struct strvec gaps = {0};
    /* The faults of a composed run may leave no time for any write. */
    const uint64_t *untaken = verdict->counts[RUN_COUNT_NO_LARGE_VALUE];
    if (verdict->cuts_commands || verdict->limits_values ||
        test_sum(untaken) > untaken[test_topic_of(TOPIC_COMPOSED)]) {
        strvec_add(&gaps, "large values");
    }
    if (test_sum(verdict->counts[RUN_COUNT_TOO_FEW]) > 0) {
        strvec_add(&gaps, "a lag of a thousand entries");
    }

    int topics = 0;
    const char *name = NULL;
    for (uint32_t topic = 0; topic < test_n_topics; topic++) {
        if (!test_is_listed(verdict, topic) ||
            test_topic_result(verdict, topic) != TEST_NOT_TESTED) {
            continue;
        }
        if (test_topics[topic].kind == TOPIC_SWARMS) {
            strvec_add(&gaps, "long runs with random faults");
        } else {
            topics++;
            name = test_topics[topic].name;
        }
    }
    if (topics == 1) {
        strvec_add(&gaps, "the topic %s", name);
    } else {
        add_gap(&gaps, topics, "topic", "topics");
    }
    add_gap(&gaps, count_newer_scenarios(verdict),
            "scenario that is newer than the baseline",
            "scenarios that are newer than the baseline");
    print_gaps(label, &gaps, "", out);

    for (size_t i = 0; i < verdict->unchecked_set.count; i++) {
        strvec_add(&gaps, "the key %s", verdict->unchecked_set.items[i]);
    }
    print_gaps(label, &gaps, " (some runs could not check it)", out);

    const struct strvec *names = &verdict->missed_points;
    for (size_t i = 0; i < names->count; i++) {
        strvec_add(&gaps, "%s in test/%s",
                   point_text(test_point_of(names->items[i])), names->items[i]);
    }
    add_gap(&gaps, __builtin_popcountll(missed_relations(verdict)),
            "way in which two logs can differ",
            "ways in which two logs can differ");
    print_gaps(label, &gaps, " (no run got there)", out);
}

static void print_advice(const struct test_verdict *verdict, FILE *out)
{
    const struct scope *scope = &verdict->scope;
    const char *label = "To test more";
    struct sim_text text = {0};
    if (verdict->shards.count == 1 &&
        test_verdict_runs(verdict) < verdict->pairs.runs_for_all) {
        sim_text_add(&text,
                     "give --runs %" PRIu64
                     " to try every kind of fault after every other",
                     verdict->pairs.runs_for_all);
        test_print_row(&label, &text, out);
    }
    if ((scope_missing(scope, lacking_features(verdict)) & scope->declarable) !=
        0) {
        sim_text_put(
            &text,
            "declare the features that your Raft has ('raftsim help nodes')");
        test_print_row(&label, &text, out);
    }
    sim_text_put(
        &text, "add -v to see each topic, property and feature, with reasons");
    test_print_row(&label, &text, out);
}

void test_print_scope_briefly(const struct test_verdict *verdict, FILE *out)
{
    const char *label = "Not tested";
    print_node_gaps(&label, verdict, out);
    print_run_gaps(&label, verdict, out);
    print_advice(verdict, out);

    struct sim_text text = {0};
    add_refused_changes(&text, verdict);
    test_print_paragraph(&text, 0, out);
    add_late_campaigns(&text, verdict);
    test_print_paragraph(&text, 0, out);
    add_held_partitions(&text, verdict);
    test_print_paragraph(&text, 0, out);
    add_lagging_majorities(&text, verdict);
    test_print_paragraph(&text, 0, out);
    add_unparsed_reads(&text, verdict);
    test_print_paragraph(&text, 0, out);
    add_set_options(&text, verdict);
    test_print_paragraph(&text, 0, out);
}

void test_add_shards(struct sim_text *text, const struct test_verdict *verdict)
{
    const struct shards *shards = &verdict->shards;
    const char *before = "This covers shard ";
    if (shards->count == 1) {
        return;
    }
    for (uint32_t i = 1; i <= shards->count; i++) {
        if (shards->has[i]) {
            sim_text_add(text, "%s%" PRIu32, before, i);
            before = ", ";
        }
    }
    sim_text_add(text, " of %" PRIu32 " only.", shards->count);
    if (!verdict->is_missing_shards) {
        sim_text_put(text, " 'raftsim merge' gives the verdict of all.");
    }
}
