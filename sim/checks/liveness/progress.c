#include "sim/checks/liveness/progress.h"

#include <assert.h>

#include "sim/base/numbers.h"
#include "sim/checks/liveness/progress_internal.h"
#include "sim/checks/safety/checker.h"
#include "sim/engine/clients/clients.h"
#include "sim/engine/clients/probe.h"
#include "sim/engine/queue/event_queue.h"
#include "sim/engine/world/client_programs.h"
#include "sim/explain/trace/records.h"

/* The probe asks again at most this often because leaders changed. */
#define MAX_REPEATS 10u

static struct sim_trace_moment now(const struct sim_progress *progress)
{
    return (struct sim_trace_moment){progress->cluster->step,
                                     progress->cluster->now_us};
}

/* Returns whether a client program has written in this wait. A write at its
 * very beginning may have been committed before. */
static bool has_new_success(const struct sim_progress *progress)
{
    const struct sim_scenario *scenario = progress->cluster->scenario;
    return sim_client_programs_wrote(
        progress->cluster,
        progress->since_us + sim_min(scenario->raft.election_timeout_max_us,
                                     scenario->expect.progress_within_us / 4));
}

uint64_t sim_progress_waited_us(const struct sim_progress *progress)
{
    return progress->waited_us +
           (progress->waits ? progress->cluster->now_us - progress->since_us
                            : 0);
}

static void stop_waiting(struct sim_progress *progress)
{
    assert(progress->since_us <= progress->cluster->now_us);
    progress->waited_us = sim_progress_waited_us(progress);
    progress->waits = false;
}

static void begin_wait(struct sim_progress *progress, bool holds_probe)
{
    assert(progress->cluster->scenario->expect.progress_within_us !=
           SIM_UNLIMITED);
    struct sim_cluster *cluster = progress->cluster;
    stop_waiting(progress);
    progress->waits = true;
    progress->holds_probe = holds_probe;
    progress->was_stuck = false;
    progress->repeats = 0;
    progress->since_us = cluster->now_us;
    progress->next_look_us = 0;
    progress->livelock = sim_livelock_begin(cluster);
    progress->begun_index = progress->livelock.backlog;
    progress->laggard.node = SIM_NONE;
    progress->livelocked = SIM_LIVELOCK_NONE;
    progress->is_late = false;
    progress->wait_id++;
    progress->committed = false;
    progress->seen_elections = cluster->counts.elections;
    progress->queued_behind = sim_backlog_mark(cluster);
    sim_cluster_forget_exits(cluster);
    uint64_t deadline_us =
        cluster->now_us + cluster->scenario->expect.progress_within_us;
    struct sim_client_action action = {.size = 0};
    if (!cluster->traits.lacks_service && !holds_probe) {
        sim_clients_probe_start(progress->clients, cluster->now_us, &action);
        sim_cluster_carry_out(cluster, &action);
    }
    if (!holds_probe) {
        sim_trace_wait(cluster->trace, now(progress), progress->wait_id,
                       action.data, action.size, deadline_us);
    }
    sim_event_queue_push(cluster->queue, deadline_us, SIM_QUEUE_DEADLINE, 0,
                         progress->wait_id);
}

static void reach(struct sim_progress *progress)
{
    stop_waiting(progress);
    if (progress->was_stuck && progress->cluster->checker != NULL &&
        sim_settling_needed_probe(&progress->settling, progress->cluster,
                                  progress->since_us)) {
        progress__fail_for_needed_probe(progress);
        return;
    }
    progress->reached_us = progress->cluster->now_us;
    sim_cluster_note_progress(progress->cluster);
    progress->is_unproved =
        progress->cluster->traits.lacks_service && !has_new_success(progress);
    if (progress->cluster->checker != NULL && !progress->is_unproved) {
        sim_checker_progress(progress->cluster->checker, true, NULL);
        progress->n_reached++;
        progress->longest_us = sim_max(
            progress->longest_us, progress->reached_us - progress->since_us);
    }
}

/* Ends the wait without a result. */
static void call_off(struct sim_progress *progress)
{
    assert(progress->waits);
    stop_waiting(progress);
    if (!progress->holds_probe) {
        sim_trace_wait_off(progress->cluster->trace, now(progress),
                           progress->wait_id);
    }
}

/* Returns whether the probe has to wait for a member that lacks entries. */
static bool is_settling(struct sim_progress *progress)
{
    struct sim_set members = progress__following(progress);
    return sim_settling_look(&progress->settling, progress->cluster, &members);
}

static void begin(struct sim_progress *progress)
{
    const struct sim_cluster *cluster = progress->cluster;
    progress->settling = sim_settling_begin(cluster);
    begin_wait(progress, cluster->scenario->expect.settles &&
                             !cluster->traits.hides_log &&
                             cluster->knows_leaders && is_settling(progress));
}

/* Without a service, the writes of client programs stand in for the probe. If
 * they cannot be seen, a wait only lets some time pass. */
static bool is_probe_done(const struct sim_progress *progress)
{
    const struct sim_cluster *cluster = progress->cluster;
    if (!cluster->traits.lacks_service) {
        return sim_clients_probe_done(progress->clients);
    }
    bool has_rested = progress->is_late ||
                      cluster->now_us - progress->since_us >=
                          2 * cluster->scenario->raft.election_timeout_max_us;
    return has_rested && (has_new_success(progress) ||
                          !sim_client_programs_may_write(cluster));
}

/* Returns whether the wait lacks a write only because client programs may not
 * have tried enough in its second half. */
static bool lacks_attempts(const struct sim_progress *progress)
{
    const struct sim_cluster *cluster = progress->cluster;
    if (!cluster->traits.lacks_service || progress->committed) {
        return false;
    }
    struct sim_set working = progress__following(progress);
    return !sim_client_programs_were_refused(
        cluster, &working, (progress->since_us + cluster->now_us) / 2);
}

/* A node holds the end up if it has exited `exits` times or more. */
static void look_for_end(struct sim_progress *progress, uint32_t exits)
{
    struct sim_cluster *cluster = progress->cluster;
    if (!progress->committed && !progress->holds_probe &&
        is_probe_done(progress)) {
        progress->committed = true;
        progress->needs_index = progress__index_to_reach(cluster);
        progress->seen_elections = cluster->counts.elections;
    }
    bool awaits_hosts =
        cluster->errors_ended && cluster->now_us < cluster->late_until_us;
    if (progress->committed && !awaits_hosts && !sim_has_no_leader(cluster) &&
        progress__find_straggler(progress) == SIM_NONE &&
        progress__why_unconverged(progress) == NULL &&
        progress__find_exited(progress, exits) == SIM_NONE) {
        reach(progress);
    }
}

/* Heals the faults unless a majority has to work in spite of them. Returns
 * whether they stay. */
static bool keep_faults(struct sim_progress *progress)
{
    progress->tolerance.is_demanded = false;
    bool is_wanted = progress->cluster->scenario->expect.despite_faults &&
                     !sim_faults_is_calm(progress->faults);
    bool stay =
        is_wanted && sim_majority_tolerates_faults(&progress->tolerance);
    if (!stay) {
        progress->has_healed_instead |= is_wanted;
        sim_faults_heal(progress->faults);
    }
    return stay;
}

void sim_progress_end(struct sim_progress *progress)
{
    keep_faults(progress);
    progress->is_last_due = !progress->waits;
}

/* A former leader need not answer. In a short wait, the probe therefore asks a
 * new leader at once, because its own timeout would use up the wait. */
static void follow_new_leader(struct sim_progress *progress)
{
    struct sim_cluster *cluster = progress->cluster;
    bool is_short =
        cluster->scenario->expect.progress_within_us < 2 * SIM_PROBE_TIMEOUT_US;
    if (!is_short || progress->committed || progress->holds_probe ||
        cluster->counts.elections == progress->seen_elections ||
        cluster->leader == SIM_NONE) {
        return;
    }

    struct sim_client_action action;
    progress->seen_elections = cluster->counts.elections;
    sim_clients_probe_redirect(progress->clients, cluster->now_us,
                               cluster->leader, &action);
    sim_cluster_carry_out(cluster, &action);
}

void sim_progress_look(struct sim_progress *progress, bool fault_ended)
{
    if (progress->cluster->scenario->expect.progress_within_us ==
        SIM_UNLIMITED) {
        return;
    }
    uint64_t count = sim_faults_count(progress->faults);
    bool changed =
        fault_ended || count != progress->seen_faults ||
        progress->cluster->counts.changes != progress->seen_changes ||
        progress->is_last_due;
    if (fault_ended && progress->tolerance.is_demanded) {
        keep_faults(progress);
    }
    bool calm = sim_progress_is_due(progress);
    if (calm && (changed || !progress->was_calm)) {
        begin(progress);
    } else if (!calm && progress->waits) {
        call_off(progress);
    }
    if (calm && !progress->was_calm) {
        progress->broken_us +=
            progress->cluster->now_us - progress->broken_since_us;
    } else if (!calm && progress->was_calm) {
        progress->broken_since_us = progress->cluster->now_us;
    }
    progress->seen_faults = count;
    progress->seen_changes = progress->cluster->counts.changes;
    progress->was_calm = calm;
    progress->is_last_due = false;
    if (progress->waits && progress->holds_probe && !is_settling(progress)) {
        begin_wait(progress, false);
    }
    if (progress->waits) {
        follow_new_leader(progress);
        if (progress->cluster->now_us >= progress->next_look_us) {
            progress__look_at_time(progress);
        }
        look_for_end(progress, 0);
    }
}

static uint64_t last_of_straggler(const struct sim_progress *progress)
{
    assert(progress__find_straggler(progress) != SIM_NONE);
    return progress->cluster->machines[progress__find_straggler(progress)]
        .view.last.index;
}

/* Returns whether the straggler lacks entries, and not only their commit, and
 * has got none of them in a flood of bytes or after a further command. Each
 * further wait would take programs long. */
static bool is_left_behind(const struct sim_progress *progress)
{
    const struct sim_cluster *cluster = progress->cluster;
    uint64_t last = last_of_straggler(progress);
    return cluster->traits.has_costly_steps && !cluster->traits.hides_log &&
           cluster->scenario->expect.keeps_promises &&
           last < progress->needs_index &&
           (progress->livelocked == SIM_LIVELOCK_OF_BYTES ||
            (progress->repeats > 0 && last == progress->repeated_last));
}

/* Returns whether the probe's command was committed by a former leader. The
 * next one may commit nothing before it gets a command of its own term (5.4.2),
 * and need not have a no-op for that. */
static bool has_to_ask_again(const struct sim_progress *progress)
{
    return progress->committed &&
           progress__find_straggler(progress) != SIM_NONE &&
           progress->cluster->counts.elections > progress->seen_elections &&
           progress->repeats < MAX_REPEATS && !is_left_behind(progress);
}

/* Ends the wait without a result, and reports why. */
static void end_for_overload(struct sim_progress *progress)
{
    struct sim_cluster *cluster = progress->cluster;
    call_off(progress);
    if (cluster->traits.hides_commits) {
        /* Other writes were answered with OK. */
        reach(progress);
        return;
    }
    progress->n_overloaded++;
    progress->backlog = sim_backlog_size(cluster);
    SIM_REPORT(cluster, SIM_WORLD_OVERLOAD, .number = progress->backlog);
}

/* Returns whether the wait was not a fair one: a host was late, or the faults
 * that stayed have come to keep a correct Raft from working. These then heal.
 */
static bool has_to_begin_anew(struct sim_progress *progress)
{
    return progress->cluster->late_until_us > progress->since_us ||
           (progress->tolerance.is_demanded && !keep_faults(progress));
}

static bool is_waiting(const struct sim_progress *progress, uint64_t number)
{
    return progress->waits && progress->wait_id == number;
}

void sim_progress_deadline(struct sim_progress *progress, uint64_t number)
{
    assert(number <= progress->wait_id);
    assert(progress->repeats <= MAX_REPEATS);

    /* An unfair wait proves nothing. */
    if (is_waiting(progress, number) && has_to_begin_anew(progress)) {
        call_off(progress);
        begin(progress);
    }

    /* The probe gets a whole wait of its own. */
    if (is_waiting(progress, number) && progress->holds_probe) {
        bool is_stuck =
            is_settling(progress) &&
            sim_settling_is_stuck(&progress->settling, progress->cluster) &&
            !progress__is_approaching(progress);
        begin_wait(progress, false);
        progress->was_stuck = is_stuck;
        return;
    }

    /* The cluster is not to blame for writes that no client tried. */
    if (is_waiting(progress, number) && lacks_attempts(progress)) {
        progress->committed = true;
        look_for_end(progress, PROGRESS_ENDLESS_EXITS);
    }

    /* Fewer nodes may have to follow now, a node may have stayed up for long
     * enough since the last event, and a late exit does not count. */
    if (is_waiting(progress, number) &&
        (progress->committed || progress->tolerance.is_demanded ||
         progress__find_exited(progress, 0) != SIM_NONE)) {
        look_for_end(progress, PROGRESS_ENDLESS_EXITS);
    }

    /* A cluster that still advances is slow, and not stuck. */
    if (is_waiting(progress, number) && (progress__is_overloaded(progress) ||
                                         progress__is_catching_up(progress))) {
        end_for_overload(progress);
    }
    sim_trace_deadline(progress->cluster->trace, now(progress), number);
    if (!is_waiting(progress, number)) {
        return;
    }

    /* A new leader may need a command of its own term. */
    if (has_to_ask_again(progress)) {
        progress->repeated_last = last_of_straggler(progress);
        uint32_t repeats = progress->repeats + 1;
        begin_wait(progress, false);
        progress->repeats = repeats;
        return;
    }

    /* The last excuse is a follower that is slow, but gets nearer. */
    if (progress__is_approaching(progress)) {
        progress__prolong(progress);
        return;
    }
    progress->waits = false;
    if (progress->cluster->checker != NULL) {
        progress__fail_wait(progress);
    }
}
