#include "sim/engine/run/samples.h"

#include <stdlib.h>

#include "sim/base/memory.h"
#include "sim/configuration.h"
#include "sim/engine/faults/injector.h"
#include "sim/engine/world/cluster.h"
#include "sim/engine/world/disk.h"
#include "sim/engine/world/network.h"

/* The leader that was elected last. */
struct leadership {
    uint32_t node; /* It is SIM_NONE if the node no longer leads. */
    uint32_t incarnation;
    uint64_t term;       /* It is 0 before the first leader. */
    bool was_needless;   /* The leader lost its role needlessly. */
    uint64_t struck_us;  /* No leader has worked since then, or SIM_NEVER. */
    uint64_t last_index; /* The leader's log ended here at that time. */
    bool saw_fault;      /* A fault struck while the node led. */
    uint64_t lost_us;    /* The node lost its role then. */
};

struct sim_sampler {
    struct sim_request_watcher watcher;
    struct sim_cluster *cluster;
    struct sim_clients *clients;
    const struct sim_injector *injector;
    const struct sim_faults *faults;
    struct sim_samples *samples;
    uint64_t seen_changes, seen_disruptions;
    bool has_begun; /* There has been a leader, or an answer. */
    struct leadership leadership;
    /* No answer has followed these faults. The oldest is first. */
    uint64_t *faults_us;
    size_t n_faults, capacity;
    uint64_t unanswered_us; /* A client last gave up waiting then. */
    struct sim_histogram latencies;
};

void sim_sample_list_add(struct sim_sample_list *list, struct sim_sample sample)
{
    SIM_PUSH(list->items, list->count, list->capacity, sample);
}

void sim_samples_clear(struct sim_samples *samples)
{
    for (size_t i = 0; i < SIM_SAMPLED_COUNT; i++) {
        free(samples->waits[i].items);
    }
    *samples = (struct sim_samples){.commits = 0};
}

/* Adds a wait from `since_us` until now. */
static void add_wait(struct sim_sampler *sampler, enum sim_sampled what,
                     uint64_t since_us, bool is_censored)
{
    sim_sample_list_add(&sampler->samples->waits[what],
                        (struct sim_sample){sampler->cluster->now_us - since_us,
                                            1, is_censored});
}

static void begin(struct sim_sampler *sampler)
{
    if (!sampler->has_begun) {
        sampler->has_begun = true;
        sampler->n_faults = 0;
        sampler->leadership.struck_us = SIM_NEVER;
    }
}

/* --- clients -------------------------------------------------------------- */

static void close_faults(struct sim_sampler *sampler, uint64_t asked_us)
{
    size_t n = 0;
    for (; n < sampler->n_faults && sampler->faults_us[n] <= asked_us; n++) {
        add_wait(sampler, SIM_SAMPLED_TO_RESPONSE, sampler->faults_us[n],
                 false);
    }
    SIM_REMOVE(sampler->faults_us, sampler->n_faults, 0, n);
}

/* Samples the end of a request. A client that never gets its session has asked
 * for no operation, but its wait must not go unseen. */
static void note_request(struct sim_request_watcher *self,
                         const struct sim_request_end *end)
{
    struct sim_sampler *sampler = (struct sim_sampler *)self;
    uint64_t now_us = sampler->cluster->now_us;
    if (!end->is_answered) {
        add_wait(sampler, SIM_SAMPLED_LATENCY, end->since_us, true);
        sampler->unanswered_us = now_us;
        return;
    }
    begin(sampler);
    if (!end->is_session) {
        sim_histogram_add(&sampler->latencies, now_us - end->since_us);
    }
    if (sampler->n_faults > 0) {
        close_faults(sampler, end->asked_us);
    }
}

/* --- leaders -------------------------------------------------------------- */

static bool is_working(const struct sim_cluster *cluster, uint32_t node)
{
    return sim_cluster_runs(cluster, node) &&
           !sim_disk_is_hung(cluster->machines[node].disk);
}

static bool link_passes(const struct sim_network *network, uint32_t from,
                        uint32_t to, enum sim_message_kind kind)
{
    return !sim_network_is_blocked(network, from, to) &&
           !sim_network_is_held(network, from, to) &&
           !sim_network_drops_all(network, from, to, kind);
}

/* Returns whether the leader runs and exchanges messages with a majority,
 * whatever else is broken. Nodes that went on to a later term while it could
 * not do so do not count. */
static bool leader_reaches_majority(const struct sim_sampler *sampler)
{
    const struct sim_cluster *cluster = sampler->cluster;
    const struct leadership *leadership = &sampler->leadership;
    uint32_t leader = leadership->node;
    struct sim_set reached = {0};
    if (!is_working(cluster, leader) ||
        cluster->machines[leader].incarnation != leadership->incarnation ||
        sim_injector_is_stopping(sampler->injector, leader)) {
        return false;
    }
    sim_set_add(&reached, leader);
    for (uint32_t node = 1; node <= cluster->n; node++) {
        bool has_left =
            leadership->struck_us != SIM_NEVER &&
            cluster->machines[node].view.hard_state.term > leadership->term;
        if (node != leader && is_working(cluster, node) && !has_left &&
            link_passes(cluster->network, leader, node,
                        SIM_MESSAGE_APPEND_REQUEST) &&
            link_passes(cluster->network, node, leader,
                        SIM_MESSAGE_APPEND_RESPONSE)) {
            sim_set_add(&reached, node);
        }
    }
    return sim_configuration_is_quorum(cluster->members, &reached);
}

static uint64_t term_of_leader(const struct sim_cluster *cluster)
{
    return cluster->leader != SIM_NONE
               ? cluster->machines[cluster->leader].view.hard_state.term
               : 0;
}

static void note_outage(struct sim_sampler *sampler)
{
    if (sampler->leadership.struck_us == SIM_NEVER) {
        sampler->leadership.struck_us = sampler->cluster->now_us;
    }
}

static void look_at_leadership(struct sim_sampler *sampler)
{
    const struct sim_cluster *cluster = sampler->cluster;
    struct leadership *leadership = &sampler->leadership;
    const struct sim_machine *machine = &cluster->machines[leadership->node];
    bool stays = term_of_leader(cluster) == leadership->term;
    if (!leader_reaches_majority(sampler)) {
        if (leadership->struck_us == SIM_NEVER) {
            leadership->last_index = machine->view.last.index;
        }
        note_outage(sampler);
    } else if (stays) {
        leadership->struck_us = SIM_NEVER;
    }
    if (!stays) {
        leadership->was_needless =
            leadership->struck_us == SIM_NEVER &&
            cluster->transfer_term <= leadership->term &&
            sim_set_has(&machine->members.voters, leadership->node);
        leadership->node = SIM_NONE;
        leadership->lost_us = cluster->now_us;
    }
}

static void note_election(struct sim_sampler *sampler)
{
    const struct sim_cluster *cluster = sampler->cluster;
    struct leadership *leadership = &sampler->leadership;
    begin(sampler);
    if (leadership->struck_us != SIM_NEVER) {
        add_wait(sampler, SIM_SAMPLED_TO_LEADER, leadership->struck_us, false);
    }
    sampler->samples->needless_elections += leadership->was_needless ? 1 : 0;
    *leadership = (struct leadership){
        .node = cluster->leader,
        .incarnation = cluster->machines[cluster->leader].incarnation,
        .term = term_of_leader(cluster),
        .struck_us = SIM_NEVER};
    look_at_leadership(sampler);
}

/* --- the run -------------------------------------------------------------- */

/* Notes a fault; several at one moment count as one. */
static void note_fault(struct sim_sampler *sampler)
{
    uint64_t now_us = sampler->cluster->now_us;
    size_t n = sampler->n_faults;
    if (n == 0 || (sampler->has_begun && sampler->faults_us[n - 1] < now_us)) {
        SIM_PUSH(sampler->faults_us, sampler->n_faults, sampler->capacity,
                 now_us);
    }
    if (sampler->leadership.node == SIM_NONE) {
        note_outage(sampler);
    } else {
        sampler->leadership.saw_fault = true;
    }
}

SIM_RARE static void take_samples(struct sim_sampler *sampler)
{
    uint64_t disruptions = sim_faults_disruptions(sampler->faults);
    if (sampler->leadership.node != SIM_NONE) {
        look_at_leadership(sampler);
    }
    if (term_of_leader(sampler->cluster) > sampler->leadership.term) {
        note_election(sampler);
    }
    if (disruptions > sampler->seen_disruptions) {
        sampler->seen_disruptions = disruptions;
        note_fault(sampler);
    }
}

void sim_sampler_update(struct sim_sampler *sampler, bool fault_ended)
{
    uint64_t changes = sampler->cluster->counts.role_changes +
                       sampler->cluster->counts.view_changes +
                       sim_faults_count(sampler->faults);
    if (fault_ended || changes != sampler->seen_changes) {
        sampler->seen_changes = changes;
        take_samples(sampler);
    }
}

struct sim_sampler *sim_sampler_new(struct sim_cluster *cluster,
                                    struct sim_clients *clients,
                                    const struct sim_injector *injector,
                                    const struct sim_faults *faults,
                                    struct sim_samples *samples)
{
    struct sim_sampler *sampler = sim_calloc(1, sizeof *sampler);
    *sampler = (struct sim_sampler){.watcher = {note_request},
                                    .cluster = cluster,
                                    .clients = clients,
                                    .injector = injector,
                                    .faults = faults,
                                    .samples = samples,
                                    .leadership.struck_us = SIM_NEVER};
    sim_clients_watch_requests(clients, &sampler->watcher);
    take_samples(sampler);
    return sampler;
}

/* Censors an open wait for a leader. A run that never had a leader has waited
 * from its start. A leader that commits new entries works, whatever it looks
 * like. Slow or lossy links strike no leader, but may leave the cluster without
 * one for good. */
static void end_leadership(struct sim_sampler *sampler)
{
    const struct leadership *leadership = &sampler->leadership;
    bool is_struck = leadership->struck_us != SIM_NEVER;
    bool commits = leadership->node != SIM_NONE &&
                   sampler->cluster->committed > leadership->last_index;
    if ((is_struck && !commits) || leadership->term == 0) {
        add_wait(sampler, SIM_SAMPLED_TO_LEADER,
                 is_struck ? leadership->struck_us : 0, true);
    } else if (leadership->node == SIM_NONE && leadership->saw_fault) {
        add_wait(sampler, SIM_SAMPLED_TO_LEADER, leadership->lost_us, true);
    }
}

void sim_sampler_end(struct sim_sampler *sampler)
{
    if (sampler == NULL) {
        return;
    }
    struct sim_samples *samples = sampler->samples;
    struct sim_sample sample = {.is_censored = false};
    samples->shows_commits = !sampler->cluster->traits.hides_commits;
    samples->commits = sampler->cluster->committed;
    samples->shows_leaders = sampler->cluster->knows_leaders;
    if (samples->shows_leaders) {
        end_leadership(sampler);
    }
    sim_clients_unwatch_requests(sampler->clients);
    /* Where no client has asked since a fault, no answer is missing. */
    for (size_t i = 0; i < sampler->n_faults; i++) {
        if (sampler->faults_us[i] < sampler->unanswered_us) {
            add_wait(sampler, SIM_SAMPLED_TO_RESPONSE, sampler->faults_us[i],
                     true);
        }
    }
    for (size_t index = 0; sim_histogram_next(&sampler->latencies, &index,
                                              &sample.us, &sample.count);) {
        sim_sample_list_add(&samples->waits[SIM_SAMPLED_LATENCY], sample);
    }
    sim_histogram_clear(&sampler->latencies);
    free(sampler->faults_us);
    free(sampler);
}
