/* Takes any bytes as the report of a sweep: `raftsim merge` refuses them, or
 * writes a report that it can read again. */
#ifndef _GNU_SOURCE
#define _GNU_SOURCE
#endif

#include <assert.h>
#include <getopt.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

#include "tools/command/subcommands/help/pages.h"
#include "tools/command/subcommands/sweep/report.h"

int LLVMFuzzerTestOneInput(const uint8_t *bytes, size_t size);

#define PATH_SIZE 32u

/* Returns a file in memory, which the caller closes. */
static int file_of(const void *bytes, size_t size, char path[PATH_SIZE])
{
    int file = memfd_create("report", 0);
    ssize_t written = write(file, bytes, size);
    assert(written == (ssize_t)size);
    snprintf(path, PATH_SIZE, "/dev/fd/%d", file);
    return file;
}

static bool read_report(struct sweep_report *report, const char *path)
{
    size_t size = 0;
    *report = (struct sweep_report){0};
    char *text = input_read_any(path, &size);
    bool good = text != NULL && sweep_report_parse(report, path, text, size);
    free(text);
    return good;
}

static void read_again(const struct sweep_report *report)
{
    char path[PATH_SIZE];
    struct sweep_report again;
    char *text = sweep_report_json(report);
    int file = file_of(text, strlen(text), path);
    bool good = read_report(&again, path);
    assert(good);
    sweep_report_clear(&again);
    close(file);
    free(text);
}

int LLVMFuzzerTestOneInput(const uint8_t *bytes, size_t size)
{
    char path[PATH_SIZE];
    struct sweep_report report;
    int file = file_of(bytes, size, path);
    if (read_report(&report, path)) {
        char command[] = "merge";
        char junit[] = "--junit=-";
        char *argv[] = {command, junit, path, path, NULL};
        read_again(&report);
        optind = 0;
        command_run(help_find(help_pages, command), help_pages, "raftsim", 4,
                    argv);
    }
    sweep_report_clear(&report);
    close(file);
    return 0;
}
