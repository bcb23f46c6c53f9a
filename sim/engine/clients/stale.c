/* Checks the reads of a node's key-value service that declares them stale.
 *
 * Such a read may return any value that its key has had, so it is exempt from
 * the linearizability check. These are not exempt: a read of a value that no
 * client wrote, whose write is refused, or that has an append twice; and a
 * final read that misses an acknowledged write even after retries at all nodes
 * for the whole progress timeout. Keys and values are ids of byte strings (0:
 * no value). A value's parts are the value last set, and each append since. */
#include "sim/engine/clients/internal.h"
#include "sim/engine/clients/service.h"

void sim_clients_allow_stale_reads(struct sim_clients *clients,
                                   uint64_t timeout_us)
{
    clients->has_stale_reads = true;
    clients->stale_for_us = timeout_us;
    sim_history_keep(clients->history, 0); /* Any old value may come back. */
}

static bool may_write(const struct sim_history_operation *operation,
                      uint64_t key)
{
    return operation->request.kind == SIM_HISTORY_WRITE &&
           operation->request.key == key &&
           operation->outcome != SIM_HISTORY_FAILED;
}

/* Returns a write of the value that may have taken effect, or NULL. */
static const struct sim_history_operation *
find_write(const struct sim_history *history, uint64_t key, uint64_t value)
{
    for (size_t id = sim_history_count(history); value != 0 && id > 0; id--) {
        const struct sim_history_operation *write =
            sim_history_get(history, (uint32_t)id - 1);
        if (may_write(write, key) && write->request.value == value) {
            return write;
        }
    }
    return NULL;
}

/* Returns whether the value is made of writes that may have taken effect, each
 * at most once. Sets `*first` to what the key had before the appends. */
static bool was_written(const struct sim_clients *clients, uint64_t key,
                        uint64_t value, uint64_t *first)
{
    uint32_t size;
    const uint8_t *bytes = sim_clients_value(clients, value, &size);
    *first = 0;
    for (bool has_more = value != 0; has_more; has_more = size > 0) {
        uint64_t part = clients__pop_last_part(clients, bytes, &size);
        const struct sim_history_operation *write =
            find_write(clients->history, key, part);
        if (write == NULL ||
            (write->request.appends
                 ? clients__count_part(clients, value, part) > 1
                 : size > 0)) {
            return false;
        }
        *first = write->request.appends ? 0 : part;
    }
    return true;
}

/* Returns whether the value lacks an acknowledged write that lies wholly
 * between the read and all writes of the value's `first` part. */
static bool was_replaced(const struct sim_clients *clients,
                         const struct sim_history_operation *read,
                         uint64_t value, uint64_t first)
{
    const struct sim_history *history = clients->history;
    uint64_t written = 0;
    uint64_t replaced = 0;
    for (uint32_t id = 0; id < sim_history_count(history); id++) {
        const struct sim_history_operation *write =
            sim_history_get(history, id);
        uint64_t over = write->outcome == SIM_HISTORY_RETURNED ? write->returned
                                                               : UINT64_MAX;
        if (!may_write(write, read->request.key)) {
            continue;
        }
        if (write->request.appends &&
            clients__count_part(clients, value, write->request.value) > 0) {
            continue;
        }
        if (write->request.value == first) {
            written = over > written ? over : written;
        } else if (over < read->invoked) {
            replaced = write->invoked;
        }
    }
    return replaced > written;
}

bool clients__exempt_read(struct sim_clients *clients, struct client *client,
                          uint32_t operation, uint64_t value)
{
    const struct sim_history_operation *read =
        sim_history_get(clients->history, operation);
    uint64_t first;
    client->reads_again = false;
    if (!was_written(clients, read->request.key, value, &first)) {
        return false;
    }
    if (client->name != READER || !was_replaced(clients, read, value, first)) {
        return true;
    }
    client->reads_again =
        read->invoked_us < client->since_us + clients->stale_for_us;
    clients->has_lost_write = clients->has_lost_write || !client->reads_again;
    return client->reads_again;
}

void clients__revoke_exemptions(struct sim_clients *clients, uint32_t write)
{
    struct sim_history *history = clients->history;
    const struct sim_history_operation *refused =
        sim_history_get(history, write);
    uint64_t key = refused->request.key;
    uint64_t first;
    for (uint32_t id = 0; id < sim_history_count(history); id++) {
        const struct sim_history_operation *read = sim_history_get(history, id);
        if (read->result.is_excused && read->request.key == key &&
            read->returned > refused->invoked &&
            !was_written(clients, key, read->result.value, &first)) {
            sim_history_revoke_excuse(history, id);
        }
    }
}
