#include "tools/server/context.h"

#include "tools/server/batch.h"

/* --- the client's identity ------------------------------------------------ */

/* Returns whether it is one printable word, and otherwise adds an error. */
static bool check_name(struct slice name, struct buffer *out)
{
    for (size_t i = 0; i < name.size; i++) {
        if (name.bytes[i] < '!' || name.bytes[i] > '~') {
            resp_error(out, "ERR Client names cannot contain spaces, newlines "
                            "or special characters.");
            return false;
        }
    }
    return true;
}

static void set_name(struct context *context, struct slice name)
{
    buffer_clear(&context->name);
    buffer_add(&context->name, name.bytes, name.size);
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

void context_hello(struct context *context, const struct resp_request *request,
                   struct buffer *out)
{
    const struct slice *arguments = request->arguments;
    size_t n = request->n_arguments;
    int64_t protocol = context->protocol;
    if (n > 1 && !resp_number(arguments[1], &protocol)) {
        resp_error(out,
                   "ERR Protocol version is not an integer or out of range");
        return;
    }
    if (protocol != RESP_2 && protocol != RESP_3) {
        resp_error(out, "NOPROTO unsupported protocol version");
        return;
    }
    if (n > 2 && (n != 4 || !resp_is(arguments[2], "SETNAME"))) {
        resp_error(out, "ERR syntax error: HELLO takes a version and SETNAME; "
                        "raftkv has no passwords");
        return;
    }
    if (n == 4) {
        if (!check_name(arguments[3], out)) {
            return;
        }
        set_name(context, arguments[3]);
    }
    context->protocol = (enum resp_protocol)protocol;
    introduce(context, out);
}

void context_client(struct context *context, const struct resp_request *request,
                    struct buffer *out)
{
    const struct slice *arguments = request->arguments;
    size_t n = request->n_arguments;
    if (n == 3 && resp_is(arguments[1], "SETNAME")) {
        if (check_name(arguments[2], out)) {
            set_name(context, arguments[2]);
            resp_line(out, "OK");
        }
    } else if (n == 2 && resp_is(arguments[1], "GETNAME")) {
        if (context->name.size == 0) {
            resp_null(out, context->protocol);
        } else {
            resp_string(out, buffer_slice(&context->name));
        }
    } else if (n == 4 && resp_is(arguments[1], "SETINFO") &&
               (resp_is(arguments[2], "LIB-NAME") ||
                resp_is(arguments[2], "LIB-VER"))) {
        resp_line(out, "OK"); /* no command shows it, so it is not kept */
    } else {
        resp_error(out, "ERR unknown subcommand or wrong number of arguments; "
                        "CLIENT takes SETNAME, GETNAME and SETINFO");
    }
}

/* --- transactions --------------------------------------------------------- */

static void drop_queue(struct context *context, enum context_state state)
{
    context->state = state;
    context->n_queued = 0;
    buffer_clear(&context->queued);
}

void context_multi(struct context *context, struct buffer *out)
{
    if (context->state != CONTEXT_PLAIN) {
        resp_error(out, "ERR MULTI calls can not be nested");
        return;
    }
    context->state = CONTEXT_QUEUING;
    resp_line(out, "OK");
}

void context_queue(struct context *context, struct slice command,
                   struct buffer *out)
{
    if (context->n_queued == CONTEXT_MAX_COMMANDS ||
        context->queued.size + 4 + command.size > CONTEXT_MAX_BYTES) {
        context_abort(context);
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

void context_discard(struct context *context, struct buffer *out)
{
    if (context->state == CONTEXT_PLAIN) {
        resp_error(out, "ERR DISCARD without MULTI");
        return;
    }
    drop_queue(context, CONTEXT_PLAIN);
    resp_line(out, "OK");
}

bool context_exec(struct context *context, struct buffer *out)
{
    bool is_command = context->n_queued > 0;
    if (is_command) {
        batch_command(out, BATCH_TRANSACTION, 0, context->n_queued);
        buffer_add(out, context->queued.bytes, context->queued.size);
    } else if (context->state == CONTEXT_QUEUING) {
        resp_array(out, 0);
    } else if (context->state == CONTEXT_ABORTED) {
        resp_error(out, "EXECABORT Transaction discarded because of previous "
                        "errors.");
    } else {
        resp_error(out, "ERR EXEC without MULTI");
    }
    drop_queue(context, CONTEXT_PLAIN);
    return is_command;
}

void context_abort(struct context *context)
{
    if (context->state == CONTEXT_QUEUING) {
        drop_queue(context, CONTEXT_ABORTED);
    }
}

size_t context_bytes(const struct context *context)
{
    return context->name.capacity + context->queued.capacity;
}

void context_free(struct context *context)
{
    buffer_free(&context->name);
    buffer_free(&context->queued);
}
