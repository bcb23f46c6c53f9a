/* libFuzzer target for the JSON report of `raftsim sweep`, which runs many
 * seeds. An input is either refused, or it can be written, read again, and
 * merged by `raftsim merge`. */
#ifndef _GNU_SOURCE
#define _GNU_SOURCE
#endif

#include <assert.h>
#include <getopt.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

#include "tools/command/cli/command.h"
#include "tools/command/cli/help.h"
#include "tools/command/cli/input.h"
#include "tools/command/subcommands/help/pages.h"
#include "tools/command/subcommands/sweep/report.h"

int LLVMFuzzerTestOneInput(const uint8_t *bytes, size_t size);

#define PATH_SIZE 32u

/* Returns the descriptor of an in-memory file with these bytes, and writes its
 * name to `path`. The caller closes it. */
static int file_of(const void *bytes, size_t size, char path[PATH_SIZE])
{
    int file = memfd_create("report", 0);
    ssize_t written = write(file, bytes, size);
    assert(written == (ssize_t)size);
    snprintf(path, PATH_SIZE, "/dev/fd/%d", file);
    return file;
}

/* Returns whether the file is a valid report. The caller clears `report`. */
static bool read_report(struct sweep_report *report, const char *path)
{
    size_t size = 0;
    *report = (struct sweep_report){0};
    char *text = input_read_any(path, &size);
    bool good = text != NULL && sweep_report_parse(report, path, text, size);
    free(text);
    return good;
}

/* Asserts that the report can be read after it is written as JSON. */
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
