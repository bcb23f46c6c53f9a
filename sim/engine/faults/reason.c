/* Finds the steps (scripted faults, by index) of a scenario that have not
 * happened, and explains why: what they wait for, or what the nodes lack. */
#include "sim/engine/faults/faults_internal.h"

#include "sim/base/text.h"
#include "sim/engine/faults/asks.h"
#include "sim/scenario/action_table.h"

const char *faults__inability(const struct sim_faults *faults,
                              const struct sim_action *action)
{
    static const struct {
        uint32_t feature;
        const char *text;
    } lacks[] = {
        {SIM_FEATURE_SNAPSHOTS, "this implementation has no snapshots"},
        {SIM_FEATURE_TRANSFER,
         "this implementation cannot transfer leadership"},
        {SIM_FEATURE_MEMBERS, "this implementation cannot change its members"},
        {SIM_FEATURE_WITNESSES, "this implementation has no witnesses"},
        {SIM_FEATURE_UPGRADE, "this implementation has no new version"},
        {SIM_FEATURE_FAILED_SAVES, "saves cannot fail in this implementation"},
        {SIM_FEATURE_FAILED_SENDS, "sends cannot fail in this implementation"},
        {SIM_FEATURE_FAILED_ALLOCATIONS,
         "allocations cannot fail in this implementation"},
    };
    if (faults->cluster->traits.owns_storage &&
        !sim_cluster_can(faults->cluster, sim_action_needs_records(action))) {
        return action->kind == SIM_ACTION_CORRUPT
                   ? "the program stores its data itself, and does not declare "
                     "detects_damage"
                   : "raftsim cannot take back the data that a program "
                     "stores itself";
    }
    uint32_t needs = sim_action_needs(action);
    for (size_t i = 0; needs != 0 && i < sizeof lacks / sizeof *lacks; i++) {
        if ((needs & lacks[i].feature) != 0 &&
            !sim_cluster_can(faults->cluster, lacks[i].feature)) {
            return lacks[i].text;
        }
    }
    return NULL;
}

bool faults__awaits_event(const struct sim_faults *faults, uint32_t i)
{
    enum faults_step_state state = faults->steps[i].state;
    return (state == STEP_ABOVE || state == STEP_AWAITS_EVENT) &&
           faults__step(faults, i)->trigger.kind == SIM_TRIGGER_WHEN;
}

uint32_t sim_faults_missing(const struct sim_faults *faults, uint32_t from)
{
    uint32_t n = faults->cluster->scenario->n_faults;
    for (uint32_t i = from; i < n; i++) {
        if (faults->steps[i].state != STEP_HAPPENED &&
            !faults__step(faults, i)->optional) {
            return i;
        }
    }
    return n;
}

/* Says what a step waits for, since when, and whether that came too early. */
static const char *why_it_waits(struct sim_faults *faults, uint32_t i)
{
    const struct faults_step *step = &faults->steps[i];
    struct sim_text text = sim_text_in(faults->reason, sizeof faults->reason);
    uint64_t missed_us = faults__missed_us(faults, i);
    if (step->state == STEP_AWAITS_EVENT) {
        sim_text_add(&text, "it has been waiting since %s",
                     sim_time(step->since_us).text);
    } else {
        sim_text_add(&text, "it is waiting for fault %u",
                     faults->first_open + 1);
    }
    if (faults__awaits_event(faults, i)) {
        sim_text_put(&text, step->state == STEP_AWAITS_EVENT ? " for "
                                                             : ", then for ");
        sim_trigger_describe(&text, &faults__step(faults, i)->trigger);
        sim_trigger_add_hidden(&text, &faults__step(faults, i)->trigger,
                               faults->cluster);
    }
    if (missed_us != NEVER) {
        sim_text_add(
            &text,
            ", which was last true at %s, while an earlier fault still "
            "blocked the script",
            sim_time(missed_us).text);
    }
    return faults->reason;
}

const char *sim_faults_reason(struct sim_faults *faults, uint32_t step)
{
    const char *cannot =
        faults__inability(faults, &faults__step(faults, step)->action);
    switch (faults->steps[step].state) {
    case STEP_ABOVE:
    case STEP_AWAITS_EVENT:
        return why_it_waits(faults, step);
    case STEP_TIMED:
        return "its time is after the end of the run";
    case STEP_DUE:
        return cannot != NULL ? cannot : "no node matched";
    case STEP_REQUESTED:
    case STEP_REFUSED:
        return sim_operator_reason(faults->op, faults->steps[step].request);
    case STEP_HAPPENED:
        break;
    }
    return "it happened";
}

uint64_t sim_faults_waits_since(const struct sim_faults *faults, uint32_t step)
{
    const struct faults_step *waiting = &faults->steps[step];
    return waiting->state == STEP_AWAITS_EVENT ? waiting->since_us
                                               : SIM_UNLIMITED;
}

bool sim_faults_was_replaced(const struct sim_faults *faults, uint32_t step)
{
    uint64_t request = faults->steps[step].request;
    return request > 0 &&
           sim_operator_state(faults->op, request) == SIM_OPERATOR_REPLACED;
}
