#include "tools/command/triage/failure/artifact.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/json.h"
#include "sim/base/memory.h"
#include "sim/engine/node/traits.h"
#include "sim/engine/random/recording.h"
#include "sim/engine/run/recording_json.h"
#include "sim/scenario/parsed.h"
#include "tools/command/cli/file_kind.h"
#include "tools/command/cli/options.h"
#include "tools/command/cli/quoting.h"
#include "tools/command/cli/terminal.h"
#include "tools/command/host/guard/leaks.h"
#include "tools/command/host/load/consent.h"
#include "tools/command/host/load/server_copy.h"
#include "tools/command/host/program/program.h"
#include "tools/command/triage/failure/machine.h"
#include "tools/command/triage/failure/migrate.h"

static bool open_failure(struct sim_json *json, const struct input_text *text)
{
    return sim_json_open(json, text->bytes, text->size) &&
           sim_json_member(json, sim_json_top(json), "format") != NULL &&
           sim_json_member(json, sim_json_top(json), "failure") != NULL;
}

bool artifact_recognize(const struct input_text *text)
{
    /* A damaged one is still one, so that its reader names the damage. */
    if (file_kind_of(text->bytes, text->size) == FILE_FAILURE) {
        return true;
    }
    struct sim_json json;
    bool is = open_failure(&json, text);
    sim_json_close(&json, NULL);
    return is;
}

/* A string of `object`; NULL, with the problem noted, if there is none. */
static const char *text_of(struct sim_json *json,
                           const struct sim_json_value *object,
                           const char *name)
{
    const struct sim_json_value *value =
        object == NULL ? NULL : sim_json_member(json, object, name);
    const char *text = value == NULL ? NULL : sim_json_string(value);
    if (text == NULL) {
        sim_json_refuse(json,
                        value != NULL    ? value
                        : object != NULL ? object
                                         : sim_json_top(json),
                        "\"%s\" is missing or not a string", name);
    }
    return text;
}

/* For a text that is printed; to be freed. */
static char *plain_copy(const char *text, enum terminal_lines lines)
{
    char *copy = sim_strdup(text);
    terminal_make_plain(copy, lines);
    return copy;
}

static void read_number(struct sim_json *json,
                        const struct sim_json_value *object, const char *name,
                        uint64_t *number)
{
    const struct sim_json_value *value = sim_json_member(json, object, name);
    int64_t integer = 0;
    if (value == NULL) {
        return;
    }
    if (!sim_json_integer(value, &integer) || integer < 0) {
        sim_json_refuse(json, value, "\"%s\" is not a whole number from 0 on",
                        name);
        return;
    }
    *number = (uint64_t)integer;
}

/* Reads a member that older revisions did not write; returns "" without it. */
static const char *newer_text_of(struct sim_json *json,
                                 const struct sim_json_value *object,
                                 const char *name)
{
    return object == NULL || sim_json_member(json, object, name) == NULL
               ? ""
               : text_of(json, object, name);
}

static void read_failure(struct sim_json *json, struct artifact *artifact)
{
    const struct sim_json_value *failure =
        sim_json_member(json, sim_json_top(json), "failure");
    const char *text = text_of(json, failure, "text");
    const char *error = newer_text_of(json, failure, "error");
    const char *fingerprint = newer_text_of(json, failure, "fingerprint");
    /* Only this reader knows the positions that an error message needs. */
    if (text_of(json, failure, "what") != NULL &&
        text_of(json, failure, "kind") != NULL &&
        newer_text_of(json, failure, "check") != NULL &&
        newer_text_of(json, failure, "rule") != NULL &&
        newer_text_of(json, failure, "site") != NULL && text != NULL &&
        error != NULL && fingerprint != NULL) {
        artifact->failure = artifact_read_failure(json);
        migrate_failure(&artifact->failure, artifact->machine_version, text);
        terminal_make_plain(artifact->failure.what, TERMINAL_ONE_LINE);
        artifact->text = plain_copy(text, TERMINAL_LINES);
        artifact->fingerprint = plain_copy(fingerprint, TERMINAL_ONE_LINE);
        artifact->error =
            plain_copy(error[0] != '\0' ? error : migrate_crash_error(text),
                       TERMINAL_ONE_LINE);
    }
}

static void read_root_cause(struct sim_json *json,
                            struct root_cause *root_cause)
{
    const struct sim_json_value *object =
        sim_json_member(json, sim_json_top(json), "guilty");
    const char *rule = newer_text_of(json, object, "rule");
    if (object != NULL && rule != NULL) {
        read_number(json, object, "step", &root_cause->step);
        read_number(json, object, "shown_in", &root_cause->shown_in);
        snprintf(root_cause->rule, sizeof root_cause->rule, "%s", rule);
        terminal_make_plain(root_cause->rule, TERMINAL_ONE_LINE);
    }
}

static void read_place(struct sim_json *json, struct guilty_place *place)
{
    const struct sim_json_value *object =
        sim_json_member(json, sim_json_top(json), "place");
    const char *functions = newer_text_of(json, object, "functions");
    const char *line = newer_text_of(json, object, "line");
    if (object == NULL || functions == NULL || line == NULL) {
        return;
    }
    snprintf(place->line, sizeof place->line, "%s", line);
    terminal_make_plain(place->line, TERMINAL_ONE_LINE);

    object = sim_json_member(json, sim_json_top(json), "identity");
    if (object == NULL) {
        place->cause = migrate_cause(functions);
        return;
    }
    for (enum identity_part i = 0; i < IDENTITY_PARTS; i++) {
        identity_set(&place->cause, i,
                     newer_text_of(json, object, identity_key(i)));
    }
}

static void read_rate(struct sim_json *json, struct rate *rate)
{
    const struct sim_json_value *object =
        sim_json_member(json, sim_json_top(json), "rate");
    const char *steps = newer_text_of(json, object, "steps");
    const char *nemeses = newer_text_of(json, object, "nemeses");
    if (object != NULL && steps != NULL && nemeses != NULL) {
        read_number(json, object, "runs", &rate->runs);
        read_number(json, object, "failed", &rate->failed);
        read_number(json, object, "timeouts_us", &rate->timeouts_us);
        rate->steps = strtoull(steps, NULL, 16);
        rate->nemeses = strtoull(nemeses, NULL, 16);
    }
}

static void read_last_steps(struct sim_json *json, struct artifact *artifact)
{
    struct sim_text text = {0};
    const struct sim_json_value *list =
        sim_json_member(json, sim_json_top(json), "last_steps");
    const struct sim_json_value *each =
        list != NULL && list->kind == SIM_JSON_LIST ? sim_json_first(json, list)
                                                    : NULL;
    sim_text_put(&text, "");
    for (; each != NULL; each = sim_json_next(json, each)) {
        const char *line = sim_json_string(each);
        sim_text_add(&text, "%s\n", line != NULL ? line : "");
    }
    terminal_make_plain(text.bytes, TERMINAL_LINES);
    artifact->last_steps = text.bytes;
}

/* None: the one that is built in. */
static void read_node(struct sim_json *json, struct artifact *artifact)
{
    const struct sim_json_value *top = sim_json_top(json);
    const char *node = sim_json_member(json, top, "node") == NULL
                           ? NODE_BUILTIN
                           : text_of(json, top, "node");
    const char *binary = newer_text_of(json, top, "binary");
    const char *server_file = newer_text_of(json, top, "server_file");
    const char *exemptions = newer_text_of(json, top, "exemptions");
    if (exemptions != NULL && exemptions[0] != '\0') {
        artifact->exemptions = sim_strdup(exemptions);
    }
    artifact->node = node == NULL ? NULL : sim_strdup(node);
    if (binary != NULL && binary[0] != '\0') {
        artifact->binary = plain_copy(binary, TERMINAL_ONE_LINE);
    }
    if (server_file != NULL && server_file[0] != '\0') {
        artifact->server_file = sim_strdup(server_file);
    }
}

/* The members but for the scenario and the decisions. */
static void read_head(struct sim_json *json, struct artifact *artifact)
{
    const struct sim_json_value *top = sim_json_top(json);
    const char *format = text_of(json, top, "format");
    const char *file = text_of(json, top, "file");
    const char *seed = text_of(json, top, "seed");
    const struct sim_json_value *hash = sim_json_member(json, top, "hash");
    if (format != NULL && strcmp(format, ARTIFACT_FORMAT) != 0) {
        sim_json_refuse(json, sim_json_member(json, top, "format"),
                        "this raftsim reads \"" ARTIFACT_FORMAT "\"");
    }
    if (seed != NULL && !options_number(seed, &artifact->seed)) {
        sim_json_refuse(
            json, sim_json_member(json, top, "seed"),
            "\"seed\" is not a number from 0 to 18446744073709551615");
    }
    artifact->file = file == NULL ? NULL : plain_copy(file, TERMINAL_ONE_LINE);
    read_node(json, artifact);
    const char *release = newer_text_of(json, top, "version");
    artifact->is_of_this_release =
        release != NULL && strcmp(release, RAFTSIM_VERSION) == 0;
    read_number(json, top, "machine_version", &artifact->machine_version);
    artifact->max_steps = SIM_UNLIMITED;
    read_number(json, top, "max_steps", &artifact->max_steps);
    read_number(json, top, "max_time_us", &artifact->max_time_us);
    read_number(json, top, "steps", &artifact->steps);
    read_number(json, top, "time_us", &artifact->time_us);
    if (hash != NULL && sim_json_string(hash) != NULL) {
        artifact->hash = strtoull(sim_json_string(hash), NULL, 16);
    }
    read_failure(json, artifact);
    read_root_cause(json, &artifact->root_cause);
    read_place(json, &artifact->place);
    read_rate(json, &artifact->rate);
    read_last_steps(json, artifact);
}

static void read_scenario(struct sim_json *json, const char *path,
                          struct artifact *artifact)
{
    const struct sim_json_value *value =
        sim_json_member(json, sim_json_top(json), "scenario");
    if (value == NULL) {
        sim_json_refuse(json, sim_json_top(json), "\"scenario\" is missing");
        return;
    }
    size_t size = value->end - value->begin;
    char *text = sim_calloc(size + 1, 1);
    memcpy(text, json->text + value->begin, size);
    artifact->expanded = (struct input_text){text, size};
    artifact->scenario = input_parse(path, text, size, &artifact->seed);
    if (artifact->scenario == NULL) {
        sim_json_refuse(json, value, "this scenario is not valid");
    }
}

static void read_all(struct sim_json *json, const char *path,
                     struct artifact *artifact)
{
    const struct sim_json_value *top = sim_json_top(json);
    const struct sim_json_value *decisions =
        sim_json_member(json, top, "decisions");
    if (sim_json_member(json, top, "format") == NULL &&
        sim_json_member(json, top, "failure") == NULL) {
        sim_json_refuse(json, top,
                        "this is not a saved failure; to run a scenario, use "
                        "'raftsim run'");
        return;
    }
    read_head(json, artifact);
    read_scenario(json, path, artifact);
    if (decisions != NULL) {
        artifact->recording = sim_recording_read(json, decisions);
    }
}

bool artifact_parse(const char *path, const struct input_text *text,
                    struct artifact *artifact)
{
    struct sim_json json;
    struct sim_scenario_problems problems;
    enum file_kind kind = file_kind_of(text->bytes, text->size);
    *artifact = (struct artifact){.text = NULL};
    if (kind != FILE_OTHER && kind != FILE_FAILURE) {
        fprintf(stderr, "%s:1:1: this is %s, not a saved failure%s\n",
                input_name(path), file_kind_name(kind), file_kind_advice(kind));
        return false;
    }
    if (sim_json_open(&json, text->bytes, text->size)) {
        read_all(&json, path, artifact);
    }
    sim_json_close(&json, &problems);
    bool good = problems.count == 0;
    input_print_problems(path, &problems, stderr);
    sim_scenario_problems_free(&problems);
    return good;
}

bool artifact_read(const char *path, struct artifact *artifact)
{
    struct input_text text;
    *artifact = (struct artifact){.text = NULL};
    char *bytes = input_read_any(path, &text.size);
    if (bytes == NULL) {
        return false;
    }
    text.bytes = bytes;
    bool good = artifact_parse(path, &text, artifact);
    free(bytes);
    return good;
}

const char *artifact_description(const struct artifact *artifact, char *buffer)
{
    /* Unless a rule was broken, the places of what a scenario expected say
     * more than one of the texts. */
    const struct failure *failure = &artifact->failure;
    bool has_message =
        artifact->text[0] != '\0' && failure->type != FAILURE_DIED &&
        (failure->type != FAILURE_EXPECTATION || failure->rule[0] != '\0');
    return has_message ? artifact->text : failure_print(failure, buffer);
}

void artifact_prepare_replay(const struct artifact *artifact,
                             struct sim_run_options *options)
{
    options->seed = artifact->seed;
    options->max_steps = artifact->max_steps;
    options->max_time_us = artifact->max_time_us;
    options->recording = artifact->recording;
    if (artifact->recording != NULL) {
        sim_recording_follow(artifact->recording);
    }
}

/* Writes the copy at `copy_path` and says so, if the user has typed the
 * server's name or consents to it. Returns false after printing an error. */
static bool prepare_copy(const struct server_copy *copy, const char *copy_path,
                         const char *path, const struct command_line *line,
                         bool is_typed)
{
    if (is_typed) {
        consent_remember(copy->name);
    }
    char *command = quoting_command(line->program, line->command, path);
    bool is_allowed = is_typed || consent_ask(copy->name, path, command);
    free(command);
    if (!is_allowed) {
        return false;
    }

    complain("%s was saved with another version of the shipped %s.json, so a "
             "copy of that version is used. For the current one, give --node "
             "%s/%s.json",
             input_name(path), copy->name, copy->folder, copy->name);
    return (copy_path != NULL && server_copy_write(copy, copy_path)) ||
           complain("cannot write that copy; set XDG_STATE_HOME to an empty "
                    "folder");
}

enum exit_code artifact_load_node(struct artifact *artifact, const char *path,
                                  struct run_request *request,
                                  const struct command_line *line,
                                  const struct sim_node_type **type)
{
    struct server_copy copy =
        server_copy_needed(artifact->node, artifact->server_file);
    char *copy_path = copy.text != NULL ? server_copy_path(&copy) : NULL;
    const char *typed = request->node;
    bool uses_copy = false;
    bool good = true;
    if (copy.text != NULL && (typed == NULL || strcmp(typed, copy.name) == 0)) {
        good = prepare_copy(&copy, copy_path, path, line, typed != NULL);
        /* Consent to the name does not cover a text that the failure brings. */
        request->node = NULL;
        uses_copy = good;
    } else if (copy_path != NULL) {
        uses_copy = strcmp(typed, copy_path) == 0;
    }
    if (uses_copy) {
        free(artifact->node);
        artifact->node = sim_strdup(copy_path);
    }
    free(copy_path);
    server_copy_clear(&copy);

    request->skip_start_check =
        artifact->failure.type == FAILURE_CONTRACT && artifact->steps <= 1;
    enum exit_code code =
        good ? run_request_load(request, artifact->node, path, line, type)
             : EXIT_BAD_INPUT;
    leaks_seek(artifact->failure.site);
    return code;
}

bool artifact_has_other_machine(const struct artifact *artifact,
                                const struct sim_node_type *type)
{
    return machine_differs_for_failure(artifact->machine_version,
                                       artifact->scenario, type);
}

bool artifact_has_other_binary(const struct artifact *artifact,
                               const struct sim_node_type *type)
{
    const char *binary = program_declared(type).binary;
    return artifact->binary != NULL && binary != NULL &&
           strcmp(artifact->binary, binary) != 0;
}

bool artifact_lacks_exemption(const struct artifact *artifact,
                              const struct sim_node_type *type)
{
    const struct failure *failure = &artifact->failure;
    size_t size = strcspn(failure->check, ".");
    bool lacks = false;
    for (uint32_t i = 0; artifact->exemptions != NULL && !lacks; i++) {
        struct sim_exemption each = sim_exemption_of(type, i);
        if (each.name == NULL) {
            break;
        }
        bool is_related =
            strcmp(each.relaxes, failure->rule) == 0 ||
            (size > 0 && strncmp(each.relaxes, failure->check, size) == 0);
        char *list = sim_format(" %s ", artifact->exemptions);
        lacks = is_related &&
                strstr(list, sim_phrase(" %s ", each.name).text) == NULL;
        free(list);
    }
    return lacks;
}

void artifact_clear(struct artifact *artifact)
{
    free(artifact->text);
    free(artifact->error);
    free(artifact->fingerprint);
    free(artifact->last_steps);
    free(artifact->file);
    free(artifact->node);
    free(artifact->binary);
    free(artifact->exemptions);
    free(artifact->server_file);
    free((char *)artifact->expanded.bytes);
    sim_scenario_free(artifact->scenario);
    sim_recording_free(artifact->recording);
    *artifact = (struct artifact){.text = NULL};
}
