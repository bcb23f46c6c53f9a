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

static enum commands_kind agree(const struct call *call)
{
    resp_line(call->out, "OK");
    return COMMANDS_NOW;
}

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
    return agree(call);
}

static enum commands_kind take_quit(const struct call *call)
{
    resp_line(call->out, "OK");
    return COMMANDS_LAST;
}

/* --- the client's identity ------------------------------------------------ */

/* Returns false, with an error as the reply, unless it is a printable word. */
static bool set_name(const struct call *call, struct slice name)
{
    for (size_t i = 0; i < name.size; i++) {
        if (name.bytes[i] < '!' || name.bytes[i] > '~') {
            refuse(call, "Client names cannot contain spaces, newlines or "
                         "special characters.");
            return false;
        }
    }
    buffer_clear(&call->context->name);
    buffer_add(&call->context->name, name.bytes, name.size);
    return true;
}

static void add_text(struct buffer *out, const char *text)
{
    resp_string(out, slice_of_text(text));
}

static void introduce(const struct context *context, struct buffer *out)
{
    resp_map(out, 7, context->protocol);
    add_text(out, "server");
    add_text(out, "raftkv");
    add_text(out, "version");
    add_text(out, CONTEXT_REDIS_VERSION);
    add_text(out, "proto");
    resp_integer(out, context->protocol);
    add_text(out, "id");
    resp_integer(out, (int64_t)context->id);
    /* To a client, each server is one that has all keys and takes writes. */
    add_text(out, "mode");
    add_text(out, "standalone");
    add_text(out, "role");
    add_text(out, "master");
    add_text(out, "modules");
    resp_array(out, 0);
}

static enum commands_kind take_hello(const struct call *call)
{
    const struct slice *arguments = call->request->arguments;
    size_t n = call->request->n_arguments;
    int64_t protocol = call->context->protocol;
    if (n > 1 && !resp_number(arguments[1], &protocol)) {
        refuse(call, "Protocol version is not an integer or out of range");
    } else if (protocol != RESP_2 && protocol != RESP_3) {
        resp_error(call->out, "NOPROTO unsupported protocol version");
    } else if (n > 2 && (n != 4 || !resp_is(arguments[2], "SETNAME"))) {
        refuse(call, "syntax error: HELLO takes a version and SETNAME; raftkv "
                     "has no passwords");
    } else if (n != 4 || set_name(call, arguments[3])) {
        call->context->protocol = (enum resp_protocol)protocol;
        introduce(call->context, call->out);
    }
    return COMMANDS_NOW;
}

static enum commands_kind take_client(const struct call *call)
{
    const struct slice *arguments = call->request->arguments;
    size_t n = call->request->n_arguments;
    if (n == 3 && resp_is(arguments[1], "SETNAME")) {
        if (set_name(call, arguments[2])) {
            resp_line(call->out, "OK");
        }
    } else if (n == 2 && resp_is(arguments[1], "GETNAME")) {
        if (call->context->name.size == 0) {
            resp_null(call->out, call->context->protocol);
        } else {
            resp_string(call->out, buffer_slice(&call->context->name));
        }
    } else if (n == 4 && resp_is(arguments[1], "SETINFO") &&
               (resp_is(arguments[2], "LIB-NAME") ||
                resp_is(arguments[2], "LIB-VER"))) {
        resp_line(call->out, "OK"); /* no command shows it, so it is not kept */
    } else {
        refuse(call, "unknown subcommand or wrong number of arguments; CLIENT "
                     "takes SETNAME, GETNAME and SETINFO");
    }
    return COMMANDS_NOW;
}

/* --- transactions --------------------------------------------------------- */

static void drop_queue(struct context *context, enum context_state state)
{
    context->state = state;
    context->n_queued = 0;
    buffer_clear(&context->queued);
}

void commands_abort(struct context *context)
{
    if (context->state == CONTEXT_QUEUING) {
        drop_queue(context, CONTEXT_ABORTED);
    }
}

static enum commands_kind take_multi(const struct call *call)
{
    if (call->context->state != CONTEXT_PLAIN) {
        return refuse(call, "MULTI calls can not be nested");
    }
    call->context->state =
        call->context->wants_watch ? CONTEXT_ABORTED : CONTEXT_QUEUING;
    call->context->wants_watch = false;
    return agree(call);
}

/* A client that pipelines its transaction reads this error too late. */
static enum commands_kind take_watch(const struct call *call)
{
    call->context->wants_watch = true;
    return refuse(call, "WATCH is not supported, so the next transaction is "
                        "discarded, unless UNWATCH comes first");
}

static enum commands_kind take_unwatch(const struct call *call)
{
    call->context->wants_watch = false;
    return agree(call);
}

static enum commands_kind take_discard(const struct call *call)
{
    if (call->context->state == CONTEXT_PLAIN) {
        return refuse(call, "DISCARD without MULTI");
    }
    drop_queue(call->context, CONTEXT_PLAIN);
    return agree(call);
}

static enum commands_kind take_exec(const struct call *call)
{
    struct context *context = call->context;
    struct buffer *out = call->out;
    enum commands_kind kind = COMMANDS_NOW;
    if (call->request->n_arguments > 1) { /* ends a transaction all the same */
        resp_error(out, "EXECABORT Transaction discarded because of: wrong "
                        "number of arguments for 'EXEC' command");
    } else if (context->n_queued > 0) {
        batch_command(out, BATCH_TRANSACTION, 0, context->n_queued);
        buffer_add(out, context->queued.bytes, context->queued.size);
        kind = COMMANDS_WRITE;
    } else if (context->state == CONTEXT_QUEUING) {
        resp_array(out, 0);
    } else if (context->state == CONTEXT_ABORTED) {
        resp_error(out, "EXECABORT Transaction discarded because of previous "
                        "errors.");
    } else {
        refuse(call, "EXEC without MULTI");
    }
    drop_queue(context, CONTEXT_PLAIN);
    return kind;
}

/* Adds an encoded command to the open transaction, and replies QUEUED. */
static void add_to_queue(struct context *context, struct slice command,
                         struct buffer *out)
{
    if (context->n_queued == CONTEXT_MAX_COMMANDS ||
        context->queued.size + 4 + command.size > CONTEXT_MAX_BYTES) {
        commands_abort(context);
        resp_error(out,
                   "ERR the transaction has more than %u commands or %zu MiB; "
                   "split it, or use a pipeline without MULTI",
                   CONTEXT_MAX_COMMANDS, CONTEXT_MAX_BYTES >> 20);
        return;
    }
    if (context->state == CONTEXT_QUEUING) {
        buffer_add_slice(&context->queued, command);
        context->n_queued++;
    }
    resp_line(out, "QUEUED");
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
    {"WATCH", 2, ANY, REFUSED, take_watch},
    {"UNWATCH", 1, 1, QUEUED, take_unwatch},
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
        commands_abort(call->context);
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
    add_to_queue(call->context, buffer_slice(&queued), out);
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
        commands_abort(context);
    } else if (context->state == CONTEXT_PLAIN || command->role == AT_ONCE) {
        return command->take(&call);
    } else if (command->role == REFUSED) {
        resp_error(out, "ERR Command not allowed inside a transaction");
        commands_abort(context);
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
