/* Writes the verdict (result) of `raftsim test` as JSON, and reads it back. A
 * topic is a group of scenarios, and a finding is a distinct failure. */
#include <stdlib.h>
#include <string.h>

#include "tools/command/report/release.h"
#include "tools/command/verdict/reasons.h"

#define FORMAT "raftsim test" /* the report's "format" member */
#define FORMAT_VERSION 1u

/* --- tables that map JSON keys to struct fields --------------------------- */

#define AT(field) FIELD_AT(struct test_verdict, field)
#define FINDING_AT(field) FIELD_AT(struct test_finding, field)
#define SHRINKING_AT(field) FIELD_AT(struct test_shrinking, field)
#define FOLLOW_UP_AT(field) FIELD_AT(struct test_follow_up, field)

const char test_other_node[] =
    "it tested another Raft implementation (--node) than the other reports";

const struct field test_verdict_fields[] = {
    {"digest", FIELD_HASH, AT(digest), FIELD_REQUIRED, .merge = FIELD_SUM},
    {"cut_short", FIELD_FLAG, AT(is_cut_short), .merge = FIELD_ANY},
    {"error", FIELD_FLAG, AT(has_error), FIELD_IF_SET, .merge = FIELD_ANY},
    {"node", FIELD_LINE, AT(node), FIELD_REQUIRED, .mismatch = test_other_node},
    {"substituted", FIELD_STRINGS, AT(substituted),
     FIELD_IF_SET | FIELD_CHECKED, .mismatch = test_other_node},
    {"guesses", FIELD_STRINGS, AT(guesses), FIELD_IF_SET,
     .merge = FIELD_GUESSES},
    {"set", FIELD_STRINGS, AT(set)},
    {"left_out", FIELD_STRINGS, AT(left_out), FIELD_IF_SET},
    {"lacks", FIELD_FEATURES, AT(lacks), .mismatch = test_other_node},
    {"unchecked", FIELD_PROPERTIES, AT(unchecked)},
    {"election_timeout_us", FIELD_NUMBER, AT(election_timeout_us), FIELD_IF_SET,
     .mismatch = test_other_node},
    {"cuts_commands", FIELD_FLAG, AT(cuts_commands), FIELD_IF_SET,
     .mismatch = test_other_node},
    {"limits_values", FIELD_FLAG, AT(limits_values), FIELD_IF_SET,
     .mismatch = test_other_node},
    {"rules", FIELD_FLAG, AT(rules)},
    {"baseline", FIELD_FLAG, AT(has_baseline), FIELD_IF_SET,
     .mismatch =
         "only some of the tests had --baseline; give it to all shards"},
    {"settings", FIELD_HASH, AT(settings), FIELD_REQUIRED,
     .mismatch = "its test had other options (--runs, --start-from, --set, "
                 "--rules, --allow) than those of the other reports"},
    {0},
};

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
    {"headline", FIELD_LINE, FINDING_AT(example.run.headline), FIELD_IF_SET},
    {"text", FIELD_LINE, FINDING_AT(example.text), FIELD_REQUIRED},
    {"faults", FIELD_LINE, FINDING_AT(example.faults), FIELD_IF_SET},
    {"saved", FIELD_LINE, FINDING_AT(example.run.saved_path), FIELD_IF_SET},
    {"shrunk", FIELD_LINE, FINDING_AT(example.shrunk), FIELD_IF_SET},
    {"page", FIELD_LINE, FINDING_AT(example.page), FIELD_IF_SET},
    {0},
};

const struct field test_shrinking_fields[] = {
    {"steps_before", FIELD_NUMBER, SHRINKING_AT(steps_before)},
    {"steps", FIELD_NUMBER, SHRINKING_AT(steps)},
    {"out_of_time", FIELD_FLAG, SHRINKING_AT(is_out_of_time)},
    {0},
};

const struct field test_follow_up_fields[] = {
    {"runs", FIELD_NUMBER, FOLLOW_UP_AT(runs), .merge = FIELD_SUM},
    {"finished", FIELD_FLAG, FOLLOW_UP_AT(is_over), .merge = FIELD_ALL},
    {"harm", FIELD_LINE, FOLLOW_UP_AT(harm), FIELD_IF_SET},
    {0},
};

/* --- writing -------------------------------------------------------------- */

static const char *const standing_names[] = {
    [STANDING_KNOWN] = "known",       [STANDING_OTHER_CHECK] = "other_check",
    [STANDING_NEW] = "new",           [STANDING_NEW_RULE] = "new_rule",
    [STANDING_NEW_HARM] = "new_harm", [STANDING_RISEN] = "risen",
    [STANDING_NO_RATE] = "no_rate",
};

static void put_topic(struct sim_json_writer *json,
                      const struct test_verdict *verdict, uint32_t topic)
{
    enum test_result result = test_topic_result(verdict, topic);
    struct sim_text reason = {0};
    if (result == TEST_NOT_TESTED) {
        test_add_why_untested(&reason, verdict, topic);
    }
    sim_json_open_object(json, NULL);
    sim_json_put_text(json, "name", test_topics[topic].name);
    sim_json_put_text(json, "result", test_labels[result].name);
    sim_json_put_number(json, "runs", verdict->runs[topic]);
    sim_json_put_number(json, "floor", verdict->required[topic]);
    for (size_t i = 0; i < RUN_COUNTS; i++) {
        json_put_if_nonzero(json, run_counts[i].key, verdict->counts[i][topic]);
    }
    json_put_if_any(json, "reason", reason.bytes);
    json_put_if_any(json, "skipped",
                    test_omission_texts[verdict->skipped[topic]].name);
    sim_json_open_object(json, "omitted");
    for (size_t i = 0; i < verdict->n_omitted; i++) {
        const struct test_omitted *omitted = &verdict->omitted[i];
        if (omitted->topic == topic) {
            sim_json_put_text(json, omitted->scenario.text,
                              test_omission_texts[omitted->reason].name);
        }
    }
    sim_json_close_object(json);
    sim_json_close_object(json);
    free(reason.bytes);
}

static void put_finding(struct sim_json_writer *json,
                        const struct test_verdict *verdict,
                        const struct test_finding *finding)
{
    const struct test_example *example = &finding->example;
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
    sim_json_put_bool(json, "fails", test_finding_fails(verdict, finding));
    sim_json_put_number(json, "runs", test_sum(finding->runs));
    sim_json_open_object(json, "topics");
    for (uint32_t topic = 0; topic < test_n_topics; topic++) {
        json_put_if_nonzero(json, test_topics[topic].name,
                            finding->runs[topic]);
    }
    sim_json_close_object(json);
    rest = field_rows_put(json, rest, finding, "headline");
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

char *test_verdict_json(const struct test_verdict *verdict)
{
    struct sim_json_writer *json = &(struct sim_json_writer){.text = NULL};
    sim_json_open_object(json, NULL);
    sim_json_put_text(json, "format", FORMAT);
    sim_json_put_number(json, "version", FORMAT_VERSION);
    sim_json_put_text(json, "raftsim", RAFTSIM_VERSION);
    const char *word = test_n_failing_causes(verdict) > 0 ? "failed" : "passed";
    sim_json_put_text(json, "verdict",
                      test_verdict_is_undecided(verdict) ? "undecided" : word);
    sim_json_put_number(json, "exit_code", test_verdict_exit_code(verdict));
    sim_json_put_number(json, "runs", test_verdict_runs(verdict));
    if (verdict->has_baseline) {
        sim_json_put_number(json, "known_runs", test_known_runs(verdict));
        json_put_strings(json, "absent_causes", &verdict->absent_causes);
    }
    sim_json_open_object(json, "floor");
    sim_json_put_number(json, "runs", test_sum(verdict->required));
    sim_json_put_number(json, "made", verdict->required_made);
    sim_json_close_object(json);
    test_pairs_put(json, &verdict->pairs);
    struct sim_text reason = {0};
    test_add_why_undecided(&reason, verdict);
    json_put_if_any(json, "reason", reason.bytes);
    free(reason.bytes);
    const struct field *rest =
        field_rows_put(json, test_verdict_fields, verdict, "lacks");
    scope_put(json, &verdict->scope);
    field_rows_put(json, rest, verdict, NULL);
    shards_put(json, &verdict->shards);
    property_counts_put(json, &verdict->properties);
    sim_json_open_list(json, "topics");
    for (uint32_t topic = 0; topic < test_n_topics; topic++) {
        put_topic(json, verdict, topic);
    }
    sim_json_close_list(json);
    sim_json_open_list(json, "findings");
    for (size_t i = 0; i < verdict->n_findings; i++) {
        put_finding(json, verdict, &verdict->findings[i]);
    }
    sim_json_close_list(json);
    struct lines_count count =
        lines_count(verdict->lines.files, verdict->lines.count);
    if (count.code > 0) {
        sim_json_put_number(json, "lines_with_code", count.code);
        sim_json_put_number(json, "lines_ran", count.ran);
    }
    lines_put(json, &verdict->lines);
    return json_finish(json);
}

/* --- reading -------------------------------------------------------------- */

/* Adds the finding even if it is damaged, so that the verdict frees it. */
static bool read_finding(struct test_verdict *verdict, const cJSON *item)
{
    struct test_finding finding = {.example.run = failed_run_new()};
    struct test_example *example = &finding.example;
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
                finding.id.type != FAILURE_NONE &&
                (json_member(item, "standing") == NULL ||
                 identity_read(&finding.identity, item));
    /* Whether it is known is decided anew, from the runs of all shards. */
    finding.is_allowed &= identity_is_empty(&finding.identity);
    /* The example is from the first topic that has the finding. */
    for (uint32_t topic = test_n_topics; topic-- > 0;) {
        json_number(
            json_member(json_member(item, "topics"), test_topics[topic].name),
            &finding.runs[topic]);
        example->topic = finding.runs[topic] > 0 ? topic : example->topic;
    }
    example->run.stall =
        sim_stall_kind_read(json_text(item, "stall"), example->run.headline);
    example->diagnosis = diagnosis_read(item);
    example->shrinking.is_out_of_time =
        cJSON_IsTrue(json_member(item, "no_time_to_shrink"));
    field_rows_read(json_member(item, "shrinking"), test_shrinking_fields,
                    &example->shrinking);
    field_rows_read(json_member(item, "follow_up"), test_follow_up_fields,
                    &finding.follow_up);
    test_verdict_add(verdict, finding);
    return good;
}

/* Returns why a scenario was not run: by `name`, or if NULL by its `clause`. */
static enum test_omission read_omission(const char *name, const char *clause)
{
    enum test_omission omission = TEST_OMISSIONS - 1;
    for (; omission > TEST_NOT_OMITTED; omission--) {
        const struct test_omission_text *text = &test_omission_texts[omission];
        if (name != NULL
                ? strcmp(name, text->name) == 0
                : strncmp(clause, text->clause, strlen(text->clause)) == 0) {
            break;
        }
    }
    return omission;
}

/* Reads a topic. A report of an earlier release lacks the later ones. */
static bool read_topic(struct test_verdict *verdict, const cJSON *item)
{
    const char *name = json_text_or_empty(item, "name");
    uint32_t topic = 0;
    while (strcmp(name, test_topics[topic].name) != 0) {
        if (++topic == test_n_topics) {
            return false;
        }
    }
    json_number(json_member(item, "floor"), &verdict->required[topic]);
    for (size_t i = 0; i < RUN_COUNTS; i++) {
        verdict->counts[i][topic] = run_counts_read(item, i);
    }
    verdict->skipped[topic] = read_omission(json_text(item, "skipped"),
                                            json_text_or_empty(item, "reason"));
    JSON_FOR_EACH (omitted, json_member(item, "omitted")) {
        enum test_omission reason =
            read_omission(cJSON_GetStringValue(omitted), "");
        if (omitted->string != NULL && reason != TEST_NOT_OMITTED) {
            test_verdict_omit(verdict, topic, omitted->string, reason);
        }
    }
    /* An earlier release only named the scenarios that --set did not fit. */
    for (const struct test_scenario *scenario = test_topics[topic].scenarios;
         scenario != NULL && scenario->name != NULL; scenario++) {
        if (json_member(item, "omitted") == NULL &&
            strvec_has(&verdict->left_out, scenario->name)) {
            test_verdict_omit(verdict, topic, scenario->name, OMITTED_FOR_SET);
        }
    }
    return json_number(json_member(item, "runs"), &verdict->runs[topic]);
}

static bool read_verdict(struct test_verdict *verdict, const cJSON *object)
{
    const cJSON *topics = json_member(object, "topics");
    const cJSON *findings = json_member(object, "findings");
    json_number(json_member(json_member(object, "floor"), "made"),
                &verdict->required_made);
    verdict->pairs = test_pairs_read(object);
    verdict->scope = scope_read(object);
    verdict->properties = property_counts_read(object);
    bool good = field_rows_read(object, test_verdict_fields, verdict) &&
                lines_read(&verdict->lines, object) &&
                cJSON_IsArray(findings) && cJSON_GetArraySize(topics) > 0 &&
                shards_read(&verdict->shards, object) &&
                shards_present(&verdict->shards) > 0;
    JSON_FOR_EACH (item, topics) {
        good = good && read_topic(verdict, item);
    }
    JSON_FOR_EACH (item, findings) {
        good = good && read_finding(verdict, item);
    }
    test_verdict_sort(verdict);
    return good;
}

bool test_verdict_parse(struct test_verdict *verdict, const char *path,
                        const char *text, size_t size)
{
    const char *problem = NULL;
    cJSON *object = input_tree(path, text, size);
    *verdict = (struct test_verdict){.node = NULL};
    if (object == NULL) {
        return false;
    }
    json_make_plain(object);
    if (file_kind_of(text, size) != FILE_VERDICT) {
        problem = "not a report of 'raftsim test', as the first one is";
    } else if (object != NULL &&
               !release_is_readable(json_text_or_empty(object, "raftsim"))) {
        problem =
            "a report of another version of raftsim than " RAFTSIM_VERSION;
    } else if (!read_verdict(verdict, object)) {
        problem = "a damaged report";
    }
    if (problem != NULL) {
        complain("%s: %s", input_name(path), problem);
    }
    cJSON_Delete(object);
    return problem == NULL;
}
