/* Reads a scenario, and writes a request into its text. */
#include <cjson/cJSON.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "sim/base/json.h"
#include "sim/base/json_write.h"
#include "sim/scenario/parsed.h"
#include "sim/scenario/spellings.h"
#include "tools/command/cli/json_tree.h"
#include "tools/command/cli/options.h"
#include "tools/command/cli/scenario_files.h"
#include "tools/command/cli/shipped.h"
#include "tools/command/cli/terminal.h"
#include "tools/command/cli/text_file.h"
#include "tools/command/search/compose/compose.h"
#include "tools/command/search/compose/quiet.h"
#include "tools/command/workers/runner/adapt.h"
#include "tools/command/workers/runner/changes.h"
#include "tools/command/workers/runner/other_rafts.h"
#include "tools/command/workers/runner/request.h"
#include "tools/command/workers/runner/settings.h"
#include "tools/command/workers/runner/smoke.h"

/* Puts `member` in place of `there`, or else at the end of `object`. All before
 * it keeps its line and column, which errors name. */
static void set(struct sim_text *text, const char *bytes,
                const struct sim_json_value *object,
                const struct sim_json_value *there, const char *member)
{
    size_t from = there != NULL ? there->key : object->end - 1;
    size_t to = there != NULL ? there->end : from;
    sim_text_add(text, "%.*s%s%s%s", (int)from, bytes,
                 there == NULL && object->n_values > 0 ? ", " : "", member,
                 bytes + to);
}

/* Closes `json`, and returns `text` in place of `bytes`, unless it is empty. */
static char *take_edited(struct sim_json *json, const struct sim_text *text,
                         char *bytes, size_t *size)
{
    sim_json_close(json, NULL);
    if (text->bytes == NULL) {
        return bytes;
    }
    free(bytes);
    *size = text->size;
    return text->bytes;
}

static char *expect_rules(char *bytes, size_t *size)
{
    struct sim_json json = {0};
    struct sim_text text = {0};
    if (sim_json_open(&json, bytes, *size)) {
        const struct sim_json_value *top = sim_json_top(&json);
        const struct sim_json_value *expect =
            sim_json_member(&json, top, "expect");
        if (expect == NULL) {
            set(&text, bytes, top, NULL, "\"expect\": {\"keeps_rules\": true}");
        } else if (expect->kind == SIM_JSON_OBJECT) {
            set(&text, bytes, expect,
                sim_json_member(&json, expect, "keeps_rules"),
                "\"keeps_rules\": true");
        }
    }
    return take_edited(&json, &text, bytes, size);
}

/* Adds the names that `type` has for the mask to the list `key`. */
static char *add_to_list(const char *key, const struct option_type *type,
                         uint32_t mask, char *bytes, size_t *size)
{
    struct sim_json json = {0};
    struct sim_text text = {0};
    if (mask != 0 && sim_json_open(&json, bytes, *size)) {
        const struct sim_json_value *top = sim_json_top(&json);
        const struct sim_json_value *there = sim_json_member(&json, top, key);
        struct strvec names = {0};
        type->write(&mask, &names);
        if (there != NULL && there->kind == SIM_JSON_LIST) {
            SIM_JSON_FOR_EACH (each, &json, there) {
                const char *name = sim_json_string(each);
                if (name != NULL && !strvec_has(&names, name)) {
                    strvec_add(&names, "%s", name);
                }
            }
        }

        struct sim_json_writer member = {0};
        json_put_strings(&member, key, &names);
        sim_json_put_end(&member);
        set(&text, bytes, top, there, member.text);
        free(member.text);
        strvec_free(&names);
    }
    return take_edited(&json, &text, bytes, size);
}

static char *add_continuation(struct sim_continuation continuation, char *bytes,
                              size_t *size)
{
    bytes = add_to_list("continue_after", &request_continue_after,
                        continuation.checks, bytes, size);
    return add_to_list("continue_at", &request_continue_at,
                       continuation.messages, bytes, size);
}

/* Gives a scenario without a description the name of its file as one. It goes
 * into the text, so that a saved failure has it too. */
static char *describe(const char *path, char *bytes, size_t *size)
{
    struct sim_json json = {0};
    struct sim_text text = {0};
    if (sim_json_open(&json, bytes, *size)) {
        const struct sim_json_value *top = sim_json_top(&json);
        const struct sim_json_value *there =
            sim_json_member(&json, top, "description");
        if (there == NULL ||
            (there->string != NULL && *there->string == '\0')) {
            struct sim_json_writer name = {0};
            const char *slash = strrchr(path, '/');
            sim_json_put_text(&name, "description",
                              slash != NULL ? slash + 1 : input_name(path));
            sim_json_put_end(&name);
            set(&text, bytes, top, there, name.text);
            free(name.text);
        }
    }
    return take_edited(&json, &text, bytes, size);
}

/* raftsim's own limit for progress is not meant to set a pace. A limit that the
 * user gives stays strict. */
static void wait_for_followers(const struct run_request *request, cJSON *tree)
{
    cJSON *expect = json_member(tree, "expect");
    if (settings_have(&request->set, "expect", "progress_within") ||
        cJSON_HasObjectItem(expect, "waits_for_followers") ||
        strcmp(json_text_or_empty(expect, "progress_within"), "never") == 0) {
        return;
    }
    cJSON_AddTrueToObject(
        expect != NULL ? expect : cJSON_AddObjectToObject(tree, "expect"),
        "waits_for_followers");
}

/* `is_own` says that the scenario is raftsim's, and not the user's. */
static char *adapt(const struct run_request *request, bool is_own,
                   struct sim_remarks *changes, char *bytes, size_t *size)
{
    cJSON *tree = settings_tree(bytes, *size);
    if (tree == NULL) {
        return bytes;
    }
    if (request->portable && request->type != NULL) {
        cJSON *set = request->set.count > 0 || changes != NULL
                         ? cJSON_Duplicate(tree, 1)
                         : NULL;
        adapt_make_portable(tree, request->type);
        adapt_to_limits(tree, program_limits(request->type));
        settings_restore(&request->set, set, tree);
        cJSON_DeleteItemFromObjectCaseSensitive(tree, OTHER_RAFTS_KEY);
        if (changes != NULL) {
            changes_remark(set, tree, "--portable", SIM_REMARK_DROPPED,
                           changes);
        }
        cJSON_Delete(set);
        if (is_own) {
            wait_for_followers(request, tree);
        }
    }
    if (request->election_timeout_us > 0) {
        adapt_scale(tree, request->election_timeout_us);
    }
    free(bytes);
    bytes = json_print(tree);
    *size = strlen(bytes);
    cJSON_Delete(tree);
    return bytes;
}

/* Returns why a setting cannot take effect in any scenario, or NULL. */
static const char *conflict_of(const struct run_request *request,
                               const char *word)
{
    cJSON *timeout = settings_value(word, "raft.election_timeout");
    cJSON *heartbeat = settings_value(word, "raft.heartbeat_interval");
    cJSON *rules = settings_value(word, "expect.keeps_rules");
    cJSON *nodes = settings_value(word, "nodes");
    const char *conflict = NULL;
    if (request->election_timeout_us > 0 &&
        (timeout != NULL || heartbeat != NULL)) {
        conflict = "the node keeps timeouts of its own, to which all times are "
                   "scaled; change them in its code";
    } else if (request->rules && cJSON_IsFalse(rules)) {
        conflict = "--rules and 'raftsim test' check the rules; waive one with "
                   "--allow";
    } else if (request->portable && request->type != NULL &&
               cJSON_IsNumber(nodes) &&
               nodes->valuedouble <
                   (double)program_limits(request->type).min_nodes) {
        conflict = "the node declares that it needs a larger cluster";
    }
    cJSON_Delete(timeout);
    cJSON_Delete(heartbeat);
    cJSON_Delete(rules);
    cJSON_Delete(nodes);
    return conflict;
}

static bool can_set(const struct run_request *request)
{
    for (size_t i = 0; i < request->set.count; i++) {
        const char *conflict = conflict_of(request, request->set.items[i]);
        if (conflict != NULL) {
            return options_refuse("set", request->set.items[i], "%s", conflict);
        }
    }
    return true;
}

enum composer { NO_COMPOSER, BUSY_COMPOSER, QUIET_COMPOSER };

/* Returns the composer that the text asks for, if it asks for nothing else. It
 * sets `*family` for quiet runs. */
static enum composer composer_of(const char *bytes, size_t size,
                                 enum quiet_family *family)
{
    static const char *const idle[] = {"$schema", "description", "comment",
                                       "name", "title"};
    cJSON *tree =
        strstr(bytes, "\"compose") != NULL ? json_parse(bytes, size) : NULL;
    int n_keys = 1;
    for (size_t i = 0; i < sizeof idle / sizeof *idle; i++) {
        n_keys += json_member(tree, idle[i]) != NULL;
    }
    const char *name = json_text(tree, "quiet_family");
    *family = name != NULL ? quiet_family_named(name) : QUIET_RETURNS;
    n_keys += name != NULL && *family != QUIET_FAMILIES &&
              json_member(tree, "compose") == NULL;
    enum composer composer =
        cJSON_GetArraySize(tree) != n_keys                 ? NO_COMPOSER
        : cJSON_IsTrue(json_member(tree, "compose"))       ? BUSY_COMPOSER
        : cJSON_IsTrue(json_member(tree, "compose_quiet")) ? QUIET_COMPOSER
                                                           : NO_COMPOSER;
    cJSON_Delete(tree);
    return composer;
}

bool run_request_composes(const char *path)
{
    size_t size = 0;
    struct stat file;
    /* The reader of the scenario reports a file that is missing or too large.
     */
    char *bytes = scenario_files_is_stream(path) || stat(path, &file) != 0 ||
                          file.st_size > INPUT_SCENARIO_MIB << 20
                      ? NULL
                      : text_file_read(path, &size);
    enum quiet_family family;
    bool composes =
        bytes != NULL && composer_of(bytes, size, &family) != NO_COMPOSER;
    free(bytes);
    return composes;
}

bool run_request_is_fixed(const char *command, const char *path)
{
    bool composes = run_request_composes(path);
    if (composes) {
        complain("%s is composed anew for each seed and node, so %s cannot use "
                 "it; run it with 'raftsim sweep'",
                 path, command);
    }
    return !composes;
}

/* Returns false, after printing why, if --set would change the seed after it
 * has chosen the scenario. */
static bool keeps_seed(const struct run_request *request)
{
    for (size_t i = 0; i < request->set.count; i++) {
        cJSON *seed = settings_value(request->set.items[i], "seed");
        bool is_set = seed != NULL;
        cJSON_Delete(seed);
        if (is_set) {
            return options_refuse(
                "set", request->set.items[i], "%s",
                "the seed chooses a composed scenario, so give it with --seed");
        }
    }
    return true;
}

static char *compose(const struct run_request *request, enum composer composer,
                     enum quiet_family family, size_t *size)
{
    const struct sim_node_type *type = request->type;
    /* A command that runs no node gets every row. */
    uint64_t support = type != NULL ? smoke_compose_support(type) : UINT64_MAX;
    uint64_t seed = request->seed.given    ? request->seed.value
                    : request->seeds.given ? request->seeds.range.first
                                           : 1;
    char *text =
        composer == QUIET_COMPOSER
            ? quiet_scenario((struct quiet_runs){family, support}, seed)
            : compose_scenario(support, seed);
    *size = strlen(text);
    return text;
}

/* Returns whether the scenario is valid, and then rewrites its other spellings.
 * An invalid one stays as it is, because its errors name lines and columns. */
static bool normalize(char **bytes, size_t *size)
{
    if (sim_scenario_is_standard(*bytes, *size)) {
        return true;
    }
    size_t new_size = *size;
    char *text = sim_scenario_normalize(*bytes, &new_size);
    if (text == NULL || !sim_scenario_is_standard(text, new_size)) {
        free(text);
        return false;
    }
    free(*bytes);
    *bytes = text;
    *size = new_size;
    return true;
}

char *run_request_edit(const struct run_request *request, const char *path,
                       char *bytes, size_t *size)
{
    if (!input_check_size(path, bytes, *size) || !can_set(request)) {
        free(bytes);
        return NULL;
    }
    /* A stream cannot be read again for the next seed. */
    enum quiet_family family;
    enum composer composer = composer_of(bytes, *size, &family);
    bool is_composed =
        composer != NO_COMPOSER && !scenario_files_is_stream(path);
    if (is_composed) {
        free(bytes);
        if (!keeps_seed(request)) {
            return NULL;
        }
        bytes = compose(request, composer, family, size);
    }
    /* A composed scenario is made for its Raft, so its changes tell nothing. */
    struct sim_remarks *changes = is_composed ? NULL : request->changes;

    /* A composer writes a valid scenario in the standard spelling, with a
     * description. Reading it only to check that would slow down every run. */
    if (!is_composed || request->set.count > 0 || request->only_rule != NULL) {
        struct strvec settings = run_request_settings(request);
        bytes = other_rafts_apply(request->portable ? NULL : request->type,
                                  &settings, changes, path, bytes, size);
        strvec_free(&settings);
        if (bytes == NULL || !normalize(&bytes, size)) {
            return bytes;
        }
        bytes = describe(path, bytes, size);
    }
    if (request->portable || request->election_timeout_us > 0) {
        bytes = adapt(request, is_composed || shipped_has(path), changes, bytes,
                      size);
    }
    bytes = add_continuation(request->continuation, bytes, size);
    return request->rules ? expect_rules(bytes, size) : bytes;
}

char *run_request_read(const struct run_request *request, const char *path,
                       size_t *size)
{
    char *bytes = input_read(path, size);
    return bytes != NULL ? run_request_edit(request, path, bytes, size) : NULL;
}

struct input_text run_request_instantiate(const struct run_request *request,
                                          const char *path,
                                          const struct input_text *text,
                                          uint64_t seed, const char *draws)
{
    struct run_request single = run_request_single(request, seed, false);
    struct input_text own = {.bytes = NULL};
    if (run_request_composes(path)) {
        own.bytes = run_request_read(&single, path, &own.size);
    }
    struct input_text made =
        draws_make(own.bytes != NULL ? &own : text, seed, draws);
    free((char *)own.bytes);
    made.bytes =
        add_continuation(request->continuation, (char *)made.bytes, &made.size);
    return made;
}

bool run_request_check(const struct run_request *request, const char *path)
{
    size_t size = 0;
    char *bytes = run_request_read(request, path, &size);
    struct sim_scenario *scenario =
        bytes != NULL ? input_parse(path, bytes, size, NULL) : NULL;
    bool good = scenario != NULL;
    sim_scenario_free(scenario);
    free(bytes);
    return good;
}
