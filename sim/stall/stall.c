/* Dispatches each symptom (an unmet expectation) to its diagnosis, and explains
 * those that follow from a run's settings and counts alone. */
#include "sim/check/checker.h"
#include "sim/configuration.h"
#include "sim/scenario/scenario.h"
#include "sim/stall/internal.h"
#include "sim/world/host.h"

struct stall stall__begin(const struct sim_stall_observer *observer,
                          struct sim_diagnosis *diagnosis)
{
    diagnosis->count = 0;
    return (struct stall){.cluster = observer->cluster,
                          .scenario = observer->cluster->scenario,
                          .clients = observer->clients,
                          .timeline = observer->timeline,
                          .rec = observer->cluster->recorder,
                          .diagnosis = diagnosis};
}

bool stall__knows_leaders(const struct stall *stall)
{
    return (stall->cluster->type->shows & SIM_SHOWS_ROLE) != 0 ||
           stall__knows_kinds(stall);
}

bool stall__add(struct stall *stall, enum sim_cause_kind kind,
                struct sim_cause cause)
{
    cause.kind = kind;
    if (stall->diagnosis->count < SIM_MAX_CAUSES) {
        stall->diagnosis->causes[stall->diagnosis->count++] = cause;
    }
    return true;
}

bool stall__add_faults(struct stall *stall, enum sim_cause_kind kind,
                       uint64_t time_us, const struct sim_set *among)
{
    const struct sim_epoch *epoch = sim_timeline_at(stall->timeline, time_us);
    struct sim_set nodes = among != NULL ? *among : sim_epoch_nodes(epoch, 0);
    if (!sim_epoch_has_faults(epoch, &nodes)) {
        return false;
    }
    if (stall->stalls && kind == SIM_CAUSE_FAULTS) {
        kind = SIM_CAUSE_FAULTS_MEANWHILE; /* The faults are not a reason. */
    }
    for (size_t i = 0; i < stall->diagnosis->count; i++) {
        const struct sim_cause *known = &stall->diagnosis->causes[i];
        if (known->kind == kind &&
            sim_timeline_at(stall->timeline, known->time.from_us) == epoch) {
            return true;
        }
    }
    STALL_ADD(stall, kind, .time = {time_us, time_us}, .nodes = nodes);
    return true;
}

struct sim_set stall__pair(uint32_t a, uint32_t b)
{
    struct sim_set pair = {{0}};
    if (a != SIM_NONE) {
        sim_set_add(&pair, a);
    }
    if (b != SIM_NONE) {
        sim_set_add(&pair, b);
    }
    return pair;
}

uint64_t stall__last_us(struct sim_interval time)
{
    return time.until_us - (time.until_us > time.from_us);
}

const struct sim_epoch *stall__at_end(const struct stall *stall,
                                      struct sim_interval time)
{
    return sim_timeline_at(stall->timeline, stall__last_us(time));
}

uint32_t stall__main_leader(const struct stall *stall, struct sim_interval time,
                            struct sim_extent *led)
{
    uint32_t leader = SIM_NONE;
    *led = (struct sim_extent){0};
    for (uint32_t node = 1; node <= stall->cluster->n; node++) {
        struct sim_extent own =
            sim_timeline_extent(stall->timeline, time, node, SIM_STATE_LEADER);
        if (own.us > led->us) {
            *led = own;
            leader = node;
        }
    }
    return leader;
}

const struct sim_node_options *stall__options(const struct stall *stall,
                                              uint32_t node)
{
    if (node == SIM_NONE) {
        return &stall->scenario->raft;
    }
    const struct rec_record *r =
        sim_rec_last_before(stall->rec, node, stall->until_us);
    return r != NULL ? r->options : sim_scenario_raft(stall->scenario, node);
}

/* Names the slowest host, unless it was late by much less than a heartbeat. */
static void add_late_host(struct stall *stall, struct sim_interval time)
{
    struct sim_cause cause = {
        .took_us = stall->scenario->raft.heartbeat_interval_us / 10};
    for (uint32_t node = 1; node <= stall->cluster->n; node++) {
        const struct sim_host *host = stall->cluster->machines[node].host;
        if (host != NULL && host->late_until_us > time.from_us &&
            host->longest_us > cause.took_us) {
            cause.node = node;
            cause.took_us = host->longest_us;
        }
    }
    if (cause.node != SIM_NONE) {
        stall__add(stall, SIM_CAUSE_LATE_HOST, cause);
    }
}

/* --- what the scenario did not bring about -------------------------------- */

static void few_snapshots(struct stall *stall, struct sim_interval time)
{
    uint64_t every = stall->scenario->snapshots.every;
    STALL_ADD(stall,
              every > 0 ? SIM_CAUSE_SNAPSHOT_INTERVAL : SIM_CAUSE_SNAPSHOTS_OFF,
              .limit = every,
              .count = stall__activity(stall, time).commands.served);
}

static void few_installs(struct stall *stall, struct sim_interval time)
{
    for (uint32_t node = 1; node <= stall->cluster->n; node++) {
        if (stall__snapshots(stall, node, time.until_us)) {
            stall__faults_around(stall, node, time);
            return;
        }
    }
    STALL_ADD(stall, SIM_CAUSE_NO_SNAPSHOT_NEEDED, 0);
    if (stall->scenario->snapshots.every == 0 ||
        stall->cluster->counts.snapshots == 0) {
        few_snapshots(stall, (struct sim_interval){0, time.until_us});
    } else if (stall->scenario->snapshots.keep > 0) {
        STALL_ADD(stall, SIM_CAUSE_ENTRIES_KEPT,
                  .limit = stall->scenario->snapshots.keep);
    }
}

/* Returns whether clocks drift, but never by more than leases allow for. */
static bool are_leases_safe(const struct stall *stall)
{
    int64_t allowed_ppm = stall->scenario->raft.clock_drift_ppm;
    bool drifts = false;
    for (size_t i = 0; i < stall->timeline->count; i++) {
        const struct sim_epoch *epoch = sim_timeline_get(stall->timeline, i);
        for (uint32_t node = 1; node <= epoch->n; node++) {
            int64_t rate_ppm = epoch->of[node].rate_ppm;
            if (rate_ppm > allowed_ppm || -rate_ppm > allowed_ppm) {
                return false;
            }
            drifts = drifts || rate_ppm != 0;
        }
    }
    return drifts;
}

static void no_violation(struct stall *stall)
{
    const struct sim_scenario *scenario = stall->scenario;
    bool evaluated = sim_checker_evaluated(stall->cluster->checker,
                                           scenario->expect.property) > 0;
    STALL_ADD(stall,
              evaluated ? SIM_CAUSE_PROPERTY_HELD
                        : SIM_CAUSE_PROPERTY_NOT_EVALUATED,
              0);
    if (scenario->expect.property != SIM_LINEARIZABILITY ||
        scenario->workload.weights[SIM_OPERATION_READ_LEASE] == 0) {
        return;
    }
    if (!scenario->raft.lease_reads) {
        STALL_ADD(stall, SIM_CAUSE_LEASES_OFF, 0);
    } else if (are_leases_safe(stall)) {
        STALL_ADD(stall, SIM_CAUSE_LEASES_SAFE, 0);
    }
}

/* -------------------------------------------------------------------------- */

void sim_stall_diagnose(const struct sim_stall_observer *observer,
                        const struct sim_symptom *symptom,
                        struct sim_diagnosis *diagnosis)
{
    struct stall stall = stall__begin(observer, diagnosis);
    const struct sim_cluster *cluster = observer->cluster;
    struct sim_interval time = symptom->time;
    uint32_t node = symptom->node;
    stall.until_us = time.until_us;
    stall.stalls = symptom->stalls;
    if ((stall__at_end(&stall, time)->of[node].states & SIM_STATE_REFUSING) !=
        0) {
        STALL_ADD(&stall, SIM_CAUSE_REFUSED_START, .node = node);
        return;
    }
    if (cluster->traits.hides_commits) { /* The other causes need them. */
        if (symptom->kind != SIM_SYMPTOM_NONE &&
            !stall__no_majority(&stall, time)) {
            stall__add_faults(&stall, SIM_CAUSE_FAULTS_MEANWHILE,
                              sim_middle_us(time), NULL);
        }
        return;
    }
    if (symptom->stalls) {
        stall__exchange(&stall, symptom);
    }
    switch (symptom->kind) {
    case SIM_SYMPTOM_NONE:
        break;
    case SIM_SYMPTOM_FEW_ELECTIONS:
        stall__few_elections(&stall, time);
        add_late_host(&stall, time);
        break;
    case SIM_SYMPTOM_MANY_ELECTIONS:
        stall__many_elections(&stall, time);
        add_late_host(&stall, time);
        break;
    case SIM_SYMPTOM_OTHER_LEADER:
        stall__other_leader(&stall, node, time);
        break;
    case SIM_SYMPTOM_FEW_COMMITS:
    case SIM_SYMPTOM_FEW_READS:
    case SIM_SYMPTOM_FEW_RESPONSES:
        stall__service(&stall, symptom);
        add_late_host(&stall, time);
        break;
    case SIM_SYMPTOM_MANY_COMMITS:
        stall__many_commits(&stall, symptom);
        break;
    case SIM_SYMPTOM_SLOW_RESPONSE:
        stall__slow_response(&stall, symptom);
        add_late_host(&stall, time);
        break;
    case SIM_SYMPTOM_MEMBERS:
        stall__other_members(&stall, time);
        break;
    case SIM_SYMPTOM_NOT_JOINT:
        STALL_ADD(&stall, SIM_CAUSE_NOT_JOINT, 0);
        break;
    case SIM_SYMPTOM_LOG:
        stall__other_log(&stall, symptom);
        break;
    case SIM_SYMPTOM_STRAGGLER:
        stall__straggler(&stall, node, time);
        add_late_host(&stall, time);
        break;
    case SIM_SYMPTOM_NO_MESSAGE:
        stall__no_message(&stall, symptom);
        break;
    case SIM_SYMPTOM_FEW_SNAPSHOTS:
        few_snapshots(&stall, time);
        add_late_host(&stall, time);
        break;
    case SIM_SYMPTOM_FEW_INSTALLS:
        few_installs(&stall, time);
        break;
    case SIM_SYMPTOM_MANY_INSTALLS:
        STALL_ADD(&stall, SIM_CAUSE_SNAPSHOT_NEEDED, 0);
        STALL_ADD(&stall, SIM_CAUSE_ENTRIES_KEPT,
                  .limit = stall.scenario->snapshots.keep);
        add_late_host(&stall, time);
        break;
    case SIM_SYMPTOM_FEW_WRITE_ERRORS:
        STALL_ADD(&stall, SIM_CAUSE_FEW_WRITE_ERRORS,
                  .count = cluster->counts.write_errors);
        break;
    case SIM_SYMPTOM_FEW_TORN_RECORDS:
        STALL_ADD(&stall, SIM_CAUSE_FEW_TORN_RECORDS,
                  .count = cluster->counts.crashes,
                  .restarts = cluster->counts.restarts);
        break;
    case SIM_SYMPTOM_FEW_REFUSED_STARTS:
        STALL_ADD(&stall, SIM_CAUSE_FEW_REFUSED_STARTS,
                  .restarts =
                      cluster->counts.restarts + cluster->n_down_for_good);
        break;
    case SIM_SYMPTOM_NO_VIOLATION:
        no_violation(&stall);
        break;
    }
}
