/* The help page, and the manual's tables, about the JSON file that runs a
 * native server (a compiled binary) under raftsim. */
#include <assert.h>

#include "sim/base/text.h"
#include "sim/scenario/keys.h"
#include "tools/command/cli/schema/key_tables.h"
#include "tools/server_file/server_file.h"

static const struct help_line description[] = {
    {NULL, "--node FILE.json runs a server's binary as it is, with its "
           "threads, timers, sockets and files. The file says how a node "
           "starts, and has a \"client\", \"programs\" or \"state\": true. "
           "'raftsim help native' has examples and the limits."},
    {NULL, NULL},
};

/* Rows of help for the keys of the whole file, of a request to the server, and
 * of a "turn": what one node does when raftsim first forms the cluster, node by
 * node. make_rows() fills them. */
static struct help_line file_keys[SIM_MAX_KEYS], request_keys[SIM_MAX_KEYS],
    turn_keys[SIM_MAX_KEYS];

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

static const struct help_line glue_control_lines[] = {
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

static const struct help_line glue_client_lines[] = {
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
    {"keys", "KEYS", "key | value", file_keys},
    {"request", "KEYS OF A REQUEST", "key of a request | value", request_keys},
    {"turn", "KEYS OF A TURN", "key of a turn | value", turn_keys},
    {"placeholders", "PLACEHOLDERS", "placeholder | what it becomes",
     placeholders},
    {"glue", "LINES THAT THE GLUE READS FROM 127.0.0.1:1", "line | what to do",
     glue_control_lines},
    {"service", "LINES THAT THE PROTOCOL glue SENDS TO 127.0.0.1:2",
     "line | what to do", glue_client_lines},
    {NULL, NULL, NULL, NULL},
};

/* Writes a line for each key of `object`, and returns the next free line. A key
 * without a description is replaced by its nested keys, as in "client.port". */
/* NOLINTNEXTLINE(misc-no-recursion): keys are nested. */
static struct help_line *add_rows(struct help_line *line, const char *prefix,
                                  const struct sim_key *object)
{
    const struct sim_key_type *type =
        object->type->form == SIM_FORM_LIST ? object->type->item : object->type;
    assert(type->keys != NULL);
    for (const struct sim_key *key = type->keys; !sim_key_is_end(key); key++) {
        if (key->text != NULL) {
            *line++ = (struct help_line){sim_format("%s%s", prefix, key->name),
                                         key->text};
        } else {
            line = add_rows(line, sim_phrase("%s%s.", prefix, key->name).text,
                            key);
        }
    }
    return line;
}

static const struct sim_key *find_nested_key(const char *outer,
                                             const char *inner)
{
    return sim_key_below(sim_key_below(&sim_key_server_file, outer), inner);
}

static void make_rows(void)
{
    const struct sim_key *find =
        sim_key_below(find_nested_key("admin", "add"), "find");
    if (file_keys->term == NULL) {
        *add_rows(file_keys, "", &sim_key_server_file) =
            (struct help_line){"comment", "Any text."};
        *add_rows(request_keys, "", find_nested_key("client", "write")) =
            (struct help_line){find->name, find->text};
        add_rows(turn_keys, "", find_nested_key("form", "first"));
    }
}

static void print_all_tables(const struct help_format *format, FILE *out)
{
    make_rows();
    key_rows_print_all(tables, format, out);
}

static bool print_table(const char *name, FILE *out)
{
    make_rows();
    return key_rows_print_one(tables, "native", name, out);
}

const struct help_page help_native = {
    .name = "native",
    .man_section = '7',
    .purpose = "the file that runs a server in C, C++ or Rust as it is",
    .sections = (const struct help_section[]){{"DESCRIPTION", description},
                                              {NULL, NULL}},
    .more = print_all_tables,
    .table = print_table,
};
