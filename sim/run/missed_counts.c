/* What kept an expectation from being met, where only the settings of a
 * scenario and the counts of its run can tell. */
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "sim/explain/missed.h"
#include "sim/run/expect_internal.h"
#include "sim/run/internal.h"
#include "sim/run/pace.h"

/* The shortest time after which a node campaigns. */
static uint64_t find_patience(const struct sim_scenario *scenario)
{
    uint64_t shortest_us = UINT64_MAX;
    for (uint32_t node = 1; node <= scenario->nodes; node++) {
        uint64_t own_us =
            sim_scenario_raft(scenario, node)->election_timeout_min_us;
        shortest_us = own_us < shortest_us ? own_us : shortest_us;
    }
    return shortest_us;
}

static void tell_patience(const struct sim_scenario *scenario,
                          const char *pointer, char text[SIM_OBSTACLE_SIZE])
{
    const char *key;
    uint64_t within_us =
        sim_expect_new_leader_us(simulation__window(scenario, pointer, &key));
    uint64_t patience_us = find_patience(scenario);
    char patience[EXPECT_DURATION_SIZE];
    if (within_us <= patience_us) {
        snprintf(text, SIM_OBSTACLE_SIZE,
                 "no node campaigns before it has heard from no leader for %s, "
                 "where \"election_timeout\" begins",
                 expect__duration(patience_us, patience));
    }
}

bool simulation__tell_impatience(const struct sim_scenario *scenario,
                                 char text[SIM_OBSTACLE_SIZE])
{
    const struct sim_workload *workload = &scenario->workload;
    uint64_t needs_us = 2 * sim_pace_usual_us(&workload->delay);
    char needs[EXPECT_DURATION_SIZE];
    char patience[EXPECT_DURATION_SIZE];
    if (needs_us < workload->timeout_us) {
        return false;
    }
    snprintf(text, SIM_OBSTACLE_SIZE,
             "a request and its answer take %s between a client and a server "
             "(\"delay\"), but after %s a client turns to another one "
             "(\"timeout\")",
             expect__duration(needs_us, needs),
             expect__duration(workload->timeout_us, patience));
    return true;
}

/* With those that went through the log, there were enough. */
static bool tell_logged_reads(const struct sim_simulation *simulation,
                              uint64_t expected, char text[SIM_OBSTACLE_SIZE])
{
    uint64_t logged = simulation->result.read_counts.by_way[SIM_WAY_LOG];
    if (logged == 0 || logged + simulation->result.reads < expected) {
        return false;
    }
    snprintf(text, SIM_OBSTACLE_SIZE,
             "%" PRIu64 " reads of this run were answered through the log "
             "(\"read_log\"), and \"reads_at_least\" does not count those",
             logged);
    return true;
}

/* Reads were to be answered by lease, and leases end before they can begin. */
static bool tell_short_leases(const struct sim_simulation *simulation,
                              char text[SIM_OBSTACLE_SIZE])
{
    const struct sim_scenario *scenario = simulation->scenario;
    const uint64_t million = 1000000;
    uint64_t drift = scenario->raft.clock_drift_ppm;
    uint64_t lease_us = scenario->raft.election_timeout_min_us *
                        (million - drift) / (million + drift);
    uint64_t needs_us = 2 * sim_pace_usual_us(&scenario->network.delay);
    char lease[EXPECT_DURATION_SIZE];
    char needs[EXPECT_DURATION_SIZE];
    if (!scenario->raft.lease_reads || needs_us < lease_us ||
        scenario->workload.weights[SIM_OPERATION_READ_LEASE] == 0 ||
        simulation->result.read_counts.by_way[SIM_WAY_LEASE] > 0) {
        return false;
    }
    snprintf(
        text, SIM_OBSTACLE_SIZE,
        "no read was answered by lease: with \"clock_drift\" at %g%%, a lease "
        "ends %s after a leader asked for it, and answers take %s, so each "
        "read asks a majority",
        (double)drift / 1e4, expect__duration(lease_us, lease),
        expect__duration(needs_us, needs));
    return true;
}

/* Whether leases allow for all that clocks do in this scenario. */
static bool has_lasting_leases(const struct sim_scenario *scenario)
{
    bool allowed = scenario->raft.lease_reads;
    for (uint32_t i = 0; i < scenario->n_clocks; i++) {
        int64_t rate_ppm = scenario->clocks[i].rate_ppm;
        allowed = allowed &&
                  rate_ppm <= (int64_t)scenario->raft.clock_drift_ppm &&
                  -rate_ppm <= (int64_t)scenario->raft.clock_drift_ppm;
    }
    for (uint32_t i = 0; i < scenario->n_faults; i++) {
        allowed =
            allowed && scenario->faults[i].action.kind != SIM_ACTION_CLOCK;
    }
    for (uint32_t i = 0; i < scenario->n_nemeses; i++) {
        allowed =
            allowed && scenario->nemeses[i].action.kind != SIM_ACTION_CLOCK;
    }
    return allowed && scenario->n_clocks > 0;
}

static const char *words_of_leases(const struct sim_scenario *scenario)
{
    if (!scenario->raft.lease_reads) {
        return scenario->workload.weights[SIM_OPERATION_READ_LEASE] > 0
                   ? "; \"lease_reads\" is off, so a majority was asked for "
                     "each "
                     "read"
                   : "";
    }
    return has_lasting_leases(scenario)
               ? "; the clocks differ by no more than \"clock_drift\" says, so "
                 "leases end in time"
               : "";
}

/* Most commands were never answered, since their sessions had been closed, or
 * clients did not wait long enough. */
static bool tell_unanswered(const struct sim_simulation *simulation,
                            const char *key, char text[SIM_OBSTACLE_SIZE])
{
    struct sim_clients_counters asked = sim_clients_count(simulation->clients);
    uint64_t expired = sim_clients_expired(simulation->clients);
    uint64_t begun = asked.begun + asked.scripted;
    char patience[EXPECT_DURATION_SIZE];
    if (asked.given_up * 2 < begun || asked.given_up == 0 ||
        (strcmp(key, "answers_at_least") != 0 &&
         strcmp(key, "commits_at_least") != 0)) {
        return false;
    }
    if (expired * 2 < begun) {
        char commit[SIM_WHY_LINE_SIZE];
        snprintf(text, SIM_OBSTACLE_SIZE,
                 "clients gave up %" PRIu64 " of %" PRIu64
                 " commands, each after %s (\"give_up\")%.200s",
                 asked.given_up, begun,
                 expect__duration(simulation->scenario->workload.give_up_us,
                                  patience),
                 sim_why_tell_commit(simulation->cluster->recorder, commit));
        return true;
    }
    snprintf(text, SIM_OBSTACLE_SIZE,
             "%" PRIu64 " of %" PRIu64
             " commands were not applied, because their sessions had been "
             "closed: the cluster keeps %" PRIu32
             " (\"max_sessions\"), and there are %" PRIu32 " clients",
             expired, begun, simulation->scenario->raft.max_sessions,
             simulation->scenario->workload.clients);
    return true;
}

void simulation__tell_reasons(const struct sim_simulation *simulation,
                              const char *pointer, char text[SIM_OBSTACLE_SIZE])
{
    char longest[SIM_OBSTACLE_SIZE];
    char reasons[SIM_WAIT_TEXT_SIZE];
    struct sim_wait_counts counts;
    uint64_t from_us;
    uint64_t until_us;
    uint32_t n_reasons = 0;
    if (!sim_expect_waited(simulation->expect, pointer, &from_us, &until_us,
                           &counts)) {
        return;
    }
    for (int i = 0; i < SIM_WAIT_REASON_COUNT; i++) {
        n_reasons += counts.late_by[i] > 0;
    }
    if (n_reasons < 2) {
        return; /* that of the longest, which is told */
    }
    memcpy(longest, text, sizeof longest);
    snprintf(text, SIM_OBSTACLE_SIZE, "why they waited: %s%s%.700s",
             sim_wait_describe_late(&counts, reasons),
             longest[0] != '\0' ? "; the longest: " : "", longest);
}

static void tell_no_installs(const struct sim_simulation *simulation,
                             char text[SIM_OBSTACLE_SIZE])
{
    uint64_t keep = simulation->scenario->snapshots.keep;
    if (simulation->result.installs == 0 &&
        sim_why_tell_transfer(simulation->cluster->recorder, text)) {
        return;
    }
    int used =
        snprintf(text, SIM_OBSTACLE_SIZE,
                 "a follower gets a snapshot only if it needs entries that the "
                 "leader has dropped (snapshots made in this run: %" PRIu64 ")",
                 simulation->result.snapshots);
    if (simulation->scenario->snapshots.every == 0 && used > 0) {
        snprintf(
            text + used, SIM_OBSTACLE_SIZE - (size_t)used,
            "; the scenario sets no \"snapshots\", so nodes make them only "
            "for the action \"compact\"");
    } else if (keep > 0 && used > 0) {
        snprintf(text + used, SIM_OBSTACLE_SIZE - (size_t)used,
                 "; after each snapshot, nodes keep the last %" PRIu64
                 " entries before it (\"keep\")",
                 keep);
    }
}

/* What a step waits for depends on a setting. */
static void tell_event(const struct sim_simulation *simulation,
                       const char *pointer, char text[SIM_OBSTACLE_SIZE])
{
    const struct sim_fault *step = simulation__step(simulation, pointer);
    if (step == NULL || step->trigger.kind != SIM_TRIGGER_WHEN) {
        return;
    }
    uint64_t since_us = sim_faults_waits_since(
        simulation->faults, (uint32_t)(step - simulation->scenario->faults));
    if (since_us == SIM_UNLIMITED) {
        return; /* its turn never came, or its event did */
    }
    bool sends = step->trigger.event == SIM_EVENT_SENT ||
                 step->trigger.event == SIM_EVENT_RECEIVED;
    if (step->trigger.event == SIM_EVENT_RESTORED ||
        (sends && step->trigger.message == SIM_MESSAGE_INSTALL_REQUEST)) {
        tell_no_installs(simulation, text);
    } else if (sends) {
        sim_why_tell_messages(simulation->cluster->recorder, step->trigger.message,
                              step->trigger.from, step->trigger.to, since_us,
                              text);
    } else if (step->trigger.event == SIM_EVENT_CONFIGURED &&
               step->trigger.has_joint && step->trigger.joint) {
        snprintf(text, SIM_OBSTACLE_SIZE,
                 "no change of the members was joint since then: a change of a "
                 "single voter is not, unless its step has \"joint\": true");
    }
}

void simulation__tell_counts(const struct sim_simulation *simulation,
                             const char *pointer, char text[SIM_OBSTACLE_SIZE])
{
    const struct sim_result *result = &simulation->result;
    const struct sim_scenario *scenario = simulation->scenario;
    const char *slash = strrchr(pointer, '/');
    const char *key = slash != NULL ? slash + 1 : "";
    size_t size = SIM_OBSTACLE_SIZE;
    const char *rest;
    uint64_t wanted =
        simulation__window(scenario, pointer, &rest)->reads_at_least;
    tell_event(simulation, pointer, text);
    if (tell_unanswered(simulation, key, text) ||
        (strcmp(key, "reads_at_least") == 0 &&
         (tell_logged_reads(simulation, wanted, text) ||
          tell_short_leases(simulation, text)))) {
        return;
    }
    if (strcmp(key, "new_leader_within") == 0) {
        tell_patience(scenario, pointer, text);
    } else if (strcmp(key, "violation") == 0) {
        snprintf(text, size,
                 "the property was evaluated %" PRIu64
                 " times in this run, and held each time%s",
                 sim_result_evaluated(result, scenario->expect.property),
                 scenario->expect.property == SIM_LINEARIZABILITY
                     ? words_of_leases(scenario)
                     : "");
    } else if (strcmp(key, "snapshots_at_least") == 0) {
        snprintf(
            text, size,
            scenario->snapshots.every > 0
                ? "a node makes a snapshot for every %" PRIu64
                  " entries, and only %" PRIu64 " were committed"
                : "the scenario sets no \"snapshots\", so a node makes one "
                  "only for the action \"compact\"",
            scenario->snapshots.every, result->commits);
    } else if (strcmp(key, "installs_at_least") == 0) {
        tell_no_installs(simulation, text);
    } else if (strcmp(key, "installs_at_most") == 0) {
        snprintf(text, size,
                 "a follower needed entries that the leader had dropped: after "
                 "each snapshot, nodes keep only the last %" PRIu64
                 " entries before it (\"keep\")",
                 scenario->snapshots.keep);
    } else if (strcmp(key, "write_errors_at_least") == 0) {
        snprintf(text, size,
                 "%" PRIu64 " writes finished in this run, and %" PRIu64
                 " failed",
                 result->writes, result->write_errors);
    } else if (strcmp(key, "torn_records_at_least") == 0) {
        snprintf(text, size,
                 "a crash in the middle of a write leaves them, and the next "
                 "start finds them (crashes in this run: %" PRIu64
                 ", restarts: %" PRIu64 ")",
                 result->crashes, result->restarts);
    } else if (strcmp(key, "refused_starts_at_least") == 0) {
        snprintf(text, size,
                 "a node refuses to start from a corrupted disk (attempts to "
                 "start a node again in this run: %" PRIu64 ")",
                 result->restarts + result->refused_starts);
    }
}
