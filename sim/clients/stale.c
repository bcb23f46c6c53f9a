/* Judges the reads of a service that declares that they may be stale.
 *
 * Such a read may return any value that its key has had, so the history excuses
 * it. Two reads are not excused, and fail the history: one of a value that no
 * client wrote, or whose write was refused; and a last read that still misses
 * an acknowledged write, although the reader has been asking one node after the
 * other for the whole time that the scenario allows for progress. */
#include "sim/clients/internal.h"
#include "sim/clients/service.h"

void sim_clients_allow_stale_reads(struct sim_clients *clients,
                                   uint64_t patience_us)
{
    clients->has_stale_reads = true;
    clients->stale_for_us = patience_us;
    sim_history_keep(clients->history, 0); /* Any old value may come back. */
}

static bool may_write(const struct sim_history_operation *operation,
                      uint64_t key)
{
    return operation->request.kind == SIM_HISTORY_WRITE &&
           operation->request.key == key &&
           operation->outcome != SIM_HISTORY_FAILED;
}

static bool was_written(const struct sim_history *history, uint64_t key,
                        uint64_t value)
{
    for (size_t id = sim_history_count(history); value != 0 && id > 0; id--) {
        const struct sim_history_operation *write =
            sim_history_get(history, (uint32_t)id - 1);
        if (may_write(write, key) && write->request.value == value) {
            return true;
        }
    }
    return value == 0;
}

/* Returns whether an acknowledged write lies wholly between all writes of the
 * value and the read. */
static bool was_replaced(const struct sim_history *history,
                         const struct sim_history_operation *read,
                         uint64_t value)
{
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
        if (write->request.value == value) {
            written = over > written ? over : written;
        } else if (over < read->invoked) {
            replaced = write->invoked;
        }
    }
    return replaced > written;
}

bool clients__excuse_read(struct sim_clients *clients, struct client *client,
                          uint32_t operation, uint64_t value)
{
    const struct sim_history_operation *read =
        sim_history_get(clients->history, operation);
    client->reads_again = false;
    if (!was_written(clients->history, read->request.key, value)) {
        return false;
    }
    if (client->name != READER ||
        !was_replaced(clients->history, read, value)) {
        return true;
    }
    client->reads_again =
        read->invoked_us < client->since_us + clients->stale_for_us;
    clients->has_lost_write = clients->has_lost_write || !client->reads_again;
    return client->reads_again;
}
