/* raft/ alone: a cluster whose nodes hand each other their messages, encoded
 * and decoded as for a wire, and of which nobody looks at anything. No
 * simulated network, disk or client, no check and no hash: what a step of the
 * simulator cannot be faster than.
 *
 *     alone NODES COMMITS
 *
 * As in libraft's cluster beside it (fixture.c) 8 commands of 16 bytes are on
 * their way at any time. A write is durable as soon as it is asked for. Prints
 * a line of JSON, as measure.c does.
 */
#include <assert.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "raft/raft.h"
#include "tools/benchmark/meter.h"

#define MAX_NODES 101u
#define IN_FLIGHT 8u
#define COMMAND_BYTES 16u
#define QUEUE 4096u /* inputs that wait at most; a power of two */
#define SNAPSHOT_EVERY 1000u
#define KEEP 100u

/* An input that waits. Its bytes' room stays with its place. */
struct letter {
    enum raft_input_kind kind; /* MESSAGE, WRITTEN or PROPOSAL */
    raft_id from, to;
    uint64_t write_id;
    uint8_t *bytes;
    size_t size, capacity;
};

struct server {
    struct raft *raft;
    uint64_t deadline_us;
    uint64_t applied, snapshot;
};

struct cluster {
    struct server servers[1 + MAX_NODES]; /* by id */
    raft_id n, leader;
    uint64_t now_us;
    struct letter queue[QUEUE];
    size_t first, count;
    uint64_t steps, messages;
};

static void *resize(struct raft_allocator *self, void *block, size_t old_size,
                    size_t new_size)
{
    (void)self;
    (void)old_size;
    if (new_size == 0) {
        free(block);
        return NULL;
    }
    return realloc(block, new_size);
}

static struct letter *put(struct cluster *cluster, enum raft_input_kind kind,
                          raft_id to, const uint8_t *bytes, size_t size)
{
    assert(cluster->count < QUEUE);
    struct letter *letter =
        &cluster->queue[(cluster->first + cluster->count++) % QUEUE];
    if (size > letter->capacity) {
        letter->bytes = realloc(letter->bytes, size);
        assert(letter->bytes != NULL);
        letter->capacity = size;
    }
    memcpy(letter->bytes, bytes, size);
    letter->kind = kind;
    letter->to = to;
    letter->size = size;
    return letter;
}

static void propose(struct cluster *cluster)
{
    static const uint8_t command[COMMAND_BYTES] = {1};
    put(cluster, RAFT_INPUT_PROPOSAL, cluster->leader, command, sizeof command);
}

/* Whoever has applied a command at the leader has the next one. */
static void apply(struct cluster *cluster, raft_id id,
                  const struct raft_output *output)
{
    cluster->servers[id].applied += output->apply.n_entries;
    for (uint32_t i = 0; id == cluster->leader && i < output->apply.n_entries;
         i++) {
        if (output->apply.entries[i].kind == RAFT_ENTRY_COMMAND) {
            propose(cluster);
        }
    }
}

static void step(struct cluster *cluster, raft_id id, struct raft_input *input)
{
    struct server *server = &cluster->servers[id];
    struct raft_outputs outputs;
    input->now_us = cluster->now_us;
    enum raft_status status = raft_step(server->raft, input, &outputs);
    assert(status == RAFT_OK);
    cluster->steps++;
    for (size_t i = 0; i < outputs.count; i++) {
        const struct raft_output *output = &outputs.items[i];
        switch (output->kind) {
        case RAFT_OUTPUT_WRITE:
            put(cluster, RAFT_INPUT_WRITTEN, id, (const uint8_t *)"", 1)
                ->write_id = output->write.id;
            break;
        case RAFT_OUTPUT_SEND:
            put(cluster, RAFT_INPUT_MESSAGE, output->send.to,
                output->send.bytes, output->send.size)
                ->from = id;
            cluster->messages++;
            break;
        case RAFT_OUTPUT_TIMER:
            server->deadline_us = output->timer.deadline_us;
            break;
        case RAFT_OUTPUT_APPLY:
            apply(cluster, id, output);
            break;
        case RAFT_OUTPUT_ACCEPTED:
        case RAFT_OUTPUT_RESTORE:
        case RAFT_OUTPUT_READY:
            break;
        case RAFT_OUTPUT_REJECTED:
            assert(output->kind != RAFT_OUTPUT_REJECTED);
            break;
        }
    }
}

/* The state machine's image is a byte; the log before it goes. */
static void compact(struct cluster *cluster, raft_id id)
{
    struct server *server = &cluster->servers[id];
    size_t size = raft_meta_size(server->raft);
    uint8_t *meta = malloc(size);
    assert(meta != NULL);
    raft_meta(server->raft, meta);
    struct raft_input input = {.kind = RAFT_INPUT_SNAPSHOT};
    input.snapshot.index = server->applied;
    input.snapshot.meta = meta;
    input.snapshot.meta_size = size;
    input.snapshot.keep_from = server->applied + 1 - KEEP;
    input.snapshot.image = (const uint8_t *)"";
    input.snapshot.size = 1;
    server->snapshot = server->applied;
    step(cluster, id, &input);
    free(meta);
}

/* The next input that waits, and what is due at the server that gets it. */
static void go_on(struct cluster *cluster)
{
    assert(cluster->count > 0);
    const struct letter *letter = &cluster->queue[cluster->first];
    raft_id id = letter->to;
    struct server *server = &cluster->servers[id];
    struct raft_input input = {.kind = letter->kind};
    if (letter->kind == RAFT_INPUT_MESSAGE) {
        input.message.from = letter->from;
        input.message.bytes = letter->bytes;
        input.message.size = letter->size;
    } else if (letter->kind == RAFT_INPUT_WRITTEN) {
        input.written.write_id = letter->write_id;
    } else {
        input.proposal.data = letter->bytes;
        input.proposal.size = (uint32_t)letter->size;
    }
    cluster->now_us++;
    step(cluster, id, &input);
    cluster->first = (cluster->first + 1) % QUEUE;
    cluster->count--;
    if (server->deadline_us <= cluster->now_us) {
        step(cluster, id, &(struct raft_input){.kind = RAFT_INPUT_TIMER});
    }
    if (server->applied >= server->snapshot + SNAPSHOT_EVERY) {
        compact(cluster, id);
    }
}

static void commit(struct cluster *cluster, uint64_t commits)
{
    const struct server *leader = &cluster->servers[cluster->leader];
    uint64_t until = leader->applied + commits;
    while (leader->applied < until) {
        go_on(cluster);
    }
}

METER_ALONE void measured(struct cluster *cluster, uint64_t commits);

void measured(struct cluster *cluster, uint64_t commits)
{
    commit(cluster, commits);
}

/* --- the beginning and the end -------------------------------------------- */

static void begin(struct cluster *cluster, struct raft_allocator *allocator)
{
    struct raft_member members[MAX_NODES];
    for (raft_id id = 1; id <= cluster->n; id++) {
        members[id - 1] =
            (struct raft_member){.id = id, .flags = RAFT_MEMBER_VOTER};
    }
    uint32_t n = (uint32_t)cluster->n;
    uint8_t *meta = malloc(raft_bootstrap_size(n));
    assert(meta != NULL);
    raft_bootstrap(members, n, meta);
    struct raft_image image = {
        .snapshot = {.meta = meta, .meta_size = raft_bootstrap_size(n)},
        .first_index = 1,
    };
    for (raft_id id = 1; id <= cluster->n; id++) {
        struct raft_config config = {
            .id = id,
            .random_seed = id,
            .election_timeout_min_us = 1000000,
            .election_timeout_max_us = 2000000,
            .heartbeat_interval_us = 100000,
            .max_entries_per_message = 64,
            .max_bytes_per_message = 65536,
            .max_inflight_messages = 16,
            .max_inflight_bytes = 1 << 20,
            .max_uncommitted_bytes = 1 << 20,
            .max_pending_reads = 1,
            .max_sessions = 1,
        };
        enum raft_status status =
            raft_new(&config, &image, allocator, &cluster->servers[id].raft);
        assert(status == RAFT_OK);
        step(cluster, id, &(struct raft_input){.kind = RAFT_INPUT_START});
    }
    free(meta);
}

/* The first server's timer is due, and the others vote for it. */
static void elect(struct cluster *cluster)
{
    struct raft_view view;
    cluster->leader = 1;
    cluster->now_us = cluster->servers[1].deadline_us;
    for (raft_id id = 2; id <= cluster->n; id++) {
        cluster->servers[id].deadline_us = UINT64_MAX;
    }
    step(cluster, 1, &(struct raft_input){.kind = RAFT_INPUT_TIMER});
    while (cluster->count > 0) {
        go_on(cluster);
    }
    raft_inspect(cluster->servers[1].raft, &view);
    assert(view.role == RAFT_LEADER);
}

int main(int count, char **arguments)
{
    static struct cluster cluster;
    struct raft_allocator allocator = {.resize = resize};
    uint64_t commits = count == 3 ? strtoull(arguments[2], NULL, 10) : 0;
    cluster.n = count == 3 ? strtoull(arguments[1], NULL, 10) : 0;
    if (commits == 0 || cluster.n < 1 || cluster.n > MAX_NODES) {
        fprintf(stderr, "usage: alone NODES COMMITS (1 to %u nodes)\n",
                MAX_NODES);
        return 2;
    }
    begin(&cluster, &allocator);
    elect(&cluster);
    for (uint32_t i = 0; i < IN_FLIGHT; i++) {
        propose(&cluster);
    }
    commit(&cluster, 3 * SNAPSHOT_EVERY); /* until all have had snapshots */
    struct cluster before = cluster;
    uint64_t began = meter_now_ns();
    measured(&cluster, commits);
    uint64_t ns = meter_now_ns() - began;
    printf("{\"steps\": %" PRIu64 ", \"commits\": %" PRIu64 ", \"ns\": %" PRIu64
           ", \"deliveries\": %" PRIu64 ", \"peak_bytes\": %" PRIu64 "}\n",
           cluster.steps - before.steps,
           cluster.servers[cluster.leader].applied -
               before.servers[cluster.leader].applied,
           ns, cluster.messages - before.messages, meter_peak_bytes());
    for (raft_id id = 1; id <= cluster.n; id++) {
        raft_free(cluster.servers[id].raft);
    }
    for (size_t i = 0; i < QUEUE; i++) {
        free(cluster.queue[i].bytes);
    }
    return 0;
}
