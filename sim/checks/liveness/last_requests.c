/* Checks that the cluster still serves clients at the end of a run. Each
 * request, one at a time, needs an answer within the scenario's
 * progress_within.
 *
 * If the nodes hide their commits, a lost write is seen only if a client asks
 * for it. So after the last wait for progress, the workload stops, and a client
 * reads each key that has had a write answered with OK. These reads are part of
 * the run and of its history, which is checked next. The same holds if reads
 * may be stale, because no other read then shows a lost write, and if the
 * clients write keys that they do not overwrite.
 *
 * The last requests are part of the audit. The probe asks for a session, a
 * write and a read in it, and the other reads that the nodes offer. While older
 * entries are still being committed, a request waits behind them, and its time
 * begins anew. */
#include <assert.h>

#include "sim/checks/liveness/audit_checks.h"
#include "sim/checks/safety/checks.h"
#include "sim/checks/safety/evidence.h"
#include "sim/engine/clients/clients.h"
#include "sim/engine/clients/service.h"

static void set_deadline(struct sim_audit *audit)
{
    const struct sim_cluster *cluster = audit->cluster;
    audit->deadline_us =
        cluster->now_us + cluster->scenario->expect.progress_within_us;
}

/* `key` is the key of an unanswered last read, or NULL for a last request. */
static void report_unanswered(struct sim_audit *audit,
                              enum sim_probe_request request,
                              const uint8_t *key, uint32_t key_size)
{
    struct sim_cluster *cluster = audit->cluster;
    if (cluster->checker == NULL || !audit__is_fair(audit)) {
        return;
    }
    bool reads = request == SIM_PROBE_READ || request == SIM_PROBE_READ_LEASE;
    struct sim_symptom symptom = {.kind = reads ? SIM_SYMPTOM_FEW_READS
                                                : SIM_SYMPTOM_FEW_COMMITS,
                                  .time.from_us = audit->began_us};
    struct sim_text text = audit__begin_report(audit);
    sim_text_add(&text, ", a client asked %s", sim_probe_request_name(request));
    if (key != NULL) {
        sim_text_add(&text, " %.*s", (int)key_size, (const char *)key);
    }
    sim_text_add(&text, " at %s and got no answer in time",
                 sim_time(audit->began_us).text);
    if (key != NULL) {
        sim_text_put(&text,
                     ", although a write of that key was answered with OK");
    }
    sim_cluster_add_failed_calls(&text, cluster, reads);
    sim_text_put(&text, ".");
    sim_show_text(sim_checker_new_evidence(cluster->checker),
                  "a client asked in vain", sim_probe_request_name(request));
    sim_progress_fail(audit->progress, SIM_CHECK_CLIENTS_NOT_SERVED, symptom,
                      &text);
}

/* --- the last reads ------------------------------------------------------- */

/* Returns false if no key is left. */
static bool read_next_key(struct sim_audit *audit)
{
    struct sim_client_action action;
    audit->began_us = audit->cluster->now_us;
    if (!sim_clients_read_back(audit->clients, audit->began_us, &audit->key,
                               &action)) {
        return false;
    }
    audit->reader = action.client;
    sim_cluster_carry_out(audit->cluster, &action);
    set_deadline(audit);
    if (audit->cluster->traits.exempt.stale_reads) {
        /* Until the first deadline, an old value only makes it ask again. */
        audit->deadline_us += audit->deadline_us - audit->began_us;
    }
    return true;
}

/* The deadline has no event, because the client has timeouts of its own. */
bool sim_audit_reads_back(struct sim_audit *audit)
{
    const struct sim_cluster *cluster = audit->cluster;
    if (audit->has_read_back ||
        !(cluster->traits.hides_commits || cluster->traits.exempt.stale_reads ||
          sim_clients_leave_lasting_state(audit->clients)) ||
        cluster->scenario->expect.progress_within_us == SIM_UNLIMITED) {
        return false;
    }
    if (audit->key == 0 || sim_clients_is_done(audit->clients, audit->reader)) {
        audit->has_read_back = !audit__is_fair(audit) || !read_next_key(audit);
    } else if (cluster->now_us >= audit->deadline_us &&
               !sim_clients_may_fail(audit->clients, audit->reader)) {
        uint32_t size;
        const uint8_t *key = sim_clients_key(audit->clients, audit->key, &size);
        audit->has_read_back = true;
        report_unanswered(audit, SIM_PROBE_READ, key, size);
    }
    return !audit->has_read_back;
}

/* --- the last requests ---------------------------------------------------- */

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

/* Asks for `request`, or for the next one after it that the nodes offer. */
static void ask(struct sim_audit *audit, enum sim_probe_request request)
{
    assert(request <= SIM_PROBE_REQUEST_COUNT);
    struct sim_cluster *cluster = audit->cluster;
    while (!is_offered(cluster, request)) {
        request++;
    }
    audit->probe_request = request;
    audit->began_us = cluster->now_us;
    audit->queued_behind = sim_backlog_mark(cluster);
    if (request == SIM_PROBE_REQUEST_COUNT) {
        return;
    }
    struct sim_client_action action;
    SIM_REPORT(cluster, SIM_WORLD_LAST_REQUEST,
               .text = sim_probe_request_name(request));
    sim_clients_probe_ask(audit->clients, cluster->now_us, request, &action);
    sim_cluster_carry_out(cluster, &action);
    set_deadline(audit);
    audit__wake(audit, audit->deadline_us);
}

void audit__ask_last_requests(struct sim_audit *audit)
{
    ask(audit, SIM_PROBE_SESSION);
}

enum liveness_state audit__last_requests_state(struct sim_audit *audit)
{
    const struct sim_cluster *cluster = audit->cluster;
    audit->elections = cluster->counts.elections;
    if (sim_clients_probe_done(audit->clients)) {
        /* Sessions that clients had asked for can close the probe's. */
        bool lost = sim_cluster_can(cluster, SIM_FEATURE_SESSIONS) &&
                    !sim_clients_probe_has_session(audit->clients);
        ask(audit, lost ? SIM_PROBE_SESSION : audit->probe_request + 1);
    } else if (cluster->now_us >= audit->deadline_us) {
        if (!sim_backlog_is_draining(&audit->queued_behind, cluster)) {
            report_unanswered(audit, audit->probe_request, NULL, 0);
            return CHECK_PASSED; /* A violation ends the audit anyway. */
        }
        sim_backlog_update(&audit->queued_behind, cluster);
        set_deadline(audit);
        audit__wake(audit, audit->deadline_us);
    }
    return audit->probe_request < SIM_PROBE_REQUEST_COUNT ? CHECK_WAITS
                                                          : CHECK_PASSED;
}
