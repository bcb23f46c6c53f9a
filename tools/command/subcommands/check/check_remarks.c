#include "tools/command/subcommands/check/check_remarks.h"

#include <stdlib.h>

#include "sim/base/json.h"

/* This many seeds have to agree, because each may draw other values. */
#define SEEDS UINT64_C(16)

static void remark_with(const char *text, size_t size, uint64_t seed,
                        struct sim_remarks *remarks)
{
    struct sim_scenario *scenario = sim_scenario_parse(text, size, &seed, NULL);
    if (scenario != NULL) {
        for (uint32_t i = 0; i < scenario->n_nemeses; i++) {
            scenario->nemeses[i].enabled = true; /* Its "chance" is ignored. */
        }
        sim_scenario_remark(scenario, remarks);
    }
    sim_scenario_free(scenario);
}

static void locate(const struct sim_remarks *remarks, struct sim_json *json)
{
    for (size_t i = 0; i < json->n_values; i++) {
        char *pointer = sim_json_pointer(json, &json->values[i]);
        const struct sim_remark *remark = sim_remarks_find(remarks, pointer);
        if (remark != NULL) {
            sim_json_refuse(json, &json->values[i], "%s", remark->text);
        }
        free(pointer);
    }
}

void check_remarks(const char *text, size_t size, struct sim_remarks *remarks,
                   struct sim_scenario_problems *locations)
{
    struct sim_json json;
    remark_with(text, size, 1, remarks);
    for (uint64_t seed = 2; seed <= SEEDS && remarks->count > 0; seed++) {
        struct sim_remarks other = {0};
        struct sim_remarks both = {0};
        remark_with(text, size, seed, &other);
        for (size_t i = 0; i < remarks->count; i++) {
            const struct sim_remark *one = &remarks->items[i];
            if (sim_remarks_find(&other, one->pointer) != NULL) {
                sim_remarks_add(&both, one->kind, one->pointer, "%s",
                                one->text);
            }
        }
        sim_remarks_clear(&other);
        sim_remarks_clear(remarks);
        *remarks = both;
    }
    if (sim_json_open(&json, text, size)) {
        locate(remarks, &json);
    }
    sim_json_close(&json, locations);
}
