#include "tools/server/table_internal.h"

#include <assert.h>
#include <limits.h>
#include <sqlite3.h>
#include <stdio.h>

static const char schema[] =
    "CREATE TABLE IF NOT EXISTS facts (row INTEGER PRIMARY KEY, format, "
    "cluster, identity, server, listen, address, others, checksum);"
    "CREATE TABLE IF NOT EXISTS state (row INTEGER PRIMARY KEY, term, vote, "
    "first_entry, last_entry, commits, checksum);"
    "CREATE TABLE IF NOT EXISTS snapshot (row INTEGER PRIMARY KEY, term, "
    "position, meta, image, checksum);"
    "CREATE TABLE IF NOT EXISTS entries (position INTEGER PRIMARY KEY, term, "
    "kind, omitted, session, sequence, data, checksum);";

static const char *const statement_texts[] = {
    [TABLE_BEGIN] = "BEGIN IMMEDIATE",
    [TABLE_COMMIT] = "COMMIT",
    [TABLE_METADATA] = "REPLACE INTO facts VALUES (1, ?, ?, ?, ?, ?, ?, ?, ?)",
    [TABLE_STATE] = "REPLACE INTO state VALUES (1, ?, ?, ?, ?, ?, ?)",
    [TABLE_SNAPSHOT] = "REPLACE INTO snapshot VALUES (1, ?, ?, ?, ?, ?)",
    [TABLE_TRUNCATE] = "DELETE FROM entries WHERE position >= ?",
    [TABLE_DROP] = "DELETE FROM entries WHERE position < ?",
    [TABLE_ENTRY] = "INSERT INTO entries VALUES (?, ?, ?, ?, ?, ?, ?, ?)",
};
static_assert(sizeof statement_texts / sizeof *statement_texts ==
              TABLE_N_STATEMENTS);

/* All checksums but that of the facts begin with this, in all formats. */
#define SEED 1u

/* --- checksums ------------------------------------------------------------ */

uint64_t table__sum_metadata(uint64_t format,
                             const struct table_metadata *metadata)
{
    uint64_t sum = checksum_number(format, metadata->cluster);
    sum = checksum_number(sum, metadata->identity);
    sum = checksum_number(sum, metadata->id);
    sum = checksum(sum, slice_of_text(metadata->listen));
    sum = checksum(sum, slice_of_text(metadata->address));
    return checksum(sum, slice_of_text(metadata->others));
}

uint64_t table__sum_state(const struct table_state *state)
{
    uint64_t sum = checksum_number(SEED, state->hard_state.current_term);
    sum = checksum_number(sum, state->hard_state.voted_for);
    sum = checksum_number(sum, state->first_index);
    sum = checksum_number(sum, state->last_index);
    return checksum_number(sum, state->commits);
}

uint64_t table__sum_snapshot(const struct raft_snapshot *snapshot)
{
    uint64_t sum = checksum_number(SEED, snapshot->position.term);
    sum = checksum_number(sum, snapshot->position.index);
    sum = checksum(sum, (struct slice){snapshot->meta, snapshot->meta_size});
    return checksum(sum, (struct slice){snapshot->image, snapshot->image_size});
}

uint64_t table__sum_entry(uint64_t index, const struct raft_entry *entry)
{
    uint64_t sum = checksum_number(SEED, index);
    sum = checksum_number(sum, entry->term);
    sum = checksum_number(sum, (uint64_t)entry->kind * 2 + entry->omitted);
    sum = checksum_number(sum, entry->session);
    sum = checksum_number(sum, entry->sequence);
    return checksum(sum, (struct slice){entry->data, entry->size});
}

/* --- opening and closing -------------------------------------------------- */

static bool fail(struct table *table, const char *what)
{
    snprintf(table->problem, sizeof table->problem, "%s: %s", what,
             sqlite3_errmsg(table->file));
    return false;
}

static const char *settings_of(enum table_use use)
{
    switch (use) {
    case TABLE_READ:
        return "PRAGMA locking_mode=exclusive;";
    case TABLE_BUILD:
        return "PRAGMA locking_mode=exclusive; PRAGMA journal_mode=off; "
               "PRAGMA synchronous=off;";
    case TABLE_WRITE:
        break;
    }
    return "PRAGMA locking_mode=exclusive; PRAGMA journal_mode=wal; "
           "PRAGMA synchronous=full; PRAGMA wal_autocheckpoint=0;";
}

/* Called by SQLite after each commit. */
static int count_pages(void *context, sqlite3 *file, const char *name,
                       int pages)
{
    struct table *table = context;
    (void)file;
    (void)name;
    table->log_pages = pages;
    return SQLITE_OK;
}

bool table_open(struct table *table, const char *path, enum table_use use)
{
    *table = (struct table){.state.first_index = 1};
    int flags = SQLITE_OPEN_READWRITE | SQLITE_OPEN_NOMUTEX |
                (use == TABLE_BUILD ? SQLITE_OPEN_CREATE : 0);
    /* SQLite would take a name that begins with "file:" for a URI. */
    char name[PATH_MAX];
    snprintf(name, sizeof name, "%s%s", path[0] == '/' ? "" : "./", path);
    if (sqlite3_open_v2(name, &table->file, flags, NULL) != SQLITE_OK ||
        sqlite3_db_config(table->file, SQLITE_DBCONFIG_NO_CKPT_ON_CLOSE, 1,
                          NULL) != SQLITE_OK ||
        sqlite3_exec(table->file, settings_of(use), NULL, NULL, NULL) !=
            SQLITE_OK) {
        return fail(table, "cannot open the file");
    }
    if (use == TABLE_READ) {
        return true;
    }
    if (sqlite3_exec(table->file, schema, NULL, NULL, NULL) != SQLITE_OK) {
        return fail(table, "cannot create the tables");
    }
    sqlite3_wal_hook(table->file, count_pages, table);
    for (size_t i = 0; i < TABLE_N_STATEMENTS; i++) {
        if (sqlite3_prepare_v3(table->file, statement_texts[i], -1,
                               SQLITE_PREPARE_PERSISTENT, &table->statements[i],
                               NULL) != SQLITE_OK) {
            return fail(table, "cannot prepare a statement");
        }
    }
    return true;
}

void table_close(struct table *table)
{
    for (size_t i = 0; i < TABLE_N_STATEMENTS; i++) {
        sqlite3_finalize(table->statements[i]);
        table->statements[i] = NULL;
    }
    sqlite3_close(table->file);
    table->file = NULL;
}

/* --- writing -------------------------------------------------------------- */

static void bind_number(sqlite3_stmt *statement, int index, uint64_t number)
{
    sqlite3_bind_int64(statement, index, (sqlite3_int64)number);
}

static void bind_bytes(sqlite3_stmt *statement, int index, const uint8_t *bytes,
                       size_t size)
{
    sqlite3_bind_blob64(statement, index,
                        size == 0 ? (const uint8_t *)"" : bytes, size,
                        SQLITE_STATIC);
}

static bool run(struct table *table, enum table_statement which)
{
    sqlite3_stmt *statement = table->statements[which];
    int result = sqlite3_step(statement);
    if (result != SQLITE_DONE) {
        fail(table, "cannot write");
        sqlite3_reset(statement);
        return false;
    }
    return sqlite3_reset(statement) == SQLITE_OK || fail(table, "cannot write");
}

static bool run_with(struct table *table, enum table_statement which,
                     uint64_t number)
{
    bind_number(table->statements[which], 1, number);
    return run(table, which);
}

bool table_begin(struct table *table)
{
    return run(table, TABLE_BEGIN);
}

bool table_put_metadata(struct table *table,
                        const struct table_metadata *metadata)
{
    sqlite3_stmt *row = table->statements[TABLE_METADATA];
    bind_number(row, 1, TABLE_FORMAT);
    bind_number(row, 2, metadata->cluster);
    bind_number(row, 3, metadata->identity);
    bind_number(row, 4, metadata->id);
    sqlite3_bind_text(row, 5, metadata->listen, -1, SQLITE_STATIC);
    sqlite3_bind_text(row, 6, metadata->address, -1, SQLITE_STATIC);
    sqlite3_bind_text(row, 7, metadata->others, -1, SQLITE_STATIC);
    bind_number(row, 8, table__sum_metadata(TABLE_FORMAT, metadata));
    return run(table, TABLE_METADATA);
}

static bool put_snapshot(struct table *table,
                         const struct raft_snapshot *snapshot)
{
    sqlite3_stmt *row = table->statements[TABLE_SNAPSHOT];
    bind_number(row, 1, snapshot->position.term);
    bind_number(row, 2, snapshot->position.index);
    bind_bytes(row, 3, snapshot->meta, snapshot->meta_size);
    bind_bytes(row, 4, snapshot->image, snapshot->image_size);
    bind_number(row, 5, table__sum_snapshot(snapshot));
    return run(table, TABLE_SNAPSHOT);
}

static bool truncate_from(struct table *table, uint64_t index)
{
    struct table_state *state = &table->state;
    if (index <= state->first_index) {
        state->last_index = state->first_index - 1;
    } else if (index <= state->last_index) {
        state->last_index = index - 1;
    }
    return run_with(table, TABLE_TRUNCATE, index);
}

static bool drop_before(struct table *table, uint64_t index)
{
    struct table_state *state = &table->state;
    if (index > state->last_index) {
        state->first_index = state->last_index + 1;
    } else if (index > state->first_index) {
        state->first_index = index;
    }
    return run_with(table, TABLE_DROP, index);
}

static bool put_entry(struct table *table, uint64_t index,
                      const struct raft_entry *entry)
{
    struct table_state *state = &table->state;
    sqlite3_stmt *row = table->statements[TABLE_ENTRY];
    if (state->first_index > state->last_index) {
        state->first_index = index;
    } else {
        assert(index == state->last_index + 1);
    }
    state->last_index = index;
    bind_number(row, 1, index);
    bind_number(row, 2, entry->term);
    bind_number(row, 3, entry->kind);
    bind_number(row, 4, entry->omitted ? 1 : 0);
    bind_number(row, 5, entry->session);
    bind_number(row, 6, entry->sequence);
    bind_bytes(row, 7, entry->data, entry->size);
    bind_number(row, 8, table__sum_entry(index, entry));
    return run(table, TABLE_ENTRY);
}

/* Keeps the order of struct raft_write, although a transaction is atomic. */
bool table_put_write(struct table *table, const struct raft_write *write)
{
    if (write->has_hard_state) {
        table->state.hard_state = write->hard_state;
    }
    bool done =
        (!write->has_snapshot || put_snapshot(table, &write->snapshot)) &&
        (write->truncate_from == 0 ||
         truncate_from(table, write->truncate_from)) &&
        (write->drop_before == 0 || drop_before(table, write->drop_before));
    for (uint32_t i = 0; i < write->n_entries && done; i++) {
        done = put_entry(table, write->first_index + i, &write->entries[i]);
    }
    return done;
}

bool table_commit(struct table *table)
{
    struct table_state *state = &table->state;
    sqlite3_stmt *row = table->statements[TABLE_STATE];
    state->commits++;
    bind_number(row, 1, state->hard_state.current_term);
    bind_number(row, 2, state->hard_state.voted_for);
    bind_number(row, 3, state->first_index);
    bind_number(row, 4, state->last_index);
    bind_number(row, 5, state->commits);
    bind_number(row, 6, table__sum_state(state));
    return run(table, TABLE_STATE) && run(table, TABLE_COMMIT);
}

bool table_checkpoint(struct table *table)
{
    return sqlite3_wal_checkpoint_v2(table->file, NULL,
                                     SQLITE_CHECKPOINT_PASSIVE, NULL,
                                     NULL) == SQLITE_OK ||
           fail(table, "cannot move the log to its place");
}
