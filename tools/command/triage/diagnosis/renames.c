/* Follows a file that a node has saved through its renames and links, to the
 * traced event (an item) in which the node reads it after its restart. */
#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "tools/command/triage/diagnosis/internal.h"

/* A file is followed through this many names. A save has two or three. */
#define MAX_NAMES 16u

/* Returns the restart's first read of the path, or else its first look for it,
 * which may have found the file missing or empty; or NULL. */
static const struct traced_event *find_restart_read(const struct search *search,
                                                    const char *path)
{
    const struct source_trace *trace = search->trace;
    const struct traced_event *look = NULL;
    for (const struct traced_event *at = trace->items; at != trace->end; at++) {
        if ((at->what != TRACED_READ && at->what != TRACED_LOOK) ||
            at->step.node != search->blame->node ||
            at->step.number + 1 < search->blame->step || path[0] == '\0' ||
            strcmp(at->location.text, path) != 0) {
            continue;
        }
        if (at->what == TRACED_READ) {
            return at;
        }
        look = look != NULL ? look : at;
    }
    return look;
}

/* The paths that a file has had. A path that it has lost is "". */
struct names {
    char *paths[MAX_NAMES];
    size_t count;
};

static void clear_names(struct names *names)
{
    while (names->count > 0) {
        free(names->paths[--names->count]);
    }
}

/* Updates the names for an item that may rename or link the file, or rename its
 * folder. Returns the restart's read of its new name, or NULL. */
static const struct traced_event *follow_rename(const struct search *search,
                                                const struct traced_event *item,
                                                struct names *names)
{
    if ((item->what != TRACED_RENAME && item->what != TRACED_LINK) ||
        item->location.text[0] == '\0') {
        return NULL;
    }
    size_t length = strlen(item->location.text);
    for (size_t i = 0; i < names->count && names->count < MAX_NAMES; i++) {
        char *old = names->paths[i];
        if (strncmp(old, item->location.text, length) == 0 &&
            (old[length] == '\0' || old[length] == '/')) {
            char *path = sim_format("%s%s", item->to, old + length);
            names->paths[names->count++] = path;
            if (item->what == TRACED_RENAME) {
                old[0] = '\0';
            }
            return find_restart_read(search, path);
        }
    }
    return NULL;
}

const struct traced_event *
diagnosis__find_read(const struct search *search,
                     const struct traced_event *access)
{
    const char *path = access->location.text;
    const struct traced_event *read = find_restart_read(search, path);
    struct names names = {{sim_strdup(path)}, 1};
    for (const struct traced_event *at = access;
         at < search->trace->end && (read == NULL || read->what != TRACED_READ);
         at++) {
        const struct traced_event *later =
            at->step.node == access->step.node
                ? follow_rename(search, at, &names)
                : NULL;
        read = later != NULL ? later : read;
    }
    clear_names(&names);
    return read;
}

bool diagnosis__is_synced(const struct search *search,
                          const struct traced_event *write)
{
    struct names names = {{sim_strdup(write->location.text)}, 1};
    bool is_synced = false;
    for (const struct traced_event *at = write;
         at < search->trace->end && at->step.number + 1 < search->blame->step;
         at++) {
        if (at->step.node != write->step.node) {
            continue;
        }
        follow_rename(search, at, &names);
        for (size_t i = 0; i < names.count && at->what == TRACED_SYNC; i++) {
            is_synced |= strcmp(names.paths[i], at->location.text) == 0 ||
                         strcmp(at->location.text, "*") == 0;
        }
    }
    clear_names(&names);
    return is_synced;
}
