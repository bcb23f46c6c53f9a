#include "tools/command/host/load/consent.h"

#include <ctype.h>
#include <fcntl.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "sim/base/hash.h"
#include "sim/base/memory.h"
#include "sim/base/text.h"
#include "tools/command/cli/input.h"
#include "tools/command/cli/quoting.h"
#include "tools/command/cli/terminal.h"
#include "tools/command/host/program/launch.h"

#define SPACES " \t\n"

/* This folder means that the node is allowed in all folders. */
#define ANYWHERE ""

/* Returns whether it names the built-in node, or an installed adapter or kit. A
 * bare word can also be a script or a folder that came with the file. */
static bool is_installed(const char *node)
{
    char *plain = sim_strdup(node);
    terminal_make_plain(plain, TERMINAL_ONE_LINE);
    bool is = strpbrk(node, "/" SPACES) == NULL && strcmp(plain, node) == 0;
    enum launch_kind kind = launch_kind_of(node);
    free(plain);
    return is && (kind == LAUNCH_NONE || kind == LAUNCH_KIT);
}

/* Returns whether it seems to mean the same in every folder: a program with
 * absolute paths, options and numbers, none of which also names something in
 * this folder. Any other word may be a module or a target. */
static bool is_absolute(const char *node)
{
    static const char between[] = SPACES "'\"=";
    if (access(node, F_OK) == 0) { /* It is a path, which may have spaces. */
        return node[0] == '/';
    }
    char *words = sim_strdup(node);
    char *rest = NULL;
    bool absolute = false;
    bool relative = false;
    bool is_program = true;
    for (const char *word = strtok_r(words, between, &rest); word != NULL;
         word = strtok_r(NULL, between, &rest)) {
        bool is_plain = is_program
                            ? strchr(word, '/') == NULL
                            : word[0] == '-' || isdigit((unsigned char)word[0]);
        absolute = absolute || word[0] == '/';
        relative = relative ||
                   (word[0] != '/' && (!is_plain || access(word, F_OK) == 0));
        is_program = false;
    }
    free(words);
    return absolute && !relative;
}

/* --- the store ------------------------------------------------------------ */

enum store { IN_HOME, IN_TEMPORARY, STORES };

/* Returns NULL unless the variable is an absolute path. A relative one would
 * lie in the working tree. */
static const char *folder_in(const char *variable)
{
    const char *value = getenv(variable);
    return value != NULL && value[0] == '/' ? value : NULL;
}

/* Adds the store's path, or nothing if there is no such store. */
static void add_store(struct sim_text *path, enum store store)
{
    const char *temporary = folder_in("TMPDIR");
    sim_text_put(path, "");
    if (store == IN_TEMPORARY) {
        sim_text_add(path, "%s/raftsim-%ju",
                     temporary != NULL ? temporary : "/tmp",
                     (uintmax_t)geteuid());
    } else if (folder_in("XDG_STATE_HOME") != NULL) {
        sim_text_add(path, "%s/raftsim", folder_in("XDG_STATE_HOME"));
    } else if (folder_in("HOME") != NULL) {
        sim_text_add(path, "%s/.local/state/raftsim", folder_in("HOME"));
    }
}

static void make_folders(char *path)
{
    for (char *at = path; *at != '\0' && (at = strchr(at + 1, '/')) != NULL;) {
        *at = '\0';
        mkdir(path, 0700);
        *at = '/';
    }
    mkdir(path, 0700);
}

/* Returns -1 unless the store exists, and only this user can write to it. */
static int open_store(enum store store, bool make)
{
    struct sim_text path = {0};
    struct stat status;
    add_store(&path, store);
    if (make) {
        make_folders(path.bytes);
    }
    int folder = open(path.bytes, O_RDONLY | O_DIRECTORY | O_CLOEXEC |
                                      (store == IN_HOME ? 0 : O_NOFOLLOW));
    free(path.bytes);
    if (folder >= 0 &&
        (fstat(folder, &status) != 0 || status.st_uid != geteuid() ||
         (status.st_mode & (S_IWGRP | S_IWOTH)) != 0)) {
        close(folder);
        return -1;
    }
    return folder;
}

char *consent_store(void)
{
    for (int i = 0; i < STORES; i++) {
        struct sim_text path = {0};
        int store = open_store((enum store)i, true);
        if (store < 0) {
            continue;
        }
        close(store);
        add_store(&path, (enum store)i);
        if (access(path.bytes, W_OK) == 0) {
            return path.bytes;
        }
        free(path.bytes);
    }
    return NULL;
}

/* The name only finds a file of the store; its whole text has to agree. */
struct record {
    struct sim_text text;
    char name[32];
};

static struct record record_of(const char *node, const char *folder)
{
    struct record record = {.text = {0}};
    struct sim_hash hash = {0};
    sim_text_add(&record.text, "in %zu:%s\nnode %s\n", strlen(folder), folder,
                 node);
    sim_hash_bytes(&hash, (const uint8_t *)record.text.bytes, record.text.size);
    snprintf(record.name, sizeof record.name, "node-%016" PRIx64,
             sim_hash_value(&hash));
    return record;
}

static bool has_record(int store, const struct record *record)
{
    size_t size = record->text.size;
    char *bytes = sim_calloc(size + 1, 1);
    int file = openat(store, record->name, O_RDONLY | O_CLOEXEC);
    bool same = file >= 0 && read(file, bytes, size + 1) == (ssize_t)size &&
                memcmp(bytes, record->text.bytes, size) == 0;
    if (file >= 0) {
        close(file);
    }
    free(bytes);
    return same;
}

/* Processes that do this at the same time write the same bytes. */
static bool put(int store, const struct record *record)
{
    size_t size = record->text.size;
    int file =
        openat(store, record->name, O_WRONLY | O_CREAT | O_CLOEXEC, 0600);
    if (file < 0) {
        return false;
    }
    bool written = write(file, record->text.bytes, size) == (ssize_t)size &&
                   ftruncate(file, (off_t)size) == 0;
    return close(file) == 0 && written;
}

/* Returns whether a store has the node. With `add`, it adds the node first. */
static bool is_stored(const char *node, const char *folder, bool add)
{
    struct record record = record_of(node, folder);
    bool stored = false;
    for (int i = 0; i < STORES && !stored; i++) {
        int store = open_store((enum store)i, add);
        if (store >= 0) {
            stored = has_record(store, &record) || (add && put(store, &record));
            close(store);
        }
    }
    free(record.text.bytes);
    return stored;
}

static bool is_known(const char *node, bool add)
{
    char *folder = realpath(".", NULL);
    bool here = folder != NULL && is_stored(node, folder, add);
    bool anywhere = is_absolute(node) && is_stored(node, ANYWHERE, add);
    free(folder);
    return here || anywhere;
}

void consent_remember(const char *node)
{
    if (!is_installed(node)) {
        is_known(node, true);
    }
}

/* --- asking --------------------------------------------------------------- */

/* Prints the text, and frees it. */
static void print_line(char *text)
{
    terminal_make_plain(text, TERMINAL_ONE_LINE);
    fprintf(stderr, "%s\n", text);
    free(text);
}

static bool agrees(void)
{
    char answer[16] = "";
    fputs("Run it, now and whenever a file names it in this folder? [y/N] ",
          stderr);
    if (fgets(answer, sizeof answer, stdin) == NULL) {
        fputc('\n', stderr);
        return false;
    }
    bool yes = strcmp(answer, "y\n") == 0 || strcmp(answer, "Y\n") == 0 ||
               strcmp(answer, "yes\n") == 0;
    /* The rest of a long line is not the answer to the next question. */
    while (strchr(answer, '\n') == NULL &&
           fgets(answer, sizeof answer, stdin) != NULL) {
    }
    return yes;
}

bool consent_is_given(const char *node)
{
    return is_installed(node) || is_known(node, false);
}

bool consent_ask(const char *node, const char *path, const char *command)
{
    if (consent_is_given(node)) {
        return true;
    }
    print_line(sim_format(
        "raftsim: %s names a node that you have not given with --node here:",
        input_name(path)));
    print_line(sim_format("    %s", node));
    if (terminal_is(stdin) && terminal_is(stderr) && agrees()) {
        consent_remember(node);
        return true;
    }
    fputs("It was not run, because it would have all your rights. If you trust "
          "it, type:\n    ",
          stderr);
    struct sim_text line = {0};
    sim_text_add(&line, "%s --node", command);
    quoting_add(&line, node);
    print_line(line.bytes);
    return false;
}
