#include "sim/engine/run/records.h"

#include <assert.h>
#include <string.h>

#include "sim/checks/rules/rules.h"
#include "sim/checks/safety/checks.h"
#include "sim/engine/run/internal.h"
#include "sim/engine/run/symptoms.h"
#include "sim/explain/record/queries.h"
#include "sim/explain/stall/rejections.h"
#include "sim/explain/why/columns.h"
#include "sim/explain/why/doubts.h"
#include "sim/explain/why/evidence_json.h"
#include "sim/explain/why/stall_summary.h"

const struct sim_recorder *
sim_simulation_recorder(const struct sim_simulation *simulation)
{
    assert(simulation->cluster->recorder != NULL);
    return simulation->cluster->recorder;
}

void sim_simulation_put_part(const struct sim_simulation *simulation,
                             uint64_t from_us, uint64_t to_us,
                             struct sim_json_writer *json, const char *name)
{
    const struct sim_cluster *cluster = simulation->cluster;
    assert(cluster->recorder != NULL);
    sim_json_open_object(json, name);
    sim_json_put_number(json, "from_us", from_us);
    sim_json_put_number(json, "end_us", to_us);
    sim_json_put_number(json, "whole_us", cluster->now_us);
    sim_why_put_columns(cluster->recorder, simulation->clients, from_us, to_us,
                        json);
    sim_json_close_object(json);
}

void sim_simulation_put_records(const struct sim_simulation *simulation,
                                struct sim_json_writer *json, const char *name)
{
    sim_simulation_put_part(simulation, 0, simulation->cluster->now_us, json,
                            name);
}

void sim_simulation_put_timers(const struct sim_simulation *simulation,
                               struct sim_json_writer *json, const char *name)
{
    sim_why_put_timers(simulation->cluster->recorder, json, name);
}

void sim_simulation_put_evidence(const struct sim_simulation *simulation,
                                 const struct sim_why_story *story,
                                 struct sim_json_writer *json, const char *name)
{
    const struct sim_run_result *result = &simulation->result;
    struct sim_tables tables = sim_simulation_tables(
        simulation,
        (struct sim_tables_form){SIM_TABLES_USUAL, SIM_EXACT_DECIMALS});
    struct why_case failure = {.rec = simulation->cluster->recorder,
                               .clients = simulation->clients,
                               .story = story,
                               .tables = &tables};
    bool is_stopped =
        result->violated || result->verdict == SIM_VERDICT_CONTRACT;
    const struct sim_symptom symptom =
        sim_simulation_symptom(simulation, is_stopped ? SIM_OBSTACLE_TO_PROGRESS
                                                      : sim_first_miss(result));
    if (result->violated) {
        failure.evidence = *sim_checker_evidence(simulation->cluster->checker);
    }
    if (symptom.time.until_us > 0 && (is_stopped || result->rule == NULL)) {
        failure.symptom = &symptom;
    }
    why__put_case(&failure, json, name);
    sim_tables_clear(&tables);
}

void sim_simulation_blame(const struct sim_simulation *simulation,
                          const struct sim_why_story *story,
                          struct sim_blame *blame)
{
    const struct sim_run_result *result = &simulation->result;
    sim_why_blame(simulation->cluster->recorder, story,
                  result->violated ? &result->violation : NULL, blame);
    if (result->violated) {
        sim_why_blame_harm(simulation->cluster->recorder,
                           sim_checker_evidence(simulation->cluster->checker),
                           blame);
    }
    sim_why_doubt(simulation->cluster->recorder, story, blame);

    const struct sim_symptom symptom =
        sim_simulation_symptom(simulation, SIM_OBSTACLE_TO_PROGRESS);
    if (symptom.stalls) {
        blame->summary =
            sim_stall_summarize(simulation->cluster->recorder, &symptom);
    }
}

/* Returns the step that began what the record shows. A kit shows a change only
 * when the thread that made it has finished waiting for the disk. */
static uint64_t first_step_of(const struct sim_recorder *rec, uint32_t record)
{
    const struct rec_record *r = sim_rec_get(rec, record);
    while (rec->machines[r->node].traits.makes_calls && r->kind == REC_STEP &&
           r->input == SIM_INPUT_WRITTEN) {
        r = sim_rec_get(rec, r->before);
    }
    return r->step;
}

/* Returns the first record that fails the rule's check, or REC_NONE. */
static uint32_t first_breach(const struct sim_recorder *rec, const char *rule)
{
    uint32_t first = REC_NONE;
    for (uint32_t at = 0; at < rec->n_records && first == REC_NONE; at++) {
        const struct sim_rule *broken = sim_rules_check_record(rec, at, NULL);
        first = broken != NULL && strcmp(broken->name, rule) == 0 ? at : first;
    }
    for (uint32_t i = 0; i < rec->n_messages && rec->messages[i].made < first;
         i++) {
        const struct sim_rule *broken = sim_rules_check_message(rec, i, NULL);
        if (broken != NULL && strcmp(broken->name, rule) == 0) {
            first = rec->messages[i].made;
        }
    }
    return first;
}

uint64_t
sim_simulation_first_rule_violation(const struct sim_simulation *simulation,
                                    const char *rule)
{
    const struct sim_recorder *rec = simulation->cluster->recorder;
    uint64_t ignored = strcmp(rule, SIM_RULE_OF_REJECTIONS) == 0
                           ? sim_stall_first_ignored_rejection(rec)
                           : 0;
    if (ignored > 0) {
        return ignored;
    }
    uint32_t first = first_breach(rec, rule);
    return first != REC_NONE ? first_step_of(rec, first) : 0;
}

bool sim_simulation_breaks_rule(const struct sim_simulation *simulation,
                                const char *rule)
{
    return first_breach(simulation->cluster->recorder, rule) != REC_NONE;
}
