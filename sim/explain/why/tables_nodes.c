/* Makes the tables with a row for each node: its state, and its inputs. */
#include <inttypes.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/grid.h"
#include "sim/base/memory.h"
#include "sim/base/numbers.h"
#include "sim/base/text.h"
#include "sim/checks/model/log_tree.h"
#include "sim/configuration.h"
#include "sim/engine/node/traits.h"
#include "sim/explain/record/queries.h"
#include "sim/explain/record/recorder.h"
#include "sim/explain/why/state_table.h"
#include "sim/explain/why/tables.h"
#include "sim/explain/why/tables_internal.h"
#include "sim/node.h"

/* With more nodes, consecutive ones with the same cells share a row. */
#define MAX_UNJOINED_NODES 9u

/* Brief tables leave room for the messages. */
#define MAX_BRIEF_ROWS 12u

/* The cells of one node, without its number. */
struct row {
    struct sim_phrase cells[SIM_GRID_MAX_COLUMNS];
};

static bool is_same_row(const struct row *a, const struct row *b)
{
    for (size_t i = 0; i < SIM_GRID_MAX_COLUMNS; i++) {
        if (strcmp(a->cells[i].text, b->cells[i].text) != 0) {
            return false;
        }
    }
    return true;
}

/* Puts the rows, which are indexed by node, and frees them. */
static void put_rows(struct sim_grid *grid, struct row *rows,
                     const struct tables_span *span)
{
    uint32_t n_nodes = span->rec->n;
    for (uint32_t node = 1; node <= n_nodes; node++) {
        uint32_t first = node;
        while (n_nodes > MAX_UNJOINED_NODES && node < n_nodes &&
               is_same_row(&rows[first], &rows[node + 1])) {
            node++;
        }
        if (node > first) {
            sim_grid_put(grid,
                         sim_phrase("%" PRIu32 "..%" PRIu32, first, node).text);
        } else {
            sim_grid_put_number(grid, node);
        }
        for (size_t i = 0; i + 1 < grid->n_columns; i++) {
            sim_grid_put(grid, rows[first].cells[i].text);
        }
    }
    if (span->form.size == SIM_TABLES_BRIEF) {
        sim_grid_keep(grid, MAX_BRIEF_ROWS);
    }
    free(rows);
}

/* --- the state ------------------------------------------------------------ */

enum { ROLE, TERM, VOTE, COMMIT, APPLIED, SNAPSHOT, LAST, CONFLICT, MEMBERS };

static const struct sim_grid_column state_columns[] = {
    {"node", SIM_RIGHT},     {"role", SIM_LEFT},       {"term", SIM_RIGHT},
    {"vote", SIM_RIGHT},     {"commit", SIM_RIGHT},    {"applied", SIM_RIGHT},
    {"snapshot", SIM_RIGHT}, {"last entry", SIM_LEFT}, {"conflicts", SIM_LEFT},
    {"members", SIM_LEFT},   {NULL, SIM_LEFT}};

static struct sim_phrase number(uint64_t value)
{
    return sim_phrase("%" PRIu64, value);
}

/* Returns the first index at which the log has another entry than the leader's.
 */
static struct sim_phrase conflict_of(const struct tables_span *span,
                                     sim_tip log)
{
    const struct sim_log_tree *tree = span->rec->tree;
    if (span->leader == SIM_NONE) {
        return (struct sim_phrase){""};
    }
    sim_tip led = tables__last_of(span, span->leader)->tip;
    uint64_t common = sim_log_tree_common(tree, log, led);
    uint64_t shorter = sim_min(sim_log_tree_position(tree, log).index,
                               sim_log_tree_position(tree, led).index);
    return common < shorter ? sim_phrase("from %" PRIu64, common + 1)
                            : (struct sim_phrase){""};
}

/* A spare node is not told the first members, so it knows of none until its log
 * has a change. */
static struct sim_phrase members_of(const struct sim_why_node *node,
                                    uint32_t id)
{
    char members[SIM_CONFIGURATION_TEXT_SIZE];
    if (node->members == NULL) {
        return (struct sim_phrase){""};
    }
    const struct sim_set all = sim_configuration_members(node->members);
    if (node->change_index == 0 && !sim_set_has(&all, id)) {
        return (struct sim_phrase){""};
    }
    sim_configuration_describe(node->members, members);
    return sim_phrase(
        "%s%s", members,
        node->change_index > node->view.commit_index ? " (uncommitted)" : "");
}

static void fill_log(struct row *row, const struct tables_span *span,
                     const struct sim_why_node *node)
{
    struct sim_position last =
        sim_log_tree_position(span->rec->tree, node->log);
    row->cells[LAST] =
        last.index == 0
            ? sim_phrase("none")
            : sim_phrase("%" PRIu64 " of term %" PRIu64, last.index, last.term);
    row->cells[CONFLICT] = conflict_of(span, node->log);
    if (node->is_up && node->view.snapshot.index > 0) {
        row->cells[SNAPSHOT] = number(node->view.snapshot.index);
    }
}

/* A cell stays empty if the node does not show its value. */
static void fill_state(struct row *row, const struct tables_span *span,
                       uint32_t id, bool shows_applied)
{
    const struct sim_why_node state =
        sim_why_node_at(span->rec, id, span->end - 1);
    const struct sim_why_node *node = &state;
    const struct sim_traits *traits = span->traits;
    const struct sim_view *view = &node->view;
    const char *role = span->knows_roles ? sim_role_name(view->role) : "up";
    row->cells[ROLE] = sim_phrase("%s", node->is_up ? role : "down");
    if (node->log == SIM_NO_TIP || (!node->is_up && traits->owns_storage)) {
        return;
    }

    row->cells[TERM] = number(view->hard_state.term);
    if (traits->hides_commits) {
        return;
    }
    if (view->hard_state.vote != SIM_NONE) {
        row->cells[VOTE] = number(view->hard_state.vote);
    }
    if (!traits->hides_log) {
        fill_log(row, span, node);
    }
    if (node->is_up) {
        row->cells[COMMIT] = number(view->commit_index);
        row->cells[MEMBERS] = members_of(node, id);
    }
    if (node->is_up && shows_applied) {
        row->cells[APPLIED] = number(view->last_applied);
    }
}

static bool has_unapplied_entries(const struct tables_span *span)
{
    for (uint32_t node = 1; node <= span->rec->n; node++) {
        const struct rec_record *r = tables__last_of(span, node);
        if (r != NULL && r->view.last_applied != r->view.commit_index) {
            return true;
        }
    }
    return false;
}

static const char *note_on_state(const struct tables_span *span)
{
    const uint32_t fields =
        SIM_SHOWS_ROLE | SIM_SHOWS_HARD_STATE | SIM_SHOWS_COMMIT_INDEX;
    if ((span->rec->machines[1].type->shows & fields) != fields) {
        return "State that the nodes do not show is inferred, and may lag.";
    }
    for (uint32_t node = 1; node <= span->rec->n; node++) {
        if (tables__last_of(span, node) == NULL &&
            !span->traits->owns_storage) {
            return "A node that is down shows what its disk has.";
        }
    }
    return NULL;
}

struct sim_grid tables__nodes(const struct tables_span *span)
{
    const struct sim_recorder *rec = span->rec;
    struct sim_grid grid = sim_grid_new(
        sim_phrase("The nodes at %s",
                   sim_instant(span->time.until_us, span->form.decimals).text),
        state_columns);
    if (span->end == 0 || span->traits->hides_role) {
        return grid;
    }

    bool shows_applied = has_unapplied_entries(span);
    struct row *rows = sim_calloc(rec->n + 1, sizeof *rows);
    for (uint32_t id = 1; id <= rec->n; id++) {
        fill_state(&rows[id], span, id, shows_applied);
    }
    put_rows(&grid, rows, span);
    grid.note = note_on_state(span);
    return grid;
}

/* --- the inputs ----------------------------------------------------------- */

enum count {
    TIMEOUTS,
    CAMPAIGNS,
    STARTS,
    WRITES,
    READS,
    CHANGES,
    TRANSFERS,
    REFUSED,
    WRITES_DONE,
    READS_DONE,
    N_COUNTS
};

static const struct sim_grid_column input_columns[] = {
    {"node", SIM_RIGHT},       {"timers", SIM_RIGHT},
    {"campaigns", SIM_RIGHT},  {"starts", SIM_RIGHT},
    {"writes", SIM_RIGHT},     {"reads", SIM_RIGHT},
    {"changes", SIM_RIGHT},    {"transfers", SIM_RIGHT},
    {"refused", SIM_RIGHT},    {"writes done", SIM_RIGHT},
    {"reads done", SIM_RIGHT}, {NULL, SIM_LEFT}};

struct counts {
    uint64_t of[N_COUNTS];
};

static void count_step(struct counts *counts, const struct sim_recorder *rec,
                       uint32_t record)
{
    const struct rec_record *r = sim_rec_get(rec, record);
    const struct sim_view before = sim_rec_view_before(rec, record);
    bool stands = r->view.role == SIM_CANDIDATE || r->view.role == SIM_LEADER;
    counts->of[TIMEOUTS] += r->input == SIM_INPUT_TIMER;
    counts->of[CAMPAIGNS] +=
        stands && r->view.hard_state.term > before.hard_state.term;
    counts->of[STARTS] += r->input == SIM_INPUT_START;
    counts->of[WRITES] +=
        r->input == SIM_INPUT_PROPOSAL || r->input == SIM_INPUT_SESSION;
    counts->of[READS] += r->input == SIM_INPUT_READ;
    counts->of[CHANGES] += r->input == SIM_INPUT_CHANGE;
    counts->of[TRANSFERS] += r->input == SIM_INPUT_TRANSFER;
    counts->of[REFUSED] += r->rejected;
    counts->of[READS_DONE] += r->n_ready;
}

/* Returns the counts by node, with their sums at index 0, to be freed. */
static struct counts *count_inputs(const struct tables_span *span)
{
    const struct sim_recorder *rec = span->rec;
    struct counts *counts = sim_calloc(rec->n + 1, sizeof *counts);
    for (uint32_t at = span->first; at < span->end; at++) {
        if (sim_rec_get(rec, at)->kind == REC_STEP) {
            count_step(&counts[sim_rec_get(rec, at)->node], rec, at);
        }
    }
    for (size_t i = 0; i < rec->n_results; i++) {
        const struct rec_result *result = &rec->results[i];
        if (result->record >= span->first && result->record < span->end) {
            counts[sim_rec_get(rec, result->record)->node]
                .of[result->is_read ? READS_DONE : WRITES_DONE]++;
        }
    }
    for (uint32_t node = 1; node <= rec->n; node++) {
        for (size_t i = 0; i < N_COUNTS; i++) {
            counts[0].of[i] += counts[node].of[i];
        }
    }
    return counts;
}

/* A column of zeros is shown only where that is news. */
static bool is_shown(const struct tables_span *span, const struct counts *sums,
                     enum count count)
{
    if (count == CAMPAIGNS) {
        return span->knows_roles &&
               (sums->of[CAMPAIGNS] > 0 || span->leader == SIM_NONE);
    }
    if (count == WRITES_DONE) { /* Otherwise raftsim answers them. */
        return span->traits->serves_writes && sums->of[WRITES] > 0;
    }
    return sums->of[count] > 0 || count == TIMEOUTS ||
           (count == READS_DONE && sums->of[READS] > 0);
}

struct sim_grid tables__inputs(const struct tables_span *span)
{
    struct sim_grid grid =
        sim_grid_new(tables__title(span, "Timers and requests"), input_columns);
    struct counts *counts = count_inputs(span);
    struct row *rows = sim_calloc(span->rec->n + 1, sizeof *rows);
    for (uint32_t node = 1; node <= span->rec->n; node++) {
        for (enum count count = 0; count < N_COUNTS; count++) {
            if (is_shown(span, &counts[0], count)) {
                rows[node].cells[count] = sim_phrase(
                    "%s", sim_with_commas(counts[node].of[count]).text);
            }
        }
    }
    put_rows(&grid, rows, span);
    free(counts);
    return grid;
}
