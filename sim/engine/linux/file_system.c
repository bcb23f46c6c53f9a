#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/bisect.h"
#include "sim/base/memory.h"
#include "sim/base/numbers.h"
#include "sim/engine/linux/file_system_internal.h"

/* Beyond one of these, the older half of the changes is written back. That
 * bounds the cost of a sync, and the memory of a program that never syncs. */
#define MAX_WAITING 1024u
#define MAX_WAITING_BYTES (4u << 20)

/* --- inodes --------------------------------------------------------------- */

static struct sim_inode *new_inode(struct sim_fs *fs, bool is_folder)
{
    struct sim_inode *inode = sim_calloc(1, sizeof *inode);
    SIM_PUSH(fs->inodes, fs->n_inodes, fs->inodes_capacity, inode);
    inode->number = (uint32_t)fs->n_inodes;
    inode->is_folder = is_folder;
    return inode;
}

static void clear(struct sim_fs_content *content)
{
    for (size_t i = 0; i < content->n_names; i++) {
        free(content->names[i].text);
    }
    free(content->names);
    free(content->bytes);
    *content = (struct sim_fs_content){0};
}

struct sim_fs *sim_fs_new(bool keeps_names)
{
    struct sim_fs *fs = sim_calloc(1, sizeof *fs);
    fs->keeps_names = keeps_names;
    struct sim_inode *root = new_inode(fs, true);
    root->parent = root;
    root->n_links = root->n_references = 1;
    return fs;
}

void sim_fs_free(struct sim_fs *fs)
{
    if (fs == NULL) {
        return;
    }
    for (size_t i = 0; i < fs->n_changes; i++) {
        free(fs->changes[i].bytes);
    }
    for (size_t i = 0; i < fs->n_inodes; i++) {
        clear(&fs->inodes[i]->live);
        clear(&fs->inodes[i]->durable);
        free(fs->inodes[i]->label);
        free(fs->inodes[i]->extents);
        free(fs->inodes[i]);
    }
    free(fs->changes);
    free(fs->inodes);
    free(fs);
}

struct sim_inode *sim_fs_root(const struct sim_fs *fs)
{
    return fs->inodes[0];
}

void sim_fs_retain(struct sim_inode *inode)
{
    if (inode != NULL) {
        inode->n_references++;
    }
}

void sim_fs_release(struct sim_inode *inode)
{
    assert(inode == NULL || inode->n_references > 0);
    if (inode != NULL && --inode->n_references == 0 && !inode->is_folder) {
        clear(&inode->live);
        clear(&inode->durable);
    }
}

/* --- contents ------------------------------------------------------------- */

/* Returns the position at which the name is, or has to be inserted. */
static size_t index_of(const struct sim_fs_content *content, const char *name)
{
    size_t at;
    SIM_BISECT(at, 0, content->n_names,
               strcmp(content->names[at].text, name) < 0);
    return at;
}

struct sim_inode *fs__look_up(const struct sim_fs_content *content,
                              const char *name)
{
    size_t at = index_of(content, name);
    return at < content->n_names && strcmp(content->names[at].text, name) == 0
               ? content->names[at].inode
               : NULL;
}

struct sim_inode *sim_fs_look_up(const struct sim_inode *folder,
                                 const char *name)
{
    return fs__look_up(&folder->live, name);
}

void fs__set_name(struct sim_inode *folder, bool is_live, const char *name,
                  struct sim_inode *inode)
{
    assert(folder->is_folder);
    assert(name[0] != '\0');
    struct sim_fs_content *content = is_live ? &folder->live : &folder->durable;
    struct sim_inode *old = fs__look_up(content, name);
    size_t index = index_of(content, name);
    if (old == NULL && inode != NULL) {
        SIM_INSERT(content->names, content->n_names, content->names_capacity,
                   index, (struct sim_fs_name){sim_strdup(name), inode});
    } else if (old != NULL && inode == NULL) {
        free(content->names[index].text);
        SIM_REMOVE(content->names, content->n_names, index, 1);
    } else if (old != NULL) {
        content->names[index].inode = inode;
    }
    if (is_live && inode != NULL) {
        inode->n_links++;
        inode->parent = folder;
    }
    if (is_live && old != NULL) {
        assert(old->n_links > 0);
        old->n_links--;
    }
    sim_fs_retain(inode);
    sim_fs_release(old);
}

void fs__resize(struct sim_fs_content *content, size_t size)
{
    content->size = size;
    content->n_stored = (size_t)sim_min(content->n_stored, size);
}

void fs__store(struct sim_fs_content *content, size_t offset,
               const uint8_t *bytes, size_t size)
{
    size_t end = offset + size;
    assert(size > 0);
    assert(end <= content->size);
    if (end > content->n_stored) {
        content->bytes = sim_grow(content->bytes, &content->capacity, end, 1);
        memset(content->bytes + content->n_stored, 0, end - content->n_stored);
        content->n_stored = end;
    }
    memcpy(content->bytes + offset, bytes, size);
}

void sim_fs_read(const struct sim_inode *file, size_t offset, uint8_t *bytes,
                 size_t size)
{
    const struct sim_fs_content *live = &file->live;
    assert(size == 0 || offset + size <= live->size);
    memset(bytes, 0, size);
    if (offset < live->n_stored) {
        memcpy(bytes, live->bytes + offset,
               (size_t)sim_min(size, live->n_stored - offset));
    }
}

bool sim_fs_exceeds(struct sim_fs *fs, uint64_t limit_bytes)
{
    if (fs->stored_estimate > limit_bytes) {
        fs->stored_estimate = 0;
        for (size_t i = 0; i < fs->n_inodes; i++) {
            const struct sim_inode *inode = fs->inodes[i];
            fs->stored_estimate +=
                inode->n_links > 0 ? inode->live.n_stored : 0;
        }
    }
    return fs->stored_estimate > limit_bytes;
}

void fs__apply(const struct fs_change *change, bool is_live)
{
    struct sim_inode *inode = change->inode;
    if (change->kind == FS_SYNC) {
        return;
    }
    assert(inode != NULL); /* Only a sync can be of all files. */
    struct sim_fs_content *content = is_live ? &inode->live : &inode->durable;
    if (change->kind == FS_NAME) {
        fs__set_name(inode, is_live, (const char *)change->bytes,
                     change->target);
    } else if (change->kind == FS_RESIZE) {
        fs__resize(content, change->offset);
    } else if (change->size > 0) {
        if (change->offset + change->size > content->size) {
            fs__resize(content, change->offset + change->size);
        }
        fs__store(content, change->offset, change->bytes, change->size);
    }
}

/* --- changes -------------------------------------------------------------- */

static void make(struct sim_fs *fs, struct fs_change change, const void *bytes)
{
    if (bytes != NULL) {
        change.bytes = memcpy(sim_calloc(change.size, 1), bytes, change.size);
    }
    change.sequence = fs->sequence++;
    sim_fs_retain(change.inode);
    sim_fs_retain(change.target);
    fs__apply(&change, true);
    SIM_PUSH(fs->changes, fs->n_changes, fs->changes_capacity, change);
    fs->n_bytes += change.size;
}

static void make_name(struct sim_fs *fs, struct sim_inode *folder,
                      const char *name, struct sim_inode *inode,
                      bool begins_rename)
{
    make(fs,
         (struct fs_change){.kind = FS_NAME,
                            .begins_rename = begins_rename,
                            .is_own_name = begins_rename,
                            .inode = folder,
                            .target = inode,
                            .size = strlen(name) + 1},
         name);
}

void sim_fs_link(struct sim_fs *fs, struct sim_inode *folder, const char *name,
                 struct sim_inode *inode)
{
    make_name(fs, folder, name, inode, false);
}

struct sim_inode *sim_fs_create(struct sim_fs *fs, struct sim_inode *folder,
                                const char *name, bool is_folder)
{
    assert(sim_fs_look_up(folder, name) == NULL);
    struct sim_inode *inode = new_inode(fs, is_folder);
    sim_fs_link(fs, folder, name, inode);
    fs->changes[fs->n_changes - 1].is_own_name = true;
    return inode;
}

void sim_fs_rename(struct sim_fs *fs, struct sim_inode *from, const char *name,
                   struct sim_inode *to, const char *new_name)
{
    assert(sim_fs_look_up(from, name) != NULL);
    make_name(fs, to, new_name, sim_fs_look_up(from, name), true);
    make_name(fs, from, name, NULL, false);
}

void sim_fs_write(struct sim_fs *fs, struct sim_inode *file, size_t offset,
                  const uint8_t *bytes, size_t size)
{
    assert(!file->is_folder);
    assert(size > 0);
    fs->stored_estimate +=
        offset + size - sim_min(offset + size, file->live.n_stored);
    make(fs,
         (struct fs_change){
             .kind = FS_WRITE, .inode = file, .offset = offset, .size = size},
         bytes);
}

void sim_fs_resize(struct sim_fs *fs, struct sim_inode *file, size_t size)
{
    assert(!file->is_folder);
    make(fs,
         (struct fs_change){.kind = FS_RESIZE, .inode = file, .offset = size},
         NULL);
}

void fs__drop_chosen(struct sim_fs *fs)
{
    size_t n_left = 0;
    for (size_t i = 0; i < fs->n_changes; i++) {
        struct fs_change *change = &fs->changes[i];
        if (!change->is_chosen) {
            fs->changes[n_left++] = *change;
            continue;
        }
        assert(fs->n_bytes >= change->size);
        fs->n_bytes -= change->size;
        sim_fs_release(change->inode);
        sim_fs_release(change->target);
        free(change->bytes);
    }
    fs->n_changes = n_left;
}

void fs__make_chosen_durable(struct sim_fs *fs)
{
    fs->n_batches++;
    for (size_t i = 0; i < fs->n_changes; i++) {
        if (fs->changes[i].is_chosen) {
            fs__note_extent(fs, &fs->changes[i]);
            fs__apply(&fs->changes[i], false);
        }
    }
    fs__drop_chosen(fs);
}

/* --- syncs ---------------------------------------------------------------- */

uint64_t sim_fs_sequence(const struct sim_fs *fs)
{
    return fs->sequence;
}

/* Marks the folders that share a rename with a marked one. Returns whether
 * there was a new one. */
static bool mark_partners(const struct sim_fs *fs, size_t count)
{
    bool has_marked = false;
    for (size_t i = 0; i + 1 < count; i++) {
        struct sim_inode *one = fs->changes[i].inode;
        struct sim_inode *other = fs->changes[i + 1].inode;
        if (!fs->changes[i].begins_rename) {
            continue;
        }
        /* These are the two folders of a rename. */
        assert(one != NULL);
        assert(other != NULL);
        if (one->is_marked != other->is_marked) {
            one->is_marked = other->is_marked = has_marked = true;
        }
    }
    return has_marked;
}

/* Makes the inode's changes before that number durable, and drops the syncs
 * that it covers. */
static void write_back(struct sim_fs *fs, struct sim_inode *inode,
                       uint64_t sequence)
{
    size_t count = 0;
    for (; count < fs->n_changes && fs->changes[count].sequence < sequence;
         count++) {
        struct sim_inode *changed = fs->changes[count].inode;
        if (changed != NULL) {
            changed->is_marked = inode == NULL || changed == inode;
        }
    }
    while (inode != NULL && inode->is_folder && mark_partners(fs, count)) {
    }
    for (size_t i = 0; i < count; i++) {
        struct fs_change *change = &fs->changes[i];
        change->is_chosen = change->inode == NULL || change->inode->is_marked;
    }
    if (fs->keeps_names && inode != NULL) {
        fs->n_syncs++;
        inode->implied_by_sync = 0;
        fs__choose_implied(fs, inode, count);
    }
    for (size_t i = 0; inode == NULL && i < fs->n_inodes; i++) {
        fs->inodes[i]->implied_by_sync = 0;
    }
    fs__make_chosen_durable(fs);
}

void sim_fs_confirm(struct sim_fs *fs)
{
    size_t i = fs->n_changes;
    while (i > 0 && fs->changes[i - 1].sequence >= fs->first_undoable) {
        i--;
    }
    fs->first_undoable = fs->sequence;
    while (i < fs->n_changes) {
        struct fs_change change = fs->changes[i];
        size_t n_after = fs->n_changes - i - 1;
        if (change.kind == FS_SYNC) {
            write_back(fs, change.inode, change.sequence + 1);
        }
        i = fs->n_changes - n_after;
    }
    while (fs->n_changes > MAX_WAITING || fs->n_bytes > MAX_WAITING_BYTES) {
        const struct fs_change *last = &fs->changes[fs->n_changes / 2];
        write_back(fs, NULL, last->sequence + 1 + last->begins_rename);
    }
}

void sim_fs_sync(struct sim_fs *fs, struct sim_inode *inode, uint64_t sequence)
{
    assert(sequence <= fs->sequence);
    sim_fs_confirm(fs);
    write_back(fs, inode, sequence);
}

void sim_fs_sync_at_once(struct sim_fs *fs, struct sim_inode *inode)
{
    make(fs, (struct fs_change){.kind = FS_SYNC, .inode = inode}, NULL);
}

void sim_fs_fail_sync(struct sim_fs *fs, struct sim_inode *inode,
                      uint64_t sequence)
{
    assert(sequence <= fs->sequence);
    sim_fs_confirm(fs);
    for (size_t i = 0; i < fs->n_changes; i++) {
        struct fs_change *change = &fs->changes[i];
        change->is_chosen = change->kind == FS_WRITE &&
                            change->sequence < sequence &&
                            (inode == NULL || change->inode == inode);
        if (change->is_chosen) {
            change->inode->is_stale = true;
        }
    }
    fs__drop_chosen(fs);
}
