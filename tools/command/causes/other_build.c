#include "tools/command/causes/other_build.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/text.h"
#include "tools/command/failure/failure.h"
#include "tools/command/report/field_rows.h"

#define AT(field) FIELD_AT(struct other_build, field)

static const struct field fields[] = {
    {"node", FIELD_LINE, AT(node), FIELD_REQUIRED},
    {"runs", FIELD_NUMBER, AT(runs), FIELD_REQUIRED, .merge = FIELD_SUM},
    {"further_runs", FIELD_NUMBER, AT(further_runs), FIELD_IF_SET,
     .merge = FIELD_SUM},
    {"broken_rules", FIELD_STRINGS, AT(broken_rules), .merge = FIELD_GUESSES},
    {0},
};

static void add_name(struct strvec *names, const char *name)
{
    if (name[0] != '\0' && !strvec_has(names, name)) {
        strvec_add(names, "%s", name);
        strvec_sort(names);
    }
}

static struct sim_phrase kind_of(const struct failed_run *stall)
{
    return sim_phrase("%s %d", stall->id.check, (int)stall->stall);
}

void other_build_note(struct other_build *other, const struct outcome *outcome)
{
    const struct failed_run *run;
    for (size_t i = 0; (run = outcome_failure_at(outcome, i)) != NULL; i++) {
        add_name(&other->broken_rules, run->id.rule);
        for (uint32_t k = 0; k < run->n_rule_violations; k++) {
            add_name(&other->broken_rules, run->rule_violations[k].rule);
        }
        if (failure_is_stall(&run->id)) {
            add_name(&other->stall_kinds, kind_of(run).text);
        }
    }
}

bool other_build_has_stall(const struct other_build *other,
                           const struct failed_run *stall)
{
    return strvec_has(&other->stall_kinds, kind_of(stall).text);
}

const char *other_build_mismatch(const struct other_build *a,
                                 const struct other_build *b)
{
    bool is_same = a->node == NULL || b->node == NULL
                       ? a->node == b->node
                       : strcmp(a->node, b->node) == 0;
    return is_same ? NULL
                   : "it had another --against than the other reports; give "
                     "all shards the same";
}

void other_build_merge(struct other_build *other,
                       const struct other_build *more)
{
    field_rows_merge(fields, other, more);
}

void other_build_put(struct sim_json_writer *json,
                     const struct other_build *other)
{
    if (other->node == NULL) {
        return;
    }
    sim_json_open_object(json, "against");
    field_rows_put(json, fields, other, NULL);
    sim_json_close_object(json);
}

bool other_build_read(struct other_build *other, const cJSON *report)
{
    const cJSON *object = json_member(report, "against");
    return object == NULL || field_rows_read(object, fields, other);
}

void other_build_clear(struct other_build *other)
{
    free(other->node);
    strvec_free(&other->broken_rules);
    strvec_free(&other->stall_kinds);
}
