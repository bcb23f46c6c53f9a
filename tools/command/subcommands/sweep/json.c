/* Writes the report of `raftsim sweep` as JSON, reads it back, and publishes
 * its other forms. The corpus is the saved failures that were replayed (`kept`:
 * one). A remark names a part of a scenario that tested nothing. A digest is a
 * hash of how a batch of seeds ended. Readers return false on bad input. */
#include <cjson/cJSON.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/json_write.h"
#include "sim/base/memory.h"
#include "sim/base/remarks.h"
#include "tools/command/cli/file_kind.h"
#include "tools/command/cli/input.h"
#include "tools/command/cli/json_tree.h"
#include "tools/command/cli/output.h"
#include "tools/command/cli/quoting.h"
#include "tools/command/cli/terminal.h"
#include "tools/command/report/implementation.h"
#include "tools/command/report/report.h"
#include "tools/command/subcommands/sweep/report.h"
#include "tools/command/triage/causes/findings.h"
#include "tools/command/triage/causes/report.h"
#include "tools/command/triage/failure/failure.h"
#include "tools/command/workers/runner/batches.h"

/* --- the plain fields ----------------------------------------------------- */

#define REPORT_AT(field) FIELD_AT(struct sweep_report, field)
#define SCENARIO_AT(field) FIELD_AT(struct sweep_scenario, field)

const struct field sweep_report_fields[] = {
    {"by_time", FIELD_FLAG, REPORT_AT(by_time)},
    {"node", FIELD_TEXT, REPORT_AT(node),
     .mismatch =
         "it ran another Raft implementation (--node) than the other reports"},
    {"substituted", FIELD_STRINGS, REPORT_AT(substituted),
     FIELD_IF_SET | FIELD_CHECKED,
     .mismatch =
         "its node was built with other libraries than that of the other "
         "reports"},
    {"build", FIELD_HASH, REPORT_AT(build), FIELD_IF_SET | FIELD_CHECKED,
     .merge = FIELD_KNOWN, .mismatch = IMPLEMENTATION_OTHER_BUILD},
    {"guesses", FIELD_STRINGS, REPORT_AT(guesses), FIELD_IF_SET,
     .merge = FIELD_GUESSES},
    {"double_check", FIELD_SEED, REPORT_AT(double_check),
     FIELD_IF_SET | FIELD_CHECKED,
     .mismatch =
         "it ran other seeds twice (--double-check) than the other reports"},
    {"guided", FIELD_FLAG, REPORT_AT(guided), FIELD_IF_SET,
     .mismatch =
         "a guided sweep (--guided) cannot be joined with one that is not"},
    {"single", FIELD_FLAG, REPORT_AT(single), FIELD_IF_SET,
     .mismatch = "its nodes are programs, and those of the other reports are "
                 "not, or the other way round"},
    {"baseline", FIELD_FLAG, REPORT_AT(has_baseline), FIELD_IF_SET,
     .mismatch =
         "only some of the sweeps had --baseline; give it to all shards"},
    {"no_whole_run", FIELD_FLAG, REPORT_AT(has_no_whole_run), FIELD_IF_SET,
     .merge = FIELD_ALL},
    {0},
};

static const char limits_mismatch[] =
    "its runs had other limits (--max-steps, --max-virtual-time) than those of "
    "the other reports";

const struct field sweep_limit_fields[] = {
    {"steps", FIELD_NUMBER, REPORT_AT(max_steps), FIELD_IF_SET | FIELD_CHECKED,
     .unset = SIM_UNLIMITED, .mismatch = limits_mismatch},
    {"virtual_time_us", FIELD_NUMBER, REPORT_AT(max_time_us),
     FIELD_IF_SET | FIELD_CHECKED, .mismatch = limits_mismatch},
    {0},
};

/* The scenario's path is printed after each `mismatch` text. */
const struct field sweep_scenario_fields[] = {
    {"path", FIELD_TEXT, SCENARIO_AT(path), FIELD_REQUIRED,
     .mismatch =
         "the other reports do not have this scenario at this position: "},
    {"hash", FIELD_HASH, SCENARIO_AT(hash), FIELD_REQUIRED,
     .mismatch = "the scenario file differs from that of the other reports: "},
    {"shrunk_with", FIELD_TEXT, SCENARIO_AT(shrunk_with), FIELD_IF_SET},
    {"lacks", FIELD_FEATURES, SCENARIO_AT(lacks), FIELD_IF_SET,
     .merge = FIELD_ANY},
    {"ends_at_rule", FIELD_FLAG, SCENARIO_AT(ends_at_rule), FIELD_IF_SET,
     .merge = FIELD_ANY},
    {0},
};

/* --- writing -------------------------------------------------------------- */

static void put_ranges(struct sim_json_writer *writer, const char *name,
                       const struct ranges *ranges)
{
    sim_json_open_list(writer, name);
    for (size_t i = 0; i < ranges->count; i++) {
        sim_json_open_list(writer, NULL);
        sim_json_put_seed(writer, NULL, ranges->items[i].first);
        sim_json_put_seed(writer, NULL, ranges->items[i].last);
        sim_json_close_list(writer);
    }
    sim_json_close_list(writer);
}

static void put_finished_shards(struct sim_json_writer *writer,
                                const struct sweep_report *report)
{
    struct shards whole = report->shards;
    for (uint32_t shard = 1; shard <= whole.count; shard++) {
        whole.has[shard] = sweep_report_has_shard(report, shard);
    }
    shards_put(writer, &whole);
}

/* Writes a run's fields. A run that died has neither steps nor a hash, and one
 * that no longer fails has no problem. */
static void put_run(struct sim_json_writer *writer,
                    const struct failed_run *failure)
{
    sim_json_put_seed(writer, "seed", failure->seed);
    if (failure->id.type != FAILURE_NONE) {
        failure_put(writer, &failure->id, FAILURE_OF_SWEEP);
        sim_json_put_text(writer, "problem", failure->id.problem);
    }
    /* A death has its stack in that place, which may be longer. */
    json_put_if_any(writer, "detail", failure->stack);
    if (failure->hash[0] != '\0') {
        sim_json_put_text(writer, "hash", failure->hash);
        sim_json_put_number(writer, "steps", failure->steps);
    }
    json_put_if_any(writer, "last_steps", failure->last_steps);
    sim_json_put_text(writer, "repeat", failure->repro_command);
}

static void put_replayed(struct sim_json_writer *writer,
                         const struct sweep_kept *kept)
{
    sim_json_open_object(writer, NULL);
    sim_json_put_text(writer, "file", kept->file);
    sim_json_put_hash(writer, "content", kept->content);
    sim_json_put_text(writer, "state",
                      sweep_kept_words[sweep_kept_state(kept)].key);
    sim_json_put_text(writer, "end", replay_end_name(kept->replay.end));
    json_put_if_nonzero(writer, "parted_at_step", kept->replay.diverged_at);
    json_put_if_true(writer, "breaks_rule",
                     sweep_kept_state(kept) == REPLAY_STATE_BREAKS_RULE);
    json_put_if_true(writer, "check_off",
                     sweep_kept_state(kept) == REPLAY_STATE_CHECK_OFF);
    sim_json_put_text(writer, "was", kept->was);
    put_run(writer, &kept->run);
    sim_json_close_object(writer);
}

static void put_corpus(struct sim_json_writer *writer,
                       const struct sweep_corpus *corpus)
{
    if (!corpus->wanted) {
        return;
    }
    sim_json_open_list(writer, "corpus");
    for (size_t i = 0; i < corpus->count; i++) {
        put_replayed(writer, &corpus->items[i]);
    }
    sim_json_close_list(writer);
}

static void put_remarks(struct sim_json_writer *writer,
                        const struct remark_counts *remarks)
{
    sim_json_open_list(writer, "remarks");
    for (size_t i = 0; i < remarks->count; i++) {
        const struct remark_count *remark = &remarks->items[i];
        sim_json_open_object(writer, NULL);
        sim_json_put_text(writer, "id", sim_remark_name(remark->kind));
        sim_json_put_text(writer, "pointer", remark->pointer);
        sim_json_put_number(writer, "seeds", remark->seeds);
        sim_json_put_seed(writer, "first", remark->first);
        sim_json_put_text(writer, "text", remark->text);
        sim_json_close_object(writer);
    }
    sim_json_close_list(writer);
}

/* Writes a scenario whose batches have `size` seeds. */
static void put_scenario(struct sim_json_writer *writer,
                         const struct sweep_scenario *scenario, uint32_t size)
{
    sim_json_open_object(writer, NULL);
    const struct field *rest =
        field_rows_put(writer, sweep_scenario_fields, scenario, "lacks");
    sim_json_put_number(writer, "runs", ranges_size(&scenario->seeds_run));
    sim_json_put_number(writer, "failed", scenario->n_failures);
    put_ranges(writer, "done", &scenario->seeds_run);
    field_rows_put(writer, rest, scenario, NULL);
    sim_json_open_list(writer, "failures");
    for (size_t i = 0; i < scenario->n_failures; i++) {
        sim_json_open_object(writer, NULL);
        put_run(writer, &scenario->failures[i]);
        sim_json_close_object(writer);
    }
    sim_json_close_list(writer);
    sim_json_open_list(writer, "batches");
    for (size_t i = 0; i < scenario->n_digests; i++) {
        sim_json_open_list(writer, NULL);
        sim_json_put_seed(writer, NULL,
                          batch_seeds(scenario->digests[i].batch, size).first);
        sim_json_put_hash(writer, NULL, scenario->digests[i].value);
        sim_json_close_list(writer);
    }
    sim_json_close_list(writer);
    put_remarks(writer, &scenario->remarks);
    sim_json_close_object(writer);
}

static void put_findings(struct sim_json_writer *writer,
                         const struct sweep_report *report)
{
    struct topic_list topics = sweep_topic_list(report);
    json_put_strings(writer, "absent_causes", &report->findings.absent_causes);
    findings_put(writer, &report->findings, &topics);
    free(topics.items);
}

char *sweep_report_json(const struct sweep_report *report)
{
    struct sim_json_writer writer = {0};
    causes_begin_report(&writer, FILE_SWEEP_REPORT);
    put_ranges(&writer, "seeds", &report->seeds);
    const struct field *rest =
        field_rows_put(&writer, sweep_report_fields, report, "node");
    put_finished_shards(&writer, report);
    field_rows_put_object(&writer, "limits", sweep_limit_fields, report);
    field_rows_put(&writer, rest, report, NULL);
    sim_json_put_bool(&writer, "complete", sweep_report_is_complete(report));
    sim_json_put_number(&writer, "runs", sweep_report_runs(report));
    sim_json_put_number(&writer, "failed", sweep_report_failed(report));
    put_corpus(&writer, &report->corpus);
    sim_json_open_list(&writer, "scenarios");
    for (uint32_t i = 0; i < report->n_scenarios; i++) {
        put_scenario(&writer, &report->scenarios[i], sweep_batch_size(report));
    }
    sim_json_close_list(&writer);
    if (sweep_has_reference(report)) {
        put_findings(&writer, report);
    }
    sim_json_put_text(&writer, "verdict",
                      decision_label(&report->decision, false).name);
    sim_json_put_number(&writer, "exit_code", report->decision.exit_code);
    return json_finish(&writer);
}

bool sweep_publish(const struct report_files *files,
                   const struct sweep_report *report)
{
    bool good = files->json == NULL ||
                output_put(files->json, sweep_report_json(report));
    if (files->junit != NULL) {
        good =
            output_put(files->junit, sweep_report_junit(report, files->strict,
                                                        files->merged)) &&
            good;
    }
    sweep_report_to_github(report, report_files_out(files));
    return good;
}

/* --- reading -------------------------------------------------------------- */

static bool read_ranges(const cJSON *list, struct ranges *ranges)
{
    if (!cJSON_IsArray(list)) {
        return false;
    }
    JSON_FOR_EACH (item, list) {
        struct seeds seeds;
        if (cJSON_GetArraySize(item) != 2 ||
            !json_seed(cJSON_GetArrayItem(item, 0), &seeds.first) ||
            !json_seed(cJSON_GetArrayItem(item, 1), &seeds.last) ||
            seeds.first > seeds.last) {
            return false;
        }
        ranges_add(ranges, seeds);
    }
    return true;
}

#define ID_LETTERS "abcdefghijklmnopqrstuvwxyz_"
#define HASH_DIGITS "0123456789abcdef"

/* Returns whether `text` has 1 to `room` - 1 bytes, all from `characters`. */
static bool consists_of(const char *text, size_t room, const char *characters)
{
    size_t size = strspn(text, characters);
    return size > 0 && size < room && text[size] == '\0';
}

/* Reads a run, in which something went wrong if `fails`. Returns false, with
 * nothing to free, if it is malformed. */
static bool read_run(struct failed_run *run, const cJSON *item, bool fails)
{
    const char *what = json_text(item, "what");
    const char *rule = json_text(item, "rule");
    const char *hash = json_text(item, "hash");
    struct failed_run read = {.seed = 0};
    if (!json_seed(json_member(item, "seed"), &read.seed) ||
        (what != NULL) != fails ||
        (what != NULL && !consists_of(what, FAILURE_WHAT_SIZE, ID_LETTERS)) ||
        (rule != NULL && !consists_of(rule, FAILURE_WHAT_SIZE, ID_LETTERS)) ||
        json_text(item, "repeat") == NULL ||
        !quoting_is_safe_repeat(json_text(item, "repeat")) ||
        (json_text(item, "problem") != NULL) != fails ||
        (hash != NULL &&
         (!consists_of(hash, sizeof read.hash, HASH_DIGITS) ||
          !json_number(json_member(item, "steps"), &read.steps)))) {
        return false;
    }
    read.id = failure_from_json(item, FAILURE_OF_SWEEP);
    failure_set_problem(&read.id, "%s", json_text_or_empty(item, "problem"));
    if (read.id.type == FAILURE_DIED) {
        read.stack = cJSON_GetStringValue(json_member(item, "detail"));
        read.id.detail[0] = '\0';
    }
    snprintf(read.hash, sizeof read.hash, "%s", hash != NULL ? hash : "");
    read.repro_command = cJSON_GetStringValue(json_member(item, "repeat"));
    read.last_steps = cJSON_GetStringValue(json_member(item, "last_steps"));
    *run = failed_run_copy(&read);
    return true;
}

static bool read_failure(struct sweep_scenario *scenario, const cJSON *item)
{
    struct failed_run failure;
    if (!read_run(&failure, item, true)) {
        return false;
    }
    if (!ranges_hold(&scenario->seeds_run, failure.seed) ||
        sweep_scenario_failure(scenario, failure.seed) != NULL) {
        failed_run_free(&failure);
        return false;
    }
    sweep_scenario_add(scenario, failure);
    return true;
}

static bool read_replayed(struct sweep_corpus *corpus, const cJSON *item)
{
    struct sweep_kept kept = {0};
    const char *file = json_text(item, "file");
    const char *was = json_text(item, "was");
    const cJSON *parted = json_member(item, "parted_at_step");
    kept.replay.end = replay_end_named(json_text_or_empty(item, "end"));
    kept.replay.has_recording =
        strcmp(json_text_or_empty(item, "state"),
               sweep_kept_words[REPLAY_STATE_UNRECORDED].key) != 0;
    kept.replay.breaks_rule = cJSON_IsTrue(json_member(item, "breaks_rule"));
    kept.replay.is_check_off = cJSON_IsTrue(json_member(item, "check_off"));
    if (file == NULL || was == NULL ||
        sweep_corpus_find(corpus, file) != NULL ||
        !json_hash(json_member(item, "content"), &kept.content) ||
        kept.replay.end == REPLAY_INTERRUPTED ||
        (parted != NULL && (!json_number(parted, &kept.replay.diverged_at) ||
                            kept.replay.diverged_at == 0)) ||
        !read_run(&kept.run, item, replay_has_failure(kept.replay.end))) {
        return false;
    }
    kept.file = sim_strdup(file);
    kept.was = sim_strdup(was);
    sweep_corpus_add(corpus, kept);
    return true;
}

static bool read_corpus(struct sweep_corpus *corpus, const cJSON *list)
{
    corpus->wanted = list != NULL;
    JSON_FOR_EACH (item, list) {
        if (!read_replayed(corpus, item)) {
            return false;
        }
    }
    return list == NULL || cJSON_IsArray(list);
}

/* Reads the digests of batches of `size` seeds. */
static bool read_digests(struct sweep_scenario *scenario, const cJSON *list,
                         uint32_t size)
{
    JSON_FOR_EACH (item, list) {
        uint64_t seed = 0;
        struct sweep_digest digest = {0};
        if (!json_seed(cJSON_GetArrayItem(item, 0), &seed) ||
            !json_hash(cJSON_GetArrayItem(item, 1), &digest.value)) {
            return false;
        }
        digest.batch = batch_of(seed, size);
        sweep_scenario_add_digest(scenario, digest);
    }
    return cJSON_IsArray(list);
}

/* Reads the remarks, except those of unknown kinds. Older reports have none. */
static bool read_remarks(struct sweep_scenario *scenario, const cJSON *list)
{
    JSON_FOR_EACH (item, list) {
        enum sim_remark_kind kind;
        uint64_t seeds = 0;
        uint64_t first = 0;
        const char *id = json_text(item, "id");
        const char *pointer = json_text(item, "pointer");
        const char *text = json_text(item, "text");
        if (id == NULL || pointer == NULL || text == NULL ||
            !json_number(json_member(item, "seeds"), &seeds) || seeds == 0 ||
            !json_seed(json_member(item, "first"), &first)) {
            return false;
        }
        if (remark_kind_of(id, &kind)) {
            remark_counts_add(&scenario->remarks, kind, pointer, text, seeds,
                              first);
        }
    }
    return list == NULL || cJSON_IsArray(list);
}

static bool read_scenario(struct sweep_scenario *scenario, const cJSON *item,
                          uint32_t size)
{
    const cJSON *failures = json_member(item, "failures");
    if (!field_rows_read(item, sweep_scenario_fields, scenario) ||
        !read_ranges(json_member(item, "done"), &scenario->seeds_run) ||
        !cJSON_IsArray(failures)) {
        return false;
    }
    JSON_FOR_EACH (failure, failures) {
        if (!read_failure(scenario, failure)) {
            return false;
        }
    }
    return read_remarks(scenario, json_member(item, "remarks")) &&
           read_digests(scenario, json_member(item, "batches"), size);
}

static bool read_findings(struct sweep_report *report, const cJSON *object)
{
    struct topic_list topics = sweep_topic_list(report);
    bool good = findings_read(&report->findings, object, &topics);
    free(topics.items);
    for (size_t i = 0; i < report->findings.count && good; i++) {
        const char *repeat =
            report->findings.items[i].example.run.repro_command;
        good = quoting_is_safe_repeat(repeat);
    }
    return good;
}

static bool read_report(struct sweep_report *report, const cJSON *object)
{
    const cJSON *scenarios = json_member(object, "scenarios");
    bool has_node = json_member(object, "node") != NULL;
    report->node = sim_strdup(has_node ? "" : NODE_BUILTIN);
    report->max_steps = SIM_UNLIMITED;
    if (!read_ranges(json_member(object, "seeds"), &report->seeds) ||
        report->seeds.count == 0 || !shards_read(&report->shards, object) ||
        !field_rows_read(object, sweep_report_fields, report) ||
        !field_rows_read(json_member(object, "limits"), sweep_limit_fields,
                         report) ||
        !read_corpus(&report->corpus, json_member(object, "corpus")) ||
        !cJSON_IsArray(scenarios)) {
        return false;
    }
    report->scenarios = sim_calloc((size_t)cJSON_GetArraySize(scenarios) + 1,
                                   sizeof *report->scenarios);
    JSON_FOR_EACH (item, scenarios) {
        if (!read_scenario(&report->scenarios[report->n_scenarios++], item,
                           sweep_batch_size(report))) {
            return false;
        }
    }
    return report->n_scenarios > 0 &&
           ((!report->has_baseline && json_member(object, "against") == NULL) ||
            read_findings(report, object));
}

bool sweep_report_parse(struct sweep_report *report, const char *path,
                        const char *text, size_t size)
{
    *report = (struct sweep_report){0};
    enum file_kind kind = file_kind_of(text, size);
    if (kind != FILE_OTHER && kind != FILE_SWEEP_REPORT) {
        return complain("%s: this is %s, not a report of 'raftsim sweep'%s",
                        input_name(path), file_kind_name(kind),
                        file_kind_advice(kind));
    }
    cJSON *object =
        causes_open_report(FILE_SWEEP_REPORT, path, text, size,
                           "not a report of raftsim sweep (--json)");
    return object != NULL &&
           causes_close_report(object, path, read_report(report, object));
}
