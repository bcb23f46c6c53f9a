/* Records and interrupts the machine code of this process, by signals. Nothing
 * is ever undone, so only a fork that is thrown away may use these functions.
 * None of them allocates memory, which would change the node's addresses. */
#ifndef TOOLS_STEPPER_PROCESSOR_H
#define TOOLS_STEPPER_PROCESSOR_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/* Elsewhere, the functions do nothing. */
#if defined(__linux__) && defined(__x86_64__)
#define PROCESSOR_IS_SUPPORTED 1
#else
#define PROCESSOR_IS_SUPPORTED 0
#endif

/* In a virtual machine, so many take about four seconds to record. */
#define MAX_INSTRUCTIONS 300000u

/* Passing a breakpoint takes one trap before its instruction, and one after. */
#define TRAPS_PER_PASS 2u

#define PROCESSOR_REGISTERS 17u
#define PROCESSOR_STACK_WORDS 16u

/* How control came to an instruction from the one that was recorded before. */
enum arrival {
    ARRIVAL_ONWARD, /* In sequence, or by a jump over a few bytes. */
    ARRIVAL_JUMP,
    ARRIVAL_CALL,
    ARRIVAL_RETURN,
    ARRIVAL_FROM_OUTSIDE, /* From code that is not recorded. */
};

/* The processor's state before an instruction runs. */
struct instruction {
    uintptr_t address, stack_pointer;
    enum arrival arrival;
    bool is_indirect; /* It was reached through a pointer to a function. */
    uint64_t registers[PROCESSOR_REGISTERS];
    uintptr_t stack[PROCESSOR_STACK_WORDS]; /* From the stack pointer on. */
};

struct instructions {
    size_t count;
    struct instruction items[MAX_INSTRUCTIONS];
};

struct breakpoint {
    uintptr_t address;
    size_t passes; /* How often the address is passed before it stops there. */
    void (*on_stop)(void);
    /* If `on_stop` returns, the program goes on with these registers. */
    const struct instruction *jump;
    bool restores_stack; /* The jump also restores the top of the stack. */
};

/* From now on, the process exits silently if it crashes or waits for another
 * thread. SIGPROF kills it after `limit_us` of processor time. If it waits for
 * a mutex, that is unlocked, because its holder has been interrupted for good.
 */
void processor_confine(uint64_t limit_us);

/* From now on, records all instructions in the user's shared objects. Those of
 * raftsim and of the system run at full speed. Exits if the list is full. */
void processor_record(struct instructions *instructions);

/* Sets the only breakpoint, which is copied. */
void processor_break(const struct breakpoint *breakpoint);

#endif
