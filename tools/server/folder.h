/* The data directory of a raftkv server, used by one process at a time:
 *
 *   lock       locked by the process. It holds the number of SQLite commits
 *              reported as durable, then a checksum (8 bytes each). Beside a
 *              table of format 1, the checksum may be missing
 *   table-N    a "table": an SQLite file with the Raft state, and table-N-wal
 *              beside it; of several, the highest N is current
 *   new-table  the next table, while it is written
 *
 * Other files are left alone. Each start copies the table into a new one, and
 * syncs that: after a crash or a failed write, what is read may be only in the
 * system's cache, and the system may have given up writing it. */
#ifndef SERVER_FOLDER_H
#define SERVER_FOLDER_H

#include "tools/server/table.h"

#define FOLDER_MAX_PATH 3000u /* bytes, with the final 0 */

struct folder {
    char path[FOLDER_MAX_PATH];
    int lock;            /* the descriptor of the file "lock" */
    uint64_t generation; /* the current table's N; 0: there is none yet */

    /* These are set by each load. */
    uint64_t counted;  /* durable commits according to "lock" */
    uint64_t n_lost;   /* counted commits that the table lacks */
    bool is_uncounted; /* the count in "lock" is damaged */

    char problem[PROBLEM_SIZE]; /* why a function has returned false */
};

/* Returns whether a server has stored something at this path. */
bool folder_is_used(const char *path);

/* Makes the folder if need be, and locks it. */
bool folder_open(struct folder *folder, const char *path);

/* Loads the current table, and compares its commits with those in "lock". */
bool folder_load(struct folder *folder, struct table_content *content);

/* Puts `content` in a new table, in place of all others. */
bool folder_save(struct folder *folder, const struct table_content *content);

/* Copies the path of the current table to `path`. */
void folder_table(const struct folder *folder,
                  char path[static FOLDER_MAX_PATH + 64]);

/* Writes to "lock" how many SQLite commits were reported as durable. */
bool folder_count(struct folder *folder, uint64_t commits);

#endif
