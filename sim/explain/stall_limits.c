/* Names the settings of a scenario that a run has met while it missed an
 * expectation. Each sentence gives the setting beside what was measured. */
#include <inttypes.h>

#include "sim/check/checker.h"
#include "sim/check/settings.h"
#include "sim/clients/clients.h"
#include "sim/clients/waits.h"
#include "sim/configuration.h"
#include "sim/explain/stall_internal.h"
#include "sim/node.h"
#include "sim/record/timeline.h"
#include "sim/stall/baseline.h"
#include "sim/stall/throughput.h"

/* A leader that takes so little may refuse commands of ordinary size. */
#define FEW_UNCOMMITTED_BYTES (UINT64_C(1) << 20)

/* With more messages in flight, entries hardly wait for each other. */
#define FEW_IN_FLIGHT 4u

static const struct sim_scenario *scenario_of(const struct why_stall *stall)
{
    return stall->observer->cluster->scenario;
}

/* Returns the node that led last, or node 1 if none has. */
static uint32_t last_leader(const struct why_stall *stall)
{
    const struct sim_timeline *timeline = &stall->rec->timeline;
    uint32_t leader = stall->leader;
    for (size_t i = sim_timeline_find(timeline, stall->time.until_us) + 1;
         leader == SIM_NONE && i-- > 0;) {
        leader = sim_timeline_get(timeline, i)->leader;
    }
    return leader != SIM_NONE ? leader : 1;
}

static const struct sim_node_options *
options_of_leader(const struct why_stall *stall)
{
    return why__options_of(stall, last_leader(stall));
}

/* Names the timeout if the cluster has spent much of the time without a leader.
 */
static void say_election_timeout(struct sim_text *text,
                                 const struct why_stall *stall)
{
    const struct sim_interval timeouts = why__election_timeouts(stall);
    uint64_t leaderless_us =
        sim_timeline_extent(&stall->rec->timeline, stall->time, SIM_NONE,
                            SIM_STATE_LEADER)
            .us;
    if (leaderless_us > sim_length_us(stall->time) / 4 &&
        !stall->traits->hides_role && timeouts.from_us != SIM_NEVER) {
        why__say(text, "the nodes' \"election_timeout\" is between %s and %s",
                 sim_duration(timeouts.from_us).text,
                 sim_duration(timeouts.until_us).text);
    }
}

/* --- too little service --------------------------------------------------- */

static void say_limits_of_clients(struct sim_text *text,
                                  const struct why_stall *stall,
                                  const struct sim_throughput *throughput)
{
    const struct sim_workload *workload = &scenario_of(stall)->workload;
    const struct sim_clients *clients = stall->observer->clients;
    struct sim_clients_counters counts = sim_clients_count(clients);
    uint64_t begun = counts.begun + counts.scripted;
    uint64_t expired = sim_clients_expired(clients);
    uint64_t round_trip_us = 2 * sim_baseline_median_us(&workload->delay);
    if (round_trip_us >= workload->timeout_us) {
        why__say(text,
                 "a client's round trip takes %s (\"delay\"), but it tries "
                 "another node after %s (\"timeout\")",
                 sim_duration(round_trip_us).text,
                 sim_duration(workload->timeout_us).text);
    }

    if (expired > 0 && 2 * expired >= begun) {
        why__say(text,
                 "in this run, %" PRIu64 " of %s found their sessions closed, "
                 "and \"max_sessions\" is %" PRIu32 " on node %" PRIu32,
                 expired, sim_count(begun, "operation").text,
                 options_of_leader(stall)->max_sessions, last_leader(stall));
    } else if (counts.given_up > 0 && 2 * counts.given_up >= begun) {
        why__say(text,
                 "in this run, clients gave up %" PRIu64
                 " of %s, each after %s "
                 "(\"give_up\")",
                 counts.given_up, sim_count(begun, "operation").text,
                 sim_duration(workload->give_up_us).text);
    }

    uint64_t all_us = sim_length_us(stall->time) * throughput->n_clients;
    if (throughput->waited_us > all_us / 2) {
        why__say(
            text,
            "the operations that began and were answered in this time took %s "
            "on average",
            sim_seconds(throughput->waited_us / throughput->operations).text);
        why__say(text, "a client waits for only one operation at a time");
    }
}

static void say_limits_of_leaders(struct sim_text *text,
                                  const struct why_stall *stall,
                                  const struct sim_throughput *throughput)
{
    const struct sim_node_options *options = options_of_leader(stall);
    uint64_t bandwidth = scenario_of(stall)->network.bandwidth;
    if (throughput->commands_put_off > 0 &&
        options->max_uncommitted_bytes <= FEW_UNCOMMITTED_BYTES) {
        why__say(text,
                 "leaders put off %s, and \"max_uncommitted_bytes\" is %" PRIu64
                 " on node %" PRIu32,
                 sim_count(throughput->commands_put_off, "command").text,
                 (uint64_t)options->max_uncommitted_bytes, last_leader(stall));
    }
    if (throughput->reads_put_off > 0 &&
        options->max_pending_reads <= SIM_FEW_READS) {
        why__say(text,
                 "leaders put off %s, and \"max_pending_reads\" is %" PRIu32
                 " on node %" PRIu32,
                 sim_count(throughput->reads_put_off, "read").text,
                 options->max_pending_reads, last_leader(stall));
    }
    if (options->max_inflight_messages <= FEW_IN_FLIGHT &&
        throughput->commit_us > 0) {
        why__say(text,
                 "a commit took %s on average, with \"max_inflight_messages\" "
                 "at %" PRIu32 " and \"max_entries_per_message\" at %" PRIu32,
                 sim_seconds(throughput->commit_us).text,
                 options->max_inflight_messages,
                 options->max_entries_per_message);
    }
    if (bandwidth > 0) {
        why__say(text, "links carry %" PRIu64 " bytes a second (\"bandwidth\")",
                 bandwidth);
    }
}

static void say_limits_of_reads(struct sim_text *text,
                                const struct why_stall *stall)
{
    const struct sim_scenario *scenario = scenario_of(stall);
    const struct sim_node_options *options = options_of_leader(stall);
    uint64_t logged = sim_clients_count(stall->observer->clients).reads_logged;
    uint64_t lease_us = sim_settings_lease_us(options);
    uint64_t round_trip_us =
        2 * sim_baseline_median_us(&scenario->network.delay);
    if (logged > 0) {
        why__say(text,
                 "%s of this run went through the log (\"read_log\"), and "
                 "\"reads_at_least\" does not count those",
                 sim_count(logged, "read").text);
    }
    if (options->lease_reads && round_trip_us >= lease_us &&
        scenario->workload.weights[SIM_OPERATION_READ_LEASE] > 0) {
        why__say(text,
                 "with \"clock_drift\" at %s, a lease lasts %s, but a round "
                 "trip takes %s",
                 sim_percent(options->clock_drift_ppm).text,
                 sim_duration(lease_us).text, sim_duration(round_trip_us).text);
    }
}

static void say_limits_of_service(struct sim_text *text,
                                  const struct why_stall *stall)
{
    const struct sim_throughput throughput =
        sim_throughput_of(stall->rec, stall->time);
    if (stall->symptom->kind == SIM_SYMPTOM_FEW_READS) {
        say_limits_of_reads(text, stall);
    }
    say_election_timeout(text, stall);
    say_limits_of_leaders(text, stall, &throughput);
    say_limits_of_clients(text, stall, &throughput);
}

static void say_late_answers(struct sim_text *text,
                             const struct sim_wait_counts *waits)
{
    char reasons[SIM_WAIT_TEXT_SIZE];
    uint32_t n_reasons = 0;
    for (int i = 0; i < SIM_WAIT_REASON_COUNT; i++) {
        n_reasons += waits->late_by[i] > 0;
    }
    if (n_reasons > 1) {
        why__say(text, "operations were late: %s",
                 sim_wait_describe_late(waits, reasons));
    }
}

/* --- leadership ----------------------------------------------------------- */

static void say_limits_of_elections(struct sim_text *text,
                                    const struct why_stall *stall)
{
    const struct sim_node_options *options = options_of_leader(stall);
    say_election_timeout(text, stall);
    if (stall->leader != SIM_NONE && !options->check_quorum) {
        why__say(text,
                 "without \"check_quorum\", node %" PRIu32 " goes on leading "
                 "even if it does not hear from a majority",
                 stall->leader);
    }
}

static void say_limits_of_stability(struct sim_text *text,
                                    const struct why_stall *stall)
{
    struct sim_set hasty = {{0}};
    struct sim_set disruptive = {{0}};
    uint64_t heartbeat_us = options_of_leader(stall)->heartbeat_interval_us;
    for (uint32_t node = 1; node <= stall->rec->n; node++) {
        const struct sim_node_options *options = why__options_of(stall, node);
        if (stall->activity->nodes[node].campaigns == 0) {
            continue;
        }
        if (2 * heartbeat_us > options->election_timeout_min_us) {
            sim_set_add(&hasty, node);
        }
        if (!options->pre_vote) {
            sim_set_add(&disruptive, node);
        }
    }

    if (!sim_set_is_empty(&hasty)) {
        why__say(text,
                 "\"heartbeat_interval\" is %s, which is over half of the "
                 "shortest \"election_timeout\" of %s",
                 sim_duration(heartbeat_us).text, sim_rec_nodes(&hasty).text);
    }
    if (!sim_set_is_empty(&disruptive)) {
        why__say(text,
                 "without \"pre_vote\", each campaign of %s begins a new term",
                 sim_rec_nodes(&disruptive).text);
    }
}

static void say_priorities(struct sim_text *text, const struct why_stall *stall)
{
    const struct sim_epoch *end =
        sim_timeline_at(&stall->rec->timeline, stall->time.until_us);
    uint32_t expected = stall->symptom->node;
    if (expected == SIM_NONE || stall->leader == SIM_NONE) {
        return;
    }

    unsigned wanted = end->members.priorities[expected - 1];
    unsigned actual = end->members.priorities[stall->leader - 1];
    if (wanted != actual) {
        why__say(text,
                 "node %" PRIu32 " has the priority %u, and node %" PRIu32
                 " has %u, with \"priority_takeover\" %s",
                 expected, wanted, stall->leader, actual,
                 options_of_leader(stall)->priority_takeover ? "on" : "off");
    }
}

/* --- what the scenario did not bring about -------------------------------- */

static void say_snapshot_settings(struct sim_text *text,
                                  const struct why_stall *stall)
{
    const struct sim_scenario *scenario = scenario_of(stall);
    if (scenario->snapshots.every == 0) {
        why__say(text,
                 "the scenario sets no \"snapshots\", so a node makes one "
                 "only for the action \"compact\"");
        return;
    }

    const struct sim_interval ever = {0, stall->time.until_us};
    why__say(
        text,
        "a node makes a snapshot for every %" PRIu64 " entries (\"every\") "
        "and keeps the last %" PRIu64 " (\"keep\"), and the commit index "
        "reached %" PRIu64,
        (uint64_t)scenario->snapshots.every, (uint64_t)scenario->snapshots.keep,
        sim_throughput_of(stall->rec, ever).commits);
}

static void say_awaited_message(struct sim_text *text,
                                const struct why_stall *stall)
{
    const struct sim_trigger *trigger = stall->symptom->trigger;
    const struct sim_traffic_counts counts =
        sim_traffic_of(stall->rec, trigger->from, trigger->to, stall->time)
            .by_kind[trigger->message];
    if (!stall->rec->has_opaque_messages && counts.sent == 0) {
        why__say(text, "no such %s was sent",
                 sim_message_kind_name(trigger->message));
    } else if (counts.sent > 0) {
        why__say(text, "%" PRIu64 " of %s arrived", counts.arrived,
                 sim_count(counts.sent, "such message").text);
    }
}

static void say_no_violation(struct sim_text *text,
                             const struct why_stall *stall)
{
    const struct sim_scenario *scenario = scenario_of(stall);
    enum sim_property property = scenario->expect.property;
    why__say(text, "the property was checked %s in this run",
             sim_count(sim_checker_evaluated(stall->observer->cluster->checker,
                                             property),
                       "time")
                 .text);
    if (property != SIM_LINEARIZABILITY ||
        scenario->workload.weights[SIM_OPERATION_READ_LEASE] == 0) {
        return;
    }

    const struct sim_node_options *options = options_of_leader(stall);
    if (options->lease_reads) {
        why__say(text,
                 "leases allow for clocks that are off by %s "
                 "(\"clock_drift\")",
                 sim_percent(options->clock_drift_ppm).text);
    } else {
        why__say(text, "\"lease_reads\" is off");
    }
}

void why__say_limits(struct sim_text *text, const struct why_stall *stall)
{
    const struct sim_cluster *cluster = stall->observer->cluster;
    switch (stall->symptom->kind) {
    case SIM_SYMPTOM_NONE:
    case SIM_SYMPTOM_MANY_COMMITS:
    case SIM_SYMPTOM_MEMBERS:
    case SIM_SYMPTOM_LOG:
    case SIM_SYMPTOM_STRAGGLER:
        break;
    case SIM_SYMPTOM_FEW_COMMITS:
    case SIM_SYMPTOM_FEW_READS:
    case SIM_SYMPTOM_FEW_RESPONSES:
        say_limits_of_service(text, stall);
        break;
    case SIM_SYMPTOM_SLOW_RESPONSE:
        say_late_answers(text, &stall->symptom->waits);
        break;
    case SIM_SYMPTOM_FEW_ELECTIONS:
        say_limits_of_elections(text, stall);
        break;
    case SIM_SYMPTOM_MANY_ELECTIONS:
        say_limits_of_stability(text, stall);
        break;
    case SIM_SYMPTOM_OTHER_LEADER:
        say_priorities(text, stall);
        say_limits_of_stability(text, stall);
        break;
    case SIM_SYMPTOM_NO_MESSAGE:
        say_awaited_message(text, stall);
        break;
    case SIM_SYMPTOM_FEW_SNAPSHOTS:
    case SIM_SYMPTOM_FEW_INSTALLS:
    case SIM_SYMPTOM_MANY_INSTALLS:
        say_snapshot_settings(text, stall);
        break;
    case SIM_SYMPTOM_NOT_JOINT:
        why__say(text, "a change of a single voter is joint only if its step "
                       "has \"joint\": true");
        break;
    case SIM_SYMPTOM_FEW_WRITE_ERRORS:
        why__say(text,
                 "writes fail only by \"fsync_errors\" or by a fault of a "
                 "disk, and %" PRIu64 " did in this run",
                 cluster->counts.write_errors);
        break;
    case SIM_SYMPTOM_FEW_TORN_RECORDS:
        why__say(
            text,
            "only a crash during a write tears a record, which the next "
            "start finds. This run had %s and %s",
            why__amount(cluster->counts.crashes, "crash", "crashes").text,
            why__amount(cluster->counts.restarts, "restart", "restarts").text);
        break;
    case SIM_SYMPTOM_FEW_REFUSED_STARTS:
        why__say(
            text,
            "a node refuses to start only from a corrupted disk. This run "
            "tried %s",
            why__amount(cluster->counts.restarts + cluster->n_down_for_good,
                        "restart", "restarts")
                .text);
        break;
    case SIM_SYMPTOM_NO_VIOLATION:
        say_no_violation(text, stall);
        break;
    }
}
