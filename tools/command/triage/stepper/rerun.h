/* A rerun repeats one step of a node in a fork, interferes with it, and tells
 * whether an effect is seen. */
#ifndef TOOLS_STEPPER_RERUN_H
#define TOOLS_STEPPER_RERUN_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "sim/node.h"
#include "tools/command/triage/stepper/effect.h"
#include "tools/command/triage/stepper/processor.h"

/* A step that a node is about to take. */
struct node_step {
    const struct sim_node_type *type; /* With all its functions. */
    struct sim_node *node;
    const struct sim_input *input;
    /* The ids of its last write, and of the last that it knows is durable. */
    uint64_t last_write, last_durable;
};

enum rerun_kind {
    RERUN_RECORD, /* It records the step's instructions, and sees nothing. */
    RERUN_OMIT,   /* It leaves the whole step out. */
    /* The others stop before the instruction `stop`. */
    RERUN_INSPECT, /* It looks at the view there. */
    RERUN_PEEK, /* It looks at the memory from which a message is later sent. */
    /* These two drop the rest of the step, and begin one that brings no news,
     * so that the adapter collects whatever its library has queued. */
    RERUN_COLLECT_BY_WRITTEN,
    RERUN_COLLECT_BY_TIMER,
    /* It goes on at the instruction `resume`, with the registers as recorded.
     * So a function returns early, but with its true result. */
    RERUN_RETURN,
};

struct rerun {
    enum rerun_kind kind;
    struct effect effect;
    size_t stop, resume; /* Positions among the recorded instructions. */
    bool restores_stack; /* For functions that have results on the stack. */
    /* Afterwards the disk finishes all writes, and their steps count too. */
    bool finishes_writes;
};

enum rerun_result {
    RERUN_FAILED, /* The node crashed, hung or refused, which tells nothing. */
    RERUN_ABSENT,
    RERUN_PRESENT,
};

/* The memory that a search shares with all its forks. */
struct rerun_memory {
    struct rerun rerun;
    size_t passes; /* How often the address of `stop` is reached before. */
    enum rerun_result result;
    struct sim_output output; /* Where the effect was last seen. */
    uint64_t longest_step_us; /* Processor time of the slowest suspect step. */
    uint64_t work; /* Of all reruns so far, in traps of the processor. */
    struct instructions instructions;
};

/* Returns the processor time after which `memory->rerun` counts as endless. */
uint64_t rerun_limit_us(const struct rerun_memory *memory);

/* Runs `memory->rerun`, sets the result unless it fails, and exits. */
_Noreturn void rerun_perform(const struct node_step *step,
                             struct rerun_memory *memory);

#endif
