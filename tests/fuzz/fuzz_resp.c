/* libFuzzer target: any bytes as what a client sends to raftkv, the key-value
 * server, in RESP, the protocol of Redis.
 *
 * The parser finds the same requests however the bytes are cut into pieces. A
 * whole server gives one well-formed answer to each request, and then ends the
 * connection. */
#include <assert.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include "tests/fuzz/kv_bare_server.h"
#include "tools/server/buffer.h"
#include "tools/server/commands.h"
#include "tools/server/resp.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

/* A summary of the requests that the parser has found. */
struct reading {
    uint64_t sum;     /* a hash of all requests */
    size_t n_answers; /* the number of answers that they need */
    bool may_end;     /* a request may end the RESP conversation */
};

/* Adds a request, or a protocol error, to the summary. */
static void note(struct reading *reading, enum resp_status status,
                 const struct resp_request *request)
{
    if (status == RESP_WHOLE && request->n_arguments == 0) {
        return;
    }
    reading->sum = checksum_number(reading->sum, status);
    reading->n_answers += status == RESP_HTTP ? 0 : 1;
    if (status == RESP_WHOLE) {
        for (size_t i = 0; i < request->n_arguments; i++) {
            reading->sum = checksum(reading->sum, request->arguments[i]);
        }
        reading->may_end = reading->may_end || commands_is_link(request) ||
                           resp_is(request->arguments[0], "QUIT");
    }
}

/* Parses the bytes in pieces of this size, and returns what was read. */
static struct reading read_all(struct slice bytes, size_t piece)
{
    static struct resp_request request;
    struct reading reading = {0};
    struct resp_rest rest = {0};
    size_t at = 0;
    size_t come = 0;
    enum resp_status status = RESP_WHOLE;
    while (status != RESP_BROKEN && status != RESP_HTTP &&
           (status != RESP_PARTIAL || come < bytes.size)) {
        status = resp_parse((struct slice){bytes.bytes + at, come - at}, rest,
                            &request);
        if (status == RESP_PARTIAL && come < bytes.size) {
            come += piece < bytes.size - come ? piece : bytes.size - come;
            status = RESP_WHOLE;
        } else if (status != RESP_PARTIAL) {
            note(&reading, status, &request);
            assert(request.size <= come - at);
            at += request.size;
            rest = request.rest;
        }
    }
    return reading;
}

/* Skips one RESP element. Returns the number of nested elements that follow. */
static size_t pass_element(struct slice *replies)
{
    const uint8_t *end = memmem(replies->bytes, replies->size, "\r\n", 2);
    assert(end != NULL && end > replies->bytes);
    size_t size = (size_t)(end - replies->bytes);
    uint8_t kind = replies->bytes[0];
    int64_t number = 0;
    assert(memchr(replies->bytes, '\n', size) == NULL);
    if (kind != '+' && kind != '-' && kind != '_') {
        assert(kind != 0 && strchr(":$=*%", kind) != NULL);
        assert(
            resp_number((struct slice){replies->bytes + 1, size - 1}, &number));
    }
    size +=
        (kind == '$' || kind == '=') && number >= 0 ? (size_t)number + 4 : 2;
    assert(size <= replies->size);
    assert(memcmp(replies->bytes + size - 2, "\r\n", 2) == 0);
    replies->bytes += size;
    replies->size -= size;
    return kind == '*' ? (size_t)number : kind == '%' ? 2 * (size_t)number : 0;
}

/* Returns the number of replies, and asserts that they are well-formed. */
static size_t count_answers(struct slice replies)
{
    size_t count = 0;
    for (; replies.size > 0; count++) {
        for (size_t open = 1; open > 0; open--) {
            open += pass_element(&replies);
        }
    }
    return count;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    if (size == 0) {
        return 0;
    }
    struct slice bytes = {data, size};
    struct reading reading = read_all(bytes, size);
    assert(read_all(bytes, 1 + size / 64).sum == reading.sum);

    struct buffer replies = {0};
    struct server *server = bare_server_new();
    int socket = bare_server_connect(server);
    bare_server_talk(server, socket, (struct slice){data, size / 2}, &replies);
    bare_server_talk(server, socket,
                     (struct slice){data + size / 2, size - size / 2},
                     &replies);
    shutdown(socket, SHUT_WR);
    bare_server_talk(server, socket, (struct slice){0}, &replies);
    size_t count = count_answers(buffer_slice(&replies));
    assert(reading.may_end ? count <= reading.n_answers
                           : count == reading.n_answers);
    assert(server->clients.count == 0);
    close(socket);
    bare_server_free(server);
    buffer_free(&replies);
    return 0;
}
