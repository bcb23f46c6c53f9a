/* Chooses the names of saved failures (artifact.h). A file is replaced only on
 * evidence that it has the same failure: the same run, or the same place in the
 * source. The failed check is not enough, because two defects can fail it. */
#include <cjson/cJSON.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <unistd.h>

#include "sim/base/json.h"
#include "sim/base/memory.h"
#include "sim/base/text.h"
#include "sim/scenario/expand.h"
#include "tools/command/cli/json_tree.h"
#include "tools/command/cli/terminal.h"
#include "tools/command/cli/text_file.h"
#include "tools/command/triage/failure/artifact.h"

const char *artifact_name(const char *file, size_t *size)
{
    const char *slash = strrchr(file, '/');
    const char *name = slash != NULL ? slash + 1 : file;
    if (strcmp(file, "-") == 0) {
        name = "stdin";
    }
    *size = strlen(name);
    if (*size > 5 && strcasecmp(name + *size - 5, ".json") == 0) {
        *size -= 5;
    }
    return name;
}

/* Returns the `nth` name, from 0, that a failure may get, to be freed. */
static char *nth_path(const char *directory, const char *file, uint64_t seed,
                      const char *what, unsigned nth)
{
    size_t size;
    const char *name = artifact_name(file, &size);
    struct sim_text path = {0};
    sim_text_add(&path, "%s/%.*s-%" PRIu64, directory, (int)size, name, seed);
    if (nth > 0) {
        sim_text_add(&path, "-%s", what);
    }
    if (nth > 1) {
        sim_text_add(&path, "-%u", nth);
    }
    sim_text_put(&path, ".json");
    /* Many reports print this name. */
    terminal_make_plain(path.bytes + strlen(directory), TERMINAL_ONE_LINE);
    return path.bytes;
}

/* --- what a file has ------------------------------------------------------ */

/* What tells one saved failure from another. A missing text is NULL. */
struct saved {
    char *file, *seed, *hash;
    char *scenario, *identity; /* JSON without spaces between its tokens. */
    struct failure failure;
};

static char *copy_string(struct sim_json *json,
                         const struct sim_json_value *object, const char *key)
{
    const struct sim_json_value *value = sim_json_member(json, object, key);
    const char *text = value != NULL ? sim_json_string(value) : NULL;
    return text != NULL ? sim_strdup(text) : NULL;
}

static char *copy_compact(struct sim_json *json, const char *key)
{
    const struct sim_json_value *value =
        sim_json_member(json, sim_json_top(json), key);
    if (value == NULL) {
        return NULL;
    }
    char *copy = sim_calloc(value->end - value->begin + 1, 1);
    size_t size = 0;
    bool in_string = false;
    bool escaped = false;
    for (size_t i = value->begin; i < value->end; i++) {
        char byte = json->text[i];
        if (in_string || byte > ' ') {
            copy[size++] = byte;
        }
        in_string = in_string != (byte == '"' && !escaped);
        escaped = byte == '\\' && !escaped;
    }
    return copy;
}

struct failure artifact_read_failure(struct sim_json *json)
{
    char *text = copy_compact(json, "failure");
    cJSON *tree = text != NULL ? cJSON_Parse(text) : NULL;
    struct failure failure = failure_from_json(tree, FAILURE_OF_FILE);
    cJSON_Delete(tree);
    free(text);
    return failure;
}

/* The result is all zero for a file that cannot be read. */
static struct saved read_saved(const char *path)
{
    struct saved saved = {.file = NULL};
    struct sim_json json;
    size_t size;
    char *bytes = text_file_read(path, &size);
    if (bytes == NULL) {
        return saved;
    }
    if (sim_json_open(&json, bytes, size)) {
        saved.file = copy_string(&json, sim_json_top(&json), "file");
        saved.seed = copy_string(&json, sim_json_top(&json), "seed");
        saved.hash = copy_string(&json, sim_json_top(&json), "hash");
        saved.scenario = copy_compact(&json, "scenario");
        saved.identity = copy_compact(&json, "identity");
        saved.failure = artifact_read_failure(&json);
    }
    sim_json_close(&json, NULL);
    free(bytes);
    return saved;
}

static void clear_saved(struct saved *saved)
{
    free(saved->file);
    free(saved->seed);
    free(saved->hash);
    free(saved->scenario);
    free(saved->identity);
}

static bool is_same_text(const char *a, const char *b)
{
    return a != NULL && b != NULL && strcmp(a, b) == 0;
}

static bool fails_alike(const struct saved *saved, const char *scenario,
                        const struct failure *failure)
{
    return is_same_text(saved->scenario, scenario) &&
           failure_equal_after_edit(&saved->failure, failure);
}

/* --- the name ------------------------------------------------------------- */

/* These failures either name their place, or have another hash each time. */
static bool needs_same_run(const struct failure *failure)
{
    return failure->type != FAILURE_NOT_REPEATABLE && !failure->is_crash &&
           !failure_is_hung_program(failure);
}

/* A shrunk scenario keeps its name after its failure has been removed. */
static bool is_free(const char *directory, const char *path)
{
    char *shrunk = sim_format("%s/" ARTIFACT_SHRUNK_FOLDER "%s", directory,
                              path + strlen(directory));
    bool is = access(path, F_OK) != 0 && access(shrunk, F_OK) != 0;
    free(shrunk);
    return is;
}

static bool has_same_failure(const char *path, const char *scenario,
                             const struct failure *failure, uint64_t hash)
{
    struct saved saved = read_saved(path);
    uint64_t saved_hash =
        saved.hash != NULL ? strtoull(saved.hash, NULL, 16) : 0;
    /* Only its line tells a crash from another one in the same function. */
    bool has = fails_alike(&saved, scenario, failure) &&
               (saved_hash == hash || !needs_same_run(failure)) &&
               failure_equal(&saved.failure, failure);
    clear_saved(&saved);
    return has;
}

char *artifact_path(const char *directory, const char *file,
                    const struct input_text *text, uint64_t seed,
                    const struct failure *failure, uint64_t hash)
{
    char *scenario = sim_scenario_expand(text->bytes, text->size, seed);
    for (unsigned nth = 0;; nth++) {
        char *path = nth_path(directory, file, seed, failure->what, nth);
        if (is_free(directory, path) ||
            has_same_failure(path, scenario, failure, hash)) {
            free(scenario);
            return path;
        }
        free(path);
    }
}

void artifact_replace_same_cause(char **path)
{
    struct saved own = read_saved(*path);
    char *directory =
        sim_format("%.*s", (int)(strrchr(*path, '/') - *path), *path);
    bool goes_on = own.file != NULL && own.seed != NULL && own.identity != NULL;
    for (unsigned nth = 0; goes_on; nth++) {
        char *earlier =
            nth_path(directory, own.file, strtoull(own.seed, NULL, 10),
                     own.failure.what, nth);
        struct saved saved = read_saved(earlier);
        goes_on = strcmp(earlier, *path) != 0 && !is_free(directory, earlier);
        if (goes_on && fails_alike(&saved, own.scenario, &own.failure) &&
            is_same_text(saved.identity, own.identity) &&
            rename(*path, earlier) == 0) {
            free(*path);
            *path = sim_strdup(earlier);
            goes_on = false;
        }
        clear_saved(&saved);
        free(earlier);
    }
    free(directory);
    clear_saved(&own);
}
