#include "tools/command/host/load/server_copy.h"

#include <assert.h>
#include <inttypes.h>
#include <libgen.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "sim/base/hash.h"
#include "sim/base/memory.h"
#include "sim/base/text.h"
#include "tools/command/cli/adapters.h"
#include "tools/command/cli/atomic_file.h"
#include "tools/command/cli/folder.h"
#include "tools/command/cli/strvec.h"
#include "tools/command/cli/text_file.h"
#include "tools/command/host/load/consent.h"
#include "tools/command/host/program/launch.h"

/* Returns the text of FOLDER/NAME.json, to be freed, or NULL. */
static char *read_in(const char *folder, const char *name)
{
    size_t size;
    char *path = sim_format("%s/%s.json", folder, name);
    char *text = text_file_read(path, &size);
    free(path);
    return text;
}

static bool is_in(const char *folder, const struct server_copy *copy)
{
    char *text = read_in(folder, copy->name);
    bool is = text != NULL && strcmp(text, copy->text) == 0;
    free(text);
    return is;
}

/* Returns the current version if the word selects a shipped server. A file in
 * RAFTSIM_NODES is the user's, who may be fixing it. */
static struct server_copy read_shipped(const char *word)
{
    struct server_copy copy = {0};
    if (strchr(word, '/') != NULL || launch_kind_of(word) != LAUNCH_NATIVE) {
        return copy;
    }
    char *name = sim_format("servers/%s", word);
    copy.folder = adapters_shipped_file(name, ".json");
    free(name);
    if (copy.folder == NULL) {
        return copy;
    }

    *strrchr(copy.folder, '/') = '\0';
    copy.name = sim_strdup(word);
    copy.text = read_in(copy.folder, word);
    if (copy.text == NULL) {
        server_copy_clear(&copy);
    }
    return copy;
}

/* Gives `copy` another text, which it takes over; NULL clears it. */
static void replace_text(struct server_copy *copy, char *text)
{
    free(copy->text);
    copy->text = text;
    if (text == NULL) {
        server_copy_clear(copy);
    }
}

/* Returns the version in the file at `path`, if that is where its copy lies. */
static struct server_copy read_copy(const char *path)
{
    size_t size;
    const char *file = strrchr(path, '/') + 1;
    char *name = sim_format("%.*s", (int)strcspn(file, "."), file);
    struct server_copy copy = read_shipped(name);
    free(name);
    if (copy.name == NULL) {
        return copy;
    }

    replace_text(&copy, text_file_read(path, &size));
    char *expected = copy.text != NULL ? server_copy_path(&copy) : NULL;
    if (expected == NULL || strcmp(expected, path) != 0) {
        server_copy_clear(&copy);
    }
    free(expected);
    return copy;
}

struct server_copy server_copy_to_save(const char *word)
{
    if (word[0] == '/' && launch_kind_of(word) == LAUNCH_NATIVE) {
        return read_copy(word);
    }
    struct server_copy copy = read_shipped(word);
    char *path = copy.name != NULL ? server_copy_path(&copy) : NULL;
    if (path != NULL && server_copy_write(&copy, path)) {
        consent_remember(path);
    }
    free(path);
    return copy;
}

struct server_copy server_copy_needed(const char *node, const char *text)
{
    struct server_copy copy = read_shipped(node);
    if (copy.name != NULL) {
        bool differs = text != NULL && strcmp(text, copy.text) != 0;
        replace_text(&copy, differs ? sim_strdup(text) : NULL);
    }
    return copy;
}

char *server_copy_path(const struct server_copy *copy)
{
    assert(strchr(copy->name, '/') == NULL);
    char *store = consent_store();
    if (store == NULL) {
        return NULL;
    }
    char *path =
        sim_format("%s/server-%016" PRIx64 "/%s.json", store,
                   sim_hash_of(copy->text, strlen(copy->text)), copy->name);
    free(store);
    return path;
}

/* Makes FOLDER/NAME a link to SHIPPED/NAME. It may lead to another installation
 * so far. A link that is right stays, because a node may be using it. */
static void link_to(const char *shipped, const char *folder, const char *name)
{
    char now[PATH_MAX] = "";
    char *target = sim_format("%s/%s", shipped, name);
    char *link = sim_format("%s/%s", folder, name);
    if (readlink(link, now, sizeof now - 1) < 0 || strcmp(now, target) != 0) {
        unlink(link);
        (void)!symlink(target, link);
    }
    free(link);
    free(target);
}

/* Links what a server's file may name by a relative path, such as a script. */
static void link_neighbors(const char *shipped, const char *folder)
{
    struct strvec names;
    folder_stems(shipped, "", &names);
    for (size_t i = 0; i < names.count; i++) {
        if (!folder_is_json_name(names.items[i])) {
            link_to(shipped, folder, names.items[i]);
        }
    }
    strvec_free(&names);
}

bool server_copy_write(const struct server_copy *copy, const char *path)
{
    char *buffer = sim_strdup(path);
    const char *folder = dirname(buffer);
    mkdir(folder, 0700);
    if (access(path, F_OK) != 0) {
        atomic_file_write(path, copy->text, strlen(copy->text));
    }

    /* Consent is given to the path, and a hash can be forged. So a copy is
     * never replaced, and its whole text has to agree. */
    bool good = is_in(folder, copy);
    if (good) {
        link_neighbors(copy->folder, folder);
    }
    free(buffer);
    return good;
}

void server_copy_clear(struct server_copy *copy)
{
    free(copy->name);
    free(copy->text);
    free(copy->folder);
    *copy = (struct server_copy){0};
}
