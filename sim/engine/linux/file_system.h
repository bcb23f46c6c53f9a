/* The simulated file system of one machine: what its process sees, what is
 * durable, and the changes between the two.
 *
 * Each change is made to the live state at once, and waits in a list. The sync
 * of a file makes that file's changes durable, and the sync of a folder the
 * changes of its names (fsync(2)). A rename is atomic. Once very many changes
 * wait, the oldest become durable by themselves, as by the kernel's write-back.
 *
 * That is all that POSIX promises. A file system that `keeps_names` does what
 * ext4, XFS and btrfs all do: the sync of a file or folder also covers its own
 * creation or rename, that of each folder above it, and an earlier change that
 * freed one of these names. It covers no other name and no further hard link.
 *
 * A power failure leaves this of the waiting changes (enum sim_unfinished):
 *   lost, kept  none, all;
 *   random      a prefix;
 *   torn        a prefix for each file, which ends within a write, and a prefix
 *               of the changes of names. A write that replaces bytes, or lies
 *               in the first sector, ends at a sector's boundary;
 *   any order   each sector, each file's size and each name as it was at a time
 *               of its own. So a file may have zeros in place of data.
 *
 * Corruption flips one durable bit. No reader can tell a damaged last record
 * from a torn one (Alagappan et al., FAST 2018), so it spares the bytes that
 * may be in that record: all from the third-last sync that has extended the
 * file's data, and all that its last three syncs have written. A file that
 * `is_complete` has no such bytes. It also spares zeros, and makes none,
 * because they mean unused space. */
#ifndef SIM_FILE_SYSTEM_H
#define SIM_FILE_SYSTEM_H

#include "sim/base/text.h"
#include "sim/engine/random/prng.h"
#include "sim/scenario/actions.h"

#define SIM_FS_SECTOR_SIZE 512u

struct sim_inode;

struct sim_fs_name {
    char *text; /* One name in a folder, such as "raft.log". */
    struct sim_inode *inode;
};

/* The content of an inode: a file's bytes, or a folder's sorted names. */
struct sim_fs_content {
    uint8_t *bytes;
    size_t size;               /* The file's length in bytes. */
    size_t n_stored, capacity; /* All later bytes are 0, and take no memory. */
    struct sim_fs_name *names;
    size_t n_names, names_capacity;
};

/* A byte range of a file. A batch is the changes that became durable together,
 * as by one sync; `batch` is its number. */
struct sim_fs_extent {
    size_t offset, end;
    uint64_t batch;
};

/* An inode is a file or a folder. It is valid as long as its file system, but
 * its content only while it has a name or a reference. */
struct sim_inode {
    uint32_t number; /* The root has the number 1. */
    bool is_folder;
    uint32_t n_links;           /* Number of its live names. */
    struct sim_inode *parent;   /* Folder that has named it last. */
    uint64_t modified_us;       /* Time of day, which the caller sets. */
    char *label;                /* Its path for reports, or NULL. */
    struct sim_fs_content live; /* What the process sees. */
    /* The caller sets these at a rename. A complete file was renamed, alone or
     * with its folder, while not open for writing, so no crash has torn it. */
    bool is_complete;
    /* It was renamed over a log: a file that sim_fs_has_batches() or has this
     * flag. So it counts as a log too, and not as complete. */
    bool replaces_log;
    /* The value of the corrupted byte at the offset `damaged_at`; 0 if none. */
    uint8_t damaged_byte;
    size_t damaged_at;

    /* Only the file system uses these: */
    struct sim_fs_content durable; /* What is safely on the disk. */
    struct sim_fs_extent *extents; /* Durable writes, oldest first. */
    size_t n_extents, extents_capacity;
    uint32_t n_references; /* By names, changes and descriptors. */
    bool is_stale;         /* `live` must be rebuilt at the next restart. */
    bool is_marked;        /* Scratch flag of a sync or a power failure. */
    uint32_t n_waiting; /* In a power failure: count of its waiting changes. */
    uint32_t n_seen;    /* How many of those the failure has handled. */
    /* The first sync, counted from 1, that made a name in this folder durable
     * only through `keeps_names`; 0 again once the folder itself is synced. */
    uint64_t implied_by_sync;
};

struct sim_fs;

/* Returns a file system with an empty root. */
struct sim_fs *sim_fs_new(bool keeps_names);
void sim_fs_free(struct sim_fs *fs); /* It accepts NULL. */

struct sim_inode *sim_fs_root(const struct sim_fs *fs);

/* Returns the inode with this name in the folder's live state, or NULL. */
struct sim_inode *sim_fs_look_up(const struct sim_inode *folder,
                                 const char *name);

/* Copies live bytes of a file. The range must lie within the file. */
void sim_fs_read(const struct sim_inode *file, size_t offset, uint8_t *bytes,
                 size_t size);

/* Returns whether the files that have a name store more than the limit. */
bool sim_fs_exceeds(struct sim_fs *fs, uint64_t limit_bytes);

/* Returns whether `above` is the inode itself or one of its ancestors. */
bool sim_fs_leads_to(const struct sim_inode *above,
                     const struct sim_inode *inode);

/* Adds the absolute path of a folder that has a name. */
void sim_fs_add_path(struct sim_text *path, const struct sim_inode *folder);

/* An inode keeps its content while it is retained. Both accept NULL. */
void sim_fs_retain(struct sim_inode *inode);
void sim_fs_release(struct sim_inode *inode);

/* --- changes; the caller has checked that they make sense ----------------- */

/* Returns a new, empty inode with that name. */
struct sim_inode *sim_fs_create(struct sim_fs *fs, struct sim_inode *folder,
                                const char *name, bool is_folder);

/* Makes the name refer to `inode`, or removes the name if `inode` is NULL. */
void sim_fs_link(struct sim_fs *fs, struct sim_inode *folder, const char *name,
                 struct sim_inode *inode);
void sim_fs_rename(struct sim_fs *fs, struct sim_inode *from, const char *name,
                   struct sim_inode *to, const char *new_name);
void sim_fs_write(struct sim_fs *fs, struct sim_inode *file, size_t offset,
                  const uint8_t *bytes, size_t size);
void sim_fs_resize(struct sim_fs *fs, struct sim_inode *file, size_t size);

/* Ties each change from that sequence number on to the one before it, so that a
 * kill cannot fall between them. A power failure still can. */
void sim_fs_join(struct sim_fs *fs, uint64_t sequence);

/* --- syncs; an inode of NULL stands for all ------------------------------- */

/* Returns the next change's sequence number, which bounds a later sync. */
uint64_t sim_fs_sequence(const struct sim_fs *fs);

/* Makes the inode's changes before that sequence number durable. */
void sim_fs_sync(struct sim_fs *fs, struct sim_inode *inode, uint64_t sequence);

/* Adds a sync that takes no time to the waiting changes. sim_fs_undo() can
 * still take it back; it takes effect in sim_fs_confirm(). */
void sim_fs_sync_at_once(struct sim_fs *fs, struct sim_inode *inode);

/* Fails a sync. As in Linux, its writes never become durable, but can be read
 * until the process ends. Changes of names and sizes stay pending. */
void sim_fs_fail_sync(struct sim_fs *fs, struct sim_inode *inode,
                      uint64_t sequence);

/* --- crashes; `text` gets a description for a report, if there is one ----- */

/* Puts all changes so far beyond sim_fs_undo(). They need not be durable. */
void sim_fs_confirm(struct sim_fs *fs);

/* Undoes the unconfirmed changes from a random one on, or all if `prng` is
 * NULL, as if the process had been killed before it made them. Returns whether
 * any was undone. sim_fs_restart() has to follow. */
bool sim_fs_undo(struct sim_fs *fs, struct sim_prng *prng,
                 struct sim_text *text);

/* Returns a folder in which only `keeps_names` has made a name durable, though
 * the process has gone on to sync something else since. Otherwise NULL. */
const struct sim_inode *sim_fs_unsynced_folder(const struct sim_fs *fs);

/* Applies a power failure (see above). sim_fs_restart() has to follow. */
void sim_fs_lose_power(struct sim_fs *fs, enum sim_unfinished unfinished,
                       struct sim_prng *prng, struct sim_text *text);

/* Rebuilds the live state for a new process, without lost or undone changes. */
void sim_fs_restart(struct sim_fs *fs);

/* --- corruption ----------------------------------------------------------- */

/* Returns whether the file's data has become durable in several batches. */
bool sim_fs_has_batches(const struct sim_inode *file);

/* Flips a bit in a file that has no such damage yet, and returns that file, or
 * NULL if all bytes are spared. `record` is the kind of data to hit:
 * SIM_RECORD_ENTRY prefers a file without `is_complete`, the others one with
 * it. SIM_RECORD_HARD_STATE hits the start of a file, and is as likely to hit a
 * small one as a large one. */
const struct sim_inode *sim_fs_corrupt(struct sim_fs *fs,
                                       enum sim_record record,
                                       struct sim_prng *prng);

#endif
