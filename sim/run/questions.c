/* Asks the diagnosis of stalls why expectations were not met and why there was
 * no progress, and puts the answers into words. */
#include "sim/run/questions.h"

#include "sim/explain/missed.h"
#include "sim/explain/obstacles.h"
#include "sim/explain/story.h"
#include "sim/run/internal.h"

/* Returns the topic under which a missing event is diagnosed. */
static enum sim_topic topic_of_event(const struct sim_trigger *trigger)
{
    switch (trigger->event) {
    case SIM_EVENT_LEADER_ELECTED:
        return trigger->node != SIM_NONE ? SIM_TOPIC_OTHER_LEADER
                                         : SIM_TOPIC_FEW_ELECTIONS;
    case SIM_EVENT_TERM:
        return SIM_TOPIC_FEW_ELECTIONS;
    case SIM_EVENT_COMMITTED:
        return SIM_TOPIC_FEW_COMMITS;
    case SIM_EVENT_STORED:
        return SIM_TOPIC_STRAGGLER;
    case SIM_EVENT_SENT:
    case SIM_EVENT_RECEIVED:
        return trigger->message == SIM_MESSAGE_INSTALL_REQUEST
                   ? SIM_TOPIC_FEW_INSTALLS
                   : SIM_TOPIC_NO_MESSAGE;
    case SIM_EVENT_RESTORED:
        return SIM_TOPIC_FEW_INSTALLS;
    case SIM_EVENT_CONFIGURED:
        return trigger->has_joint && trigger->joint ? SIM_TOPIC_NOT_JOINT
                                                    : SIM_TOPIC_NONE;
    case SIM_EVENT_RESTARTED:
    case SIM_EVENT_WRITING:
    case SIM_EVENT_PROGRESS:
        break;
    }
    return SIM_TOPIC_NONE;
}

struct sim_question
simulation__question_of_step(const struct sim_simulation *simulation,
                             uint32_t number)
{
    const struct sim_fault *step = &simulation->scenario->faults[number];
    uint64_t since_us = sim_faults_waits_since(simulation->faults, number);
    struct sim_question question = {.time = {0, SIM_UNLIMITED}};
    if (since_us < simulation->scenario->duration_us) {
        question.topic = topic_of_event(&step->trigger);
        question.time.from_us = since_us;
        question.count = step->trigger.index;
        question.node = step->trigger.node;
        question.trigger = &step->trigger;
    } else if (sim_action_effect(&step->action) == SIM_EFFECT_MEMBERS &&
               !sim_faults_was_replaced(simulation->faults, number)) {
        question.topic = SIM_TOPIC_MEMBERS;
    }
    return question;
}

/* Returns the question of an unmet expectation, limited to the run's time. */
static struct sim_question question_of(const struct sim_simulation *simulation,
                                       uint32_t number)
{
    struct sim_question question = simulation->questions[number];
    struct sim_interval *time = &question.time;
    /* What was seen at the end includes the step that stopped the run. */
    bool at_end = question.topic == SIM_TOPIC_OTHER_LEADER ||
                  question.topic == SIM_TOPIC_MEMBERS ||
                  question.topic == SIM_TOPIC_LOG;
    uint64_t end_us =
        simulation->cluster->now_us < simulation->scenario->duration_us
            ? simulation->cluster->now_us + at_end
            : simulation->scenario->duration_us;
    time->until_us = time->until_us < end_us ? time->until_us : end_us;
    time->from_us =
        time->from_us < time->until_us ? time->from_us : time->until_us;
    return question;
}

/* Returns the question of a violation of progress, or NULL. */
static const struct sim_question *
question_of_progress(const struct sim_simulation *simulation)
{
    const struct sim_question *missed = &simulation->progress.missed;
    bool is_of_progress = missed->stalls && simulation->result.violated &&
                          simulation->result.violation.property == SIM_PROGRESS;
    return is_of_progress ? missed : NULL;
}

void sim_simulation_diagnose(const struct sim_simulation *simulation,
                             uint32_t number, struct sim_question *question,
                             struct sim_diagnosis *diagnosis)
{
    const struct sim_question *progress = question_of_progress(simulation);
    *question = (struct sim_question){.topic = SIM_TOPIC_NONE};
    diagnosis->count = 0;
    if (number < simulation->result.n_unmet) {
        *question = question_of(simulation, number);
    } else if (number == SIM_OBSTACLE_TO_PROGRESS && progress != NULL) {
        *question = *progress;
    }
    if (simulation->cluster->recorder != NULL) {
        sim_stall_diagnose(&simulation->watch, question, diagnosis);
    }
}

uint64_t sim_simulation_step_of_breach(const struct sim_simulation *simulation)
{
    return simulation->step_of_breach;
}

bool sim_simulation_tell_obstacle(const struct sim_simulation *simulation,
                                  uint32_t number, char text[SIM_OBSTACLE_SIZE])
{
    struct sim_text words = sim_text_in(text, SIM_OBSTACLE_SIZE);
    struct sim_question question;
    struct sim_diagnosis diagnosis;
    sim_simulation_diagnose(simulation, number, &question, &diagnosis);
    why__add_causes(&words, simulation->cluster->recorder, &diagnosis, false);
    return diagnosis.count > 0;
}

bool sim_simulation_tell_missed(const struct sim_simulation *simulation,
                                size_t max_lines, struct sim_why_story *story)
{
    struct sim_question questions[SIM_MAX_UNMET];
    const struct sim_result *result = &simulation->result;
    if (simulation->cluster->recorder == NULL || result->n_unmet == 0) {
        return false;
    }
    for (uint32_t i = 0; i < result->n_unmet; i++) {
        questions[i] = question_of(simulation, i);
    }
    if (result->rule != NULL && result->n_unmet == 1) {
        why__tell_first_breach(simulation->cluster->recorder, max_lines, story);
    } else {
        why__tell_missed(&simulation->watch, questions, result->n_unmet,
                         max_lines, story);
        why__add_breach(simulation->cluster->recorder,
                        simulation->scenario->expect.keeps_rules, story);
    }
    why__list_breach(max_lines, story);
    return true;
}

void simulation__tell_standstill(const struct sim_simulation *simulation,
                                 size_t max_lines, struct sim_why_story *story)
{
    const struct sim_question *question = question_of_progress(simulation);
    if (question != NULL) {
        why__add_missed(&simulation->watch, question, max_lines, story);
    }
}
