#define _POSIX_C_SOURCE 200809L

#include "tools/cli/output.h"

#include <errno.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

/* Returns the descriptor that the path stands for, or -1 if there is none. */
static int descriptor_of(const char *path)
{
    static const char *const folders[] = {"/dev/fd/", "/proc/self/fd/"};
    if (strcmp(path, "/dev/stdout") == 0) {
        return STDOUT_FILENO;
    }
    if (strcmp(path, "/dev/stderr") == 0) {
        return STDERR_FILENO;
    }
    for (size_t i = 0; i < sizeof folders / sizeof *folders; i++) {
        size_t size = strlen(folders[i]);
        const char *digits = path + size;
        if (strncmp(path, folders[i], size) == 0 && *digits != '\0' &&
            strlen(digits) < 6 &&
            digits[strspn(digits, "0123456789")] == '\0') {
            return (int)strtol(digits, NULL, 10);
        }
    }
    return -1;
}

/* Returns false if it cannot be read, or is of another kind. */
static bool is_of(const char *path, enum file_kind kind)
{
    char head[FILE_KIND_BYTES];
    FILE *file = fopen(path, "rb");
    if (file == NULL) {
        return false;
    }
    size_t size = fread(head, 1, sizeof head, file);
    fclose(file);
    return file_kind_of(head, size) == kind;
}

/* Ignores the signal. Programs that are started would inherit SIG_IGN. */
static void go_on(int number)
{
    (void)number;
}

static void outlive_readers(void)
{
    struct sigaction action = {.sa_handler = go_on, .sa_flags = SA_RESTART};
    sigaction(SIGPIPE, &action, NULL);
}

bool output_may_replace(const char *option, const char *path,
                        enum file_kind kind)
{
    struct stat file;
    outlive_readers();
    if (descriptor_of(path) >= 0 || stat(path, &file) != 0 ||
        !S_ISREG(file.st_mode) || file.st_size == 0 || is_of(path, kind)) {
        return true;
    }
    fprintf(stderr,
            "raftsim: %s %s would overwrite a file that is not %s; choose "
            "another name, or remove the file first\n",
            option, path, file_kind_name(kind));
    return false;
}

FILE *output_open(const char *path)
{
    int descriptor = descriptor_of(path);
    if (descriptor < 0) {
        return fopen(path, "wb");
    }
    fflush(stdout);
    int copy = dup(descriptor);
    FILE *file = copy < 0 ? NULL : fdopen(copy, "wb");
    if (file == NULL && copy >= 0) {
        int error = errno;
        close(copy);
        errno = error;
    }
    return file;
}
