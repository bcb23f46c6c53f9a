/* Decodes etcd's Raft messages and membership changes (protocol buffers, see
 * raft/raftpb/raft.proto) for raftsim, and encodes the first members. */
#include <stdio.h>

#include "sim/configuration.h"
#include "sim/engine/node/describe.h"
#include "tools/nodes/etcd/node.h"

/* --- protocol buffers ----------------------------------------------------- */

struct reader {
    const uint8_t *at, *end; /* The next byte, and one past the last. */
};

/* A field: a number, or bytes. */
struct field {
    uint64_t id;     /* The field's number in raft.proto. */
    uint64_t number; /* The varint's value, or the length of `bytes`. */
    struct reader bytes;
};

static bool read_varint(struct reader *reader, uint64_t *number)
{
    *number = 0;
    for (unsigned shift = 0; shift < 64 && reader->at < reader->end;
         shift += 7) {
        uint8_t byte = *reader->at++;
        *number |= (uint64_t)(byte & 0x7f) << shift;
        if (byte < 0x80) {
            return true;
        }
    }
    return false;
}

/* Returns false at the end, and for bytes that the library does not write. */
static bool read_field(struct reader *reader, struct field *field)
{
    uint64_t key;
    *field = (struct field){0};
    if (!read_varint(reader, &key) || !read_varint(reader, &field->number)) {
        return false;
    }
    field->id = key >> 3;
    if ((key & 7) == 0) {
        return true;
    }
    if ((key & 7) != 2 ||
        field->number > (uint64_t)(reader->end - reader->at)) {
        return false;
    }
    field->bytes = (struct reader){reader->at, reader->at + field->number};
    reader->at += field->number;
    return true;
}

static struct reader reader_of(const uint8_t *bytes, size_t size)
{
    return (struct reader){bytes, size == 0 ? bytes : bytes + size};
}

/* Writes a varint at `*size` unless `bytes` is NULL, and advances `*size`. */
static void write_varint(uint8_t *bytes, size_t *size, uint64_t number)
{
    do {
        uint8_t more = number >= 0x80 ? 0x80 : 0;
        if (bytes != NULL) {
            bytes[*size] = (uint8_t)((number & 0x7f) | more);
        }
        ++*size;
        number >>= 7;
    } while (number > 0);
}

/* --- members -------------------------------------------------------------- */

/* The field numbers of raftpb.ConfState. */
enum { VOTERS = 1, LEARNERS, VOTERS_OUTGOING, LEARNERS_NEXT };

/* The field numbers of the context in ConfChangeV2, and in ConfChange. */
#define CONTEXT_OF_CHANGE 3u
#define CONTEXT_OF_OLD_CHANGE 4u

static bool read_members(struct reader reader,
                         struct sim_configuration *members)
{
    struct field field;
    *members = (struct sim_configuration){0};
    while (read_field(&reader, &field)) {
        struct sim_set *sets[] = {NULL, &members->voters, &members->learners,
                                  &members->old_voters, &members->learners};
        if (field.id > LEARNERS_NEXT) {
            continue;
        }
        if (field.id == 0 || field.number == 0 ||
            field.number > SIM_MAX_NODES) {
            return false;
        }
        sim_set_add(sets[field.id], (uint32_t)field.number);
    }
    return reader.at == reader.end;
}

/* A change holds only the difference, so its proposer puts the resulting
 * members into its context field, from which this reads them. */
bool etcd_configuration(const uint8_t *payload, size_t size,
                        struct sim_configuration *members)
{
    struct reader reader = reader_of(payload, size);
    struct field field;
    while (read_field(&reader, &field)) {
        /* Field 3 of a ConfChange is a number. */
        if (field.bytes.at != NULL && (field.id == CONTEXT_OF_CHANGE ||
                                       field.id == CONTEXT_OF_OLD_CHANGE)) {
            return read_members(field.bytes, members);
        }
    }
    return false;
}

/* `meta` has the position of the configuration's entry, then the members. */
bool etcd_snapshot_configuration(const uint8_t *meta, size_t size,
                                 struct sim_configuration *members)
{
    const size_t position_size = 16;
    return size >= position_size &&
           read_members(reader_of(meta + position_size, size - position_size),
                        members);
}

static size_t write_members(const struct sim_configuration *members,
                            uint8_t *bytes)
{
    size_t size = 0;
    for (uint32_t id = 1; id <= SIM_MAX_NODES; id++) {
        bool is_voter = sim_set_has(&members->voters, id);
        uint64_t field = is_voter ? VOTERS : LEARNERS;
        if (is_voter || sim_set_has(&members->learners, id)) {
            write_varint(bytes, &size, field << 3);
            write_varint(bytes, &size, id);
        }
    }
    return size;
}

size_t etcd_bootstrap(const struct sim_configuration *members, uint8_t *bytes)
{
    size_t size = 0;
    write_varint(bytes, &size, CONTEXT_OF_CHANGE << 3 | 2);
    write_varint(bytes, &size, write_members(members, NULL));
    return size + write_members(members, bytes == NULL ? NULL : bytes + size);
}

/* --- messages ------------------------------------------------------------- */

enum {
    MSG_APP = 3,
    MSG_APP_RESP,
    MSG_VOTE,
    MSG_VOTE_RESP,
    MSG_SNAP,
    MSG_HEARTBEAT,
    MSG_HEARTBEAT_RESP,
    MSG_TIMEOUT_NOW = 14,
    MSG_READ_INDEX,
    MSG_READ_INDEX_RESP,
    MSG_PRE_VOTE,
    MSG_PRE_VOTE_RESP,
    MSG_COUNT
};

/* The field numbers of raftpb.Message. */
enum {
    TYPE = 1,
    TERM = 4,
    LOG_TERM,
    INDEX,
    ENTRIES,
    COMMIT,
    SNAPSHOT,
    REJECT,
    REJECT_HINT,
    CONTEXT,
    N_FIELDS
};

struct message {
    uint64_t numbers[N_FIELDS]; /* Each varint, by field number; 0 if absent. */
    struct reader snapshot;     /* The encoded SNAPSHOT field. */
    uint32_t n_entries;
    bool has_context; /* It marks a read, or a vote for a leader transfer. */
};

static struct message read_message(const uint8_t *bytes, size_t size)
{
    struct reader reader = reader_of(bytes, size);
    struct message message = {{0}, {NULL, NULL}, 0, false};
    struct field field;
    while (read_field(&reader, &field)) {
        if (field.id == ENTRIES) {
            message.n_entries++;
        } else if (field.id == SNAPSHOT) {
            message.snapshot = field.bytes;
        } else if (field.id == CONTEXT) {
            message.has_context = true;
        } else if (field.id < N_FIELDS) {
            message.numbers[field.id] = field.number;
        }
    }
    return message;
}

/* Reads the snapshot's position, and the size of its image. */
static void classify_snapshot(struct reader snapshot,
                              struct sim_message *message)
{
    struct field field;
    while (read_field(&snapshot, &field)) {
        struct field inner;
        if (field.id == 1) {
            message->chunk_size = (uint32_t)field.number;
        }
        while (field.id == 2 && read_field(&field.bytes, &inner)) {
            if (inner.id == 2) {
                message->place.index = inner.number;
            } else if (inner.id == 3) {
                message->place.term = inner.number;
            }
        }
    }
}

void etcd_classify(const uint8_t *bytes, size_t size,
                   struct sim_message *message)
{
    static const enum sim_message_kind kinds[MSG_COUNT] = {
        [MSG_APP] = SIM_MESSAGE_APPEND_REQUEST,
        [MSG_APP_RESP] = SIM_MESSAGE_APPEND_RESPONSE,
        [MSG_VOTE] = SIM_MESSAGE_VOTE_REQUEST,
        [MSG_VOTE_RESP] = SIM_MESSAGE_VOTE_RESPONSE,
        [MSG_SNAP] = SIM_MESSAGE_INSTALL_REQUEST,
        [MSG_HEARTBEAT] = SIM_MESSAGE_APPEND_REQUEST,
        [MSG_HEARTBEAT_RESP] = SIM_MESSAGE_APPEND_RESPONSE,
        [MSG_TIMEOUT_NOW] = SIM_MESSAGE_TIMEOUT_NOW,
        [MSG_READ_INDEX] = SIM_MESSAGE_READ_REQUEST,
        [MSG_READ_INDEX_RESP] = SIM_MESSAGE_READ_RESPONSE,
        [MSG_PRE_VOTE] = SIM_MESSAGE_PRE_VOTE_REQUEST,
        [MSG_PRE_VOTE_RESP] = SIM_MESSAGE_PRE_VOTE_RESPONSE,
    };
    struct message read = read_message(bytes, size);
    const uint64_t *numbers = read.numbers;
    *message = (struct sim_message){.term = numbers[TERM]};
    message->kind =
        numbers[TYPE] < MSG_COUNT ? kinds[numbers[TYPE]] : SIM_MESSAGE_OTHER;
    struct sim_position position = {numbers[LOG_TERM], numbers[INDEX]};
    bool granted = numbers[REJECT] == 0;
    switch (message->kind) {
    case SIM_MESSAGE_VOTE_REQUEST:
    case SIM_MESSAGE_PRE_VOTE_REQUEST:
        message->granted = read.has_context; /* CampaignTransfer */
        message->place = position;
        break;
    case SIM_MESSAGE_APPEND_REQUEST:
        message->place = position;
        message->n_entries = read.n_entries;
        message->commit_index = numbers[COMMIT];
        break;
    case SIM_MESSAGE_APPEND_RESPONSE:
        message->granted = granted;
        message->match_index = granted ? numbers[INDEX] : 0;
        message->place.index = granted ? 0 : numbers[REJECT_HINT] + 1;
        break;
    case SIM_MESSAGE_INSTALL_REQUEST:
        classify_snapshot(read.snapshot, message);
        break;
    case SIM_MESSAGE_VOTE_RESPONSE:
    case SIM_MESSAGE_PRE_VOTE_RESPONSE:
        message->granted = granted;
        break;
    case SIM_MESSAGE_OTHER:
    case SIM_MESSAGE_INSTALL_RESPONSE:
    case SIM_MESSAGE_TIMEOUT_NOW:
    case SIM_MESSAGE_READ_REQUEST:
    case SIM_MESSAGE_READ_RESPONSE:
    case SIM_MESSAGE_KIND_COUNT:
        break;
    }
}

/* --- in words ------------------------------------------------------------- */

void etcd_describe(const uint8_t *bytes, size_t size, char *text)
{
    struct message read = read_message(bytes, size);
    uint64_t type = read.numbers[TYPE];
    const char *purpose = read.has_context ? " for a read" : "";
    struct sim_message message;
    etcd_classify(bytes, size, &message);
    describe_message(&message, "no entries", text);
    if (type == MSG_HEARTBEAT) { /* it has no position in the log */
        snprintf(text, SIM_DESCRIPTION_SIZE,
                 "term %" PRIu64 ", heartbeat%s, commit %" PRIu64, message.term,
                 purpose, message.commit_index);
    } else if (type == MSG_HEARTBEAT_RESP) {
        describe_more(text, ", heartbeat%s", purpose);
    } else if (type == MSG_APP_RESP && message.granted) {
        describe_more(text, ", accepted up to %" PRIu64, message.match_index);
    } else if (type == MSG_APP_RESP) {
        describe_more(text, ", refused at %" PRIu64 ", last %" PRIu64,
                      read.numbers[INDEX], read.numbers[REJECT_HINT]);
    } else if (type == MSG_READ_INDEX_RESP) {
        describe_more(text, ", index %" PRIu64, read.numbers[INDEX]);
    } else if ((type == MSG_VOTE || type == MSG_PRE_VOTE) && message.granted) {
        describe_more(text, ", for a transfer");
    }
}
