/* Writes the verdict (result) of `raftsim test` as JSON, and reads it back. A
 * topic is a group of scenarios, and a finding is a distinct failure. */
#include <cjson/cJSON.h>
#include <stdlib.h>
#include <string.h>

#include "tools/command/cli/strvec.h"
#include "tools/command/report/implementation.h"
#include "tools/command/search/plan/reasons.h"
#include "tools/command/triage/causes/report.h"

/* --- tables that map JSON keys to struct fields --------------------------- */

#define AT(field) FIELD_AT(struct test_verdict, field)

const char test_other_node[] =
    "it tested another Raft implementation (--node) than the other reports";

const struct field test_verdict_fields[] = {
    {"digest", FIELD_HASH, AT(digest), FIELD_REQUIRED, .merge = FIELD_SUM},
    {"cut_short", FIELD_FLAG, AT(is_cut_short), .merge = FIELD_ANY},
    {"runs_not_made", FIELD_NUMBER, AT(runs_not_made), FIELD_IF_SET,
     .merge = FIELD_SUM},
    {"error", FIELD_FLAG, AT(has_error), FIELD_IF_SET, .merge = FIELD_ANY},
    {"idle_start", FIELD_LINE, AT(idle_start), FIELD_IF_SET},
    {"node", FIELD_LINE, AT(node), FIELD_REQUIRED, .mismatch = test_other_node},
    {"substituted", FIELD_STRINGS, AT(substituted),
     FIELD_IF_SET | FIELD_CHECKED, .mismatch = test_other_node},
    {"build", FIELD_HASH, AT(build), FIELD_IF_SET | FIELD_CHECKED,
     .merge = FIELD_KNOWN, .mismatch = IMPLEMENTATION_OTHER_BUILD},
    {"guesses", FIELD_STRINGS, AT(guesses), FIELD_IF_SET,
     .merge = FIELD_GUESSES},
    {"set", FIELD_STRINGS, AT(set)},
    {"unchecked_set", FIELD_STRINGS, AT(unchecked_set), FIELD_IF_SET,
     .merge = FIELD_GUESSES},
    {"unevaluated_set", FIELD_STRINGS, AT(unevaluated_set), FIELD_IF_SET},
    {"whole_run", FIELD_FLAG, AT(has_whole_run), FIELD_IF_SET},
    {"left_out", FIELD_STRINGS, AT(left_out), FIELD_IF_SET},
    {"missed_points", FIELD_STRINGS, AT(missed_points), FIELD_IF_SET},
    {"reached_points", FIELD_STRINGS, AT(reached_points), FIELD_IF_SET},
    {"log_relations", FIELD_HASH, AT(log_relations), FIELD_IF_SET,
     .merge = FIELD_ANY},
    {"single_faults", FIELD_NUMBER, AT(n_single_faults), FIELD_IF_SET,
     .merge = FIELD_MAX},
    {"episodes", FIELD_NUMBER, AT(n_episodes), FIELD_IF_SET,
     .merge = FIELD_MAX},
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

/* --- writing -------------------------------------------------------------- */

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

char *test_verdict_json(const struct test_verdict *verdict)
{
    struct sim_json_writer *json = &(struct sim_json_writer){.text = NULL};
    causes_begin_report(json, FILE_VERDICT);
    sim_json_put_text(json, "verdict",
                      decision_label(&verdict->decision, false).name);
    sim_json_put_number(json, "exit_code", verdict->decision.exit_code);
    sim_json_put_number(json, "runs", test_verdict_runs(verdict));
    if (verdict->has_baseline || verdict->findings.other.node != NULL) {
        sim_json_put_number(json, "known_runs", verdict->decision.known_runs);
    }
    if (verdict->has_baseline) {
        json_put_strings(json, "absent_causes",
                         &verdict->findings.absent_causes);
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
    struct topic_list topics = test_topic_list(verdict);
    findings_put(json, &verdict->findings, &topics);
    free(topics.items);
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
    return json_optional_number(json_member(item, "floor"),
                                &verdict->required[topic]) &&
           json_number(json_member(item, "runs"), &verdict->runs[topic]);
}

static bool read_verdict(struct test_verdict *verdict, const cJSON *object)
{
    const cJSON *topics = json_member(object, "topics");
    verdict->pairs = test_pairs_read(object);
    verdict->scope = scope_read(object);
    verdict->properties = property_counts_read(object);
    bool good =
        field_rows_read(object, test_verdict_fields, verdict) &&
        json_optional_number(json_member(json_member(object, "floor"), "made"),
                             &verdict->required_made) &&
        lines_read(&verdict->lines, object) && cJSON_GetArraySize(topics) > 0 &&
        shards_read(&verdict->shards, object) &&
        shards_present(&verdict->shards) > 0;
    JSON_FOR_EACH (item, topics) {
        good = good && read_topic(verdict, item);
    }
    struct topic_list list = test_topic_list(verdict);
    good = good && findings_read(&verdict->findings, object, &list);
    free(list.items);
    return good;
}

bool test_verdict_parse(struct test_verdict *verdict, const char *path,
                        const char *text, size_t size)
{
    *verdict = (struct test_verdict){.node = NULL};
    cJSON *object = causes_open_report(
        FILE_VERDICT, path, text, size,
        "not a report of 'raftsim test', as the first one is");
    return object != NULL &&
           causes_close_report(object, path, read_verdict(verdict, object));
}
