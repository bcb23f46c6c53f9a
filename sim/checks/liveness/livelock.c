#include "sim/checks/liveness/livelock.h"

#include <assert.h>

#include "sim/base/numbers.h"
#include "sim/checks/liveness/majority.h"
#include "sim/checks/model/log_tree.h"

/* The rounds beyond one for each entry. Thirty split votes in a row are
 * unlikely enough. */
#define SPARE_ROUNDS 30u

/* A round takes an election timeout. In a flood it ends sooner, after this many
 * messages for each follower. */
#define MESSAGES_OF_ROUND 30u
#define TIMEOUTS_OF_FLOOD 5u

/* It also lasts this part of "progress_within", by which users can wait longer
 * for a deadline that their Raft polls. */
#define LIVELOCK_PARTS 10u
#define FLOOD_PARTS 50u

/* A snapshot may be sent in parts of this size, one in each round. */
#define BYTES_OF_ROUND 1024u

/* At full size there are thousands of those, so a flood allows each fewer
 * messages. A part and its answer take four if the values are in hexadecimal.
 */
#define MESSAGES_OF_PART 8u

/* A leader that goes back through its log may send all the rest in each round,
 * which is half of the log on average. An entry then takes up to this many
 * times its command and its frame, as hexadecimal digits in hexadecimal do. */
#define ENCODING_FACTOR 4u
#define BYTES_OF_FRAME 256u

/* It may then send the whole log so often. */
#define SPARE_LOGS 10u

/* Fewer bytes are cheap, and may be a snapshot with much more than the
 * commands. */
#define LEAST_FLOOD_BYTES (UINT64_C(128) << 20)

/* A program takes about as long for so many bytes as for a message. */
#define BYTES_OF_MESSAGE 4096u

/* A node that stands still may get a message in each such time, which is many
 * times more than heartbeats. It may get those of a whole "progress_within",
 * and of at least a minute, at once. */
#define MESSAGE_INTERVAL_US 400u
#define LEAST_WITHIN_US UINT64_C(60000000)

bool sim_livelock_applies(const struct sim_cluster *cluster)
{
    /* After a power failure, the keep-alives of the kernel end connections. */
    return cluster->counts.longest_wait_us > 0 && !cluster->traits.hides_log &&
           cluster->scenario->expect.keeps_promises &&
           !cluster->scenario->loses_unsynced &&
           sim_majority_is_timely(cluster);
}

static uint64_t longest_log(const struct sim_cluster *cluster)
{
    uint64_t entries = 0;
    for (uint32_t node = 1; node <= cluster->n; node++) {
        entries = sim_max(entries, cluster->machines[node].view.last.index);
    }
    return entries;
}

static struct sim_livelock sample(const struct sim_cluster *cluster,
                                  uint64_t waits_from_us)
{
    const struct sim_workload *workload = &cluster->scenario->workload;
    struct sim_livelock now = {.since_us = cluster->now_us,
                               .messages = cluster->counts.messages_delivered,
                               .rounds = longest_log(cluster),
                               .waits_from_us = waits_from_us,
                               .backlog = longest_log(cluster)};
    for (uint32_t node = 1; node <= cluster->n; node++) {
        const struct sim_machine *machine = &cluster->machines[node];
        now.position += machine->view.commit_index + machine->last_applied;
    }
    uint64_t keys = workload->keys < now.rounds ? workload->keys : now.rounds;
    uint64_t parts = keys * workload->value_bytes / BYTES_OF_ROUND;
    now.rounds += SPARE_ROUNDS;
    now.flood =
        now.rounds * MESSAGES_OF_ROUND +
        parts * (workload->is_full_size ? MESSAGES_OF_PART : MESSAGES_OF_ROUND);
    now.rounds += parts;
    return now;
}

struct sim_livelock sim_livelock_begin(const struct sim_cluster *cluster)
{
    return sample(cluster, cluster->now_us);
}

/* Returns for how long a correct Raft may sleep or back off. */
static uint64_t asleep_us_of(const struct sim_livelock *livelock,
                             const struct sim_cluster *cluster)
{
    return livelock->waits_from_us + 2 * cluster->counts.longest_wait_us;
}

static bool may_be_flood(const struct sim_cluster *cluster, uint64_t still_us,
                         uint64_t asleep_us)
{
    const struct sim_scenario *scenario = cluster->scenario;
    return still_us >= asleep_us + TIMEOUTS_OF_FLOOD *
                                       scenario->raft.election_timeout_min_us &&
           still_us >= scenario->expect.progress_within_us / FLOOD_PARTS;
}

/* Notes the time if a node has got more of the leader's old entries. New ones
 * do not count, because clients never stop sending them. */
static void note_copies(struct sim_livelock *livelock,
                        const struct sim_cluster *cluster)
{
    if (cluster->leader == SIM_NONE ||
        !sim_cluster_runs(cluster, cluster->leader)) {
        return;
    }
    uint64_t copies = 0;
    for (uint32_t node = 1; node <= cluster->n; node++) {
        if (!sim_cluster_runs(cluster, node)) {
            continue;
        }
        uint64_t shared = sim_log_tree_common(
            cluster->tree, cluster->machines[cluster->leader].tip,
            cluster->machines[node].tip);
        copies += sim_min(shared, livelock->backlog);
    }
    if (copies > livelock->copies) {
        livelock->copies = copies;
        livelock->copied_us = cluster->now_us;
    }
}

bool sim_livelock_look(struct sim_livelock *livelock,
                       const struct sim_cluster *cluster)
{
    assert(livelock->waits_from_us <= livelock->since_us);
    assert(livelock->messages <= cluster->counts.messages_delivered);
    struct sim_livelock now = sample(cluster, livelock->waits_from_us);
    if (now.position != livelock->position) {
        *livelock = now;
    }
    note_copies(livelock, cluster);
    uint64_t within_us = cluster->scenario->expect.progress_within_us;
    uint64_t asleep_us = asleep_us_of(livelock, cluster);
    uint64_t still_us = now.since_us - livelock->since_us;
    bool is_repairing = livelock->copied_us > livelock->since_us + still_us / 2;
    if (still_us < asleep_us || is_repairing) {
        return false;
    }
    uint64_t timeouts = (still_us - asleep_us) /
                        cluster->scenario->raft.election_timeout_min_us;
    uint64_t messages = now.messages - livelock->messages;
    bool is_flood = may_be_flood(cluster, still_us, asleep_us) &&
                    messages >= livelock->flood * (cluster->n - 1);
    return is_flood ||
           (messages >= livelock->rounds && timeouts >= livelock->rounds &&
            still_us >= within_us / LIVELOCK_PARTS);
}

/* --- single nodes --------------------------------------------------------- */

/* Returns how many bytes a wasteful Raft may send to bring one node up to date.
 */
static uint64_t flood_bytes(const struct sim_cluster *cluster)
{
    uint64_t entries = longest_log(cluster);
    uint64_t log_bytes =
        cluster->counts.request_bytes + entries * BYTES_OF_FRAME;
    return sim_max(LEAST_FLOOD_BYTES,
                   (entries / 2 + SPARE_LOGS) * log_bytes * ENCODING_FACTOR);
}

uint64_t sim_laggard_position(const struct sim_machine *machine)
{
    return machine->view.last.index + machine->view.commit_index +
           machine->last_applied;
}

static struct sim_laggard sample_node(const struct sim_cluster *cluster,
                                      uint32_t node)
{
    assert(node <= cluster->n);
    const struct sim_machine *machine = &cluster->machines[node];
    return (struct sim_laggard){
        node, cluster->now_us, sim_laggard_position(machine),
        machine->messages_received, machine->bytes_received};
}

enum sim_livelock_kind sim_laggard_look(struct sim_laggard *laggard,
                                        uint32_t node,
                                        const struct sim_livelock *livelock,
                                        const struct sim_cluster *cluster)
{
    struct sim_laggard now = sample_node(cluster, node);
    /* Until the end of the duration, clients may cause any traffic. */
    if (node == SIM_NONE || node != laggard->node ||
        now.position != laggard->position ||
        laggard->since_us < cluster->scenario->duration_us) {
        *laggard = now;
    }
    uint64_t still_us = now.since_us - laggard->since_us;
    uint64_t asleep_us = asleep_us_of(livelock, cluster);
    /* A Raft that repeats each round many times needs less than a heartbeat for
     * it. */
    uint64_t rounds_us = (longest_log(cluster) + SPARE_LOGS) *
                         cluster->scenario->raft.heartbeat_interval_us;
    if (!may_be_flood(cluster, still_us, asleep_us) ||
        still_us < asleep_us + rounds_us) {
        return SIM_LIVELOCK_NONE;
    }
    if (now.bytes - laggard->bytes >= flood_bytes(cluster)) {
        return SIM_LIVELOCK_OF_BYTES;
    }
    /* With its answers, that is a flood of the whole cluster. */
    return 2 * (now.messages - laggard->messages) >=
                   livelock->flood * (cluster->n - 1)
               ? SIM_LIVELOCK_OF_MESSAGES
               : SIM_LIVELOCK_NONE;
}

bool sim_livelock_exhausts(struct sim_laggard *nodes,
                           const struct sim_cluster *cluster, bool waits)
{
    uint64_t within_us = cluster->scenario->expect.progress_within_us;
    if (within_us == SIM_UNLIMITED) {
        return false;
    }
    uint64_t least_us = sim_max(within_us, LEAST_WITHIN_US);
    uint64_t needed = flood_bytes(cluster) / BYTES_OF_MESSAGE;
    uint64_t furthest = 0;
    for (uint32_t node = 1; node <= cluster->n; node++) {
        furthest =
            sim_max(furthest, sim_laggard_position(&cluster->machines[node]));
    }
    for (uint32_t node = 1; node <= cluster->n; node++) {
        struct sim_laggard *then = &nodes[node];
        struct sim_laggard now = sample_node(cluster, node);
        bool is_behind = now.position < furthest;
        if (!is_behind) { /* An answer to a client is then its advance. */
            now.position +=
                cluster->counts.reads + cluster->counts.served.writes;
        }
        if (now.position != then->position || !(waits || is_behind)) {
            *then = now;
        }
        uint64_t still_us = sim_max(now.since_us - then->since_us, least_us);
        if (now.messages - then->messages +
                (now.bytes - then->bytes) / BYTES_OF_MESSAGE >
            needed + still_us / MESSAGE_INTERVAL_US) {
            return true;
        }
    }
    return false;
}
