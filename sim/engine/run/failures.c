#include "sim/engine/run/failures.h"

#include <inttypes.h>
#include <string.h>

#include "sim/base/text.h"
#include "sim/checks/expect/expect.h"
#include "sim/checks/expect/listing.h"
#include "sim/checks/expect/requests.h"
#include "sim/checks/rules/rules.h"
#include "sim/checks/safety/checker.h"
#include "sim/engine/run/internal.h"
#include "sim/engine/run/records.h"
#include "sim/explain/why/blame.h"
#include "sim/explain/why/explanation.h"
#include "sim/explain/why/why.h"
#include "sim/scenario/keys.h"

/* A rule can take longer over a flood of messages than the run did. So a run
 * that a limit has stopped is checked only if it has at most so many steps. */
#define MAX_STOPPED_STEPS 200000u

/* --- rules ---------------------------------------------------------------- */

/* A line ends with what was wrong, so one that does not fit into `room` bytes
 * loses words from its middle. */
static void put_both_ends(struct sim_text *text, const char *line, size_t room)
{
    static const char gap[] = " ...";
    size_t length = strlen(line);
    if (length < room) {
        sim_text_put(text, line);
        return;
    }
    size_t head = room / 3;
    while (head > 0 && line[head] != ' ') {
        head--;
    }
    const char *tail = line + length - (room - head - sizeof gap);
    tail += strcspn(tail, " ");
    sim_text_add(text, "%.*s%s%s", (int)head, line, gap, tail);
}

static struct sim_unmet describe_breach(const struct sim_why_line *line,
                                        const char *rule)
{
    struct sim_unmet unmet = {.pointer = "/expect/keeps_rules"};
    struct sim_text text = sim_text_in(unmet.text, sizeof unmet.text);
    sim_text_add(&text, "step %" PRIu64 " breaks the rule %s: node %u ",
                 line->step, rule, line->node);
    put_both_ends(&text, line->text, sizeof unmet.text - text.size);
    return unmet;
}

void simulation__find_breaches(struct sim_simulation *simulation)
{
    const struct sim_recorder *rec = simulation->cluster->recorder;
    struct sim_rule_violation violations[SIM_MAX_BREACHES];
    if (!simulation->scenario->expect.keeps_rules || rec == NULL ||
        simulation->cluster->traits.hides_log) {
        return;
    }
    simulation->n_breaches = (uint32_t)sim_rules_find_violations(
        rec, true, violations, SIM_MAX_BREACHES);
    for (uint32_t i = 0; i < simulation->n_breaches; i++) {
        const char *rule = violations[i].rule->name;
        struct sim_why_line line;
        why__explain_rule_violation(rec, &violations[i], &line);
        simulation->breaches[i] =
            (struct simulation_breach){{rule, line.time_us, line.node},
                                       line.step,
                                       describe_breach(&line, rule)};
    }
}

/* Returns the name of the rule that the run's end is traced to, or "". */
static const char *guilty_rule(struct sim_simulation *simulation)
{
    struct sim_why_story story;
    struct sim_blame blame = {.rule = NULL};
    if (sim_simulation_tell_why(simulation, 0, &story)) {
        sim_simulation_blame(simulation, &story, &blame);
        sim_why_story_free(&story);
    }
    return blame.led_there && blame.rule != NULL ? blame.rule : "";
}

void simulation__drop_guilty_breach(struct sim_simulation *simulation)
{
    const char *guilty = NULL;
    uint32_t n_kept = 0;
    for (uint32_t i = 0; i < simulation->n_breaches; i++) {
        const struct sim_broken_rule *broken = &simulation->breaches[i].broken;
        if (broken->time_us == simulation->cluster->now_us) {
            continue;
        }
        guilty = guilty != NULL ? guilty : guilty_rule(simulation);
        if (strcmp(broken->rule, guilty) != 0) {
            simulation->breaches[n_kept++] = simulation->breaches[i];
        }
    }
    simulation->n_breaches = n_kept;
}

/* --- expectations --------------------------------------------------------- */

static bool is_upper_bound(const char *key)
{
    const struct sim_key *row = sim_key_find(sim_phrase("expect.%s", key).text);
    return row != NULL && row->is_upper_bound;
}

/* A stall misses what the whole run should have achieved, and a violation of
 * another property misses the expected one. Both say nothing more. A limit that
 * the run has exceeded does.  */
static bool follows_from_end(const struct sim_run_result *result,
                             const char *pointer)
{
    if (strcmp(pointer, "/expect/violation") == 0) {
        return result->violated || result->verdict != SIM_VERDICT_UNEXPECTED;
    }
    bool is_of_whole_run =
        strncmp(pointer, "/expect/", strlen("/expect/")) == 0 &&
        strncmp(pointer, "/expect/during/", strlen("/expect/during/")) != 0;
    return is_of_whole_run && !is_upper_bound(pointer + strlen("/expect/")) &&
           result->violated && result->violation.property == SIM_PROGRESS;
}

static void add_miss(struct sim_failures *failures, const char *pointer,
                     const char *text)
{
    if (failures->n_misses < SIM_MAX_UNMET) {
        struct sim_unmet *miss = &failures->misses[failures->n_misses++];
        struct sim_text room = sim_text_in(miss->pointer, sizeof miss->pointer);
        sim_text_put(&room, pointer);
        room = sim_text_in(miss->text, sizeof miss->text);
        sim_text_put(&room, text);
    }
}

/* Returns whether the run's verdict has not looked at its expectations. */
static bool is_stopped(const struct sim_run_result *result)
{
    return result->verdict != SIM_VERDICT_AS_EXPECTED &&
           result->verdict != SIM_VERDICT_UNEXPECTED;
}

static void list_misses_before_stop(struct sim_simulation *simulation,
                                    struct sim_failures *failures)
{
    struct sim_expect_sample last = simulation__sample_of(simulation);
    struct sim_expect_miss misses[SIM_EXPECT_MAX_MISSES];
    uint32_t count = sim_expect_finish(
        simulation->expect, simulation->cluster->now_us, &last, NULL, misses);
    for (uint32_t i = 0; i < count; i++) {
        if (!misses[i].is_cut_short &&
            !follows_from_end(&simulation->result, misses[i].pointer)) {
            add_miss(failures, misses[i].pointer, misses[i].text);
        }
    }

    struct sim_expectations requests = {.items = NULL};
    sim_request_checks_list(simulation->requests, false, &requests);
    for (size_t i = 0; i < requests.count; i++) {
        const struct sim_expectation *item = &requests.items[i];
        if (item->result == SIM_EXPECTATION_MISSED) {
            add_miss(failures, item->pointer.text, item->text);
        }
    }
    sim_expectations_clear(&requests);
}

static void list_misses(const struct sim_run_result *result,
                        struct sim_failures *failures)
{
    for (uint32_t i = 0; i < result->n_unmet; i++) {
        const struct sim_unmet *unmet = &result->unmet[i];
        if (result->unmet_kinds[i] != SIM_UNMET_CUT_SHORT &&
            strcmp(unmet->pointer, "/expect/keeps_rules") != 0 &&
            !follows_from_end(result, unmet->pointer)) {
            add_miss(failures, unmet->pointer, unmet->text);
        }
    }
}

void sim_simulation_list_failures(struct sim_simulation *simulation,
                                  struct sim_failures *failures)
{
    const struct sim_run_result *result = &simulation->result;
    const struct sim_expect *expect = &simulation->scenario->expect;
    failures->is_violation_expected =
        result->violated && expect->violation &&
        expect->property == result->violation.property;
    failures->n_misses = failures->n_rules = 0;
    if (result->verdict == SIM_VERDICT_RUNNING) {
        return;
    }

    if (!is_stopped(result)) {
        list_misses(result, failures);
    } else {
        list_misses_before_stop(simulation, failures);
        if (result->verdict == SIM_VERDICT_CONTRACT) {
            simulation__find_breaches(simulation);
            simulation__drop_guilty_breach(simulation);
        } else if (result->steps <= MAX_STOPPED_STEPS) {
            simulation__find_breaches(simulation);
        }
    }
    for (uint32_t i = 0; i < simulation->n_breaches; i++) {
        const struct simulation_breach *breach = &simulation->breaches[i];
        failures->rules[failures->n_rules++] =
            (struct sim_rule_failure){breach->broken.rule, breach->unmet};
    }
}
