/* The help page, and the manual's tables, about the JSON Lines protocol between
 * raftsim and a program. */
#include "tools/command/cli/schema/key_tables.h"
#include "tools/command/host/program/program.h"

static const struct help_line description[] = {
    {NULL, "A node that is a program reads one line of JSON for each input, "
           "and answers each with one line. It prints anything else to "
           "standard error. Nodes and log entries count from 1, and numbers "
           "are integers. 'raftsim help protocol' explains these tables, and "
           "'raftsim help template' prints an example."},
    {NULL, NULL},
};

static const struct help_line inputs[] = {
    {"start", "The node starts or restarts. The next table has its keys."},
    {"message", "The node with the number `from` has sent the object "
                "`message`, which arrives unchanged."},
    {"timer", "The clock has reached `deadline_us`."},
    {"command", "A client asks to append `command`, a string of hexadecimal "
                "digits. Log and apply it unchanged. A program that has "
                "declared also gets a number `id` with each request."},
    {"stop", "With `stays_alive`: the node has crashed, or the run is over. "
             "Forget the node, and answer `{}`."},
    {"synced", "With a `storage`: the sync with the number `sync` and all "
               "earlier ones are durable."},
    {"ready",
     "With `calls`: something has arrived, timed out or been synced. `ready` "
     "is the same list as in the reply to a call, and `done` is a flat list "
     "of tickets and their results."},
    {"read",
     "With the feature `reads`: a client wants to read, by a lease if "
     "`lease` is true. Either reject the read now, or put its `id` into "
     "`ready` or `refused` in this answer or a later one. With a `service`, "
     "the input has the string `key`, and you answer in `results`."},
    {"write", "With a `service`: a client sets the string `key` to `value`, "
              "a string of hexadecimal digits."},
    {"append",
     "With `append` in `service`: a client adds `value` to the end of "
     "what `key` has, or sets the key if it has nothing."},
    {"delete", "With `delete` in `service`: a client removes `key`. Its entry "
               "in a log has no command."},
    {"change",
     "With `members`: change to the object `members`. Unless `joint` is "
     "true, at most one voter differs. The input is repeated until the log "
     "has these members."},
    {"transfer",
     "With `transfer`: transfer the leadership to the node `to`, or to any "
     "node if that is 0."},
    {"snapshot",
     "With `snapshots`: take a snapshot at `index`, which is applied, and "
     "keep the entries from the index `keep_from` on. You may do so later, "
     "or not at all."},
    {NULL, NULL},
};

static const struct help_line start_keys[] = {
    {"node", "Number: this node, from 1 to `nodes`."},
    {"nodes", "Number: how many nodes exist."},
    {"seed", "Number below 2^53, for random choices."},
    {"election_timeout_min_us", "Number: the shortest election timeout. "
                                "`election_timeout_max_us` is the longest."},
    {"heartbeat_interval_us", "Number: the time between heartbeats."},
    {"max_entries_per_message", "Number: the limit for one request."},
    {"pre_vote", "Boolean: whether to use that feature, if the program has it. "
                 "`check_quorum` is the same."},
    {"term", "Number: the stored term, or 0."},
    {"vote", "Number: the stored vote, or 0."},
    {"log", "List of the stored entries. An entry is `{\"term\": 3, "
            "\"command\": \"00ff\"}`, or `{\"term\": 3}` for a no-op."},
    {"life",
     "Number: 1 at the first start of this node in a run, then 2, and so on. "
     "Only a program that has declared gets this key and those below."},
    {"members",
     "Object: the cluster's first `voters` and `learners`, as lists of nodes."},
    {"catch_up",
     "Boolean: the scenario's setting of this name. `lease_reads` and the "
     "numbers `snapshot_every` and `snapshot_keep` are passed in the same "
     "way."},
    {"snapshot", "Object, if raftsim has stored one: its `index`, `term`, "
                 "`members` and `data`. `log` begins after it."},
    {"data", "Object, with a `storage`: for each stored key, a list of the "
             "value that was set and those that were added."},
    {"generation",
     "Number, with `claims`: how often this node has been added again, if at "
     "all. `members` then has the current members. While it may be removed, "
     "or is joining, its inputs have `\"removed\": true`."},
    {"upgraded", "`true`, with `upgrades`: this life runs the new version."},
    {"preempts_until_us",
     "Number, with `host.preempts`: until this time, by the clock of `now_us`, "
     "it may hold up threads that have no lock."},
    {"day_us", "Number, with `calls`: the time of day is `now_us` plus this, "
               "in microseconds since 1970. A later input has it again if a "
               "fault has changed it."},
    {NULL, NULL},
};

static const struct help_line message_kinds[] = {
    {"vote_request", "`term`, `last_term`, `last_index`. Add `\"transfer\": "
                     "true` if a leader told the node to campaign."},
    {"vote_response", "`term`, `granted`."},
    {"pre_vote_request", "`term`, `last_term`, `last_index`."},
    {"pre_vote_response", "`term`, `granted`."},
    {"append_request", "`term`, `prev_term`, `prev_index`, `commit`, and "
                       "`entries`: a list, or their count."},
    {"append_response", "`term`, `granted`, and if that is true, `match`: the "
                        "index of the last entry that it acknowledges."},
    {"install_request",
     "`term`, and the snapshot's `last_term` and `last_index`."},
    {"install_response", "As for `append_response`."},
    {"timeout_now", "`term`."},
    {"read_request", "`term`."},
    {"read_response", "`term`."},
    {"other", "None. Less is checked, and faults cannot pick it by kind."},
    {NULL, NULL},
};

static const struct help_line system_calls[] = {
#define CALL(name, arguments, types, function, help) {name arguments, help},
#include "sim/engine/linux/calls.def"
#undef CALL
    {NULL, NULL},
};

static const struct key_rows tables[] = {
    {"inputs", "INPUTS", "`input` | meaning and keys", inputs},
    {"start", "KEYS OF START", "key of `start` | value", start_keys},
    {"answer", "KEYS OF AN ANSWER", "key of an answer | value",
     program_output_keys},
    {"messages", "KINDS OF MESSAGES", "`kind` | required keys", message_kinds},
    {"declaration", "KEYS OF A DECLARATION", "key of `declare` | value",
     program_declaration_keys},
    {"calls", "SYSTEM CALLS", "call | result; values", system_calls},
    {NULL, NULL, NULL, NULL},
};

static void print_all_tables(const struct help_format *format, FILE *out)
{
    key_rows_print_all(tables, format, out);
}

static bool print_table(const char *name, FILE *out)
{
    return key_rows_print_one(tables, "protocol", name, out);
}

const struct help_page help_protocol = {
    .name = "protocol",
    .man_section = '7',
    .purpose = "what a node that is a program reads and prints",
    .sections = (const struct help_section[]){{"DESCRIPTION", description},
                                              {NULL, NULL}},
    .more = print_all_tables,
    .table = print_table,
};
