/* Writes findings into the reports of tests and sweeps, and reads them back. */
#include <cjson/cJSON.h>

#include "sim/base/json_write.h"
#include "sim/base/memory.h"
#include "sim/check/checks.h"
#include "sim/check/stall_kind.h"
#include "sim/check/survivable.h"
#include "tools/command/causes/findings.h"
#include "tools/command/cli/json_tree.h"
#include "tools/command/failure/failure.h"

#define FINDING_AT(field) FIELD_AT(struct finding, field)
#define SHRINKING_AT(field) FIELD_AT(struct test_shrinking, field)
#define FOLLOW_UP_AT(field) FIELD_AT(struct test_follow_up, field)

static const struct field finding_fields[] = {
    {"rule", FIELD_LINE, FINDING_AT(example.rule), FIELD_IF_SET},
    {"first_rule", FIELD_CHARS, FINDING_AT(first_rule), FIELD_IF_SET},
    {"broken_rules", FIELD_STRINGS, FINDING_AT(broken_rules), FIELD_IF_SET},
    {"allowed", FIELD_FLAG, FINDING_AT(is_allowed)},
    {"scenario", FIELD_LINE, FINDING_AT(example.scenario), FIELD_REQUIRED},
    {"place", FIELD_NUMBER, FINDING_AT(example.position), FIELD_REQUIRED},
    {"staged", FIELD_FLAG, FINDING_AT(example.is_on_new_cluster), FIELD_IF_SET},
    {"seed", FIELD_SEED, FINDING_AT(example.run.seed), FIELD_REQUIRED},
    {"steps", FIELD_NUMBER, FINDING_AT(example.run.steps), FIELD_REQUIRED},
    {"went_on", FIELD_FLAG, FINDING_AT(example.run.is_survived), FIELD_IF_SET},
    {"headline", FIELD_LINE, FINDING_AT(example.run.headline), FIELD_IF_SET},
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
    {0},
};

const struct field test_follow_up_fields[] = {
    {"runs", FIELD_NUMBER, FOLLOW_UP_AT(runs), .merge = FIELD_SUM},
    {"finished", FIELD_FLAG, FOLLOW_UP_AT(is_over), .merge = FIELD_ALL},
    {"harm", FIELD_LINE, FOLLOW_UP_AT(harm), FIELD_IF_SET},
    {0},
};

static const char *const standing_names[] = {
    [STANDING_KNOWN] = "known",       [STANDING_OTHER_CHECK] = "other_check",
    [STANDING_ALIKE] = "alike",       [STANDING_NEW] = "new",
    [STANDING_NEW_RULE] = "new_rule", [STANDING_NEW_HARM] = "new_harm",
    [STANDING_RISEN] = "risen",       [STANDING_NO_RATE] = "no_rate",
};

static void put_continue_after(struct sim_json_writer *json, uint32_t checks)
{
    struct strvec names = {0};
    request_continue_after.write(&checks, &names);
    if (names.count > 0) {
        json_put_strings(json, "continue_after", &names);
    }
    strvec_free(&names);
}

void finding_put(struct sim_json_writer *json, const struct finding *finding,
                 const struct topic_list *topics, bool fails)
{
    const struct finding_example *example = &finding->example;
    sim_json_open_object(json, NULL);
    sim_json_put_text(json, "result", test_labels[finding->result].name);
    sim_json_put_text(json, "check", failure_check_name(&finding->id));
    sim_json_put_text(json, "what", finding->id.what);
    sim_json_put_text(json, "kind", failure_identifier(&finding->id));
    json_put_if_any(json, "site", finding->id.site);
    identity_put(json, &finding->identity);
    json_put_if_any(json, "standing", standing_names[finding->standing]);
    const struct field *rest =
        field_rows_put(json, finding_fields, finding, "scenario");
    sim_json_put_bool(json, "fails", fails);
    sim_json_put_number(json, "runs", finding_runs(finding));
    sim_json_open_object(json, "topics");
    for (uint32_t topic = 0; topic < topics->count; topic++) {
        json_put_if_nonzero(json, topics->items[topic].name.text,
                            finding->runs[topic]);
    }
    sim_json_close_object(json);
    rest = field_rows_put(json, rest, finding, "headline");
    put_continue_after(json, example->run.continue_after);
    json_put_if_any(json, "stall", sim_stall_kind_name(example->run.stall));
    rest = field_rows_put(json, rest, finding, "saved");
    diagnosis_put(json, &example->diagnosis);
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
    sim_json_close_object(json);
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
    const char *what = json_text_or_empty(item, "what");
    const char *kind = json_text_or_empty(item, "kind");
    failure_read_identifier(&finding.id, what, kind, "");
    if (finding.id.type == FAILURE_EXPECTATION) {
        failure_read_identifier(&finding.id, what, kind,
                                json_text_or_empty(item, "rule"));
    }
    failure_read_site(&finding.id, json_text_or_empty(item, "site"));
    finding.result = test_result_of(&finding.id);
    bool good = field_rows_read(item, finding_fields, &finding) &&
                finding.id.type != FAILURE_NONE;
    /* Whether it is known is decided anew, from the runs of all shards. */
    if (json_member(item, "standing") != NULL) {
        finding.standing = STANDING_NEW;
        finding.is_allowed = false;
    }
    JSON_FOR_EACH (check, json_member(item, "continue_after")) {
        example->run.continue_after |=
            sim_survivable_mask(sim_check_named(cJSON_GetStringValue(check)));
    }
    /* The example is from the first topic that has the finding. */
    for (uint32_t topic = topics->count; topic-- > 0;) {
        json_number(json_member(json_member(item, "topics"),
                                topics->items[topic].name.text),
                    &finding.runs[topic]);
        example->topic = finding.runs[topic] > 0 ? topic : example->topic;
    }
    example->run.stall =
        sim_stall_kind_read(json_text(item, "stall"), example->run.headline);
    example->diagnosis = diagnosis_read(item);
    example->run.id = finding.id;
    if (json_member(item, "identity") != NULL) {
        good = identity_read(&finding.identity, item) && good;
    } else { /* The report is from an earlier release. */
        failed_run_set_diagnosis(&example->run, &example->diagnosis);
        finding.identity = identity_of(&example->run);
    }
    example->shrinking.is_out_of_time =
        cJSON_IsTrue(json_member(item, "no_time_to_shrink"));
    field_rows_read(json_member(item, "shrinking"), test_shrinking_fields,
                    &example->shrinking);
    field_rows_read(json_member(item, "follow_up"), test_follow_up_fields,
                    &finding.follow_up);
    findings_add(findings, finding);
    return good;
}

bool findings_read(struct findings *findings, const cJSON *list,
                   const struct topic_list *topics)
{
    bool good = true;
    JSON_FOR_EACH (item, list) {
        good = good && read_finding(findings, item, topics);
    }
    findings_sort(findings);
    return good;
}
