/* The page about the lines that programs read and print. Its tables are also
 * those of tools/manual/protocol.md. */
#include <string.h>

#include "tools/cli/help.h"
#include "tools/load/program.h"

static const struct help_line description[] = {
    {NULL,
     "A node that is a program reads one line of JSON for each input, and "
     "answers each with one line. It prints anything else to standard "
     "error. tools/manual/protocol.md has the details; 'raftsim help "
     "template' prints an example."},
    {NULL, "raftsim first asks the program what it declares, with a start that "
           "has no key life. It may answer {\"declare\": {...}}. If it answers "
           "as to any other start, it declares nothing, and gets only start, "
           "message, timer and command, without the keys after 'Declared'."},
    {NULL, "An entry is {\"term\", \"command\"}, {\"term\", \"members\"}, or "
           "{\"term\"} for one of the node's own. The first has the index 1. "
           "Members are {\"voters\", \"learners\", \"old_voters\"}: lists of "
           "nodes, which are numbered from 1."},
    {NULL, NULL},
};

static const struct help_line inputs[] = {
    {"start",
     "The first of each life: node, nodes, seed (below 2^53), "
     "election_timeout_min_us, election_timeout_max_us, heartbeat_interval_us, "
     "max_entries_per_message, pre_vote, check_quorum, and from the disk term, "
     "vote and log. Declared: life (from 1), members (the first ones of the "
     "cluster), catch_up, lease_reads, snapshot_every, snapshot_keep, and from "
     "the disk snapshot or data."},
    {"message", "from, and the message as it was sent."},
    {"timer", "The deadline is reached."},
    {"command", "command: a client's text, to be logged and applied as it is. "
                "Declared: id."},
    {"synced", "sync: this one and all before it are durable."},
    {"read", "id, and lease: whether a lease may serve it."},
    {"change", "id, members and joint. Without joint, at most one voter "
               "differs. It is repeated until the log has these members."},
    {"transfer", "id, and to: the node that is to lead, or 0 for any."},
    {"snapshot", "index, which it has applied, and keep_from. It may take this "
                 "snapshot now, later or never."},
    {"stop", "With stays_alive, the end of a life. The answer is {}."},
    {NULL, NULL},
};

static const struct help_line messages[] = {
    {"vote_request", "term, last_term, last_index, and transfer: true if a "
                     "leader told it to campaign."},
    {"vote_response", "term, granted."},
    {"pre_vote_request", "term, last_term, last_index."},
    {"pre_vote_response", "term, granted."},
    {"append_request",
     "term, prev_term, prev_index, commit, and entries: a list or a count."},
    {"append_response", "term, granted, and if that is true, match: the last "
                        "index that is stored."},
    {"install_request", "term, and last_term and last_index of the snapshot."},
    {"install_response", "As append_response."},
    {"timeout_now", "term."},
    {"read_request", "term."},
    {"read_response", "term."},
    {"other", "None: raftsim does not look into it."},
    {NULL, NULL},
};

static bool print_table(const char *name, FILE *out)
{
    const struct {
        const char *name, *heading;
        const struct help_line *rows;
    } tables[] = {
        {"inputs", "`input` | its keys, beside `now_us`", inputs},
        {"answer", "key | ", program_answer_keys},
        {"messages", "`kind` | its keys, beside `to`", messages},
        {"declaration", "key of `declare` | ", program_declaration_keys},
    };
    for (size_t i = 0; i < sizeof tables / sizeof *tables; i++) {
        if (strcmp(name, tables[i].name) != 0) {
            continue;
        }
        fprintf(out, "| %s |\n|---|---|\n", tables[i].heading);
        for (const struct help_line *row = tables[i].rows; row->term != NULL;
             row++) {
            fprintf(out, "| `%s` | %s |\n", row->term, row->text);
        }
        return true;
    }
    fputs("raftsim: the tables of the page 'protocol' are inputs, answer, "
          "messages and declaration\n",
          stderr);
    return false;
}

static const struct help_section sections[] = {
    {"DESCRIPTION", description},
    {"INPUTS", inputs},
    {"KEYS OF AN ANSWER", program_answer_keys},
    {"KINDS OF MESSAGES", messages},
    {"KEYS OF A DECLARATION", program_declaration_keys},
    {NULL, NULL},
};

const struct help_topic help_protocol = {
    .name = "protocol",
    .chapter = '7',
    .purpose = "what a node that is a program reads and prints",
    .sections = sections,
    .table = print_table,
};
