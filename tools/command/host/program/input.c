/* Writes the simulator's inputs as lines of JSON for a program, which may list
 * its abilities in a first "declaration". */
#include "sim/configuration.h"
#include "sim/engine/node/set_json.h"
#include "sim/explain/why/blame.h"
#include "tools/command/host/program/internal.h"

/* Writes a time as the program's clock shows it, and returns that. */
static uint64_t put_time(struct program_node *node, const char *name,
                         uint64_t us)
{
    uint64_t whole = us / PROGRAM_SPEED;
    us = whole > UINT64_MAX / 2 / node->speed
             ? UINT64_MAX / 2
             : whole * node->speed +
                   us % PROGRAM_SPEED * node->speed / PROGRAM_SPEED;
    sim_json_put_number(&node->line, name, us);
    return us;
}

/* The search for a change's statement may take longer than any usual step. */
#define SEARCH_TIMEOUT_S 120u

static void put_suspects(struct program_node *node, unsigned kinds)
{
    struct sim_json_writer *line = &node->line;
    if (kinds == 0) {
        return;
    }
    if (node->child.timeout_s < SEARCH_TIMEOUT_S) {
        node->child.timeout_s = SEARCH_TIMEOUT_S;
    }
    sim_json_open_list(line, "changes");
    for (unsigned kind = 0; kind < SIM_STATE_CHANGE_KINDS; kind++) {
        if ((kinds >> kind & 1u) != 0) {
            sim_json_put_text(line, NULL, sim_state_change_name(kind));
        }
    }
    sim_json_close_list(line);
}

/* Writes what any input may have: whether it is watched or debugged, the time,
 * and the time of day if the program does not know that. */
static void put_common_keys(struct program_node *node, uint64_t us)
{
    struct program_tracer *tracer = program_settings.tracer;
    bool is_node = !program__is_client(node);
    node->is_traced =
        is_node && tracer != NULL && tracer->wants(tracer, node->options.id);
    if (node->is_traced) {
        sim_json_put_bool(&node->line, "watch", true);
    }
    if (node->is_traced && node->program->declared.watches_changes) {
        put_suspects(node, tracer->suspects(tracer, node->options.id));
    }
    if (node->exempt != NULL && node->exempt->removed) {
        sim_json_put_bool(&node->line, "removed", true);
    }
    if (is_node) {
        program__put_debug(node);
    } else if (*node->faults_are_over) {
        sim_json_put_bool(&node->line, "faults_over", true);
    }
    node->now_us = put_time(node, "now_us", us);
    if (node->program->traits.makes_calls &&
        node->day_us != sim_kernel_day_offset_us(node->kernel)) {
        node->day_us = sim_kernel_day_offset_us(node->kernel);
        sim_json_put_number(&node->line, "day_us", node->day_us);
    }
}

static void put_members(struct sim_json_writer *line,
                        const struct sim_configuration *members)
{
    sim_json_open_object(line, "members");
    sim_json_put_set(line, "voters", &members->voters);
    sim_json_put_set(line, "learners", &members->learners);
    if (sim_configuration_is_joint(members)) {
        sim_json_put_set(line, "old_voters", &members->old_voters);
    }
    sim_json_close_object(line);
}

static void begin_input_line(struct sim_json_writer *line, const char *name)
{
    sim_json_rewind(line);
    sim_json_open_object(line, NULL);
    sim_json_put_text(line, "input", name);
}

static void end_input_line(struct sim_json_writer *line)
{
    sim_json_close_object(line);
    sim_json_end_line(line);
}

static void put_log_entry(struct program_node *node,
                          const struct sim_entry *entry)
{
    struct sim_json_writer *line = &node->line;
    struct sim_configuration members;
    sim_json_open_object(line, NULL);
    sim_json_put_number(line, "term", entry->term);
    if (entry->kind == SIM_ENTRY_COMMAND) {
        program__put_command(node, "command", entry->data, entry->size);
    } else if (program__read_members(entry->data, entry->size, &members)) {
        put_members(line, &members);
    }
    sim_json_close_object(line);
}

static void put_snapshot(struct sim_json_writer *line,
                         const struct sim_snapshot *snapshot)
{
    struct sim_configuration members;
    program__read_members(snapshot->meta, snapshot->meta_size, &members);
    sim_json_open_object(line, "snapshot");
    sim_json_put_number(line, "index", snapshot->position.index);
    sim_json_put_number(line, "term", snapshot->position.term);
    put_members(line, &members);
    if (snapshot->meta_size > PROGRAM_MEMBERS_SIZE) {
        sim_json_put_raw(line, "data",
                         (const char *)snapshot->meta + PROGRAM_MEMBERS_SIZE,
                         snapshot->meta_size - PROGRAM_MEMBERS_SIZE);
    }
    sim_json_close_object(line);
}

/* Writes the durable state: term, vote, snapshot and log. */
static void put_durable_state(struct program_node *node,
                              const struct sim_image *image)
{
    struct sim_json_writer *line = &node->line;
    uint64_t covered = image->snapshot.position.index;
    sim_json_put_number(line, "term", image->hard_state.term);
    sim_json_put_number(line, "vote", image->hard_state.vote);
    if (covered > 0) {
        put_snapshot(line, &image->snapshot);
    }
    sim_json_open_list(line, "log");
    for (uint64_t i = 0; i < image->n_entries; i++) {
        if (image->first_index + i > covered &&
            !sim_answers_log_is_void(image)) {
            put_log_entry(node, &image->entries[i]);
        }
    }
    sim_json_close_list(line);
}

/* Writes the program's stored data, without each value's leading comma. */
static void put_stored_data(struct sim_json_writer *line,
                            const struct sim_program_start *start)
{
    sim_json_open_object(line, "data");
    for (size_t i = 0; i < start->n_data; i++) {
        const struct sim_data *data = &start->data[i];
        sim_json_open_list(line, data->key);
        sim_json_put_raw(line, NULL, (const char *)data->bytes + 1,
                         data->size - 1);
        sim_json_close_list(line);
    }
    sim_json_close_object(line);
}

/* Writes the keys of "start" that only a program with a declaration gets. */
static void put_declared(struct program_node *node,
                         const struct sim_program_start *start)
{
    struct sim_json_writer *line = &node->line;
    sim_json_put_number(line, "life", start->incarnation);
    if (node->program->marks_prints && node->program->notes.keeps_prints) {
        sim_json_put_bool(line, "prints", true);
    }
    if (start->generation > 0) {
        sim_json_put_number(line, "generation", start->generation);
    }
    if (start->is_upgraded) {
        sim_json_put_bool(line, "upgraded", true);
    }
    put_members(line, start->first_members);
    sim_json_put_bool(line, "catch_up", node->options.catch_up);
    sim_json_put_bool(line, "lease_reads", node->options.lease_reads);
    sim_json_put_number(line, "snapshot_every", start->snapshot_every);
    sim_json_put_number(line, "snapshot_keep", start->snapshot_keep);
    if (start->preempts_until_us > 0) {
        put_time(node, "preempts_until_us", start->preempts_until_us);
    }
    if (node->program->traits.storage != SIM_STORAGE_LENT) {
        put_stored_data(line, start);
    }
}

void program__put_start(struct program_node *node,
                        const struct sim_program_start *start)
{
    const struct sim_node_options *options = &node->options;
    const struct sim_program *traits = &node->program->traits;
    struct sim_json_writer *line = &node->line;
    bool has_image =
        start != NULL && (traits->storage == SIM_STORAGE_LENT ||
                          (traits->takes_initial && start->incarnation == 1));
    begin_input_line(line, "start");
    sim_json_put_number(line, "node", options->id);
    sim_json_put_number(line, "nodes", options->n_nodes);
    /* Every reader of JSON keeps 53 bits of a number. */
    sim_json_put_number(line, "seed", options->random_seed >> 11);
    put_time(node, "election_timeout_min_us", options->election_timeout_min_us);
    put_time(node, "election_timeout_max_us", options->election_timeout_max_us);
    put_time(node, "heartbeat_interval_us", options->heartbeat_interval_us);
    sim_json_put_number(line, "max_entries_per_message",
                        options->max_entries_per_message);
    sim_json_put_bool(line, "pre_vote", options->pre_vote);
    sim_json_put_bool(line, "check_quorum", options->check_quorum);
    put_durable_state(node, has_image ? start->image
                                      : &(struct sim_image){.n_entries = 0});
    if (start != NULL && node->program->has_declaration) {
        put_declared(node, start);
    }
    put_common_keys(node, start != NULL ? start->now_us : 0);
    end_input_line(line);
}

/* Records a request, and writes a small id for it: the simulator's 64-bit tag
 * is too large for most JSON readers. */
static void put_request_id(struct program_node *node,
                           const struct sim_input *input)
{
    uint64_t tag;
    if (!node->program->has_declaration || !sim_input_asks(input, &tag)) {
        return;
    }
    SIM_PUSH(node->requests, node->n_requests, node->requests_capacity,
             (struct program_request){
                 .tag = tag, .kind = input->kind, .is_open = true});
    sim_json_put_number(&node->line, "id", node->n_requests);
    if (program__is_call(input)) {
        program__put_call(node, input, &node->requests[node->n_requests - 1]);
    }
}

/* Writes the keys that are specific to the input's kind. */
static void put_keys(struct program_node *node, const struct sim_input *input)
{
    struct sim_json_writer *line = &node->line;
    switch (input->kind) {
    case SIM_INPUT_MESSAGE:
        sim_json_put_number(line, "from", input->message.from);
        sim_json_put_raw(line, "message", (const char *)input->message.bytes,
                         input->message.size);
        break;
    case SIM_INPUT_PROPOSAL:
        program__put_command(node, "command", input->proposal.data,
                             input->proposal.size);
        break;
    case SIM_INPUT_WRITTEN:
        node->last_synced = input->written.write_id;
        sim_json_put_number(line, "sync", node->last_synced);
        break;
    case SIM_INPUT_READ:
        sim_json_put_bool(line, "lease", input->read.lease);
        break;
    case SIM_INPUT_CHANGE:
        put_members(line, input->change.members);
        sim_json_put_bool(line, "joint", input->change.joint);
        if (node->program->traits.hides_role) {
            sim_json_put_number(line, "node", node->served->changing);
        }
        break;
    case SIM_INPUT_TRANSFER:
        sim_json_put_number(line, "to", input->transfer.to);
        break;
    case SIM_INPUT_SNAPSHOT:
        sim_json_put_number(line, "index", input->snapshot.index);
        sim_json_put_number(line, "keep_from", input->snapshot.keep_from);
        break;
    case SIM_INPUT_START:
    case SIM_INPUT_TIMER:
    case SIM_INPUT_SESSION:
    case SIM_INPUT_FAILED:
        break;
    }
}

void program__put_input(struct program_node *node,
                        const struct sim_input *input)
{
    if (input->kind == SIM_INPUT_START) {
        return; /* program__put_start() has written it. */
    }
    if (node->kernel != NULL && sim_kernel_has_events(node->kernel)) {
        begin_input_line(&node->line, "ready");
        put_common_keys(node, input->now_us);
        program__put_events(node);
        program__put_file(node);
        end_input_line(&node->line);
        return;
    }
    bool is_call = program__is_call(input);
    begin_input_line(&node->line,
                     input->kind == SIM_INPUT_PROPOSAL
                         ? (is_call ? program__name_of_write(input) : "command")
                     : input->kind == SIM_INPUT_WRITTEN
                         ? "synced"
                         : sim_input_name(input->kind));
    put_common_keys(node, input->now_us);
    if (!is_call) {
        put_keys(node, input);
    }
    put_request_id(node, input);
    program__put_file(node);
    end_input_line(&node->line);
}
