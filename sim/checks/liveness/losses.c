#include "sim/checks/liveness/losses.h"

#include <inttypes.h>
#include <stddef.h>

#include "sim/base/numbers.h"
#include "sim/base/text.h"
#include "sim/checks/liveness/majority.h"
#include "sim/checks/safety/checks.h"
#include "sim/checks/safety/evidence.h"
#include "sim/configuration.h"
#include "sim/engine/clients/clients.h"
#include "sim/engine/queue/event_queue.h"

/* These are in the longest election timeouts. A new leader may drop requests
 * until it has committed an entry, and its followers until they know it. An
 * answer may wait for a few heartbeats. */
#define SETTLING_TIMEOUTS 1u
#define IDLE_TIMEOUTS 2u

/* The run waits this many for idle clients: 9 s with the default settings. */
#define MAX_BUSY_TIMEOUTS 30u

static uint64_t counts_from_us(const struct sim_losses *losses,
                               const struct sim_cluster *cluster)
{
    return losses->since_us + sim_timeouts_us(cluster, SETTLING_TIMEOUTS);
}

void sim_losses_look(struct sim_losses *losses,
                     const struct sim_progress *progress,
                     const struct sim_operator *op)
{
    const struct sim_cluster *cluster = progress->cluster;
    const struct sim_cluster_counts *counts = &cluster->counts;
    uint64_t changes = cluster->highest_term + counts->elections +
                       counts->crashes + counts->restarts + counts->changes +
                       counts->configurations + sim_operator_count(op).made +
                       sim_faults_disruptions(progress->faults);
    if (changes != losses->changes || cluster->leader == SIM_NONE ||
        !sim_cluster_is_whole(cluster) ||
        sim_injector_count(progress->tolerance.injector) > 0) {
        losses->changes = changes;
        losses->since_us = cluster->now_us;
    }
    if (cluster->now_us < counts_from_us(losses, cluster)) {
        losses->attempts_before = losses->outcomes.n_attempts;
    }
}

static const char *why_unchecked(const struct sim_losses *losses,
                                 const struct sim_cluster *cluster)
{
    const struct sim_scenario *scenario = cluster->scenario;
    if (cluster->traits.exempt.drops_requests) {
        return "the node declares that it drops requests";
    }
    if (cluster->traits.hides_role) {
        return "the node does not show its leader";
    }
    if (!sim_majority_is_timely(cluster) || scenario->n_rules > 0 ||
        scenario->raft.failed_allocations_ppm > 0) {
        return "the scenario's settings can lose a request";
    }
    return losses->outcomes.n_attempts == losses->attempts_before
               ? "no request was sent after the last fault or election"
               : NULL;
}

static uint64_t idle_from_us(const struct sim_losses *losses,
                             const struct sim_cluster *cluster)
{
    return losses->outcomes.active_us + sim_timeouts_us(cluster, IDLE_TIMEOUTS);
}

/* Returns the time before which a request without an answer is overdue. */
static uint64_t overdue_before_us(const struct sim_losses *losses,
                                  const struct sim_cluster *cluster,
                                  bool is_command)
{
    const struct sim_outcomes *outcomes = &losses->outcomes;
    if (idle_from_us(losses, cluster) <= cluster->now_us) {
        return outcomes->of_all.sent_us;
    }

    /* A cluster that works through a backlog has had a success meanwhile. A
     * read outside the log overtakes the commands, so it does not count. */
    const struct sim_successes *successes =
        is_command ? &outcomes->of_commands : &outcomes->of_all;
    return successes->answered_us < losses->ended_us
               ? losses->ended_us
               : sim_min(successes->sent_us, losses->ended_us);
}

static bool is_lost(const struct sim_losses *losses,
                    const struct sim_cluster *cluster,
                    const struct sim_attempt *attempt)
{
    if (attempt->sent_us < counts_from_us(losses, cluster) ||
        attempt->sent_us >=
            overdue_before_us(losses, cluster, attempt->is_command)) {
        return false;
    }
    if (attempt->is_command) {
        return attempt->node == cluster->leader;
    }
    struct sim_set members =
        sim_configuration_members(&cluster->machines[cluster->leader].members);
    return sim_set_has(&members, attempt->node) &&
           attempt->unknown_us - attempt->sent_us >=
               cluster->scenario->raft.election_timeout_min_us;
}

static void report(const struct sim_losses *losses,
                   struct sim_progress *progress,
                   const struct sim_attempt *attempt, uint64_t n_lost)
{
    const struct sim_cluster *cluster = progress->cluster;
    const char *request = attempt->is_read ? "read" : "write";
    struct sim_text text = {0};
    sim_text_add(&text, "the %s that client %u sent to node %u at %s ", request,
                 sim_clients_number(attempt->tag), attempt->node,
                 sim_time(attempt->sent_us).text);
    if (attempt->unknown_us == SIM_NEVER) {
        sim_text_put(&text, "was never answered");
    } else {
        sim_text_add(&text, "ended with an unknown outcome at %s",
                     sim_time(attempt->unknown_us).text);
    }
    sim_text_add(
        &text,
        ", although node %u has led without any fault since %s%s. The cluster "
        "lost %" PRIu64
        " of %s. If that was a refusal, the node has to report it as one. A "
        "Raft that drops requests on purpose can declare drops_requests.",
        cluster->leader, sim_time(losses->since_us).text,
        attempt->sent_us < losses->outcomes.of_all.sent_us
            ? ", and later requests have succeeded"
            : "",
        n_lost, sim_count(losses->n_checked, "request").text);
    struct sim_evidence *evidence = sim_checker_new_evidence(cluster->checker);
    sim_show_text(evidence, "lost a", request);
    sim_show_node(evidence, "at", attempt->node);
    const struct sim_symptom symptom = {.time.from_us = attempt->sent_us};
    sim_progress_fail(progress, SIM_CHECK_REQUEST_LOST, symptom, &text);
}

/* Returns whether the clients may still become idle in time. */
static bool awaits_idle_clients(struct sim_losses *losses,
                                const struct sim_cluster *cluster)
{
    uint64_t due_us =
        sim_min(idle_from_us(losses, cluster),
                losses->ended_us + sim_timeouts_us(cluster, MAX_BUSY_TIMEOUTS));
    if (due_us <= cluster->now_us) {
        return false;
    }
    if (losses->wake_us <= cluster->now_us) {
        losses->wake_us = due_us;
        sim_event_queue_push(cluster->queue, due_us, SIM_QUEUE_DEADLINE,
                             SIM_DEADLINE_OF_AUDIT, 0);
    }
    return true;
}

static void check_attempts(struct sim_losses *losses,
                           struct sim_progress *progress)
{
    const struct sim_cluster *cluster = progress->cluster;
    const struct sim_outcomes *outcomes = &losses->outcomes;
    losses->n_checked = outcomes->n_attempts - losses->attempts_before;

    const struct sim_attempt *first = NULL;
    uint64_t n_lost = 0;
    for (size_t i = outcomes->n_open; i-- > 0;) {
        if (is_lost(losses, cluster, &outcomes->open[i])) {
            first = &outcomes->open[i];
            n_lost++;
        }
    }
    if (first != NULL) {
        report(losses, progress, first, n_lost);
    } else if (idle_from_us(losses, cluster) > cluster->now_us &&
               sim_min(overdue_before_us(losses, cluster, true),
                       overdue_before_us(losses, cluster, false)) <
                   losses->ended_us) {
        losses->why_unchecked = "the cluster was still working through the "
                                "clients' requests; lower the load";
        losses->n_checked = 0;
    }
}

bool sim_losses_judge(struct sim_losses *losses, struct sim_progress *progress)
{
    const struct sim_cluster *cluster = progress->cluster;
    if (losses->is_judged) {
        return true;
    }
    if (losses->ended_us == 0) {
        losses->ended_us = cluster->now_us;
    }
    losses->why_unchecked = why_unchecked(losses, cluster);
    if (losses->why_unchecked == NULL) {
        if (awaits_idle_clients(losses, cluster)) {
            return false;
        }
        check_attempts(losses, progress);
    }
    losses->is_judged = true;
    return true;
}
