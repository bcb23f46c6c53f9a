/* The node's files, with the real ones behind them.
 *
 * A path leads to the node's disk. If nothing is there, it leads to the real
 * file, which can only be read. The working folder is /cwd, and its real files
 * are those beside the settings. /proc, /sys and the names of hosts are made
 * up, because the real ones differ from run to run. */
#ifndef NATIVE_FILES_H
#define NATIVE_FILES_H

#include <sys/stat.h>
#include <sys/statfs.h>

#include "tools/nodes/native/linux/descriptors.h"

#define FIRST_FOLDER "/cwd"

struct file {
    struct description base;
    char *path; /* It was opened by this absolute path. */
    long inode; /* It is 0 until it is asked for. */
    bool was_opened_to_append;

    /* A folder that has been read keeps its entries here, in the form of
     * getdents64(). */
    struct sim_text entries;
    size_t position;
};

/* The first type is that of a file or folder of the node, and the second that
 * of a real or made-up file. */
extern const struct description_type file_type, real_type;

long files_inode(const struct description *file);

/* Asks raftsim about a path, or with "" about the descriptor itself. */
long files_stat(int number, const char *path, struct stat *status);

long files_truncate(struct description *file, long size);

long files_fstat(int descriptor, struct stat *status);
long files_statfs(struct statfs *status);

/* Returns the path of the real file behind an absolute one, to be freed; or
 * NULL if that is hidden. */
char *paths_real(const char *path);

/* Adds the text of a file that is made up. Returns false for any other. */
bool synthetic_file_text(const char *path, struct sim_text *text);

/* Returns whether the path is that of the folder, or of something in it. */
bool path_is_below(const char *path, const char *folder);

#endif
