#include "tools/command/workers/runner/other_rafts.h"

#include <cjson/cJSON.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/text.h"
#include "sim/engine/faults/asks.h"
#include "tools/command/cli/json_tree.h"
#include "tools/command/cli/scenario_files.h"
#include "tools/command/cli/shipped.h"
#include "tools/command/cli/terminal.h"
#include "tools/command/cli/text_file.h"
#include "tools/command/host/load/node.h"
#include "tools/command/workers/runner/adapt.h"
#include "tools/command/workers/runner/changes.h"
#include "tools/command/workers/runner/lacking.h"
#include "tools/command/workers/runner/settings.h"

static bool is_other(const struct sim_node_type *type)
{
    return type != NULL && !node_type_is_builtin(type);
}

/* Returns the value of the key, for cJSON_Delete(), or NULL if there is none.
 */
static cJSON *read_key(const char *bytes, size_t size)
{
    cJSON *scenario = strstr(bytes, "\"" OTHER_RAFTS_KEY "\"") != NULL
                          ? json_parse(bytes, size)
                          : NULL;
    cJSON *key = cJSON_Duplicate(json_member(scenario, OTHER_RAFTS_KEY), 1);
    cJSON_Delete(scenario);
    return key;
}

bool other_rafts_changes(const char *path, const struct sim_node_type *type)
{
    size_t size = 0;
    char *bytes = is_other(type) && !scenario_files_is_stream(path)
                      ? text_file_read(path, &size)
                      : NULL;
    cJSON *key = bytes != NULL ? read_key(bytes, size) : NULL;
    bool changes = key != NULL;
    cJSON_Delete(key);
    free(bytes);
    return changes;
}

/* --- needs ---------------------------------------------------------------- */

static struct unmet_needs find_unmet(const cJSON *key,
                                     const struct sim_node_type *type)
{
    const cJSON *need = json_member(key, "need");
    uint32_t features = 0;
    for (uint32_t bit = 1; bit != 0; bit <<= 1) {
        const char *name = sim_feature_name(bit);
        features |= name != NULL && json_list_has(need, name) ? bit : 0;
    }
    return (struct unmet_needs){.features =
                                    features & ~features_with_provided(type),
                                .builtin = json_list_has(need, "builtin")};
}

struct unmet_needs other_rafts_unmet(const struct input_text *text,
                                     const struct sim_node_type *type)
{
    cJSON *key = is_other(type) ? read_key(text->bytes, text->size) : NULL;
    struct unmet_needs unmet =
        key != NULL ? find_unmet(key, type) : (struct unmet_needs){0};
    cJSON_Delete(key);
    return unmet;
}

/* --- changes -------------------------------------------------------------- */

/* Each of the following functions takes over `bytes`, and returns the new text,
 * or NULL after printing why there is none. */

static char *apply_own_settings(const cJSON *key, const char *path, char *bytes,
                                size_t *size)
{
    struct strvec settings = {0};
    bool are_readable = true;
    JSON_FOR_EACH (each, json_member(key, "set")) {
        struct sim_text problem = {0};
        struct key_path key_path;
        cJSON *value = settings_read(each->valuestring, &key_path, &problem);
        if (value == NULL) {
            complain("%s: /" OTHER_RAFTS_KEY "/set/%zu: %s", input_name(path),
                     settings.count, problem.bytes);
            are_readable = false;
        }
        strvec_add(&settings, "%s", each->valuestring);
        cJSON_Delete(value);
        free(problem.bytes);
    }

    char *changed = are_readable ? settings_try(&settings, bytes, *size) : NULL;
    if (changed != NULL) {
        *size = strlen(changed);
    } else if (are_readable) {
        complain("%s: /" OTHER_RAFTS_KEY "/set does not fit the scenario; "
                 "'raftsim check' with these values of --set says why",
                 input_name(path));
    }
    strvec_free(&settings);
    free(bytes);
    return changed;
}

static char *relax(const cJSON *key, const struct sim_node_type *type,
                   char *bytes, size_t *size)
{
    cJSON *scenario = settings_tree(bytes, *size);
    cJSON_DeleteItemFromObjectCaseSensitive(scenario, OTHER_RAFTS_KEY);
    if (unmet_needs_any(find_unmet(key, type))) {
        adapt_to_safety(scenario, type);
        cJSON *rest = cJSON_AddObjectToObject(scenario, OTHER_RAFTS_KEY);
        cJSON_AddItemToObject(rest, "need",
                              cJSON_Duplicate(json_member(key, "need"), 1));
    } else if (cJSON_IsTrue(json_member(key, "any_pace"))) {
        adapt_to_any_pace(scenario, type);
    }
    free(bytes);
    bytes = json_print(scenario);
    *size = strlen(bytes);
    cJSON_Delete(scenario);
    return bytes;
}

static char *read_shipped(const char *name, const char *path, char *bytes,
                          size_t *size)
{
    struct strvec names = shipped_all_names();
    bool is_shipped = strvec_has(&names, name);
    strvec_free(&names);
    free(bytes);
    if (!is_shipped) {
        struct sim_phrase shown = sim_phrase("%s", name);
        terminal_make_plain(shown.text, TERMINAL_ONE_LINE);
        complain("%s: /" OTHER_RAFTS_KEY "/otherwise: no shipped scenario is "
                 "named \"%s\"",
                 input_name(path), shown.text);
        return NULL;
    }

    char *folder = shipped_folder();
    char *file = sim_format("%s/%s.json", folder, name);
    bytes = input_read(file, size);
    free(file);
    free(folder);
    return bytes;
}

/* Like read_key(), but returns NULL for an invalid scenario. That stays as it
 * is, because its errors name lines and columns. */
static cJSON *read_valid_key(const char *bytes, size_t size)
{
    char *standard =
        bytes != NULL && strstr(bytes, "\"" OTHER_RAFTS_KEY "\"") != NULL
            ? settings_try(&(struct strvec){0}, bytes, size)
            : NULL;
    cJSON *key = standard != NULL ? read_key(standard, strlen(standard)) : NULL;
    free(standard);
    return key;
}

/* Sets `*is_as_asked` if the Raft has what the user's own scenario needs. */
static char *resolve(const struct sim_node_type *type,
                     struct sim_remarks *changes, const char *path, char *bytes,
                     size_t *size, bool *is_as_asked)
{
    cJSON *key = read_valid_key(bytes, *size);
    const char *substitute = json_text(key, "otherwise");
    *is_as_asked = key != NULL && !unmet_needs_any(find_unmet(key, type));
    if (substitute != NULL && !*is_as_asked) {
        bytes = read_shipped(substitute, path, bytes, size);
        if (bytes != NULL && changes != NULL) {
            sim_remarks_add(changes, SIM_REMARK_ADAPTED,
                            "/" OTHER_RAFTS_KEY "/otherwise",
                            "this Raft lacks what the scenario needs, so %s "
                            "runs in its place",
                            substitute);
        }
        cJSON_Delete(key);
        key = read_valid_key(bytes, *size);
    }
    if (key != NULL) {
        bytes = apply_own_settings(key, path, bytes, size);
        bytes = bytes != NULL ? relax(key, type, bytes, size) : NULL;
    }
    cJSON_Delete(key);
    return bytes;
}

static bool is_setting_of_key(const char *setting)
{
    struct sim_text problem = {0};
    struct key_path path;
    cJSON *value = settings_read(setting, &path, &problem);
    bool is_of_key =
        value != NULL && strcmp(path.parts[0].name, OTHER_RAFTS_KEY) == 0;
    cJSON_Delete(value);
    free(problem.bytes);
    return is_of_key;
}

/* Returns the scenario with the user's settings, or NULL if they do not fit. */
static cJSON *tree_as_asked(const struct strvec *settings, const char *bytes,
                            size_t size)
{
    if (settings->count == 0) {
        return settings_tree(bytes, size);
    }
    char *changed = settings_try(settings, bytes, size);
    cJSON *tree =
        changed != NULL ? settings_tree(changed, strlen(changed)) : NULL;
    free(changed);
    return tree;
}

static void remark_changes(const cJSON *asked, const char *bytes, size_t size,
                           struct sim_remarks *changes)
{
    cJSON *tree = settings_tree(bytes, size);
    changes_remark(asked, tree, "\"" OTHER_RAFTS_KEY "\"",
                   SIM_REMARK_NOT_CHECKED, changes);
    cJSON_Delete(tree);
}

char *other_rafts_apply(const struct sim_node_type *type,
                        const struct strvec *settings,
                        struct sim_remarks *changes, const char *path,
                        char *bytes, size_t *size)
{
    if (!is_other(type)) {
        return settings_apply(settings, path, bytes, size);
    }
    struct strvec before = {0};
    struct strvec after = {0};
    for (size_t i = 0; i < settings->count; i++) {
        const char *setting = settings->items[i];
        strvec_add(is_setting_of_key(setting) ? &before : &after, "%s",
                   setting);
    }

    bytes = settings_apply(&before, path, bytes, size);
    cJSON *asked = bytes != NULL && (changes != NULL || after.count > 0)
                       ? tree_as_asked(&after, bytes, *size)
                       : NULL;
    bool is_as_asked = false;
    bytes = resolve(type, changes, path, bytes, size, &is_as_asked);
    if (bytes != NULL) {
        bytes = settings_apply(&after, path, bytes, size);
        if (bytes == NULL && asked != NULL) {
            complain("the key \"" OTHER_RAFTS_KEY
                     "\" has changed the scenario for this Raft; "
                     "to change it as it is written, add "
                     "--set " OTHER_RAFTS_IGNORED);
        }
    }

    /* A run with unmet needs is reported as a whole, as not tested. */
    if (bytes != NULL && asked != NULL && changes != NULL && is_as_asked) {
        remark_changes(asked, bytes, *size, changes);
    }
    cJSON_Delete(asked);
    strvec_free(&before);
    strvec_free(&after);
    return bytes;
}
