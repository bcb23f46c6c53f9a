/* Describes clients' keys, values and operations as text. Keys and values are
 * ids of byte strings (0: no value). A list is a value made of appended
 * parts. */
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "sim/checks/model/kv.h"
#include "sim/engine/clients/internal.h"

const struct sim_history *sim_clients_history(const struct sim_clients *clients)
{
    return clients->history;
}

const uint8_t *sim_clients_key(const struct sim_clients *clients, uint64_t key,
                               uint32_t *size)
{
    return sim_intern_bytes(clients->keys, key, size);
}

const uint8_t *sim_clients_value(const struct sim_clients *clients,
                                 uint64_t value, uint32_t *size)
{
    *size = 0;
    return value == 0 ? NULL : sim_intern_bytes(clients->values, value, size);
}

static const struct sim_clients *
clients_of(const struct sim_history_words *base)
{
    return ((const struct sim_clients_words *)base)->clients;
}

static const char *key_text(const struct sim_history_words *base, uint64_t key,
                            char *text, size_t size)
{
    char shown[SIM_COMMAND_MAX_SHOWN + 1];
    uint32_t key_size;
    const uint8_t *bytes =
        sim_intern_bytes(clients_of(base)->keys, key, &key_size);
    if (sim_command_show(bytes, key_size, shown)) {
        snprintf(text, size, "%s", shown);
    } else {
        snprintf(text, size, "number %" PRIu64, key);
    }
    return text;
}

static bool has_known_writer(const struct sim_clients *clients, uint64_t value)
{
    return value != 0 && *sim_intern_note(clients->values, value) != NO_WRITER;
}

uint64_t clients__pop_last_part(const struct sim_clients *clients,
                                const uint8_t *bytes, uint32_t *size)
{
    uint32_t from = 0;
    uint64_t part = sim_intern_find(clients->values, bytes, *size);
    if (!has_known_writer(clients, part) && clients->service_appends &&
        *size > PART_BYTES) {
        from = *size - PART_BYTES;
        part = sim_intern_find(clients->values, bytes + from, PART_BYTES);
    }
    *size = from;
    return has_known_writer(clients, part) ? part : 0;
}

/* Returns "v3+v7+v9" for a list of several written values, or else "". A long
 * list loses its beginning. */
static struct sim_phrase list_text(const struct sim_clients *clients,
                                   uint64_t value)
{
    struct sim_phrase phrase = {""};
    uint32_t size;
    const uint8_t *bytes = sim_clients_value(clients, value, &size);
    while (size > 0 && !has_known_writer(clients, value)) {
        uint64_t part = clients__pop_last_part(clients, bytes, &size);
        if (part == 0) {
            return (struct sim_phrase){""};
        }
        if (strlen(phrase.text) + sizeof "...+v4294967295+" > sizeof phrase) {
            return sim_phrase("...+%s", phrase.text);
        }
        phrase = sim_phrase("v%" PRIu64 "%s%s", part,
                            phrase.text[0] != '\0' ? "+" : "", phrase.text);
    }
    return phrase;
}

static const char *value_text(const struct sim_history_words *base,
                              uint64_t value, char *text, size_t size)
{
    char shown[SIM_COMMAND_MAX_SHOWN + 1];
    uint32_t value_size;
    const uint8_t *bytes =
        sim_intern_bytes(clients_of(base)->values, value, &value_size);
    struct sim_phrase list = list_text(clients_of(base), value);
    if (list.text[0] != '\0') {
        snprintf(text, size, "%s", list.text);
    } else if (sim_command_show(bytes, value_size, shown)) {
        snprintf(text, size, "v%" PRIu64 " = %s", value, shown);
    } else {
        snprintf(text, size, "v%" PRIu64, value);
    }
    return text;
}

static const char *writer_text(const struct sim_history_words *base,
                               uint64_t value, char *text, size_t size)
{
    const struct sim_clients *clients = clients_of(base);
    uint32_t writer = *sim_intern_note(clients->values, value);
    if (list_text(clients, value).text[0] != '\0') {
        return "";
    }
    if (writer == NO_WRITER) {
        snprintf(text, size, " (written by nobody%s)",
                 clients->dropped_values ? ", or long ago" : "");
    } else {
        snprintf(text, size, " (written by client %u)", writer);
    }
    return text;
}

struct sim_clients_words sim_clients_words(const struct sim_clients *clients)
{
    return (struct sim_clients_words){
        .base =
            {
                .key = key_text,
                .value = value_text,
                .origin = writer_text,
                .legend = "v1, v2 ... are the values in the order in which "
                          "clients first sent them, also in the trace",
            },
        .clients = clients,
    };
}

const char *sim_clients_describe(const struct sim_clients *clients,
                                 uint32_t operation, char *text)
{
    struct sim_clients_words phrase = sim_clients_words(clients);
    return sim_history_describe(clients->history, operation, &phrase.base, text,
                                SIM_OPERATION_TEXT_SIZE);
}
