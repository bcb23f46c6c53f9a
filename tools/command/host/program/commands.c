/* Encodes and decodes commands for a program. Above its "max_command_bytes", a
 * command is replaced by a stand-in of that size: a mark, the command's number
 * in the run, and as much of its end as fits. raftsim maps an undamaged
 * stand-in back wherever the program shows it. */
#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/bytes.h"
#include "sim/base/hex.h"
#include "sim/base/intern.h"
#include "sim/base/numbers.h"
#include "tools/command/host/program/internal.h"

/* Neither a client's command nor a text in UTF-8 begins with this byte. */
#define STAND_IN_MARK 0xffu

#define COMMAND_NUMBER_BYTES (PROGRAM_MIN_COMMAND_BYTES - 1)

void program__put_command(struct program_node *node, const char *name,
                          const uint8_t *bytes, uint32_t size)
{
    uint64_t limit = node->program->limits.max_command_bytes;
    if (limit == 0 || size <= limit) {
        sim_json_put_bytes(&node->line, name, bytes, size);
        return;
    }
    assert(limit >= PROGRAM_MIN_COMMAND_BYTES);
    uint64_t number = sim_intern_add(node->long_commands, bytes, size);
    assert(number <= UINT32_MAX);
    uint8_t *stand_in = sim_calloc((size_t)limit, 1);
    memcpy(stand_in, bytes + (size - limit), (size_t)limit);
    stand_in[0] = STAND_IN_MARK;
    sim_put_le(stand_in + 1, number, COMMAND_NUMBER_BYTES);
    sim_json_put_bytes(&node->line, name, stand_in, (size_t)limit);
    free(stand_in);
}

/* Returns the command that the bytes stand in for, with its size, or NULL. */
static const uint8_t *original_command(const struct program_node *node,
                                       const uint8_t *bytes, uint32_t *size)
{
    uint64_t limit = node->program->limits.max_command_bytes;
    if (limit == 0 || *size != limit || bytes[0] != STAND_IN_MARK ||
        node->long_commands == NULL) {
        return NULL;
    }
    uint64_t number = sim_get_le(bytes + 1, COMMAND_NUMBER_BYTES);
    if (number == 0 || number > sim_intern_count(node->long_commands)) {
        return NULL;
    }
    size_t n_last = *size - PROGRAM_MIN_COMMAND_BYTES;
    const uint8_t *command =
        sim_intern_bytes(node->long_commands, number, size);
    return memcmp(bytes + PROGRAM_MIN_COMMAND_BYTES, command + (*size - n_last),
                  n_last) == 0
               ? command
               : NULL;
}

uint32_t program__first_command(const struct program_node *node,
                                const uint8_t *bytes, uint32_t size,
                                struct sim_command *command)
{
    uint64_t limit = node->program->limits.max_command_bytes;
    uint32_t long_size = (uint32_t)limit;
    const uint8_t *original =
        limit <= size ? original_command(node, bytes, &long_size) : NULL;
    if (original != NULL) {
        return sim_command_decode(original, long_size, command)
                   ? (uint32_t)limit
                   : 0;
    }
    uint64_t own_size = sim_command_size_at(bytes, size);
    return own_size <= size && sim_command_decode(bytes, own_size, command)
               ? (uint32_t)own_size
               : 0;
}

const uint8_t *program__decode_hex(struct program_node *node, const char *text,
                                   uint32_t *size)
{
    size_t n_digits = text == NULL ? 1 : strlen(text);
    uint8_t *bytes = program__allocate(node, n_digits / 2 + 1);
    bool good = n_digits % 2 == 0;
    size_t n_lower = good ? 2 * sim_hex_read(text, bytes) : 0;
    for (size_t i = n_lower; good && i < n_digits; i++) {
        int digit = sim_hex_digit(text[i]);
        good = digit >= 0;
        bytes[i / 2] = (uint8_t)(bytes[i / 2] << 4 | (good ? digit : 0));
    }
    *size = good ? (uint32_t)(n_digits / 2) : 0;
    uint32_t long_size = *size;
    const uint8_t *command = original_command(node, bytes, &long_size);
    if (command == NULL) {
        return good ? bytes : NULL;
    }
    *size = long_size;
    return memcpy(program__allocate(node, long_size), command, long_size);
}
