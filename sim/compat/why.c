/* The recorder of sim/explain/why.h, on top of sim/record. Only programs that
 * were written for a release call it. */
#include <assert.h>
#include <stdlib.h>

#include "sim/base/memory.h"
#include "sim/base/text.h"
#include "sim/check/checks.h"
#include "sim/explain/explanation.h"
#include "sim/explain/why.h"
#include "sim/node/node_type.h"
#include "sim/record/recorder.h"

static_assert(SIM_WHY_NO_LETTER == REC_NONE, "numbers are passed as they are");
static_assert((int)SIM_WHY_FOUND_DOWN == (int)REC_RECEIVER_DOWN,
              "so are fates");

struct sim_why {
    struct sim_trace_sink hearer;
    struct sim_recorder *rec;
    struct sim_node_type types[SIM_MAX_NODES + 1]; /* With all fields. */
};

static void hear(struct sim_trace_sink *hearer, const char *words, size_t size)
{
    struct sim_text text = {0};
    sim_text_add(&text, "%.*s", (int)size, words);
    sim_recorder_event(
        ((struct sim_why *)hearer)->rec,
        &(struct sim_world_event){.kind = SIM_WORLD_TEXT, .text = text.bytes});
    free(text.bytes);
}

struct sim_why *sim_why_new(const struct sim_log_tree *tree,
                            struct sim_memberships *memberships,
                            uint32_t n_nodes, bool leases)
{
    struct sim_why *why = sim_calloc(1, sizeof *why);
    why->hearer.line = hear;
    why->rec = sim_recorder_new(tree, memberships, n_nodes, leases);
    return why;
}

void sim_why_free(struct sim_why *why)
{
    if (why != NULL) {
        sim_recorder_free(why->rec);
        free(why);
    }
}

void sim_why_set_node(struct sim_why *why, uint32_t node,
                      const struct sim_node_type *type,
                      const struct sim_node_options *options)
{
    assert(node <= SIM_MAX_NODES);
    if (type != NULL) {
        why->types[node] = sim_node_type_extend(type);
        type = &why->types[node];
    }
    sim_recorder_set_node(why->rec, node, type, options);
}

void sim_why_set_time(struct sim_why *why, uint64_t step, uint64_t time_us)
{
    sim_recorder_set_time(why->rec, step, time_us);
}

void sim_why_boot(struct sim_why *why, uint32_t node, sim_tip durable,
                  struct sim_hard_state hard_state, const struct sim_view *view)
{
    sim_recorder_boot(why->rec, node, durable, hard_state, view, 0);
}

void sim_why_step(struct sim_why *why, const struct sim_why_step *step)
{
    struct sim_observation seen = *step->seen;
    seen.input = step->input;
    sim_recorder_step(why->rec, &seen, step->letter);
}

void sim_why_durable(struct sim_why *why, uint32_t node, sim_tip durable,
                     struct sim_hard_state hard_state)
{
    sim_recorder_durable(why->rec, node, durable, hard_state);
}

void sim_why_crash(struct sim_why *why, uint32_t node, bool by_write)
{
    sim_recorder_crash(why->rec, node, by_write);
}

uint32_t sim_why_send(struct sim_why *why, uint32_t node, uint32_t to,
                      const struct sim_message *message)
{
    return sim_recorder_send(why->rec, node, to, message);
}

void sim_why_leaves(struct sim_why *why, uint32_t letter)
{
    sim_recorder_leaves(why->rec, letter);
}

void sim_why_lost(struct sim_why *why, uint32_t letter, enum sim_why_loss loss)
{
    sim_recorder_lost(why->rec, letter, (enum rec_outcome)loss);
}

void sim_why_ask(struct sim_why *why, const struct sim_client_action *action)
{
    sim_recorder_operation(why->rec, action);
}

struct sim_trace_sink *sim_why_hearer(struct sim_why *why)
{
    return &why->hearer;
}

void sim_why_ended(struct sim_why *why, const char *check)
{
    why->rec->check = sim_check_named(check);
}

void sim_why_tell(struct sim_why *why, const struct sim_violation *violation,
                  const struct sim_clients *clients, size_t max_lines,
                  struct sim_why_story *story)
{
    sim_recorder_end(why->rec, why->rec->check, violation);
    why__explain(why->rec, violation, &(struct sim_evidence){.count = 0},
                 clients, max_lines, story);
    why__list_rule_violation(max_lines, story);
}

void sim_why_add_breach(struct sim_why *why, bool safety_only,
                        struct sim_why_story *story)
{
    if (!story->has_breach) {
        why__add_rule_violation(why->rec, safety_only, story);
        why__list_rule_violation(0, story);
    }
}
