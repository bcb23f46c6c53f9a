/* A single-node server that uses only the installed raft/ library: it elects
 * itself, proposes a command, and prints it when it is applied. The file has to
 * compile both as C and as C++. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "raft/data.h"
#include "raft/message.h"
#include "raft/raft.h"

struct server {
    struct raft_allocator allocator; /* first */
    struct raft *raft;
    struct raft_input next;
    bool has_next;
    uint64_t deadline_us;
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

static void create(struct server *server)
{
    struct raft_member self = {1, RAFT_MEMBER_VOTER, 0};
    struct raft_config config;
    struct raft_image image;
    uint8_t meta[1024];
    memset(&config, 0, sizeof config);
    memset(&image, 0, sizeof image);
    config.id = 1;
    config.election_timeout_min_us = 150000;
    config.election_timeout_max_us = 300000;
    config.heartbeat_interval_us = 30000;
    config.max_entries_per_message = 1024;
    config.max_bytes_per_message = 65536;
    config.max_inflight_messages = 64;
    config.max_inflight_bytes = 1 << 20;
    config.max_uncommitted_bytes = 16 << 20;
    config.max_pending_reads = 1024;
    config.max_sessions = 1024;
    image.snapshot.meta_size = raft_bootstrap_size(1);
    image.snapshot.meta = meta;
    if (image.snapshot.meta_size > sizeof meta) {
        exit(1);
    }
    raft_bootstrap(&self, 1, meta);
    server->allocator.resize = resize;
    if (raft_new(&config, &image, &server->allocator, &server->raft) !=
        RAFT_OK) {
        fprintf(stderr, "server: %s\n", raft_config_error(&config));
        exit(1);
    }
}

/* Takes one step, and returns whether it applied a command. A write is durable
 * at once. */
static bool step(struct server *server, struct raft_input input)
{
    struct raft_outputs outputs;
    bool applied = false;
    if (raft_step(server->raft, &input, &outputs) != RAFT_OK) {
        exit(1);
    }
    for (size_t i = 0; i < outputs.count; i++) {
        const struct raft_output *output = &outputs.items[i];
        if (output->kind == RAFT_OUTPUT_WRITE) {
            server->has_next = true;
            server->next.kind = RAFT_INPUT_WRITTEN;
            server->next.written.write_id = output->write.id;
        } else if (output->kind == RAFT_OUTPUT_TIMER) {
            server->deadline_us = output->timer.deadline_us;
        } else if (output->kind == RAFT_OUTPUT_APPLY) {
            const struct raft_entry *entry = output->apply.entries;
            for (uint32_t n = output->apply.n_entries; n > 0; n--, entry++) {
                if (entry->kind == RAFT_ENTRY_COMMAND) {
                    printf("%.*s\n", (int)entry->size,
                           (const char *)entry->data);
                    applied = true;
                }
            }
        }
    }
    return applied;
}

int main(void)
{
    struct server server;
    struct raft_view view;
    bool proposed = false;
    memset(&server, 0, sizeof server);
    create(&server);
    server.next.kind = RAFT_INPUT_START;
    server.has_next = true;
    for (int steps = 0; steps < 100; steps++) {
        struct raft_input input = server.next;
        if (!server.has_next) {
            input.kind = RAFT_INPUT_TIMER;
            input.now_us = server.next.now_us = server.deadline_us;
        }
        server.has_next = false;
        if (step(&server, input)) {
            raft_free(server.raft);
            return strcmp(raft_message_kind_name(RAFT_MESSAGE_VOTE_REQUEST),
                          "vote_request") != 0;
        }
        raft_inspect(server.raft, &view);
        if (view.role == RAFT_LEADER && !proposed && !server.has_next) {
            memset(&input, 0, sizeof input);
            input.kind = RAFT_INPUT_PROPOSAL;
            input.now_us = server.next.now_us;
            input.proposal.data = (const uint8_t *)"hello";
            input.proposal.size = 5;
            step(&server, input);
            proposed = true;
        }
    }
    fprintf(stderr, "server: no command was applied\n");
    return 1;
}
