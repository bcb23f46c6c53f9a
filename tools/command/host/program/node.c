/* Runs one incarnation of a program, through the callbacks of sim_node_type and
 * sim_program. A step sends one input as a line of JSON, and reads the
 * output. */
#include <stdint.h>
#include <stdlib.h>

#include "sim/base/numbers.h"
#include "sim/engine/linux/machine_numbers.h"
#include "tools/command/cli/terminal.h"
#include "tools/command/cli/wall_clock.h"
#include "tools/command/host/program/cost.h"
#include "tools/command/host/program/internal.h"
#include "tools/command/host/program/sources.h"

#define MAX_SPEED (UINT64_C(1) << 30) /* Limit of clock_speed(). */

/* Starts the process, or reuses an idle one. Returns false on failure. */
static bool start_child(struct program_node *node)
{
    const struct program *program = node->program;
    if (program->is_silent) {
        return program_child_give_up(&node->child);
    }
    char *const *argv = (char *const *)program->argv.items;
    return (program->declared.stays_alive &&
            program_child_reuse_idle(&node->child)) ||
           (program->forks && program_child_fork(&node->child, argv)) ||
           program_child_start(&node->child, argv);
}

/* Returns whether the step has sent and stored nothing. */
static bool is_idle(const struct program_node *node)
{
    for (size_t i = 0; i < node->answers.n_items; i++) {
        if (node->answers.items[i].kind == SIM_OUTPUT_SEND) {
            return false;
        }
    }
    return !node->has_written && !node->answers.has_write &&
           node->n_changes == 0;
}

/* Sends `node->line`, and takes the output. */
static void send_input(struct program_node *node, const struct sim_input *input)
{
    char *output;
    uint64_t began_us = wall_clock_us();
    node->has_written = false;
    node->child.quiet = !program_settings.shows_errors;
    program__note_smoke_pass(node);
    bool answers = !node->program->refusal.is_refused &&
                   (input->kind != SIM_INPUT_START || start_child(node)) &&
                   program__exchange(node, &output);
    if (answers && node->is_traced) {
        struct program_tracer *tracer = program_settings.tracer;
        tracer->take(tracer, node->options.id, output);
    }
    node->has_failed = !answers || !program__take_output(node, input, output) ||
                       node->program->refusal.is_refused;
    program_cost_count(&node->program->cost, input->kind, is_idle(node),
                       wall_clock_us() - began_us);
}

static struct sim_node *create_node(const struct sim_node_options *options,
                                    const struct sim_image *image)
{
    struct program_node *node = sim_calloc(1, sizeof *node);
    (void)image; /* `begin` gets it, too. */
    node->base.type = &program__latest->type;
    node->program = program__latest;
    node->options = *options;
    node->child.node = options->id;
    node->child.client_program = sim_program_at(options->id, options->n_nodes);
    node->child.memory_mib =
        (unsigned)sim_min(program__latest->memory_mib, UINT32_MAX);
    node->child.prints_stack = program__latest->declared.prints_stack;
    node->child.marks_prints = program__latest->marks_prints;
    node->child.notes = &program__latest->notes;
    node->child.refusal = &program__latest->refusal;
    uint64_t most_s = program_settings.timeout_s > 0
                          ? program_settings.timeout_s
                          : UINT32_MAX;
    node->child.timeout_s =
        (unsigned)sim_min(program__latest->timeout_s, most_s);
    node->speed = PROGRAM_SPEED;
    program__latest->notes.newest_node = options->id;
    return &node->base;
}

/* Returns the rate of the program's clocks (PROGRAM_SPEED: unscaled) at which
 * its own election timeout is on average that of the `usual` options. */
static uint64_t clock_speed(const struct program *program,
                            const struct sim_node_options *usual)
{
    uint64_t speed =
        program->traits.timeouts_us * PROGRAM_SPEED /
        (usual->election_timeout_min_us + usual->election_timeout_max_us);
    if (speed == 0) {
        return program->traits.timeouts_us == 0 ? PROGRAM_SPEED : 1;
    }
    return speed < MAX_SPEED ? speed : MAX_SPEED;
}

/* Prepares the input "start". A program with its own storage gets it at once;
 * true is then returned if `*found` has the state that it has recovered. */
static bool begin_incarnation(struct sim_node *base,
                              const struct sim_program_start *start,
                              struct sim_image *found)
{
    struct program_node *node = (struct program_node *)base;
    bool is_lent = node->program->traits.storage == SIM_STORAGE_LENT;
    node->first_members = *start->first_members;
    node->logs = start->logs;
    node->long_commands = start->long_commands;
    node->kernel = start->kernel;
    node->applies = start->applies;
    node->served = start->served;
    node->exempt = start->exempt;
    node->longest_wait_us = start->longest_wait_us;
    node->threads = start->threads;
    node->faults_are_over = start->faults_are_over;
    node->speed = clock_speed(node->program, start->usual);
    node->program->notes.own_second_us = node->speed * 1000000 / PROGRAM_SPEED;
    /* Variables have only what the Raft has recovered, and no earlier vote. */
    if (!node->program->shows_variables) {
        node->hard_state = start->image->hard_state;
    }
    sim_answers_init(&node->answers,
                     is_lent ? start->image
                             : &(struct sim_image){.first_index = 1},
                     is_lent);
    program__put_start(node, start);
    if (is_lent) {
        program__load_log(node, start->image);
        return false;
    }
    sim_answers_begin(&node->answers);
    node->program->notes.is_before_step = true;
    send_input(node, &(struct sim_input){.kind = SIM_INPUT_START});
    node->program->notes.is_before_step = false;
    node->has_pending_start = true;
    if (!node->has_failed) {
        *found = program__recovered(node);
    }
    return !node->has_failed;
}

static void destroy_node(struct sim_node *base)
{
    struct program_node *node = (struct program_node *)base;
    program__end_debug(node);
    sources_note_process(node->child.process.pid);
    if (node->program->declared.stays_alive &&
        (!node->has_failed || node->process_survives)) {
        program_child_keep_idle(&node->child);
    }
    program_child_end(&node->child);
    program__free_log(node);
    sim_answers_free(&node->answers);
    sim_json_writer_clear(&node->line);
    free(node->requests);
    free(node->changes);
    free(node->call_bytes);
    free(node);
}

/* Returns whether the node says that it leads, but its vote is not durable. */
static bool waits_for_vote(const struct program_node *node)
{
    return node->role == SIM_LEADER && node->answers.waits &&
           !sim_answers_has_voted(&node->answers);
}

/* Returns whether a commit waits for the leader's disk before it is shown. Its
 * members must not change until then, or the commit would be checked against
 * the new ones. */
static bool has_unshown_commit(const struct program_node *node)
{
    return node->answers.waits && node->role == SIM_LEADER &&
           (node->answers.told < node->log.applied ||
            node->shown_commit < node->commit);
}

void program__take_input(struct program_node *node,
                         const struct sim_input *input)
{
    uint64_t tag;
    sim_answers_begin(&node->answers);
    node->n_changes = node->view.unshown.count = 0;
    node->sync = 0;
    node->claim = (struct sim_claim){0};
    if (input->kind == SIM_INPUT_WRITTEN && node->answers.waits) {
        sim_answers_written(&node->answers, input->written.write_id);
    } else if (((waits_for_vote(node) && !program__is_call(input)) ||
                (input->kind == SIM_INPUT_CHANGE &&
                 has_unshown_commit(node))) &&
               sim_input_asks(input, &tag)) {
        sim_answers_reject(&node->answers, tag, SIM_LATER, SIM_NONE);
    } else if (input->kind == SIM_INPUT_CHANGE && input->change.joint &&
               (node->base.type->features & SIM_FEATURE_JOINT) == 0) {
        sim_answers_reject(&node->answers, input->change.tag, SIM_NEVER_SO,
                           SIM_NONE);
    } else if (program__is_call(input)) {
        if (!program__shed_call(node, input)) {
            program__put_input(node, input);
            send_input(node, input);
        }
    } else if (program__skips_repeat(node, input)) {
        sim_answers_accept(&node->answers, input->proposal.tag,
                           (struct sim_position){node->hard_state.term, 0});
    } else {
        if (input->kind == SIM_INPUT_CHANGE) {
            program__suspect_change(node);
        }
        program__put_input(node, input);
        send_input(node, input);
        program__note_command(node, input);
    }
}

static enum sim_node_status step_node(struct sim_node *base,
                                      const struct sim_input *input,
                                      struct sim_outputs *outputs)
{
    struct program_node *node = (struct program_node *)base;
    if (!node->has_pending_start && !node->has_failed) {
        program__take_input(node, input);
    }
    node->has_pending_start = false;
    if (program_settings.breakpoint != NULL && !program__is_client(node)) {
        program_settings.breakpoint->steps_made++;
    }
    if (node->program->refusal.is_refused) {
        return SIM_NODE_REFUSED;
    }
    if (node->has_failed) {
        /* After reading corrupted data, a start may fail in any way. */
        bool has_read_damage =
            node->kernel != NULL &&
            sim_kernel_damage_read(node->kernel) != NULL &&
            (node->child.end.has_ended ||
             (input->kind == SIM_INPUT_START && !node->child.end.is_silent));
        bool has_disk_error = node->child.end.has_ended &&
                              node->kernel != NULL &&
                              sim_kernel_had_disk_error(node->kernel);
        if ((has_disk_error || has_read_damage) &&
            program_settings.shows_errors) {
            complain("node %u has ended after %s, which is allowed",
                     (unsigned)node->options.id,
                     has_disk_error ? "an error of its disk"
                                    : "it read a corrupted byte");
        }
        if (has_disk_error || has_read_damage) {
            return SIM_NODE_STOPPED;
        }
        program__note_failure(node);
        return SIM_NODE_REFUSED;
    }
    program__end_step(node, outputs);
    return SIM_NODE_OK;
}

static void get_role_and_commit(const struct sim_node *base,
                                struct sim_view *view)
{
    const struct program_node *node = (const struct program_node *)base;
    view->role = waits_for_vote(node) ? SIM_CANDIDATE : node->role;
    if (node->has_pending_start) {
        view->role = SIM_FOLLOWER;
    }
    view->commit_index = node->shown_commit;
}

static struct sim_data_changes
last_step_data_changes(const struct sim_node *base)
{
    const struct program_node *node = (const struct program_node *)base;
    return (struct sim_data_changes){node->changes, node->n_changes,
                                     node->sync};
}

/* Returns votes that may have been sent, but that the checker did not see. */
static struct sim_unshown_votes half_made_votes(const struct sim_node *base)
{
    const struct program_node *node = (const struct program_node *)base;
    struct sim_unshown_votes votes = node->view.unshown;
    votes.has_unshown_log = node->log.change.is_deferred;
    return votes;
}

static struct sim_claim last_leader_claim(const struct sim_node *base)
{
    return ((const struct program_node *)base)->claim;
}

static const char *failure_reason(const struct sim_node *base)
{
    return ((const struct program_node *)base)->child.problem;
}

static struct sim_program_end how_process_ended(const struct sim_node *base)
{
    return ((const struct program_node *)base)->child.end;
}

const struct sim_node_type program__functions = {
    .abi = SIM_NODE_ABI,
    .size = sizeof(struct sim_node_type),
    .shows = SIM_SHOWS_ROLE,
    .create = create_node,
    .step = step_node,
    .inspect = get_role_and_commit,
    .destroy = destroy_node,
    .classify = program__classify,
    .configuration = program__read_members,
    .snapshot_configuration = program__read_members,
    .describe = program__describe,
    .reason = failure_reason,
};

const struct sim_program program__traits = {
    .takes_initial = true,
    .begin = begin_incarnation,
    .changes = last_step_data_changes,
    .unshown_votes = half_made_votes,
    .claim = last_leader_claim,
    .end = how_process_ended,
    .client_step = program__client_step,
    .check_history = program__check_history,
    .review_replies = program__review_replies,
};
