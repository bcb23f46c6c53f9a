#include "tools/nodes/native/linux/spinning.h"

#include "sim/base/hash.h"
#include "tools/nodes/native/linux/memory.h"
#include "tools/nodes/native/linux/signals.h"
#include "tools/nodes/native/linux/threads.h"

#define MAX_LAP 1024u       /* instructions in a lap */
#define TICKS_PER_PROOF 16u /* A long computation pays for each attempt. */
#define POLLS_PER_LAP 1000u /* for threads_poll(), since a lap is slow */

/* What the single steps are for. In SEEKS_STOP, a failed proof has no stop. */
enum stage { FINDS_LAP, PROVES_LAP, SEEKS_STOP, HAS_YIELDED };

static struct {
    unsigned n_ticks; /* of the timer, since the last system call */
    enum stage stage;
    uint64_t registers, memory; /* their hashes when this lap began */
    greg_t lap[MAX_LAP];        /* addresses of its instructions so far */
    size_t n_steps;
    greg_t stop; /* address at which the thread yields */
} spin;

static bool is_in_program(const greg_t *registers)
{
    return (uintptr_t)registers[REG_RIP] < PROGRAM_END &&
           (uintptr_t)registers[REG_RSP] < PROGRAM_END;
}

/* The size of the vector registers is at the end of their legacy area. */
static uint64_t hash_registers(const mcontext_t *state)
{
    const struct _fpx_sw_bytes *legacy_end = (const void *)(state->fpregs + 1);
    return sim_hash_of(state->gregs, (REG_EFL + 1) * sizeof(greg_t)) ^
           sim_hash_of(state->fpregs, legacy_end[-1].xstate_size);
}

static void begin_lap(mcontext_t *state, enum stage stage)
{
    state->gregs[REG_EFL] |= TRAP_FLAG;
    spin.stage = stage;
    spin.registers = hash_registers(state);
    spin.n_steps = 0;
}

/* Returns the lowest address that the lap has only once, or 0. */
static greg_t find_stop(void)
{
    greg_t stop = 0;
    for (size_t i = 0; i < spin.n_steps; i++) {
        size_t n_visits = 0;
        for (size_t j = 0; j < spin.n_steps; j++) {
            n_visits += spin.lap[j] == spin.lap[i] ? 1 : 0;
        }
        if (n_visits == 1 && (stop == 0 || spin.lap[i] < stop)) {
            stop = spin.lap[i];
        }
    }
    return stop;
}

/* The next lap begins at a moment that repeats, so it needs no proof. */
static void yield(ucontext_t *context)
{
    current->context = context;
    current->polls += POLLS_PER_LAP;
    threads_poll();
    threads_yield();
    if (machine.is_go) { /* Its monitor's request to preempt was dropped. */
        signals_raise(SIGURG, SI_TKILL);
    }
    signals_deliver_due();
    spin.n_ticks = 0;
    begin_lap(&context->uc_mcontext, HAS_YIELDED);
}

static void take_step(ucontext_t *context)
{
    mcontext_t *state = &context->uc_mcontext;
    if (spin.n_steps == MAX_LAP || !is_in_program(state->gregs)) {
        state->gregs[REG_EFL] &= ~TRAP_FLAG;
        return;
    }
    spin.lap[spin.n_steps++] = state->gregs[REG_RIP];
    if (spin.stage == SEEKS_STOP ? state->gregs[REG_RIP] != spin.stop
                                 : hash_registers(state) != spin.registers) {
        return;
    }
    if (spin.stage == FINDS_LAP) {
        spin.memory = memory_hash();
        begin_lap(state, PROVES_LAP);
    } else if (spin.stage == PROVES_LAP) {
        spin.stop = memory_hash() == spin.memory ? find_stop() : 0;
        begin_lap(state, SEEKS_STOP);
    } else {
        yield(context);
    }
}

bool spinning_take_signal(const siginfo_t *info, ucontext_t *context)
{
    greg_t *registers = context->uc_mcontext.gregs;
    bool is_stepping = (registers[REG_EFL] & TRAP_FLAG) != 0;
    if (info->si_signo == SIGTRAP && info->si_code == TRAP_TRACE) {
        take_step(context);
    } else if (info->si_signo != SIGVTALRM) {
        registers[REG_EFL] &= ~TRAP_FLAG;
        spin.n_ticks = 0;
        return false;
    } else if (is_in_program(registers) && !is_stepping &&
               spin.n_ticks++ % TICKS_PER_PROOF == 1) {
        begin_lap(&context->uc_mcontext, FINDS_LAP);
    }
    return true;
}
