/* The outer node: when it shows what the inner one has done, and how it writes.
 * HABITS_OF names the inner node's shared object, and HABITS lists the habits.
 */
#include <dlfcn.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "tests/habits/habits.h"

/* A node follows a habit at one of so many occasions. */
#define OCCASIONS 4u

/* A batch is shown at most so long after its last input. */
#define BATCH_US 2000u

static const struct {
    const char *name;
    uint32_t assumes, features; /* What a node with the habit declares. */
} habits[HABIT_COUNT] = {
    [HABIT_EXTRA] = {"extra", 0, 0},
    [HABIT_REPEAT] = {"repeat", 0, 0},
    [HABIT_JOIN] = {"join", SIM_ASSUMES_SEVERAL_WRITES, 0},
    [HABIT_HOLD] = {"hold", SIM_ASSUMES_LATE_MESSAGES, 0},
    [HABIT_LATE] = {"late",
                    SIM_ASSUMES_LATE_MESSAGES | SIM_ASSUMES_SEVERAL_WRITES, 0},
    [HABIT_BATCH] = {"batch",
                     SIM_ASSUMES_LATE_MESSAGES | SIM_ASSUMES_TICKS |
                         SIM_ASSUMES_SEVERAL_WRITES,
                     0},
    [HABIT_TWO_WRITES] = {"two_writes", SIM_ASSUMES_SEVERAL_WRITES, 0},
    [HABIT_FAILED_WRITE] = {"failed_write", SIM_ASSUMES_SEVERAL_WRITES,
                            SIM_FEATURE_FAILED_SAVES},
};

/* These are set when the shared object is loaded. */
struct sim_node_type raftsim_node_type;
static const struct sim_node_type *wrapped;
static bool is_chosen[HABIT_COUNT];

const struct sim_node_type *inner_type(void)
{
    return wrapped;
}

bool has_habit(enum habit habit)
{
    return is_chosen[habit];
}

bool follows_habit(struct outer_node *node, enum habit habit)
{
    return has_habit(habit) && sim_prng_below(&node->prng, OCCASIONS) == 0;
}

/* --- the inner node's steps ----------------------------------------------- */

static void take_write(struct outer_node *node, struct sim_output output)
{
    const struct sim_hard_state state = output.write.hard_state;
    if (output.write.has_hard_state && state.term > node->saved_term) {
        const struct sim_output term_alone = {
            .kind = SIM_OUTPUT_WRITE,
            .write = {.id = node->last_write_id + 1,
                      .has_hard_state = true,
                      .hard_state = {.term = state.term}}};
        if (has_habit(HABIT_TWO_WRITES) && state.vote != SIM_NONE) {
            queue_add(&node->made, &term_alone);
            node->last_write_id++;
        }
        node->saved_term = state.term;
    }
    output.write.id = ++node->last_write_id;
    SIM_PUSH(node->write_ids, node->n_writes, node->write_ids_capacity,
             output.write.id);
    queue_add(&node->made, &output);
}

static enum sim_node_status step_inner(struct outer_node *node,
                                       const struct sim_input *input)
{
    struct sim_outputs outputs = {.count = 0};
    enum sim_node_status status = wrapped->step(node->inner, input, &outputs);
    for (size_t i = 0; i < outputs.count; i++) {
        struct sim_output output = outputs.items[i];
        if (output.kind == SIM_OUTPUT_SEND && output.send.after_write > 0) {
            output.send.after_write =
                node->write_ids[output.send.after_write - 1];
        }
        if (output.kind == SIM_OUTPUT_WRITE) {
            take_write(node, output);
        } else if (output.kind == SIM_OUTPUT_TIMER) {
            node->deadline_us = output.timer.deadline_us;
        } else {
            queue_add(&node->made, &output);
        }
    }
    return status;
}

static enum sim_node_status pass_report(struct outer_node *node,
                                        struct sim_input input)
{
    uint64_t before = node->n_reported;
    node->durable_write_id = input.written.write_id;
    while (node->n_reported < node->n_writes &&
           node->write_ids[node->n_reported] <= node->durable_write_id) {
        node->n_reported++;
    }
    input.written.write_id = node->n_reported;
    return node->n_reported > before ? step_inner(node, &input) : SIM_NODE_OK;
}

static enum sim_node_status pass_message(struct outer_node *node,
                                         struct sim_input input)
{
    enum sim_node_status status = SIM_NODE_OK;
    struct sim_input message;
    while (status == SIM_NODE_OK && messages_next(&input, &message)) {
        status = step_inner(node, &message);
    }
    return status;
}

/* Passes on the message that has waited since the step before, if any. */
static enum sim_node_status pass_waiting(struct outer_node *node,
                                         uint64_t now_us)
{
    struct sim_input input = node->waiting;
    input.now_us = now_us;
    enum sim_node_status status = pass_message(node, input);
    free((void *)node->waiting.message.bytes);
    node->waiting = (struct sim_input){.kind = SIM_INPUT_MESSAGE};
    return status;
}

static enum sim_node_status pass_input(struct outer_node *node,
                                       struct sim_input input)
{
    enum sim_node_status status = pass_waiting(node, input.now_us);
    if (status != SIM_NODE_OK) {
        return status;
    }
    switch (input.kind) {
    case SIM_INPUT_MESSAGE:
        if (!follows_habit(node, HABIT_LATE)) {
            return pass_message(node, input);
        }
        node->waiting = input;
        node->waiting.message.bytes =
            memcpy(sim_calloc(1, input.message.size), input.message.bytes,
                   input.message.size);
        return status;
    case SIM_INPUT_WRITTEN:
        return pass_report(node, input);
    case SIM_INPUT_TIMER:
        if (input.now_us < node->deadline_us) {
            return status; /* It only ends a batch. */
        }
        node->deadline_us = UINT64_MAX;
        break;
    case SIM_INPUT_SNAPSHOT:
        if (node->applied.count + node->made.count > 0) {
            return status; /* The inner node may have applied more. */
        }
        break;
    case SIM_INPUT_FAILED:
        input.failed.write_id = node->n_reported + 1;
        break;
    case SIM_INPUT_START:
        node->calls = input.start.calls;
        break;
    default:
        break;
    }
    return step_inner(node, &input);
}

/* --- what is shown -------------------------------------------------------- */

static bool is_send(const struct sim_output *output)
{
    return output->kind == SIM_OUTPUT_SEND;
}

static bool is_write(const struct sim_output *output)
{
    return output->kind == SIM_OUTPUT_WRITE;
}

static bool uses_state_machine(const struct sim_output *output)
{
    return output->kind == SIM_OUTPUT_APPLY || output->kind == SIM_OUTPUT_READY;
}

/* Returns whether the output has to be shown in its own step. raftsim takes
 * snapshots of what it has seen applied, so they must not lag behind. */
static bool is_urgent(const struct sim_output *output)
{
    return !is_send(output) && !uses_state_machine(output) &&
           (!is_write(output) || output->write.has_snapshot);
}

static bool has_any(const struct queue *queue,
                    bool (*is_wanted)(const struct sim_output *))
{
    for (size_t i = 0; i < queue->count; i++) {
        if (is_wanted(&queue->items[i])) {
            return true;
        }
    }
    return false;
}

static void inspect_inner(struct outer_node *node)
{
    const struct sim_view before = node->current;
    wrapped->inspect(node->inner, &node->current);
    if (wrapped->members != NULL) {
        wrapped->members(node->inner, &node->members);
    }
    node->view = node->current;
    if (before.role != node->current.role ||
        before.hard_state.term != node->current.hard_state.term) {
        for (size_t kind = 0; kind < SIM_MESSAGE_KIND_COUNT; kind++) {
            queue_clear(&node->earlier[kind]);
        }
    }
}

static void show_outputs(struct outer_node *node)
{
    const struct sim_view before = node->current;
    inspect_inner(node);
    queue_move(&node->applied, &node->shown, NULL);
    /* An entry about members may rely on the commit before it. */
    bool may_lag = !has_any(&node->made, is_urgent) &&
                   before.configuration.index == node->view.configuration.index;
    if (may_lag && follows_habit(node, HABIT_LATE)) {
        queue_move(&node->made, &node->applied, uses_state_machine);
        node->view.commit_index = before.commit_index;
        node->view.last_applied = before.last_applied;
    }

    queue_move(&node->made, &node->held, is_send);
    queue_move(&node->made, &node->shown, NULL);
    if (!has_habit(HABIT_HOLD) ||
        node->durable_write_id == node->last_write_id ||
        follows_habit(node, HABIT_HOLD)) {
        messages_send(node, &node->held);
        queue_clear(&node->held);
    }
}

/* --- the outer node ------------------------------------------------------- */

static bool save_fails(struct outer_node *node)
{
    return has_habit(HABIT_FAILED_WRITE) &&
           node->calls->fails(node->calls, SIM_CALL_SAVE, SIM_NONE);
}

static enum sim_node_status step(struct sim_node *base,
                                 const struct sim_input *input,
                                 struct sim_outputs *outputs)
{
    struct outer_node *node = (struct outer_node *)base;
    queue_clear(&node->shown);
    *outputs = (struct sim_outputs){.count = 0};
    enum sim_node_status status = pass_input(node, *input);
    if (status != SIM_NODE_OK) {
        return status;
    }

    struct sim_output timer = {.kind = SIM_OUTPUT_TIMER,
                               .timer.deadline_us = node->deadline_us};
    bool may_wait =
        input->kind != SIM_INPUT_START && !has_any(&node->made, is_urgent);
    if (may_wait && input->kind != SIM_INPUT_TIMER &&
        follows_habit(node, HABIT_BATCH)) {
        uint64_t end_us = input->now_us + sim_prng_below(&node->prng, BATCH_US);
        if (end_us < node->deadline_us) {
            timer.timer.deadline_us = end_us;
        }
    } else if (may_wait && has_any(&node->made, is_write) && save_fails(node)) {
        /* It sends nothing, and tries the write again in its next step. */
        struct queue unsent = {.count = 0};
        queue_move(&node->made, &unsent, is_send);
        queue_clear(&unsent);
    } else {
        show_outputs(node);
    }

    if (timer.timer.deadline_us != UINT64_MAX) {
        queue_add(&node->shown, &timer);
    }
    *outputs = (struct sim_outputs){node->shown.items, node->shown.count};
    return status;
}

static struct sim_node *create(const struct sim_node_options *options,
                               const struct sim_image *image)
{
    struct sim_node *inner = wrapped->create(options, image);
    if (inner == NULL) {
        return NULL;
    }
    struct outer_node *node = sim_calloc(1, sizeof *node);
    *node = (struct outer_node){.base = {&raftsim_node_type},
                                .inner = inner,
                                .saved_term = image->hard_state.term,
                                .deadline_us = UINT64_MAX};
    node->prng = sim_prng_stream(options->random_seed, SIM_STREAM_NODE, 0, 0);
    inspect_inner(node);
    return &node->base;
}

static void destroy(struct sim_node *base)
{
    struct outer_node *node = (struct outer_node *)base;
    wrapped->destroy(node->inner);
    queue_clear(&node->made);
    queue_clear(&node->held);
    queue_clear(&node->applied);
    queue_clear(&node->shown);
    for (size_t kind = 0; kind < SIM_MESSAGE_KIND_COUNT; kind++) {
        queue_clear(&node->earlier[kind]);
    }
    free((void *)node->waiting.message.bytes);
    free(node->write_ids);
    free(node);
}

static void inspect(const struct sim_node *base, struct sim_view *view)
{
    *view = ((const struct outer_node *)base)->view;
}

static void members(const struct sim_node *base,
                    struct sim_configuration *configuration)
{
    *configuration = ((const struct outer_node *)base)->members;
}

static const char *reason(const struct sim_node *base)
{
    return wrapped->reason(((const struct outer_node *)base)->inner);
}

/* --- loading -------------------------------------------------------------- */

/* The built-in Raft and its mutants have another symbol than an adapter. */
static const struct sim_node_type *load(const char *path)
{
    void *library = path != NULL ? dlopen(path, RTLD_NOW) : NULL;
    if (library == NULL) {
        fprintf(stderr, "HABITS_OF must name a shared object: %s\n", dlerror());
        abort();
    }
    const struct sim_node_type *type = dlsym(library, "raftsim_node_type");
    return type != NULL ? type : dlsym(library, "sim_raft_node_type");
}

__attribute__((constructor)) static void declare(void)
{
    struct sim_node_type *type = &raftsim_node_type;
    const char *chosen = getenv("HABITS");
    wrapped = load(getenv("HABITS_OF"));
    *type = *wrapped;
    type->name = "habits";
    type->create = create;
    type->step = step;
    type->inspect = inspect;
    type->destroy = destroy;
    type->classify = messages_classify;
    type->describe = messages_describe;
    type->members = type->members != NULL ? members : NULL;
    type->reason = type->reason != NULL ? reason : NULL;
    type->begin_snapshot = NULL;

    /* The habits add messages and delays. */
    type->promises &= SIM_PROMISES_CATCH_UP | SIM_PROMISES_FOLLOWER_READS;
    for (size_t i = 0; i < HABIT_COUNT && chosen != NULL; i++) {
        is_chosen[i] = strstr(chosen, habits[i].name) != NULL;
        type->assumes |= is_chosen[i] ? habits[i].assumes : 0;
        type->features |= is_chosen[i] ? habits[i].features : 0;
    }
}
