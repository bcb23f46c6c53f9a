/* Holds a run to what the user has asked for (runner/demands.h), and remarks on
 * each such feature or expectation that it has not evaluated. */
#include <stdlib.h>

#include "sim/base/memory.h"
#include "sim/base/remarks.h"
#include "sim/checks/expect/listing.h"
#include "sim/checks/safety/checker.h"
#include "sim/engine/run/expectations.h"
#include "tools/command/report/features.h"
#include "tools/command/subcommands/run/run.h"
#include "tools/command/workers/runner/lacking.h"

/* A place has only one remark, and this one decides the verdict. */
static void put_remark(struct sim_remarks *remarks, enum sim_remark_kind kind,
                       const char *pointer, const char *text)
{
    const struct sim_remark *found = sim_remarks_find(remarks, pointer);
    if (found == NULL) {
        sim_remarks_add(remarks, kind, pointer, "%s", text);
        return;
    }
    struct sim_remark *remark = &remarks->items[found - remarks->items];
    free(remark->text);
    remark->text = sim_strdup(text);
    remark->kind = kind;
}

struct unmet_needs run_remark_lacking(const struct run *run,
                                      const struct sim_scenario *scenario,
                                      struct sim_remarks *remarks)
{
    struct unmet_needs all = {.features = 0};
    if (!demands_exist(run->demands)) {
        return all;
    }

    struct lacking_keys keys =
        lacking_keys_of(scenario, run->runner.simulation.node_type);
    for (size_t i = 0; i < keys.count; i++) {
        const struct lacking_key *key = &keys.items[i];
        if (!demands_have(run->demands, key->pointer.text)) {
            continue;
        }
        char *text = features_describe_needs((struct unmet_needs){
            .features = key->features, .abilities = key->abilities});
        if (!run->request.portable) {
            put_remark(remarks, SIM_REMARK_LACKING, key->pointer.text, text);
            all.features |= key->features;
            all.abilities |= key->abilities;
            all.is_demanded = true;
        } else if (key->features == 0) { /* Reports name the features anyway. */
            sim_remarks_add(remarks, SIM_REMARK_ADAPTED, key->pointer.text,
                            "%s", text);
        }
        free(text);
    }
    free(keys.items);
    return all;
}

void run_remark_undecided(const struct run *run, const struct report *report,
                          const struct sim_expectations *expectations,
                          struct sim_remarks *remarks)
{
    const struct sim_run_result *result = &report->outcome->result;
    bool has_gone_on = result->verdict == SIM_VERDICT_UNEXPECTED &&
                       !result->violated && report->scenario->only_rule == NULL;
    if (!run->runner.simulation.checks ||
        (result->verdict != SIM_VERDICT_AS_EXPECTED && !has_gone_on)) {
        return;
    }

    for (size_t i = 0; i < expectations->count; i++) {
        const struct sim_expectation *item = &expectations->items[i];
        const char *pointer = item->pointer.text;
        bool is_moot = result->violated && sim_is_key_of_check(pointer);
        if (item->result == SIM_EXPECTATION_NOT_CHECKED && !is_moot &&
            demands_have(run->demands, pointer)) {
            put_remark(remarks, SIM_REMARK_UNDECIDED, pointer, item->text);
        }
    }

    /* Each scenario asks for linearizability, whose search can give up. */
    const char *property = sim_property_name(SIM_LINEARIZABILITY);
    const struct sim_remark *found = sim_remarks_find(remarks, property);
    if (found != NULL && found->kind == SIM_REMARK_NOT_CHECKED) {
        remarks->items[found - remarks->items].kind = SIM_REMARK_UNDECIDED;
    }
}
