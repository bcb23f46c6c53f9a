/* Decides what a kill or a power failure leaves of a simulated file system. A
 * change is a write, resize or folder entry that is not durable yet. An inode's
 * live content is what the process sees; its durable content is on the disk. A
 * part is what one random draw decides: a sector, a name, or a PART_ below. */
#include <assert.h>
#include <string.h>

#include "sim/engine/linux/file_system_internal.h"

/* A report names at most this number of losses. */
#define MAX_LOSSES 3u

static const char *label_of(const struct sim_inode *inode)
{
    if (inode == NULL) {
        return "all files";
    }
    return inode->label != NULL ? inode->label : ".";
}

/* --- a kill between two system calls -------------------------------------- */

static void add_change(struct sim_text *text, const struct sim_fs *fs, size_t i)
{
    bool is_second_half = i > 0 && fs->changes[i - 1].begins_rename;
    const struct fs_change *change = &fs->changes[i - is_second_half];
    const char *name = (const char *)change->bytes;
    if (change->begins_rename) {
        sim_text_add(text, "renamed %s to %s", (const char *)change[1].bytes,
                     name);
    } else if (change->kind == FS_NAME) {
        sim_text_add(text, "%s %s",
                     change->target != NULL ? "created" : "removed", name);
    } else {
        static const char *const verbs[] = {[FS_WRITE] = "wrote to",
                                            [FS_RESIZE] = "truncated",
                                            [FS_SYNC] = "synced"};
        sim_text_add(text, "%s %s", verbs[change->kind],
                     label_of(change->inode));
    }
}

void sim_fs_join(struct sim_fs *fs, uint64_t sequence)
{
    for (size_t i = fs->n_changes;
         i > 0 && fs->changes[i - 1].sequence >= sequence; i--) {
        fs->changes[i - 1].follows_atomically = true;
    }
}

bool sim_fs_undo(struct sim_fs *fs, struct sim_prng *prng,
                 struct sim_text *text)
{
    size_t first = fs->n_changes;
    while (first > 0 && fs->changes[first - 1].sequence >= fs->first_undoable) {
        first--;
    }
    size_t cut = first;
    if (prng != NULL && first < fs->n_changes) {
        cut += (size_t)sim_prng_below(prng, fs->n_changes - first + 1);
        cut += cut > first && fs->changes[cut - 1].begins_rename;
        while (cut > first && cut < fs->n_changes &&
               fs->changes[cut].follows_atomically) {
            cut++;
        }
    }
    bool undoes = cut < fs->n_changes;
    if (undoes && cut > first) {
        sim_text_put(text, "after it ");
        add_change(text, fs, cut - 1);
        sim_text_put(text, ", and before it ");
        add_change(text, fs, cut);
    }
    for (size_t i = cut; i < fs->n_changes; i++) {
        fs->changes[i].is_chosen = true;
        if (fs->changes[i].inode != NULL) {
            fs->changes[i].inode->is_stale = true;
        }
    }
    fs__drop_chosen(fs);
    sim_fs_confirm(fs);
    return undoes;
}

/* --- a power failure ------------------------------------------------------ */

/* The random choices of one power failure. */
struct outage {
    uint64_t salt; /* Seeds all draws of draw_for(). */
    size_t n_kept; /* Length of the prefix of changes that is kept. */
};

/* Keys of the random draws for an inode's size and for where a write tears. */
#define PART_SIZE UINT64_MAX
#define PART_TEAR (UINT64_MAX - 1)

/* Returns a number below `bound`, which is always the same for one part. */
static uint64_t draw_for(const struct outage *outage,
                         const struct sim_inode *inode, uint64_t part,
                         uint64_t bound)
{
    assert(bound > 0);
    struct sim_prng prng =
        sim_prng_stream(outage->salt, SIM_STREAM_CRASH, inode->number, part);
    return sim_prng_below(&prng, bound);
}

/* Returns whether the disk stored a part after the inode's current change. */
static bool reached_disk(const struct outage *outage,
                         const struct sim_inode *inode, uint64_t part)
{
    return inode->n_seen < draw_for(outage, inode, part, inode->n_waiting + 1);
}

static void apply_torn(const struct outage *outage, struct fs_change change)
{
    const struct sim_inode *file = change.inode;
    uint64_t last = draw_for(outage, file, PART_SIZE, file->n_waiting);
    if (file->n_seen == last && change.kind == FS_WRITE) {
        size_t end = change.offset +
                     (size_t)draw_for(outage, file, PART_TEAR, change.size);
        if (end < file->durable.size || end < SIM_FS_SECTOR_SIZE) {
            end -= end % SIM_FS_SECTOR_SIZE;
        }
        change.size = end > change.offset ? end - change.offset : 0;
    }
    if (file->n_seen <= last) {
        fs__apply(&change, false);
    }
}

/* Makes random sectors of a write durable. After a lost truncation, which marks
 * the file, none are, because they would be new blocks. */
static void scatter(const struct outage *outage, const struct fs_change *change)
{
    struct sim_inode *file = change->inode;
    struct sim_fs_content *content = &file->durable;
    size_t end = change->offset + change->size;
    bool has_size = reached_disk(outage, file, PART_SIZE);
    file->is_marked =
        file->is_marked || (change->kind == FS_RESIZE && !has_size);
    if (file->is_marked) {
        return;
    }
    if (has_size && (change->kind == FS_RESIZE || end > content->size)) {
        fs__resize(content, end);
    }
    end = end < content->size ? end : content->size;
    for (size_t at = change->offset; at < end;) {
        size_t sector = at / SIM_FS_SECTOR_SIZE;
        size_t next = (sector + 1) * SIM_FS_SECTOR_SIZE;
        next = next < end ? next : end;
        if (reached_disk(outage, file, sector)) {
            fs__store(content, at, change->bytes + (at - change->offset),
                      next - at);
        }
        at = next;
    }
}

/* Returns whether an earlier change of the same name is lost. */
static bool follows_loss(const struct sim_fs *fs, size_t at)
{
    const struct fs_change *change = &fs->changes[at];
    for (size_t i = 0; i < at; i++) {
        const struct fs_change *other = &fs->changes[i];
        if (!other->is_chosen && other->inode == change->inode &&
            strcmp((const char *)other->bytes, (const char *)change->bytes) ==
                0) {
            return true;
        }
    }
    return false;
}

static bool name_survives(const struct sim_fs *fs, const struct outage *outage,
                          size_t at)
{
    const struct fs_change *change = &fs->changes[at];
    if (at > 0 && change[-1].begins_rename) {
        return change[-1].is_chosen;
    }
    return draw_for(outage, change->inode, at, 2) == 0 &&
           !follows_loss(fs, at) &&
           !(change->begins_rename && follows_loss(fs, at + 1));
}

static void add_loss(struct sim_text *text, uint32_t *count, const char *what,
                     const char *name)
{
    if (++*count <= MAX_LOSSES) {
        sim_text_add(text, "%s%s %s", *count > 1 ? ", " : "", what, name);
    } else if (*count == MAX_LOSSES + 1) {
        sim_text_put(text, " and more");
    }
}

static void add_lost_names(struct sim_text *text, uint32_t *count,
                           const struct sim_inode *folder)
{
    for (size_t i = 0; i < folder->live.n_names; i++) {
        const struct sim_fs_name *name = &folder->live.names[i];
        if (fs__look_up(&folder->durable, name->text) != name->inode) {
            add_loss(text, count, "the folder's entry for", name->text);
        }
    }
    for (size_t i = 0; i < folder->durable.n_names; i++) {
        const char *name = folder->durable.names[i].text;
        if (sim_fs_look_up(folder, name) == NULL) {
            add_loss(text, count, "the removal of", name);
        }
    }
}

static uint8_t byte_at(const struct sim_fs_content *content, size_t at)
{
    return at < content->n_stored ? content->bytes[at] : 0;
}

static bool are_equal(const struct sim_fs_content *one,
                      const struct sim_fs_content *other)
{
    for (size_t at = 0; at < one->n_stored || at < other->n_stored; at++) {
        if (byte_at(one, at) != byte_at(other, at)) {
            return false;
        }
    }
    return one->size == other->size;
}

static void add_losses(struct sim_text *text, const struct sim_fs *fs)
{
    uint32_t count = 0;
    for (size_t i = 0; i < fs->n_inodes; i++) {
        const struct sim_inode *inode = fs->inodes[i];
        if (!inode->is_stale || inode->n_links == 0) {
            continue;
        }
        if (inode->is_folder) {
            add_lost_names(text, &count, inode);
        } else if (!are_equal(&inode->live, &inode->durable)) {
            add_loss(text, &count, "data in", label_of(inode));
        }
    }
}

void sim_fs_lose_power(struct sim_fs *fs, enum sim_unfinished unfinished,
                       struct sim_prng *prng, struct sim_text *text)
{
    sim_fs_restart(fs);
    struct outage outage = {
        .n_kept = unfinished == SIM_UNFINISHED_KEPT ? fs->n_changes : 0};
    if (fs->n_changes > 0 && unfinished != SIM_UNFINISHED_KEPT &&
        unfinished != SIM_UNFINISHED_LOST) {
        outage.salt = sim_prng_below(prng, UINT32_MAX);
        outage.n_kept = (size_t)sim_prng_below(prng, fs->n_changes + 1);
        outage.n_kept +=
            outage.n_kept > 0 && fs->changes[outage.n_kept - 1].begins_rename;
    }
    for (size_t i = 0; i < fs->n_changes; i++) {
        struct sim_inode *inode = fs->changes[i].inode;
        assert(fs->changes[i].kind != FS_SYNC); /* All syncs are confirmed. */
        inode->n_waiting = inode->is_stale ? inode->n_waiting + 1 : 1;
        inode->n_seen = 0;
        inode->is_stale = true;
        inode->is_marked = false;
    }
    bool is_scattered = unfinished == SIM_UNFINISHED_ANY_ORDER;
    for (size_t i = 0; i < fs->n_changes; i++) {
        struct fs_change *change = &fs->changes[i];
        if (change->kind == FS_NAME && is_scattered) {
            change->is_chosen = name_survives(fs, &outage, i);
        } else if (change->kind != FS_NAME && is_scattered) {
            scatter(&outage, change);
        } else if (change->kind != FS_NAME &&
                   unfinished == SIM_UNFINISHED_TORN) {
            apply_torn(&outage, *change);
        } else {
            change->is_chosen = i < outage.n_kept;
        }
        change->inode->n_seen++;
    }
    fs__make_chosen_durable(fs);
    add_losses(text, fs);
    for (size_t i = 0; i < fs->n_changes; i++) {
        fs->changes[i].is_chosen = true;
    }
    fs__drop_chosen(fs);
}

/* --- the next process ----------------------------------------------------- */

static void reset_to_durable(struct sim_inode *inode)
{
    const struct sim_fs_content *durable = &inode->durable;
    struct sim_fs_content *live = &inode->live;
    while (live->n_names > 0) {
        fs__set_name(inode, true, live->names[live->n_names - 1].text, NULL);
    }
    for (size_t i = 0; i < durable->n_names; i++) {
        fs__set_name(inode, true, durable->names[i].text,
                     durable->names[i].inode);
    }
    fs__resize(live, 0);
    fs__resize(live, durable->size);
    if (durable->n_stored > 0) {
        fs__store(live, 0, durable->bytes, durable->n_stored);
    }
}

void sim_fs_restart(struct sim_fs *fs)
{
    sim_fs_confirm(fs);
    for (size_t i = 0; i < fs->n_inodes; i++) {
        if (fs->inodes[i]->is_stale) {
            reset_to_durable(fs->inodes[i]);
        }
    }
    for (size_t i = 0; i < fs->n_changes; i++) {
        if (fs->changes[i].inode->is_stale) {
            fs__apply(&fs->changes[i], true);
        }
    }
    for (size_t i = 0; i < fs->n_inodes; i++) {
        fs->inodes[i]->is_stale = false;
    }
}
