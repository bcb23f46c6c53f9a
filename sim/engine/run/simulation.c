/* Creates and frees a simulation, which is one run of a scenario, and runs its
 * event loop. */
#include "sim/engine/run/internal.h"

#include <assert.h>
#include <inttypes.h>
#include <stdlib.h>

#include "sim/base/memory.h"
#include "sim/base/numbers.h"
#include "sim/checks/liveness/livelock.h"
#include "sim/checks/liveness/rest.h"
#include "sim/engine/clients/clients.h"
#include "sim/engine/clients/outcomes.h"
#include "sim/engine/clients/service.h"
#include "sim/engine/faults/injector.h"
#include "sim/engine/faults/operator.h"
#include "sim/engine/node/traits.h"
#include "sim/engine/queue/event_queue.h"
#include "sim/engine/world/monitor.h"
#include "sim/engine/world/packets.h"
#include "sim/engine/world/sites.h"
#include "sim/explain/stall/observer.h"
#include "sim/explain/trace/event.h"
#include "sim/explain/trace/listener.h"
#include "sim/explain/trace/trace.h"

/* So many steps within one microsecond mean that virtual time will never go on:
 * clients, links and disks without any delay answer each other for ever, or a
 * node asks for one timer after the other that is due at once. */
#define MAX_STEPS_AT_ONCE UINT64_C(10000000)

static void update_expectations(struct sim_simulation *simulation,
                                uint64_t now_us)
{
    struct sim_expect_sample now = simulation__sample_of(simulation);
    sim_expect_advance(simulation->expect, now_us, &now);
}

void simulation__end_samples(struct sim_simulation *simulation)
{
    sim_sampler_end(simulation->sampler);
    simulation->sampler = NULL;
}

/* Returns whether the end has to wait: faults are to stay, but the script has
 * not caused any yet, because it waits for a leader that is slow to come. With
 * "settles", a step that is left over although there is a leader is given up.
 */
static bool awaits_faults(const struct sim_simulation *simulation)
{
    const struct sim_scenario *scenario = simulation->scenario;
    bool has_leader = simulation->cluster->leader != SIM_NONE;
    return scenario->expect.despite_faults &&
           !(scenario->expect.settles && has_leader) &&
           scenario->expect.progress_within_us != SIM_UNLIMITED &&
           sim_cluster_can_aim(simulation->cluster) &&
           sim_faults_is_calm(simulation->faults) &&
           !sim_faults_script_is_over(simulation->faults) &&
           simulation->cluster->now_us - scenario->duration_us <
               scenario->expect.progress_within_us;
}

/* Returns whether the end has to wait, because a slow cluster has kept a script
 * waiting for progress. That time does not count. */
static bool awaits_script(const struct sim_simulation *simulation)
{
    const struct sim_scenario *scenario = simulation->scenario;
    uint64_t late_us = simulation->cluster->now_us - scenario->duration_us;
    bool has_waited = false;
    for (uint32_t i = 0; i < scenario->n_faults; i++) {
        const struct sim_trigger *trigger = &scenario->faults[i].trigger;
        has_waited |= trigger->kind == SIM_TRIGGER_WHEN &&
                      trigger->event == SIM_EVENT_PROGRESS;
    }
    return has_waited && !sim_faults_script_is_over(simulation->faults) &&
           late_us < sim_progress_waited_us(&simulation->progress) &&
           late_us < scenario->expect.progress_within_us;
}

static void put_off_end(struct sim_simulation *simulation)
{
    sim_event_queue_push(simulation->queue,
                         simulation->cluster->now_us +
                             simulation->scenario->raft.heartbeat_interval_us,
                         SIM_QUEUE_END, 0, 0);
}

/* Heals what is still broken, and begins the last wait for progress. A partial
 * partition may have to stay for one commit first. */
static void end_faults(struct sim_simulation *simulation)
{
    if (sim_partial_look(&simulation->partial, &simulation->progress)) {
        put_off_end(simulation);
        return;
    }
    sim_progress_end(&simulation->progress);
    sim_stall_observer_update(&simulation->observer, true);
    if (simulation->served.on) {
        sim_served_look(&simulation->served, true);
    }
}

/* Checks for lost requests, and returns whether that has to wait. */
static bool awaits_losses(struct sim_simulation *simulation)
{
    return simulation->scenario->expect.loses_no_request &&
           simulation->cluster->checker != NULL &&
           !sim_losses_judge(&simulation->losses, &simulation->progress);
}

/* Checks the expectations at the end of the duration, and ends the faults. */
static void end_duration(struct sim_simulation *simulation)
{
    if (simulation->ended) {
        end_faults(simulation);
        return;
    }
    if (awaits_faults(simulation) || awaits_script(simulation)) {
        put_off_end(simulation);
        return;
    }
    /* A run that lists its sites has nothing to show after them. */
    bool heals =
        simulation->scenario->expect.progress_within_us != SIM_UNLIMITED &&
        sim_injector_context(simulation->injector)->sites == NULL;
    struct sim_expect_sample last = simulation__sample_of(simulation);
    simulation->ended = true;
    simulation->was_idle = simulation->cluster->traits.hides_commits &&
                           simulation->cluster->counts.served.writes == 0;
    simulation__end_samples(simulation);
    sim_expect_end(simulation->expect, simulation->cluster->now_us, &last,
                   heals && !sim_faults_is_calm(simulation->faults));
    awaits_losses(simulation); /* The run's end asks again. */
    if (heals) {
        sim_faults_end(simulation->faults);
        end_faults(simulation);
    }
}

static void deliver_reply(struct sim_simulation *simulation,
                          const struct sim_event *event)
{
    struct sim_packets *packets = simulation->cluster->packets;
    uint32_t slot = (uint32_t)event->b;
    struct sim_reply reply = sim_packets_reply(packets, slot);
    struct sim_client_action action;
    if (event->a != 0 ||
        !sim_cluster_is_heard(simulation->cluster, reply.node)) {
        sim_clients_note_response(simulation->clients, &reply, event->time_us,
                                  &action);
    } else {
        simulation->got_reply =
            simulation->got_reply ||
            (!simulation->ended && sim_clients_number(reply.tag) <
                                       simulation->scenario->workload.clients);
        sim_clients_answer(simulation->clients, &reply, event->time_us,
                           &action);
    }
    sim_packets_drop(packets, slot);
    sim_cluster_carry_out(simulation->cluster, &action);
}

static void wake_client(struct sim_simulation *simulation,
                        const struct sim_event *event)
{
    struct sim_client_action action;
    if (!sim_cluster_is_wakeup_due(simulation->cluster, event)) {
        return;
    }
    sim_clients_wake(simulation->clients, event->a, event->time_us, &action);
    sim_cluster_carry_out(simulation->cluster, &action);
}

/* Handles the event, and returns whether a fault ended in it. */
static bool dispatch_event(struct sim_simulation *simulation,
                           const struct sim_event *event)
{
    bool undone = false;
    switch ((enum sim_queue_kind)event->kind) {
    case SIM_QUEUE_ARRIVAL:
    case SIM_QUEUE_RECEIPT:
    case SIM_QUEUE_TIMER:
    case SIM_QUEUE_DISK:
    case SIM_QUEUE_REQUEST:
    case SIM_QUEUE_HOST:
    case SIM_QUEUE_KERNEL:
    case SIM_QUEUE_COMPACT:
        sim_cluster_handle(simulation->cluster, event);
        break;
    case SIM_QUEUE_RESPONSE:
        deliver_reply(simulation, event);
        break;
    case SIM_QUEUE_WAKE:
        wake_client(simulation, event);
        break;
    case SIM_QUEUE_OPERATOR:
        sim_operator_due(simulation->op, event->b);
        break;
    case SIM_QUEUE_FAULT:
        sim_faults_step_due(simulation->faults, event->a);
        break;
    case SIM_QUEUE_UNDO:
        undone = sim_injector_undo(simulation->injector, event->a, event->b);
        break;
    case SIM_QUEUE_NEMESIS:
        sim_faults_nemesis_due(simulation->faults, event->a,
                               (uint32_t)event->b);
        break;
    case SIM_QUEUE_END:
        end_duration(simulation);
        break;
    case SIM_QUEUE_EXITED:
        sim_cluster_restart_exited(simulation->cluster, event->a, event->b);
        break;
    case SIM_QUEUE_STOP:
        break; /* sim_injector_look() handles it. */
    case SIM_QUEUE_DEADLINE:
        if (event->a == SIM_DEADLINE_OF_PROGRESS) {
            sim_progress_deadline(&simulation->progress, event->b);
        }
        break;
    }
    return undone;
}

/* --- the rows of event_order.def ------------------------------------------ */

/* One event, and what the rows pass on to each other about it. */
struct turn {
    struct sim_simulation *simulation;
    struct sim_cluster *cluster;
    const struct sim_event *event;
    uint32_t leader; /* The leader that was noted last. */
    bool undone;     /* The event has ended a fault. */
};

static inline void check_expectations(struct turn *turn)
{
    if (turn->event->time_us >= sim_expect_next_us(turn->simulation->expect)) {
        update_expectations(turn->simulation, turn->event->time_us);
    }
}

static inline void count_leaderless_time(struct turn *turn)
{
    if (!turn->simulation->ended) {
        sim_availability_advance(&turn->simulation->availability, turn->cluster,
                                 turn->event->time_us);
    }
}

static inline void advance_time(struct turn *turn)
{
    struct sim_simulation *simulation = turn->simulation;
    struct sim_cluster *cluster = turn->cluster;
    uint64_t time_us = turn->event->time_us;
    if (time_us > cluster->now_us) {
        simulation->step_at_advance = cluster->step;
    } else if (cluster->step - simulation->step_at_advance >
               MAX_STEPS_AT_ONCE) {
        sim_cluster_violate(cluster, SIM_CHECK_TIME_STANDS_STILL,
                            "virtual time does not advance beyond %" PRIu64
                            " us: clients, links and disks answer, or timers "
                            "fire, without any delay",
                            time_us);
    }
    sim_cluster_set_time(cluster, time_us);
}

static inline void handle_event(struct turn *turn)
{
    turn->leader = turn->cluster->leader;
    turn->undone = dispatch_event(turn->simulation, turn->event);
}

static inline void note_new_leader(struct turn *turn)
{
    struct sim_simulation *simulation = turn->simulation;
    if (simulation->cluster->leader != turn->leader && !simulation->ended) {
        turn->leader = simulation->cluster->leader;
        update_expectations(simulation, simulation->cluster->now_us);
        if (simulation->sampler != NULL) {
            sim_sampler_update(simulation->sampler, false);
        }
    }
}

static inline void note_commits(struct turn *turn)
{
    if (turn->simulation->requests != NULL) {
        sim_request_checks_look(turn->simulation->requests);
    }
}

static inline void update_requests(struct turn *turn)
{
    sim_operator_look(turn->simulation->op);
}

static inline void trigger_faults(struct turn *turn)
{
    sim_faults_look(turn->simulation->faults);
}

static inline void update_timeline(struct turn *turn)
{
    sim_stall_observer_update(&turn->simulation->observer, turn->undone);
}

static inline void advance_audit(struct turn *turn)
{
    sim_audit_look(&turn->simulation->audit);
}

static inline void check_progress(struct turn *turn)
{
    struct sim_progress *progress = &turn->simulation->progress;
    if (progress->was_calm || sim_progress_is_due(progress)) {
        sim_progress_look(progress, turn->undone);
    }
}

static inline void update_timeline_after_healing(struct turn *turn)
{
    if (turn->undone || turn->event->kind == SIM_QUEUE_DEADLINE) {
        sim_stall_observer_update(&turn->simulation->observer, true);
    }
}

static inline void check_service(struct turn *turn)
{
    struct sim_simulation *simulation = turn->simulation;
    if (simulation->served.on) {
        /* While faults stay, the wait for progress decides. */
        sim_served_look(&simulation->served,
                        turn->undone ||
                            simulation->progress.tolerance.is_demanded);
    }
}

static inline void check_vacancy(struct turn *turn)
{
    struct sim_simulation *simulation = turn->simulation;
    if (simulation->scenario->expect.settles) {
        uint64_t count = sim_faults_count(simulation->faults) +
                         turn->cluster->counts.restarts;
        sim_vacancy_look(&simulation->vacancy, &simulation->progress.tolerance,
                         turn->undone || count != simulation->vacancy_faults);
        simulation->vacancy_faults = count;
    }
}

static inline void check_losses(struct turn *turn)
{
    struct sim_simulation *simulation = turn->simulation;
    if (simulation->scenario->expect.loses_no_request) {
        sim_losses_look(&simulation->losses, &simulation->progress,
                        simulation->op);
    }
}

static inline void measure_recovery(struct turn *turn)
{
    sim_availability_update(&turn->simulation->availability, turn->cluster,
                            sim_faults_disruptions(turn->simulation->faults));
}

static inline void take_samples(struct turn *turn)
{
    if (turn->simulation->sampler != NULL) {
        sim_sampler_update(turn->simulation->sampler, turn->undone);
    }
}

/* Handles one event and all that follows from it. The table is expanded into
 * calls, because the compiler would not inline the functions of an array. */
static void process_event(struct sim_simulation *simulation,
                          const struct sim_event *event)
{
    struct turn turn = {simulation, simulation->cluster, event, 0, false};
    enum part { ALWAYS, REGULAR, AUDIT };
    const enum part now = simulation->counted ? AUDIT : REGULAR;
#define ROW(when, function)                                                    \
    if ((when) == ALWAYS || (when) == now) {                                   \
        function(&turn);                                                       \
    }
#include "sim/engine/run/event_order.def"
#undef ROW
}

/* --- the loop ------------------------------------------------------------- */

/* Client programs, and requests of which something is expected, may still be
 * under way at the end. */
static bool awaits_clients(struct sim_simulation *simulation)
{
    const struct sim_scenario *scenario = simulation->scenario;
    bool has_healed = scenario->expect.progress_within_us != SIM_UNLIMITED &&
                      sim_progress_is_due(&simulation->progress);
    uint64_t patience_us =
        sim_max(scenario->workload.timeout_us,
                has_healed ? scenario->expect.progress_within_us : 0);
    return simulation__violation_of(simulation) == NULL &&
           (sim_client_programs_finish(simulation->cluster, has_healed) ||
            sim_request_checks_wait(simulation->requests, patience_us) ||
            sim_expect_awaits_answers(
                simulation->expect, simulation->cluster->now_us, patience_us) ||
            awaits_losses(simulation));
}

/* Goes on with the checks after the scenario's end, and returns whether they
 * are done. Out of line, this leaves is_over() small enough for the main loop.
 */
__attribute__((noinline)) static bool
are_last_checks_done(struct sim_simulation *simulation)
{
    if (!simulation->counted) {
        if (sim_audit_reads_back(&simulation->audit) ||
            awaits_clients(simulation)) {
            return false;
        }
        simulation->is_complete = true;
        simulation__count(simulation);
        if (simulation->listener != NULL) {
            simulation->listener->counted(simulation->listener);
        }
        if (simulation__violation_of(simulation) == NULL &&
            simulation->cluster->contract[0] == '\0') {
            sim_audit_begin(&simulation->audit);
        }
    }
    return !simulation->audit.goes_on &&
           (simulation__violation_of(simulation) != NULL ||
            !sim_leaks_look(&simulation->leaks, simulation->cluster,
                            simulation->clients));
}

__attribute__((noinline)) static bool
breaks_only_rule(struct sim_simulation *simulation)
{
    const struct sim_cluster *cluster = simulation->cluster;
    simulation->is_ended_by_rule =
        simulation->scenario->expect.keeps_rules && cluster->recorder != NULL &&
        !cluster->traits.hides_log &&
        sim_rules_find_more(cluster->recorder, &simulation->checked);
    return simulation->is_ended_by_rule;
}

static inline bool is_over(struct sim_simulation *simulation)
{
    const struct sim_cluster *cluster = simulation->cluster;
    bool may_be_at_limit = cluster->step >= simulation->options.max_steps ||
                           simulation->options.max_time_us > 0;
    if (cluster->contract[0] != '\0' ||
        simulation__violation_of(simulation) != NULL ||
        (simulation->scenario->only_rule != NULL &&
         breaks_only_rule(simulation)) ||
        (may_be_at_limit &&
         simulation__limit_of(simulation) != SIM_VERDICT_RUNNING)) {
        return true;
    }
    return simulation->ended && !simulation->progress.waits &&
           simulation->partial.state != SIM_PARTIAL_WAITS &&
           are_last_checks_done(simulation);
}

/* Stops programs that exchange too much without advancing. They have then
 * neither failed nor passed. Returns whether it did. */
static bool stop_if_exhausted(struct sim_simulation *simulation)
{
    const struct sim_cluster *cluster = simulation->cluster;
    if (!sim_livelock_exhausts(simulation->progress.nodes, cluster,
                               simulation->progress.waits ||
                                   simulation->audit.goes_on)) {
        return false;
    }
    simulation->options.max_steps = cluster->step;
    /* The audit does not heed that limit. */
    if (simulation__finish(simulation) != SIM_VERDICT_UNEXPECTED) {
        simulation->result.verdict = SIM_VERDICT_STEP_LIMIT;
        simulation->result.is_exhausted = true;
    }
    return true;
}

enum sim_verdict sim_simulation_advance(struct sim_simulation *simulation,
                                        uint64_t events)
{
    if (simulation->result.verdict != SIM_VERDICT_RUNNING) {
        return simulation->result.verdict;
    }
    bool has_limit = simulation->cluster->traits.has_costly_steps &&
                     simulation->scenario->expect.keeps_promises;
    for (uint64_t n = 0; n < events; n++) {
        if (is_over(simulation)) {
            return simulation__finish(simulation);
        }
        if (has_limit && stop_if_exhausted(simulation)) {
            return simulation->result.verdict;
        }
        struct sim_event event;
        bool found = sim_event_queue_pop(simulation->queue, &event);
        /* The end of the duration or of a wait is still queued. */
        assert(found);
        process_event(simulation, &event);
    }
    return SIM_VERDICT_RUNNING;
}

static void start_clients(struct sim_simulation *simulation)
{
    for (uint32_t c = 0; c < simulation->scenario->workload.clients; c++) {
        struct sim_client_action action;
        sim_clients_start(simulation->clients, c, &action);
        sim_cluster_carry_out(simulation->cluster, &action);
    }
}

/* Returns whether the clients' history is checked or shown. */
static bool wants_history(const struct sim_run_options *options)
{
    return options->checks || options->explain || options->trace != NULL ||
           options->recording != NULL;
}

static void init_liveness_checks(struct sim_simulation *simulation)
{
    struct sim_cluster *cluster = simulation->cluster;
    simulation->progress = (struct sim_progress){
        .cluster = cluster,
        .clients = simulation->clients,
        .faults = simulation->faults,
        .tolerance = {.cluster = cluster, .injector = simulation->injector}};
    simulation->audit = (struct sim_audit){.cluster = cluster,
                                           .clients = simulation->clients,
                                           .op = simulation->op,
                                           .progress = &simulation->progress};
    simulation->served = sim_served_new(&simulation->progress, simulation->op);
}

struct sim_simulation *
sim_simulation_new_run(const struct sim_scenario *scenario,
                       const struct sim_run_options *options)
{
    if (sim_monitor != NULL) {
        sim_monitor->begin_run();
    }
    struct sim_simulation *simulation = sim_calloc(1, sizeof *simulation);
    simulation->scenario = scenario;
    simulation->options = *options;
    simulation->queue = sim_event_queue_new();
    simulation->cluster = sim_cluster_new(scenario, options, simulation->queue);
    simulation->clients =
        sim_clients_new(&scenario->workload, scenario->nodes,
                        simulation->cluster->type->features, options->seed);
    sim_clients_record(simulation->clients, options->recording);
    if (scenario->expect.loses_no_request) {
        sim_clients_follow_attempts(simulation->clients,
                                    &simulation->losses.outcomes);
    }
    sim_clients_stop_after(simulation->clients, scenario->enough_answers);
    if (simulation->cluster->traits.serves_writes) {
        sim_clients_use_service(simulation->clients,
                                simulation->cluster->traits.serves_reads);
    }
    if (simulation->cluster->traits.exempt.stale_reads) {
        sim_clients_allow_stale_reads(simulation->clients,
                                      scenario->expect.progress_within_us);
    }
    if (simulation->cluster->traits.serves_reads) {
        sim_clients_offer(simulation->clients, &scenario->lasting,
                          simulation->cluster->traits.serves_appends,
                          simulation->cluster->traits.serves_deletes);
    }
    if (!wants_history(options)) {
        sim_clients_keep_nothing(simulation->clients);
    }
    simulation->injector =
        sim_injector_new(simulation->cluster, simulation->clients);
    simulation->op = sim_operator_new(simulation->cluster);
    simulation->faults =
        sim_faults_new(simulation->cluster, simulation->injector,
                       simulation->op, options->seed);
    init_liveness_checks(simulation);
    sim_stall_observer_init(&simulation->observer, simulation->cluster,
                            simulation->clients, simulation->injector,
                            simulation->faults);
    sim_event_queue_push(simulation->queue, scenario->duration_us,
                         SIM_QUEUE_END, 0, 0);
    simulation->expect =
        sim_expect_new(&scenario->expect, simulation->cluster->tree);
    sim_expect_measure_waits(simulation->expect, scenario, simulation->clients);
    simulation->requests =
        sim_request_checks_new(simulation->cluster, simulation->clients);
    if (simulation->cluster->traits.hides_commits) {
        sim_expect_hide_state(simulation->expect);
    }
    simulation->result.verdict = SIM_VERDICT_RUNNING;
    for (uint32_t node = 1;
         node <= scenario->nodes && simulation->cluster->contract[0] == '\0';
         node++) {
        sim_cluster_start(simulation->cluster, node);
    }
    sim_stall_observer_update(&simulation->observer, true);
    if (!simulation->cluster->traits.lacks_service) {
        start_clients(simulation);
    }
    sim_progress_look(&simulation->progress, false);
    return simulation;
}

void sim_simulation_skip_statistics(struct sim_simulation *simulation)
{
    sim_cluster_drop_coverage(simulation->cluster);
    sim_simulation_skip_waits(simulation);
}

/* Keeps the waits if diagnoses or expectations about answers need them. */
void sim_simulation_skip_waits(struct sim_simulation *simulation)
{
    simulation->observer.is_off = !simulation->options.explain &&
                                  sim_clients_ignore_waits(simulation->clients);
}

void sim_simulation_sample(struct sim_simulation *simulation,
                           struct sim_samples *samples)
{
    simulation->sampler =
        sim_sampler_new(simulation->cluster, simulation->clients,
                        simulation->injector, simulation->faults, samples);
}

void sim_simulation_list_sites(struct sim_simulation *simulation,
                               struct sim_sites *sites)
{
    sim_injector_context(simulation->injector)->sites = sites;
}

uint64_t sim_simulation_largest_batch(const struct sim_simulation *simulation)
{
    return simulation->cluster->counts.largest_batch;
}

void sim_simulation_listen(struct sim_simulation *simulation,
                           struct sim_listener *listener)
{
    struct sim_cluster *cluster = simulation->cluster;
    simulation->listener = listener;
    sim_trace_set_listener(cluster->trace, listener);
    /* An only voter may lead from its start. */
    if (cluster->leader != SIM_NONE) {
        sim_trace_leader(cluster->trace, cluster->now_us, cluster->leader,
                         cluster->highest_term);
    }
}

struct sim_whereabouts
sim_simulation_whereabouts(const struct sim_simulation *simulation)
{
    const struct sim_cluster *cluster = simulation->cluster;
    return (struct sim_whereabouts){cluster->step, cluster->now_us,
                                    cluster->calling};
}

const char *
sim_simulation_unfinished_step(const struct sim_simulation *simulation)
{
    return sim_trace_unfinished(simulation->cluster->trace);
}

void sim_simulation_trace_all_events(struct sim_simulation *simulation)
{
    sim_trace_tell_all_events(simulation->cluster->trace);
}

bool sim_simulation_traces_fault(const struct sim_simulation *simulation)
{
    return sim_trace_has_cause(simulation->cluster->trace);
}

void sim_simulation_free(struct sim_simulation *simulation)
{
    if (simulation == NULL) {
        return;
    }
    simulation__end_samples(simulation);
    sim_availability_free(&simulation->availability);
    sim_stall_observer_free(&simulation->observer);
    sim_expect_free(simulation->expect);
    free(simulation->requests);
    sim_faults_free(simulation->faults);
    sim_operator_free(simulation->op);
    sim_injector_free(simulation->injector);
    sim_clients_free(simulation->clients);
    free(simulation->losses.outcomes.open);
    sim_cluster_free(simulation->cluster);
    sim_event_queue_free(simulation->queue);
    free(simulation);
    if (sim_monitor != NULL) {
        sim_monitor->end_run();
    }
}
