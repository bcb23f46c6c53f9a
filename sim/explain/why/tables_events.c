/* Makes the table of how a stall began.
 *
 * A run has thousands of events, and most repeat. So each kind of event of each
 * node is a candidate only twice: with its last time before the stall, and with
 * its last time in it. The candidates are then ranked, and the first are shown.
 */
#include <inttypes.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>

#include "sim/base/grid.h"
#include "sim/base/memory.h"
#include "sim/base/numbers.h"
#include "sim/base/table.h"
#include "sim/base/text.h"
#include "sim/checks/model/log_tree.h"
#include "sim/configuration.h"
#include "sim/explain/record/queries.h"
#include "sim/explain/record/recorder.h"
#include "sim/explain/trace/event.h"
#include "sim/explain/trace/plain.h"
#include "sim/explain/why/internal.h"
#include "sim/explain/why/tables.h"
#include "sim/explain/why/tables_internal.h"
#include "sim/node.h"

static const size_t max_rows[] = {
    [SIM_TABLES_BRIEF] = 8, [SIM_TABLES_USUAL] = 14, [SIM_TABLES_ALL] = 100};

/* One step can be several of these, and they are in its order. */
enum kind {
    WORLD, /* A fault or another event outside the nodes. */
    RESTART,
    WARNING,
    ELECTION,
    TRUNCATION,
    SNAPSHOT,
    APPEND,
    CHANGE, /* A leader appends a change of the members. */
    COMMIT, /* The last rise of the highest commit index. */
    STEP_DOWN,
    N_KINDS
};

enum rank {
    RANK_NEEDED, /* The last progress, and what has happened to the laggard. */
    RANK_HARM,   /* It can leave a node in a state that is rarely tested. */
    RANK_OTHER,
};

struct candidate {
    uint32_t record;
    enum kind kind;
    enum rank rank;
};

struct search {
    const struct tables_span *span;
    uint32_t laggard;      /* The node that is behind, or SIM_NONE. */
    struct sim_table seen; /* It has a struct identity for each candidate. */
    bool has[N_KINDS];     /* Whether a later candidate is of this kind. */
    struct candidate *items;
    size_t count, capacity;
};

/* Events with the same identity are repetitions. It has no padding. */
struct identity {
    uint32_t kind, event_kind, action_kind, is_in_span;
    struct sim_set nodes;
};

/* --- what a record is ----------------------------------------------------- */

static uint64_t index_of(const struct sim_recorder *rec, sim_tip tip)
{
    return sim_log_tree_position(rec->tree, tip).index;
}

/* Returns the last index up to which the step has kept the node's log. */
static uint64_t kept_index(const struct sim_recorder *rec, uint32_t record)
{
    return sim_log_tree_common(rec->tree, sim_rec_get(rec, record)->tip,
                               sim_rec_tip_before(rec, record));
}

static bool is_of_step(const struct tables_span *span, uint32_t record,
                       enum kind kind)
{
    const struct sim_recorder *rec = span->rec;
    const struct rec_record *r = sim_rec_get(rec, record);
    const struct sim_view before = sim_rec_view_before(rec, record);
    sim_tip tip_before = sim_rec_tip_before(rec, record);
    bool leads = r->view.role == SIM_LEADER;
    bool changes_log = r->tip != tip_before && !span->traits->hides_log;
    switch (kind) {
    case WARNING:
        return r->rare->warning != NULL;
    case ELECTION:
        return leads &&
               !sim_rec_has_role(&before, SIM_LEADER, r->view.hard_state.term);
    case STEP_DOWN:
        return !leads && before.role == SIM_LEADER;
    case TRUNCATION:
        return changes_log &&
               kept_index(rec, record) < index_of(rec, tip_before);
    case SNAPSHOT:
        return r->view.snapshot.index != before.snapshot.index;
    case APPEND:
        return changes_log && r->view.snapshot.index == before.snapshot.index &&
               kept_index(rec, record) < index_of(rec, r->tip);
    case CHANGE:
        return changes_log && leads &&
               sim_rec_change_in(rec, r->tip).index > kept_index(rec, record);
    case WORLD:
    case RESTART:
    case COMMIT:
    case N_KINDS:
        break;
    }
    return false;
}

/* The start of a node says more than the event of its restart. */
static bool is_shown(const struct sim_world_event *event, uint32_t n_nodes)
{
    char words[4];
    struct sim_text text = sim_text_in(words, sizeof words);
    sim_plain_add_event(&text, event, n_nodes);
    return text.size > 0 && event->kind != SIM_WORLD_RESTART;
}

/* --- the candidates ------------------------------------------------------- */

/* Returns the node that the failure names, or else the running one with the
 * lowest commit index if that is below the leader's. */
static uint32_t find_laggard(const struct tables_span *span)
{
    if (span->named != SIM_NONE || span->leader == SIM_NONE) {
        return span->named;
    }
    const struct rec_record *least = tables__last_of(span, span->leader);
    for (uint32_t node = 1; node <= span->rec->n; node++) {
        const struct rec_record *r = tables__last_of(span, node);
        if (r != NULL && r->view.commit_index < least->view.commit_index) {
            least = r;
        }
    }
    return least->node;
}

static enum rank rank_of_event(const struct search *search, uint32_t record)
{
    const struct tables_span *span = search->span;
    const struct rec_record *r = sim_rec_get(span->rec, record);
    const struct sim_world_event *event = r->rare->event;
    bool is_error = event->kind == SIM_WORLD_WRITE_FAILED ||
                    event->kind == SIM_WORLD_CALL_FAILED ||
                    event->kind == SIM_WORLD_WRITES_LOST ||
                    event->kind == SIM_WORLD_START_REFUSED;
    if (is_error) {
        return event->node == search->laggard ? RANK_NEEDED : RANK_HARM;
    }
    /* A fault that lasts into the span has to be seen with its end. */
    if (why__until_us(span->rec, record) > span->time.from_us) {
        return record < span->first ? RANK_NEEDED : RANK_HARM;
    }
    return record >= span->first ? RANK_HARM : RANK_OTHER;
}

static enum rank rank_of(const struct search *search, uint32_t record,
                         enum kind kind)
{
    bool is_of_laggard =
        sim_rec_get(search->span->rec, record)->node == search->laggard;
    switch (kind) {
    case WORLD:
        return rank_of_event(search, record);
    case ELECTION:
    case STEP_DOWN:
    case CHANGE:
        return search->has[kind] ? RANK_OTHER : RANK_NEEDED;
    case RESTART:
    case TRUNCATION:
        return is_of_laggard ? RANK_NEEDED : RANK_HARM;
    case SNAPSHOT:
        return is_of_laggard ? RANK_NEEDED : RANK_OTHER;
    case WARNING:
    case APPEND:
    case COMMIT:
    case N_KINDS:
        break;
    }
    return RANK_NEEDED;
}

/* Adds a candidate, unless a later one has the same identity. */
static void offer(struct search *search, uint32_t record, enum kind kind)
{
    const struct tables_span *span = search->span;
    const struct rec_record *r = sim_rec_get(span->rec, record);
    struct identity identity = {
        .kind = kind, .is_in_span = kind != APPEND && record >= span->first};
    if (kind == WORLD) {
        const struct sim_world_event *event = r->rare->event;
        identity.event_kind = event->kind;
        identity.action_kind = event->action != NULL ? event->action->kind : 0;
        identity.nodes = sim_world_event_nodes(event);
    } else {
        sim_set_add(&identity.nodes, r->node);
    }

    const uint8_t *key = (const uint8_t *)&identity;
    const uint8_t *value;
    uint32_t size;
    if (sim_table_get(&search->seen, key, sizeof identity, &value, &size)) {
        return;
    }
    sim_table_put(&search->seen, key, sizeof identity, key, 0);
    SIM_PUSH(search->items, search->count, search->capacity,
             (struct candidate){record, kind, rank_of(search, record, kind)});
    search->has[kind] = true;
}

static void offer_record(struct search *search, uint32_t record)
{
    const struct sim_recorder *rec = search->span->rec;
    const struct rec_record *r = sim_rec_get(rec, record);
    if (r->kind == REC_EVENT && is_shown(r->rare->event, rec->n)) {
        offer(search, record, WORLD);
    } else if (r->kind == REC_START && r->before != REC_NONE) {
        offer(search, record, RESTART);
    } else if (r->kind == REC_STEP) {
        for (enum kind kind = 0; kind < N_KINDS; kind++) {
            if ((kind != APPEND || r->node == search->laggard) &&
                is_of_step(search->span, record, kind)) {
                offer(search, record, kind);
            }
        }
    }
}

static void offer_last_commit(struct search *search)
{
    const struct tables_span *span = search->span;
    uint64_t committed = 0;
    uint32_t last = REC_NONE;
    for (uint32_t at = 0; at < span->end; at++) {
        const struct rec_record *r = sim_rec_get(span->rec, at);
        if (r->kind == REC_STEP && r->view.commit_index > committed) {
            committed = r->view.commit_index;
            last = at;
        }
    }
    if (last != REC_NONE && !span->traits->hides_commits) {
        offer(search, last, COMMIT);
    }
}

static int compare_records(const void *left, const void *right)
{
    const struct candidate *a = left;
    const struct candidate *b = right;
    if (a->record != b->record) {
        return a->record < b->record ? -1 : 1;
    }
    return (a->kind > b->kind) - (a->kind < b->kind);
}

/* Within a rank, the latest come first. */
static int compare_ranks(const void *left, const void *right)
{
    const struct candidate *a = left;
    const struct candidate *b = right;
    if (a->rank != b->rank) {
        return a->rank < b->rank ? -1 : 1;
    }
    return -compare_records(left, right);
}

/* --- the rows ------------------------------------------------------------- */

static void add_entries(struct sim_text *text, uint64_t first, uint64_t last)
{
    if (first < last) {
        sim_text_add(text, "entries %" PRIu64 " to %" PRIu64, first, last);
    } else {
        sim_text_add(text, "entry %" PRIu64, last);
    }
}

static void add_restart(struct sim_text *text, const struct tables_span *span,
                        const struct rec_record *r)
{
    uint64_t last = index_of(span->rec, r->tip);
    sim_text_put(text, "restarts");
    /* A program with files shows its log only once it has loaded them. */
    if (span->traits->owns_storage || span->traits->hides_log) {
        return;
    }
    if (last > 0) {
        sim_text_add(text, ", with its log up to entry %" PRIu64, last);
    } else {
        sim_text_put(text, ", with an empty log");
    }
}

static void add_change(struct sim_text *text, const struct sim_recorder *rec,
                       const struct rec_record *r)
{
    const struct sim_configuration *members = sim_rec_members(rec, r->tip);
    sim_text_add(text, "appends a change of the members as entry %" PRIu64,
                 sim_rec_change_in(rec, r->tip).index);
    if (members != NULL) {
        char words[SIM_CONFIGURATION_TEXT_SIZE];
        sim_configuration_describe(members, words);
        sim_text_add(text, ": %s", words);
    }
}

static void describe(struct sim_text *text, const struct tables_span *span,
                     const struct candidate *candidate)
{
    const struct sim_recorder *rec = span->rec;
    uint32_t record = candidate->record;
    const struct rec_record *r = sim_rec_get(rec, record);
    if (candidate->kind != WORLD) {
        sim_text_add(text, "node %u ", (unsigned)r->node);
    }
    switch (candidate->kind) {
    case WORLD:
        sim_plain_add_event(text, r->rare->event, rec->n);
        break;
    case RESTART:
        add_restart(text, span, r);
        break;
    case WARNING:
        sim_text_add(text, "warns: %s", r->rare->warning);
        break;
    case ELECTION:
        sim_text_add(text, "becomes leader of term %" PRIu64,
                     r->view.hard_state.term);
        break;
    case STEP_DOWN:
        sim_text_add(text, "steps down as leader of term %" PRIu64,
                     sim_rec_view_before(rec, record).hard_state.term);
        break;
    case TRUNCATION:
        sim_text_put(text, "deletes ");
        add_entries(text, kept_index(rec, record) + 1,
                    index_of(rec, sim_rec_tip_before(rec, record)));
        break;
    case SNAPSHOT:
        sim_text_add(text, "%s a snapshot up to entry %" PRIu64,
                     r->rare->restored.index > 0 ? "restores" : "stores",
                     r->view.snapshot.index);
        break;
    case APPEND:
        sim_text_put(text, "appends ");
        add_entries(text, kept_index(rec, record) + 1, index_of(rec, r->tip));
        break;
    case CHANGE:
        add_change(text, rec, r);
        break;
    case COMMIT:
        sim_text_add(text, "commits up to entry %" PRIu64,
                     r->view.commit_index);
        break;
    case N_KINDS:
        break;
    }
}

static const struct sim_grid_column columns[] = {{"time", SIM_RIGHT},
                                                 {"step", SIM_RIGHT},
                                                 {"event", SIM_LEFT},
                                                 {NULL, SIM_LEFT}};

static void put_row(struct sim_grid *grid, const struct tables_span *span,
                    const struct candidate *candidate)
{
    const struct rec_record *r = sim_rec_get(span->rec, candidate->record);
    struct sim_text text = {0};
    describe(&text, span, candidate);
    sim_grid_put(grid, sim_instant(r->time_us, span->form.decimals).text);
    if (r->kind == REC_STEP) {
        sim_grid_put_number(grid, r->step);
    } else {
        sim_grid_put(grid, "");
    }
    sim_grid_put(grid, text.bytes);
    free(text.bytes);
}

struct sim_grid tables__events(const struct tables_span *span)
{
    struct search search = {.span = span, .laggard = find_laggard(span)};
    offer_last_commit(&search);
    for (uint32_t at = span->end; at-- > 0;) {
        offer_record(&search, at);
    }

    size_t n_rows = (size_t)sim_min(search.count, max_rows[span->form.size]);
    sim_sort(search.items, search.count, sizeof *search.items, compare_ranks);
    sim_sort(search.items, n_rows, sizeof *search.items, compare_records);
    struct sim_grid grid = sim_grid_new(
        sim_phrase("How it began (the last events of each kind)"), columns);
    for (size_t i = 0; i < n_rows; i++) {
        put_row(&grid, span, &search.items[i]);
    }
    if (span->form.size != SIM_TABLES_ALL) {
        grid.n_left_out =
            (size_t)sim_min(search.count, max_rows[SIM_TABLES_ALL]) - n_rows;
    }
    sim_table_clear(&search.seen);
    free(search.items);
    return grid;
}
