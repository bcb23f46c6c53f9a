#include "tools/command/cli/shipped.h"

#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "sim/base/json.h"
#include "sim/base/memory.h"
#include "tools/command/cli/folder.h"
#include "tools/command/cli/self.h"
#include "tools/command/cli/terminal.h"

static const char folder_name[] = "scenarios";
static const char ending[] = ".json";

/* Returns true for a dangling link too, because that is the user's as well. */
static bool exists(const char *path)
{
    struct stat file;
    return lstat(path, &file) == 0;
}

char *shipped_folder(void)
{
    char *link = self_sibling_path("raftsim-scenarios");
    char *sources = realpath(link, NULL);
    free(link);
    return sources != NULL ? sources : self_installed(RAFTSIM_SCENARIOS);
}

/* Returns the path, or frees it and returns NULL if there is no such file. */
static char *existing(char *path)
{
    if (exists(path)) {
        return path;
    }
    free(path);
    return NULL;
}

static char *find_name(const char *folder, const char *name)
{
    if (name[0] == '\0' || name[0] == '/' || strcmp(name, "-") == 0 ||
        strchr(name, '.') != NULL) {
        return NULL;
    }
    char *path = existing(sim_format("%s%s", name, ending));
    return path != NULL ? path
                        : existing(sim_format("%s/%s%s", folder, name, ending));
}

static char *find_below(const char *folder, const char *operand)
{
    size_t size = sizeof folder_name - 1;
    bool is_below = strncmp(operand, folder_name, size) == 0 &&
                    (operand[size] == '\0' || operand[size] == '/');
    return is_below && !exists(folder_name)
               ? existing(sim_format("%s%s", folder, operand + size))
               : NULL;
}

char *shipped_find(const char *operand)
{
    if (exists(operand)) {
        return sim_strdup(operand);
    }
    char *folder = shipped_folder();
    char *path = find_name(folder, operand);
    if (path == NULL) {
        path = find_below(folder, operand);
    }
    free(folder);
    return path != NULL ? path : sim_strdup(operand);
}

/* Returns the operand, or frees it and returns NULL if it means another file,
 * such as one of the user's with the same name. */
static char *operand_if_same(char *operand, const char *path)
{
    char *found = shipped_find(operand);
    bool is_same = strcmp(found, path) == 0;
    free(found);
    if (!is_same) {
        free(operand);
        return NULL;
    }
    return operand;
}

/* Returns the part of `path` below the shipped folder, or NULL. */
static const char *below_folder(const char *path)
{
    if (path[0] != '/' || strstr(path, folder_name) == NULL) {
        return NULL;
    }
    char *folder = shipped_folder();
    size_t size = strlen(folder);
    bool is_below = strncmp(path, folder, size) == 0 && path[size] == '/';
    free(folder);
    return is_below ? path + size + 1 : NULL;
}

bool shipped_has(const char *path)
{
    char *folder = shipped_folder();
    char *real_folder = realpath(folder, NULL);
    char *real_path = realpath(path, NULL);
    size_t size = real_folder != NULL ? strlen(real_folder) : 0;
    bool is_below = size > 0 && real_path != NULL &&
                    strncmp(real_path, real_folder, size) == 0 &&
                    real_path[size] == '/';
    free(real_path);
    free(real_folder);
    free(folder);
    return is_below;
}

char *shipped_operand(const char *path)
{
    const char *below = below_folder(path);
    char *operand = NULL;
    if (below != NULL) {
        operand = operand_if_same(
            sim_format("%.*s", (int)strcspn(below, "."), below), path);
        if (operand == NULL) {
            operand =
                operand_if_same(sim_format("%s/%s", folder_name, below), path);
        }
    }
    return operand != NULL ? operand : sim_strdup(path);
}

struct strvec shipped_names(void)
{
    struct strvec names;
    char *folder = shipped_folder();
    folder_stems(folder, ending, &names);
    free(folder);
    return names;
}

struct strvec shipped_swarms(void)
{
    static const char prefix[] = "swarm";
    struct strvec all = shipped_names();
    struct strvec swarms = {0};
    for (size_t i = 0; i < all.count; i++) {
        if (strncmp(all.items[i], prefix, sizeof prefix - 1) == 0) {
            strvec_add(&swarms, "%s", all.items[i]);
        }
    }
    strvec_free(&all);
    return swarms;
}

struct strvec shipped_all_names(void)
{
    struct strvec all = {0};
    struct strvec folders = {0};
    char *top = shipped_folder();
    strvec_add(&folders, "%s", "");
    for (size_t i = 0; i < folders.count; i++) {
        struct strvec entries;
        char *path = sim_format("%s/%s", top, folders.items[i]);
        folder_stems(path, "", &entries);
        for (size_t k = 0; k < entries.count; k++) {
            const char *entry = entries.items[k];
            size_t size = strcspn(entry, "."); /* The schema has two dots. */
            if (entry[size] == '\0') {
                strvec_add(&folders, "%s%s/", folders.items[i], entry);
            } else if (strcmp(entry + size, ending) == 0) {
                strvec_add(&all, "%s%.*s", folders.items[i], (int)size, entry);
            }
        }
        strvec_free(&entries);
        free(path);
    }
    strvec_free(&folders);
    free(top);
    return all;
}

void shipped_suggest(const char *path)
{
    struct strvec names = shipped_names();
    struct strvec all = shipped_all_names();
    const char *dot = strrchr(path, '.');
    bool has_ending = dot != NULL && dot > path && strcmp(dot, ending) == 0;
    char *stem = sim_format("%.*s", has_ending ? (int)(dot - path) : -1, path);
    const char *nearest = NULL;
    /* The very name in a subfolder is nearer than one with a typo. */
    for (size_t i = 0; i < all.count && !strvec_has(&names, stem); i++) {
        const char *slash = strrchr(all.items[i], '/');
        if (slash != NULL && strcmp(slash + 1, stem) == 0) {
            nearest = all.items[i];
        }
    }
    if (nearest == NULL) {
        const struct strvec *known = strchr(path, '/') != NULL ? &all : &names;
        nearest = sim_json_nearest(stem, known->items, known->count);
    }
    if (nearest != NULL) {
        complain("did you mean the shipped scenario '%s'?", nearest);
    }
    free(stem);
    strvec_free(&all);
    strvec_free(&names);
}
