/* Only a file that both builds load can be the wrong one. Most such files are
 * the system's, so a refusal needs evidence: the other build has its own copy
 * with other contents, or it differs from this build in nothing else. */
#include "tools/command/triage/causes/other_files.h"

#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "sim/base/memory.h"
#include "sim/base/text.h"
#include "tools/command/cli/adapters.h"
#include "tools/command/cli/folder.h"
#include "tools/command/cli/terminal.h"

/* The search for the other build's own copies ends after so many names. */
#define MAX_NAMES 100000u

struct comparison {
    const struct loaded_build *here, *other;
    /* The folders of the two projects. They end with a '/'. */
    char *root, *other_root;
    struct strvec shared; /* The files that both builds load. */
    struct strvec copies; /* Files below `other_root` with the name of one. */
};

/* --- files and their names ------------------------------------------------ */

static bool begins_with(const char *text, const char *start)
{
    return strncmp(text, start, strlen(start)) == 0;
}

static bool have_same_bytes(const char *a, const char *b)
{
    FILE *files[] = {fopen(a, "rbe"), fopen(b, "rbe")};
    bool is_same = files[0] != NULL && files[1] != NULL;
    for (size_t size = 1; is_same && size > 0;) {
        char bytes[2][4096];
        size = fread(bytes[0], 1, sizeof bytes[0], files[0]);
        is_same = fread(bytes[1], 1, sizeof bytes[1], files[1]) == size &&
                  memcmp(bytes[0], bytes[1], size) == 0;
    }
    for (size_t i = 0; i < 2; i++) {
        if (files[i] != NULL) {
            fclose(files[i]);
        }
    }
    return is_same;
}

/* Returns the last part of a module's path that an import spells out, such as
 * "/raft/log.py", or "/NAME" for any other file. */
static const char *tail_of(const char *path)
{
    const char *tail = strrchr(path, '/');
    const char *suffix = strrchr(tail, '.');
    bool is_in_package = suffix != NULL && strcmp(suffix, ".py") == 0;
    while (is_in_package && tail > path) {
        char *marker = sim_format("%.*s/__init__.py", (int)(tail - path), path);
        is_in_package = access(marker, F_OK) == 0;
        free(marker);
        while (is_in_package && *--tail != '/') {
        }
    }
    return tail;
}

/* The versions of a shared library have one name up to ".so". */
static bool have_same_name(const char *a, const char *b)
{
    const char *name = strrchr(a, '/');
    const char *version = strstr(name, ".so.");
    if (version != NULL) {
        return strncmp(name, strrchr(b, '/'),
                       (size_t)(version - name) + strlen(".so")) == 0;
    }
    return strcmp(name, strrchr(b, '/')) == 0 &&
           strcmp(tail_of(a), tail_of(b)) == 0;
}

/* --- the projects' folders ------------------------------------------------ */

/* Returns the real paths of the files that a value of --node names. */
static struct strvec paths_of(const char *node)
{
    struct strvec paths = {0};
    char *adapter = adapters_find(node);
    char *whole = realpath(adapter != NULL ? adapter : node, NULL);
    free(adapter);
    if (whole != NULL) {
        strvec_take(&paths, whole);
        return paths;
    }

    while (*node != '\0') {
        size_t size = strcspn(node, " '\"");
        char *word = sim_format("%.*s", (int)size, node);
        char *path = realpath(word, NULL);
        if (path != NULL) {
            strvec_take(&paths, path);
        }
        free(word);
        node += size + (node[size] != '\0' ? 1 : 0);
    }
    return paths;
}

/* Returns the last of the paths that `others` lacks, or else the last of all.
 */
static char *own_path(const struct strvec *paths, const struct strvec *others)
{
    for (size_t i = paths->count; i-- > 0;) {
        if (!strvec_has(others, paths->items[i])) {
            return sim_strdup(paths->items[i]);
        }
    }
    return sim_strdup(paths->items[paths->count - 1]);
}

/* Two checkouts have their nodes in the same place, so the roots of
 * /a/build/x.so and /tmp/b/build/x.so are /a/ and /tmp/b/. */
static void cut_to_roots(char *a, char *b)
{
    char *ends[] = {strrchr(a, '/'), strrchr(b, '/')};
    *ends[0] = *ends[1] = '\0';
    while (strcmp(a, b) != 0 && ends[0] > a && ends[1] > b &&
           strcmp(strrchr(a, '/'), strrchr(b, '/')) == 0) {
        ends[0] = strrchr(a, '/');
        ends[1] = strrchr(b, '/');
        *ends[0] = *ends[1] = '\0';
    }
    for (size_t i = 0; i < 2; i++) {
        memcpy(ends[i], "/", sizeof "/");
    }
}

/* Returns false if a build has no folder, like the built-in Raft. */
static bool find_roots(struct comparison *comparison)
{
    struct strvec here = paths_of(comparison->here->node);
    struct strvec there = paths_of(comparison->other->node);
    bool has_roots = here.count > 0 && there.count > 0;
    if (has_roots) {
        char *root = own_path(&here, &there);
        char *other_root = own_path(&there, &here);
        /* The spaces make room for the '/' that ends a root. */
        comparison->root = sim_format("%s ", root);
        comparison->other_root = sim_format("%s ", other_root);
        cut_to_roots(comparison->root, comparison->other_root);
        free(root);
        free(other_root);
    }
    strvec_free(&here);
    strvec_free(&there);
    return has_roots;
}

/* A search path may well be meant to replace a library of the system. */
static bool is_of_project(const char *path)
{
    return !begins_with(path, "/usr/lib") && !begins_with(path, "/lib");
}

/* If one project lies within the other, the inner one owns its files. */
static bool is_below(const char *path, const char *root, const char *other_root)
{
    return begins_with(path, root) && is_of_project(path) &&
           !(begins_with(path, other_root) &&
             strlen(other_root) > strlen(root));
}

static bool is_of_this_build(const struct comparison *comparison,
                             const char *path)
{
    return is_below(path, comparison->root, comparison->other_root);
}

/* --- the other build's own copies ----------------------------------------- */

static void note_if_copy(struct comparison *comparison, const char *path)
{
    for (size_t i = 0; i < comparison->shared.count; i++) {
        if (have_same_name(comparison->shared.items[i], path) &&
            access(path, R_OK) == 0) {
            strvec_add(&comparison->copies, "%s", path);
            return;
        }
    }
}

/* Searches the nearest folders first, and follows no link to one. */
static void find_copies(struct comparison *comparison)
{
    struct strvec folders = {0};
    size_t n_names = 0;
    strvec_add(&folders, "%s", comparison->other_root);
    for (size_t i = 0; i < folders.count && n_names < MAX_NAMES; i++) {
        struct strvec names = {0};
        if (strcmp(folders.items[i], comparison->root) != 0) {
            folder_stems(folders.items[i], "", &names);
        }
        for (size_t k = 0; k < names.count; k++) {
            char *path = sim_format("%s%s", folders.items[i], names.items[k]);
            struct stat status;
            if (lstat(path, &status) != 0 || !S_ISDIR(status.st_mode)) {
                note_if_copy(comparison, path);
            } else if (strcmp(names.items[k], ".git") != 0 &&
                       names.items[k][strspn(names.items[k], ".")] != '\0') {
                strvec_add(&folders, "%s/", path);
            }
            free(path);
        }
        n_names += names.count;
        strvec_free(&names);
    }
    if (n_names >= MAX_NAMES) {
        complain("warning: %s has too many files to search it for the other "
                 "build's own libraries",
                 comparison->other_root);
    }
    strvec_free(&folders);
}

/* A file outside both projects may have been installed from this one. That
 * project then has a changed file in the place of the other's copy. */
static bool is_copy_of(const struct comparison *comparison, const char *copy,
                       const char *file)
{
    char *counterpart = sim_format("%s%s", comparison->root,
                                   copy + strlen(comparison->other_root));
    bool is =
        have_same_name(file, copy) && (is_of_this_build(comparison, file) ||
                                       (access(counterpart, F_OK) == 0 &&
                                        !have_same_bytes(copy, counterpart)));
    free(counterpart);
    return is;
}

/* Returns the copy that the other build should have loaded, or NULL. */
static const char *unused_copy(const struct comparison *comparison,
                               const char *file)
{
    const struct loaded_build *other = comparison->other;
    for (size_t i = 0; i < other->own_files.count; i++) {
        const char *own = other->own_files.items[i];
        if (have_same_name(file, own) && !strvec_has(&other->files, own) &&
            is_of_project(own) && !have_same_bytes(file, own)) {
            return own;
        }
    }

    const char *unused = NULL;
    for (size_t i = 0; i < comparison->copies.count; i++) {
        const char *copy = comparison->copies.items[i];
        if (!is_copy_of(comparison, copy, file)) {
            continue;
        }
        if (strvec_has(&comparison->other->files, copy) ||
            have_same_bytes(copy, file)) {
            return NULL;
        }
        unused = unused != NULL ? unused : copy;
    }
    return unused;
}

/* --- the check ------------------------------------------------------------ */

/* Returns whether `a` has files of its own, and `b` has the bytes of each. */
static bool has_only_code_of(const struct loaded_build *a,
                             const struct loaded_build *b)
{
    size_t n_own = 0;
    size_t n_same = 0;
    for (size_t i = 0; i < a->files.count; i++) {
        const char *file = a->files.items[i];
        bool is_same = false;
        if (strvec_has(&b->files, file)) {
            continue;
        }
        for (size_t k = 0; k < b->files.count && !is_same; k++) {
            is_same = have_same_bytes(file, b->files.items[k]);
        }
        n_own++;
        n_same += is_same ? 1 : 0;
    }
    return n_own > 0 && n_same == n_own;
}

static bool refuse(const struct comparison *comparison, const char *file,
                   const char *reason)
{
    return complain("--against %s: that build loads %s, as this build does, "
                    "%s.\nA new failure would count as old. Check "
                    "LD_LIBRARY_PATH, PYTHONPATH, installed packages and "
                    "absolute paths in the build.",
                    comparison->other->node, file, reason);
}

static bool check_copies(const struct comparison *comparison)
{
    for (size_t i = 0; i < comparison->shared.count; i++) {
        const char *file = comparison->shared.items[i];
        const char *copy = unused_copy(comparison, file);
        if (copy != NULL) {
            char *reason = sim_format("and not its own %s", copy);
            refuse(comparison, file, reason);
            free(reason);
            return false;
        }
    }
    return true;
}

/* Returns whether the other build has that file with the same contents. */
static bool has_equal_copy(const struct comparison *comparison,
                           const char *file)
{
    bool has = false;
    for (size_t i = 0; i < comparison->copies.count && !has; i++) {
        has = have_same_bytes(comparison->copies.items[i], file);
    }
    return has;
}

/* Returns whether the file has changed since the other build's own files did.
 */
static bool is_newer_than_other(const struct comparison *comparison,
                                const char *file)
{
    const struct strvec *files = &comparison->other->files;
    struct stat shared;
    bool is_newer = stat(file, &shared) == 0;
    for (size_t i = 0; i < files->count && is_newer; i++) {
        struct stat own;
        is_newer = strvec_has(&comparison->shared, files->items[i]) ||
                   (stat(files->items[i], &own) == 0 &&
                    own.st_mtime < shared.st_mtime);
    }
    return is_newer;
}

/* A file of this project that the other has no copy of may be a dependency of
 * both, or the very code that has changed. */
static bool check_borrowed(const struct comparison *comparison)
{
    bool is_same = has_only_code_of(comparison->here, comparison->other) &&
                   has_only_code_of(comparison->other, comparison->here);
    const char *first = NULL;
    size_t count = 0;
    for (size_t i = 0; i < comparison->shared.count; i++) {
        const char *file = comparison->shared.items[i];
        if (!is_of_this_build(comparison, file) ||
            has_equal_copy(comparison, file)) {
            continue;
        }
        if (is_same && is_newer_than_other(comparison, file)) {
            return refuse(comparison, file,
                          "although that file is newer than itself");
        }
        first = count++ == 0 ? file : first;
    }

    if (count > 0) {
        complain("warning: both builds load %s%s, where a defect counts as old",
                 first,
                 count > 1 ? sim_phrase(" and %s",
                                        sim_count(count - 1, "other file").text)
                                 .text
                           : "");
    }
    if (is_same) {
        complain("warning: the files of code that both builds were seen to "
                 "load have the same contents");
    }
    return true;
}

void other_files_warn_if_borrowing(const struct loaded_build *here,
                                   const struct loaded_build *other)
{
    struct comparison comparison = {.here = here, .other = other};
    bool goes_on = find_roots(&comparison) &&
                   !begins_with(comparison.root, comparison.other_root);
    for (size_t i = 0; i < here->files.count && goes_on; i++) {
        const char *file = here->files.items[i];
        if (is_below(file, comparison.other_root, comparison.root)) {
            complain("warning: the build under test loads %s, which is in the "
                     "other build's folder",
                     file);
            goes_on = false;
        }
    }
    free(comparison.root);
    free(comparison.other_root);
}

bool other_files_check(const struct loaded_build *here,
                       const struct loaded_build *other)
{
    struct comparison comparison = {.here = here, .other = other};
    if (!find_roots(&comparison)) {
        return true;
    }
    for (size_t i = 0; i < here->files.count; i++) {
        if (strvec_has(&other->files, here->files.items[i])) {
            strvec_add(&comparison.shared, "%s", here->files.items[i]);
        }
    }

    find_copies(&comparison);
    bool good = check_copies(&comparison) && check_borrowed(&comparison);
    strvec_free(&comparison.shared);
    strvec_free(&comparison.copies);
    free(comparison.root);
    free(comparison.other_root);
    return good;
}

bool other_files_warn_if_same(const char *node, const char *against)
{
    char *here = realpath(node, NULL);
    char *there = realpath(against, NULL);
    bool is_same = here != NULL && there != NULL ? strcmp(here, there) == 0
                                                 : strcmp(node, against) == 0;
    if (is_same) {
        complain("warning: --against names the build under test, so each "
                 "failure counts as old");
    }
    free(here);
    free(there);
    return is_same;
}
