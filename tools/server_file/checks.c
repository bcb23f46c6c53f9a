/* Checks what has to hold between the keys of a server's file. */
#include <stdlib.h>
#include <string.h>

#include "sim/base/json.h"
#include "sim/scenario/reader.h"
#include "tools/server_file/internal.h"
#include "tools/server_file/server_file.h"

#define MAX_PROGRAMS 16

/* Returns the member, or NULL. `object` may be NULL. */
static const struct sim_json_value *get(const struct scenario_reader *reader,
                                        const struct sim_json_value *object,
                                        const char *name)
{
    return object != NULL ? sim_json_member(&reader->json, object, name) : NULL;
}

static const struct sim_json_value *
get_top(const struct scenario_reader *reader, const char *name)
{
    return get(reader, sim_json_top(&reader->json), name);
}

static bool is_true(const struct sim_json_value *value)
{
    return value != NULL && sim_json_true(value);
}

static bool is_word(const struct sim_json_value *value, const char *word)
{
    return value != NULL && value->string != NULL &&
           strcmp(value->string, word) == 0;
}

/* Returns whether `object` is one, and neither has the key nor misspells it. */
static bool lacks(struct scenario_reader *reader,
                  const struct sim_json_value *object,
                  const struct sim_key *table, const char *name)
{
    return object != NULL && object->kind == SIM_JSON_OBJECT &&
           scenario__lacks(reader, object, table, &name, 1);
}

static bool top_lacks(struct scenario_reader *reader, const char *name)
{
    return lacks(reader, sim_json_top(&reader->json), server__top_keys, name);
}

/* Returns whether "state" is false, and not only written wrongly. */
static bool shows_no_state(struct scenario_reader *reader)
{
    const struct sim_json_value *state = get_top(reader, "state");
    return state == NULL ? top_lacks(reader, "state")
                         : state->kind == SIM_JSON_BOOLEAN && !is_true(state);
}

static bool has_protocol(const struct scenario_reader *reader, const char *name)
{
    return is_word(get(reader, get_top(reader, "client"), "protocol"), name);
}

/* Returns whether the protocol leaves it to the file which replies are good. */
static bool needs_ok(const struct scenario_reader *reader)
{
    return has_protocol(reader, "lines") || has_protocol(reader, "raw");
}

/* Returns whether `word` occurs in a string at or below `value`. */
static bool mentions(const struct scenario_reader *reader,
                     const struct sim_json_value *value, const char *word)
{
    const struct sim_json_value *end = reader->json.values + value->following;
    for (; value < end; value++) {
        if (value->string != NULL && strstr(value->string, word) != NULL) {
            return true;
        }
    }
    return false;
}

static void check_call(struct scenario_reader *reader,
                       const struct sim_json_value *client, const char *name,
                       bool has_value)
{
    const struct sim_json_value *call = get(reader, client, name);
    const char *keys =
        needs_ok(reader) ? "\"request\" and \"ok\"" : "\"request\"";
    bool needs_request = needs_ok(reader) || has_protocol(reader, "http");
    if (call == NULL && needs_request &&
        lacks(reader, client, server__client_keys, name)) {
        sim_json_refuse(&reader->json, client,
                        "this protocol needs \"%s\", with %s", name, keys);
    } else if ((needs_request &&
                lacks(reader, call, server__request_keys, "request")) ||
               (needs_ok(reader) &&
                lacks(reader, call, server__request_keys, "ok"))) {
        sim_json_refuse(&reader->json, call, "this protocol needs %s", keys);
    } else if (get(reader, call, "request") != NULL) {
        const char *lacking = !mentions(reader, call, "{key}") ? "{key}"
                              : has_value && !mentions(reader, call, "{value}")
                                  ? "{value}"
                                  : NULL;
        if (lacking != NULL) {
            sim_json_refuse(&reader->json, call, "the request lacks %s",
                            lacking);
        }
    }
}

/* Notes a setting that another protocol than the given one cannot use. */
static void check_protocol(struct scenario_reader *reader,
                           const struct sim_json_value *setting,
                           const char *name)
{
    for (const struct sim_keyword *other = server__protocol.keywords;
         other->name != NULL; other++) {
        if (setting != NULL && strcmp(other->name, name) != 0 &&
            has_protocol(reader, other->name)) {
            sim_json_refuse_key(&reader->json, setting,
                                "this needs the protocol \"%s\"", name);
        }
    }
}

static void keep_framing(struct scenario_reader *reader,
                         const struct sim_json_value *client,
                         struct sim_server_client *out)
{
    out->framing_key = scenario__has(reader, client, "until")   ? "until"
                       : scenario__has(reader, client, "frame") ? "frame"
                                                                : "protocol";
    const struct sim_json_value *value = get(reader, client, out->framing_key);
    if (value != NULL) {
        size_t size = value->end - value->begin;
        out->framing_json = memcpy(scenario__allocate(reader, size + 1, 1),
                                   reader->json.text + value->begin, size);
    }
}

static void check_client(struct scenario_reader *reader,
                         const struct sim_json_value *client,
                         struct sim_server_client *out)
{
    const struct sim_json_value *pipelines = get(reader, client, "pipelines");
    const struct sim_json_value *encoded =
        get(reader, get(reader, client, "read"), "encoding");
    if (encoded != NULL && encoded->string != NULL) {
        server__read_string(reader, encoded,
                            &(struct sim_key){.type = &server__encoding},
                            (void *)&out->encoding);
    }
    keep_framing(reader, client, out);
    check_protocol(reader, get(reader, client, "frame"), "raw");
    check_protocol(reader, is_true(pipelines) ? pipelines : NULL, "redis");
    check_call(reader, client, "write", true);
    check_call(reader, client, "read", false);
    if (scenario__has(reader, client, "append")) {
        check_call(reader, client, "append", true);
    }
    if (scenario__has(reader, client, "delete")) {
        check_call(reader, client, "delete", false);
    }
}

static void check_leader(struct scenario_reader *reader,
                         const struct sim_json_value *leader)
{
    const struct sim_json_value *line = get(reader, leader, "line");
    const struct sim_json_value *status = get(reader, leader, "status");
    const struct sim_json_value *pattern =
        line != NULL ? line : get(reader, status, "ok");
    const char *term = pattern != NULL && pattern->string != NULL
                           ? strstr(pattern->string, "{term}")
                           : NULL;
    if ((line != NULL && status != NULL) ||
        (lacks(reader, leader, server__leader_keys, "line") &&
         lacks(reader, leader, server__leader_keys, "status"))) {
        sim_json_refuse(&reader->json, leader,
                        "give either \"line\" or \"status\"");
    } else if (lacks(reader, status, server__request_keys, "request") ||
               lacks(reader, status, server__request_keys, "ok")) {
        sim_json_refuse(&reader->json, status,
                        "give the \"request\", and in \"ok\" a pattern that "
                        "matches only the reply of a leader");
    }
    if (term != NULL && strstr(term + 1, "{term}") != NULL &&
        shows_no_state(reader)) {
        sim_json_refuse(&reader->json, pattern,
                        "a pattern can have {term} only once");
    }
}

static void check_admin_request(struct scenario_reader *reader,
                                const struct sim_json_value *item)
{
    const struct sim_json_value *find = get(reader, item, "find");
    const struct sim_json_value *found = get(reader, find, "ok");
    if (needs_ok(reader) &&
        lacks(reader, item, server__admin_request_keys, "ok")) {
        sim_json_refuse(&reader->json, item, "this protocol needs \"ok\"");
    }
    if (lacks(reader, find, server__request_keys, "request") ||
        lacks(reader, find, server__request_keys, "ok") ||
        (found != NULL && !mentions(reader, found, "{found}"))) {
        sim_json_refuse(&reader->json, find,
                        "give the \"request\", and in \"ok\" a pattern with "
                        "{found}");
    }
}

static void check_admin(struct scenario_reader *reader,
                        const struct sim_json_value *admin)
{
    if (admin == NULL || admin->kind != SIM_JSON_OBJECT ||
        admin->n_values == 0) {
        return;
    }
    if (is_true(get_top(reader, "state"))) {
        sim_json_refuse_key(&reader->json, admin,
                            "this works only without \"state\"; leave one of "
                            "them out, or keep a file for each");
    } else if (top_lacks(reader, "leader")) {
        sim_json_refuse_key(&reader->json, admin,
                            "this needs \"leader\", so that raftsim knows "
                            "which node to ask");
    }
    const struct sim_json_value *item = sim_json_first(&reader->json, admin);
    for (; item != NULL; item = sim_json_next(&reader->json, item)) {
        check_admin_request(reader, item);
    }
    if ((scenario__has(reader, admin, "add") ||
         scenario__has(reader, admin, "remove") ||
         scenario__has(reader, admin, "join")) &&
        (lacks(reader, admin, server__admin_keys, "add") ||
         lacks(reader, admin, server__admin_keys, "remove"))) {
        sim_json_refuse(&reader->json, admin,
                        "changes of the members need both \"add\" and "
                        "\"remove\"");
    }
}

static void check_features(struct scenario_reader *reader,
                           const struct sim_json_value *list)
{
    const struct sim_json_value *members = NULL;
    const struct sim_json_value *detail = NULL;
    if (list == NULL) {
        return;
    }
    const struct sim_json_value *each = sim_json_first(&reader->json, list);
    for (; each != NULL; each = sim_json_next(&reader->json, each)) {
        if (is_word(each, "members")) {
            members = each;
        } else if (is_word(each, "learners") || is_word(each, "joint") ||
                   is_word(each, "members_at_commit")) {
            detail = each;
        }
    }
    if (detail != NULL && members == NULL) {
        sim_json_refuse(&reader->json, detail, "\"%s\" needs \"members\" too",
                        detail->string);
    }
    if (shows_no_state(reader)) {
        sim_json_refuse_key(&reader->json, list,
                            "this needs \"state\"; without it, give \"admin\"");
    }
    if (members != NULL && get_top(reader, "form") != NULL) {
        sim_json_refuse(&reader->json, members,
                        "\"members\" does not work with \"form\"; give the "
                        "first members to the command, as {members(,){node}}");
    }
}

static void check_without_client(struct scenario_reader *reader)
{
    const struct sim_json_value *form = get_top(reader, "form");
    const struct sim_json_value *turn =
        form != NULL ? sim_json_first(&reader->json, form) : NULL;
    for (; turn != NULL; turn = sim_json_next(&reader->json, turn)) {
        if (scenario__has(reader, turn, "ask_itself") ||
            scenario__has(reader, turn, "ask_first")) {
            sim_json_refuse(&reader->json, turn,
                            "a request needs the protocol of a \"client\"");
        }
    }
    const struct sim_json_value *requests[] = {
        get_top(reader, "admin"),
        get(reader, get_top(reader, "leader"), "status")};
    for (size_t i = 0; i < 2 && shows_no_state(reader); i++) {
        if (requests[i] != NULL) {
            sim_json_refuse_key(&reader->json, requests[i],
                                "a request needs the protocol of a \"client\"");
        }
    }
    if (shows_no_state(reader) && top_lacks(reader, "programs")) {
        sim_json_refuse(&reader->json, sim_json_top(&reader->json),
                        "nothing could be checked; give \"state\": true, a "
                        "\"client\", or \"programs\"");
    }
}

static void check_exit_codes(struct scenario_reader *reader,
                             const struct sim_json_value *codes)
{
    if (codes == NULL || codes->kind != SIM_JSON_OBJECT) {
        return;
    }
    SIM_JSON_FOR_EACH (each, &reader->json, codes) {
        const char *name = sim_json_key(each);
        if (name[0] < '1' || name[strspn(name, "0123456789")] != '\0' ||
            strtoul(name, NULL, 10) > SERVER_MAX_EXIT_CODE) {
            sim_json_refuse_key(&reader->json, each,
                                "write an exit code from 1 to %d as the key",
                                SERVER_MAX_EXIT_CODE);
        }
    }
}

void server__check_program(struct scenario_reader *reader,
                           const struct sim_json_value *value, void *out)
{
    const struct sim_server_program *given = out;
    const struct sim_json_value *success = get(reader, value, "success");
    check_exit_codes(reader, get(reader, value, "exit_codes"));
    if (success != NULL && given->after_start) {
        sim_json_refuse_key(&reader->json, success,
                            "a program with \"after_start\" tests nothing; "
                            "leave this key out");
    } else if (success != NULL && given->history) {
        sim_json_refuse_key(&reader->json, success,
                            "the \"history\" shows the successes already; "
                            "leave this key out");
    } else if (given->success != NULL &&
               given->success[strspn(given->success, "*")] == '\0') {
        sim_json_refuse(&reader->json, success,
                        "this pattern cannot tell a success from an error; "
                        "write words of the line, such as \"wrote *\"");
    }
}

static void check_programs(struct scenario_reader *reader,
                           const struct sim_json_value *list,
                           const struct sim_server_file *file)
{
    bool checks = file->state || !top_lacks(reader, "client");
    for (uint32_t i = 0; i < file->programs.n_items; i++) {
        checks = checks || !file->programs.items[i].after_start;
    }
    if (file->programs.n_items > MAX_PROGRAMS) {
        sim_json_refuse_key(&reader->json, list,
                            "there can be at most %d programs", MAX_PROGRAMS);
    } else if (file->programs.n_items > 0 && !checks) {
        sim_json_refuse_key(&reader->json, list,
                            "nothing could be checked; add a program without "
                            "\"after_start\", or a \"client\"");
    }
}

void server__check_top(struct scenario_reader *reader,
                       const struct sim_json_value *value, void *out)
{
    static const char *const needed[][2] = {
        {"command", "how a node starts, such as \"./server --id {node}\""},
        {"election_timeout_ms", "the shortest and the longest that the server "
                                "uses, such as [150, 300]"},
        {"addresses",
         "where a node listens, such as [\"127.0.0.1:{7000+node}\"]"},
    };
    for (size_t i = 0; i < SCENARIO_COUNT(needed); i++) {
        if (top_lacks(reader, needed[i][0])) {
            sim_json_refuse(&reader->json, value,
                            "the key \"%s\" is missing; write %s", needed[i][0],
                            needed[i][1]);
        }
    }
    if (top_lacks(reader, "client")) {
        check_without_client(reader);
    } else if (scenario__has(reader, value, "client")) {
        check_client(reader, get_top(reader, "client"),
                     &((struct sim_server_file *)out)->client);
    }
    if (scenario__has(reader, value, "client") ||
        scenario__has(reader, value, "programs")) {
        check_leader(reader, get_top(reader, "leader"));
    }
    check_programs(reader, get_top(reader, "programs"), out);
    check_admin(reader, get_top(reader, "admin"));
    check_features(reader, get_top(reader, "features"));
}
