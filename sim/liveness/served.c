#include "sim/liveness/served.h"

#include <inttypes.h>
#include <stdio.h>

#include "sim/base/text.h"
#include "sim/check/checks.h"
#include "sim/liveness/progress.h"

/* A cluster that is partly broken has at least this much time, however soon the
 * scenario wants progress when nothing is broken. */
#define LEAST_PATIENCE_US UINT64_C(10000000)

/* The time between two looks at all clients. */
#define PAUSE_US UINT64_C(100000)

struct sim_served sim_served_new(struct sim_cluster *cluster,
                                 const struct sim_clients *clients,
                                 const struct sim_injector *injector,
                                 const struct sim_faults *faults,
                                 const struct sim_operator *op)
{
    const struct sim_scenario *scenario = cluster->scenario;
    uint64_t patience_us = scenario->expect.progress_within_us;
    bool expects_progress = patience_us != SIM_UNLIMITED;
    if (patience_us < LEAST_PATIENCE_US) {
        patience_us = LEAST_PATIENCE_US;
    }
    return (struct sim_served){
        .cluster = cluster,
        .clients = clients,
        .injector = injector,
        .faults = faults,
        .op = op,
        .on = expects_progress && cluster->checker != NULL &&
              sim_majority_is_timely(cluster),
        .patience_us = patience_us,
        .within_us = patience_us + 2 * (uint64_t)scenario->nodes *
                                       scenario->workload.timeout_us,
    };
}

/* Returns whether anything has changed since the last call. Counts only rise,
 * so their sum changes with each of them. */
static bool take_state(struct sim_served *served)
{
    const struct sim_cluster_counts *counts = &served->cluster->counts;
    uint64_t changes = sim_faults_count(served->faults) + counts->restarts +
                       counts->crashes + counts->changes +
                       counts->configurations +
                       sim_operator_count(served->op).done;
    if (changes == served->seen_changes &&
        served->cluster->n_running == served->seen_running) {
        return false;
    }
    served->seen_changes = changes;
    served->seen_running = served->cluster->n_running;
    return true;
}

static void fail(struct sim_served *served, enum sim_check check,
                 enum sim_topic topic, uint64_t from_us, const char *text)
{
    struct sim_cluster *cluster = served->cluster;
    served->missed = (struct sim_question){.topic = topic,
                                           .time = {from_us, cluster->now_us},
                                           .count = 1,
                                           .stalls = true};
    sim_checker_set_time(cluster->checker, cluster->step, cluster->now_us);
    sim_checker_unserved(cluster->checker, check, text);
}

static void look_at_elections(struct sim_served *served)
{
    const struct sim_cluster *cluster = served->cluster;
    char text[200];
    uint64_t from_us = served->since_us + served->patience_us;
    if (cluster->now_us < from_us) {
        return;
    }
    if (!served->counts_elections) {
        served->counts_elections = true;
        served->elections = cluster->counts.elections;
    }
    uint64_t elections = cluster->counts.elections - served->elections;
    if (elections > cluster->n &&
        sim_majority_is_undisturbed(cluster, served->injector, true)) {
        snprintf(text, sizeof text,
                 "leaders do not stay: %" PRIu64
                 " were elected since %s, although a majority works and "
                 "nothing has changed since %s.",
                 elections, sim_seconds(from_us).text,
                 sim_seconds(served->since_us).text);
        sim_show_number(sim_checker_new_evidence(cluster->checker),
                        "leaders elected", elections);
        fail(served, SIM_CHECK_LEADERS_DO_NOT_STAY, SIM_TOPIC_MANY_ELECTIONS,
             served->since_us, text);
    }
}

static void look_at_clients(struct sim_served *served)
{
    static const char *const requests[] = {
        [SIM_REQUEST_COMMAND] = "command",
        [SIM_REQUEST_SESSION] = "session",
        [SIM_REQUEST_READ] = "read",
        [SIM_REQUEST_READ_LEASE] = "read by lease",
    };
    const struct sim_cluster *cluster = served->cluster;
    struct sim_unserved unserved;
    char words[200 + SIM_FAILED_CALLS_SIZE];
    if (cluster->now_us - served->since_us >= served->within_us &&
        sim_clients_find_unserved(
            served->clients, cluster->now_us - served->within_us, &unserved) &&
        sim_majority_is_undisturbed(cluster, served->injector, false)) {
        struct sim_text text = sim_text_in(words, sizeof words);
        sim_text_add(&text,
                     "client %" PRIu32
                     " has been waiting for a %s since %s, and no other client "
                     "got one, although a majority works",
                     unserved.client, requests[unserved.request],
                     sim_seconds(unserved.since_us).text);
        bool reads = unserved.request == SIM_REQUEST_READ ||
                     unserved.request == SIM_REQUEST_READ_LEASE;
        bool commits_nothing = cluster->committed == served->committed_before;
        bool is_leaderless =
            cluster->counts.elections == served->elections_before &&
            sim_has_no_leader(cluster);
        enum sim_topic topic = is_leaderless ? SIM_TOPIC_FEW_ELECTIONS
                               : reads       ? SIM_TOPIC_FEW_READS
                                             : SIM_TOPIC_FEW_COMMITS;
        sim_text_put(&text, is_leaderless ? "; there is no leader" : "");
        sim_cluster_add_failed_calls(&text, cluster, reads);
        sim_text_put(&text, ".");
        sim_show_words(sim_checker_new_evidence(cluster->checker),
                       "no client gets a", requests[unserved.request]);
        fail(served, SIM_CHECK_CLIENTS_NOT_SERVED, topic,
             unserved.since_us > served->since_us ? unserved.since_us
                                                  : served->since_us,
             words);
        if (is_leaderless ||
            (commits_nothing && !reads && cluster->leader != SIM_NONE)) {
            sim_checker_name_stall(cluster->checker,
                                   is_leaderless ? SIM_STALL_NO_LEADER
                                                 : SIM_STALL_NO_COMMIT,
                                   SIM_NONE);
        }
    }
}

void sim_served_look(struct sim_served *served, bool undone)
{
    if (!served->on) {
        return;
    }
    if (take_state(served) || undone ||
        served->cluster->busy_until_us > served->since_us) {
        served->since_us = served->cluster->now_us;
        served->committed_before = served->cluster->committed;
        served->elections_before = served->cluster->counts.elections;
        served->counts_elections = false;
    }
    if (served->cluster->now_us >= served->next_look_us) {
        served->next_look_us = served->cluster->now_us + PAUSE_US;
        look_at_elections(served);
        look_at_clients(served);
    }
}
