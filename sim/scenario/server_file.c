/* The keys of a server's file, and what has to hold between them. Nothing is
 * stored, because the kit takes the values from the file itself. */
#include "sim/scenario/server_file.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "sim/base/utf8.h"
#include "sim/scenario/reader.h"

#define MAX_TIMEOUT_MS 150000
#define MAX_NODES 9
#define MAX_EXIT_CODE 255

/* raftsim's shortest commands have five bytes. */
#define MIN_COMMAND_LENGTH 14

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

/* --- values --------------------------------------------------------------- */

/* Parses a number without regard to its fraction, as releases did. */
static bool parse_number(struct scenario_reader *reader,
                         const struct sim_json_value *value,
                         const struct sim_key *key, uint64_t *number)
{
    struct sim_json_value whole = *value;
    if (value->kind == SIM_JSON_NUMBER && !value->is_integer) {
        whole.integer = strtoll(reader->json.text + value->begin, NULL, 10);
        whole.is_integer = whole.integer > 0;
    }
    return scenario__parse_count(reader, &whole, key, number);
}

/* Parses a number that may be negative, and gives its magnitude. */
static bool parse_offset(struct scenario_reader *reader,
                         const struct sim_json_value *value,
                         const struct sim_key *key, uint64_t *number)
{
    struct sim_json_value magnitude = *value;
    magnitude.integer = llabs(value->integer);
    return parse_number(reader, &magnitude, key, number);
}

static void read_range(struct scenario_reader *reader,
                       const struct sim_json_value *value,
                       const struct sim_key *key, void *out)
{
    uint64_t ends[2];
    (void)out;
    if (scenario__is_list(reader, value, key->type)) {
        scenario__read_range(reader, value, key, ends);
    }
}

/* Reads the items of a list, or the members of an object with any keys. */
static void read_each(struct scenario_reader *reader,
                      const struct sim_json_value *value,
                      const struct sim_key *key, void *out)
{
    const struct sim_key item = sim_key_item(key);
    if (key->type->form == SIM_FORM_LIST
            ? !scenario__is_list(reader, value, key->type)
            : !scenario__is_object(reader, value, key->type->hint)) {
        return;
    }
    const struct sim_json_value *each = sim_json_first(&reader->json, value);
    for (; each != NULL; each = sim_json_next(&reader->json, each)) {
        scenario__read(reader, each, &item, out);
    }
}

#define WORDS(...)                                                             \
    {                                                                          \
        SIM_FORM_KEYWORD,                                                      \
            .keywords = (const struct sim_keyword[]){__VA_ARGS__, {0}},        \
            .parse = scenario__parse_keyword                                   \
    }
#define LIST_OF(type, how)                                                     \
    {                                                                          \
        SIM_FORM_LIST, .item = &(type), .hint = "write " how,                  \
                       .if_empty = "this list is empty; write " how,           \
                       .read = read_each                                       \
    }

static const struct sim_key_type number = {SIM_FORM_COUNT,
                                           .parse = parse_number};
static const struct sim_key_type offset = {SIM_FORM_COUNT,
                                           .parse = parse_offset};
static const struct sim_key_type range = {
    SIM_FORM_RANGE, .item = &number,
    .hint = "write the minimum and the maximum, as in [3, 5]",
    .if_falling =
        "the minimum must come first, but it is larger than the maximum",
    .read = read_range};
static const struct sim_key_type texts =
    LIST_OF(scenario__ignored, "one or more strings, in brackets");
static const struct sim_key_type text_map = {
    SIM_FORM_OBJECT, .item = &scenario__ignored,
    .hint = "write {...} with names and their strings", .read = read_each};
static const struct sim_key_type exit_codes = {
    SIM_FORM_LIST, .item = &scenario__count,
    .hint = "write exit codes, such as [1]", .read = read_each};

static const struct sim_key_type protocol =
    WORDS({.name = "redis"}, {.name = "http"}, {.name = "lines"},
          {.name = "raw"}, {.name = "glue"});
static const struct sim_key_type encoding =
    WORDS({.name = "base64"}, {.name = "hex"});
static const struct sim_key_type length =
    WORDS({.name = "u8"}, {.name = "be16"}, {.name = "be32"}, {.name = "be64"},
          {.name = "le16"}, {.name = "le32"}, {.name = "le64"});
static const struct sim_key_type feature =
    WORDS({.name = "members"}, {.name = "transfer"}, {.name = "learners"},
          {.name = "joint"}, {.name = "members_at_commit"});
static const struct sim_key_type features =
    LIST_OF(feature, "features, such as [\"members\"]");

/* --- the keys ------------------------------------------------------------- */

#define OBJECT(table)                                                          \
    .type = &(const struct sim_key_type)                                       \
    {                                                                          \
        SIM_FORM_OBJECT, .keys = (table)                                       \
    }

static const struct sim_key request_keys[] = {
    {"request", .type = &scenario__ignored},
    {"headers", .type = &texts},
    {"body", .type = &scenario__ignored},
    {"ok", .type = &scenario__ignored},
    {"missing", .type = &scenario__ignored},
    {"refused", .type = &texts},
    {"encoding", .type = &scenario__ignored},
    {0},
};

static const struct sim_key frame_keys[] = {
    {"length", &length, .required = true},
    {"before", &number, .min = 1},
    {"extra", &offset, .min = 1},
    {"counts_itself", .type = &scenario__flag},
    {0},
};

static const struct sim_key client_keys[] = {
    {"protocol", &protocol, .required = true},
    {"port", .type = &scenario__ignored},
    {"pipelines", .type = &scenario__flag},
    {"stale_reads", .type = &scenario__flag},
    {"write", OBJECT(request_keys)},
    {"read", OBJECT(request_keys)},
    {"append", OBJECT(request_keys)},
    {"delete", OBJECT(request_keys)},
    {"until", .type = &texts},
    {"frame", OBJECT(frame_keys)},
    {0},
};

static const struct sim_key turn_keys[] = {
    {"command", .type = &scenario__ignored},
    {"ask_itself", OBJECT(request_keys)},
    {"ask_first", OBJECT(request_keys)},
    {0},
};

static const struct sim_key form_keys[] = {
    {"first", OBJECT(turn_keys)},
    {"others", OBJECT(turn_keys)},
    {"turn_ms", &number, .min = 1},
    {0},
};

static const struct sim_key setup_keys[] = {
    {"first", .type = &scenario__ignored},
    {"others", .type = &scenario__ignored, .required = true},
    {0},
};

static const struct sim_key leader_keys[] = {
    {"line", .type = &scenario__ignored},
    {"status", OBJECT(request_keys)},
    {0},
};

static const struct sim_key order_keys[] = {
    {"request", .type = &scenario__ignored, .required = true},
    {"headers", .type = &texts},
    {"body", .type = &scenario__ignored},
    {"ok", .type = &scenario__ignored},
    {"refused", .type = &texts},
    {"find", OBJECT(request_keys)},
    {0},
};

static const struct sim_key admin_keys[] = {
    {"snapshot", OBJECT(order_keys)},     {"transfer", OBJECT(order_keys)},
    {"add", OBJECT(order_keys)},          {"remove", OBJECT(order_keys)},
    {"join", .type = &scenario__ignored}, {0},
};

static const struct sim_key top_keys[] = {
    {"command", .type = &scenario__ignored},
    {"upgrade", .type = &scenario__ignored},
    {"election_timeout_ms", &range, .min = 1, .max = MAX_TIMEOUT_MS},
    {"addresses", .type = &texts},
    {"environment", .type = &text_map},
    {"files", .type = &text_map},
    {"nodes", &range, .min = 1, .max = MAX_NODES},
    {"state", .type = &scenario__flag},
    {"shows_vote", .type = &scenario__flag},
    {"leases", .type = &scenario__flag},
    {"detects_damage", .type = &scenario__flag},
    {"snapshots", .type = &scenario__flag},
    {"features", .type = &features},
    {"max_command_length", &number, .min = MIN_COMMAND_LENGTH},
    {"client", OBJECT(client_keys)},
    {"leader", OBJECT(leader_keys)},
    {"admin", OBJECT(admin_keys)},
    {"form", OBJECT(form_keys)},
    {"setup", OBJECT(setup_keys)},
    {"restart_on_exit", &exit_codes, .max = MAX_EXIT_CODE},
    {"package", .type = &scenario__ignored},
    {0},
};

/* --- across keys ---------------------------------------------------------- */

/* Returns whether `object` is one, and neither has the key nor misspells it. */
static bool lacks(const struct scenario_reader *reader,
                  const struct sim_json_value *object,
                  const struct sim_key *table, const char *name)
{
    return object != NULL && object->kind == SIM_JSON_OBJECT &&
           scenario__lacks(reader, object, table, &name, 1);
}

static bool top_lacks(const struct scenario_reader *reader, const char *name)
{
    return lacks(reader, sim_json_top(&reader->json), top_keys, name);
}

/* Returns whether "state" is false, and not only written wrongly. */
static bool shows_no_state(const struct scenario_reader *reader)
{
    const struct sim_json_value *state = get_top(reader, "state");
    return state == NULL ? top_lacks(reader, "state")
                         : state->kind == SIM_JSON_BOOLEAN && !is_true(state);
}

static bool speaks(const struct scenario_reader *reader, const char *name)
{
    return is_word(get(reader, get_top(reader, "client"), "protocol"), name);
}

/* Returns whether the protocol leaves it to the file which replies are good. */
static bool needs_ok(const struct scenario_reader *reader)
{
    return speaks(reader, "lines") || speaks(reader, "raw");
}

/* Returns whether it is a string with the placeholder, or holds one. */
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
    bool needs_request = needs_ok(reader) || speaks(reader, "http");
    if (call == NULL && needs_request &&
        lacks(reader, client, client_keys, name)) {
        sim_json_refuse(&reader->json, client,
                        "this protocol needs \"%s\", with %s", name, keys);
    } else if ((needs_request &&
                lacks(reader, call, request_keys, "request")) ||
               (needs_ok(reader) && lacks(reader, call, request_keys, "ok"))) {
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
    for (const struct sim_keyword *other = protocol.keywords;
         other->name != NULL; other++) {
        if (setting != NULL && strcmp(other->name, name) != 0 &&
            speaks(reader, other->name)) {
            sim_json_refuse_key(&reader->json, setting,
                                "this needs the protocol \"%s\"", name);
        }
    }
}

static void check_client(struct scenario_reader *reader,
                         const struct sim_json_value *client)
{
    const struct sim_json_value *pipelines = get(reader, client, "pipelines");
    const struct sim_json_value *encoded =
        get(reader, get(reader, client, "read"), "encoding");
    if (encoded != NULL && encoded->string != NULL) {
        scenario__parse_keyword(reader, encoded,
                                &(struct sim_key){.type = &encoding},
                                &(uint64_t){0});
    }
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
        (lacks(reader, leader, leader_keys, "line") &&
         lacks(reader, leader, leader_keys, "status"))) {
        sim_json_refuse(&reader->json, leader,
                        "give either \"line\" or \"status\"");
    } else if (lacks(reader, status, request_keys, "request") ||
               lacks(reader, status, request_keys, "ok")) {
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

static void check_order(struct scenario_reader *reader,
                        const struct sim_json_value *order)
{
    const struct sim_json_value *find = get(reader, order, "find");
    const struct sim_json_value *found = get(reader, find, "ok");
    if (needs_ok(reader) && lacks(reader, order, order_keys, "ok")) {
        sim_json_refuse(&reader->json, order, "this protocol needs \"ok\"");
    }
    if (lacks(reader, find, request_keys, "request") ||
        lacks(reader, find, request_keys, "ok") ||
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
    const struct sim_json_value *order = sim_json_first(&reader->json, admin);
    for (; order != NULL; order = sim_json_next(&reader->json, order)) {
        check_order(reader, order);
    }
    if ((scenario__has(reader, admin, "add") ||
         scenario__has(reader, admin, "remove") ||
         scenario__has(reader, admin, "join")) &&
        (lacks(reader, admin, admin_keys, "add") ||
         lacks(reader, admin, admin_keys, "remove"))) {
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
    if (shows_no_state(reader)) {
        sim_json_refuse(&reader->json, sim_json_top(&reader->json),
                        "nothing could be checked; give \"state\": true, a "
                        "\"client\", or both");
    }
}

static void check_top(struct scenario_reader *reader,
                      const struct sim_json_value *value, void *out)
{
    static const char *const needed[][2] = {
        {"command", "how a node starts, such as \"./server --id {node}\""},
        {"election_timeout_ms", "the shortest and the longest that the server "
                                "uses, such as [150, 300]"},
        {"addresses",
         "where a node listens, such as [\"127.0.0.1:{7000+node}\"]"},
    };
    (void)out;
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
        check_client(reader, get_top(reader, "client"));
        check_leader(reader, get_top(reader, "leader"));
    }
    check_admin(reader, get_top(reader, "admin"));
    check_features(reader, get_top(reader, "features"));
}

static const struct sim_key_type top_type = {
    SIM_FORM_OBJECT, .keys = top_keys,
    .hint = "write {...} with the keys in 'raftsim help native'",
    .check = check_top};
static const struct sim_key top = {.type = &top_type};

/* --- the file ------------------------------------------------------------- */

static bool is_digit(char byte)
{
    return byte >= '0' && byte <= '9';
}

/* Returns whether it is the 0 of "01", or the point of "1.". */
static bool is_spare(const char *text, size_t at)
{
    bool is_first = at > 0 && strchr(" \t\r\n[,:", text[at - 1]) != NULL;
    return is_digit(text[at + 1])
               ? text[at] == '0' && is_first
               : text[at] == '.' && at > 0 && is_digit(text[at - 1]);
}

/* Releases took some things in this file that JSON does not have: control
 * characters, Latin-1 in strings, and spare zeros and points in numbers.
 * Returns a copy, to be freed, with spaces in their place. */
static char *clean(const char *text, size_t size)
{
    char *copy = memcpy(sim_calloc(size + 1, 1), text, size);
    bool is_inside = false;
    for (size_t at = 0; at < size && copy[at] != '\0'; at++) {
        size_t bytes = sim_utf8_character(copy + at, size - at);
        if (copy[at] == '"') {
            is_inside = !is_inside;
        } else if (is_inside && copy[at] == '\\') {
            at++;
        } else if ((unsigned char)copy[at] < ' ' ||
                   (is_inside ? bytes == 0 : is_spare(copy, at))) {
            copy[at] = ' ';
        } else if (bytes > 1) {
            at += bytes - 1;
        }
    }
    return copy;
}

/* Opens the cleaned copy, which it stores in `*copy`. If that fails, the text
 * itself shows the mistake better, such as a string that lacks its end. */
static bool open_leniently(struct sim_json *json, const char *text, size_t size,
                           char **copy)
{
    *copy = clean(text, size);
    if (sim_json_open(json, *copy, size)) {
        return true;
    }
    sim_json_close(json, NULL);
    return sim_json_open(json, text, size);
}

/* Returns how many more top-level keys are a server's than a scenario's. */
static int64_t lead_of(const struct sim_json *json)
{
    const struct sim_json_value *each =
        sim_json_first(json, sim_json_top(json));
    int64_t lead = 0;
    for (; each != NULL; each = sim_json_next(json, each)) {
        lead += sim_key_below(&top, sim_json_key(each)) != NULL;
        lead -= sim_key_below(&sim_key_top, sim_json_key(each)) != NULL;
    }
    return lead;
}

bool sim_is_server_file(const char *text, size_t size)
{
    struct sim_json json;
    char *copy = NULL;
    bool is_one =
        open_leniently(&json, text, size, &copy) && lead_of(&json) > 0;
    sim_json_close(&json, NULL);
    free(copy);
    return is_one;
}

bool sim_server_file_check(const char *text, size_t size,
                           struct sim_scenario_problems *problems)
{
    static const struct scenario_format format = {&top, "native"};
    struct scenario_reader reader = {.format = &format};
    char *copy = NULL;
    char unused = 0;
    if (open_leniently(&reader.json, text, size, &copy)) {
        const struct sim_json_value *value = sim_json_top(&reader.json);
        if (lead_of(&reader.json) < 0 &&
            !scenario__has(&reader, value, "command")) {
            sim_json_refuse(&reader.json, value,
                            "this is a scenario, not a server's file; give it "
                            "without --node");
        } else {
            scenario__read(&reader, value, &top, &unused);
        }
    }
    reader.json.text = text; /* It has the line breaks to count. */
    sim_json_close(&reader.json, problems);
    free(copy);
    return problems->count == 0;
}
