/* Keeps a copy of the log and snapshot of a program. Its JSON outputs are read
 * into a pending "change", which is then "taken": applied to the copy and
 * passed to the simulator.
 *
 * The copy also has the entries that a snapshot covers. So raftsim computes the
 * terms of applied entries, and each snapshot's image and members, from it. */
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/numbers.h"
#include "sim/checks/model/phrases.h"
#include "sim/configuration.h"
#include "sim/engine/node/half.h"
#include "tools/command/host/program/internal.h"

static void truncate_copy(struct program_log *log, uint64_t n_entries)
{
    while (log->n_entries > n_entries) {
        free((void *)log->entries[--log->n_entries].data);
    }
    if (log->machine_index > n_entries) {
        log->machine_index = UINT64_MAX;
    }
}

static void add_to_copy(struct program_log *log, const struct sim_entry *entry)
{
    log->entries = sim_grow(log->entries, &log->capacity, log->n_entries + 1,
                            sizeof *log->entries);
    log->entries[log->n_entries] = *entry;
    log->entries[log->n_entries++].data =
        sim_answers_copy(entry->data, entry->size);
}

struct sim_position program__position_of(const struct program_log *log,
                                         uint64_t index)
{
    return (struct sim_position){index > 0 ? log->entries[index - 1].term : 0,
                                 index};
}

static bool has_position(const struct program_log *log,
                         struct sim_position position)
{
    return position.index <= log->n_entries &&
           program__position_of(log, position.index).term == position.term;
}

bool program__are_same_entries(const struct sim_entry *a,
                               const struct sim_entry *b)
{
    return a->term == b->term && a->kind == b->kind && a->size == b->size &&
           (a->size == 0 || memcmp(a->data, b->data, a->size) == 0);
}

/* Replaces the copy by a node's log that ends at `last`. False if none does. */
static bool adopt_log(struct program_node *node, struct sim_position last)
{
    struct sim_entry *entries = node->logs.read(&node->logs, last);
    if (entries == NULL) {
        return false;
    }
    truncate_copy(&node->log, 0);
    for (uint64_t i = 0; i < last.index; i++) {
        add_to_copy(&node->log, &entries[i]);
    }
    free(entries);
    return true;
}

static void forget_change(struct program_change *change)
{
    while (change->n_entries > 0) {
        free((void *)change->entries[--change->n_entries].data);
    }
    free(change->entries);
    free(change->data);
    *change = (struct program_change){.is_deferred = false};
}

void program__free_log(struct program_node *node)
{
    forget_change(&node->log.change);
    truncate_copy(&node->log, 0);
    free(node->log.entries);
    free(node->log.data);
    if (node->log.machine != NULL) {
        node->options.state_machine->destroy(node->log.machine);
    }
}

/* Returns the last configuration among the entries, or NULL. */
static const struct sim_entry *last_members(const struct sim_entry *entries,
                                            uint64_t count)
{
    while (count > 0 && entries[count - 1].kind != SIM_ENTRY_CONFIGURATION) {
        count--;
    }
    return count > 0 ? &entries[count - 1] : NULL;
}

static struct sim_configuration
members_or_initial(const struct program_node *node,
                   const struct sim_entry *entry)
{
    struct sim_configuration members = node->first_members;
    if (entry != NULL) {
        program__read_members(entry->data, entry->size, &members);
    }
    return members;
}

bool program__is_voter(const struct program_node *node)
{
    struct sim_configuration members = members_or_initial(
        node, last_members(node->log.entries, node->log.n_entries));
    return (node->base.type->features & SIM_FEATURE_MEMBERS) == 0 ||
           (node->base.type->assumes & SIM_ASSUMES_MEMBERS_AT_COMMIT) != 0 ||
           sim_configuration_is_voter(&members, node->options.id);
}

/* Returns whether the node commits without any other. */
static bool is_own_quorum(const struct program_node *node)
{
    if (node->options.n_nodes == 1 || node->role != SIM_LEADER) {
        return node->options.n_nodes == 1;
    }
    struct sim_configuration members = members_or_initial(
        node, last_members(node->log.entries, node->log.n_entries));
    struct sim_set self = {{0}};
    sim_set_add(&self, node->options.id);
    return sim_configuration_is_quorum(&members, &self) ||
           ((node->base.type->assumes & SIM_ASSUMES_COMMITS_ON_HALF) != 0 &&
            sim_is_half(&members, &self));
}

/* --- snapshots ------------------------------------------------------------ */

const uint8_t *program__image_at(struct program_node *node, uint64_t index,
                                 size_t *size)
{
    const struct sim_state_machine_functions *use = node->options.state_machine;
    struct program_log *log = &node->log;
    if (log->machine != NULL && log->machine_index > index) {
        use->destroy(log->machine);
        log->machine = NULL;
    }
    if (log->machine == NULL) {
        log->machine = use->create();
        log->machine_index = 0;
    }
    for (; log->machine_index < index; log->machine_index++) {
        use->apply(log->machine, log->machine_index + 1,
                   &log->entries[log->machine_index]);
    }
    *size = use->image_size(log->machine);
    uint8_t *image = program__allocate(node, *size + 1);
    use->image(log->machine, image);
    return image;
}

static struct sim_snapshot snapshot_from_copy(struct program_node *node)
{
    const struct program_log *log = &node->log;
    struct sim_snapshot snapshot = {.position = log->snapshot};
    size_t size = log->data != NULL ? strlen(log->data) : 0;
    uint8_t *meta = program__allocate(node, PROGRAM_MEMBERS_SIZE + size);
    const struct sim_entry *members =
        last_members(log->entries, log->snapshot.index);
    if (members != NULL) {
        memcpy(meta, members->data, PROGRAM_MEMBERS_SIZE);
    } else {
        program__write_members(&node->first_members, meta);
    }
    if (size > 0) {
        memcpy(meta + PROGRAM_MEMBERS_SIZE, log->data, size);
    }
    snapshot.meta = meta;
    snapshot.meta_size = PROGRAM_MEMBERS_SIZE + size;
    snapshot.image =
        program__image_at(node, log->snapshot.index, &snapshot.image_size);
    return snapshot;
}

void program__write_snapshot(struct program_node *node)
{
    struct program_log *log = &node->log;
    const struct sim_answers *answers = &node->answers;
    uint64_t index = log->snapshot.index;
    if (!log->is_unwritten ||
        (answers->has_write && index > answers->end - answers->n_written) ||
        (answers->waits && index > answers->told && index <= log->applied)) {
        return;
    }
    struct sim_snapshot snapshot = snapshot_from_copy(node);
    sim_answers_snapshot(&node->answers, &snapshot, log->keep_from);
    log->is_unwritten = false;
}

/* Returns the key's value, or the whole output if that lacks the key. */
static const struct sim_json_value *
value_to_blame(const struct program_output *output, const char *name)
{
    const struct sim_json_value *value =
        fields_get(output->json, output->top, name);
    return value != NULL ? value : output->top;
}

/* Reads "snapshot", whose last entry has `term`, into the pending change. */
static void read_snapshot(const struct program_output *output,
                          const struct sim_json_value *value, uint64_t term)
{
    struct program_change *change = &output->node->log.change;
    struct sim_json *json = output->json;
    const struct sim_json_value *data = fields_get(json, value, "data");
    change->has_snapshot = true;
    change->snapshot =
        (struct sim_position){term, fields_number(json, value, "index")};
    change->keep_from = fields_number_or(json, value, "keep_from", UINT64_MAX);
    free(change->data);
    change->data = data == NULL
                       ? NULL
                       : sim_format("%.*s", (int)(data->end - data->begin),
                                    json->text + data->begin);
}

/* Fails the node for a snapshot that ends at `last`, which fits no log. */
static void refuse_snapshot(struct program_node *node, struct sim_position last)
{
    if (node->program->shows_variables &&
        has_position(&node->log,
                     (struct sim_position){last.index, last.term})) {
        program__suspect(node, PROGRAM_SNAPSHOTS,
                         "the snapshot's index and term seem to be swapped.");
    }
    /* A smoke run cannot decide this, because the term stays without faults. */
    if (node->program->shows_variables && last.term == node->hard_state.term &&
        last.index == node->log.snapshot.index) {
        program__refuse_file(
            node, "the snapshot's term became the current one, while "
                  "its index stayed. Let your file show the term of "
                  "its last entry, or else mend the Raft.");
    }
    program_child_fail(&node->child,
                       "reached an invalid state: its snapshot ends with %s, "
                       "which does not fit the logs",
                       sim_phrase_entry(last).text);
    node->child.end.is_invalid = true;
    if (!node->program->traits.hides_log) {
        node->child.end.snapshot = last;
        node->child.end.term = node->hard_state.term;
    }
}

/* Applies the change's snapshot to the copy, or fails the node. */
static void take_snapshot(const struct program_output *output)
{
    struct program_node *node = output->node;
    struct program_log *log = &node->log;
    const struct sim_position position = log->change.snapshot;
    const uint64_t keep_from =
        log->change.keep_from > 0 ? log->change.keep_from : 1;
    bool is_in_log = has_position(log, position);
    if (sim_position_compare(position, log->snapshot) == 0) {
        return;
    }
    /* No leader can replace a committed entry, so the term is the mistake. */
    bool is_committed = !node->program->traits.hides_log &&
                        position.index <= sim_min(node->commit, log->n_entries);
    if (!is_in_log && (is_committed || !adopt_log(node, position))) {
        if (output->json->n_problems == 0) {
            refuse_snapshot(node, position);
        }
        return;
    }
    free(log->data);
    log->data = log->change.data;
    log->change.data = NULL;
    log->snapshot = position;
    log->keep_from =
        keep_from > position.index ? position.index + 1 : keep_from;
    log->is_installed = !is_in_log || output->input->kind == SIM_INPUT_START;
    log->is_unwritten = is_in_log;
    if (!is_in_log) {
        struct sim_snapshot snapshot = snapshot_from_copy(node);
        sim_answers_snapshot(&node->answers, &snapshot, 0);
    }
}

void program__take_snapshot_without_log(const struct program_output *output,
                                        bool is_final)
{
    struct program_node *node = output->node;
    const struct sim_json_value *snapshot =
        fields_get(output->json, output->top, "snapshot");
    if (snapshot == NULL) {
        return;
    }
    read_snapshot(output, snapshot, 0);
    struct sim_entry *entries =
        node->logs.read(&node->logs, node->log.change.snapshot);
    if (entries != NULL || is_final) {
        take_snapshot(output);
    }
    forget_change(&node->log.change);
    free(entries);
}

/* --- a change ------------------------------------------------------------- */

/* Keeps only the change's entries from the index `first` to before `end`. */
static void keep_entries(struct program_change *change, uint64_t first,
                         uint64_t end)
{
    size_t n_kept = 0;
    for (size_t i = 0; i < change->n_entries; i++) {
        if (change->from + i >= first && change->from + i < end) {
            change->entries[n_kept++] = change->entries[i];
        } else {
            free((void *)change->entries[i].data);
        }
    }
    change->n_entries = n_kept;
    change->from = first > change->from ? first : change->from;
}

/* Returns the members at the end of the change, as far as that is read. */
static struct sim_configuration members_so_far(const struct program_node *node)
{
    const struct program_log *log = &node->log;
    const struct program_change *change = &log->change;
    const struct sim_entry *last =
        last_members(change->entries, change->n_entries);
    struct sim_entry *installed =
        last == NULL && program__installs(log)
            ? node->logs.read(&node->logs, change->snapshot)
            : NULL;
    if (installed != NULL) {
        last = last_members(installed, change->snapshot.index);
    } else if (last == NULL) {
        last = last_members(log->entries,
                            sim_min(change->from - 1, log->n_entries));
    }
    struct sim_configuration members = members_or_initial(node, last);
    free(installed);
    return members;
}

/* Reads an entry to append. It may name only the voter that comes or goes. */
static struct sim_entry read_entry(const struct program_output *output,
                                   const struct sim_json_value *item)
{
    struct program_node *node = output->node;
    struct sim_entry entry = program__read_entry(output, item);
    if (entry.kind != SIM_ENTRY_INTERNAL ||
        (node->base.type->features & SIM_FEATURE_MEMBERS) == 0) {
        return entry;
    }
    struct sim_json *json = output->json;
    uint32_t added = program__read_id(output, fields_get(json, item, "add"));
    uint32_t removed =
        program__read_id(output, fields_get(json, item, "remove"));
    if ((added == SIM_NONE && removed == SIM_NONE) || json->n_problems > 0) {
        return entry;
    }
    struct sim_configuration members = members_so_far(node);
    if (added != SIM_NONE) {
        sim_set_add(&members.voters, added);
        sim_set_remove(&members.learners, added);
    }
    if (removed != SIM_NONE) {
        sim_set_remove(&members.voters, removed);
        sim_set_remove(&members.learners, removed);
    }
    uint8_t *bytes = program__allocate(node, PROGRAM_MEMBERS_SIZE);
    program__write_members(&members, bytes);
    return (struct sim_entry){.kind = SIM_ENTRY_CONFIGURATION,
                              .data = bytes,
                              .size = PROGRAM_MEMBERS_SIZE};
}

bool program__read_change(const struct program_output *output)
{
    struct program_log *log = &output->node->log;
    struct program_change *change = &log->change;
    struct sim_json *json = output->json;
    const struct sim_json_value *top = output->top;
    if (output->node->program->traits.hides_log) {
        program__take_snapshot_without_log(output, false);
        return false;
    }
    const struct sim_json_value *snapshot = fields_get(json, top, "snapshot");
    const struct sim_json_value *from = fields_get(json, top, "truncate");
    bool appends = fields_first(json, top, "append") != NULL;
    change->has_grown =
        change->n_entries > 0 && appends && snapshot == NULL && from == NULL;
    change->from = change->is_deferred ? change->from : log->n_entries + 1;
    if (snapshot != NULL) {
        read_snapshot(output, snapshot, fields_number(json, snapshot, "term"));
        if (change->is_deferred) {
            keep_entries(change, change->snapshot.index + 1, UINT64_MAX);
        }
        if (from == NULL && appends) {
            sim_json_refuse(json, top,
                            "with \"snapshot\", \"append\" needs \"truncate\": "
                            "the index of its first entry");
        }
    }
    if (from != NULL) {
        uint64_t index = fields_number(json, top, "truncate");
        if (index == 0) {
            sim_json_refuse(json, from, "the first entry has the index 1");
            return false;
        }
        bool leaves_gap = index > change->from + change->n_entries;
        keep_entries(change, leaves_gap ? index : 0, index);
        change->from = change->n_entries > 0 ? change->from : index;
        change->truncates = true;
    }
    FIELDS_FOR_EACH (item, json, top, "append") {
        struct sim_entry entry = read_entry(output, item);
        entry.term = fields_number(json, item, "term");
        entry.data = sim_answers_copy(entry.data, entry.size);
        SIM_PUSH(change->entries, change->n_entries, change->capacity, entry);
    }
    return change->is_deferred || snapshot != NULL || from != NULL || appends;
}

bool program__installs(const struct program_log *log)
{
    return log->change.has_snapshot && !has_position(log, log->change.snapshot);
}

void program__trim_change(struct program_log *log)
{
    struct program_change *change = &log->change;
    uint64_t index = change->from;
    if (program__installs(log)) {
        change->from = change->truncates ? index : change->snapshot.index + 1;
        return;
    }
    while (index <= log->n_entries &&
           index - change->from < change->n_entries &&
           program__are_same_entries(&log->entries[index - 1],
                                     &change->entries[index - change->from])) {
        index++;
    }
    keep_entries(change, index, UINT64_MAX);
}

uint64_t program__term_before(const struct program_log *log)
{
    uint64_t index = log->change.from - 1;
    if (log->change.has_snapshot && index == log->change.snapshot.index) {
        return log->change.snapshot.term;
    }
    return index <= log->n_entries ? program__position_of(log, index).term : 0;
}

void program__append(struct program_node *node, const struct sim_entry *entry)
{
    sim_answers_append(&node->answers, entry);
    add_to_copy(&node->log, entry);
    if (entry->kind == SIM_ENTRY_CONFIGURATION) {
        node->program->history.admin_done |= 1u << SIM_ADMIN_REMOVE;
    }
}

/* Truncates and appends, but keeps the entries that the snapshot covers. */
static void take_entries(const struct program_output *output)
{
    struct program_node *node = output->node;
    struct program_log *log = &node->log;
    const struct program_change *change = &log->change;
    uint64_t index = change->truncates ? change->from : log->n_entries + 1;
    if (index > log->n_entries + 1 && node->program->shows_variables) {
        program_child_fail(
            &node->child,
            "reached an invalid state: its log has a gap before entry %" PRIu64,
            index);
        node->child.end.is_invalid = true;
        return;
    }
    if (index > log->n_entries + 1 && node->program->has_declaration) {
        sim_json_refuse(output->json, value_to_blame(output, "truncate"),
                        "the log ends at %zu", log->n_entries);
        return;
    }
    if (change->truncates) {
        uint64_t kept =
            index > log->snapshot.index ? index - 1 : log->snapshot.index;
        sim_answers_truncate(&node->answers, kept + 1);
        truncate_copy(log, kept);
    }
    for (size_t i = 0; i < change->n_entries; i++) {
        if (index + i > log->snapshot.index) {
            program__append(node, &change->entries[i]);
        }
    }
}

void program__take_change(const struct program_output *output)
{
    struct program_node *node = output->node;
    struct program_log *log = &node->log;
    const struct program_change *change = &log->change;
    const struct sim_position end = change->snapshot;
    /* A single node can append, commit and drop an entry within one step, so
     * that its variables never show the entry. */
    while (node->program->shows_variables &&
           output->input->kind != SIM_INPUT_START &&
           end.index > log->n_entries &&
           end.index - log->n_entries < PROGRAM_MAX_SKIPPED &&
           is_own_quorum(node)) {
        program__append(node, &(struct sim_entry){.term = end.term,
                                                  .kind = SIM_ENTRY_INTERNAL});
    }
    /* A program may also name the entries that its snapshot has just taken. */
    bool are_entries_first = change->truncates && change->from <= end.index &&
                             change->from <= log->n_entries + 1;
    if (change->has_snapshot && !are_entries_first) {
        take_snapshot(output);
    }
    if (!node->child.end.is_invalid) {
        take_entries(output);
    }
    if (are_entries_first) {
        take_snapshot(output);
    }
    forget_change(&log->change);
}

/* --- at a start ---------------------------------------------------------- */

void program__load_log(struct program_node *node, const struct sim_image *image)
{
    struct program_log *log = &node->log;
    adopt_log(node, image->snapshot.position);
    log->snapshot = image->snapshot.position;
    for (uint64_t i = 0; i < image->n_entries && !node->answers.log_is_void;
         i++) {
        if (image->first_index + i > log->snapshot.index) {
            add_to_copy(log, &image->entries[i]);
        }
    }
}

struct sim_image program__recovered(struct program_node *node)
{
    struct sim_answers *answers = &node->answers;
    struct sim_image found = {.hard_state = node->hard_state,
                              .first_index = 1,
                              .entries = node->log.entries,
                              .n_entries = node->log.n_entries};
    if (node->log.snapshot.index > 0) {
        found.snapshot = snapshot_from_copy(node);
    }
    node->log.is_unwritten = false;
    answers->has_write = false;
    answers->last_write = 0;
    answers->first_index = node->log.snapshot.index + 1;
    return found;
}
