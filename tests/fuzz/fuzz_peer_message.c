/* libFuzzer target: any bytes as the frames that another server sends to a
 * leader of raftkv, the key-value server, while a client waits for its writes.
 *
 * The leader must be able to apply and to snapshot all that it appends.
 * The messages of raft/ within frames have a checksum, which keeps this fuzzer
 * out; fuzz_raft_message.c and fuzz_raft_step.c go behind it. */
#include <assert.h>
#include <sys/socket.h>
#include <unistd.h>
#include <uv.h>

#include "tests/fuzz/kv_bare_server.h"
#include "tools/server/buffer.h"
#include "tools/server/clients.h"
#include "tools/server/resp.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

/* Leaves the client waiting for two writes, which are in the log but which the
 * disk has not yet reported as durable. */
static void leave_waiting(struct server *server, int client)
{
    struct slice requests = slice_of_text("INCR n\r\nSET k v GET\r\n");
    assert(send(client, requests.bytes, requests.size, 0) > 0);
    uv_run(&server->loop, UV_RUN_NOWAIT);
    server_flush(server);
    assert(clients_are_waiting(server));
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct buffer answers = {0};
    struct server *server = bare_server_new();
    int peer = bare_server_connect(server);
    int client = bare_server_connect(server);
    bare_server_talk(server, peer, slice_of_text("RAFTKV LINK 1 7 2 1 b\r\n"),
                     &answers);
    assert(resp_is(buffer_slice(&answers), "+OK\r\n"));
    bare_server_talk(server, client, slice_of_text("HELLO 3\r\nSET k u\r\n"),
                     &answers);
    leave_waiting(server, client);
    bare_server_talk(server, peer, (struct slice){data, size}, &answers);
    assert(!clients_are_waiting(server));
    close(peer);
    close(client);
    bare_server_free(server);
    buffer_free(&answers);
    return 0;
}
