/* Serializes raftkv's state machine for snapshots: the format, then the
 * key-value pairs, servers and sessions, each list preceded by its length. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "tools/server/machine.h"

#define IMAGE_FORMAT 1u /* version of this layout */

#define SERVER_RECORD_SIZE ((size_t)8 + 1 + BATCH_MAX_ADDRESS)

size_t machine_image_size(const struct machine *machine)
{
    size_t size = 4 + 8 + 8 * machine->map.n_items + machine->map.n_bytes + 4 +
                  SERVER_RECORD_SIZE * machine->n_servers + 4 +
                  20 * machine->n_sessions;
    for (size_t i = 0; i < machine->n_sessions; i++) {
        size += machine->sessions[i].replies.size;
    }
    return size;
}

void machine_image(const struct machine *machine, struct buffer *out)
{
    buffer_add_32(out, IMAGE_FORMAT);
    buffer_add_64(out, machine->map.n_items);
    for (const struct map_item *item = map_next(&machine->map, NULL);
         item != NULL; item = map_next(&machine->map, item)) {
        buffer_add_slice(out, map_key(item));
        buffer_add_slice(out, map_value(item));
    }
    buffer_add_32(out, (uint32_t)machine->n_servers);
    for (size_t i = 0; i < machine->n_servers; i++) {
        const struct machine_server *server = &machine->servers[i];
        buffer_add_64(out, server->identity);
        buffer_add_8(out, server->is_gone ? 1 : 0);
        buffer_add(out, server->address, sizeof server->address);
    }
    buffer_add_32(out, (uint32_t)machine->n_sessions);
    for (size_t i = 0; i < machine->n_sessions; i++) {
        const struct machine_session *session = &machine->sessions[i];
        buffer_add_64(out, session->name);
        buffer_add_64(out, session->sequence);
        buffer_add_slice(out, buffer_slice(&session->replies));
    }
}

static void load_servers(struct machine *machine, struct byte_reader *reader)
{
    size_t n = read_32(reader);
    if (reader->failed || n > reader->left / SERVER_RECORD_SIZE) {
        reader->failed = true;
        return;
    }
    machine->n_servers = n;
    machine->servers = memory_resize(NULL, n * sizeof *machine->servers);
    for (size_t i = 0; i < n; i++) {
        struct machine_server *server = &machine->servers[i];
        server->identity = read_64(reader);
        server->is_gone = read_8(reader) != 0;
        memcpy(server->address, reader->at, sizeof server->address);
        server->address[sizeof server->address - 1] = '\0';
        reader->at += sizeof server->address;
        reader->left -= sizeof server->address;
    }
}

static void load_sessions(struct machine *machine, struct byte_reader *reader)
{
    size_t n = read_32(reader);
    if (reader->failed || n > reader->left / 20) {
        reader->failed = true;
        return;
    }
    machine->n_sessions = n;
    machine->sessions =
        n == 0 ? NULL : memory_new(n * sizeof *machine->sessions);
    for (size_t i = 0; i < n; i++) {
        struct machine_session *session = &machine->sessions[i];
        session->name = read_64(reader);
        session->sequence = read_64(reader);
        struct slice replies = read_slice(reader);
        buffer_add(&session->replies, replies.bytes, replies.size);
    }
}

void machine_load(struct machine *machine, struct slice image)
{
    struct byte_reader reader = {.at = image.bytes, .left = image.size};
    machine_free(machine);
    if (image.size == 0) {
        return;
    }
    bool is_known = read_32(&reader) == IMAGE_FORMAT;
    uint64_t n_items = read_64(&reader);
    for (uint64_t i = 0; i < n_items && is_known && !reader.failed; i++) {
        struct slice key = read_slice(&reader);
        struct slice value = read_slice(&reader);
        map_set(&machine->map, key, value);
    }
    load_servers(machine, &reader);
    load_sessions(machine, &reader);
    if (!is_known || reader.failed || reader.left > 0) {
        fprintf(stderr, "raftkv: a snapshot is of a later version of raftkv; "
                        "start this server with that\n");
        exit(EXIT_FAILURE);
    }
}
