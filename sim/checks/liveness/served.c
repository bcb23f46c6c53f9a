#include "sim/checks/liveness/served.h"

#include <assert.h>
#include <inttypes.h>

#include "sim/base/numbers.h"
#include "sim/checks/liveness/progress_internal.h"
#include "sim/checks/safety/checks.h"
#include "sim/checks/safety/evidence.h"
#include "sim/engine/clients/clients.h"
#include "sim/engine/faults/operator.h"

/* A cluster that is partly broken has at least this much time, however soon the
 * scenario wants progress when nothing is broken. */
#define MIN_GRACE_US UINT64_C(10000000)

/* All clients are looked at once in this time. */
#define PAUSE_US UINT64_C(100000)

struct sim_served sim_served_new(struct sim_progress *progress,
                                 const struct sim_operator *op)
{
    const struct sim_cluster *cluster = progress->cluster;
    const struct sim_scenario *scenario = cluster->scenario;
    uint64_t grace_us = scenario->expect.progress_within_us;
    bool expects_progress = grace_us != SIM_UNLIMITED;
    grace_us = sim_max(grace_us, MIN_GRACE_US);
    return (struct sim_served){
        .progress = progress,
        .op = op,
        .on = expects_progress && cluster->checker != NULL &&
              !cluster->traits.lacks_service && sim_majority_is_timely(cluster),
        .grace_us = grace_us,
        .within_us = grace_us + 2 * (uint64_t)scenario->nodes *
                                    scenario->workload.timeout_us,
    };
}

/* Returns whether anything has changed since the last call. Counts only rise,
 * so their sum changes with each of them. */
static bool take_state(struct sim_served *served)
{
    const struct sim_cluster *cluster = served->progress->cluster;
    const struct sim_cluster_counts *counts = &cluster->counts;
    uint64_t changes = sim_faults_count(served->progress->faults) +
                       counts->restarts + counts->crashes + counts->changes +
                       counts->configurations +
                       sim_operator_count(served->op).done;
    if (changes == served->seen_changes &&
        cluster->n_running == served->seen_running) {
        return false;
    }
    served->seen_changes = changes;
    served->seen_running = cluster->n_running;
    return true;
}

static void look_at_elections(struct sim_served *served)
{
    const struct sim_cluster *cluster = served->progress->cluster;
    uint64_t from_us = served->since_us + served->grace_us;
    uint64_t reached_us = served->progress->reached_us;
    if (cluster->scenario->expect.settles && reached_us > served->since_us) {
        from_us = sim_min(from_us, reached_us);
    }
    if (cluster->now_us < from_us) {
        return;
    }
    if (!served->counts_elections) {
        served->counts_elections = true;
        served->elections = cluster->counts.elections;
    }
    uint64_t elections = cluster->counts.elections - served->elections;
    if (elections > cluster->n &&
        sim_majority_is_undisturbed(
            cluster, served->progress->tolerance.injector, true)) {
        struct sim_text text = {0};
        sim_text_add(&text,
                     "leaders do not stay: %" PRIu64
                     " were elected since %s, although a majority works and "
                     "nothing has changed since %s.",
                     elections, sim_time(from_us).text,
                     sim_time(served->since_us).text);
        sim_show_number(sim_checker_new_evidence(cluster->checker),
                        "leaders elected", elections);
        struct sim_symptom symptom = {.kind = SIM_SYMPTOM_MANY_ELECTIONS,
                                      .time.from_us = served->since_us};
        sim_progress_fail(served->progress, SIM_CHECK_LEADERS_DO_NOT_STAY,
                          symptom, &text);
    }
}

static void look_at_followers(struct sim_served *served)
{
    const struct sim_cluster *cluster = served->progress->cluster;
    if (cluster->now_us - served->sampled_us < served->grace_us / 4) {
        return;
    }
    served->is_approaching = progress__has_come_nearer(
        served->progress, &served->approach, served->goal, served->since_us);
    sim_approach_sample(&served->approach, cluster);
    served->sampled_us = cluster->now_us;
    served->goal = served->log_end;
    served->log_end = sim_backlog_mark(cluster).log_end;
}

static void look_at_clients(struct sim_served *served)
{
    assert(served->since_us <= served->progress->cluster->now_us);
    static const char *const requests[] = {
        [SIM_REQUEST_COMMAND] = "command",
        [SIM_REQUEST_SESSION] = "session",
        [SIM_REQUEST_READ] = "read",
        [SIM_REQUEST_READ_LEASE] = "read by lease",
    };
    const struct sim_cluster *cluster = served->progress->cluster;
    struct sim_unserved unserved;
    if (cluster->now_us - served->since_us < served->within_us ||
        served->is_approaching ||
        !sim_clients_find_unserved(served->progress->clients,
                                   cluster->now_us - served->within_us,
                                   &unserved) ||
        !sim_majority_is_undisturbed(
            cluster, served->progress->tolerance.injector, false)) {
        return;
    }
    bool reads = unserved.request == SIM_REQUEST_READ ||
                 unserved.request == SIM_REQUEST_READ_LEASE;
    struct sim_symptom symptom = {
        .kind = reads ? SIM_SYMPTOM_FEW_READS : SIM_SYMPTOM_FEW_COMMITS,
        .time.from_us = unserved.since_us > served->since_us
                            ? unserved.since_us
                            : served->since_us};
    enum sim_stall_kind kind = SIM_STALL_UNNAMED;
    struct sim_text text = {0};
    sim_text_add(&text,
                 "client %u has been waiting for a %s since %s, and no other "
                 "client got one, although a majority works",
                 unserved.client, requests[unserved.request],
                 sim_time(unserved.since_us).text);
    if (cluster->counts.elections == served->elections_before &&
        sim_has_no_leader(cluster)) {
        symptom.kind = SIM_SYMPTOM_FEW_ELECTIONS;
        kind = SIM_STALL_NO_LEADER;
        sim_text_put(&text, "; there is no leader");
    } else if (cluster->committed == served->committed_before && !reads &&
               cluster->leader != SIM_NONE) {
        kind = SIM_STALL_NO_COMMIT;
    }
    sim_cluster_add_failed_calls(&text, cluster, reads);
    sim_text_put(&text, ".");
    sim_show_text(sim_checker_new_evidence(cluster->checker),
                  "no client gets a", requests[unserved.request]);
    sim_progress_fail(served->progress, SIM_CHECK_CLIENTS_NOT_SERVED, symptom,
                      &text);
    sim_checker_stall_is(cluster->checker, kind, SIM_NONE);
}

void sim_served_look(struct sim_served *served, bool fault_ended)
{
    const struct sim_cluster *cluster = served->progress->cluster;
    if (take_state(served) || fault_ended ||
        cluster->busy_until_us > served->since_us) {
        served->since_us = cluster->now_us;
        served->committed_before = cluster->committed;
        served->elections_before = cluster->counts.elections;
        served->counts_elections = false;
    }
    if (cluster->scenario->expect.settles) {
        sim_succession_look(&served->succession, served->progress,
                            served->since_us);
    }
    if (cluster->now_us >= served->next_look_us) {
        served->next_look_us = cluster->now_us + PAUSE_US;
        look_at_elections(served);
        if (cluster->scenario->expect.waits_for_followers) {
            look_at_followers(served);
        }
        look_at_clients(served);
    }
}
