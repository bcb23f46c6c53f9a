/* Adds remarks (notes for the user) on faults that were idle: had no effect. A
 * step is a scripted fault, and `i` is the index of a step or a nemesis.
 * `run_ended`: the run reached its planned end. */
#include "sim/base/text.h"
#include "sim/engine/faults/faults_internal.h"
#include "sim/scenario/action_table.h"
#include "sim/scenario/parsed.h"

bool sim_faults_step_struck(const struct sim_faults *faults, uint32_t step)
{
    const struct faults_step *own = &faults->steps[step];
    return own->state == STEP_REQUESTED ||
           (own->state == STEP_HAPPENED && own->idle == NULL);
}

bool sim_faults_nemesis_struck(const struct sim_faults *faults,
                               uint32_t nemesis)
{
    return faults->nemeses[nemesis].struck;
}

/* --- steps ---------------------------------------------------------------- */

/* An idle heal or request is harmless: it may find nothing left to do. */
static enum sim_remark_kind kind_of(const struct sim_fault *fault)
{
    if (fault->optional) {
        return SIM_REMARK_OPTIONAL;
    }
    return fault->action.kind == SIM_ACTION_HEAL ||
                   sim_action_is_request(&fault->action)
               ? SIM_REMARK_NOT_NEEDED
               : SIM_REMARK_NO_EFFECT;
}

static const char *why_step_was_idle(const struct sim_faults *faults,
                                     uint32_t i)
{
    const struct faults_step *step = &faults->steps[i];
    const struct sim_action *action = &faults__step(faults, i)->action;
    if (step->request > 0 && sim_operator_was_idle(faults->op, step->request)) {
        return sim_action_type(action)->idle;
    }
    return step->idle != NULL ? step->idle
                              : sim_injector_why_idle(faults->injector, action);
}

static void remark_step(struct sim_faults *faults, uint32_t i, bool run_ended,
                        struct sim_remarks *remarks)
{
    const struct sim_fault *fault = faults__step(faults, i);
    const char *name = sim_action_name(fault->action.kind);
    struct sim_phrase pointer = sim_phrase("/faults/%u", (unsigned)i);
    if (faults->steps[i].state == STEP_HAPPENED) {
        const char *idle = why_step_was_idle(faults, i);
        if (idle != NULL) {
            sim_remarks_add(remarks, kind_of(fault), pointer.text,
                            "the fault \"%s\" had no effect: %s", name, idle);
        }
    } else if (run_ended && fault->optional) {
        sim_remarks_add(remarks, SIM_REMARK_OPTIONAL, pointer.text,
                        "the optional fault \"%s\" %s: %s", name,
                        sim_action_missed(&fault->action),
                        sim_faults_reason(faults, i));
    }
}

/* --- nemeses -------------------------------------------------------------- */

static void remark_nemesis(const struct sim_faults *faults, uint32_t i,
                           struct sim_remarks *remarks)
{
    const struct sim_nemesis *nemesis = &faults->cluster->scenario->nemeses[i];
    const struct faults_nemesis *state = &faults->nemeses[i];
    const char *name = sim_action_name(nemesis->action.kind);
    const char *idle = state->struck ? sim_injector_why_idle(faults->injector,
                                                             &nemesis->action)
                                     : state->idle;
    if (state->struck && idle == NULL) {
        return;
    }
    char event[2 * SIM_TRIGGER_TEXT_SIZE];
    struct sim_phrase pointer = sim_phrase("/nemeses/%u", (unsigned)i);
    if (!nemesis->enabled) {
        sim_remarks_add(remarks, SIM_REMARK_LEFT_OUT, pointer.text,
                        "this nemesis was left out of the run");
    } else if (idle != NULL) {
        sim_remarks_add(remarks, SIM_REMARK_NEVER_STRUCK, pointer.text,
                        "the nemesis \"%s\" never struck: %s", name, idle);
    } else if (!nemesis->has_trigger) {
        sim_remarks_add(remarks, SIM_REMARK_NEVER_STRUCK, pointer.text,
                        "the nemesis \"%s\" never struck: its first turn would "
                        "have come after its end",
                        name);
    } else if (state->met) {
        sim_remarks_add(remarks, SIM_REMARK_NEVER_STRUCK, pointer.text,
                        "the nemesis \"%s\" never struck: its event happened, "
                        "but its \"odds\" or \"after\" left no turn",
                        name);
    } else {
        struct sim_text text = sim_text_in(event, sizeof event);
        sim_trigger_describe(&text, &nemesis->trigger);
        bool is_hidden =
            sim_trigger_add_hidden(&text, &nemesis->trigger, faults->cluster);
        sim_text_put(&text, is_hidden ? "" : " never happened in its time");
        sim_remarks_add(remarks, SIM_REMARK_NEVER_STRUCK, pointer.text,
                        "the nemesis \"%s\" never struck: %s%s", name,
                        is_hidden ? "it waits for " : "", event);
    }
}

void sim_faults_remark(struct sim_faults *faults, bool run_ended,
                       struct sim_remarks *remarks)
{
    const struct sim_scenario *scenario = faults->cluster->scenario;
    sim_injector_judge_effects(faults->injector);
    for (uint32_t i = 0; i < scenario->n_faults; i++) {
        remark_step(faults, i, run_ended, remarks);
    }
    for (uint32_t i = 0; i < scenario->n_nemeses && run_ended; i++) {
        remark_nemesis(faults, i, remarks);
    }
}
