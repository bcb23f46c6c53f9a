#include "sim/engine/faults/faults_internal.h"

#include <stdckdint.h>
#include <stdint.h>
#include <stdlib.h>

#include "sim/base/memory.h"
#include "sim/engine/queue/event_queue.h"
#include "sim/engine/random/recording.h"
#include "sim/engine/world/network.h"
#include "sim/scenario/action_table.h"

/* A greater speedup would only multiply the steps of nodes that answer at
 * once. */
#define MAX_SPEEDUP 8u

uint64_t faults__request(struct sim_faults *faults,
                         const struct sim_action *action, struct sim_prng *prng,
                         uint32_t trigger_node, bool persistent)
{
    if (!sim_reach_find(&faults->reach, action, faults->cluster, prng,
                        trigger_node)) {
        return 0;
    }
    sim_reach_record(&faults->reach, action, faults->cluster, NULL);
    return sim_operator_request(faults->op, action, &faults->reach, persistent);
}

/* Returns whether there is anything to heal. */
static bool is_broken(const struct sim_faults *faults,
                      const struct sim_action *action)
{
    return action->heal_all
               ? faults->nemeses_to_come > 0 || !sim_faults_is_calm(faults)
               : sim_injector_has_links(faults->injector);
}

bool faults__act(struct sim_faults *faults, const struct sim_action *action,
                 struct sim_prng *prng, uint32_t trigger_node,
                 const uint64_t *duration_us)
{
    uint64_t crashes = faults->cluster->counts.crashes;
    uint32_t refused = faults->cluster->n_down_for_good;
    bool needed = action->kind != SIM_ACTION_HEAL || is_broken(faults, action);
    enum sim_fault_outcome outcome = sim_injector_apply(
        faults->injector, action, prng, trigger_node, duration_us);
    if (outcome == SIM_FAULT_NO_TARGET) {
        return false;
    }
    bool effect = needed && (outcome != SIM_FAULT_NO_EFFECT ||
                             faults->cluster->n_down_for_good > refused);
    faults->idle = effect ? NULL : sim_action_type(action)->idle;
    if (outcome == SIM_FAULT_DONE) {
        faults->n_effective +=
            sim_action_effect(action) != SIM_EFFECT_CLIENT ? 1 : 0;
        /* A restart breaks something if the node was up. */
        bool breaks = sim_action_type(action)->breaks ||
                      faults->cluster->counts.crashes > crashes;
        faults->n_disruptions += breaks ? 1 : 0;
    }
    if (action->kind == SIM_ACTION_HEAL && action->heal_all) {
        faults__end_nemeses(faults);
    }
    return true;
}

/* --- the script ----------------------------------------------------------- */

/* Inserts the step into the list, in the order of the script. */
static void add_step(struct faults_steps *list, uint32_t i)
{
    uint32_t at = list->count;
    list->steps = sim_grow(list->steps, &list->capacity,
                           (size_t)list->count + 1, sizeof *list->steps);
    for (; at > 0 && list->steps[at - 1] > i; at--) {
        list->steps[at] = list->steps[at - 1];
    }
    list->steps[at] = i;
    list->count++;
}

static void time_step(struct sim_faults *faults, uint32_t i, uint64_t at_us)
{
    if (faults__awaits_event(faults, i)) {
        faults->awaited[faults__step(faults, i)->trigger.event]--;
    }
    faults->steps[i].state = STEP_TIMED;
    sim_event_queue_push(faults->cluster->queue, at_us, SIM_QUEUE_FAULT, i, 0);
}

/* Returns whether a step waits for its event. Only the first open one can. */
static bool is_awaiting(const struct sim_faults *faults)
{
    return faults->first_open < faults->cluster->scenario->n_faults &&
           faults->steps[faults->first_open].state == STEP_AWAITS_EVENT;
}

static void update_awaited_kinds(struct sim_faults *faults)
{
    uint32_t kinds = faults__awaited_by_nemeses(faults);
    for (uint32_t kind = 0; kind < FAULTS_EVENT_KINDS; kind++) {
        kinds |= faults->awaited[kind] > 0 ? UINT32_C(1) << kind : 0;
    }
    faults->context->awaited_kinds = kinds;
}

/* Lets steps wait whose turn has come. */
static void arm(struct sim_faults *faults)
{
    uint32_t n = faults->cluster->scenario->n_faults;
    while (faults->first_open < n &&
           faults->steps[faults->first_open].state == STEP_HAPPENED) {
        faults->first_open++;
    }
    uint32_t i = faults->first_open;
    if (i < n && faults->steps[i].state == STEP_ABOVE) {
        faults->steps[i].missed_us = faults__missed_us(faults, i);
        const struct sim_trigger *trigger = &faults__step(faults, i)->trigger;
        uint64_t after_us = faults->cluster->now_us + trigger->after_us;
        uint32_t node = trigger->kind == SIM_TRIGGER_WHEN
                            ? sim_trigger_find_node(trigger, faults->cluster)
                            : SIM_NONE;
        if (trigger->kind == SIM_TRIGGER_AFTER || node != SIM_NONE) {
            faults->steps[i].trigger_node = node;
            time_step(faults, i, after_us);
        } else {
            faults->steps[i].state = STEP_AWAITS_EVENT;
            faults->steps[i].since_us = faults->cluster->now_us;
        }
    }
    update_awaited_kinds(faults);
}

static void step_happened(struct sim_faults *faults, uint32_t i)
{
    faults->steps[i].state = STEP_HAPPENED;
    arm(faults);
}

/* Returns true if the step happened, or the operator has taken it over. */
static bool try_step(struct sim_faults *faults, uint32_t i)
{
    const struct sim_fault *fault = faults__step(faults, i);
    struct faults_step *step = &faults->steps[i];
    if (faults->over || faults__inability(faults, &fault->action) != NULL) {
        return false;
    }
    if (sim_action_is_request(&fault->action)) {
        step->request = faults__request(faults, &fault->action, &step->prng,
                                        step->trigger_node, true);
        if (step->request == 0) {
            return false;
        }
        step->state = STEP_REQUESTED;
        add_step(&faults->requested, i);
        return true;
    }
    if (!faults__act(faults, &fault->action, &step->prng, step->trigger_node,
                     fault->has_duration ? &fault->duration_us : NULL)) {
        return false;
    }
    step->idle = faults->idle;
    step_happened(faults, i);
    return true;
}

void sim_faults_step_due(struct sim_faults *faults, uint32_t step)
{
    if (!try_step(faults, step)) {
        faults->steps[step].state = STEP_DUE;
        add_step(&faults->due, step);
    }
}

/* Settles the steps whose requests are done, or never will be. */
static void look_at_requests(struct sim_faults *faults)
{
    uint32_t *steps = faults->requested.steps;
    uint32_t count = faults->requested.count;
    faults->requested.count = 0;
    for (uint32_t k = 0; k < count; k++) {
        struct faults_step *step = &faults->steps[steps[k]];
        switch (sim_operator_state(faults->op, step->request)) {
        case SIM_OPERATOR_PENDING:
            steps[faults->requested.count++] = steps[k];
            break;
        case SIM_OPERATOR_DONE:
            step_happened(faults, steps[k]);
            break;
        case SIM_OPERATOR_GIVEN_UP:
        case SIM_OPERATOR_REPLACED:
            step->state = STEP_REFUSED;
            break;
        }
    }
}

static void look_at_events(struct sim_faults *faults, size_t count)
{
    const struct sim_trigger_event *events = faults->context->events;
    for (size_t h = 0; h < count; h++) {
        faults__note_past(faults, &events[h]);
    }
    uint32_t i = faults->first_open;
    for (size_t h = 0; h < count && is_awaiting(faults); h++) {
        const struct sim_trigger *trigger = &faults__step(faults, i)->trigger;
        if (sim_trigger_fires(trigger, &events[h], faults->cluster->now_us,
                              &faults->steps[i].n_steps)) {
            faults->steps[i].trigger_node = events[h].node;
            time_step(faults, i, faults->cluster->now_us + trigger->after_us);
        }
    }
}

static void try_due_steps(struct sim_faults *faults)
{
    uint32_t still = 0;
    for (uint32_t k = 0; k < faults->due.count; k++) {
        uint32_t i = faults->due.steps[k];
        if (!try_step(faults, i)) {
            faults->due.steps[still++] = i;
        }
    }
    faults->due.count = still;
}

/* Returns the factor by which delays shrink. A program with long election
 * timeouts has a fast clock, and so sees delays of seconds. Its calls may time
 * out sooner, and then no Raft makes progress. */
static uint64_t speedup_of(const struct sim_cluster *cluster)
{
    const struct sim_node_options *usual = &cluster->scenario->raft;
    uint64_t speed =
        cluster->traits.timeouts_us /
        (usual->election_timeout_min_us + usual->election_timeout_max_us);
    return speed < 1 ? 1 : speed < MAX_SPEEDUP ? speed : MAX_SPEEDUP;
}

uint64_t sim_faults_felt_us(const struct sim_cluster *cluster,
                            uint64_t delay_us)
{
    const struct sim_node_options *usual = &cluster->scenario->raft;
    uint64_t own_us = cluster->traits.timeouts_us;
    if (own_us == 0) {
        return delay_us;
    }
    uint64_t product = 0;
    return ckd_mul(&product, delay_us, own_us)
               ? SIM_MAX_DURATION_US
               : product / speedup_of(cluster) /
                     (usual->election_timeout_min_us +
                      usual->election_timeout_max_us);
}

void sim_faults_end(struct sim_faults *faults)
{
    faults->over = true;
    sim_network_speed_up(faults->cluster->network, speedup_of(faults->cluster));
    faults__end_nemeses(faults);
    sim_operator_drop(faults->op, true);
    sim_cluster_end_errors(faults->cluster);
}

void sim_faults_heal(struct sim_faults *faults)
{
    if (!sim_faults_is_calm(faults)) {
        sim_cluster_report_node(faults->cluster, SIM_WORLD_SCENARIO_END,
                                SIM_NONE);
        sim_injector_heal(faults->injector);
    }
}

/* Drops the first events. Those that they caused wait for the next
 * event. */
static void drop_events(struct sim_fault_context *context, size_t count)
{
    SIM_REMOVE(context->events, context->n_events, 0, count);
}

void sim_faults_look(struct sim_faults *faults)
{
    sim_injector_look(faults->injector);
    size_t count = faults->context->n_events;
    if (count > 0) {
        look_at_events(faults, count);
        faults__nemeses_look(faults, count);
        drop_events(faults->context, count);
    }
    if (faults->due.count > 0) {
        try_due_steps(faults);
    }
    if (faults->requested.count > 0) {
        look_at_requests(faults);
    }
}

/* --- new, query, free ----------------------------------------------------- */

struct sim_faults *sim_faults_new(struct sim_cluster *cluster,
                                  struct sim_injector *injector,
                                  struct sim_operator *op, uint64_t seed)
{
    const struct sim_scenario *scenario = cluster->scenario;
    struct sim_faults *faults = sim_calloc(1, sizeof *faults);
    faults->cluster = cluster;
    faults->injector = injector;
    faults->op = op;
    faults->context = sim_injector_context(injector);
    faults->steps = sim_calloc(scenario->n_faults, sizeof *faults->steps);
    faults->nemeses = sim_calloc(scenario->n_nemeses, sizeof *faults->nemeses);
    faults->listeners =
        sim_calloc(scenario->n_nemeses, sizeof *faults->listeners);
    faults__find_listeners(faults);
    for (uint32_t i = 0; i < scenario->n_faults; i++) {
        faults->steps[i].prng = sim_recording_stream(cluster->recording, seed,
                                                     SIM_STREAM_FAULT, i, 0);
        faults->steps[i].missed_us = NEVER;
        if (faults__awaits_event(faults, i)) {
            faults->awaited[scenario->faults[i].trigger.event]++;
        } else if (scenario->faults[i].trigger.kind == SIM_TRIGGER_AT) {
            time_step(faults, i, scenario->faults[i].trigger.at_us);
        }
    }
    if (scenario->expect.despite_faults) { /* the script needs a leader */
        sim_network_speed_up(cluster->network, speedup_of(cluster));
    }
    faults__begin_past(faults);
    arm(faults);
    faults__begin_nemeses(faults, seed);
    return faults;
}

void sim_faults_free(struct sim_faults *faults)
{
    if (faults != NULL) {
        free(faults->steps);
        free(faults->due.steps);
        free(faults->requested.steps);
        faults__end_past(faults);
        free(faults->nemeses);
        free(faults->listeners);
        free(faults->reach.links);
        free(faults);
    }
}

bool sim_faults_is_calm(const struct sim_faults *faults)
{
    return (faults->nemeses_to_come == 0 || faults->awaits_progress) &&
           sim_injector_count(faults->injector) == 0 &&
           sim_cluster_is_whole(faults->cluster);
}

bool sim_faults_script_is_over(const struct sim_faults *faults)
{
    for (uint32_t i = faults->first_open;
         i < faults->cluster->scenario->n_faults; i++) {
        enum faults_step_state state = faults->steps[i].state;
        if (state != STEP_HAPPENED && state != STEP_REFUSED &&
            state != STEP_ABOVE) {
            return false;
        }
    }
    return true;
}

uint64_t sim_faults_count(const struct sim_faults *faults)
{
    return faults->n_effective;
}

uint64_t sim_faults_disruptions(const struct sim_faults *faults)
{
    return faults->n_disruptions;
}
