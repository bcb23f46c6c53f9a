/* Simulated system calls that take a path: open, stat, mkdir, rename and more.
 * Errors are negated errnos. `creates_folders` makes missing parent folders. */
#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "sim/engine/linux/internal.h"

#define NAME_SIZE 256u /* Bytes of one part of a path, with its NUL. */

/* --- paths ---------------------------------------------------------------- */

/* Calls name a path by the two arguments DIR and PATH. */
struct path {
    int64_t dir; /* Descriptor of its base folder; -1: the working folder. */
    const uint8_t *bytes;
    size_t size;
};

static struct path path_at(const struct sim_call_value *arguments)
{
    assert(arguments[1].bytes != NULL);
    return (struct path){arguments[0].number, arguments[1].bytes,
                         arguments[1].size};
}

/* The result of following a path. */
struct lookup {
    struct sim_inode *folder; /* Holds `name`, the path's last part. */
    char name[NAME_SIZE];     /* Empty after ".", ".." or the root. */
    struct sim_inode *inode;  /* NULL if nothing has that name. */
    bool ends_in_slash;
};

static void create_durable_folder(struct sim_kernel *kernel,
                                  struct lookup *lookup)
{
    lookup->inode =
        sim_fs_create(kernel->fs, lookup->folder, lookup->name, true);
    sim_fs_sync_at_once(kernel->fs, lookup->folder);
}

/* Advances `lookup` by the next part of a path. Returns an error, or 0. */
static int64_t descend(struct sim_kernel *kernel, struct lookup *lookup,
                       const uint8_t *part, size_t size, bool creates_folders)
{
    assert(size > 0);
    if (lookup->inode == NULL && creates_folders &&
        lookup->folder->n_links > 0) {
        create_durable_folder(kernel, lookup);
    }
    if (lookup->inode == NULL || !lookup->inode->is_folder) {
        return lookup->inode == NULL ? -LINUX_ENOENT : -LINUX_ENOTDIR;
    }
    if (size >= NAME_SIZE) {
        return -LINUX_ENAMETOOLONG;
    }
    lookup->folder = lookup->inode;
    memcpy(lookup->name, part, size);
    lookup->name[size] = '\0';
    if (size <= 2 && strspn(lookup->name, ".") == size) {
        lookup->inode = size == 2 ? lookup->folder->parent : lookup->folder;
        lookup->name[0] = '\0';
    } else {
        lookup->inode = sim_fs_look_up(lookup->folder, lookup->name);
    }
    return 0;
}

/* Resolves a path into `lookup`. Returns a negated error, or 0. */
static int64_t resolve(struct sim_kernel *kernel, struct path path,
                       bool creates_folders, struct lookup *lookup)
{
    const uint8_t *at = path.bytes;
    const uint8_t *end = at + path.size;
    struct sim_inode *root = sim_fs_root(kernel->fs);
    *lookup = (struct lookup){.folder = root, .inode = root};
    if (at == end || memchr(at, '\0', path.size) != NULL) {
        return at == end ? -LINUX_ENOENT : -LINUX_EINVAL;
    }
    if (*at != '/' && path.dir != -1) {
        const struct open_file *file = kernel__file(kernel, path.dir);
        if (file == NULL || file->inode == NULL) {
            return file == NULL ? -LINUX_EBADF : -LINUX_ENOTDIR;
        }
        lookup->inode = file->inode;
    } else if (*at != '/') {
        descend(kernel, lookup, (const uint8_t *)"cwd", 3, false);
    }
    lookup->ends_in_slash = end[-1] == '/';
    while (at < end) {
        const uint8_t *slash = memchr(at, '/', (size_t)(end - at));
        size_t size = (size_t)((slash != NULL ? slash : end) - at);
        int64_t error =
            size == 0 ? 0 : descend(kernel, lookup, at, size, creates_folders);
        if (error != 0) {
            return error;
        }
        at += size + (slash != NULL);
    }
    return lookup->ends_in_slash && lookup->inode != NULL &&
                   !lookup->inode->is_folder
               ? -LINUX_ENOTDIR
               : 0;
}

static int64_t resolve_existing(struct sim_kernel *kernel, struct path path,
                                struct lookup *lookup)
{
    int64_t error = resolve(kernel, path, false, lookup);
    return error == 0 && lookup->inode == NULL ? -LINUX_ENOENT : error;
}

static void set_label(struct sim_inode *inode, struct path path)
{
    free(inode->label);
    inode->label = sim_format("%.*s", (int)(path.size < 80 ? path.size : 80),
                              (const char *)path.bytes +
                                  (path.size < 80 ? 0 : path.size - 80));
}

/* Makes a file or a folder under a free name. Returns an error, or 0. */
static int64_t create(struct sim_kernel *kernel, struct lookup *lookup,
                      struct path path, bool is_folder)
{
    assert(lookup->inode == NULL);
    if (lookup->folder->n_links == 0) {
        return -LINUX_ENOENT;
    }
    /* A folder needs a block at once, but an empty file needs only an inode. */
    if (is_folder && files__is_full(kernel)) {
        return files__fail(kernel, "creating a folder in", lookup->folder);
    }
    lookup->inode =
        sim_fs_create(kernel->fs, lookup->folder, lookup->name, is_folder);
    lookup->inode->modified_us = lookup->folder->modified_us = kernel->call_us;
    set_label(lookup->inode, path);
    return 0;
}

int64_t files__provide(struct sim_kernel *kernel,
                       const struct sim_call_value *arguments)
{
    const struct path path = {-1, arguments[0].bytes, arguments[0].size};
    struct lookup lookup;
    int64_t error = resolve(kernel, path, true, &lookup);
    if (error == 0 && lookup.inode == NULL) {
        create_durable_folder(kernel, &lookup);
    }
    return error != 0 || lookup.inode->is_folder ? error : -LINUX_EEXIST;
}

void files__format(struct sim_kernel *kernel)
{
    sim_fs_free(kernel->fs);
    kernel->fs = sim_fs_new(kernel->all->world.fsync_keeps_names);
    struct sim_inode *root = sim_fs_root(kernel->fs);
    sim_fs_create(kernel->fs, root, "cwd", true);
    sim_fs_create(kernel->fs, root, "tmp", true);
    sim_fs_sync(kernel->fs, NULL, sim_fs_sequence(kernel->fs));
}

/* --- opening -------------------------------------------------------------- */

static enum open_kind device_at(struct path path)
{
    static const char *const names[] = {"/dev/null", "/dev/urandom",
                                        "/dev/random"};
    for (size_t i = 0; i < sizeof names / sizeof *names; i++) {
        if (path.size == strlen(names[i]) &&
            memcmp(path.bytes, names[i], path.size) == 0) {
            return i == 0 ? OPEN_NULL : OPEN_RANDOM;
        }
    }
    return OPEN_INODE;
}

static int64_t open_inode(struct sim_kernel *kernel, struct path path,
                          int64_t flags, struct lookup *lookup)
{
    bool creates = (flags & LINUX_O_CREAT) != 0;
    int64_t error = resolve(kernel, path, creates, lookup);
    if (error != 0) {
        return error;
    }
    if (lookup->inode == NULL && !creates) {
        return -LINUX_ENOENT;
    }
    if (lookup->inode == NULL) {
        return lookup->ends_in_slash ? -LINUX_EISDIR
                                     : create(kernel, lookup, path, false);
    }
    if (creates && (flags & LINUX_O_EXCL) != 0) {
        return -LINUX_EEXIST;
    }
    if (lookup->inode->is_folder) {
        return (flags & (LINUX_O_ACCMODE | LINUX_O_CREAT | LINUX_O_TRUNC)) != 0
                   ? -LINUX_EISDIR
                   : 0;
    }
    if ((flags & LINUX_O_DIRECTORY) != 0) {
        return -LINUX_ENOTDIR;
    }
    if ((flags & LINUX_O_TRUNC) != 0) {
        files__resize(kernel, lookup->inode, 0);
    }
    return 0;
}

int64_t files__open(struct sim_kernel *kernel,
                    const struct sim_call_value *arguments)
{
    const struct path path = path_at(arguments);
    int64_t flags = arguments[2].number;
    struct lookup lookup = {.inode = NULL};
    enum open_kind kind = device_at(path);
    int64_t error =
        kind == OPEN_INODE ? open_inode(kernel, path, flags, &lookup) : 0;
    if (error != 0) {
        return error;
    }
    struct open_file *file = kernel__new_file(kernel, kind);
    file->flags = flags;
    file->inode = lookup.inode;
    if (file->inode != NULL && files__can_write(file)) {
        file->inode->is_complete = false;
    }
    sim_fs_retain(file->inode);
    return kernel__add_descriptor(file);
}

/* --- what is there -------------------------------------------------------- */

int64_t files__stat(struct sim_kernel *kernel,
                    const struct sim_call_value *arguments)
{
    const struct path path = path_at(arguments);
    static const int64_t modes[] = {
        [OPEN_INODE] = 0100644,     [OPEN_NULL] = 0020666,
        [OPEN_RANDOM] = 0020666,    [OPEN_STREAM] = 0140777,
        [OPEN_DATAGRAMS] = 0140777, [OPEN_PIPE] = 0010600};
    struct lookup lookup = {.inode = NULL};
    enum open_kind kind = device_at(path);
    if (path.size == 0 && path.dir != -1) {
        const struct open_file *file = kernel__file(kernel, path.dir);
        if (file == NULL) {
            return -LINUX_EBADF;
        }
        kind = file->kind;
        lookup.inode = file->inode;
    } else if (kind == OPEN_INODE) {
        int64_t error = resolve_existing(kernel, path, &lookup);
        if (error != 0) {
            return error;
        }
    }
    const struct sim_inode *inode =
        lookup.inode != NULL ? lookup.inode : &(struct sim_inode){.n_links = 1};
    kernel__give_number(kernel, inode->is_folder ? 0040755 : modes[kind]);
    kernel__give_number(kernel, inode->number);
    kernel__give_number(kernel, inode->is_folder ? BLOCK_SIZE
                                                 : (int64_t)inode->live.size);
    kernel__give_number(kernel, (int64_t)(inode->modified_us != 0
                                              ? inode->modified_us
                                              : kernel->day_offset_us));
    kernel__give_number(kernel, inode->n_links);
    return 0;
}

/* An item of a folder's listing. Its position is a hash, as in ext4. */
struct listed {
    uint64_t position;
    const struct sim_fs_name *name;
};

static int compare_listed(const void *a, const void *b)
{
    const struct listed *one = a;
    const struct listed *other = b;
    if (one->position == other->position) {
        return strcmp(one->name->text, other->name->text);
    }
    return one->position < other->position ? -1 : 1;
}

int64_t files__list(struct sim_kernel *kernel,
                    const struct sim_call_value *arguments)
{
    const struct sim_inode *folder = kernel__file_of(kernel, arguments)->inode;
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

/* --- names ---------------------------------------------------------------- */

int64_t files__mkdir(struct sim_kernel *kernel,
                     const struct sim_call_value *arguments)
{
    const struct path path = path_at(arguments);
    struct lookup lookup;
    int64_t error = resolve(kernel, path, true, &lookup);
    if (error != 0) {
        return error;
    }
    return lookup.inode != NULL ? -LINUX_EEXIST
                                : create(kernel, &lookup, path, true);
}

static int64_t set_name(struct sim_kernel *kernel, const struct lookup *lookup,
                        struct sim_inode *inode)
{
    sim_fs_link(kernel->fs, lookup->folder, lookup->name, inode);
    lookup->folder->modified_us = kernel->call_us;
    return 0;
}

int64_t files__unlink(struct sim_kernel *kernel,
                      const struct sim_call_value *arguments)
{
    const struct path path = path_at(arguments);
    struct lookup lookup;
    int64_t error = resolve_existing(kernel, path, &lookup);
    if (error != 0) {
        return error;
    }
    return lookup.inode->is_folder ? -LINUX_EISDIR
                                   : set_name(kernel, &lookup, NULL);
}

int64_t files__rmdir(struct sim_kernel *kernel,
                     const struct sim_call_value *arguments)
{
    const struct path path = path_at(arguments);
    struct lookup lookup;
    int64_t error = resolve_existing(kernel, path, &lookup);
    if (error != 0) {
        return error;
    }
    if (!lookup.inode->is_folder) {
        return -LINUX_ENOTDIR;
    }
    if (lookup.name[0] == '\0') {
        return -LINUX_EINVAL;
    }
    return lookup.inode->live.n_names > 0 ? -LINUX_ENOTEMPTY
                                          : set_name(kernel, &lookup, NULL);
}

/* Follows the paths of something that exists, and of its new name. */
static int64_t resolve_both(struct sim_kernel *kernel,
                            const struct sim_call_value *arguments,
                            struct lookup *from, struct lookup *to)
{
    int64_t error = resolve_existing(kernel, path_at(arguments), from);
    error =
        error != 0 ? error : resolve(kernel, path_at(&arguments[2]), false, to);
    return error == 0 && to->folder->n_links == 0 ? -LINUX_ENOENT : error;
}

int64_t files__link(struct sim_kernel *kernel,
                    const struct sim_call_value *arguments)
{
    struct lookup from;
    struct lookup to;
    int64_t error = resolve_both(kernel, arguments, &from, &to);
    if (error != 0) {
        return error;
    }
    if (to.inode != NULL) {
        return -LINUX_EEXIST;
    }
    return from.inode->is_folder ? -LINUX_EPERM
                                 : set_name(kernel, &to, from.inode);
}

/* Returns the error of a rename between these paths, or 0. */
static int64_t check_rename(const struct lookup *from, const struct lookup *to)
{
    assert(from->inode != NULL);
    bool is_folder = from->inode->is_folder;
    if (from->name[0] == '\0' || to->name[0] == '\0') {
        return -LINUX_EBUSY;
    }
    if (sim_fs_leads_to(from->inode, to->folder)) {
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

/* Marks a renamed file, or those in a renamed folder, as complete: no crash can
 * have torn it. Not so a rewritten log, whose reader expects a torn end. */
static void mark_complete(const struct sim_kernel *kernel,
                          struct sim_inode *inode,
                          const struct sim_inode *replaced)
{
    inode->replaces_log = replaced != NULL && (replaced->replaces_log ||
                                               sim_fs_has_batches(replaced));
    inode->is_complete = !inode->replaces_log;
    for (size_t i = 0; i < inode->live.n_names; i++) {
        inode->live.names[i].inode->is_complete = true;
    }
    for (size_t i = 0; i < kernel->n_files; i++) {
        const struct open_file *file = kernel->files[i];
        if (file != NULL && file->inode != NULL && files__can_write(file)) {
            file->inode->is_complete = false;
        }
    }
}

int64_t files__rename(struct sim_kernel *kernel,
                      const struct sim_call_value *arguments)
{
    struct lookup from;
    struct lookup to;
    int64_t error = resolve_both(kernel, arguments, &from, &to);
    error = error != 0 ? error : check_rename(&from, &to);
    if (error == 0 && from.inode != to.inode) {
        mark_complete(kernel, from.inode, to.inode);
        sim_fs_rename(kernel->fs, from.folder, from.name, to.folder, to.name);
        from.folder->modified_us = to.folder->modified_us = kernel->call_us;
        set_label(from.inode, path_at(&arguments[2]));
    }
    return error;
}
