#include "tests/fuzz/kv_bare_server.h"

#include <assert.h>
#include <sys/socket.h>
#include <uv.h>

#include "raft/data.h"
#include "tools/server/buffer.h"
#include "tools/server/clients.h"
#include "tools/server/folder.h"
#include "tools/server/machine.h"
#include "tools/server/members.h"
#include "tools/server/node.h"
#include "tools/server/queue.h"
#include "tools/server/store.h"
#include "tools/server/table.h"

/* --- in place of the clock and the disk ----------------------------------- */

/* The time of the fake clock. It is global because uv_hrtime() has no
 * argument. */
static uint64_t now_ns;

uint64_t uv_hrtime(void)
{
    return now_ns;
}

struct store {
    uint64_t durable;
};

struct store *store_start(struct folder *folder, uv_async_t *progress)
{
    (void)folder;
    (void)progress;
    return memory_new(sizeof(struct store));
}

void store_write(struct store *store, const struct raft_write *write)
{
    store->durable = write->id;
}

void store_metadata(struct store *store, const struct table_metadata *metadata)
{
    (void)store;
    (void)metadata;
}

void store_poll(struct store *store, struct store_status *status)
{
    *status = (struct store_status){.durable = store->durable};
}

void store_stop(struct store *store)
{
    memory_resize(store, 0);
}

bool folder_load(struct folder *folder, struct table_content *content)
{
    const struct raft_member self = {.id = 1, .flags = RAFT_MEMBER_VOTER};
    (void)folder;
    raft_bootstrap(&self, 1,
                   buffer_grow(&content->meta, raft_bootstrap_size(1)));
    content->image.first_index = 1;
    content->image.snapshot.meta = content->meta.bytes;
    content->image.snapshot.meta_size = content->meta.size;
    return true;
}

bool folder_save(struct folder *folder, const struct table_content *content)
{
    (void)folder;
    (void)content;
    return true;
}

void table_content_free(struct table_content *content)
{
    buffer_free(&content->meta);
}

/* --- the server ----------------------------------------------------------- */

static void flush(struct server *server)
{
    uv_run(&server->loop, UV_RUN_NOWAIT);
    server_flush(server);
    while (server->store->durable > server->disk.durable) {
        node_poll_disk(server);
        server_flush(server);
    }
}

struct server *bare_server_new(void)
{
    struct server *server = memory_new(sizeof *server);
    struct raft_input timer = {.kind = RAFT_INPUT_TIMER};
    server->metadata =
        (struct table_metadata){.cluster = 7, .id = 1, .address = "a"};
    server->clients.most = CLIENTS_MAX;
    server->clients.has_logged_http = true; /* not once for each input */
    server->has_logged_corruption = true;
    uv_loop_init(&server->loop);
    uv_timer_init(&server->loop, &server->deadline);
    server->deadline.data = server;
    now_ns = 1000000000;
    assert(node_start(server));
    now_ns *= 2;
    server_step(server, &timer);
    flush(server);
    members_tick(server);
    flush(server);
    assert(server->view.role == RAFT_LEADER && server->machine.n_servers == 1);
    return server;
}

int bare_server_connect(struct server *server)
{
    int ends[2];
    assert(socketpair(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK, 0, ends) == 0);
    clients_add(server, ends[0]);
    return ends[1];
}

void bare_server_talk(struct server *server, int socket, struct slice bytes,
                      struct buffer *replies)
{
    uint8_t room[16384];
    /* A connection is watched from one round on, and read in the next. */
    for (size_t quiet = 0; quiet < 3; quiet++) {
        ssize_t size = bytes.size == 0 ? 0
                                       : send(socket, bytes.bytes, bytes.size,
                                              MSG_NOSIGNAL);
        if (size > 0) {
            bytes.bytes += size;
            bytes.size -= (size_t)size;
            quiet = 0;
        }
        flush(server);
        for (size = recv(socket, room, sizeof room, 0); size > 0;
             size = recv(socket, room, sizeof room, 0)) {
            buffer_add(replies, room, (size_t)size);
            quiet = 0;
        }
    }
}

static void check_image(const struct machine *machine)
{
    struct machine copy = {0};
    struct buffer image = {0};
    machine_image(machine, &image);
    assert(image.size == machine_image_size(machine));
    machine_load(&copy, buffer_slice(&image));
    assert(machine_image_size(&copy) == image.size);
    assert(copy.map.n_items == machine->map.n_items);
    machine_free(&copy);
    buffer_free(&image);
}

void bare_server_free(struct server *server)
{
    check_image(&server->machine);
    while (server->clients.all.first != NULL) {
        clients_close(queue_first(&server->clients.all));
    }
    assert(server->clients.n_bytes == 0 && server->clients.count == 0);
    node_stop(server);
    machine_free(&server->machine);
    for (size_t i = 0; i < WRITES_LANES; i++) {
        buffer_free(&server->lanes[i].batch);
    }
    while (server->peers.first != NULL) {
        struct peer *peer = server->peers.first;
        server->peers.first = peer->next;
        memory_resize(peer, 0);
    }
    uv_close((uv_handle_t *)&server->deadline, NULL);
    uv_run(&server->loop, UV_RUN_DEFAULT);
    assert(uv_loop_close(&server->loop) == 0);
    memory_resize(server, 0);
}
