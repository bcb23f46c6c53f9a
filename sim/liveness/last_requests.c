/* The last requests of a run: does every kind of request get its answer?
 *
 * In this check of the audit, the probe asks for one thing after the other: a
 * session, a write and a read in it, and the other reads that the nodes offer.
 * Each has to be answered within the scenario's progress_within. While older
 * entries are still being committed, a request waits behind them, and its time
 * begins anew.
 */
#include "sim/liveness/audit_checks.h"

#include "sim/base/text.h"

static bool is_offered(const struct sim_cluster *cluster,
                       enum sim_probe_request request)
{
    switch (request) {
    case SIM_PROBE_SESSION:
        return sim_cluster_can(cluster, SIM_FEATURE_SESSIONS);
    case SIM_PROBE_READ:
        return sim_cluster_can(cluster, SIM_FEATURE_READS);
    case SIM_PROBE_READ_LEASE:
        return cluster->scenario->raft.lease_reads &&
               sim_cluster_can(cluster, SIM_FEATURE_READS | SIM_FEATURE_LEASES);
    case SIM_PROBE_READ_LOG:
        return !cluster->traits.hides_commits;
    case SIM_PROBE_WRITE:
    case SIM_PROBE_REQUEST_COUNT:
        break;
    }
    return true;
}

static void set_deadline(struct sim_audit *audit)
{
    struct sim_cluster *cluster = audit->cluster;
    audit->deadline_number++;
    sim_turn_look(&audit->turn, cluster);
    sim_event_queue_push(
        cluster->queue,
        cluster->now_us + cluster->scenario->expect.progress_within_us,
        SIM_QUEUE_DEADLINE, SIM_DEADLINE_OF_REQUEST, audit->deadline_number);
}

/* Asks for `request`, or for the next one after it that the nodes offer. */
static void ask(struct sim_audit *audit, enum sim_probe_request request)
{
    struct sim_cluster *cluster = audit->cluster;
    while (!is_offered(cluster, request)) {
        request++;
    }
    audit->asked = request;
    audit->asked_us = cluster->now_us;
    audit->turn = sim_turn_take(cluster);
    audit->is_asking = request < SIM_PROBE_REQUEST_COUNT;
    if (!audit->is_asking) {
        return;
    }
    struct sim_client_action action;
    sim_cluster_report(cluster, &(struct sim_world_event){
                                    .kind = SIM_WORLD_LAST_REQUEST,
                                    .words = sim_probe_request_name(request)});
    sim_clients_probe_ask(audit->clients, cluster->now_us, request, &action);
    sim_cluster_carry_out(cluster, &action);
    set_deadline(audit);
}

void audit__ask_last_requests(struct sim_audit *audit)
{
    ask(audit, SIM_PROBE_SESSION);
}

enum liveness_state audit__last_requests_state(struct sim_audit *audit)
{
    if (audit->is_asking && sim_clients_probe_done(audit->clients)) {
        /* Sessions that clients had asked for can close the probe's. */
        bool lost = sim_cluster_can(audit->cluster, SIM_FEATURE_SESSIONS) &&
                    !sim_clients_probe_has_session(audit->clients);
        ask(audit, lost ? SIM_PROBE_SESSION : audit->asked + 1);
    }
    audit->elections = audit->cluster->counts.elections;
    return audit->is_asking ? CHECK_WAITS : CHECK_PASSED;
}

void sim_audit_deadline(struct sim_audit *audit, uint64_t number)
{
    struct sim_cluster *cluster = audit->cluster;
    char words[320 + SIM_FAILED_CALLS_SIZE];
    struct sim_text text = sim_text_in(words, sizeof words);
    if (!audit->is_asking || number != audit->deadline_number) {
        return;
    }
    if (sim_turn_is_awaited(&audit->turn, cluster)) {
        set_deadline(audit);
        return;
    }
    audit->is_asking = false;
    if (audit->tolerance->is_demanded &&
        !sim_majority_tolerates_faults(audit->tolerance)) {
        return;
    }
    sim_text_put(&text, "after the run, with ");
    sim_tolerance_add_faults(&text, audit->tolerance);
    sim_text_add(&text, ", a client asked %s at %s and got no answer in time",
                 sim_probe_request_name(audit->asked),
                 sim_seconds(audit->asked_us).text);
    bool reads =
        audit->asked == SIM_PROBE_READ || audit->asked == SIM_PROBE_READ_LEASE;
    sim_cluster_add_failed_calls(&text, cluster, reads);
    sim_text_put(&text, ".");
    audit->missed = (struct sim_question){
        .topic = reads ? SIM_TOPIC_FEW_READS : SIM_TOPIC_FEW_COMMITS,
        .time = {audit->asked_us, cluster->now_us},
        .count = 1,
        .stalls = true};
    sim_checker_set_time(cluster->checker, cluster->step, cluster->now_us);
    sim_show_words(sim_checker_new_evidence(cluster->checker),
                   "a client asked in vain",
                   sim_probe_request_name(audit->asked));
    sim_checker_unserved(cluster->checker, SIM_CHECK_CLIENTS_NOT_SERVED, words);
}
