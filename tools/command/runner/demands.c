#include "tools/command/runner/demands.h"

#include <stdlib.h>
#include <string.h>

#include "tools/command/cli/file_kind.h"
#include "tools/command/cli/json_tree.h"
#include "tools/command/cli/shipped.h"
#include "tools/command/runner/settings.h"

/* Returns the scenario in the standard spelling, or NULL if it is not valid. */
static cJSON *tree_with(const struct strvec *settings,
                        const struct input_text *written)
{
    char *text = settings_try(settings, written->bytes, written->size);
    cJSON *tree = text != NULL ? settings_tree(text, strlen(text)) : NULL;
    free(text);
    return tree;
}

static bool is_shipped_file(const char *path)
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

static bool is_shrunk(const cJSON *scenario, const struct input_text *written)
{
    return json_member(scenario, "shrunk_with") != NULL ||
           json_member(scenario, "needs_timing") != NULL ||
           file_kind_of(written->bytes, written->size) == FILE_SHRUNK;
}

struct demands demands_of(const char *path, const struct input_text *written,
                          const struct strvec *settings)
{
    bool is_shipped = is_shipped_file(path);
    if (is_shipped && settings->count == 0) {
        return (struct demands){.asked = NULL};
    }

    struct demands demands = {
        .asked = tree_with(settings, written),
        .set = tree_with(settings, &(struct input_text){"{}", 2})};
    if (is_shipped || is_shrunk(demands.asked, written)) {
        demands.given = tree_with(&(struct strvec){0}, written);
    }
    return demands;
}

static bool asks_something(const cJSON *value)
{
    /* With this one exception, false turns something off. */
    return value != NULL && (!cJSON_IsFalse(value) ||
                             strcmp(value->string, "expect_committed") == 0);
}

bool demands_have(const struct demands *demands, const char *pointer)
{
    const cJSON *value = json_at_pointer(demands->asked, pointer);
    const cJSON *given = json_at_pointer(demands->given, pointer);
    return asks_something(json_at_pointer(demands->set, pointer)) ||
           (asks_something(value) && !cJSON_Compare(value, given, true));
}

void demands_clear(struct demands *demands)
{
    cJSON_Delete(demands->asked);
    cJSON_Delete(demands->given);
    cJSON_Delete(demands->set);
    *demands = (struct demands){.asked = NULL};
}
