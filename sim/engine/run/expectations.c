/* Says what has become of the keys of "expect" that are about the whole run.
 * Each is a row of `keys`, so none can be left out in silence. */
#include "sim/engine/run/expectations.h"

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/numbers.h"
#include "sim/base/remarks.h"
#include "sim/base/text.h"
#include "sim/checks/expect/expect.h"
#include "sim/checks/expect/listing.h"
#include "sim/checks/expect/requests.h"
#include "sim/checks/liveness/audit.h"
#include "sim/checks/liveness/majority.h"
#include "sim/checks/liveness/progress.h"
#include "sim/checks/safety/checker.h"
#include "sim/checks/safety/checks.h"
#include "sim/engine/node/traits.h"
#include "sim/engine/run/internal.h"
#include "sim/engine/run/simulation.h"
#include "sim/engine/world/cluster.h"
#include "sim/scenario/parsed.h"

#define HIDES_LOG "the node does not show its log"
#define NO_PROGRESS "\"progress_within\" is \"never\""

static bool expects_progress(const struct sim_simulation *simulation)
{
    return simulation->scenario->expect.progress_within_us != SIM_UNLIMITED;
}

/* --- why a key was not checked -------------------------------------------- */

static const char *why_no_progress(const struct sim_simulation *simulation)
{
    if (simulation->progress.n_overloaded > 0) {
        return "the load was too high for a wait to end in time";
    }
    if (simulation->result.evaluated[SIM_PROGRESS] > 0) {
        return NULL;
    }
    return simulation->cluster->traits.lacks_service
               ? "no client program was seen to write after the faults"
               : "the cluster was never whole again";
}

static const char *why_no_faults(const struct sim_simulation *simulation)
{
    if (!expects_progress(simulation)) {
        return NO_PROGRESS;
    }
    if (!simulation->result.no_fault_stayed) {
        return NULL;
    }
    if (simulation__lacks_last_write(simulation) || simulation->was_idle) {
        return "no write was seen to succeed";
    }
    if (simulation->result.was_held) {
        return "a leader without a majority kept its followers, so a connected "
               "majority committed nothing; only check quorum prevents that";
    }
    if (simulation->result.was_lagging) {
        return "a connected majority committed nothing, but its logs were far "
               "apart, and a correct Raft may need longer to repair them";
    }
    if (simulation->partial.state == SIM_PARTIAL_COMMITTED) {
        return NULL;
    }
    return simulation->progress.has_healed_instead
               ? "raftsim healed the faults; a correct Raft with these "
                 "settings need not work with them"
               : "no fault lasted to the end";
}

static const char *why_no_rest(const struct sim_simulation *simulation)
{
    const struct sim_cluster *cluster = simulation->cluster;
    if (!expects_progress(simulation)) {
        return NO_PROGRESS;
    }
    return cluster->traits.hides_log || !cluster->knows_leaders
               ? HIDES_LOG
               : why_no_progress(simulation);
}

static const char *why_no_rules(const struct sim_simulation *simulation)
{
    const char *only_rule = simulation->scenario->only_rule;
    const struct sim_rule *rule =
        only_rule != NULL ? sim_rule_named(only_rule) : NULL;
    if (only_rule != NULL && (rule == NULL || rule->kind != SIM_SAFETY)) {
        return "\"only_rule\" names no rule about safety";
    }
    return simulation->cluster->traits.hides_log ? HIDES_LOG : NULL;
}

/* The settings are checked in each step, and the rest after the run. */
static const char *why_no_promises(const struct sim_simulation *simulation)
{
    const struct sim_cluster *cluster = simulation->cluster;
    if (!expects_progress(simulation)) {
        return NO_PROGRESS ", which leaves out the requests after the run";
    }
    if (cluster->traits.lacks_service || !cluster->knows_leaders) {
        return "the node does not show its leader";
    }
    if (cluster->n_damaged > 0) {
        return "a file is corrupted, which leaves out the requests after the "
               "run";
    }
    if (!simulation->audit.is_finished &&
        cluster->step >= simulation->options.max_steps) {
        return "the limit on steps ended the requests after the run";
    }
    return simulation->audit.is_finished
               ? NULL
               : "the requests after the run were cut short: the cluster was "
                 "not whole, or its leaders did not stay";
}

static const char *why_no_leaks(const struct sim_simulation *simulation)
{
    return simulation->cluster->traits.owns_storage
               ? NULL
               : "only a program has descriptors and threads";
}

static const char *why_no_losses(const struct sim_simulation *simulation)
{
    return simulation->losses.why_unchecked;
}

/* --- what was measured ---------------------------------------------------- */

static void add_progress(struct sim_text *text,
                         const struct sim_simulation *simulation)
{
    const struct sim_progress *progress = &simulation->progress;
    sim_text_add(text, "%s%s for a test write took %s",
                 progress->n_reached > 1 ? "the longest of " : "",
                 sim_count(progress->n_reached, "wait").text,
                 sim_span_beside(progress->longest_us, 0).text);
    if (progress->broken_us > 0) {
        sim_text_add(text, "; the %s with faults %sdo not count",
                     sim_span_beside(progress->broken_us, 0).text,
                     simulation->scenario->n_nemeses > 0
                         ? "or before the nemeses ended "
                         : "");
    }
}

static void add_faults(struct sim_text *text,
                       const struct sim_simulation *simulation)
{
    if (simulation->partial.state == SIM_PARTIAL_COMMITTED) {
        sim_text_put(text, "raftsim healed the partial partition after one "
                           "commit; a correct Raft with these settings need "
                           "not do more in it");
        return;
    }
    sim_text_put(text, "the last wait succeeded with ");
    sim_tolerance_add_faults(text, &simulation->progress.tolerance);
}

static void add_rest(struct sim_text *text,
                     const struct sim_simulation *simulation)
{
    sim_text_put(text, "no entry waited for a further command");
    sim_text_put(text, simulation->served.on
                           ? ", and leaders stayed"
                           : "; elections were not counted, because heartbeats "
                             "may be lost or late");
}

static uint64_t count_stopped_steps(const struct sim_simulation *simulation)
{
    return simulation->cluster->counts.stopped_steps;
}

static void add_rules(struct sim_text *text,
                      const struct sim_simulation *simulation)
{
    const char *only_rule = simulation->scenario->only_rule;
    uint64_t n_stopped = count_stopped_steps(simulation);
    sim_text_add(text, "%s was %s in %s",
                 only_rule != NULL ? only_rule : "no rule",
                 only_rule != NULL ? "kept" : "broken",
                 sim_count(simulation->result.steps -
                               sim_min(n_stopped, simulation->result.steps),
                           "step")
                     .text);
}

/* Says what a met "keeps_rules" has left out. */
static void remark_rules_left_out(const struct sim_simulation *simulation,
                                  struct sim_remarks *remarks)
{
    const char *only_rule = simulation->scenario->only_rule;
    uint64_t n_stopped = count_stopped_steps(simulation);
    if (only_rule != NULL) {
        sim_remarks_add(remarks, SIM_REMARK_NOT_CHECKED, "/expect/keeps_rules",
                        "\"only_rule\" leaves out all rules but %s", only_rule);
    } else if (n_stopped > 0) {
        sim_remarks_add(remarks, SIM_REMARK_NOT_CHECKED, "/expect/keeps_rules",
                        "a node stopped in the middle of a step; the other "
                        "steps keep the rules");
    }
}

static void add_promises(struct sim_text *text,
                         const struct sim_simulation *simulation)
{
    const struct sim_run_result *result = &simulation->result;
    bool has_refused = result->lacks_demotion || result->lacks_return;
    sim_text_put(text,
                 has_refused
                     ? "the requests that the leader took after the run worked"
                     : "the requests after the run worked");
    if (!simulation->audit.is_whole) {
        sim_text_put(text, "; those that need all nodes were left out");
    }
}

static void add_losses(struct sim_text *text,
                       const struct sim_simulation *simulation)
{
    sim_text_add(text, "none of %s was lost",
                 sim_count(simulation->losses.n_checked, "request").text);
}

static void add_leaks(struct sim_text *text,
                      const struct sim_simulation *simulation)
{
    sim_text_add(text, "no leak showed in %s without clients",
                 sim_span_beside(simulation->cluster->now_us -
                                     simulation->leaks.began_us,
                                 0)
                     .text);
}

/* --- the keys ------------------------------------------------------------- */

/* "progress_within" has no flag. */
#define FLAG(name) #name, offsetof(struct sim_expect, name)
#define NO_FLAG SIZE_MAX

static const struct key {
    const char *name;
    size_t flag; /* The offset of its bool in struct sim_expect. */
    /* These two are only for a run that has come to its regular end. */
    const char *(*why_unchecked)(const struct sim_simulation *simulation);
    void (*add_measured)(struct sim_text *text,
                         const struct sim_simulation *simulation);
} keys[] = {
    {"progress_within", NO_FLAG, why_no_progress, add_progress},
    {FLAG(despite_faults), why_no_faults, add_faults},
    {FLAG(settles), why_no_rest, add_rest},
    {FLAG(loses_no_request), why_no_losses, add_losses},
    {FLAG(keeps_rules), why_no_rules, add_rules},
    {FLAG(keeps_promises), why_no_promises, add_promises},
    {FLAG(no_leaks), why_no_leaks, add_leaks},
};

#define N_KEYS (sizeof keys / sizeof *keys)

static bool is_expected(const struct sim_simulation *simulation,
                        const struct key *key)
{
    const char *expect = (const char *)&simulation->scenario->expect;
    return key->flag == NO_FLAG ? expects_progress(simulation)
                                : *(const bool *)(expect + key->flag);
}

bool sim_is_key_of_check(const char *pointer)
{
    for (size_t i = 0; i < N_KEYS; i++) {
        if (strcmp(pointer, sim_phrase("/expect/%s", keys[i].name).text) == 0) {
            return true;
        }
    }
    return false;
}

static bool has_regular_end(const struct sim_simulation *simulation)
{
    const struct sim_run_result *result = &simulation->result;
    return !result->violated && !simulation->is_ended_by_rule &&
           (result->verdict == SIM_VERDICT_AS_EXPECTED ||
            result->verdict == SIM_VERDICT_UNEXPECTED);
}

static const char *why_unchecked(const struct sim_simulation *simulation,
                                 const struct key *key)
{
    if (!has_regular_end(simulation)) {
        return simulation->is_complete ? "a failure ended the run"
                                       : "the run ended early";
    }
    return simulation->cluster->checker == NULL
               ? "--no-checks turns it off"
               : key->why_unchecked(simulation);
}

static const char *miss_of(const struct sim_run_result *result,
                           const char *pointer)
{
    for (uint32_t i = 0; i < result->n_unmet; i++) {
        if (strcmp(result->unmet[i].pointer, pointer) == 0) {
            return result->unmet[i].text;
        }
    }
    return NULL;
}

static void add_key(const struct sim_simulation *simulation,
                    const struct key *key, struct sim_expectations *list)
{
    const struct sim_run_result *result = &simulation->result;
    uint64_t within_us = simulation->scenario->expect.progress_within_us;
    struct sim_phrase pointer = sim_phrase("/expect/%s", key->name);
    struct sim_phrase title =
        key->flag == NO_FLAG
            ? sim_phrase("%s %s", key->name, sim_duration(within_us).text)
            : sim_phrase("%s", key->name);
    const char *miss = miss_of(result, pointer.text);
    const char *reason = why_unchecked(simulation, key);
    bool has_lost =
        result->violated && result->check != NULL &&
        strcmp(result->check, sim_check_name(SIM_CHECK_REQUEST_LOST)) == 0;
    bool has_stalled = has_lost
                           ? key->why_unchecked == why_no_losses
                           : key->flag == NO_FLAG && result->violated &&
                                 result->violation.property == SIM_PROGRESS;

    struct sim_text text = {0};
    enum sim_expectation_result outcome = SIM_EXPECTATION_MET;
    if (has_stalled || miss != NULL) {
        outcome = SIM_EXPECTATION_MISSED;
        sim_text_put(&text, has_stalled ? result->headline : miss);
    } else if (reason != NULL) {
        outcome = SIM_EXPECTATION_NOT_CHECKED;
        sim_text_put(&text, reason);
    } else {
        key->add_measured(&text, simulation);
    }

    struct sim_expectation *item = sim_expectations_add(
        list, pointer.text, title.text, outcome, "%s", text.bytes);
    if (key->flag == NO_FLAG) {
        struct sim_quantity longest =
            sim_span_beside(simulation->progress.longest_us, within_us);
        item->limit = sim_phrase("%s", sim_span(within_us).text);
        item->measured =
            sim_phrase("%s", has_stalled ? "a stall" : longest.text);
    } else {
        sim_expectation_set_note(item, text.bytes);
    }
    free(text.bytes);
}

static void add_violation(const struct sim_simulation *simulation,
                          struct sim_expectations *list)
{
    static const char pointer[] = "/expect/violation";
    const struct sim_run_result *result = &simulation->result;
    enum sim_property property = simulation->scenario->expect.property;
    struct sim_phrase title =
        sim_phrase("violation %s", sim_property_name(property));
    const char *miss = miss_of(result, pointer);
    struct sim_expectation *item;
    if (result->violated && result->violation.property == property) {
        item = sim_expectations_add(
            list, pointer, title.text, SIM_EXPECTATION_MET, "at %s: %s",
            sim_instant(result->violation.time_us, SIM_USUAL_DECIMALS).text,
            result->headline);
        item->measured = sim_phrase("violated");
        sim_expectation_set_note(item, item->text);
    } else {
        item = sim_expectations_add(
            list, pointer, title.text,
            miss != NULL ? SIM_EXPECTATION_MISSED : SIM_EXPECTATION_NOT_CHECKED,
            "%s", miss != NULL ? miss : "the run ended early");
        item->measured = sim_phrase("not violated");
    }
    item->limit = sim_phrase("%s", sim_property_name(property));
}

void sim_simulation_list_expectations(const struct sim_simulation *simulation,
                                      struct sim_expectations *list)
{
    if (simulation->scenario->expect.violation) {
        add_violation(simulation, list);
    }
    sim_expect_list(simulation->expect, list);
    sim_request_checks_list(simulation->requests, simulation->is_complete,
                            list);
    for (size_t i = 0; i < N_KEYS; i++) {
        if (is_expected(simulation, &keys[i])) {
            add_key(simulation, &keys[i], list);
        }
    }
}

void simulation__remark_unchecked(const struct sim_simulation *simulation,
                                  struct sim_remarks *remarks)
{
    /* A failure, and --no-checks, have a line of their own in every report. */
    const struct sim_run_result *result = &simulation->result;
    if (result->verdict != SIM_VERDICT_AS_EXPECTED ||
        simulation->cluster->checker == NULL) {
        return;
    }

    struct sim_expectations list = {.items = NULL};
    sim_simulation_list_expectations(simulation, &list);
    for (size_t i = 0; i < list.count; i++) {
        const struct sim_expectation *item = &list.items[i];
        /* Progress is the default, even where a violation is expected. */
        bool is_moot =
            result->violated &&
            strcmp(item->pointer.text, "/expect/progress_within") == 0;
        if (item->result == SIM_EXPECTATION_NOT_CHECKED && !is_moot) {
            sim_remarks_add(remarks, SIM_REMARK_NOT_CHECKED, item->pointer.text,
                            "%s", item->text);
        }
    }
    sim_expectations_clear(&list);

    if (simulation->scenario->expect.keeps_rules) {
        remark_rules_left_out(simulation, remarks);
    }
    if (simulation->is_history_undecided) {
        sim_remarks_add(
            remarks, SIM_REMARK_NOT_CHECKED, "linearizability",
            "the search for an order of the operations was too long");
    }
}
