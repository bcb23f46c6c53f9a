/* Simulated system calls on open files, with syncs and the faults of the disk.
 * A sync that takes time gives a ticket: an id for its later result. */
#include <assert.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "sim/engine/linux/internal.h"

enum linux_lock { LINUX_LOCK_SH = 1, LINUX_LOCK_EX = 2, LINUX_LOCK_UN = 8 };
#define LINUX_LOCK_NB 4

enum linux_whence {
    LINUX_SEEK_SET,
    LINUX_SEEK_CUR,
    LINUX_SEEK_END,
    LINUX_SEEK_DATA,
    LINUX_SEEK_HOLE
};

#define MAX_FILE_SIZE (INT64_C(1) << 28)
#define MAX_RANDOM_SIZE (INT64_C(1) << 20) /* Bytes per /dev/random read. */
#define DISK_SIZE (INT64_C(1) << 36) /* The bytes that statfs() reports. */

/* A process may write this many bytes without waiting for the results. */
#define FORESEEN_SIZE 65536u

/* --- a disk that fails ---------------------------------------------------- */

bool files__is_full(const struct sim_kernel *kernel)
{
    const struct sim_kernel_world *world = &kernel->all->world;
    return !kernel->all->is_alone && !world->has_scratch_files &&
           world->is_disk_full(world->context, kernel->node);
}

static int64_t fail_on(struct sim_kernel *kernel, const char *what,
                       const char *target)
{
    assert(!kernel->all->is_alone);
    bool lacks_space = files__is_full(kernel);
    if (kernel->n_disk_errors == 0) {
        kernel__report(kernel, sim_format("%s %s fails with %s", what, target,
                                          lacks_space ? "ENOSPC" : "EIO"));
    }
    kernel->n_disk_errors++;
    return lacks_space ? -LINUX_ENOSPC : -LINUX_EIO;
}

int64_t files__fail(struct sim_kernel *kernel, const char *what,
                    const struct sim_inode *inode)
{
    bool has_label = inode != NULL && inode->label != NULL;
    return fail_on(kernel, what, has_label ? inode->label : "a folder");
}

int64_t files__space(struct sim_kernel *kernel,
                     const struct sim_call_value *arguments)
{
    (void)arguments;
    kernel__give_number(kernel, DISK_SIZE);
    kernel__give_number(kernel, files__is_full(kernel) ? 0 : DISK_SIZE / 4 * 3);
    return 0;
}

int64_t files__admit(struct sim_kernel *kernel,
                     const struct sim_call_value *arguments)
{
    (void)arguments;
    const struct sim_kernel_world *world = &kernel->all->world;
    if (kernel->all->is_alone || !kernel->is_in_step ||
        !world->refuses_write(world->context, kernel->node)) {
        return 0;
    }
    return fail_on(kernel, "a write to", "its own data");
}

bool sim_kernel_exceeds_disk(struct sim_kernel *kernel)
{
    return sim_fs_exceeds(kernel->fs, (uint64_t)SIM_KERNEL_DISK_MIB << 20);
}

/* --- corruption ----------------------------------------------------------- */

/* Returns where a file's corrupted byte is, as text, to be freed. */
static char *describe_damage(const struct sim_inode *file)
{
    struct sim_text path = {0};
    sim_fs_add_path(&path, file);
    size_t skipped = strncmp(path.bytes, "/cwd/", 5) == 0 ? 5 : 0;
    char *text =
        sim_format("offset %zu of %s", file->damaged_at,
                   path.bytes + (path.size > 80 ? path.size - 70 : skipped));
    free(path.bytes);
    kernel__make_printable(text);
    return text;
}

bool sim_kernel_corrupt(struct sim_kernel *kernel, enum sim_record record,
                        struct sim_prng *prng)
{
    const struct sim_inode *file = sim_fs_corrupt(kernel->fs, record, prng);
    if (file != NULL && !kernel->all->is_alone) {
        char *location = describe_damage(file);
        kernel__report(kernel,
                       sim_format("a bit is flipped at %s, which has %zu bytes",
                                  location, file->live.size));
        free(location);
    }
    return file != NULL;
}

static void note_read(struct sim_kernel *kernel, const struct sim_inode *file,
                      size_t offset, const uint8_t *bytes, size_t size)
{
    if (file->damaged_byte != 0 && kernel->damage_read == NULL &&
        file->damaged_at >= offset && file->damaged_at - offset < size &&
        bytes[file->damaged_at - offset] == file->damaged_byte) {
        kernel->damage_read = describe_damage(file);
    }
}

const char *sim_kernel_damage_read(const struct sim_kernel *kernel)
{
    return kernel->damage_read;
}

/* --- syncs ---------------------------------------------------------------- */

static bool syncs_at_once(const struct sim_kernel *kernel)
{
    return kernel->is_starting || kernel->all->is_alone ||
           kernel->all->world.has_scratch_files ||
           kernel__is_client(kernel->all, kernel->node);
}

/* Syncs a file, or all for NULL. Returns `result`, at once or by a ticket. */
static int64_t begin_sync(struct sim_kernel *kernel, struct open_file *file,
                          int64_t result)
{
    assert(file == NULL || file->inode != NULL);
    assert(result >= 0);
    const struct sim_kernel_world *world = &kernel->all->world;
    struct sim_inode *inode = file != NULL ? file->inode : NULL;
    if (syncs_at_once(kernel)) {
        sim_fs_sync_at_once(kernel->fs, inode);
        return result;
    }
    SIM_PUSH(kernel->syncs, kernel->n_syncs, kernel->syncs_capacity,
             (struct kernel_sync){++kernel->last_ticket, result, inode, file,
                                  sim_fs_sequence(kernel->fs)});
    sim_fs_retain(inode);
    world->begin_sync(world->context, kernel->node,
                      (uint64_t)kernel->last_ticket);
    kernel__give_number(kernel, kernel->last_ticket);
    return -LINUX_EINPROGRESS;
}

/* Linux reports lost data once to each opening of the file (fsync(2)). */
static void spread_error(const struct sim_kernel *kernel,
                         const struct kernel_sync *sync)
{
    for (size_t i = 0; i < kernel->n_files; i++) {
        struct open_file *file = kernel->files[i];
        if (file != NULL && file->inode == sync->inode) {
            file->sync_error = sync->result;
        }
    }
}

void sim_kernel_end_sync(struct sim_kernel *kernel, bool has_failed)
{
    assert(kernel->n_done < kernel->n_syncs);
    struct kernel_sync *sync = &kernel->syncs[kernel->n_done++];
    /* sync() has no way to report an error, so it does not fail. */
    if (has_failed && sync->inode != NULL) {
        sim_fs_fail_sync(kernel->fs, sync->inode, sync->sequence);
        sync->result = files__fail(kernel, "the fsync of", sync->inode);
        spread_error(kernel, sync);
    } else {
        sim_fs_sync(kernel->fs, sync->inode, sync->sequence);
    }
    if (sync->file != NULL && sync->file->sync_error != 0) {
        sync->result = sync->file->sync_error;
        sync->file->sync_error = 0;
    }
    sim_fs_release(sync->inode);
}

int64_t files__fsync(struct sim_kernel *kernel,
                     const struct sim_call_value *arguments)
{
    struct open_file *file = kernel__file_of(kernel, arguments);
    return file->inode == NULL ? -LINUX_EINVAL : begin_sync(kernel, file, 0);
}

int64_t files__sync(struct sim_kernel *kernel,
                    const struct sim_call_value *arguments)
{
    (void)arguments;
    return begin_sync(kernel, NULL, 0);
}

/* --- data ----------------------------------------------------------------- */

void files__resize(struct sim_kernel *kernel, struct sim_inode *inode,
                   size_t size)
{
    assert(size <= (size_t)MAX_FILE_SIZE);
    if (size != inode->live.size) {
        sim_fs_resize(kernel->fs, inode, size);
    }
    inode->modified_us = kernel->call_us;
}

bool files__can_write(const struct open_file *file)
{
    return (file->flags & LINUX_O_ACCMODE) != LINUX_O_RDONLY;
}

static int64_t read_at(struct open_file *file, int64_t size, int64_t offset)
{
    assert(file->kind < OPEN_STREAM);
    struct sim_kernel *kernel = file->kernel;
    if (size < 0 || offset < 0) {
        return -LINUX_EINVAL;
    }
    if ((file->flags & LINUX_O_ACCMODE) == LINUX_O_WRONLY) {
        return -LINUX_EBADF;
    }
    if (file->kind == OPEN_RANDOM) {
        size = size < MAX_RANDOM_SIZE ? size : MAX_RANDOM_SIZE;
        uint8_t *bytes = kernel__buffer(kernel->all, (size_t)size);
        for (int64_t i = 0; i < size; i++) {
            bytes[i] = (uint8_t)sim_prng_next(&kernel->prng);
        }
        kernel__give_bytes(kernel, bytes, (size_t)size);
        return size;
    }
    if (file->inode != NULL && file->inode->is_folder) {
        return -LINUX_EISDIR;
    }
    int64_t left =
        file->inode == NULL ? 0 : (int64_t)file->inode->live.size - offset;
    left = left > 0 ? left : 0;
    size = size < left ? size : left;
    uint8_t *bytes = kernel__buffer(kernel->all, (size_t)size);
    if (size > 0) {
        sim_fs_read(file->inode, (size_t)offset, bytes, (size_t)size);
        note_read(kernel, file->inode, (size_t)offset, bytes, (size_t)size);
    }
    kernel__give_bytes(kernel, bytes, (size_t)size);
    return size;
}

int64_t files__read(struct open_file *file, int64_t size)
{
    size = read_at(file, size, (int64_t)file->offset);
    file->offset += size > 0 ? (size_t)size : 0;
    return size;
}

int64_t files__pread(struct sim_kernel *kernel,
                     const struct sim_call_value *arguments)
{
    struct open_file *file = kernel__file_of(kernel, arguments);
    int64_t size = arguments[1].number;
    int64_t offset = arguments[2].number;
    return read_at(file, size, offset);
}

/* On a full disk, a file can grow only to the end of its last block. */
static size_t max_size_of(const struct sim_kernel *kernel,
                          const struct sim_inode *inode)
{
    return files__is_full(kernel)
               ? (inode->live.size + BLOCK_SIZE - 1) / BLOCK_SIZE * BLOCK_SIZE
               : (size_t)MAX_FILE_SIZE;
}

/* Writes at `*offset` and advances it. */
static int64_t write_at(struct open_file *file,
                        const struct sim_call_value *data, size_t *offset)
{
    assert(file->kind < OPEN_STREAM);
    struct sim_kernel *kernel = file->kernel;
    struct sim_inode *inode = file->inode;
    if (!files__can_write(file)) {
        return -LINUX_EBADF;
    }
    if (inode == NULL || data->size == 0) {
        return (int64_t)data->size;
    }
    size_t at =
        (file->flags & LINUX_O_APPEND) != 0 ? inode->live.size : *offset;
    size_t room = max_size_of(kernel, inode);
    if (at >= room) {
        return files__is_full(kernel) ? files__fail(kernel, "a write to", inode)
                                      : -LINUX_EFBIG;
    }
    size_t size = data->size < room - at ? data->size : room - at;
    if (size < data->size && files__is_full(kernel)) {
        files__fail(kernel, "a part of a write to", inode);
    }
    sim_fs_write(kernel->fs, inode, at, data->bytes, size);
    inode->modified_us = kernel->call_us;
    *offset = at + size;
    return (file->flags & LINUX_O_DSYNC) != 0
               ? begin_sync(kernel, file, (int64_t)size)
               : (int64_t)size;
}

int64_t files__write(struct open_file *file, const struct sim_call_value *data)
{
    return write_at(file, data, &file->offset);
}

/* Predicts nothing after an error, because the process may then end and lose
 * the calls that it has not sent yet. */
bool sim_kernel_foresee_file(const struct sim_kernel *kernel,
                             int64_t descriptor,
                             struct sim_file_foresight *foreseen)
{
    const struct open_file *file = kernel__file(kernel, descriptor);
    if (file == NULL || file->inode == NULL || !files__can_write(file) ||
        (file->flags & LINUX_O_DSYNC) != 0 || syncs_at_once(kernel) ||
        kernel->n_disk_errors > 0 ||
        ((file->flags & LINUX_O_APPEND) != 0 &&
         file->offset != file->inode->live.size)) {
        return false;
    }
    *foreseen = (struct sim_file_foresight){.room = FORESEEN_SIZE,
                                            .offset = file->offset,
                                            .ticket = kernel->last_ticket + 1};
    return file->offset + FORESEEN_SIZE <= max_size_of(kernel, file->inode);
}

int64_t sim_kernel_last_written(const struct sim_kernel *kernel)
{
    return kernel->last_written;
}

int64_t files__pwrite(struct sim_kernel *kernel,
                      const struct sim_call_value *arguments)
{
    struct open_file *file = kernel__file_of(kernel, arguments);
    const struct sim_call_value *data = &arguments[1];
    int64_t offset = arguments[2].number;
    size_t at = (size_t)(offset < MAX_FILE_SIZE ? offset : MAX_FILE_SIZE);
    return offset < 0 ? -LINUX_EINVAL : write_at(file, data, &at);
}

/* Writes a changed part of a memory map. The order of the stores is unknown, so
 * only all parts together are a state that a killed process can leave. */
int64_t files__store(struct sim_kernel *kernel,
                     const struct sim_call_value *arguments)
{
    uint64_t sequence = sim_fs_sequence(kernel->fs);
    bool joins = arguments[3].number != 0;
    /* A map is changed in place, even if its file was opened for appending. */
    struct open_file *file = kernel__file_of(kernel, arguments);
    const int64_t flags = file->flags;
    file->flags &= ~LINUX_O_APPEND;
    int64_t result = files__pwrite(kernel, arguments);
    file->flags = flags;
    if (joins) {
        sim_fs_join(kernel->fs, sequence);
    }
    return result;
}

/* lseek(2) allows a file system to take a whole file for data, with the only
 * hole at its end. */
int64_t files__seek(struct sim_kernel *kernel,
                    const struct sim_call_value *arguments)
{
    struct open_file *file = kernel__file_of(kernel, arguments);
    int64_t offset = arguments[1].number;
    int64_t whence = arguments[2].number;
    if (file->inode == NULL) {
        return 0;
    }
    int64_t size = (int64_t)file->inode->live.size;
    if (whence == LINUX_SEEK_DATA || whence == LINUX_SEEK_HOLE) {
        if (offset < 0 || offset >= size) {
            return -LINUX_ENXIO;
        }
        offset = whence == LINUX_SEEK_HOLE ? size : offset;
    } else if (whence == LINUX_SEEK_CUR || whence == LINUX_SEEK_END) {
        offset += whence == LINUX_SEEK_END ? size : (int64_t)file->offset;
    } else if (whence != LINUX_SEEK_SET) {
        return -LINUX_EINVAL;
    }
    if (offset < 0 || offset > INT32_MAX) {
        return -LINUX_EINVAL;
    }
    file->offset = (size_t)offset;
    return offset;
}

int64_t files__truncate(struct sim_kernel *kernel,
                        const struct sim_call_value *arguments)
{
    const struct open_file *file = kernel__file_of(kernel, arguments);
    int64_t size = arguments[1].number;
    if (file->inode == NULL || !files__can_write(file) || size < 0) {
        return -LINUX_EINVAL;
    }
    if (size > MAX_FILE_SIZE) {
        return -LINUX_EFBIG;
    }
    files__resize(kernel, file->inode, (size_t)size);
    return 0;
}

int64_t files__allocate(struct sim_kernel *kernel,
                        const struct sim_call_value *arguments)
{
    const struct open_file *file = kernel__file_of(kernel, arguments);
    int64_t size = arguments[1].number;
    if (size <= 0 || file->inode == NULL || !files__can_write(file)) {
        return size <= 0 ? -LINUX_EINVAL : -LINUX_EBADF;
    }
    if (size > (int64_t)max_size_of(kernel, file->inode)) {
        return files__is_full(kernel)
                   ? files__fail(kernel, "allocating", file->inode)
                   : -LINUX_EFBIG;
    }
    if ((size_t)size > file->inode->live.size) {
        files__resize(kernel, file->inode, (size_t)size);
    }
    return 0;
}

int64_t files__flock(struct sim_kernel *kernel,
                     const struct sim_call_value *arguments)
{
    struct open_file *file = kernel__file_of(kernel, arguments);
    int64_t lock = arguments[1].number & ~(int64_t)LINUX_LOCK_NB;
    if (lock != LINUX_LOCK_SH && lock != LINUX_LOCK_EX &&
        lock != LINUX_LOCK_UN) {
        return -LINUX_EINVAL;
    }
    file->lock = 0;
    for (size_t i = 0; lock != LINUX_LOCK_UN && i < kernel->n_files; i++) {
        const struct open_file *other = kernel->files[i];
        if (other != NULL && other->inode == file->inode && other->lock != 0 &&
            ((other->lock | lock) & LINUX_LOCK_EX) != 0) {
            return -LINUX_EAGAIN;
        }
    }
    file->lock = lock == LINUX_LOCK_UN || file->inode == NULL ? 0 : lock;
    return 0;
}
