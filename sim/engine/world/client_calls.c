/* Carries requests and answers between simulated clients and machines, unless a
 * fault has cut that path, and schedules the clients' timers (wake-ups). */
#include "sim/engine/world/cluster_internal.h"

uint64_t cluster__client_delay_us(struct sim_cluster *cluster, uint32_t node)
{
    return sim_distribution_draw(&cluster->scenario->workload.delay,
                                 &cluster->machines[node].client_prng);
}

static struct sim_wakeup *wakeup_of(struct sim_cluster *cluster,
                                    uint32_t client)
{
    struct world *world = world_of(cluster);
    if (client >= world->n_wakeups) {
        world->wakeups = sim_grow(world->wakeups, &world->wakeups_capacity,
                                  (size_t)client + 1, sizeof *world->wakeups);
    }
    for (; world->n_wakeups <= client; world->n_wakeups++) {
        world->wakeups[world->n_wakeups] = (struct sim_wakeup){0};
    }
    return &world->wakeups[client];
}

/* Queues an event for the client's latest wake-up, unless one comes earlier. */
static void queue_wakeup(struct sim_cluster *cluster, uint32_t client,
                         struct sim_wakeup *wakeup)
{
    for (uint32_t i = 0; i < wakeup->n_queued; i++) {
        if (wakeup->queued[i].time_us <= wakeup->at_us) {
            return;
        }
    }
    if (wakeup->n_queued < SIM_MAX_WAKEUPS) {
        wakeup->queued[wakeup->n_queued].time_us = wakeup->at_us;
        wakeup->queued[wakeup->n_queued].sequence = wakeup->at_sequence;
        wakeup->n_queued++;
    }
    sim_event_queue_insert(cluster->queue,
                           &(struct sim_event){.time_us = wakeup->at_us,
                                               .sequence = wakeup->at_sequence,
                                               .kind = SIM_QUEUE_WAKE,
                                               .a = client});
}

static void wake_client_at(struct sim_cluster *cluster, uint32_t client,
                           uint64_t at_us)
{
    struct sim_wakeup *wakeup = wakeup_of(cluster, client);
    wakeup->at_us = at_us;
    wakeup->at_sequence = sim_event_queue_number(cluster->queue);
    queue_wakeup(cluster, client, wakeup);
}

bool sim_cluster_is_wakeup_due(struct sim_cluster *cluster,
                               const struct sim_event *event)
{
    struct sim_wakeup *wakeup = wakeup_of(cluster, event->a);
    for (uint32_t i = 0; i < wakeup->n_queued; i++) {
        if (wakeup->queued[i].sequence == event->sequence) {
            wakeup->queued[i] = wakeup->queued[--wakeup->n_queued];
            break;
        }
    }
    if (event->time_us >= wakeup->at_us) {
        return true;
    }
    queue_wakeup(cluster, event->a, wakeup);
    return false;
}

void sim_cluster_cut_clients(struct sim_cluster *cluster, uint32_t from,
                             uint32_t to, bool cut)
{
    uint32_t *reasons = from == SIM_NONE
                            ? &cluster->machines[to].requests_cut
                            : &cluster->machines[from].responses_cut;
    *reasons = cut ? *reasons + 1 : *reasons - 1;
}

void sim_cluster_reconnect_clients(struct sim_cluster *cluster)
{
    for (uint32_t node = 1; node <= cluster->n; node++) {
        cluster->machines[node].requests_cut = 0;
        cluster->machines[node].responses_cut = 0;
    }
}

bool cluster__is_reached(struct sim_cluster *cluster, uint32_t node)
{
    if (cluster->machines[node].requests_cut == 0) {
        return true;
    }
    sim_cluster_report_node(cluster, SIM_WORLD_REQUEST_LOST, node);
    return false;
}

bool sim_cluster_is_heard(struct sim_cluster *cluster, uint32_t node)
{
    if (cluster->machines[node].responses_cut == 0) {
        return true;
    }
    sim_cluster_report_node(cluster, SIM_WORLD_RESPONSE_LOST, node);
    return false;
}

void sim_cluster_carry_out(struct sim_cluster *cluster,
                           const struct sim_client_action *action)
{
    observers__client(cluster, action);
    if (action->send && cluster__is_reached(cluster, action->node)) {
        uint32_t slot =
            sim_packets_put(cluster->packets, SIM_NONE, action->node,
                            action->data, action->size, 1);
        struct sim_packet *packet = sim_packets_get(cluster->packets, slot);
        packet->request = action->request;
        packet->tag = action->tag;
        packet->session = action->session;
        packet->sequence = action->sequence;
        uint64_t delay_us = cluster__client_delay_us(cluster, action->node);
        sim_event_queue_push(cluster->queue, cluster->now_us + delay_us,
                             SIM_QUEUE_REQUEST, action->node, slot);
    }
    if (action->wake_at_us != SIM_NEVER) {
        wake_client_at(cluster, action->client, action->wake_at_us);
    }
}

/* Sends an answer to a client. One from a node's own client API is queued even
 * if it is lost, because it belongs in the history all the same. */
void cluster__reply(struct sim_cluster *cluster, uint32_t node,
                    const struct sim_reply *reply)
{
    step_of(cluster)->has_effect = true;
    bool is_lost = !sim_cluster_is_heard(cluster, node);
    if (is_lost && !reply->by_service) {
        return;
    }
    uint64_t delay_us = is_lost ? 0 : cluster__client_delay_us(cluster, node);
    const struct sim_host *host = cluster->machines[node].host;
    if (host != NULL && host->state.busy_until_us > cluster->now_us) {
        delay_us += host->state.busy_until_us - cluster->now_us;
    }
    uint32_t slot = sim_packets_put_reply(cluster->packets, node, reply);
    sim_event_queue_push(cluster->queue, cluster->now_us + delay_us,
                         SIM_QUEUE_RESPONSE, is_lost, slot);
}
