/* Prints the metrics in the text report of one run, as labelled lines. */
#include <inttypes.h>
#include <stdio.h>

#include "sim/engine/clients/waits.h"
#include "sim/engine/node/traits.h"
#include "sim/scenario/parsed.h"
#include "tools/command/cli/terminal.h"
#include "tools/command/report/features.h"
#include "tools/command/report/report.h"
#include "tools/command/report/scope.h"
#include "tools/command/triage/failure/failure.h"

static void print_label(FILE *out, const char *label)
{
    fprintf(out, "  %-*s", REPORT_INDENT - 2, label);
}

/* Prints "faults  1 crash, 3 restarts" for the nouns "crash|es,restart|s". The
 * part of a noun after '|' is added for numbers other than 1. */
static void print_counts(FILE *out, const char *label, const char *nouns,
                         const uint64_t *numbers)
{
    print_label(out, label);
    for (; *nouns != '\0'; numbers++) {
        fprintf(out, "%s ", sim_with_commas(*numbers).text);
        for (bool is_shown = true; *nouns != '\0' && *nouns != ','; nouns++) {
            is_shown = is_shown && (*nouns != '|' || *numbers != 1);
            fprintf(out, "%.*s", is_shown && *nouns != '|', nouns);
        }
        fputs(*nouns == ',' ? ", " : "\n", out);
        nouns += *nouns == ',';
    }
}

static void print_wall_time(FILE *out, const struct runner_outcome *outcome)
{
    uint64_t wall_us = outcome->wall_us > 0 ? outcome->wall_us : 1;
    print_label(out, "wall time");
    fprintf(out, "%s, %s steps a second\n", sim_span(outcome->wall_us).text,
            sim_with_commas(outcome->result.steps * 1000000u / wall_us).text);
}

/* Prints whether pre-vote and check-quorum are on, as far as the node has them.
 * `node` 0 means the cluster; for another node, only differences from it. */
static void print_settings(FILE *out, const struct sim_scenario *scenario,
                           uint32_t features, uint32_t node)
{
    const struct sim_node_options *all = &scenario->raft;
    const struct sim_node_options *own =
        node > 0 ? sim_scenario_raft(scenario, node) : all;
    struct sim_phrase where = node > 0
                                  ? sim_phrase("on node %" PRIu32 " ", node)
                                  : sim_phrase("%s", "");
    if ((features & SIM_FEATURE_PRE_VOTE) != 0 &&
        (node == 0 || own->pre_vote != all->pre_vote)) {
        fprintf(out, ", %spre-vote %s", where.text,
                own->pre_vote ? "on" : "off");
    }
    if ((features & SIM_FEATURE_CHECK_QUORUM) != 0 &&
        (node == 0 || own->check_quorum != all->check_quorum)) {
        fprintf(out, ", %scheck-quorum %s", where.text,
                own->check_quorum ? "on" : "off");
    }
}

/* Prints the cluster's size, settings and enabled nemeses (random faults). */
static void print_cluster(FILE *out, const struct sim_scenario *scenario,
                          uint32_t features)
{
    uint32_t enabled = 0;
    for (uint32_t i = 0; i < scenario->n_nemeses; i++) {
        enabled += scenario->nemeses[i].enabled ? 1 : 0;
    }
    print_label(out, "cluster");
    fputs(sim_count(scenario->nodes, "node").text, out);
    for (uint32_t node = 0; node <= scenario->nodes; node++) {
        print_settings(out, scenario, features, node);
    }
    if (scenario->n_nemeses > 0) {
        fprintf(out, ", %" PRIu32 " of %" PRIu32 " nemeses", enabled,
                scenario->n_nemeses);
    }
    if (scenario->n_members > 0) {
        fprintf(out, ", %s",
                sim_count(scenario->n_members, "initial member").text);
    }
    fputc('\n', out);
}

/* Prints counts of configurations, operator requests and snapshots, if any. */
static void print_metrics_of_features(FILE *out, const struct sim_run_result *r)
{
    if (r->configurations > 0) {
        print_counts(out, "members", "configuration|s", &r->configurations);
    }
    if (r->requests_made > 0) {
        print_counts(out, "requests", "made,completed,rejected",
                     (uint64_t[]){r->requests_made, r->requests_completed,
                                  r->requests_refused});
    }
    if (r->snapshots + r->installs > 0) {
        print_counts(out, "snapshots", "made,installed",
                     (uint64_t[]){r->snapshots, r->installs});
    }
}

/* Prints how reads were answered, and how often a server gave no answer. */
static void print_reads(FILE *out, const struct sim_run_result *r)
{
    const struct sim_read_counts *reads = &r->read_counts;
    uint64_t failed = reads->refused + reads->timed_out;
    uint64_t by_service = r->reads - reads->by_way[SIM_WAY_LEASE] -
                          reads->by_way[SIM_WAY_READ_INDEX] -
                          reads->by_way[SIM_WAY_FOLLOWER];
    if (by_service > 0) {
        print_counts(out, "reads", "by its service", &by_service);
    } else if (r->reads + reads->by_way[SIM_WAY_LOG] + failed > 0) {
        print_counts(out, "reads",
                     "by lease,by ReadIndex,by followers,by the log",
                     (uint64_t[]){reads->by_way[SIM_WAY_LEASE],
                                  reads->by_way[SIM_WAY_READ_INDEX],
                                  reads->by_way[SIM_WAY_FOLLOWER],
                                  reads->by_way[SIM_WAY_LOG]});
    }
    if (failed > 0) {
        print_counts(out, "reads failed", "refused,timed out",
                     (uint64_t[]){reads->refused, reads->timed_out});
    }
}

bool report_has_waits(const struct sim_run_result *result, uint32_t kind)
{
    return result->latencies[kind].count > 0 ||
           result->longest_without_us[kind] > 0;
}

/* Prints the latencies that clients saw, and the longest wait. */
static void print_waits(const struct sim_run_result *result, FILE *out)
{
    bool any = false;
    for (uint32_t kind = 0; kind < SIM_WAITS_FOR_COUNT; kind++) {
        const struct sim_latency *latency = &result->latencies[kind];
        if (!report_has_waits(result, kind)) {
            continue;
        }
        if (!any) {
            fprintf(out, "  %-18s%14s%14s%14s%16s\n", "latency", "median",
                    "99%", "longest", "no answer for");
            any = true;
        }
        fprintf(out, "    %-16s", sim_waits_for_name(kind));
        if (latency->count > 0) {
            fprintf(out, "%14s%14s%14s", sim_span(latency->median_us).text,
                    sim_span(latency->p99_us).text,
                    sim_span(latency->longest_us).text);
        } else {
            fprintf(out, "%14s%14s%14s", "-", "-", "-");
        }
        fprintf(out, "%16s\n", sim_span(result->longest_without_us[kind]).text);
    }
    if (result->longest_wait.waited_us > 0) {
        char text[SIM_WAIT_TEXT_SIZE];
        print_label(out, "longest wait");
        terminal_hang(out, TERMINAL_PLAIN,
                      sim_wait_describe(&result->longest_wait, text),
                      REPORT_INDENT, terminal_width(out));
    }
    if (result->overloaded_waits > 0) {
        char text[256];
        snprintf(
            text, sizeof text,
            "%s entries were still not committed at the end. So it is not "
            "known whether the cluster still makes progress: the command that "
            "would show it waits behind them",
            sim_with_commas(result->backlog).text);
        print_label(out, "backlog");
        terminal_hang(out, TERMINAL_PLAIN, text, REPORT_INDENT,
                      terminal_width(out));
    }
}

static void print_disk_counts(FILE *out, const struct sim_run_result *r)
{
    bool all_well = r->write_errors + r->torn_records + r->refused_starts == 0;
    print_counts(out, "disks",
                 all_well ? "write|s" : "write|s,error|s,torn,refused start|s",
                 (uint64_t[]){r->writes, r->write_errors, r->torn_records,
                              r->refused_starts});
}

static void print_availability(FILE *out, const struct sim_run_result *r)
{
    print_label(out, "availability");
    fprintf(out, "%s without a leader", sim_span(r->leaderless_us).text);
    if (r->unrecovered > 0) {
        fprintf(out, "; not recovered after %s",
                sim_span(r->unrecovered_us).text);
    }
    if (r->recoveries > 0) {
        fputs(r->unrecovered > 0 ? ";\n                 before that, " : "; ",
              out);
        fprintf(out, "%s recover%s, longest %s",
                sim_with_commas(r->recoveries).text,
                r->recoveries == 1 ? "y" : "ies",
                sim_span(r->longest_recovery_us).text);
    }
    if (r->violated && r->violation.property == SIM_PROGRESS &&
        r->time_us > r->observed_us) {
        fprintf(
            out,
            ",\n                 in the first %s, before the wait for progress",
            sim_span(r->observed_us).text);
    }
    fputc('\n', out);
}

static void print_leaders_and_commits(FILE *out, const struct sim_run_result *r)
{
    print_label(out, "leaders");
    fprintf(out, "%s elected, ", sim_with_commas(r->elections).text);
    fprintf(out, "highest term %s\n", sim_with_commas(r->highest_term).text);
    print_availability(out, r);
    print_counts(out, "commits", "entries", &r->commits);
}

/* Prints "name (necessity)" for each SIM_FEATURE_* bit in `features`, the first
 * after the separator `before`. Returns the next item's separator. */
static const char *print_features(FILE *out, const char *before,
                                  uint32_t features, const char *necessity)
{
    for (uint32_t i = 0; i < 32; i++) {
        const char *name = features_keyword(features & UINT32_C(1) << i);
        if (name != NULL) {
            fprintf(out, "%s%s (%s)", before, name, necessity);
            before = ", ";
        }
    }
    return before;
}

/* Prints the features that the node does not have: those that the scenario
 * requires, then those that it would only use. */
void report_print_missing_features(const struct report *report, FILE *out)
{
    uint32_t has = report->options->simulation.node_type->features;
    struct scope scope = scope_of(report->options->simulation.node_type);
    uint32_t lacks = sim_scenario_lacks(report->scenario,
                                        report->options->simulation.node_type) |
                     report->unmet_needs.features;
    uint32_t required = scope_missing(&scope, lacks);
    uint32_t optional = scope_missing(
        &scope, sim_scenario_uses(report->scenario) & ~has & ~lacks);
    if ((lacks | optional) == 0) {
        return;
    }
    print_label(out, "lacks");
    uint32_t declarable = scope.declarable;
    const char *before = "";
    if (lacks != required) {
        fputs("leases that a scenario controls (required)", out);
        before = ", ";
    }
    before = print_features(out, before, required & declarable, "required");
    before = print_features(out, before, optional & declarable, "optional");
    if (((required | optional) & ~declarable) != 0) {
        before = print_features(out, *before != '\0' ? "; " : "",
                                required & ~declarable, "required");
        print_features(out, before, optional & ~declarable, "optional");
        fputs(", which a node of this kind cannot declare", out);
    }
    fputc('\n', out);
}

static void print_coverage(FILE *out, const struct sim_run_result *r)
{
    uint32_t reached = 0;
    for (unsigned i = 0; i < SIM_SITUATION_COUNT; i++) {
        reached += r->situations[i] > 0 ? 1 : 0;
    }
    print_label(out, "coverage");
    fprintf(out, "%" PRIu32 " of %d points reached\n", reached,
            SIM_SITUATION_COUNT);
}

static void print_hash_and_double_check(FILE *out, const struct report *report)
{
    const struct sim_run_result *result = &report->outcome->result;
    print_label(out, "hash");
    fprintf(out, "%016" PRIx64 "\n", result->hash);
    /* A node that gave up may have done so in another step. */
    if (report->twice && !runner_is_ended_by_node(result)) {
        print_label(out, "double check");
        fputs(report->differs ? "run twice: the two runs differ\n"
              : result->verdict == SIM_VERDICT_RUNNING
                  ? "run twice, identical up to the interruption\n"
                  : "run twice, identical in every step\n",
              out);
    }
}

void report_print_metrics(const struct report *report, FILE *out)
{
    const struct sim_scenario *scenario = report->scenario;
    const struct runner_outcome *outcome = report->outcome;
    const struct sim_run_result *r = &outcome->result;
    bool shows_state =
        !sim_traits_of(report->options->simulation.node_type).hides_commits;
    print_cluster(out, scenario,
                  shows_state ? report->options->simulation.node_type->features
                              : 0);
    report_print_drawn(scenario, out);
    report_print_missing_features(report, out);
    print_label(out, "virtual time");
    fprintf(out, "%s in %s steps\n", sim_time(r->time_us).text,
            sim_with_commas(r->steps).text);
    if (shows_state) {
        print_leaders_and_commits(out, r);
    }
    print_metrics_of_features(out, r);
    print_counts(out, "clients", "command|s,answered,read|s,session|s",
                 (uint64_t[]){r->proposals, r->proposals_answered, r->reads,
                              r->sessions});
    print_reads(out, r);
    print_waits(r, out);
    if (report->options->simulation.checks) {
        print_counts(out, "history", "operation|s", &r->history);
    }
    print_counts(out, "faults", "took effect,crash|es,restart|s",
                 (uint64_t[]){r->faults, r->crashes, r->restarts});
    print_counts(out, "messages", "sent,delivered,dropped,duplicated",
                 (uint64_t[]){r->messages_sent, r->messages_delivered,
                              r->messages_dropped, r->messages_duplicated});
    print_disk_counts(out, r);
    if (report->options->simulation.checks && shows_state) {
        print_coverage(out, r);
    }
    print_wall_time(out, outcome);
    print_hash_and_double_check(out, report);
}
