#include "tools/server/commands.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "raft/bytes.h"
#include "tools/server/info.h"
#include "tools/server/server.h"

static enum commands_kind refuse(struct buffer *out, const char *why)
{
    out->size = 0;
    resp_error(out, "ERR %s", why);
    return COMMANDS_NOW;
}

static void add_number(struct buffer *out, uint64_t number)
{
    uint8_t bytes[8];
    raft__put64(bytes, number);
    buffer_add_slice(out, (struct slice){bytes, sizeof bytes});
}

static enum commands_kind take_ping(const struct server *server,
                                    const struct resp_request *request,
                                    struct buffer *out)
{
    (void)server;
    if (request->n_arguments == 1) {
        resp_line(out, "PONG");
    } else {
        resp_string(out, request->arguments[1]);
    }
    return COMMANDS_NOW;
}

static enum commands_kind take_info(const struct server *server,
                                    const struct resp_request *request,
                                    struct buffer *out)
{
    struct buffer text = {0};
    (void)request;
    info_print(server, &text);
    resp_string(out, (struct slice){text.bytes, text.size});
    buffer_free(&text);
    return COMMANDS_NOW;
}

static enum commands_kind take_get(const struct server *server,
                                   const struct resp_request *request,
                                   struct buffer *out)
{
    (void)server;
    (void)request;
    (void)out;
    return COMMANDS_READ;
}

static enum commands_kind take_set(const struct server *server,
                                   const struct resp_request *request,
                                   struct buffer *out)
{
    uint8_t flags = 0;
    (void)server;
    for (size_t i = 3; i < request->n_arguments; i++) {
        if (resp_is(request->arguments[i], "NX")) {
            flags |= MACHINE_IF_ABSENT;
        } else if (resp_is(request->arguments[i], "XX")) {
            flags |= MACHINE_IF_PRESENT;
        } else if (resp_is(request->arguments[i], "GET")) {
            flags |= MACHINE_GIVE_OLD;
        } else {
            return refuse(out, "syntax error: SET takes NX, XX and GET");
        }
    }
    if ((flags & MACHINE_IF_ABSENT) != 0 && (flags & MACHINE_IF_PRESENT) != 0) {
        return refuse(out, "syntax error: NX and XX exclude each other");
    }
    machine_command(out, MACHINE_SET, flags, 2);
    buffer_add_slice(out, request->arguments[1]);
    buffer_add_slice(out, request->arguments[2]);
    return COMMANDS_WRITE;
}

static enum commands_kind take_del(const struct server *server,
                                   const struct resp_request *request,
                                   struct buffer *out)
{
    (void)server;
    machine_command(out, MACHINE_DELETE, 0, (uint32_t)request->n_arguments - 1);
    for (size_t i = 1; i < request->n_arguments; i++) {
        buffer_add_slice(out, request->arguments[i]);
    }
    return COMMANDS_WRITE;
}

static enum commands_kind take_incr(const struct server *server,
                                    const struct resp_request *request,
                                    struct buffer *out)
{
    int64_t more = 1;
    (void)server;
    if (request->n_arguments == 3 &&
        !resp_number(request->arguments[2], &more)) {
        return refuse(out, "value is not an integer or out of range");
    }
    machine_command(out, MACHINE_ADD, 0, 2);
    buffer_add_slice(out, request->arguments[1]);
    add_number(out, (uint64_t)more);
    return COMMANDS_WRITE;
}

/* --- between servers, and for raftkv itself ------------------------------- */

static enum commands_kind take_own(const struct server *server,
                                   const struct resp_request *request,
                                   struct buffer *out)
{
    struct slice which = request->arguments[1];
    uint64_t number;
    if (resp_is(which, "LINK")) {
        return COMMANDS_LINK;
    }
    if (resp_is(which, "CLUSTER") && request->n_arguments == 2) {
        buffer_print(out, "+%" PRIu64 "\r\n", server->facts.cluster);
        return COMMANDS_NOW;
    }
    if (resp_is(which, "JOIN") && request->n_arguments == 4 &&
        request->arguments[2].size < MACHINE_MAX_ADDRESS &&
        resp_unsigned(request->arguments[3], &number)) {
        machine_command(out, MACHINE_JOIN, 0, 2);
        buffer_add_slice(out, request->arguments[2]);
        add_number(out, number);
        return COMMANDS_WRITE;
    }
    if (resp_is(which, "REMOVE") && request->n_arguments == 3 &&
        resp_unsigned(request->arguments[2], &number)) {
        machine_command(out, MACHINE_LEAVE, 0, 1);
        add_number(out, number);
        return COMMANDS_WRITE;
    }
    return refuse(out, "RAFTKV is what servers say to each other; to use it, "
                       "start raftkv");
}

/* --- all ------------------------------------------------------------------ */

struct command {
    const char *name;
    size_t least; /* arguments, with the name */
    size_t most;
    enum commands_kind (*take)(const struct server *,
                               const struct resp_request *, struct buffer *);
};

static const struct command commands[] = {
    {"GET", 2, 2, take_get},
    {"SET", 3, 6, take_set},
    {"DEL", 2, RESP_MAX_ARGUMENTS, take_del},
    {"INCR", 2, 2, take_incr},
    {"INCRBY", 3, 3, take_incr},
    {"PING", 1, 2, take_ping},
    {"INFO", 1, RESP_MAX_ARGUMENTS, take_info},
    {"RAFTKV", 2, 7, take_own},
};

enum commands_kind commands_take(const struct server *server,
                                 const struct resp_request *request,
                                 struct buffer *out)
{
    struct slice name = request->arguments[0];
    int shown = (int)(name.size < 64 ? name.size : 64);
    for (size_t i = 0; i < sizeof commands / sizeof commands[0]; i++) {
        if (!resp_is(name, commands[i].name)) {
            continue;
        }
        if (request->n_arguments < commands[i].least ||
            request->n_arguments > commands[i].most) {
            resp_error(out, "ERR wrong number of arguments for '%s' command",
                       commands[i].name);
            return COMMANDS_NOW;
        }
        return commands[i].take(server, request, out);
    }
    resp_error(out,
               "ERR unknown command '%.*s'; there are GET, SET, DEL, INCR, "
               "INCRBY, PING and INFO",
               shown, (const char *)name.bytes);
    return COMMANDS_NOW;
}
