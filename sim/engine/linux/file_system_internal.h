/* Internal interface of the simulated file system (file_system.h):
 *
 *   file_system.c        inodes, changes and syncs
 *   file_system_names.c  the names that a sync keeps beyond POSIX
 *   file_system_crash.c  what the end of a process, or of the power, leaves
 *   file_system_damage.c the bit that corruption flips */
#ifndef SIM_FILE_SYSTEM_INTERNAL_H
#define SIM_FILE_SYSTEM_INTERNAL_H

#include <assert.h>

#include "sim/engine/linux/file_system.h"

enum fs_change_kind {
    FS_WRITE,
    FS_RESIZE,
    FS_NAME, /* Sets or removes a name in a folder. */
    FS_SYNC, /* An instant sync, effective once no kill can undo it. */
};

/* A change that is not durable yet. It retains its inodes. */
struct fs_change {
    enum fs_change_kind kind;
    bool begins_rename; /* First of the two FS_NAMEs of a rename. */
    bool is_own_name;   /* An FS_NAME of a creation or rename, not a link. */
    bool follows_atomically; /* No kill parts it from the previous change. */
    bool is_chosen;          /* Selected to be made durable or dropped. */
    uint64_t sequence;       /* Its number among all changes. */
    struct sim_inode *inode; /* What it changes or syncs; NULL syncs all. */
    /* What FS_NAME names, or NULL if it removes the name. */
    struct sim_inode *target;
    size_t offset;  /* FS_WRITE's start, or FS_RESIZE's new file size. */
    size_t size;    /* Size of `bytes`. */
    uint8_t *bytes; /* FS_WRITE's data, or FS_NAME's name with its NUL. */
};

struct sim_fs {
    struct sim_inode **inodes; /* The root is the first. */
    size_t n_inodes, inodes_capacity;
    struct fs_change *changes; /* Those not durable yet, oldest first. */
    size_t n_changes, changes_capacity;
    size_t n_bytes; /* Bytes in all changes. */
    /* The stored bytes at the last count, plus what writes have added since. */
    uint64_t stored_estimate;
    uint64_t sequence;       /* Number of the next change. */
    uint64_t first_undoable; /* Number of the first change a kill can undo. */
    bool keeps_names;        /* A sync also covers the inode's own name. */
    uint64_t n_syncs;        /* Syncs so far. */
    uint64_t n_batches;      /* Times that changes have become durable. */
};

void fs__resize(struct sim_fs_content *content, size_t size);

/* Copies bytes into a content that is large enough. */
void fs__store(struct sim_fs_content *content, size_t offset,
               const uint8_t *bytes, size_t size);

/* Applies the change to its inode's live content, or else the durable one. */
void fs__apply(const struct fs_change *change, bool is_live);

/* Sets a name in a folder's live or durable content; NULL removes the name. */
void fs__set_name(struct sim_inode *folder, bool is_live, const char *name,
                  struct sim_inode *inode);

/* Returns the inode with this name in a folder's content, or NULL. */
struct sim_inode *fs__look_up(const struct sim_fs_content *content,
                              const char *name);

/* Sets `is_chosen` for those of the first `count` changes that a sync of the
 * inode makes durable only because of `keeps_names`. */
void fs__choose_implied(struct sim_fs *fs, const struct sim_inode *inode,
                        size_t count);

/* Updates a file's list of durably written ranges for this change. */
void fs__note_extent(const struct sim_fs *fs, const struct fs_change *change);

/* These remove the changes with `is_chosen` from the waiting ones. */
void fs__make_chosen_durable(struct sim_fs *fs);
void fs__drop_chosen(struct sim_fs *fs);

#endif
