#include "tools/command/cli/scratch.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "sim/base/text.h"
#include "tools/command/cli/atomic_file.h"
#include "tools/command/cli/terminal.h"

const char *scratch_folder(struct scratch *scratch)
{
    if (scratch->folder != NULL) {
        return scratch->folder;
    }
    const char *parent = getenv("TMPDIR");
    char *path =
        sim_format("%s/raftsim-XXXXXX",
                   parent != NULL && *parent != '\0' ? parent : "/tmp");
    scratch->folder = mkdtemp(path);
    if (scratch->folder == NULL) {
        complain("cannot make the folder %s: %s; set TMPDIR to a folder that "
                 "can be written",
                 path, strerror(errno));
        free(path);
    }
    return scratch->folder;
}

const char *scratch_write(struct scratch *scratch, const char *name,
                          const char *text)
{
    struct strvec *files = &scratch->files;
    if (scratch_folder(scratch) == NULL) {
        return NULL;
    }
    strvec_add(files, "%s/%s-%zu.json", scratch->folder, name,
               files->count + 1);
    const char *path = files->items[files->count - 1];
    return atomic_file_write(path, text, strlen(text)) ? path : NULL;
}

void scratch_clear(struct scratch *scratch)
{
    for (size_t i = 0; i < scratch->files.count; i++) {
        unlink(scratch->files.items[i]);
    }
    if (scratch->folder != NULL) {
        rmdir(scratch->folder);
    }
    strvec_free(&scratch->files);
    free(scratch->folder);
    scratch->folder = NULL;
}
