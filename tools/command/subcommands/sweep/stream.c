/* Saves the scenarios that come from a stream, such as standard input, because
 * workers read each scenario again and again. Such a file is named stdin-HASH,
 * and stays beside the failures if one of them needs it. */
#include <errno.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "sim/base/hash.h"
#include "sim/base/memory.h"
#include "sim/base/text.h"
#include "sim/scenario/parsed.h"
#include "tools/command/cli/atomic_file.h"
#include "tools/command/cli/input.h"
#include "tools/command/cli/scenario_files.h"
#include "tools/command/cli/strvec.h"
#include "tools/command/cli/terminal.h"
#include "tools/command/subcommands/sweep/sweep.h"
#include "tools/command/workers/runner/request.h"

static bool make_folder(struct sweep_streams *streams, const char *folder)
{
    if (mkdir(folder, 0777) == 0) {
        streams->made_folder = true;
    } else if (errno != EEXIST) {
        return complain("cannot make the directory %s: %s", folder,
                        strerror(errno));
    }
    return true;
}

static struct sim_scenario *
parse_with_overrides(const struct run_request *request, const char *name,
                     const char *bytes, size_t size)
{
    char *copy = memcpy(sim_calloc(size + 1, 1), bytes, size);
    copy = run_request_edit(request, name, copy, &size);
    struct sim_scenario *scenario =
        copy != NULL ? input_parse(name, copy, size, NULL) : NULL;
    free(copy);
    return scenario;
}

/* Returns the path of the saved file, to be freed, or NULL if that failed. */
static char *save_stream(struct sweep_streams *streams, const char *name,
                         const struct run_request *request)
{
    const char *folder = request->failures;
    size_t size = 0;
    char *bytes = input_read(name, &size); /* Each reader edits it. */
    struct sim_scenario *scenario =
        bytes != NULL ? parse_with_overrides(request, name, bytes, size) : NULL;
    char *path = NULL;
    if (scenario != NULL && make_folder(streams, folder)) {
        path = sim_format("%s/stdin-%08" PRIx32, folder,
                          (uint32_t)(sim_hash_of(bytes, size) >> 32));
        bool is_new = access(path, F_OK) != 0;
        if (!atomic_file_write(path, bytes, size)) {
            free(path);
            path = NULL;
        } else if (is_new) {
            strvec_add(&streams->paths, "%s", path);
        }
    }
    sim_scenario_free(scenario);
    free(bytes);
    return path;
}

bool sweep_streams_save(struct sweep_streams *streams, struct strvec *files,
                        const struct run_request *request)
{
    for (size_t i = 0; i < files->count; i++) {
        if (!scenario_files_is_stream(files->items[i])) {
            continue;
        }
        char *path = save_stream(streams, files->items[i], request);
        if (path == NULL) {
            return false;
        }
        free((char *)files->items[i]);
        files->items[i] = path;
    }
    return true;
}

void sweep_streams_end(struct sweep_streams *streams, const char *folder,
                       bool keep)
{
    for (size_t i = 0; i < streams->paths.count && !keep; i++) {
        unlink(streams->paths.items[i]);
    }
    if (!keep && streams->made_folder) {
        rmdir(folder); /* It stays if something else is in it by now. */
    }
    strvec_free(&streams->paths);
}
