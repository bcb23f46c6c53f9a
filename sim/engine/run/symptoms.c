#include "sim/engine/run/symptoms.h"

#include "sim/checks/safety/checks.h"
#include "sim/engine/run/internal.h"
#include "sim/explain/record/recorder.h"
#include "sim/explain/why/explanation.h"
#include "sim/explain/why/symptoms.h"
#include "sim/scenario/action_table.h"

/* Returns the symptom as which a missing event is diagnosed. */
static enum sim_symptom_kind symptom_of_event(const struct sim_trigger *trigger)
{
    switch (trigger->event) {
    case SIM_EVENT_LEADER_ELECTED:
        return trigger->node != SIM_NONE ? SIM_SYMPTOM_OTHER_LEADER
                                         : SIM_SYMPTOM_FEW_ELECTIONS;
    case SIM_EVENT_TERM:
        return SIM_SYMPTOM_FEW_ELECTIONS;
    case SIM_EVENT_COMMITTED:
        return SIM_SYMPTOM_FEW_COMMITS;
    case SIM_EVENT_STORED:
        return SIM_SYMPTOM_STRAGGLER;
    case SIM_EVENT_SENT:
    case SIM_EVENT_RECEIVED:
        return trigger->message == SIM_MESSAGE_INSTALL_REQUEST
                   ? SIM_SYMPTOM_FEW_INSTALLS
                   : SIM_SYMPTOM_NO_MESSAGE;
    case SIM_EVENT_RESTORED:
        return SIM_SYMPTOM_FEW_INSTALLS;
    case SIM_EVENT_CONFIGURED:
        return trigger->has_joint && trigger->joint ? SIM_SYMPTOM_NOT_JOINT
                                                    : SIM_SYMPTOM_NONE;
    case SIM_EVENT_RESTARTED:
    case SIM_EVENT_STEPPED:
    case SIM_EVENT_SYNCING:
    case SIM_EVENT_WRITING:
    case SIM_EVENT_PROGRESS:
        break;
    }
    return SIM_SYMPTOM_NONE;
}

struct sim_symptom
simulation__symptom_of_fault(const struct sim_simulation *simulation,
                             uint32_t number)
{
    const struct sim_fault *step = &simulation->scenario->faults[number];
    uint64_t since_us = sim_faults_waits_since(simulation->faults, number);
    struct sim_symptom symptom = {.time = {0, SIM_UNLIMITED}};
    if (since_us < simulation->scenario->duration_us) {
        symptom.kind = symptom_of_event(&step->trigger);
        symptom.time.from_us = since_us;
        symptom.node = step->trigger.node;
        symptom.trigger = &step->trigger;
    } else if (sim_action_effect(&step->action) == SIM_EFFECT_MEMBERS &&
               !sim_faults_was_replaced(simulation->faults, number)) {
        symptom.kind = SIM_SYMPTOM_MEMBERS;
    }
    return symptom;
}

/* Returns the symptom of an unmet expectation, limited to the run's time. */
static struct sim_symptom question_of(const struct sim_simulation *simulation,
                                      uint32_t number)
{
    struct sim_symptom symptom = simulation->symptoms[number];
    struct sim_interval *time = &symptom.time;
    /* What was seen at the end includes the step that stopped the run. */
    bool at_end = symptom.kind == SIM_SYMPTOM_OTHER_LEADER ||
                  symptom.kind == SIM_SYMPTOM_MEMBERS ||
                  symptom.kind == SIM_SYMPTOM_LOG;
    /* A request may end after the "duration". */
    uint64_t end_us =
        simulation->cluster->now_us < simulation->scenario->duration_us ||
                symptom.kind == SIM_SYMPTOM_REQUEST
            ? simulation->cluster->now_us + at_end
            : simulation->scenario->duration_us;
    time->until_us = time->until_us < end_us ? time->until_us : end_us;
    time->from_us =
        time->from_us < time->until_us ? time->from_us : time->until_us;
    return symptom;
}

/* Returns the symptom of a violation of progress, or NULL. */
static const struct sim_symptom *
question_of_progress(const struct sim_simulation *simulation)
{
    const struct sim_symptom *missed = &simulation->progress.missed;
    bool is_of_progress = missed->stalls && simulation->result.violated &&
                          simulation->result.violation.property == SIM_PROGRESS;
    return is_of_progress ? missed : NULL;
}

struct sim_symptom
sim_simulation_symptom(const struct sim_simulation *simulation, uint32_t number)
{
    const struct sim_symptom *progress = question_of_progress(simulation);
    if (number < simulation->result.n_unmet) {
        return question_of(simulation, number);
    }
    return number == SIM_OBSTACLE_TO_PROGRESS && progress != NULL
               ? *progress
               : (struct sim_symptom){.kind = SIM_SYMPTOM_NONE};
}

void sim_simulation_keep_contents(struct sim_simulation *simulation)
{
    struct sim_recorder *rec = simulation->cluster->recorder;
    if (rec != NULL) {
        rec->keeps_contents = true;
    }
}

uint32_t sim_first_miss(const struct sim_run_result *result)
{
    for (uint32_t i = 0; i < result->n_unmet; i++) {
        if (result->unmet_kinds[i] == SIM_UNMET_STEP) {
            return i;
        }
    }
    return 0;
}

static bool has_tables(const struct sim_symptom *symptom)
{
    return symptom->stalls || symptom->kind != SIM_SYMPTOM_NONE;
}

struct sim_tables sim_simulation_tables(const struct sim_simulation *simulation,
                                        struct sim_tables_form form)
{
    const struct sim_run_result *result = &simulation->result;
    const struct sim_cluster *cluster = simulation->cluster;
    const struct sim_symptom symptom = sim_simulation_symptom(
        simulation,
        result->violated ? SIM_OBSTACLE_TO_PROGRESS : sim_first_miss(result));
    if (cluster->recorder != NULL && has_tables(&symptom)) {
        return sim_tables_of_symptom(cluster->recorder, &symptom, form);
    }
    if (cluster->recorder != NULL && result->violated) {
        return sim_tables_of_violation(
            cluster->recorder, simulation->clients, &result->violation,
            sim_checker_evidence(cluster->checker), form);
    }
    return (struct sim_tables){.decimals = 0};
}

uint64_t sim_simulation_rule_step(const struct sim_simulation *simulation)
{
    return simulation->rule_step;
}

bool sim_simulation_write_tables(const struct sim_simulation *simulation,
                                 uint32_t number, char *text, size_t size)
{
    const struct sim_recorder *rec = simulation->cluster->recorder;
    const struct sim_symptom symptom =
        sim_simulation_symptom(simulation, number);
    text[0] = '\0';
    if (rec != NULL && has_tables(&symptom)) {
        /* Programs read this text, so its times are exact. */
        struct sim_tables tables = sim_tables_of_symptom(
            rec, &symptom,
            (struct sim_tables_form){SIM_TABLES_BRIEF, SIM_EXACT_DECIMALS});
        sim_tables_write(&tables, SIM_TABLES_EVENTS, text, size);
        sim_tables_clear(&tables);
    }
    return text[0] != '\0';
}

bool sim_simulation_tell_obstacle(const struct sim_simulation *simulation,
                                  uint32_t number, char text[SIM_OBSTACLE_SIZE])
{
    return sim_simulation_write_tables(simulation, number, text,
                                       SIM_OBSTACLE_SIZE);
}

bool sim_simulation_tell_missed(const struct sim_simulation *simulation,
                                size_t max_lines, struct sim_why_story *story)
{
    struct sim_symptom symptoms[SIM_MAX_UNMET];
    const struct sim_run_result *result = &simulation->result;
    if (simulation->cluster->recorder == NULL || result->n_unmet == 0) {
        return false;
    }
    for (uint32_t i = 0; i < result->n_unmet; i++) {
        symptoms[i] = question_of(simulation, i);
    }
    if (result->rule != NULL && result->n_unmet == 1) {
        why__explain_first_violation(simulation->cluster->recorder, max_lines,
                                     story);
    } else {
        why__explain_symptoms(simulation->cluster->recorder, symptoms,
                              result->n_unmet, max_lines, story);
        why__add_rule_violation(simulation->cluster->recorder,
                                simulation->scenario->expect.keeps_rules,
                                story);
    }
    why__list_rule_violation(max_lines, story);
    return true;
}

void simulation__explain_stall(const struct sim_simulation *simulation,
                               size_t max_lines, struct sim_why_story *story)
{
    const struct sim_symptom *symptom = question_of_progress(simulation);
    if (symptom != NULL) {
        why__add_symptom(simulation->cluster->recorder, symptom, max_lines,
                         story);
    }
}
