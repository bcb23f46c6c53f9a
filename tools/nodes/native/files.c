/* The calls on open files and folders. */
#include "tools/nodes/native/files.h"

#include <dirent.h>
#include <fcntl.h>
#include <linux/magic.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/statfs.h>
#include <unistd.h>

#include "sim/base/memory.h"
#include "tools/nodes/native/clock.h"
#include "tools/nodes/native/machine.h"
#include "tools/nodes/native/memory.h"
#include "tools/nodes/native/process.h"
#include "tools/nodes/native/threads.h"

#define BLOCK_BYTES 4096
#define DEVICE 1
#define SEND_BYTES ((size_t)65536)

/* --- types ---------------------------------------------------------------- */

static long take_data(long result, void *data)
{
    size_t size = 0;
    if (result > 0) {
        const char *got = machine_data(&size);
        memcpy(data, got, size);
    }
    return result;
}

static long read_file(struct description *file, void *data, size_t size)
{
    memory_write_back();
    return take_data(machine_call("read", "in", file->number, (long)size),
                     data);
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
        machine_call("seek", "iii", file->number, 0, SEEK_END);
    }
    long result = machine_call("write", "ib", file->number, data, size);
    if (result > 0) {
        memory_note_change(file, -1, (size_t)result);
    }
    return result;
}

static long unread_of_file(const struct description *file)
{
    return machine_call("unread", "i", file->number);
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

const struct description_type real_type = {.read = read_real,
                                           .close = close_real};

/* Returns the error for a descriptor that is no file, or else 0. */
static long check(const struct description *file, long error)
{
    return file == NULL                                           ? -EBADF
           : file->type == &file_type || file->type == &real_type ? 0
                                                                  : error;
}

/* --- status --------------------------------------------------------------- */

long files_stat(int number, const char *path, struct stat *status)
{
    long error = machine_call("stat", "is", number, path);
    if (error != 0) {
        return error;
    }
    *status = (struct stat){.st_dev = DEVICE,
                            .st_uid = PROCESS_USER,
                            .st_gid = PROCESS_USER,
                            .st_blksize = BLOCK_BYTES};
    status->st_mode = (mode_t)reply_next_int();
    status->st_ino = (ino_t)reply_next_int();
    status->st_size = reply_next_int();
    status->st_mtim = clock_span_of((uint64_t)reply_next_int() * NS_PER_US);
    status->st_nlink = (nlink_t)reply_next_int();
    status->st_atim = status->st_ctim = status->st_mtim;
    status->st_blocks = (status->st_size + 511) / 512;
    return 0;
}

long files_inode(const struct description *file)
{
    long *inode = &((struct file *)pointer_to((uintptr_t)file))->inode;
    struct stat status;
    if (*inode == 0 && files_stat(file->number, "", &status) == 0) {
        *inode = (long)status.st_ino;
    }
    return *inode;
}

long files_call_fstat(const union argument *a)
{
    const struct description *file = descriptors_get(a[0].integer);
    struct stat *status = a[1].pointer;
    if (file == NULL || file->type == &real_type) {
        return file == NULL ? -EBADF : result_of(fstat(file->number, status));
    }
    if (file->number >= 0) {
        return files_stat(file->number, "", status);
    }
    *status = (struct stat){
        .st_mode = S_IFIFO | 0600, .st_nlink = 1, .st_blksize = BLOCK_BYTES};
    return 0;
}

long files_call_fstatfs(const union argument *a)
{
    machine_call("space", "");
    fsblkcnt_t total = (fsblkcnt_t)reply_next_int() / BLOCK_BYTES;
    fsblkcnt_t n_free = (fsblkcnt_t)reply_next_int() / BLOCK_BYTES;
    *(struct statfs *)a[1].pointer = (struct statfs){.f_type = EXT4_SUPER_MAGIC,
                                                     .f_bsize = BLOCK_BYTES,
                                                     .f_frsize = BLOCK_BYTES,
                                                     .f_blocks = total,
                                                     .f_bfree = n_free,
                                                     .f_bavail = n_free,
                                                     .f_namelen = 255};
    return 0;
}

/* --- data ----------------------------------------------------------------- */

static long call_pread64(const union argument *a)
{
    const struct description *file = descriptors_get(a[0].integer);
    long error = check(file, -ESPIPE);
    if (error != 0 || file->type == &real_type) {
        return error != 0 ? error
                          : result_of(pread(file->number, a[1].pointer,
                                            a[2].size, a[3].number));
    }
    memory_write_back();
    return take_data(
        machine_call("pread", "inn", file->number, a[2].number, a[3].number),
        a[1].pointer);
}

static long call_pwrite64(const union argument *a)
{
    struct description *file = descriptors_get(a[0].integer);
    long result = check(file, -ESPIPE);
    if (result != 0 || file->type == &real_type) {
        return result != 0 ? result : -EBADF;
    }
    memory_write_back();
    struct stat status;
    long offset = a[3].number;
    if (offset >= 0 && appends(file) &&
        files_stat(file->number, "", &status) == 0) {
        offset = status.st_size;
    }
    file->n_references++;
    result = machine_call("pwrite", "ibn", file->number, a[1].pointer,
                          a[2].size, offset);
    if (result > 0) {
        memory_note_change(file, offset, (size_t)result);
    }
    description_release(file);
    return result;
}

static long call_preadv(const union argument *a)
{
    size_t room = vector_size(a[1].pointer, a[2].flags);
    char *data = sim_realloc(NULL, room + 1, 1);
    long size = call_pread64(
        (union argument[]){a[0], {.pointer = data}, {.size = room}, a[3]});
    vector_scatter(a[1].pointer, data, size > 0 ? (size_t)size : 0);
    free(data);
    return size;
}

static long call_pwritev(const union argument *a)
{
    struct byte_buffer all = {0};
    vector_gather(a[1].pointer, a[2].flags, &all);
    long size = call_pwrite64((union argument[]){
        a[0], {.pointer = all.data}, {.size = all.size}, a[3]});
    bytes_free(&all);
    return size;
}

static long call_lseek(const union argument *a)
{
    struct description *base = descriptors_get(a[0].integer);
    struct file *file = (struct file *)base;
    long error = check(base, -ESPIPE);
    if (error != 0 || base->type == &real_type) {
        return error != 0
                   ? error
                   : result_of(lseek(base->number, a[1].number, a[2].integer));
    }
    if (file->entries.size > 0 && a[2].integer == SEEK_SET) {
        file->position = lesser(a[1].size, file->entries.size);
        file->entries.size = file->position > 0 ? file->entries.size : 0;
        return a[1].number;
    }
    return machine_call("seek", "ini", base->number, a[1].number, a[2].integer);
}

static long call_sendfile(const union argument *a)
{
    struct description *to = descriptors_get(a[0].integer);
    long *given = a[2].pointer;
    long offset = given != NULL
                      ? *given
                      : call_lseek((union argument[]){
                            a[1], {.number = 0}, {.number = SEEK_CUR}});
    char *data = sim_realloc(NULL, SEND_BYTES, 1);
    long size = to == NULL ? -EBADF
                           : call_pread64((union argument[]){
                                 a[1],
                                 {.pointer = data},
                                 {.size = lesser(a[3].size, SEND_BYTES)},
                                 {.number = offset}});
    size = size > 0 ? description_write(to, data, (size_t)size) : size;
    free(data);
    if (size > 0 && given != NULL) {
        *given += size;
    } else if (size > 0) {
        call_lseek(
            (union argument[]){a[1], {.number = size}, {.number = SEEK_CUR}});
    }
    return size;
}

long files_truncate(struct description *file, long size)
{
    memory_write_back();
    long error = machine_call("truncate", "in", file->number, size);
    if (error == 0) {
        memory_note_change(file, size, 0);
    }
    return error;
}

static long call_ftruncate(const union argument *a)
{
    struct description *file = descriptors_get(a[0].integer);
    return file == NULL               ? -EBADF
           : file->type != &file_type ? -EINVAL
                                      : files_truncate(file, a[1].number);
}

static long call_fallocate(const union argument *a)
{
    struct description *file = descriptors_get(a[0].integer);
    struct stat status;
    if (file == NULL || file->type != &file_type) {
        return file == NULL || file->type == &real_type ? -EBADF : -ESPIPE;
    }
    if (a[1].integer != 0 || a[3].number <= 0) {
        return a[3].number <= 0                      ? -EINVAL
               : a[1].integer == FALLOC_FL_KEEP_SIZE ? 0
                                                     : -EOPNOTSUPP;
    }
    long error =
        machine_call("allocate", "in", file->number, a[2].number + a[3].number);
    if (error == 0 && files_stat(file->number, "", &status) == 0) {
        memory_note_change(file, status.st_size, 0);
    }
    return error;
}

static long call_fsync(const union argument *a)
{
    const struct description *file = descriptors_get(a[0].integer);
    long error = check(file, -EINVAL);
    if (error != 0 || file->type == &real_type) {
        return error;
    }
    memory_write_back();
    return machine_call("fsync", "i", file->number);
}

static long call_sync(const union argument *a)
{
    (void)a;
    memory_write_back();
    return machine_call("sync", "");
}

static long call_flock(const union argument *a)
{
    const struct description *file = descriptors_get(a[0].integer);
    if (file == NULL || file->type != &file_type) {
        return file == NULL ? -EBADF : 0;
    }
    int number = file->number;
    long error = machine_call("flock", "ii", number, a[1].integer);
    while (error == -EAGAIN && (a[1].integer & LOCK_NB) == 0) {
        threads_wait(SLEEPS, life.now_ns + NS_PER_MS);
        error = machine_call("flock", "ii", number, a[1].integer);
    }
    return error;
}

/* Advice, owners and permissions. sync_file_range() promises nothing either. */
static long has_no_effect(const union argument *a)
{
    return descriptors_get(a[0].integer) == NULL ? -EBADF : 0;
}

/* Not every file system has extended attributes. */
static long is_unsupported(const union argument *a)
{
    (void)a;
    return -EOPNOTSUPP;
}

/* --- folders -------------------------------------------------------------- */

static struct dirent64 *entry_at(const struct byte_buffer *entries,
                                 size_t position)
{
    return (void *)(entries->data + position);
}

static void add_entry(struct byte_buffer *entries, const char *name,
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

/* What raftsim saves appears while a test runs. */
static int is_lasting(const struct dirent *entry)
{
    return strncmp(entry->d_name, "raftsim-", strlen("raftsim-")) != 0 ? 1 : 0;
}

static void add_real_entries(struct file *folder)
{
    struct byte_buffer *entries = &folder->entries;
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
    long count = machine_call("list", "i", folder->base.number);
    if (count < 0) {
        return count;
    }
    add_entry(&folder->entries, ".", 1, DT_DIR);
    add_entry(&folder->entries, "..", 1, DT_DIR);
    for (size_t size; count > 0; count--) {
        const char *name = machine_data(&size);
        uint64_t inode = (uint64_t)reply_next_int();
        add_entry(&folder->entries, name, inode,
                  reply_next_int() != 0 ? DT_DIR : DT_REG);
    }
    add_real_entries(folder);
    return 0;
}

static long call_getdents64(const union argument *a)
{
    struct description *base = descriptors_get(a[0].integer);
    struct file *folder = (struct file *)base;
    long error = base == NULL               ? -EBADF
                 : base->type != &file_type ? -ENOTDIR
                 : folder->entries.size > 0 ? 0
                                            : list(folder);
    if (error != 0) {
        return error;
    }
    size_t first = folder->position;
    size_t end = first;
    while (end < folder->entries.size &&
           end + entry_at(&folder->entries, end)->d_reclen - first <=
               a[2].flags) {
        end += entry_at(&folder->entries, end)->d_reclen;
    }
    memcpy(a[1].pointer, folder->entries.data + first, end - first);
    folder->position = end;
    return (long)(end - first);
}

const struct call files_calls[] = {
    {SYS_fstat, files_call_fstat},
    {SYS_fstatfs, files_call_fstatfs},
    {SYS_pread64, call_pread64},
    {SYS_pwrite64, call_pwrite64},
    {SYS_preadv, call_preadv},
    {SYS_pwritev, call_pwritev},
    {SYS_lseek, call_lseek},
    {SYS_sendfile, call_sendfile},
    {SYS_ftruncate, call_ftruncate},
    {SYS_fallocate, call_fallocate},
    {SYS_fsync, call_fsync},
    {SYS_fdatasync, call_fsync},
    {SYS_sync, call_sync},
    {SYS_syncfs, call_sync},
    {SYS_flock, call_flock},
    {SYS_getdents64, call_getdents64},
    {SYS_fadvise64, has_no_effect},
    {SYS_readahead, has_no_effect},
    {SYS_sync_file_range, has_no_effect},
    {SYS_fchmod, has_no_effect},
    {SYS_fchown, has_no_effect},
    {SYS_getxattr, is_unsupported},
    {SYS_fgetxattr, is_unsupported},
    {SYS_lgetxattr, is_unsupported},
    {SYS_listxattr, is_unsupported},
    {SYS_flistxattr, is_unsupported},
    {SYS_llistxattr, is_unsupported},
    {SYS_setxattr, is_unsupported},
    {SYS_fsetxattr, is_unsupported},
    {SYS_lsetxattr, is_unsupported},
    {0, NULL},
};
