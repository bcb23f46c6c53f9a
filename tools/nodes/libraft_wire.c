#include <string.h>

#include "tools/nodes/libraft.h"

#define COPY(field)                                                            \
    (to != NULL                                                                \
         ? bytes_put_number(to, message->field)                                \
         : (void)(message->field =                                             \
                      (__typeof__(message->field))bytes_get_number(from)))

/* A message is its type, and then its numbers in the order of its struct. This
 * writes them, or without `to` reads them. False for another type. */
static bool copy_numbers(struct raft_message *message, struct bytes *to,
                         struct reader *from)
{
    switch (message->type) {
    case RAFT_IO_REQUEST_VOTE:
        COPY(request_vote.term);
        COPY(request_vote.candidate_id);
        COPY(request_vote.last_log_index);
        COPY(request_vote.last_log_term);
        COPY(request_vote.disrupt_leader);
        COPY(request_vote.pre_vote);
        return true;
    case RAFT_IO_REQUEST_VOTE_RESULT:
        COPY(request_vote_result.term);
        COPY(request_vote_result.vote_granted);
        COPY(request_vote_result.pre_vote);
        return true;
    case RAFT_IO_APPEND_ENTRIES:
        COPY(append_entries.term);
        COPY(append_entries.prev_log_index);
        COPY(append_entries.prev_log_term);
        COPY(append_entries.leader_commit);
        return true;
    case RAFT_IO_APPEND_ENTRIES_RESULT:
        COPY(append_entries_result.term);
        COPY(append_entries_result.rejected);
        COPY(append_entries_result.last_log_index);
        return true;
    case RAFT_IO_INSTALL_SNAPSHOT:
        COPY(install_snapshot.term);
        COPY(install_snapshot.last_index);
        COPY(install_snapshot.last_term);
        COPY(install_snapshot.conf_index);
        return true;
    case RAFT_IO_TIMEOUT_NOW:
        COPY(timeout_now.term);
        COPY(timeout_now.last_log_index);
        COPY(timeout_now.last_log_term);
        return true;
    default:
        return false;
    }
}

static void put_entries(const struct raft_append_entries *p, struct bytes *to)
{
    bytes_put_number(to, p->n_entries);
    for (unsigned i = 0; i < p->n_entries; i++) {
        const struct raft_entry *entry = &p->entries[i];
        bytes_put_number(to, entry->term);
        bytes_put_number(to, entry->type);
        bytes_put_number(to, entry->buf.len);
        bytes_put(to, entry->buf.base, entry->buf.len);
    }
}

void wire_encode(const struct raft_message *message, struct bytes *to)
{
    const struct raft_install_snapshot *snapshot = &message->install_snapshot;
    struct raft_message copy = *message;
    uint8_t type = (uint8_t)message->type;
    bytes_put(to, &type, 1);
    copy_numbers(&copy, to, NULL);
    if (type == RAFT_IO_APPEND_ENTRIES) {
        put_entries(&message->append_entries, to);
    } else if (type == RAFT_IO_INSTALL_SNAPSHOT) {
        wire_put_configuration(&snapshot->conf, to);
        bytes_put_number(to, snapshot->data.len);
        bytes_put(to, snapshot->data.base, snapshot->data.len);
    }
#ifdef RAFT_VERSION_NUMBER /* In 0.22, each kind begins with a version. */
    bytes_put_number(to, message->request_vote.version);
#endif
}

/* All payloads in one block, as libraft expects: the batch of each entry. */
static bool get_entries(struct reader *reader, struct raft_append_entries *p)
{
    uint64_t n = bytes_get_number(reader);
    if (!reader->good || n > reader->left) {
        return false;
    }
    p->n_entries = (unsigned)n;
    p->entries = n == 0 ? NULL : raft_calloc(n, sizeof *p->entries);
    uint8_t *batch = n == 0 ? NULL : raft_malloc(reader->left + 1);
    uint8_t *at = batch;
    for (uint64_t i = 0; i < n; i++) {
        struct raft_entry *entry = &p->entries[i];
        entry->term = bytes_get_number(reader);
        entry->type = (unsigned short)bytes_get_number(reader);
        entry->buf.len = bytes_get_number(reader);
        const uint8_t *payload = bytes_get(reader, entry->buf.len);
        if (payload == NULL) {
            return false;
        }
        memcpy(at, payload, entry->buf.len);
        entry->buf.base = at;
        entry->batch = batch;
        at += entry->buf.len;
    }
    return reader->good;
}

static bool get_snapshot(struct reader *reader, struct raft_install_snapshot *p)
{
    if (!reader->good || !wire_get_configuration(reader, &p->conf)) {
        return false;
    }
    p->data.len = bytes_get_number(reader);
    const uint8_t *data = bytes_get(reader, p->data.len);
    p->data.base = data == NULL ? NULL : raft_malloc(p->data.len + 1);
    if (p->data.base != NULL) {
        memcpy(p->data.base, data, p->data.len);
    }
    return reader->good;
}

bool wire_decode(const uint8_t *bytes, size_t size,
                 struct raft_message *message)
{
    struct reader reader = {bytes, size, true};
    memset(message, 0, sizeof *message);
    const uint8_t *type = bytes_get(&reader, 1);
    message->type = type == NULL ? 0 : *type;
    if (!copy_numbers(message, NULL, &reader) ||
        (message->type == RAFT_IO_APPEND_ENTRIES &&
         !get_entries(&reader, &message->append_entries)) ||
        (message->type == RAFT_IO_INSTALL_SNAPSHOT &&
         !get_snapshot(&reader, &message->install_snapshot))) {
        return false;
    }
#ifdef RAFT_VERSION_NUMBER
    message->request_vote.version = (unsigned char)bytes_get_number(&reader);
#endif
    return reader.good;
}
