/* Builds a run's result: its counts, unmet expectations and verdict, and the
 * explanation of a failure. Under "/faults", a step is a scripted fault. A
 * fault has "struck" if it took effect. */
#include <inttypes.h>
#include <stddef.h>
#include <stdio.h>
#include <string.h>

#include "sim/base/text.h"
#include "sim/base/utf8.h"
#include "sim/checks/coverage/relations.h"
#include "sim/checks/coverage/situations.h"
#include "sim/checks/expect/listing.h"
#include "sim/checks/expect/requests.h"
#include "sim/checks/liveness/succession.h"
#include "sim/checks/rules/off.h"
#include "sim/checks/rules/rules.h"
#include "sim/checks/safety/checker.h"
#include "sim/checks/safety/checks.h"
#include "sim/configuration.h"
#include "sim/engine/clients/clients.h"
#include "sim/engine/faults/operator.h"
#include "sim/engine/linux/kernel.h"
#include "sim/engine/queue/event_queue.h"
#include "sim/engine/random/recording.h"
#include "sim/engine/run/history.h"
#include "sim/engine/run/internal.h"
#include "sim/engine/world/network.h"
#include "sim/explain/record/phrases.h"
#include "sim/explain/record/recorder.h"
#include "sim/explain/trace/records.h"
#include "sim/explain/trace/trace.h"
#include "sim/explain/why/explanation.h"
#include "sim/scenario/parsed.h"

struct sim_expect_sample
simulation__sample_of(const struct sim_simulation *simulation)
{
    const struct sim_cluster *cluster = simulation->cluster;
    struct sim_clients_counters asked = sim_clients_count(simulation->clients);
    return (struct sim_expect_sample){
        .elections = cluster->counts.elections,
        .commits = cluster->committed,
        .highest_term = cluster->highest_term,
        .leader = cluster->leader,
        .tips = cluster->tips,
        .members = cluster->leader != SIM_NONE ? cluster->members : NULL,
        .snapshots = cluster->counts.snapshots,
        .installs = cluster->counts.installs,
        .reads = cluster->counts.reads,
        .write_errors = cluster->counts.write_errors,
        .torn_records = cluster->counts.torn_records,
        .refused_starts = cluster->n_down_for_good,
        .answers = asked.answered + asked.scripted_answered,
    };
}

_Static_assert(SIM_EXPECT_MAX_MISSES == SIM_MAX_UNMET &&
                   offsetof(struct sim_expect_miss, is_cut_short) ==
                       sizeof(struct sim_unmet),
               "the result has room for exactly the misses");

static void note_unmet_expectations(struct sim_simulation *simulation,
                                    const struct sim_violation *violation)
{
    struct sim_run_result *result = &simulation->result;
    struct sim_expect_sample last = simulation__sample_of(simulation);
    struct sim_expect_miss misses[SIM_MAX_UNMET];
    result->n_unmet =
        sim_expect_finish(simulation->expect, simulation->cluster->now_us,
                          &last, violation, misses);
    for (uint32_t i = 0; i < result->n_unmet; i++) {
        struct sim_unmet *unmet = &result->unmet[i];
        memcpy(unmet->pointer, misses[i].pointer, sizeof unmet->pointer);
        memcpy(unmet->text, misses[i].text, sizeof unmet->text);
        result->unmet_kinds[i] = misses[i].is_cut_short ? SIM_UNMET_CUT_SHORT
                                                        : SIM_UNMET_EXPECTATION;
        simulation->symptoms[i] = misses[i].symptom;
    }
}

static void note_missed_requests(struct sim_simulation *simulation)
{
    struct sim_run_result *result = &simulation->result;
    struct sim_expectations list = {.items = NULL};
    sim_request_checks_list(simulation->requests, simulation->is_complete,
                            &list);
    for (size_t i = 0; i < list.count && result->n_unmet < SIM_MAX_UNMET; i++) {
        const struct sim_expectation *item = &list.items[i];
        if (item->result != SIM_EXPECTATION_MISSED) {
            continue;
        }
        struct sim_unmet *unmet = &result->unmet[result->n_unmet];
        struct sim_text pointer =
            sim_text_in(unmet->pointer, sizeof unmet->pointer);
        struct sim_text text = sim_text_in(unmet->text, sizeof unmet->text);
        sim_text_put(&pointer, item->pointer.text);
        sim_text_put(&text, item->text);
        result->unmet_kinds[result->n_unmet] = SIM_UNMET_EXPECTATION;
        simulation->symptoms[result->n_unmet++] = (struct sim_symptom){
            .kind = SIM_SYMPTOM_REQUEST, .time = item->request_time};
    }
    sim_expectations_clear(&list);
}

static void note_missed_faults(struct sim_simulation *simulation)
{
    struct sim_run_result *result = &simulation->result;
    uint32_t n = simulation->scenario->n_faults;
    for (uint32_t i = sim_faults_missing(simulation->faults, 0); i < n;
         i = sim_faults_missing(simulation->faults, i + 1)) {
        if (result->n_unmet == SIM_MAX_UNMET) {
            return;
        }
        struct sim_unmet *unmet = &result->unmet[result->n_unmet];
        result->unmet_kinds[result->n_unmet] = SIM_UNMET_STEP;
        simulation->symptoms[result->n_unmet] =
            simulation__symptom_of_fault(simulation, i);
        result->n_unmet++;
        snprintf(unmet->pointer, sizeof unmet->pointer, "/faults/%u", i);
        const struct sim_action *action =
            &simulation->scenario->faults[i].action;
        snprintf(unmet->text, sizeof unmet->text, "the fault \"%s\" %s: %s",
                 sim_action_name(action->kind), sim_action_missed(action),
                 sim_faults_reason(simulation->faults, i));
    }
}

static void list_broken_rules(struct sim_simulation *simulation)
{
    struct sim_run_result *result = &simulation->result;
    simulation__find_breaches(simulation);
    result->n_breaches = simulation->n_breaches;
    for (uint32_t i = 0; i < result->n_breaches; i++) {
        result->breaches[i] = simulation->breaches[i].broken;
    }
}

/* Fails the run at the first step that breaks a Raft rule, even harmlessly.
 * Returns whether there is one. */
static bool miss_rules(struct sim_simulation *simulation)
{
    struct sim_run_result *result = &simulation->result;
    if (simulation->n_breaches == 0 || result->n_unmet == SIM_MAX_UNMET) {
        return false;
    }
    simulation->symptoms[result->n_unmet].time.until_us = SIM_UNLIMITED;
    result->unmet[result->n_unmet++] = simulation->breaches[0].unmet;
    simulation->rule_step = simulation->breaches[0].step;
    return true;
}

static void note_broken_rule(struct sim_simulation *simulation)
{
    list_broken_rules(simulation);
    if (miss_rules(simulation)) {
        simulation->result.rule = simulation->breaches[0].broken.rule;
    }
}

/* Fills in how long the clients have waited for answers so far. */
static void count_waits(struct sim_simulation *simulation)
{
    struct sim_run_result *result = &simulation->result;
    struct sim_clients *clients = simulation->clients;
    uint64_t now_us = simulation->cluster->now_us;
    for (uint32_t kind = 0; kind < SIM_WAITS_FOR_COUNT; kind++) {
        result->latencies[kind] = sim_clients_latency(clients, kind);
        result->longest_without_us[kind] =
            sim_clients_longest_without(clients, kind, now_us);
    }
    for (uint32_t node = 1; node <= simulation->cluster->n; node++) {
        result->latencies_of_nodes[node] =
            sim_clients_latency_of_node(clients, node, &result->silent[node]);
    }
    sim_expect_follow_waits(simulation->expect, now_us);
    result->longest_wait = *sim_clients_longest_wait(clients, 0, now_us);
}

static struct sim_struck
mask_struck_faults(const struct sim_simulation *simulation)
{
    const struct sim_scenario *scenario = simulation->scenario;
    struct sim_struck struck = {0, 0};
    for (uint32_t i = 0; i < 64 && i < scenario->n_faults; i++) {
        struck.steps |= (uint64_t)sim_faults_step_struck(simulation->faults, i)
                        << i;
    }
    for (uint32_t i = 0; i < 64 && i < scenario->n_nemeses; i++) {
        struck.nemeses |=
            (uint64_t)sim_faults_nemesis_struck(simulation->faults, i) << i;
    }
    return struck;
}

static void copy_counts(struct sim_simulation *simulation)
{
    struct sim_run_result *result = &simulation->result;
    const struct sim_cluster *cluster = simulation->cluster;
    struct sim_network_counts network = sim_network_counts(cluster->network);
    struct sim_clients_counters asked = sim_clients_count(simulation->clients);
    result->seed = simulation->options.seed;
    result->time_us = cluster->now_us;
    result->steps = cluster->step;
    result->hash = sim_trace_hash(cluster->trace);
    result->elections = cluster->counts.elections;
    result->highest_term = cluster->highest_term;
    result->commits = cluster->committed;
    result->crashes = cluster->counts.crashes;
    result->restarts = cluster->counts.restarts;
    result->faults = sim_faults_count(simulation->faults);
    struct sim_operator_counts requests = sim_operator_count(simulation->op);
    result->requests_made = requests.made;
    result->requests_completed = requests.completed;
    result->requests_refused = requests.refused;
    result->messages_sent = network.sent;
    result->messages_dropped =
        network.dropped + cluster->counts.messages_lost_at_machines;
    result->messages_duplicated = network.duplicated;
    result->messages_delivered = cluster->counts.messages_delivered;
    result->bytes_sent = cluster->counts.bytes_sent;
    result->observed_us = simulation->availability.seen_us;
    result->leaderless_us = simulation->availability.leaderless_us;
    result->recoveries = simulation->availability.recoveries;
    result->recovery_us = simulation->availability.recovery_us;
    result->longest_recovery_us = simulation->availability.longest_us;
    result->unrecovered = sim_availability_unrecovered(
        &simulation->availability, cluster, &result->unrecovered_us);
    result->writes = cluster->counts.writes;
    result->write_errors = cluster->counts.write_errors;
    for (enum sim_call_kind kind = 0; kind < SIM_CALL_KIND_COUNT; kind++) {
        result->failed_calls[kind] = sim_cluster_call_errors(cluster, kind);
    }
    result->torn_records = cluster->counts.torn_records;
    result->refused_starts = cluster->n_down_for_good;
    result->proposals = asked.begun + asked.scripted;
    result->proposals_answered = asked.answered + asked.scripted_answered;
    result->snapshots = cluster->counts.snapshots;
    result->installs = cluster->counts.installs;
    result->reads = cluster->counts.reads;
    result->read_counts = cluster->counts.read_counts;
    result->read_counts.by_way[SIM_WAY_LOG] = asked.reads_logged;
    result->read_counts.timed_out = asked.reads_timed_out;
    result->sessions = asked.sessions;
    result->configurations = cluster->counts.configurations;
    result->applies_inferred = cluster->traits.chooses_apply_order &&
                               (cluster->counts.applies.inferred > 0 ||
                                cluster->counts.applies.listed == 0);
    result->rules_off = cluster->recorder != NULL
                            ? sim_off_in_run(cluster->recorder, cluster->type)
                            : 0u;
    if (simulation->scenario->fsync_keeps_names) {
        snprintf(result->unsynced_folder, sizeof result->unsynced_folder, "%s",
                 sim_cluster_unsynced_folder(cluster));
        sim_utf8_clean(result->unsynced_folder);
    }
    result->struck = mask_struck_faults(simulation);
    result->overloaded_waits = simulation->progress.n_overloaded;
    result->backlog = simulation->progress.backlog;
    if (!simulation->counted) { /* Clients are silent after the count. */
        count_waits(simulation);
    }
    for (uint32_t p = 0; p < SIM_PROPERTY_COUNT && cluster->checker != NULL;
         p++) {
        result->evaluated[p] =
            sim_checker_evaluated(cluster->checker, (enum sim_property)p);
        result->compared[p] =
            sim_checker_compared(cluster->checker, (enum sim_property)p);
    }
    for (int s = 0; s < SIM_SITUATION_COUNT && cluster->situations != NULL;
         s++) {
        result->situations[s] =
            sim_situations_count(cluster->situations, (enum sim_situation)s);
    }
    if (cluster->situations != NULL) {
        result->log_relations = sim_relations_reached(cluster->situations);
        result->points = sim_situations_points(cluster->situations);
    }
}

const struct sim_violation *
simulation__violation_of(const struct sim_simulation *simulation)
{
    return simulation->cluster->checker == NULL
               ? NULL
               : sim_checker_violation(simulation->cluster->checker);
}

static void append_sentence(char *failure, size_t size, const char *sentence)
{
    size_t max_size = size - strlen(sentence) - sizeof ". .";
    size_t at = strlen(failure) < max_size ? strlen(failure) : max_size;
    at -= at > 0 && failure[at - 1] == '.' ? 1 : 0;
    snprintf(failure + at, size - at, ". %s.", sentence);
    sim_utf8_clean(failure);
}

/* Ends the text of a failure with the nodes' versions, if any was upgraded. */
static void add_versions(const struct sim_cluster *cluster, char *failure,
                         size_t size)
{
    struct sim_set new = {{0}};
    struct sim_set old = {{0}};
    for (uint32_t node = 1; node <= cluster->n; node++) {
        sim_set_add(cluster->machines[node].runs_new_version ? &new : &old,
                    node);
    }
    if (sim_set_is_empty(&new)) {
        return;
    }
    char room[sizeof cluster->contract / 2];
    struct sim_text text = sim_text_in(room, sizeof room);
    sim_text_add(&text, "When the run ended, node%s ",
                 sim_set_count(&new) > 1 ? "s" : "");
    sim_rec_add_set(&text, &new);
    sim_text_put(&text, " had the new version");
    if (!sim_set_is_empty(&old)) {
        sim_text_add(&text, ", and node%s ",
                     sim_set_count(&old) > 1 ? "s" : "");
        sim_rec_add_set(&text, &old);
        sim_text_put(&text, " the old one");
    }
    append_sentence(failure, size, room);
}

/* Ends the text of a failure with the corrupted bytes that nodes have read, and
 * with their versions. */
static void add_circumstances(const struct sim_cluster *cluster, char *failure,
                              size_t size)
{
    for (uint32_t node = 1; node <= cluster->n; node++) {
        const struct sim_kernel *kernel = cluster->machines[node].kernel;
        if (kernel != NULL && sim_kernel_damage_read(kernel) != NULL) {
            char room[sizeof cluster->contract * 3 / 4];
            snprintf(room, sizeof room,
                     "Node %u had read the corrupted byte at %s",
                     (unsigned)node, sim_kernel_damage_read(kernel));
            append_sentence(failure, size, room);
        }
    }
    add_versions(cluster, failure, size);
}

static void note_client_finding(const struct sim_cluster *cluster,
                                struct sim_run_result *result)
{
    const char *headline = sim_client_programs_headline(cluster);
    snprintf(result->crash, sizeof result->crash, "%u",
             cluster->client_exit_code);
    if (headline != NULL) {
        struct sim_text text =
            sim_text_in(result->headline, sizeof result->headline);
        sim_text_put(&text, headline);
    }
}

/* Notes all that the run has missed, and returns its violation, or NULL. */
static const struct sim_violation *
find_failures(struct sim_simulation *simulation)
{
    const struct sim_expect *expect = &simulation->scenario->expect;
    const struct sim_succession *succession = &simulation->served.succession;

    if (simulation->is_ended_by_rule) { /* The rest was not due yet. */
        note_broken_rule(simulation);
        return NULL;
    }

    /* A violation that is expected has to be known before it is missed. */
    if (simulation__violation_of(simulation) == NULL && expect->violation &&
        expect->property == SIM_PROGRESS) {
        sim_succession_report(succession, &simulation->progress);
    }
    note_unmet_expectations(simulation, simulation__violation_of(simulation));
    note_missed_requests(simulation);

    /* Otherwise, elections that came to an end hide no other failure. */
    if (simulation__violation_of(simulation) == NULL) {
        note_missed_faults(simulation);
        note_broken_rule(simulation);
        if (simulation->result.n_unmet == 0) {
            sim_succession_report(succession, &simulation->progress);
        }
    }
    return simulation__violation_of(simulation);
}

static enum sim_verdict find_verdict(struct sim_simulation *simulation)
{
    struct sim_run_result *result = &simulation->result;
    const struct sim_expect *expect = &simulation->scenario->expect;
    const struct sim_violation *violation = find_failures(simulation);
    if (simulation->cluster->survived != NULL) { /* The audit counts too. */
        result->survived = simulation->cluster->survived->checks;
        result->violated_at = simulation->cluster->survived->ended_at;
    }
    if (violation != NULL) {
        result->violated = true;
        result->violation = *violation;
        add_circumstances(simulation->cluster, result->violation.text,
                          sizeof result->violation.text);
        result->check = sim_checker_failed_name(simulation->cluster->checker);
        const struct sim_evidence *evidence =
            sim_checker_evidence(simulation->cluster->checker);
        snprintf(result->headline, sizeof result->headline, "%s",
                 evidence->headline);
        result->stall = evidence->stall;
        if (violation->property == SIM_CLIENT_PROGRAMS) {
            note_client_finding(simulation->cluster, result);
        }
        list_broken_rules(simulation);
        simulation__drop_guilty_breach(simulation);
    }
    bool wanted =
        violation == NULL ||
        (expect->violation && expect->property == violation->property);
    if (wanted && violation != NULL) { /* That excuses no other broken rule. */
        miss_rules(simulation);
    }
    return wanted && result->n_unmet == 0 ? SIM_VERDICT_AS_EXPECTED
                                          : SIM_VERDICT_UNEXPECTED;
}

enum sim_verdict simulation__limit_of(const struct sim_simulation *simulation)
{
    const struct sim_run_options *options = &simulation->options;
    if (simulation->cluster->step >= options->max_steps) {
        return SIM_VERDICT_STEP_LIMIT;
    }
    bool at_end = simulation->ended && !simulation->progress.waits &&
                  simulation->partial.state != SIM_PARTIAL_WAITS;
    if (options->max_time_us > 0 && !at_end &&
        sim_event_queue_next_us(simulation->queue) > options->max_time_us) {
        return SIM_VERDICT_TIME_LIMIT;
    }
    return SIM_VERDICT_RUNNING;
}

void simulation__count(struct sim_simulation *simulation)
{
    simulation->result.history = sim_run_check_history(
        simulation->cluster, simulation->clients, simulation->cluster->checker,
        &simulation->is_history_undecided);
    copy_counts(simulation);
    if (simulation->cluster->recording != NULL) {
        sim_recording_end(simulation->cluster->recording);
    }
    simulation->counted = true;
}

/* Returns what stopped the run, or SIM_VERDICT_RUNNING for its regular end. */
static enum sim_verdict what_stopped(const struct sim_simulation *simulation)
{
    if (simulation->cluster->contract[0] != '\0') {
        return SIM_VERDICT_CONTRACT;
    }
    if (simulation__violation_of(simulation) != NULL ||
        simulation->is_ended_by_rule) {
        return SIM_VERDICT_UNEXPECTED;
    }
    return simulation->counted ? SIM_VERDICT_RUNNING
                               : simulation__limit_of(simulation);
}

enum sim_verdict simulation__finish(struct sim_simulation *simulation)
{
    struct sim_run_result *result = &simulation->result;
    struct sim_cluster *cluster = simulation->cluster;
    enum sim_verdict stopped = what_stopped(simulation);
    simulation__end_samples(simulation);
    const struct sim_workload *workload = &simulation->scenario->workload;
    uint64_t answered = sim_clients_count(simulation->clients).answered;
    result->took_no_large_value =
        workload->clients > 0 && workload->is_full_size &&
        workload->value_bytes > SIM_SMALL_VALUE_BYTES && answered == 0;
    result->requests_followed = simulation->losses.n_checked;
    result->took_too_few = simulation->ended &&
                           !cluster->traits.lacks_service &&
                           answered < simulation->scenario->enough_answers;
    result->was_held = simulation->partial.state == SIM_PARTIAL_HELD;
    result->was_lagging = simulation->partial.state == SIM_PARTIAL_LAGS;
    result->excused_slow_node =
        simulation->progress.tolerance.is_demanded &&
        simulation->progress.tolerance.excuses_slow_node;
    result->is_script_over = sim_faults_script_is_over(simulation->faults);
    result->had_late_campaign = simulation->vacancy.late_until_us > 0;
    result->lacks_demotion =
        simulation->audit.is_finished && simulation->audit.lacks_demotion;
    result->lacks_return =
        simulation->audit.is_finished && simulation->audit.lacks_return;
    result->has_piled_up = simulation->leaks.remark[0] != '\0';
    result->was_idle =
        simulation->was_idle ||
        (simulation->ended && sim_client_programs_are_idle(cluster));
    result->uninterpreted_reads = cluster->counts.served.uninterpreted_reads;
    result->no_fault_stayed =
        result->was_idle ||
        (simulation->ended && simulation->scenario->expect.despite_faults &&
         simulation->partial.state != SIM_PARTIAL_FAILED &&
         (!simulation->progress.tolerance.is_demanded ||
          simulation__lacks_last_write(simulation)));
    if (stopped != SIM_VERDICT_RUNNING) {
        copy_counts(simulation);
    }
    if (stopped == SIM_VERDICT_CONTRACT) {
        result->verdict = stopped;
        memcpy(result->contract, cluster->contract, sizeof result->contract);
        add_circumstances(cluster, result->contract, sizeof result->contract);
        result->check = sim_check_name(cluster->violated_check);
        memcpy(result->crash, cluster->program_end.crash, sizeof result->crash);
        snprintf(result->headline, sizeof result->headline, "%s",
                 cluster->headline.text);
        result->is_silent = cluster->program_end.is_silent;
    } else if (stopped == SIM_VERDICT_RUNNING ||
               stopped == SIM_VERDICT_UNEXPECTED) {
        result->verdict = find_verdict(simulation);
    } else {
        result->verdict = stopped;
    }
    sim_trace_end(cluster->trace,
                  (struct sim_trace_moment){cluster->step, cluster->now_us},
                  stopped == SIM_VERDICT_RUNNING);
    if (cluster->recording != NULL) {
        sim_recording_end(cluster->recording);
    }
    return result->verdict;
}

bool sim_simulation_tell_why(struct sim_simulation *simulation,
                             size_t max_lines, struct sim_why_story *story)
{
    const struct sim_run_result *result = &simulation->result;
    if (simulation->cluster->recorder == NULL ||
        (!result->violated && result->verdict != SIM_VERDICT_CONTRACT)) {
        return false;
    }
    const struct sim_violation *violation =
        result->violated ? &result->violation : NULL;
    struct sim_recorder *rec = simulation->cluster->recorder;
    sim_recorder_end(rec, sim_check_named(result->check), violation);
    const struct sim_evidence *evidence =
        violation != NULL ? sim_checker_evidence(simulation->cluster->checker)
                          : NULL;
    why__explain(rec, violation, evidence, simulation->clients, max_lines,
                 story);
    simulation__explain_stall(simulation, max_lines, story);
    why__list_rule_violation(max_lines, story);
    return true;
}

const struct sim_run_result *
sim_simulation_run_result(struct sim_simulation *simulation)
{
    if (simulation->result.verdict == SIM_VERDICT_RUNNING &&
        !simulation->counted) {
        copy_counts(simulation);
    }
    return &simulation->result;
}
