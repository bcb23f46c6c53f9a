#include "tools/server/machine.h"

#include <assert.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "raft/bytes.h"
#include "tools/server/resp.h"

/* Longer answers are not kept; a repeated request gets an error. */
#define MAX_KEPT_REPLIES ((size_t)64 << 10)

/* --- servers -------------------------------------------------------------- */

const struct machine_server *machine_server(const struct machine *machine,
                                            raft_id id)
{
    return id >= 1 && id <= machine->n_servers &&
                   !machine->servers[id - 1].is_gone
               ? &machine->servers[id - 1]
               : NULL;
}

bool machine_has_left(const struct machine *machine, raft_id id)
{
    return id <= machine->n_servers && machine_server(machine, id) == NULL;
}

static size_t count_present(const struct machine *machine)
{
    size_t present = 0;
    for (size_t i = 0; i < machine->n_servers; i++) {
        present += machine->servers[i].is_gone ? 0 : 1;
    }
    return present;
}

/* Returns true, with a reply, if this server has joined or must not join. */
static bool is_known(const struct machine *machine,
                     const struct machine_server *server, struct buffer *out)
{
    for (size_t i = 0; i < machine->n_servers; i++) {
        const struct machine_server *other = &machine->servers[i];
        if (other->identity == server->identity && !other->is_gone) {
            resp_integer(out, (int64_t)i + 1);
            return true;
        }
        if (other->identity == server->identity) {
            resp_error(out,
                       "ERR server %zu was removed; join with a new folder",
                       i + 1);
            return true;
        }
        if (!other->is_gone && strcmp(other->address, server->address) == 0) {
            resp_error(out,
                       "ERR %s is the address of server %zu; if that one lost "
                       "its folder, remove it first: raftkv remove %zu",
                       server->address, i + 1, i + 1);
            return true;
        }
    }
    return false;
}

static struct machine_server read_server(struct batch_command *command)
{
    struct slice address = read_slice(&command->arguments);
    struct machine_server server = {.identity = batch_read_number(command)};
    assert(address.size < sizeof server.address);
    memcpy(server.address, address.bytes, address.size);
    return server;
}

static void join(struct machine *machine, struct batch_command *command,
                 struct buffer *out)
{
    struct machine_server server = read_server(command);
    if (is_known(machine, &server, out)) {
        return;
    }
    if ((machine->n_servers == 0) !=
        ((command->flags & BATCH_BOOTSTRAP) != 0)) {
        resp_error(out, "TRYAGAIN the cluster is being founded");
        return;
    }
    if (count_present(machine) == MACHINE_MAX_SERVERS) {
        resp_error(out, "ERR the cluster has %u servers, the most there can be",
                   MACHINE_MAX_SERVERS);
        return;
    }
    machine->servers = memory_resize(machine->servers,
                                     (machine->n_servers + 1) * sizeof server);
    machine->servers[machine->n_servers] = server;
    machine->n_servers++;
    machine->n_changes++;
    resp_integer(out, (int64_t)machine->n_servers);
}

static void leave(struct machine *machine, struct batch_command *command,
                  struct buffer *out)
{
    uint64_t id = batch_read_number(command);
    if (id < 1 || id > machine->n_servers) {
        resp_error(out, "ERR there is no server %" PRIu64, id);
    } else if (machine_server(machine, id) != NULL &&
               count_present(machine) == 1) {
        resp_error(out, "ERR server %" PRIu64 " is the only one", id);
    } else {
        machine->servers[id - 1].is_gone = true;
        machine->n_changes++;
        resp_line(out, "OK");
    }
}

/* Makes this server the only one, whatever the list says: the log may end
 * before it had joined, or after it was removed. */
static void stay_alone(struct machine *machine, struct batch_command *command,
                       struct buffer *out)
{
    struct machine_server server = read_server(command);
    uint64_t id = batch_read_number(command);
    if (machine->n_servers < id) {
        machine->servers =
            memory_resize(machine->servers, id * sizeof *machine->servers);
        memset(machine->servers + machine->n_servers, 0,
               (id - machine->n_servers) * sizeof *machine->servers);
        machine->n_servers = id;
    }
    for (size_t i = 0; i < machine->n_servers; i++) {
        machine->servers[i].is_gone = true;
    }
    machine->servers[id - 1] = server;
    machine->n_changes++;
    resp_line(out, "OK");
}

/* --- entries -------------------------------------------------------------- */

static void apply_command(struct machine *machine,
                          struct batch_command *command, size_t *room,
                          struct buffer *out)
{
    switch ((enum batch_kind)command->kind) {
    case BATCH_SET:
    case BATCH_DELETE:
    case BATCH_ADD:
    case BATCH_TRANSACTION:
        keys_apply(&machine->map, command, room, out);
        return;
    case BATCH_JOIN:
        join(machine, command, out);
        return;
    case BATCH_LEAVE:
        leave(machine, command, out);
        return;
    case BATCH_RECOVER:
        stay_alone(machine, command, out);
        return;
    case BATCH_GET:
    case BATCH_REPLY:
        break;
    }
    command->arguments.failed = true;
}

/* Ends the process: a server must not go on if it cannot apply an entry. */
static void refuse_entry(uint64_t index)
{
    fprintf(stderr,
            "raftkv: entry %" PRIu64 " of the log is of a later version of "
            "raftkv; start this server with that\n",
            index);
    exit(EXIT_FAILURE);
}

static void apply_batch(struct machine *machine, uint64_t index,
                        struct slice batch)
{
    struct byte_reader reader = {.at = batch.bytes, .left = batch.size};
    struct buffer *out = &machine->replies;
    size_t room = BATCH_MAX_VALUE_BYTES;
    uint32_t format = read_32(&reader);
    if (format < 1 || format > BATCH_FORMAT) {
        refuse_entry(index);
    }
    while (reader.left > 0 && !reader.failed) {
        struct batch_command command = batch_read(&reader);
        size_t begin = out->size;
        buffer_add_32(out, 0);
        if (!reader.failed) {
            apply_command(machine, &command, &room, out);
        }
        reader.failed = reader.failed || command.arguments.failed;
        raft__put32(out->bytes + begin, (uint32_t)(out->size - begin - 4));
    }
    if (reader.failed) {
        refuse_entry(index);
    }
}

static struct machine_session *find_session(struct machine *machine,
                                            uint64_t name)
{
    size_t first = 0;
    size_t last = machine->n_sessions;
    while (first < last) {
        size_t middle = first + (last - first) / 2;
        if (machine->sessions[middle].name < name) {
            first = middle + 1;
        } else {
            last = middle;
        }
    }
    return first < machine->n_sessions && machine->sessions[first].name == name
               ? &machine->sessions[first]
               : NULL;
}

static void open_session(struct machine *machine, uint64_t name,
                         uint64_t closed)
{
    struct machine_session *old = find_session(machine, closed);
    if (old != NULL) {
        buffer_free(&old->replies);
        size_t after =
            machine->n_sessions - (size_t)(old - machine->sessions) - 1;
        memmove(old, old + 1, after * sizeof *old);
        machine->n_sessions--;
    }
    machine->sessions =
        memory_resize(machine->sessions,
                      (machine->n_sessions + 1) * sizeof *machine->sessions);
    machine->sessions[machine->n_sessions] =
        (struct machine_session){.name = name};
    machine->n_sessions++;
}

static struct slice apply_in_session(struct machine *machine, uint64_t index,
                                     const struct raft_entry *entry)
{
    struct machine_session *session = find_session(machine, entry->session);
    struct buffer *replies = &machine->replies;
    assert(session != NULL);
    if (entry->verdict == RAFT_REPEATED) {
        return session->sequence == entry->sequence
                   ? buffer_slice(&session->replies)
                   : (struct slice){0};
    }
    replies->size = 0;
    apply_batch(machine, index, (struct slice){entry->data, entry->size});
    session->sequence = entry->sequence;
    session->replies.size = 0;
    if (replies->size <= MAX_KEPT_REPLIES) {
        buffer_add(&session->replies, replies->bytes, replies->size);
    }
    return buffer_slice(replies);
}

struct slice machine_apply(struct machine *machine, uint64_t index,
                           const struct raft_entry *entry)
{
    if (machine->replies.capacity > RESP_MAX_BYTES) {
        buffer_free(&machine->replies);
    }
    switch (entry->kind) {
    case RAFT_ENTRY_COMMAND:
        return entry->verdict == RAFT_EXPIRED
                   ? (struct slice){0}
                   : apply_in_session(machine, index, entry);
    case RAFT_ENTRY_SESSION:
        open_session(machine, index, entry->session);
        break;
    case RAFT_ENTRY_NOOP:
    case RAFT_ENTRY_CONFIGURATION:
        break;
    }
    return (struct slice){0};
}

void machine_free(struct machine *machine)
{
    map_free(&machine->map);
    for (size_t i = 0; i < machine->n_sessions; i++) {
        buffer_free(&machine->sessions[i].replies);
    }
    memory_resize(machine->sessions, 0);
    memory_resize(machine->servers, 0);
    buffer_free(&machine->replies);
    *machine = (struct machine){.n_changes = machine->n_changes + 1};
}
