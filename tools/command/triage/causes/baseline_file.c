/* Reads and writes a baseline. The reader refuses all that the writer would
 * drop, so that an update loses nothing that a user wrote. */
#include <cjson/cJSON.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "sim/base/bisect.h"
#include "sim/base/json_pretty.h"
#include "sim/base/json_write.h"
#include "sim/base/memory.h"
#include "sim/base/numbers.h"
#include "sim/base/text.h"
#include "tools/command/cli/atomic_file.h"
#include "tools/command/cli/input.h"
#include "tools/command/cli/json_tree.h"
#include "tools/command/cli/option_types.h"
#include "tools/command/cli/output.h"
#include "tools/command/triage/causes/baseline.h"
#include "tools/command/triage/failure/failed_run.h"
#include "tools/command/triage/failure/migrate.h"

#define FORMAT "raftsim baseline"
#define FORMAT_VERSION 4u

const struct option_row baseline_rows[] = {
    {.name = "baseline",
     .value = "FILE",
     OPTION_FIELD(struct baseline, path),
     .hint = HINT_FILE,
     .help = "Accept the known causes in FILE. Any other cause fails, "
             "and so does a known one whose rate has risen beyond chance."},
    {.name = "update-baseline",
     OPTION_FIELD(struct baseline, updates),
     .help = "Add the causes that were found to the file of --baseline, or "
             "create it. Entries and notes stay, and the rates of what was run "
             "are replaced."},
    {0},
};

static struct baseline_entry *find_in_format(const struct baseline *baseline,
                                             const struct identity *identity,
                                             bool is_coarse)
{
    for (size_t i = 0; i < baseline->n_entries; i++) {
        struct baseline_entry *entry = &baseline->entries[i];
        if (entry->is_coarse == is_coarse &&
            identity_compare(identity, &entry->identity) == 0) {
            return entry;
        }
    }
    return NULL;
}

struct baseline_entry *baseline_find(const struct baseline *baseline,
                                     const struct identity *identity)
{
    return find_in_format(baseline, identity, false);
}

struct baseline_entry *baseline_add(struct baseline *baseline,
                                    const struct identity *identity,
                                    const char *headline, const char *repeat,
                                    const char *note)
{
    struct baseline_entry entry = {.identity = *identity,
                                   .headline = sim_strdup(headline),
                                   .repeat = sim_strdup(repeat),
                                   .note = sim_strdup(note)};
    SIM_PUSH(baseline->entries, baseline->n_entries, baseline->capacity, entry);
    return &baseline->entries[baseline->n_entries - 1];
}

struct baseline_check *baseline_add_check(struct baseline_entry *entry,
                                          const char *name)
{
    for (size_t i = 0; i < entry->n_checks; i++) {
        if (strcmp(entry->checks[i].name, name) == 0) {
            return &entry->checks[i];
        }
    }

    struct baseline_check check = {0};
    snprintf(check.name, sizeof check.name, "%s", name);
    SIM_PUSH(entry->checks, entry->n_checks, entry->checks_capacity, check);
    return &entry->checks[entry->n_checks - 1];
}

uint64_t baseline_runs_of(const struct baseline_runs *runs, const char *topic)
{
    for (size_t i = 0; i < runs->count; i++) {
        if (strcmp(runs->items[i].name.text, topic) == 0) {
            return runs->items[i].runs;
        }
    }
    return 0;
}

void baseline_add_hits(const struct baseline *baseline,
                       struct baseline_check *check, const char *topic,
                       uint64_t hits)
{
    baseline_set_runs(&check->runs, topic,
                      sim_min(baseline_runs_of(&check->runs, topic) + hits,
                              baseline_runs_of(&baseline->runs, topic)));
}

void baseline_set_runs(struct baseline_runs *runs, const char *topic,
                       uint64_t count)
{
    const struct topic_runs item = {sim_phrase("%s", topic), .runs = count};
    size_t at = 0;
    while (at < runs->count &&
           strcmp(runs->items[at].name.text, item.name.text) < 0) {
        at++;
    }
    if (at < runs->count &&
        strcmp(runs->items[at].name.text, item.name.text) == 0) {
        runs->items[at] = item;
    } else if (count > 0) {
        SIM_INSERT(runs->items, runs->count, runs->capacity, at, item);
    }
}

void baseline_inherit(const struct baseline *baseline,
                      struct baseline_entry *heir,
                      const struct baseline_entry *old)
{
    if (strstr(heir->note, old->note) == NULL) {
        failed_run_set(&heir->note,
                       sim_format("%s%s%s", heir->note,
                                  heir->note[0] != '\0' ? " " : "", old->note));
    }
    for (size_t i = 0; i < old->n_checks; i++) {
        const struct baseline_runs *runs = &old->checks[i].runs;
        struct baseline_check *check =
            baseline_add_check(heir, old->checks[i].name);
        for (size_t k = 0; k < runs->count && !old->is_coarse; k++) {
            baseline_add_hits(baseline, check, runs->items[k].name.text,
                              runs->items[k].runs);
        }
    }
}

void baseline_entry_free(struct baseline_entry *entry)
{
    free(entry->headline);
    free(entry->repeat);
    free(entry->note);
    for (size_t i = 0; i < entry->n_checks; i++) {
        free(entry->checks[i].runs.items);
    }
    free(entry->checks);
    stored_run_free(&entry->run);
}

void baseline_clear(struct baseline *baseline)
{
    for (size_t i = 0; i < baseline->n_entries; i++) {
        baseline_entry_free(&baseline->entries[i]);
    }
    free(baseline->runs.items);
    free(baseline->entries);
    free(baseline->schema);
    strvec_free(&baseline->broken_rules);
    strvec_free(&baseline->rules_by_name);
    strvec_free(&baseline->scenarios);
}

/* --- reading -------------------------------------------------------------- */

struct member {
    const char *key;
    cJSON_bool (*has_type)(const cJSON *item);
    const char *type;
    bool is_required;
};

static const struct member file_members[] = {
    {"$schema", cJSON_IsString, "a string", false},
    {"format", cJSON_IsString, "a string", true},
    {"version", cJSON_IsNumber, "a number", true},
    {"causes", cJSON_IsArray, "a list", true},
    {"broken_rules", cJSON_IsArray, "a list", true},
    {"rules_by_name", cJSON_IsArray, "a list", false},
    {"runs", cJSON_IsObject, "an object", true},
    {"scenarios", cJSON_IsArray, "a list", false},
    {0},
};

static const struct member entry_members[] = {
    {"headline", cJSON_IsString, "a string", true},
    {"note", cJSON_IsString, "a string", false},
    {"identity", cJSON_IsObject, "an object", true},
    {"ambiguous", cJSON_IsBool, "true or false", false},
    {"repeat", cJSON_IsString, "a string", false},
    {"checks", cJSON_IsObject, "an object", true},
    {"format_1", cJSON_IsBool, "true or false", false},
    {"run", cJSON_IsObject, "an object", false},
    {0},
};

static const struct member run_members[] = {
    {"seed", cJSON_IsString, "a string", true},
    {"fingerprint", cJSON_IsString, "a string", true},
    {"statement", cJSON_IsString, "a string", false},
    {"scenario", cJSON_IsString, "a string", true},
    {0},
};

/* Prints what is wrong with the member `key` at `pointer`, and returns false.
 */
static bool refuse(const struct baseline *baseline, const char *pointer,
                   const char *key, const char *problem)
{
    struct sim_phrase place = sim_phrase("%s/%s", pointer, key);
    terminal_make_plain(place.text, TERMINAL_ONE_LINE);
    return complain("%s: %s: %s", baseline->path, place.text, problem);
}

static bool check_members(const struct baseline *baseline, const char *pointer,
                          const cJSON *object, const struct member *members)
{
    for (const struct member *row = members; row->key != NULL; row++) {
        const cJSON *item = json_member(object, row->key);
        if (item != NULL ? !row->has_type(item) : row->is_required) {
            return refuse(baseline, pointer, row->key,
                          sim_phrase("expected %s", row->type).text);
        }
    }

    JSON_FOR_EACH (item, object) {
        const struct member *row = members;
        while (row->key != NULL && json_member(object, row->key) != item) {
            row++;
        }
        if (row->key == NULL) {
            return refuse(baseline, pointer, item->string,
                          "unknown or repeated key; put your own text in a "
                          "cause's \"note\"");
        }
    }
    return true;
}

/* Reads counts by topic, none of which may exceed the baseline's own. */
static bool read_runs(const struct baseline *baseline, const char *pointer,
                      const cJSON *object, struct baseline_runs *runs)
{
    JSON_FOR_EACH (item, object) {
        const char *topic = item->string;
        uint64_t count = 0;
        if (json_member(object, topic) != item) {
            return refuse(baseline, pointer, topic, "repeated topic");
        }
        if (!json_number(item, &count)) {
            return refuse(baseline, pointer, topic,
                          "expected a number of runs");
        }
        baseline_set_runs(runs, topic, count);
        if (count > baseline_runs_of(&baseline->runs, topic)) {
            return refuse(baseline, pointer, topic,
                          "more runs than the topic has in /runs");
        }
    }
    return true;
}

static bool read_stored_run(const struct baseline *baseline,
                            const char *pointer, const cJSON *entry,
                            struct stored_run *run)
{
    const cJSON *object = json_member(entry, "run");
    if (object == NULL) {
        return true;
    }
    return check_members(baseline, sim_phrase("%s/run", pointer).text, object,
                         run_members) &&
           (field_rows_read(object, stored_run_fields, run) ||
            refuse(baseline, pointer, "run",
                   "not a run that raftsim wrote; restore it, or remove it"));
}

static bool read_entry(struct baseline *baseline, const cJSON *object,
                       bool may_repeat)
{
    const struct sim_phrase pointer =
        sim_phrase("/causes/%zu", baseline->n_entries);
    struct identity identity;
    if (!check_members(baseline, pointer.text, object, entry_members)) {
        return false;
    }
    if (!identity_read(&identity, json_member(object, "identity"))) {
        return refuse(baseline, pointer.text, "identity",
                      "not an identity that raftsim wrote; restore it, or "
                      "remove the cause");
    }
    bool is_coarse = cJSON_IsTrue(json_member(object, "format_1"));
    if (!may_repeat && find_in_format(baseline, &identity, is_coarse) != NULL) {
        return refuse(baseline, pointer.text, "identity",
                      "an earlier cause has it too; remove one of them");
    }

    struct baseline_entry *entry =
        baseline_add(baseline, &identity, json_text(object, "headline"),
                     json_text_or_empty(object, "repeat"),
                     json_text_or_empty(object, "note"));
    entry->is_coarse = is_coarse;
    if (!read_stored_run(baseline, pointer.text, object, &entry->run)) {
        return false;
    }

    const struct sim_phrase checks = sim_phrase("%s/checks", pointer.text);
    JSON_FOR_EACH (item, json_member(object, "checks")) {
        if (!cJSON_IsObject(item)) {
            return refuse(baseline, checks.text, item->string,
                          "expected an object");
        }
        if (!read_runs(baseline,
                       sim_phrase("%s/%s", checks.text, item->string).text,
                       item, &baseline_add_check(entry, item->string)->runs)) {
            return false;
        }
    }
    return true;
}

static bool read_names(const struct baseline *baseline, const cJSON *object,
                       const char *key, struct strvec *names)
{
    JSON_FOR_EACH (item, json_member(object, key)) {
        if (!cJSON_IsString(item)) {
            return refuse(baseline, "", key, "expected a list of strings");
        }
        strvec_add(names, "%s", item->valuestring);
    }
    return true;
}

/* The formats before the fourth have an entry for each input and each caller
 * with which a statement broke a rule. */
static void join_equal_entries(struct baseline *baseline)
{
    size_t n_kept = 0;
    for (size_t i = 0; i < baseline->n_entries; i++) {
        struct baseline_entry entry = baseline->entries[i];
        const struct baseline kept = {.entries = baseline->entries,
                                      .n_entries = n_kept};
        struct baseline_entry *first =
            find_in_format(&kept, &entry.identity, entry.is_coarse);
        if (first == NULL) {
            baseline->entries[n_kept++] = entry;
        } else {
            baseline_inherit(baseline, first, &entry);
            baseline_entry_free(&entry);
        }
    }
    baseline->n_entries = n_kept;
}

static bool read_file(struct baseline *baseline, cJSON *object)
{
    if (strcmp(json_text_or_empty(object, "format"), FORMAT) != 0) {
        return complain(
            "%s: not a baseline, because its \"format\" is not \"" FORMAT "\"",
            baseline->path);
    }
    uint64_t version = 0;
    if (!json_number(json_member(object, "version"), &version) || version < 1 ||
        version > FORMAT_VERSION) {
        return refuse(baseline, "", "version",
                      sim_phrase("this raftsim reads only versions 1 to %u",
                                 FORMAT_VERSION)
                          .text);
    }
    migrate_baseline(object, version);
    baseline->has_only_first_breaches = version == 1;
    baseline->lacks_misses = version < 3;

    if (!check_members(baseline, "", object, file_members) ||
        !read_runs(baseline, "/runs", json_member(object, "runs"),
                   &baseline->runs)) {
        return false;
    }

    const char *schema = json_text(object, "$schema");
    baseline->schema = schema != NULL ? sim_strdup(schema) : NULL;
    if (!read_names(baseline, object, "broken_rules",
                    &baseline->broken_rules) ||
        !read_names(baseline, object, "rules_by_name",
                    &baseline->rules_by_name) ||
        !read_names(baseline, object, "scenarios", &baseline->scenarios)) {
        return false;
    }
    if (baseline->scenarios.count > 0 &&
        !strvec_has(&baseline->scenarios, "test/churn")) {
        return refuse(baseline, "", "scenarios",
                      "this is not a list that raftsim wrote; remove it");
    }
    JSON_FOR_EACH (item, json_member(object, "causes")) {
        if (!read_entry(baseline, item, version < 4)) {
            return false;
        }
    }
    join_equal_entries(baseline);
    return true;
}

bool baseline_load(struct baseline *baseline, const char *command,
                   uint32_t n_shards)
{
    const char *path = baseline->path;
    if (path == NULL || output_is_stdout(path)) {
        return (path == NULL && !baseline->updates) ||
               options_usage_error(
                   command, "name the baseline's file with --baseline FILE");
    }
    if (baseline->updates && n_shards > 1) {
        return options_usage_error(command,
                                   "a shard cannot update the baseline; give "
                                   "--update-baseline to 'raftsim merge'");
    }
    if (baseline->updates && !atomic_file_probe(path)) {
        return false;
    }
    if (access(path, F_OK) != 0 && errno == ENOENT) {
        return baseline->updates ||
               complain(
                   "%s: no such baseline; create it with --update-baseline",
                   path);
    }

    size_t size = 0;
    char *text = input_read_any(path, &size);
    cJSON *object = text != NULL ? input_tree(path, text, size) : NULL;
    bool good = object != NULL && read_file(baseline, object);
    cJSON_Delete(object);
    free(text);
    return good;
}

/* --- writing -------------------------------------------------------------- */

static int compare_entries(const void *first, const void *second)
{
    const struct baseline_entry *a = first;
    const struct baseline_entry *b = second;
    int order = identity_compare(&a->identity, &b->identity);
    return order != 0 ? order : a->is_coarse - b->is_coarse;
}

static int compare_checks(const void *first, const void *second)
{
    const struct baseline_check *a = first;
    const struct baseline_check *b = second;
    return strcmp(a->name, b->name);
}

static void put_runs(struct sim_json_writer *json, const char *key,
                     const struct baseline_runs *runs)
{
    sim_json_open_object(json, key);
    for (size_t i = 0; i < runs->count; i++) {
        json_put_if_nonzero(json, runs->items[i].name.text,
                            runs->items[i].runs);
    }
    sim_json_close_object(json);
}

static void put_entry(struct sim_json_writer *json,
                      struct baseline_entry *entry)
{
    sim_json_open_object(json, NULL);
    sim_json_put_text(json, "headline", entry->headline);
    sim_json_put_text(json, "note", entry->note);
    identity_put(json, "identity", &entry->identity);
    json_put_if_true(json, "format_1", entry->is_coarse);
    json_put_if_true(json, "ambiguous",
                     identity_is_ambiguous(&entry->identity));
    json_put_if_any(json, "repeat", entry->repeat);

    sim_sort(entry->checks, entry->n_checks, sizeof *entry->checks,
             compare_checks);
    sim_json_open_object(json, "checks");
    for (size_t i = 0; i < entry->n_checks; i++) {
        put_runs(json, entry->checks[i].name, &entry->checks[i].runs);
    }
    sim_json_close_object(json);
    if (entry->run.scenario != NULL) {
        field_rows_put_object(json, "run", stored_run_fields, &entry->run);
    }
    sim_json_close_object(json);
}

bool baseline_write(struct baseline *baseline)
{
    sim_sort(baseline->entries, baseline->n_entries, sizeof *baseline->entries,
             compare_entries);
    strvec_sort(&baseline->broken_rules);
    strvec_sort(&baseline->scenarios);

    struct sim_json_writer *json = &(struct sim_json_writer){.text = NULL};
    sim_json_open_object(json, NULL);
    json_put_if_any(json, "$schema", baseline->schema);
    sim_json_put_text(json, "format", FORMAT);
    sim_json_put_number(json, "version", FORMAT_VERSION);
    sim_json_open_list(json, "causes");
    for (size_t i = 0; i < baseline->n_entries; i++) {
        put_entry(json, &baseline->entries[i]);
    }
    sim_json_close_list(json);
    json_put_strings(json, "broken_rules", &baseline->broken_rules);
    if (baseline->rules_by_name.count > 0) {
        json_put_strings(json, "rules_by_name", &baseline->rules_by_name);
    }
    put_runs(json, "runs", &baseline->runs);
    if (baseline->scenarios.count > 0) {
        json_put_strings(json, "scenarios", &baseline->scenarios);
    }
    sim_json_close_object(json);

    bool good =
        output_put(baseline->path, sim_json_pretty(json->text, json->size));
    sim_json_writer_clear(json);
    return good;
}
