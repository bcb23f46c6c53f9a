/* The inside of a file system:
 *
 *   file_system.c        inodes, changes and syncs
 *   file_system_crash.c  what the end of a process, or of the power, leaves
 */
#ifndef SIM_FILE_SYSTEM_INTERNAL_H
#define SIM_FILE_SYSTEM_INTERNAL_H

#undef NDEBUG
#include <assert.h>

#include "sim/kernel/file_system.h"

enum fs_change_kind {
    FS_WRITE,
    FS_RESIZE,
    FS_NAME,
    FS_SYNC, /* it takes effect when it is settled */
};

/* A change that is not durable. It holds its inodes. */
struct fs_change {
    enum fs_change_kind kind;
    bool is_joined; /* to the next one, as the halves of a rename are */
    bool continues; /* see sim_fs_continue() */
    bool is_chosen; /* see fs__make_chosen_durable() */
    uint64_t moment;
    struct sim_inode *inode;  /* for FS_SYNC, NULL stands for all */
    struct sim_inode *target; /* of FS_NAME; NULL: the name is removed */
    size_t offset;            /* for FS_RESIZE, the new size */
    size_t size;
    uint8_t *bytes; /* the data, or the name with its NUL */
};

struct sim_fs {
    struct sim_inode **inodes; /* the root is the first */
    size_t n_inodes, inodes_capacity;
    struct fs_change *changes;
    size_t n_changes, changes_capacity;
    size_t n_bytes; /* in those changes */
    uint64_t moment;
    uint64_t settled; /* the changes before this moment cannot be taken back */
};

void fs__resize(struct sim_fs_content *content, size_t size);

/* Makes a change to the live or the durable content of its inode. */
void fs__apply(const struct fs_change *change, bool is_live);

/* Gives a name in the live or the durable content of a folder. */
void fs__set_name(struct sim_inode *folder, bool is_live, const char *name,
                  struct sim_inode *inode);

/* Returns what has the name in this content, or NULL. */
struct sim_inode *fs__look_up(const struct sim_fs_content *content,
                              const char *name);

/* Remove the chosen changes from the list, with and without effect. */
void fs__make_chosen_durable(struct sim_fs *fs);
void fs__drop_chosen(struct sim_fs *fs);

#endif
