/* An LD_PRELOAD library that makes the disk of the server raftkv fail. The
 * environment variable FAILING_DISK names a control file. While that exists,
 * its content selects the failure:
 *
 *   error  One sync fails and removes the control file. Later syncs succeed,
 *          as on systems that drop the data which they could not write.
 *   full   Writes fail with ENOSPC.
 *   hang   A sync blocks until the control file is gone.
 *
 * Only files with "/table-" or "/new-table" in their path are affected. */
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

static bool is_table_file(int file)
{
    char name[64];
    char target[4096];
    snprintf(name, sizeof name, "/proc/self/fd/%d", file);
    ssize_t size = readlink(name, target, sizeof target - 1);
    target[size > 0 ? size : 0] = '\0';
    return strstr(target, "/table-") != NULL ||
           strstr(target, "/new-table") != NULL;
}

/* Returns whether the control file selects `mode`, and `file` is affected. */
static bool has_failure_mode(int file, const char *mode)
{
    char word[16] = "";
    const char *name = getenv("FAILING_DISK");
    int control_file = name == NULL ? -1 : open(name, O_RDONLY | O_CLOEXEC);
    if (control_file < 0) {
        return false;
    }
    ssize_t size = read(control_file, word, sizeof word - 1);
    close(control_file);
    return size > 0 && strncmp(word, mode, strlen(mode)) == 0 &&
           is_table_file(file);
}

/* Stores the C library's function `name` in the pointer at `function`. It uses
 * memcpy, because ISO C cannot cast a data pointer to a function pointer. */
static void find_real(const char *name, void *function)
{
    void *found = dlsym(RTLD_NEXT, name);
    memcpy(function, &found, sizeof found);
}

/* Injects the selected failure, or calls the real sync function `name`. */
static int sync_with(int file, const char *name)
{
    int (*real)(int);
    find_real(name, &real);
    const char *control_path = getenv("FAILING_DISK");
    if (control_path != NULL && has_failure_mode(file, "error")) {
        unlink(control_path);
        errno = EIO;
        return -1;
    }
    while (has_failure_mode(file, "hang")) {
        usleep(10000);
    }
    return real(file);
}

/* These replace the C library's functions, whose symbol names they have. */
int fail_fsync(int file) __asm__("fsync");
int fail_fdatasync(int file) __asm__("fdatasync");
ssize_t fail_pwrite(int file, const void *bytes, size_t size,
                    off64_t at) __asm__("pwrite64");

int fail_fsync(int file)
{
    return sync_with(file, "fsync");
}

int fail_fdatasync(int file)
{
    return sync_with(file, "fdatasync");
}

ssize_t fail_pwrite(int file, const void *bytes, size_t size, off64_t at)
{
    ssize_t (*real)(int, const void *, size_t, off64_t);
    find_real("pwrite64", &real);
    if (has_failure_mode(file, "full")) {
        errno = ENOSPC;
        return -1;
    }
    return real(file, bytes, size, at);
}
