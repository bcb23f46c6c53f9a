#include "tools/command/cli/output.h"
#include "sim/base/memory.h"
#include "tools/command/cli/atomic_file.h"
#include "tools/command/cli/input.h"
#include "tools/command/cli/terminal.h"

#include <errno.h>
#include <fcntl.h>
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

/* Returns false if the file cannot be read, or is of another kind. */
static bool is_of(const char *path, enum file_kind kind)
{
    FILE *file = fopen(path, "rb");
    if (file == NULL) {
        return false;
    }
    bool is_of_kind = file_kind_read(file) == kind;
    fclose(file);
    return is_of_kind;
}

/* Ignores the signal. SIG_IGN would not do, because programs inherit it. */
static void go_on(int number)
{
    (void)number;
}

static bool may_replace(const char *option, const char *path,
                        enum file_kind kind)
{
    struct stat file;
    /* The file is written even if the reader of standard output has ended. */
    sigaction(SIGPIPE,
              &(struct sigaction){.sa_handler = go_on, .sa_flags = SA_RESTART},
              NULL);
    if (descriptor_of(path) >= 0 || stat(path, &file) != 0 ||
        !S_ISREG(file.st_mode) || file.st_size == 0 || is_of(path, kind)) {
        return true;
    }
    return complain("%s %s would overwrite a file that is not %s; choose "
                    "another name, or remove the file first",
                    option, path, file_kind_name(kind));
}

FILE *output_open(const char *path)
{
    int descriptor = descriptor_of(path);
    if (descriptor < 0) {
        return fopen(path, "wb");
    }
    fflush(stdout);
    int copy = dup(descriptor == STDOUT_FILENO ? fileno(output_reports())
                                               : descriptor);
    FILE *file = copy < 0 ? NULL : fdopen(copy, "wb");
    if (file == NULL && copy >= 0) {
        int error = errno;
        close(copy);
        errno = error;
    }
    return file;
}

bool output_is_stdout(const char *path)
{
    return path != NULL && strcmp(path, "-") == 0;
}

bool output_check(const char *option, const char *path, enum file_kind kind)
{
    return path == NULL ||
           (may_replace(option, path, kind) && atomic_file_probe(path));
}

bool output_check_all(const struct output_file *files, size_t count)
{
    bool good = true;
    for (const struct output_file *b = files; b < files + count; b++) {
        for (const struct output_file *a = files; a < b; a++) {
            if (a->path != NULL && b->path != NULL &&
                (strcmp(a->path, b->path) == 0 ||
                 input_is_same_file(a->path, b->path))) {
                return complain(
                    "%s and %s both write to %s; give each its own file",
                    a->option, b->option,
                    output_is_stdout(a->path) ? "standard output" : a->path);
            }
        }
    }
    for (size_t i = 0; i < count && good; i++) {
        good = output_is_stdout(files[i].path) ||
               output_check(files[i].option, files[i].path, files[i].kind);
    }
    return good;
}

bool output_put(const char *path, char *text)
{
    bool good = output_is_stdout(path)
                    ? fputs(text, stdout) >= 0
                    : atomic_file_write(path, text, strlen(text));
    free(text);
    return good;
}

FILE *output_open_trace(const char *path)
{
    if (output_is_stdout(path)) {
        return stdout;
    }
    if (!may_replace("--trace", path, FILE_TRACE)) {
        return NULL;
    }
    FILE *file = output_open(path);
    if (file == NULL) {
        output_print_error(path, errno);
    }
    return file;
}

void output_print_error(const char *path, int error)
{
    complain("cannot write %s: %s",
             output_is_stdout(path) ? "standard output" : path,
             strerror(error));
}

void output_capture_begin(struct output_capture *capture)
{
    capture->file = open_memstream(&capture->text, &capture->size);
    if (capture->file == NULL) {
        sim_out_of_memory();
    }
}

char *output_capture_end(struct output_capture *capture)
{
    if (fclose(capture->file) != 0) {
        sim_out_of_memory();
    }
    return capture->text;
}

static FILE *reports;

void output_reserve_for_reports(void)
{
    int nowhere = reports == NULL ? open("/dev/null", O_WRONLY) : -1;
    if (nowhere < 0) {
        return;
    }
    fflush(stdout);
    if (nowhere != STDOUT_FILENO) {
        reports = fdopen(
            fcntl(STDOUT_FILENO, F_DUPFD_CLOEXEC, STDERR_FILENO + 1), "w");
    }
    if (reports != NULL) {
        setvbuf(reports, NULL, _IONBF, 0); /* Each line is written at once. */
        dup2(nowhere, STDOUT_FILENO);
    }
    close(nowhere);
}

FILE *output_reports(void)
{
    return reports != NULL ? reports : stdout;
}
