/* The keys of a server's file, which also make `raftsim help native`, and what
 * has to hold between them. */
#include "tools/server_file/server_file.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/json.h"
#include "sim/base/memory.h"
#include "sim/base/numbers.h"
#include "sim/base/utf8.h"
#include "sim/scenario/reader.h"
#include "sim/scenario/scenario.h"
#include "sim/scenario/spellings.h"

#define MAX_TIMEOUT_MS 150000
#define MAX_NODES 9
#define MAX_PROGRAMS 16
#define MAX_EXIT_CODE 255

/* raftsim's shortest commands have five bytes. */
#define MIN_COMMAND_LENGTH 14

/* The reader parses a cleaned copy of the text; see clean(). */
struct server_reader {
    struct scenario_reader base;
    const char *text; /* The text as it is in the file. */
};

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

/* Returns a copy of a decoded string, whose JSON begins at the quote `at`, with
 * the bytes back in it that clean() has replaced by spaces. */
static const char *copy_string(struct scenario_reader *reader,
                               const char *decoded, size_t at)
{
    const char *cleaned = reader->json.text;
    char *copy = scenario__copy(reader, decoded);
    char *space = copy;
    for (at++; cleaned[at] != '"'; at += cleaned[at] == '\\' ? 2u : 1u) {
        if (cleaned[at] == ' ' || strncmp(cleaned + at, "\\u0020", 6) == 0) {
            space = strchr(space, ' ');
            *space++ = (char)(cleaned[at] == ' '
                                  ? ((struct server_reader *)reader)->text[at]
                                  : ' ');
        }
    }
    return copy;
}

static void read_string(struct scenario_reader *reader,
                        const struct sim_json_value *value,
                        const struct sim_key *key, void *out)
{
    if (key->type->keywords != NULL) {
        scenario__parse_keyword(reader, value, key, &(uint64_t){0});
    } else {
        scenario__ignored.read(reader, value, key, NULL);
    }
    if (value->string != NULL) {
        *(const char **)out = copy_string(reader, value->string, value->begin);
    }
}

/* Parses a number, drops its fraction, and limits it to INT32_MAX. */
static bool parse_number(struct scenario_reader *reader,
                         const struct sim_json_value *value,
                         const struct sim_key *key, uint64_t *number)
{
    struct sim_json_value whole = *value;
    if (value->kind == SIM_JSON_NUMBER && !value->is_integer) {
        double exact = strtod(reader->json.text + value->begin, NULL);
        whole.integer = exact > INT32_MAX ? INT32_MAX
                        : exact > 0       ? (int)exact
                                          : 0;
        whole.is_integer = whole.integer > 0;
    }
    bool is_valid = scenario__parse_count(reader, &whole, key, number);
    *number = sim_min(*number, INT32_MAX);
    return is_valid;
}

/* Parses a number that may be negative, in two's complement. */
static bool parse_offset(struct scenario_reader *reader,
                         const struct sim_json_value *value,
                         const struct sim_key *key, uint64_t *number)
{
    struct sim_json_value magnitude = *value;
    magnitude.integer = llabs(value->integer);
    bool is_valid = parse_number(reader, &magnitude, key, number);
    *number = value->integer < 0 ? 0 - *number : *number;
    return is_valid;
}

static void read_range(struct scenario_reader *reader,
                       const struct sim_json_value *value,
                       const struct sim_key *key, void *out)
{
    if (scenario__is_list(reader, value, key->type)) {
        scenario__read_range(reader, value, key, out);
    }
}

/* Reads an object with any keys, whose values are strings. */
static void read_pairs(struct scenario_reader *reader,
                       const struct sim_json_value *value,
                       const struct sim_key *key, void *out)
{
    const struct sim_key item = sim_key_item(key);
    if (!scenario__is_object(reader, value, key->type->hint)) {
        return;
    }
    struct sim_server_pair *pair =
        scenario__allocate(reader, value->n_values, sizeof *pair);
    *(struct sim_server_pairs *)out =
        (struct sim_server_pairs){pair, value->n_values};
    const struct sim_json_value *each = sim_json_first(&reader->json, value);
    for (; each != NULL; each = sim_json_next(&reader->json, each), pair++) {
        pair->name = copy_string(reader, each->name, each->key);
        read_string(reader, each, &item, (void *)&pair->text);
    }
}

/* Sets the flag of each word of a list, whose value is the flag's offset. */
static void read_flags(struct scenario_reader *reader,
                       const struct sim_json_value *value,
                       const struct sim_key *key, void *out)
{
    const struct sim_key item = sim_key_item(key);
    if (!scenario__is_list(reader, value, key->type)) {
        return;
    }
    const struct sim_json_value *each = sim_json_first(&reader->json, value);
    for (uint64_t at; each != NULL; each = sim_json_next(&reader->json, each)) {
        if (scenario__parse_keyword(reader, each, &item, &at)) {
            *(bool *)((char *)out + at) = true;
        }
    }
}

/* clang-format off */
#define KEYWORDS(...) \
    SIM_FORM_KEYWORD, .keywords = (const struct sim_keyword[]){__VA_ARGS__, {0}}
#define LIST_OF(type, how) \
    SIM_FORM_LIST, .item = &(type), .hint = "write " how, \
    .if_empty = "this list is empty; write " how
#define FEATURE(name) \
    {#name, .value = offsetof(struct sim_server_file, features.name)}
/* clang-format on */

static const struct sim_key_type string = {SIM_FORM_TEXT, .read = read_string};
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
static const struct sim_key_type strings = {
    LIST_OF(string, "one or more strings, in brackets"),
    .array = SIM_ARRAY(struct sim_server_strings, items)};
static const struct sim_key_type pairs = {
    SIM_FORM_OBJECT, .item = &string,
    .hint = "write {...} with names and their strings", .read = read_pairs};
static const struct sim_key_type exit_codes = {
    SIM_FORM_LIST, .item = &scenario__count,
    .array = SIM_ARRAY(struct sim_server_codes, items),
    .hint = "write exit codes, such as [1]"};

static const struct sim_key_type protocol = {
    KEYWORDS({"redis", .value = SIM_SERVER_REDIS},
             {"http", .value = SIM_SERVER_HTTP},
             {"lines", .value = SIM_SERVER_LINES},
             {"raw", .value = SIM_SERVER_RAW},
             {"glue", .value = SIM_SERVER_GLUE}),
    .parse = scenario__parse_keyword};
static const struct sim_key_type encoding = {
    KEYWORDS({.name = "base64"}, {.name = "hex"})};
static const struct sim_key_type length = {
    KEYWORDS({.name = "u8"}, {.name = "be16"}, {.name = "be32"},
             {.name = "be64"}, {.name = "le16"}, {.name = "le32"},
             {.name = "le64"}),
    .read = read_string};
static const struct sim_key_type feature = {
    KEYWORDS(FEATURE(members), FEATURE(transfer), FEATURE(learners),
             FEATURE(joint), FEATURE(members_at_commit))};
static const struct sim_key_type features = {
    LIST_OF(feature, "features, such as [\"members\"]"), .read = read_flags};

/* --- the keys ------------------------------------------------------------- */

/* Each of these names a field of the struct that a table is read into. */
#define OF_REQUEST(field) SIM_FIELD(struct sim_server_request, field)
#define OF_ADMIN(field) SIM_FIELD(struct sim_server_admin_request, field)
#define OF_TURN(field) SIM_FIELD(struct sim_server_turn, field)
#define OF_CLIENT(field) SIM_FIELD(struct sim_server_client, field)
#define OF_PROGRAM(field) SIM_FIELD(struct sim_server_program, field)
#define OF_FILE(field) SIM_FIELD(struct sim_server_file, field)

/* Without a field, its keys are read into the struct of the table above. */
#define OBJECT(table)                                                          \
    .type = &(const struct sim_key_type)                                       \
    {                                                                          \
        SIM_FORM_OBJECT, .keys = (table)                                       \
    }

static const struct sim_key request_keys[] = {
    {"request", &string, OF_REQUEST(request),
     .text = "The command for Redis, the method and path for HTTP, or the text "
             "for `lines` and `raw`."},
    {"headers", &strings, OF_REQUEST(headers),
     .text = "For HTTP: a list of headers, such as `Host: kv.example`. They "
             "replace raftsim's, except for `Content-Length`."},
    {"body", &string, OF_REQUEST(body),
     .text = "For HTTP: the body. Unless a header gives its type, it is sent "
             "as JSON if it begins with `{`, `[` or `\"`, and otherwise as "
             "plain text."},
    {"ok", &string, OF_REQUEST(ok),
     .text =
         "A shell pattern that matches the reply to a successful request "
         "(default for Redis: `+OK`, and any string for a read; for HTTP: `2?? "
         "*`). An HTTP reply is matched as its status and body, such as `200 "
         "done`, and redirects are not followed. A Redis string is matched as "
         "its size and text, such as `$2 no`. After any other reply, or none, "
         "a write may still take effect. Clients wait for ten of the longest "
         "election timeouts. Up to 32 clients of each node wait ten times as "
         "long, so that late replies are checked too."},
    {"missing", &string, OF_REQUEST(missing),
     .text = "A pattern that matches the reply to a read of a key without a "
             "value (default for Redis: `$-1`, `*-1` and `_`; for HTTP: `404 "
             "*`). A test counts the reads that fit neither pattern. If a "
             "pattern does not fit in a run without faults either, raftsim "
             "shows the replies in place of a stall, and exits with 2."},
    {"refused", &strings, OF_REQUEST(refused),
     .text = "A list of patterns for replies which mean that a write, or a "
             "change of the members, certainly has no effect."},
    {"encoding", .type = &scenario__ignored,
     .text = "For a read: `base64` or `hex`, if the reply has the value in "
             "that form."},
    {0},
};

static const struct sim_key_type request = {SIM_FORM_OBJECT,
                                            .keys = request_keys};

static const struct sim_key frame_keys[] = {
    {"length", &length, OF_CLIENT(frame.length), .required = true,
     .text = "For `raw`, if a reply comes in frames that begin with their "
             "length: the form of that number, such as `be32`. Patterns then "
             "see the frames without their lengths, and with `%00` to `%FF` "
             "for `%` and each byte that is not printable ASCII."},
    {"before", &number, OF_CLIENT(frame.before), .min = 1,
     .text = "The number of bytes before the length (default: none)."},
    {"extra", &offset, OF_CLIENT(frame.extra), .min = 1,
     .text = "The number of bytes that the length does not count, or negative "
             "if it counts more (default: none)."},
    {"counts_itself", &scenario__flag, OF_CLIENT(frame.counts_itself),
     .text = "`true` if the length also counts its own bytes."},
    {0},
};

static const struct sim_key client_keys[] = {
    {"protocol", &protocol, OF_CLIENT(protocol), .required = true,
     .text =
         "`redis`, `http`, `lines` for one line in each direction, `raw` for "
         "any other bytes, which are sent as they stand, or `glue` if glue in "
         "the server takes the writes and reads. `glue` needs no other key."},
    {"port", &string, OF_CLIENT(port),
     .text = "A string with the port for clients (default: that of the first "
             "address)."},
    {"pipelines", &scenario__flag, OF_CLIENT(pipelines),
     .text = "For Redis: `true` if the server accepts a request before it has "
             "answered the previous one. A reply that is out of order then "
             "fails the run."},
    {"stale_reads", &scenario__flag, OF_CLIENT(stale_reads),
     .text = "`true` if a read may return an old value. Linearizability is "
             "then not checked. A read still fails with a value that was never "
             "written, and so does an acknowledged write that no node returns "
             "at the end of a run."},
    {"write", &request, OF_CLIENT(calls[SIM_SERVER_WRITE]),
     OF_CLIENT(calls[SIM_SERVER_WRITE].is_given),
     .text = "The request that writes, with `{key}` and `{value}`. Clients "
             "send it to any node (default for Redis: `SET {key} {value}`)."},
    {"read", &request, OF_CLIENT(calls[SIM_SERVER_READ]),
     OF_CLIENT(calls[SIM_SERVER_READ].is_given),
     .text = "The request that reads, with `{key}` (default for Redis: `GET "
             "{key}`). The value may stand anywhere in the reply, also twice. "
             "Two different values fail the run."},
    {"append", &request, OF_CLIENT(calls[SIM_SERVER_APPEND]),
     OF_CLIENT(calls[SIM_SERVER_APPEND].is_given),
     .text = "A request that adds `{value}` to the end of what `{key}` has, if "
             "anything. It shows a write that is applied twice. The reply to a "
             "read then has to have each value once, in their order. For "
             "Redis, `{}` means `APPEND {key} {value}`."},
    {"delete", &request, OF_CLIENT(calls[SIM_SERVER_DELETE]),
     OF_CLIENT(calls[SIM_SERVER_DELETE].is_given),
     .text = "A request that removes `{key}`. It shows a snapshot that is "
             "merged into the state. For Redis, `{}` means `DEL {key}`."},
    {"until", &strings, OF_CLIENT(until),
     .text = "For `raw`: a list of shell patterns. A reply is whole as soon as "
             "one of them matches all that has come (default: when the server "
             "hangs up, or after one frame)."},
    {"frame", OBJECT(frame_keys)},
    {0},
};

static const struct sim_key turn_keys[] = {
    {"command", &string, OF_TURN(command),
     .text =
         "The command that starts the node when its turn comes. Without this "
         "key, the node starts at the beginning, with the usual command."},
    {"ask_itself", &request, OF_TURN(ask_itself), OF_TURN(ask_itself.is_given),
     .text = "A request that raftsim sends to the node in its turn, in the "
             "protocol of `client`. It is tried up to eight times, until the "
             "reply matches `ok`."},
    {"ask_first", &request, OF_TURN(ask_first), OF_TURN(ask_first.is_given),
     .text = "A request that raftsim then sends to node 1, in the same way. "
             "`{node}` is still the node whose turn it is."},
    {0},
};

static const struct sim_key form_keys[] = {
    {"first", OBJECT(turn_keys), OF_FILE(form.first), OF_FILE(form.has_turns),
     .text =
         "For a cluster whose nodes have to join it: what node 1 does in its "
         "turn. raftsim forms the cluster once, without faults, by giving each "
         "node a turn in order. Every run then begins with the resulting "
         "disks, which are cached in `$XDG_CACHE_HOME/raftsim/formed`."},
    {"others", OBJECT(turn_keys), OF_FILE(form.others), OF_FILE(form.has_turns),
     .text = "What each other node does in its turn."},
    {"program", &string, OF_FILE(form.program.command),
     .text = "A client program that runs once, after any turns of the nodes. "
             "Each of `programs` gets the files that it leaves."},
    {"turn_ms", &number, OF_FILE(form.turn_ms), .min = 1,
     .text = "The length of a turn (default: four of the longest election "
             "timeouts)."},
    {0},
};

static const struct sim_key setup_keys[] = {
    {"first", &string, OF_FILE(setup.first),
     .text =
         "For node 1: the command that replaces `others`, if that differs."},
    {"others", &string, OF_FILE(setup.others), .required = true,
     .text =
         "A command that prepares the disk of a node, and then exits with 0. "
         "It runs in the simulator, once before the node's first start."},
    {0},
};

static const struct sim_key leader_keys[] = {
    {"line", &string, OF_FILE(leader.line),
     .text = "Without `state`: a shell pattern for the whole line that a node "
             "prints when it has become the leader, such as `*became leader at "
             "term {term}`. Faults then hit that node. With `{term}`, which "
             "matches a number, Election Safety is checked too. If the server "
             "has several Raft groups, match the lines of only one."},
    {"status", &request, OF_FILE(leader.status),
     OF_FILE(leader.status.is_given),
     .text = "In place of that: a request that each node gets twice in an "
             "election timeout. Its `ok` matches only the reply of a leader, "
             "and may have `{term}`."},
    {0},
};

/* The keys without a text mean what they do in any request. */
static const struct sim_key admin_request_keys[] = {
    {"request", &string, OF_ADMIN(main.request), OF_ADMIN(main.is_given),
     .required = true},
    {"headers", &strings, .at = OF_ADMIN(main.headers)},
    {"body", &string, .at = OF_ADMIN(main.body)},
    {"ok", &string, .at = OF_ADMIN(main.ok)},
    {"refused", &strings, .at = OF_ADMIN(main.refused)},
    {"find", &request, OF_ADMIN(find), OF_ADMIN(find.is_given),
     .text =
         "In `admin`: a request that is sent first. In its `ok`, placeholders "
         "work, and `{found}` matches the last word that fits, such as a "
         "member's id. The main request can then use `{found}`."},
    {0},
};

static const struct sim_key admin_keys[] = {
    {"snapshot", OBJECT(admin_request_keys), OF_FILE(admin.snapshot),
     .text = "With `leader`: the request that makes a node take a snapshot. It "
             "turns the topic `snapshots` on."},
    {"transfer", OBJECT(admin_request_keys), OF_FILE(admin.transfer),
     .text = "The request that makes the leader transfer its leadership to "
             "`{node}`, for the topic `transfers`."},
    {"add", OBJECT(admin_request_keys), OF_FILE(admin.add),
     .text = "The request that adds the removed `{node}` again, which `remove` "
             "needs. raftsim then restarts that node."},
    {"remove", OBJECT(admin_request_keys), OF_FILE(admin.remove),
     .text = "The request that makes the leader remove the member `{node}`, "
             "for the topic `members`. Its `ok` has to mean that the change is "
             "committed. That node may exit until it is back."},
    {"join", &string, OF_FILE(admin.join),
     .text = "The command that starts a node once it has been added again "
             "(default: `command`). The node keeps its disk."},
    {0},
};

static const struct sim_key program_keys[] = {
    {"command", &string, OF_PROGRAM(command), .required = true,
     .text = "`programs` is a list of up to 16 client programs, each on a "
             "machine of its own. This command starts one."},
    {"success", &string, OF_PROGRAM(success),
     .text = "A shell pattern for the whole line that it prints and flushes "
             "after each write that has succeeded, such as `wrote *`. A run "
             "without such a line does not count, and progress is checked."},
    {"history", &scenario__flag, OF_PROGRAM(history),
     .text = "`true` if it prints its operations for raftsim to check. Those "
             "with an `end` then count as its successes."},
    {"restart_on_exit", &exit_codes, OF_PROGRAM(restart_on_exit),
     .max = MAX_EXIT_CODE,
     .text = "Exit codes after which it starts again. Any other code but 0 is "
             "a finding."},
    {"exit_codes", &pairs, OF_PROGRAM(exit_codes),
     .text = "An object that says what the exit code of each finding means, "
             "such as `{\"10\": \"a write is lost\"}`. Reports quote that."},
    {"after_start", &scenario__flag, OF_PROGRAM(after_start),
     .text = "`true` if it runs after each start of `{node}`, until it exits "
             "with 0."},
    {0},
};

static void check_exit_codes(struct scenario_reader *reader,
                             const struct sim_json_value *codes)
{
    if (codes == NULL || codes->kind != SIM_JSON_OBJECT) {
        return;
    }
    SIM_JSON_FOR_EACH (each, &reader->json, codes) {
        const char *name = sim_json_key(each);
        if (name[0] < '1' || name[strspn(name, "0123456789")] != '\0' ||
            strtoul(name, NULL, 10) > MAX_EXIT_CODE) {
            sim_json_refuse_key(&reader->json, each,
                                "write an exit code from 1 to %d as the key",
                                MAX_EXIT_CODE);
        }
    }
}

static void check_program(struct scenario_reader *reader,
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

static const struct sim_key_type program = {
    SIM_FORM_OBJECT, .keys = program_keys, .check = check_program};
static const struct sim_key_type programs = {
    LIST_OF(program, "programs, such as [{\"command\": \"./client\"}]"),
    .array = SIM_ARRAY(struct sim_server_programs, items)};

static const struct sim_key top_keys[] = {
    {"command", &string, OF_FILE(command),
     .text = "Required: the command that starts a node, also after a crash. No "
             "shell runs it; it is split at spaces outside of quotes. Paths "
             "are relative to the folder of the JSON file, and a program "
             "without a `/` is looked for on the `PATH`. It may be a wrapper "
             "that ends in `exec`."},
    {"upgrade", &string, OF_FILE(upgrade),
     .text = "The command of a new version. A node runs it once a scenario's "
             "action `upgrade` has stopped that node, also after later "
             "crashes. A test then has the topic `upgrade`, and runs `command` "
             "in all other topics."},
    {"election_timeout_ms", &range, OF_FILE(election_timeout_ms), .min = 1,
     .max = MAX_TIMEOUT_MS,
     .text = "Required: the server's election timeouts, as `[shortest, "
             "longest]`. raftsim scales the timing of its faults to them."},
    {"addresses", &strings, OF_FILE(addresses),
     .text = "Required: a list of each `HOST:PORT` at which other nodes reach "
             "a node. A host is an IPv4 address or a name, and names that are "
             "not in this list do not resolve. If a node has a host to itself, "
             "all ports of that host reach the node."},
    {"nodes", &range, OF_FILE(nodes), .min = 1, .max = MAX_NODES,
     .default_value = 3,
     .text = "The sizes of cluster that the server supports, as `[least, "
             "most]`, up to 9 (default: 3 or more)."},
    {"environment", &pairs, OF_FILE(environment),
     .text =
         "An object with environment variables. From your own environment, "
         "the program gets only `LD_LIBRARY_PATH`. `RAFTSIM_NODE` is the "
         "node's number. Unless you set them, `GOGC` is 400, and `PATH` is a "
         "simulated folder with the programs of your own `PATH`."},
    {"files", &pairs, OF_FILE(files),
     .text = "An object with the path and the text of each file, such as a "
             "configuration. These files are on each node's disk before its "
             "first start."},
    {"state", &scenario__flag, OF_FILE(state),
     .text = "`true` if the program has glue that shows its state."},
    {"features", .type = &features,
     .text =
         "With `state`: a list of `members` and `transfer`, if the glue takes "
         "those lines. Beside `members`, add `learners` and `joint` if the "
         "Raft has them, and `members_at_commit` if a change takes effect only "
         "when it is committed. Give the first members to the command as "
         "`{members(,){node}}`. Any other node has to wait until it is added."},
    {"shows_vote", &scenario__flag, OF_FILE(shows_vote), .default_value = true,
     .text = "`false` if the glue cannot show the vote."},
    {"snapshots", &scenario__flag, OF_FILE(snapshots),
     .text = "`true` if the glue shows snapshots."},
    {"max_command_length", &number, OF_FILE(max_command_length),
     .min = MIN_COMMAND_LENGTH,
     .text = "The length of the longest command or `{value}` that the server "
             "accepts, at least 14. Without this key, a test sends up to 340 "
             "characters, and 82,000 in `test/large-values`, which the server "
             "may refuse. If a test fails only because the server has a lower "
             "limit, raftsim prints the limit in place of the failure."},
    {"leases", &scenario__flag, OF_FILE(leases),
     .text = "`true` if the server reads by lease. Tests then do not let the "
             "nodes' monotonic clocks drift apart."},
    {"detects_damage", &scenario__flag, OF_FILE(detects_damage),
     .text =
         "`true` if the server notices a flipped bit in its files, and then "
         "ends or repairs itself. A test then has the topic `corruption`."},
    {"client", OBJECT(client_keys), OF_FILE(client),
     .given = OF_FILE(client.is_given)},
    {"programs", &programs, .at = OF_FILE(programs)},
    {"leader", OBJECT(leader_keys)},
    {"admin", OBJECT(admin_keys)},
    {"form", OBJECT(form_keys), .given = OF_FILE(form.is_given)},
    {"setup", OBJECT(setup_keys)},
    {"restart_on_exit", &exit_codes, OF_FILE(restart_on_exit),
     .max = MAX_EXIT_CODE,
     .text = "A list of exit codes with which the server ends on purpose. "
             "raftsim then restarts it after an election timeout. A panic, a "
             "failed assertion or an uncaught exception still fails the run, "
             "and so does a member "
             "that keeps exiting once the faults are over."},
    {"package", &string, OF_FILE(package),
     .text = "What to install if the program is not on the `PATH`. raftsim "
             "prints it in the error."},
    {0},
};

/* --- across keys ---------------------------------------------------------- */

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
    return lacks(reader, sim_json_top(&reader->json), top_keys, name);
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
        out->framing_json =
            memcpy(scenario__allocate(reader, size + 1, 1),
                   ((struct server_reader *)reader)->text + value->begin, size);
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
        read_string(reader, encoded, &(struct sim_key){.type = &encoding},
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

static void check_admin_request(struct scenario_reader *reader,
                                const struct sim_json_value *item)
{
    const struct sim_json_value *find = get(reader, item, "find");
    const struct sim_json_value *found = get(reader, find, "ok");
    if (needs_ok(reader) && lacks(reader, item, admin_request_keys, "ok")) {
        sim_json_refuse(&reader->json, item, "this protocol needs \"ok\"");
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
    const struct sim_json_value *item = sim_json_first(&reader->json, admin);
    for (; item != NULL; item = sim_json_next(&reader->json, item)) {
        check_admin_request(reader, item);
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

static const struct sim_key_type top_type = {
    SIM_FORM_OBJECT, .keys = top_keys,
    .hint = "write {...} with the keys in 'raftsim help native'",
    .check = check_top};
const struct sim_key sim_key_server_file = {.type = &top_type};

/* --- the file ------------------------------------------------------------- */

static bool is_digit(char byte)
{
    return byte >= '0' && byte <= '9';
}

/* Returns whether it is the 0 of "01", or the point of "1.". */
static bool is_extra_char(const char *text, size_t at)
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
                   (is_inside ? bytes == 0 : is_extra_char(copy, at))) {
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
static int64_t server_key_lead(const struct sim_json *json)
{
    const struct sim_json_value *each =
        sim_json_first(json, sim_json_top(json));
    int64_t lead = 0;
    for (; each != NULL; each = sim_json_next(json, each)) {
        lead += sim_key_below(&sim_key_server_file, sim_json_key(each)) != NULL;
        lead -= sim_key_below(&sim_key_top, sim_json_key(each)) != NULL;
    }
    return lead;
}

/* Returns whether a top-level key is a server's, and not a scenario's in any
 * spelling. */
static bool has_server_only_key(const struct sim_json *json)
{
    struct sim_keys of_scenario;
    sim_keys_below(&sim_key_top, &of_scenario);
    SIM_JSON_FOR_EACH (each, json, sim_json_top(json)) {
        const char *name = sim_json_key(each);
        if (sim_key_below(&sim_key_server_file, name) != NULL &&
            sim_key_meant(&of_scenario, name) == NULL) {
            return true;
        }
    }
    return false;
}

bool sim_is_server_file(const char *text, size_t size)
{
    struct sim_json json;
    char *copy = NULL;
    bool is_one = open_leniently(&json, text, size, &copy) &&
                  server_key_lead(&json) > 0 && has_server_only_key(&json);
    sim_json_close(&json, NULL);
    free(copy);
    return is_one;
}

static void find_problems(struct sim_json *json);

static const struct scenario_format format = {&sim_key_server_file, "native",
                                              find_problems, NULL};

static void find_problems(struct sim_json *json)
{
    struct sim_scenario *owner = sim_calloc(1, sizeof *owner);
    owner->memory = sim_calloc(1, sizeof *owner->memory);
    struct server_reader whole = {
        {*json, &format, owner, .gives_no_advice = true}, json->text};
    struct sim_server_file values = {0};
    scenario__set_defaults(top_keys, &values);
    scenario__read(&whole.base, sim_json_top(json), format.top, &values);
    *json = whole.base.json;
    sim_scenario_free(owner);
}

bool sim_server_file_read(const char *text, size_t size,
                          struct sim_server_file *file,
                          struct sim_scenario_problems *problems)
{
    struct sim_scenario_memory memory = {0};
    struct sim_scenario owner = {.memory = &memory};
    struct server_reader whole = {{.format = &format, .scenario = &owner},
                                  text};
    struct scenario_reader *reader = &whole.base;
    struct sim_server_file values = {0};
    char *copy = NULL;
    scenario__set_defaults(top_keys, &values);
    if (open_leniently(&reader->json, text, size, &copy)) {
        const struct sim_json_value *value = sim_json_top(&reader->json);
        if (server_key_lead(&reader->json) < 0 &&
            !scenario__has(reader, value, "command")) {
            sim_json_refuse(&reader->json, value,
                            "this is a scenario, not a server's file; give it "
                            "without --node");
        } else {
            scenario__read(reader, value, format.top, &values);
        }
    }
    reader->json.text = text; /* It has the line breaks to count. */
    sim_json_close(&reader->json, problems);
    if (file != NULL) {
        *file = values;
    }
    for (size_t i = 0; file == NULL && i < memory.count; i++) {
        free(memory.blocks[i]);
    }
    free(memory.blocks);
    free(copy);
    return problems->count == 0;
}
