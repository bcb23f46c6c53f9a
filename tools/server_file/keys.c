/* The keys of a server's file, which also make `raftsim help native`. */
#include <stddef.h>

#include "sim/scenario/reader.h"
#include "tools/server_file/internal.h"
#include "tools/server_file/server_file.h"

#define MAX_TIMEOUT_MS 150000
#define MAX_NODES 9

/* raftsim's shortest commands have five bytes. */
#define MIN_COMMAND_LENGTH 14

/* clang-format off */
#define KEYWORDS(...) \
    SIM_FORM_KEYWORD, .keywords = (const struct sim_keyword[]){__VA_ARGS__, {0}}
#define LIST_OF(type, how) \
    SIM_FORM_LIST, .item = &(type), .hint = "write " how, \
    .if_empty = "this list is empty; write " how
#define FEATURE(name) \
    {#name, .value = offsetof(struct sim_server_file, features.name)}
/* clang-format on */

static const struct sim_key_type string = {SIM_FORM_TEXT,
                                           .read = server__read_string};
static const struct sim_key_type number = {SIM_FORM_COUNT,
                                           .parse = server__parse_number};
static const struct sim_key_type offset = {SIM_FORM_COUNT,
                                           .parse = server__parse_offset};
static const struct sim_key_type range = {
    SIM_FORM_RANGE, .item = &number,
    .hint = "write the minimum and the maximum, as in [3, 5]",
    .if_falling =
        "the minimum must come first, but it is larger than the maximum",
    .read = server__read_range};
static const struct sim_key_type strings = {
    LIST_OF(string, "one or more strings, in brackets"),
    .array = SIM_ARRAY(struct sim_server_strings, items)};
static const struct sim_key_type pairs = {
    SIM_FORM_OBJECT, .item = &string,
    .hint = "write {...} with names and their strings",
    .read = server__read_pairs};
static const struct sim_key_type exit_codes = {
    SIM_FORM_LIST, .item = &scenario__count,
    .array = SIM_ARRAY(struct sim_server_codes, items),
    .hint = "write exit codes, such as [1]"};

const struct sim_key_type server__protocol = {
    KEYWORDS({"redis", .value = SIM_SERVER_REDIS},
             {"http", .value = SIM_SERVER_HTTP},
             {"lines", .value = SIM_SERVER_LINES},
             {"raw", .value = SIM_SERVER_RAW},
             {"glue", .value = SIM_SERVER_GLUE}),
    .parse = scenario__parse_keyword};
const struct sim_key_type server__encoding = {
    KEYWORDS({.name = "base64"}, {.name = "hex"})};
static const struct sim_key_type length = {
    KEYWORDS({.name = "u8"}, {.name = "be16"}, {.name = "be32"},
             {.name = "be64"}, {.name = "le16"}, {.name = "le32"},
             {.name = "le64"}),
    .read = server__read_string};
static const struct sim_key_type feature = {KEYWORDS(
    FEATURE(members), FEATURE(transfer), FEATURE(learners), FEATURE(joint),
    FEATURE(members_at_commit), FEATURE(requests_at_any_node))};
static const struct sim_key_type features = {
    LIST_OF(feature, "features, such as [\"members\"]"),
    .read = server__read_flags};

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

const struct sim_key server__request_keys[] = {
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
                                            .keys = server__request_keys};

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

const struct sim_key server__client_keys[] = {
    {"protocol", &server__protocol, OF_CLIENT(protocol), .required = true,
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
     .text = "For `raw`: a list of shell patterns. A reply is complete once "
             "the bytes received so far match one of them (default: when the "
             "server hangs up, or after one frame)."},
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

const struct sim_key server__leader_keys[] = {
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
const struct sim_key server__admin_request_keys[] = {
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

const struct sim_key server__admin_keys[] = {
    {"snapshot", OBJECT(server__admin_request_keys), OF_FILE(admin.snapshot),
     .text = "With `leader`: the request that makes a node take a snapshot. It "
             "turns the topic `snapshots` on."},
    {"transfer", OBJECT(server__admin_request_keys), OF_FILE(admin.transfer),
     .text = "The request that makes the leader transfer its leadership to "
             "`{node}`, for the topic `transfers`."},
    {"add", OBJECT(server__admin_request_keys), OF_FILE(admin.add),
     .text = "The request that adds the removed `{node}` again, which `remove` "
             "needs. raftsim then restarts that node."},
    {"remove", OBJECT(server__admin_request_keys), OF_FILE(admin.remove),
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
     .max = SERVER_MAX_EXIT_CODE,
     .text = "Exit codes after which it starts again. Any other code but 0 "
             "fails the run."},
    {"exit_codes", &pairs, OF_PROGRAM(exit_codes),
     .text = "An object that says what each failing exit code means, "
             "such as `{\"10\": \"a write is lost\"}`. Reports quote that."},
    {"after_start", &scenario__flag, OF_PROGRAM(after_start),
     .text = "`true` if it runs after each start of `{node}`, until it exits "
             "with 0."},
    {0},
};

static const struct sim_key_type program = {
    SIM_FORM_OBJECT, .keys = program_keys, .check = server__check_program};
static const struct sim_key_type programs = {
    LIST_OF(program, "programs, such as [{\"command\": \"./client\"}]"),
    .array = SIM_ARRAY(struct sim_server_programs, items)};

const struct sim_key server__top_keys[] = {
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
         "when it is committed. Add `requests_at_any_node` if a node that does "
         "not lead refuses such requests by itself. Give the first members to "
         "the command as "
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
    {"commits_on_half", &scenario__flag, OF_FILE(commits_on_half),
     .text = "`true` if the server commits on half of an even number of "
             "voters, except during a change of the members."},
    {"drops_requests", &scenario__flag, OF_FILE(drops_requests),
     .text = "`true` if the server drops requests on purpose even in a healthy "
             "cluster, and relies on its clients to retry them."},
    {"leases", &scenario__flag, OF_FILE(leases),
     .text = "`true` if the server reads by lease. Tests then do not let the "
             "nodes' monotonic clocks drift apart."},
    {"detects_damage", &scenario__flag, OF_FILE(detects_damage),
     .text =
         "`true` if the server notices a flipped bit in its files, and then "
         "ends or repairs itself. A test then has the topic `corruption`."},
    {"client", OBJECT(server__client_keys), OF_FILE(client),
     .given = OF_FILE(client.is_given)},
    {"programs", &programs, .at = OF_FILE(programs)},
    {"leader", OBJECT(server__leader_keys)},
    {"admin", OBJECT(server__admin_keys)},
    {"form", OBJECT(form_keys), .given = OF_FILE(form.is_given)},
    {"setup", OBJECT(setup_keys)},
    {"restart_on_exit", &exit_codes, OF_FILE(restart_on_exit),
     .max = SERVER_MAX_EXIT_CODE,
     .text = "A list of exit codes with which the server ends on purpose. "
             "raftsim then restarts it after an election timeout. A panic, a "
             "failed assertion or an uncaught exception still fails the run, "
             "and so does a member that keeps exiting once the faults are "
             "over."},
    {"package", &string, OF_FILE(package),
     .text = "What to install if the program is not on the `PATH`. raftsim "
             "prints it in the error."},
    {0},
};

static const struct sim_key_type top_type = {
    SIM_FORM_OBJECT, .keys = server__top_keys,
    .hint = "write {...} with the keys in 'raftsim help native'",
    .check = server__check_top};
const struct sim_key sim_key_server_file = {.type = &top_type};
