/* Why expectations were not met, and why there was no progress: which question
 * each of them puts to the recorder of a run (sim/explain/missed.h). */
#undef NDEBUG
#include <assert.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/check/checks.h"
#include "sim/explain/missed.h"
#include "sim/explain/story.h"
#include "sim/run/expect_internal.h"
#include "sim/run/internal.h"

static_assert(SIM_OBSTACLE_SIZE == SIM_WHY_LINE_SIZE, "a line of a story");

/* --- expectations --------------------------------------------------------- */

static const struct {
    const char *key; /* the last part of a pointer */
    enum sim_why_topic topic;
} topics[] = {
    {"elections_at_least", SIM_WHY_NO_LEADER},
    {"leader_within", SIM_WHY_NO_LEADER},
    {"new_leader_within", SIM_WHY_NO_LEADER},
    {"leader", SIM_WHY_OTHER_LEADER},
    {"elections_at_most", SIM_WHY_NEW_TERMS},
    {"terms_at_most", SIM_WHY_NEW_TERMS},
    {"commits_at_least", SIM_WHY_NO_COMMITS},
    {"commits_at_most", SIM_WHY_MANY_COMMITS},
    {"answers_at_least", SIM_WHY_NO_ANSWERS},
    {"reads_at_least", SIM_WHY_NO_READS},
    {"voters", SIM_WHY_MEMBERS},
};

const struct sim_expect_window *
simulation__window(const struct sim_scenario *scenario, const char *pointer,
                   const char **key)
{
    static const char whole[] = "/expect/";
    static const char during[] = "/expect/during/";
    *key = "";
    if (strncmp(pointer, during, sizeof during - 1) == 0) {
        char *end;
        unsigned long i = strtoul(pointer + sizeof during - 1, &end, 10);
        *key = *end == '/' ? end + 1 : "";
        return i < scenario->expect.n_during ? &scenario->expect.during[i]
                                             : &scenario->expect.whole;
    }
    if (strncmp(pointer, whole, sizeof whole - 1) == 0) {
        *key = pointer + sizeof whole - 1;
    }
    return &scenario->expect.whole;
}

/* The first entry in which the node's log is not as expected. */
static void ask_for_log(const struct sim_simulation *simulation,
                        const struct sim_expect_log *log,
                        struct sim_why_question *question)
{
    const struct sim_cluster *cluster = simulation->cluster;
    sim_tip tip = cluster->tips[log->node];
    question->topic = tip != SIM_NO_TIP ? SIM_WHY_LOG : SIM_WHY_ANYTHING;
    question->node = log->node;
    question->index = 1;
    while (tip != SIM_NO_TIP && question->index < log->n_terms) {
        sim_tip entry =
            sim_log_tree_ancestor(cluster->tree, tip, question->index);
        if (entry == SIM_NO_TIP ||
            sim_log_tree_position(cluster->tree, entry).term !=
                log->terms[question->index - 1]) {
            return;
        }
        question->index++;
    }
}

/* Why the event that a step waits for did not come. */
static void ask_for_event(const struct sim_trigger *trigger,
                          struct sim_why_question *question)
{
    switch (trigger->event) {
    case SIM_EVENT_LEADER_ELECTED:
        question->topic = trigger->node != SIM_NONE ? SIM_WHY_OTHER_LEADER
                                                    : SIM_WHY_NO_LEADER;
        question->node = trigger->node;
        break;
    case SIM_EVENT_TERM:
        question->topic = SIM_WHY_NO_LEADER;
        break;
    case SIM_EVENT_COMMITTED:
        question->topic = SIM_WHY_NO_COMMITS;
        question->count = trigger->index;
        break;
    case SIM_EVENT_STORED:
        question->topic = SIM_WHY_STRAGGLER;
        question->node = trigger->node;
        break;
    case SIM_EVENT_RESTARTED:
        question->node = trigger->node;
        break;
    case SIM_EVENT_SENT:
    case SIM_EVENT_RECEIVED:
    case SIM_EVENT_WRITING:
    case SIM_EVENT_CONFIGURED:
    case SIM_EVENT_RESTORED:
        break;
    }
}

const struct sim_fault *
simulation__step(const struct sim_simulation *simulation, const char *pointer)
{
    static const char faults[] = "/faults/";
    const struct sim_scenario *scenario = simulation->scenario;
    unsigned long i = strncmp(pointer, faults, sizeof faults - 1) == 0
                          ? strtoul(pointer + sizeof faults - 1, NULL, 10)
                          : scenario->n_faults;
    return i < scenario->n_faults ? &scenario->faults[i] : NULL;
}

/* A step of the script that never happened: what is in question is its event,
 * or the members if it asks for some. */
static void ask_for_step(const struct sim_simulation *simulation,
                         const char *pointer, struct sim_why_question *question)
{
    const struct sim_fault *step = simulation__step(simulation, pointer);
    if (step == NULL) {
        return;
    }
    uint64_t since_us = sim_faults_waits_since(
        simulation->faults, (uint32_t)(step - simulation->scenario->faults));
    if (since_us < question->until_us) {
        question->from_us = since_us;
        ask_for_event(&step->trigger, question);
    } else if (sim_action_is_wish(&step->action) &&
               step->action.kind != SIM_ACTION_TRANSFER &&
               !sim_faults_was_replaced(
                   simulation->faults,
                   (uint32_t)(step - simulation->scenario->faults))) {
        question->topic = SIM_WHY_MEMBERS;
    }
}

/* So many were expected in the window. */
static uint64_t answers_of(const struct sim_scenario *scenario,
                           const struct sim_expect_window *window)
{
    const struct sim_expect_answers *answers = scenario->expect_answers;
    while (answers != NULL && answers->window != window) {
        answers = answers->next;
    }
    return answers != NULL ? answers->at_least : 0;
}

static struct sim_why_question
question_of(const struct sim_simulation *simulation, uint32_t number)
{
    const struct sim_scenario *scenario = simulation->scenario;
    const char *pointer = simulation->result.unmet[number].pointer;
    const char *key;
    const struct sim_expect_window *window =
        simulation__window(scenario, pointer, &key);
    struct sim_why_question question = {
        .topic = SIM_WHY_ANYTHING,
        .from_us = window->from_us,
        .until_us = window->until_us < scenario->duration_us
                        ? window->until_us
                        : scenario->duration_us,
    };
    if (simulation->cluster->now_us < question.until_us) {
        question.until_us = simulation->cluster->now_us; /* it ended before */
    }
    for (size_t i = 0; i < sizeof topics / sizeof *topics; i++) {
        if (strcmp(key, topics[i].key) == 0) {
            question.topic = topics[i].topic;
        }
    }
    question.count =
        question.topic == SIM_WHY_MANY_COMMITS ? window->commits_at_most
        : question.topic == SIM_WHY_NO_READS   ? window->reads_at_least
        : question.topic == SIM_WHY_NO_ANSWERS ? answers_of(scenario, window)
                                               : window->commits_at_least;
    question.bandwidth = scenario->network.bandwidth;
    if (question.topic == SIM_WHY_OTHER_LEADER) {
        question.node = window->leader;
    }
    uint64_t within_us = strcmp(key, "leader_within") == 0
                             ? window->leader_within_us
                         : strcmp(key, "new_leader_within") == 0
                             ? sim_expect_new_leader_us(window)
                             : SIM_UNLIMITED;
    if (within_us < question.until_us - question.from_us) {
        question.until_us = window->from_us + within_us;
    }
    struct sim_wait_counts counts;
    if (sim_expect_waited(simulation->expect, pointer, &question.waited_from_us,
                          &question.waited_until_us, &counts)) {
        question.topic = SIM_WHY_SLOW_ANSWER;
    }
    unsigned long log = strncmp(key, "log/", 4) == 0
                            ? strtoul(key + 4, NULL, 10)
                            : window->n_logs;
    if (log < window->n_logs) {
        ask_for_log(simulation, &window->logs[log], &question);
    }
    ask_for_step(simulation, pointer, &question);
    return question;
}

/* --- progress ------------------------------------------------------------- */

/* What the checker says of clients and leaders, by which check it was. */
static struct sim_why_question
question_of_progress(const struct sim_simulation *simulation)
{
    const struct sim_cluster *cluster = simulation->cluster;
    struct sim_why_question question = {
        .topic = SIM_WHY_NO_COMMITS,
        .from_us = simulation->progress.since_us,
        .until_us = simulation->result.violation.time_us,
        .count = 1,
    };
    switch (sim_checker_failed(cluster->checker)) {
    case SIM_CHECK_LEADERS_DO_NOT_STAY:
        question.topic = SIM_WHY_NEW_TERMS;
        question.from_us = simulation->served.since_us;
        break;
    case SIM_CHECK_CLIENTS_NOT_SERVED:
        question.from_us = simulation->counted
                               ? simulation->last_requests.asked_us
                               : simulation->served.since_us;
        if (strstr(simulation->result.violation.text, " read") != NULL) {
            question.topic = SIM_WHY_NO_READS;
        }
        break;
    default:
        if (cluster->leader == SIM_NONE) {
            question.topic = SIM_WHY_NO_LEADER;
        } else if (simulation->progress.committed) {
            question.topic = simulation->progress.straggler != SIM_NONE
                                 ? SIM_WHY_STRAGGLER
                                 : SIM_WHY_ANYTHING;
            question.node = simulation->progress.straggler;
        }
        break;
    }
    return question;
}

static bool lacks_progress(const struct sim_simulation *simulation)
{
    const struct sim_result *result = &simulation->result;
    return result->violated && result->violation.property == SIM_PROGRESS;
}

/* -------------------------------------------------------------------------- */

static bool tells_of_loss(const char *text)
{
    return strstr(text, "lost") != NULL || strstr(text, " arrive") != NULL;
}

/* Where messages are lost by the scenario's own rules or links, and not by a
 * fault, they are named. */
static void add_rule(const struct sim_simulation *simulation,
                     char text[SIM_OBSTACLE_SIZE])
{
    const struct sim_scenario *scenario = simulation->scenario;
    size_t used = strlen(text);
    for (uint32_t i = 0; i < scenario->n_links; i++) {
        const struct sim_link_override *link = &scenario->links[i];
        if (link->has_drop && link->settings.drop_ppm > 0 &&
            tells_of_loss(text)) {
            snprintf(text + used, SIM_OBSTACLE_SIZE - used,
                     "; /network/links/%" PRIu32 " loses %g%% of its messages",
                     i, link->settings.drop_ppm / 1e4);
            return;
        }
    }
    for (uint32_t i = 0; i < scenario->n_rules; i++) {
        if (scenario->rules[i].lost && tells_of_loss(text) &&
            sim_network_has_used(simulation->cluster->network, i)) {
            snprintf(text + used, SIM_OBSTACLE_SIZE - used,
                     "; the rule /network/messages/%" PRIu32 " loses messages",
                     i);
            return;
        }
    }
}

/* Clients spent much of their time with servers that did not answer. */
static void add_silence(const struct sim_simulation *simulation,
                        const struct sim_why_question *question,
                        char text[SIM_OBSTACLE_SIZE])
{
    const struct sim_workload *workload = &simulation->scenario->workload;
    size_t used = strlen(text);
    uint64_t turned = 0;
    for (uint32_t node = 1; node <= simulation->cluster->n; node++) {
        turned += simulation->result.silent[node];
    }
    bool asks = question->topic == SIM_WHY_NO_ANSWERS ||
                question->topic == SIM_WHY_NO_READS ||
                question->topic == SIM_WHY_NO_COMMITS;
    uint64_t time_us = question->until_us - question->from_us;
    bool waited = strstr(text, " waited ") != NULL; /* for answers that came */
    if (asks && waited &&
        simulation__tell_impatience(simulation->scenario, text)) {
        return;
    }
    if (asks && waited &&
        turned * workload->timeout_us > time_us * workload->clients / 4) {
        char patience[EXPECT_DURATION_SIZE];
        snprintf(text + used, SIM_OBSTACLE_SIZE - used,
                 "; clients wait %s for a server that does not answer, before "
                 "they turn to another (\"timeout\"): that often in this run: "
                 "%" PRIu64,
                 expect__duration(workload->timeout_us, patience), turned);
    }
}

/* Of the link that matters for a single node. */
static void set_bandwidth(const struct sim_cluster *cluster,
                          struct sim_why_question *question)
{
    uint32_t node = question->node;
    if (question->topic == SIM_WHY_MEMBERS) {
        node = sim_set_next(&sim_cluster_members(cluster)->learners, SIM_NONE);
    } else if (question->topic != SIM_WHY_STRAGGLER) {
        return;
    }
    question->bandwidth =
        node == SIM_NONE || node == cluster->leader ||
                cluster->leader == SIM_NONE
            ? 0
            : sim_network_bandwidth(cluster->network, cluster->leader, node);
}

bool sim_simulation_tell_obstacle(const struct sim_simulation *simulation,
                                  uint32_t number, char text[SIM_OBSTACLE_SIZE])
{
    const struct sim_result *result = &simulation->result;
    const struct sim_recorder *rec = simulation->cluster->recorder;
    struct sim_why_question question;
    text[0] = '\0';
    if (rec == NULL) {
        return false;
    }
    if (number < result->n_unmet) {
        question = question_of(simulation, number);
        simulation__tell_counts(simulation, result->unmet[number].pointer,
                                text);
    } else if (number == SIM_OBSTACLE_TO_PROGRESS &&
               lacks_progress(simulation)) {
        question = question_of_progress(simulation);
    } else {
        return false;
    }
    if (question.topic == SIM_WHY_ANYTHING && question.node != SIM_NONE &&
        simulation->cluster->machines[question.node].refused) {
        snprintf(text, SIM_OBSTACLE_SIZE,
                 "node %" PRIu32 " refused to start from its corrupted disk",
                 question.node);
    }
    set_bandwidth(simulation->cluster, &question);
    if (text[0] == '\0') {
        sim_why_obstacle(rec, &question, text);
    }
    add_rule(simulation, text);
    add_silence(simulation, &question, text);
    if (question.topic == SIM_WHY_SLOW_ANSWER) {
        simulation__tell_reasons(simulation, result->unmet[number].pointer,
                                 text);
    }
    return text[0] != '\0';
}

bool sim_simulation_tell_missed(const struct sim_simulation *simulation,
                                size_t max_lines, struct sim_why_story *story)
{
    struct sim_why_question questions[SIM_MAX_UNMET];
    const struct sim_result *result = &simulation->result;
    if (simulation->cluster->recorder == NULL || result->n_unmet == 0) {
        return false;
    }
    for (uint32_t i = 0; i < result->n_unmet; i++) {
        questions[i] = question_of(simulation, i);
    }
    sim_why_tell_missed(simulation->cluster->recorder, questions, result->n_unmet,
                        max_lines, story);
    why__add_breach(simulation->cluster->recorder,
                       simulation->scenario->expect.keeps_rules, story);
    return true;
}

void simulation__tell_standstill(const struct sim_simulation *simulation,
                                 size_t max_lines, struct sim_why_story *story)
{
    if (lacks_progress(simulation)) {
        struct sim_why_question question = question_of_progress(simulation);
        sim_why_add_missed(simulation->cluster->recorder, &question, max_lines,
                           story);
    }
}
