#include "tools/server/call.h"

#include <errno.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/time.h>
#include <unistd.h>

#include "tools/server/addresses.h"
#include "tools/server/owner.h"

/* This is longer than a server lets a client wait. */
#define TIMEOUT_S 10

static bool fail(struct buffer *reply, const char *why)
{
    reply->size = 0;
    buffer_print(reply, "%s", why);
    buffer_add_8(reply, 0);
    return false;
}

/* Returns whether the reply is complete. If so, only its content is kept. */
static bool unwrap_if_complete(struct buffer *reply)
{
    const char *begin = (const char *)reply->bytes;
    const char *end = memchr(begin, '\n', reply->size);
    if (end == NULL) {
        return false;
    }
    size_t head = (size_t)(end - begin) + 1;
    if (begin[0] != '$') {
        reply->size =
            head > 2 ? head - 2 : 1; /* at least the byte of its type */
        buffer_drop(reply, 1);
        return true;
    }
    if (begin[1] == '-') { /* RESP's null */
        reply->size = 0;
        return true;
    }
    size_t size = strtoul(begin + 1, NULL, 10);
    if (reply->size < head + size + 2) {
        return false;
    }
    reply->size = head + size;
    buffer_drop(reply, head);
    return true;
}

static bool receive(int file, struct buffer *reply)
{
    char room[4096];
    bool is_error;
    reply->size = 0;
    do {
        ssize_t size = read(file, room, sizeof room);
        if (size <= 0) {
            return fail(reply, size == 0         ? "the connection has ended"
                               : errno == EAGAIN ? "no answer"
                                                 : strerror(errno));
        }
        buffer_add(reply, room, (size_t)size);
        is_error = reply->bytes[0] == '-';
    } while (!unwrap_if_complete(reply));
    buffer_add_8(reply, 0);
    return !is_error;
}

bool call_server(const char *address, enum call_trust trust,
                 struct buffer *reply, const char *format, ...)
{
    char request[512];
    va_list arguments;
    va_start(arguments, format);
    int size = vsnprintf(request, sizeof request, format, arguments);
    va_end(arguments);
    if ((size_t)size >= sizeof request) {
        return fail(reply, "the request is too long");
    }
    struct sockaddr_storage to;
    if (!address_parse(address, &to)) {
        return fail(reply, strerror(EINVAL));
    }
    int file = socket(to.ss_family, SOCK_STREAM | SOCK_CLOEXEC, 0);
    if (file < 0) {
        return fail(reply, strerror(errno));
    }
    const struct timeval limit = {.tv_sec = TIMEOUT_S};
    bool done =
        setsockopt(file, SOL_SOCKET, SO_RCVTIMEO, &limit, sizeof limit) == 0 &&
        setsockopt(file, SOL_SOCKET, SO_SNDTIMEO, &limit, sizeof limit) == 0 &&
        connect(file, (struct sockaddr *)&to, sizeof to) == 0 &&
        write(file, request, (size_t)size) == (ssize_t)size &&
        write(file, "\r\n", 2) == 2;
    done = done ? receive(file, reply) : fail(reply, strerror(errno));
    const char *doubt =
        done && trust == CALL_OWN_USER ? owner_check(file) : NULL;
    if (doubt != NULL) {
        char error[256];
        snprintf(error, sizeof error, "ERR %s", doubt);
        done = fail(reply, error);
    }
    close(file);
    return done;
}
