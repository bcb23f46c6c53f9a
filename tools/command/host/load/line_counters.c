/* The layout of the counters in memory differs between compilers and versions,
 * and gcc's code writes them out only once. So a fork of this process writes
 * them, into a temporary folder. */
#include "tools/command/host/load/line_counters.h"

#include <dlfcn.h>
#include <errno.h>
#include <ftw.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#include "sim/base/memory.h"
#include "sim/base/text.h"
#include "tools/command/cli/terminal.h"
#include "tools/command/host/load/gcov.h"
#include "tools/symbols/symbols.h"

/* Workers can be killed, so they write below a folder of their parent. */
#define FOLDER_VARIABLE "RAFTSIM_COUNTERS_FOLDER"

#define MAX_OPEN_FOLDERS 16

/* One compiled source. */
struct unit {
    char *path; /* That of its .gcno file. */
    struct gcov_graph *graph;
};

static struct {
    bool is_on; /* There are counters, and no problem has come up. */
    struct symbol_addresses writers; /* A function of each library. */
    char *folder;
    pid_t owner; /* The process that made the folder, or 0. */
    struct unit *units;
    size_t n_units, units_capacity;
    struct lines lines; /* The result so far of a walk through the folder. */
} counters;

/* Frees `reason`. */
static void give_up(char *reason)
{
    complain("the adapter was built with --coverage, but its lines are not "
             "counted: %s",
             reason);
    free(reason);
    counters.is_on = false;
}

/* --- the temporary folder ------------------------------------------------- */

static int remove_entry(const char *path, const struct stat *status, int kind,
                        struct FTW *position)
{
    (void)status;
    (void)kind;
    (void)position;
    remove(path);
    return 0;
}

static void remove_folder(void)
{
    if (counters.owner == getpid()) {
        nftw(counters.folder, remove_entry, MAX_OPEN_FOLDERS,
             FTW_DEPTH | FTW_PHYS);
        counters.owner = 0;
    }
}

static void make_folder(void)
{
    const char *parent = getenv(FOLDER_VARIABLE);
    parent = parent != NULL ? parent : getenv("TMPDIR");
    parent = parent != NULL && parent[0] != '\0' ? parent : "/tmp";
    free(counters.folder);
    counters.folder = sim_format("%s/raftsim-XXXXXX", parent);
    if (mkdtemp(counters.folder) == NULL) {
        give_up(sim_format("%s: %s; set TMPDIR to a folder that can be written",
                           parent, strerror(errno)));
        return;
    }
    counters.owner = getpid();
}

/* --- writing the counters ------------------------------------------------- */

void line_counters_adopt(void *library)
{
    /* The first symbol is gcc's, and the second is clang's. */
    if (dlsym(library, "__gcov_master") != NULL ||
        dlsym(library, "__gcov_dump") != NULL) {
        counters.is_on = true;
    }
}

static void find_writers(void)
{
    symbols_find_in_libraries("__gcov_exit", &counters.writers);
    symbols_find_in_libraries("__gcov_dump", &counters.writers);
    if (counters.writers.count == 0) {
        const char *missing = symbols_missing();
        give_up(sim_strdup(
            missing != NULL ? missing : "it has no symbols; do not strip it"));
    }
}

static void write_counters(void)
{
    pid_t child = fork();
    if (child == 0) {
        setenv("GCOV_PREFIX", counters.folder, 1);
        unsetenv("GCOV_PREFIX_STRIP");
        for (size_t i = 0; i < counters.writers.count; i++) {
            void (*writer)(void);
            memcpy(&writer, &counters.writers.items[i], sizeof writer);
            writer();
        }
        _exit(0);
    }

    int status = -1;
    while (child > 0 && waitpid(child, &status, 0) < 0 && errno == EINTR) {
    }
    if (status != 0) {
        give_up(sim_strdup("the process that writes its counters has failed"));
    }
}

/* --- reading them --------------------------------------------------------- */

static struct gcov_graph *graph_at(const char *path)
{
    for (size_t i = 0; i < counters.n_units; i++) {
        if (strcmp(counters.units[i].path, path) == 0) {
            return counters.units[i].graph;
        }
    }
    struct unit unit = {sim_strdup(path), gcov_graph_read(path)};
    SIM_PUSH(counters.units, counters.n_units, counters.units_capacity, unit);
    return unit.graph;
}

/* Below the folder, a .gcda file has the whole path of its .gcno file. It is
 * removed, because the next counts would be added to it. Returns 0 to go on. */
static int take_file(const char *path, const struct stat *status, int kind,
                     struct FTW *position)
{
    (void)status;
    (void)position;
    if (kind != FTW_F) {
        return 0;
    }

    const char *original = path + strlen(counters.folder);
    char *graph_path = sim_format(
        "%.*sgcno", (int)(strlen(original) - strlen("gcda")), original);
    struct gcov_graph *graph = graph_at(graph_path);
    if (graph == NULL || !gcov_add_lines(graph, path, &counters.lines)) {
        give_up(sim_format(
            "%s %s; build the adapter again, and keep that file", graph_path,
            graph == NULL ? "cannot be read" : "is from another build"));
    }
    free(graph_path);
    unlink(path);
    return !counters.is_on;
}

void line_counters_take(struct lines *lines)
{
    if (counters.is_on && counters.writers.count == 0) {
        find_writers();
    }
    if (counters.is_on && counters.owner != getpid()) {
        make_folder();
    }
    if (counters.is_on) {
        write_counters();
    }
    if (counters.is_on &&
        nftw(counters.folder, take_file, MAX_OPEN_FOLDERS, FTW_PHYS) == 0) {
        lines_add(lines, &counters.lines);
    }
    lines_clear(&counters.lines);
    if (getenv(FOLDER_VARIABLE) == NULL) {
        remove_folder();
    }
}

void line_counters_prepare(void)
{
    if (counters.is_on) {
        make_folder();
    }
    if (counters.is_on) {
        setenv(FOLDER_VARIABLE, counters.folder, 1);
        atexit(remove_folder);
    }

    struct lines lines = {0};
    line_counters_take(&lines);
    lines_clear(&lines);
}
