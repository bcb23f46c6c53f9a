/* Finds the guilty statement of a node that is a shared object. The run is
 * repeated to take checkpoints of the suspect steps, which the stepper then
 * searches. */
#include <stdint.h>
#include <stdlib.h>

#include "sim/base/memory.h"
#include "sim/base/numbers.h"
#include "sim/base/text.h"
#include "sim/checks/model/phrases.h"
#include "sim/checks/rules/rules.h"
#include "sim/engine/node/node_type.h"
#include "sim/engine/run/simulation.h"
#include "sim/explain/record/queries.h"
#include "tools/command/host/load/node.h"
#include "tools/command/host/program/program.h"
#include "tools/command/triage/diagnosis/internal.h"
#include "tools/command/triage/diagnosis/loaded_log.h"
#include "tools/command/triage/stepper/checkpoint.h"
#include "tools/command/triage/stepper/effect.h"
#include "tools/command/triage/stepper/origin.h"
#include "tools/command/workers/process/child.h"
#include "tools/command/workers/process/stopwatch.h"
#include "tools/symbols/symbols.h"

/* By chance, a step may need a thread that its fork lacks, such as that of a
 * garbage collector. In another repeat of the run, it most likely does not. */
#define TRIES_WITH_THREADS 3u

/* So many starts of each node are probed. Each takes a process. */
#define MAX_PROBES 4u

/* So many lines on each side of a callback show its condition and arguments. */
#define LINES_AROUND_CALLBACK 2u

/* What the node did in the step in which the blamed change shows. */
struct observation {
    struct sim_view before, after; /* Both have a hard state, shown or not. */
    struct effect *sends;
    size_t n_sends, capacity;
    /* Its last message to the sender of the input, and the first read that it
     * lets through. Each has the value 0 if there is none. */
    struct effect reply, read;
    bool got_unsaved; /* The input has entries that its sender never saved. */
};

/* A node's latest life, and the highest index that it has ever saved. */
struct peer {
    const struct sim_node *node;
    uint64_t saved_index;
    struct loaded_log loaded_log; /* The first that differs, if any does. */
    unsigned n_probes;
};

/* The functions of a node have no argument for this. */
static struct replay {
    const struct sim_blame *blame;
    struct sim_node_type type;
    struct sim_simulation *simulation; /* NULL while it is being made. */
    struct node_step step;             /* Of the blamed node. */
    struct sim_hard_state written;     /* The last one that it has written. */
    struct sim_hard_state loaded; /* By its last start up to the blamed step. */
    struct peer peers[SIM_MAX_NODES + 1];
    struct observation seen;
    struct rerun_memory *memory;
    struct origin_search search;
    size_t capacity; /* Of the search's checkpoints. */
} replay;

/* --- the replay ----------------------------------------------------------- */

static uint64_t step_number(void)
{
    return replay.simulation != NULL
               ? sim_simulation_whereabouts(replay.simulation).step
               : 0;
}

/* Returns the entry of no node if this one is unknown. */
static struct peer *peer_of(const struct sim_node *node)
{
    for (uint32_t id = 1; id <= SIM_MAX_NODES; id++) {
        if (replay.peers[id].node == node) {
            return &replay.peers[id];
        }
    }
    return &replay.peers[SIM_NONE];
}

static void note_entries(struct peer *peer, uint64_t first_index,
                         uint64_t count)
{
    if (count > 0) {
        peer->saved_index = sim_max(peer->saved_index, first_index + count - 1);
    }
}

static enum sim_node_status step_peer(struct sim_node *node,
                                      const struct sim_input *input,
                                      struct sim_outputs *outputs)
{
    enum sim_node_status status = replay.type.step(node, input, outputs);
    if (status != SIM_NODE_OK || outputs->items == NULL) {
        return status;
    }
    for (size_t i = 0; i < outputs->count; i++) {
        const struct sim_write *write = &outputs->items[i].write;
        if (outputs->items[i].kind == SIM_OUTPUT_WRITE) {
            note_entries(peer_of(node), write->first_index, write->n_entries);
        }
    }
    return status;
}

static bool has_unsaved_entries(const struct sim_input *input)
{
    if (input->kind != SIM_INPUT_MESSAGE) {
        return false;
    }
    struct sim_message message;
    replay.type.classify(input->message.bytes, input->message.size, &message);
    return message.kind == SIM_MESSAGE_APPEND_REQUEST &&
           message.n_entries > 0 &&
           message.place.index + message.n_entries >
               replay.peers[input->message.from].saved_index;
}

/* A log that is shown has been compared with the disk already. */
static bool needs_probe(const struct peer *peer)
{
    return peer->node != NULL && !peer->loaded_log.differs &&
           peer->n_probes < MAX_PROBES && step_number() < replay.blame->step &&
           (replay.type.shows & SIM_SHOWS_LAST) == 0 &&
           !checkpoint_lacks_threads();
}

static struct sim_node *create(const struct sim_node_options *options,
                               const struct sim_image *image)
{
    struct sim_node *node = replay.type.create(options, image);
    struct peer *peer = &replay.peers[options->id];
    peer_of(node)->node = NULL;
    peer->node = node;
    note_entries(peer, image->first_index, image->n_entries);
    if (needs_probe(peer)) {
        peer->loaded_log = loaded_log_probe(&replay.type, node, image);
        peer->n_probes += peer->loaded_log.on_disk.index > 0;
    }

    if (options->id == replay.blame->node) {
        replay.step = (struct node_step){&replay.type, .node = node};
        replay.written = image->hard_state;
        if (step_number() <= replay.blame->step) {
            replay.loaded = image->hard_state;
        }
    } else if (node == replay.step.node) { /* It has a crashed one's memory. */
        replay.step.node = NULL;
    }
    return node;
}

static struct sim_view current_view(void)
{
    struct sim_view view = {.role = SIM_FOLLOWER};
    replay.type.inspect(replay.step.node, &view);
    if ((replay.type.shows & SIM_SHOWS_HARD_STATE) == 0) {
        view.hard_state = replay.written;
    }
    return view;
}

static void follow_disk(const struct sim_input *input,
                        const struct sim_outputs *outputs)
{
    if (input->kind == SIM_INPUT_WRITTEN) {
        replay.step.last_durable = input->written.write_id;
    }
    for (size_t i = 0; i < outputs->count; i++) {
        const struct sim_write *write = &outputs->items[i].write;
        if (outputs->items[i].kind == SIM_OUTPUT_WRITE) {
            replay.step.last_write = write->id;
            replay.written =
                write->has_hard_state ? write->hard_state : replay.written;
        }
    }
}

/* A leader's next request to a follower is not a reply to that follower. */
static bool may_be_reply(const struct sim_output *send)
{
    struct sim_message message = {.kind = SIM_MESSAGE_OTHER};
    if (send->send.bytes != NULL) {
        replay.type.classify(send->send.bytes, send->send.size, &message);
    }
    return !sim_rec_is_replication(&message);
}

static void observe(struct observation *seen, const struct sim_input *input,
                    const struct sim_outputs *outputs)
{
    seen->after = current_view();
    seen->got_unsaved = has_unsaved_entries(input);
    seen->n_sends = 0;
    for (size_t i = 0; i < outputs->count; i++) {
        const struct sim_output *output = &outputs->items[i];
        if (output->kind == SIM_OUTPUT_SEND) {
            struct effect send = effect_of_send(output);
            SIM_PUSH(seen->sends, seen->n_sends, seen->capacity, send);
            if (input->kind == SIM_INPUT_MESSAGE &&
                input->message.from == output->send.to &&
                may_be_reply(output)) {
                seen->reply = send;
            }
        } else if (output->kind == SIM_OUTPUT_READY &&
                   seen->read.change.value == 0) {
            seen->read.change = (struct sim_state_change){
                SIM_STATE_CHANGE_RESPONSE, output->ready.tag};
        }
    }
}

static enum sim_node_status step_timed(struct sim_node *node,
                                       const struct sim_input *input,
                                       struct sim_outputs *outputs)
{
    uint64_t began_us = stopwatch_own_thread_us();
    enum sim_node_status status = replay.type.step(node, input, outputs);
    replay.memory->longest_step_us = sim_max(
        replay.memory->longest_step_us, stopwatch_own_thread_us() - began_us);
    return status;
}

static enum sim_node_status step(struct sim_node *node,
                                 const struct sim_input *input,
                                 struct sim_outputs *outputs)
{
    if (node != replay.step.node) {
        return step_peer(node, input, outputs);
    }

    const struct sim_blame *blame = replay.blame;
    uint64_t number = step_number();
    bool is_suspect =
        number >= blame->from_step && number <= blame->change_step;
    if (is_suspect) {
        replay.step.input = input;
        SIM_PUSH(replay.search.checkpoints, replay.search.count,
                 replay.capacity,
                 checkpoint_take(number, &replay.step, replay.memory));
    }
    if (number == blame->change_step) {
        replay.seen.before = current_view();
    }

    enum sim_node_status status = is_suspect
                                      ? step_timed(node, input, outputs)
                                      : replay.type.step(node, input, outputs);
    if (status == SIM_NODE_OK &&
        (outputs->items != NULL || outputs->count == 0)) {
        follow_disk(input, outputs);
        if (number == blame->change_step) {
            observe(&replay.seen, input, outputs);
        }
    }
    return status;
}

/* Returns whether the run has repeated, and has had the blamed step. */
static bool take_checkpoints(const struct sim_scenario *scenario,
                             struct sim_run_options options,
                             const struct sim_run_result *first)
{
    struct sim_node_type watched = *options.node_type;
    watched.create = create;
    watched.step = step;
    options.node_type = &watched;

    const struct origin_search *search = &replay.search;
    return tracing_repeat(scenario, options, first, &replay.simulation) &&
           search->count > 0 &&
           search->checkpoints[search->count - 1].step ==
               replay.blame->change_step;
}

/* --- the statement -------------------------------------------------------- */

static void copy_frames(const struct library_stack *stack,
                        struct diagnosis_frame frames[MAX_LIBRARY_FRAMES])
{
    for (size_t i = 0; i < stack->count; i++) {
        const struct source_frame *frame = stack->frames[i];
        frames[i] = (struct diagnosis_frame){frame->file, frame->function,
                                             .line = frame->line,
                                             .build = frame->object};
    }
}

static void report_decision(struct diagnosis *diagnosis,
                            const struct library_stack *stack)
{
    struct diagnosis_frame frames[MAX_LIBRARY_FRAMES];
    if (stack->count > 0) {
        copy_frames(stack, frames);
        char *text = sim_format("Before that, %s called this function",
                                frames[1].function);
        diagnosis->statement.decision = diagnosis__locate_decision(
            diagnosis, &(struct traced_event){.location = {"", frames, 1}},
            text);
        free(text);
    }
}

static void report_outer_call(struct diagnosis *diagnosis,
                              const struct library_stack *stack)
{
    struct diagnosis_frame frames[MAX_LIBRARY_FRAMES];
    if (stack->count > 0) {
        copy_frames(stack, frames);
        diagnosis->statement.harm = diagnosis__locate(
            &diagnosis->memory,
            &(struct traced_event){.location = {"", frames, stack->count}},
            "The adapter has called the library again, during this callback",
            LINES_AROUND_CALLBACK, LINES_AROUND_CALLBACK);
    }
}

/* Returns false if the origin was not found. `clause` may be NULL. */
static bool report(struct diagnosis *diagnosis, struct origin origin,
                   struct sim_state_change change, const char *clause)
{
    if (origin.stack.count == 0) {
        return false;
    }

    struct diagnosis_frame frames[MAX_LIBRARY_FRAMES];
    copy_frames(&origin.stack, frames);
    const struct traced_event events[] = {
        {.what = TRACED_STEP},
        {{origin.step, .node = replay.blame->node},
         change.kind,
         change.value,
         .location = {clause, frames, origin.stack.count}}};
    diagnosis__set_statement(diagnosis, &events[1], &change,
                             replay.blame->change_step, replay.blame->was_lost);
    diagnosis->statement.address = origin.address;
    diagnosis->statement.passes = origin.passes;
    report_decision(diagnosis, &origin.decision);
    report_outer_call(diagnosis, &origin.outer);
    if (!origin.stack.frames[0]->has_source) {
        diagnosis->hint = "Build the library with -g to see its lines.";
        diagnosis->is_untraced = true;
    } else if (origin.is_earlier) {
        struct diagnosis_location *location = &diagnosis->statement.location;
        char *text = sim_format("%s, shortly after this line", location->text);
        location->text = diagnosis__copy(&diagnosis->memory, text);
        free(text);
        diagnosis->hint = "Build the library with -O0 to see the exact line.";
    }
    return true;
}

static bool find_change(struct diagnosis *diagnosis,
                        struct sim_state_change change)
{
    const struct observation *seen = &replay.seen;
    struct effect effect = {change, seen->after.hard_state.term,
                            change.kind == SIM_STATE_CHANGE_TRUNCATE
                                ? seen->before.last
                                : seen->after.last,
                            replay.type.shows};
    if (change.kind == SIM_STATE_CHANGE_SEND && change.value < seen->n_sends) {
        effect = seen->sends[change.value];
    } else if (change.kind == SIM_STATE_CHANGE_SEND) {
        return false;
    }

    struct origin origin = origin_of(&replay.search, &effect);
    if (change.kind == SIM_STATE_CHANGE_COMMIT && origin.calls_back &&
        (effect.shows & SIM_SHOWS_COMMIT_INDEX) == 0) {
        change.kind = SIM_STATE_CHANGE_APPLY; /* Only that was seen. */
    }
    return report(diagnosis, origin, change, NULL);
}

static bool find_blamed_change(struct diagnosis *diagnosis)
{
    const struct sim_blame *blame = replay.blame;
    struct sim_hard_state before = replay.seen.before.hard_state;
    struct sim_hard_state after = replay.seen.after.hard_state;
    bool is_found =
        blame->voted.vote != SIM_NONE && before.term == after.term &&
        before.vote != SIM_NONE && after.vote == SIM_NONE &&
        find_change(diagnosis,
                    (struct sim_state_change){SIM_STATE_CHANGE_VOTE, SIM_NONE});
    for (size_t i = 0; i < blame->n_changes && !is_found; i++) {
        is_found = find_change(diagnosis, blame->changes[i]);
    }
    return is_found;
}

/* A library applies entries and snapshots apart from the code that replies. */
static bool is_about_state_machine(const struct sim_rule *rule)
{
    return rule->fact_kind == REC_FACT_APPLY ||
           rule->fact_kind == REC_FACT_SNAPSHOT;
}

/* A step may break a rule by what it omits. How it answers its input then at
 * least shows which functions have handled that. */
static void find_answer(struct diagnosis *diagnosis,
                        const struct sim_rule *rule)
{
    const struct sim_state_change answer = {SIM_STATE_CHANGE_RESPONSE, 0};
    const struct observation *seen = &replay.seen;
    if (rule->fact_kind == REC_FACT_READ_READY &&
        seen->read.change.value != 0) {
        report(diagnosis, origin_of(&replay.search, &seen->read), answer,
               "lets a read through. The defect may be elsewhere, but its "
               "library does that here");
    } else if (seen->reply.change.value != 0 && !is_about_state_machine(rule)) {
        report(diagnosis, origin_of(&replay.search, &seen->reply), answer,
               "breaks the rule. The defect may be elsewhere, but its library "
               "replies here");
    }
}

/* Returns why the defect is not in the blamed step, or NULL if it may be. */
static const char *why_step_is_right(void)
{
    const struct sim_blame *blame = replay.blame;
    if (replay.peers[blame->node].loaded_log.differs ||
        (blame->rule != NULL && sim_rule_named(blame->rule)->checks_position)) {
        return "No line is named, because the mistake may be in the adapter or "
               "in the library.";
    }
    if (blame->n_changes == 0) {
        return NULL;
    }

    enum sim_state_change_kind kind = blame->changes[0].kind;
    struct sim_hard_state made = replay.seen.after.hard_state;
    struct sim_hard_state loaded = replay.loaded;
    if (blame->was_lost &&
        ((kind == SIM_STATE_CHANGE_TERM && loaded.term >= made.term) ||
         (kind == SIM_STATE_CHANGE_VOTE && loaded.term == made.term &&
          loaded.vote == made.vote))) {
        return "No line is named, because the disk had what the node lost. "
               "Look at how create() loads the term and the vote.";
    }
    if (kind == SIM_STATE_CHANGE_SEND && replay.seen.got_unsaved) {
        return "No line is named, because the leader had sent entries that it "
               "had not saved. Look at how a leader saves its own entries.";
    }
    return NULL;
}

static void doubt_loaded_log(struct diagnosis *diagnosis, uint32_t node)
{
    const struct loaded_log *log = &replay.peers[node].loaded_log;
    if (!log->differs || diagnosis->doubt != NULL) {
        return;
    }

    char *text = sim_format(
        "If node %u campaigns right after its start, it says that its log %s, "
        "but the log on its disk %s. The adapter may be the cause: check how "
        "it loads the disk at a start, and how it summarizes a vote_request.",
        node, sim_phrase_end(log->named).text,
        sim_phrase_end(log->on_disk).text);
    diagnosis->doubt = diagnosis__copy(&diagnosis->memory, text);
    free(text);
}

static void repeat_and_search(struct diagnosis *diagnosis,
                              const struct sim_scenario *scenario,
                              const struct runner_options *options,
                              const struct runner_outcome *outcome)
{
    const struct sim_blame *blame = &outcome->blame;
    const struct sim_node_type *type = options->simulation.node_type;
    replay = (struct replay){blame, sim_node_type_complete(type),
                             .memory = checkpoint_share_memory()};
    if (replay.memory == NULL) {
        return;
    }
    if (take_checkpoints(scenario, options->simulation, &outcome->result)) {
        doubt_loaded_log(diagnosis, blame->node);
        for (uint32_t node = 1; node <= SIM_MAX_NODES; node++) {
            doubt_loaded_log(diagnosis, node);
        }

        const char *reason = why_step_is_right();
        if (reason != NULL) {
            diagnosis->hint = reason;
        } else if (!find_blamed_change(diagnosis) && blame->rule != NULL &&
                   !blame->was_lost && blame->change_step == blame->step) {
            find_answer(diagnosis, sim_rule_named(blame->rule));
        }
        diagnosis->is_untraced |=
            diagnosis_guilty_location(diagnosis) == NULL &&
            (checkpoint_is_exhausted(replay.search.checkpoints) ||
             replay.memory->instructions.count == MAX_INSTRUCTIONS);
    }

    for (size_t i = 0; i < replay.search.count; i++) {
        checkpoint_free(&replay.search.checkpoints[i]);
    }
    origin_search_free(&replay.search);
    free(replay.search.checkpoints);
    free(replay.seen.sends);
    child_unshare(replay.memory, sizeof *replay.memory);
}

static bool is_adapter(const char *node, const struct sim_node_type *type)
{
    return node != NULL && !node_is_builtin(node) && !program_is_type(type);
}

bool diagnosis_traces_adapter(const char *node,
                              const struct sim_node_type *type)
{
    return PROCESSOR_IS_SUPPORTED && is_adapter(node, type);
}

void diagnosis__find_in_adapter(struct diagnosis *diagnosis,
                                const struct sim_scenario *scenario,
                                const struct runner_options *options,
                                const struct runner_outcome *outcome)
{
    const struct sim_blame *blame = &outcome->blame;
    const struct sim_node_type *type = options->simulation.node_type;
    if (!is_adapter(options->node, type) || blame->change_step == 0 ||
        diagnosis->statement.location.text != NULL) {
        return;
    }

    const char *obstacle = PROCESSOR_IS_SUPPORTED
                               ? symbols_missing()
                               : "raftsim can trace a step only on x86-64";
    if (obstacle != NULL) {
        char *hint = sim_format("No line is named, because %s.", obstacle);
        diagnosis->hint = diagnosis__copy(&diagnosis->memory, hint);
        diagnosis->is_untraced = true;
        free(hint);
        return;
    }

    unsigned tries = checkpoint_lacks_threads() ? TRIES_WITH_THREADS : 1;
    do {
        repeat_and_search(diagnosis, scenario, options, outcome);
    } while (--tries > 0 && diagnosis->statement.location.text == NULL &&
             diagnosis->hint == NULL && !runner_is_interrupted());
}
