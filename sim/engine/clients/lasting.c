/* Chooses writes to a node's key-value service that no later write hides.
 *
 * Clients that overwrite a few keys heal a wrong state before they read it. So
 * some writes go to a key of their own, "c2n7" for client 2, and some of those
 * keys are deleted later. Others append to a list, "a3", which is never
 * overwritten. The same shares of the reads go to those keys.
 *
 * The workload's ordinary keys are never deleted, because one delete without an
 * answer would allow a stale read of no value. */
#include <inttypes.h>

#include "sim/base/memory.h"
#include "sim/engine/clients/internal.h"
#include "sim/engine/clients/service.h"
#include "sim/engine/random/prng.h"

/* Appends per list. The limit keeps reads small and the check quick. */
#define LIST_LENGTH 12u

static const uint8_t *
bytes_of_value(const struct sim_history_contents *contents, uint64_t value,
               uint32_t *size)
{
    return sim_intern_bytes(((const struct client_contents *)contents)->values,
                            value, size);
}

void sim_clients_offer(struct sim_clients *clients,
                       const struct sim_lasting *lasting, bool appends,
                       bool deletes)
{
    clients->lasting = *lasting;
    clients->service_appends = appends;
    clients->service_deletes = deletes;
    clients->lasting.appends_ppm = appends ? lasting->appends_ppm : 0;
    clients->lasting.deletes_ppm = deletes ? lasting->deletes_ppm : 0;
    clients->has_lasting = appends || deletes || lasting->once_ppm > 0;
    if (appends) {
        clients->contents =
            (struct client_contents){{bytes_of_value}, clients->values};
        sim_history_keep(clients->history, 0);
        sim_history_set_contents(clients->history, &clients->contents.base);
    }
}

bool sim_clients_leave_lasting_state(const struct sim_clients *clients)
{
    return clients->has_lasting;
}

struct sim_phrase clients__new_key(const struct sim_clients *clients,
                                   struct client *client)
{
    client->writes_once = true;
    return sim_phrase("c%un%u", clients__number_of(clients, client),
                      ++client->n_new_keys);
}

void clients__keep_key(struct client *client, uint64_t key)
{
    SIM_PUSH(client->own_keys, client->n_own_keys, client->own_keys_capacity,
             key);
}

static struct sim_phrase own_key_name(const struct sim_clients *clients,
                                      const struct client *client, size_t i)
{
    uint32_t size;
    const uint8_t *key = sim_clients_key(clients, client->own_keys[i], &size);
    return sim_phrase("%.*s", (int)size, (const char *)key);
}

static bool draw_chance(struct client *client, uint32_t ppm)
{
    return ppm > 0 && sim_prng_chance(&client->prng, ppm);
}

bool clients__draw_lasting(struct sim_clients *clients, struct client *client,
                           bool writes, struct sim_phrase *key)
{
    const struct sim_lasting *lasting = &clients->lasting;
    client->write_way = SIM_WRITE_SET;
    client->writes_once = false;
    if (draw_chance(client, lasting->appends_ppm)) {
        clients->n_appends += writes;
        uint64_t before = clients->n_appends > 0 ? clients->n_appends - 1 : 0;
        client->write_way = SIM_WRITE_APPEND;
        *key = sim_phrase("a%" PRIu64, before / LIST_LENGTH);
        return true;
    }
    bool deletes = draw_chance(client, lasting->deletes_ppm);
    if (!deletes && !draw_chance(client, lasting->once_ppm)) {
        return false;
    }
    if (!writes && client->n_own_keys == 0) {
        return false;
    }
    if (!writes) {
        client->read_key = (client->read_key + 1) % client->n_own_keys;
        *key = own_key_name(clients, client, client->read_key);
    } else if (deletes && client->n_deleted < client->n_own_keys) {
        /* The oldest key is the likeliest to be in every node's state. */
        client->write_way = SIM_WRITE_DELETE;
        *key = own_key_name(clients, client, client->n_deleted++);
    } else {
        *key = clients__new_key(clients, client);
    }
    return true;
}
