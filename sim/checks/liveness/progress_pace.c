/* Tells a slow cluster from a stuck one during a wait for progress. */
#include <assert.h>

#include "sim/checks/liveness/progress_internal.h"
#include "sim/engine/clients/clients.h"
#include "sim/engine/queue/event_queue.h"

static uint64_t count_answered(const struct sim_progress *progress)
{
    struct sim_clients_counters counters = sim_clients_count(progress->clients);
    return counters.answered - counters.reads + counters.scripted_answered;
}

bool progress__is_overloaded(const struct sim_progress *progress)
{
    bool others_are_answered =
        sim_clients_outstanding(progress->clients) > 0 &&
        count_answered(progress) > progress->seen_answered;
    return progress->is_late &&
           ((!progress->committed && others_are_answered) ||
            sim_backlog_is_draining(&progress->queued_behind,
                                    progress->cluster));
}

bool progress__is_catching_up(const struct sim_progress *progress)
{
    uint32_t node = progress__find_straggler(progress);
    return progress->tolerance.is_demanded && progress->is_late &&
           progress->committed && node != SIM_NONE &&
           (node != progress->seen_straggler ||
            progress->cluster->machines[node].last_applied >
                progress->seen_applied);
}

bool progress__has_come_nearer(const struct sim_progress *progress,
                               const struct sim_approach *sample, uint64_t goal,
                               uint64_t since_us)
{
    const struct sim_cluster *cluster = progress->cluster;
    const struct sim_expect *expect = &cluster->scenario->expect;
    uint64_t waited_us = cluster->now_us - since_us;
    struct sim_set followers = progress__following(progress);
    return expect->waits_for_followers &&
           waited_us / SIM_APPROACH_MAX_WAITS < expect->progress_within_us &&
           sim_approach_is_nearer(sample, cluster, &followers, goal, waited_us);
}

bool progress__is_approaching(const struct sim_progress *progress)
{
    uint64_t goal =
        progress->committed ? progress->needs_index : progress->begun_index;
    return progress->is_late &&
           progress__has_come_nearer(progress, &progress->approach, goal,
                                     progress->since_us);
}

static void begin_last_quarter(struct sim_progress *progress)
{
    progress->next_look_us = UINT64_MAX;
    progress->is_late = true;
    progress->seen_answered = count_answered(progress);
    sim_backlog_update(&progress->queued_behind, progress->cluster);
    progress->seen_straggler = progress__find_straggler(progress);
    progress->seen_applied =
        progress->cluster->machines[progress->seen_straggler].last_applied;
    sim_approach_sample(&progress->approach, progress->cluster);
}

void progress__prolong(struct sim_progress *progress)
{
    struct sim_cluster *cluster = progress->cluster;
    uint64_t quarter_us = cluster->scenario->expect.progress_within_us / 4;
    begin_last_quarter(progress);
    sim_event_queue_push(cluster->queue, cluster->now_us + quarter_us,
                         SIM_QUEUE_DEADLINE, 0, progress->wait_id);
}

/* Returns the follower that is furthest behind, if the wait depends on it, or
 * else SIM_NONE. */
static uint32_t find_laggard(const struct sim_progress *progress)
{
    const struct sim_cluster *cluster = progress->cluster;
    uint32_t laggard = SIM_NONE;
    uint64_t least = UINT64_MAX;
    for (uint32_t node = 1; node <= cluster->n; node++) {
        const struct sim_machine *machine = &cluster->machines[node];
        if (node != cluster->leader &&
            progress__has_to_follow(progress, node) &&
            (!progress->committed ||
             machine->last_applied < progress->needs_index) &&
            sim_laggard_position(machine) < least) {
            least = sim_laggard_position(machine);
            laggard = node;
        }
    }
    return laggard;
}

/* Brings the deadline forward in a livelock. */
static void look_for_livelock(struct sim_progress *progress)
{
    struct sim_cluster *cluster = progress->cluster;
    uint64_t soon_us =
        cluster->now_us + cluster->scenario->raft.heartbeat_interval_us;
    progress->livelocked =
        sim_livelock_look(&progress->livelock, cluster)
            ? SIM_LIVELOCK_OF_ALL
            : sim_laggard_look(&progress->laggard, find_laggard(progress),
                               &progress->livelock, cluster);
    if (progress->livelocked != SIM_LIVELOCK_NONE) {
        progress->next_look_us = UINT64_MAX;
        sim_event_queue_push(cluster->queue, cluster->now_us,
                             SIM_QUEUE_DEADLINE, 0, progress->wait_id);
    } else if (soon_us < progress->next_look_us) {
        progress->next_look_us = soon_us;
    }
}

void progress__look_at_time(struct sim_progress *progress)
{
    assert(progress->waits);
    assert(!progress->is_late);
    uint64_t within_us = progress->cluster->scenario->expect.progress_within_us;
    progress->next_look_us = progress->since_us + within_us - within_us / 4;
    if (progress->cluster->now_us < progress->next_look_us) {
        if (sim_livelock_applies(progress->cluster)) {
            look_for_livelock(progress);
        }
    } else {
        begin_last_quarter(progress);
    }
}
