/* Handles the calls on open files and folders, and read() and write(). */
#include "tools/nodes/native/linux/files.h"

#include <assert.h>
#include <dirent.h>
#include <fcntl.h>
#include <limits.h>
#include <linux/magic.h>
#include <stdckdint.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include "sim/base/memory.h"
#include "tools/nodes/native/linux/buffers.h"
#include "tools/nodes/native/linux/clock.h"
#include "tools/nodes/native/linux/foresight.h"
#include "tools/nodes/native/linux/kernel.h"
#include "tools/nodes/native/linux/memory.h"
#include "tools/nodes/native/linux/process.h"
#include "tools/nodes/native/linux/threads.h"

#define BLOCK_BYTES 4096
#define SECTOR_BYTES 512u
#define DEVICE 1
#define SEND_BYTES ((size_t)65536)
#define SYNC_FLAGS (RWF_DSYNC | RWF_SYNC)

/* As an offset, this stands for the description's own position. */
#define FILES_POSITION (-1L)

/* --- types ---------------------------------------------------------------- */

static long take_data(long result, void *data)
{
    size_t size = 0;
    if (result > 0) {
        const char *got = kernel_next_data(&size);
        assert(size == (size_t)result);
        memcpy(data, got, size);
    }
    return result;
}

static long read_file(struct description *file, void *data, size_t size)
{
    memory_write_back();
    hooks.note_io("read", 0, ((struct file *)file)->path);
    return take_data(kernel_call("read", "in", file->number, (long)size), data);
}

/* raftsim knows a file's flags only from its opening, and fdopen() sets
 * O_APPEND later. */
static bool appends(const struct description *file)
{
    bool is_set = (file->flags & O_APPEND) != 0;
    if (!is_set && ((const struct file *)file)->was_opened_to_append) {
        kit_refuse("a write to a file whose O_APPEND was cleared");
    }
    return is_set;
}

static long write_file(struct description *file, const void *data, size_t size)
{
    memory_write_back();
    if (appends(file) && !((struct file *)file)->was_opened_to_append) {
        kernel_call("seek", "iii", file->number, 0, SEEK_END);
    }
    hooks.note_io("write", 0, ((struct file *)file)->path);
    long result = foresight_write_file(file->number, data, size);
    if (result > 0) {
        memory_note_change(file, -1, data, (size_t)result);
    }
    return result;
}

static long unread_of_file(const struct description *file)
{
    return kernel_call("unread", "i", file->number);
}

static void close_file(struct description *base)
{
    struct file *file = (struct file *)base;
    free(file->path);
    bytes_free(&file->entries);
}

static long read_real(struct description *file, void *data, size_t size)
{
    return result_of(read(file->number, data, size));
}

static long write_real(struct description *file, const void *data, size_t size)
{
    return result_of(write(file->number, data, size));
}

static void close_real(struct description *file)
{
    close(file->number);
    file->number = -1;
    close_file(file);
}

const struct description_type file_type = {.read = read_file,
                                           .write = write_file,
                                           .unread = unread_of_file,
                                           .close = close_file};

const struct description_type real_type = {
    .read = read_real, .write = write_real, .close = close_real};

/* A descriptor with O_PATH only names a file, so it cannot even be synced. */
static bool is_open(const struct description *description)
{
    return description != NULL && (description->flags & O_PATH) == 0;
}

/* Returns the error for a descriptor that is not a file, or else 0. */
static long check(const struct description *file, long error)
{
    if (!is_open(file)) {
        return -EBADF;
    }
    return file->type == &file_type || file->type == &real_type ? 0 : error;
}

/* --- status --------------------------------------------------------------- */

long files_stat(int number, const char *path, struct stat *status)
{
    long error = kernel_call("stat", "is", number, path);
    if (error != 0) {
        return error;
    }
    *status = (struct stat){.st_dev = DEVICE,
                            .st_uid = PROCESS_USER,
                            .st_gid = PROCESS_USER,
                            .st_blksize = BLOCK_BYTES};
    status->st_mode = (mode_t)kernel_next_int();
    status->st_ino = (ino_t)kernel_next_int();
    status->st_size = kernel_next_int();
    status->st_mtim = clock_span_of((uint64_t)kernel_next_int() * NS_PER_US);
    status->st_nlink = (nlink_t)kernel_next_int();
    status->st_atim = status->st_ctim = status->st_mtim;
    status->st_blocks = (status->st_size + 511) / 512;
    return 0;
}

long files_inode(const struct description *file)
{
    assert(file->type == &file_type);
    long *inode = &((struct file *)pointer_to((uintptr_t)file))->inode;
    struct stat status;
    if (*inode == 0 && files_stat(file->number, "", &status) == 0) {
        *inode = (long)status.st_ino;
    }
    return *inode;
}

static long stat_real(const struct file *file, struct stat *status)
{
    long error = result_of(fstat(file->base.number, status));
    if (error == 0) {
        if (file->made_ns != 0) {
            status->st_mtim = clock_span_of(file->made_ns);
        }
        paths_hide_host(status);
    }
    return error;
}

long files_fstat(int descriptor, struct stat *status)
{
    const struct description *file = descriptors_get(descriptor);
    if (file == NULL || file->type == &real_type) {
        return file == NULL ? -EBADF
                            : stat_real((const struct file *)file, status);
    }
    if (file->number >= 0) {
        return files_stat(file->number, "", status);
    }
    *status = (struct stat){
        .st_mode = S_IFIFO | 0600, .st_nlink = 1, .st_blksize = BLOCK_BYTES};
    return 0;
}

SYSCALL(fstat, int descriptor, struct stat *status)
{
    return files_fstat(descriptor, status);
}

long files_statfs(struct statfs *status)
{
    kernel_call("space", "");
    fsblkcnt_t total = (fsblkcnt_t)kernel_next_int() / BLOCK_BYTES;
    fsblkcnt_t n_free = (fsblkcnt_t)kernel_next_int() / BLOCK_BYTES;
    *status = (struct statfs){.f_type = EXT4_SUPER_MAGIC,
                              .f_bsize = BLOCK_BYTES,
                              .f_frsize = BLOCK_BYTES,
                              .f_blocks = total,
                              .f_bfree = n_free,
                              .f_bavail = n_free,
                              .f_namelen = 255};
    return 0;
}

SYSCALL(fstatfs, int descriptor, struct statfs *status)
{
    return descriptors_get(descriptor) == NULL ? -EBADF : files_statfs(status);
}

/* --- data ----------------------------------------------------------------- */

/* O_DIRECT takes whole sectors, from memory that is aligned as they are
 * (open(2)). A read at the end of the file returns 0 before that is checked. */
static long check_parts(const struct description *description,
                        const struct iovec *parts, size_t count, long offset,
                        bool writes)
{
    struct stat status;
    if (!is_open(description)) {
        return -EBADF;
    }
    long error = count > IOV_MAX ? -EINVAL : vector_check(parts, count);
    if (error != 0) {
        return error;
    }
    int flags = description->flags;
    if ((flags & O_DIRECT) == 0 || description->type != &file_type ||
        (flags & O_ACCMODE) == (writes ? O_RDONLY : O_WRONLY) ||
        vector_size(parts, count) == 0 ||
        files_stat(description->number, "", &status) != 0 ||
        !S_ISREG(status.st_mode)) {
        return 0;
    }
    if (writes && (flags & O_APPEND) != 0) {
        offset = status.st_size;
    } else if (offset == FILES_POSITION) {
        offset = kernel_call("seek", "iii", description->number, 0, SEEK_CUR);
    }
    size_t bits = (size_t)offset;
    for (size_t i = 0; i < count; i++) {
        bits |= parts[i].iov_len > 0
                    ? (uintptr_t)parts[i].iov_base | parts[i].iov_len
                    : 0;
    }
    return bits % SECTOR_BYTES != 0 && (writes || offset < status.st_size)
               ? -EINVAL
               : 0;
}

static long check_buffer(const struct description *description, void *data,
                         size_t size, long offset, bool writes)
{
    return is_open(description) && !buffer_is_valid(data, size)
               ? -EFAULT
               : check_parts(description, &(struct iovec){data, size}, 1,
                             offset, writes);
}

static long read_at(const struct description *file, void *data, size_t size,
                    long offset)
{
    long error = check(file, -ESPIPE);
    if (error != 0) {
        return error;
    }
    if (file->type == &real_type) {
        return result_of(pread(file->number, data, size, offset));
    }
    memory_write_back();
    hooks.note_io("read", 0, ((const struct file *)file)->path);
    return take_data(
        kernel_call("pread", "inn", file->number, (long)size, offset), data);
}

static long write_at(struct description *file, const void *data, size_t size,
                     long offset)
{
    long result = check(file, -ESPIPE);
    if (result != 0 || file->type == &real_type) {
        return result != 0
                   ? result
                   : result_of(pwrite(file->number, data, size, offset));
    }
    memory_write_back();
    struct stat status;
    if (offset >= 0 && appends(file) &&
        files_stat(file->number, "", &status) == 0) {
        offset = status.st_size;
    }
    file->n_references++;
    hooks.note_io("write", 0, ((struct file *)file)->path);
    result = kernel_call("pwrite", "ibn", file->number, data, size, offset);
    if (result > 0) {
        memory_note_change(file, offset, data, (size_t)result);
    }
    description_release(file);
    return result;
}

SYSCALL(read, int descriptor, void *data, size_t size)
{
    struct description *description = descriptors_get(descriptor);
    long error = check_buffer(description, data, size, FILES_POSITION, false);
    return error != 0 ? error : description_read(description, data, size);
}

SYSCALL(write, int descriptor, void *data, size_t size)
{
    struct description *description = descriptors_get(descriptor);
    long error = check_buffer(description, data, size, FILES_POSITION, true);
    return error != 0 ? error : description_write(description, data, size);
}

SYSCALL(pread64, int descriptor, void *data, size_t size, long offset)
{
    const struct description *file = descriptors_get(descriptor);
    long error = check_buffer(file, data, size, offset, false);
    return error != 0 ? error : read_at(file, data, size, offset);
}

SYSCALL(pwrite64, int descriptor, void *data, size_t size, long offset)
{
    struct description *file = descriptors_get(descriptor);
    long error = check_buffer(file, data, size, offset, true);
    return error != 0 ? error : write_at(file, data, size, offset);
}

SYSCALL(lseek, int descriptor, long offset, int whence)
{
    struct description *base = descriptors_get(descriptor);
    struct file *file = (struct file *)base;
    long error = check(base, -ESPIPE);
    if (error != 0 || base->type == &real_type) {
        return error != 0 ? error
                          : result_of(lseek(base->number, offset, whence));
    }
    if (file->entries.size > 0 && whence == SEEK_SET) {
        file->position = sim_min((size_t)offset, file->entries.size);
        file->entries.size = file->position > 0 ? file->entries.size : 0;
        return offset;
    }
    return foresight_seek(base->number, offset, whence);
}

SYSCALL(sendfile, int to, int from, long *given_offset, size_t most)
{
    struct description *target = descriptors_get(to);
    if (target == NULL) {
        return -EBADF;
    }
    long offset =
        given_offset != NULL ? *given_offset : call_lseek(from, 0, SEEK_CUR);
    char *data = sim_realloc(NULL, SEND_BYTES, 1);
    long size =
        read_at(descriptors_get(from), data, sim_min(most, SEND_BYTES), offset);
    size = size > 0 ? description_write(target, data, (size_t)size) : size;
    free(data);
    if (size > 0 && given_offset != NULL) {
        *given_offset += size;
    } else if (size > 0) {
        call_lseek(from, size, SEEK_CUR);
    }
    return size;
}

long files_truncate(struct description *file, long size)
{
    assert(file->type == &file_type);
    memory_write_back();
    long error = kernel_call("truncate", "in", file->number, size);
    if (error == 0) {
        memory_note_change(file, size, NULL, 0);
    }
    return error;
}

SYSCALL(ftruncate, int descriptor, long size)
{
    struct description *file = descriptors_get(descriptor);
    if (file == NULL) {
        return -EBADF;
    }
    return file->type == &file_type   ? files_truncate(file, size)
           : file->type == &real_type ? result_of(ftruncate(file->number, size))
                                      : -EINVAL;
}

SYSCALL(fallocate, int descriptor, int mode, long offset, long size)
{
    struct description *file = descriptors_get(descriptor);
    struct stat status;
    if (file != NULL && (offset < 0 || size <= 0)) {
        return -EINVAL;
    }
    if (file == NULL || (file->flags & O_ACCMODE) == O_RDONLY) {
        return -EBADF;
    }
    if (file->type != &file_type) {
        return file->type == &real_type
                   ? result_of(fallocate(file->number, mode, offset, size))
                   : -ESPIPE;
    }
    if (ckd_add(&(long){0}, offset, size)) {
        return -EFBIG;
    }
    if (mode != 0) {
        return mode == FALLOC_FL_KEEP_SIZE ? 0 : -EOPNOTSUPP;
    }
    memory_write_back();
    long error = kernel_call("allocate", "in", file->number, offset + size);
    if (error == 0 && files_stat(file->number, "", &status) == 0) {
        memory_note_change(file, status.st_size, NULL, 0);
    }
    return error;
}

SYSCALL(fsync, int descriptor)
{
    const struct description *file = descriptors_get(descriptor);
    long error = check(file, -EINVAL);
    if (error != 0 || file->type == &real_type) {
        return error;
    }
    memory_write_back();
    return foresight_fsync(file->number);
}
SYSCALL_ALIAS(fdatasync, fsync);

SYSCALL(preadv2, int descriptor, const struct iovec *parts, unsigned count,
        long offset, long unused, int flags)
{
    (void)unused;
    struct description *file = descriptors_get(descriptor);
    long error = (flags & ~(SYNC_FLAGS | RWF_HIPRI)) != 0
                     ? -EOPNOTSUPP
                     : check_parts(file, parts, count, offset, false);
    if (error != 0) {
        return error;
    }
    size_t room = vector_size(parts, count);
    char *data = sim_realloc(NULL, room + 1, 1);
    long size = offset == FILES_POSITION ? description_read(file, data, room)
                                         : read_at(file, data, room, offset);
    vector_scatter(parts, data, size > 0 ? (size_t)size : 0);
    free(data);
    return size;
}

SYSCALL(pwritev2, int descriptor, const struct iovec *parts, unsigned count,
        long offset, long unused, int flags)
{
    (void)unused;
    struct description *file = descriptors_get(descriptor);
    long error = (flags & ~(SYNC_FLAGS | RWF_HIPRI)) != 0
                     ? -EOPNOTSUPP
                     : check_parts(file, parts, count, offset, true);
    if (error != 0) {
        return error;
    }
    struct sim_text all = {0};
    vector_gather(parts, count, &all);
    long size = offset == FILES_POSITION
                    ? description_write(file, all.bytes, all.size)
                    : write_at(file, all.bytes, all.size, offset);
    bytes_free(&all);
    error = size > 0 && (flags & SYNC_FLAGS) != 0 ? call_fsync(descriptor) : 0;
    /* Only the disk's own errors count, because not all files can be synced. */
    return error == -EIO || error == -ENOSPC ? error : size;
}

SYSCALL(preadv, int descriptor, const struct iovec *parts, unsigned count,
        long offset)
{
    return offset < 0 ? -EINVAL
                      : call_preadv2(descriptor, parts, count, offset, 0, 0);
}

SYSCALL(pwritev, int descriptor, const struct iovec *parts, unsigned count,
        long offset)
{
    return offset < 0 ? -EINVAL
                      : call_pwritev2(descriptor, parts, count, offset, 0, 0);
}

SYSCALL(readv, int descriptor, const struct iovec *parts, unsigned count)
{
    return call_preadv2(descriptor, parts, count, FILES_POSITION, 0, 0);
}

SYSCALL(writev, int descriptor, const struct iovec *parts, unsigned count)
{
    return call_pwritev2(descriptor, parts, count, FILES_POSITION, 0, 0);
}

SYSCALL_0(sync)
{
    memory_write_back();
    return kernel_call("sync", "");
}

SYSCALL(syncfs, int descriptor)
{
    return is_open(descriptors_get(descriptor)) ? call_sync() : -EBADF;
}

SYSCALL(flock, int descriptor, int operation)
{
    const struct description *file = descriptors_get(descriptor);
    if (file == NULL || file->type != &file_type) {
        return file == NULL ? -EBADF : 0;
    }
    int number = file->number;
    long error = kernel_call("flock", "ii", number, operation);
    while (error == -EAGAIN && (operation & LOCK_NB) == 0) {
        threads_wait(SLEEPS, machine.now_ns + NS_PER_MS);
        error = kernel_call("flock", "ii", number, operation);
        error = error == -EAGAIN ? threads_signalled_or(error, true) : error;
    }
    return error;
}

/* Advice, owners and permissions are not kept, and sync_file_range() promises
 * nothing about a power failure. */
SYSCALL(fadvise64, int descriptor)
{
    return descriptors_get(descriptor) == NULL ? -EBADF : 0;
}
SYSCALL_ALIAS(readahead, fadvise64);
SYSCALL_ALIAS(sync_file_range, fadvise64);
SYSCALL_ALIAS(fchmod, fadvise64);
SYSCALL_ALIAS(fchown, fadvise64);

/* --- folders -------------------------------------------------------------- */

static struct dirent64 *entry_at(const struct sim_text *entries,
                                 size_t position)
{
    return (void *)(entries->bytes + position);
}

static void add_entry(struct sim_text *entries, const char *name,
                      uint64_t inode, unsigned char type)
{
    size_t position = entries->size;
    size_t size = (offsetof(struct dirent64, d_name) + strlen(name) + 8) & ~7ul;
    char *room = memset(bytes_extend(entries, size), 0, size);
    struct dirent64 *entry = entry_at(entries, position);
    entry->d_ino = inode;
    entry->d_off = (off_t)entries->size;
    entry->d_reclen = (unsigned short)size;
    entry->d_type = type;
    memcpy(room + offsetof(struct dirent64, d_name), name, strlen(name) + 1);
}

/* The files that raftsim saves are hidden, because they appear while a test
 * runs. */
static int is_lasting(const struct dirent *entry)
{
    return strncmp(entry->d_name, "raftsim-", strlen("raftsim-")) != 0 ? 1 : 0;
}

static void add_real_entries(struct file *folder)
{
    struct sim_text *entries = &folder->entries;
    struct dirent **found = NULL;
    size_t n_own = entries->size;
    char *real = paths_real(folder->path);
    bool is_shared =
        real == NULL || strcmp(real, "/tmp") == 0 || strcmp(real, "/tmp/") == 0;
    int count = is_shared ? 0 : scandir(real, &found, is_lasting, alphasort);
    for (int i = 0; i < count; i++) {
        size_t at = 0;
        while (at < n_own &&
               strcmp(entry_at(entries, at)->d_name, found[i]->d_name) != 0) {
            at += entry_at(entries, at)->d_reclen;
        }
        if (at == n_own) {
            add_entry(entries, found[i]->d_name, 1, found[i]->d_type);
        }
        free(found[i]);
    }
    free(found);
    free(real);
}

static long list(struct file *folder)
{
    long count = kernel_call("list", "i", folder->base.number);
    if (count < 0) {
        return count;
    }
    add_entry(&folder->entries, ".", 1, DT_DIR);
    add_entry(&folder->entries, "..", 1, DT_DIR);
    for (size_t size; count > 0; count--) {
        const char *name = kernel_next_data(&size);
        uint64_t inode = (uint64_t)kernel_next_int();
        add_entry(&folder->entries, name, inode,
                  kernel_next_int() != 0 ? DT_DIR : DT_REG);
    }
    add_real_entries(folder);
    return 0;
}

SYSCALL(getdents64, int descriptor, void *entries, unsigned room)
{
    struct description *base = descriptors_get(descriptor);
    struct file *folder = (struct file *)base;
    if (base == NULL || base->type != &file_type) {
        return base == NULL ? -EBADF : -ENOTDIR;
    }
    long error = folder->entries.size > 0 ? 0 : list(folder);
    if (error != 0) {
        return error;
    }
    size_t first = folder->position;
    size_t end = first;
    while (end < folder->entries.size &&
           end + entry_at(&folder->entries, end)->d_reclen - first <= room) {
        end += entry_at(&folder->entries, end)->d_reclen;
    }
    if (end == first && end < folder->entries.size) {
        return -EINVAL;
    }
    memcpy(entries, folder->entries.bytes + first, end - first);
    folder->position = end;
    return (long)(end - first);
}

/* Not every file system has extended attributes. */
SYSCALL_RETURNS(getxattr, -EOPNOTSUPP);
SYSCALL_RETURNS(fgetxattr, -EOPNOTSUPP);
SYSCALL_RETURNS(lgetxattr, -EOPNOTSUPP);
SYSCALL_RETURNS(listxattr, -EOPNOTSUPP);
SYSCALL_RETURNS(flistxattr, -EOPNOTSUPP);
SYSCALL_RETURNS(llistxattr, -EOPNOTSUPP);
SYSCALL_RETURNS(setxattr, -EOPNOTSUPP);
SYSCALL_RETURNS(fsetxattr, -EOPNOTSUPP);
SYSCALL_RETURNS(lsetxattr, -EOPNOTSUPP);
