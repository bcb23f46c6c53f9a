#include "tools/command/report/features.h"

#include "sim/faults/asks.h"
#include "tools/command/cli/json_tree.h"

void features_put(struct sim_json_writer *json, const char *key,
                  uint32_t features)
{
    sim_json_open_list(json, key);
    for (uint32_t i = 0; i < 32; i++) {
        const char *name = sim_feature_name(features & UINT32_C(1) << i);
        if (name != NULL) {
            sim_json_put_text(json, NULL, name);
        }
    }
    sim_json_close_list(json);
}

uint32_t features_read(const cJSON *list)
{
    uint32_t features = 0;
    for (uint32_t one = 1; one != 0; one <<= 1) {
        const char *name = sim_feature_name(one);
        features |= name != NULL && json_list_has(list, name) ? one : 0;
    }
    return features;
}

const char *features_keyword(uint32_t feature)
{
    return feature == SIM_FEATURE_JOINT ? "joint" : sim_feature_name(feature);
}

void features_add(struct sim_text *text, uint32_t features)
{
    const char *before = "";
    for (uint32_t one = 1; one != 0; one <<= 1) {
        const char *name = features_keyword(features & one);
        if (name != NULL) {
            sim_text_add(text, "%s%s", before, name);
            before = ", ";
        }
    }
}
