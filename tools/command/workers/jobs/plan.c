#include "tools/command/workers/jobs/plan.h"

#include <assert.h>
#include <stdlib.h>

#include "sim/base/memory.h"
#include "sim/base/numbers.h"
#include "tools/command/cli/wall_clock.h"
#include "tools/command/host/load/node.h"
#include "tools/command/host/program/program.h"
#include "tools/command/triage/failure/failure.h"
#include "tools/command/workers/jobs/progress.h"
#include "tools/command/workers/process/watchdog.h"
#include "tools/command/workers/runner/batches.h"
#include "tools/command/workers/runner/guide.h"
#include "tools/command/workers/runner/request.h"

/* How many of an item's seeds `take` has had. */
struct taken {
    uint64_t before_pause, so_far;
};

/* A plan while it runs, up to its next pause. */
struct planner {
    struct driver driver;
    struct plan *plan;
    struct taken *taken; /* for each item */
    uint32_t shard, shards;
    uint64_t round;               /* the round of the next batch, */
    size_t item;                  /* and its item */
    size_t n_passed;              /* turns in a row without a batch */
    struct pending *first, *last; /* in order */
    struct progress progress;
};

/* A batch from when it is begun until the callback has had it. */
struct pending {
    struct job job;
    struct planner *planner;
    struct plan_batch batch;
    size_t n_open; /* its own job and its examinations, until they end */
    struct pending *next;
};

/* --- handing batches on --------------------------------------------------- */

static bool take_outcome(struct job *self, struct outcome *outcome)
{
    struct pending *pending = (struct pending *)self;
    struct plan *plan = pending->planner->plan;
    struct plan_batch *batch = &pending->batch;
    if (outcome_type(outcome) == FAILURE_DIED && plan->note_death != NULL) {
        plan->note_death(plan, batch->item, outcome);
    }
    batch->outcomes[batch->n_outcomes++] = *outcome;
    return !plan->hang_ends_batch || outcome->failure == NULL ||
           !failure_is_hang(&outcome->failure->id);
}

/* Notes that the job of a batch, or one of its examinations, has ended. */
static void end_part(struct job *self)
{
    struct pending *pending = (struct pending *)self;
    struct planner *planner = pending->planner;
    pending->n_open--;
    while ((pending = planner->first) != NULL && pending->n_open == 0) {
        struct plan_batch *batch = &pending->batch;
        planner->first = pending->next;
        if (planner->driver.end != DRIVER_STOPPED) {
            const struct plan_item *item = &planner->plan->items[batch->item];
            planner->taken[batch->item].so_far =
                batch->seeds.last - item->request.seeds.range.first + 1;
            planner->plan->take(planner->plan, batch, &planner->driver);
        }
        for (size_t i = 0; i < batch->n_outcomes; i++) {
            outcome_clear(&batch->outcomes[i]);
        }
        free(batch->outcomes);
        remark_counts_clear(&batch->remarks);
        free(pending);
    }
}

static void end_batch(struct job *self)
{
    struct pending *pending = (struct pending *)self;
    struct planner *planner = pending->planner;
    struct plan_batch *batch = &pending->batch;
    const struct examiner *examiner =
        planner->plan->items[batch->item].examiner;
    for (size_t i = 0; examiner != NULL && i < batch->n_outcomes; i++) {
        pending->n_open++;
        examination_begin(examiner, &planner->driver, self, &batch->outcomes[i],
                          end_part);
    }
    end_part(self);
}

/* --- the next batch ------------------------------------------------------- */

uint64_t plan_turns(struct plan_turns turns, uint64_t rounds)
{
    return turns.period > 0
               ? (rounds + turns.period - 1 - turns.first) / turns.period
               : rounds;
}

/* Returns the turns of the current item in this many rounds. */
static uint64_t turns_in(const struct planner *planner, uint64_t rounds)
{
    return plan_turns(planner->plan->items[planner->item].turns, rounds);
}

/* Sets the seeds that an item had left at the last pause. Returns false if
 * there were none. */
static bool find_seeds_left(const struct plan_item *item, struct taken taken,
                            struct seeds *left)
{
    const struct seeds *all = &item->request.seeds.range;
    *left = (struct seeds){all->first + taken.before_pause, all->last};
    return taken.before_pause <= all->last - all->first;
}

/* Returns the next batch of the current item, or false if it has no more. */
static bool find_batch(const struct planner *planner, struct plan_batch *batch)
{
    const struct plan_item *item = &planner->plan->items[planner->item];
    struct seeds all;
    if (!find_seeds_left(item, planner->taken[planner->item], &all)) {
        return false;
    }
    uint32_t size =
        item->batch_size > 0
            ? item->batch_size
            : guide_batch_size(&item->request, program_is_type(item->type));
    uint64_t first = batch_of(all.first, size);
    uint64_t more = batch_of(all.last, size) - first;
    uint32_t ahead = batch_ahead(first, planner->shard, planner->shards);
    uint64_t own = turns_in(planner, planner->round);
    if (ahead > more || own > (more - ahead) / planner->shards) {
        return false;
    }
    uint64_t number = first + ahead + own * planner->shards;
    struct seeds seeds = batch_seeds(number, size);
    seeds.first = seeds.first < all.first ? all.first : seeds.first;
    seeds.last = seeds.last > all.last ? all.last : seeds.last;
    *batch = (struct plan_batch){
        .item = planner->item, .number = number, .seeds = seeds};
    return true;
}

/* Returns the job for a batch. The limit on processor time ends a worker that
 * hangs while this process is stopped. */
static struct job *begin_batch(struct planner *planner,
                               const struct plan_batch *batch)
{
    const struct plan *plan = planner->plan;
    const struct plan_item *item = &plan->items[batch->item];
    uint64_t n_seeds = batch->seeds.last - batch->seeds.first + 1;
    uint64_t step_us = watchdog_step_limit_us(plan->silence_us);
    uint64_t silence_us =
        plan->silence_us > 0
            ? plan->silence_us
            : sim_max(node_run_timeout_us(item->type), step_us);
    struct pending *pending = sim_calloc(1, sizeof *pending);
    pending->job = (struct job){
        .request = item->request,
        .executable = plan->executable,
        .files = &item->path,
        .n_files = 1,
        .replays = item->replays,
        .limits = {.cpu_us = pool_time_with_diagnosis_us(silence_us) * n_seeds,
                   .silence_us = silence_us,
                   .memory_bytes = plan_memory_bytes(plan),
                   .step_us = step_us},
        .shares_worker = !plan->is_foreign && !item->replays &&
                         (node_is_builtin(run_request_node(&item->request)) ||
                          program_declared(item->type).stays_alive),
        .is_scratch = item->is_scratch,
        .refusal = plan->refusal,
        .wants_last_steps = plan->wants_last_steps && !item->replays,
        .remarks = &pending->batch.remarks,
        .take = take_outcome,
        .end = end_batch};
    struct seeds seeds = batch->seeds;
    if (item->seed_list != NULL) {
        assert(n_seeds == 1);
        seeds.first = seeds.last = item->seed_list[seeds.first - 1];
    }
    pending->job.request.seeds = (struct option_seeds){
        .given = !item->replays || item->request.seeds.given, .range = seeds};
    if (!pending->job.request.seeds.given) {
        pending->job.request.seed.value = seeds.first;
    }
    if (plan->limits != NULL) {
        pending->job.limits = *plan->limits;
    }
    pending->planner = planner;
    pending->n_open = 1;
    pending->batch = *batch;
    pending->batch.outcomes = sim_calloc(n_seeds, sizeof(struct outcome));
    *(planner->first == NULL ? &planner->first : &planner->last->next) =
        pending;
    planner->last = pending;
    return &pending->job;
}

/* Moves on to the next item. `found` says whether this one had a batch. */
static void pass_turn(struct planner *planner, bool found)
{
    if (planner->plan->is_item_by_item) {
        planner->n_passed += found ? 0 : 1;
        planner->item = planner->n_passed;
        planner->round = found ? planner->round + 1 : 0;
        return;
    }
    planner->n_passed = found ? 0 : planner->n_passed + 1;
    planner->item = (planner->item + 1) % planner->plan->n_items;
    planner->round += planner->item == 0 ? 1 : 0;
}

static struct job *next_batch(struct driver *self)
{
    struct planner *planner = (struct planner *)self;
    const struct plan *plan = planner->plan;
    uint64_t time_us = planner->progress.time_us;
    if (time_us > 0 && wall_clock_us() - self->bar.started_us >= time_us) {
        return NULL;
    }
    while (planner->n_passed < plan->n_items) {
        struct plan_batch batch;
        bool found = find_batch(planner, &batch);
        bool is_due = turns_in(planner, planner->round + 1) >
                      turns_in(planner, planner->round);
        pass_turn(planner, found);
        if (found && is_due) {
            return begin_batch(planner, &batch);
        }
    }
    return NULL;
}

/* --- running a plan ------------------------------------------------------- */

/* Estimates the runs of this shard. Returns 0 if they are nearly endless. */
static uint64_t count_runs(const struct plan *plan, const struct taken *taken,
                           uint32_t shards)
{
    uint64_t count = 0;
    for (size_t i = 0; i < plan->n_items; i++) {
        struct seeds left;
        if (!find_seeds_left(&plan->items[i], taken[i], &left)) {
            continue;
        }
        if (left.last - left.first >= UINT64_MAX / 2 / plan->n_items) {
            return 0;
        }
        count += (left.last - left.first) / shards + 1;
    }
    return count;
}

static void take_turn(struct driver *self)
{
    struct planner *planner = (struct planner *)self;
    planner->progress.n_done = self->n_runs;
    planner->progress.n_failed = self->n_failed;
    if (planner->plan->progress != PLAN_QUIET) {
        progress_show(&planner->progress, &self->bar);
    }
    if (planner->plan->on_tick != NULL) {
        planner->plan->on_tick(planner->plan, self);
    }
}

static enum driver_end run_until_pause(struct plan *plan, struct taken *taken,
                                       uint64_t time_us)
{
    uint32_t shards = plan->shards > 0 ? plan->shards : 1;
    struct planner planner = {
        .driver = {.n_workers = plan->n_workers,
                   .next = next_batch,
                   .on_tick = take_turn},
        .plan = plan,
        .taken = taken,
        .shard = plan->shards > 0 ? plan->shard : 1,
        .shards = shards,
        .progress = {.n_runs = count_runs(plan, taken, shards),
                     .time_us = time_us,
                     .has_lines = plan->progress == PLAN_LINES}};
    enum driver_end end = driver_run(&planner.driver);
    plan->was_refused = planner.driver.has_printed_problem;
    if (plan->progress == PLAN_LINES) {
        planner.progress.n_done = planner.driver.n_runs;
        progress_print_total(&planner.progress, &planner.driver.bar,
                             plan->n_workers);
    }
    return end;
}

/* Returns what is left of the plan's time. Only 0 means that it has no limit.
 */
static uint64_t time_left_us(const struct plan *plan, uint64_t began_us)
{
    uint64_t gone_us = wall_clock_us() - began_us;
    return gone_us < plan->time_us ? plan->time_us - gone_us
                                   : sim_min(plan->time_us, 1);
}

enum driver_end plan_run(struct plan *plan)
{
    struct taken *taken = sim_calloc(plan->n_items + 1, sizeof *taken);
    uint64_t began_us = wall_clock_us();
    uint64_t time_us = plan->time_us;
    enum driver_end end = DRIVER_DONE;
    do {
        bool has_runs = false;
        for (size_t i = 0; i < plan->n_items; i++) {
            struct seeds left;
            taken[i].before_pause = taken[i].so_far;
            has_runs |= find_seeds_left(&plan->items[i], taken[i], &left);
        }
        end = plan->between_runs != NULL ? plan->between_runs(plan, has_runs)
                                         : DRIVER_DONE;
        if (end != DRIVER_DONE) {
            break;
        }
        time_us = plan->is_paused ? time_left_us(plan, began_us) : time_us;
        plan->is_paused = false;
        end = run_until_pause(plan, taken, time_us);
    } while (plan->is_paused && end == DRIVER_STOPPED);
    free(taken);
    return end;
}

void plan_pause(struct plan *plan, struct driver *driver)
{
    assert(plan->between_runs != NULL);
    plan->is_paused = true;
    driver_stop(driver);
}

uint64_t plan_memory_bytes(const struct plan *plan)
{
    return plan->memory_bytes > 0 ? plan->memory_bytes : WORKERS_MEMORY_BYTES;
}
