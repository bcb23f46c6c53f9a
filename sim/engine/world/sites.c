#include "sim/engine/world/sites.h"

#include "sim/base/hash.h"
#include "sim/base/memory.h"

static bool is_listed(const struct sim_sites *sites, uint64_t time_us)
{
    return time_us >= sites->from_us && time_us < sites->until_us;
}

/* The size has to stand in for the kind of a message that cannot be read. Each
 * class has sizes up to twice as large as the one before. */
static uint64_t size_class(size_t size)
{
    uint64_t bits = 0;
    for (; size > 0; size /= 2) {
        bits++;
    }
    return bits;
}

static void hash_message(struct sim_hash *hash,
                         const struct sim_message *message, size_t size)
{
    sim_hash_word(hash, message->kind);
    sim_hash_word(hash, message->granted);
    sim_hash_word(hash, message->kind == SIM_MESSAGE_OTHER
                            ? size_class(size)
                            : message->n_entries > 0);
}

/* Returns a bit for each part of the node's view that the step has changed. */
static uint32_t changes_of(const struct sim_observation *step)
{
    const struct sim_view *before = step->before;
    const struct sim_view *after = step->after;
    const bool changes[] = {
        before->role != after->role,
        before->hard_state.term != after->hard_state.term,
        before->last.index<after->last.index, before->last.index> after->last
            .index,
        before->commit_index != after->commit_index,
        before->snapshot.index != after->snapshot.index,
        before->configuration.index != after->configuration.index};
    uint32_t bits = 0;
    for (size_t i = 0; i < sizeof changes / sizeof *changes; i++) {
        bits |= (uint32_t)changes[i] << i;
    }
    return bits;
}

void sim_sites_add_step(struct sim_sites *sites,
                        const struct sim_observation *step)
{
    const uint32_t answers =
        sim_output_bit(SIM_OUTPUT_READY) | sim_output_bit(SIM_OUTPUT_RESULT);
    bool writes = sites->syncing == step->node ||
                  (step->kinds & sim_output_bit(SIM_OUTPUT_WRITE)) != 0;
    sites->syncing = SIM_NONE;
    if (!is_listed(sites, step->time_us)) {
        return;
    }
    uint32_t changes = changes_of(step);
    if (changes != 0 || writes || (step->kinds & answers) != 0 ||
        step->input->kind == SIM_INPUT_WRITTEN) {
        sites->changed_us = step->time_us;
    }
    if (!sim_step_is_site(step)) {
        return;
    }

    struct sim_hash kind = {0};
    sim_hash_word(&kind, step->before->role);
    sim_hash_word(&kind, step->input->kind);
    sim_hash_word(&kind, changes);
    sim_hash_word(&kind, writes);
    if (step->message != NULL) {
        hash_message(&kind, step->message, step->input->message.size);
    }
    SIM_PUSH(sites->items, sites->count, sites->capacity,
             (struct sim_site){
                 step->time_us, step->node, (uint32_t)sim_hash_value(&kind),
                 .leads = step->before->role == SIM_LEADER, .writes = writes});
}

/* A sync begins either within a step, or right after the step that wrote. */
void sim_sites_add_sync(struct sim_sites *sites, uint64_t time_us,
                        uint32_t node)
{
    for (size_t i = sites->count;
         i-- > 0 && sites->items[i].time_us == time_us;) {
        struct sim_site *site = &sites->items[i];
        if (!site->is_message && site->node == node) {
            site->writes = true;
            break;
        }
    }
    sites->syncing = node;
}

void sim_sites_add_message(struct sim_sites *sites, uint64_t time_us,
                           const struct sim_packet *packet,
                           enum sim_role receiver)
{
    if (!is_listed(sites, time_us)) {
        return;
    }
    struct sim_hash kind = {0};
    sim_hash_word(&kind, receiver);
    hash_message(&kind, &packet->message, packet->size);
    SIM_PUSH(
        sites->items, sites->count, sites->capacity,
        (struct sim_site){time_us, packet->to, (uint32_t)sim_hash_value(&kind),
                          .is_message = true, .leads = receiver == SIM_LEADER});
}

void sim_sites_trim(struct sim_sites *sites)
{
    while (sites->changed_us > 0 && sites->count > 0 &&
           sites->items[sites->count - 1].time_us > sites->changed_us) {
        sites->count--;
    }
}
