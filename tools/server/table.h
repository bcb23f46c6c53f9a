/* A raftkv server's durable state, as one SQLite file (the "table"): metadata
 * about the server, the hard state, the latest snapshot and the log.
 *
 * Each row has a checksum, because SQLite has none for its main file. The state
 * row counts the commits and has the log's bounds, because SQLite silently
 * drops a damaged part of its write-ahead log and all that follows. */
#ifndef SERVER_TABLE_H
#define SERVER_TABLE_H

#include <sqlite3.h>

#include "raft/raft.h"
#include "tools/server/buffer.h"

/* The format of the whole folder. Tables of format 1 have the same rows, but
 * their commit count has no checksum, and their logs hold no transactions. */
#define TABLE_FORMAT 2u

/* The bytes of `others`: room for eight addresses with their servers' ids. */
#define TABLE_MAX_OTHERS 1024u

/* Bytes of `problem`: the error message of a function that returns false. */
#define PROBLEM_SIZE 512u

struct table_metadata {
    uint64_t cluster;  /* random id of the cluster */
    uint64_t identity; /* random id of the folder; reveals a repeated join */
    raft_id id;        /* its Raft id; RAFT_NONE until it has joined */
    char listen[64];   /* where it accepts connections */
    char address[64];  /* the address that it advertises */

    /* The other servers as they were last known, as in "2=10.0.0.2:7001 ",
     * one after another. A server looks for them there after a start, because
     * its state machine may not know them before there is a leader. */
    char others[TABLE_MAX_OTHERS];
};

/* The row that is rewritten with each commit. */
struct table_state {
    struct raft_hard_state hard_state;
    uint64_t first_index; /* the log's first; above last_index if none */
    uint64_t last_index;
    uint64_t commits; /* the count of SQLite commits, not a Raft index */
};

/* The prepared SQL statements. */
enum table_statement {
    TABLE_BEGIN,
    TABLE_COMMIT,
    TABLE_METADATA,     /* stores the metadata row */
    TABLE_STATE,        /* stores the state row */
    TABLE_SNAPSHOT,     /* stores the snapshot */
    TABLE_TRUNCATE,     /* deletes the entries from an index on */
    TABLE_DROP,         /* deletes the entries before an index */
    TABLE_ENTRY,        /* stores one log entry */
    TABLE_N_STATEMENTS, /* the number of statements */
};

struct table {
    sqlite3 *file; /* the connection to the database */
    sqlite3_stmt *statements[TABLE_N_STATEMENTS];
    struct table_state state;
    int log_pages; /* pages in SQLite's write-ahead log at the last commit */
    char problem[PROBLEM_SIZE];
};

enum table_use {
    TABLE_READ,  /* an existing file, to be loaded */
    TABLE_BUILD, /* a new file, which the caller syncs when it is closed */
    TABLE_WRITE, /* each commit is durable when it returns */
};

/* Opens the SQLite file at `path`, and prepares the statements for `use`. */
bool table_open(struct table *table, const char *path, enum table_use use);

/* Closes the file without a write. The next open finds what was committed. */
void table_close(struct table *table);

/* A transaction: table_begin(), any table_put...(), and table_commit(). */
bool table_begin(struct table *table);
bool table_put_metadata(struct table *table,
                        const struct table_metadata *metadata);
bool table_put_write(struct table *table, const struct raft_write *write);
bool table_commit(struct table *table);

/* Copies the write-ahead log into the main file. An error may mean that
 * something is not durable. */
bool table_checkpoint(struct table *table);

/* The loaded content of a file. `image` points into the fields after it. */
struct table_content {
    uint64_t format; /* as it was read; TABLE_FORMAT is written */
    struct table_metadata metadata;
    uint64_t commits;        /* the count of SQLite commits */
    struct raft_image image; /* the durable state to start a Raft node from */
    struct raft_entry *entries;
    struct buffer data;     /* the data of all entries */
    struct buffer meta;     /* the Raft library's metadata of the snapshot */
    struct buffer snapshot; /* the serialized state machine */
    uint64_t n_damaged;     /* entries left out: the first damaged one and on */
};

/* Loads the file. If entries are damaged, loads those before, but fails. */
bool table_load(struct table *table, struct table_content *content);

/* Loads only `state`, so that writes continue after the last commit. */
bool table_resume(struct table *table);
void table_content_free(struct table_content *content);

#endif
