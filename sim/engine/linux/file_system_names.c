/* Decides which folder entries a simulated fsync() also makes durable
 * ("implies"), as on ext4, XFS and btrfs, although POSIX promises none. A
 * chosen change is one that the sync will make durable. Also prints paths. */
#include <string.h>

#include "sim/engine/linux/file_system_internal.h"

/* A power failure may leave a folder inside itself, so a walk has to end. */
#define MAX_DEPTH 4096u
#define MAX_PRINTED_DEPTH 256u

bool sim_fs_leads_to(const struct sim_inode *above,
                     const struct sim_inode *inode)
{
    for (size_t depth = 0; depth < MAX_DEPTH && inode != above &&
                           inode->parent != inode && inode->n_links > 0;
         depth++) {
        inode = inode->parent;
    }
    return inode == above;
}

/* Returns whether a chosen change after this one has the same name. */
static bool precedes_chosen(const struct sim_fs *fs, size_t at, size_t count)
{
    const struct fs_change *change = &fs->changes[at];
    for (size_t i = at + 1; i < count; i++) {
        const struct fs_change *later = &fs->changes[i];
        if (later->is_chosen && later->inode == change->inode &&
            strcmp((const char *)later->bytes, (const char *)change->bytes) ==
                0) {
            return true;
        }
    }
    return false;
}

static void choose_as_implied(const struct sim_fs *fs, struct fs_change *change)
{
    change->is_chosen = true;
    if (change->inode->implied_by_sync == 0) {
        change->inode->implied_by_sync = fs->n_syncs;
    }
}

void fs__choose_implied(struct sim_fs *fs, const struct sim_inode *inode,
                        size_t count)
{
    for (size_t i = count; i-- > 0;) {
        struct fs_change *change = &fs->changes[i];
        if (change->kind != FS_NAME || change->is_chosen ||
            !((change->is_own_name && sim_fs_leads_to(change->target, inode)) ||
              precedes_chosen(fs, i, count))) {
            continue;
        }
        choose_as_implied(fs, change);
        /* A rename is atomic. */
        if (change->begins_rename) {
            choose_as_implied(fs, change + 1);
        } else if (i > 0 && change[-1].begins_rename) {
            choose_as_implied(fs, change - 1);
        }
    }
}

const struct sim_inode *sim_fs_unsynced_folder(const struct sim_fs *fs)
{
    for (size_t i = 0; i < fs->n_inodes; i++) {
        const struct sim_inode *folder = fs->inodes[i];
        /* The sync of the folder may be the next that the program makes. */
        if (folder->n_links > 0 && folder->implied_by_sync != 0 &&
            folder->implied_by_sync < fs->n_syncs) {
            return folder;
        }
    }
    return NULL;
}

static const char *name_of(const struct sim_inode *inode)
{
    const struct sim_fs_content *folder = &inode->parent->live;
    for (size_t i = 0; i < folder->n_names; i++) {
        if (folder->names[i].inode == inode) {
            return folder->names[i].text;
        }
    }
    return "?";
}

void sim_fs_add_path(struct sim_text *path, const struct sim_inode *folder)
{
    size_t depth = 0;
    for (const struct sim_inode *at = folder;
         at->parent != at && depth < MAX_PRINTED_DEPTH; at = at->parent) {
        depth++;
    }
    sim_text_put(path, depth == 0 ? "/" : "");
    while (depth-- > 0) {
        const struct sim_inode *at = folder;
        for (size_t i = 0; i < depth; i++) {
            at = at->parent;
        }
        sim_text_add(path, "/%s", name_of(at));
    }
}
