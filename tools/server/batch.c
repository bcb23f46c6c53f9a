#include "tools/server/batch.h"

#include <assert.h>

void batch_begin(struct buffer *batch, uint32_t format)
{
    buffer_add_32(batch, format);
}

void batch_command(struct buffer *batch, enum batch_kind kind, uint8_t flags,
                   uint32_t n_arguments)
{
    buffer_add_8(batch, (uint8_t)kind);
    buffer_add_8(batch, flags);
    buffer_add_32(batch, n_arguments);
}

void batch_number(struct buffer *batch, uint64_t number)
{
    buffer_add_32(batch, 8);
    buffer_add_64(batch, number);
}

struct batch_command batch_read(struct byte_reader *reader)
{
    struct batch_command command = {.kind = read_8(reader)};
    command.flags = read_8(reader);
    command.n_arguments = read_32(reader);
    command.arguments = *reader;
    for (uint32_t i = 0; i < command.n_arguments && !reader->failed; i++) {
        read_slice(reader);
    }
    return command;
}

struct batch_command batch_read_inner(struct batch_command *transaction)
{
    struct slice bytes = read_slice(&transaction->arguments);
    struct byte_reader reader = {.at = bytes.bytes, .left = bytes.size};
    struct batch_command command = batch_read(&reader);
    if (reader.failed || reader.left > 0) {
        transaction->arguments.failed = true;
    }
    return command;
}

uint64_t batch_read_number(struct batch_command *command)
{
    uint32_t size = read_32(&command->arguments);
    assert(size == 8);
    return read_64(&command->arguments);
}

bool batch_gives_value(const struct batch_command *command)
{
    return command->kind == BATCH_GET ||
           (command->kind == BATCH_SET &&
            (command->flags & BATCH_GIVE_OLD) != 0);
}

struct batch_needs batch_needs_of(struct slice command)
{
    struct byte_reader reader = {.at = command.bytes, .left = command.size};
    struct batch_command outer = batch_read(&reader);
    if (outer.kind != BATCH_TRANSACTION) {
        return (struct batch_needs){1, batch_gives_value(&outer) ? 1 : 0};
    }
    struct batch_needs needs = {.format = 2};
    for (uint32_t i = 0;
         i < outer.n_arguments && needs.n_values < BATCH_MAX_VALUES; i++) {
        struct batch_command inner = batch_read_inner(&outer);
        needs.n_values += batch_gives_value(&inner) ? 1 : 0;
    }
    return needs;
}

bool batch_add_needs(struct batch_needs *needs, struct batch_needs more)
{
    if (needs->n_values + more.n_values > BATCH_MAX_VALUES) {
        return false;
    }
    needs->n_values += more.n_values;
    needs->format = more.format > needs->format ? more.format : needs->format;
    return true;
}

/* Returns whether a command has the arguments of its kind, and may be here. */
static bool fits(const struct batch_command *command, bool is_inner)
{
    struct byte_reader arguments = command->arguments;
    uint32_t n = command->n_arguments;
    size_t first = read_slice(&arguments).size;
    size_t second = n > 1 ? read_slice(&arguments).size : 0;
    switch ((enum batch_kind)command->kind) {
    case BATCH_SET:
        return n == 2;
    case BATCH_DELETE:
        return n >= 1;
    case BATCH_ADD:
        return n == 1 || (n == 2 && second == 8);
    case BATCH_JOIN:
        return !is_inner && n == 2 && first < BATCH_MAX_ADDRESS && second == 8;
    case BATCH_LEAVE:
        return !is_inner && n == 1 && first == 8;
    case BATCH_GET:
    case BATCH_REPLY:
        return is_inner && n == 1;
    case BATCH_RECOVER: /* no running server proposes this */
    case BATCH_TRANSACTION:
        break;
    }
    return false;
}

static bool transaction_fits(struct batch_command *transaction)
{
    bool is_known = true;
    for (uint32_t i = 0; i < transaction->n_arguments && is_known; i++) {
        struct batch_command inner = batch_read_inner(transaction);
        is_known = !transaction->arguments.failed && fits(&inner, true);
    }
    return is_known;
}

bool batch_is_known(struct slice batch)
{
    struct byte_reader reader = {.at = batch.bytes, .left = batch.size};
    uint32_t format = read_32(&reader);
    bool is_known = format >= 1 && format <= BATCH_FORMAT && reader.left > 0;
    while (reader.left > 0 && is_known) {
        struct batch_command command = batch_read(&reader);
        is_known =
            !reader.failed && (command.kind == BATCH_TRANSACTION
                                   ? format >= 2 && transaction_fits(&command)
                                   : fits(&command, false));
    }
    return is_known;
}
