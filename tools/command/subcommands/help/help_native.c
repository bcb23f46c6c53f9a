/* The page about the file of the native kit. Its tables are also those of
 * tools/manual/native.md. */
#include "tools/command/schema/key_tables.h"

static const struct help_line description[] = {
    {NULL, "--node FILE.json runs a server's binary as it is, with its "
           "threads, timers, sockets and files. The file says how a node "
           "starts, and has a \"client\", \"state\": true, or both. "
           "'raftsim help native' has examples and the limits."},
    {NULL, NULL},
};

static const struct help_line keys[] = {
    {"command",
     "Required: the command that starts a node, also after a crash. No shell "
     "runs it; it is split at spaces outside of quotes. Paths are relative "
     "to the folder of the JSON file, and a program without a `/` is looked "
     "for on the `PATH`."},
    {"upgrade",
     "The command of a new version. A node runs it once a scenario's action "
     "`upgrade` has stopped that node, also after later crashes. A test then "
     "has the topic `upgrade`, and runs `command` in all other topics."},
    {"election_timeout_ms",
     "Required: the server's election timeouts, as `[shortest, longest]`. "
     "raftsim scales the timing of its faults to them."},
    {"addresses",
     "Required: a list of each `HOST:PORT` at which other nodes reach a "
     "node. A host is an IPv4 address or a name, and names that are not in "
     "this list do not resolve. If a node has a host to itself, all ports of "
     "that host reach the node."},
    {"nodes",
     "The sizes of cluster that the server supports, as `[least, most]`, up "
     "to 9 (default: 3 or more)."},
    {"environment",
     "An object with environment variables. From your own environment, the "
     "program gets only `LD_LIBRARY_PATH`. `RAFTSIM_NODE` is the node's "
     "number, and `GOGC` is 400 unless you set it."},
    {"files",
     "An object with the path and the text of each file, such as a "
     "configuration. These files are on each node's disk before its first "
     "start."},
    {"state", "`true` if the program has glue that shows its state."},
    {"features",
     "With `state`: a list of `members` and `transfer`, if the glue takes "
     "those lines. Beside `members`, add `learners` and `joint` if the Raft "
     "has them, and `members_at_commit` if a change takes effect only when it "
     "is committed. Give the first members to the command as "
     "`{members(,){node}}`. Any other node has to wait until it is added."},
    {"shows_vote", "`false` if the glue cannot show the vote."},
    {"snapshots", "`true` if the glue shows snapshots."},
    {"max_command_length",
     "The length of the longest command or `{value}` that the server "
     "accepts, at least 14. Without this key, a test sends up to 340 "
     "characters, and 82,000 in `test/large-values`, which the server may "
     "refuse. If a test fails only because the server has a lower limit, "
     "raftsim prints "
     "the limit in place of the failure."},
    {"leases",
     "`true` if the server reads by lease. Tests then do not let the nodes' "
     "monotonic clocks drift apart."},
    {"detects_damage",
     "`true` if the server notices a flipped bit in its files, and then ends "
     "or repairs itself. A test then has the topic `corruption`."},
    {"client.protocol",
     "`redis`, `http`, `lines` for one line in each direction, `raw` for "
     "any other bytes, which are sent as they stand, or `glue` if glue in the "
     "server takes the writes and reads. `glue` needs no other key."},
    {"client.until",
     "For `raw`: a list of shell patterns. A reply is whole as soon as one of "
     "them matches all that has come (default: when the server hangs up, or "
     "after one frame)."},
    {"client.frame.length",
     "For `raw`, if a reply comes in frames that begin with their length: the "
     "form of that number, such as `be32`. Patterns then see the frames "
     "without their lengths, and with `%00` to `%FF` for `%` and each byte "
     "that is not printable ASCII."},
    {"client.frame.before",
     "The number of bytes before the length (default: none)."},
    {"client.frame.extra",
     "The number of bytes that the length does not count, or negative if it "
     "counts more (default: none)."},
    {"client.frame.counts_itself",
     "`true` if the length also counts its own bytes."},
    {"client.port", "A string with the port for clients (default: that of the "
                    "first address)."},
    {"client.pipelines",
     "For Redis: `true` if the server accepts a request before it has "
     "answered the previous one. A reply that is out of order then fails the "
     "run."},
    {"client.write",
     "The request that writes, with `{key}` and `{value}`. Clients send it "
     "to any node (default for Redis: `SET {key} {value}`)."},
    {"client.read",
     "The request that reads, with `{key}` (default for Redis: `GET {key}`). "
     "The value may stand anywhere in the reply, also twice. Two different "
     "values fail the run."},
    {"client.append",
     "A request that adds `{value}` to the end of what `{key}` has, if "
     "anything. It shows a write that is applied twice. The reply to a read "
     "then has to have each value once, in their order. For Redis, `{}` means "
     "`APPEND {key} {value}`."},
    {"client.delete",
     "A request that removes `{key}`. It shows a snapshot that is merged into "
     "the state. For Redis, `{}` means `DEL {key}`."},
    {"client.stale_reads",
     "`true` if a read may return an old value. Linearizability is then not "
     "checked. A read still fails with a value that was never written, and so "
     "does an acknowledged write that no node returns at the end of a run."},
    {"leader.line",
     "Without `state`: a shell pattern for the whole line that a node prints "
     "when it has become the leader, such as `*became leader at term {term}`. "
     "Faults then hit that node. With `{term}`, which matches a number, "
     "Election Safety is checked too. If the server has several Raft groups, "
     "match the lines of only one."},
    {"leader.status",
     "In place of that: a request that each node gets twice in an election "
     "timeout. Its `ok` matches only the reply of a leader, and may have "
     "`{term}`."},
    {"admin.snapshot",
     "With `leader`: the request that makes a node take a snapshot. It turns "
     "the topic `snapshots` on."},
    {"admin.transfer",
     "The request that makes the leader transfer its leadership to `{node}`, "
     "for the topic `transfers`."},
    {"admin.remove",
     "The request that makes the leader remove the member `{node}`, for the "
     "topic `members`. Its `ok` has to mean that the change is committed. That "
     "node may exit until it is back."},
    {"admin.add", "The request that adds the removed `{node}` again, which "
                  "`remove` needs. raftsim then restarts that node."},
    {"admin.join",
     "The command that starts a node once it has been added again (default: "
     "`command`). The node keeps its disk."},
    {"form.first",
     "For a cluster whose nodes have to join it: what node 1 does in its "
     "turn. raftsim forms the cluster once, without faults, by giving each "
     "node a turn in order. Every run then begins with the resulting disks, "
     "which are cached in `$XDG_CACHE_HOME/raftsim/formed`."},
    {"form.others", "What each other node does in its turn."},
    {"form.turn_ms", "The length of a turn (default: four of the longest "
                     "election timeouts)."},
    {"setup.others",
     "A command that prepares the disk of a node, and then exits with 0. It "
     "runs in the simulator, once before the node's first start."},
    {"setup.first", "Such a command for node 1, if that differs."},
    {"restart_on_exit",
     "A list of exit codes with which the server ends on purpose. raftsim then "
     "restarts it after an election timeout. A panic or an uncaught exception "
     "still fails the run, and so does a member that keeps exiting once the "
     "faults are over."},
    {"package", "What to install if the program is not on the `PATH`. raftsim "
                "prints it in the error."},
    {"comment", "Any text."},
    {NULL, NULL},
};

static const struct help_line request[] = {
    {"request",
     "The command for Redis, the method and path for HTTP, or the text for "
     "`lines` and `raw`."},
    {"headers", "For HTTP: a list of headers, such as `Host: kv.example`. "
                "They replace raftsim's, except for `Content-Length`."},
    {"body",
     "For HTTP: the body. Unless a header gives its type, it is sent as JSON "
     "if it begins with `{`, `[` or `\"`, and otherwise as plain text."},
    {"ok",
     "A shell pattern that matches the reply to a successful request "
     "(default for Redis: `+OK`, and any string for a read; for HTTP: `2?? "
     "*`). An HTTP reply is matched as its status and body, such as `200 "
     "done`, and redirects are not followed. A Redis string is matched as "
     "its size and text, such as `$2 no`. After any other reply, or none, a "
     "write may still take effect. Clients wait for ten of the longest "
     "election timeouts. Up to 32 clients of each node wait ten times as "
     "long, so that late replies are checked too."},
    {"missing",
     "A pattern that matches the reply to a read of a key without a value "
     "(default for Redis: `$-1`, `*-1` and `_`; for HTTP: `404 *`). A test "
     "counts the reads that fit neither pattern. If a pattern does not fit in "
     "a run without faults either, raftsim shows the replies in place of a "
     "stall, and exits with 2."},
    {"encoding",
     "For a read: `base64` or `hex`, if the reply has the value in that form."},
    {"refused", "A list of patterns for replies which mean that a write, or a "
                "change of the members, certainly has "
                "no effect."},
    {"find", "In `admin`: a request that is sent first. In its `ok`, "
             "placeholders work, "
             "and `{found}` matches the last word that fits, such as a "
             "member's id. The "
             "main request can then use `{found}`."},
    {NULL, NULL},
};

static const struct help_line turn[] = {
    {"command",
     "The command that starts the node when its turn comes. Without this "
     "key, the node starts at the beginning, with the usual command."},
    {"ask_itself",
     "A request that raftsim sends to the node in its turn, in the protocol "
     "of `client`. It is tried up to eight times, until the reply matches "
     "`ok`."},
    {"ask_first",
     "A request that raftsim then sends to node 1, in the same way. `{node}` "
     "is still the node whose turn it is."},
    {NULL, NULL},
};

static const struct help_line placeholders[] = {
    {"{node}",
     "The node's number, from 1. Placeholders work in commands, addresses, "
     "the port, files, values of variables and requests, but not in "
     "patterns. Other braces stay as they are, such as those of JSON, "
     "`[0-9]{3}`, `${home}` and `%d{yyyy}`."},
    {"{nodes}", "The number of nodes."},
    {"{7000+node}",
     "The result of the sum. `{node-1}` and `{5000+10*node}` work too."},
    {"{all(,)TEXT}",
     "`TEXT` once for each node, joined by the separator in the parentheses, "
     "as in `{all(,)127.0.0.1:{7000+node}}`."},
    {"{peers(,)TEXT}", "The same for each other node."},
    {"{members(,)TEXT}",
     "The same for each first member; in `admin.join`, for each current one."},
    {"{generation}", "How often the node has been added again, as for the name "
                     "of a new data folder."},
    {"{key}", "In a client's request: the key."},
    {"{value}", "In a write: the value, a word of letters and digits."},
    {"{id}", "In a client's request: a number that no other request has."},
    {"{base64:TEXT}", "`TEXT` in base64, as in `{base64:{key}}`. `{hex:TEXT}` "
                      "gives hexadecimal digits."},
    {"{length:TEXT}", "The number of bytes in `TEXT`."},
    {"{be32:NUMBER}",
     "In a `raw` request: the number as four big-endian bytes, as in "
     "`{be32:{length:TEXT}}TEXT`. There are also `u8`, `be16` and `be64`, and "
     "`le16`, `le32` and `le64` for little-endian."},
    {"{bytes:DIGITS}", "In a `raw` request: the bytes that hexadecimal digits "
                       "stand for, as in `{bytes:00ff}`."},
    {"{literal:node}",
     "The text `{node}` itself. This works for any text that has to stay in "
     "braces."},
    {NULL, NULL},
};

static const struct help_line glue[] = {
    {"state FROM",
     "Write the line `ROLE TERM VOTE COMMIT`, such as `leader 3 1 17`. If "
     "there is a snapshot, write `snapshot INDEX TERM`. Then write `INDEX "
     "TERM TEXT` for each entry from the index `FROM` on, where `TEXT` is "
     "anything that contains the entry's command. `FROM` may be far beyond "
     "the end of the log. Finish with a line that holds only `.`. Until the "
     "Raft has recovered its state, write only the `.`."},
    {"propose WORD",
     "Make the leader append the word, which you may wrap. Go on reading "
     "lines without waiting for the commit. With a `client`, this line does "
     "not come."},
    {"compact", "Take a snapshot, or ignore the line."},
    {"change VOTERS LEARNERS",
     "With the feature `members`: ask the leader for one step towards these "
     "members, as in `change 1,2,4 -`, where `-` is none. The line is repeated "
     "until the log has them. Show such an entry with the `TEXT` `@members "
     "1,2,4`, perhaps followed by learners and old voters, or as `@add 4` or "
     "`@remove 4`. In C, see `raftsim_serve_with()`."},
    {"transfer NODE",
     "With the feature `transfer`: ask the leader to transfer its leadership "
     "to that node, or to any if that is 0."},
    {NULL, NULL},
};

static const struct help_line service[] = {
    {"write KEY WORD",
     "Do what a client's write to this node would do, and wait for the "
     "result. Answer with the line `ok`, `refused` if the write certainly has "
     "no effect, or `unknown`. Each request has a connection of its own, and "
     "several may wait at once."},
    {"append KEY WORD", "With `client.append`: add the word to the end of what "
                        "the key has, and answer as for a write."},
    {"delete KEY",
     "With `client.delete`: remove the key, and answer as for a write."},
    {"read KEY",
     "Do the same for a read. Answer `ok TEXT`, where `TEXT` is anything that "
     "contains the word, `missing` if the key has no value, or `unknown`."},
    {NULL, NULL},
};

static const struct key_rows tables[] = {
    {"keys", "KEYS", "key | value", keys},
    {"request", "KEYS OF A REQUEST", "key of a request | value", request},
    {"turn", "KEYS OF A TURN", "key of a turn | value", turn},
    {"placeholders", "PLACEHOLDERS", "placeholder | what it becomes",
     placeholders},
    {"glue", "LINES THAT THE GLUE READS FROM 127.0.0.1:1", "line | what to do",
     glue},
    {"service", "LINES THAT THE PROTOCOL glue SENDS TO 127.0.0.1:2",
     "line | what to do", service},
    {NULL, NULL, NULL, NULL},
};

static void print_rest(const struct help_format *format, FILE *out)
{
    key_rows_print_all(tables, format, out);
}

static bool print_table(const char *name, FILE *out)
{
    return key_rows_print_one(tables, "native", name, out);
}

const struct help_page help_native = {
    .name = "native",
    .man_section = '7',
    .purpose = "the file that runs a server in C, C++ or Rust as it is",
    .sections = (const struct help_section[]){{"DESCRIPTION", description},
                                              {NULL, NULL}},
    .more = print_rest,
    .table = print_table,
};
