/* Simulates the system calls that take a path. A path leads to the node's
 * simulated disk, which the "kernel" keeps (raftsim's, not Linux). If nothing
 * is there, it leads, read-only, to a synthetic file (made-up text, as for
 * /proc/cpuinfo) or else to a real one (on the host's own disk). */
#include <assert.h>
#include <fcntl.h>
#include <fnmatch.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

#include "sim/base/memory.h"
#include "sim/base/text.h"
#include "tools/nodes/native/linux/files.h"
#include "tools/nodes/native/linux/kernel.h"
#include "tools/nodes/native/linux/memory.h"
#include "tools/nodes/native/linux/process.h"

/* The flags of open() that are passed on to raftsim's kernel. */
#define KERNEL_OPEN_FLAGS                                                      \
    (O_ACCMODE | O_CREAT | O_EXCL | O_TRUNC | O_APPEND | O_SYNC | O_DIRECTORY)

/* This is the longest path that fits into the first buffer of os.Readlink(). */
#define GO_PATH_BYTES 127u

/* A path in two forms: as raftsim's kernel takes it, and absolute. */
struct resolved {
    int folder;       /* The kernel's descriptor of a folder, or -1. */
    const char *name; /* Path from there; with -1, from /cwd. */
    char absolute[2 * PATH_MAX];
};

static struct {
    char *folder; /* Working folder, or NULL for FIRST_FOLDER. */

    /* Paths of the real files that the program found, each with its NUL. */
    struct sim_text seen;
} paths;

/* --- paths ---------------------------------------------------------------- */

/* Resolves a path relative to a descriptor, as openat() does; 0 or -errno. */
static long resolve(int descriptor, const char *path, struct resolved *resolved)
{
    const char *from = paths.folder != NULL ? paths.folder : FIRST_FOLDER;
    resolved->folder = -1;
    resolved->name = paths.folder != NULL ? resolved->absolute : path;
    if (path == NULL) {
        return -EFAULT; /* Rust probes for statx() in this way. */
    }
    if (strlen(path) >= PATH_MAX || path[0] == '\0') {
        return path[0] == '\0' ? -ENOENT : -ENAMETOOLONG;
    }
    if (path[0] != '/' && descriptor != AT_FDCWD) {
        const struct description *folder = descriptors_get(descriptor);
        if (folder == NULL || folder->type != &file_type) {
            return folder == NULL ? -EBADF : -ENOTDIR;
        }
        resolved->folder = folder->number;
        resolved->name = path;
        from = ((const struct file *)folder)->path;
    }
    snprintf(resolved->absolute, sizeof resolved->absolute, "%s%s%s",
             path[0] != '/' ? from : "", path[0] != '/' ? "/" : "", path);
    return 0;
}

static bool was_seen_real(const char *absolute)
{
    assert(absolute[0] == '/');
    for (size_t at = 0; at < paths.seen.size;
         at += strlen(paths.seen.bytes + at) + 1) {
        if (strcmp(paths.seen.bytes + at, absolute) == 0) {
            return true;
        }
    }
    return false;
}

/* Returns whether there is a real file or folder, and its status. */
static bool stat_real(const struct resolved *resolved, struct stat *status)
{
    char *real = paths_real(resolved->absolute);
    bool is_there = real != NULL && stat(real, status) == 0 &&
                    (S_ISREG(status->st_mode) || S_ISDIR(status->st_mode)) &&
                    !paths_leads_to_host(real);
    free(real);
    /* Other processes change a real folder. */
    if (is_there && S_ISDIR(status->st_mode)) {
        *status = (struct stat){.st_dev = status->st_dev,
                                .st_ino = status->st_ino,
                                .st_mode = status->st_mode,
                                .st_nlink = 1,
                                .st_size = PAGE_BYTES,
                                .st_blksize = PAGE_BYTES};
    }
    if (is_there) {
        paths_hide_host(status);
    }
    if (is_there && S_ISREG(status->st_mode) &&
        !was_seen_real(resolved->absolute)) {
        bytes_add(&paths.seen, resolved->absolute,
                  strlen(resolved->absolute) + 1);
    }
    return is_there;
}

/* Returns whether a leading part of the path is a real or a synthetic file. */
static bool is_below_file(const struct resolved *resolved)
{
    struct stat status;
    char *real = paths_real(resolved->absolute);
    bool is_below =
        real != NULL && stat(real, &status) != 0 && errno == ENOTDIR;
    free(real);

    struct sim_text text = {0};
    char *part = sim_strdup(resolved->absolute);
    for (char *slash; !is_below && (slash = strrchr(part, '/')) != NULL;) {
        *slash = '\0';
        is_below = synthetic_file_text(part, &text);
    }
    free(part);
    bytes_free(&text);
    return is_below;
}

/* Returns -errno for a path that was found nowhere. In the first folder, a real
 * file such as the program may have the name of a simulated folder, and so only
 * counts for a path that `must_be_real`. */
static long error_of_missing(const struct resolved *resolved, bool must_be_real)
{
    bool counts =
        must_be_real || !path_is_below(resolved->absolute, FIRST_FOLDER);
    return counts && is_below_file(resolved) ? -ENOTDIR : -ENOENT;
}

/* Ends the run if the program changes a real file that it has seen. The file
 * may be left from a run outside raftsim, and every node would have it. */
static void fail_if_real_file(const struct resolved *resolved)
{
    if (was_seen_real(resolved->absolute)) {
        char *real = paths_real(resolved->absolute);
        kit_fail("the program has found the real file %s, and now changes it. "
                 "If it is left from a real run, remove it. Otherwise put its "
                 "text into \"files\".",
                 real);
    }
}

/* Copies a real folder, empty, to the simulated disk. Returns false if none. */
static bool mirror_folder(const struct resolved *resolved)
{
    struct stat status;
    return stat_real(resolved, &status) && S_ISDIR(status.st_mode) &&
           kernel_call("provide", "s", resolved->absolute) == 0;
}

/* Returns whether the path is in a system folder, which is never simulated. */
static bool is_system_path(const struct resolved *resolved)
{
    static const char *const folders[] = {"/lib",       "/lib64", "/usr/lib",
                                          "/usr/lib64", "/proc",  "/sys"};
    for (size_t i = 0; i < sizeof folders / sizeof *folders; i++) {
        if (path_is_below(resolved->absolute, folders[i])) {
            return true;
        }
    }
    return false;
}

/* --- opening -------------------------------------------------------------- */

static struct description *new_description(const struct description_type *type,
                                           const struct resolved *resolved,
                                           int flags)
{
    struct file *file =
        (struct file *)description_new(type, sizeof(struct file), flags);
    file->path = sim_strdup(resolved->absolute);
    file->was_opened_to_append = (flags & O_APPEND) != 0;
    return &file->base;
}

/* Returns a host descriptor with the synthetic file's text, or -1 if none. */
static int synthetic_memfd(const struct resolved *resolved)
{
    struct sim_text text = {0};
    int real = synthetic_file_text(resolved->absolute, &text)
                   ? memfd_create("text", MFD_CLOEXEC)
                   : -1;
    if (real >= 0 && pwrite(real, text.bytes, text.size, 0) < 0) {
        kit_fail("%s cannot be made up: %s", resolved->absolute,
                 strerror(errno));
    }
    bytes_free(&text);
    return real;
}

static long open_host_or_synthetic(const struct resolved *resolved, int flags)
{
    struct stat status;
    int real = synthetic_memfd(resolved);
    uint64_t made_ns = real >= 0 ? machine.now_ns + machine.day_ns : 0;
    if (real < 0 && !stat_real(resolved, &status)) {
        return error_of_missing(resolved, false);
    }
    if ((flags & O_ACCMODE) != O_RDONLY) {
        fail_if_real_file(resolved);
    }
    if ((flags & (O_DIRECTORY | O_ACCMODE)) != 0) {
        close(real);
        return (flags & O_DIRECTORY) != 0 ? -ENOTDIR : -EACCES;
    }
    if (real < 0) {
        char *path = paths_real(resolved->absolute);
        real = (int)result_of(open(path, O_RDONLY | O_CLOEXEC));
        free(path);
    }
    if (real < 0) {
        return real;
    }
    struct description *file = new_description(&real_type, resolved, flags);
    file->number = real;
    ((struct file *)file)->made_ns = made_ns;
    return descriptors_add(file, flags);
}

/* Opens on the simulated disk; returns the kernel's descriptor or -errno. */
static long open_simulated(const struct resolved *resolved, int flags)
{
    if ((flags & (O_CREAT | O_TRUNC)) != 0) {
        memory_write_back();
    }
    return kernel_call("open", "isi", resolved->folder, resolved->name,
                       flags & KERNEL_OPEN_FLAGS);
}

static long open_standard_stream(const struct resolved *resolved)
{
    int stream =
        strcmp(resolved->absolute, "/dev/stdout") == 0 ? STDOUT_FILENO : -1;
    stream =
        strcmp(resolved->absolute, "/dev/stderr") == 0 ? STDERR_FILENO : stream;
    struct description *description = descriptors_get(stream);
    if (description == NULL) {
        return -ENOENT;
    }
    description->n_references++;
    return descriptors_add(description, 0);
}

SYSCALL(openat, int folder, const char *path, int flags)
{
    struct resolved resolved;
    /* pthread_setname_np() writes the name of another thread there. */
    if (path != NULL && (flags & O_ACCMODE) != O_RDONLY &&
        fnmatch("/proc/self/task/*/comm", path, FNM_PATHNAME) == 0) {
        path = "/dev/null";
    }
    if ((flags & O_PATH) != 0) {
        flags &= O_PATH | O_DIRECTORY | O_CLOEXEC;
    }
    long result = resolve(folder, path, &resolved);
    if (result != 0 || (flags & O_TMPFILE) == O_TMPFILE) {
        return result != 0 ? result : -EOPNOTSUPP;
    }
    if ((result = open_standard_stream(&resolved)) >= 0) {
        return result;
    }
    if ((flags & (O_CREAT | O_TRUNC)) != 0) {
        fail_if_real_file(&resolved);
    }
    result =
        is_system_path(&resolved) ? -ENOENT : open_simulated(&resolved, flags);
    if (result == -ENOENT && mirror_folder(&resolved)) {
        result = open_simulated(&resolved, flags);
    }
    if (result < 0) {
        return result == -ENOENT ? open_host_or_synthetic(&resolved, flags)
                                 : result;
    }
    struct description *file = new_description(&file_type, &resolved, flags);
    description_bind(file, result);
    if ((flags & O_TRUNC) != 0) {
        memory_note_change(file, 0, NULL, 0);
    }
    return descriptors_add(file, flags);
}

/* It is not on the simulated disk, so no fault strikes it. */
SYSCALL(memfd_create, const char *name, unsigned flags)
{
    int real = memfd_create(name, MFD_CLOEXEC | (flags & MFD_ALLOW_SEALING));
    if (real < 0) {
        return -errno;
    }
    struct description *file =
        description_new(&real_type, sizeof(struct file), O_RDWR);
    file->number = real;
    ((struct file *)file)->made_ns = machine.now_ns + machine.day_ns;
    return descriptors_add(file, (flags & MFD_CLOEXEC) != 0 ? O_CLOEXEC : 0);
}

/* --- looking -------------------------------------------------------------- */

static long stat_path(const struct resolved *resolved, struct stat *status)
{
    long error = is_system_path(resolved)
                     ? -ENOENT
                     : files_stat(resolved->folder, resolved->name, status);
    int real = error == -ENOENT ? synthetic_memfd(resolved) : -1;
    if (real >= 0) {
        *status = (struct stat){.st_mode = S_IFREG | 0444,
                                .st_nlink = 1,
                                .st_size = lseek(real, 0, SEEK_END)};
        return close(real);
    }
    if (error != -ENOENT) {
        return error;
    }
    return stat_real(resolved, status) ? 0 : error_of_missing(resolved, false);
}

long paths_find_executable(const char *path, char **real)
{
    struct resolved resolved;
    struct stat status;
    long error = resolve(AT_FDCWD, path, &resolved);
    if (error != 0) {
        return error;
    }

    error = is_system_path(&resolved)
                ? -ENOENT
                : files_stat(resolved.folder, resolved.name, &status);
    if (error == -ENOTDIR) {
        return error;
    }
    if (error == 0 && S_ISREG(status.st_mode)) {
        kit_refuse("execve() of %s, which is on the simulated disk. For a "
                   "script, name its interpreter first",
                   path);
    }
    if (!stat_real(&resolved, &status)) {
        return error_of_missing(&resolved, true);
    }
    if (!S_ISREG(status.st_mode) || (status.st_mode & 0111) == 0) {
        return -EACCES;
    }
    char *link = paths_real(resolved.absolute);
    *real = realpath(link, NULL);
    free(link);
    return *real != NULL ? 0 : -ENOENT;
}

/* A real link counts as what it leads to. */
SYSCALL(newfstatat, int folder, const char *path, struct stat *status,
        int flags)
{
    struct resolved resolved;
    bool is_empty =
        path != NULL && path[0] == '\0' && (flags & AT_EMPTY_PATH) != 0;
    if (is_empty && folder != AT_FDCWD) {
        return files_fstat(folder, status);
    }
    long error = resolve(folder, is_empty ? "." : path, &resolved);
    return error != 0 ? error : stat_path(&resolved, status);
}

/* This also serves the calls that set owners, permissions and times, which are
 * not kept. */
SYSCALL(faccessat, int folder, const char *path)
{
    struct stat status;
    return path == NULL ? 0 : call_newfstatat(folder, path, &status, 0);
}
SYSCALL_ALIAS(fchmodat, faccessat);
SYSCALL_ALIAS(fchownat, faccessat);
SYSCALL_ALIAS(utimensat, faccessat);

SYSCALL(inotify_add_watch, int descriptor, const char *path)
{
    static int n_watches;
    long error = call_faccessat(AT_FDCWD, path);
    (void)descriptor;
    return error != 0 ? error : ++n_watches;
}
SYSCALL_RETURNS(inotify_rm_watch, 0);

/* In Go, the length of this path moves the garbage collections, and so the
 * whole run. Leading slashes give it the same length on each host. */
static size_t read_own_path(char *target, size_t room)
{
    size_t size = strlen(machine.program_path);
    size_t whole = machine.is_go ? sim_max(size, GO_PATH_BYTES) : size;
    size_t n_slashes = sim_min(whole - size, room);
    memset(target, '/', n_slashes);
    memcpy(target + n_slashes, machine.program_path,
           sim_min(size, room - n_slashes));
    return sim_min(whole, room);
}

SYSCALL(readlinkat, int folder, const char *path, char *target, int room)
{
    struct resolved resolved;
    struct stat status;
    long error = room <= 0 ? -EINVAL : resolve(folder, path, &resolved);
    if (error != 0) {
        return error;
    }
    if (strcmp(resolved.absolute, "/proc/self/exe") == 0) {
        return (long)read_own_path(target, (size_t)room);
    }

    /* Without this link, ICU opens the file of every time zone, as in Node.js
     * after each start. Other libraries take the missing file for UTC. */
    error = stat_path(&resolved, &status);
    if (error == -ENOENT && strcmp(resolved.absolute, "/etc/localtime") == 0) {
        static const char zone[] = "/usr/share/zoneinfo/UTC";
        size_t size = sim_min(sizeof zone - 1, (size_t)room);
        memcpy(target, zone, size);
        return (long)size;
    }
    return error != 0 ? error : -EINVAL;
}

SYSCALL(getcwd, char *path, size_t room)
{
    const char *folder = paths.folder != NULL ? paths.folder : FIRST_FOLDER;
    size_t size = strlen(folder) + 1;
    if (size > room) {
        return -ERANGE;
    }
    memcpy(path, folder, size);
    return (long)size;
}

/* Returns an absolute path without "." and "..", to be freed. */
static char *without_dots(const char *path)
{
    struct sim_text plain = {0};
    sim_text_put(&plain, "");
    for (size_t size; *path != '\0'; path += size) {
        path += strspn(path, "/");
        size = strcspn(path, "/");
        if (size > 2 || strspn(path, ".") < size) {
            sim_text_add(&plain, "/%.*s", (int)size, path);
        } else if (size == 2 && plain.size > 0) {
            plain.size = (size_t)(strrchr(plain.bytes, '/') - plain.bytes);
            plain.bytes[plain.size] = '\0';
        }
    }
    sim_text_put(&plain, plain.size == 0 ? "/" : "");
    return plain.bytes;
}

SYSCALL(chdir, const char *path)
{
    struct resolved resolved;
    struct stat status;
    long error = resolve(AT_FDCWD, path, &resolved);
    error = error != 0 ? error : stat_path(&resolved, &status);
    if (error != 0 || !S_ISDIR(status.st_mode)) {
        return error != 0 ? error : -ENOTDIR;
    }
    mirror_folder(&resolved);
    free(paths.folder);
    paths.folder = without_dots(resolved.absolute);
    return 0;
}

SYSCALL(fchdir, int descriptor)
{
    const struct description *folder = descriptors_get(descriptor);
    if (folder == NULL) {
        return -EBADF;
    }
    return folder->type != &file_type
               ? -ENOTDIR
               : call_chdir(((const struct file *)folder)->path);
}

/* --- changing ------------------------------------------------------------- */

SYSCALL(mkdirat, int folder, const char *path)
{
    struct resolved resolved;
    memory_write_back();
    long error = resolve(folder, path, &resolved);
    if (error != 0) {
        return error;
    }
    return mirror_folder(&resolved)
               ? -EEXIST
               : kernel_call("mkdir", "is", resolved.folder, resolved.name);
}

SYSCALL(unlinkat, int folder, const char *path, int flags)
{
    struct resolved resolved;
    long error = (flags & ~AT_REMOVEDIR) != 0
                     ? -EINVAL
                     : resolve(folder, path, &resolved);
    if (error != 0) {
        return error;
    }
    fail_if_real_file(&resolved);
    memory_write_back();
    return kernel_call((flags & AT_REMOVEDIR) != 0 ? "rmdir" : "unlink", "is",
                       resolved.folder, resolved.name);
}

/* Makes the kernel's `call`; an existing new path fails unless `replaces`. */
static long rename_or_link(const char *call, int old_folder,
                           const char *old_path, int new_folder,
                           const char *new_path, bool replaces)
{
    struct resolved from;
    struct resolved to;
    struct stat status;
    long error = resolve(old_folder, old_path, &from);
    error = error != 0 ? error : resolve(new_folder, new_path, &to);
    if (error != 0 || (!replaces && stat_path(&to, &status) == 0)) {
        return error != 0 ? error : -EEXIST;
    }
    fail_if_real_file(&from);
    fail_if_real_file(&to);
    memory_write_back();
    return kernel_call(call, "isis", from.folder, from.name, to.folder,
                       to.name);
}

SYSCALL(renameat, int old_folder, const char *old_path, int new_folder,
        const char *new_path)
{
    return rename_or_link("rename", old_folder, old_path, new_folder, new_path,
                          true);
}

SYSCALL(renameat2, int old_folder, const char *old_path, int new_folder,
        const char *new_path, unsigned flags)
{
    if (flags > RENAME_NOREPLACE) {
        kit_refuse("the flags %u of renameat2()", flags);
    }
    return rename_or_link("rename", old_folder, old_path, new_folder, new_path,
                          flags == 0);
}

SYSCALL(linkat, int old_folder, const char *old_path, int new_folder,
        const char *new_path)
{
    return rename_or_link("link", old_folder, old_path, new_folder, new_path,
                          true);
}

/* A file system without symbolic links gives this error. */
SYSCALL_0(symlink)
{
    return process_unsupported("symbolic links", EPERM);
}
SYSCALL_ALIAS(symlinkat, symlink);

/* --- older calls, without a folder ---------------------------------------- */

SYSCALL(open, const char *path, int flags)
{
    return call_openat(AT_FDCWD, path, flags);
}

SYSCALL(creat, const char *path)
{
    return call_open(path, O_WRONLY | O_CREAT | O_TRUNC);
}

SYSCALL(truncate, const char *path, long size)
{
    long descriptor = call_open(path, O_WRONLY);
    if (descriptor < 0) {
        return descriptor;
    }
    struct description *file = descriptors_get((int)descriptor);
    long error =
        file->type == &file_type ? files_truncate(file, size) : -EINVAL;
    descriptors_close((int)descriptor);
    return error;
}

SYSCALL(stat, const char *path, struct stat *status)
{
    return call_newfstatat(AT_FDCWD, path, status, 0);
}
SYSCALL_ALIAS(lstat, stat);

SYSCALL(access, const char *path)
{
    return call_faccessat(AT_FDCWD, path);
}
SYSCALL_ALIAS(chmod, access);
SYSCALL_ALIAS(chown, access);

SYSCALL(statfs, const char *path, struct statfs *status)
{
    long error = call_access(path);
    return error != 0 ? error : files_statfs(status);
}

SYSCALL(readlink, const char *path, char *target, int room)
{
    return call_readlinkat(AT_FDCWD, path, target, room);
}

SYSCALL(mkdir, const char *path)
{
    return call_mkdirat(AT_FDCWD, path);
}

SYSCALL(unlink, const char *path)
{
    return call_unlinkat(AT_FDCWD, path, 0);
}

SYSCALL(rmdir, const char *path)
{
    return call_unlinkat(AT_FDCWD, path, AT_REMOVEDIR);
}

SYSCALL(rename, const char *old_path, const char *new_path)
{
    return call_renameat(AT_FDCWD, old_path, AT_FDCWD, new_path);
}

SYSCALL(link, const char *old_path, const char *new_path)
{
    return call_linkat(AT_FDCWD, old_path, AT_FDCWD, new_path);
}
