/* Encodes and decodes a batch: the key-value commands of one Raft log entry.
 *
 * A batch is a format number in 4 bytes, then commands. Each has its kind and
 * its flags (a byte each), the number of arguments (4 bytes), and the
 * arguments, each with its size before it. Format 2 adds transactions. A batch
 * has the lowest format that can hold it, so that servers of an earlier version
 * can follow for as long as possible. */
#ifndef SERVER_BATCH_H
#define SERVER_BATCH_H

#include "tools/server/buffer.h"

#define BATCH_FORMAT 2u /* the newest format that this version knows */

/* The bytes for a server's address as text, with its final 0. */
#define BATCH_MAX_ADDRESS 64u

/* The replies to one batch hold at most BATCH_MAX_VALUE_BYTES of stored values.
 * Each is shorter than 1 MiB, so BATCH_MAX_VALUES of them always fit. */
#define BATCH_MAX_VALUES 16u
#define BATCH_MAX_VALUE_BYTES ((size_t)BATCH_MAX_VALUES << 20)

/* The kinds of command, each with its arguments. An id is a server's Raft id;
 * an identity is the random number that identifies its data directory. */
enum batch_kind {
    BATCH_SET = 1,     /* key, value */
    BATCH_DELETE,      /* keys */
    BATCH_ADD,         /* key: adds 1; or key, number (8 bytes): adds that */
    BATCH_JOIN,        /* address, identity (8 bytes): a new server */
    BATCH_LEAVE,       /* id (8 bytes): a server to be removed */
    BATCH_RECOVER,     /* address, identity, id (8 bytes each): the only server
                        that is left; from `raftkv recover` alone */
    BATCH_TRANSACTION, /* commands: SET, DELETE, ADD, GET and REPLY */
    BATCH_GET,         /* key */
    BATCH_REPLY,       /* the ready reply to, say, a PING in a transaction */
};

enum batch_flag {
    BATCH_IF_ABSENT = 1,  /* SET NX: only if the key does not exist */
    BATCH_IF_PRESENT = 2, /* SET XX: only if the key exists */
    BATCH_GIVE_OLD = 4,   /* the reply is the old value */
    BATCH_BOOTSTRAP = 8,  /* on the JOIN that founds the cluster */
};

/* Appends the header of a batch. */
void batch_begin(struct buffer *batch, uint32_t format);
/* Appends the header of a command, which its arguments have to follow. */
void batch_command(struct buffer *batch, enum batch_kind kind, uint8_t flags,
                   uint32_t n_arguments);
/* Appends a number as an argument. */
void batch_number(struct buffer *batch, uint64_t number);

struct batch_command {
    uint8_t kind;  /* an enum batch_kind */
    uint8_t flags; /* a mask of enum batch_flag */
    uint32_t n_arguments;
    struct byte_reader arguments; /* at the next unread argument */
};

/* Returns the next command of a batch. `reader` must be past its header. */
struct batch_command batch_read(struct byte_reader *reader);

/* Returns the next command of a transaction. */
struct batch_command batch_read_inner(struct batch_command *transaction);

/* Returns the next argument, which batch_number() has added. */
uint64_t batch_read_number(struct batch_command *command);

/* Returns whether the reply to this command can be a stored value. */
bool batch_gives_value(const struct batch_command *command);

/* What commands require of the batch that holds them. */
struct batch_needs {
    uint32_t format;   /* the lowest format that can hold them */
    uint32_t n_values; /* replies with a value; at most BATCH_MAX_VALUES */
};

struct batch_needs batch_needs_of(struct slice command); /* an encoded one */

/* Adds to `needs`, or returns false if one batch cannot meet the sum. */
bool batch_add_needs(struct batch_needs *needs, struct batch_needs more);

/* Returns whether the commands of a batch are known and well formed. No other
 * batch may get into the log. */
bool batch_is_known(struct slice batch);

#endif
