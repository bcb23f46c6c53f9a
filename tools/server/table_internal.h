/* The checksums of the rows in raftkv's SQLite file, one for each kind. */
#ifndef SERVER_TABLE_INTERNAL_H
#define SERVER_TABLE_INTERNAL_H

#include "tools/server/table.h"

/* `format` is the version of the file, such as TABLE_FORMAT. */
uint64_t table__sum_metadata(uint64_t format,
                             const struct table_metadata *metadata);
uint64_t table__sum_state(const struct table_state *state);
uint64_t table__sum_snapshot(const struct raft_snapshot *snapshot);
uint64_t table__sum_entry(uint64_t index, const struct raft_entry *entry);

#endif
