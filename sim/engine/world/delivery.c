/* Sends messages between simulated machines, and dispatches queued events:
 * arrivals, timers and disks. A kernel is a simulated one that serves a node's
 * system calls, and a host adds CPU delays. */
#include <assert.h>
#include <inttypes.h>

#include "sim/engine/world/cluster_internal.h"
#include "sim/engine/world/sites.h"

/* A node's timer may fire so often at one virtual instant. */
#define TIMER_REPEATS_MAX 1000u

/* The largest cluster has far fewer packets in flight. Beyond this, messages
 * cause more messages, and would do so until there is no memory left. */
#define PACKETS_MAX 1000000u

/* Threaded programs would take minutes to reach PACKETS_MAX. They have a storm
 * if over MANY_PACKETS in flight grow STORM_GROWTH-fold within an election
 * timeout. A pile at a paused node does not grow so, even if the node answers
 * each to all others. Commands may cause any number of messages, so each new
 * entry begins the count anew, and each node may be sent each entry. */
#define MANY_PACKETS 1000u
#define STORM_GROWTH 10u

/* Any nodes have a flood if they have STORM_GROWTH times as many messages in
 * flight as timers, requests and their log account for. A wasteful Raft may
 * recover from that, even with 150,000 messages in flight. So a flood also has
 * so many messages or bytes in flight that the run, with its record, is about
 * to exhaust a worker's memory. Programs take far longer for a message. */
#define FLOOD_PACKETS 400000u
#define FLOOD_PACKETS_OF_PROGRAMS 20000u
#define FLOOD_BYTES (UINT64_C(256) << 20)

/* Full sockets and windows keep a flood from growing. It then delivers this
 * many times more again within an election timeout. */
#define FLOOD_TURNOVER 100u
#define FLOOD_TURNOVER_OF_PROGRAMS 5u

static bool is_flood(struct sim_cluster *cluster, uint32_t count,
                     uint32_t growth, uint64_t last)
{
    struct world_pile *pile = &world_of(cluster)->pile;
    if (!pile->is_open) {
        *pile = (struct world_pile){.is_open = true, .n_prompted = count};
    }
    if (cluster->now_us >= pile->window_end_us) {
        pile->window_end_us =
            cluster->now_us + cluster->scenario->raft.election_timeout_max_us;
        pile->messages_delivered = cluster->counts.messages_delivered;
    }

    bool is_program = cluster->traits.has_costly_steps;
    uint64_t explained = growth * (pile->n_prompted + last);
    bool is_large =
        count > (is_program ? FLOOD_PACKETS_OF_PROGRAMS : FLOOD_PACKETS) ||
        sim_packets_bytes(cluster->packets) > FLOOD_BYTES;
    return (is_large && count > explained) ||
           cluster->counts.messages_delivered - pile->messages_delivered >
               explained *
                   (is_program ? FLOOD_TURNOVER_OF_PROGRAMS : FLOOD_TURNOVER);
}

SIM_RARE static bool is_storm(struct sim_cluster *cluster, uint32_t count)
{
    struct world *world = world_of(cluster);
    uint64_t last = 0;
    if (cluster->traits.hides_commits) {
        last = cluster->counts.served.writes + cluster->counts.reads;
    } else if (cluster->leader != SIM_NONE) {
        last = cluster->machines[cluster->leader].view.last.index;
    }
    if (cluster->now_us >= world->count_again_us ||
        last > world->counted_index) {
        world->counted_index = last;
        world->in_flight = count;
        world->count_again_us =
            cluster->now_us + cluster->scenario->raft.election_timeout_max_us;
    }
    uint32_t growth = cluster->n > STORM_GROWTH ? cluster->n : STORM_GROWTH;
    return count > PACKETS_MAX || is_flood(cluster, count, growth, last) ||
           (cluster->traits.has_threads &&
            count / growth > world->in_flight + last);
}

static void note_message_event(struct sim_cluster *cluster,
                               enum sim_event_kind event, uint32_t node,
                               uint32_t from, uint32_t to,
                               enum sim_message_kind kind)
{
    NOTE_EVENT(cluster, event, .node = node, .from = from, .to = to,
               .message = kind);
}

/* Drops a copy that does not arrive. A kernel sends its packet again. */
static void lose_packet(struct sim_cluster *cluster,
                        const struct sim_packet *packet,
                        enum observed_outcome outcome)
{
    observers__outcome(cluster, packet, outcome);
    if (cluster__is_kernel_packet(cluster, packet)) {
        sim_kernels_lose(world_of(cluster)->kernels, packet->bytes);
    }
    sim_packets_drop(cluster->packets, packet->slot);
}

void cluster__post(struct sim_cluster *cluster, struct sim_packet *packet,
                   uint64_t after_write)
{
    uint32_t from = packet->from;
    uint32_t to = packet->to;
    enum sim_message_kind kind = packet->message.kind;
    cluster->counts.bytes_sent += packet->size;
    observers__leave(cluster, packet);
    note_message_event(cluster, SIM_EVENT_SENT, from, from, to, kind);
    uint64_t leaves_us = cluster->machines[from].host == NULL
                             ? cluster->now_us
                             : host__departure_us(cluster, from, after_write);
    struct sim_sites *sites = world_of(cluster)->faults->sites;
    if (sites != NULL && to <= cluster->n &&
        !sim_network_is_blocked(cluster->network, from, to)) {
        sim_sites_add_message(sites, leaves_us, packet,
                              cluster->machines[to].view.role);
    }
    struct sim_delivery delivery = sim_network_send(
        cluster->network, leaves_us, from, to, kind, packet->size);
    if (delivery.copies == 0) {
        lose_packet(cluster, packet, OBSERVED_LOST);
        return;
    }
    if (delivery.copies > 1) {
        observers__outcome(cluster, packet, OBSERVED_DOUBLED);
    }
    uint32_t count = sim_packets_count(cluster->packets);
    if (count <= MANY_PACKETS) {
        world_of(cluster)->pile.is_open = false;
    } else if (is_storm(cluster, count)) {
        sim_cluster_violate(
            cluster, SIM_CHECK_MESSAGES_WITHOUT_END,
            "node %u: it sends while %u messages are in flight: "
            "messages cause more messages without end",
            from, count < PACKETS_MAX ? count : PACKETS_MAX);
        sim_packets_drop(cluster->packets, packet->slot);
        return;
    }
    packet->copies = delivery.copies;
    packet->posted_us = cluster->now_us;
    for (uint32_t i = 0; i < delivery.copies; i++) {
        sim_event_queue_push(cluster->queue, delivery.arrival_us[i],
                             SIM_QUEUE_ARRIVAL, to, packet->slot);
    }
}

static void defer_until_resume(struct sim_machine *machine, uint32_t kind,
                               const struct sim_event *event)
{
    machine->deferred =
        sim_grow(machine->deferred, &machine->deferred_capacity,
                 machine->deferred_count + 1, sizeof *machine->deferred);
    machine->deferred[machine->deferred_count] = *event;
    machine->deferred[machine->deferred_count].kind = kind;
    machine->deferred_count++;
}

/* An opaque message of this size is more than a heartbeat. */
#define LEAST_PART_BYTES 1024u

/* Notes how far a leader has gone back in its search for a matching entry. */
static void note_search(struct sim_cluster *cluster,
                        const struct sim_packet *packet)
{
    const struct sim_message *message = &packet->message;
    if (message->kind == SIM_MESSAGE_OTHER) {
        cluster->machines[packet->to].opaque_received++;
    } else if (message->kind == SIM_MESSAGE_APPEND_REQUEST &&
               message->place.index > 0) {
        cluster->machines[packet->to].offered_index = message->place.index;
    } else if (message->kind == SIM_MESSAGE_APPEND_RESPONSE &&
               !message->granted) {
        struct sim_machine *follower = &cluster->machines[packet->from];
        follower->refused_index = follower->offered_index;
    }
}

static void count_delivery(struct sim_cluster *cluster,
                           const struct sim_packet *packet)
{
    note_search(cluster, packet);
    cluster->counts.messages_delivered++;
    cluster->machines[packet->to].messages_received++;
    cluster->machines[packet->to].bytes_received += packet->size;
    cluster->machines[packet->to].parts_received +=
        packet->message.kind == SIM_MESSAGE_INSTALL_REQUEST ||
        (packet->message.kind == SIM_MESSAGE_OTHER &&
         packet->size >= LEAST_PART_BYTES);
}

/* Steps the receiver. The bytes stay in place until the copy is dropped. */
static void hand_over_message(struct sim_cluster *cluster,
                              const struct sim_packet *packet)
{
    struct sim_input input = {.kind = SIM_INPUT_MESSAGE,
                              .message = {.from = packet->from,
                                          .bytes = packet->bytes,
                                          .size = packet->size}};
    count_delivery(cluster, packet);
    note_message_event(cluster, SIM_EVENT_RECEIVED, packet->to, packet->from,
                       packet->to, packet->message.kind);
    step_of(cluster)->delivered = packet;
    cluster__step(cluster, packet->to, &input);
    step_of(cluster)->delivered = NULL;
    sim_packets_drop(cluster->packets, packet->slot);
}

/* Returns false for a read through the log, which raftsim answers itself. */
static bool is_write_command(const struct sim_packet *packet)
{
    struct sim_command command;
    return sim_command_decode(packet->bytes, packet->size, &command) &&
           command.op != SIM_COMMAND_GET;
}

static void request_to_input(const struct sim_traits *traits,
                             const struct sim_packet *packet,
                             struct sim_input *input)
{
    switch (packet->request) {
    case SIM_REQUEST_COMMAND:
        input->kind = SIM_INPUT_PROPOSAL;
        input->proposal.tag = packet->tag;
        input->proposal.session = packet->session;
        input->proposal.sequence = packet->sequence;
        input->proposal.data = packet->bytes;
        input->proposal.size = (uint32_t)packet->size;
        input->proposal.to_service =
            traits->serves_writes && is_write_command(packet);
        break;
    case SIM_REQUEST_SESSION:
        input->kind = SIM_INPUT_SESSION;
        input->session.tag = packet->tag;
        break;
    case SIM_REQUEST_READ:
    case SIM_REQUEST_READ_LEASE:
        input->kind = SIM_INPUT_READ;
        input->read.tag = packet->tag;
        input->read.lease = packet->request == SIM_REQUEST_READ_LEASE;
        input->read.to_service = traits->serves_reads;
        input->read.data = packet->bytes;
        input->read.size = (uint32_t)packet->size;
        break;
    }
}

/* Steps the node with a request. A read keeps its packet until its answer. */
static void hand_over_request(struct sim_cluster *cluster,
                              const struct sim_packet *packet)
{
    struct sim_input input = {.now_us = 0};
    cluster->counts.request_bytes += packet->size;
    request_to_input(&cluster->traits, packet, &input);
    if (input.kind == SIM_INPUT_READ && !input.read.to_service) {
        cluster__await_read(cluster, packet->to, packet->slot);
        cluster__step(cluster, packet->to, &input);
    } else {
        cluster__step(cluster, packet->to, &input);
        sim_packets_drop(cluster->packets, packet->slot);
    }
}

void cluster__drop_packet(struct sim_cluster *cluster, uint32_t slot)
{
    const struct sim_packet *packet = sim_packets_get(cluster->packets, slot);
    if (packet->from != SIM_NONE) {
        cluster->counts.messages_lost_at_machines++;
        lose_packet(cluster, packet, OBSERVED_FOUND_DOWN);
    } else {
        sim_packets_drop(cluster->packets, slot);
    }
}

/* Gives a kernel its packet, and steps the node if that causes an event. */
static void hand_over_to_kernel(struct sim_cluster *cluster,
                                const struct sim_packet *packet)
{
    bool is_down = cluster->machines[packet->to].node == NULL;
    if (is_down) {
        observers__outcome(cluster, packet, OBSERVED_FOUND_DOWN);
    }
    if (cluster__deliver_to_kernel(cluster, packet)) {
        hand_over_message(cluster, packet);
        return;
    }
    if (!is_down) {
        observers__outcome(cluster, packet, OBSERVED_ABSORBED);
        count_delivery(cluster, packet);
    }
    cluster->counts.messages_lost_at_machines += is_down;
    sim_packets_drop(cluster->packets, packet->slot);
}

/* Returns whether the link lets a message through now. */
static bool comes_through(struct sim_cluster *cluster,
                          const struct sim_packet *packet)
{
    switch (sim_network_arrive(cluster->network, packet->from, packet->to)) {
    case SIM_ARRIVAL_DELIVER:
        return true;
    case SIM_ARRIVAL_DROP:
        lose_packet(cluster, packet, OBSERVED_LOST_IN_FLIGHT);
        break;
    case SIM_ARRIVAL_HOLD:
        observers__outcome(cluster, packet, OBSERVED_HELD);
        sim_network_hold_message(cluster->network, packet->from, packet->to,
                                 packet->slot);
        break;
    }
    return false;
}

/* Handles a packet at the end of its link, or at a machine in any state. */
static void receive(struct sim_cluster *cluster, const struct sim_event *event)
{
    const struct sim_packet *packet =
        sim_packets_get(cluster->packets, (uint32_t)event->b);
    if (event->kind == SIM_QUEUE_ARRIVAL && !comes_through(cluster, packet)) {
        return;
    }
    if (event->kind == SIM_QUEUE_REQUEST &&
        !cluster__is_reached(cluster, packet->to)) {
        sim_packets_drop(cluster->packets, packet->slot);
        return;
    }
    struct sim_machine *machine = &cluster->machines[packet->to];
    bool is_of_kernel = machine->kernel != NULL &&
                        sim_kernel_has_power(machine->kernel) &&
                        cluster__is_kernel_packet(cluster, packet);
    if (machine->node == NULL && !is_of_kernel) {
        cluster__drop_packet(cluster, packet->slot);
    } else if (machine->paused) {
        defer_until_resume(machine, SIM_QUEUE_RECEIPT, event);
    } else if (machine->host != NULL && machine->node != NULL &&
               host__defer_input(cluster, packet->to,
                                 &(struct sim_event){.kind = SIM_QUEUE_RECEIPT,
                                                     .a = event->a,
                                                     .b = event->b})) {
        return;
    } else if (is_of_kernel) {
        hand_over_to_kernel(cluster, packet);
    } else if (packet->from != SIM_NONE) {
        hand_over_message(cluster, packet);
    } else {
        hand_over_request(cluster, packet);
    }
}

void sim_cluster_forward_released(struct sim_cluster *cluster)
{
    uint32_t from;
    uint32_t to;
    uint32_t slot;
    while (sim_network_next_released(cluster->network, &from, &to, &slot)) {
        const struct sim_packet *packet =
            sim_packets_get(cluster->packets, slot);
        observers__outcome(cluster, packet, OBSERVED_RELEASED);
        sim_event_queue_push(cluster->queue, cluster->now_us, SIM_QUEUE_ARRIVAL,
                             to, slot);
    }
}

/* Returns whether the event's machine is paused, and then keeps the event. */
static bool defer_if_paused(struct sim_cluster *cluster,
                            const struct sim_event *event)
{
    struct sim_machine *machine = &cluster->machines[event->a];
    if (machine->node == NULL || !machine->paused) {
        return false;
    }
    defer_until_resume(machine, event->kind, event);
    return true;
}

/* Keeps the event if its machine is paused or busy; returns whether it did. */
static bool defer_if_busy(struct sim_cluster *cluster,
                          const struct sim_event *event)
{
    return defer_if_paused(cluster, event) ||
           (cluster->machines[event->a].host != NULL &&
            host__defer_input(cluster, event->a, event));
}

/* Queues a due timer again if the host is late; returns whether it did. */
static bool postpone_timer(struct sim_cluster *cluster, uint32_t node)
{
    struct sim_machine *machine = &cluster->machines[node];
    uint64_t fires_us = host__timer_us(cluster, node);
    if (fires_us == cluster->now_us) {
        return false;
    }
    machine->timer_event_us = fires_us;
    sim_event_queue_push(cluster->queue, fires_us, SIM_QUEUE_TIMER, node,
                         machine->timer_generation);
    return true;
}

/* Returns whether the node sets its deadline for the same moment again and
 * again. */
static bool time_stands_still(struct sim_cluster *cluster, uint32_t node)
{
    struct sim_machine *machine = &cluster->machines[node];
    if (machine->timer_us != cluster->now_us) {
        machine->timer_us = cluster->now_us;
        machine->timer_repeats = 0;
    }
    if (++machine->timer_repeats <= TIMER_REPEATS_MAX) {
        return false;
    }
    sim_cluster_violate(
        cluster, SIM_CHECK_TIMER_NEVER_ADVANCES,
        "node %u: TIMER is set more than %u times for the moment at which it "
        "is due, so virtual time does not advance: deadline_us is %" PRIu64
        ", now_us is %" PRIu64 ". A deadline is a time of the node's clock in "
        "microseconds, not a duration",
        node, TIMER_REPEATS_MAX, machine->timer_local_us,
        local_now_us(cluster, machine));
    return true;
}

static void handle_timer(struct sim_cluster *cluster,
                         const struct sim_event *event)
{
    struct sim_machine *machine = &cluster->machines[event->a];
    if (machine->node == NULL || event->b != machine->timer_generation ||
        defer_if_busy(cluster, event)) {
        return;
    }
    machine->timer_event_us = SIM_NO_EVENT;
    uint64_t local_us = local_now_us(cluster, machine);
    if (machine->has_timer && machine->timer_local_us <= local_us) {
        if (machine->host != NULL && postpone_timer(cluster, event->a)) {
            return;
        }
        machine->has_timer = false;
        if (machine->ticks_to_skip > 0 ||
            !time_stands_still(cluster, event->a)) {
            cluster__step(cluster, event->a,
                          &(struct sim_input){.kind = SIM_INPUT_TIMER});
        }
    } else {
        cluster__arm_timer(cluster, event->a);
    }
}

void sim_cluster_handle(struct sim_cluster *cluster,
                        const struct sim_event *event)
{
    switch ((enum sim_queue_kind)event->kind) {
    case SIM_QUEUE_ARRIVAL:
    case SIM_QUEUE_RECEIPT:
    case SIM_QUEUE_REQUEST:
        receive(cluster, event);
        return;
    case SIM_QUEUE_TIMER:
        handle_timer(cluster, event);
        return;
    case SIM_QUEUE_DISK:
        if (!defer_if_paused(cluster, event)) {
            cluster__disk_event(cluster, event->a, event->b);
        }
        if (sim_log_tree_count(cluster->tree) >=
            world_of(cluster)->reclaim_at) {
            cluster__reclaim(cluster);
        }
        return;
    case SIM_QUEUE_HOST:
        if (!defer_if_paused(cluster, event)) {
            host__event(cluster, event);
        }
        return;
    case SIM_QUEUE_KERNEL:
        if (!defer_if_paused(cluster, event)) {
            cluster__kernel_event(cluster, event);
        }
        return;
    case SIM_QUEUE_COMPACT:
        if (!defer_if_busy(cluster, event)) {
            cluster__compact_event(cluster, event);
        }
        return;
    case SIM_QUEUE_RESPONSE:
    case SIM_QUEUE_WAKE:
    case SIM_QUEUE_OPERATOR:
    case SIM_QUEUE_FAULT:
    case SIM_QUEUE_UNDO:
    case SIM_QUEUE_NEMESIS:
    case SIM_QUEUE_END:
    case SIM_QUEUE_DEADLINE:
    case SIM_QUEUE_STOP:
    case SIM_QUEUE_EXITED:
        assert(event->kind <= SIM_QUEUE_COMPACT);
        return;
    }
}
