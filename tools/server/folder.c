#include "tools/server/folder.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include "raft/bytes.h"

#define MAX_FILE (FOLDER_MAX_PATH + 64)

static bool fail(struct folder *folder, const char *what)
{
    snprintf(folder->problem, sizeof folder->problem, "%s: %s", what,
             strerror(errno));
    return false;
}

static bool refuse(struct folder *folder, const char *problem)
{
    snprintf(folder->problem, sizeof folder->problem, "%s", problem);
    return false;
}

static bool sync_file(struct folder *folder, int file)
{
    return fsync(file) == 0 || fail(folder, "cannot sync a file");
}

/* Makes names durable. */
static bool sync_folder(struct folder *folder, const char *path)
{
    int file = open(path, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (file < 0) {
        return fail(folder, "cannot open the folder");
    }
    bool synced = fsync(file) == 0 || fail(folder, "cannot sync the folder");
    close(file);
    return synced;
}

/* Returns the N of table-N or of SQLite's files beside it, and 0 for others. */
static uint64_t generation_of(const char *name, bool *is_table)
{
    static const char *const endings[] = {"", "-wal", "-shm", "-journal"};
    char own[64];
    if (strncmp(name, "table-", 6) != 0) {
        return 0;
    }
    uint64_t generation = strtoull(name + 6, NULL, 10);
    for (size_t i = 0; i < sizeof endings / sizeof endings[0]; i++) {
        snprintf(own, sizeof own, "table-%" PRIu64 "%s", generation,
                 endings[i]);
        if (strcmp(name, own) == 0) {
            *is_table = i == 0;
            return generation;
        }
    }
    return 0;
}

/* Finds the highest N, or 0. Returns false if the folder cannot be read. */
static bool find_table(const char *path, uint64_t *highest)
{
    DIR *files = opendir(path);
    *highest = 0;
    if (files == NULL) {
        return false;
    }
    for (const struct dirent *file = readdir(files); file != NULL;
         file = readdir(files)) {
        bool is_table = false;
        uint64_t generation = generation_of(file->d_name, &is_table);
        if (is_table && generation > *highest) {
            *highest = generation;
        }
    }
    closedir(files);
    return true;
}

bool folder_is_used(const char *path)
{
    uint64_t generation;
    return find_table(path, &generation) && generation > 0;
}

/* Ignores errors: an old table does no harm, and the next start tries again. */
static void remove_older_tables(const struct folder *folder)
{
    DIR *files = opendir(folder->path);
    for (const struct dirent *file = files == NULL ? NULL : readdir(files);
         file != NULL; file = readdir(files)) {
        bool is_table;
        uint64_t generation = generation_of(file->d_name, &is_table);
        if (generation != 0 && generation < folder->generation) {
            unlinkat(dirfd(files), file->d_name, 0);
        }
    }
    if (files != NULL) {
        closedir(files);
    }
}

static uint64_t sum_of_count(uint64_t commits)
{
    return checksum_number(2, commits); /* format 2 introduced it */
}

/* Returns false if the count is damaged. In format 1 that cannot be detected,
 * and the file is empty before the first commit. */
static bool read_count(struct folder *folder, uint64_t format)
{
    uint8_t bytes[16] = {0};
    ssize_t size = pread(folder->lock, bytes, sizeof bytes, 0);
    uint64_t commits = raft__get64(bytes);
    bool is_sound = format == 1
                        ? size == 0 || size >= 8
                        : size == (ssize_t)sizeof bytes &&
                              raft__get64(bytes + 8) == sum_of_count(commits);
    folder->counted = is_sound ? commits : 0;
    return is_sound;
}

bool folder_count(struct folder *folder, uint64_t commits)
{
    uint8_t bytes[16];
    raft__put64(bytes, commits);
    raft__put64(bytes + 8, sum_of_count(commits));
    return pwrite(folder->lock, bytes, sizeof bytes, 0) ==
               (ssize_t)sizeof bytes ||
           fail(folder, "cannot count a commit");
}

/* Creates the file only without a table: an empty one counts no commits. */
static bool open_lock(struct folder *folder)
{
    char name[MAX_FILE];
    bool is_used = folder_is_used(folder->path);
    snprintf(name, sizeof name, "%s/lock", folder->path);
    folder->lock =
        open(name, O_RDWR | O_CLOEXEC | (is_used ? 0 : O_CREAT), 0600);
    if (folder->lock < 0 && is_used && errno == ENOENT) {
        return refuse(
            folder,
            "the file 'lock' is missing, so the table may lack commits. "
            "Use a copy of the whole folder. If there is none, make an "
            "empty 'lock' and run 'raftkv recover'");
    }
    return folder->lock >= 0 || fail(folder, "cannot open the file 'lock'");
}

bool folder_open(struct folder *folder, const char *path)
{
    char name[MAX_FILE];
    *folder = (struct folder){.lock = -1};
    if (strlen(path) >= sizeof folder->path) {
        errno = ENAMETOOLONG;
        return fail(folder, "cannot use the folder");
    }
    snprintf(folder->path, sizeof folder->path, "%s", path);
    if (mkdir(path, 0700) == 0) {
        snprintf(name, sizeof name, "%s/..", path);
        sync_folder(folder, name);
    } else if (errno != EEXIST) {
        return fail(folder, "cannot make the folder");
    }
    if (!open_lock(folder)) {
        return false;
    }
    /* A process that was killed may hold the lock for another moment. */
    int locked = flock(folder->lock, LOCK_EX | LOCK_NB);
    for (int tries = 0; tries < 100 && locked != 0; tries++) {
        usleep(20000);
        locked = flock(folder->lock, LOCK_EX | LOCK_NB);
    }
    if (locked != 0) {
        return errno == EWOULDBLOCK
                   ? refuse(folder, "another process uses the folder")
                   : fail(folder, "cannot lock the folder");
    }
    if (!find_table(path, &folder->generation)) {
        return fail(folder, "cannot read the folder");
    }
    /* A new table would take over the write-ahead log of the one that is gone.
     */
    if (folder->generation == 0 && read_count(folder, 1) &&
        folder->counted > 0) {
        return refuse(
            folder,
            "the folder had a table, which is missing. For a new server, "
            "use a new folder");
    }
    return true;
}

void folder_table(const struct folder *folder,
                  char path[static FOLDER_MAX_PATH + 64])
{
    snprintf(path, MAX_FILE, "%s/table-%" PRIu64, folder->path,
             folder->generation);
}

bool folder_load(struct folder *folder, struct table_content *content)
{
    char path[MAX_FILE];
    struct table table;
    folder_table(folder, path);
    bool loaded =
        table_open(&table, path, TABLE_READ) && table_load(&table, content);
    table_close(&table);
    folder->n_lost = 0;
    folder->is_uncounted = false;
    if (loaded || content->n_damaged > 0) {
        folder->is_uncounted = !read_count(folder, content->format);
        if (content->commits < folder->counted) {
            folder->n_lost = folder->counted - content->commits;
        }
    }
    if (!loaded) {
        return refuse(folder, table.problem);
    }
    if (folder->is_uncounted) {
        return refuse(
            folder,
            "the count in the file 'lock' is damaged, so the table may "
            "lack commits. To go on, remove this server from the cluster, "
            "and let one with a new folder join");
    }
    if (folder->n_lost > 0) {
        snprintf(folder->problem, sizeof folder->problem,
                 "the disk has lost the last %" PRIu64 " commits, which were "
                 "durable. To go on, remove this server from the cluster, and "
                 "let one with a new folder join",
                 folder->n_lost);
        return false;
    }
    return true;
}

/* Fills a table that is not durable yet. */
static bool build(struct folder *folder, const char *path,
                  const struct table_content *content)
{
    struct table table;
    const struct raft_write write = {
        .has_hard_state = true,
        .hard_state = content->image.hard_state,
        .has_snapshot = true,
        .snapshot = content->image.snapshot,
        .first_index = content->image.first_index,
        .entries = content->image.entries,
        .n_entries = (uint32_t)content->image.n_entries,
    };
    bool done = table_open(&table, path, TABLE_BUILD);
    table.state.commits = content->commits;
    done = done && table_begin(&table) &&
           table_put_metadata(&table, &content->metadata) &&
           table_put_write(&table, &write) && table_commit(&table);
    table_close(&table);
    return done || refuse(folder, table.problem);
}

bool folder_save(struct folder *folder, const struct table_content *content)
{
    char path[MAX_FILE];
    char new_path[MAX_FILE];
    snprintf(new_path, sizeof new_path, "%s/new-table", folder->path);
    unlink(new_path);
    /* A descriptor gets the errors of all writes after it was opened. */
    int file = open(new_path, O_RDWR | O_CREAT | O_CLOEXEC, 0600);
    if (file < 0) {
        return fail(folder, "cannot make a file");
    }
    /* The server has to open it, even if another user makes the repair. */
    struct stat owner;
    if (fstat(folder->lock, &owner) != 0 ||
        (owner.st_uid != geteuid() &&
         fchown(file, owner.st_uid, owner.st_gid) != 0)) {
        close(file);
        return fail(folder, "cannot give a file to the folder's owner");
    }
    /* The count has its checksum before a table asks for that. Beside a table
     * of format 1 it means the same, so a crash in between does no harm. */
    bool done = build(folder, new_path, content) && sync_file(folder, file) &&
                folder_count(folder, folder->counted) &&
                sync_file(folder, folder->lock);
    close(file);
    if (!done) {
        unlink(new_path);
        return false;
    }
    folder->generation++;
    folder_table(folder, path);
    if (rename(new_path, path) != 0) {
        folder->generation--;
        return fail(folder, "cannot rename a file");
    }
    if (!sync_folder(folder, folder->path)) {
        return false;
    }
    remove_older_tables(folder);
    return true;
}
