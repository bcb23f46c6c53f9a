#include "tools/command/causes/stall_kind.h"

#include "sim/base/text.h"
#include "tools/command/causes/decision.h"
#include "tools/command/cli/strvec.h"
#include "tools/command/failure/failure.h"
#include "tools/command/failure/identity.h"
#include "tools/command/jobs/driver.h"
#include "tools/command/jobs/outcome.h"
#include "tools/command/jobs/plan.h"

static struct sim_phrase kind_of(const struct failed_run *stall)
{
    return sim_phrase("%s %d", stall->id.check, (int)stall->stall);
}

void stall_kind_note(struct other_build *other,
                     const struct failed_run *failure)
{
    const struct sim_phrase kind = kind_of(failure);
    if (failure_is_stall(&failure->id) &&
        !strvec_has(&other->stall_kinds, kind.text)) {
        strvec_add(&other->stall_kinds, "%s", kind.text);
    }
}

bool stall_kind_is_old(const struct other_build *other,
                       const struct finding *finding)
{
    bool has_stuck_thread =
        identity_has(&finding->identity, IDENTITY_FUNCTION) &&
        !identity_has(&finding->identity, IDENTITY_RULE);
    return failure_is_stall(&finding->id) && !has_stuck_thread &&
           strvec_has(&other->stall_kinds, kind_of(&finding->example.run).text);
}

struct experiment {
    struct plan plan;
    const struct tracer *tracer;
    uint64_t signature;
    uint64_t n_runs, n_hits;
};

static bool is_frequent(const struct experiment *experiment)
{
    return decision_is_beyond_chance(experiment->n_hits, experiment->n_runs);
}

static void take_batch(struct plan *self, const struct plan_batch *batch,
                       struct driver *driver)
{
    struct experiment *experiment = (struct experiment *)self;
    for (size_t i = 0; i < batch->n_outcomes; i++) {
        const struct failed_run *failure = batch->outcomes[i].failure;
        experiment->n_hits += failure != NULL && identity_signature(failure) ==
                                                     experiment->signature;
    }
    if (is_frequent(experiment)) {
        driver_stop(driver);
    }
}

static void show_progress(struct plan *self, struct driver *driver)
{
    (void)driver;
    const struct tracer *tracer = ((const struct experiment *)self)->tracer;
    if (tracer->on_tick != NULL) {
        tracer->on_tick(tracer, "measuring how often a stall occurs");
    }
}

enum stall_rate stall_kind_measure(const struct reference *reference,
                                   const struct tracer *tracer,
                                   const struct finding *finding,
                                   uint64_t n_runs)
{
    struct plan_item item = tracer_item_of_example(tracer, &finding->example,
                                                   (struct seeds){1, n_runs});
    if (item.path == NULL) {
        return STALL_RATE_UNKNOWN;
    }
    reference_prepare(reference, &item);
    item.examiner = NULL;
    item.batch_size = tracer_batch_size(item.type);

    struct experiment experiment = {tracer_plan(tracer), tracer,
                                    finding->other.signature, .n_runs = n_runs};
    experiment.plan.items = &item;
    experiment.plan.n_items = 1;
    experiment.plan.take = take_batch;
    experiment.plan.on_tick = show_progress;
    enum driver_end end = plan_run(&experiment.plan);
    if (is_frequent(&experiment)) {
        return STALL_RATE_FREQUENT;
    }
    return end == DRIVER_DONE ? STALL_RATE_RARE : STALL_RATE_UNKNOWN;
}
