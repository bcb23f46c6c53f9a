#include "sim/engine/clients/misread.h"

#include <string.h>

#include "sim/engine/clients/internal.h"

/* Returns the next write of the key from `*id` on, or NULL. */
static const struct sim_history_operation *
next_write(const struct sim_history *history, uint64_t key, uint32_t *id)
{
    while ((*id = sim_history_next(history, *id)) <
           sim_history_count(history)) {
        const struct sim_history_operation *at =
            sim_history_get(history, (*id)++);
        if (at->request.kind == SIM_HISTORY_WRITE && at->request.key == key) {
            return at;
        }
    }
    return NULL;
}

bool sim_clients_is_list(const struct sim_clients *clients, uint64_t key)
{
    const struct sim_history_operation *write;
    for (uint32_t id = 0; (write = next_write(clients->history, key, &id));) {
        if (write->request.appends) {
            return true;
        }
    }
    return false;
}

uint32_t clients__count_part(const struct sim_clients *clients, uint64_t list,
                             uint64_t part)
{
    uint32_t size;
    uint32_t part_size;
    const uint8_t *bytes = sim_clients_value(clients, list, &size);
    const uint8_t *wanted = sim_clients_value(clients, part, &part_size);
    uint32_t count = 0;
    for (; size >= part_size; size -= part_size) {
        count += memcmp(bytes + (size - part_size), wanted, part_size) == 0;
    }
    return count;
}

static uint64_t end_of(const struct sim_history_operation *operation)
{
    return operation->outcome == SIM_HISTORY_RETURNED ? operation->returned
                                                      : UINT64_MAX;
}

/* Returns the latest moment at which a write that is not an append can have
 * taken effect, of those that began before the read ended: any such write, or
 * only one of the value that was read. It is 0 without one. */
static uint64_t last_put(const struct sim_history *history,
                         const struct sim_history_operation *read, bool is_any)
{
    const struct sim_history_operation *put;
    uint64_t last = 0;
    for (uint32_t id = 0;
         (put = next_write(history, read->request.key, &id));) {
        if (!put->request.appends && put->outcome != SIM_HISTORY_FAILED &&
            put->invoked < read->returned && end_of(put) > last &&
            (is_any || put->request.value == read->result.value)) {
            last = end_of(put);
        }
    }
    return last;
}

struct sim_misread sim_misread_of(const struct sim_clients *clients,
                                  const struct sim_history_operation *read)
{
    const struct sim_history *history = clients->history;
    const struct sim_history_operation *write;
    struct sim_misread found = {SIM_MISREAD_NONE, 0, 0};
    if (read->request.kind != SIM_HISTORY_READ) {
        return found;
    }
    uint64_t seen = read->result.value;
    uint64_t written = last_put(history, read, false);
    uint64_t replaced = last_put(history, read, true);
    for (uint32_t id = 0;
         (write = next_write(history, read->request.key, &id));) {
        uint64_t value = write->request.value;
        bool is_over = end_of(write) < read->invoked;
        if (!write->request.appends) {
            if (value == seen && seen != 0 && written == 0 &&
                write->outcome == SIM_HISTORY_FAILED) {
                return (struct sim_misread){SIM_MISREAD_DIRTY, value, id - 1};
            }
            if (value == 0 && seen != 0 && is_over && written != 0 &&
                written < write->invoked) {
                found =
                    (struct sim_misread){SIM_MISREAD_CAME_BACK, seen, id - 1};
            }
            continue;
        }
        uint32_t count = clients__count_part(clients, seen, value);
        if (count > 1) {
            return (struct sim_misread){SIM_MISREAD_TWICE, value, id - 1};
        }
        if (count > 0 && write->outcome == SIM_HISTORY_FAILED) {
            return (struct sim_misread){SIM_MISREAD_REFUSED, value, id - 1};
        }
        if (count == 0 && is_over && replaced < write->invoked) {
            found = (struct sim_misread){SIM_MISREAD_MISSING, value, id - 1};
        }
    }
    return found;
}
