/* Benchmarks the library in raft/ with large snapshots and commands, narrow
 * links and slow disks: three servers in one process, in virtual time.
 *
 *     limits IMAGE_KIB COMMAND_KIB MBIT_PER_S FSYNC_US
 *
 * Server 3 (LATE_ID) is away while the others elect a leader, commit ten
 * commands and take a snapshot. Then it returns and has to catch up during ten
 * more commands. Disks take FSYNC_US from the election on. Messages above 4 KiB
 * share one connection for each pair of servers; smaller ones take 0.2 ms. The
 * settings are those of raft/raft.h for a datacentre. Prints JSON. */
#include <assert.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "raft/data.h"
#include "raft/raft.h"
#include "tools/benchmark/meter.h"

enum { SERVERS = 3, LATE_ID = 3, FIRST_COMMANDS = 10, CATCH_UP_COMMANDS = 10 };

#define SMALL_BYTES 4096u              /* Larger messages are queued. */
#define DELAY_US 200u                  /* The latency of every message. */
#define GIVE_UP_US UINT64_C(600000000) /* The virtual time to stop at. */

/* An input to come. */
struct event {
    struct event *next;        /* the one after it in time */
    uint64_t at_us;            /* when it is due, in virtual time */
    enum raft_input_kind kind; /* MESSAGE, WRITTEN or TIMER */
    raft_id to, from;
    uint64_t write_id;    /* the write that is durable, or that it awaits */
    uint64_t deadline_us; /* TIMER: void if the server has another */
    size_t size;
    uint8_t bytes[];
};

struct server {
    struct raft_allocator allocator; /* first: resize() gets a pointer to it */
    size_t bytes, most_bytes;        /* allocated now, and the peak */
    struct raft *raft;
    uint64_t deadline_us;                /* when its timer is due */
    uint64_t durable_write;              /* id of its last durable write */
    uint64_t applied;                    /* last applied index */
    uint64_t commands;                   /* how many it has applied */
    uint64_t busy_until_us[SERVERS + 1]; /* by receiver: its connection */
    struct event *held; /* its messages that wait for a write, oldest first */
};

struct world {
    struct server servers[SERVERS + 1]; /* indexed by id */
    struct event *events;               /* earliest first */
    uint64_t now_us;
    uint64_t mbit_per_s;      /* speed of each connection */
    uint64_t fsync_us;        /* duration of each write */
    uint64_t sent_bytes;      /* by all servers; reset when LATE_ID returns */
    uint64_t longest_step_ns; /* the slowest raft_step(), in real time */
    bool is_late_id_away;
};

static void *resize(struct raft_allocator *self, void *block, size_t old_size,
                    size_t new_size)
{
    struct server *server = (struct server *)self;
    void *grown = NULL;
    if (new_size == 0) {
        free(block);
    } else {
        grown = realloc(block, new_size);
        assert(grown != NULL);
    }
    server->bytes += new_size - old_size;
    if (server->bytes > server->most_bytes) {
        server->most_bytes = server->bytes;
    }
    return grown;
}

/* Queues an event after all that come at the same time. */
static void add_event(struct event **queue, const struct event *event,
                      const uint8_t *bytes)
{
    struct event *copy = malloc(sizeof *copy + event->size);
    assert(copy != NULL);
    *copy = *event;
    if (event->size > 0) {
        memcpy(copy->bytes, bytes, event->size);
    }
    struct event **at = queue;
    while (*at != NULL && (*at)->at_us <= copy->at_us) {
        at = &(*at)->next;
    }
    copy->next = *at;
    *at = copy;
}

/* Queues a message's arrival, unless its sender or receiver is away. */
static void transmit(struct world *world, raft_id from, raft_id to,
                     const uint8_t *bytes, size_t size)
{
    uint64_t at_us = world->now_us;
    if (world->is_late_id_away && (from == LATE_ID || to == LATE_ID)) {
        return;
    }
    world->sent_bytes += size;
    if (size > SMALL_BYTES) {
        uint64_t *busy_until_us = &world->servers[from].busy_until_us[to];
        if (*busy_until_us > at_us) {
            at_us = *busy_until_us;
        }
        at_us += size * 8 / world->mbit_per_s;
        *busy_until_us = at_us;
    }
    struct event event = {.at_us = at_us + DELAY_US,
                          .kind = RAFT_INPUT_MESSAGE,
                          .to = to,
                          .from = from,
                          .size = size};
    add_event(&world->events, &event, bytes);
}

static void handle_output(struct world *world, raft_id id,
                          const struct raft_output *output)
{
    struct server *server = &world->servers[id];
    struct event event = {.to = id};
    switch (output->kind) {
    case RAFT_OUTPUT_WRITE:
        event.kind = RAFT_INPUT_WRITTEN;
        event.at_us = world->now_us + world->fsync_us;
        event.write_id = output->write.id;
        add_event(&world->events, &event, NULL);
        break;
    case RAFT_OUTPUT_SEND:
        if (output->send.after_write > server->durable_write) {
            event.to = output->send.to;
            event.write_id = output->send.after_write;
            event.size = output->send.size;
            add_event(&server->held, &event, output->send.bytes);
        } else {
            transmit(world, id, output->send.to, output->send.bytes,
                     output->send.size);
        }
        break;
    case RAFT_OUTPUT_TIMER:
        server->deadline_us = output->timer.deadline_us;
        event.kind = RAFT_INPUT_TIMER;
        event.deadline_us = server->deadline_us;
        event.at_us = server->deadline_us > world->now_us ? server->deadline_us
                                                          : world->now_us;
        add_event(&world->events, &event, NULL);
        break;
    case RAFT_OUTPUT_APPLY:
        for (uint32_t i = 0; i < output->apply.n_entries; i++) {
            server->commands +=
                output->apply.entries[i].kind == RAFT_ENTRY_COMMAND;
        }
        server->applied =
            output->apply.first_index + output->apply.n_entries - 1;
        break;
    case RAFT_OUTPUT_RESTORE:
        server->applied = output->restore.position.index;
        break;
    case RAFT_OUTPUT_ACCEPTED:
    case RAFT_OUTPUT_REJECTED:
    case RAFT_OUTPUT_READY:
        break;
    }
}

static void step_server(struct world *world, raft_id id,
                        struct raft_input *input)
{
    struct server *server = &world->servers[id];
    struct raft_outputs outputs;
    input->now_us = world->now_us;
    uint64_t begin_ns = meter_now_ns();
    enum raft_status status = raft_step(server->raft, input, &outputs);
    uint64_t took_ns = meter_now_ns() - begin_ns;
    assert(status == RAFT_OK);
    if (took_ns > world->longest_step_ns) {
        world->longest_step_ns = took_ns;
    }
    for (size_t i = 0; i < outputs.count; i++) {
        handle_output(world, id, &outputs.items[i]);
    }
}

/* Completes a write: sends the messages held for it, then notifies the node. */
static void complete_write(struct world *world, raft_id id, uint64_t write_id)
{
    struct server *server = &world->servers[id];
    server->durable_write = write_id;
    while (server->held != NULL && server->held->write_id <= write_id) {
        struct event *held = server->held;
        server->held = held->next;
        transmit(world, id, held->to, held->bytes, held->size);
        free(held);
    }
    struct raft_input input = {.kind = RAFT_INPUT_WRITTEN};
    input.written.write_id = write_id;
    step_server(world, id, &input);
}

static void run_next_event(struct world *world)
{
    struct event *event = world->events;
    assert(event != NULL);
    world->events = event->next;
    world->now_us = event->at_us;
    if (event->kind == RAFT_INPUT_WRITTEN) {
        complete_write(world, event->to, event->write_id);
    } else if (event->kind == RAFT_INPUT_MESSAGE) {
        struct raft_input input = {.kind = RAFT_INPUT_MESSAGE};
        input.message.from = event->from;
        input.message.bytes = event->bytes;
        input.message.size = event->size;
        step_server(world, event->to, &input);
    } else if (event->deadline_us == world->servers[event->to].deadline_us) {
        step_server(world, event->to,
                    &(struct raft_input){.kind = RAFT_INPUT_TIMER});
    }
    free(event);
}

static struct raft_view view_of(const struct world *world, raft_id id)
{
    struct raft_view view;
    raft_inspect(world->servers[id].raft, &view);
    return view;
}

/* Returns the leader among the servers that are there, or RAFT_NONE. */
static raft_id find_leader(const struct world *world)
{
    for (raft_id id = 1; id < LATE_ID; id++) {
        if (view_of(world, id).role == RAFT_LEADER) {
            return id;
        }
    }
    return RAFT_NONE;
}

static raft_id await_leader(struct world *world)
{
    while (find_leader(world) == RAFT_NONE) {
        run_next_event(world);
    }
    return find_leader(world);
}

/* Proposes a command, again at each new leader, until that has applied one. */
static void commit_command(struct world *world, const uint8_t *command,
                           size_t size)
{
    raft_id asked = RAFT_NONE;
    uint64_t asked_in = 0;
    uint64_t before = 0;
    while (world->now_us < GIVE_UP_US) {
        raft_id id = find_leader(world);
        if (id != RAFT_NONE &&
            (id != asked ||
             view_of(world, id).hard_state.current_term != asked_in)) {
            struct raft_input input = {.kind = RAFT_INPUT_PROPOSAL};
            input.proposal.data = command;
            input.proposal.size = (uint32_t)size;
            asked = id;
            asked_in = view_of(world, id).hard_state.current_term;
            before = world->servers[id].commands;
            step_server(world, id, &input);
        }
        if (asked != RAFT_NONE && world->servers[asked].commands > before) {
            return;
        }
        run_next_event(world);
    }
}

static void start_servers(struct world *world)
{
    struct raft_member members[SERVERS];
    for (raft_id id = 1; id <= SERVERS; id++) {
        members[id - 1] =
            (struct raft_member){.id = id, .flags = RAFT_MEMBER_VOTER};
    }
    uint8_t *meta = malloc(raft_bootstrap_size(SERVERS));
    assert(meta != NULL);
    raft_bootstrap(members, SERVERS, meta);
    struct raft_image image = {
        .snapshot = {.meta = meta, .meta_size = raft_bootstrap_size(SERVERS)},
        .first_index = 1,
    };
    for (raft_id id = 1; id <= SERVERS; id++) {
        struct server *server = &world->servers[id];
        struct raft_config config = {
            .id = id,
            .random_seed = id,
            .election_timeout_min_us = 150000,
            .election_timeout_max_us = 300000,
            .heartbeat_interval_us = 30000,
            .max_entries_per_message = 1024,
            .max_bytes_per_message = 64 << 10,
            .max_inflight_messages = 64,
            .max_inflight_bytes = 1 << 20,
            .max_uncommitted_bytes = 64 << 20,
            .max_pending_reads = 1024,
            .max_sessions = 1024,
            .pre_vote = true,
            .check_quorum = true,
            .catch_up = true,
        };
        server->allocator.resize = resize;
        enum raft_status status =
            raft_new(&config, &image, &server->allocator, &server->raft);
        assert(status == RAFT_OK);
        step_server(world, id, &(struct raft_input){.kind = RAFT_INPUT_START});
    }
    free(meta);
}

/* Replaces the log of server `id` by an image, which the node takes over. */
static void compact(struct world *world, raft_id id, size_t image_size)
{
    struct server *server = &world->servers[id];
    size_t meta_size = raft_meta_size(server->raft);
    uint8_t *meta = malloc(meta_size);
    assert(meta != NULL);
    raft_meta(server->raft, meta);
    uint8_t *room = raft_image_room(server->raft, image_size);
    assert(room != NULL);
    memset(room, 7, image_size);
    struct raft_input input = {.kind = RAFT_INPUT_SNAPSHOT};
    input.snapshot.index = server->applied;
    input.snapshot.meta = meta;
    input.snapshot.meta_size = meta_size;
    input.snapshot.keep_from = server->applied + 1;
    input.snapshot.image = room;
    input.snapshot.size = image_size;
    step_server(world, id, &input);
    free(meta);
}

static void free_events(struct event *event)
{
    while (event != NULL) {
        struct event *next = event->next;
        free(event);
        event = next;
    }
}

int main(int count, char **arguments)
{
    static struct world world;
    uint64_t given[4] = {0};
    for (int i = 0; i < 4 && i + 1 < count; i++) {
        given[i] = strtoull(arguments[i + 1], NULL, 10);
    }
    size_t image_size = (size_t)given[0] << 10;
    size_t command_size = (size_t)given[1] << 10;
    world.mbit_per_s = given[2];
    if (count != 5 || image_size == 0 || command_size == 0 ||
        command_size > RAFT_MAX_COMMAND_BYTES || world.mbit_per_s == 0) {
        fprintf(stderr, "usage: limits IMAGE_KIB COMMAND_KIB MBIT_PER_S "
                        "FSYNC_US\n");
        return 2;
    }
    uint8_t *command = calloc(1, command_size);
    assert(command != NULL);
    world.is_late_id_away = true;
    start_servers(&world);
    uint64_t term =
        view_of(&world, await_leader(&world)).hard_state.current_term;
    world.fsync_us = given[3];
    uint64_t begin_us = world.now_us;
    for (int i = 0; i < FIRST_COMMANDS; i++) {
        commit_command(&world, command, command_size);
    }
    uint64_t committed_us = world.now_us - begin_us;
    compact(&world, await_leader(&world), image_size);
    world.is_late_id_away = false;
    world.sent_bytes = 0;
    begin_us = world.now_us;
    for (int i = 0; i < CATCH_UP_COMMANDS; i++) {
        commit_command(&world, command, command_size);
    }
    uint64_t further_us = world.now_us - begin_us;
    while (world.now_us < GIVE_UP_US &&
           (find_leader(&world) == RAFT_NONE ||
            world.servers[LATE_ID].applied <
                world.servers[find_leader(&world)].applied)) {
        run_next_event(&world);
    }
    size_t most_bytes = 0;
    for (raft_id id = 1; id <= SERVERS; id++) {
        const struct server *server = &world.servers[id];
        most_bytes =
            server->most_bytes > most_bytes ? server->most_bytes : most_bytes;
    }
    printf("{\"longest_step_ns\": %" PRIu64 ", \"most_bytes\": %zu"
           ", \"command_us\": %" PRIu64 ", \"busy_command_us\": %" PRIu64
           ", \"caught_up_us\": %" PRIu64 ", \"sent_bytes\": %" PRIu64
           ", \"terms\": %" PRIu64 "}\n",
           world.longest_step_ns, most_bytes, committed_us / FIRST_COMMANDS,
           further_us / CATCH_UP_COMMANDS, world.now_us - begin_us,
           world.sent_bytes, view_of(&world, 1).hard_state.current_term - term);
    free_events(world.events);
    for (raft_id id = 1; id <= SERVERS; id++) {
        free_events(world.servers[id].held);
        raft_free(world.servers[id].raft);
    }
    free(command);
    return 0;
}
