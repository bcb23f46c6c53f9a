#include "sim/checks/liveness/audit.h"

#include <assert.h>
#include <inttypes.h>

#include "sim/checks/liveness/audit_checks.h"
#include "sim/checks/liveness/progress_internal.h"
#include "sim/checks/safety/checker.h"
#include "sim/checks/safety/checks.h"
#include "sim/checks/safety/evidence.h"
#include "sim/configuration.h"
#include "sim/engine/clients/clients.h"
#include "sim/engine/queue/event_queue.h"
#include "sim/engine/world/network.h"
#include "sim/explain/stall/baseline.h"
#include "sim/scenario/parsed.h"

/* The checks themselves cause up to seven elections. */
#define MAX_ELECTIONS 14u

void audit__wake(struct sim_audit *audit, uint64_t time_us)
{
    sim_event_queue_push(audit->cluster->queue, time_us, SIM_QUEUE_DEADLINE,
                         SIM_DEADLINE_OF_AUDIT, 0);
}

static void set_deadline(struct sim_audit *audit,
                         const struct liveness_check *check)
{
    const struct sim_scenario *scenario = audit->cluster->scenario;
    uint64_t within_us = scenario->expect.progress_within_us;
    for (uint32_t node = 1; node <= audit->cluster->n; node++) {
        uint64_t needs_us =
            check->timeouts *
            audit->cluster->machines[node].options->election_timeout_max_us;
        within_us = needs_us > within_us ? needs_us : within_us;
    }
    audit->seen_elections = audit->cluster->counts.elections;
    audit->queued_behind = sim_backlog_mark(audit->cluster);
    sim_approach_sample(&audit->approach, audit->cluster);
    audit->deadline_us = SIM_NEVER;
    if (check->state != NULL && !check->in_every_run) {
        audit->deadline_us = audit->cluster->now_us + within_us;
        audit__wake(audit, audit->deadline_us);
    }
}

/* Moves to the next node that the check is for. Returns false if none is. */
static bool find_node(struct sim_audit *audit,
                      const struct liveness_check *check)
{
    if (check->is_for == NULL) {
        bool is_first = audit->node == SIM_NONE;
        audit->node = audit->cluster->last_leaders[0] != SIM_NONE
                          ? audit->cluster->last_leaders[0]
                          : 1;
        return is_first && (check->applies == NULL || check->applies(audit));
    }
    while (++audit->node <= audit->cluster->n) {
        if (check->is_for(audit, audit->node)) {
            return check->applies == NULL || check->applies(audit);
        }
    }
    return false;
}

/* Goes on to the next node of the check, or else to the next check. */
static void go_on(struct sim_audit *audit)
{
    assert(audit__checks[audit->row].state != NULL);
    const struct sim_cluster *cluster = audit->cluster;
    const struct liveness_check *check = &audit__checks[audit->row];
    /* These checks need to know the leader, and that each running node works.
     */
    bool checks_promises = cluster->scenario->expect.keeps_promises &&
                           cluster->knows_leaders && cluster->n_damaged == 0;
    while (check->state != NULL && !((check->in_every_run || checks_promises) &&
                                     (audit->is_whole || !check->needs_all) &&
                                     find_node(audit, check))) {
        audit->node = SIM_NONE;
        check = &audit__checks[++audit->row];
    }
    audit->goes_on = check->state != NULL;
    audit->is_finished = !audit->goes_on;
    audit->check_began_us = cluster->now_us;
    audit->began_us = cluster->now_us;
    audit->attempt_us = cluster->now_us;
    audit->attempts = 0;
    audit->is_open = false;
    set_deadline(audit, check);
}

bool audit__is_fair(struct sim_audit *audit)
{
    struct sim_progress *progress = audit->progress;
    return progress->tolerance.is_demanded
               ? sim_majority_tolerates_faults(&progress->tolerance)
               : sim_faults_is_calm(progress->faults);
}

struct sim_text audit__begin_report(const struct sim_audit *audit)
{
    struct sim_text text = {0};
    sim_text_put(&text, "after the run, with ");
    sim_tolerance_add_faults(&text, &audit->progress->tolerance);
    return text;
}

/* Fails a check whose requests were all served, but not by this member. */
static void blame_straggler(struct sim_audit *audit,
                            const struct liveness_check *check, uint32_t node,
                            struct sim_text *text)
{
    assert(audit->cluster->leader != SIM_NONE);
    struct sim_cluster *cluster = audit->cluster;
    uint64_t last = cluster->machines[node].view.last.index;
    uint64_t applied = cluster->machines[cluster->leader].last_applied;
    sim_text_add(
        text,
        ", node %u did not catch up, from %s to %s: its log ends at entry "
        "%" PRIu64 ", and leader %u has committed up to entry %" PRIu64 ".",
        node, sim_time(audit->attempt_us).text, sim_time(cluster->now_us).text,
        last, cluster->leader, applied);
    struct sim_symptom symptom = {.kind = SIM_SYMPTOM_STRAGGLER,
                                  .node = node,
                                  .time.from_us = audit->attempt_us};
    struct sim_evidence *evidence = sim_checker_new_evidence(cluster->checker);
    sim_show_node(evidence, "stays behind", node);
    sim_show_index(evidence, "its log ends at", last);
    sim_show_index(evidence, "the leader has committed", applied);
    sim_progress_fail(audit->progress, check->violation, symptom, text);
    sim_checker_stall_is(cluster->checker, SIM_STALL_NEVER_CAUGHT_UP, node);
}

static void fail(struct sim_audit *audit, const struct liveness_check *check)
{
    struct sim_cluster *cluster = audit->cluster;
    audit->goes_on = false;
    if (!audit__is_fair(audit)) {
        return;
    }
    struct sim_text text = audit__begin_report(audit);
    uint32_t straggler =
        check->find_straggler != NULL ? check->find_straggler(audit) : SIM_NONE;
    if (straggler != SIM_NONE) {
        blame_straggler(audit, check, straggler, &text);
        return;
    }
    sim_text_add(&text, ", node %u did not %s, from %s to %s", audit->node,
                 check->what, sim_time(audit->began_us).text,
                 sim_time(cluster->now_us).text);
    if (audit->attempts > 1) {
        sim_text_add(&text, ", in %u attempts", audit->attempts);
    }
    sim_text_put(&text, ".");
    struct sim_symptom symptom = {.kind = check->symptom,
                                  .time.from_us = audit->began_us,
                                  .waited_us =
                                      audit->began_us - audit->check_began_us};
    struct sim_evidence *evidence = sim_checker_new_evidence(cluster->checker);
    sim_show_text(evidence,
                  audit->progress->tolerance.is_demanded
                      ? "with a majority, it did not"
                      : "with nothing broken, it did not",
                  check->what);
    sim_show_node(evidence, "the node", audit->node);
    sim_show_number(evidence, "attempts", audit->attempts);
    sim_progress_fail(audit->progress, check->violation, symptom, &text);
}

static void attempt(struct sim_audit *audit, const struct liveness_check *check)
{
    assert(!audit->is_open);
    assert(check->max_attempts == 0 || audit->attempts < check->max_attempts);
    struct sim_cluster *cluster = audit->cluster;
    if (check->is_for == NULL && cluster->leader != SIM_NONE) {
        audit->node = cluster->leader;
    }
    audit->is_open = true;
    audit->attempts++;
    audit->attempt_us = cluster->now_us;
    audit->attempt_elections = cluster->counts.elections;
    audit->was_taken = false;
    if (audit->attempts == 1 && !check->in_every_run) {
        SIM_REPORT(cluster, SIM_WORLD_LIVENESS_CHECK, .node = audit->node,
                   .text = check->what);
    }
    if (check->attempt != NULL) {
        check->attempt(audit);
    }
}

static void close_attempt(struct sim_audit *audit,
                          const struct liveness_check *check)
{
    assert(audit->is_open);
    const struct sim_cluster *cluster = audit->cluster;
    audit->is_open = false;
    if (audit->attempts == check->max_attempts && check->give_up == NULL) {
        fail(audit, check);
    } else if (audit->attempts == check->max_attempts) {
        check->give_up(audit);
        go_on(audit);
    } else {
        audit->attempt_us =
            cluster->now_us + cluster->scenario->raft.heartbeat_interval_us;
        audit__wake(audit, audit->attempt_us);
    }
}

/* Fails the check, unless a new leader or older entries justify more time. */
static void pass_deadline(struct sim_audit *audit,
                          const struct liveness_check *check)
{
    assert(audit->check_began_us <= audit->began_us);
    const struct sim_cluster *cluster = audit->cluster;
    if (cluster->counts.elections != audit->seen_elections ||
        sim_backlog_is_draining(&audit->queued_behind, cluster) ||
        progress__has_come_nearer(audit->progress, &audit->approach,
                                  audit->queued_behind.log_end,
                                  audit->check_began_us) ||
        (check->max_attempts > 0 && audit->attempt_us > audit->began_us)) {
        audit->began_us = cluster->now_us;
        set_deadline(audit, check);
    } else if (check->excuse != NULL && check->excuse(audit)) {
        go_on(audit);
    } else {
        fail(audit, check);
    }
}

/* Advances by one transition. Returns false if none is possible now. */
static bool move(struct sim_audit *audit)
{
    const struct sim_cluster *cluster = audit->cluster;
    const struct liveness_check *check = &audit__checks[audit->row];
    enum liveness_state state =
        audit->is_open ? check->state(audit) : CHECK_WAITS;
    if (state == CHECK_PASSED) {
        go_on(audit);
    } else if (state == CHECK_AGAIN ||
               (audit->is_open && !check->outlasts_leader &&
                cluster->counts.elections != audit->attempt_elections)) {
        close_attempt(audit, check);
    } else if (cluster->now_us >= audit->deadline_us) {
        pass_deadline(audit, check);
    } else if (!audit->is_open && cluster->now_us >= audit->attempt_us &&
               (cluster->leader != SIM_NONE || check->outlasts_leader)) {
        attempt(audit, check);
    } else {
        return false;
    }
    return true;
}

/* Returns whether the node's own disk and links make it answer later than an
 * election timeout in about half of all cases. */
static bool is_always_late(const struct sim_cluster *cluster, uint32_t node)
{
    struct sim_disk_of_node disk = sim_scenario_disk(cluster->scenario, node);
    uint64_t nearest_us = cluster->n > 1 ? SIM_MAX_DURATION_US : 0;
    for (uint32_t other = 1; other <= cluster->n; other++) {
        if (other != node) {
            uint64_t us =
                sim_baseline_median_us(
                    sim_network_usual_delay(cluster->network, node, other)) +
                sim_baseline_median_us(
                    sim_network_usual_delay(cluster->network, other, node));
            nearest_us = us < nearest_us ? us : nearest_us;
        }
    }
    return nearest_us + sim_baseline_median_us(disk.write) +
               sim_baseline_median_us(disk.fsync) >=
           cluster->scenario->raft.election_timeout_min_us;
}

/* Finds the nodes that the checks may count on. If no quorum is quicker than
 * the others, the scenario expects its slow nodes to work. */
static void find_reliable(struct sim_audit *audit)
{
    const struct sim_cluster *cluster = audit->cluster;
    struct sim_set all = {{0}};
    struct sim_set quick = {{0}};
    for (uint32_t node = 1; node <= cluster->n; node++) {
        sim_set_add(&all, node);
        if (!is_always_late(cluster, node)) {
            sim_set_add(&quick, node);
        }
    }
    if (audit->progress->tolerance.is_demanded) {
        audit->reliable = audit->progress->tolerance.serving;
        return;
    }
    bool is_quorum = sim_configuration_is_quorum(cluster->members, &quick);
    audit->reliable = is_quorum ? quick : all;
    audit->is_whole = sim_set_equal(&audit->reliable, &all);
}

void sim_audit_look(struct sim_audit *audit)
{
    const struct sim_cluster *cluster = audit->cluster;
    do {
        /* A node may have found its disk corrupted. */
        audit->goes_on =
            audit->goes_on && sim_progress_is_due(audit->progress) &&
            cluster->contract[0] == '\0' &&
            sim_checker_violation(cluster->checker) == NULL &&
            (audit__checks[audit->row].in_every_run ||
             cluster->counts.elections - audit->elections <= MAX_ELECTIONS);
    } while (audit->goes_on && move(audit));
}

void sim_audit_begin(struct sim_audit *audit)
{
    struct sim_cluster *cluster = audit->cluster;
    if (cluster->checker == NULL || cluster->traits.lacks_service ||
        cluster->scenario->expect.progress_within_us == SIM_UNLIMITED ||
        !sim_progress_is_due(audit->progress)) {
        return;
    }
    find_reliable(audit);
    sim_cluster_report_node(cluster, SIM_WORLD_LAST_REQUESTS, SIM_NONE);
    sim_clients_fall_silent(audit->clients);
    audit->elections = cluster->counts.elections;
    go_on(audit);
    sim_audit_look(audit);
}
