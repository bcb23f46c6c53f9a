#include "tools/command/triage/stepper/rerun.h"

#include <stdlib.h>
#include <unistd.h>

/* An interrupted library may loop for ever. Only that should reach the limit on
 * processor time, so each part of it is many times what a rerun needs. */
#define BASE_LIMIT_US UINT64_C(1000000)
#define LIMIT_US_PER_TRAP 500u
#define LIMIT_IN_STEPS 20u

/* A node may answer each finished write with another one. */
#define MAX_FINISHED_WRITES 64u

/* A process makes one rerun, and a part of it in a signal handler. */
static struct {
    struct node_step step;
    struct rerun_memory *memory;
    bool has_stopped;
} running;

static _Noreturn void end(enum rerun_result result)
{
    running.memory->result = result;
    _exit(EXIT_SUCCESS);
}

/* Like the next function, this ends the rerun if it sees the effect. */
static void look_at_view(void)
{
    struct sim_view view = {.role = SIM_FOLLOWER};
    running.step.type->inspect(running.step.node, &view);
    if (effect_is_in_view(&running.memory->rerun.effect, &view)) {
        end(RERUN_PRESENT);
    }
}

static void take_step(const struct sim_input *input)
{
    struct node_step *step = &running.step;
    struct sim_outputs outputs = {.count = 0};
    if (step->type->step(step->node, input, &outputs) != SIM_NODE_OK ||
        !running.has_stopped) {
        end(RERUN_FAILED);
    }

    if (input->kind == SIM_INPUT_WRITTEN) {
        step->last_durable = input->written.write_id;
    }
    for (size_t i = 0; i < outputs.count; i++) {
        const struct sim_output *output = &outputs.items[i];
        if (effect_is_in_output(&running.memory->rerun.effect, output)) {
            running.memory->output = *output;
            end(RERUN_PRESENT);
        }
        if (output->kind == SIM_OUTPUT_WRITE) {
            step->last_write = output->write.id;
        }
    }
    look_at_view();
}

/* Reports the next write as durable, or else the last one again. */
static void report_write(void)
{
    const struct node_step *step = &running.step;
    struct sim_input input = {.kind = SIM_INPUT_WRITTEN,
                              .now_us = step->input->now_us};
    input.written.write_id =
        step->last_durable + (step->last_durable < step->last_write);
    take_step(&input);
}

static _Noreturn void finish(void)
{
    for (unsigned i = 0;
         running.memory->rerun.finishes_writes && i < MAX_FINISHED_WRITES &&
         running.step.last_durable < running.step.last_write;
         i++) {
        report_write();
    }
    end(RERUN_ABSENT);
}

static void on_stop(void)
{
    running.has_stopped = true;
    switch (running.memory->rerun.kind) {
    case RERUN_RETURN:
        return;
    case RERUN_INSPECT:
        look_at_view();
        break;
    case RERUN_PEEK:
        end(effect_is_in_output(&running.memory->rerun.effect,
                                &running.memory->output)
                ? RERUN_PRESENT
                : RERUN_ABSENT);
    case RERUN_COLLECT_BY_WRITTEN:
        report_write();
        break;
    case RERUN_COLLECT_BY_TIMER:
        take_step(&(struct sim_input){.kind = SIM_INPUT_TIMER,
                                      .now_us = running.step.input->now_us});
        break;
    case RERUN_RECORD:
    case RERUN_OMIT:
        break;
    }
    finish();
}

uint64_t rerun_limit_us(const struct rerun_memory *memory)
{
    uint64_t traps = memory->rerun.kind == RERUN_RECORD
                         ? MAX_INSTRUCTIONS
                         : TRAPS_PER_PASS * memory->passes;
    return BASE_LIMIT_US + traps * LIMIT_US_PER_TRAP +
           LIMIT_IN_STEPS * memory->longest_step_us;
}

void rerun_perform(const struct node_step *step, struct rerun_memory *memory)
{
    const struct rerun *rerun = &memory->rerun;
    const struct instruction *recorded = memory->instructions.items;
    running.step = *step;
    running.memory = memory;
    processor_confine(rerun_limit_us(memory));

    if (rerun->kind == RERUN_OMIT) {
        on_stop();
    } else if (rerun->kind == RERUN_RECORD) {
        processor_record(&memory->instructions);
    } else {
        processor_break(&(struct breakpoint){
            recorded[rerun->stop].address, memory->passes, on_stop,
            &recorded[rerun->resume], rerun->restores_stack});
    }
    /* All kinds share this call, so that their stacks are at one address. */
    take_step(step->input);
    finish();
}
