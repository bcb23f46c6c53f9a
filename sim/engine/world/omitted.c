/* The entries that a witness has on its disk without their payload. */
#include "sim/engine/world/cluster_internal.h"

/* Return the word that has a tree node's bit, and its mask. */
static uint64_t omitted_word(sim_tip tip)
{
    return tip / 64;
}

static uint64_t omitted_bit(sim_tip tip)
{
    return UINT64_C(1) << (tip % 64);
}

bool cluster__is_omitted(const struct sim_machine *machine, sim_tip tip)
{
    const struct sim_window *omitted = &machine->omitted;
    uint64_t word = omitted_word(tip);
    if (word < omitted->first || word >= omitted->end) {
        return false;
    }
    const uint64_t *bits = sim_window_at(omitted, word, sizeof *bits);
    return (*bits & omitted_bit(tip)) != 0;
}

/* Sets or clears the bit, because an entry may be rewritten in either form. */
void cluster__note_omitted(struct sim_machine *machine, sim_tip tip,
                           bool omitted)
{
    struct sim_window *window = &machine->omitted;
    uint64_t word = omitted_word(tip);
    if (word < window->first || (!omitted && word >= window->end)) {
        return;
    }
    while (word >= window->end) {
        uint64_t *none = sim_window_add(window);
        *none = 0;
    }
    uint64_t *bits = sim_window_at(window, word, sizeof *bits);
    *bits = omitted ? *bits | omitted_bit(tip) : *bits & ~omitted_bit(tip);
}

void cluster__reclaim_omitted(struct sim_machine *machine, sim_tip base)
{
    struct sim_window *omitted = &machine->omitted;
    uint64_t first = omitted_word(base);
    if (first < omitted->end) {
        sim_window_drop(omitted, first);
    } else {
        sim_window_free(omitted);
        *omitted = sim_window_new(sizeof(uint64_t), first);
    }
}
