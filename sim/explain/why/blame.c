#include "sim/explain/why/blame.h"

#include <string.h>

#include "sim/checks/model/log_tree.h"
#include "sim/explain/why/blame_internal.h"
#include "sim/node.h"

/* A node's last steps reach back so many election timeouts, unless they would
 * be too many to trace. */
#define LAST_TIMEOUTS 4u

/* Each traced step walks the stacks of all threads, and a leak has many. */
#define LAST_STEPS_OF_LEAK 4u

static void name_input(const struct sim_recorder *rec, uint32_t record,
                       struct sim_blame *blame)
{
    const struct rec_record *r = sim_rec_get(rec, record);
    const struct rec_message *input = sim_rec_input(rec, record);
    if (input != NULL) {
        blame->message = sim_message_kind_name(input->message.kind);
        blame->input = blame->message;
    } else {
        blame->input =
            sim_input_name(r->kind == REC_STEP ? r->input : SIM_INPUT_START);
    }

    /* Such a node shows a change some steps after the input that led to it. */
    if (r->kind == REC_STEP &&
        rec->machines[r->node].traits.exempt.late_outputs) {
        blame->input = NULL;
    }
}

static void blame_violation(const struct sim_recorder *rec,
                            const struct sim_why_story *story,
                            const struct sim_violation *violation,
                            struct sim_blame *blame)
{
    const struct sim_why_line *line = &story->breach;
    bool is_message = (line->aspects >> REC_FACT_MESSAGE & 1) != 0;
    struct sim_evidence evidence;
    const struct sim_rule *rule = sim_rules_show(
        rec, line->record, is_message ? line->number : REC_NONE, &evidence);
    if (rule == NULL || !why__can_cause(rule, line->step, violation)) {
        return;
    }
    blame->rule = rule->name;
    memcpy(blame->headline, evidence.headline, sizeof blame->headline);
    blame->led_there = story->breach_on_path;
    blame->node = line->node;
    blame->step = line->step;
    blame->way =
        is_message
            ? sim_message_kind_name(rec->messages[line->number].message.kind)
            : evidence.way;
    name_input(rec,
               is_message ? rec->messages[line->number].made : line->record,
               blame);
    if (is_message) {
        blame__add_message(rec, line->number, blame);
    } else if (sim_rec_get(rec, line->record)->kind == REC_START) {
        blame__add_loss(rec, line->record, blame);
    } else {
        const struct rec_record *r = sim_rec_get(rec, line->record);
        blame__add_step(rec, line->record, rule->fact_kind, blame);
        if (strcmp(rule->name, "one_vote") == 0) {
            blame__add_vote(rec,
                            sim_rec_find_vote(rec, r->node,
                                              r->view.hard_state.term, SIM_NONE,
                                              r->before),
                            line->record, blame);
        }
    }
    blame__add_earlier(rec, line, blame);
    if (rule->counts_majority &&
        sim_rec_get(rec, line->record)->view.role == SIM_LEADER) {
        blame__add_reply(rec, line->record, rule->fact_kind, blame);
    }
}

/* Blames the step in which a node leads without the votes. No rule does if a
 * voter may have granted one that it does not show. */
static void blame_election(const struct sim_recorder *rec, uint32_t record,
                           struct sim_blame *blame)
{
    *blame = blame__of_step(rec, record);
    blame__locate_changes(rec, record, blame);
    blame__add_if_done(rec, record, SIM_STATE_CHANGE_ROLE, blame);
    blame__add_reply(rec, record, REC_FACT_ROLE, blame);
}

static bool is_follower_step(const struct sim_recorder *rec, uint32_t record)
{
    return sim_rec_get(rec, record)->kind == REC_STEP &&
           sim_rec_get(rec, record)->view.role != SIM_LEADER &&
           sim_rec_view_before(rec, record).role != SIM_LEADER;
}

/* Blames the follower if its entry differs from a leader's entry with the same
 * index and term. */
static void blame_entry(const struct sim_recorder *rec, uint32_t second,
                        struct sim_blame *blame)
{
    struct sim_state_change change = {.kind = SIM_STATE_CHANGE_APPEND};
    if (second == REC_NONE || !blame__made_change(rec, second, &change)) {
        return;
    }
    sim_tip twin = sim_log_tree_twin(
        rec->tree, sim_log_tree_ancestor(
                       rec->tree, sim_rec_get(rec, second)->tip, change.value));
    uint32_t first =
        twin != SIM_NO_TIP ? sim_rec_first_with(rec, twin) : REC_NONE;
    if (first < second && sim_rec_get(rec, first)->kind == REC_STEP &&
        is_follower_step(rec, first) != is_follower_step(rec, second)) {
        uint32_t record = is_follower_step(rec, first) ? first : second;
        *blame = blame__of_step(rec, record);
        blame__locate_changes(rec, record, blame);
        blame__add_if_done(rec, record, SIM_STATE_CHANGE_APPEND, blame);
    }
}

static void add_last_steps(const struct sim_recorder *rec,
                           struct sim_blame *blame)
{
    uint64_t span_us = 0;
    for (uint32_t node = 1; node <= rec->n; node++) {
        const struct sim_node_options *options = rec->machines[node].options;
        uint64_t own_us = options != NULL
                              ? LAST_TIMEOUTS * options->election_timeout_max_us
                              : 0;
        span_us = own_us > span_us ? own_us : span_us;
    }
    bool leaks = rec->check == SIM_CHECK_THREADS_LEAK ||
                 rec->check == SIM_CHECK_DESCRIPTORS_LEAK;
    uint32_t most = leaks ? LAST_STEPS_OF_LEAK : MAX_LAST_STEPS;
    blame->stuck_since_us = rec->time_us > span_us ? rec->time_us - span_us : 0;
    for (uint32_t node = 1; node <= rec->n; node++) {
        uint32_t latest = rec->latest[node];
        if (latest != REC_NONE && sim_rec_get(rec, latest)->kind != REC_CRASH) {
            uint64_t step =
                blame__step_before(rec, latest, most, blame->stuck_since_us);
            blame->trace_from[node] = step > 0 ? step : 1;
        }
    }
}

void sim_why_blame(const struct sim_recorder *rec,
                   const struct sim_why_story *story,
                   const struct sim_violation *violation,
                   struct sim_blame *blame)
{
    *blame = (struct sim_blame){.rule = NULL};
    if (story->has_breach) {
        blame_violation(rec, story, violation, blame);
    }
    if (!blame->led_there && violation != NULL &&
        violation->property != SIM_PROGRESS) {
        blame__start(rec, story, violation, blame);
    }
    if (!blame->led_there && violation != NULL &&
        rec->check == SIM_CHECK_DIFFERENT_ENTRY) {
        blame_entry(rec, rec->latest[violation->nodes[0]], blame);
    }
    if (!blame->led_there && violation != NULL &&
        rec->check == SIM_CHECK_LEADER_WITHOUT_MAJORITY) {
        blame_election(rec, rec->latest[violation->nodes[0]], blame);
    }
    if (violation != NULL
            ? violation->property == SIM_PROGRESS
            : rec->check != SIM_CHECK_COUNT || !blame->led_there) {
        add_last_steps(rec, blame);
    }
}
