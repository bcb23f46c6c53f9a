#include "tools/server/dialogue.h"

#include "tools/server/batch.h"

/* --- the client's identity ------------------------------------------------ */

/* Returns whether it is one printable word, and otherwise adds an error. */
static bool is_name(struct slice name, struct buffer *out)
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

static void set_name(struct dialogue *dialogue, struct slice name)
{
    buffer_clear(&dialogue->name);
    buffer_add(&dialogue->name, name.bytes, name.size);
}

static void add_text(struct buffer *out, const char *text)
{
    resp_string(out, slice_of_text(text));
}

static void introduce(const struct dialogue *dialogue, struct buffer *out)
{
    resp_map(out, 7, dialogue->protocol);
    add_text(out, "server");
    add_text(out, "raftkv");
    add_text(out, "version");
    add_text(out, DIALOGUE_REDIS_VERSION);
    add_text(out, "proto");
    resp_integer(out, dialogue->protocol);
    add_text(out, "id");
    resp_integer(out, (int64_t)dialogue->id);
    /* To a client, each server is one that has all keys and takes writes. */
    add_text(out, "mode");
    add_text(out, "standalone");
    add_text(out, "role");
    add_text(out, "master");
    add_text(out, "modules");
    resp_array(out, 0);
}

void dialogue_hello(struct dialogue *dialogue,
                    const struct resp_request *request, struct buffer *out)
{
    const struct slice *arguments = request->arguments;
    size_t n = request->n_arguments;
    int64_t protocol = dialogue->protocol;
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
        if (!is_name(arguments[3], out)) {
            return;
        }
        set_name(dialogue, arguments[3]);
    }
    dialogue->protocol = (enum resp_protocol)protocol;
    introduce(dialogue, out);
}

void dialogue_client(struct dialogue *dialogue,
                     const struct resp_request *request, struct buffer *out)
{
    const struct slice *arguments = request->arguments;
    size_t n = request->n_arguments;
    if (n == 3 && resp_is(arguments[1], "SETNAME")) {
        if (is_name(arguments[2], out)) {
            set_name(dialogue, arguments[2]);
            resp_line(out, "OK");
        }
    } else if (n == 2 && resp_is(arguments[1], "GETNAME")) {
        if (dialogue->name.size == 0) {
            resp_null(out, dialogue->protocol);
        } else {
            resp_string(out, buffer_slice(&dialogue->name));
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

static void drop_queue(struct dialogue *dialogue, enum dialogue_state state)
{
    dialogue->state = state;
    dialogue->n_queued = 0;
    buffer_clear(&dialogue->queued);
}

void dialogue_multi(struct dialogue *dialogue, struct buffer *out)
{
    if (dialogue->state != DIALOGUE_PLAIN) {
        resp_error(out, "ERR MULTI calls can not be nested");
        return;
    }
    dialogue->state = DIALOGUE_QUEUING;
    resp_line(out, "OK");
}

void dialogue_queue(struct dialogue *dialogue, struct slice command,
                    struct buffer *out)
{
    if (dialogue->n_queued == DIALOGUE_MAX_COMMANDS ||
        dialogue->queued.size + 4 + command.size > DIALOGUE_MAX_BYTES) {
        dialogue_abort(dialogue);
        resp_error(out,
                   "ERR the transaction has more than %u commands or %zu MiB; "
                   "split it, or use a pipeline without MULTI",
                   DIALOGUE_MAX_COMMANDS, DIALOGUE_MAX_BYTES >> 20);
        return;
    }
    if (dialogue->state == DIALOGUE_QUEUING) {
        buffer_add_slice(&dialogue->queued, command);
        dialogue->n_queued++;
    }
    resp_line(out, "QUEUED");
}

void dialogue_discard(struct dialogue *dialogue, struct buffer *out)
{
    if (dialogue->state == DIALOGUE_PLAIN) {
        resp_error(out, "ERR DISCARD without MULTI");
        return;
    }
    drop_queue(dialogue, DIALOGUE_PLAIN);
    resp_line(out, "OK");
}

bool dialogue_exec(struct dialogue *dialogue, struct buffer *out)
{
    bool is_command = dialogue->n_queued > 0;
    if (is_command) {
        batch_command(out, BATCH_TRANSACTION, 0, dialogue->n_queued);
        buffer_add(out, dialogue->queued.bytes, dialogue->queued.size);
    } else if (dialogue->state == DIALOGUE_QUEUING) {
        resp_array(out, 0);
    } else if (dialogue->state == DIALOGUE_ABORTED) {
        resp_error(out, "EXECABORT Transaction discarded because of previous "
                        "errors.");
    } else {
        resp_error(out, "ERR EXEC without MULTI");
    }
    drop_queue(dialogue, DIALOGUE_PLAIN);
    return is_command;
}

void dialogue_abort(struct dialogue *dialogue)
{
    if (dialogue->state == DIALOGUE_QUEUING) {
        drop_queue(dialogue, DIALOGUE_ABORTED);
    }
}

size_t dialogue_weight(const struct dialogue *dialogue)
{
    return dialogue->name.capacity + dialogue->queued.capacity;
}

void dialogue_free(struct dialogue *dialogue)
{
    buffer_free(&dialogue->name);
    buffer_free(&dialogue->queued);
}
