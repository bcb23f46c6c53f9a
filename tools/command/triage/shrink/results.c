/* Decides when the shrinker's best reproducer (a scenario with a failing run)
 * becomes its result. No result may be larger than the original. A stall is
 * tried with a short wait, and is "verified" once it has lasted for the whole
 * wait. */
#include <cjson/cJSON.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/numbers.h"
#include "sim/scenario/parsed.h"
#include "tools/command/triage/shrink/settings.h"

/* The initial short wait for progress, in election timeouts. */
#define SHORT_WAIT_TIMEOUTS 10u

#define SECOND_US UINT64_C(1000000)

/* Seeds with which the control has to pass a shorter wait. */
#define CONTROL_SEEDS 12u

/* The waits for progress: a short one for trying changes, and the scenario's
 * "progress_within". Both are 0 unless the run stalls with a long wait. */
struct waits {
    uint64_t short_us, whole_us;
};

static struct waits waits_of(const struct repro *repro)
{
    if (!repro->run.stalls) {
        return (struct waits){0, 0};
    }
    char *text = json_print(repro->scenario);
    struct sim_scenario *scenario =
        sim_scenario_parse(text, strlen(text), &repro->run.seed, NULL);
    struct waits waits = {SHORT_WAIT_TIMEOUTS *
                              scenario->raft.election_timeout_max_us,
                          scenario->expect.progress_within_us};
    sim_scenario_free(scenario);
    free(text);
    return waits.short_us < waits.whole_us && waits.whole_us != SIM_UNLIMITED
               ? waits
               : (struct waits){0, 0};
}

/* Returns whether the run still fails with this wait (0: the scenario's). */
static bool run_again(struct shrink *shrink, struct repro *repro,
                      uint64_t wait_us)
{
    const struct candidate candidate = {
        .scenario = repro->scenario,
        .seed = repro->run.seed,
        .n_seeds = 1,
        .budget = SIM_UNLIMITED,
        .max_failing_step = shrink->original.steps,
        .max_steps = shrink->max_total_steps + 1,
        .wait_us = wait_us};
    return oracle_test(&shrink->oracle, &candidate, 1, &repro->run) != NULL;
}

/* Gives a stall a shorter "progress_within", unless the control needs more. */
static void shorten_wait(struct shrink *shrink, struct repro *stall,
                         uint64_t wait_us)
{
    const struct sim_key *key = sim_key_find("expect.progress_within");
    uint64_t seed = stall->run.seed;
    uint64_t n_seeds = stall->form == SHRINK_ANY_SEED ? CONTROL_SEEDS : 1;
    struct repro shorter = {0};
    repro_assign(&shorter, stall);
    put_time(section_of(shorter.scenario, "expect"), key->name, wait_us);
    if (wait_us == key->default_value) {
        drop_setting(shorter.scenario, "expect", key->name);
    }
    if (run_again(shrink, &shorter, 0) &&
        shorter.run.steps <= stall->run.steps &&
        shrink_control_passes(shrink, shorter.scenario, seed, n_seeds)) {
        repro_assign(stall, &shorter);
    }
    cJSON_Delete(shorter.scenario);
}

/* Shortens the wait so that the whole run is no longer than the failure's. A
 * simpler cluster may take more steps while it stalls. */
static void fit_wait(struct shrink *shrink, struct repro *stall)
{
    const struct failing_run *run = &stall->run;
    struct waits waits = waits_of(stall);
    uint64_t seconds = waits.whole_us / SECOND_US * 9 / 10 *
                       (shrink->original.total_steps - run->steps) /
                       (run->total_steps - run->steps);
    if (seconds > 0 && seconds * SECOND_US >= waits.short_us) {
        shorten_wait(shrink, stall, seconds * SECOND_US);
    }
}

static void take_verified_if_better(struct shrink *shrink, bool is_confirmed)
{
    struct repro offered = {0};
    repro_assign(&offered, &shrink->verified);
    if (offered.form == SHRINK_ANY_SEED && !is_confirmed) {
        offered.form = SHRINK_SCRIPT;
    }
    bool is_better = repro_rank(&offered) <= repro_rank(&shrink->result) &&
                     offered.run.steps <= shrink->original.steps &&
                     repro_actions(&offered) <= shrink->max_actions;
    if (is_better && offered.run.total_steps > shrink->original.total_steps) {
        fit_wait(shrink, &offered);
    }
    if (is_better && offered.run.total_steps <= shrink->original.total_steps) {
        repro_assign(&shrink->result, &offered);
    }
    cJSON_Delete(offered.scenario);
}

void shrink_offer(struct shrink *shrink, bool is_confirmed)
{
    take_verified_if_better(shrink,
                            shrink_verify(shrink, true) && is_confirmed);
}

/* NOLINTNEXTLINE(misc-no-recursion): JSON is nested. */
static uint64_t count_json_values(const cJSON *item)
{
    uint64_t count = item->child == NULL ? 1 : 0;
    JSON_FOR_EACH (each, item) {
        count += is_placeholder(each) ? 0 : count_json_values(each);
    }
    return count;
}

void shrink_begin_results(struct shrink *shrink)
{
    struct waits waits = waits_of(&shrink->best);
    uint64_t actions = repro_actions(&shrink->best);
    shrink->original = shrink->best.run;
    shrink->original.actions = actions;
    shrink->n_original_values = count_json_values(shrink->best.scenario);
    /* A script has to name the elections and the lost messages that a seed gets
     * for nothing. */
    shrink->max_actions = sim_max(actions, SHRINK_FEW_ACTIONS);
    /* A run may grow as far as fit_wait() can make up for it. */
    uint64_t growth = waits.short_us > 0 ? waits.whole_us / waits.short_us : 0;
    shrink->max_total_steps = shrink->original.total_steps * (1 + growth / 4);
    repro_assign(&shrink->result, &shrink->best);
}

void shrink_finish_results(struct shrink *shrink)
{
    uint64_t usual_us = sim_key_find("expect.progress_within")->default_value;
    struct waits waits = waits_of(&shrink->result);
    repro_assign(&shrink->best, &shrink->result);
    if (waits.short_us <= usual_us && usual_us < waits.whole_us &&
        !settings_may_stall(shrink)) {
        shorten_wait(shrink, &shrink->result, usual_us);
    }
    const struct repro *result = &shrink->result;
    shrink->is_smaller =
        result->run.steps < shrink->original.steps ||
        repro_actions(result) < shrink->original.actions ||
        (repro_is_small(result) &&
         count_json_values(result->scenario) < shrink->n_original_values);
}

static void lengthen_short_wait(struct shrink *shrink)
{
    uint64_t whole_us = shrink->original.end_us - shrink->original.time_us;
    shrink->wait_us = shrink->wait_us < whole_us / 8 ? shrink->wait_us * 4 : 0;
}

static void revert_to_verified(struct shrink *shrink)
{
    repro_assign(&shrink->best, &shrink->verified);
    shrink->is_verified = true;
    while (shrink->wait_us > 0 && !oracle_is_done(&shrink->oracle) &&
           !run_again(shrink, &shrink->best, shrink->wait_us)) {
        lengthen_short_wait(shrink);
    }
    shrink->verified_spent = shrink->oracle.spent;
}

void shrink_resume(struct shrink *shrink, const struct repro *from)
{
    shrink->wait_us = waits_of(from).short_us;
    repro_assign(&shrink->verified, from);
    revert_to_verified(shrink);
}

bool shrink_verify(struct shrink *shrink, bool needed)
{
    struct repro whole = shrink->best;
    uint64_t spent = shrink->oracle.spent - shrink->verified_spent;
    if (shrink->is_verified ||
        (!needed && shrink->wait_us > 0 && spent < shrink->verified.run.cost)) {
        return true;
    }
    if (shrink->wait_us > 0 && !run_again(shrink, &whole, 0)) {
        lengthen_short_wait(shrink);
        revert_to_verified(shrink);
        return false;
    }
    repro_assign(&shrink->verified, &whole);
    shrink->verified_spent = shrink->oracle.spent;
    shrink->is_verified = true;
    if (whole.run.total_steps > shrink->original.total_steps) {
        take_verified_if_better(shrink,
                                false); /* Later there may be no time. */
    }
    return true;
}
