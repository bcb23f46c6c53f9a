#include "sim/liveness/last_requests.h"
#include "sim/base/text.h"

#include <inttypes.h>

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
    case SIM_PROBE_WRITE:
    case SIM_PROBE_READ_LOG:
    case SIM_PROBE_REQUEST_COUNT:
        break;
    }
    return true;
}

static void set_deadline(struct sim_last_requests *last)
{
    struct sim_cluster *cluster = last->cluster;
    last->number++;
    sim_turn_look(&last->turn, cluster);
    sim_event_queue_push(
        cluster->queue,
        cluster->now_us + cluster->scenario->expect.progress_within_us,
        SIM_QUEUE_DEADLINE, SIM_DEADLINE_OF_REQUEST, last->number);
}

/* Asks for `request`, or for the next one after it that the nodes offer. */
static void ask(struct sim_last_requests *last, enum sim_probe_request request)
{
    struct sim_cluster *cluster = last->cluster;
    while (!is_offered(cluster, request)) {
        request++;
    }
    last->request = request;
    last->asked_us = cluster->now_us;
    last->turn = sim_turn_take(cluster);
    last->go_on = request < SIM_PROBE_REQUEST_COUNT;
    if (!last->go_on) {
        return;
    }
    struct sim_client_action action;
    sim_cluster_report(cluster, &(struct sim_world_event){
                                    .kind = SIM_WORLD_LAST_REQUEST,
                                    .words = sim_probe_request_name(request)});
    sim_clients_probe_ask(last->clients, cluster->now_us, request, &action);
    sim_cluster_carry_out(cluster, &action);
    set_deadline(last);
}

void sim_last_requests_begin(struct sim_last_requests *last)
{
    ask(last, SIM_PROBE_SESSION);
}

void sim_last_requests_look(struct sim_last_requests *last)
{
    if (last->go_on && sim_clients_probe_done(last->clients)) {
        /* Sessions that clients had asked for can close the probe's. */
        bool lost = sim_cluster_can(last->cluster, SIM_FEATURE_SESSIONS) &&
                    !sim_clients_probe_has_session(last->clients);
        ask(last, lost ? SIM_PROBE_SESSION : last->request + 1);
    }
}

void sim_last_requests_deadline(struct sim_last_requests *last, uint64_t number)
{
    struct sim_cluster *cluster = last->cluster;
    char words[320];
    struct sim_text text = sim_text_in(words, sizeof words);
    if (!last->go_on || number != last->number) {
        return;
    }
    if (sim_turn_is_awaited(&last->turn, cluster)) {
        set_deadline(last);
        return;
    }
    last->go_on = false;
    if (last->tolerance->is_demanded &&
        !sim_majority_tolerates_faults(last->tolerance)) {
        return;
    }
    sim_text_put(&text, "after the run, with ");
    sim_tolerance_add_faults(&text, last->tolerance);
    sim_text_add(&text, ", a client asked %s at %s and got no answer in time.",
                 sim_probe_request_name(last->request),
                 sim_seconds(last->asked_us).text);
    bool reads = last->request == SIM_PROBE_READ ||
                 last->request == SIM_PROBE_READ_LEASE;
    last->missed = (struct sim_question){
        .topic = reads ? SIM_TOPIC_FEW_READS : SIM_TOPIC_FEW_COMMITS,
        .time = {last->asked_us, cluster->now_us},
        .count = 1,
        .stalls = true};
    sim_checker_set_time(cluster->checker, cluster->step, cluster->now_us);
    sim_show_words(sim_checker_new_evidence(cluster->checker),
                   "a client asked in vain",
                   sim_probe_request_name(last->request));
    sim_checker_unserved(cluster->checker, SIM_CHECK_CLIENTS_NOT_SERVED, words);
}
