/* The node's files, with the real ones behind them.
 *
 * A path leads to the node's disk. If nothing is there, it leads to the real
 * file, which can only be read. The working folder is /cwd, and its real files
 * are those beside the settings. /proc, /sys and the names of hosts are
 * synthetic, because the real ones differ from run to run. */
#ifndef NATIVE_FILES_H
#define NATIVE_FILES_H

#include <sys/stat.h>
#include <sys/statfs.h>

#include "tools/nodes/native/linux/descriptors.h"

#define FIRST_FOLDER "/cwd" /* the working folder at the start */

struct file {
    struct description base;
    char *path; /* Absolute path by which it was opened. */
    long inode; /* 0 until files_inode() has asked for it. */
    bool was_opened_to_append;

    /* The entries of a folder as getdents64() gives them, and the next one. */
    struct sim_text entries;
    size_t position;
};

/* The first type is that of a file or folder of the node, and the second that
 * of a real or synthetic file. */
extern const struct description_type file_type, real_type;

long files_inode(const struct description *file);

/* Does stat() for a path from the kernel's descriptor `number`, or for "". */
long files_stat(int number, const char *path, struct stat *status);

long files_truncate(struct description *file, long size);

long files_fstat(int descriptor, struct stat *status);
long files_statfs(struct statfs *status);

/* Returns the path of the real file behind an absolute one, to be freed; or
 * NULL if that is hidden. */
char *paths_real(const char *path);

/* Adds the text of a synthetic file. Returns false for any other. */
bool synthetic_file_text(const char *path, struct sim_text *text);

/* Returns whether the path is that of the folder, or of something in it. */
bool path_is_below(const char *path, const char *folder);

#endif
