#include "tools/command/report/features.h"

#include "tools/command/cli/json_tree.h"
#include "tools/command/workers/runner/lacking.h"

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

char *features_describe_needs(struct unmet_needs needs)
{
    struct sim_text text = {0};
    sim_text_put(&text, "the scenario needs ");
    if (needs.builtin) {
        sim_text_put(&text, "the built-in Raft");
    } else {
        features_add(&text, needs.features);
        const char *before = needs.features != 0 ? ", " : "";
        for (uint32_t one = 1; one != 0; one <<= 1) {
            if ((needs.abilities & one) != 0) {
                sim_text_add(&text, "%s%s", before, ability_name(one));
                before = ", ";
            }
        }
        sim_text_put(&text, ", which this Raft lacks");
    }
    return text.bytes;
}
