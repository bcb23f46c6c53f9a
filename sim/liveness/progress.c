#include "sim/liveness/progress.h"

#include <assert.h>
#include <inttypes.h>
#include <stdlib.h>

#include "sim/base/event_queue.h"
#include "sim/base/numbers.h"
#include "sim/check/checker.h"
#include "sim/check/evidence.h"
#include "sim/clients/clients.h"
#include "sim/trace/records.h"
#include "sim/world/client_programs.h"

/* The probe asks again at most this often because leaders changed. */
#define MAX_REPEATS 10u

/* A program that exits so often in one wait, and has not stayed up since, does
 * not recover. */
#define ENDLESS_EXITS 3u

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
    progress->laggard.node = SIM_NONE;
    progress->livelocked = SIM_LIVELOCK_NONE;
    progress->is_late = false;
    progress->wait_id++;
    progress->committed = false;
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

static void fail_for_needed_probe(struct sim_progress *progress)
{
    const struct sim_settling *settling = &progress->settling;
    struct sim_cluster *cluster = progress->cluster;
    struct sim_text text = {0};
    sim_text_add(&text,
                 "node %u lacked the committed entry %" PRIu64
                 " from %s to %s, although node %u led and could reach it. It "
                 "got that entry only when a new command came. A leader has to "
                 "send the missing entries in any case (paper, Figure 2).",
                 settling->laggard, settling->index,
                 sim_seconds(settling->still_since_us).text,
                 sim_seconds(progress->since_us).text, cluster->leader);
    struct sim_evidence *evidence = sim_checker_new_evidence(cluster->checker);
    sim_show_node(evidence, "stays behind", settling->laggard);
    sim_show_index(evidence, "its log ended at", settling->laggard_last);
    sim_show_index(evidence, "committed", settling->index);
    sim_progress_fail(
        progress, SIM_CHECK_ENTRIES_WAIT_FOR_COMMAND,
        (struct sim_symptom){.kind = SIM_SYMPTOM_STRAGGLER,
                             .node = settling->laggard,
                             .time.from_us = settling->still_since_us},
        &text);
}

static void reach(struct sim_progress *progress)
{
    stop_waiting(progress);
    if (progress->was_stuck && progress->cluster->checker != NULL &&
        sim_settling_needed_probe(&progress->settling, progress->cluster,
                                  progress->since_us)) {
        fail_for_needed_probe(progress);
        return;
    }
    progress->reached_us = progress->cluster->now_us;
    sim_cluster_note_progress(progress->cluster);
    progress->is_unproved =
        progress->cluster->traits.lacks_service && !has_new_success(progress);
    if (progress->cluster->checker != NULL && !progress->is_unproved) {
        sim_checker_progress(progress->cluster->checker, true, NULL);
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

static bool has_to_follow(const struct sim_progress *progress, uint32_t node)
{
    const struct sim_cluster *cluster = progress->cluster;
    struct sim_set members = sim_configuration_members(cluster->members);
    const struct sim_tolerance *tolerance = &progress->tolerance;
    return sim_set_has(&members, node) &&
           !cluster->machines[node].down_for_good &&
           !cluster->machines[node].exempt.damaged_file &&
           (!tolerance->is_demanded ||
            sim_set_has(&tolerance->following, node));
}

/* Returns whether the probe has to wait for a member that lacks entries. */
static bool is_settling(struct sim_progress *progress)
{
    struct sim_set members = {{0}};
    for (uint32_t node = 1; node <= progress->cluster->n; node++) {
        if (has_to_follow(progress, node)) {
            sim_set_add(&members, node);
        }
    }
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

/* Returns the first member that has not applied enough, or SIM_NONE. */
static uint32_t find_straggler(const struct sim_progress *progress)
{
    const struct sim_cluster *cluster = progress->cluster;
    for (uint32_t node = 1; node <= cluster->n; node++) {
        if (cluster->machines[node].last_applied < progress->needs_index &&
            has_to_follow(progress, node)) {
            return node;
        }
    }
    return SIM_NONE;
}

/* Returns the first member that has not stayed up since its last exit, and has
 * exited at least so often in this wait, or SIM_NONE. */
static uint32_t find_exited(const struct sim_progress *progress, uint32_t least)
{
    const struct sim_cluster *cluster = progress->cluster;
    for (uint32_t node = 1; node <= cluster->n; node++) {
        const struct sim_machine *machine = &cluster->machines[node];
        if (cluster->now_us < machine->stable_at_us &&
            machine->exits >= least && has_to_follow(progress, node)) {
            return node;
        }
    }
    return SIM_NONE;
}

/* Returns what a change of the members has left to do, or NULL. */
static const char *why_unconverged(const struct sim_progress *progress)
{
    const struct sim_cluster *cluster = progress->cluster;
    const struct sim_configuration *members = cluster->members;
    if (sim_configuration_is_joint(members)) {
        return "its members are still joint";
    }
    return cluster->leader == SIM_NONE ||
                   sim_set_has(&members->voters, cluster->leader)
               ? NULL
               : "it is not a voter in its own log";
}

/* Returns how far all have to apply. A program may keep entries without a
 * command from its state machine, so for it that is as far as any node has. */
static uint64_t index_to_reach(const struct sim_cluster *cluster)
{
    if (!cluster->traits.exempt.skipped_entries) {
        return cluster->committed;
    }
    uint64_t index = 0;
    for (uint32_t node = 1; node <= cluster->n; node++) {
        uint64_t applied = cluster->machines[node].last_applied;
        index = applied > index ? applied : index;
    }
    return index;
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
    struct sim_set working = {{0}};
    if (!cluster->traits.lacks_service || progress->committed) {
        return false;
    }
    for (uint32_t node = 1; node <= cluster->n; node++) {
        if (has_to_follow(progress, node)) {
            sim_set_add(&working, node);
        }
    }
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
        progress->needs_index = index_to_reach(cluster);
        progress->seen_elections = cluster->counts.elections;
    }
    bool awaits_hosts =
        cluster->errors_ended && cluster->now_us < cluster->late_until_us;
    if (progress->committed && !awaits_hosts && !sim_has_no_leader(cluster) &&
        find_straggler(progress) == SIM_NONE &&
        why_unconverged(progress) == NULL &&
        find_exited(progress, exits) == SIM_NONE) {
        reach(progress);
    }
}

static uint64_t count_answered(const struct sim_progress *progress)
{
    struct sim_clients_counters counters = sim_clients_count(progress->clients);
    return counters.answered - counters.reads + counters.scripted_answered;
}

/* Returns whether there are more commands than the cluster can take: in the
 * last quarter of the wait, those before the probe's were still being
 * committed, or other clients' are answered and the probe's is not. */
static bool is_overloaded(const struct sim_progress *progress)
{
    bool others_are_answered =
        sim_clients_outstanding(progress->clients) > 0 &&
        count_answered(progress) > progress->seen_answered;
    return progress->is_late &&
           ((!progress->committed && others_are_answered) ||
            sim_backlog_is_draining(&progress->queued_behind,
                                    progress->cluster));
}

/* Returns whether a follower that has to catch up under load is slow, but has
 * applied more in the last quarter of the wait. */
static bool is_catching_up(const struct sim_progress *progress)
{
    uint32_t node = find_straggler(progress);
    return progress->tolerance.is_demanded && progress->is_late &&
           progress->committed && node != SIM_NONE &&
           (node != progress->seen_straggler ||
            progress->cluster->machines[node].last_applied >
                progress->seen_applied);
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
        if (node != cluster->leader && has_to_follow(progress, node) &&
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

/* Samples answers and commits when the last quarter of the wait begins. */
static void look_at_time(struct sim_progress *progress)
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
        progress->next_look_us = UINT64_MAX;
        progress->is_late = true;
        progress->seen_answered = count_answered(progress);
        sim_backlog_update(&progress->queued_behind, progress->cluster);
        progress->seen_straggler = find_straggler(progress);
        progress->seen_applied =
            progress->cluster->machines[progress->seen_straggler].last_applied;
    }
}

/* Heals the faults unless a majority has to work in spite of them. Returns
 * whether they stay. */
static bool keep_faults(struct sim_progress *progress)
{
    progress->tolerance.is_demanded = false;
    bool stay = progress->cluster->scenario->expect.despite_faults &&
                !sim_faults_is_calm(progress->faults) &&
                sim_majority_tolerates_faults(&progress->tolerance);
    if (!stay) {
        sim_faults_heal(progress->faults);
    }
    return stay;
}

void sim_progress_end(struct sim_progress *progress)
{
    keep_faults(progress);
    progress->is_last_due = !progress->waits;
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
    progress->seen_faults = count;
    progress->seen_changes = progress->cluster->counts.changes;
    progress->was_calm = calm;
    progress->is_last_due = false;
    if (progress->waits && progress->holds_probe && !is_settling(progress)) {
        begin_wait(progress, false);
    }
    if (progress->waits) {
        if (progress->cluster->now_us >= progress->next_look_us) {
            look_at_time(progress);
        }
        look_for_end(progress, 0);
    }
}

static uint64_t last_of_straggler(const struct sim_progress *progress)
{
    assert(find_straggler(progress) != SIM_NONE);
    return progress->cluster->machines[find_straggler(progress)]
        .view.last.index;
}

/* Returns whether the straggler lacks entries, and not only their commit, and
 * has got none of them in a flood of bytes or after a further command. Each
 * further wait would take programs long. */
static bool is_left_behind(const struct sim_progress *progress)
{
    const struct sim_cluster *cluster = progress->cluster;
    uint64_t last = last_of_straggler(progress);
    return cluster->traits.has_text_outputs && !cluster->traits.hides_log &&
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
    return progress->committed && find_straggler(progress) != SIM_NONE &&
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

static bool leads_old_term(const struct sim_cluster *cluster, uint32_t node)
{
    const struct sim_view *view = &cluster->machines[node].view;
    return node != SIM_NONE && cluster->leader != SIM_NONE &&
           view->role == SIM_LEADER &&
           view->hard_state.term <
               cluster->machines[cluster->leader].view.hard_state.term;
}

/* Finds what a wait still lacks, as a topic and in words. */
static void find_missing(const struct sim_progress *progress,
                         struct sim_symptom *symptom, struct sim_text *text)
{
    const struct sim_cluster *cluster = progress->cluster;
    uint32_t straggler = find_straggler(progress);
    uint32_t exited = find_exited(progress, ENDLESS_EXITS);
    if (exited != SIM_NONE) {
        symptom->kind = SIM_SYMPTOM_STRAGGLER;
        symptom->node = exited;
        sim_text_add(text,
                     "node %u has exited %u times, and still does not stay up",
                     exited, cluster->machines[exited].exits);
    } else if (!progress->committed && sim_has_no_leader(cluster)) {
        symptom->kind = SIM_SYMPTOM_FEW_ELECTIONS;
        sim_text_put(text, "there is no leader");
    } else if (!progress->committed) {
        symptom->kind = SIM_SYMPTOM_FEW_COMMITS;
        if (cluster->leader != SIM_NONE) {
            sim_text_add(text, "node %u leads, but ", cluster->leader);
        }
        sim_text_put(text, cluster->traits.lacks_service
                               ? "the client programs could not write"
                           : cluster->traits.serves_writes
                               ? "no new write was answered with OK"
                               : "no new command was committed");
    } else if (straggler != SIM_NONE) {
        uint64_t applied = cluster->machines[straggler].last_applied;
        symptom->kind = sim_has_no_leader(cluster) ? SIM_SYMPTOM_FEW_ELECTIONS
                                                   : SIM_SYMPTOM_STRAGGLER;
        symptom->node = straggler;
        sim_text_add(text, "node %u ", straggler);
        if (leads_old_term(cluster, straggler)) {
            sim_text_add(
                text,
                "leads term %" PRIu64 ", although term %" PRIu64
                " has a leader, and ",
                cluster->machines[straggler].view.hard_state.term,
                cluster->machines[cluster->leader].view.hard_state.term);
        }
        sim_text_put(text, "has applied ");
        if (applied > 0) {
            sim_text_add(text, "only %" PRIu64, applied);
        } else {
            sim_text_put(text, "none");
        }
        sim_text_add(text, " of the first %" PRIu64 " entries",
                     progress->needs_index);
    } else if (sim_has_no_leader(cluster)) {
        symptom->kind = SIM_SYMPTOM_FEW_ELECTIONS;
        sim_text_put(text, "there is no longer a leader");
    } else {
        sim_text_add(text, "node %u leads, but %s", cluster->leader,
                     why_unconverged(progress));
    }
}

static void add_time(const struct sim_progress *progress, struct sim_text *text)
{
    const struct sim_cluster *cluster = progress->cluster;
    const struct sim_livelock *livelock = &progress->livelock;
    const struct sim_laggard *laggard = &progress->laggard;
    const struct sim_machine *machine = &cluster->machines[laggard->node];
    if (progress->livelocked == SIM_LIVELOCK_OF_ALL &&
        cluster->leader == SIM_NONE) {
        sim_text_add(text,
                     ". The wait has ended early, because %" PRIu64
                     " messages have arrived in vain since %s",
                     cluster->counts.messages_delivered - livelock->messages,
                     sim_seconds(livelock->since_us).text);
    } else if (progress->livelocked == SIM_LIVELOCK_OF_ALL) {
        sim_text_add(text,
                     ". This looks like a livelock: %" PRIu64
                     " messages have arrived since %s, and nothing was "
                     "committed or applied. A larger \"progress_within\" waits "
                     "longer",
                     cluster->counts.messages_delivered - livelock->messages,
                     sim_seconds(livelock->since_us).text);
    } else if (progress->livelocked != SIM_LIVELOCK_NONE) {
        sim_text_add(text,
                     ". This looks like a livelock: since %s, node %u has "
                     "received %" PRIu64 " messages with %" PRIu64
                     " KiB, and has not advanced. A larger \"progress_within\" "
                     "waits longer",
                     sim_seconds(laggard->since_us).text, laggard->node,
                     machine->messages_received - laggard->messages,
                     (machine->bytes_received - laggard->bytes) / 1024);
    } else {
        sim_text_add(
            text, " %s after %s (\"progress_within\")",
            sim_duration(cluster->scenario->expect.progress_within_us).text,
            sim_seconds(progress->since_us).text);
    }
}

static void name_stall(const struct sim_progress *progress)
{
    enum sim_stall_kind kind = SIM_STALL_UNNAMED;
    if (progress->cluster->traits.hides_commits) {
        kind = SIM_STALL_NO_WRITE_SERVED;
    } else if (progress->missed.kind == SIM_SYMPTOM_FEW_ELECTIONS) {
        kind = SIM_STALL_NO_LEADER;
    } else if (progress->missed.kind == SIM_SYMPTOM_FEW_COMMITS) {
        kind = SIM_STALL_NO_COMMIT;
    } else if (progress->missed.kind == SIM_SYMPTOM_STRAGGLER) {
        kind = SIM_STALL_FOLLOWER_BEHIND;
    }
    sim_checker_stall_is(progress->cluster->checker, kind, SIM_NONE);
}

void sim_progress_fail(struct sim_progress *progress, enum sim_check check,
                       struct sim_symptom symptom, struct sim_text *text)
{
    assert(sim_check_property(check) == SIM_PROGRESS);
    struct sim_cluster *cluster = progress->cluster;
    if (symptom.time.until_us == 0) {
        symptom.time.until_us = cluster->now_us;
    }
    symptom.count = 1;
    symptom.stalls = true;
    if (!progress->missed.stalls) {
        progress->missed = symptom;
    }
    sim_checker_set_time(cluster->checker, cluster->step, cluster->now_us);
    if (check == SIM_CHECK_NOT_RECOVERED_IN_TIME) {
        sim_checker_progress(cluster->checker, false, text->bytes);
    } else {
        sim_checker_unserved(cluster->checker, check, text->bytes);
    }
    free(text->bytes);
}

static void fail_wait(struct sim_progress *progress)
{
    struct sim_symptom symptom = {.time.from_us = progress->since_us};
    struct sim_text text = {0};
    if (progress->tolerance.is_demanded) {
        sim_text_put(&text, "with ");
        sim_tolerance_add_faults(&text, &progress->tolerance);
        sim_text_put(&text, " and a majority working, ");
    }
    find_missing(progress, &symptom, &text);
    add_time(progress, &text);
    sim_cluster_add_failed_calls(&text, progress->cluster, false);
    if (progress->tolerance.is_demanded) {
        sim_text_put(&text, ".");
        sim_progress_fail(progress,
                          symptom.kind == SIM_SYMPTOM_STRAGGLER
                              ? SIM_CHECK_FOLLOWER_LEFT_BEHIND
                              : SIM_CHECK_MINORITY_NOT_TOLERATED,
                          symptom, &text);
    } else {
        sim_progress_fail(progress, SIM_CHECK_NOT_RECOVERED_IN_TIME, symptom,
                          &text);
        name_stall(progress);
    }
    if (find_exited(progress, ENDLESS_EXITS) != SIM_NONE) {
        sim_checker_stall_is(progress->cluster->checker,
                             SIM_STALL_KEEPS_EXITING, symptom.node);
    } else if (leads_old_term(progress->cluster, symptom.node)) {
        sim_checker_stall_is(progress->cluster->checker, SIM_STALL_OLD_LEADER,
                             symptom.node);
    }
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
    if (is_waiting(progress, number) && has_to_begin_anew(progress)) {
        call_off(progress);
        begin(progress);
    }
    if (is_waiting(progress, number) && progress->holds_probe) {
        bool is_stuck =
            is_settling(progress) &&
            sim_settling_is_stuck(&progress->settling, progress->cluster);
        begin_wait(progress, false);
        progress->was_stuck = is_stuck;
        return;
    }
    if (is_waiting(progress, number) && lacks_attempts(progress)) {
        progress->committed = true;
        look_for_end(progress, ENDLESS_EXITS);
    }
    /* Fewer nodes may have to follow now, and a late exit does not count. */
    if (is_waiting(progress, number) &&
        (progress->tolerance.is_demanded ||
         find_exited(progress, 0) != SIM_NONE)) {
        look_for_end(progress, ENDLESS_EXITS);
    }
    if (is_waiting(progress, number) &&
        (is_overloaded(progress) || is_catching_up(progress))) {
        end_for_overload(progress);
    }
    sim_trace_deadline(progress->cluster->trace, now(progress), number);
    if (!is_waiting(progress, number)) {
        return;
    }
    if (has_to_ask_again(progress)) {
        progress->repeated_last = last_of_straggler(progress);
        uint32_t repeats = progress->repeats + 1;
        begin_wait(progress, false);
        progress->repeats = repeats;
        return;
    }
    progress->waits = false;
    if (progress->cluster->checker != NULL) {
        fail_wait(progress);
    }
}
