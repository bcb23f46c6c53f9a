#include "tools/command/triage/causes/other_build.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/bisect.h"
#include "sim/base/memory.h"
#include "sim/base/text.h"
#include "tools/command/report/fields/field_rows.h"
#include "tools/command/triage/failure/failure.h"

#define AT(field) FIELD_AT(struct other_build, field)

static const struct field fields[] = {
    {"node", FIELD_LINE, AT(node), FIELD_REQUIRED},
    {"build", FIELD_HASH, AT(build), FIELD_IF_SET | FIELD_CHECKED,
     .merge = FIELD_KNOWN,
     .mismatch = "its --against was another build than that of the other "
                 "reports; give all shards the same"},
    {"runs", FIELD_NUMBER, AT(runs), FIELD_REQUIRED, .merge = FIELD_SUM},
    {"further_runs", FIELD_NUMBER, AT(further_runs), FIELD_IF_SET,
     .merge = FIELD_SUM},
    {"broken_rules", FIELD_STRINGS, AT(broken_rules), .merge = FIELD_GUESSES},
    {0},
};

static const struct field tally_fields[] = {
    {"signature", FIELD_HASH, FIELD_AT(struct other_tally, signature),
     FIELD_REQUIRED},
    {"runs", FIELD_NUMBER, FIELD_AT(struct other_tally, runs), FIELD_REQUIRED},
    {"headline", FIELD_LINE, FIELD_AT(struct other_tally, title), FIELD_IF_SET},
    {0},
};

void other_build_count(struct other_build *other, uint64_t signature,
                       uint64_t runs, const char *title)
{
    size_t at;
    SIM_BISECT(at, 0, other->n_tallies,
               other->tallies[at].signature < signature);
    if (at == other->n_tallies || other->tallies[at].signature != signature) {
        const struct other_tally tally = {signature, 0, NULL};
        SIM_INSERT(other->tallies, other->n_tallies, other->capacity, at,
                   tally);
    }

    /* The first title in the alphabet does not depend on the order of runs. */
    struct other_tally *tally = &other->tallies[at];
    tally->runs += runs;
    if (title != NULL &&
        (tally->title == NULL || strcmp(title, tally->title) < 0)) {
        free(tally->title);
        tally->title = sim_strdup(title);
    }
}

static void add_name(struct strvec *names, const char *name)
{
    if (name[0] != '\0' && !strvec_has(names, name)) {
        strvec_add(names, "%s", name);
        strvec_sort(names);
    }
}

static struct sim_phrase kind_of(const struct failed_run *stall)
{
    return sim_phrase("%s %d", stall->id.check, (int)stall->id.stall);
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
    return is_same ? field_rows_mismatch(fields, a, b)
                   : "it had another --against than the other reports; give "
                     "all shards the same";
}

void other_build_merge(struct other_build *other,
                       const struct other_build *more)
{
    field_rows_merge(fields, other, more);
    for (size_t i = 0; i < more->n_tallies; i++) {
        other_build_count(other, more->tallies[i].signature,
                          more->tallies[i].runs, more->tallies[i].title);
    }
}

void other_build_put(struct sim_json_writer *json,
                     const struct other_build *other)
{
    if (other->node == NULL) {
        return;
    }
    sim_json_open_object(json, "against");
    field_rows_put(json, fields, other, NULL);
    sim_json_open_list(json, "only_there");
    for (size_t i = 0; i < other->n_tallies; i++) {
        field_rows_put_object(json, NULL, tally_fields, &other->tallies[i]);
    }
    sim_json_close_list(json);
    sim_json_close_object(json);
}

bool other_build_read(struct other_build *other, const cJSON *report)
{
    const cJSON *object = json_member(report, "against");
    JSON_FOR_EACH (item, json_member(object, "only_there")) {
        struct other_tally tally = {0};
        bool good = field_rows_read(item, tally_fields, &tally);
        other_build_count(other, tally.signature, tally.runs, tally.title);
        free(tally.title);
        if (!good) {
            return false;
        }
    }
    return object == NULL || field_rows_read(object, fields, other);
}

void other_build_clear(struct other_build *other)
{
    free(other->node);
    for (size_t i = 0; i < other->n_tallies; i++) {
        free(other->tallies[i].title);
    }
    free(other->tallies);
    strvec_free(&other->broken_rules);
    strvec_free(&other->stall_kinds);
}
