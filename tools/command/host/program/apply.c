/* Tracks how far a program has committed and applied its log, and when the
 * simulator sees that. To "take" a key is to read it from the program's JSON
 * output for one step and act on it. */
#include "sim/base/numbers.h"
#include "tools/command/host/program/internal.h"

/* Records the first apply or restore that is out of order, for the checker. */
static void note_wrong_index(struct program_log *log, uint64_t index,
                             bool is_restore)
{
    if (!log->is_out_of_order) {
        log->is_out_of_order = true;
        log->is_wrong_restore = is_restore;
        log->wrong_index = index;
    }
}

static void apply_next_entry(struct program_node *node,
                             const struct sim_entry *entry)
{
    if (node->program->traits.hides_log &&
        node->log.applied == node->log.n_entries) {
        program__append(node, entry);
    }
    sim_answers_apply(&node->answers, entry);
    node->log.applied++;
}

/* Resets the state machine to its image at `index`, as a snapshot does. */
static void restore(struct program_node *node, uint64_t index)
{
    struct program_log *log = &node->log;
    size_t size;
    log->pending_restore = 0;
    if (index < log->applied || index > log->n_entries) {
        note_wrong_index(log, index, true);
    } else if (index > log->applied && !log->is_out_of_order) {
        const uint8_t *image = program__image_at(node, index, &size);
        sim_answers_restore(&node->answers, program__position_of(log, index),
                            image, size);
        log->applied = log->restored = index;
    }
}

/* Applies the entries before `index` that are not commands. */
static void skip_to(struct program_node *node, uint64_t index)
{
    struct program_log *log = &node->log;
    while (log->applied + 1 < index) {
        if (log->applied < log->n_entries &&
            log->entries[log->applied].kind != SIM_ENTRY_COMMAND) {
            apply_next_entry(node, &log->entries[log->applied]);
        } else if (log->applied >= log->n_entries &&
                   node->program->traits.hides_log &&
                   index - log->applied < PROGRAM_MAX_SKIPPED) {
            apply_next_entry(node,
                             &(struct sim_entry){.kind = SIM_ENTRY_INTERNAL});
        } else {
            return;
        }
    }
}

/* Applies one entry of the output's list "apply". */
static void take_entry(const struct program_output *output,
                       const struct sim_json_value *item)
{
    struct program_node *node = output->node;
    struct program_log *log = &node->log;
    struct sim_json *json = output->json;
    if (log->pending_restore > 0) {
        restore(node, log->pending_restore);
    }
    struct sim_entry entry = program__read_entry(output, item);
    uint64_t index = log->applied + 1;
    /* An entry of the first protocol may have an "index" of any meaning. */
    if (node->program->has_declaration ||
        fields_get(json, item, "term") == NULL) {
        index = fields_number_or(json, item, "index", index);
    }
    if (!log->is_out_of_order) {
        skip_to(node, index);
    }
    if (index != log->applied + 1 || log->is_out_of_order) {
        note_wrong_index(log, index, false);
        return;
    }
    bool is_logged = index <= log->n_entries;
    if (is_logged && entry.kind == SIM_ENTRY_INTERNAL &&
        log->entries[index - 1].kind == SIM_ENTRY_CONFIGURATION) {
        entry = log->entries[index - 1];
    }
    entry.term = node->program->traits.hides_log
                     ? 0
                     : fields_number_or(json, item, "term",
                                        is_logged ? log->entries[index - 1].term
                                                  : node->hard_state.term);
    node->applies->listed++;
    apply_next_entry(node, &entry);
}

void program__apply_up_to(struct program_node *node, uint64_t index)
{
    struct program_log *log = &node->log;
    if (log->is_installed && log->applied < log->snapshot.index) {
        if (index < log->snapshot.index) {
            return;
        }
        restore(node, log->snapshot.index);
    }
    while (log->applied < index && log->applied < log->n_entries &&
           !log->is_out_of_order) {
        const struct sim_entry *entry = &log->entries[log->applied];
        node->applies->inferred += entry->kind == SIM_ENTRY_COMMAND;
        apply_next_entry(node, entry);
    }
}

void program__take_applied(const struct program_output *output)
{
    struct program_node *node = output->node;
    struct program_log *log = &node->log;
    struct sim_json *json = output->json;
    bool starts = output->input->kind == SIM_INPUT_START;
    log->reported_commit =
        fields_number_or(json, output->top, "commit", log->reported_commit);
    log->reported_applied =
        fields_number_or(json, output->top, "applied", log->reported_applied);
    if (log->change.is_deferred) {
        /* These indexes may refer to a log that has not been taken yet. */
        FIELDS_FOR_EACH (item, json, output->top, "apply") {
            if (fields_get(json, item, "restore") == NULL) {
                take_entry(output, item);
            } else {
                log->pending_restore = fields_number(json, item, "restore");
            }
        }
        return;
    }
    node->commit =
        node->program->traits.hides_log
            ? log->reported_commit
            : program__commit_that_counts(node, log->reported_commit);
    if (starts && node->answers.waits) {
        restore(node, log->snapshot.index);
    }
    FIELDS_FOR_EACH (item, json, output->top, "apply") {
        if (fields_get(json, item, "restore") == NULL) {
            take_entry(output, item);
        } else if ((log->pending_restore =
                        fields_number(json, item, "restore")) <= log->applied) {
            restore(node, log->pending_restore);
        }
    }
    /* A restore waits while the log may have another entry at its index. */
    if (log->pending_restore > 0 &&
        (starts || log->pending_restore <= log->snapshot.index ||
         log->pending_restore <= node->commit)) {
        restore(node, log->pending_restore);
    }
    program__apply_up_to(node, log->reported_applied);
    log->reported_applied = 0;
    if (node->program->traits.hides_log) {
        program__take_snapshot_without_log(output, true);
    }
    uint64_t least = sim_max(log->snapshot.index, log->restored);
    log->reported_commit = sim_max(log->reported_commit, least);
    /* The node has acted on a commit index as far as it has applied entries. */
    uint64_t used = sim_min(log->applied, log->reported_commit);
    node->commit = sim_max(node->commit, sim_max(least, used));
}

/* Shows the simulator a commit index once earlier writes are durable. */
static void show_commit(struct program_node *node)
{
    const struct sim_answers *answers = &node->answers;
    if (!answers->waits || answers->last_durable >= node->due_write) {
        node->shown_commit = node->due_commit;
        node->due_commit = node->commit;
        node->due_write = answers->last_write;
    }
    if (!answers->waits || answers->last_durable >= node->due_write) {
        node->shown_commit = node->due_commit;
    }
    /* Applying and committing wait for different writes. */
    if (node->shown_commit < answers->told && answers->told <= node->commit) {
        node->shown_commit = answers->told;
        node->due_commit = sim_max(node->due_commit, answers->told);
    }
}

void program__end_step(struct program_node *node, struct sim_outputs *outputs)
{
    struct program_log *log = &node->log;
    struct sim_answers *answers = &node->answers;
    program__write_snapshot(node);
    sim_answers_end(answers, outputs);
    show_commit(node);
    if (log->is_out_of_order && answers->told == log->applied) {
        /* The checker reports this output. */
        struct sim_output *wrong =
            sim_answers_add(answers, log->is_wrong_restore ? SIM_OUTPUT_RESTORE
                                                           : SIM_OUTPUT_APPLY);
        if (log->is_wrong_restore) {
            wrong->restore.position =
                log->wrong_index <= log->n_entries
                    ? program__position_of(log, log->wrong_index)
                    : (struct sim_position){.index = log->wrong_index};
        } else {
            static const struct sim_entry any = {.kind = SIM_ENTRY_INTERNAL};
            wrong->apply.first_index = log->wrong_index;
            wrong->apply.entries = &any;
            wrong->apply.n_entries = 1;
        }
        *outputs = (struct sim_outputs){answers->items, answers->n_items};
    }
}
