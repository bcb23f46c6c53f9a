/* Messages that wait until what they promise is durable. */
#include <inttypes.h>

#include "sim/engine/world/cluster_internal.h"

static struct sim_waiting_send *send_at(struct sim_machine *machine, size_t i)
{
    return &machine->sends[cluster__ring_at(machine->sends_first, i,
                                            machine->sends_capacity)];
}

static struct sim_packet *put_packet(struct sim_cluster *cluster, uint32_t node,
                                     const struct sim_output *output)
{
    uint32_t slot = sim_packets_put(cluster->packets, node, output->send.to,
                                    output->send.bytes, output->send.size, 1);
    struct sim_packet *packet = sim_packets_get(cluster->packets, slot);
    cluster__classify(cluster, node, packet->bytes, packet->size,
                      &packet->message);
    packet->given_term = cluster->machines[node].view.hard_state.term;
    const struct sim_packet *question = step_of(cluster)->delivered;
    cluster->counts.granted_at_once +=
        packet->message.kind == SIM_MESSAGE_READ_RESPONSE &&
        packet->message.granted && question != NULL &&
        question->message.kind == SIM_MESSAGE_READ_REQUEST;
    observers__send(cluster, packet);
    return packet;
}

/* Keeps waiting messages in the order of their writes, then of their coming. */
void cluster__take_send(struct sim_cluster *cluster, uint32_t node,
                        const struct sim_output *output)
{
    struct sim_machine *machine = &cluster->machines[node];
    uint32_t to = output->send.to;
    if (to < 1 || to > cluster->n || to == node) {
        sim_cluster_violate(cluster, SIM_CHECK_SEND_TO_NON_PEER,
                            "node %u: SEND to %u, which is not another node; "
                            "nodes are 1 to %u",
                            node, to, cluster->n);
        return;
    }
    if (output->send.after_write > machine->last_write_id) {
        sim_cluster_violate(cluster, SIM_CHECK_SEND_AFTER_UNKNOWN_WRITE,
                            "node %u: SEND waits for write %" PRIu64
                            ", but the last write is %" PRIu64,
                            node, output->send.after_write,
                            machine->last_write_id);
        return;
    }
    struct sim_packet *packet = put_packet(cluster, node, output);
    if (output->send.after_write <= machine->durable_write_id) {
        cluster__post(cluster, packet, output->send.after_write);
        return;
    }
    machine->sends = cluster__grow_ring(
        machine->sends, &machine->sends_capacity, machine->sends_first,
        machine->sends_count, sizeof *machine->sends);
    struct sim_waiting_send send = {
        .after_write = output->send.after_write,
        .packet = packet->slot,
    };
    size_t at = machine->sends_count;
    machine->sends_count++;
    for (; at > 0 && send_at(machine, at - 1)->after_write > send.after_write;
         at--) {
        *send_at(machine, at) = *send_at(machine, at - 1);
    }
    *send_at(machine, at) = send;
}

void cluster__release_sends(struct sim_cluster *cluster, uint32_t node)
{
    struct sim_machine *machine = &cluster->machines[node];
    while (machine->sends_count > 0) {
        struct sim_waiting_send *send = &machine->sends[machine->sends_first];
        if (send->after_write > machine->durable_write_id) {
            return;
        }
        uint32_t slot = send->packet;
        machine->sends_first =
            cluster__ring_at(machine->sends_first, 1, machine->sends_capacity);
        machine->sends_count--;
        cluster__post(cluster, sim_packets_get(cluster->packets, slot),
                      send->after_write);
    }
}
