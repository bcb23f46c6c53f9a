#include "sim/checks/liveness/audit_checks.h"

#include "sim/checks/safety/settings.h"
#include "sim/configuration.h"
#include "sim/engine/clients/clients.h"
#include "sim/engine/clients/probe.h"
#include "sim/engine/faults/operator.h"
#include "sim/explain/stall/baseline.h"

/* Chance alone makes an attempt slow in fewer than three of four cases, so it
 * does not explain so many in a row. */
#define QUICK_ATTEMPTS 80u

/* The commands in a burst, and the most bursts that measure the speed. */
#define BURST 8u
#define BURSTS 16u

/* Beyond this loss, how long an answer takes says nothing of the nodes. */
#define MAX_DROP_PPM 100000u

static bool promises(const struct sim_audit *audit, uint32_t what)
{
    return (audit->cluster->type->promises & what) != 0;
}

static const struct sim_machine *machine_of(const struct sim_audit *audit)
{
    return &audit->cluster->machines[audit->node];
}

static const struct sim_node_options *options_of(const struct sim_audit *audit)
{
    return machine_of(audit)->options;
}

static bool is_member(const struct sim_audit *audit, uint32_t node)
{
    struct sim_set members = sim_configuration_members(audit->cluster->members);
    return sim_set_has(&members, node) && sim_set_has(&audit->reliable, node) &&
           sim_cluster_runs(audit->cluster, node);
}

static bool has_state(const struct sim_audit *audit, uint32_t node)
{
    return is_member(audit, node) &&
           !sim_set_has(&audit->cluster->witnesses, node);
}

/* Returns the next full voter after the check's node, cyclically, or
 * SIM_NONE. */
static uint32_t find_other_voter(const struct sim_audit *audit)
{
    const struct sim_cluster *cluster = audit->cluster;
    for (uint32_t node = audit->node % cluster->n + 1; node != audit->node;
         node = node % cluster->n + 1) {
        if (has_state(audit, node) &&
            sim_set_has(&cluster->members->voters, node)) {
            return node;
        }
    }
    return SIM_NONE;
}

/* Returns the first member whose log ends before `index`, or SIM_NONE. */
static uint32_t find_behind(const struct sim_audit *audit, uint64_t index)
{
    for (uint32_t node = 1; node <= audit->cluster->n; node++) {
        if (is_member(audit, node) &&
            audit->cluster->machines[node].view.last.index < index) {
            return node;
        }
    }
    return SIM_NONE;
}

/* Returns whether the leader's log is committed, and every member has it. With
 * `as_applied`, what the leader has not applied does not count. */
static bool has_converged(const struct sim_audit *audit, bool as_applied)
{
    const struct sim_cluster *cluster = audit->cluster;
    if (cluster->leader == SIM_NONE) {
        return false;
    }
    const struct sim_machine *leader = &cluster->machines[cluster->leader];
    uint64_t last = as_applied ? leader->last_applied : leader->view.last.index;
    return cluster->committed >= last && find_behind(audit, last) == SIM_NONE;
}

/* --- every request is answered -------------------------------------------- */

/* Passes when no request waits at the node. A command of a former leader may
 * wait for ever for an entry at its index, and one of an older term for an
 * entry of the leader's term (paper, 5.4.2). */
static enum liveness_state all_are_answered(struct sim_audit *audit)
{
    const struct sim_machine *machine = machine_of(audit);
    bool commands_wait =
        audit->node == audit->cluster->leader && machine->commands_count > 0 &&
        machine->view.last.term == machine->view.hard_state.term &&
        machine->last_applied < machine->view.last.index;
    return machine->reads_count == 0 && !commands_wait ? CHECK_PASSED
                                                       : CHECK_WAITS;
}

/* --- single requests, without a retry ------------------------------------- */

static void ask_node(struct sim_audit *audit, enum sim_probe_request request,
                     uint32_t node)
{
    struct sim_client_action action;
    sim_clients_probe_once(audit->clients, audit->cluster->now_us, request,
                           node, &action);
    sim_cluster_carry_out(audit->cluster, &action);
}

static void ask(struct sim_audit *audit, enum sim_probe_request request)
{
    ask_node(audit, request, audit->node);
}

static void write_once(struct sim_audit *audit)
{
    ask(audit, SIM_PROBE_WRITE);
}

static void read_once(struct sim_audit *audit)
{
    ask(audit, SIM_PROBE_READ);
}

static uint64_t count_leased(const struct sim_cluster *cluster)
{
    return cluster->counts.read_counts.by_way[SIM_WAY_LEASE] +
           cluster->counts.granted_at_once;
}

static void read_by_lease(struct sim_audit *audit)
{
    audit->mark = count_leased(audit->cluster);
    ask(audit, SIM_PROBE_READ_LEASE);
}

static enum liveness_state is_served(struct sim_audit *audit)
{
    if (!sim_clients_probe_done(audit->clients)) {
        return CHECK_WAITS;
    }
    return sim_clients_probe_was_refused(audit->clients) ? CHECK_AGAIN
                                                         : CHECK_PASSED;
}

/* A service need not answer each read, because its clients ask again. */
static bool has_reads(struct sim_audit *audit)
{
    return sim_cluster_can(audit->cluster, SIM_FEATURE_READS) &&
           !audit->cluster->traits.serves_reads;
}

/* Passes when the read is served. A follower may send its clients to the leader
 * instead, but not keep them waiting for nothing. */
static enum liveness_state read_is_served(struct sim_audit *audit)
{
    enum liveness_state state = is_served(audit);
    audit->was_taken = audit->was_taken || machine_of(audit)->reads_count > 0;
    bool may_refuse = !audit->was_taken &&
                      audit->node != audit->cluster->leader &&
                      !promises(audit, SIM_PROMISES_FOLLOWER_READS);
    return state == CHECK_AGAIN && may_refuse ? CHECK_PASSED : state;
}

/* --- no request waits for a timer ----------------------------------------- */

/* Returns twice the median time of a request that waits for no timer. */
static uint64_t quick_us(const struct sim_audit *audit)
{
    bool has_witnesses = !sim_set_is_empty(&audit->cluster->witnesses);
    return sim_baseline_round_trip_us(audit->cluster) * (has_witnesses ? 4 : 2);
}

static bool can_be_quick(struct sim_audit *audit)
{
    const struct sim_scenario *scenario = audit->cluster->scenario;
    return audit->is_whole && promises(audit, SIM_PROMISES_NO_WAITING) &&
           scenario->n_rules == 0 && scenario->n_links == 0 &&
           scenario->network.drop_ppm <= MAX_DROP_PPM &&
           quick_us(audit) < options_of(audit)->heartbeat_interval_us;
}

static bool can_read_quickly(struct sim_audit *audit)
{
    return has_reads(audit) && can_be_quick(audit);
}

static enum liveness_state is_served_quickly(struct sim_audit *audit)
{
    enum liveness_state state = is_served(audit);
    uint64_t rounds = audit->node == audit->cluster->leader ? 1 : 2;
    bool is_quick =
        audit->cluster->now_us - audit->attempt_us <= rounds * quick_us(audit);
    return state == CHECK_PASSED && !is_quick ? CHECK_AGAIN : state;
}

static bool serves_reads(const struct sim_audit *audit, uint32_t node)
{
    return node == audit->cluster->leader ||
           (has_state(audit, node) &&
            promises(audit, SIM_PROMISES_FOLLOWER_READS));
}

/* --- leadership ----------------------------------------------------------- */

static bool is_outranked(const struct sim_audit *audit, uint32_t leader)
{
    const struct sim_configuration *members = audit->cluster->members;
    bool outranked = false;
    for (uint32_t node = 1; node <= audit->cluster->n; node++) {
        outranked =
            outranked ||
            (has_state(audit, node) && sim_set_has(&members->voters, node) &&
             members->priorities[node - 1] > members->priorities[leader - 1]);
    }
    return outranked &&
           audit->cluster->machines[leader].options->priority_takeover;
}

static bool has_takeover(struct sim_audit *audit)
{
    return promises(audit, SIM_PROMISES_TAKEOVER);
}

static enum liveness_state has_given_way(struct sim_audit *audit)
{
    uint32_t leader = audit->cluster->leader;
    return leader == SIM_NONE || is_outranked(audit, leader) ? CHECK_WAITS
                                                             : CHECK_PASSED;
}

static bool can_transfer(struct sim_audit *audit)
{
    return sim_cluster_can(audit->cluster, SIM_FEATURE_TRANSFER) &&
           find_other_voter(audit) != SIM_NONE;
}

static uint64_t transfer_ends_us(const struct sim_audit *audit)
{
    return audit->attempt_us + 2 * options_of(audit)->election_timeout_max_us;
}

/* The tags of clients and of the operator are lower. */
#define TAG (UINT64_C(3) << 62)

/* Requests a transfer; SIM_NONE leaves the choice to the leader. */
static void transfer(struct sim_audit *audit, uint32_t to)
{
    struct sim_input input = {.kind = SIM_INPUT_TRANSFER};
    input.transfer.tag = TAG + audit->attempts;
    input.transfer.to = to;
    audit->mark = to;
    sim_cluster_administer(audit->cluster, audit->node, &input);
    audit__wake(audit, transfer_ends_us(audit));
}

static void transfer_to_next(struct sim_audit *audit)
{
    transfer(audit, find_other_voter(audit));
}

static void transfer_to_any(struct sim_audit *audit)
{
    transfer(audit, SIM_NONE);
}

static enum liveness_state is_transferred(struct sim_audit *audit)
{
    uint32_t leader = audit->cluster->leader;
    if (leader != SIM_NONE &&
        (audit->mark == SIM_NONE ? leader != audit->node
                                 : leader == audit->mark)) {
        return CHECK_PASSED;
    }
    return audit->cluster->now_us >= transfer_ends_us(audit) ? CHECK_AGAIN
                                                             : CHECK_WAITS;
}

/* Returns whether a lease is certain to come. A transfer may have ended the
 * leases of a term, so the leader has to be new. */
static bool can_hold_lease(struct sim_audit *audit)
{
    const struct sim_cluster *cluster = audit->cluster;
    uint32_t leader =
        cluster->last_leaders[0] != SIM_NONE ? cluster->last_leaders[0] : 1;
    const struct sim_node_options *options = cluster->machines[leader].options;
    return sim_cluster_can(cluster, SIM_FEATURE_LEASES) &&
           options->lease_reads && options_of(audit)->lease_reads &&
           options->heartbeat_interval_us + quick_us(audit) <
               sim_settings_lease_us(options) &&
           can_read_quickly(audit) &&
           cluster->counts.elections > audit->elections &&
           !is_outranked(audit, leader);
}

static enum liveness_state is_served_by_lease(struct sim_audit *audit)
{
    enum liveness_state state = is_served(audit);
    bool by_lease = count_leased(audit->cluster) > audit->mark;
    return state == CHECK_PASSED && !by_lease ? CHECK_AGAIN : state;
}

/* Passes for a later lease only, because the first may never be renewed. */
static enum liveness_state is_served_by_later_lease(struct sim_audit *audit)
{
    enum liveness_state state = is_served_by_lease(audit);
    bool is_later = audit->attempt_us - audit->began_us >
                    options_of(audit)->election_timeout_min_us;
    return state == CHECK_PASSED && !is_later ? CHECK_AGAIN : state;
}

static void write_before_read(struct sim_audit *audit)
{
    audit->read_us = SIM_NEVER;
    ask_node(audit, SIM_PROBE_WRITE, audit->cluster->leader);
}

/* Passes if a read by lease is quick right after a write. A follower then needs
 * what was only just committed, and no heartbeat goes out for that read. */
static enum liveness_state reads_what_was_written(struct sim_audit *audit)
{
    uint64_t now_us = audit->cluster->now_us;
    if (audit->read_us != SIM_NEVER) {
        enum liveness_state state = is_served_by_lease(audit);
        bool is_quick = now_us - audit->read_us <= 2 * quick_us(audit);
        return state == CHECK_PASSED && !is_quick ? CHECK_AGAIN : state;
    }
    enum liveness_state state = is_served(audit);
    if (state != CHECK_PASSED) {
        return state;
    }
    audit->read_us = now_us;
    read_by_lease(audit);
    return CHECK_WAITS;
}

/* --- members: a voter becomes a learner, leaves, and comes back ----------- */

/* Returns the next full voter that the reliable ones can do without. */
static uint32_t find_spare_voter(const struct sim_audit *audit)
{
    const struct sim_cluster *cluster = audit->cluster;
    for (uint32_t node = audit->node % cluster->n + 1; node != audit->node;
         node = node % cluster->n + 1) {
        struct sim_set voters = cluster->members->voters;
        if (sim_set_has(&voters, node) &&
            !sim_set_has(&cluster->witnesses, node)) {
            sim_set_remove(&voters, node);
            if (sim_set_has_majority(&audit->reliable, &voters)) {
                return node;
            }
        }
    }
    return SIM_NONE;
}

/* Chooses a voter to remove, and returns whether there is one. With nodes that
 * are down for good, the others may all be needed. A change names the
 * scenario's witnesses, whether the nodes know of any or not. */
static bool can_change(struct sim_audit *audit)
{
    const struct sim_cluster *cluster = audit->cluster;
    if (sim_cluster_can(cluster, SIM_FEATURE_MEMBERS) &&
        cluster->n_down_for_good == 0 &&
        (sim_set_is_empty(&cluster->witnesses) ||
         sim_cluster_can(cluster, SIM_FEATURE_WITNESSES))) {
        audit->spare_voter = find_spare_voter(audit);
    }
    return audit->spare_voter != SIM_NONE;
}

static bool has_subject(struct sim_audit *audit)
{
    return audit->spare_voter != SIM_NONE;
}

/* Returns whether the removed node can catch up, as a new voter has to. */
static bool can_add_subject(struct sim_audit *audit)
{
    return has_subject(audit) &&
           sim_set_has(&audit->reliable, audit->spare_voter);
}

static void request(struct sim_audit *audit, enum sim_action_kind kind)
{
    /* Half of all runs try each way. */
    bool joint = sim_cluster_can(audit->cluster, SIM_FEATURE_JOINT) &&
                 audit->began_us % 2 == 0;
    struct sim_reach reach = {.nodes = {{audit->spare_voter}, 1}};
    audit->change = (struct sim_action){
        .kind = kind, .joint = joint ? SIM_JOINT_ALWAYS : SIM_JOINT_NEVER};
    audit->refusals = sim_operator_count(audit->op).refused;
    audit->mark =
        sim_operator_request(audit->op, &audit->change, &reach, false);
}

static void demote(struct sim_audit *audit)
{
    request(audit, SIM_ACTION_DEMOTE);
}

static void remove_subject(struct sim_audit *audit)
{
    request(audit, SIM_ACTION_REMOVE);
}

static void add_subject(struct sim_audit *audit)
{
    struct sim_cluster *cluster = audit->cluster;
    if (cluster->leader != SIM_NONE &&
        sim_cluster_can(cluster, SIM_FEATURE_SNAPSHOTS)) {
        sim_cluster_compact(cluster, cluster->leader,
                            0); /* The new voter then needs a snapshot. */
    }
    request(audit, SIM_ACTION_ADD);
}

/* Passes when every member has the change. An election may undo a change that
 * was not committed; then it is requested again. */
static enum liveness_state is_changed(struct sim_audit *audit)
{
    enum sim_operator_state state = sim_operator_state(audit->op, audit->mark);
    if (state == SIM_OPERATOR_PENDING) {
        return CHECK_WAITS;
    }
    if (state != SIM_OPERATOR_DONE ||
        audit->cluster->counts.elections != audit->attempt_elections) {
        return CHECK_AGAIN;
    }
    return has_converged(audit, false) ? CHECK_PASSED : CHECK_WAITS;
}

static void note_lacking_change(struct sim_audit *audit)
{
    if (audit->change.kind == SIM_ACTION_ADD) {
        audit->lacks_return = true;
    } else { /* The verdict says elsewhere that a Raft has no learners. */
        const struct sim_traits *traits = &audit->cluster->traits;
        audit->lacks_demotion = !traits->lacks_learners && !traits->hides_role;
    }
}

/* Passes also for a refusal, because a Raft may have no learners, demote no
 * voter, or take no removed server back. */
static enum liveness_state is_changed_or_refused(struct sim_audit *audit)
{
    bool is_refused = sim_operator_count(audit->op).refused > audit->refusals;
    if (is_refused && !promises(audit, SIM_PROMISES_CATCH_UP)) {
        note_lacking_change(audit);
        return CHECK_PASSED;
    }
    return is_changed(audit);
}

/* A library may put such a change off for ever, in place of refusing it. The
 * removal that follows shows whether it still makes other changes. */
static bool is_never_accepted(struct sim_audit *audit)
{
    if (promises(audit, SIM_PROMISES_CATCH_UP) || audit->attempts != 1 ||
        sim_operator_was_accepted(audit->op, audit->mark) ||
        !has_converged(audit, false)) {
        return false;
    }
    sim_operator_drop(audit->op, false);
    note_lacking_change(audit);
    audit->doubts_changes = audit->change.kind == SIM_ACTION_ADD;
    return true;
}

/* A library that takes no removed server back still has to add a new one. This
 * chooses such a server, and returns whether there is one. */
static bool needs_newcomer(struct sim_audit *audit)
{
    const struct sim_cluster *cluster = audit->cluster;
    if (!audit->lacks_return || cluster->traits.hides_role) {
        return false;
    }
    SIM_SET_FOR_EACH (node, &audit->reliable) {
        if (sim_operator_is_newcomer(audit->op, node) &&
            sim_cluster_runs(cluster, node)) {
            audit->spare_voter = node;
            return true;
        }
    }
    return false;
}

static bool needs_second_removal(struct sim_audit *audit)
{
    return audit->doubts_changes && can_change(audit);
}

/* --- the pace ------------------------------------------------------------- */

static void burst(struct sim_audit *audit)
{
    for (uint32_t i = 0; i < BURST; i++) {
        struct sim_client_action action;
        sim_clients_propose(audit->clients, audit->cluster->now_us, audit->node,
                            SIM_PROBE_KEY, SIM_PACE_VALUE, &action);
        sim_cluster_carry_out(audit->cluster, &action);
    }
}

/* Returns how long the burst took, or 0 if it is not over. A program may append
 * entries of its own all the time, and need not show their commit. */
static uint64_t burst_us(const struct sim_audit *audit)
{
    bool is_over =
        sim_clients_outstanding(audit->clients) == 0 &&
        has_converged(audit, audit->cluster->traits.exempt.own_entries);
    return is_over ? audit->cluster->now_us - audit->attempt_us + 1 : 0;
}

static uint32_t find_straggler(const struct sim_audit *audit)
{
    const struct sim_cluster *cluster = audit->cluster;
    if (cluster->leader == SIM_NONE ||
        sim_clients_outstanding(audit->clients) > 0) {
        return SIM_NONE;
    }
    return find_behind(audit, cluster->machines[cluster->leader].last_applied);
}

static bool knows_leaders(struct sim_audit *audit)
{
    return audit->cluster->leader != SIM_NONE;
}

/* Measures a burst, and passes if links and disks explain its time. */
static enum liveness_state measure_healed(struct sim_audit *audit)
{
    uint64_t took_us = burst_us(audit);
    if (took_us == 0) {
        return CHECK_WAITS;
    }
    if (took_us <= 2 * quick_us(audit)) {
        audit->burst_took_us = 0;
        return CHECK_PASSED;
    }
    if (audit->burst_took_us == 0 || took_us < audit->burst_took_us) {
        audit->burst_took_us = took_us;
        audit->burst_leader = audit->node;
    }
    return CHECK_AGAIN;
}

static void restart_all(struct sim_audit *audit)
{
    struct sim_cluster *cluster = audit->cluster;
    uint32_t n_refused = cluster->n_down_for_good;
    for (uint32_t node = 1; node <= cluster->n && audit->burst_took_us > 0;
         node++) {
        /* A stop that was called off may have left other settings. */
        sim_cluster_set_next_options(cluster, node,
                                     cluster->machines[node].options);
        if (sim_cluster_stop(cluster, node)) {
            sim_cluster_start(cluster, node);
        }
    }
    /* A start has found a corrupted disk, and fewer members may be quicker. */
    if (cluster->n_down_for_good > n_refused) {
        audit->burst_took_us = 0;
    }
    if (audit->burst_took_us > 0 &&
        sim_cluster_runs(cluster, audit->burst_leader)) {
        sim_cluster_expire_timer(cluster, audit->burst_leader);
    }
}

static bool was_slow(struct sim_audit *audit)
{
    return audit->burst_took_us > 0;
}

/* Passes unless the restarted cluster is twice as fast. The first burst does
 * not count, because it meets a leader that has only just begun. */
static enum liveness_state measure_fresh(struct sim_audit *audit)
{
    uint64_t took_us = burst_us(audit);
    if (took_us == 0) {
        return CHECK_WAITS;
    }
    bool is_alike = audit->attempts > 1 && 2 * took_us >= audit->burst_took_us;
    return is_alike || audit->node != audit->burst_leader ? CHECK_PASSED
                                                          : CHECK_AGAIN;
}

/* -------------------------------------------------------------------------- */

const struct liveness_check audit__checks[] = {
    {"answer one of the requests that it had taken", .is_for = is_member,
     .state = all_are_answered, .violation = SIM_CHECK_REQUEST_NOT_ANSWERED,
     .outlasts_leader = true},
    {.attempt = audit__ask_last_requests,
     .state = audit__last_requests_state,
     .outlasts_leader = true,
     .in_every_run = true},
    {"complete a write", .applies = knows_leaders, .attempt = write_once,
     .state = is_served, .violation = SIM_CHECK_REQUEST_NOT_ANSWERED,
     .symptom = SIM_SYMPTOM_FEW_COMMITS},
    {"serve a read", .is_for = has_state, .applies = has_reads,
     .attempt = read_once, .state = read_is_served,
     .violation = SIM_CHECK_READS_DO_NOT_WORK},
    {"commit a command without waiting for a timer", .applies = can_be_quick,
     .attempt = write_once, .state = is_served_quickly,
     .violation = SIM_CHECK_WAITS_FOR_TIMER, .max_attempts = QUICK_ATTEMPTS},
    {"serve a read without waiting for a timer", .is_for = serves_reads,
     .applies = can_read_quickly, .attempt = read_once,
     .state = is_served_quickly, .violation = SIM_CHECK_WAITS_FOR_TIMER,
     .max_attempts = QUICK_ATTEMPTS},
    {"commit commands", .applies = knows_leaders, .attempt = burst,
     .state = measure_healed, .give_up = restart_all,
     .find_straggler = find_straggler,
     .violation = SIM_CHECK_REQUEST_NOT_ANSWERED,
     .symptom = SIM_SYMPTOM_FEW_COMMITS, .max_attempts = BURSTS,
     .needs_all = true},
    {"get commands applied by all members half as fast as after a restart of "
     "all nodes",
     .applies = was_slow, .attempt = burst, .state = measure_fresh,
     .violation = SIM_CHECK_SLOW_AFTER_FAULTS, .max_attempts = BURSTS},
    /* A takeover that has failed may pause for long. */
    {"leave its leadership to a voter of higher priority",
     .applies = has_takeover, .state = has_given_way,
     .violation = SIM_CHECK_NO_TAKEOVER, .timeouts = 400,
     .outlasts_leader = true, .needs_all = true},
    {"transfer its leadership", .applies = can_transfer,
     .attempt = transfer_to_next, .state = is_transferred,
     .violation = SIM_CHECK_TRANSFER_DOES_NOT_WORK, .timeouts = 40},
    {"transfer its leadership to a voter of its choice",
     .applies = can_transfer, .attempt = transfer_to_any,
     .state = is_transferred, .violation = SIM_CHECK_TRANSFER_DOES_NOT_WORK,
     .timeouts = 40, .needs_all = true},
    {"serve a read by lease", .applies = can_hold_lease,
     .attempt = read_by_lease, .state = is_served_by_later_lease,
     .violation = SIM_CHECK_LEASES_DO_NOT_WORK, .timeouts = 40},
    {"serve a read by its leader's lease without waiting for a timer",
     .is_for = serves_reads, .applies = can_hold_lease,
     .attempt = write_before_read, .state = reads_what_was_written,
     .violation = SIM_CHECK_LEASES_DO_NOT_WORK, .timeouts = 100},
    {"make a voter a learner", .applies = can_change, .attempt = demote,
     .state = is_changed_or_refused, .excuse = is_never_accepted,
     .violation = SIM_CHECK_CHANGE_DOES_NOT_WORK,
     .symptom = SIM_SYMPTOM_MEMBERS, .outlasts_leader = true},
    {"remove a member", .applies = has_subject, .attempt = remove_subject,
     .state = is_changed, .violation = SIM_CHECK_CHANGE_DOES_NOT_WORK,
     .symptom = SIM_SYMPTOM_MEMBERS, .outlasts_leader = true},
    {"add a voter and bring it up to date", .applies = can_add_subject,
     .attempt = add_subject, .state = is_changed_or_refused,
     .excuse = is_never_accepted, .violation = SIM_CHECK_CHANGE_DOES_NOT_WORK,
     .symptom = SIM_SYMPTOM_MEMBERS, .outlasts_leader = true},
    {"add a voter that has never been a member", .applies = needs_newcomer,
     .attempt = add_subject, .state = is_changed,
     .violation = SIM_CHECK_CHANGE_DOES_NOT_WORK,
     .symptom = SIM_SYMPTOM_MEMBERS, .outlasts_leader = true},
    {"add a voter, nor remove another member", .applies = needs_second_removal,
     .attempt = remove_subject, .state = is_changed,
     .violation = SIM_CHECK_CHANGE_DOES_NOT_WORK,
     .symptom = SIM_SYMPTOM_MEMBERS, .outlasts_leader = true},
    {0},
};
