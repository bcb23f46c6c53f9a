/* Removes the keys of features that the Raft lacks, which a reader of the
 * result would take for a part of the failure. */
#include <cjson/cJSON.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/text.h"
#include "sim/scenario/parsed.h"
#include "tools/command/cli/json_tree.h"
#include "tools/command/triage/shrink/shrink.h"
#include "tools/command/workers/runner/lacking.h"

/* Removes the key if the scenario has it, and its step if that needs it. */
static void drop_key(cJSON *scenario, const struct lacking_key *key)
{
    struct sim_phrase pointer = key->pointer;
    if (json_at_pointer(scenario, pointer.text) == NULL) {
        return;
    }
    if (key->is_essential) {
        *strrchr(pointer.text, '/') = '\0';
    }
    cJSON *value = json_at_pointer(scenario, pointer.text);
    *strrchr(pointer.text, '/') = '\0';
    cJSON *parent = json_at_pointer(scenario, pointer.text);
    cJSON_Delete(cJSON_DetachItemViaPointer(parent, value));
}

bool shrink_drop_lacking(struct shrink *shrink)
{
    const struct repro *best = &shrink->best;
    char *text = json_print(best->scenario);
    struct sim_scenario *scenario =
        sim_scenario_parse(text, strlen(text), &best->run.seed, NULL);
    struct lacking_keys keys =
        lacking_keys_of(scenario, shrink->oracle.node_type);
    sim_scenario_free(scenario);
    free(text);

    /* The last item of a list goes first, so that the others keep their index.
     */
    cJSON *changed = shrink_copy(shrink);
    for (size_t i = keys.count; i-- > 0;) {
        drop_key(changed, &keys.items[i]);
    }
    free(keys.items);
    if (cJSON_Compare(changed, best->scenario, true)) {
        cJSON_Delete(changed);
        return false;
    }
    return shrink_try(shrink, changed, SHRINK_SIMPLER);
}
