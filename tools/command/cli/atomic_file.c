#include "tools/command/cli/atomic_file.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "sim/base/memory.h"
#include "sim/base/text.h"
#include "tools/command/cli/output.h"
#include "tools/command/cli/terminal.h"

static bool cannot_write(const char *path)
{
    return complain("cannot write %s: %s", path, strerror(errno));
}

static bool is_special(const char *path)
{
    struct stat file;
    return lstat(path, &file) == 0 && !S_ISREG(file.st_mode);
}

/* Beside the file, so that it can take its place; to be freed. */
static char *temporary_name(const char *path)
{
    return sim_format("%s.tmp.%ld", path, (long)getpid());
}

static bool write_all(const char *path, const char *bytes, size_t size,
                      bool sync)
{
    FILE *file = output_open(path);
    if (file == NULL) {
        return false;
    }
    bool good = fwrite(bytes, 1, size, file) == size && fflush(file) == 0 &&
                (!sync || fsync(fileno(file)) == 0);
    int error = errno;
    good = fclose(file) == 0 && good;
    errno = error;
    return good;
}

/* Makes the names in the file's folder durable: until then a power cut may undo
 * the renaming. Not where the folder may not be read, or its file system cannot
 * do that (EINVAL). */
static bool sync_folder(const char *path)
{
    const char *slash = strrchr(path, '/');
    char *folder = sim_strdup(slash == NULL ? "." : path);
    if (slash != NULL) {
        folder[slash == path ? 1 : slash - path] = '\0';
    }
    int file = open(folder, O_RDONLY | O_DIRECTORY);
    free(folder);
    bool good = file < 0 || fsync(file) == 0 || errno == EINVAL;
    int error = errno;
    if (file >= 0) {
        close(file);
    }
    errno = error;
    return good;
}

bool atomic_file_write(const char *path, const char *bytes, size_t size)
{
    if (is_special(path)) {
        return write_all(path, bytes, size, false) || cannot_write(path);
    }
    char *name = temporary_name(path);
    bool good = write_all(name, bytes, size, true) && rename(name, path) == 0 &&
                sync_folder(path);
    if (!good) {
        int error = errno;
        unlink(name);
        errno = error;
        cannot_write(path);
    }
    free(name);
    return good;
}

bool atomic_file_probe(const char *path)
{
    if (is_special(path) && access(path, F_OK) == 0) {
        return access(path, W_OK) == 0 || cannot_write(path);
    }
    char *name = temporary_name(path);
    bool good = write_all(name, "", 0, false);
    if (good) {
        unlink(name);
    } else {
        cannot_write(path);
    }
    free(name);
    return good;
}
