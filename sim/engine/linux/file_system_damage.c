/* Simulates disk corruption: flips a durable bit of a file, but not in a log's
 * last record, where it would look like a torn write. An extent is a range that
 * was written; a batch is the extents of one sync. */
#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "sim/base/numbers.h"
#include "sim/engine/linux/file_system_internal.h"

/* This many last batches are spared: a record and its commit mark may take one
 * each, and only the record before may show where they begin. */
#define SPARED_BATCHES 3u

/* Damage to a term or vote hits one of a file's first 16 bytes other than 0. */
#define START_SIZE 16u

void fs__note_extent(const struct sim_fs *fs, const struct fs_change *change)
{
    struct sim_inode *file = change->inode;
    if (change->kind == FS_WRITE) {
        SIM_PUSH(file->extents, file->n_extents, file->extents_capacity,
                 (struct sim_fs_extent){change->offset,
                                        change->offset + change->size,
                                        fs->n_batches});
    } else if (change->kind == FS_RESIZE) {
        size_t n_left = 0;
        for (size_t i = 0; i < file->n_extents; i++) {
            struct sim_fs_extent extent = file->extents[i];
            extent.end = (size_t)sim_min(extent.end, change->offset);
            file->extents[n_left] = extent;
            n_left += extent.offset < extent.end;
        }
        file->n_extents = n_left;
    }
}

bool sim_fs_has_batches(const struct sim_inode *file)
{
    return file->n_extents > 0 &&
           file->extents[0].batch != file->extents[file->n_extents - 1].batch;
}

/* Returns the offset after the extent's last byte that is not 0, or 0. */
static size_t end_of_data(const uint8_t *bytes, size_t size,
                          const struct sim_fs_extent *extent)
{
    size_t end = (size_t)sim_min(extent->end, size);
    while (end > extent->offset && bytes[end - 1] == 0) {
        end--;
    }
    return end > extent->offset ? end : 0;
}

/* Sets the bytes to 0 that may belong to the file's last record. */
static void spare_last(const struct sim_inode *file, uint8_t *bytes,
                       size_t size)
{
    size_t starts[SPARED_BATCHES] = {0};
    size_t n_starts = 0;
    size_t highest = 0;
    uint64_t batch = 0;
    for (size_t i = 0; i < file->n_extents; i++) {
        const struct sim_fs_extent *extent = &file->extents[i];
        size_t end = end_of_data(bytes, size, extent);
        if (end > highest && extent->batch != batch) {
            starts[n_starts++ % SPARED_BATCHES] = extent->offset;
            batch = extent->batch;
        }
        highest = end > highest ? end : highest;
    }
    size_t n_batches = 0;
    batch = 0;
    for (size_t i = file->n_extents; i-- > 0;) {
        const struct sim_fs_extent *extent = &file->extents[i];
        size_t end = end_of_data(bytes, size, extent);
        if (end == 0) {
            continue;
        }
        if (extent->batch != batch && n_batches++ == SPARED_BATCHES) {
            break;
        }
        batch = extent->batch;
        memset(bytes + extent->offset, 0, end - extent->offset);
    }
    size_t from = starts[n_starts % SPARED_BATCHES];
    memset(bytes + from, 0, size - from);
}

/* Returns how many of a file's bytes may be hit, up to `max_count`, and sets
 * `*at` to a random one of them. */
static size_t draw_byte(const struct sim_inode *file, size_t max_count,
                        struct sim_prng *prng, size_t *at)
{
    size_t size = (size_t)sim_min(file->live.n_stored, file->durable.n_stored);
    if (file->n_links == 0 || file->damaged_byte != 0 || size == 0) {
        return 0;
    }
    uint8_t *bytes = memcpy(sim_calloc(size, 1), file->durable.bytes, size);
    size_t count = 0;
    if (!file->is_complete) {
        spare_last(file, bytes, size);
    }
    for (size_t i = 0; i < size && count < max_count; i++) {
        if (bytes[i] != 0 && bytes[i] == file->live.bytes[i] &&
            sim_prng_below(prng, ++count) == 0) {
            *at = i;
        }
    }
    free(bytes);
    return count;
}

static struct sim_inode *draw_file(const struct sim_fs *fs, bool is_complete,
                                   size_t max_count, struct sim_prng *prng,
                                   size_t *at)
{
    struct sim_inode *drawn = NULL;
    uint64_t total = 0;
    for (size_t i = 0; i < fs->n_inodes; i++) {
        size_t offset = 0;
        size_t count = fs->inodes[i]->is_complete == is_complete
                           ? draw_byte(fs->inodes[i], max_count, prng, &offset)
                           : 0;
        total += count;
        if (count > 0 && sim_prng_below(prng, total) < count) {
            drawn = fs->inodes[i];
            *at = offset;
        }
    }
    return drawn;
}

const struct sim_inode *
sim_fs_corrupt(struct sim_fs *fs, enum sim_record record, struct sim_prng *prng)
{
    bool is_complete = record != SIM_RECORD_ENTRY;
    size_t max_count = record == SIM_RECORD_HARD_STATE ? START_SIZE : SIZE_MAX;
    size_t at = 0;
    struct sim_inode *file = draw_file(fs, is_complete, max_count, prng, &at);
    file =
        file != NULL ? file : draw_file(fs, !is_complete, max_count, prng, &at);
    while (file != NULL && file->damaged_byte == 0) {
        file->damaged_byte =
            (uint8_t)(file->durable.bytes[at] ^ 1u << sim_prng_below(prng, 8));
    }
    if (file != NULL) {
        file->damaged_at = at;
        file->live.bytes[at] = file->durable.bytes[at] = file->damaged_byte;
    }
    return file;
}
