/* Keeps the requests that clients wait for at a machine, and answers them:
 * commands once they are applied, and reads once the node allows it. A node
 * with its own client API (a "service") keeps its waiting clients itself. A tag
 * identifies a request; an unindexed command was accepted without an index. */
#include "sim/base/hash.h"
#include "sim/configuration.h"
#include "sim/engine/world/cluster_internal.h"

static void send_bare_reply(struct sim_cluster *cluster, uint32_t node,
                            uint64_t tag, enum sim_answer answer)
{
    cluster__reply(cluster, node,
                   &(struct sim_reply){.answer = answer, .tag = tag});
}

/* --- commands ------------------------------------------------------------- */

static struct sim_pending_command *
pending_command_at(struct sim_machine *machine, size_t i)
{
    return &machine->commands[cluster__ring_at(machine->commands_first, i,
                                               machine->commands_capacity)];
}

static void drop_first_command(struct sim_machine *machine)
{
    machine->commands_first = cluster__ring_at(machine->commands_first, 1,
                                               machine->commands_capacity);
    machine->commands_count--;
}

/* Ends older commands at this index or above, because they were truncated. */
void cluster__await_command(struct sim_cluster *cluster, uint32_t node,
                            const struct sim_output *output)
{
    struct sim_machine *machine = &cluster->machines[node];
    struct sim_position position = output->accepted.position;
    while (machine->commands_count > 0) {
        struct sim_pending_command *last =
            pending_command_at(machine, machine->commands_count - 1);
        if (last->position.index < position.index) {
            break;
        }
        send_bare_reply(cluster, node, last->tag, SIM_ANSWER_UNKNOWN);
        machine->commands_count--;
    }
    machine->commands = cluster__grow_ring(
        machine->commands, &machine->commands_capacity, machine->commands_first,
        machine->commands_count, sizeof *machine->commands);
    machine->commands_count++;
    *pending_command_at(machine, machine->commands_count - 1) =
        (struct sim_pending_command){position, output->accepted.tag};
}

/* Returns the answer to the client that waited for the applied entry. */
static struct sim_reply answer_of(uint64_t index, const struct sim_entry *entry,
                                  const struct sim_kv_result *result)
{
    struct sim_reply answer = {.answer = SIM_ANSWER_UNKNOWN};
    if (entry->kind == SIM_ENTRY_SESSION) {
        answer.answer = SIM_ANSWER_DONE;
        answer.session = index;
        return answer;
    }
    if (result == NULL) {
        return answer;
    }
    switch (result->outcome) {
    case SIM_KV_APPLIED:
    case SIM_KV_REPEATED:
        answer.answer = SIM_ANSWER_DONE;
        answer.success = result->answer.success;
        answer.has_value = result->answer.has_value;
        if (answer.has_value) {
            answer.value = result->answer.value;
            answer.value_size = result->answer.value_size;
        }
        break;
    case SIM_KV_IGNORED:
        answer.answer = SIM_ANSWER_DONE;
        break;
    case SIM_KV_STALE:
        break;
    case SIM_KV_EXPIRED:
        answer.answer = SIM_ANSWER_EXPIRED;
        break;
    }
    return answer;
}

/* Keeps one command for each client, which is the upper half of its tag. */
void cluster__await_unindexed(struct sim_cluster *cluster, uint32_t node,
                              const struct sim_input *input)
{
    struct sim_machine *machine = &cluster->machines[node];
    uint64_t tag = input->proposal.tag;
    size_t i = 0;
    if (input->proposal.to_service) {
        return;
    }
    while (i < machine->n_unindexed &&
           machine->unindexed[i].tag >> 32 != tag >> 32) {
        i++;
    }
    machine->n_unindexed += i == machine->n_unindexed;
    machine->unindexed =
        sim_grow(machine->unindexed, &machine->unindexed_capacity,
                 machine->n_unindexed, sizeof *machine->unindexed);
    machine->unindexed[i] = (struct sim_unindexed_command){
        tag, sim_hash_of(input->proposal.data, input->proposal.size)};
}

void cluster__refuse_unindexed(struct sim_cluster *cluster, uint32_t node,
                               const struct sim_output *output)
{
    struct sim_machine *machine = &cluster->machines[node];
    for (size_t i = 0; i < machine->n_unindexed; i++) {
        if (machine->unindexed[i].tag == output->rejected.tag) {
            machine->unindexed[i] = machine->unindexed[--machine->n_unindexed];
            cluster__refuse(cluster, node, output);
            return;
        }
    }
}

static void respond_to_unindexed(struct sim_cluster *cluster, uint32_t node,
                                 uint64_t index, const struct sim_entry *entry,
                                 const struct sim_kv_result *result)
{
    struct sim_machine *machine = &cluster->machines[node];
    uint64_t digest = sim_hash_of(entry->data, entry->size);
    for (size_t i = 0; i < machine->n_unindexed; i++) {
        if (machine->unindexed[i].digest == digest) {
            struct sim_reply answer = answer_of(index, entry, result);
            answer.tag = machine->unindexed[i].tag;
            machine->unindexed[i] = machine->unindexed[--machine->n_unindexed];
            cluster__reply(cluster, node, &answer);
            return;
        }
    }
}

void cluster__respond_to_commands(struct sim_cluster *cluster, uint32_t node,
                                  uint64_t index, const struct sim_entry *entry,
                                  const struct sim_kv_result *result)
{
    struct sim_machine *machine = &cluster->machines[node];
    if (machine->n_unindexed > 0) {
        respond_to_unindexed(cluster, node, index, entry, result);
    }
    while (machine->commands_count > 0) {
        struct sim_pending_command first = *pending_command_at(machine, 0);
        if (first.position.index > index) {
            return;
        }
        struct sim_reply answer = {.answer = SIM_ANSWER_UNKNOWN};
        if (first.position.index == index &&
            first.position.term == entry->term) {
            answer = answer_of(index, entry, result);
        }
        answer.tag = first.tag;
        cluster__reply(cluster, node, &answer);
        drop_first_command(machine);
    }
}

void cluster__skip_commands(struct sim_cluster *cluster, uint32_t node,
                            uint64_t index)
{
    struct sim_machine *machine = &cluster->machines[node];
    while (machine->commands_count > 0 &&
           pending_command_at(machine, 0)->position.index <= index) {
        send_bare_reply(cluster, node, pending_command_at(machine, 0)->tag,
                        SIM_ANSWER_UNKNOWN);
        drop_first_command(machine);
    }
}

/* --- reads ---------------------------------------------------------------- */

void cluster__await_read(struct sim_cluster *cluster, uint32_t node,
                         uint32_t packet)
{
    struct sim_machine *machine = &cluster->machines[node];
    SIM_PUSH(machine->reads, machine->reads_count, machine->reads_capacity,
             (struct sim_pending_read){
                 .tag = sim_packets_get(cluster->packets, packet)->tag,
                 .packet = packet,
                 .step = cluster->step + 1,
                 .led = machine->view.role == SIM_LEADER,
             });
}

/* Takes out the read of this tag, or returns false if there is none. Reads are
 * answered roughly in the order in which they came. */
static bool remove_pending_read(struct sim_machine *machine, uint64_t tag,
                                struct sim_pending_read *read)
{
    size_t i = 0;
    while (i < machine->reads_count && machine->reads[i].tag != tag) {
        i++;
    }
    if (i == machine->reads_count) {
        return false;
    }
    *read = machine->reads[i];
    machine->reads_count--;
    for (; i < machine->reads_count; i++) {
        machine->reads[i] = machine->reads[i + 1];
    }
    return true;
}

/* Returns how a read was served. A node does not say whether it used a lease.
 * But a leader that answers a read by lease in the very step in which it was
 * asked cannot have asked another node. */
static enum sim_history_way
how_read_was_served(const struct sim_cluster *cluster,
                    const struct sim_pending_read *read,
                    const struct sim_packet *packet)
{
    if (!read->led) {
        return SIM_WAY_FOLLOWER;
    }
    return packet->request == SIM_REQUEST_READ_LEASE &&
                   cluster->machines[packet->to].options->lease_reads &&
                   read->step == cluster->step
               ? SIM_WAY_LEASE
               : SIM_WAY_READ_INDEX;
}

/* Reads the state machine as it is now. */
bool cluster__respond_to_read(struct sim_cluster *cluster, uint32_t node,
                              uint64_t tag)
{
    struct sim_machine *machine = &cluster->machines[node];
    struct sim_pending_read read;
    struct sim_command command;
    if (!remove_pending_read(machine, tag, &read)) {
        return false;
    }
    const struct sim_packet *packet =
        sim_packets_get(cluster->packets, read.packet);
    struct sim_reply answer = {.answer = SIM_ANSWER_NOT_LEADER, .tag = tag};
    if (sim_command_decode(packet->bytes, packet->size, &command)) {
        answer.answer = SIM_ANSWER_DONE;
        answer.success = true;
        answer.has_value =
            sim_kv_get(machine->kv, command.key, command.key_size,
                       &answer.value, &answer.value_size);
        answer.way = how_read_was_served(cluster, &read, packet);
        cluster->counts.reads++;
        cluster->counts.read_counts.by_way[answer.way]++;
    } else {
        cluster->counts.read_counts.refused++;
    }
    cluster__reply(cluster, node, &answer);
    sim_packets_drop(cluster->packets, read.packet);
    return true;
}

bool cluster__refuse_read(struct sim_cluster *cluster, uint32_t node,
                          const struct sim_output *output)
{
    struct sim_pending_read read;
    if (!remove_pending_read(&cluster->machines[node], output->rejected.tag,
                             &read)) {
        return false;
    }
    cluster->counts.read_counts.refused++;
    cluster__refuse(cluster, node, output);
    sim_packets_drop(cluster->packets, read.packet);
    return true;
}

/* --- refusals, results of a service, and the end -------------------------- */

/* Returns whether the node's hint is of use. A removed node hears of no later
 * leader, so it may name a former one for ever, and clients would go round
 * between the two. */
static bool can_know_leader(const struct sim_cluster *cluster, uint32_t node)
{
    if (!cluster->traits.has_stale_hints) {
        return true; /* the hashes of adapters have these answers in them */
    }
    struct sim_set members = sim_configuration_members(cluster->members);
    return sim_set_has(&members, node);
}

void cluster__refuse(struct sim_cluster *cluster, uint32_t node,
                     const struct sim_output *output)
{
    struct sim_reply answer = {.answer = SIM_ANSWER_NOT_LEADER,
                               .tag = output->rejected.tag};
    switch (output->rejected.reason) {
    case SIM_NOT_LEADER:
        if (output->rejected.leader <= cluster->n &&
            can_know_leader(cluster, node)) {
            answer.leader = output->rejected.leader;
        }
        break;
    case SIM_LATER:
        answer.answer = SIM_ANSWER_LATER;
        break;
    case SIM_NEVER_SO:
    case SIM_READ_LOST:
        break;
    }
    cluster__reply(cluster, node, &answer);
}

void cluster__take_result(struct sim_cluster *cluster, uint32_t node,
                          const struct sim_output *output)
{
    struct sim_cluster_counts *counts = &cluster->counts;
    bool may_lead = cluster->traits.hides_role ||
                    cluster->machines[node].view.role == SIM_LEADER;
    struct sim_reply answer = {.answer = SIM_ANSWER_UNKNOWN,
                               .tag = output->result.tag,
                               .by_service = true};
    switch (output->result.outcome) {
    case SIM_OUTCOME_OK:
        answer.answer = SIM_ANSWER_DONE;
        answer.success = true;
        answer.way = may_lead ? SIM_WAY_READ_INDEX : SIM_WAY_FOLLOWER;
        answer.has_value = output->result.value != NULL;
        answer.value = output->result.value;
        answer.value_size = output->result.size;
        counts->reads += output->result.is_read;
        counts->served.writes += !output->result.is_read;
        counts->served.values += answer.has_value;
        counts->served.empty_reads +=
            output->result.is_read && !answer.has_value;
        /* Only this shows that a node which was added again has joined. */
        if (!output->result.is_read &&
            sim_set_has(&cluster->members->voters, node)) {
            cluster->machines[node].exempt.removed = false;
        }
        break;
    case SIM_OUTCOME_REFUSED:
        answer.answer = SIM_ANSWER_NOT_LEADER;
        /* A minority that names its old leader would keep clients for ever, and
         * without roles it cannot be told whether that is so. */
        if (!cluster->traits.hides_role &&
            output->result.leader <= cluster->n &&
            can_know_leader(cluster, node)) {
            answer.leader = output->result.leader;
        }
        break;
    case SIM_OUTCOME_UNKNOWN:
        break;
    }
    counts->read_counts.refused += output->result.is_read && !answer.success;
    if (cluster->traits.hides_commits) {
        cluster__note_call(cluster, node, output);
    }
    cluster__reply(cluster, node, &answer);
}

void cluster__forget_clients(struct sim_cluster *cluster, uint32_t node)
{
    struct sim_machine *machine = &cluster->machines[node];
    machine->commands_count = 0;
    machine->n_unindexed = 0;
    for (size_t i = 0; i < machine->reads_count; i++) {
        sim_packets_drop(cluster->packets, machine->reads[i].packet);
    }
    machine->reads_count = 0;
}
