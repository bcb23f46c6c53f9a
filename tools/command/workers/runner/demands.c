#include "tools/command/workers/runner/demands.h"

#include <stdlib.h>
#include <string.h>

#include "sim/scenario/parsed.h"
#include "tools/command/cli/file_kind.h"
#include "tools/command/cli/json_tree.h"
#include "tools/command/cli/shipped.h"
#include "tools/command/workers/runner/lacking.h"
#include "tools/command/workers/runner/settings.h"

static const struct input_text empty_scenario = {"{}", 2};

/* Returns the scenario in the standard spelling, or NULL if it is not valid. */
static cJSON *tree_with(const struct strvec *settings,
                        const struct input_text *written)
{
    char *text = settings_try(settings, written->bytes, written->size);
    cJSON *tree = text != NULL ? settings_tree(text, strlen(text)) : NULL;
    free(text);
    return tree;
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
    bool is_shipped = shipped_has(path);
    if (is_shipped && settings->count == 0) {
        return (struct demands){.asked = NULL};
    }

    struct demands demands = {.asked = tree_with(settings, written),
                              .set = tree_with(settings, &empty_scenario)};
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

bool demands_exist(const struct demands *demands)
{
    return demands->asked != NULL || demands->set != NULL;
}

bool demands_have(const struct demands *demands, const char *pointer)
{
    const cJSON *value = json_at_pointer(demands->asked, pointer);
    const cJSON *given = json_at_pointer(demands->given, pointer);
    return asks_something(json_at_pointer(demands->set, pointer)) ||
           (asks_something(value) && !cJSON_Compare(value, given, true));
}

struct strvec demands_lacking_settings(const struct strvec *settings,
                                       const struct sim_node_type *type)
{
    struct strvec pointers = {0};
    struct demands demands = {.set = tree_with(settings, &empty_scenario)};
    if (demands.set == NULL) {
        return pointers;
    }

    char *text = json_print(demands.set);
    struct sim_scenario *scenario =
        sim_scenario_parse(text, strlen(text), NULL, NULL);
    struct lacking_keys keys = {.count = 0};
    if (scenario != NULL) {
        keys = lacking_keys_of(scenario, type);
    }
    for (size_t i = 0; i < keys.count; i++) {
        if (demands_have(&demands, keys.items[i].pointer.text)) {
            strvec_add(&pointers, "%s", keys.items[i].pointer.text);
        }
    }
    free(keys.items);
    sim_scenario_free(scenario);
    free(text);
    demands_clear(&demands);
    return pointers;
}

void demands_clear(struct demands *demands)
{
    cJSON_Delete(demands->asked);
    cJSON_Delete(demands->given);
    cJSON_Delete(demands->set);
    *demands = (struct demands){.asked = NULL};
}
