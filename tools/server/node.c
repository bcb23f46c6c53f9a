#include "tools/server/node.h"

#include <assert.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <uv.h>

#include "tools/server/server.h"

/* A snapshot is made when so much was applied since the last one, and at least
 * twice as much as the snapshot will hold. One or two times KEEP_BYTES of the
 * log stay, for servers that are a little behind. */
#define COMPACT_BYTES ((uint64_t)16 << 20)
#define KEEP_BYTES ((uint64_t)4 << 20)

/* Returns a limit that differs for each id, up to twice the first one's, so
 * that not all servers are busy with a snapshot at the same time. */
static uint64_t limit_of(const struct server *server, uint64_t bytes)
{
    return bytes + bytes / MACHINE_MAX_SERVERS *
                       (server->metadata.id % MACHINE_MAX_SERVERS);
}

#define RETRY_US ((uint64_t)1000000)

uint64_t server_tag(enum server_tag kind, raft_id from, uint32_t slot)
{
    return (uint64_t)kind << 56 | from << 8 | slot;
}

/* --- outputs -------------------------------------------------------------- */

static void set_timer(struct server *server, uint64_t deadline_us);

static void on_deadline(uv_timer_t *timer)
{
    struct server *server = timer->data;
    if (server->raft == NULL) {
        return;
    }
    if (server_now_us() < server->deadline_us) { /* timers count whole ms */
        set_timer(server, server->deadline_us);
        return;
    }
    struct raft_input input = {.kind = RAFT_INPUT_TIMER};
    server_step(server, &input);
}

static void set_timer(struct server *server, uint64_t deadline_us)
{
    uint64_t now_us = server_now_us();
    uint64_t left_us = deadline_us > now_us ? deadline_us - now_us : 0;
    server->deadline_us = deadline_us;
    uv_timer_start(&server->deadline, on_deadline, (left_us + 999) / 1000, 0);
}

/* Resets the counts for a log that begins, or is applied, after this index. */
static void begin_log(struct server *server, uint64_t index)
{
    server->log_bytes = 0;
    server->recent_bytes = 0;
    server->keep_from = index + 1;
    server->next_keep_from = index + 1;
}

static void apply(struct server *server, uint64_t index,
                  const struct raft_entry *entry)
{
    struct slice replies = machine_apply(&server->machine, index, entry);
    leader_applied(server, index, entry, replies);
    writes_applied(server, entry, replies);
    server->log_bytes += entry->size + 64;
    server->recent_bytes += entry->size + 64;
    if (server->recent_bytes >= KEEP_BYTES) {
        server->recent_bytes = 0;
        server->keep_from = server->next_keep_from;
        server->next_keep_from = index + 1;
    }
}

static void rejected(struct server *server, uint64_t tag)
{
    switch ((enum server_tag)(tag >> 56)) {
    case SERVER_PROPOSAL:
    case SERVER_SESSION:
        leader_rejected(server, tag);
        break;
    case SERVER_READ:
        reads_rejected(server, tag);
        break;
    case SERVER_CHANGE: /* members_tick() asks again while it is due */
    case SERVER_TRANSFER:
        break;
    }
}

static void carry_out(struct server *server, const struct raft_output *output)
{
    switch (output->kind) {
    case RAFT_OUTPUT_WRITE:
        store_write(server->store, &output->write);
        break;
    case RAFT_OUTPUT_SEND:
        peers_defer(server, output->send.to, output->send.after_write,
                    (struct slice){output->send.bytes, output->send.size});
        break;
    case RAFT_OUTPUT_TIMER:
        set_timer(server, output->timer.deadline_us);
        break;
    case RAFT_OUTPUT_ACCEPTED:
        leader_accepted(server, output->accepted.tag,
                        output->accepted.position);
        break;
    case RAFT_OUTPUT_REJECTED:
        rejected(server, output->rejected.tag);
        break;
    case RAFT_OUTPUT_RESTORE:
        machine_load(&server->machine, (struct slice){output->restore.image,
                                                      output->restore.size});
        writes_restored(server);
        begin_log(server, output->restore.position.index);
        break;
    case RAFT_OUTPUT_APPLY:
        for (uint32_t i = 0; i < output->apply.n_entries; i++) {
            apply(server, output->apply.first_index + i,
                  &output->apply.entries[i]);
        }
        break;
    case RAFT_OUTPUT_READY:
        reads_ready(server, output->ready.tag);
        break;
    }
}

/* --- inputs --------------------------------------------------------------- */

static void say_corrupt(struct server *server, const struct raft_input *input)
{
    if (!server->has_logged_corruption) {
        server->has_logged_corruption = true;
        server_log(
            server, "dropped a message of server %" PRIu64 ": %s",
            input->message.from,
            raft_message_is_newer(input->message.bytes, input->message.size)
                ? "it is of a later version; upgrade this server"
                : "it is damaged");
    }
}

void server_step(struct server *server, struct raft_input *input)
{
    struct raft_outputs outputs;
    if (server->raft == NULL) {
        return;
    }
    input->now_us = server_now_us();
    switch (raft_step(server->raft, input, &outputs)) {
    case RAFT_OK:
    case RAFT_STOPPED:
        break;
    case RAFT_CORRUPT:
        say_corrupt(server, input);
        break;
    case RAFT_NO_MEMORY: /* the allocator ends the process before */
    case RAFT_BAD_INPUT:
    case RAFT_BAD_IMAGE:
    case RAFT_BAD_CONFIG:
        fprintf(stderr, "raftkv: the node refuses input %d\n", input->kind);
        abort();
    }
    for (size_t i = 0; i < outputs.count; i++) {
        carry_out(server, &outputs.items[i]);
    }
    raft_inspect(server->raft, &server->view);
    if (server->peers_version != server->machine.n_changes) {
        server->peers_version = server->machine.n_changes;
        peers_learn(server);
    }
}

void node_compact(struct server *server)
{
    struct raft_input input = {.kind = RAFT_INPUT_SNAPSHOT};
    if (server->raft == NULL ||
        server->log_bytes < limit_of(server, COMPACT_BYTES)) {
        return;
    }
    size_t size = machine_image_size(&server->machine);
    if (server->log_bytes < limit_of(server, 2 * size)) {
        return;
    }
    struct buffer meta = {0};
    raft_meta(server->raft, buffer_grow(&meta, raft_meta_size(server->raft)));
    struct buffer image = {.bytes = raft_image_room(server->raft, size),
                           .capacity = size};
    machine_image(&server->machine, &image);
    assert(image.size == size && image.capacity == size);
    input.snapshot.index = server->view.last_applied;
    input.snapshot.meta = meta.bytes;
    input.snapshot.meta_size = meta.size;
    input.snapshot.keep_from = server->keep_from;
    input.snapshot.image = image.bytes;
    input.snapshot.size = size;
    server_step(server, &input);
    buffer_free(&meta);
    server->log_bytes = 0;
}

/* --- a life --------------------------------------------------------------- */

static void *resize(struct raft_allocator *self, void *block, size_t old_size,
                    size_t new_size)
{
    (void)self;
    (void)old_size;
    return memory_resize(block, new_size);
}

static struct raft_allocator allocator = {resize};

static bool create(struct server *server, const struct raft_image *image)
{
    struct raft_config config = {
        .id = server->metadata.id,
        .election_timeout_min_us = 300000,
        .election_timeout_max_us = 600000,
        .heartbeat_interval_us = 50000,
        .max_entries_per_message = 1024,
        .max_bytes_per_message = 256 << 10,
        .max_inflight_messages = 64,
        .max_inflight_bytes = 4 << 20,
        .max_uncommitted_bytes = 64 << 20,
        .max_pending_reads = 1024,
        .max_sessions = SERVER_SESSIONS,
        .pre_vote = true,
        .check_quorum = true,
        .catch_up = true,
    };
    uv_random(NULL, NULL, &config.random_seed, sizeof config.random_seed, 0,
              NULL);
    assert(raft_config_error(&config) == NULL);
    return raft_new(&config, image, &allocator, &server->raft) == RAFT_OK;
}

bool node_start(struct server *server)
{
    struct folder *folder = &server->folder;
    struct table_content content = {0};
    bool done = folder_load(folder, &content);
    content.metadata =
        server->metadata; /* those on a failed disk may be older */
    done = done && folder_save(folder, &content);
    if (done && !create(server, &content.image)) {
        snprintf(folder->problem, sizeof folder->problem,
                 "what the folder holds contradicts itself");
        done = false;
    }
    table_content_free(&content);
    if (!done) {
        server_log(server, "cannot use the folder %s: %s", folder->path,
                   folder->problem);
        return false;
    }
    machine_free(&server->machine);
    begin_log(server, 0);
    server->disk = (struct store_status){0};
    server->store = store_start(folder, &server->disk_wakeup);
    struct raft_input input = {.kind = RAFT_INPUT_START};
    server_step(server, &input);
    return true;
}

void node_stop(struct server *server)
{
    if (server->store != NULL) {
        store_stop(server->store);
        raft_free(server->raft);
        server->store = NULL;
        server->raft = NULL;
        server->view = (struct raft_view){0};
        writes_reset(server);
        reads_reset(server);
        peers_reset(server);
    }
}

void node_poll_disk(struct server *server)
{
    if (server->store == NULL) {
        return;
    }
    uint64_t durable = server->disk.durable;
    store_poll(server->store, &server->disk);
    if (server->disk.durable > durable) {
        struct raft_input input = {.kind = RAFT_INPUT_WRITTEN};
        input.written.write_id = server->disk.durable;
        server_step(server, &input);
        peers_release(server);
    }
    if (server->disk.has_failed) {
        struct raft_input input = {.kind = RAFT_INPUT_FAILED};
        input.failed.write_id = server->disk.durable + 1;
        server_log(server, "the disk has failed: %s", server->disk.problem);
        server_step(server, &input);
        node_stop(server);
        server->disk_retry_us = server_now_us();
    }
}

void node_tick(struct server *server)
{
    uint64_t now_us = server_now_us();
    node_poll_disk(server); /* a disk that hangs sends no signal */
    if (server->raft == NULL && now_us >= server->disk_retry_us) {
        server->disk_retry_us = now_us + RETRY_US;
        if (node_start(server)) {
            server_log(server, "goes on with a copy of what the disk held");
        }
    }
}
