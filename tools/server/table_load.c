/* Loads a server's Raft state from its SQLite file (a struct table), and
 * verifies checksums. A false result leaves the reason in `table->problem`. */
#include <inttypes.h>
#include <sqlite3.h>
#include <stdio.h>

#include "tools/server/table_internal.h"

static uint64_t column_number(sqlite3_stmt *row, int column)
{
    return (uint64_t)sqlite3_column_int64(row, column);
}

static struct slice column_bytes(sqlite3_stmt *row, int column)
{
    const uint8_t *bytes = sqlite3_column_blob(row, column);
    return (struct slice){bytes, (size_t)sqlite3_column_bytes(row, column)};
}

static void column_text(sqlite3_stmt *row, int column, char *text, size_t size)
{
    const unsigned char *found = sqlite3_column_text(row, column);
    snprintf(text, size, "%s", found == NULL ? "" : (const char *)found);
}

/* Notes that the disk has changed `what`, and returns false. A server cannot go
 * on then, because that may have been a vote or an entry's last copy. */
static bool fail_as_damaged(struct table *table, const char *what)
{
    snprintf(table->problem, sizeof table->problem,
             "the disk has changed or lost %s, which was durable. To go on, "
             "remove this server from the cluster, and let one with a new "
             "folder join",
             what);
    return false;
}

static bool fail_with_sqlite_error(struct table *table)
{
    snprintf(table->problem, sizeof table->problem, "cannot read the file: %s",
             sqlite3_errmsg(table->file));
    return false;
}

static bool load_metadata(struct table *table, sqlite3_stmt *row, void *to)
{
    struct table_content *content = to;
    struct table_metadata *metadata = &content->metadata;
    content->format = column_number(row, 1);
    if (content->format < 1 || content->format > TABLE_FORMAT) {
        snprintf(table->problem, sizeof table->problem,
                 "the folder has format %" PRIu64 ", and this version of "
                 "raftkv reads 1 to %u; use the version that wrote it",
                 content->format, TABLE_FORMAT);
        return false;
    }
    metadata->cluster = column_number(row, 2);
    metadata->identity = column_number(row, 3);
    metadata->id = column_number(row, 4);
    column_text(row, 5, metadata->listen, sizeof metadata->listen);
    column_text(row, 6, metadata->address, sizeof metadata->address);
    column_text(row, 7, metadata->others, sizeof metadata->others);
    return column_number(row, 8) ==
               table__sum_metadata(content->format, metadata) ||
           fail_as_damaged(table, "the facts about this server");
}

static bool load_state(struct table *table, sqlite3_stmt *row, void *to)
{
    struct table_state *state = to;
    state->hard_state.current_term = column_number(row, 1);
    state->hard_state.voted_for = column_number(row, 2);
    state->first_index = column_number(row, 3);
    state->last_index = column_number(row, 4);
    state->commits = column_number(row, 5);
    return column_number(row, 6) == table__sum_state(state) ||
           fail_as_damaged(table, "the hard state");
}

static bool load_snapshot(struct table *table, sqlite3_stmt *row, void *to)
{
    struct table_content *content = to;
    struct raft_snapshot *snapshot = &content->image.snapshot;
    struct slice meta = column_bytes(row, 3);
    struct slice image = column_bytes(row, 4);
    buffer_add(&content->meta, meta.bytes, meta.size);
    buffer_add(&content->snapshot, image.bytes, image.size);
    *snapshot = (struct raft_snapshot){
        .position = {column_number(row, 1), column_number(row, 2)},
        .meta = content->meta.bytes,
        .meta_size = content->meta.size,
        .image = content->snapshot.bytes,
        .image_size = content->snapshot.size,
    };
    return column_number(row, 5) == table__sum_snapshot(snapshot) ||
           fail_as_damaged(table, "the snapshot");
}

/* Runs a query for one row, and calls `load` with that row and `to`. */
static bool load_row(struct table *table, const char *query,
                     bool (*load)(struct table *, sqlite3_stmt *, void *),
                     void *to)
{
    sqlite3_stmt *row;
    if (sqlite3_prepare_v2(table->file, query, -1, &row, NULL) != SQLITE_OK) {
        return fail_with_sqlite_error(table);
    }
    int found = sqlite3_step(row);
    bool done = found == SQLITE_ROW    ? load(table, row, to)
                : found == SQLITE_DONE ? fail_as_damaged(table, "a row")
                                       : fail_with_sqlite_error(table);
    sqlite3_finalize(row);
    return done;
}

/* Loads a row into `entry` and `data`. Returns whether it is intact. */
static bool load_entry(sqlite3_stmt *row, uint64_t index,
                       struct raft_entry *entry, struct buffer *data)
{
    struct slice bytes = column_bytes(row, 6);
    *entry = (struct raft_entry){
        .term = column_number(row, 1),
        .kind = (enum raft_entry_kind)column_number(row, 2),
        .omitted = column_number(row, 3) != 0,
        .session = column_number(row, 4),
        .sequence = column_number(row, 5),
        .data = bytes.bytes,
        .size = (uint32_t)bytes.size,
    };
    buffer_add(data, bytes.bytes, bytes.size);
    return column_number(row, 0) == index &&
           column_number(row, 7) == table__sum_entry(index, entry);
}

static bool load_entries(struct table *table, struct table_content *content,
                         sqlite3_stmt *rows)
{
    const struct table_state *state = &table->state;
    uint64_t n = state->last_index + 1 - state->first_index;
    bool sound = true;
    content->entries =
        memory_resize(content->entries, (n + 1) * sizeof *content->entries);
    for (uint64_t i = 0; i < n && sound; i++) {
        int found = sqlite3_step(rows);
        if (found != SQLITE_ROW && found != SQLITE_DONE) {
            sound = fail_with_sqlite_error(table);
        } else if (found == SQLITE_DONE ||
                   !load_entry(rows, state->first_index + i,
                               &content->entries[i], &content->data)) {
            sound = fail_as_damaged(table, "an entry of the log");
        }
        if (!sound) {
            content->n_damaged = n - i;
            n = i;
        }
    }
    size_t at = 0; /* in `data`, which stays where it is from now on */
    for (uint64_t i = 0; i < n; i++) {
        struct raft_entry *entry = &content->entries[i];
        entry->data = entry->size == 0 ? NULL : content->data.bytes + at;
        at += entry->size;
    }
    content->image.hard_state = state->hard_state;
    content->image.first_index = state->first_index;
    content->image.entries = content->entries;
    content->image.n_entries = n;
    content->commits = state->commits;
    return sound;
}

bool table_load(struct table *table, struct table_content *content)
{
    sqlite3_stmt *rows;
    *content = (struct table_content){0};
    if (!load_row(table, "SELECT * FROM facts", load_metadata, content) ||
        !load_row(table, "SELECT * FROM state", load_state, &table->state) ||
        !load_row(table, "SELECT * FROM snapshot", load_snapshot, content)) {
        return false;
    }
    if (sqlite3_prepare_v2(table->file,
                           "SELECT * FROM entries ORDER BY position", -1, &rows,
                           NULL) != SQLITE_OK) {
        return fail_with_sqlite_error(table);
    }
    bool done = load_entries(table, content, rows);
    sqlite3_finalize(rows);
    return done;
}

bool table_resume(struct table *table)
{
    return load_row(table, "SELECT * FROM state", load_state, &table->state);
}

void table_content_free(struct table_content *content)
{
    memory_resize(content->entries, 0);
    buffer_free(&content->data);
    buffer_free(&content->meta);
    buffer_free(&content->snapshot);
    *content = (struct table_content){0};
}
