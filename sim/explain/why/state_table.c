#include "sim/explain/why/state_table.h"

#include <assert.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "sim/base/numbers.h"
#include "sim/checks/model/log_tree.h"
#include "sim/checks/model/phrases.h"
#include "sim/configuration.h"
#include "sim/explain/record/index.h"
#include "sim/explain/record/phrases.h"
#include "sim/explain/record/queries.h"
#include "sim/node.h"

#define LINE_WIDTH 80u

/* The logs get at most this many columns without --all. */
#define DEFAULT_COLUMNS 20u

/* So many different snapshots are named without --all. */
#define DEFAULT_SNAPSHOTS 3u

/* With more nodes, equal rows are joined without --all. */
#define DEFAULT_ROWS 9u

/* Consecutive indexes that look alike in each log. */
struct column {
    uint64_t first, last;
    int width;
};

struct table {
    const struct sim_log_tree *tree;
    const struct rec_machine *machine; /* Says what the nodes show. */
    uint32_t n_nodes;
    struct sim_why_node nodes[SIM_MAX_NODES + 1];
    int term_width, commit_width;
    struct column *columns;
    size_t n_columns, capacity;
    bool joins_rows; /* Equal rows of consecutive nodes are shown once. */
    bool has_ranges; /* A column may have more than one index. */
};

/* --- the nodes ------------------------------------------------------------ */

struct sim_why_node sim_why_node_at(const struct sim_recorder *rec,
                                    uint32_t node, uint32_t record)
{
    uint32_t latest = sim_rec_at(rec, node, record);
    if (latest == REC_NONE) {
        return (struct sim_why_node){.log = SIM_NO_TIP};
    }

    const struct rec_record *memory = sim_rec_get(rec, latest);
    bool is_up = memory->kind != REC_CRASH;
    if (is_up || rec->machines[node].traits.owns_storage) {
        return (struct sim_why_node){is_up, memory->view, memory->tip,
                                     is_up ? sim_rec_members_of(rec, latest)
                                           : NULL,
                                     sim_rec_change_in(rec, memory->tip).index};
    }
    const struct rec_record *disk =
        sim_rec_get(rec, sim_rec_last_disk(rec, node, record));
    return (struct sim_why_node){.view.hard_state = disk->disk,
                                 .log = disk->tip};
}

static bool has_started(const struct sim_why_node *node)
{
    return node->log != SIM_NO_TIP;
}

static struct sim_phrase number(uint64_t value)
{
    return sim_phrase("%" PRIu64, value);
}

static void widen(int *width, struct sim_phrase content)
{
    *width = (int)sim_max((uint64_t)*width, strlen(content.text));
}

static struct sim_phrase field(uint64_t value, bool exists, bool is_hidden)
{
    if (is_hidden || !exists) {
        return sim_phrase("%s", is_hidden ? "?" : "-");
    }
    return number(value);
}

static const char *role_of(const struct table *table,
                           const struct sim_why_node *node)
{
    if (!node->is_up) {
        return has_started(node) ? "down" : "not started";
    }
    return table->machine->traits.hides_role ? "?"
                                             : sim_role_name(node->view.role);
}

static struct sim_phrase state_heading(const struct table *table)
{
    return sim_phrase("node  %-13s %*s vote %*s", "role", table->term_width,
                      "term", table->commit_width, "commit");
}

static void add_node(struct sim_text *text, const struct table *table,
                     const struct sim_why_node *node)
{
    const struct sim_traits *traits = &table->machine->traits;
    struct sim_hard_state hard = node->view.hard_state;
    bool has_vote = hard.vote != SIM_NONE;
    bool hides_vote =
        traits->hides_commits || (traits->hides_vote && !has_vote);
    sim_text_add(
        text, "  %-13s %*s %4s %*s", role_of(table, node), table->term_width,
        field(hard.term, has_started(node), traits->hides_role).text,
        field(hard.vote, has_vote, hides_vote).text, table->commit_width,
        field(node->view.commit_index, node->is_up, traits->hides_commits)
            .text);
}

/* --- the logs ------------------------------------------------------------- */

static uint64_t log_length(const struct table *table, uint32_t id)
{
    const struct sim_why_node *node = &table->nodes[id];
    return has_started(node) && !table->machine->traits.hides_commits
               ? sim_log_tree_position(table->tree, node->log).index
               : 0;
}

static sim_tip entry_at(const struct table *table, uint32_t id, uint64_t index)
{
    return index <= log_length(table, id)
               ? sim_log_tree_ancestor(table->tree, table->nodes[id].log, index)
               : SIM_NO_TIP;
}

/* Returns whether another log has a different entry of this index and term. */
static bool is_contradicted(const struct table *table, sim_tip entry)
{
    struct sim_position own = sim_log_tree_position(table->tree, entry);
    if (sim_log_tree_twin(table->tree, entry) == SIM_NO_TIP) {
        return false;
    }
    for (uint32_t id = 1; id <= table->n_nodes; id++) {
        sim_tip other = entry_at(table, id, own.index);
        if (other != SIM_NO_TIP && other != entry &&
            sim_log_tree_position(table->tree, other).term == own.term) {
            return true;
        }
    }
    return false;
}

static struct sim_phrase cell(const struct table *table, uint32_t id,
                              uint64_t index)
{
    sim_tip entry = entry_at(table, id, index);
    if (index <= table->nodes[id].view.snapshot.index) {
        return sim_phrase("s");
    }
    if (entry == SIM_NO_TIP) {
        return sim_phrase("%s", "");
    }

    const char *mark = is_contradicted(table, entry) ? "*" : "";
    if (table->machine->traits.hides_log) {
        return sim_phrase("%sa", mark);
    }
    return sim_phrase("%s%" PRIu64, mark,
                      sim_log_tree_position(table->tree, entry).term);
}

static bool begins_column(const struct table *table, uint64_t index)
{
    bool begins = index == 1 || !table->has_ranges;
    for (uint32_t id = 1; id <= table->n_nodes && !begins; id++) {
        begins = strcmp(cell(table, id, index).text,
                        cell(table, id, index - 1).text) != 0;
    }
    return begins;
}

static void make_columns(struct table *table, uint64_t last_index)
{
    table->n_columns = 0;
    for (uint64_t index = 1; index <= last_index; index++) {
        if (begins_column(table, index)) {
            struct column column = {.first = index, .width = 2};
            for (uint32_t id = 1; id <= table->n_nodes; id++) {
                widen(&column.width, cell(table, id, index));
            }
            SIM_PUSH(table->columns, table->n_columns, table->capacity, column);
        }
        struct column *column = &table->columns[table->n_columns - 1];
        column->last = index;
        widen(&column->width, number(index));
    }
}

/* --- the text ------------------------------------------------------------- */

/* The columns from `first` to before `end`, which fit beside each other. */
struct block {
    size_t first, end;
    bool has_state;            /* Its rows begin with role, term and so on. */
    struct sim_phrase heading; /* All that is left of the columns. */
};

static struct block block_from(const struct table *table, size_t first,
                               bool has_state)
{
    struct block block = {
        first, first, has_state,
        sim_phrase("%s  %s", has_state ? state_heading(table).text : "node",
                   table->has_ranges ? "   to" : "index")};
    size_t width = strlen(block.heading.text);
    for (; block.end < table->n_columns; block.end++) {
        width += 1 + (size_t)table->columns[block.end].width;
        if (width > LINE_WIDTH) {
            break;
        }
    }
    return block;
}

static void end_line(struct sim_text *text)
{
    while (text->bytes[text->size - 1] == ' ') {
        text->size--;
    }
    sim_text_put(text, "\n");
}

static void add_indexes(struct sim_text *text, const struct table *table,
                        const struct block *block, bool are_first)
{
    sim_text_add(text, "%*s", (int)strlen(block->heading.text),
                 are_first ? "from index" : block->heading.text);
    for (size_t i = block->first; i < block->end; i++) {
        const struct column *column = &table->columns[i];
        sim_text_add(text, " %*" PRIu64, column->width,
                     are_first ? column->first : column->last);
    }
    end_line(text);
}

/* Returns the node's row without its number, to be freed. */
static char *row_of(const struct table *table, const struct block *block,
                    uint32_t id)
{
    assert(block->end <= table->n_columns);
    struct sim_text row = {0};
    if (block->has_state) {
        add_node(&row, table, &table->nodes[id]);
    }
    sim_text_add(&row, "%7s", table->n_columns > 0 ? "|" : "");
    for (size_t i = block->first; i < block->end; i++) {
        const struct column *column = &table->columns[i];
        sim_text_add(&row, " %*s", column->width,
                     cell(table, id, column->first).text);
    }
    return row.bytes;
}

/* Returns the last of the consecutive nodes from `id` on that have this row. */
static uint32_t last_like(const struct table *table, const struct block *block,
                          uint32_t id, const char *row)
{
    for (; id < table->n_nodes; id++) {
        char *next = row_of(table, block, id + 1);
        bool is_same = strcmp(next, row) == 0;
        free(next);
        if (!is_same) {
            break;
        }
    }
    return id;
}

static void add_block(struct sim_text *text, const struct table *table,
                      const struct block *block)
{
    if (table->has_ranges) {
        add_indexes(text, table, block, true);
    }
    if (table->n_columns > 0) {
        add_indexes(text, table, block, false);
    } else {
        sim_text_add(text, "%s\n", state_heading(table).text);
    }

    for (uint32_t id = 1; id <= table->n_nodes; id++) {
        char *row = row_of(table, block, id);
        uint32_t last =
            table->joins_rows ? last_like(table, block, id, row) : id;
        sim_text_add(text, "%4" PRIu32 "%s", id, row);
        end_line(text);
        if (last > id + 1) {
            sim_text_add(
                text, "      The nodes up to %" PRIu32 " have the same row.\n",
                last);
            id = last;
        }
        free(row);
    }
    sim_text_put(text, "\n");
}

static const char *note_on_logs(const struct table *table)
{
    const struct sim_traits *traits = &table->machine->traits;
    if (traits->hides_commits) {
        return "These nodes hide their logs.";
    }
    if (traits->hides_log) {
        return "These nodes hide their logs; 'a' marks an entry that was "
               "applied.";
    }
    return table->n_columns > 0 ? "A log shows the term of each entry."
                                : "All logs are empty.";
}

static void add_notes(struct sim_text *text, const struct table *table)
{
    const struct sim_traits *traits = &table->machine->traits;
    const uint32_t fields =
        SIM_SHOWS_ROLE | SIM_SHOWS_HARD_STATE | SIM_SHOWS_COMMIT_INDEX;
    sim_text_add(text, "%s\n", note_on_logs(table));
    if (strchr(text->bytes, '?') != NULL) {
        sim_text_put(text, "?: The node does not show this.\n");
    } else if ((table->machine->type->shows & fields) != fields) {
        sim_text_put(text, "State that the nodes do not show is inferred from "
                           "their outputs, and may lag.\n");
    }
    if (strchr(text->bytes, '*') != NULL) {
        sim_text_put(text, "*: Another log has the same term here, but differs "
                           "in or before this entry.\n");
    }

    bool has_crashed = false;
    for (uint32_t id = 1; id <= table->n_nodes; id++) {
        const struct sim_why_node *node = &table->nodes[id];
        has_crashed = has_crashed || (!node->is_up && has_started(node));
    }
    if (has_crashed && !traits->hides_role) {
        sim_text_add(text, "A node that is down shows %s.\n",
                     traits->owns_storage
                         ? "what it last had in memory"
                         : "what its disk has, in entries or in a snapshot");
    }
}

static bool has_same_snapshot(const struct sim_why_node *a,
                              const struct sim_why_node *b)
{
    return sim_position_compare(a->view.snapshot, b->view.snapshot) == 0;
}

/* Returns the index of a change that the node has not committed, or 0. */
static uint64_t open_change(const struct sim_why_node *node)
{
    return node->change_index > node->view.commit_index ? node->change_index
                                                        : 0;
}

static bool has_same_members(const struct sim_why_node *a,
                             const struct sim_why_node *b)
{
    return b->members != NULL && open_change(a) == open_change(b) &&
           sim_configuration_equal(a->members, b->members);
}

/* Returns the nodes that are like node `id`, or none if an earlier one is. */
static struct sim_set group_of(const struct table *table, uint32_t id,
                               bool (*is_alike)(const struct sim_why_node *,
                                                const struct sim_why_node *))
{
    struct sim_set group = {{0}};
    for (uint32_t other = 1; other <= table->n_nodes; other++) {
        if (is_alike(&table->nodes[id], &table->nodes[other])) {
            sim_set_add(&group, other);
        }
    }
    return sim_set_next(&group, SIM_NONE) == id ? group : (struct sim_set){{0}};
}

/* Without `all`, many different snapshots share one line. */
static void add_snapshots(struct sim_text *text, const struct table *table,
                          bool all)
{
    struct sim_text lines = {0};
    uint32_t n_lines = 0;
    for (uint32_t id = 1; id <= table->n_nodes; id++) {
        struct sim_position end = table->nodes[id].view.snapshot;
        struct sim_set group = group_of(table, id, has_same_snapshot);
        if (end.index > 0 && !sim_set_is_empty(&group) &&
            !table->machine->traits.hides_log) {
            sim_text_add(&lines, "s: The snapshot of %s ends with %s.\n",
                         sim_rec_nodes(&group).text,
                         sim_phrase_entry(end).text);
            n_lines++;
        }
    }
    if (n_lines > 0) {
        sim_text_put(text, all || n_lines <= DEFAULT_SNAPSHOTS
                               ? lines.bytes
                               : "s: The entry is in a snapshot; --all shows "
                                 "the terms of these.\n");
    }
    free(lines.bytes);
}

static void add_members(struct sim_text *text, const struct table *table)
{
    struct sim_text lines = {0};
    for (uint32_t id = 1; id <= table->n_nodes; id++) {
        const struct sim_why_node *node = &table->nodes[id];
        struct sim_set group = node->members != NULL
                                   ? group_of(table, id, has_same_members)
                                   : (struct sim_set){{0}};
        if (sim_set_is_empty(&group)) {
            continue;
        }

        sim_text_add(&lines, "For %s, ", sim_rec_nodes(&group).text);
        if (sim_configuration_is_empty(node->members)) {
            sim_text_put(&lines, "there are no members");
        } else {
            sim_text_put(&lines, "the members are ");
            sim_rec_add_members(&lines, node->members);
        }
        if (open_change(node) > 0) {
            sim_text_add(&lines, "; entry %" PRIu64 " is uncommitted",
                         open_change(node));
        }
        sim_text_put(&lines, ".\n");
    }

    /* A reader takes all nodes for voters unless told otherwise. */
    const struct sim_configuration all = sim_configuration_of(table->n_nodes);
    bool is_plain = true;
    for (uint32_t id = 1; id <= table->n_nodes && is_plain; id++) {
        const struct sim_configuration *own = table->nodes[id].members;
        is_plain = own == NULL || sim_configuration_equal(own, &all);
    }
    if (!is_plain && !table->machine->traits.hides_commits) {
        sim_text_put(text, lines.bytes);
    }
    free(lines.bytes);
}

void sim_why_add_state_table(struct sim_text *text,
                             const struct sim_recorder *rec, uint32_t record,
                             bool all)
{
    struct table table = {.tree = rec->tree,
                          .machine = &rec->machines[1],
                          .n_nodes = rec->n,
                          .joins_rows = !all && rec->n > DEFAULT_ROWS,
                          .term_width = (int)strlen("term"),
                          .commit_width = (int)strlen("commit")};
    uint64_t last_index = 0;
    for (uint32_t id = 1; id <= rec->n; id++) {
        struct sim_why_node *node = &table.nodes[id];
        *node = sim_why_node_at(rec, id, record);
        widen(&table.term_width, number(node->view.hard_state.term));
        widen(&table.commit_width, number(node->view.commit_index));
        last_index = sim_max(last_index, log_length(&table, id));
    }

    make_columns(&table, sim_min(last_index, LINE_WIDTH));
    if (block_from(&table, 0, true).end < last_index) {
        table.has_ranges = true;
        make_columns(&table, last_index);
    }

    size_t first =
        all ? 0 : table.n_columns - sim_min(table.n_columns, DEFAULT_COLUMNS);
    struct block block = block_from(&table, first, true);
    do {
        add_block(text, &table, &block);
        block = block_from(&table, block.end, false);
    } while (block.first < table.n_columns);

    add_members(text, &table); /* These notes are the last to be cut off. */
    add_notes(text, &table);
    add_snapshots(text, &table, all);
    if (first > 0) {
        sim_text_add(text,
                     "The entries before index %" PRIu64
                     " are left out; --all shows them.\n",
                     table.columns[first].first);
    }
    free(table.columns);
}
