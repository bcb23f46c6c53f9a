#include <cjson/cJSON.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "sim/engine/random/recording.h"
#include "sim/engine/run/simulation.h"
#include "sim/explain/why/blame.h"
#include "tools/command/cli/json_tree.h"
#include "tools/command/host/program/program.h"
#include "tools/command/triage/diagnosis/internal.h"
#include "tools/command/workers/runner/runner.h"

/* The replay looks for an interruption after this many steps. */
#define SLICE_STEPS 256u

/* Each node that is up takes one of this many last steps of a run. */
#define ENDING_STEPS 512u

struct replay {
    struct program_tracer base;
    const struct sim_blame *blame;
    struct sim_simulation *simulation; /* NULL while it is being made. */
    struct source_trace trace;
    uint64_t last_step; /* UINT64_MAX unless the ending is traced. */
};

static struct sim_whereabouts now_of(const struct replay *replay)
{
    return replay->simulation != NULL
               ? sim_simulation_whereabouts(replay->simulation)
               : (struct sim_whereabouts){.step = 0};
}

static bool wants(struct program_tracer *self, uint32_t node)
{
    const struct replay *replay = (struct replay *)self;
    const struct sim_blame *blame = replay->blame;
    uint64_t step = now_of(replay).step;
    return step + ENDING_STEPS >= replay->last_step ||
           (blame->trace_from[node] > 0 && step >= blame->trace_from[node]) ||
           (blame->n_changes > 0 && node == blame->node &&
            step >= blame->from_step && step <= blame->until_step) ||
           (blame->voted.vote != SIM_NONE && node == blame->node &&
            step >= blame->vote_from_step && step <= blame->vote_until_step) ||
           (node == blame->reply_node && step == blame->reply_step) ||
           (blame->was_lost && node == blame->node && step + 1 >= blame->step &&
            step <= blame->step);
}

static unsigned suspects(struct program_tracer *self, uint32_t node)
{
    const struct replay *replay = (struct replay *)self;
    const struct sim_blame *blame = replay->blame;
    uint64_t step = now_of(replay).step;
    unsigned kinds = 0;
    if (step >= blame->from_step && step <= blame->change_step) {
        for (size_t i = 0; i < blame->n_changes; i++) {
            kinds |= 1u << blame->changes[i].kind;
        }
    }
    if (blame->voted.vote != SIM_NONE && step >= blame->voted_step &&
        step <= blame->vote_until_step) {
        kinds |= 1u << SIM_STATE_CHANGE_VOTE | 1u << SIM_STATE_CHANGE_TERM;
    }
    return node == blame->node ? kinds : 0;
}

static unsigned what_named(const char *name)
{
    static const char *const names[TRACED_OTHER] = {
        [TRACED_WRITE] = "write",       [TRACED_SYNC] = "sync",
        [TRACED_READ] = "read",         [TRACED_RENAME] = "rename",
        [TRACED_LINK] = "link",         [TRACED_DECIDE] = "decide",
        [TRACED_CATCH] = "catch",       [TRACED_WAIT] = "wait",
        [TRACED_LOCK_HOLDER] = "holds", [TRACED_PANIC] = "panic",
        [TRACED_PRINT] = "print",       [TRACED_PREEMPTION] = "held",
        [TRACED_LOOK] = "look",
    };
    unsigned what = sim_state_change_named(name);
    while (what >= SIM_STATE_CHANGE_KINDS && what < TRACED_OTHER &&
           strcmp(name, names[what]) != 0) {
        what++;
    }
    return what;
}

static struct traced_event read_item(struct diagnosis_memory *memory,
                                     struct traced_step step,
                                     const cJSON *object)
{
    const cJSON *stack = json_member(object, "stack");
    struct traced_event item = {
        step,
        what_named(json_text_or_empty(object, "what")),
        UINT64_MAX,
        UINT64_MAX,
        diagnosis__copy(memory, json_text_or_empty(object, "to")),
        {diagnosis__copy(memory, json_text_or_empty(object, "text")),
         diagnosis__new(memory, (size_t)cJSON_GetArraySize(stack),
                        sizeof *item.location.frames),
         0}};
    item.value = json_number_or_0(json_member(object, "value"));
    item.message = json_number_or_0(json_member(object, "message"));
    const cJSON *frame = cJSON_GetArrayItem(stack, 0);
    uint64_t line = 0;
    while (json_number(json_member(frame, "line"), &line) && line > 0 &&
           diagnosis__read_frame(memory, frame, &item.location)) {
        frame = frame->next;
    }
    return item;
}

void tracing_add_step(struct source_trace *trace, struct traced_step step,
                      const char *output)
{
    cJSON *object = cJSON_Parse(output);
    const cJSON *list = json_member(object, "watched");
    if (cJSON_IsArray(list)) {
        size_t count =
            trace->items != NULL ? (size_t)(trace->end - trace->items) : 0;
        trace->items = sim_grow(trace->items, &trace->capacity,
                                count + (size_t)cJSON_GetArraySize(list) + 2,
                                sizeof *trace->items);
        trace->end = trace->items + count;
        /* NOLINTNEXTLINE(clang-analyzer-core.*): it has just grown. */
        *trace->end++ = (struct traced_event){step, .what = TRACED_STEP};
        JSON_FOR_EACH (item, list) {
            *trace->end++ = read_item(&trace->memory, step, item);
        }
        *trace->end = (struct traced_event){.what = TRACED_STEP};
    }
    cJSON_Delete(object);
}

static void take(struct program_tracer *self, uint32_t node, const char *output)
{
    struct replay *replay = (struct replay *)self;
    struct sim_whereabouts now = now_of(replay);
    tracing_add_step(&replay->trace,
                     (struct traced_step){now.step, now.time_us, node}, output);
}

static bool has_steps_to_trace(const struct sim_blame *blame)
{
    bool has = blame->n_changes > 0 || blame->voted.vote != SIM_NONE;
    for (uint32_t node = 1; node <= SIM_MAX_NODES; node++) {
        has = has || blame->trace_from[node] > 0;
    }
    return has;
}

bool tracing_repeat(const struct sim_scenario *scenario,
                    struct sim_run_options options,
                    const struct sim_run_result *first,
                    struct sim_simulation **simulation)
{
    options.trace = NULL;
    if (options.recording != NULL) {
        sim_recording_follow(options.recording);
    }
    *simulation = sim_simulation_new_run(scenario, &options);
    while (sim_simulation_advance(*simulation, SLICE_STEPS) ==
               SIM_VERDICT_RUNNING &&
           !runner_is_interrupted()) {
    }
    program_settings.tracer = NULL;

    const struct sim_run_result *second =
        sim_simulation_run_result(*simulation);
    bool is_same = second->verdict == first->verdict &&
                   second->steps == first->steps && second->hash == first->hash;
    runner_free(*simulation);
    *simulation = NULL;
    return is_same;
}

struct source_trace tracing_replay(const struct sim_scenario *scenario,
                                   const struct runner_options *options,
                                   const struct runner_outcome *outcome)
{
    const struct sim_run_result *first = &outcome->result;
    struct replay replay = {
        {wants, take, suspects}, &outcome->blame, .simulation = NULL};
    struct sim_run_options rerun = options->simulation;
    bool has_ending = program_declared(rerun.node_type).watches_ends &&
                      first->verdict != SIM_VERDICT_AS_EXPECTED;
    replay.last_step = has_ending ? first->steps : UINT64_MAX;
    if (first->is_silent ||
        !(has_ending || (program_traces_changes(rerun.node_type) &&
                         has_steps_to_trace(&outcome->blame)))) {
        return replay.trace;
    }
    program_settings.tracer = &replay.base;
    if (!tracing_repeat(scenario, rerun, first, &replay.simulation)) {
        tracing_free(&replay.trace);
    }
    return replay.trace;
}

void tracing_free(struct source_trace *trace)
{
    diagnosis__free(&trace->memory);
    free(trace->items);
    *trace = (struct source_trace){.items = NULL};
}
