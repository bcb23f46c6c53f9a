/* The file system that the program under test sees: the node's simulated disk,
 * laid over the host's real files, which are read-only. The working folder is
 * /cwd, and its real files are those beside the settings file. /proc, /sys and
 * host names are synthetic, because the real ones differ from run to run. */
#ifndef NATIVE_FILES_H
#define NATIVE_FILES_H

#include <sys/stat.h>
#include <sys/statfs.h>

#include "tools/nodes/native/linux/descriptors.h"

#define FIRST_FOLDER "/cwd" /* the working folder at the start */

/* The program's PATH, which is the same on each host. Each name in this folder
 * stands for the program that loader_search() finds. */
#define PATH_FOLDER "/raftsim/bin"

struct file { /* an open file or folder, of either type below */
    struct description base;
    char *path;       /* Absolute path by which it was opened. */
    long inode;       /* 0 until files_inode() has cached it. */
    uint64_t made_ns; /* Only for a file in memory: the time of day, or 0. */
    bool was_opened_to_append;

    struct sim_text entries; /* A folder's entries, for getdents64(). */
    size_t position;         /* Byte offset of the next entry to read. */
};

extern const struct description_type file_type; /* on the simulated disk */
extern const struct description_type real_type; /* real or synthetic */

/* Returns the inode number of a file on the simulated disk, and caches it. */
long files_inode(const struct description *file);

/* Does stat() for a path relative to the simulated kernel's descriptor
 * `number`, or for that descriptor itself if the path is "". */
long files_stat(int number, const char *path, struct stat *status);

/* These work as ftruncate(), fstat() and statfs() do, but return -errno.
 * `descriptor` is the program's, and statfs() describes the simulated disk. */
long files_truncate(struct description *file, long size);
long files_fstat(int descriptor, struct stat *status);
long files_statfs(struct statfs *status);

/* Finds the executable file at the program's `path`, and sets `*real` to the
 * host's path of it, to be freed. Returns 0, or -errno as execve() does. */
long paths_find_executable(const char *path, char **real);

/* Maps an absolute path of the program to the host's path, to be freed. Returns
 * NULL if the real file is hidden from the program. */
char *paths_real(const char *path);

/* Replaces all in the status of a real or synthetic file that depends on the
 * host. Its mode, size and time of modification stay, because runtimes compare
 * them with their caches. */
void paths_hide_host(struct stat *status);

/* Returns whether the host's `path` leads into /proc or /sys by a detour, as
 * the link /etc/mtab does. */
bool paths_leads_to_host(const char *path);

/* Appends a synthetic file's content. Returns false for any other path. */
bool synthetic_file_text(const char *path, struct sim_text *text);

/* Returns whether the path is that of the folder, or of something in it. */
bool path_is_below(const char *path, const char *folder);

#endif
