/* The page about the file of the native kit. Its tables are also those of
 * tools/manual/native.md. */
#include "tools/command/subcommands/help/key_tables.h"

static const struct help_line description[] = {
    {NULL, "--node FILE.json runs a server's binary as it is, with its "
           "threads, timers, sockets and files. The file says how a node "
           "starts, and has a \"client\", \"state\": true, or both. native.md "
           "in the manual has examples and the limits, and 'raftsim help' says "
           "where it is installed."},
    {NULL, NULL},
};

static const struct help_line keys[] = {
    {"command",
     "Required: how a node starts, also after a crash. It is split at spaces "
     "outside of quotes, without a shell. Paths count from the file's folder, "
     "and a program without a `/` is looked for on the `PATH`."},
    {"election_timeout_ms", "Required: the server's `[shortest, longest]`. "
                            "Scenarios are scaled to them."},
    {"addresses",
     "Required: a list of each `HOST:PORT` at which other nodes reach a node. "
     "A host is an address of IPv4, or a name, which only this list resolves. "
     "A host that only one node has leads there with any port."},
    {"nodes", "`[least, most]` of the cluster's size, up to 9 (default: 3 or "
              "more)."},
    {"environment",
     "An object of variables. Of the real ones, the program gets only "
     "`LD_LIBRARY_PATH`. `RAFTSIM_NODE` is the node's number."},
    {"files", "An object of paths and their texts, such as a configuration. "
              "They are on each node's disk before its first start."},
    {"state", "`true` if the program has glue that shows its state."},
    {"shows_vote", "`false` if the glue cannot show the vote."},
    {"snapshots", "`true` if the glue shows snapshots."},
    {"max_command_length",
     "The most characters that the server takes in a command or `{value}`, "
     "from 14. Without it, they have up to 340 in tests, and more if a "
     "scenario has values of over 64 bytes. If a test fails, raftsim looks "
     "for such a limit, and prints it in place of the failure."},
    {"leases", "`true` if the server reads by lease. Tests then keep the "
               "monotonic clocks together."},
    {"client.protocol",
     "`redis`, `http`, or `lines` for one line in each direction."},
    {"client.port", "A string with the port for clients (default: that of the "
                    "first address)."},
    {"client.pipelines",
     "`true` if a server for Redis takes a request before it has "
     "answered the one before. Replies that are out of order then "
     "fail."},
    {"client.write", "A request with `{key}` and `{value}`, which any node may "
                     "get (default for Redis: `SET {key} {value}`)."},
    {"client.read",
     "A request with `{key}` (default for Redis: `GET {key}`). The value may "
     "stand anywhere in the reply, but must not be encoded."},
    {"form.first",
     "For a cluster that forms by joining: the turn of node 1. The nodes take "
     "their turns once, in order and without faults. Each run begins with the "
     "disks after that, which are cached in `$XDG_CACHE_HOME/raftsim/formed`."},
    {"form.others", "The turn of each other node."},
    {"form.turn_ms", "The length of a turn (default: four of the longest "
                     "election timeouts)."},
    {"comment", "Any text."},
    {NULL, NULL},
};

static const struct help_line request[] = {
    {"request", "The command of Redis, the method and path of HTTP, or the "
                "line."},
    {"headers", "For HTTP: a list of headers, such as `Host: kv.example`. "
                "They replace raftsim's, except for `Content-Length`."},
    {"body", "For HTTP: the body. Unless a header gives its type, that is JSON "
             "if it begins with `{`, `[` or `\"`, and else plain text."},
    {"ok",
     "A pattern, as in the shell, of the reply that means success. A reply of "
     "HTTP is its status and body, as in `200 done`; redirects are not "
     "followed. A string of Redis is its size and text, as in `$2 no`. After "
     "any other reply, or none, a write may still take effect. A late reply "
     "counts: clients hang up after ten of the longest election timeouts, but "
     "32 of each node wait for a hundred (default for Redis: "
     "`+OK`, and any string for a read; for HTTP: `2?? *`)."},
    {"missing", "A pattern of a read's reply if the key has no value (default "
                "for Redis: `$-1`, `*-1` and `_`; for HTTP: `404 *`)."},
    {"refused", "A list of patterns of replies after which a write certainly "
                "has no effect."},
    {NULL, NULL},
};

static const struct help_line turn[] = {
    {"command", "The node starts only in its turn, with this command. Without "
                "it, the usual one runs from the beginning."},
    {"ask_itself", "A request in the protocol of `client`, which the node gets "
                   "in its turn, up to eight times until the reply is `ok`."},
    {"ask_first", "Such a request to node 1, after that. `{node}` is still the "
                  "node whose turn it is."},
    {NULL, NULL},
};

static const struct help_line placeholders[] = {
    {"{node}",
     "The node's number, from 1. Placeholders work in commands, addresses, the "
     "port, files, values of variables and requests, but not in patterns. "
     "Braces stay as they are in JSON, and in such as `[0-9]{3}`, "
     "`${home}` and `%d{yyyy}`."},
    {"{nodes}", "The number of nodes."},
    {"{7000+node}", "A sum; also such as `{node-1}` and `{5000+10*node}`."},
    {"{all(,)TEXT}", "`TEXT` for each node, with the separator that is in the "
                     "parentheses, as in `{all(,)127.0.0.1:{7000+node}}`."},
    {"{peers(,)TEXT}", "The same for each other node."},
    {"{key}", "In a client's request: the key."},
    {"{value}", "In a write: the value, a word of letters and digits."},
    {"{literal:node}", "`{node}`, and likewise any other text in braces."},
    {NULL, NULL},
};

static const struct help_line glue[] = {
    {"state FROM",
     "Write the line `ROLE TERM VOTE COMMIT`, such as `leader 3 1 17`; then "
     "`snapshot INDEX TERM` if there is one; then `INDEX TERM TEXT` for each "
     "entry from the index `FROM` on, which may be far beyond the log; and "
     "then `.`. `TEXT` is anything that contains the entry's command. Until "
     "the Raft has recovered its state, write only the `.`."},
    {"propose WORD", "Make the leader append the word, which you may wrap. Do "
                     "not let that hold up the next line. With a `client`, "
                     "this line does not come."},
    {"compact", "Take a snapshot, or ignore the line."},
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
    .chapter = '7',
    .purpose = "the file that runs a server in C, C++ or Rust as it is",
    .sections = (const struct help_section[]){{"DESCRIPTION", description},
                                              {NULL, NULL}},
    .more = print_rest,
    .table = print_table,
};
