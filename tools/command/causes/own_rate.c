#include "tools/command/causes/own_rate.h"

#include <assert.h>

#include "tools/command/causes/decision.h"
#include "tools/command/failure/identity.h"
#include "tools/command/jobs/driver.h"
#include "tools/command/jobs/outcome.h"
#include "tools/command/jobs/plan.h"

#define SEEDS_PER_ROUND 20u
#define MAX_COMPARED_ROUNDS 10u

/* The runs that have raised a suspicion must not also confirm it, so a
 * comparison begins after the seeds that a search usually has. */
#define SEARCHED_SEEDS 1000000000u

/* Each set has one bit for each seed of a round. */
struct round {
    uint32_t hit;   /* The run has the finding's failure. */
    uint32_t clean; /* It gets to its end without that. */
};

struct experiment {
    struct plan plan;
    struct plan_item item;
    const struct tracer *tracer;
    uint64_t signature;
    struct round round; /* The one that is under way. */
};

static uint64_t count_seeds(uint32_t set)
{
    return (uint64_t)__builtin_popcount(set);
}

static bool has_signature(const struct outcome *outcome, uint64_t signature)
{
    const struct failed_run *run;
    for (size_t i = 0; (run = outcome_failure_at(outcome, i)) != NULL; i++) {
        if (identity_has_signature(run, signature)) {
            return true;
        }
    }
    return false;
}

static void take_batch(struct plan *self, const struct plan_batch *batch,
                       struct driver *driver)
{
    (void)driver;
    struct experiment *experiment = (struct experiment *)self;
    for (size_t i = 0; i < batch->n_outcomes; i++) {
        const struct outcome *outcome = &batch->outcomes[i];
        uint32_t bit = 1u << (outcome->seed % SEEDS_PER_ROUND);
        if (has_signature(outcome, experiment->signature)) {
            experiment->round.hit |= bit;
        } else if (!outcome_ends_early(outcome)) {
            experiment->round.clean |= bit;
        }
    }
}

static void show_progress(struct plan *self, struct driver *driver)
{
    (void)driver;
    const struct tracer *tracer = ((const struct experiment *)self)->tracer;
    if (tracer->on_tick != NULL) {
        tracer->on_tick(tracer, "measuring how often a failure occurs");
    }
}

static struct experiment experiment_on(const struct reference *reference,
                                       const struct tracer *tracer,
                                       const struct finding *finding)
{
    struct experiment experiment = {
        .plan = tracer_plan(tracer),
        .item = tracer_item_of_example(tracer, &finding->example,
                                       (struct seeds){0, 0}),
        .tracer = tracer,
        .signature = finding->other.signature};
    reference_prepare(reference, &experiment.item);
    experiment.item.examiner = NULL;
    experiment.item.batch_size = tracer_batch_size(tracer->type);
    experiment.plan.take = take_batch;
    experiment.plan.on_tick = show_progress;
    return experiment;
}

/* Runs the seeds that follow the first `n_done`. Returns false if that was cut
 * short. */
static bool run_round(struct experiment *experiment, uint64_t n_done)
{
    experiment->item.request.seeds.range =
        (struct seeds){n_done + 1, n_done + SEEDS_PER_ROUND};
    experiment->plan.items = &experiment->item;
    experiment->plan.n_items = 1;
    experiment->round = (struct round){0};
    return experiment->item.path != NULL &&
           plan_run(&experiment->plan) == DRIVER_DONE;
}

enum own_rate own_rate_measure(const struct reference *reference,
                               const struct tracer *tracer,
                               const struct finding *finding, uint64_t n_runs)
{
    assert(n_runs % SEEDS_PER_ROUND == 0);
    struct experiment here = experiment_on(reference, tracer, finding);
    uint64_t n_hits = 0;
    for (uint64_t n_done = 0; n_done < n_runs; n_done += SEEDS_PER_ROUND) {
        if (!run_round(&here, n_done)) {
            return OWN_RATE_UNKNOWN;
        }
        n_hits += count_seeds(here.round.hit);
        if (decision_is_beyond_chance(n_hits, n_runs)) {
            return OWN_RATE_FREQUENT;
        }
    }
    return OWN_RATE_RARE;
}

/* A lead of less than one run in each round would not decide in time. */
static bool needs_another_round(const struct paired_runs *pairs)
{
    uint64_t rounds = pairs->seeds / SEEDS_PER_ROUND;
    return rounds < MAX_COMPARED_ROUNDS && !decision_has_leapt(pairs) &&
           pairs->only_here >= 2 * pairs->only_there + rounds;
}

bool own_rate_compare(const struct reference *reference,
                      const struct tracer *tracer, struct finding *finding)
{
    struct experiment here = experiment_on(reference, tracer, finding);
    struct experiment there = here;
    there.item.request.node = reference->examiner.against;

    struct paired_runs pairs = {0};
    for (uint64_t n_done = SEARCHED_SEEDS; needs_another_round(&pairs);
         n_done += SEEDS_PER_ROUND) {
        if (!run_round(&here, n_done)) {
            return false;
        }
        if (here.round.hit == 0 && n_done == SEARCHED_SEEDS) {
            continue; /* One round can miss a failure that is not rare. */
        }
        if (!run_round(&there, n_done)) {
            return false;
        }
        pairs.seeds += SEEDS_PER_ROUND;
        pairs.only_here += count_seeds(here.round.hit & there.round.clean);
        pairs.only_there += count_seeds(there.round.hit & here.round.clean);
    }
    finding->other.own = pairs;
    return true;
}
