#include "tools/nodes/native/linux/preemption.h"

#include "tools/nodes/native/linux/sockets.h"

/* A preemption lasts at most a quarter of a timeout. Preemptions take an eighth
 * of a long incarnation, but a new call site may be CREDIT_TIMEOUTS ahead of
 * that.
 */
#define LONGEST_DIVISOR 4u
#define SHARE_DIVISOR 8u
#define CREDIT_TIMEOUTS 16u

/* The depth of the stack stands for the call site. It is a multiple of
 * FRAME_BYTES. */
#define SITES 256u
#define FRAME_BYTES 16u

static struct {
    uintptr_t count_offset; /* from a thread's register FS; 0: not known */
    uint8_t visits[SITES];
    uint64_t budget_ns; /* When the preemptions so far are paid for. */
    const char *latest;
} preemptions;

void preempt_note_locks(const int *n_held)
{
    preemptions.count_offset =
        n_held != NULL ? (uintptr_t)n_held - current->tls : 0;
}

/* The threads of Go are not its goroutines, so their order means little. */
static bool is_open(void)
{
    return machine.now_ns < machine.preempts_until_ns && !machine.is_starting &&
           !machine.is_go && current->n_handlers == 0;
}

static void offer(uintptr_t stack_pointer, const char *where)
{
    uint8_t *visits = &preemptions.visits[stack_pointer / FRAME_BYTES % SITES];
    *visits = (uint8_t)sim_min(*visits + 1u, UINT8_MAX);
    if (machine.now_ns + CREDIT_TIMEOUTS * machine.timeout_ns / *visits <
            preemptions.budget_ns ||
        sim_prng_below(&machine.schedule, 2u + *visits) != 0) {
        return;
    }
    uint64_t pause_ns =
        1 +
        sim_prng_below(&machine.schedule, machine.timeout_ns / LONGEST_DIVISOR);
    preemptions.budget_ns = sim_max(preemptions.budget_ns, machine.now_ns) +
                            pause_ns * SHARE_DIVISOR;
    preemptions.latest = where;
    threads_pause(pause_ns);
}

void preempt_at_call(int number, const union argument *a)
{
    bool sends = number == SYS_write || number == SYS_writev ||
                 number == SYS_sendto || number == SYS_sendmsg;
    if (sends && is_open() && preemptions.count_offset != 0 &&
        sockets_may_reach_peer(a[0].integer) &&
        *(const int *)pointer_to(current->tls + preemptions.count_offset) ==
            0) {
        offer((uintptr_t)current->context->uc_mcontext.gregs[REG_RSP],
              "a send");
    }
}

void preempt_at_start(uintptr_t creator)
{
    if (is_open()) {
        offer(creator, "its start");
    }
}

const char *preempt_take_latest(void)
{
    const char *latest = preemptions.latest;
    preemptions.latest = NULL;
    return latest;
}
