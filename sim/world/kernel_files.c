/* The calls on files and folders. */
#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "sim/world/kernel_internal.h"

enum linux_open_flag {
    LINUX_O_RDONLY = 0,
    LINUX_O_WRONLY = 1,
    LINUX_O_ACCMODE = 3,
    LINUX_O_CREAT = 0100,
    LINUX_O_EXCL = 0200,
    LINUX_O_TRUNC = 01000,
    LINUX_O_APPEND = 02000,
    LINUX_O_DSYNC = 010000,
    LINUX_O_DIRECTORY = 0200000,
};

enum linux_lock { LINUX_LOCK_SH = 1, LINUX_LOCK_EX = 2, LINUX_LOCK_UN = 8 };
#define LINUX_LOCK_NB 4

#define NAME_SIZE 256u
#define BLOCK_SIZE 4096u
#define MAX_FILE_SIZE (INT64_C(1) << 28)
#define MAX_RANDOM_SIZE (INT64_C(1) << 20)
#define DISK_SIZE (INT64_C(1) << 36)

static struct open_file *file_of(const struct sim_kernel *kernel,
                                 const struct sim_call_value *arguments)
{
    return kernel__file(kernel, arguments[0].number);
}

/* --- a disk that fails ---------------------------------------------------- */

static bool is_full(const struct sim_kernel *kernel)
{
    const struct sim_kernel_world *world = &kernel->all->world;
    return !kernel->all->is_alone && !world->has_scratch_files &&
           world->is_disk_full(world->context, kernel->node);
}

/* Returns the error of a call, and reports the first one of a life. */
static int64_t fail(struct sim_kernel *kernel, const char *what,
                    const struct sim_inode *inode)
{
    bool lacks_space = is_full(kernel);
    if (!kernel->has_failed) {
        kernel__report(kernel, sim_format("%s %s fails with %s", what,
                                          inode != NULL && inode->label != NULL
                                              ? inode->label
                                              : "a folder",
                                          lacks_space ? "ENOSPC" : "EIO"));
    }
    kernel->has_failed = true;
    return lacks_space ? -LINUX_ENOSPC : -LINUX_EIO;
}

/* --- paths ---------------------------------------------------------------- */

/* Where a path leads. */
struct place {
    struct sim_inode *folder;
    char name[NAME_SIZE];    /* empty after ".", ".." or the root */
    struct sim_inode *inode; /* NULL: nothing has that name */
    bool ends_in_slash;
};

static void provide(struct sim_kernel *kernel, struct place *place)
{
    place->inode = sim_fs_create(kernel->fs, place->folder, place->name, true);
    sim_fs_sync_at_once(kernel->fs, place->folder);
}

/* Goes on to the next part of a path. Returns an error, or 0. */
static int64_t enter(struct sim_kernel *kernel, struct place *place,
                     const uint8_t *part, size_t size, bool provides)
{
    if (place->inode == NULL && provides && place->folder->n_links > 0) {
        provide(kernel, place);
    }
    if (place->inode == NULL || !place->inode->is_folder) {
        return place->inode == NULL ? -LINUX_ENOENT : -LINUX_ENOTDIR;
    }
    if (size >= NAME_SIZE) {
        return -LINUX_ENAMETOOLONG;
    }
    place->folder = place->inode;
    memcpy(place->name, part, size);
    place->name[size] = '\0';
    if (size <= 2 && strspn(place->name, ".") == size) {
        place->inode = size == 2 ? place->folder->parent : place->folder;
        place->name[0] = '\0';
    } else {
        place->inode = sim_fs_look_up(place->folder, place->name);
    }
    return 0;
}

/* Follows the two arguments "dir" and "path". Returns an error, or 0. */
static int64_t find(struct sim_kernel *kernel,
                    const struct sim_call_value *arguments, bool provides,
                    struct place *place)
{
    const uint8_t *at = arguments[1].bytes;
    const uint8_t *end = at + arguments[1].size;
    struct sim_inode *root = sim_fs_root(kernel->fs);
    *place = (struct place){.folder = root, .inode = root};
    if (at == end || memchr(at, '\0', arguments[1].size) != NULL) {
        return at == end ? -LINUX_ENOENT : -LINUX_EINVAL;
    }
    if (*at != '/' && arguments[0].number != -1) {
        const struct open_file *file = file_of(kernel, arguments);
        if (file == NULL || file->inode == NULL) {
            return file == NULL ? -LINUX_EBADF : -LINUX_ENOTDIR;
        }
        place->inode = file->inode;
    } else if (*at != '/') {
        enter(kernel, place, (const uint8_t *)"cwd", 3, false);
    }
    place->ends_in_slash = end[-1] == '/';
    while (at < end) {
        const uint8_t *slash = memchr(at, '/', (size_t)(end - at));
        size_t size = (size_t)((slash != NULL ? slash : end) - at);
        int64_t error =
            size == 0 ? 0 : enter(kernel, place, at, size, provides);
        if (error != 0) {
            return error;
        }
        at += size + (slash != NULL);
    }
    return place->ends_in_slash && place->inode != NULL &&
                   !place->inode->is_folder
               ? -LINUX_ENOTDIR
               : 0;
}

/* Does the same, for something that has to exist. */
static int64_t find_existing(struct sim_kernel *kernel,
                             const struct sim_call_value *arguments,
                             struct place *place)
{
    int64_t error = find(kernel, arguments, false, place);
    return error == 0 && place->inode == NULL ? -LINUX_ENOENT : error;
}

static void set_label(struct sim_inode *inode,
                      const struct sim_call_value *path)
{
    free(inode->label);
    inode->label = sim_format("%.*s", (int)(path->size < 80 ? path->size : 80),
                              (const char *)path->bytes +
                                  (path->size < 80 ? 0 : path->size - 80));
}

/* Makes a file or a folder at a place that is free. Returns an error, or 0. */
static int64_t create(struct sim_kernel *kernel, struct place *place,
                      const struct sim_call_value *path, bool is_folder)
{
    if (place->folder->n_links == 0) {
        return -LINUX_ENOENT;
    }
    if (is_full(kernel)) {
        return fail(kernel, "creating a file in", place->folder);
    }
    place->inode =
        sim_fs_create(kernel->fs, place->folder, place->name, is_folder);
    place->inode->modified_us = place->folder->modified_us = kernel->call_us;
    set_label(place->inode, path);
    return 0;
}

int64_t files__provide(struct sim_kernel *kernel,
                       const struct sim_call_value *arguments)
{
    struct place place;
    int64_t error =
        find(kernel, (struct sim_call_value[]){{.number = -1}, arguments[0]},
             true, &place);
    if (error == 0 && place.inode == NULL) {
        provide(kernel, &place);
    }
    return error != 0 || place.inode->is_folder ? error : -LINUX_EEXIST;
}

void files__format(struct sim_kernel *kernel)
{
    sim_fs_free(kernel->fs);
    kernel->fs = sim_fs_new();
    struct sim_inode *root = sim_fs_root(kernel->fs);
    sim_fs_create(kernel->fs, root, "cwd", true);
    sim_fs_create(kernel->fs, root, "tmp", true);
    sim_fs_sync(kernel->fs, NULL, sim_fs_moment(kernel->fs));
}

/* --- opening -------------------------------------------------------------- */

static enum open_kind device_at(const struct sim_call_value *path)
{
    static const char *const names[] = {"/dev/null", "/dev/urandom",
                                        "/dev/random"};
    for (size_t i = 0; i < sizeof names / sizeof *names; i++) {
        if (path->size == strlen(names[i]) &&
            memcmp(path->bytes, names[i], path->size) == 0) {
            return i == 0 ? OPEN_NULL : OPEN_RANDOM;
        }
    }
    return OPEN_INODE;
}

static void resize(struct sim_kernel *kernel, struct sim_inode *inode,
                   size_t size)
{
    if (size != inode->live.size) {
        sim_fs_resize(kernel->fs, inode, size);
    }
    inode->modified_us = kernel->call_us;
}

static int64_t open_inode(struct sim_kernel *kernel,
                          const struct sim_call_value *arguments,
                          struct place *place)
{
    int64_t flags = arguments[2].number;
    bool creates = (flags & LINUX_O_CREAT) != 0;
    int64_t error = find(kernel, arguments, creates, place);
    if (error != 0) {
        return error;
    }
    if (place->inode == NULL) {
        return !creates ? -LINUX_ENOENT
               : place->ends_in_slash
                   ? -LINUX_EISDIR
                   : create(kernel, place, &arguments[1], false);
    }
    if (creates && (flags & LINUX_O_EXCL) != 0) {
        return -LINUX_EEXIST;
    }
    if (place->inode->is_folder) {
        return (flags & (LINUX_O_ACCMODE | LINUX_O_CREAT | LINUX_O_TRUNC)) != 0
                   ? -LINUX_EISDIR
                   : 0;
    }
    if ((flags & LINUX_O_DIRECTORY) != 0) {
        return -LINUX_ENOTDIR;
    }
    if ((flags & LINUX_O_TRUNC) != 0) {
        resize(kernel, place->inode, 0);
    }
    return 0;
}

int64_t files__open(struct sim_kernel *kernel,
                    const struct sim_call_value *arguments)
{
    struct place place = {.inode = NULL};
    enum open_kind kind = device_at(&arguments[1]);
    int64_t error =
        kind == OPEN_INODE ? open_inode(kernel, arguments, &place) : 0;
    if (error != 0) {
        return error;
    }
    struct open_file *file = kernel__new_file(kernel, kind);
    file->flags = arguments[2].number;
    file->inode = place.inode;
    sim_fs_hold(file->inode);
    return kernel__add_descriptor(file);
}

/* --- syncs ---------------------------------------------------------------- */

/* Syncs a file, or all for NULL. Returns `result`, or gives a ticket that will
 * have it. */
static int64_t begin_sync(struct sim_kernel *kernel, struct open_file *file,
                          int64_t result)
{
    const struct sim_kernel_world *world = &kernel->all->world;
    struct sim_inode *inode = file != NULL ? file->inode : NULL;
    if (kernel->is_starting || kernel->all->is_alone ||
        world->has_scratch_files) {
        sim_fs_sync_at_once(kernel->fs, inode);
        return result;
    }
    kernel->syncs = sim_grow(kernel->syncs, &kernel->syncs_capacity,
                             kernel->n_syncs + 1, sizeof *kernel->syncs);
    kernel->syncs[kernel->n_syncs++] = (struct kernel_sync){
        ++kernel->last_ticket, result, inode, file, sim_fs_moment(kernel->fs)};
    sim_fs_hold(inode);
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
    struct kernel_sync *sync = &kernel->syncs[kernel->n_done++];
    /* sync() has no way to report an error, so it does not fail. */
    if (has_failed && sync->inode != NULL) {
        sim_fs_fail_sync(kernel->fs, sync->inode, sync->moment);
        sync->result = fail(kernel, "the fsync of", sync->inode);
        spread_error(kernel, sync);
    } else {
        sim_fs_sync(kernel->fs, sync->inode, sync->moment);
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
    struct open_file *file = file_of(kernel, arguments);
    return file->inode == NULL ? -LINUX_EINVAL : begin_sync(kernel, file, 0);
}

int64_t files__sync(struct sim_kernel *kernel,
                    const struct sim_call_value *arguments)
{
    (void)arguments;
    return begin_sync(kernel, NULL, 0);
}

/* --- data ----------------------------------------------------------------- */

static bool can_write(const struct open_file *file)
{
    return (file->flags & LINUX_O_ACCMODE) != LINUX_O_RDONLY;
}

static int64_t read_at(struct open_file *file, int64_t size, int64_t offset)
{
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
    size = left <= 0 ? 0 : size < left ? size : left;
    kernel__give_bytes(kernel,
                       size > 0 ? file->inode->live.bytes + offset : NULL,
                       (size_t)size);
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
    return read_at(file_of(kernel, arguments), arguments[1].number,
                   arguments[2].number);
}

/* Returns the size up to which a file can grow. On a full disk, that is the end
 * of its last block. */
static size_t room_of(const struct sim_kernel *kernel,
                      const struct sim_inode *inode)
{
    return is_full(kernel)
               ? (inode->live.size + BLOCK_SIZE - 1) / BLOCK_SIZE * BLOCK_SIZE
               : (size_t)MAX_FILE_SIZE;
}

/* Writes at `*offset` and advances it. */
static int64_t write_at(struct open_file *file,
                        const struct sim_call_value *data, size_t *offset)
{
    struct sim_kernel *kernel = file->kernel;
    struct sim_inode *inode = file->inode;
    if (!can_write(file)) {
        return -LINUX_EBADF;
    }
    if (inode == NULL || data->size == 0) {
        return (int64_t)data->size;
    }
    size_t at =
        (file->flags & LINUX_O_APPEND) != 0 ? inode->live.size : *offset;
    size_t room = room_of(kernel, inode);
    if (at >= room) {
        return is_full(kernel) ? fail(kernel, "a write to", inode)
                               : -LINUX_EFBIG;
    }
    size_t size = data->size < room - at ? data->size : room - at;
    if (size < data->size && is_full(kernel)) {
        fail(kernel, "a part of a write to", inode);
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

int64_t files__pwrite(struct sim_kernel *kernel,
                      const struct sim_call_value *arguments)
{
    int64_t given = arguments[2].number;
    size_t offset = (size_t)(given < MAX_FILE_SIZE ? given : MAX_FILE_SIZE);
    return given < 0
               ? -LINUX_EINVAL
               : write_at(file_of(kernel, arguments), &arguments[1], &offset);
}

int64_t files__seek(struct sim_kernel *kernel,
                    const struct sim_call_value *arguments)
{
    struct open_file *file = file_of(kernel, arguments);
    int64_t whence = arguments[2].number;
    int64_t offset = arguments[1].number;
    if (file->inode == NULL) {
        return 0;
    }
    offset += (int64_t)(whence == 1   ? file->offset
                        : whence == 2 ? file->inode->live.size
                                      : 0);
    if (whence < 0 || whence > 2 || offset < 0 || offset > INT32_MAX) {
        return -LINUX_EINVAL;
    }
    file->offset = (size_t)offset;
    return offset;
}

int64_t files__truncate(struct sim_kernel *kernel,
                        const struct sim_call_value *arguments)
{
    const struct open_file *file = file_of(kernel, arguments);
    int64_t size = arguments[1].number;
    if (file->inode == NULL || !can_write(file) || size < 0) {
        return -LINUX_EINVAL;
    }
    if (size > MAX_FILE_SIZE) {
        return -LINUX_EFBIG;
    }
    resize(kernel, file->inode, (size_t)size);
    return 0;
}

int64_t files__allocate(struct sim_kernel *kernel,
                        const struct sim_call_value *arguments)
{
    const struct open_file *file = file_of(kernel, arguments);
    int64_t size = arguments[1].number;
    if (size <= 0 || file->inode == NULL || !can_write(file)) {
        return size <= 0 ? -LINUX_EINVAL : -LINUX_EBADF;
    }
    if (size > (int64_t)room_of(kernel, file->inode)) {
        return is_full(kernel) ? fail(kernel, "allocating", file->inode)
                               : -LINUX_EFBIG;
    }
    if ((size_t)size > file->inode->live.size) {
        resize(kernel, file->inode, (size_t)size);
    }
    return 0;
}

int64_t files__flock(struct sim_kernel *kernel,
                     const struct sim_call_value *arguments)
{
    struct open_file *file = file_of(kernel, arguments);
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

/* --- what is there -------------------------------------------------------- */

int64_t files__stat(struct sim_kernel *kernel,
                    const struct sim_call_value *arguments)
{
    static const int64_t modes[] = {
        [OPEN_INODE] = 0100644,     [OPEN_NULL] = 0020666,
        [OPEN_RANDOM] = 0020666,    [OPEN_STREAM] = 0140777,
        [OPEN_DATAGRAMS] = 0140777, [OPEN_PIPE] = 0010600};
    struct place place = {.inode = NULL};
    enum open_kind kind = device_at(&arguments[1]);
    if (arguments[1].size == 0 && arguments[0].number != -1) {
        const struct open_file *file = file_of(kernel, arguments);
        if (file == NULL) {
            return -LINUX_EBADF;
        }
        kind = file->kind;
        place.inode = file->inode;
    } else if (kind == OPEN_INODE) {
        int64_t error = find_existing(kernel, arguments, &place);
        if (error != 0) {
            return error;
        }
    }
    const struct sim_inode *inode =
        place.inode != NULL ? place.inode : &(struct sim_inode){.n_links = 1};
    kernel__give_number(kernel, inode->is_folder ? 0040755 : modes[kind]);
    kernel__give_number(kernel, inode->number);
    kernel__give_number(kernel, inode->is_folder ? BLOCK_SIZE
                                                 : (int64_t)inode->live.size);
    kernel__give_number(kernel,
                        (int64_t)(inode->modified_us != 0 ? inode->modified_us
                                                          : kernel->day_us));
    kernel__give_number(kernel, inode->n_links);
    return 0;
}

/* A name with its position in a listing, which is a hash, as in ext4. */
struct listed {
    uint64_t position;
    const struct sim_fs_name *name;
};

static int compare_listed(const void *a, const void *b)
{
    const struct listed *one = a;
    const struct listed *other = b;
    return one->position == other->position
               ? strcmp(one->name->text, other->name->text)
           : one->position < other->position ? -1
                                             : 1;
}

int64_t files__list(struct sim_kernel *kernel,
                    const struct sim_call_value *arguments)
{
    const struct sim_inode *folder = file_of(kernel, arguments)->inode;
    if (folder == NULL || !folder->is_folder) {
        return -LINUX_ENOTDIR;
    }
    size_t count = folder->live.n_names;
    struct listed *all = sim_calloc(count + 1, sizeof *all);
    for (size_t i = 0; i < count; i++) {
        all[i] = (struct listed){kernel->salt, &folder->live.names[i]};
        for (const char *at = all[i].name->text; *at != '\0'; at++) {
            struct sim_prng mixer = {.state = all[i].position + (uint8_t)*at};
            all[i].position = sim_prng_next(&mixer);
        }
    }
    qsort(all, count, sizeof *all, compare_listed);
    for (size_t i = 0; i < count; i++) {
        const struct sim_fs_name *name = all[i].name;
        kernel__give_bytes(kernel, name->text, strlen(name->text));
        kernel__give_number(kernel, name->inode->number);
        kernel__give_number(kernel, name->inode->is_folder);
    }
    free(all);
    return (int64_t)count;
}

int64_t files__space(struct sim_kernel *kernel,
                     const struct sim_call_value *arguments)
{
    (void)arguments;
    kernel__give_number(kernel, DISK_SIZE);
    kernel__give_number(kernel, is_full(kernel) ? 0 : DISK_SIZE / 4 * 3);
    return 0;
}

/* --- names ---------------------------------------------------------------- */

int64_t files__mkdir(struct sim_kernel *kernel,
                     const struct sim_call_value *arguments)
{
    struct place place;
    int64_t error = find(kernel, arguments, true, &place);
    return error != 0            ? error
           : place.inode != NULL ? -LINUX_EEXIST
                                 : create(kernel, &place, &arguments[1], true);
}

static int64_t set_name(struct sim_kernel *kernel, const struct place *place,
                        struct sim_inode *inode)
{
    sim_fs_link(kernel->fs, place->folder, place->name, inode);
    place->folder->modified_us = kernel->call_us;
    return 0;
}

int64_t files__unlink(struct sim_kernel *kernel,
                      const struct sim_call_value *arguments)
{
    struct place place;
    int64_t error = find_existing(kernel, arguments, &place);
    return error != 0               ? error
           : place.inode->is_folder ? -LINUX_EISDIR
                                    : set_name(kernel, &place, NULL);
}

int64_t files__rmdir(struct sim_kernel *kernel,
                     const struct sim_call_value *arguments)
{
    struct place place;
    int64_t error = find_existing(kernel, arguments, &place);
    return error != 0                      ? error
           : !place.inode->is_folder       ? -LINUX_ENOTDIR
           : place.name[0] == '\0'         ? -LINUX_EINVAL
           : place.inode->live.n_names > 0 ? -LINUX_ENOTEMPTY
                                           : set_name(kernel, &place, NULL);
}

/* Follows the paths of something that exists, and of its new name. */
static int64_t find_both(struct sim_kernel *kernel,
                         const struct sim_call_value *arguments,
                         struct place *from, struct place *to)
{
    int64_t error = find_existing(kernel, arguments, from);
    error = error != 0 ? error : find(kernel, arguments + 2, false, to);
    return error == 0 && to->folder->n_links == 0 ? -LINUX_ENOENT : error;
}

int64_t files__link(struct sim_kernel *kernel,
                    const struct sim_call_value *arguments)
{
    struct place from;
    struct place to;
    int64_t error = find_both(kernel, arguments, &from, &to);
    return error != 0              ? error
           : to.inode != NULL      ? -LINUX_EEXIST
           : from.inode->is_folder ? -LINUX_EPERM
                                   : set_name(kernel, &to, from.inode);
}

/* Returns whether `inner` is the folder `outer`, or lies in it. The depth is
 * limited because a power failure may leave a folder inside itself. */
static bool is_within(const struct sim_inode *inner,
                      const struct sim_inode *outer)
{
    for (size_t depth = 0;
         depth < BLOCK_SIZE && inner != outer && inner != inner->parent;
         depth++) {
        inner = inner->parent;
    }
    return inner == outer;
}

/* Returns the error of a rename between these places, or 0. */
static int64_t check_rename(const struct place *from, const struct place *to)
{
    bool is_folder = from->inode->is_folder;
    if (from->name[0] == '\0' || to->name[0] == '\0') {
        return -LINUX_EBUSY;
    }
    if (is_within(to->folder, from->inode)) {
        return -LINUX_EINVAL;
    }
    if (to->inode == NULL || to->inode == from->inode) {
        return to->ends_in_slash && !is_folder ? -LINUX_ENOTDIR : 0;
    }
    if (to->inode->is_folder != is_folder) {
        return is_folder ? -LINUX_ENOTDIR : -LINUX_EISDIR;
    }
    return to->inode->live.n_names > 0 ? -LINUX_ENOTEMPTY : 0;
}

int64_t files__rename(struct sim_kernel *kernel,
                      const struct sim_call_value *arguments)
{
    struct place from;
    struct place to;
    int64_t error = find_both(kernel, arguments, &from, &to);
    error = error != 0 ? error : check_rename(&from, &to);
    if (error == 0 && from.inode != to.inode) {
        sim_fs_rename(kernel->fs, from.folder, from.name, to.folder, to.name);
        from.folder->modified_us = to.folder->modified_us = kernel->call_us;
        set_label(from.inode, &arguments[3]);
    }
    return error;
}
