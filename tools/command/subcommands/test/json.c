/* A verdict as JSON, and read back. */
#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "tools/command/cli/input.h"
#include "tools/command/cli/json_tree.h"
#include "tools/command/cli/terminal.h"
#include "tools/command/report/features.h"
#include "tools/command/report/implementation.h"
#include "tools/command/subcommands/test/screen.h"

#define FORMAT "raftsim test"
#define FORMAT_VERSION 1u

/* --- writing -------------------------------------------------------------- */

static void put_topic(struct sim_json_writer *json,
                      const struct test_verdict *verdict, uint32_t topic)
{
    enum test_result result = test_topic_result(verdict, topic);
    struct sim_text reason = {0};
    if (result == TEST_NOT_TESTED) {
        test_add_reason(&reason, verdict, topic);
    }
    sim_json_open_object(json, NULL);
    sim_json_put_text(json, "name", test_topics[topic].name);
    sim_json_put_text(json, "result", test_result_name(result));
    sim_json_put_number(json, "runs", verdict->runs[topic]);
    sim_json_put_number(json, "floor", verdict->floor[topic]);
    if (verdict->excused[topic] > 0) {
        sim_json_put_number(json, "without_lasting_fault",
                            verdict->excused[topic]);
    }
    json_put_if_any(json, "reason", reason.bytes);
    sim_json_close_object(json);
    free(reason.bytes);
}

static void put_finding(struct sim_json_writer *json,
                        const struct test_verdict *verdict,
                        const struct test_finding *finding)
{
    const struct test_example *example = &finding->example;
    sim_json_open_object(json, NULL);
    sim_json_put_text(json, "result", test_result_name(finding->result));
    sim_json_put_text(json, "check", failure_check_name(&finding->id));
    sim_json_put_text(json, "what", finding->id.what);
    sim_json_put_text(json, "kind", failure_exactly(&finding->id));
    json_put_if_any(json, "rule", example->rule);
    json_put_if_any(json, "first_rule", finding->first_rule);
    sim_json_put_bool(json, "allowed", finding->is_allowed);
    sim_json_put_bool(json, "fails", test_finding_fails(verdict, finding));
    sim_json_put_number(json, "runs", test_sum(finding->runs));
    sim_json_open_object(json, "topics");
    for (uint32_t topic = 0; topic < test_n_topics; topic++) {
        if (finding->runs[topic] > 0) {
            sim_json_put_number(json, test_topics[topic].name,
                                finding->runs[topic]);
        }
    }
    sim_json_close_object(json);
    sim_json_put_text(json, "scenario", example->scenario);
    sim_json_put_number(json, "place", example->place);
    sim_json_put_seed(json, "seed", example->run.seed);
    sim_json_put_number(json, "steps", example->run.steps);
    json_put_if_any(json, "stall", sim_stall_kind_name(example->run.stall));
    json_put_if_any(json, "headline", example->run.headline);
    sim_json_put_text(json, "text", example->text);
    diagnosis_put(json, &example->diagnosis);
    json_put_if_any(json, "saved", example->run.saved);
    json_put_if_any(json, "shrunk", example->shrunk);
    if (example->shrinking.steps_before > 0) {
        sim_json_open_object(json, "shrinking");
        sim_json_put_number(json, "steps_before",
                            example->shrinking.steps_before);
        sim_json_put_number(json, "steps", example->shrinking.steps);
        sim_json_put_bool(json, "out_of_time",
                          example->shrinking.is_out_of_time);
        sim_json_close_object(json);
    }
    json_put_if_any(json, "page", example->page);
    if (finding->result == TEST_DEVIATES) {
        sim_json_open_object(json, "follow_up");
        sim_json_put_number(json, "runs", finding->follow_up.runs);
        sim_json_put_bool(json, "finished", finding->follow_up.is_over);
        json_put_if_any(json, "harm", finding->follow_up.harm);
        sim_json_close_object(json);
    }
    sim_json_close_object(json);
}

static void put_words(struct sim_json_writer *json, const char *key,
                      const struct arguments *words)
{
    sim_json_open_list(json, key);
    for (size_t i = 0; i < words->count; i++) {
        sim_json_put_text(json, NULL, words->argv[i]);
    }
    sim_json_close_list(json);
}

static void put_settings(struct sim_json_writer *json,
                         const struct test_verdict *verdict)
{
    sim_json_put_text(json, "node", verdict->node);
    implementation_put_substituted(json, &verdict->substituted);
    put_words(json, "set", &verdict->set);
    if (verdict->left_out.count > 0) {
        put_words(json, "left_out", &verdict->left_out);
    }
    scope_put(json, &verdict->scope);
    features_put(json, "lacks", verdict->lacks);
    sim_json_open_list(json, "unchecked");
    for (uint32_t i = 0; i < sim_property_count(); i++) {
        if ((verdict->unchecked >> i & 1) != 0) {
            sim_json_put_text(json, NULL,
                              sim_property_name((enum sim_property)i));
        }
    }
    sim_json_close_list(json);
    if (verdict->election_timeout_us > 0) {
        sim_json_put_number(json, "election_timeout_us",
                            verdict->election_timeout_us);
    }
    sim_json_put_bool(json, "rules", verdict->rules);
    sim_json_put_hash(json, "settings", verdict->settings);
    shards_put(json, &verdict->shards);
}

char *test_verdict_json(const struct test_verdict *verdict)
{
    struct sim_json_writer *json = &(struct sim_json_writer){.text = NULL};
    sim_json_open_object(json, NULL);
    sim_json_put_text(json, "format", FORMAT);
    sim_json_put_number(json, "version", FORMAT_VERSION);
    sim_json_put_text(json, "raftsim", RAFTSIM_VERSION);
    sim_json_put_text(json, "verdict",
                      test_verdict_failures(verdict) > 0   ? "failed"
                      : test_verdict_is_undecided(verdict) ? "undecided"
                                                           : "passed");
    sim_json_put_number(json, "exit_code", test_verdict_code(verdict));
    sim_json_put_number(json, "runs", test_verdict_runs(verdict));
    sim_json_open_object(json, "floor");
    sim_json_put_number(json, "runs", test_sum(verdict->floor));
    sim_json_put_number(json, "made", verdict->floor_made);
    sim_json_close_object(json);
    struct sim_text doubt = {0};
    test_add_doubt(&doubt, verdict);
    json_put_if_any(json, "reason", doubt.bytes);
    free(doubt.bytes);
    sim_json_put_hash(json, "digest", verdict->digest);
    sim_json_put_bool(json, "cut_short", verdict->is_cut_short);
    put_settings(json, verdict);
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
    return json_finish(json);
}

/* --- reading -------------------------------------------------------------- */

/* Returns a copy that is safe to print on one line, or NULL if it is absent. */
static char *copy_of(const cJSON *object, const char *name)
{
    const char *text = json_text(object, name);
    char *copy = text != NULL ? sim_strdup(text) : NULL;
    if (copy != NULL) {
        terminal_make_plain(copy, TERMINAL_ONE_LINE);
    }
    return copy;
}

struct test_shrinking test_shrinking_read(const cJSON *item)
{
    struct test_shrinking shrinking = {
        .is_out_of_time = cJSON_IsTrue(json_member(item, "out_of_time"))};
    json_number(json_member(item, "steps_before"), &shrinking.steps_before);
    json_number(json_member(item, "steps"), &shrinking.steps);
    return shrinking;
}

static bool read_finding(struct test_verdict *verdict, const cJSON *item)
{
    struct test_finding finding = {
        .is_allowed = cJSON_IsTrue(json_member(item, "allowed"))};
    struct test_example *example = &finding.example;
    const char *what = json_text_or_empty(item, "what");
    const char *kind = json_text_or_empty(item, "kind");
    failure_from(&finding.id, what, kind, "");
    if (finding.id.type == FAILURE_EXPECTATION) {
        failure_from(&finding.id, what, kind, json_text_or_empty(item, "rule"));
    }
    finding.result = test_result_of(&finding.id);
    snprintf(finding.first_rule, sizeof finding.first_rule, "%s",
             json_text_or_empty(item, "first_rule"));
    if (finding.id.type == FAILURE_NONE || json_text(item, "text") == NULL ||
        json_text(item, "scenario") == NULL ||
        !json_number(json_member(item, "place"), &example->place) ||
        !json_number(json_member(item, "steps"), &example->run.steps) ||
        !json_seed(json_member(item, "seed"), &example->run.seed)) {
        return false;
    }
    for (uint32_t topic = 0; topic < test_n_topics; topic++) {
        json_number(
            json_member(json_member(item, "topics"), test_topics[topic].name),
            &finding.runs[topic]);
    }
    example->scenario = copy_of(item, "scenario");
    example->run = failed_run_copy(&example->run);
    failed_run_set(&example->run.headline, copy_of(item, "headline"));
    example->run.stall =
        sim_stall_kind_read(json_text(item, "stall"), example->run.headline);
    example->text = copy_of(item, "text");
    example->rule = copy_of(item, "rule");
    example->diagnosis = diagnosis_read(item);
    example->run.saved = copy_of(item, "saved");
    example->shrunk = copy_of(item, "shrunk");
    example->shrinking = test_shrinking_read(json_member(item, "shrinking"));
    example->page = copy_of(item, "page");
    const cJSON *follow_up = json_member(item, "follow_up");
    json_number(json_member(follow_up, "runs"), &finding.follow_up.runs);
    finding.follow_up.is_over =
        cJSON_IsTrue(json_member(follow_up, "finished"));
    finding.follow_up.harm = copy_of(follow_up, "harm");
    test_verdict_add(verdict, finding);
    return true;
}

static uint32_t read_properties(const cJSON *list)
{
    uint32_t properties = 0;
    const cJSON *item;
    cJSON_ArrayForEach(item, list)
    {
        for (uint32_t i = 0; i < sim_property_count() && cJSON_IsString(item);
             i++) {
            const char *name = sim_property_name((enum sim_property)i);
            properties |= (uint32_t)(strcmp(name, item->valuestring) == 0) << i;
        }
    }
    return properties;
}

/* Reads a topic. A report of an earlier release lacks the later ones. */
static bool read_topic(struct test_verdict *verdict, const cJSON *item)
{
    for (uint32_t topic = 0; topic < test_n_topics; topic++) {
        if (strcmp(json_text_or_empty(item, "name"), test_topics[topic].name) ==
            0) {
            json_number(json_member(item, "floor"), &verdict->floor[topic]);
            json_number(json_member(item, "without_lasting_fault"),
                        &verdict->excused[topic]);
            return json_number(json_member(item, "runs"),
                               &verdict->runs[topic]);
        }
    }
    return false;
}

static void read_words(const cJSON *list, struct arguments *words)
{
    const cJSON *item;
    cJSON_ArrayForEach(item, list)
    {
        if (cJSON_IsString(item)) {
            arguments_add(words, "%s", item->valuestring);
        }
    }
}

static bool read_verdict(struct test_verdict *verdict, const cJSON *object)
{
    const cJSON *topics = json_member(object, "topics");
    const cJSON *findings = json_member(object, "findings");
    const cJSON *item;
    verdict->node = copy_of(object, "node");
    verdict->lacks = features_read(json_member(object, "lacks"));
    verdict->unchecked = read_properties(json_member(object, "unchecked"));
    verdict->rules = cJSON_IsTrue(json_member(object, "rules"));
    verdict->is_cut_short = cJSON_IsTrue(json_member(object, "cut_short"));
    json_number(json_member(object, "election_timeout_us"),
                &verdict->election_timeout_us);
    json_number(json_member(json_member(object, "floor"), "made"),
                &verdict->floor_made);
    verdict->scope = scope_read(object);
    read_words(json_member(object, "set"), &verdict->set);
    read_words(json_member(object, "left_out"), &verdict->left_out);
    bool good =
        verdict->node != NULL && cJSON_IsArray(findings) &&
        cJSON_GetArraySize(topics) > 0 &&
        implementation_read_substituted(object, &verdict->substituted) &&
        json_hash(json_member(object, "digest"), &verdict->digest) &&
        json_hash(json_member(object, "settings"), &verdict->settings) &&
        shards_read(&verdict->shards, object) &&
        shards_present(&verdict->shards) > 0;
    cJSON_ArrayForEach(item, topics)
    {
        good = good && read_topic(verdict, item);
    }
    cJSON_ArrayForEach(item, findings)
    {
        good = good && read_finding(verdict, item);
    }
    test_verdict_sort(verdict);
    return good;
}

bool test_verdict_parse(struct test_verdict *verdict, const char *path,
                        const char *text, size_t size)
{
    const char *problem = NULL;
    cJSON *object = cJSON_ParseWithLengthOpts(text, size + 1, NULL, 1);
    *verdict = (struct test_verdict){.node = NULL};
    json_make_plain(object);
    if (file_kind_of(text, size) != FILE_VERDICT) {
        problem = "not a report of 'raftsim test', as the first one is";
    } else if (object != NULL && strcmp(json_text_or_empty(object, "raftsim"),
                                        RAFTSIM_VERSION) != 0) {
        problem =
            "a report of another version of raftsim than " RAFTSIM_VERSION;
    } else if (!read_verdict(verdict, object)) {
        problem = "a damaged report";
    }
    if (problem != NULL) {
        fprintf(stderr, "raftsim: %s: %s\n", input_name(path), problem);
    }
    cJSON_Delete(object);
    return problem == NULL;
}
