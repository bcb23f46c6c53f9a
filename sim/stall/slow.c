/* Diagnoses why a cluster that works all the time serves too little: a setting
 * holds it back, clients wait for slow answers, or they ask for no more. Each
 * bool function adds its cause to the diagnosis if it returns true. */
#include <stdint.h>

#include "sim/check/settings.h"
#include "sim/clients/clients.h"
#include "sim/configuration.h"
#include "sim/stall/baseline.h"
#include "sim/stall/internal.h"

#define SECOND_US UINT64_C(1000000)

/* A leader that takes so little may refuse commands of ordinary size. */
#define FEW_UNCOMMITTED_BYTES (UINT64_C(1) << 20)

/* With more messages in flight, entries hardly wait for each other. */
#define FEW_IN_FLIGHT 4u

/* What was measured in the interval in which too little was served. */
struct pace {
    struct sim_interval time;
    const struct stall_activity *activity;  /* requests received and served */
    const struct sim_node_options *options; /* its leader's settings */
    struct stall_traffic traffic;           /* the messages between all nodes */
    uint64_t round_us; /* a message there and back, and a write */
};

static void add_commit_time(struct stall *stall, const struct pace *pace)
{
    if (pace->activity->commit_us > 0) {
        STALL_ADD(stall, SIM_CAUSE_COMMIT_TIME,
                  .took_us = pace->activity->commit_us);
    }
}

/* Adds the time of messages, and of writes on the nodes that take a quarter of
 * the longest or more. */
static void add_speeds(struct stall *stall, const struct pace *pace)
{
    uint64_t us[SIM_MAX_NODES + 1];
    uint64_t longest_us = 0;
    struct sim_cause slow = {0};
    for (uint32_t node = 1; node <= stall->cluster->n; node++) {
        struct sim_set one = stall__pair(node, SIM_NONE);
        us[node] = sim_stall_write_us(stall->rec, &one, pace->time);
        longest_us = us[node] > longest_us ? us[node] : longest_us;
    }
    for (uint32_t node = 1; node <= stall->cluster->n; node++) {
        if (us[node] > longest_us / 4) {
            sim_set_add(&slow.nodes, node);
        }
    }
    stall__add_message_time(stall, &pace->traffic);
    if (longest_us > 0) {
        slow.took_us = sim_stall_write_us(stall->rec, &slow.nodes, pace->time);
        stall__add(stall, SIM_CAUSE_WRITE_TIME, slow);
    }
}

/* --- settings ------------------------------------------------------------- */

/* Returns whether most commands were never answered, because their sessions had
 * been closed or clients did not wait long enough. */
static bool commands_were_given_up(struct stall *stall, const struct pace *pace)
{
    struct sim_clients_counters asked = sim_clients_count(stall->clients);
    uint64_t expired = sim_clients_expired(stall->clients);
    uint64_t begun = asked.begun + asked.scripted;
    if (asked.given_up == 0 || 2 * asked.given_up < begun) {
        return false;
    }
    if (2 * expired >= begun) {
        return STALL_ADD(stall, SIM_CAUSE_SESSIONS_CLOSED, .count = expired,
                         .total = begun, .limit = pace->options->max_sessions);
    }
    STALL_ADD(stall, SIM_CAUSE_CLIENTS_GAVE_UP, .count = asked.given_up,
              .total = begun,
              .timeout_us = stall->scenario->workload.give_up_us);
    add_commit_time(stall, pace);
    return true;
}

/* Returns whether clients turn to another server before an answer can come. */
static bool clients_are_impatient(struct stall *stall)
{
    const struct sim_workload *workload = &stall->scenario->workload;
    uint64_t needs_us = 2 * sim_baseline_median_us(&workload->delay);
    return needs_us >= workload->timeout_us &&
           STALL_ADD(stall, SIM_CAUSE_SHORT_CLIENT_TIMEOUT,
                     .needs_us = needs_us, .timeout_us = workload->timeout_us);
}

/* Returns whether reads were to use leases, which end before they can begin. */
static bool leases_are_short(struct stall *stall, const struct pace *pace)
{
    uint64_t drift_ppm = pace->options->clock_drift_ppm;
    uint64_t lease_us = sim_settings_lease_us(pace->options);
    uint64_t needs_us =
        2 * sim_baseline_median_us(&stall->scenario->network.delay);
    return pace->options->lease_reads && needs_us >= lease_us &&
           stall->scenario->workload.weights[SIM_OPERATION_READ_LEASE] > 0 &&
           stall->cluster->counts.read_counts.by_way[SIM_WAY_LEASE] == 0 &&
           STALL_ADD(stall, SIM_CAUSE_SHORT_LEASES, .ppm = drift_ppm,
                     .period_us = lease_us, .needs_us = needs_us);
}

static bool leaders_hit_limit(struct stall *stall, const struct pace *pace)
{
    const struct stall_requests *commands = &pace->activity->commands;
    const struct stall_requests *reads = &pace->activity->reads;
    if (commands->refused > 0 && commands->refused >= commands->served &&
        pace->options->max_uncommitted_bytes <= FEW_UNCOMMITTED_BYTES) {
        return STALL_ADD(stall, SIM_CAUSE_COMMANDS_REFUSED,
                         .count = commands->refused,
                         .limit = pace->options->max_uncommitted_bytes);
    }
    return reads->refused > 0 && 2 * reads->refused >= reads->served &&
           pace->options->max_pending_reads <= SIM_FEW_READS &&
           STALL_ADD(stall, SIM_CAUSE_READS_REFUSED, .count = reads->refused,
                     .limit = pace->options->max_pending_reads);
}

/* Returns whether entries wait far longer in the queue than on the network. */
static bool pipeline_is_narrow(struct stall *stall, const struct pace *pace)
{
    if (pace->options->max_inflight_messages > FEW_IN_FLIGHT ||
        pace->activity->commit_us <= 3 * pace->round_us) {
        return false;
    }
    STALL_ADD(stall, SIM_CAUSE_PIPELINE,
              .count = pace->options->max_inflight_messages,
              .limit = pace->options->max_entries_per_message);
    add_commit_time(stall, pace);
    add_speeds(stall, pace);
    return true;
}

/* --- clients -------------------------------------------------------------- */

bool stall__clients_mostly_wait(const struct stall_activity *activity,
                                struct sim_interval time)
{
    return activity->waited_us > sim_length_us(time) * activity->n_clients / 2;
}

void stall__add_client_timeouts(struct stall *stall,
                                const struct stall_activity *activity,
                                struct sim_interval time)
{
    uint64_t timeout_us = stall->scenario->workload.timeout_us;
    uint64_t timeouts = 0;
    for (uint32_t node = 1; node <= stall->cluster->n; node++) {
        uint64_t silent;
        sim_clients_latency_of_node(stall->clients, node, &silent);
        timeouts += silent;
    }
    if (timeouts * timeout_us > sim_length_us(time) * activity->n_clients / 4) {
        STALL_ADD(stall, SIM_CAUSE_CLIENTS_TIMED_OUT, .timeout_us = timeout_us,
                  .count = timeouts);
    }
}

/* Returns whether clients asked for no more because they mostly waited. */
static bool clients_wait(struct stall *stall, const struct pace *pace)
{
    const struct stall_activity *activity = pace->activity;
    if (!stall__clients_mostly_wait(activity, pace->time)) {
        return false;
    }
    if (leaders_hit_limit(stall, pace)) {
        return true;
    }
    uint64_t mean_us = activity->waited_us / activity->operations;
    STALL_ADD(stall, SIM_CAUSE_CLIENTS_WAIT, .count = activity->n_clients,
              .took_us = mean_us,
              .per_second =
                  (activity->n_clients * SECOND_US + mean_us / 2) / mean_us);
    if (!stall__losses(stall, &pace->traffic) &&
        mean_us <= 4 * pace->round_us) {
        add_speeds(stall, pace);
    }
    stall__add_client_timeouts(stall, activity, pace->time);
    return true;
}

/* Adds how much was requested, and how much of it was served. */
static void add_demand(struct stall *stall, enum sim_symptom_kind kind,
                       const struct pace *pace)
{
    const struct stall_activity *activity = pace->activity;
    if (kind != SIM_SYMPTOM_FEW_READS) {
        STALL_ADD(stall, SIM_CAUSE_FEW_COMMANDS,
                  .total = activity->commands.asked,
                  .count = activity->commands.served);
        add_commit_time(stall, pace);
    }
    if (kind != SIM_SYMPTOM_FEW_COMMITS) {
        STALL_ADD(stall, SIM_CAUSE_FEW_READS, .total = activity->reads.asked,
                  .count = activity->reads.served);
    }
}

void stall__slow_service(struct stall *stall, const struct sim_symptom *symptom,
                         const struct stall_activity *activity)
{
    struct sim_extent led;
    struct sim_set all =
        sim_epoch_nodes(stall__at_end(stall, symptom->time), 0);
    struct pace pace = {
        .time = symptom->time,
        .activity = activity,
        .options = stall__options(
            stall, stall__main_leader(stall, symptom->time, &led)),
        .traffic = stall__traffic(stall, SIM_NONE, SIM_NONE, symptom->time),
    };
    pace.round_us = 2 * pace.traffic.mean_us +
                    sim_stall_write_us(stall->rec, &all, pace.time);
    bool explained = clients_are_impatient(stall) ||
                     (symptom->kind == SIM_SYMPTOM_FEW_READS
                          ? leases_are_short(stall, &pace)
                          : commands_were_given_up(stall, &pace)) ||
                     pipeline_is_narrow(stall, &pace) ||
                     clients_wait(stall, &pace);
    if (!explained) {
        add_demand(stall, symptom->kind, &pace);
    }
}
