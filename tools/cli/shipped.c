#define _XOPEN_SOURCE 700

#include "tools/cli/shipped.h"

#include <dirent.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "sim/base/json.h"
#include "sim/base/memory.h"
#include "sim/base/text.h"
#include "tools/cli/self.h"

static const char folder_name[] = "scenarios";
static const char ending[] = ".json";

/* A link that leads nowhere is the user's as well. */
static bool exists(const char *path)
{
    struct stat file;
    return lstat(path, &file) == 0;
}

char *shipped_folder(void)
{
    char *link = self_beside("raftsim-scenarios");
    char *sources = realpath(link, NULL);
    free(link);
    return sources != NULL ? sources : self_installed(RAFTSIM_SCENARIOS);
}

/* The three parts in a row, to be freed; NULL if there is no such path. */
static char *existing(const char *first, const char *second, const char *third)
{
    struct sim_text path = {0};
    sim_text_add(&path, "%s%s%s", first, second, third);
    if (exists(path.bytes)) {
        return path.bytes;
    }
    free(path.bytes);
    return NULL;
}

static char *find_name(const char *folder, const char *name)
{
    if (name[0] == '\0' || name[0] == '/' || strcmp(name, "-") == 0 ||
        strchr(name, '.') != NULL) {
        return NULL;
    }
    char *path = existing("", name, ending);
    if (path == NULL) {
        struct sim_text within = {0};
        sim_text_add(&within, "/%s", name);
        path = existing(folder, within.bytes, ending);
        free(within.bytes);
    }
    return path;
}

static char *find_below(const char *folder, const char *operand)
{
    size_t size = sizeof folder_name - 1;
    bool is_below = strncmp(operand, folder_name, size) == 0 &&
                    (operand[size] == '\0' || operand[size] == '/');
    return is_below && !exists(folder_name)
               ? existing(folder, operand + size, "")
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

/* The size of a file's name without ".json"; all of it if it ends otherwise. */
static size_t stem_size(const char *name)
{
    size_t size = strlen(name);
    size_t end = sizeof ending - 1;
    return size > end && strcmp(name + size - end, ending) == 0 ? size - end
                                                                : size;
}

void shipped_each_name(void (*visit)(const char *name, void *context),
                       void *context)
{
    char *folder = shipped_folder();
    DIR *stream = opendir(folder);
    free(folder);
    if (stream == NULL) {
        return;
    }
    for (struct dirent *entry; (entry = readdir(stream)) != NULL;) {
        size_t size = stem_size(entry->d_name);
        if (entry->d_name[size] != '\0') {
            struct sim_text name = {0};
            sim_text_add(&name, "%.*s", (int)size, entry->d_name);
            visit(name.bytes, context);
            free(name.bytes);
        }
    }
    closedir(stream);
}

struct names {
    char **items;
    size_t count, capacity;
};

static void add_name(const char *name, void *context)
{
    struct names *names = context;
    names->items = sim_grow(names->items, &names->capacity, names->count + 1,
                            sizeof *names->items);
    names->items[names->count++] = sim_strdup(name);
}

static int compare_names(const void *a, const void *b)
{
    return strcmp(*(char *const *)a, *(char *const *)b);
}

void shipped_suggest(const char *path)
{
    struct names names = {0};
    if (strchr(path, '/') == NULL) {
        shipped_each_name(add_name, &names);
    }
    if (names.count == 0) {
        return;
    }
    /* The same one of two that are equally near, on every machine. */
    qsort(names.items, names.count, sizeof *names.items, compare_names);
    struct sim_text stem = {0};
    sim_text_add(&stem, "%.*s", (int)stem_size(path), path);
    const char *nearest = sim_json_nearest(
        stem.bytes, (const char *const *)names.items, names.count);
    if (nearest != NULL) {
        fprintf(stderr, "raftsim: did you mean the shipped scenario '%s'?\n",
                nearest);
    }
    free(stem.bytes);
    for (size_t i = 0; i < names.count; i++) {
        free(names.items[i]);
    }
    free(names.items);
}
