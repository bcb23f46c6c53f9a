#include "tools/server/commands.h"

#include <inttypes.h>

#include "tools/server/info.h"
#include "tools/server/server.h"

struct call {
    const struct server *server; /* these two are NULL for a plain write */
    struct context *context;
    const struct resp_request *request;
    struct buffer *out;
};

static enum commands_kind refuse(const struct call *call, const char *why)
{
    resp_error(call->out, "ERR %s", why);
    return COMMANDS_NOW;
}

static enum commands_kind lack(const struct call *call, const char *why)
{
    refuse(call, why);
    return COMMANDS_UNSUPPORTED;
}

/* --- keys ----------------------------------------------------------------- */

static enum commands_kind take_get(const struct call *call)
{
    (void)call;
    return COMMANDS_READ;
}

static enum commands_kind take_set(const struct call *call)
{
    const struct resp_request *request = call->request;
    uint8_t flags = 0;
    for (size_t i = 3; i < request->n_arguments; i++) {
        if (resp_is(request->arguments[i], "NX")) {
            flags |= BATCH_IF_ABSENT;
        } else if (resp_is(request->arguments[i], "XX")) {
            flags |= BATCH_IF_PRESENT;
        } else if (resp_is(request->arguments[i], "GET")) {
            flags |= BATCH_GIVE_OLD;
        } else {
            return lack(call, "syntax error: SET takes NX, XX and GET");
        }
    }
    if ((flags & BATCH_IF_ABSENT) != 0 && (flags & BATCH_IF_PRESENT) != 0) {
        return refuse(call, "syntax error: NX and XX exclude each other");
    }
    batch_command(call->out, BATCH_SET, flags, 2);
    buffer_add_slice(call->out, request->arguments[1]);
    buffer_add_slice(call->out, request->arguments[2]);
    return COMMANDS_WRITE;
}

static enum commands_kind take_del(const struct call *call)
{
    const struct resp_request *request = call->request;
    batch_command(call->out, BATCH_DELETE, 0,
                  (uint32_t)request->n_arguments - 1);
    for (size_t i = 1; i < request->n_arguments; i++) {
        buffer_add_slice(call->out, request->arguments[i]);
    }
    return COMMANDS_WRITE;
}

static enum commands_kind take_incr(const struct call *call)
{
    const struct resp_request *request = call->request;
    int64_t more = 1;
    if (request->n_arguments == 3 &&
        !resp_number(request->arguments[2], &more)) {
        return refuse(call, "value is not an integer or out of range");
    }
    batch_command(call->out, BATCH_ADD, 0, 2);
    buffer_add_slice(call->out, request->arguments[1]);
    batch_number(call->out, (uint64_t)more);
    return COMMANDS_WRITE;
}

/* --- the connection ------------------------------------------------------- */

static enum commands_kind take_echo(const struct call *call)
{
    resp_string(call->out, call->request->arguments[1]);
    return COMMANDS_NOW;
}

static enum commands_kind take_ping(const struct call *call)
{
    if (call->request->n_arguments > 2) {
        return refuse(call, "wrong number of arguments for 'PING' command");
    }
    if (call->request->n_arguments == 2) {
        return take_echo(call);
    }
    resp_line(call->out, "PONG");
    return COMMANDS_NOW;
}

static enum commands_kind take_info(const struct call *call)
{
    struct buffer text = {0};
    info_print(call->server, call->request->arguments + 1,
               call->request->n_arguments - 1, &text);
    resp_text(call->out, buffer_slice(&text), call->context->protocol);
    buffer_free(&text);
    return COMMANDS_NOW;
}

static enum commands_kind take_select(const struct call *call)
{
    if (!resp_is(call->request->arguments[1], "0")) {
        return lack(call, "DB index is out of range; there is only 0");
    }
    resp_line(call->out, "OK");
    return COMMANDS_NOW;
}

static enum commands_kind take_quit(const struct call *call)
{
    resp_line(call->out, "OK");
    return COMMANDS_LAST;
}

static enum commands_kind take_hello(const struct call *call)
{
    context_hello(call->context, call->request, call->out);
    return COMMANDS_NOW;
}

static enum commands_kind take_client(const struct call *call)
{
    context_client(call->context, call->request, call->out);
    return COMMANDS_NOW;
}

static enum commands_kind take_multi(const struct call *call)
{
    context_multi(call->context, call->out);
    return COMMANDS_NOW;
}

static enum commands_kind take_discard(const struct call *call)
{
    context_discard(call->context, call->out);
    return COMMANDS_NOW;
}

static enum commands_kind take_exec(const struct call *call)
{
    if (call->request->n_arguments > 1) { /* ends a transaction all the same */
        context_discard(call->context, call->out);
        call->out->size = 0;
        resp_error(call->out, "EXECABORT Transaction discarded because of: "
                              "wrong number of arguments for 'EXEC' command");
        return COMMANDS_NOW;
    }
    return context_exec(call->context, call->out) ? COMMANDS_WRITE
                                                  : COMMANDS_NOW;
}

/* --- between servers, and for raftkv itself ------------------------------- */

bool commands_is_link(const struct resp_request *request)
{
    return request->n_arguments >= 2 &&
           resp_is(request->arguments[0], "RAFTKV") &&
           resp_is(request->arguments[1], "LINK");
}

static enum commands_kind take_own(const struct call *call)
{
    const struct resp_request *request = call->request;
    struct slice which = request->arguments[1];
    uint64_t number;
    if (commands_is_link(request)) {
        return COMMANDS_LINK;
    }
    if (resp_is(which, "CLUSTER") && request->n_arguments == 2) {
        buffer_print(call->out, "+%" PRIu64 "\r\n",
                     call->server->metadata.cluster);
        return COMMANDS_NOW;
    }
    if (resp_is(which, "JOIN") && request->n_arguments == 4 &&
        request->arguments[2].size < BATCH_MAX_ADDRESS &&
        resp_unsigned(request->arguments[3], &number)) {
        batch_command(call->out, BATCH_JOIN, 0, 2);
        buffer_add_slice(call->out, request->arguments[2]);
        batch_number(call->out, number);
        return COMMANDS_WRITE;
    }
    if (resp_is(which, "REMOVE") && request->n_arguments == 3 &&
        resp_unsigned(request->arguments[2], &number)) {
        batch_command(call->out, BATCH_LEAVE, 0, 1);
        batch_number(call->out, number);
        return COMMANDS_WRITE;
    }
    return refuse(call, "RAFTKV is what servers say to each other; to use it, "
                        "start raftkv");
}

/* --- all ------------------------------------------------------------------ */

/* How a command is treated after MULTI. */
enum role {
    WRITES, /* it is queued; and it depends on nothing but the request */
    QUEUED,
    AT_ONCE,
    REFUSED,
};

struct command {
    const char *name;
    size_t least; /* arguments, with the name */
    size_t most;
    enum role role;
    enum commands_kind (*take)(const struct call *);
};

#define ANY RESP_MAX_ARGUMENTS

static const struct command commands[] = {
    {"GET", 2, 2, QUEUED, take_get},
    {"SET", 3, ANY, WRITES, take_set},
    {"DEL", 2, ANY, WRITES, take_del},
    {"INCR", 2, 2, WRITES, take_incr},
    {"INCRBY", 3, 3, WRITES, take_incr},
    {"MULTI", 1, 1, AT_ONCE, take_multi},
    {"EXEC", 1, ANY, AT_ONCE, take_exec},
    {"DISCARD", 1, 1, AT_ONCE, take_discard},
    {"PING", 1, ANY, QUEUED, take_ping},
    {"ECHO", 2, 2, QUEUED, take_echo},
    {"INFO", 1, ANY, QUEUED, take_info},
    {"SELECT", 2, 2, QUEUED, take_select},
    {"HELLO", 1, ANY, REFUSED, take_hello},
    {"CLIENT", 2, ANY, REFUSED, take_client},
    {"QUIT", 1, ANY, AT_ONCE, take_quit},
    {"RAFTKV", 2, 7, REFUSED, take_own},
};

/* Returns the request's command, or NULL with an error as the reply. */
static const struct command *find(const struct resp_request *request,
                                  struct buffer *out)
{
    struct slice name = request->arguments[0];
    for (size_t i = 0; i < sizeof commands / sizeof commands[0]; i++) {
        if (!resp_is(name, commands[i].name)) {
            continue;
        }
        if (request->n_arguments < commands[i].least ||
            request->n_arguments > commands[i].most) {
            resp_error(out, "ERR wrong number of arguments for '%s' command",
                       commands[i].name);
            return NULL;
        }
        return &commands[i];
    }
    resp_error(out,
               "ERR unknown command '%.*s'; for keys, there are GET, SET, DEL, "
               "INCR, INCRBY, MULTI, EXEC and DISCARD",
               (int)(name.size < 64 ? name.size : 64),
               (const char *)name.bytes);
    return NULL;
}

/* Queues a command. A reply that needs no data is made now, and travels with
 * the transaction. That includes errors in the arguments, which Redis reports
 * at EXEC. But a feature that raftkv lacks is refused now, like an unknown
 * command: without it, the others would do what the client has not asked
 * for. */
static void queue(const struct command *command, const struct call *call)
{
    struct buffer *out = call->out;
    struct buffer queued = {0};
    enum commands_kind kind = command->take(call);
    if (kind == COMMANDS_UNSUPPORTED) {
        context_abort(call->context);
        return;
    }
    if (kind == COMMANDS_WRITE) {
        buffer_add(&queued, out->bytes, out->size);
    } else if (kind == COMMANDS_READ) {
        batch_command(&queued, BATCH_GET, 0, 1);
        buffer_add_slice(&queued, call->request->arguments[1]);
    } else {
        batch_command(&queued, BATCH_REPLY, 0, 1);
        buffer_add_slice(&queued, buffer_slice(out));
    }
    out->size = 0;
    context_queue(call->context, buffer_slice(&queued), out);
    buffer_free(&queued);
}

enum commands_kind commands_process(const struct server *server,
                                    struct context *context,
                                    const struct resp_request *request,
                                    struct buffer *out)
{
    const struct call call = {server, context, request, out};
    const struct command *command = find(request, out);
    if (command == NULL) {
        context_abort(context);
    } else if (context->state == CONTEXT_PLAIN || command->role == AT_ONCE) {
        return command->take(&call);
    } else if (command->role == REFUSED) {
        resp_error(out, "ERR Command not allowed inside a transaction");
        context_abort(context);
    } else {
        queue(command, &call);
    }
    return COMMANDS_NOW;
}

bool commands_process_write(const struct resp_request *request,
                            struct buffer *out)
{
    const struct call call = {.request = request, .out = out};
    const struct command *command = find(request, out);
    return command != NULL && command->role == WRITES &&
           command->take(&call) == COMMANDS_WRITE;
}
