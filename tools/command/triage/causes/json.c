/* Writes findings into the reports of tests and sweeps, and reads them back. */
#include <cjson/cJSON.h>
#include <string.h>

#include "sim/base/json_write.h"
#include "sim/base/memory.h"
#include "sim/checks/safety/checks.h"
#include "sim/checks/safety/stall_kind.h"
#include "sim/checks/safety/survivable.h"
#include "tools/command/cli/json_tree.h"
#include "tools/command/cli/terminal.h"
#include "tools/command/triage/causes/findings.h"
#include "tools/command/triage/failure/failure.h"

#define FINDING_AT(field) FIELD_AT(struct finding, field)
#define SHRINKING_AT(field) FIELD_AT(struct test_shrinking, field)
#define STORED_AT(field) FIELD_AT(struct stored_run, field)
#define FOLLOW_UP_AT(field) FIELD_AT(struct test_follow_up, field)

static const struct field finding_fields[] = {
    {"rule", FIELD_LINE, FINDING_AT(example.rule), FIELD_IF_SET},
    {"first_rule", FIELD_CHARS, FINDING_AT(first_rule), FIELD_IF_SET},
    {"broken_rules", FIELD_STRINGS, FINDING_AT(broken_rules), FIELD_IF_SET},
    {"allowed", FIELD_FLAG, FINDING_AT(is_allowed)},
    {"whole_runs", FIELD_FLAG, FINDING_AT(is_of_whole_runs), FIELD_IF_SET},
    {"by_name", FIELD_FLAG, FINDING_AT(is_by_name), FIELD_IF_SET},
    {"secondary", FIELD_FLAG, FINDING_AT(example.run.is_secondary),
     FIELD_IF_SET},
    {"behind_end", FIELD_FLAG, FINDING_AT(example.run.is_behind_end),
     FIELD_IF_SET},
    {"scenario", FIELD_LINE, FINDING_AT(example.scenario), FIELD_REQUIRED},
    {"place", FIELD_NUMBER, FINDING_AT(example.position), FIELD_REQUIRED},
    {"staged", FIELD_FLAG, FINDING_AT(example.is_on_new_cluster), FIELD_IF_SET},
    {"seed", FIELD_SEED, FINDING_AT(example.run.seed), FIELD_REQUIRED},
    {"steps", FIELD_NUMBER, FINDING_AT(example.run.steps), FIELD_REQUIRED},
    {"went_on", FIELD_FLAG, FINDING_AT(example.run.is_survived), FIELD_IF_SET},
    {"headline", FIELD_CHARS, FINDING_AT(example.run.id.headline),
     FIELD_IF_SET},
    {"text", FIELD_LINE, FINDING_AT(example.text), FIELD_REQUIRED},
    {"faults", FIELD_LINE, FINDING_AT(example.faults), FIELD_IF_SET},
    {"repeat", FIELD_LINE, FINDING_AT(example.run.repro_command), FIELD_IF_SET},
    {"saved", FIELD_LINE, FINDING_AT(example.run.saved_path), FIELD_IF_SET},
    {"shrunk", FIELD_LINE, FINDING_AT(example.shrunk), FIELD_IF_SET},
    {"page", FIELD_LINE, FINDING_AT(example.page), FIELD_IF_SET},
    {0},
};

const struct field test_shrinking_fields[] = {
    {"steps_before", FIELD_NUMBER, SHRINKING_AT(steps_before)},
    {"steps", FIELD_NUMBER, SHRINKING_AT(steps)},
    {"out_of_time", FIELD_FLAG, SHRINKING_AT(is_out_of_time)},
    {"needs_timing", FIELD_FLAG, SHRINKING_AT(needs_timing), FIELD_IF_SET},
    {"same_cause", FIELD_FLAG, SHRINKING_AT(has_same_cause), FIELD_IF_SET},
    {0},
};

const struct field test_follow_up_fields[] = {
    {"runs", FIELD_NUMBER, FOLLOW_UP_AT(runs), .merge = FIELD_SUM},
    {"finished", FIELD_FLAG, FOLLOW_UP_AT(is_over), .merge = FIELD_ALL},
    {"harm", FIELD_LINE, FOLLOW_UP_AT(harm), FIELD_IF_SET},
    {0},
};

const struct field stored_run_fields[] = {
    {"seed", FIELD_SEED, STORED_AT(seed), FIELD_REQUIRED},
    {"fingerprint", FIELD_HASH, STORED_AT(fingerprint), FIELD_REQUIRED},
    {"statement", FIELD_TEXT, STORED_AT(statement), FIELD_IF_SET},
    {"scenario", FIELD_TEXT, STORED_AT(scenario), FIELD_REQUIRED},
    {0},
};

static const struct field other_fields[] = {
    {"signature", FIELD_HASH, FINDING_AT(other.signature), FIELD_IF_SET},
    {"only_here", FIELD_NUMBER, FINDING_AT(other.runs_only_here), FIELD_IF_SET},
    {"searched", FIELD_FLAG, FINDING_AT(other.is_searched), FIELD_IF_SET},
    {"alike", FIELD_FLAG, FINDING_AT(other.is_alike), FIELD_IF_SET},
    {"found", FIELD_FLAG, FINDING_AT(other.is_found), FIELD_IF_SET},
    {"own_seeds", FIELD_NUMBER, FINDING_AT(other.own.seeds), FIELD_IF_SET},
    {"own_only_here", FIELD_NUMBER, FINDING_AT(other.own.only_here),
     FIELD_IF_SET},
    {"own_only_there", FIELD_NUMBER, FINDING_AT(other.own.only_there),
     FIELD_IF_SET},
    {"own_here", FIELD_NUMBER, FINDING_AT(other.own.here), FIELD_IF_SET},
    {"own_there", FIELD_NUMBER, FINDING_AT(other.own.there), FIELD_IF_SET},
    {"rare_stall", FIELD_FLAG, FINDING_AT(other.is_rare_stall), FIELD_IF_SET},
    {"sample", FIELD_NUMBER, FINDING_AT(other.sample), FIELD_IF_SET},
    {"risen", FIELD_FLAG, FINDING_AT(other.has_risen), FIELD_IF_SET},
    {0},
};

static const char *const standing_names[] = {
    [STANDING_KNOWN] = "known",
    [STANDING_OLD] = "old",
    [STANDING_NEW] = "new",
    [STANDING_NEW_RULE] = "new_rule",
    [STANDING_NEW_HARM] = "new_harm",
    [STANDING_RISEN] = "risen",
    [STANDING_NO_RATE] = "no_rate",
    [STANDING_OPEN] = "open",
    [STANDING_UNCONFIRMED] = "unconfirmed",
};

static const char *const comparison_names[] = {
    [COMPARISON_IDENTICAL] = "identical",
    [COMPARISON_DIFFERENT] = "different",
};
static_assert(sizeof comparison_names / sizeof *comparison_names ==
              COMPARISONS);

/* Writes what `merge` needs to judge the finding again. */
static void put_evidence(struct sim_json_writer *json,
                         const struct finding *finding)
{
    const struct examined *examined = &finding->example.run.examined;
    json_put_if_true(json, "unexamined",
                     finding->may_be_old && !examined->is_done);
    identity_put(json, "former_identity", &finding->former_identity);
    if (examined->comparison != COMPARISON_NONE) {
        sim_json_open_object(json, "against");
        sim_json_put_text(json, "runs", comparison_names[examined->comparison]);
        field_rows_put(json, other_fields, finding, NULL);
        if (!finding->other.is_found) {
            identity_put(json, "nearest", &finding->nearest);
        }
        sim_json_close_object(json);
    }
    if (finding->example.stored.scenario != NULL) {
        field_rows_put_object(json, "run", stored_run_fields,
                              &finding->example.stored);
    }
}

static bool read_evidence(struct finding *finding, const cJSON *item)
{
    struct examined *examined = &finding->example.run.examined;
    const cJSON *against = json_member(item, "against");
    const cJSON *run = json_member(item, "run");
    bool is_judged = json_member(item, "standing") != NULL;
    finding->may_be_old = is_judged && !finding->is_by_name;
    finding->is_allowed = finding->is_allowed && !is_judged;
    examined->is_done = !cJSON_IsTrue(json_member(item, "unexamined"));
    for (enum comparison i = COMPARISON_IDENTICAL; i < COMPARISONS; i++) {
        if (strcmp(json_text_or_empty(against, "runs"), comparison_names[i]) ==
            0) {
            examined->comparison = i;
        }
    }
    const cJSON *former = json_member(item, "former_identity");
    const cJSON *nearest = json_member(against, "nearest");
    return (former == NULL ||
            identity_read(&finding->former_identity, former)) &&
           (nearest == NULL || identity_read(&finding->nearest, nearest)) &&
           field_rows_read(against, other_fields, finding) &&
           (run == NULL ||
            field_rows_read(run, stored_run_fields, &finding->example.stored));
}

static void put_mask(struct sim_json_writer *json, const char *key,
                     const struct option_type *type, uint32_t mask)
{
    struct strvec names = {0};
    type->write(&mask, &names);
    if (names.count > 0) {
        json_put_strings(json, key, &names);
    }
    strvec_free(&names);
}

static struct sim_continuation read_continuation(const cJSON *item)
{
    struct sim_continuation continuation = {0};
    JSON_FOR_EACH (check, json_member(item, "continue_after")) {
        continuation.checks |=
            sim_survivable_mask(sim_check_named(cJSON_GetStringValue(check)));
    }
    JSON_FOR_EACH (kind, json_member(item, "continue_at")) {
        continuation.messages |= sim_message_mask(cJSON_GetStringValue(kind));
    }
    return continuation;
}

static void put_finding(struct sim_json_writer *json,
                        const struct finding *finding,
                        const struct topic_list *topics)
{
    const struct finding_example *example = &finding->example;
    sim_json_open_object(json, NULL);
    sim_json_put_text(json, "result", test_labels[finding->result].name);
    sim_json_put_text(json, "check", failure_check_name(&finding->id));
    failure_put(json, &finding->id, FAILURE_OF_CAUSE);
    identity_put(json, "identity", &finding->identity);
    json_put_if_any(json, "standing", standing_names[finding->standing]);
    const struct field *rest =
        field_rows_put(json, finding_fields, finding, "scenario");
    sim_json_put_bool(json, "fails", finding->fails);
    sim_json_put_number(json, "runs", finding_runs(finding));
    sim_json_open_object(json, "topics");
    for (uint32_t topic = 0; topic < topics->count; topic++) {
        json_put_if_nonzero(json, topics->items[topic].name.text,
                            finding->runs[topic]);
    }
    sim_json_close_object(json);
    rest = field_rows_put(json, rest, finding, "headline");
    put_mask(json, "continue_after", &request_continue_after,
             example->run.continuation.checks);
    put_mask(json, "continue_at", &request_continue_at,
             example->run.continuation.messages);
    json_put_if_any(json, "stall", sim_stall_kind_name(example->run.id.stall));
    rest = field_rows_put(json, rest, finding, "saved");
    diagnosis_put(json, &example->run.diagnosis);
    rest = field_rows_put(json, rest, finding, "page");
    if (example->shrinking.steps_before > 0) {
        field_rows_put_object(json, "shrinking", test_shrinking_fields,
                              &example->shrinking);
    } else if (example->shrinking.is_out_of_time) {
        sim_json_put_bool(json, "no_time_to_shrink", true);
    }
    field_rows_put(json, rest, finding, NULL);
    if (finding->result == TEST_DEVIATES) {
        field_rows_put_object(json, "follow_up", test_follow_up_fields,
                              &finding->follow_up);
    }
    put_evidence(json, finding);
    sim_json_close_object(json);
}

void findings_put(struct sim_json_writer *json, const struct findings *findings,
                  const struct topic_list *topics)
{
    json_put_if_nonzero(json, "single_node_runs", findings->single_node_runs);
    sim_json_put_bool(json, "single_failures", true);
    other_build_put(json, &findings->other);
    sim_json_open_list(json, "findings");
    for (size_t i = 0; i < findings->count; i++) {
        put_finding(json, &findings->items[i], topics);
    }
    sim_json_close_list(json);
}

/* Adds the finding even if it is damaged, so that the list frees it. */
static bool read_finding(struct findings *findings, const cJSON *item,
                         const struct topic_list *topics)
{
    struct finding finding = {
        .runs = sim_calloc(topics->count, sizeof *finding.runs),
        .n_topics = topics->count,
        .example.run = failed_run_new(),
        .is_traced = true};
    struct finding_example *example = &finding.example;
    finding.id = example->run.id = failure_from_json(item, FAILURE_OF_CAUSE);
    finding.result = test_result_of(&finding.id);
    bool good = field_rows_read(item, finding_fields, &finding) &&
                finding.id.type != FAILURE_NONE;
    good = read_evidence(&finding, item) && good;
    example->run.continuation = read_continuation(item);
    /* The example is from the first topic that has the finding. */
    for (uint32_t topic = topics->count; topic-- > 0;) {
        good &=
            json_optional_number(json_member(json_member(item, "topics"),
                                             topics->items[topic].name.text),
                                 &finding.runs[topic]);
        example->topic = finding.runs[topic] > 0 ? topic : example->topic;
    }
    terminal_make_plain(example->run.id.headline, TERMINAL_ONE_LINE);
    diagnosis_clear(&example->run.diagnosis);
    example->run.diagnosis = diagnosis_read(item);
    if (json_member(item, "identity") != NULL) {
        good =
            identity_read(&finding.identity, json_member(item, "identity")) &&
            good;
    } else { /* The report is from an earlier release. */
        finding.identity = identity_of(&example->run);
    }
    example->shrinking.is_out_of_time =
        cJSON_IsTrue(json_member(item, "no_time_to_shrink"));
    good &= field_rows_read(json_member(item, "shrinking"),
                            test_shrinking_fields, &example->shrinking);
    good &= field_rows_read(json_member(item, "follow_up"),
                            test_follow_up_fields, &finding.follow_up);
    findings_add(findings, finding);
    return good;
}

bool findings_read(struct findings *findings, const cJSON *report,
                   const struct topic_list *topics)
{
    const cJSON *list = json_member(report, "findings");
    bool good = cJSON_IsArray(list) &&
                other_build_read(&findings->other, report) &&
                json_optional_number(json_member(report, "single_node_runs"),
                                     &findings->single_node_runs);
    JSON_FOR_EACH (item, list) {
        good = good && read_finding(findings, item, topics);
    }
    findings_sort(findings);
    return good;
}
